/* No single call can both set and delete fields. A record with empty cells therefore needs two calls, in two
 * batches: first the set, then the removal of the empty fields. For a mapped row, the last call waits for the
 * flush, because only PostgreSQL knows whether it accepts the row. The flush usually writes both changes to
 * PostgreSQL together. */
#include "tools/wbclient/transfer/import_writer.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "tools/wbclient/output.h"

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

static void writer_name_line(struct import_writer *w, uint64_t line, int code, const char *message)
{
    w->worst = output_worse(w->worst, session_exit_code(code));
    if (++w->named <= IMPORT_LINES_SHOWN || w->s->json) {
        writer_report(w, line, code, message);
    }
}

void import_writer_stop(struct import_writer *w, uint64_t line, int code, const char *message)
{
    if (w->stopped_at == 0) {
        w->stopped_at = line;
        writer_report(w, line, code, message);
    }
}

void import_writer_refuse(struct import_writer *w, uint64_t line, const char *message)
{
    w->refused++;
    writer_name_line(w, line, WBCACHE_INVALID, message);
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
        writer_name_line(w, call->line, WBCACHE_INVALID, message);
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
        writer_name_line(w, call->line, code, call->message);
    } else if (code == WBCACHE_QUARANTINED) {
        w->quarantined++;
        writer_name_line(w, call->line, code, call->message);
    } else if (!call_is_done(call)) {
        import_writer_stop(w, call->line, code, call->message);
    } else {
        writer_count_imported(w, write, call);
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
            writer_name_line(w, set->line, WBCACHE_NOT_FLUSHED,
                "if this row is new, its empty cells get their columns' DEFAULT in place of NULL: import it "
                "again when it is in the table");
        }
    }
    batch_clear(&w->sets);
    batch_clear(&w->removals);
}

/* Add @call to @batch, with the field names of @hash and, unless the call is an HDEL, their values. */
static void batch_add_fields(struct batch *batch, struct key_call call, struct bytes hash)
{
    struct bytes *words = xcalloc(fields_count(hash), 2 * sizeof *words);
    struct field field;
    for (size_t at = 0; fields_next(hash, &at, &field);) {
        words[call.n_words++] = field.name;
        if (call.op.kind != WBCACHE_OP_HDEL) {
            words[call.n_words++] = field.value;
        }
    }
    call.words = words;
    batch_add(batch, &call);
    free(words);
}

void import_writer_add(struct import_writer *w, uint64_t line, const struct record *record,
    const struct table_row *row, bool merge)
{
    struct import_write write = {.map = row->map,
        .missed = row->missed,
        .must_be_flushed = w->s->flushed || (record->is_row && row->map != NULL)};
    struct key_call call = {.line = line, .op = {.key = record->key.data, .key_len = record->key.len}};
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
    if (record->nulls.len > 0 && (merge || (record->is_row && row->null_over_default))) {
        call.op.kind = WBCACHE_OP_HDEL;
        write.removal = &w->removals.calls[w->removals.n];
        batch_add_fields(&w->removals, call, record->nulls);
        /* An INSERT gives a missing field its column's DEFAULT. To get NULL instead, the set must be flushed
         * first, so that the removal becomes an UPDATE. */
        write.needs_row_first = row->map != NULL && row->null_over_default;
        if (row->map != NULL && !row->null_over_default) {
            call.op.level = WBCACHE_REPLICATED;
        }
    }
    w->writes[w->sets.n] = write;
    call.op.expire_at_ms = record->expires_at_ms;
    call.op.expire_after_ms = record->ttl_ms;
    if (record->type != VALUE_STRING) {
        call.op.kind = merge ? WBCACHE_OP_HSET : key_call_replace_kind(record->type);
        batch_add_fields(&w->sets, call, record->value);
    } else {
        call.op.kind = WBCACHE_OP_SET;
        call.op.value = record->value.data;
        call.op.value_len = record->value.len;
        call.op.keep_expiry = merge && record->expires_at_ms == 0 && record->ttl_ms == 0;
        batch_add(&w->sets, &call);
    }
}
