/* Commands with fields: on hashes, sets, sorted sets, lists, counters and events. As in commands_key.c,
 * plan_* parses the words and show_* prints. */
#include <inttypes.h>
#include <string.h>

#include "proto/base/integer.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"

/* ---- Reading ---- */

bool plan_hget(struct plan *p, const struct bytes *args, size_t n)
{
    if (n == 3 && !args_is(args[2], "--stale")) {
        return plan_refuse(p, "usage: hget KEY FIELD [--stale]");
    }
    p->call.op.stale = n == 3;
    p->call.words = args + 1;
    p->call.n_words = 1;
    return plan_call(p, WBCACHE_OP_HGET, args[0], key_call_show_value);
}

bool plan_hgetall(struct plan *p, const struct bytes *args, size_t n)
{
    if (n == 2 && !args_is(args[1], "--stale")) {
        return plan_refuse(p, "usage: hgetall KEY [--stale]");
    }
    p->call.op.stale = n == 2;
    return plan_call(p, WBCACHE_OP_HGETALL, args[0], key_call_show_value);
}

bool plan_members(struct plan *p, const struct bytes *args, size_t n)
{
    if (n == 2 && !args_is(args[1], "--stale")) {
        return plan_refuse(p, "usage: members KEY [--stale]");
    }
    p->call.op.stale = n == 2;
    return plan_call(p, WBCACHE_OP_MEMBERS, args[0], key_call_show_value);
}

/* ---- Writing ---- */

static int show_hash_write(struct session *s, const struct key_call *call)
{
    enum wbcache_op_kind kind = call->op.kind;
    if (s->json) {
        const char *name = "value";
        if (kind == WBCACHE_OP_HSET) {
            name = "added";
        } else if (kind == WBCACHE_OP_HDEL) {
            name = "removed";
        }
        json_t *o = key_call_write_json(&call->result);
        json_object_set_new(o, name, json_integer(call->result.number));
        session_print_json(o);
    } else {
        printf("%" PRId64 "\n", call->result.number);
    }
    return EXIT_DONE;
}

static bool word_is_option(struct bytes word)
{
    return args_is(word, "if-version") || (word.len > 2 && memcmp(word.data, "--", 2) == 0);
}

/* Parse the @words after the fields: nothing, or `if-version N`. */
static bool plan_hash_condition(struct plan *p, const char *command, const struct bytes *words, size_t n)
{
    if (n == 0) {
        return true;
    }
    if (n != 2 || !args_is(words[0], "if-version") ||
        !args_number(words[1], INT64_MAX, &p->call.op.if_version)) {
        return plan_refuse(p, "%s: expected the end, or if-version and a number, at \"%.40s\"; see help %s",
            command, (const char *)words[0].data, command);
    }
    p->call.op.condition = WBCACHE_IF_VERSION;
    return true;
}

/* Parse fields of @step words each (1: a name; 2: a name and a value), then an optional condition. The first
 * name is always a field, so that a field of any name can be written. A later name that looks like an option
 * ends the fields, so that a mistyped option never becomes a field. */
static bool plan_fields(struct plan *p, const char *command, const struct bytes *words, size_t n, size_t step)
{
    size_t end = step;
    while (end < n && !word_is_option(words[end])) {
        end += step;
    }
    if (end > n) {
        return plan_refuse(
            p, "%s: the field \"%.40s\" has no value", command, (const char *)words[n - 1].data);
    }
    p->call.words = words;
    p->call.n_words = end;
    return plan_hash_condition(p, command, words + end, n - end);
}

bool plan_hset(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_fields(p, "hset", args + 1, n - 1, 2) &&
           plan_call(p, WBCACHE_OP_HSET, args[0], show_hash_write);
}

bool plan_hdel(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_fields(p, "hdel", args + 1, n - 1, 1) &&
           plan_call(p, WBCACHE_OP_HDEL, args[0], show_hash_write);
}

bool plan_hincr(struct plan *p, const struct bytes *args, size_t n)
{
    size_t end = n > 2 && !word_is_option(args[2]) ? 3 : 2;
    p->call.op.delta = 1;
    if (end == 3 && !integer_parse(args[2], &p->call.op.delta)) {
        return plan_refuse(
            p, "hincr: \"%.40s\" is not a whole number of 64 bits", (const char *)args[2].data);
    }
    p->call.words = args + 1;
    p->call.n_words = 1;
    return plan_hash_condition(p, "hincr", args + end, n - end) &&
           plan_call(p, WBCACHE_OP_HINCR, args[0], show_hash_write);
}

/* ---- Counters and events ---- */

static int show_row_write(struct session *s, const struct key_call *call)
{
    struct bytes id = bytes_of(call->result.value, call->result.value_len);
    if (s->json) {
        json_t *o = key_call_write_json(&call->result);
        if (id.data != NULL) {
            output_set_bytes(o, "id", id);
        }
        session_print_json(o);
    } else if (id.data != NULL) {
        printf("%.*s\n", (int)id.len, (const char *)id.data);
    } else {
        puts("OK");
    }
    return EXIT_DONE;
}

/* Parse names with their values. As in plan_fields, only the first name may begin like an option. */
static bool plan_row_fields(struct plan *p, const char *command, const struct bytes *words, size_t n)
{
    for (size_t i = 2; i < n; i += 2) {
        if (bytes_begin_with(words[i], bytes_from_text("--"))) {
            return plan_refuse(p, "%s: \"%.40s\" is neither an option nor the first field; see help %s",
                command, (const char *)words[i].data, command);
        }
    }
    if (n % 2 != 0) {
        return plan_refuse(
            p, "%s: the field \"%.40s\" has no value", command, (const char *)words[n - 1].data);
    }
    p->call.words = words;
    p->call.n_words = n;
    return true;
}

bool plan_add(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_row_fields(p, "add", args + 1, n - 1) &&
           plan_call(p, WBCACHE_OP_ADD, args[0], show_row_write);
}

bool plan_xadd(struct plan *p, const struct bytes *args, size_t n)
{
    size_t first = args_is(args[1], "*") ? 2 : 1;
    return plan_row_fields(p, "xadd", args + first, n - first) &&
           plan_call(p, WBCACHE_OP_APPEND_ROW, args[0], show_row_write);
}
