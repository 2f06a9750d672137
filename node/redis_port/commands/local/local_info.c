/* INFO, with the sections of Redis as far as they make sense here, and the section `# WriteBehind`. Also the
 * other commands that report or reset these figures: CONFIG RESETSTAT, LASTSAVE, ROLE and MEMORY. */
#include <inttypes.h>
#include <string.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/local/script_store.h"
#include "node/redis_port/commands/local/stats.h"

/* The counters from `hits` to `loads` are sums over all groups. The other figures cover only the groups that
 * this node leads, except `keys`, which covers the groups of cluster_view_shows. */
struct sums {
    bool plain; /* the client is one of the plain port */
    /* What Redis would not have saved yet: of the groups that this node leads or, if `plain`, of all. */
    uint64_t unsaved_entries, unsaved_ms;
    unsigned led, groups;
    uint64_t keys, expiring, hits, misses, evicted, expired, writes, loads;
    uint64_t dirty_entries, dirty_bytes, oldest_dirty_ms, quarantined, lost, rows_flushed;
    double ttl_ms;
    bool paused, recovering, flush_fails;
    int64_t fresh_as_of_us;
};

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static void sum_groups(const struct redis_local_call *c, struct sums *s)
{
    const struct redis_node_view *view = c->view;
    uint64_t now_ms = view->now_us / 1000;
    *s = (struct sums){.plain = c->client->plain, .groups = view->map.groups};
    for (uint32_t i = 0; i < view->map.groups; i++) {
        struct redis_view_group g = {.flush_state = "", .flush_error = ""};
        view->group(view->data, i, &g);
        s->hits += g.hits;
        s->misses += g.misses;
        s->evicted += g.evicted;
        s->expired += g.expired;
        s->writes += g.writes;
        s->loads += g.loads;
        if (g.leads || s->plain) {
            s->unsaved_entries += g.dirty_entries;
            s->unsaved_ms = larger(s->unsaved_ms, g.oldest_dirty_ms);
        }
        if (!g.leads) {
            continue;
        }
        s->led++;
        s->expiring += g.expiring;
        s->ttl_ms += (double)g.expiring * (double)(larger(g.mean_expiry_ms, now_ms) - now_ms);
        s->flush_fails = s->flush_fails || g.flush_error[0] != 0;
        s->dirty_entries += g.dirty_entries;
        s->dirty_bytes += g.dirty_bytes;
        s->oldest_dirty_ms = larger(s->oldest_dirty_ms, g.oldest_dirty_ms);
        s->quarantined += g.quarantined;
        s->lost += g.lost;
        s->rows_flushed += g.rows_flushed;
        s->paused = s->paused || g.paused;
        s->recovering = s->recovering || g.recovering;
        if (s->led == 1 || g.fresh_as_of_us < s->fresh_as_of_us) {
            s->fresh_as_of_us = g.fresh_as_of_us;
        }
    }
    s->keys = view->key_count(view->data, false);
}

/* Return the time before which all writes have reached PostgreSQL. It is reported where Redis reports the
 * last save of its dump file. */
static uint64_t last_save_s(const struct redis_node_view *view, const struct sums *s)
{
    return (larger(view->now_us / 1000, s->unsaved_ms) - s->unsaved_ms) / 1000;
}

static void print_number(struct buf *out, const char *name, uint64_t number)
{
    buf_printf(out, "%s:%" PRIu64 "\r\n", name, number);
}

static void print_human(struct buf *out, const char *name, uint64_t bytes)
{
    static const char units[] = "BKMGT";
    double number = (double)bytes;
    unsigned unit = 0;
    while (number >= 1024 && unit + 2 < sizeof(units)) {
        number /= 1024;
        unit++;
    }
    buf_printf(out, unit == 0 ? "%s:%.0f%c\r\n" : "%s:%.2f%c\r\n", name, number, units[unit]);
}

