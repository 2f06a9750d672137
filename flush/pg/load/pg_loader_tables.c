/* The loader's requests for mapped tables. Each request is a transaction of its own, so its errors affect no
 * other request.
 *
 *     held -> sent -> answered, or failed
 *       ^------/      the table is locked, or fewer keys must be asked for
 *
 * A statement that waits in the server delays all loads behind it. So statements have a very short lock
 * timeout. The requests for a locked table wait in the node instead, and one of them retries periodically. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_connection_internal.h"
#include "flush/pg/load/pg_load_members.h"
#include "flush/pg/load/pg_load_table.h"
#include "flush/pg/load/pg_loader_internal.h"
#include "flush/pg/pg_result.h"
#include "flush/tables/table_read.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum {
    TABLE_SENT_MAX = 16, /* requests in the pipeline for one table; bounds the delay that a new lock causes */
    LOCK_RETRY_MS = 100,
    SEARCH_REST_MS = 30000,   /* the pause in searching a table after a search has timed out */
    TABLE_LOG_MS = 10000,     /* the shortest time between two warnings about one table */
    PARTITIONS_PER_LOAD = 32, /* opening this many partitions costs about as much as a load of one key */
};

/* The statements that are prepared for a table, each before its first use. */
enum table_statement {
    TABLE_LOAD,
    TABLE_FLAT_LOAD,
    TABLE_SINGLE_LOAD,
    TABLE_FIRST_PAGES,
    TABLE_SINGLE_FIRST_PAGE,
    TABLE_NEXT_PAGE,
    TABLE_SINGLE_NEXT_PAGE,
    TABLE_STATEMENTS,
};

/* This connection's state for one mapping. A changed mapping has another hash, and gets a new struct. */
struct loader_table {
    struct list link; /* in pg_loader.tables */
    uint64_t hash;
    char statements[TABLE_STATEMENTS][40]; /* their names */
    bool prepared[TABLE_STATEMENTS];
    bool kind_asked;
    bool plain; /* the table is known to be an ordinary one, without partitions */
    uint32_t partitions;
    bool searching;    /* a search for expired rows is in the pipeline */
    uint32_t requests; /* held or sent */
    uint32_t sent;
    uint32_t keys_per_load;
    uint64_t locked_since_ms; /* 0: not locked */
    uint64_t next_try_ms;     /* while the table is locked: when to try again */
    uint64_t next_search_ms;
    struct pg_expired_place found; /* of the last search */
    bool ctid_forbidden;           /* the role has rights only on some columns */
    uint64_t next_log_ms;
};

/* ---- Tables ---- */

static void loader_free_table(struct pg_loader *l, struct loader_table *t)
{
    list_remove(&t->link);
    l->n_tables--;
    free(t);
}

void loader_forget_tables(struct pg_loader *l)
{
    uv_timer_stop(&l->lock_retry);
    list_for_each (it, next, &l->tables) {
        loader_free_table(l, list_entry(it, struct loader_table, link));
    }
}

static void loader_on_deallocated(void *data, const PGresult *result)
{
    (void)data;
    (void)result; /* no name is used twice, so a failure does no harm */
}

static void loader_evict_tables(struct pg_loader *l)
{
    list_for_each (it, next, &l->tables) {
        struct loader_table *t = list_entry(it, struct loader_table, link);
        if (l->n_tables < PG_LOADER_TABLES_MAX || t->requests > 0) {
            continue;
        }
        for (int i = 0; i < TABLE_STATEMENTS; i++) {
            if (t->prepared[i]) {
                char sql[64];
                snprintf(sql, sizeof sql, "DEALLOCATE %s", t->statements[i]);
                pg_connection_ask(l->client.conn, sql, NULL, loader_on_deallocated, NULL);
            }
        }
        loader_free_table(l, t);
    }
}

