/* Carries out what node/group/admin/upgrade.h plans. The leader of group 0 migrates the SQL schema and raises
 * the feature level of group 0; the leaders of the other groups then raise theirs. */
#include <string.h>

#include "node/group/admin/upgrade.h"
#include "node/process/node_internal.h"
#include "proto/base/clock.h"

enum { MIGRATION_RETRY_MS = 5000, DETAIL_BYTES = 512 };

static void node_on_migrated(void *data, int version, const struct flush_error *error)
{
    struct node *n = data;
    struct node_schema *schema = &n->schema;
    if (error != NULL && strcmp(error->message, schema->error.message) != 0) {
        log_warn(n->logger, "schema-migration-failed", "version=%d sqlstate=%s error=\"%s\"", version,
            error->sqlstate, error->message);
    }
    schema->migrating = false;
    schema->version = version;
    schema->error = error != NULL ? *error : (struct flush_error){0};
    schema->retry_ms = error != NULL ? clock_boot_ms() + MIGRATION_RETRY_MS : 0;
}

void node_create_migrator(struct node *n)
{
    struct pg_migrator_config config = {
        .dsn = n->config->database,
        .site = &n->site,
        .schema = n->config->schema,
        .node_id = n->config->node_id,
        .limits = node_database_limits(n->config),
        .servers = node_servers(n),
        .logger = n->logger,
    };
    n->schema.migrator = pg_migrator_create(n->loop, &config, node_on_migrated, n);
}

static void fill_upgrade_view(const struct node *n, uint64_t now_ms, struct upgrade_view *view)
{
    const struct group *first = n->groups[0].group;
    const struct roster *roster = raft_host_roster(n->raft);
    *view = (struct upgrade_view){
        .level = group_state(first)->level,
        .held = group_state(first)->level_held,
        .wait_ms = group_upgrade_is_urgent(first) ? 0 : n->config->raft.upgrade_wait_ms,
        .schema_version = n->schema.version,
        .nodes = {{.id = n->config->node_id,
            .level_max = level_max(),
            .answers = true,
            .answered_ms = UINT64_MAX}},
        .n_nodes = 1,
    };
    for (unsigned i = 0; i < roster->n_peers; i++) {
        const struct roster_peer *peer = &roster->peers[i];
        view->nodes[view->n_nodes++] = (struct upgrade_node){
            .id = peer->node_id,
            .level_max = peer->level_max,
            .answers = roster_peer_answers(peer, now_ms),
            .answered_ms = now_ms - peer->answers_since_ms,
        };
    }
}

/* Take over the schema version that the flush of group 0 read when it acquired the fence. Each new
 * acquisition replaces the known version, because the database may have gone back in time. */
static void observe_schema_version(struct node *n)
{
    uint64_t epoch;
    int version = group_schema_version(n->groups[0].group, &epoch);
    if (epoch != 0 && epoch != n->schema.epoch) {
        n->schema.version = version;
    }
    n->schema.epoch = epoch;
}

static void lead_upgrade(struct node *n, const struct flush_identity *id, uint64_t now_ms)
{
    struct node_schema *schema = &n->schema;
    struct upgrade_view view;
    observe_schema_version(n);
    fill_upgrade_view(n, now_ms, &view);
    struct upgrade_plan plan = upgrade_plan(&view);
    bool outdated =
        plan.state == UPGRADE_MIGRATING || (schema->epoch != 0 && schema->version < plan.schema_version);
    if (outdated && !schema->migrating && now_ms >= schema->retry_ms) {
        schema->migrating = true;
        pg_migrator_run(schema->migrator, id, plan.schema_version);
    }
    if (plan.state == UPGRADE_RISING) {
        group_raise_level(n->groups[0].group, plan.level);
    }
}

static void spread_level(struct node *n, uint32_t level)
{
    if (level > n->level) {
        n->level = level;
        group_host_wake_all(&n->host);
    }
}

void node_drive_upgrade(struct node *n, uint64_t now_ms)
{
    spread_level(n, raft_host_roster(n->raft)->reported_level); /* for a node that lacks group 0 */
    const struct group *first = n->groups[0].group;
    struct flush_identity id;
    if (group_leads(first) && group_identity(first, &id)) {
        lead_upgrade(n, &id, now_ms);
    } else {
        n->schema.version = 0;
        n->schema.epoch = 0;
    }
}

void node_follow_level(const struct node_group *g)
{
    struct node *n = g->node;
    /* A recovery may have taken group 0 back. It cannot wait for the lost nodes, which only it can remove. */
    if (g->index != 0 || group_state(g->group)->unproven) {
        group_raise_level(g->group, n->level);
    }
    if (g->index == 0) {
        spread_level(n, group_state(g->group)->level);
    }
}

Wbrpc__UpgradeStatus *node_pack_upgrade_status(const struct node *n, struct arena *arena)
{
    struct flush_identity id;
    if (!group_leads(n->groups[0].group) || !group_identity(n->groups[0].group, &id)) {
        return NULL;
    }
    struct upgrade_view view;
    fill_upgrade_view(n, clock_boot_ms(), &view);
    struct upgrade_plan plan = upgrade_plan(&view);
    Wbrpc__UpgradeStatus *out = arena_alloc(arena, sizeof *out);
    wbrpc__upgrade_status__init(out);
    out->state = (char *)(uintptr_t)upgrade_state_name(plan.state);
    out->detail = arena_alloc(arena, DETAIL_BYTES);
    upgrade_explain(&view, out->detail, DETAIL_BYTES);
    out->held = view.held;
    out->schema_version = (uint32_t)view.schema_version;
    if (view.schema_version < plan.schema_version && n->schema.error.message[0] != '\0') {
        out->schema_error = (char *)(uintptr_t)n->schema.error.message;
    }
    return out;
}