static void print_server(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(
        out, "# Server\r\nredis_version:" LOCAL_REDIS_VERSION "\r\nwbcache_version:%s\r\n", view->version);
    buf_printf(out, "redis_mode:%s\r\n", s->plain ? "standalone" : "cluster");
    buf_printf(out, "arch_bits:%zu\r\nmultiplexing_api:epoll\r\n", sizeof(void *) * 8);
    buf_printf(out, "process_id:%" PRIu64 "\r\nrun_id:%s\r\ntcp_port:%u\r\n", view->process_id, view->run_id,
        s->plain ? view->plain_port : view->port);
    buf_printf(out,
        "server_time_usec:%" PRIu64 "\r\nuptime_in_seconds:%" PRIu64 "\r\nuptime_in_days:%" PRIu64 "\r\n",
        view->now_us, view->uptime_s, view->uptime_s / 86400);
    buf_printf(out, "config_file:%s\r\nio_threads_active:0\r\n", view->config_file);
    if (view->cluster_id[0] != '\0') {
        buf_printf(out, "wbcache_cluster_id:%s\r\n", view->cluster_id);
    }
}

static void count_blocked(void *data, const struct redis_view_client *client)
{
    unsigned *blocked = data;
    if (client->blocked) {
        (*blocked)++;
    }
}

static void print_clients(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(out, "# Clients\r\nconnected_clients:%" PRIu64 "\r\nmaxclients:%" PRIu64 "\r\n",
        view->connections, view->connections_max);
    unsigned blocked = 0;
    view->each_client(view->data, count_blocked, &blocked);
    buf_printf(out, "blocked_clients:%u\r\ntracking_clients:0\r\n", blocked);
}

static void print_memory(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(out, "# Memory\r\nused_memory:%" PRIu64 "\r\n", view->memory_bytes);
    print_human(out, "used_memory_human", view->memory_bytes);
    print_number(out, "used_memory_rss", view->memory_bytes);
    print_number(out, "used_memory_peak", view->memory_peak_bytes);
    print_human(out, "used_memory_peak_human", view->memory_peak_bytes);
    buf_printf(out, "used_memory_dataset:%" PRIu64 "\r\nmem_clients_normal:%" PRIu64 "\r\n",
        view->cache_bytes, view->client_bytes);
    if (view->scripts != NULL) {
        print_number(out, "used_memory_scripts", view->scripts->bytes[false] + view->scripts->bytes[true]);
        print_number(out, "number_of_cached_scripts", view->scripts->table.links);
    }
    buf_printf(out, "maxmemory:%" PRIu64 "\r\n", view->memory_max_bytes);
    print_human(out, "maxmemory_human", view->memory_max_bytes);
    buf_printf(out, "maxmemory_policy:noeviction\r\n");
}

static void print_persistence(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    /* The aof_* fields describe the Raft log. `loading` must be there, because some clients wait after
     * connecting until it is 0. */
    buf_printf(out,
        "# Persistence\r\nloading:0\r\nasync_loading:0\r\nrdb_changes_since_last_save:%" PRIu64 "\r\n",
        s->unsaved_entries);
    print_number(out, "rdb_last_save_time", last_save_s(view, s));
    buf_printf(out, "rdb_last_bgsave_status:%s\r\n", s->flush_fails ? "err" : "ok");
    buf_printf(out, "rdb_bgsave_in_progress:0\r\naof_enabled:1\r\naof_rewrite_in_progress:0\r\n"
                    "aof_rewrite_scheduled:0\r\naof_last_write_status:ok\r\n");
}

static void print_stats(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    const struct redis_stats *stats = view->stats;
    const struct redis_totals *from = &stats->at_reset;
    buf_printf(out, "# Stats\r\n");
    print_number(out, "total_connections_received", view->connections_total - from->connections);
    print_number(out, "total_commands_processed", view->commands_total - from->commands);
    print_number(out, "instantaneous_ops_per_sec", stats->command_rate.per_s);
    print_number(out, "total_net_input_bytes", view->input_bytes_total - from->input_bytes);
    print_number(out, "total_net_output_bytes", view->output_bytes_total - from->output_bytes);
    buf_printf(out, "instantaneous_input_kbps:%.2f\r\ninstantaneous_output_kbps:%.2f\r\n",
        (double)stats->input_rate.per_s / 1024, (double)stats->output_rate.per_s / 1024);
    print_number(out, "rejected_connections", view->connections_rejected - from->connections_rejected);
    print_number(out, "expired_keys", s->expired - from->expired);
    print_number(out, "evicted_keys", s->evicted - from->evicted);
    print_number(out, "keyspace_hits", s->hits - from->hits);
    print_number(out, "keyspace_misses", s->misses - from->misses);
    buf_printf(out, "pubsub_channels:0\r\npubsub_patterns:0\r\n");
    print_number(out, "total_error_replies", stats->errors_total);
}

