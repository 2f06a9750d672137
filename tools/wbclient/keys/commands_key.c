/* Commands on one key. A plan_* function parses the words into an operation, and a show_* function prints the
 * operation's result. The two are separate so that a pipe can send many operations as one batch. */
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/buf.h"
#include "proto/limits.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/transfer/record.h"

/* @word must be followed by a 0 byte, for strtoll. */
static bool parse_int64(struct bytes word, int64_t *out)
{
    char *end;
    const char *text = (const char *)word.data;
    errno = 0;
    long long v = strtoll(text, &end, 10);
    if (word.len == 0 || errno != 0 || end != text + word.len ||
        (text[0] != '-' && (text[0] < '0' || text[0] > '9'))) {
        return false;
    }
    *out = v;
    return true;
}

static bool parse_positive(struct bytes word, uint64_t scale, uint64_t *out)
{
    int64_t v;
    if (!parse_int64(word, &v) || v <= 0 || (uint64_t)v > (uint64_t)INT64_MAX / scale) {
        return false;
    }
    *out = (uint64_t)v * scale;
    return true;
}

bool plan_call(struct plan *p, enum wbcache_op_kind kind, struct bytes key,
    int (*show)(struct session *s, const struct key_call *call))
{
    bool writes = kind >= WBCACHE_OP_SET && kind != WBCACHE_OP_HGET && kind != WBCACHE_OP_HGETALL &&
                  kind != WBCACHE_OP_MEMBERS;
    p->call.op.kind = kind;
    p->call.op.key = key.data;
    p->call.op.key_len = key.len;
    p->call.op.level = writes && p->flushed ? WBCACHE_FLUSHED : WBCACHE_REPLICATED;
    p->call.show = show;
    return true;
}

bool plan_refuse(struct plan *p, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(p->problem, sizeof p->problem, format, args);
    va_end(args);
    return false;
}

static struct bytes call_key(const struct key_call *call)
{
    return bytes_of(call->op.key, call->op.key_len);
}

/* ---- Answers ---- */

json_t *key_call_write_json(const struct wbcache_result *r)
{
    json_t *o = json_pack("{s:b, s:I}", "ok", 1, "version", (json_int_t)r->version);
    json_object_set_new(o, "group", json_integer(r->group));
    if (r->index != 0) {
        json_object_set_new(o, "index", json_integer((json_int_t)r->index));
    }
    return o;
}

static int show_existence(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    const char *yes = call->op.kind == WBCACHE_OP_DEL ? "deleted" : "exists";
    if (s->json) {
        json_t *o = json_pack("{s:b}", yes, r->found);
        output_set_bytes(o, "key", call_key(call));
        session_print_json(o);
    } else {
        puts(r->found ? yes : "not there");
    }
    return EXIT_DONE;
}

int key_call_show(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    if (r->code == WBCACHE_OK || r->code == WBCACHE_NOT_FOUND) {
        return call->show(s, call);
    }
    bool plain_del = call->show == show_existence; /* `del` skips the detailed JSON error below */
    if (s->json && !plain_del &&
        (r->code == WBCACHE_NOT_FLUSHED || r->code == WBCACHE_QUARANTINED ||
            r->code == WBCACHE_CONDITION_FAILED)) {
        json_t *o = json_pack(
            "{s:s, s:s}", "error", wbcache_code_name(r->code), "message", wbcache_strerror(r->code));
        json_object_set_new(o, "found", json_boolean(r->found));
        json_object_set_new(o, "version", json_integer((json_int_t)r->version));
        if (r->index != 0) {
            json_object_set_new(o, "index", json_integer((json_int_t)r->index));
        }
        if (r->value != NULL) {
            const char *name = call->op.kind == WBCACHE_OP_APPEND_ROW ? "id" : "value";
            output_set_bytes(o, name, bytes_of(r->value, r->value_len));
        }
        session_report_json(s, o);
        return session_exit_code(r->code);
    }
    /* The usual advice for these two is to read the key, but a stream cannot be read. */
    if (call->op.kind == WBCACHE_OP_APPEND_ROW && r->code == WBCACHE_QUARANTINED) {
        return session_report_with_advice(s, r->code, call->message,
            "Nothing is lost: do not send the event again. `wbclient quarantine list` shows its key.");
    }
    if (call->op.kind == WBCACHE_OP_APPEND_ROW && r->code == WBCACHE_UNKNOWN) {
        return session_report_with_advice(s, r->code, call->message,
            "Look for the row after `wbclient flush`. An event that is sent again may count twice.");
    }
    if (r->code != WBCACHE_CONDITION_FAILED) {
        return session_report(s, r->code, call->message);
    }
    if (!r->found) {
        return session_fail(s, r->code, "nothing was done: the key is not there");
    }
    return session_fail(s, r->code, "nothing was done: the key has version %" PRIu64, r->version);
}