static struct loader_table *loader_use_table(struct pg_loader *l, const struct map *map)
{
    for (struct list *it = l->tables.prev; it != &l->tables; it = it->prev) {
        struct loader_table *t = list_entry(it, struct loader_table, link);
        if (t->hash == map->hash) {
            list_remove(it);
            list_push_back(&l->tables, it);
            return t;
        }
    }
    loader_evict_tables(l);
    struct loader_table *t = xmalloc(sizeof *t);
    *t = (struct loader_table){.hash = map->hash, .keys_per_load = LIMIT_REQUEST_KEYS};
    l->tables_made++;
    for (int i = 0; i < TABLE_STATEMENTS; i++) {
        snprintf(t->statements[i], sizeof t->statements[i], "wb_table_%" PRIu64 "_%d", l->tables_made, i);
    }
    list_push_back(&l->tables, &t->link);
    l->n_tables++;
    return t;
}

static bool table_may_log(struct loader_table *t)
{
    uint64_t now_ms = clock_boot_ms();
    if (now_ms < t->next_log_ms) {
        return false;
    }
    t->next_log_ms = now_ms + TABLE_LOG_MS;
    return true;
}

/* ---- Sending ---- */

/* The statement of @r, which is a load of keys or of members. */
static enum table_statement table_statement_of(const struct pg_load_request *r)
{
    if (r->kind == PG_LOAD_KEYS && r->single) {
        return TABLE_SINGLE_LOAD;
    }
    if (r->kind == PG_LOAD_KEYS) {
        return r->flat ? TABLE_FLAT_LOAD : TABLE_LOAD;
    }
    if (pg_load_members_continues(r)) {
        return r->single ? TABLE_SINGLE_NEXT_PAGE : TABLE_NEXT_PAGE;
    }
    return r->single ? TABLE_SINGLE_FIRST_PAGE : TABLE_FIRST_PAGES;
}

static bool table_must_prepare(const struct pg_load_request *r)
{
    return (r->kind == PG_LOAD_KEYS || r->kind == PG_LOAD_MEMBERS) &&
           !r->table->prepared[table_statement_of(r)];
}

static void loader_fail_table_request(
    struct pg_loader *l, struct pg_load_request *r, const struct flush_error *error)
{
    r->table->requests--;
    loader_fail_request(l, r, error);
}

/* Begin the transaction of @r. A row-level policy makes the read fail, unless the mapping was made under
 * policies, and these still hide no row. That check costs as much as the load of several keys. */
static void loader_begin_table_read(struct pg_loader *l, struct pg_load_request *r, unsigned timeout_ms)
{
    pg_load_request_begin_table(l->client.conn, timeout_ms);
    if (r->map->def->row_security) {
        struct pg_params ps = {.n = 0};
        pg_params_bytes(&ps, PG_OID_TEXT, bytes_from_text(r->map->def->sql_table));
        pg_connection_query(l->client.conn, l->sql[SCHEMA_TRUST_POLICIES], &ps);
        r->results_due++;
    }
}

static void table_on_kind(void *data, const PGresult *result)
{
    struct loader_table *t = data;
    struct bytes kind;
    int32_t partitions;
    t->plain = pg_result_bytes(result, 0, 0, &kind) && bytes_equal(kind, bytes_from_text("r"));
    if (!t->plain && pg_result_int4(result, 0, 1, &partitions)) {
        t->partitions = (uint32_t)partitions;
    }
}

/* Learn which statements suit later loads. The answer comes before that of @r, which keeps its table alive.
 * Unlike pg_partition_tree, the query waits for no lock. */
static void loader_ask_table_kind(struct pg_loader *l, const struct pg_load_request *r)
{
    char sql[384];
    snprintf(sql, sizeof sql,
        "SELECT relkind, (WITH RECURSIVE tree (id) AS (SELECT c.oid UNION ALL"
        " SELECT inhrelid FROM pg_catalog.pg_inherits, tree WHERE inhparent = id)"
        " SELECT count(*)::int4 - 1 FROM tree) FROM pg_catalog.pg_class AS c WHERE oid = '%" PRIu32 "'",
        r->map->def->table_oid);
    r->table->kind_asked = true;
    pg_connection_ask(l->client.conn, sql, NULL, table_on_kind, r->table);
}

