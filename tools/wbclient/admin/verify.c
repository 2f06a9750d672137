/* verify: compare memory with PostgreSQL, and repair differences. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/inner_key.h"
#include "proto/limits.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/transfer/record.h"

enum repair { REPAIR_NONE, REPAIR_WRITE, REPAIR_DROP };

/* The result of repairing one difference. */
enum repaired {
    REPAIRED_NOT,     /* no repair was requested */
    REPAIRED_WRITTEN, /* the value in memory will be written to PostgreSQL */
    REPAIRED_DROPPED, /* the key was removed from memory */
    REPAIRED_MOOT,    /* the key was changed, or has left memory, meanwhile */
    REPAIRED_MAPPED,  /* not written, because the key is a row of a mapped table */
    REPAIRED_FAILED,  /* the error was printed */
};

struct verify_words {
    enum repair repair;
    struct bytes prefix;
    uint64_t sample; /* 0: all */
    bool one_group;
    uint64_t group;
};

struct verification {
    struct session *s;
    struct verify_words words;
    uint64_t expected; /* about how many keys are in memory; 0: not known */
    uint64_t looked, differences, repaired;
    uint64_t mapped; /* differences in mapped tables */
    bool bar;        /* a progress bar is shown on standard error */
    int result;
};

/* ---- Progress ---- */

static void hide_progress(const struct verification *v)
{
    if (v->bar) {
        fputs("\r\033[K", stderr);
        fflush(stderr);
    }
}

static void show_progress(const struct verification *v)
{
    enum { WIDTH = 30 };
    if (!v->bar) {
        return;
    }
    uint64_t expected = v->expected > v->looked ? v->expected : v->looked;
    unsigned percent = expected == 0 ? 0 : (unsigned)((double)v->looked * 100 / (double)expected);
    fputs("\r\033[K[", stderr);
    for (unsigned i = 0; i < WIDTH; i++) {
        fputc(i * 100 < percent * WIDTH ? '#' : '.', stderr);
    }
    fprintf(stderr, "] %3u %%  %s keys, %s difference%s", percent, human_count(v->looked).s,
        human_count(v->differences).s, v->differences == 1 ? "" : "s");
    fflush(stderr);
}

/* ---- Repair ---- */

/* Execute @op with the value or the fields that @read has. */
static int repair_send_value(struct wbcache *cache, struct wbcache_op op, const struct wbcache_result *read)
{
    struct wbcache_result copy = *read; /* the library's bytes are valid only until its next call */
    void *value = memcpy(xmalloc(read->value_len + 1), read->value, read->value_len);
    op.value = copy.value = value;
    op.value_len = copy.value_len;
    size_t count = op.kind == WBCACHE_OP_SET ? 0 : fields_count(bytes_of(value, copy.value_len)), n = 0;
    struct wbcache_field *fields = xcalloc(count + 1, sizeof *fields);
    for (size_t at = 0; n < count && wbcache_next_field(&copy, &at, &fields[n]);) {
        n++;
    }
    int code = wbcache_do_fields(cache, &op, fields, n, NULL);
    free(fields);
    free(value);
    return code;
}

/* *@is_large: the value is too large to be written again, or lacks members that its head counts. */
static int repair_read_fields(
    struct wbcache *cache, const struct wbcache_difference *d, struct wbcache_result *r, bool *is_large)
{
    struct wbcache_op inspect = {.kind = WBCACHE_OP_INSPECT, .key = d->key, .key_len = d->key_len};
    int code = wbcache_do(cache, &inspect, r);
    if (code != WBCACHE_OK || r->version != d->version) {
        return code;
    }
    const size_t length = r->length;
    if (length <= LIMIT_VALUE_BYTES) {
        code = key_call_read_fields(cache, bytes_of(d->key, d->key_len), r);
    }
    const bool is_partial =
        code == WBCACHE_OK ? r->version == d->version && r->value_len != length : code == WBCACHE_NOT_FOUND;
    *is_large = length > LIMIT_VALUE_BYTES || (length > LIMIT_VALUE_BYTES / 2 && is_partial);
    return code;
}

/* Write the cached value again, so that it is flushed under a new version. Does nothing if the key has
 * changed since it was compared. */
