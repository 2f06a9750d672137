/* The command `quarantine`: list and show the rows that PostgreSQL refuses. */
#include "tools/wbclient/admin/quarantine.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/fields.h"
#include "proto/value_json.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/transfer/record.h"

/* ---- Printing ---- */

/* Print the fields of @list, unless there are none, as "visits +3, cost -0.25" between @before and @after.
 * @sign comes before each value that is not negative. */
static void print_amounts(const char *before, struct bytes list, const char *sign, const char *after)
{
    struct field amount;
    const char *separator = before;
    for (size_t at = 0; fields_next(list, &at, &amount); separator = ", ") {
        fputs(separator, stdout);
        output_for_terminal(amount.name);
        bool follows = bytes_begin_with(amount.name, bytes_from_text("="));
        printf(" %s", follows || bytes_begin_with(amount.value, bytes_from_text("-")) ? "" : sign);
        output_for_terminal(amount.value);
    }
    if (list.len > 0) {
        fputs(after, stdout);
    }
}

static void json_set_amounts(json_t *object, const char *name, struct bytes list)
{
    if (list.len > 0) {
        json_object_set_new(object, name,
            value_json(VALUE_HASH, list, record_fields_need_hex(VALUE_HASH, list, RECORD_JSON)));
    }
}

void quarantine_print(const struct wbcache_quarantined *row, const struct quarantine_details *details)
{
    output_labeled("  refused       ", row->message);
    putchar('\n');
    printf("  SQLSTATE      %s\n", row->sqlstate);
    printf("  attempts      %" PRIu32 ", the last %s ago", row->attempts, human_age(row->refused_ms).s);
    if (row->retry_in_ms == 0) {
        puts("; the next is due");
    } else {
        printf("; the next in %s\n", human_age(row->retry_in_ms).s);
    }
    if (row->refused_version != row->version) {
        printf("  was refused   version %" PRIu64 "; the key was written since\n", row->refused_version);
    }
    print_amounts("  to be added   ", details->sums, "+", "\n");
    print_amounts("  at least      ", details->at_least, "", "\n");
    print_amounts("  at most       ", details->at_most, "", "\n");
    if (details->to_discard) {
        puts("  to discard    its mapping gives it up if PostgreSQL goes on refusing it");
    }
}

json_t *quarantine_json(const struct wbcache_quarantined *row, const struct quarantine_details *details)
{
    json_t *o = json_pack("{s:s, s:b}", "sqlstate", row->sqlstate, "deleted", row->deleted);
    output_set_bytes(o, "key", bytes_of(row->key, row->key_len));
    output_set_bytes(o, "message", bytes_from_text(row->message));
#define NUMBER(name) json_object_set_new(o, #name, json_integer((json_int_t)row->name))
    NUMBER(group);
    NUMBER(version);
    NUMBER(refused_version);
    NUMBER(attempts);
    NUMBER(since_ms);
    NUMBER(refused_ms);
    NUMBER(retry_in_ms);
    NUMBER(length);
#undef NUMBER
    if (row->value != NULL) {
        output_set_bytes(o, "value", bytes_of(row->value, row->value_len));
    }
    json_set_amounts(o, "sums", details->sums);
    json_set_amounts(o, "at_least", details->at_least);
    json_set_amounts(o, "at_most", details->at_most);
    json_object_set_new(o, "to_discard", json_boolean(details->to_discard));
    return o;
}

/* ---- list, show ---- */

static json_t *refused_json(const struct refused *r)
{
    struct wbcache_quarantined row = {.group = r->group,
        .key = r->key,
        .key_len = r->key_len,
        .version = r->version,
        .refused_version = r->refused_version,
        .sqlstate = r->sqlstate,
        .message = r->message,
        .attempts = r->attempts,
        .since_ms = r->since_ms,
        .refused_ms = r->refused_ms,
        .retry_in_ms = r->retry_in_ms,
        .deleted = r->deleted,
        .length = r->length};
    return quarantine_json(&row, &r->details);
}

