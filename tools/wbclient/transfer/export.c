/* The commands `export` and `warm`. Both walk over all keys, including keys that are only in PostgreSQL.
 *
 * Each key is inspected, which loads it into memory and gives its type, length, version and expiry. That is
 * all that `warm` needs. `export` then reads the values, about READ_BYTES at a time. If a string's version
 * has changed since it was inspected, its expiry may have changed too, so the key is read again. A large
 * value is read in pages, and written in parts. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/key_database.h"
#include "proto/limits.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/transfer/record_parts.h"
#include "tools/wbclient/transfer/table_row.h"
#include "tools/wbclient/transfer/whole_file.h"

enum { READ_BYTES = 2 * 1024 * 1024, REREADS_MAX = 5, REREAD_PAUSE_MS = 25, TYPE_CHANGES_MAX = 100 };

#define LONG_AGO_MS UINT64_C(946684800000) /* the year 2000 */

struct walk {
    struct session *s;
    struct bytes prefix;
    struct batch batch;
    uint64_t keys;
    json_t *unlisted;    /* for --json: the names of the mapped tables that were left out, or NULL */
    struct maps *maps;   /* during the walk; may be NULL */
    bool flushed;        /* no wait for a flush has failed */
    bool rereads_failed; /* as with an old node; later batches are reread only once */
    bool warned_of_reading, warned_of_unstored;
    /* export only */
    const char *path; /* NULL: standard output */
    enum record_format format;
    struct whole_file file;
    struct batch collections; /* the reads of the keys in `batch` that are no strings */
    struct wbcache_item items[BATCH_CALLS];
    struct batch page; /* the read of one page of a large value */
    struct record_parts parts;
    unsigned selected; /* for record_write_redis */
};

/* ---- Writing records. Each function returns an exit code. ---- */

static int export_write_failed(struct walk *w, int error)
{
    return session_fail(w->s, WBCACHE_IO, "%s cannot be written: %s",
        w->path != NULL ? w->path : "standard output", strerror(error));
}

static int export_write(struct walk *w, const struct record *record)
{
    if (w->format == RECORD_CSV) {
        record_write_csv(w->file.out, record);
    } else if (w->format == RECORD_REDIS) {
        record_write_redis(w->file.out, record, &w->selected);
    } else {
        record_write_json(w->file.out, record);
    }
    if (record->error == NULL && !record->continues) {
        w->keys++;
    }
    if (ferror(w->file.out)) {
        return export_write_failed(w, errno);
    }
    return EXIT_DONE;
}

/* Add the fields in @r to w->parts, and write the parts that become full. */
static int export_add_members(struct walk *w, const struct wbcache_result *r)
{
    int result = EXIT_DONE;
    struct field member;
    for (size_t at = 0; result == EXIT_DONE && fields_next(bytes_of(r->value, r->value_len), &at, &member);) {
        if (record_parts_is_full(&w->parts, member)) {
            struct record part = record_parts_take(&w->parts, false);
            result = export_write(w, &part);
        }
        record_parts_add(&w->parts, member);
    }
    return result;
}

static bool row_lacks_default_field(struct bytes value, const struct map_field *field)
{
    struct bytes text;
    return table_row_default_hides_null(field) && !fields_find(value, field->name, &text);
}

/* Name the NULL columns of a mapped row to which an import would otherwise give their DEFAULT. Without
 * @has_defaults, an absent field may be a DEFAULT that PostgreSQL has yet to fill in. */
static void export_find_nulls(
    struct walk *w, const struct record *record, bool has_defaults, struct buf *nulls)
{
    const struct map *map =
        record->type == VALUE_HASH && record->part == 0 ? maps_find(w->maps, record->key) : NULL;
    for (uint32_t i = 0; map != NULL && i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (!row_lacks_default_field(record->value, field)) {
            continue;
        }
        bool in_reading = table_row_is_in_reading(map, field);
        bool *warned = in_reading ? &w->warned_of_reading : &w->warned_of_unstored;
        if (!in_reading && has_defaults) {
            record_hash_add(nulls, field->name, bytes_of(NULL, 0));
        } else if (!*warned) {
            *warned = true;
            session_say(w->s,
                "warning: an import would give the DEFAULT to NULLs in %s of %s and similar columns, "
                "because %s",
                field->def->name, map->def->sql_table,
                in_reading ? "the mapping has follows"
                           : "some rows are unflushed or in quarantine, or a node is older than 0.5");
        }
    }
    CHECK(!nulls->failed);
}

