/* Observes PostgreSQL for the whole node.
 *
 * The probe finds out whether this node can connect, and tells the roster (raft/roster/roster.h), so that
 * leaders move to nodes that can. Each probe opens a new connection, because an open connection survives a
 * changed password or pg_hba.conf, and takes long to notice dropped packets. A node probes at its start, when
 * its flushes or loads fail, and while the roster asks for probes. A healthy cluster makes no further probes.
 * A probe also looks at the server's sessions: for a COMMIT that waits for a standby, and for free
 * connections.
 *
 * While a connection waits long for an answer, the node probes, too, beginning at that connection's address.
 * A server that is only busy answers the probe, and nothing happens. If the server is frozen or cannot
 * commit, the probe asks the other hosts. If one of them has become the primary, the connection is given up.
 *
 * A pooler's PAUSE waits until all sessions have ended, and tells them nothing; only new sessions hang. So a
 * node behind a pooler probes while the flush is paused, and ends its sessions when a probe fails.
 *
 * The loader of a node that holds no group rests. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_result.h"
#include "flush/schema.h"
#include "node/process/node_internal.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"

/* ---- The server ---- */

struct servers *node_servers(struct node *n)
{
    return &n->host.siblings.servers;
}

void node_follow_servers(struct node *n)
{
    const struct servers *servers = node_servers(n);
    if (servers->changes == n->servers_changes) {
        return;
    }
    n->servers_changes = servers->changes;
    char text[SERVER_ID_TEXT_BYTES];
    log_info(n->logger, "database-server", "server=%s left=%" PRIu32,
        server_id_text(servers->all[0].id, text), servers->n - 1);
    if (server_id_is_start(servers->all[0].id)) {
        log_warn(n->logger, "database-server-unknown",
            "detail=\"the role cannot call pg_control_system, pg_current_wal_lsn or pg_walfile_name, so an "
            "old primary that restarts would not be refused: see docs/operate/database.md\"");
    }
    pg_loader_follow_servers(n->loader);
}

const char *node_use_server(void *node, const char *text)
{
    struct node *n = node;
    struct server_id id;
    if (!server_id_parse(text, &id)) {
        return "a server's id is three numbers, SYSTEM/TIMELINE/MARK, as `wbclient status` shows it";
    }
    if (servers_judge(node_servers(n), id) == SERVER_NEW) {
        return "the cluster has not left this server: copy the id from `wbclient status`";
    }
    log_warn(n->logger, "database-server-chosen", "server=%s detail=\"by an operator\"", text);
    servers_enter(node_servers(n), id);
    return NULL;
}

/* ---- The probe ---- */

enum {
    LOOK_MS = 250,          /* between two checks whether a probe is needed */
    PROBE_MS = 2000,        /* the shortest time between the starts of two probes */
    STALL_MIN_MS = 1000,    /* a stall: fresh_as_of is unchanged for two fence heartbeats plus this time */
    STALL_AGAIN_MS = 10000, /* between two probes during one stall */
    COMMIT_WAIT_MS = 1000,  /* a shorter wait for a synchronous standby is routine */
    ROOM_VALID_MS = 10000,
};

static bool flush_is_paused(const struct node *n)
{
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        if (group_is_held(n->groups[g].group) && group_state(n->groups[g].group)->control.paused) {
            return true;
        }
    }
    return false;
}

static void note_room(struct node_probe *p, uint32_t room)
{
    if (p->room_asked) {
        p->room_asked = false;
        p->room = room;
        p->room_until_ms = clock_boot_ms() + ROOM_VALID_MS;
    }
}

void node_measure_database_room(void *node)
{
    struct node_probe *p = &((struct node *)node)->probe;
    p->room_asked = true;
    p->room_until_ms = 0;
    p->look_ms = 0;
}

/* Report the result of the probe to the roster, and close its connection. @error is NULL if a primary server
 * has answered. */