static void print_replication(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    struct cluster_roles roles;
    cluster_view_roles(view, &roles);
    unsigned master = roles.master[view->self], replicas = 0;
    buf_printf(out, "# Replication\r\n");
    if (s->plain) {
        buf_printf(out, "role:master\r\nconnected_slaves:0\r\nmaster_repl_offset:%" PRId64 "\r\n",
            local_offset(view, view->self));
        return;
    }
    if (master != view->self) {
        buf_printf(out, "role:slave\r\nmaster_host:%s\r\nmaster_port:%u\r\nmaster_link_status:%s\r\n",
            view->nodes[master].host, view->nodes[master].port, view->nodes[master].heard ? "up" : "down");
        buf_printf(
            out, "slave_repl_offset:%" PRId64 "\r\nslave_read_only:1\r\n", local_offset(view, view->self));
    } else {
        buf_printf(out, "role:master\r\n");
    }
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (i != view->self && roles.master[i] == view->self) {
            replicas++;
        }
    }
    buf_printf(out, "connected_slaves:%u\r\n", replicas);
    for (unsigned i = 0, n = 0; i < view->n_nodes; i++) {
        if (i != view->self && roles.master[i] == view->self) {
            buf_printf(out, "slave%u:ip=%s,port=%u,state=%s,offset=%" PRId64 "\r\n", n++, view->nodes[i].host,
                view->nodes[i].port, view->nodes[i].heard ? "online" : "wait_bgsave", local_offset(view, i));
        }
    }
    buf_printf(out, "master_repl_offset:%" PRId64 "\r\n", local_offset(view, view->self));
}

static void print_cpu(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(
        out, "# CPU\r\nused_cpu_sys:%.6f\r\nused_cpu_user:%.6f\r\n", view->cpu_system_s, view->cpu_user_s);
}

static void print_modules(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(out, "# Modules\r\n");
}

static void print_commandstats(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    uint32_t rows_n;
    const struct redis_command *rows = redis_commands(&rows_n);
    buf_printf(out, "# Commandstats\r\n");
    for (uint32_t i = 0; i < rows_n; i++) {
        const struct redis_command_stats *c = &view->stats->commands[i];
        if (c->calls.count > 0 || c->rejected > 0) {
            buf_printf(out, "cmdstat_%s:calls=%" PRIu64 ",usec=%" PRIu64 ",usec_per_call=%.2f", rows[i].name,
                c->calls.count, c->calls.sum_us, (double)c->calls.sum_us / (double)larger(c->calls.count, 1));
            buf_printf(
                out, ",rejected_calls=%" PRIu64 ",failed_calls=%" PRIu64 "\r\n", c->rejected, c->failed);
        }
    }
}

static void print_errorstats(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(out, "# Errorstats\r\n");
    for (unsigned i = 0; i < view->stats->errors_n; i++) {
        const struct redis_error_stats *e = &view->stats->errors[i];
        buf_printf(out, "errorstat_%s:count=%" PRIu64 "\r\n", e->code, e->count);
    }
}

static void print_cluster(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(out, "# Cluster\r\ncluster_enabled:%d\r\n", !s->plain);
}

static void print_databases(struct buf *out, const struct redis_node_view *view)
{
    uint64_t now_ms = view->now_us / 1000;
    for (unsigned i = 0; i < REDIS_DATABASES; i++) {
        struct redis_view_database db;
        view->database(view->data, i, &db);
        if (db.keys > 0) {
            buf_printf(out, "db%u:keys=%" PRIu64 ",expires=%" PRIu64 ",avg_ttl=%" PRIu64 "\r\n", i, db.keys,
                db.expiring, larger(db.mean_expiry_ms, now_ms) - now_ms);
        }
    }
}

static void print_keyspace(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(out, "# Keyspace\r\n");
    if (s->plain) {
        print_databases(out, view);
    } else if (s->keys > 0) {
        buf_printf(out, "db0:keys=%" PRIu64 ",expires=%" PRIu64 ",avg_ttl=%.0f\r\n", s->keys, s->expiring,
            s->ttl_ms / (double)larger(s->expiring, 1));
    }
}

