/* The steps of `wbbench flush`. A part is one workload: updates, inserts, or a drain (a large backlog of new
 * rows). A side is one writer: the cluster, or the peer (flush_peer.h) with one of its batch sizes. In each
 * run of a part, the sides take turns. Each run begins with a different side, so that background load on the
 * machine affects all sides alike.
 *
 * Before a side is timed, both tables are vacuumed and PostgreSQL makes a checkpoint. The cluster's rows in
 * PostgreSQL are counted before and after the timed flush. So a pause that did not work, or a wait that ended
 * early, gives an error instead of a wrong figure.
 *
 * flush_cache.c writes through the cluster, and flush_peer.c directly. flush_database.c prepares and inspects
 * PostgreSQL. flush_rows.c makes the rows, flush_figures.c keeps the times, and flush_report.c prints
 * them. */
#include "tools/bench/wbbench/flush/flush_bench.h"

#include <inttypes.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "tools/bench/wbbench/flush/flush_cache.h"
#include "tools/bench/wbbench/flush/flush_database.h"
#include "tools/bench/wbbench/flush/flush_options.h"
#include "tools/bench/wbbench/flush/flush_peer.h"
#include "tools/bench/wbbench/flush/flush_report.h"
#include "tools/bench/wbbench/option_table.h"

enum { SIDES = 1 + FLUSH_PEERS }; /* the cluster, and the peer with each batch size */
enum { DRAIN_RUNS = 1 };

static const uint32_t peer_batch_rows[FLUSH_PEERS] = {1000, 5000, 10000};

struct bench {
    struct flush_options options;
    struct flush_cache cache;
    struct flush_database database;
    struct flush_peer peer;
    uint8_t *value;
    uint32_t mark; /* begins each value; new for each measurement, so that its rows can be counted */
    uint64_t seed; /* decides the order of the rows; new for each measurement */
    char problem[512];
};

static volatile sig_atomic_t interrupted; /* set by SIGINT and SIGTERM */

static void flush_bench_on_signal(int signal_number)
{
    (void)signal_number;
    interrupted = 1;
}

/* Record a problem, unless there is one already: later problems usually follow from the first. Returns
 * false. */
static bool flush_bench_fail(struct bench *b, const char *format, ...) __attribute__((format(printf, 2, 3)));
static bool flush_bench_fail(struct bench *b, const char *format, ...)
{
    if (b->problem[0] == '\0') {
        va_list args;
        va_start(args, format);
        vsnprintf(b->problem, sizeof b->problem, format, args);
        va_end(args);
    }
    return false;
}

static bool cache_ok(struct bench *b, bool ok)
{
    if (!ok) {
        flush_bench_fail(b, "%s", b->cache.errmsg);
    }
    return ok;
}

static bool database_ok(struct bench *b, bool ok)
{
    if (!ok) {
        flush_bench_fail(b, "%s", b->database.errmsg);
    }
    return ok;
}

static bool peer_ok(struct bench *b, bool ok)
{
    if (!ok) {
        flush_bench_fail(b, "%s", b->peer.errmsg);
    }
    return ok;
}

static struct bytes next_value(struct bench *b)
{
    b->mark++;
    flush_rows_value(b->mark, b->value, b->options.value_bytes);
    return bytes_of(b->value, b->options.value_bytes);
}

/* Check that @wanted rows with the current mark are in the peer's table, or in the cluster's. */
static bool count_is(struct bench *b, bool peer, uint64_t wanted, const char *when)
{
    uint64_t count = 0;
    if (!database_ok(b, flush_database_count(&b->database, peer, b->mark, &count))) {
        return false;
    }
    if (count == wanted) {
        return true;
    }
    return flush_bench_fail(b, "%" PRIu64 " rows of %s are in the database %s, and not %" PRIu64, count,
        peer ? "the peer's" : "the cluster's", when, wanted);
}

/* ---- one side, one time ---- */

/* Write all rows while the flush is paused. Then resume the flush, and time it until PostgreSQL has all
 * rows. */
static bool measure_cache(struct bench *b, struct flush_rows *rows, struct flush_side *side)
{
    flush_rows_shuffle(rows, ++b->seed);
    struct flush_cache *c = &b->cache;
    if (!cache_ok(b, flush_cache_pause(c, true)) ||
        !cache_ok(b, flush_cache_write(c, rows, next_value(b), &interrupted)) ||
        !database_ok(b, flush_database_settle(&b->database)) ||
        !count_is(b, false, 0, "though the flush is paused")) {
        return false;
    }
    double cpu_seconds = flush_database_cpu_seconds(&b->database);
    uint64_t start_ns = clock_boot_ns();
    if (!cache_ok(b, flush_cache_pause(c, false)) || !cache_ok(b, flush_cache_await(c))) {
        return false;
    }
    double seconds = (double)(clock_boot_ns() - start_ns) / 1e9;
    double cpu_after = flush_database_cpu_seconds(&b->database);
    flush_side_add(side, seconds, cpu_seconds < 0 || cpu_after < 0 ? -1 : cpu_after - cpu_seconds);
    return count_is(b, false, rows->n, "after the flush");
}