static void end_probe(struct node *n, const struct flush_error *error)
{
    struct roster *roster = raft_host_roster(n->raft);
    bool was_lost = roster->database.lost_ms != 0;
    enum roster_probe result = ROSTER_PROBE_REACHED;
    if (error != NULL && strcmp(error->sqlstate, SQLSTATE_NO_CONNECTION) == 0) {
        /* Do not count this as a failure: a server without free connections refuses all nodes, and moving the
         * leaders would need even more connections. */
        result = ROSTER_PROBE_UNDECIDED;
        note_room(&n->probe, 0);
    } else if (error != NULL) {
        result = ROSTER_PROBE_FAILED;
        n->probe.commit_waits = false;
        if (flush_is_paused(n)) {
            pg_site_leave_pooler(&n->site);
        }
    }
    n->probe.room_asked = false;
    if (was_lost && n->site.fence_acquired) {
        /* The server was back between two probes, so a peer's success in that time proves nothing. */
        roster_note_probe(roster, ROSTER_PROBE_UNDECIDED, n->probe.began_ms, clock_boot_ms());
    }
    n->site.fence_acquired = false;
    roster_note_probe(roster, result, n->probe.began_ms, clock_boot_ms());
    if (result == ROSTER_PROBE_FAILED && !was_lost) {
        log_warn(n->logger, "database-unreachable",
            "sqlstate=%s message=\"%s\" detail=\"this node hands its groups to nodes that can connect\"",
            error->sqlstate, error->message);
    } else if (result != ROSTER_PROBE_FAILED && was_lost) {
        log_info(n->logger, "database-reachable", "detail=\"this node may lead groups again\"");
        pg_loader_wake(n->loader);
    }
    node_cancel_probe(n);
}

static void probe_send(struct node *n, enum schema_sql which)
{
    char *sql = schema_sql(which, SCHEMA_DEFAULT_NAME); /* these queries use no schema */
    pg_connection_query(n->probe.connection, sql, NULL);
    pg_connection_sync(n->probe.connection);
    free(sql);
}

static void probe_on_ready(void *data)
{
    probe_send(data, SCHEMA_PROBE_SESSIONS);
    probe_send(data, SCHEMA_PROBE_STUCK);
    probe_send(data, SCHEMA_IN_RECOVERY);
}

/* An error does not fail the probe: the role may be forbidden to read pg_stat_activity. */
static void probe_on_sessions(struct node *n, const PGresult *result)
{
    struct node_probe *p = &n->probe;
    int32_t room;
    int64_t waited_ms;
    if (pg_result_int4(result, 0, 0, &room)) {
        note_room(p, (uint32_t)room);
    }
    /* A leader that gives up and connects again begins a new wait, for the same reason. */
    bool waits = pg_result_int8(result, 0, 1, &waited_ms) && (waited_ms >= COMMIT_WAIT_MS || p->commit_waits);
    if (waits && !p->commit_waits) {
        log_warn(n->logger, "commit-waits",
            "detail=\"a COMMIT waits for a synchronous standby: see pg_stat_replication\"");
    }
    p->commit_waits = waits;
}

static void probe_on_recovery(struct node *n, const PGresult *result)
{
    struct flush_error error;
    bool in_recovery = true;
    if (!pg_result_ok(result)) {
        pg_result_error(result, "probe", &error);
    } else if (!pg_result_bool(result, 0, 0, &in_recovery) || in_recovery) {
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL, "the server is a standby or still recovering");
    } else {
        pg_site_leave_silent(&n->site, n->probe.connection);
    }
    end_probe(n, in_recovery ? &error : NULL);
}

static void probe_on_result(void *data, PGresult *result)
{
    struct node *n = data;
    n->probe.answers++;
    if (n->probe.answers == 1) {
        probe_on_sessions(n, result);
    } else if (n->probe.answers == 2) {
        pg_result_bool(result, 0, 0, &n->probe.stuck);
    } else {
        probe_on_recovery(n, result);
    }
    PQclear(result);
}

static void probe_on_lost(void *data, const struct flush_error *error)
{
    end_probe(data, error);
}

static void begin_probe(struct node *n, uint64_t now_ms)
{
    static const struct pg_connection_events events = {
        .ready = probe_on_ready, .result = probe_on_result, .lost = probe_on_lost};
    char name[64];
    snprintf(name, sizeof name, "wbcache node=%" PRIu64 " probe", n->config->node_id);
    struct pg_connection_config config = {.loop = n->loop,
        .dsn = n->config->database,
        .site = &n->site,
        .application_name = name,
        .memory = &n->probe.memory,
        .rule = {.servers = node_servers(n), .schema = n->config->schema},
        .limits = node_database_limits(n->config)};
    config.limits.answer_timeout_ms = config.limits.connect_timeout_ms;
    n->probe.wanted = false;
    if (pg_site_find_silent(&n->site, &n->probe.memory) && n->probe.stuck) {
        pg_dial_avoid_last(&config);
    }
    n->probe.stuck = false;
    n->probe.answers = 0;
    n->probe.began_ms = now_ms;
    n->probe.connection = pg_connection_open(&config, &events, n);
}