static int quarantine_list(struct session *s)
{
    struct refused_list list;
    int code = refused_list_load(s, &list);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    if (list.n > 1) {
        qsort(list.rows, list.n, sizeof *list.rows, compare_refused_by_age);
    }
    if (!s->json) {
        if (list.n == 0) {
            puts("nothing is in quarantine");
        } else {
            printf("%5s %9s %5s %-8s  key: message\n", "group", "since", "tried", "SQLSTATE");
        }
    }
    for (size_t i = 0; i < list.n; i++) {
        const struct refused *r = &list.rows[i];
        if (s->json) {
            session_print_json(refused_json(r));
        } else {
            printf(
                "%5u %9s %5" PRIu32 " %-8s  ", r->group, human_age(r->since_ms).s, r->attempts, r->sqlstate);
            output_quoted(bytes_of(r->key, r->key_len));
            fputs(": ", stdout);
            fputs(r->details.to_discard ? "(to discard) " : "", stdout);
            print_amounts("(", r->details.sums, "+", ") ");
            print_amounts("(at least: ", r->details.at_least, "", ") ");
            print_amounts("(at most: ", r->details.at_most, "", ") ");
            output_labeled(r->deleted ? "(a delete) " : "", r->message);
            putchar('\n');
        }
    }
    refused_list_free(&list);
    return EXIT_DONE;
}

static int quarantine_show(struct session *s, struct bytes key)
{
    struct wbcache_quarantined row;
    int code = wbcache_quarantine_get(s->cache, key.data, key.len, &row);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    struct bytes value = bytes_of(row.value, row.value_len);
    struct quarantine_details details = quarantine_details(s->cache, &row);
    /* An older node does not tell the type. Then guess: a string that happens to be a valid encoded hash is
     * shown as a hash. --json also has the raw bytes. */
    const char *type_name = wbcache_quarantined_type(s->cache, &row);
    uint8_t type = record_fields_type(type_name);
    bool is_head =
        type_name != NULL && bytes_begin_with(bytes_from_text(type_name), bytes_from_text("large "));
    bool has_fields =
        !is_head && (type_name == NULL || strcmp(type_name, "string") != 0) && fields_valid_as(type, value);
    if (s->json) {
        row.value = is_head ? NULL : row.value;
        json_t *o = quarantine_json(&row, &details);
        if (has_fields) {
            output_set_fields(o, type, value);
        }
        session_print_json(o);
        return EXIT_DONE;
    }
    output_quoted(key);
    printf(" is in quarantine, in group %u, for %s\n", row.group, human_age(row.since_ms).s);
    printf("  version       %" PRIu64 "\n", row.version);
    quarantine_print(&row, &details);
    if (row.deleted) {
        puts("  value         none: what is refused is a delete");
    } else if (is_head) {
        printf("  value         a %s: read it with `wbclient export --prefix KEY`\n", type_name);
    } else if (has_fields) {
        printf("  value         a %s:\n", value_type_name(type));
        output_fields(type, value);
    } else {
        printf("  value         %zu bytes:\n", row.length);
        output_quoted(value);
        putchar('\n');
    }
    return EXIT_DONE;
}

bool quarantine_takes(const struct bytes *args, size_t n)
{
    bool names_keys =
        !args_have(args, n, "--all") && !args_have(args, n, "--table") && !args_have(args, n, "--sqlstate");
    return (args_is(args[0], "show") && n == 2) ||
           (names_keys && (args_is(args[0], "drop") || args_is(args[0], "retry")));
}

int command_quarantine(struct session *s, const struct bytes *args, size_t n)
{
    if (args_is(args[0], "list") && n == 1) {
        return quarantine_list(s);
    }
    if (args_is(args[0], "show") && n == 2) {
        return quarantine_show(s, args[1]);
    }
    if (args_is(args[0], "retry")) {
        return command_quarantine_retry(s, args + 1, n - 1);
    }
    if (args_is(args[0], "drop")) {
        return command_quarantine_drop(s, args + 1, n - 1);
    }
    return session_usage(s, "usage: quarantine list, show KEY, retry KEY...|--all, or drop KEY...|--all");
}
