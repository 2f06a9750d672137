/* Apply the next step to the schema, unless it has the wanted version. The version is read twice: first
 * without the lock, which a role may have no right to take, then under it, because another migration may have
 * come between. The step and its COMMIT are sent together, so its locks never wait for this node. */
#include "flush/flush_error.h"
#include "flush/pg/flush/pg_fence_internal.h"
#include "flush/pg/pg_result.h"

enum { PIPELINE_SERVER, PIPELINE_LOOK, PIPELINE_LOCK, PIPELINE_STEP };

static enum pg_fence_step migrate_send_look(struct pg_fence *f, struct pg_connection *c)
{
    struct pg_params ps = {.n = 0};
    pg_params_int4(&ps, f->id.group);
    pg_fence_send(f, c, SCHEMA_SELECT_FENCE, &ps);
    pg_connection_sync(c);
    return PG_FENCE_CONTINUE;
}

/* Read the version. Continue only if a step is due. */
static enum pg_fence_step migrate_check_look(struct pg_fence *f)
{
    const PGresult *look = f->results[f->n_results - 1];
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    int32_t version;
    f->version = 0;
    if (!pg_result_int4(look, 0, 0, &version)) {
        return pg_fence_fail_damaged(f, "table meta");
    }
    if (!pg_result_uuid(look, 0, 2, cluster_id) || !pg_fence_same_cluster(cluster_id, f->id.cluster_id)) {
        return pg_fence_fail_missing(f);
    }
    f->version = version;
    return version >= f->wanted_version ? PG_FENCE_DONE : pg_fence_check_version(f, look);
}

static enum pg_fence_step migrate_on_server(struct pg_fence *f, struct pg_connection *c)
{
    bool table_exists = false;
    if (pg_fence_check_server(f, f->results[0], &table_exists) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    return table_exists ? migrate_send_look(f, c) : pg_fence_fail_missing(f);
}

static enum pg_fence_step migrate_on_look(struct pg_fence *f, struct pg_connection *c)
{
    enum pg_fence_step step = migrate_check_look(f);
    if (step != PG_FENCE_CONTINUE) {
        return step;
    }
    pg_fence_send(f, c, SCHEMA_BEGIN, NULL);
    pg_fence_send(f, c, SCHEMA_MIGRATION_LOCK, NULL);
    return migrate_send_look(f, c);
}

static enum pg_fence_step migrate_on_lock(struct pg_fence *f, struct pg_connection *c)
{
    enum pg_fence_step step = migrate_check_look(f);
    if (step != PG_FENCE_CONTINUE) {
        return step; /* the owner disconnects, which ends the transaction */
    }
    if (!pg_fence_send_step(f, c, f->version + 1)) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT, "this node cannot migrate schema %s beyond version %d",
            f->schema, f->version);
    }
    pg_fence_send(f, c, SCHEMA_COMMIT, NULL);
    pg_connection_sync(c);
    return PG_FENCE_CONTINUE;
}

static enum pg_fence_step migrate_on_step(struct pg_fence *f)
{
    if (pg_fence_check_commit(f) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    f->version++;
    f->migrated = true;
    return PG_FENCE_DONE;
}

enum pg_fence_step pg_fence_migrate_synced(struct pg_fence *f, struct pg_connection *c)
{
    switch (f->pipeline) {
    case PIPELINE_SERVER:
        return migrate_on_server(f, c);
    case PIPELINE_LOOK:
        return migrate_on_look(f, c);
    case PIPELINE_LOCK:
        return migrate_on_lock(f, c);
    default:
        return migrate_on_step(f);
    }
}

enum pg_fence_step pg_fence_migrate_explain(struct pg_fence *f)
{
    if (f->pipeline < PIPELINE_LOCK || f->error.class != FLUSH_ERROR_HALT) {
        return PG_FENCE_CONTINUE;
    }
    struct flush_error error = f->error;
    flush_error_set(&f->error, error.class, error.sqlstate,
        "this node may not migrate schema %s: the owner of its tables or a superuser must run in the database"
        " what wbnode --config FILE --migration %d prints (%s)",
        f->schema, f->version, error.message);
    return PG_FENCE_FAILED;
}