static int export_last_part(struct walk *w, uint64_t expires_at_ms, bool has_defaults)
{
    struct record last = record_parts_take(&w->parts, true);
    struct buf nulls = {0};
    export_find_nulls(w, &last, has_defaults, &nulls);
    last.nulls = buf_bytes(&nulls);
    last.expires_at_ms = expires_at_ms;
    int result = export_write(w, &last);
    buf_deinit(&nulls);
    return result;
}

static int export_fields(struct walk *w, struct bytes key, const struct wbcache_result *r)
{
    record_parts_begin(&w->parts, key, record_fields_type(r->type));
    int result = export_add_members(w, r);
    return result == EXIT_DONE ? export_last_part(w, r->expires_at_ms, r->number == 1) : result;
}

/* Export @key page by page, and set *@result. Returns false if the key has to be read anew, because its
 * value was deleted or replaced. */
static bool export_pages(struct walk *w, struct bytes key, int *result)
{
    struct key_call call = {.op = {.kind = WBCACHE_OP_PAGE, .key = key.data, .key_len = key.len}};
    const struct wbcache_result *r = &w->page.calls[0].result;
    uint64_t expires_at_ms = 0;
    size_t identity = 0;
    bool lost = false;
    *result = EXIT_DONE;
    do {
        batch_add(&w->page, &call);
        batch_run_patiently(&w->page, w->s);
        if (call.op.delta == 0) {
            identity = r->length;
            record_parts_begin(&w->parts, key, record_fields_type(r->type));
        }
        lost = r->code == WBCACHE_NOT_FOUND || r->code == WBCACHE_WRONG_TYPE ||
               (r->code == WBCACHE_OK &&
                   (record_fields_type(r->type) != w->parts.type || r->length != identity));
        if (!lost && r->code != WBCACHE_OK) {
            *result = session_report(w->s, r->code, w->page.calls[0].message);
        } else if (!lost) {
            *result = export_add_members(w, r);
        }
        call.op.delta = r->number;
        expires_at_ms = r->expires_at_ms;
        batch_clear(&w->page);
    } while (call.op.delta != 0 && !lost && *result == EXIT_DONE);
    lost = lost || w->parts.members == 0;
    if (*result == EXIT_DONE && !lost) {
        *result = export_last_part(w, expires_at_ms, false);
    } else if (*result == EXIT_DONE && w->parts.taken > 0) {
        *result = export_last_part(w, LONG_AGO_MS, false); /* an import then deletes the earlier parts */
        w->keys--;
    }
    return !lost || *result != EXIT_DONE;
}

/* Export a key that was written after it was inspected, or whose read has failed. A string's value and expiry
 * come from two calls, GET and INSPECT. Repeat both until they show the same version, or the expiry equals
 * the one seen before. After REREADS_MAX tries, use the last expiry seen. */
static int export_changed_key(struct walk *w, struct bytes key, uint64_t expires_at_ms)
{
    struct wbcache_op op = {.kind = WBCACHE_OP_INSPECT, .key = key.data, .key_len = key.len};
    void *value = NULL;
    size_t len = 0;
    int code = WBCACHE_OK;
    bool settled = false;
    for (int i = 0; i < REREADS_MAX && code == WBCACHE_OK && !settled; i++) {
        struct wbcache_result r = {0};
        uint64_t version = 0;
        free(value);
        value = NULL;
        code = wbcache_get(w->s->cache, key.data, key.len, &value, &len, &version);
        for (int k = 0; k < TYPE_CHANGES_MAX && code == WBCACHE_WRONG_TYPE; k++) {
            code = key_call_read_fields(w->s->cache, key, &r);
            if (code == WBCACHE_OK) {
                return export_fields(w, key, &r);
            }
            int result;
            if (code == WBCACHE_TOO_BIG && export_pages(w, key, &result)) {
                return result;
            }
            if (code == WBCACHE_WRONG_TYPE || code == WBCACHE_TOO_BIG) {
                code = wbcache_get(w->s->cache, key.data, key.len, &value, &len, &version);
            }
        }
        if (code == WBCACHE_OK) {
            bool gone = wbcache_do(w->s->cache, &op, &r) == WBCACHE_OK && !r.found;
            code = gone ? WBCACHE_NOT_FOUND : r.code;
        }
        settled = r.version == version || r.expires_at_ms == expires_at_ms;
        expires_at_ms = r.expires_at_ms;
    }
    struct record record = {.key = key, .value = bytes_of(value, len), .expires_at_ms = expires_at_ms};
    int result = EXIT_DONE;
    if (code == WBCACHE_OK) {
        result = export_write(w, &record);
    } else if (code != WBCACHE_NOT_FOUND) {
        result = output_failure(w->s, code);
    }
    free(value);
    return result;
}