static enum repaired repair_write_value(struct verification *v, const struct wbcache_difference *d)
{
    struct wbcache *cache = v->s->cache;
    struct wbcache_op op = {.kind = WBCACHE_OP_SET,
        .key = d->key,
        .key_len = d->key_len,
        .condition = WBCACHE_IF_VERSION,
        .if_version = d->version,
        .keep_expiry = true};
    struct wbcache_op get = {.kind = WBCACHE_OP_GET, .key = d->key, .key_len = d->key_len};
    struct wbcache_result r;
    int code = wbcache_do(cache, &get, &r);
    bool is_large = key_is_inner(bytes_of(d->key, d->key_len));
    if (code == WBCACHE_WRONG_TYPE && !is_large) {
        code = repair_read_fields(cache, d, &r, &is_large);
        op.kind = key_call_replace_kind(record_fields_type(r.type));
    }
    if (is_large) {
        hide_progress(v);
        v->result = output_worse(v->result,
            session_fail(v->s, WBCACHE_TOO_BIG,
                "--repair cannot write a value above 1 MiB: COPY it to another key, check the copy, "
                "and RENAME it back"));
        return REPAIRED_FAILED;
    }
    if (code == WBCACHE_OK) {
        code = r.version == d->version ? repair_send_value(cache, op, &r) : WBCACHE_CONDITION_FAILED;
    }
    if (code == WBCACHE_NOT_FOUND || code == WBCACHE_WRONG_TYPE || code == WBCACHE_CONDITION_FAILED) {
        return REPAIRED_MOOT;
    }
    if (code != WBCACHE_OK) {
        hide_progress(v);
        v->result = output_worse(v->result, output_failure(v->s, code));
        return REPAIRED_FAILED;
    }
    return REPAIRED_WRITTEN;
}

/* Delete a row that PostgreSQL has although the cache knows the key as absent. A normal delete of an absent
 * key writes nothing. So set a value that has already expired, which always flushes a delete. */
static enum repaired repair_write_delete(struct verification *v, const struct wbcache_difference *d)
{
    struct wbcache_op op = {.kind = WBCACHE_OP_SET,
        .key = d->key,
        .key_len = d->key_len,
        .value = "",
        .condition = WBCACHE_IF_ABSENT,
        .expire_at_ms = 1};
    int code = wbcache_do(v->s->cache, &op, NULL);
    if (code == WBCACHE_CONDITION_FAILED) {
        return REPAIRED_MOOT;
    }
    if (code != WBCACHE_OK) {
        hide_progress(v);
        v->result = output_worse(v->result, output_failure(v->s, code));
        return REPAIRED_FAILED;
    }
    return REPAIRED_WRITTEN;
}

static enum repaired repair_forget(struct verification *v, const struct wbcache_difference *d)
{
    struct wbcache_key_version key = {.key = d->key, .key_len = d->key_len, .version = d->version};
    int code = wbcache_forget(v->s->cache, &key, 1);
    if (code != WBCACHE_OK) {
        hide_progress(v);
        v->result = output_worse(v->result, output_failure(v->s, code));
        return REPAIRED_FAILED;
    }
    return REPAIRED_DROPPED;
}

static enum repaired repair_difference(
    struct verification *v, const struct wbcache_difference *d, bool mapped)
{
    switch (v->words.repair) {
    case REPAIR_WRITE:
        /* Leave a row of a mapped table alone. Writing the cached copy could undo a change or a delete by the
         * application. Dropping the copy could lose the last trace of a write that a restored database
         * lacks. */
        if (mapped) {
            return REPAIRED_MAPPED;
        }
        if (d->kind == WBCACHE_UNEXPECTED) {
            return repair_write_delete(v, d);
        }
        return repair_write_value(v, d);
    case REPAIR_DROP:
        return repair_forget(v, d);
    default:
        return REPAIRED_NOT;
    }
}

/* ---- Printing ---- */

static const char *difference_word(enum wbcache_difference_kind kind)
{
    switch (kind) {
    case WBCACHE_MISSING:
        return "missing";
    case WBCACHE_OLDER:
        return "older";
    case WBCACHE_CHANGED:
        return "changed";
    case WBCACHE_UNEXPECTED:
        return "unexpected";
    }
    return "different";
}

static const char *const repaired_words[] = {
    [REPAIRED_NOT] = NULL,
    [REPAIRED_WRITTEN] = "written",
    [REPAIRED_DROPPED] = "dropped",
    [REPAIRED_MOOT] = "changed-meanwhile",
    [REPAIRED_MAPPED] = "not-written",
    [REPAIRED_FAILED] = "failed",
};