/* ---- Reading ---- */

int key_call_show_value(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    struct bytes value = bytes_of(r->value, r->value_len);
    bool has_fields = call->op.kind == WBCACHE_OP_HGETALL || call->op.kind == WBCACHE_OP_MEMBERS;
    bool only_field_missing = call->op.kind == WBCACHE_OP_HGET && !r->found && r->version != 0;
    if (s->json) {
        json_t *o = json_pack("{s:b}", "found", r->found);
        if (r->found || only_field_missing) {
            json_object_set_new(o, "version", json_integer((json_int_t)r->version));
        }
        output_set_bytes(o, "key", call_key(call));
        if (call->op.kind == WBCACHE_OP_HGET) {
            output_set_bytes(o, "field", call->words[0]);
        }
        if (r->found && has_fields) {
            output_set_fields(o, record_fields_type(r->type), value);
        } else if (r->found) {
            output_set_bytes(o, "value", value);
        }
        if (call->op.stale) {
            json_object_set_new(o, "age_ms", json_integer((json_int_t)r->age_ms));
        }
        session_print_json(o);
        return r->found ? EXIT_DONE : EXIT_NOT_FOUND;
    }
    if (!r->found) {
        return session_report(s, WBCACHE_NOT_FOUND, only_field_missing ? "no such field" : NULL);
    }
    if (has_fields) {
        output_fields(record_fields_type(r->type), value);
    } else {
        output_value(s, value);
    }
    if (call->op.stale) {
        fflush(stdout);
        fprintf(
            stderr, "from a node that last heard from the group's leader %" PRIu64 " ms ago\n", r->age_ms);
    }
    return EXIT_DONE;
}

bool plan_get(struct plan *p, const struct bytes *args, size_t n)
{
    if (n == 2 && !args_is(args[1], "--stale")) {
        return plan_refuse(p, "usage: get KEY [--stale]");
    }
    p->call.op.stale = n == 2;
    return plan_call(p, WBCACHE_OP_GET, args[0], key_call_show_value);
}

bool plan_exists(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_call(p, WBCACHE_OP_EXISTS, args[0], show_existence);
}

static int show_inspect(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    struct bytes key = call_key(call);
    unsigned slot = 0, group = 0;
    wbcache_locate(s->cache, key.data, key.len, &slot, &group);
    int result = r->found ? EXIT_DONE : EXIT_NOT_FOUND;
    if (s->json) {
        json_t *o = json_pack("{s:b, s:i, s:i}", "found", r->found, "slot", (int)slot, "group", (int)group);
        output_set_bytes(o, "key", key);
        if (r->found) {
            json_object_set_new(o, "type", json_string(r->type));
            json_object_set_new(o, "length", json_integer((json_int_t)r->length));
            json_object_set_new(o, "version", json_integer((json_int_t)r->version));
        }
        if (r->found && r->expires_at_ms != 0) {
            json_object_set_new(o, "expires_at_ms", json_integer((json_int_t)r->expires_at_ms));
            json_object_set_new(o, "ttl_ms", json_integer((json_int_t)r->ttl_ms));
        }
        session_print_json(o);
        return result;
    }
    output_quoted(key);
    if (!r->found) {
        printf(" is not there; slot %u group %u\n", slot, group);
        return result;
    }
    printf(" %s of %zu byte%s, version %" PRIu64 ", ", r->type, r->length, r->length == 1 ? "" : "s",
        r->version);
    if (r->expires_at_ms != 0) {
        printf("expires in %.3f s", (double)r->ttl_ms / 1000);
    } else {
        printf("never expires");
    }
    printf(", slot %u group %u\n", slot, group);
    return result;
}

