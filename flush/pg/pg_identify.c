#include "flush/pg/pg_identify.h"

#include <stdlib.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_result.h"
#include "flush/schema.h"
#include "proto/base/check.h"

enum { COLUMN_SYSTEM, COLUMN_TIMELINE, COLUMN_MARK, COLUMN_STARTED, COLUMN_READ_ONLY, COLUMNS };

bool pg_identify_send(PGconn *conn, const struct pg_server_rule *rule)
{
    char *identify = schema_sql(SCHEMA_IDENTIFY_SERVER, rule->schema);
    char *fetch = schema_sql(SCHEMA_FETCH_SERVER, rule->schema);
    struct buf sql = {0};
    buf_printf(&sql, "%s; %s", identify, fetch);
    buf_append_u8(&sql, 0);
    CHECK(!sql.failed);
    bool sent = PQsendQuery(conn, (const char *)sql.data) == 1;
    buf_deinit(&sql);
    free(fetch);
    free(identify);
    return sent;
}

static uint64_t number_in(const PGresult *result, int column)
{
    return (uint64_t)strtoll(PQgetvalue(result, 0, column), NULL, 10);
}

bool pg_identify_read(const PGresult *result, const struct pg_server_rule *rule, struct flush_server *server,
    bool *read_only, struct flush_error *error)
{
    if (!pg_result_ok(result)) {
        pg_result_error(result, "cannot identify the server", error);
        return false;
    }
    if (PQntuples(result) == 1 && PQnfields(result) == COLUMNS) {
        const struct server_id told = {.system = number_in(result, COLUMN_SYSTEM),
            .timeline = (uint32_t)number_in(result, COLUMN_TIMELINE),
            .mark = (uint32_t)number_in(result, COLUMN_MARK)};
        uint64_t started_us = number_in(result, COLUMN_STARTED);
        server->id = servers_identify(rule->servers, told, started_us);
        server->started_s = started_us / 1000000;
        *read_only = number_in(result, COLUMN_READ_ONLY) != 0;
    }
    return true;
}

bool pg_identify_admits(const struct pg_server_rule *rule, struct server_id id, struct flush_error *error)
{
    if (rule->servers == NULL) {
        return true;
    }
    if (servers_judge(rule->servers, id) == SERVER_LEFT ||
        (rule->loads && !servers_allow_loads(rule->servers, id))) {
        flush_error_other_server(error, rule->servers, id);
        return false;
    }
    return true;
}
