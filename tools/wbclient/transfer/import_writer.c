/* No single call can both set and delete fields. A record with empty cells therefore needs two calls, in two
 * batches: first the set, then the removal of the empty fields. For a mapped row, the last call waits for the
 * flush, because only PostgreSQL knows whether it accepts the row. The flush usually writes both changes to
 * PostgreSQL together. */
#include "tools/wbclient/transfer/import_writer.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/fields_json.h"
#include "proto/inner_key.h"
#include "proto/level.h"
#include "proto/maps/key_spelling.h"
#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/words.h"

enum {
    POLL_MS = 100,
    PARTIAL_TTL_MS = 10 * 60 * 1000, /* of a large value, from each part to the next */
    KEY_SHOWN_BYTES = 200,
    DEFAULT_MEMORY_MIB = 2048, /* limits.memory_max */
};

/* ---- The cluster ---- */

static void writer_set_limits(struct import_writer *w, uint64_t memory_max, uint32_t level)
{
    for (unsigned type = VALUE_STRING; type <= VALUE_LIST; type++) {
        w->bytes_max[type] =
            type == VALUE_STRING || type == VALUE_LIST ? LIMIT_LARGE_VALUE_BYTES : memory_max / 8;
        if (level < LEVEL_LARGE_VALUES || w->bytes_max[type] < LIMIT_VALUE_BYTES) {
            w->bytes_max[type] = LIMIT_VALUE_BYTES;
        }
    }
}

void import_writer_init(struct import_writer *w, struct session *s)
{
    w->s = s;
    writer_set_limits(w, (uint64_t)DEFAULT_MEMORY_MIB << 20, LEVEL_LARGE_VALUES);
}

void import_writer_deinit(struct import_writer *w)
{
    maps_unref(w->maps);
    record_parts_deinit(&w->value.parts);
    buf_deinit(&w->value.held);
}

/* The limits are for a dry run and for early refusals, so take the widest: the leaders have the last word. */
static void writer_read_status(struct import_writer *w, const struct wbcache_status *status)
{
    uint64_t memory_max = 0;
    uint32_t level = 0;
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        if (node->code == WBCACHE_OK && node->memory_max_bytes > memory_max) {
            memory_max = node->memory_max_bytes;
        }
        for (size_t g = 0; node->code == WBCACHE_OK && g < node->n_groups; g++) {
            const struct wbcache_group_details *group = wbcache_group_details(status, i, g);
            if (group != NULL && group->level > level) {
                level = group->level;
            }
        }
    }
    writer_set_limits(w, memory_max, level);
    w->maps = maps_from_status(status);
    w->knows_cluster = true;
}

/* Waits until some group has a ready leader, because a node that has not applied its log yet reports no
 * mappings. */
void import_writer_learn_cluster(struct import_writer *w, uint64_t line)
{
    struct session *s = w->s;
    uint64_t until_ms = session_now_ms() + s->deadline_ms;
    if (session_connect(s) != EXIT_DONE) {
        w->stopped_at = line != 0 ? line : 1;
    }
    while (!w->knows_cluster && w->stopped_at == 0) {
        struct wbcache_status *status;
        int code = wbcache_status(s->cache, &status);
        bool late = session_now_ms() >= until_ms || s->signal != 0;
        if (code != WBCACHE_OK && (code != WBCACHE_UNAVAILABLE || late)) {
            import_writer_stop(w, line, code, wbcache_errmsg(s->cache));
        } else if (code == WBCACHE_OK && status_ready_groups(status) > 0) {
            writer_read_status(w, status);
        } else if (late) {
            import_writer_stop(w, line, WBCACHE_UNAVAILABLE, "no group has a ready leader");
        } else {
            session_sleep_ms(POLL_MS);
        }
        wbcache_status_free(status);
    }
}

const struct map *import_writer_map_of(const struct import_writer *w, struct bytes key)
{
    const struct map *map = maps_find(w->maps, key);
    if (map == NULL) {
        map = maps_find_collection(w->maps, key);
    }
    return map != NULL ? map : maps_find_stream(w->maps, key);
}

/* ---- Outcomes ---- */

static void writer_report(struct import_writer *w, uint64_t line, int code, const char *message)
{
    uint64_t of_command = w->s->line;
    w->s->line = line;
    int result;
    if (code == WBCACHE_IO) { /* the file failed: omit session_report's advice to check the addresses */
        result = session_fail(w->s, code, "%s", message);
    } else {
        result = session_report(w->s, code, message);
    }
    w->worst = output_worse(w->worst, result);
    w->s->line = of_command;
}

