#include "cluster-tests/redis-conformance/mapped_tables.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/test/test.h"

enum { LARGE_BYTES = 4096, KEY_CHARS = 128, MAP_WAIT_MS = 30 * 1000 };

/* A key begins with the name of its table. */
static const struct mapped_kind {
    const char *table, *column, *options;
} mapped_kinds[] = {
    {"sets", "", ""},
    {"zsets", ", score float8 NOT NULL", ", score => 'score'"},
    {"hashes", ", value text", ", value => 'value'"},
};

static bool all_maps_are_acquired(struct cluster *cluster, void *conn)
{
    return sql_number_or_fail(conn, "SELECT count(*) FROM wb.maps WHERE acquired IS NOT TRUE") == 0;
}

void mapped_tables_init(struct mapped_tables *t, struct cluster *cluster, bool plain)
{
    *t = (struct mapped_tables){.conn = sql_connect_or_fail(cluster->database)};
    pthread_mutex_init(&t->mutex, NULL);
    for (size_t i = 0; i < sizeof mapped_kinds / sizeof mapped_kinds[0]; i++) {
        const struct mapped_kind *k = &mapped_kinds[i];
        sql_run_or_fail(t->conn,
            "CREATE TABLE %s (tag text, n int, member text%s, PRIMARY KEY (tag, n, member));"
            "SELECT wb.map('%s:%s:<n>', '%s', members => 'member'%s)",
            k->table, k->column, k->table, plain ? "(<tag>)" : "{<tag>}", k->table, k->options);
    }
    cluster_wait(cluster, "all groups have the mappings", MAP_WAIT_MS, all_maps_are_acquired, t->conn);
}

void mapped_tables_deinit(struct mapped_tables *t)
{
    PQfinish(t->conn);
    pthread_mutex_destroy(&t->mutex);
}

/* ---- Lines ---- */

/* Append one line. A score is printed anew, because PostgreSQL and Redis print different digits. */
static void add_member_line(struct buf *lines, struct bytes key, struct bytes member, struct bytes value)
{
    buf_printf(lines, "%.*s ", (int)member.len, (const char *)member.data);
    if (bytes_begin_with(key, bytes_from_text("zsets:"))) {
        char text[KEY_CHARS];
        snprintf(text, sizeof text, "%.*s", (int)value.len, (const char *)value.data);
        buf_printf(lines, "%.17g", strtod(text, NULL) + 0.0); /* -0 becomes 0 */
    } else {
        buf_append(lines, value.data, value.len);
    }
    buf_append_u8(lines, '\0');
}

static int by_line_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Append the @n @lines to @out in order, and release them. */
static void append_sorted_lines(struct buf *lines, size_t n, struct buf *out)
{
    if (lines->data == NULL) {
        return;
    }
    const char **list = xcalloc(n + 1, sizeof *list), *at = (const char *)lines->data;
    for (size_t i = 0; i < n; i++, at += strlen(at) + 1) {
        list[i] = at;
    }
    qsort(list, n, sizeof *list, by_line_text);
    for (size_t i = 0; i < n; i++) {
        buf_printf(out, "%s\n", list[i]);
    }
    free(list);
    buf_deinit(lines);
}

void mapped_tables_read(struct mapped_tables *t, struct bytes key, struct buf *out)
{
    char text[KEY_CHARS], table[KEY_CHARS], tag[KEY_CHARS], n[KEY_CHARS], query[2 * KEY_CHARS];
    snprintf(text, sizeof text, "%.*s", (int)key.len, (const char *)key.data);
    if (sscanf(text, "%[a-z]:%*c%[^})]%*c:%s", table, tag, n) != 3) {
        buf_printf(out, "not a mapped key: %s", text);
        return;
    }
    snprintf(query, sizeof query, "SELECT * FROM %s WHERE tag = $1 AND n = $2", table);
    pthread_mutex_lock(&t->mutex);
    PGresult *rows = PQexecParams(t->conn, query, 2, NULL, (const char *const[]){tag, n}, NULL, NULL, 0);
    if (PQresultStatus(rows) != PGRES_TUPLES_OK) {
        buf_printf(out, "the query failed: %s", PQerrorMessage(t->conn));
    }
    struct buf lines = {0};
    for (int i = 0; i < PQntuples(rows); i++) {
        add_member_line(&lines, key, bytes_from_text(PQgetvalue(rows, i, 2)),
            bytes_from_text(PQnfields(rows) > 3 ? PQgetvalue(rows, i, 3) : ""));
    }
    if (lines.len > LARGE_BYTES) {
        t->large++;
    } else {
        t->small++;
    }
    pthread_mutex_unlock(&t->mutex);
    append_sorted_lines(&lines, (size_t)PQntuples(rows), out);
    PQclear(rows);
}

void mapped_tables_expect(struct bytes key, const struct reply *reply, struct buf *out)
{
    const bool has_values = !bytes_begin_with(key, bytes_from_text("sets:"));
    struct buf lines = {0};
    size_t n = 0;
    for (struct bytes rest = reply->inside; rest.len > 0; n++) {
        struct reply member = reply_next(&rest);
        struct bytes value = bytes_from_text("");
        if (member.children == 2) { /* RESP3 has a member and its score in an array */
            struct bytes pair = member.inside;
            member = reply_next(&pair);
            value = reply_next(&pair).text;
        } else if (has_values) {
            value = reply_next(&rest).text;
        }
        add_member_line(&lines, key, member.text, value);
    }
    append_sorted_lines(&lines, n, out);
}
