#include "flush/pg/load/test/table_load_probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "proto/fields.h"
#include "proto/test/test.h"

/* Append @before, and the beginning of @bytes. */
static void text_add(struct buf *text, const char *before, struct bytes bytes)
{
    buf_append(text, before, strlen(before));
    buf_append(text, bytes.data, bytes.len < 40 ? bytes.len : 40);
}

static void on_row(void *data, const struct load_row *row)
{
    struct field field;
    text_add(data, " ", row->key);
    if (row->value.data != NULL && row->type == VALUE_STRING) {
        text_add(data, "=", row->value);
    } else if (row->value.data != NULL) {
        assert_true(fields_valid(row->value));
        for (size_t at = 0, i = 0; fields_next(row->value, &at, &field); i++) {
            text_add(data, i == 0 ? "{" : ",", field.name);
            text_add(data, "=", field.value);
        }
        buf_append_u8(data, '}');
    }
}

static void on_key(void *data, const char *label, struct bytes key)
{
    buf_append_u8(data, ' ');
    text_add(data, label, key);
}

void table_load_sql(struct table_load_probe *t, const char *sql)
{
    PGresult *result = PQexec(t->conn, sql);
    assert_string_equal(PQresultErrorMessage(result), "");
    PQclear(result);
}

void table_load_open(struct table_load_probe *t, const char *database, const char *options)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    char dsn[512];
    *t = (struct table_load_probe){0};
    snprintf(t->dsn, sizeof t->dsn, "%s dbname=%s", server.dsn, database);
    t->conn = PQconnectdb(t->dsn);
    table_load_sql(t, "SET client_min_messages = error; SET client_encoding = UTF8;"
                      " DROP SCHEMA IF EXISTS wb, public CASCADE; CREATE SCHEMA public");
    probe_open(&p, t->dsn, 0, NULL);
    probe_claim(&p, &id, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(&p), PROBE_CLAIMED);
    probe_close(&p);
    snprintf(dsn, sizeof dsn, "%s %s", t->dsn, options);
    loader_probe_open(&t->w, dsn, &id, NULL);
    t->w.on_row = on_row;
    t->w.on_key = on_key;
    t->w.on_row_data = &t->text;
}

void table_load_close(struct table_load_probe *t)
{
    loader_probe_close(&t->w);
    PQfinish(t->conn);
    maps_unref(t->maps);
    buf_deinit(&t->text);
}

void table_load_map(struct table_load_probe *t, const char *sql)
{
    struct probe p;
    table_load_sql(t, sql);
    probe_open(&p, t->dsn, 0, NULL);
    probe_acquire(&p, &t->w.id, 1);
    maps_unref(t->maps);
    t->maps = maps_ref(p.row.maps);
    probe_close(&p);
}

void table_load_start(struct table_load_probe *t, uint64_t token, const char *keys)
{
    struct bytes all[LIMIT_REQUEST_KEYS];
    uint32_t n = 0;
    do {
        all[n] = bytes_of(keys, strcspn(keys, " "));
        keys += all[n++].len;
    } while (*keys++ != '\0');
    const struct map *map = maps_find(t->maps, all[0]);
    assert_non_null(map);
    t->w.in_call = true;
    pg_loader_ops.load_table(t->w.loader, token, &t->w.id, map, all, n);
    t->w.in_call = false;
}

const char *table_load_answer(struct table_load_probe *t)
{
    const struct loader_answer *a = &t->w.answers[0];
    buf_clear(&t->text);
    loader_probe_run(&t->w, t->w.events + 1);
    if (a->failed) {
        text_add(&t->text, " ", bytes_from_text(flush_error_class_name(a->error.class)));
        text_add(&t->text, " ", bytes_from_text(a->error.sqlstate));
    }
    buf_append_be16(&t->text, 0);
    return (const char *)t->text.data + 1;
}

const char *table_load(struct table_load_probe *t, const char *keys)
{
    table_load_start(t, 0, keys);
    return table_load_answer(t);
}

const char *table_load_list(struct table_load_probe *t, const char *after, uint32_t rows_max)
{
    pg_loader_ops.list_table(t->w.loader, 0, &t->w.id, t->maps->all, bytes_from_text(after), rows_max);
    return table_load_answer(t);
}

const char *table_load_expired(struct table_load_probe *t, uint32_t keys_max)
{
    struct expired_page page = {.before_ms = UINT64_C(1577836800000), .keys_max = keys_max};
    pg_loader_ops.find_expired_in_table(t->w.loader, 0, t->maps->all, page);
    return table_load_answer(t);
}

void table_load_end_backends(void)
{
    while (number("SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
                  " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()") > 0) {
    }
}