static void writer_report_key(struct import_writer *w, struct bytes key, int code, const char *message)
{
    const char *name = wbcache_code_name(code);
    message = words_behind_name(message, name);
    if (w->s->json) {
        json_t *o = json_pack("{s:s}", "error", name);
        output_set_bytes(o, "message", bytes_from_text(message));
        output_set_bytes(o, "key", key);
        session_report_json(w->s, o);
        return;
    }
    struct buf quoted = {0};
    words_quote(&quoted, bytes_of(key.data, key.len < KEY_SHOWN_BYTES ? key.len : KEY_SHOWN_BYTES));
    session_say(w->s, "%.*s%s: %s: %s", (int)quoted.len, (const char *)quoted.data,
        key.len > KEY_SHOWN_BYTES ? "..." : "", name, message);
    buf_deinit(&quoted);
}

static void writer_name(struct import_writer *w, const struct key_call *call, int code, const char *message)
{
    w->worst = output_worse(w->worst, session_exit_code(code));
    if (++w->named > IMPORT_LINES_SHOWN && !w->s->json) {
        return;
    }
    if (call->line != 0) {
        writer_report(w, call->line, code, message);
    } else {
        writer_report_key(w, bytes_of(call->op.key, call->op.key_len), code, message);
    }
}

void import_writer_stop(struct import_writer *w, uint64_t line, int code, const char *message)
{
    if (w->stopped_at == 0) {
        w->stopped_at = line != 0 ? line : 1;
        writer_report(w, line, code, message);
    }
}

void import_writer_stop_by_source(struct import_writer *w, int code, const char *message)
{
    if (w->stopped_at == 0) {
        w->stopped_at = 1;
        w->worst = output_worse(w->worst, session_fail(w->s, code, "%s", message));
    }
}

void import_writer_refuse(struct import_writer *w, uint64_t line, const char *message)
{
    w->refused++;
    writer_name(w, &(struct key_call){.line = line}, WBCACHE_INVALID, message);
}

void import_writer_refuse_key(struct import_writer *w, struct bytes key, int code, const char *message)
{
    w->refused++;
    writer_name(w, &(struct key_call){.op = {.key = key.data, .key_len = key.len}}, code, message);
}

void import_writer_print_counts(const struct import_writer *w)
{
    printf("%s %simported, %s already expired, %s refused", human_count(w->imported).s,
        w->dry_run ? "would be " : "", human_count(w->expired).s, human_count(w->refused).s);
    if (w->quarantined > 0) {
        printf(", %s in quarantine", human_count(w->quarantined).s);
    }
    puts(w->named > IMPORT_LINES_SHOWN ? " (--json names them all)" : "");
}

static bool call_has_reached_table(const struct key_call *call)
{
    return call->op.level == WBCACHE_FLUSHED && call->result.code == WBCACHE_OK;
}

static void writer_count_imported(
    struct import_writer *w, const struct import_write *write, const struct key_call *call)
{
    w->imported++;
    if (write->map == NULL) {
        w->ordinary++;
    } else if (w->dry_run || call_has_reached_table(call)) {
        w->in_table[write->map->index]++;
    } else {
        w->not_flushed++;
    }
    if (write->missed != NULL) {
        char message[1024];
        snprintf(message, sizeof message,
            "\"%.*s\" does not fit %s: it is now an ordinary key, and no row of %s. If that is not meant, "
            "delete the key, and correct the line",
            call->op.key_len < 100 ? (int)call->op.key_len : 100, (const char *)call->op.key,
            write->missed->def->pattern, write->missed->def->sql_table);
        w->missed++;
        writer_name(w, call, WBCACHE_INVALID, message);
    }
}

static bool call_is_done(const struct key_call *call)
{
    int code = call->result.code;
    return code == WBCACHE_OK || code == WBCACHE_QUARANTINED || code == WBCACHE_NOT_FLUSHED;
}

/* The call that decides the record's result: the removal, unless there is none or it had nothing to
 * remove. */
static const struct key_call *write_last_call(const struct import_write *write, const struct key_call *set)
{
    const struct key_call *removal = write->removal;
    bool wrote_nothing =
        removal == NULL || (removal->result.code == WBCACHE_OK && removal->result.index == 0);
    return wrote_nothing ? set : removal;
}