bool plan_inspect(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_call(p, WBCACHE_OP_INSPECT, args[0], show_inspect);
}

enum question { ASK_TTL, ASK_TYPE, ASK_STRLEN };

static int show_answer(struct session *s, const struct key_call *call, enum question what)
{
    const struct wbcache_result *r = &call->result;
    if (s->json) {
        json_t *o = json_pack("{s:b}", "found", r->found);
        output_set_bytes(o, "key", call_key(call));
        if (r->found && what == ASK_TTL) {
            json_object_set_new(
                o, "ttl_ms", r->expires_at_ms != 0 ? json_integer((json_int_t)r->ttl_ms) : json_null());
        } else if (r->found && what == ASK_TYPE) {
            json_object_set_new(o, "type", json_string(r->type));
        } else if (r->found) {
            json_object_set_new(o, "length", json_integer((json_int_t)r->length));
        }
        session_print_json(o);
    } else if (!r->found) {
        return session_report(s, WBCACHE_NOT_FOUND, NULL);
    } else if (what == ASK_TYPE) {
        puts(r->type);
    } else if (what == ASK_STRLEN) {
        printf("%zu\n", r->length);
    } else if (r->expires_at_ms == 0) {
        puts("never expires");
    } else {
        printf("%" PRIu64 "\n", (r->ttl_ms + 500) / 1000);
    }
    return r->found ? EXIT_DONE : EXIT_NOT_FOUND;
}

static int show_ttl(struct session *s, const struct key_call *call)
{
    return show_answer(s, call, ASK_TTL);
}

bool plan_ttl(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_call(p, WBCACHE_OP_INSPECT, args[0], show_ttl);
}

static int show_type(struct session *s, const struct key_call *call)
{
    return show_answer(s, call, ASK_TYPE);
}

bool plan_type(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_call(p, WBCACHE_OP_INSPECT, args[0], show_type);
}

static int show_strlen(struct session *s, const struct key_call *call)
{
    return show_answer(s, call, ASK_STRLEN);
}

bool plan_strlen(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_call(p, WBCACHE_OP_INSPECT, args[0], show_strlen);
}

/* ---- Writing ---- */

/* Read standard input to its end, or until it is longer than a value may be. */
static bool read_stdin(struct buf *out)
{
    while (out->len <= LIMIT_LARGE_VALUE_BYTES) {
        uint8_t *at = buf_reserve(out, 65536);
        if (at == NULL) {
            return false;
        }
        ssize_t got = read(STDIN_FILENO, at, 65536);
        if (got <= 0) {
            return got == 0;
        }
        out->len += (size_t)got;
    }
    return true;
}

/* Read a value from standard input. Returns EXIT_DONE. On failure, prints the error, frees @input and returns
 * the exit code. */
static int read_value_from_stdin(struct session *s, struct buf *input)
{
    if (!read_stdin(input)) {
        buf_deinit(input);
        return session_report(s, WBCACHE_IO, "the value cannot be read from standard input");
    }
    if (input->len > LIMIT_LARGE_VALUE_BYTES) { /* reading has stopped early, so the message names no size */
        buf_deinit(input);
        char text[96];
        snprintf(text, sizeof text, "standard input is longer than the limit for a value: %d bytes",
            LIMIT_LARGE_VALUE_BYTES);
        return session_report(s, WBCACHE_TOO_BIG, text);
    }
    return EXIT_DONE;
}

