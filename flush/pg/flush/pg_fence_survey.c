#include "flush/pg/flush/pg_fence_survey.h"

#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/flush_session.h"
#include "flush/pg/pg_result.h"
#include "flush/pg/pg_time.h"
#include "flush/schema.h"

struct surveyor {
    struct pg_connection *conn;
    const char *schema;
    struct fence_survey *out;
    struct flush_error *error;
    bool done;
};

static void survey_on_ready(void *data)
{
    const struct surveyor *s = data;
    char *sql = schema_sql(SCHEMA_SURVEY_FENCES, s->schema);
    pg_connection_query(s->conn, sql, NULL);
    pg_connection_sync(s->conn);
    free(sql);
}

static bool survey_read_row(const PGresult *result, int row, struct fence_survey *out)
{
    int32_t group, group_count;
    int64_t term, xmin, last_batch, fresh, version_base, quarantined;
    if (!pg_result_int4(result, row, 0, &group) || !pg_result_uuid(result, row, 1, out->cluster_id) ||
        !pg_result_int4(result, row, 2, &group_count) || !pg_result_int8(result, row, 3, &term) ||
        !pg_result_int8(result, row, 4, &xmin) || !pg_result_int8(result, row, 5, &last_batch) ||
        !pg_result_bool(result, row, 7, &out->has_flushers) ||
        !pg_result_int8(result, row, 8, &version_base) || !pg_result_int8(result, row, 9, &quarantined) ||
        group != row || group_count < 1 || group_count > PQntuples(result) || row >= LIMIT_GROUPS) {
        return false;
    }
    out->group_count = (uint32_t)group_count;
    out->version_base = (uint64_t)version_base;
    out->rows = (uint32_t)row + 1;
    out->groups[row] = (struct surveyed_fence){.term = (uint64_t)term,
        .xmin = (uint64_t)xmin,
        .last_batch = (uint64_t)last_batch,
        .quarantined = (uint64_t)quarantined,
        .fresh_as_of_ms = pg_result_int8(result, row, 6, &fresh) ? pg_time_to_unix_ms(fresh) : 0};
    struct bytes progress;
    if (pg_result_bytes(result, row, 10, &progress)) {
        progress_decode(progress, (uint64_t)last_batch, &out->groups[row].progress);
    }
    return true;
}

static void survey_on_result(void *data, PGresult *result)
{
    struct surveyor *s = data;
    s->out->server = pg_connection_server(s->conn).id;
    s->done = pg_result_ok(result);
    if (!s->done) {
        pg_result_error(result, "reading the fence rows", s->error);
    }
    for (int row = 0; s->done && row < PQntuples(result); row++) {
        if (!survey_read_row(result, row, s->out)) {
            flush_error_set(s->error, FLUSH_ERROR_HALT, NULL, "table flush_state lacks the row of a group");
            s->done = false;
        }
    }
    PQclear(result);
    pg_connection_close(s->conn);
}

static void survey_on_lost(void *data, const struct flush_error *error)
{
    const struct surveyor *s = data;
    *s->error = *error;
    pg_connection_close(s->conn);
}

bool pg_fence_survey(const char *dsn, const char *schema, const struct pg_limits *limits,
    const struct servers *servers, struct fence_survey *out, struct flush_error *error)
{
    static const struct pg_connection_events events = {
        .ready = survey_on_ready, .result = survey_on_result, .lost = survey_on_lost};
    uv_loop_t loop;
    CHECK(uv_loop_init(&loop) == 0);
    memset(out, 0, sizeof *out);
    struct surveyor s = {.schema = schema, .out = out, .error = error};
    const struct pg_connection_config config = {.loop = &loop,
        .dsn = dsn,
        .application_name = "wbcache rescue",
        .limits = *limits,
        .rule = {.servers = servers, .schema = schema}};
    s.conn = pg_connection_open(&config, &events, &s);
    uv_run(&loop, UV_RUN_DEFAULT);
    CHECK(uv_loop_close(&loop) == 0);
    for (uint32_t i = out->rows; s.done && out->rows > 0 && i < LIMIT_GROUPS; i++) {
        const struct surveyed_fence *parent = &out->groups[slot_origin(out->group_count, i)];
        out->groups[i] = (struct surveyed_fence){
            .last_batch = parent->last_batch, .fresh_as_of_ms = parent->fresh_as_of_ms};
    }
    return s.done;
}

uint64_t fence_survey_silence_ms(const struct fence_survey *survey, unsigned note_ms, unsigned retry_max_ms)
{
    enum { MARGIN_MS = 500 };
    uint64_t ms = retry_max_ms > FLUSH_HALTED_RETRY_MS ? retry_max_ms : FLUSH_HALTED_RETRY_MS;
    if (survey->has_flushers && ms < 2 * (uint64_t)note_ms) {
        ms = 2 * (uint64_t)note_ms;
    }
    return ms + MARGIN_MS;
}

bool fence_survey_row_changed(
    const struct fence_survey *before, const struct fence_survey *after, uint32_t group)
{
    if (group >= before->rows) {
        return after->groups[group].term != 0; /* a new row with term 0 was added by another group */
    }
    return memcmp(&after->groups[group], &before->groups[group], sizeof after->groups[group]) != 0;
}