static void writer_count(
    struct import_writer *w, const struct import_write *write, const struct key_call *call)
{
    int code = call->result.code;
    if (code == WBCACHE_INVALID || code == WBCACHE_WRONG_TYPE || code == WBCACHE_TOO_BIG) {
        w->refused++;
        writer_name(w, call, code, call->message);
    } else if (code == WBCACHE_QUARANTINED) {
        w->quarantined++;
        writer_name(w, call, code, call->message);
    } else if (!call_is_done(call)) {
        import_writer_stop(w, call->line, code, call->message);
    } else if (call->op.kind != WBCACHE_OP_DEL && call->op.kind != WBCACHE_OP_EXISTS) {
        writer_count_imported(w, write, call);
    } else if (call->result.found) {
        w->deleted++;
    }
    if (code == WBCACHE_NOT_FLUSHED && write->must_be_flushed && !w->flush_is_late) {
        writer_report(w, call->line, code, call->message);
    }
    if (code == WBCACHE_NOT_FLUSHED) {
        w->flush_is_late = true;
    }
    if (w->flush_is_late && write->must_be_flushed) {
        w->worst = output_worse(w->worst, EXIT_NOT_FLUSHED);
    }
}

/* ---- Calls ---- */

void import_writer_run(struct import_writer *w)
{
    if (w->sets.n == 0) {
        return;
    }
    batch_run_patiently(&w->sets, w->s);
    for (size_t i = 0; i < w->sets.n; i++) {
        if (w->writes[i].removal != NULL && !call_is_done(&w->sets.calls[i])) {
            w->writes[i].removal->result.code = WBCACHE_OK; /* the set has failed: skip the removal */
        }
    }
    batch_run_patiently(&w->removals, w->s);
    for (size_t i = 0; i < w->sets.n; i++) {
        const struct key_call *set = &w->sets.calls[i];
        if (w->writes[i].map != NULL && (call_is_done(set) || set->result.code == WBCACHE_UNKNOWN)) {
            w->written[w->writes[i].map->index] = true;
        }
        writer_count(w, &w->writes[i], write_last_call(&w->writes[i], set));
        if (w->writes[i].needs_row_first && call_is_done(set) && !call_has_reached_table(set)) {
            writer_name(w, set, WBCACHE_NOT_FLUSHED,
                "if this row is new, its empty cells may get their columns' DEFAULT in place of NULL: "
                "import it again when it is in the table");
        }
    }
    batch_clear(&w->sets);
    batch_clear(&w->removals);
}

/* Add @call to @batch, with the field names of @hash and, unless the call is an HDEL, their values. An HDEL
 * leaves out the following fields of @map, which may be NULL. */
static void batch_add_fields(
    struct batch *batch, struct key_call call, const struct map *map, struct bytes hash)
{
    struct bytes *words = xcalloc(fields_count(hash), 2 * sizeof *words);
    struct field field;
    for (size_t at = 0; fields_next(hash, &at, &field);) {
        if (call.op.kind != WBCACHE_OP_HDEL) {
            words[call.n_words++] = field.name;
            words[call.n_words++] = field.value;
        } else if (map == NULL || map_find_field(map, field.name) == NULL ||
                   !map_find_field(map, field.name)->merge->follows) {
            words[call.n_words++] = field.name;
        }
    }
    call.words = words;
    batch_add(batch, &call);
    free(words);
}

/* A following field is written only together with the followed one. A removal after the set would clear it
 * even if the record has lost. Returns whether @why has a reason to refuse the record. */
static bool record_cannot_follow(
    const struct record *record, const struct map *map, bool merge, char *why, size_t len)
{
    for (uint32_t i = 0; map != NULL && record->type == VALUE_HASH && i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        struct bytes text;
        if (field->followed == NULL) {
            continue;
        }
        if (merge && fields_find(record->nulls, field->name, &text)) {
            snprintf(why, len, "\"%s\" is in follows, and has no value: give all columns, and use --replace",
                field->def->name);
            return true;
        }
        if (fields_find(record->value, field->name, &text) &&
            !fields_find(record->value, field->followed->name, &text)) {
            snprintf(why, len, "\"%s\" follows \"%s\", which has no value", field->def->name,
                field->followed->def->name);
            return true;
        }
    }
    return false;
}