static void print_group_line(struct buf *out, uint32_t i, const struct redis_view_group *g)
{
    buf_printf(out, "group%" PRIu32 ":role=%s,serves=%d,term=%" PRIu64 ",applied_index=%" PRIu64, i,
        g->leads ? "leader" : "follower", g->serves, g->term, g->applied_index);
    buf_printf(out, ",flushed_index=%" PRIu64 ",dirty_entries=%" PRIu64 ",dirty_bytes=%" PRIu64,
        g->flushed_index, g->dirty_entries, g->dirty_bytes);
    buf_printf(out, ",oldest_dirty_ms=%" PRIu64 ",quarantined=%" PRIu64 ",lost=%" PRIu64 ",entries=%" PRIu64,
        g->oldest_dirty_ms, g->quarantined, g->lost, g->entries);
    buf_printf(out, ",memory_bytes=%" PRIu64 ",rows_flushed=%" PRIu64 ",fresh_as_of_us=%" PRId64,
        g->memory_bytes, g->rows_flushed, g->fresh_as_of_us);
    buf_printf(out, ",paused=%d,recovering=%d,flush_state=%s\r\n", g->paused, g->recovering, g->flush_state);
    if (g->flush_error[0] != 0) {
        buf_printf(out, "group%" PRIu32 "_flush_error:", i);
        /* Errors of PostgreSQL have several lines, but a field of INFO is one line. */
        for (const char *at = g->flush_error; *at != 0; at++) {
            buf_append_u8(out, (uint8_t)(*at == '\r' || *at == '\n' ? ' ' : *at));
        }
        buf_printf(out, "\r\n");
    }
}

static void print_write_behind(struct buf *out, const struct redis_node_view *view, const struct sums *s)
{
    buf_printf(out, "# WriteBehind\r\ncluster_name:%s\r\ngroups:%u\r\ngroups_led:%u\r\n", view->cluster_name,
        s->groups, s->led);
    buf_printf(out, "dirty_entries:%" PRIu64 "\r\ndirty_bytes:%" PRIu64 "\r\noldest_dirty_ms:%" PRIu64 "\r\n",
        s->dirty_entries, s->dirty_bytes, s->oldest_dirty_ms);
    buf_printf(out, "quarantined:%" PRIu64 "\r\nlost:%" PRIu64 "\r\nrows_flushed:%" PRIu64 "\r\n",
        s->quarantined, s->lost, s->rows_flushed);
    buf_printf(out, "writes:%" PRIu64 "\r\nloads:%" PRIu64 "\r\nfresh_as_of_us:%" PRId64 "\r\n", s->writes,
        s->loads, s->fresh_as_of_us);
    buf_printf(out, "flush_paused:%d\r\nrecovering:%d\r\n", s->paused, s->recovering);
    for (uint32_t i = 0; i < view->map.groups; i++) {
        if (cluster_view_holds(view, view->self, i)) {
            struct redis_view_group g = {.flush_state = "", .flush_error = ""};
            view->group(view->data, i, &g);
            print_group_line(out, i, &g);
        }
    }
}

static const struct section {
    const char *name;
    void (*print)(struct buf *out, const struct redis_node_view *view, const struct sums *s);
} sections[] = {
    {"server", print_server},
    {"clients", print_clients},
    {"memory", print_memory},
    {"persistence", print_persistence},
    {"stats", print_stats},
    {"replication", print_replication},
    {"cpu", print_cpu},
    {"modules", print_modules},
    {"commandstats", print_commandstats},
    {"errorstats", print_errorstats},
    {"cluster", print_cluster},
    {"keyspace", print_keyspace},
    {"writebehind", print_write_behind},
};

enum { SECTIONS_N = sizeof(sections) / sizeof(sections[0]) };

static bool is_default(const struct section *section)
{
    return section->print != print_commandstats;
}

static bool names_section(struct bytes name, const struct section *section)
{
    return redis_word_is(name, "all") || redis_word_is(name, "everything") ||
           redis_word_is(name, section->name) || (redis_word_is(name, "default") && is_default(section));
}

void redis_local_info(struct redis_local_call *c)
{
    bool wanted[SECTIONS_N] = {false};
    for (unsigned i = 0; i < SECTIONS_N; i++) {
        wanted[i] = c->n == 1 && is_default(&sections[i]);
    }
    for (uint32_t a = 1; a < c->n; a++) {
        for (unsigned i = 0; i < SECTIONS_N; i++) {
            wanted[i] = wanted[i] || names_section(c->args[a], &sections[i]);
        }
    }
    struct buf text;
    struct sums sums;
    buf_init(&text);
    sum_groups(c, &sums);
    for (unsigned i = 0; i < SECTIONS_N; i++) {
        if (wanted[i]) {
            if (text.len > 0) {
                buf_append(&text, "\r\n", 2);
            }
            sections[i].print(&text, c->view, &sums);
        }
    }
    resp_verbatim(c->out, buf_bytes(&text));
    buf_deinit(&text);
}