static int export_strings(struct walk *w, const struct key_call *const *calls, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        w->items[i] = (struct wbcache_item){.key = calls[i]->op.key, .key_len = calls[i]->op.key_len};
    }
    (void)wbcache_mget(w->s->cache, w->items, n); /* a key that fails is read again on its own */
    int result = EXIT_DONE;
    for (size_t i = 0; i < n; i++) {
        const struct wbcache_item *item = &w->items[i];
        struct record record = {.key = bytes_of(item->key, item->key_len),
            .value = bytes_of(item->value, item->value_len),
            .expires_at_ms = calls[i]->result.expires_at_ms};
        if (result == EXIT_DONE) {
            if (item->code == WBCACHE_OK && item->version == calls[i]->result.version) {
                result = export_write(w, &record);
            } else {
                result = export_changed_key(w, record.key, record.expires_at_ms);
            }
        }
        free(item->value);
    }
    return result;
}

static bool export_row_may_await_default(const struct walk *w, const struct key_call *call)
{
    const struct wbcache_result *r = &call->result;
    if (call->op.kind != WBCACHE_OP_HGETALL || r->code != WBCACHE_OK || r->number == 1) {
        return false;
    }
    const struct map *map = maps_find(w->maps, bytes_of(call->op.key, call->op.key_len));
    for (uint32_t i = 0; map != NULL && i < map->n_fields; i++) {
        if (row_lacks_default_field(bytes_of(r->value, r->value_len), &map->fields[i])) {
            return true;
        }
    }
    return false;
}

/* Run w->collections. A row that may still lack a DEFAULT is flushed and read again. */
static void export_read_collections(struct walk *w)
{
    unsigned rounds = w->rereads_failed ? 1 : REREADS_MAX;
    batch_run_patiently(&w->collections, w->s);
    for (unsigned round = 0; round < rounds && w->flushed && w->s->signal == 0; round++) {
        bool again = false;
        for (size_t i = 0; i < w->collections.n; i++) {
            if (export_row_may_await_default(w, &w->collections.calls[i])) {
                w->collections.calls[i].result.code = WBCACHE_AGAIN;
                again = true;
            }
        }
        if (!again) {
            return;
        }
        w->flushed = wbcache_flush(w->s->cache) == WBCACHE_OK;
        /* After its flush, a busy row is reloaded in the background. No call waits for that. */
        session_sleep_ms(round * REREAD_PAUSE_MS);
        batch_run_patiently(&w->collections, w->s);
    }
    w->rereads_failed = true;
}

static int export_collections(struct walk *w)
{
    int result = EXIT_DONE;
    export_read_collections(w);
    for (size_t i = 0; i < w->collections.n && result == EXIT_DONE; i++) {
        const struct key_call *call = &w->collections.calls[i];
        struct bytes key = bytes_of(call->op.key, call->op.key_len);
        if (call->result.code == WBCACHE_OK) {
            result = export_fields(w, key, &call->result);
        } else {
            result = export_changed_key(w, key, 0);
        }
    }
    batch_clear(&w->collections);
    return result;
}

/* ---- The walk ---- */

