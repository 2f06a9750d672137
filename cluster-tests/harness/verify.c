#include "cluster-tests/harness/verify.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/scenario.h"
#include "cluster-tests/harness/sql.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/test/test.h"

enum {
    ONE_WRITER = 1000, /* the thread in marks of write_one */
    KEYS_PER_READ = 256,
    PROBLEMS_SHOWN = 5,
    READ_MS = 30000,
    FLUSH_MS = 60000,
    COMPARE_MS = 10000,
};

/* What the cache or PostgreSQL has for one key. */
struct key_content {
    bool found;
    uint64_t version;
    uint64_t sequence; /* of the value's mark */
};

/* What the cache or PostgreSQL has for all keys. */
struct content {
    struct ledger *ledger;
    const char *where;
    struct key_content *keys; /* by key number */
    uint64_t found;
    uint64_t unknown;
    uint64_t bad;
};

static void content_init(struct content *p, struct ledger *l, const char *where)
{
    *p = (struct content){.ledger = l, .where = where};
    p->keys = xcalloc(ledger_keys(l), sizeof *p->keys);
}

static void content_add(struct content *p, uint32_t key, bool found, uint64_t version, struct bytes value)
{
    char why[256];
    enum ledger_verdict verdict = ledger_judge(p->ledger, key, found, version, value, why, sizeof why);
    if (verdict == LEDGER_LOST || verdict == LEDGER_WRONG) {
        if (p->bad++ < PROBLEMS_SHOWN) {
            char name[LEDGER_KEY_BYTES];
            ledger_key(p->ledger, key, name);
            say("%s: %s in %s: %s", verdict == LEDGER_LOST ? "LOST" : "WRONG", name, p->where, why);
        }
        return;
    }
    struct mark mark = {0};
    if (found && ledger_value_mark(p->ledger, key, value, &mark)) {
        p->found++;
        p->keys[key] = (struct key_content){.found = true, .version = version, .sequence = mark.sequence};
    }
    p->unknown += verdict == LEDGER_UNKNOWN;
}

static void read_chunk(struct wbcache *cache, struct content *p, uint32_t first, uint32_t n)
{
    struct wbcache_item items[KEYS_PER_READ];
    char names[KEYS_PER_READ][LEDGER_KEY_BYTES];
    memset(items, 0, sizeof items);
    for (uint32_t i = 0; i < n; i++) {
        items[i].key = names[i];
        items[i].key_len = ledger_key(p->ledger, first + i, names[i]);
    }
    int code = wbcache_mget(cache, items, n);
    if (code != WBCACHE_OK) {
        fail_msg("reading %u keys back: %s: %s", (unsigned)n, wbcache_code_name(code), wbcache_errmsg(cache));
    }
    for (uint32_t i = 0; i < n; i++) {
        bool found = items[i].code == WBCACHE_OK;
        if (!found && items[i].code != WBCACHE_NOT_FOUND) {
            fail_msg("reading %s back: %s", names[i], wbcache_code_name(items[i].code));
        }
        content_add(p, first + i, found, items[i].version, bytes_of(items[i].value, items[i].value_len));
        free(items[i].value);
    }
}

static void read_cache(struct cluster *c, struct content *p)
{
    struct wbcache *cache = cluster_open_cache(c, READ_MS);
    uint32_t n = ledger_keys(p->ledger);
    for (uint32_t first = 0; first < n; first += KEYS_PER_READ) {
        read_chunk(cache, p, first, n - first < KEYS_PER_READ ? n - first : KEYS_PER_READ);
    }
    wbcache_close(cache);
}

/* Marks the keys that have a row; the others are judged as missing afterwards. */
struct row_reader {
    struct content *content;
    bool *present;
};

static void on_row(void *data, const struct sql_entry *entry)
{
    struct row_reader *r = data;
    int64_t key = ledger_key_number(r->content->ledger, entry->key);
    if (key >= 0) {
        r->present[key] = true;
        content_add(r->content, (uint32_t)key, true, entry->version, entry->value);
    }
}

static void read_database(PGconn *conn, struct content *p)
{
    uint32_t n = ledger_keys(p->ledger);
    struct row_reader r = {.content = p, .present = xcalloc(n, sizeof *r.present)};
    if (!sql_entries(conn, on_row, &r)) {
        fail_msg("cannot read the table: %s", PQerrorMessage(conn));
    }
    for (uint32_t key = 0; key < n; key++) {
        if (!r.present[key]) {
            content_add(p, key, false, 0, bytes_of(NULL, 0));
        }
    }
    free(r.present);
}

static void expect_no_problems(struct content *p)
{
    if (p->bad > 0) {
        fail_msg("%" PRIu64 " keys are lost or wrong in %s", p->bad, p->where);
    }
}

void verify_cache(struct cluster *c, struct ledger *l)
{
    struct content p;
    content_init(&p, l, "the cache");
    read_cache(c, &p);
    expect_no_problems(&p);
    say("  the cache has every acknowledged write: %" PRIu64 " keys, %" PRIu64
        " of them by a write of unknown outcome",
        p.found, p.unknown);
    free(p.keys);
}