/* ---- The same figures in other commands ---- */

void redis_local_config_resetstat(struct redis_local_call *c)
{
    const struct redis_node_view *view = c->view;
    struct sums s;
    sum_groups(c, &s);
    struct redis_totals now = {.connections = view->connections_total,
        .connections_rejected = view->connections_rejected,
        .commands = view->commands_total,
        .input_bytes = view->input_bytes_total,
        .output_bytes = view->output_bytes_total,
        .expired = s.expired,
        .evicted = s.evicted,
        .hits = s.hits,
        .misses = s.misses};
    redis_stats_reset(view->stats, &now);
    resp_simple(c->out, "OK");
}

void redis_local_lastsave(struct redis_local_call *c)
{
    struct sums s;
    sum_groups(c, &s);
    resp_integer(c->out, (int64_t)last_save_s(c->view, &s));
}

static void reply_master_role(struct resp_writer *w, const struct redis_node_view *view, bool with_replicas)
{
    struct cluster_roles roles;
    cluster_view_roles(view, &roles);
    unsigned replicas[LIMIT_NODES], n = 0;
    for (unsigned i = 0; with_replicas && i < view->n_nodes; i++) {
        if (i != view->self && roles.master[i] == view->self && view->nodes[i].heard) {
            replicas[n++] = i;
        }
    }
    resp_array(w, 3);
    resp_text(w, "master");
    resp_integer(w, local_offset(view, view->self));
    resp_array(w, n);
    for (unsigned i = 0; i < n; i++) {
        resp_array(w, 3);
        resp_text(w, view->nodes[replicas[i]].host);
        resp_number_text(w, view->nodes[replicas[i]].port);
        resp_number_text(w, local_offset(view, replicas[i]));
    }
}

void redis_local_role(struct redis_local_call *c)
{
    const struct redis_node_view *view = c->view;
    unsigned master = cluster_view_master(view, view->self);
    if (c->client->plain || master == view->self) {
        reply_master_role(c->out, view, !c->client->plain);
        return;
    }
    resp_array(c->out, 5);
    resp_text(c->out, "slave");
    resp_text(c->out, view->nodes[master].host);
    resp_integer(c->out, view->nodes[master].port);
    resp_text(c->out, view->nodes[master].heard ? "connected" : "connect");
    resp_integer(c->out, local_offset(view, view->self));
}

void redis_local_memory_stats(struct redis_local_call *c)
{
    const struct redis_node_view *view = c->view;
    /* All groups, because followed groups take memory too. */
    uint64_t keys = view->key_count(view->data, true);
    const struct {
        const char *name;
        uint64_t number;
    } fields[] = {
        {"peak.allocated", view->memory_peak_bytes},
        {"total.allocated", view->memory_bytes},
        {"clients.normal", view->client_bytes},
        {"overhead.total", larger(view->memory_bytes, view->cache_bytes) - view->cache_bytes},
        {"keys.count", keys},
        {"keys.bytes-per-key", keys > 0 ? view->cache_bytes / keys : 0},
        {"dataset.bytes", view->cache_bytes},
    };
    resp_map(c->out, sizeof fields / sizeof fields[0]);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        resp_text(c->out, fields[i].name);
        resp_integer(c->out, (int64_t)fields[i].number);
    }
}

void redis_local_memory_doctor(struct redis_local_call *c)
{
    const struct redis_node_view *view = c->view;
    struct buf text;
    struct sums s;
    buf_init(&text);
    sum_groups(c, &s);
    buf_printf(&text, "The process takes %" PRIu64 " bytes.\n", view->memory_bytes);
    buf_printf(&text, "The cache takes %" PRIu64 " of %" PRIu64 " bytes (limits.memory_max).\n",
        view->cache_bytes, view->memory_max_bytes);
    buf_printf(&text, "%" PRIu64 " keys were evicted since the start.\n", s.evicted);
    buf_printf(
        &text, "%" PRIu64 " bytes wait for PostgreSQL in the groups that this node leads.\n", s.dirty_bytes);
    resp_verbatim(c->out, buf_bytes(&text));
    buf_deinit(&text);
}
