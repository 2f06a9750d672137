/* Connect, repeat the operation PG_FENCE_MIGRATE until the schema has the wanted version, disconnect. */
#include "flush/pg/flush/pg_migrator.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/flush/pg_fence.h"
#include "flush/pg/pg_client.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

struct pg_migrator {
    struct pg_client client;
    void (*done)(void *data, int version, const struct flush_error *error);
    void *data;
    struct pg_fence fence;
};

static void migrator_disconnect(struct pg_migrator *m)
{
    pg_client_disconnect(&m->client);
    pg_fence_reset(&m->fence);
}

static void migrator_finish(void *data, const struct flush_error *error)
{
    struct pg_migrator *m = data;
    CHECK(m != NULL);
    /* After an outage, a step may or may not be committed. */
    int version = error != NULL && error->class == FLUSH_ERROR_OUTAGE ? 0 : m->fence.version;
    migrator_disconnect(m);
    m->done(m->data, version, error);
}

static void migrator_begin_step(void *data)
{
    struct pg_migrator *m = data;
    pg_fence_reset(&m->fence);
    m->fence.operation = PG_FENCE_MIGRATE;
    pg_fence_begin(&m->fence, m->client.conn);
}

static void migrator_on_result(void *data, PGresult *result)
{
    struct pg_migrator *m = data;
    if (pg_fence_result(&m->fence, result) == PG_FENCE_FAILED) {
        migrator_finish(m, &m->fence.error);
    }
}

static void migrator_on_synced(void *data)
{
    struct pg_migrator *m = data;
    struct pg_fence *f = &m->fence;
    enum pg_fence_step step = pg_fence_synced(f, m->client.conn);
    if (step == PG_FENCE_CONTINUE) {
        return;
    }
    if (f->migrated) {
        log_info(m->client.config.logger, "schema-migrated", "schema=%s version=%d", f->schema, f->version);
    }
    if (step == PG_FENCE_FAILED) {
        migrator_finish(m, &f->error);
    } else if (f->version < f->wanted_version) {
        migrator_begin_step(m);
    } else {
        migrator_finish(m, NULL);
    }
}

static void migrator_free(void *owner)
{
    struct pg_migrator *m = owner;
    pg_fence_deinit(&m->fence);
    free(m);
}

static const struct pg_connection_events connection_events = {
    .ready = migrator_begin_step,
    .result = migrator_on_result,
    .synced = migrator_on_synced,
    .lost = migrator_finish,
};

struct pg_migrator *pg_migrator_create(uv_loop_t *loop, const struct pg_migrator_config *config,
    void (*done)(void *data, int version, const struct flush_error *error), void *data)
{
    const char *schema = config->schema == NULL ? SCHEMA_DEFAULT_NAME : config->schema;
    if (!schema_name_valid(schema)) {
        return NULL;
    }
    struct pg_limits limits = config->limits;
    if (limits.lock_timeout_ms == 0 || limits.lock_timeout_ms > SCHEMA_STEP_LOCK_TIMEOUT_MS) {
        limits.lock_timeout_ms = SCHEMA_STEP_LOCK_TIMEOUT_MS;
    }
    char name[64];
    snprintf(name, sizeof name, "wbcache node=%" PRIu64 " migrate", config->node_id);
    struct pg_migrator *m = xcalloc(1, sizeof *m);
    const struct pg_connection_config connection = {.loop = loop,
        .dsn = config->dsn,
        .site = config->site,
        .application_name = name,
        .limits = limits,
        .rule = {.servers = config->servers, .schema = schema},
        .logger = config->logger};
    pg_client_init(&m->client, &connection, &connection_events, m, migrator_free);
    m->done = done;
    m->data = data;
    pg_fence_init(&m->fence, schema);
    return m;
}

void pg_migrator_run(struct pg_migrator *m, const struct flush_identity *id, int version)
{
    m->fence.id = *id;
    m->fence.wanted_version = version;
    pg_client_connect(&m->client);
}

void pg_migrator_close(struct pg_migrator *m, void (*cb)(void *data), void *data)
{
    migrator_disconnect(m);
    pg_client_close(&m->client, cb, data);
}

char *pg_migrator_install_sql(const char *dsn, const char *schema)
{
    const char *user = NULL;
    PQconninfoOption *options = PQconninfoParse(dsn, NULL);
    for (const PQconninfoOption *o = options; o != NULL && o->keyword != NULL; o++) {
        if (strcmp(o->keyword, "user") == 0 && o->val != NULL) {
            user = o->val;
        }
    }
    char *sql = user != NULL ? schema_install_sql(schema, user) : NULL;
    PQconninfoFree(options);
    return sql;
}