static int walk_run_batch(struct walk *w)
{
    const struct key_call *strings[BATCH_CALLS];
    size_t n = 0, bytes = 0;
    int result = EXIT_DONE;
    batch_run_patiently(&w->batch, w->s);
    for (size_t i = 0; i < w->batch.n && result == EXIT_DONE; i++) {
        const struct key_call *call = &w->batch.calls[i];
        const struct wbcache_result *r = &call->result;
        if (r->code != WBCACHE_OK) {
            result = session_report(w->s, r->code, call->message);
        } else if (!r->found) {
            /* The key was deleted, or has expired, since the scan. */
        } else if (w->file.out == NULL) {
            w->keys++; /* `warm`: the inspection has loaded the key */
        } else if (r->type != NULL && strcmp(r->type, "string") != 0 && r->length > LIMIT_VALUE_BYTES) {
            struct bytes key = bytes_of(call->op.key, call->op.key_len);
            if (!export_pages(w, key, &result)) {
                result = export_changed_key(w, key, 0);
            }
        } else if (r->type != NULL && strcmp(r->type, "string") != 0) {
            struct key_call all = {.op = call->op};
            all.op.kind = record_fields_type(r->type) == VALUE_HASH ? WBCACHE_OP_HGETALL : WBCACHE_OP_MEMBERS;
            batch_add(&w->collections, &all);
            bytes += r->length;
        } else {
            strings[n++] = call;
            bytes += r->length;
        }
        if (result == EXIT_DONE && (bytes >= READ_BYTES || i + 1 == w->batch.n)) {
            if (n > 0) {
                result = export_strings(w, strings, n);
            }
            if (result == EXIT_DONE) {
                result = export_collections(w);
            }
            n = bytes = 0;
        }
    }
    batch_clear(&w->batch);
    batch_clear(&w->collections);
    return result;
}

static int walk_step(struct walk *w, struct wbcache_scan *scan)
{
    int code = batch_scan_all(w->s->cache, scan);
    if (code != WBCACHE_OK) {
        return output_failure(w->s, code);
    }
    struct buf keys = {0}; /* a copy: the library's keys are valid only until its next call */
    for (size_t i = 0; i < scan->n; i++) {
        buf_append_be32(&keys, (uint32_t)scan->keys[i].key_len);
        buf_append(&keys, scan->keys[i].key, scan->keys[i].key_len);
    }
    int result = EXIT_DONE;
    if (keys.failed) {
        result = session_fail(w->s, WBCACHE_NOMEM, "out of memory");
    }
    for (size_t at = 0; at < keys.len && result == EXIT_DONE;) {
        struct key_call call = {
            .op = {
                .kind = WBCACHE_OP_INSPECT, .key = keys.data + at + 4, .key_len = load_be32(keys.data + at)}};
        batch_add(&w->batch, &call);
        at += 4 + call.op.key_len;
        if (w->batch.n == BATCH_CALLS || at == keys.len) {
            result = walk_run_batch(w);
        }
    }
    buf_deinit(&keys);
    return result;
}

static int walk_all_steps(struct walk *w)
{
    struct wbcache_scan scan = {.prefix = w->prefix.data, .prefix_len = w->prefix.len};
    int result = EXIT_DONE;
    /* Otherwise a key that is flushed during the scan may appear twice. */
    w->flushed = wbcache_flush(w->s->cache) == WBCACHE_OK;
    int code = w->file.out != NULL && w->format != RECORD_REDIS ? maps_fetch(w->s, &w->maps) : WBCACHE_OK;
    if (code != WBCACHE_OK) {
        return output_failure(w->s, code);
    }
    while (!scan.done && result == EXIT_DONE) {
        result = walk_step(w, &scan);
        if (!w->s->stdout_taken || !w->s->terminal) {
            session_progress(w->s, w->keys, "read");
        }
    }
    session_progress_end(w->s);
    maps_unref(w->maps);
    if (result == EXIT_DONE) {
        output_prefix_note(w->s, w->prefix, w->keys);
        w->unlisted = maps_note_unlisted(w->s, w->prefix);
    }
    return result;
}

/* ---- The commands ---- */

int command_warm(struct session *s, const struct bytes *args, size_t n)
{
    struct walk *w = xcalloc(1, sizeof *w);
    w->s = s;
    w->prefix = args[0];
    int result = walk_all_steps(w);
    if (s->json) {
        session_print_json(json_pack("{s:b, s:I, s:o*}", "ok", result == EXIT_DONE, "warmed",
            (json_int_t)w->keys, "unlisted", w->unlisted));
    } else {
        printf("%s warmed%s\n", human_count(w->keys).s, result == EXIT_DONE ? "" : ", then STOPPED");
    }
    free(w);
    return result;
}