/* Ask for a probe if a group that this node leads has a flush error, or if fresh_as_of has stopped advancing,
 * which is the first sign of dropped packets. A stall can also be harmless, so its probes are rare. */
static void look_at_flushes(struct node *n, uint64_t now_ms)
{
    struct node_probe *p = &n->probe;
    bool leads = false;
    int64_t fresh_us = 0;
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        if (group_leads(n->groups[g].group)) {
            struct group_info info;
            group_info(n->groups[g].group, now_ms, &info);
            leads = true;
            fresh_us = info.fresh_as_of_us > fresh_us ? info.fresh_as_of_us : fresh_us;
            if (info.flush_error[0] != '\0') {
                p->wanted = true;
            }
        }
    }
    if (!leads || fresh_us != p->fresh_us) {
        p->fresh_us = fresh_us;
        p->stall_ms = now_ms + 2 * (uint64_t)n->config->flush.note_ms + STALL_MIN_MS;
    } else if (now_ms >= p->stall_ms) {
        p->stall_ms = now_ms + STALL_AGAIN_MS;
        p->wanted = true;
    }
}

static uint32_t max_connections(const struct node *n)
{
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        if (group_flushes(n->groups[g].group)) {
            return pg_flusher_max_connections(n->groups[g].flusher);
        }
    }
    return 0;
}

void node_fill_database_status(const struct node *n, Wbrpc__StatusReply *out)
{
    /* A refused connection tries again within retry_max_ms. */
    uint64_t crowded_ms = (uint64_t)n->config->flush.retry_max_ms + PROBE_MS;
    out->database_max_connections = max_connections(n);
    out->has_database_max_connections = out->database_max_connections > 0;
    out->has_database_room = clock_boot_ms() < n->probe.room_until_ms;
    out->database_room = n->probe.room;
    out->has_database_crowded = out->has_commit_waits = 1;
    out->database_crowded = n->site.refused_ms != 0 && uv_now(n->loop) < n->site.refused_ms + crowded_ms;
    out->commit_waits = n->probe.commit_waits;
    const struct pg_counts *counts = &n->site.counts;
    if (uv_now(n->loop) < counts->valid_until_ms) {
        out->has_dropped = out->has_in_doubt = out->has_change_rows = out->has_changes_held_by = 1;
        out->dropped = (uint64_t)counts->dropped;
        out->in_doubt = (uint64_t)counts->in_doubt;
        out->change_rows = (uint64_t)counts->changes;
        out->changes_held_by = (uint64_t)counts->held_by;
        if (counts->sequence_warning[0] != '\0') {
            out->sequence_warning = (char *)(uintptr_t)counts->sequence_warning;
        }
    }
}

/* How many connections the flushes of all leaders use, if each node has this node's limit. Loaders
 * give way only while there are fewer: further groups take turns. */
static unsigned count_flush_connections(const struct node *n)
{
    uint64_t leaders[LIMIT_GROUPS];
    unsigned count = 0;
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        unsigned led_before = 0;
        leaders[g] = raft_host_leader(n->raft, g);
        for (uint32_t other = 0; other < g; other++) {
            if (leaders[other] == leaders[g]) {
                led_before++;
            }
        }
        if (leaders[g] != 0 && led_before < n->slots.max) {
            count++;
        }
    }
    return count;
}

/* Adapt the connections to the groups that the node holds, and their checks to the cluster's size. */
static void follow_placement(struct node *n)
{
    n->database_size = (struct pg_cluster_size){n->slot_map.groups, count_flush_connections(n)};
    n->holds_nothing = group_siblings_held(&n->host.siblings) == 0;
    if (n->holds_nothing) {
        pg_loader_rest(n->loader);
    }
}

void node_probe_database(struct node *n, uint64_t now_ms)
{
    struct node_probe *p = &n->probe;
    if (now_ms < p->look_ms || p->connection != NULL) {
        return;
    }
    p->look_ms = now_ms + LOOK_MS;
    follow_placement(n);
    look_at_flushes(n, now_ms);
    bool wanted = p->wanted || p->commit_waits || roster_wants_probe(raft_host_roster(n->raft), now_ms) ||
                  pg_site_find_silent(&n->site, NULL) ||
                  (pg_site_uses_pooler(&n->site) && flush_is_paused(n));
    if (p->began_ms == 0 || p->room_asked || (wanted && now_ms >= p->began_ms + PROBE_MS)) {
        begin_probe(n, now_ms);
    }
}

void node_cancel_probe(struct node *n)
{
    pg_connection_close(n->probe.connection);
    n->probe.connection = NULL;
}