static void print_difference(
    const struct verification *v, const struct wbcache_difference *d, enum repaired done)
{
    struct bytes key = bytes_of(d->key, d->key_len);
    if (v->s->json) {
        json_t *o = json_pack("{s:s, s:i, s:I, s:I}", "difference", difference_word(d->kind), "group",
            (int)d->group, "version", (json_int_t)d->version, "row_version", (json_int_t)d->row_version);
        output_set_bytes(o, "key", key);
        if (repaired_words[done] != NULL) {
            json_object_set_new(o, "repair", json_string(repaired_words[done]));
        }
        session_print_json(o);
        return;
    }
    printf("%-10s  ", difference_word(d->kind));
    output_quoted(key);
    if (d->version != 0) {
        printf("  memory has version %" PRIu64, d->version);
    } else {
        fputs("  memory has none", stdout);
    }
    if (d->row_version != 0) {
        printf(", PostgreSQL %" PRIu64, d->row_version);
    }
    if (repaired_words[done] != NULL) {
        printf(": %s", repaired_words[done]);
    }
    putchar('\n');
}

/* ---- Steps ---- */

struct found {
    struct wbcache_difference *rows;
    bool *mapped;
    size_t n;
    uint8_t *keys; /* one allocation that holds the keys of all rows */
};

/* Copy the differences of a step, because the library frees them on its next call, such as a repair. */
static struct found copy_differences(const struct wbcache *cache, const struct wbcache_verify *step)
{
    size_t bytes = 0;
    for (size_t i = 0; i < step->n; i++) {
        bytes += step->differences[i].key_len;
    }
    struct found f = {.rows = xcalloc(step->n + 1, sizeof *f.rows), .n = step->n, .keys = xmalloc(bytes + 1)};
    f.mapped = xcalloc(step->n + 1, sizeof *f.mapped);
    size_t at = 0;
    for (size_t i = 0; i < step->n; i++) {
        f.rows[i] = step->differences[i];
        f.mapped[i] = wbcache_difference_is_mapped(cache, i);
        memcpy(f.keys + at, f.rows[i].key, f.rows[i].key_len);
        f.rows[i].key = f.keys + at;
        at += f.rows[i].key_len;
    }
    return f;
}

static int verify_on_step(void *data, const struct wbcache_verify *step)
{
    struct verification *v = data;
    struct found f = copy_differences(v->s->cache, step);
    v->looked += step->looked;
    for (size_t i = 0; i < f.n; i++) {
        enum repaired done = repair_difference(v, &f.rows[i], f.mapped[i]);
        v->differences++;
        if (f.mapped[i]) {
            v->mapped++;
        }
        if (done == REPAIRED_WRITTEN || done == REPAIRED_DROPPED || done == REPAIRED_MOOT) {
            v->repaired++;
        }
        hide_progress(v);
        print_difference(v, &f.rows[i], done);
    }
    fflush(stdout); /* print differences as they are found */
    free(f.rows);
    free(f.mapped);
    free(f.keys);
    show_progress(v);
    return ferror(stdout) ? WBCACHE_IO : WBCACHE_OK;
}

static void print_skipped(const struct verification *v, const struct wbcache_verify *sums)
{
    if (sums->looked > sums->compared + sums->dirty) {
        session_say(v->s,
            "note: %s keys were skipped: %sthey have left memory, are events, "
            "or the next read loads them again",
            human_count(sums->looked - sums->compared - sums->dirty).s,
            v->words.prefix.len > 0 || v->words.sample > 0 ? "--prefix or --sample leaves them out, " : "");
    }
}

/* A value that has lost members equals its rows. So it is named for as long as the status does. */
static bool report_incomplete_values(const struct verification *v)
{
    struct wbcache_status *status;
    struct buf text = {0};
    if (wbcache_status(v->s->cache, &status) == WBCACHE_OK) {
        struct problems problems;
        advice_find(status, &problems);
        for (size_t i = 0; i < problems.n; i++) {
            if (problems.items[i].kind == PROBLEM_VALUE_INCOMPLETE) {
                advice_write(&problems.items[i], "\n  ", &text);
                fprintf(v->s->json ? stderr : stdout, "%s\n", (const char *)text.data);
            }
        }
        problems_deinit(&problems);
    }
    wbcache_status_free(status);
    const bool any = text.len > 0;
    buf_deinit(&text);
    return any;
}