static bool measure_peer(struct bench *b, struct flush_rows *rows, struct flush_side *side)
{
    flush_rows_shuffle(rows, ++b->seed);
    struct bytes value = next_value(b);
    if (!database_ok(b, flush_database_settle(&b->database))) {
        return false;
    }
    double seconds;
    double cpu_seconds = flush_database_cpu_seconds(&b->database);
    if (!peer_ok(b, flush_peer_run(&b->peer, rows, value, b->mark, side->batch_rows, &seconds))) {
        return false;
    }
    double cpu_after = flush_database_cpu_seconds(&b->database);
    flush_side_add(side, seconds, cpu_seconds < 0 || cpu_after < 0 ? -1 : cpu_after - cpu_seconds);
    return count_is(b, true, rows->n, "after the peer");
}

/* ---- parts ---- */

static void part_init(struct bench *b, struct flush_part *part, const char *name, uint32_t rows)
{
    *part = (struct flush_part){.name = name, .rows = rows, .cache = {.batch_rows = b->cache.batch_rows}};
    for (int i = 0; i < FLUSH_PEERS; i++) {
        part->peers[i].batch_rows = peer_batch_rows[i];
    }
}

static bool empty_cache(struct bench *b, const struct flush_rows *rows)
{
    return cache_ok(b, flush_cache_delete(&b->cache, rows)) && cache_ok(b, flush_cache_await(&b->cache));
}

/* Resume the flush and delete the benchmark's keys. Also called after a failure. */
static bool clean(struct bench *b, const struct flush_rows *rows)
{
    if (b->cache.paused && !cache_ok(b, flush_cache_pause(&b->cache, false))) {
        return false;
    }
    return empty_cache(b, rows);
}

/* Write all rows FILL times to the cluster's table and to the peer's, so that the size and the free space of
 * the tables are stable. */
static bool fill_both(struct bench *b, struct flush_rows *rows)
{
    enum { FILL = 4 };
    for (int i = 0; i < FILL; i++) {
        double seconds;
        flush_rows_shuffle(rows, ++b->seed);
        struct bytes value = next_value(b);
        if (!cache_ok(b, flush_cache_write(&b->cache, rows, value, &interrupted)) ||
            !cache_ok(b, flush_cache_await(&b->cache)) ||
            !peer_ok(b, flush_peer_run(&b->peer, rows, value, b->mark, peer_batch_rows[1], &seconds)) ||
            !database_ok(b, flush_database_settle(&b->database))) {
            return false;
        }
    }
    return true;
}

/* Measure the cluster, and each batch size of the peer that @with_peer selects, beginning with side @first.
 * With @inserts, a side's table is emptied before the side is measured. */
static bool run_sides(struct bench *b, struct flush_part *part, struct flush_rows *rows, unsigned first,
    bool inserts, const bool with_peer[FLUSH_PEERS])
{
    for (unsigned i = 0; i < SIDES; i++) {
        unsigned side = (first + i) % SIDES;
        if (interrupted) {
            return flush_bench_fail(b, "interrupted");
        }
        if (side == 0) {
            if ((inserts && !empty_cache(b, rows)) || !measure_cache(b, rows, &part->cache)) {
                return false;
            }
        } else if (with_peer[side - 1]) {
            if ((inserts && !database_ok(b, flush_database_empty_peer(&b->database))) ||
                !measure_peer(b, rows, &part->peers[side - 1])) {
                return false;
            }
        }
    }
    return true;
}

static bool run_part(struct bench *b, struct flush_part *part, struct flush_rows *rows, unsigned runs,
    bool inserts, const bool with_peer[FLUSH_PEERS])
{
    for (unsigned run = 0; run < runs; run++) {
        fprintf(stderr, "wbbench: %s, run %u of %u\n", part->name, run + 1, runs);
        if (!run_sides(b, part, rows, run % SIDES, inserts, with_peer)) {
            return false;
        }
    }
    return true;
}