static void loader_send_table_request(struct pg_loader *l, struct pg_load_request *r)
{
    struct loader_table *t = r->table;
    const char *fence = l->sql[SCHEMA_LOAD_FENCE];
    list_remove(&r->link);
    list_push_back(&l->sent, &r->link);
    t->sent++;
    r->refused = false;
    r->results_due = 2;
    if (!t->kind_asked) {
        loader_ask_table_kind(l, r);
    }
    if (r->kind == PG_LOAD_EXPIRED) {
        t->searching = true;
        loader_begin_table_read(l, r, PG_LOADER_TABLE_FIND_TIMEOUT_MS);
        pg_load_table_send_expired(r, l->client.conn, &t->found, !t->ctid_forbidden);
    } else if (r->kind == PG_LOAD_LIST) {
        loader_begin_table_read(l, r, PG_LOADER_FIND_TIMEOUT_MS);
        pg_load_table_send_list(r, l->client.conn, fence);
    } else if (r->kind == PG_LOAD_MEMBERS) {
        const char *name = t->statements[table_statement_of(r)];
        loader_begin_table_read(l, r, 0);
        if (table_must_prepare(r)) {
            r->results_due++;
            pg_load_members_prepare(r, l->client.conn, name, fence);
        }
        pg_load_members_send(r, l->client.conn, name);
    } else {
        const char *name = t->statements[table_statement_of(r)];
        loader_begin_table_read(l, r, 0);
        if (table_must_prepare(r)) {
            r->results_due++;
            pg_load_table_prepare(r, l->client.conn, name, fence);
        }
        uint32_t keys_max =
            r->keys_max == 0 || r->keys_max > t->keys_per_load ? t->keys_per_load : r->keys_max;
        pg_load_table_send_keys(r, l->client.conn, name, r->single ? 1 : keys_max);
    }
    pg_connection_sync(l->client.conn);
}

static void loader_on_lock_retry(uv_timer_t *timer);

/* Send the held request @r if its table allows that now. Only one request is sent at a time while the table
 * is locked, or while its load is not prepared yet. A search during the pause after a timeout ends without
 * keys. */
static void loader_send_if_due(struct pg_loader *l, struct pg_load_request *r, uint64_t now_ms)
{
    const struct loader_table *t = r->table;
    bool search = r->kind == PG_LOAD_EXPIRED, locked = t->locked_since_ms != 0;
    r->flat = t->plain && r->kind == PG_LOAD_KEYS && table_read_has_flat_load(r->map);
    /* A few keys cost less one by one than all partitions do. The answer leaves the other keys for later. */
    r->single = t->partitions > 0 && (r->n == 1 || r->n <= t->partitions / PARTITIONS_PER_LOAD);
    bool alone = locked || table_must_prepare(r);
    if (search && now_ms < t->next_search_ms) {
        loader_fail_table_request(l, r, &r->error);
    } else if (locked && now_ms < t->next_try_ms) {
        if (!uv_is_active((uv_handle_t *)&l->lock_retry)) {
            uv_timer_start(&l->lock_retry, loader_on_lock_retry, t->next_try_ms - now_ms, 0);
        }
    } else if (t->sent < (alone ? 1 : TABLE_SENT_MAX) && !(search && t->searching)) {
        loader_send_table_request(l, r);
    }
}

static void loader_send_held(struct pg_loader *l)
{
    uint64_t now_ms = clock_boot_ms();
    list_for_each (it, next, &l->held) {
        loader_send_if_due(l, list_entry(it, struct pg_load_request, link), now_ms);
    }
}

static void loader_on_lock_retry(uv_timer_t *timer)
{
    loader_send_held(timer->data);
}

static void loader_hold(struct pg_loader *l, struct pg_load_request *r)
{
    list_remove(&r->link);
    list_push_back(&l->held, &r->link);
}