static int print_verify_summary(struct verification *v, const struct wbcache_verify *sums)
{
    const bool incomplete = report_incomplete_values(v);
    const bool equal = v->differences == v->repaired && !incomplete;
    if (v->s->json) {
        session_print_json(
            json_pack("{s:b, s:I, s:I, s:I, s:I, s:I}", "ok", equal, "looked", (json_int_t)sums->looked,
                "compared", (json_int_t)sums->compared, "dirty", (json_int_t)sums->dirty, "differences",
                (json_int_t)v->differences, "repaired", (json_int_t)v->repaired));
    } else {
        print_skipped(v, sums);
        printf("%s keys compared of %s in memory (%s are still to be written): ",
            human_count(sums->compared).s, human_count(sums->looked).s, human_count(sums->dirty).s);
        if (v->differences == 0) {
            puts(incomplete ? "no other difference" : "all equal");
        } else {
            printf("%s difference%s", human_count(v->differences).s, v->differences == 1 ? "" : "s");
            if (v->words.repair != REPAIR_NONE) {
                printf(", %s repaired\n", equal ? "all" : human_count(v->repaired).s);
            } else {
                puts("; --repair writes the values in memory again, --repair=drop removes them from memory");
            }
        }
        if (v->mapped > 0 && v->words.repair != REPAIR_DROP) {
            printf(
                "%s in mapped tables, where --repair writes nothing, because the row may be the newer one.\n"
                "Write again what a row lacks; --repair=drop then removes the other copies.\n",
                human_count(v->mapped).s);
        }
    }
    return output_worse(v->result, equal ? EXIT_DONE : EXIT_DIFFERENT);
}

/* Estimate how many keys will be examined, for the progress bar and for --sample. */
static void count_expected_keys(struct verification *v)
{
    struct wbcache_status *status;
    if (wbcache_status(v->s->cache, &status) == WBCACHE_OK) {
        for (uint32_t group = 0; group < status_group_count(status); group++) {
            const struct wbcache_group_status *g = status_leader(status, group).group;
            if (g != NULL && (!v->words.one_group || group == v->words.group)) {
                v->expected += g->entries;
            }
        }
    }
    wbcache_status_free(status);
}

/* ---- Options ---- */

static bool parse_verify_options(const struct bytes *args, size_t n, struct verify_words *out)
{
    for (size_t i = 0; i < n; i++) {
        bool more = i + 1 < n;
        if ((args_is(args[i], "--repair") || args_is(args[i], "--repair=write")) &&
            out->repair != REPAIR_DROP) {
            out->repair = REPAIR_WRITE;
        } else if (args_is(args[i], "--repair=drop") && out->repair != REPAIR_WRITE) {
            out->repair = REPAIR_DROP;
        } else if (args_is(args[i], "--prefix") && more) {
            out->prefix = args[++i];
        } else if (args_is(args[i], "--sample") && more &&
                   args_number(args[i + 1], UINT64_MAX, &out->sample) && out->sample > 0) {
            i++;
        } else if (args_is(args[i], "--group") && more &&
                   args_number(args[i + 1], LIMIT_GROUPS - 1, &out->group)) {
            out->one_group = true;
            i++;
        } else {
            return false;
        }
    }
    return true;
}

int command_verify(struct session *s, const struct bytes *args, size_t n)
{
    struct verification v = {.s = s, .bar = !s->json && isatty(STDERR_FILENO) != 0};
    if (!parse_verify_options(args, n, &v.words)) {
        return session_usage(
            s, "usage: verify [--repair[=write|drop]] [--prefix P] [--sample N] [--group G]");
    }
    count_expected_keys(&v);
    uint64_t one_in = v.words.sample == 0 ? 1 : v.expected / v.words.sample;
    struct wbcache_verify verify = {.prefix = v.words.prefix.data,
        .prefix_len = v.words.prefix.len,
        .one_in = one_in > UINT32_MAX ? UINT32_MAX : (uint32_t)one_in,
        .one_group = v.words.one_group,
        .group = (unsigned)v.words.group};
    show_progress(&v);
    int code = wbcache_verify_all(s->cache, &verify, verify_on_step, &v);
    hide_progress(&v);
    if (code != WBCACHE_OK) {
        return output_worse(v.result, output_failure(s, code));
    }
    return print_verify_summary(&v, &verify);
}