/* Measure updates, then inserts, and delete the keys. */
static bool run_keys(struct bench *b, struct flush_part *updates, struct flush_part *inserts)
{
    static const bool all[FLUSH_PEERS] = {true, true, true};
    struct flush_rows rows;
    flush_rows_init(&rows, b->options.keys, b->cache.groups, b->database.mapped);
    bool ok = fill_both(b, &rows) && run_part(b, updates, &rows, b->options.runs, false, all) &&
              run_part(b, inserts, &rows, b->options.runs, true, all);
    ok = clean(b, &rows) && ok;
    flush_rows_deinit(&rows);
    return ok;
}

/* Measure a large backlog of new rows. The peer runs only with the batch size that was fastest in the part
 * @inserts. */
static bool run_drain(struct bench *b, const struct flush_part *inserts, struct flush_part *drain)
{
    bool with_peer[FLUSH_PEERS];
    for (int i = 0; i < FLUSH_PEERS; i++) {
        with_peer[i] = &inserts->peers[i] == flush_part_best_peer(inserts);
    }
    struct flush_rows rows;
    flush_rows_init(&rows, b->options.drain, b->cache.groups, false);
    bool ok = database_ok(b, flush_database_empty_peer(&b->database)) &&
              run_part(b, drain, &rows, DRAIN_RUNS, true, with_peer);
    ok = clean(b, &rows) && ok;
    flush_rows_deinit(&rows);
    return ok;
}

/* Measure updates and inserts into a mapped table. @entry holds the results of the same two workloads on the
 * table `entry`, for comparison. */
static bool run_table(struct bench *b, const struct flush_part entry[2], struct flush_part table[2])
{
    for (int i = 0; i < 2; i++) {
        part_init(b, &table[i], i == 0 ? "mapped updates" : "mapped inserts", b->options.keys);
        table[i].entry = b->options.only_table ? NULL : &entry[i];
        if (b->options.table_batch_rows < b->cache.batch_rows) {
            table[i].cache.batch_rows = b->options.table_batch_rows;
        }
    }
    return database_ok(b, flush_database_map(&b->database)) && run_keys(b, &table[0], &table[1]);
}

static bool flush_bench_open(struct bench *b)
{
    return cache_ok(b, flush_cache_open(&b->cache, b->options.cluster)) &&
           database_ok(b, flush_database_open(&b->database, b->options.database, b->options.schema)) &&
           peer_ok(b, flush_peer_open(&b->peer, b->options.database, b->cache.groups));
}

static void flush_bench_close(struct bench *b)
{
    flush_peer_close(&b->peer);
    flush_database_close(&b->database);
    flush_cache_close(&b->cache);
    free(b->value);
}

static void flush_bench_report(const struct bench *b, const struct flush_part *parts, size_t n)
{
    const struct flush_report r = {.options = &b->options,
        .groups = b->cache.groups,
        .server_version = b->database.version,
        .cpu_words = b->database.cpu_words,
        .parts = parts,
        .n_parts = n};
    if (b->options.json) {
        flush_report_json(&r);
    } else {
        flush_report_text(&r);
    }
}

int flush_bench_main(int argc, char **argv)
{
    enum { UPDATES, INSERTS, DRAIN, PARTS, TABLE_PARTS = 2 };
    struct bench *b = xcalloc(1, sizeof *b);
    int rc = flush_options_parse(argc, argv, &b->options);
    if (rc >= 0) {
        free(b);
        return rc;
    }
    /* Catch the signals, so that an interrupted benchmark still resumes the flush that it has paused. */
    const struct sigaction action = {.sa_handler = flush_bench_on_signal};
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
    b->value = xmalloc(b->options.value_bytes);
    random_bytes(&b->mark, sizeof b->mark); /* so that rows of an earlier benchmark are not counted */
    struct flush_part *parts = xcalloc(PARTS + TABLE_PARTS, sizeof *parts);
    size_t n_parts = 0;
    bool ok = flush_bench_open(b);
    if (ok && !b->options.only_table) {
        n_parts = b->options.drain > 0 ? PARTS : DRAIN;
        part_init(b, &parts[UPDATES], "updates", b->options.keys);
        part_init(b, &parts[INSERTS], "fresh inserts", b->options.keys);
        part_init(b, &parts[DRAIN], "drain", b->options.drain);
        ok = run_keys(b, &parts[UPDATES], &parts[INSERTS]) &&
             (n_parts < PARTS || run_drain(b, &parts[INSERTS], &parts[DRAIN]));
    }
    if (ok && b->options.table_batch_rows > 0) {
        ok = run_table(b, parts, &parts[n_parts]);
        n_parts += TABLE_PARTS;
    }
    if (ok) {
        flush_bench_report(b, parts, n_parts);
    } else {
        fprintf(stderr, "wbbench: flush: %s\n", b->problem);
    }
    flush_bench_close(b);
    free(parts);
    free(b);
    return ok ? 0 : EXIT_FAILED;
}