static void flush_or_fail(struct cluster *c)
{
    struct wbcache *cache = cluster_open_cache(c, FLUSH_MS);
    int code = wbcache_flush(cache);
    if (code != WBCACHE_OK) {
        fail_msg("flush: %s: %s", wbcache_code_name(code), wbcache_errmsg(cache));
    }
    wbcache_close(cache);
}

static uint64_t count_differences(const struct content *a, const struct content *b, uint32_t *example)
{
    uint64_t n = 0;
    for (uint32_t key = 0; key < ledger_keys(a->ledger); key++) {
        const struct key_content *x = &a->keys[key];
        const struct key_content *y = &b->keys[key];
        if (x->found != y->found || x->version != y->version || x->sequence != y->sequence) {
            *example = key;
            n++;
        }
    }
    return n;
}

/* Count the keys that differ between PostgreSQL and the cache. PostgreSQL is read first: what is flushed
 * later does not count. */
static uint64_t compare_with_cache(
    struct cluster *c, PGconn *conn, struct ledger *l, uint32_t *example, uint64_t *rows)
{
    struct content database;
    struct content cache;
    content_init(&database, l, "PostgreSQL");
    content_init(&cache, l, "the cache");
    read_database(conn, &database);
    expect_no_problems(&database);
    read_cache(c, &cache);
    expect_no_problems(&cache);
    uint64_t n = count_differences(&database, &cache, example);
    *rows = database.found;
    free(database.keys);
    free(cache.keys);
    return n;
}

static void verify_database(struct cluster *c, struct ledger *l)
{
    uint64_t until_ms = clock_boot_ms() + COMPARE_MS;
    PGconn *conn = NULL;
    for (;;) {
        flush_or_fail(c);
        if (conn == NULL) {
            conn = sql_connect_or_fail(c->database);
        }
        uint32_t example = 0;
        uint64_t rows = 0;
        uint64_t n = compare_with_cache(c, conn, l, &example, &rows);
        if (n == 0) {
            say("  PostgreSQL has every acknowledged write after flush, and equals the cache: %" PRIu64
                " rows",
                rows);
            break;
        }
        if (clock_boot_ms() >= until_ms) {
            fail_msg("%" PRIu64 " keys differ between PostgreSQL and the cache, key number %u for one", n,
                (unsigned)example);
        }
        pass_ms(100);
    }
    PQfinish(conn);
}

void verify_all(struct cluster *c, struct ledger *l)
{
    verify_cache(c, l);
    verify_database(c, l);
}

int write_one(struct cluster *c, struct ledger *l, uint32_t key, unsigned deadline_ms, char *message,
    size_t message_len)
{
    const struct wbcache_options options = {.deadline_ms = deadline_ms};
    struct wbcache *cache = NULL;
    int code = wbcache_open_with(&cache, c->addresses, &options, c->settings);
    if (code == WBCACHE_OK) {
        char name[LEDGER_KEY_BYTES];
        char value[LEDGER_VALUE_BYTES_MIN];
        size_t name_len = ledger_key(l, key, name);
        struct mark mark = ledger_mark(l, ONE_WRITER, clock_boot_ms());
        ledger_value(l, key, mark, value, sizeof value);
        uint64_t before = ledger_version(l, key);
        uint64_t version = 0;
        code = wbcache_set(cache, name, name_len, value, sizeof value, &version);
        if (code == WBCACHE_OK) {
            ledger_acknowledge(l, key, mark, version, before, clock_boot_ms());
        } else if (code == WBCACHE_UNKNOWN) {
            ledger_unknown(l, key, mark);
        } else {
            ledger_refuse(l, key, mark);
        }
    }
    if (message != NULL) {
        snprintf(
            message, message_len, "%s", code == WBCACHE_OK || cache == NULL ? "" : wbcache_errmsg(cache));
    }
    wbcache_close(cache);
    return code;
}

void write_each(struct cluster *c, struct ledger *l, unsigned deadline_ms)
{
    for (uint32_t key = 0; key < ledger_keys(l); key++) {
        char message[256];
        int code = write_one(c, l, key, deadline_ms, message, sizeof message);
        if (code != WBCACHE_OK) {
            fail_msg("the write of key %" PRIu32 " was not acknowledged: %s: %s", key,
                wbcache_code_name(code), message);
        }
    }
    if (ledger_totals(l).violations > 0) {
        fail_msg("%s", ledger_violation(l));
    }
}

int read_one(
    struct cluster *c, struct ledger *l, uint32_t key, unsigned deadline_ms, enum ledger_verdict *verdict)
{
    const struct wbcache_options options = {.deadline_ms = deadline_ms};
    struct wbcache *cache = NULL;
    int code = wbcache_open_with(&cache, c->addresses, &options, c->settings);
    if (code == WBCACHE_OK) {
        char name[LEDGER_KEY_BYTES];
        size_t name_len = ledger_key(l, key, name);
        void *value = NULL;
        size_t value_len = 0;
        uint64_t version = 0;
        code = wbcache_get(cache, name, name_len, &value, &value_len, &version);
        if (verdict != NULL && (code == WBCACHE_OK || code == WBCACHE_NOT_FOUND)) {
            *verdict = ledger_judge(l, key, code == WBCACHE_OK, version, bytes_of(value, value_len), NULL, 0);
        }
        free(value);
    }
    wbcache_close(cache);
    return code;
}
