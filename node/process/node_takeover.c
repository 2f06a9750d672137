/* The node's part in taking over another cluster's database (flush/flush_session_claim.c): it answers
 * `wbclient recover --begin-again`, and tells the database whether it runs with --adopt. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/flush/pg_fence_survey.h"
#include "flush/pg/pg_result.h"
#include "flush/schema.h"
#include "node/process/node_internal.h"
#include "proto/base/clock.h"
#include "proto/pb.h"

/* ---- Beginning again ---- */

/* The client repeats its request until the takeover is done. Without that, the consent lapses, so that it
 * cannot strike an owner that comes back later. */
enum { CONSENT_MS = 10000 };

static enum cluster_nodes_verdict deny_takeover(
    enum cluster_nodes_verdict verdict, char *why, const char *text)
{
    snprintf(why, LIMIT_REFUSAL_BYTES, "%s", text);
    return verdict;
}

static void describe_owner(const struct fence_survey *survey, Wbrpc__BeginAgainReply *out)
{
    out->has_groups = out->has_fresh_as_of_ms = out->has_quarantined = true;
    out->groups = survey->rows;
    out->fresh_as_of_ms = UINT64_MAX;
    for (const struct surveyed_fence *row = survey->groups; row < survey->groups + survey->rows; row++) {
        out->quarantined += row->quarantined;
        if (row->fresh_as_of_ms < out->fresh_as_of_ms) {
            out->fresh_as_of_ms = row->fresh_as_of_ms;
        }
    }
}

/* A cluster with an identity has nothing to take over. It owns its database if it holds the fence. */
static enum cluster_nodes_verdict check_own_database(const struct group *first, char *why)
{
    struct group_info info;
    group_info(first, clock_boot_ms(), &info);
    if (group_flushes(first) || strcmp(info.flush_state, "resting") == 0) {
        return NODES_UNCHANGED;
    }
    if (info.flush_error[0] == '\0') {
        return deny_takeover(NODES_NOT_NOW, why, "the cluster is connecting to PostgreSQL");
    }
    return deny_takeover(NODES_REFUSED, why,
        "these nodes have data folders, which may hold unflushed writes. See `wbclient status`; to begin "
        "again all the same, stop them, rescue the folders, and move them aside");
}

enum cluster_nodes_verdict node_begin_again(void *data, const uint8_t *cluster_id, struct arena *arena,
    Wbrpc__BeginAgainReply *out, char why[LIMIT_REFUSAL_BYTES])
{
    struct node *n = data;
    struct group *first = n->groups[0].group;
    const struct state *state = group_state(first);
    uint8_t *owner_id = arena_alloc(arena, CLUSTER_ID_BYTES);
    wbrpc__begin_again_reply__init(out);
    out->cluster_id = pb_borrow(bytes_of(owner_id, CLUSTER_ID_BYTES));
    if (state->claimed) {
        out->is_ours = true;
        memcpy(owner_id, state->cluster_id, CLUSTER_ID_BYTES);
        return check_own_database(first, why);
    }
    const struct fence_survey *survey = NULL;
    enum cluster_nodes_verdict verdict = node_await_silence(n, &survey, why);
    if (verdict != NODES_UNCHANGED) {
        return verdict;
    }
    if (survey->rows == 0 || memcmp(survey->cluster_id, state->cluster_id, CLUSTER_ID_BYTES) == 0) {
        return deny_takeover(NODES_NOT_NOW, why, "the cluster is claiming the database");
    }
    memcpy(owner_id, survey->cluster_id, CLUSTER_ID_BYTES);
    describe_owner(survey, out);
    if (cluster_id == NULL) {
        return NODES_UNCHANGED;
    }
    if (memcmp(cluster_id, owner_id, CLUSTER_ID_BYTES) != 0) {
        return deny_takeover(NODES_REFUSED, why, "the database has just changed its owner: look again");
    }
    group_allow_takeover(first, owner_id, clock_boot_ms() + CONSENT_MS);
    return NODES_CHANGED;
}

/* ---- The flag --adopt ---- */

enum { NOTE_RETRY_MS = 2000 };

#define UNDEFINED_COLUMN "42703"

void node_cancel_flag_note(struct node *n)
{
    pg_connection_close(n->flag_note.connection);
    n->flag_note.connection = NULL;
    n->flag_note.retry_ms = clock_boot_ms() + NOTE_RETRY_MS;
}

static void note_on_ready(void *data)
{
    struct node *n = data;
    char *sql = schema_sql(SCHEMA_NOTE_ADOPT_FLAG, n->config->schema);
    struct pg_params ps = {.n = 0};
    pg_params_int8(&ps, raft_host_roster(n->raft)->copy.cluster_tag);
    pg_params_int8(&ps, n->config->node_id);
    pg_params_bool(&ps, n->adopt);
    pg_connection_query(n->flag_note.connection, sql, &ps);
    pg_connection_sync(n->flag_note.connection);
    free(sql);
}

static void note_on_result(void *data, PGresult *result)
{
    struct node_flag_note *note = &((struct node *)data)->flag_note;
    const char *sqlstate = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    note->lacked_column = sqlstate != NULL && strcmp(sqlstate, UNDEFINED_COLUMN) == 0;
    if (!pg_result_ok(result) || !pg_result_bool(result, 0, 0, &note->done)) {
        note->done = false;
    }
    PQclear(result);
}

static void note_on_synced(void *data)
{
    struct node *n = data;
    node_cancel_flag_note(n);
    if (n->flag_note.done && n->adopt) {
        log_warn(n->logger, "flag-ignored",
            "flag=--adopt detail=\"the cluster has its database: remove the flag from the node's options\"");
    }
}

static void note_on_lost(void *data, const struct flush_error *error)
{
    struct node *n = data;
    n->flag_note.done = false;
    node_cancel_flag_note(n);
}

void node_note_adopt_flag(struct node *n, uint64_t now_ms)
{
    static const struct pg_connection_events events = {
        .ready = note_on_ready, .result = note_on_result, .synced = note_on_synced, .lost = note_on_lost};
    struct node_flag_note *note = &n->flag_note;
    if (note->done || note->connection != NULL || now_ms < note->retry_ms || n->stopping ||
        raft_host_roster(n->raft)->copy.cluster_tag == 0) {
        return;
    }
    /* A new cluster has the column before it has the level, so a node with the flag tries at once. */
    if (n->level < LEVEL_TAKEOVER_GUARD && (!n->adopt || note->lacked_column)) {
        return;
    }
    char name[64];
    snprintf(name, sizeof name, "wbcache node=%" PRIu64 " probe", n->config->node_id);
    const struct pg_connection_config config = {.loop = n->loop,
        .dsn = n->config->database,
        .application_name = name,
        .rule = {.servers = node_servers(n), .schema = n->config->schema},
        .limits = node_database_limits(n->config)};
    note->connection = pg_connection_open(&config, &events, n);
}