int key_call_run(struct session *s, struct key_call *call)
{
    struct wbcache_op op = call->op;
    struct buf input;
    buf_init(&input);
    if (!s->shell && op.kind == WBCACHE_OP_SET && args_is(bytes_of(op.value, op.value_len), "-")) {
        int refused = read_value_from_stdin(s, &input);
        if (refused != EXIT_DONE) {
            return refused;
        }
        op.value = input.data;
        op.value_len = input.len;
    }
    size_t n;
    struct wbcache_field *fields = key_call_fields(call, &n);
    (void)wbcache_do_fields(s->cache, &op, fields, n, &call->result);
    free(fields);
    buf_deinit(&input);
    call->message = wbcache_errmsg(s->cache);
    return key_call_show(s, call);
}

static bool plan_set_options(struct plan *p, const struct bytes *words, size_t n)
{
    struct wbcache_op *op = &p->call.op;
    bool absent = false, present = false;
    for (size_t i = 0; i < n; i++) {
        bool more = i + 1 < n;
        int64_t version = 0;
        bool good = true;
        if (args_is(words[i], "nx")) {
            absent = true;
        } else if (args_is(words[i], "xx")) {
            present = true;
        } else if (args_is(words[i], "if-version") && more) {
            good = parse_int64(words[++i], &version) && version >= 0;
            op->condition = WBCACHE_IF_VERSION;
            op->if_version = (uint64_t)version;
            if (version == 0) {
                absent = true;
            } else {
                present = true;
            }
        } else if (args_is(words[i], "ex") && more) {
            good = parse_positive(words[++i], 1000, &op->expire_after_ms);
        } else if (args_is(words[i], "px") && more) {
            good = parse_positive(words[++i], 1, &op->expire_after_ms);
        } else if (args_is(words[i], "exat") && more) {
            good = parse_positive(words[++i], 1000, &op->expire_at_ms);
        } else if (args_is(words[i], "pxat") && more) {
            good = parse_positive(words[++i], 1, &op->expire_at_ms);
        } else if (args_is(words[i], "keepttl")) {
            op->keep_expiry = true;
        } else if (args_is(words[i], "get")) {
            op->return_old = true;
        } else {
            return plan_refuse(p,
                "set: \"%.*s\" is not an option of set, or its number is missing; see help set",
                (int)words[i].len, (const char *)words[i].data);
        }
        if (!good) {
            return plan_refuse(p, "set: \"%.*s\" is not a valid number here; see help set", (int)words[i].len,
                (const char *)words[i].data);
        }
    }
    if (absent && present) {
        return plan_refuse(p, "set: the conditions contradict each other; give one of nx, xx, if-version");
    }
    if (op->condition != WBCACHE_IF_VERSION && (absent || present)) {
        op->condition = absent ? WBCACHE_IF_ABSENT : WBCACHE_IF_PRESENT;
    }
    static const char *const expiry_words[] = {"ex", "px", "exat", "pxat", "keepttl"};
    int expiries = 0;
    for (size_t i = 0; i < sizeof expiry_words / sizeof *expiry_words; i++) {
        if (args_have(words, n, expiry_words[i])) {
            expiries++;
        }
    }
    if (expiries > 1) {
        return plan_refuse(p, "set: give only one of ex, px, exat, pxat, keepttl");
    }
    return true;
}

static int show_write(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    if (s->json) {
        json_t *o = key_call_write_json(r);
        if (r->value != NULL) {
            output_set_bytes(o, "old", bytes_of(r->value, r->value_len));
        }
        session_print_json(o);
    } else if (call->op.return_old && r->value != NULL) {
        output_value(s, bytes_of(r->value, r->value_len));
    } else {
        puts(call->op.return_old ? "OK: there was none before" : "OK");
    }
    return EXIT_DONE;
}

bool plan_set(struct plan *p, const struct bytes *args, size_t n)
{
    p->call.op.value = args[1].data;
    p->call.op.value_len = args[1].len;
    return plan_set_options(p, args + 2, n - 2) && plan_call(p, WBCACHE_OP_SET, args[0], show_write);
}

static int show_append(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    if (s->json) {
        json_t *o = key_call_write_json(r);
        json_object_set_new(o, "length", json_integer((json_int_t)r->length));
        session_print_json(o);
    } else {
        printf("%zu\n", r->length);
    }
    return EXIT_DONE;
}