void import_writer_add(struct import_writer *w, uint64_t line, const struct record *record,
    const struct table_row *row, bool merge)
{
    struct import_write write = {.map = row->map,
        .missed = row->missed,
        .must_be_flushed = w->s->flushed || (record->is_row && row->map != NULL)};
    struct key_call call = {.line = line, .op = {.key = record->key.data, .key_len = record->key.len}};
    char why[LIMIT_REFUSAL_BYTES + 1] = "keys of this form hold the parts of large values";
    if (record_cannot_follow(record, row->map, merge, why, sizeof why) ||
        (w->dry_run &&
            (key_is_inner(record->key) || key_is_misleading(w->maps, row->map, record->key, why)))) {
        w->refused++;
        writer_name(w, &call, WBCACHE_INVALID, why);
        return;
    }
    if (w->dry_run) {
        writer_count_imported(w, &write, &call);
        return;
    }
    if (batch_is_closed_to(&w->sets, &call.op) || batch_is_closed_to(&w->removals, &call.op)) {
        import_writer_run(w);
    }
    if (w->stopped_at != 0) {
        return;
    }
    bool waits = (w->s->flushed || row->map != NULL) && !w->flush_is_late;
    call.op.level = waits ? WBCACHE_FLUSHED : WBCACHE_REPLICATED;
    struct bytes removed = merge ? record->nulls : buf_bytes(&row->nulls_over_defaults);
    if (removed.len > 0) {
        call.op.kind = WBCACHE_OP_HDEL;
        write.removal = &w->removals.calls[w->removals.n];
        batch_add_fields(&w->removals, call, row->map, removed);
        /* HDEL cannot remove a field that a new copy lacks, and to which the INSERT will give a DEFAULT. So
         * the set must be flushed first. */
        write.needs_row_first = row->nulls_over_defaults.len > 0;
        /* With a max_age, only a write that waits for its flush finds out that SQL has deleted the row. */
        if (row->map != NULL && !write.needs_row_first && !map_has_max_age(row->map)) {
            call.op.level = WBCACHE_REPLICATED;
        }
    }
    w->writes[w->sets.n] = write;
    call.op.expire_at_ms = record->expires_at_ms;
    call.op.expire_after_ms = record->ttl_ms;
    if (!record->omits_expiry) {
        call.op.expire_if = WBCACHE_EXPIRE_NO_DEFAULT;
    }
    if (record->type != VALUE_STRING) {
        call.op.kind = merge ? WBCACHE_OP_HSET : key_call_replace_kind(record->type);
        batch_add_fields(&w->sets, call, row->map, record->value);
    } else {
        call.op.kind = WBCACHE_OP_SET;
        call.op.value = record->value.data;
        call.op.value_len = record->value.len;
        call.op.keep_expiry = merge && record->expires_at_ms == 0 && record->ttl_ms == 0;
        batch_add(&w->sets, &call);
    }
}

static bool record_has_expired(const struct record *record)
{
    return record->expires_at_ms != 0 && record->expires_at_ms <= session_wall_ms();
}

static void writer_add_unmapped(struct import_writer *w, uint64_t line, const struct record *record)
{
    static const struct table_row unmapped;
    if (record_has_expired(record)) {
        w->expired++;
    } else {
        import_writer_add(w, line, record, &unmapped, false);
    }
}

void import_writer_add_whole(struct import_writer *w, const struct record *record)
{
    writer_add_unmapped(w, 0, record);
}

/* A dry run only asks whether the key exists. */
void import_writer_delete(struct import_writer *w, struct bytes key)
{
    struct key_call call = {.op = {.kind = WBCACHE_OP_EXISTS, .key = key.data, .key_len = key.len}};
    if (batch_is_closed_to(&w->sets, &call.op)) {
        import_writer_run(w);
    }
    if (!w->dry_run) {
        call.op.kind = WBCACHE_OP_DEL;
        call.op.level = w->s->flushed && !w->flush_is_late ? WBCACHE_FLUSHED : WBCACHE_REPLICATED;
    }
    if (w->stopped_at == 0) {
        w->writes[w->sets.n] = (struct import_write){.must_be_flushed = w->s->flushed && !w->dry_run};
        batch_add(&w->sets, &call);
    }
}

/* ---- A value that comes member by member ---- */