void loader_add_table_request(struct pg_loader *l, struct pg_load_request *r)
{
    uint64_t now_ms = clock_boot_ms();
    struct loader_table *t = loader_use_table(l, r->map);
    if (t->requests == 0 && now_ms > t->next_try_ms + PG_LOADER_LOCK_PATIENCE_MS) {
        t->locked_since_ms = 0; /* the last try was long ago, so a lock found now counts as a new lock */
    }
    t->requests++;
    r->table = t;
    loader_hold(l, r);
    loader_send_if_due(l, r, now_ms);
}

/* ---- Errors ---- */

static void loader_log_table_error(struct pg_loader *l, const struct pg_load_request *r)
{
    if (table_may_log(r->table)) {
        log_warn(l->client.config.logger,
            r->kind == PG_LOAD_EXPIRED ? "find-expired-failed" : "table-load-failed",
            "class=%s sqlstate=%s message=\"%s\"", flush_error_class_name(r->error.class), r->error.sqlstate,
            r->error.message);
    }
}

static void loader_on_table_locked(struct pg_loader *l, struct pg_load_request *r)
{
    struct loader_table *t = r->table;
    uint64_t now_ms = clock_boot_ms();
    t->next_try_ms = now_ms + LOCK_RETRY_MS;
    if (t->locked_since_ms == 0) {
        t->locked_since_ms = now_ms;
    }
    loader_hold(l, r);
    if (now_ms - t->locked_since_ms < PG_LOADER_LOCK_PATIENCE_MS) {
        return;
    }
    flush_error_set(&r->error, FLUSH_ERROR_TRANSIENT, SQLSTATE_LOCKED,
        "%s has been locked for %" PRIu64 " ms, as by ALTER TABLE: try again when that has ended",
        r->map->def->sql_table, now_ms - t->locked_since_ms);
    loader_log_table_error(l, r);
    list_for_each (it, next, &l->held) {
        struct pg_load_request *held = list_entry(it, struct pg_load_request, link);
        if (held->table == t) {
            loader_fail_table_request(l, held, &r->error);
        }
    }
}

/* A key or a row cannot be converted between UTF-8 and the database's encoding. Halve the keys until the bad
 * key fails alone. Then send the load once more without keys, because the answer that reports the key as bad
 * must include the fence row. Several collections are not halved: the caller loads each one alone. */
static void loader_on_table_row_error(struct pg_loader *l, struct pg_load_request *r)
{
    r->unreadable = r->asked == 1 || r->kind == PG_LOAD_MEMBERS;
    r->keys_max = r->asked / 2;
    loader_hold(l, r);
}

/* Whether @sqlstate means that the table, a column or a type no longer matches the mapping. 42501 does not:
 * it is a missing right, or row-level security. */
static bool table_has_another_shape(const char *sqlstate)
{
    return (strncmp(sqlstate, "42", 2) == 0 && strcmp(sqlstate, "42501") != 0) ||
           strcmp(sqlstate, "3F000") == 0;
}

static void loader_on_table_error(struct pg_loader *l, struct pg_load_request *r)
{
    if (strcmp(r->error.sqlstate, SQLSTATE_LOCKED) == 0) {
        loader_on_table_locked(l, r);
        return;
    }
    r->table->locked_since_ms = 0;
    if (r->kind == PG_LOAD_EXPIRED && !r->table->ctid_forbidden && strcmp(r->error.sqlstate, "42501") == 0) {
        r->table->ctid_forbidden = true;
        loader_hold(l, r);
        return;
    }
    bool has_suspects = r->kind == PG_LOAD_MEMBERS ? r->n > 1 : r->asked > 0;
    if (r->error.class == FLUSH_ERROR_ROW && has_suspects && !r->unreadable) {
        loader_on_table_row_error(l, r);
        return;
    }
    if (table_has_another_shape(r->error.sqlstate)) {
        r->error.class = FLUSH_ERROR_MAPS;
    } else if (r->kind == PG_LOAD_EXPIRED && strcmp(r->error.sqlstate, SQLSTATE_SLOW) == 0) {
        r->table->next_search_ms = clock_boot_ms() + SEARCH_REST_MS;
        flush_error_set(&r->error, FLUSH_ERROR_TRANSIENT, SQLSTATE_SLOW,
            "%s: the search for expired rows takes more than %d ms: create an index on %s",
            r->map->def->sql_table, PG_LOADER_TABLE_FIND_TIMEOUT_MS, r->map->def->sql_expires);
    }
    loader_log_table_error(l, r);
    loader_fail_table_request(l, r, &r->error);
}

