#include "cluster-tests/history/test/linear_test_help.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/test/test.h"

void script_init(struct script *s)
{
    *s = (struct script){.key = "k"};
    history_init(&s->history, 64 << 20);
}

void script_deinit(struct script *s)
{
    history_deinit(&s->history);
}

int script_setup(void **state)
{
    static struct script s;
    script_init(&s);
    *state = &s;
    return 0;
}

int script_teardown(void **state)
{
    script_deinit(*state);
    return 0;
}

static void assert_status(const struct script *s, enum linear_status expected)
{
    struct linear_report report;
    enum linear_status status = linear_check(&s->history, NULL, &report);
    if (status != expected) {
        print_message("%.*s", (int)report.explanation.len, (const char *)report.explanation.data);
    }
    assert_string_equal(linear_status_text(status), linear_status_text(expected));
    assert_int_equal(status == LINEAR_LINEARIZABLE, report.explanation.len == 0);
    linear_report_deinit(&report);
}

void assert_linearizable(const struct script *s)
{
    assert_status(s, LINEAR_LINEARIZABLE);
}

void assert_not_linearizable(const struct script *s)
{
    assert_status(s, LINEAR_NOT_LINEARIZABLE);
}

static void add_event(struct script *s, uint64_t start_ns, uint64_t end_ns, enum history_op op,
    const struct history_arg *arg, const struct history_result *result)
{
    size_t handle;
    enum status status =
        history_begin(&s->history, s->client++, op, bytes_from_text(s->key), arg, start_ns, &handle);
    CHECK(status == STATUS_OK);
    if (end_ns == 0) {
        history_end_unknown(&s->history, handle);
    } else {
        history_end(&s->history, handle, result, end_ns);
    }
}

static struct history_result found(const char *value, uint64_t version)
{
    struct history_result result = {.outcome = HISTORY_OK, .found = value != NULL, .version = version};
    result.value = bytes_from_text(value != NULL ? value : "");
    return result;
}

void script_get(struct script *s, uint64_t start_ns, uint64_t end_ns, const char *value, uint64_t version)
{
    struct history_result result = found(value, version);
    add_event(s, start_ns, end_ns, HISTORY_GET, &(struct history_arg){0}, &result);
}

void script_getdel(struct script *s, uint64_t start_ns, uint64_t end_ns, const char *value, uint64_t version)
{
    struct history_result result = found(value, version);
    add_event(s, start_ns, end_ns, HISTORY_GETDEL, &(struct history_arg){0}, &result);
}

void script_set(struct script *s, uint64_t start_ns, uint64_t end_ns, const char *value, uint64_t version)
{
    add_event(s, start_ns, end_ns, HISTORY_SET, &(struct history_arg){.value = bytes_from_text(value)},
        &(struct history_result){.outcome = HISTORY_OK, .version = version});
}

void script_del(struct script *s, uint64_t start_ns, uint64_t end_ns, bool was_found, uint64_t version)
{
    add_event(s, start_ns, end_ns, HISTORY_DEL, &(struct history_arg){0},
        &(struct history_result){.outcome = HISTORY_OK, .found = was_found, .version = version});
}

void script_append(struct script *s, uint64_t start_ns, uint64_t end_ns, const char *value, uint64_t length,
    uint64_t version)
{
    add_event(s, start_ns, end_ns, HISTORY_APPEND, &(struct history_arg){.value = bytes_from_text(value)},
        &(struct history_result){.outcome = HISTORY_OK, .length = length, .version = version});
}

void script_incr(
    struct script *s, uint64_t start_ns, uint64_t end_ns, int64_t delta, int64_t sum, uint64_t version)
{
    add_event(s, start_ns, end_ns, HISTORY_INCR, &(struct history_arg){.delta = delta},
        &(struct history_result){.outcome = HISTORY_OK, .number = sum, .version = version});
}

void script_incr_fails(
    struct script *s, uint64_t start_ns, uint64_t end_ns, int64_t delta, enum history_outcome outcome)
{
    add_event(s, start_ns, end_ns, HISTORY_INCR, &(struct history_arg){.delta = delta},
        &(struct history_result){.outcome = outcome});
}

void script_cas(struct script *s, uint64_t start_ns, uint64_t end_ns, const char *condition,
    const char *value, bool ok, uint64_t version)
{
    struct history_arg arg = {.value = bytes_from_text(value), .condition = HISTORY_IF_VERSION};
    if (strcmp(condition, "absent") == 0) {
        arg.condition = HISTORY_IF_ABSENT;
    } else if (strcmp(condition, "present") == 0) {
        arg.condition = HISTORY_IF_PRESENT;
    } else {
        arg.if_version = strtoull(condition, NULL, 10);
    }
    add_event(s, start_ns, end_ns, HISTORY_CAS, &arg,
        &(struct history_result){.outcome = ok ? HISTORY_OK : HISTORY_CONDITION_FAILED, .version = version});
}