static struct key_call value_call(const struct import_writer *w, enum wbcache_op_kind kind)
{
    const struct buf *key = &w->value.parts.key;
    return (struct key_call){
        .line = w->value.line, .op = {.kind = kind, .key = key->data, .key_len = key->len}};
}

void import_writer_begin_value(struct import_writer *w, uint64_t line, struct bytes key, uint8_t type)
{
    CHECK(!w->value.is_open && !w->value.is_written);
    record_parts_begin(&w->value.parts, key, type);
    w->value.line = line;
    w->value.is_open = true;
}

bool import_writer_takes_members(const struct import_writer *w)
{
    return w->value.is_open && w->stopped_at == 0;
}

static void value_delete_written_parts(struct import_writer *w)
{
    struct key_call call = value_call(w, WBCACHE_OP_DEL);
    wbcache_set_interrupted(w->s->cache, false);
    const int code = wbcache_do(w->s->cache, &call.op, NULL);
    wbcache_set_interrupted(w->s->cache, w->s->signal != 0);
    struct buf key = {0};
    words_quote(&key, buf_bytes(&w->value.parts.key));
    session_say(w->s, "%.*s %s: import it again", (int)key.len, (const char *)key.data,
        code == WBCACHE_OK ? "was being replaced, and is now deleted"
                           : "may be half replaced, and then expires within ten minutes");
    buf_deinit(&key);
}

void import_writer_drop_value(struct import_writer *w)
{
    if (w->value.is_written) {
        value_delete_written_parts(w);
    }
    buf_clear(&w->value.held);
    w->value.is_open = w->value.is_written = false;
}

static void value_refuse(struct import_writer *w, int code, const char *message)
{
    struct key_call call = value_call(w, WBCACHE_OP_SET);
    w->refused++;
    writer_name(w, &call, code, message);
    if (w->prune && !w->value.is_written) {
        import_writer_delete(w, buf_bytes(&w->value.parts.key));
    }
    import_writer_drop_value(w);
}

/* Run the one call in w->sets, a step of the value. The value is counted when it fails, or @is_complete. */
static void value_run_call(struct import_writer *w, bool is_complete)
{
    const struct key_call *call = &w->sets.calls[0];
    batch_run_patiently(&w->sets, w->s);
    int code = call->result.code;
    bool done = call_is_done(call);
    w->value.is_written = w->value.is_written || done || batch_may_repeat(call);
    if (code == WBCACHE_CONDITION_FAILED || (done && !call->result.found)) {
        value_refuse(w, WBCACHE_INVALID,
            "the key was written or has expired between two parts of its value: repeat the import");
    } else if (is_complete || !done) {
        writer_count(w, &(struct import_write){.must_be_flushed = w->s->flushed}, call);
    }
    if (!done) {
        import_writer_drop_value(w);
    }
    w->value.version = call->result.version;
    batch_clear(&w->sets);
}

static void value_write_part(struct import_writer *w, struct bytes members)
{
    const uint8_t type = w->value.parts.type;
    if (!import_writer_takes_members(w)) {
        return;
    }
    struct key_call call = value_call(w, key_call_replace_kind(type));
    if (w->value.is_written) {
        call.op.kind = key_call_add_kind(type);
        /* A call may be repeated after UNKNOWN. That does no harm, except to a list. */
        call.op.condition = type == VALUE_LIST ? WBCACHE_IF_VERSION : WBCACHE_IF_PRESENT;
        call.op.if_version = w->value.version;
    }
    call.op.expire_after_ms = PARTIAL_TTL_MS;
    batch_add_fields(&w->sets, call, NULL, members);
    value_run_call(w, false);
}

static void value_hold_part(struct import_writer *w, struct bytes members)
{
    if (!w->dry_run) {
        buf_append_be32(&w->value.held, (uint32_t)members.len);
        buf_append(&w->value.held, members.data, members.len);
        CHECK(!w->value.held.failed);
    }
}

/* What the value so far counts against its limit. But for a list, that is its memory in the leader, estimated
 * from the trees of node/state/values. */
static uint64_t value_estimated_bytes(const struct record_parts *parts)
{
    enum { TREE_BYTES_PER_MEMBER = 9 };
    if (parts->type == VALUE_LIST || parts->bytes <= LIMIT_VALUE_BYTES) {
        return parts->bytes;
    }
    return parts->bytes * (parts->type == VALUE_ZSET ? 2 : 1) + parts->members * TREE_BYTES_PER_MEMBER;
}