/* ---- Results ---- */

static void loader_log_bad_table_row(struct pg_loader *l, const struct pg_load_request *r, struct bytes key)
{
    char text[136];
    struct flush_error why = r->error;
    if (!r->unreadable) {
        flush_error_set(&why, FLUSH_ERROR_ROW, NULL,
            "%s: the mapped columns of this row have more than %d bytes", r->map->def->sql_table,
            LIMIT_VALUE_BYTES);
    }
    loader_key_as_hex(key, text, sizeof text);
    log_warn(l->client.config.logger, "table-row-unreadable", "key=%s key_bytes=%zu message=\"%s\"", text,
        key.len, why.message);
}

/* The event may close the loader. That is safe, because the loader is freed only later, from the loop. */
static void loader_finish_table_request(
    struct pg_loader *l, struct pg_load_request *r, struct pg_load_answer *a)
{
    list_remove(&r->link);
    r->table->requests--;
    if (a->result.in_recovery) {
        loader_go_down_in_recovery(l);
    } else if (a->result.bad_n > 0 && table_may_log(r->table)) {
        loader_log_bad_table_row(l, r, a->bad[0]);
    }
    loader_send_held(l); /* held requests go before any new request that the event adds */
    if (r->kind == PG_LOAD_EXPIRED) {
        l->events->expired_found(l->data, r->token, a->later, a->result.in_recovery ? 0 : a->result.later_n);
    } else {
        if (r->kind != PG_LOAD_MEMBERS) { /* an unsent collection has a page that says so */
            pg_load_request_add_unsent(r, a);
        }
        l->events->loaded(l->data, r->token, &a->result);
    }
    pg_load_request_free(r);
}

static void loader_on_table_answer(struct pg_loader *l, struct pg_load_request *r, const PGresult *result)
{
    struct pg_load_answer answer;
    r->table->locked_since_ms = 0;
    if (r->kind == PG_LOAD_EXPIRED) {
        pg_load_request_note_place(r, result, &r->table->found);
    }
    bool good = r->kind == PG_LOAD_MEMBERS ? pg_load_members_read(&answer, r, result)
                                           : pg_load_table_read(&answer, r, result);
    if (!good) {
        flush_error_set(&r->error, FLUSH_ERROR_MAPS, NULL,
            "%s: the rows do not fit the mapping, or the fence row is invalid", r->map->def->sql_table);
        loader_on_table_error(l, r);
    } else if (r->kind == PG_LOAD_KEYS && !loader_adapt_load_size(&r->table->keys_per_load, r, &answer)) {
        loader_hold(l, r);
    } else {
        loader_finish_table_request(l, r, &answer);
    }
    pg_load_answer_deinit(&answer);
}

void loader_on_table_result(struct pg_loader *l, struct pg_load_request *r, const PGresult *result)
{
    if (PQresultStatus(result) == PGRES_COMMAND_OK) {
        /* Only the prepare has this status: all other statements return rows. */
        r->table->prepared[table_statement_of(r)] = true;
    } else if (!pg_result_ok(result) && !r->refused) {
        struct flush_error error;
        pg_result_error(result, "load", &error);
        if (loader_error_ends_session(result, &error)) {
            loader_lose_session(l, &error);
            return;
        }
        r->refused = true;
        pg_result_error(result, r->map->def->sql_table, &r->error);
    }
    if (--r->results_due > 0) {
        return;
    }
    r->table->sent--;
    if (r->kind == PG_LOAD_EXPIRED) {
        r->table->searching = false;
    }
    if (r->refused) {
        loader_on_table_error(l, r);
    } else {
        loader_on_table_answer(l, r, result);
    }
    loader_send_held(l);
}