static bool export_parse_words(struct walk *w, const struct bytes *args, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (args_is(args[i], "--prefix") && i + 1 < n) {
            w->prefix = args[++i];
        } else if (args_is(args[i], "--format") && i + 1 < n &&
                   record_format_of(args[i + 1]) != RECORD_DETECT) {
            w->format = record_format_of(args[++i]);
        } else if (args_is(args[i], "--format") && i + 1 < n && args_is(args[i + 1], "redis")) {
            w->format = RECORD_REDIS;
            i++;
        } else if (w->path == NULL && args_is_file(args[i])) {
            w->path = (const char *)args[i].data;
        } else {
            return false;
        }
    }
    if (w->path != NULL && (strcmp(w->path, "-") == 0 || strcmp(w->path, "/dev/stdout") == 0)) {
        w->path = NULL;
    }
    const char *dot = w->path != NULL ? strrchr(w->path, '.') : NULL;
    if (w->format == RECORD_DETECT) {
        w->format = dot != NULL && strcasecmp(dot, ".csv") == 0 ? RECORD_CSV : RECORD_JSON;
    }
    return true;
}

static void export_print_counts(const struct walk *w, bool finished)
{
    FILE *to = w->path != NULL ? stdout : stderr;
    const char *name = w->path != NULL ? w->path : "standard output";
    if (w->s->json) {
        session_report_json(w->s, json_pack("{s:b, s:b, s:I, s:o*}", "ok", finished, "finished", finished,
                                      "exported", (json_int_t)w->keys, "unlisted", w->unlisted));
    } else if (!finished) {
        session_say(w->s, "the export to %s FAILED after %s keys", name, human_count(w->keys).s);
    } else {
        fprintf(to, "%s exported to %s\n", human_count(w->keys).s, name);
    }
}

/* Keys of database 0 alone get no SELECT, so that they go to the database which redis-cli was given. */
static int export_choose_database(struct walk *w)
{
    struct wbcache_scan scan = {.prefix = "~db", .prefix_len = strlen("~db")};
    const struct bytes others = bytes_of(scan.prefix, scan.prefix_len);
    bool has_others = bytes_begin_with(w->prefix, others);
    while (!has_others && !scan.done && bytes_begin_with(others, w->prefix)) {
        int code = batch_scan_all(w->s->cache, &scan);
        if (code != WBCACHE_OK) {
            return output_failure(w->s, code);
        }
        for (size_t i = 0; i < scan.n; i++) {
            has_others = has_others || key_database(bytes_of(scan.keys[i].key, scan.keys[i].key_len)) != 0;
        }
    }
    w->selected = has_others ? 0 : 1;
    if (has_others) {
        session_say(w->s, "note: not all keys are in database 0, so each keeps its database, whichever one "
                          "redis-cli is given");
    }
    return EXIT_DONE;
}

static int export_to_file(struct walk *w)
{
    session_catch_endings(w->s);
    int error = whole_file_open(&w->file, w->path);
    if (error != 0) {
        return export_write_failed(w, error);
    }
    if (w->format == RECORD_CSV) {
        record_write_csv_header(w->file.out);
    }
    int result = session_connect(w->s);
    if (result == EXIT_DONE && w->format == RECORD_REDIS) {
        result = export_choose_database(w);
    }
    if (result == EXIT_DONE) {
        result = walk_all_steps(w);
    }
    /* Output to a pipe cannot be taken back, so end it with a record that makes an import fail. */
    if (result != EXIT_DONE && !ferror(w->file.out)) {
        (void)export_write(w, &(struct record){.error = "the export failed here"});
    }
    error = whole_file_close(&w->file, result == EXIT_DONE);
    if (error != 0 && result == EXIT_DONE) {
        result = export_write_failed(w, error);
    }
    export_print_counts(w, result == EXIT_DONE);
    return result;
}

int command_export(struct session *s, const struct bytes *args, size_t n)
{
    struct walk *w = xcalloc(1, sizeof *w);
    w->s = s;
    bool good = export_parse_words(w, args, n);
    s->stdout_taken = good && w->path == NULL;
    int result;
    if (good) {
        result = export_to_file(w);
    } else {
        result = session_usage(s, "usage: export [FILE] [--prefix P] [--format jsonl|csv|redis]");
    }
    s->stdout_taken = false;
    record_parts_deinit(&w->parts);
    free(w);
    return result;
}