/* Only the leader knows exactly whether the value fits. But it refuses a late part, when the key's earlier
 * value is gone. So for a key that exists, the estimate decides. */
static bool value_may_be_too_big_to_replace(struct import_writer *w)
{
    const struct record_parts *parts = &w->value.parts;
    bool exists;
    return value_estimated_bytes(parts) > w->bytes_max[parts->type] &&
           (wbcache_exists(w->s->cache, parts->key.data, parts->key.len, &exists) != WBCACHE_OK || exists);
}

void import_writer_add_member(struct import_writer *w, struct bytes name, struct bytes value)
{
    struct record_parts *parts = &w->value.parts;
    struct field member = {name, value};
    if (import_writer_takes_members(w) && record_parts_is_full(parts, member)) {
        value_hold_part(w, record_parts_take(parts, false).value);
    }
    if (!import_writer_takes_members(w)) {
        return;
    }
    const uint64_t before = parts->bytes;
    record_parts_add(parts, member);
    if (parts->bytes - before + FIELDS_HEADER_BYTES > LIMIT_LARGE_VALUE_BYTES) {
        value_refuse(w, WBCACHE_TOO_BIG, "a field or a member has more than 16 MiB");
    } else if ((w->dry_run ? value_estimated_bytes(parts) : parts->bytes) > w->bytes_max[parts->type]) {
        char why[200];
        snprintf(why, sizeof why, "the %s passes its limit of %s at member %s: see docs/reference/limits.md",
            value_type_name(parts->type), human_bytes(w->bytes_max[parts->type]).s,
            human_count(parts->members).s);
        value_refuse(w, WBCACHE_TOO_BIG, why);
    }
}

/* Write the held parts and the @last, and then give the key its own expiry. */
static void value_complete(struct import_writer *w, const struct record *last)
{
    const struct buf *held = &w->value.held;
    import_writer_run(w); /* an earlier record of this key must not come later */
    if (!w->prune && value_may_be_too_big_to_replace(w)) {
        value_refuse(w, WBCACHE_TOO_BIG,
            "the value would probably pass an eighth of limits.memory_max; to try it, delete the key first");
    }
    for (size_t at = 0; at < held->len;) {
        const struct bytes part = bytes_of(held->data + at + sizeof(uint32_t), load_be32(held->data + at));
        at += sizeof(uint32_t) + part.len;
        value_write_part(w, part);
    }
    value_write_part(w, last->value);
    if (!import_writer_takes_members(w)) {
        return;
    }
    struct key_call call = value_call(w, WBCACHE_OP_EXPIRE);
    call.op.expire_at_ms = last->expires_at_ms;
    call.op.expire_after_ms = last->ttl_ms;
    call.op.level = w->s->flushed && !w->flush_is_late ? WBCACHE_FLUSHED : WBCACHE_REPLICATED;
    batch_add(&w->sets, &call);
    value_run_call(w, true);
    w->value.is_written = false;
}

static void value_note_unreadable(struct import_writer *w)
{
    const struct record_parts *parts = &w->value.parts;
    if (parts->type != VALUE_LIST &&
        (parts->members > LIMIT_READ_MEMBERS || parts->bytes > LIMIT_READ_BYTES)) {
        struct buf key = {0};
        fields_json_append_text(buf_bytes(&parts->key), false, &key);
        session_say(w->s, "note: %.*s is too large to be read whole, with %s members and %s: scan it",
            (int)key.len, (const char *)key.data, human_count(parts->members).s, human_bytes(parts->bytes).s);
        buf_deinit(&key);
    }
}

void import_writer_end_value(struct import_writer *w, uint64_t expires_at_ms, uint64_t ttl_ms)
{
    if (import_writer_takes_members(w) && w->value.parts.members == 0) {
        w->expired++; /* the key has left its source */
    } else if (import_writer_takes_members(w)) {
        struct record last = record_parts_take(&w->value.parts, true);
        value_note_unreadable(w);
        last.expires_at_ms = expires_at_ms;
        last.ttl_ms = ttl_ms;
        if (last.part == 0 || w->dry_run || record_has_expired(&last)) {
            writer_add_unmapped(w, w->value.line, &last);
        } else {
            value_complete(w, &last);
        }
    }
    import_writer_drop_value(w);
}

void import_writer_finish(struct import_writer *w)
{
    import_writer_drop_value(w);
    import_writer_run(w);
}