bool plan_append(struct plan *p, const struct bytes *args, size_t n)
{
    p->call.op.value = args[1].data;
    p->call.op.value_len = args[1].len;
    return plan_call(p, WBCACHE_OP_APPEND, args[0], show_append);
}

static int show_sum(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    if (s->json) {
        json_t *o = key_call_write_json(r);
        json_object_set_new(o, "value", json_integer((json_int_t)r->number));
        session_print_json(o);
    } else {
        printf("%" PRId64 "\n", r->number);
    }
    return EXIT_DONE;
}

static bool plan_sum(struct plan *p, const struct bytes *args, size_t n, bool subtract)
{
    int64_t by = 1;
    if (n == 2 && (!parse_int64(args[1], &by) || (subtract && by == INT64_MIN))) {
        return plan_refuse(p, "%s: \"%.*s\" is not a whole number of 64 bits", subtract ? "decr" : "incr",
            (int)args[1].len, (const char *)args[1].data);
    }
    p->call.op.delta = subtract ? -by : by;
    return plan_call(p, WBCACHE_OP_INCR, args[0], show_sum);
}

bool plan_incr(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_sum(p, args, n, false);
}

bool plan_decr(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_sum(p, args, n, true);
}

bool plan_del(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_call(p, WBCACHE_OP_DEL, args[0], show_existence);
}

bool plan_getdel(struct plan *p, const struct bytes *args, size_t n)
{
    p->call.op.return_old = true;
    return plan_call(p, WBCACHE_OP_DEL, args[0], key_call_show_value);
}

bool plan_delif(struct plan *p, const struct bytes *args, size_t n)
{
    int64_t version;
    if (!parse_int64(args[1], &version) || version <= 0) {
        return plan_refuse(p, "delif: a version is a positive whole number, as inspect and --json show it");
    }
    p->call.op.condition = WBCACHE_IF_VERSION;
    p->call.op.if_version = (uint64_t)version;
    return plan_call(p, WBCACHE_OP_DEL, args[0], show_write);
}

/* ---- Expiry ---- */

static int show_expiry(struct session *s, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    if (s->json) {
        json_t *o = json_pack("{s:b}", "found", r->found);
        if (r->found && r->expires_at_ms != 0) {
            json_object_set_new(o, "expires_at_ms", json_integer((json_int_t)r->expires_at_ms));
        }
        session_print_json(o);
    } else if (r->found) {
        puts("OK");
    } else {
        return session_report(s, WBCACHE_NOT_FOUND, NULL);
    }
    return r->found ? EXIT_DONE : EXIT_NOT_FOUND;
}

static bool plan_expiry(struct plan *p, const struct bytes *args, size_t n, uint64_t scale)
{
    static const struct {
        const char *word;
        enum wbcache_expire_if when;
    } words[] = {{"nx", WBCACHE_EXPIRE_IF_NONE}, {"xx", WBCACHE_EXPIRE_IF_ANY},
        {"gt", WBCACHE_EXPIRE_IF_LATER}, {"lt", WBCACHE_EXPIRE_IF_EARLIER}};
    bool good = parse_positive(args[1], scale, &p->call.op.expire_after_ms);
    for (size_t i = 0; n == 3 && i < sizeof words / sizeof words[0]; i++) {
        if (args_is(args[2], words[i].word)) {
            p->call.op.expire_if = words[i].when;
        }
    }
    if (!good || (n == 3 && p->call.op.expire_if == WBCACHE_EXPIRE_ALWAYS)) {
        return plan_refuse(p, "usage: %s KEY %s [nx|xx|gt|lt], a positive whole number",
            scale == 1 ? "pexpire" : "expire", scale == 1 ? "MILLISECONDS" : "SECONDS");
    }
    return plan_call(p, WBCACHE_OP_EXPIRE, args[0], show_expiry);
}

bool plan_expire(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_expiry(p, args, n, 1000);
}

bool plan_pexpire(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_expiry(p, args, n, 1);
}

bool plan_persist(struct plan *p, const struct bytes *args, size_t n)
{
    return plan_call(p, WBCACHE_OP_EXPIRE, args[0], show_expiry);
}
