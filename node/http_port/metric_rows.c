/* The table of metrics. Each field of the status needs a row here or in proto/group_counters.h, even a field
 * that is no metric; http_port_test fails otherwise. */
#include "node/http_port/metrics.h"

#include "proto/group_counters.h"

#define NODE(field)     METRIC_NODE, #field, 0
#define UPGRADE(field)  METRIC_UPGRADE, #field, 0
#define GROUP(field)    METRIC_GROUP, #field, 0
#define SETTINGS(field) METRIC_SETTINGS, #field, 0
#define EXTRA(field)    METRIC_EXTRA, #field, offsetof(struct metric_extras, field)

#define COUNTER(field, metric, help) {GROUP(field), metric, help},

const struct metric_row metric_rows[] = {
    {NODE(node_id), "node_id", "The id of this node."},
    {NODE(version), "build_info", "The release that this node runs."},
    {NODE(cluster_id), "cluster_info", "The id of the cluster, once it is known."},
    {NODE(folder_id), "folder_info", "The random number of the data folder."},
    {NODE(schema), "schema_info", "The SQL schema, as configured."},
    {NODE(standing), "standing", "voter, or without a vote: new, catching-up."},
    {NODE(majority_emptied), "majority_emptied", "1 if too few nodes have kept their folders."},
    {NODE(uptime_ms), "uptime_seconds", "Time since the start."},
    {NODE(connections), "client_connections", "Open connections of the client port."},
    {NODE(requests), "client_requests_total", "Requests on the client port."},
    {NODE(memory_bytes), "resident_memory_bytes", "Resident memory of the process."},
    {NODE(cache_bytes), "cache_bytes", "Memory that keys take, in all groups."},
    {NODE(memory_max_bytes), "cache_max_bytes", "limits.memory_max."},
    {NODE(group_count), "groups", "Groups of the cluster."},
    {NODE(database_connections), "database_connections_max", "Most connections for flushing."},
    {NODE(database_connections_used), "database_connections", "Connections in use for flushing."},
    {NODE(level_min), "feature_level_min", "The lowest feature level that this node can run."},
    {NODE(level_max), "feature_level_max", "The highest feature level that this node can run."},
    {NODE(maps_generation), "mappings_generation", "Rises with each change of the mappings."},
    {NODE(doubt), NULL, "a sentence; wbcache_problem has writes-in-doubt"},
    {NODE(old_clients), NULL, "for wbclient scale"},
    {NODE(cross_slot_clients), NULL, "for wbclient scale"},
    {NODE(database_max_connections), NULL, "for wbclient scale"},
    {NODE(peers), NULL, "counted in the row nodes_connected"},
    {NODE(disk_low), NULL, "the EXTRA row"},
    {NODE(dirty_bytes_max), NULL, "the EXTRA row"},
    {NODE(dirty_entries_max), NULL, "the EXTRA row"},
    {NODE(recent_refusals), NULL, "a part of the refusals"},
    {NODE(database_unreachable), "database_unreachable", "1 if this node fails to reach PostgreSQL."},
    {NODE(watch), "watch", "1 if the configuration has watch = true."},
    {NODE(tables_watched), "tables_watched", "1 if changes by others in all mapped tables are heard."},
    {NODE(unprotected), "unprotected", "1 if it listens beyond loopback and needs no password."},
    {NODE(tls_mode), "tls_mode", "off, optional or required."},
    {NODE(tls_client_certificates), "tls_client_certificates", "off, optional or required."},
    {NODE(certificate_expires_at_ms), "certificate_expiry_timestamp_seconds", "0: no certificate."},
    {NODE(certificate_expires_soon), "certificate_expires_soon", "1 if it is time to renew it."},
    {NODE(plain_connections), "plain_connections", "Connections without TLS, but for those of peers."},
    {NODE(tls_connections), "tls_connections", "Connections with TLS, but for those of peers."},
    {NODE(standing_detail), NULL, "a sentence"},
    {NODE(reload_error), NULL, "a sentence; see the row reload_failed"},
    {NODE(refusals), NULL, "refusals_total has them by port"},
    {NODE(latency_buckets), NULL, "key_request_duration_seconds has them by port"},
    {NODE(maps), NULL, "counted in the rows mappings and mappings_broken"},
    {NODE(members), NULL, "counted in the row nodes"},
    {NODE(groups), NULL, "the GROUP rows"},
    {NODE(upgrade), NULL, "the UPGRADE rows"},

    {EXTRA(ready), "ready", "1 if /ready says so."},
    {EXTRA(reload_failed), "reload_failed", "1 if the last reload of the configuration failed."},
    {EXTRA(disk_low), "disk_low", "1 if less than limits.disk_free_min_bytes are free."},
    {EXTRA(nodes), "nodes", "Nodes of the cluster."},
    {EXTRA(nodes_connected), "nodes_connected", "Nodes that this node hears, with itself."},
    {EXTRA(dirty_bytes_max), "dirty_max_bytes", "limits.dirty_bytes, for each group."},
    {EXTRA(dirty_entries_max), "dirty_max_keys", "limits.dirty_entries, for each group."},
    {EXTRA(mappings), "mappings", "Mapped tables."},
    {EXTRA(mappings_broken), "mappings_broken", "Mappings whose table no longer fits."},
    {EXTRA(redis_connections), "redis_connections", "Open connections of the Redis port."},
    {EXTRA(redis_requests), "redis_requests_total", "Commands on the Redis port."},
    {EXTRA(connections_max), "connections_max", "limits.connections, for each of the two ports."},
    {EXTRA(login_failures), "login_failures_total", "Wrong names and passwords, on all ports."},
    {EXTRA(cpu_ms), "cpu_seconds_total", "Processor time of the process."},

    {UPGRADE(state), "upgrade_state", "Whether the feature level rises; from the leader of group 0."},
    {UPGRADE(held), "upgrade_held", "1 if an operator holds the feature level."},
    {UPGRADE(schema_version), "schema_version", "Version of the SQL schema; 0: not known."},
    {UPGRADE(detail), NULL, "a sentence"},
    {UPGRADE(schema_error), NULL, "a message of PostgreSQL"},

    {GROUP(role), "group_role", "leader, follower, candidate or unavailable."},
    {GROUP(ready), "group_ready", "1 if this node leads the group and serves requests."},
    {GROUP(level), "group_feature_level", "The feature level in force."},
    {GROUP(checked_index), "group_checked_index", "Where the state was last compared with the leader's."},
    {GROUP(differs_from), "group_differs_from", "That leader's id if the states differed, else 0."},
    {GROUP(flush_state), "group_flush_state", "The state of the flush; off on a follower."},
    {GROUP(flush_error_class), "group_flush_error", "The class of the flush's error, while it lasts."},
    {GROUP(flush_error_sqlstate), "group_flush_error_info", "Its SQLSTATE."},
    {GROUP(watched), "group_watched", "1 if changes by others in PostgreSQL are heard."},
    {GROUP(recovering), "group_recovering", "1 while what PostgreSQL lost is written again."},
    /* clang-format off */
    GROUP_COUNTERS(COUNTER, COUNTER, COUNTER)
    {GROUP(group), NULL, "the label of these rows"},
    /* clang-format on */
    {GROUP(flush_error), NULL, "a message of PostgreSQL"},
    {GROUP(state_hash), NULL, "costly, and too wide for a sample; see differs_from"},
    {GROUP(voters), NULL, "for wbclient node and ready"},
    {GROUP(standbys), NULL, "for wbclient node and ready"},
    {GROUP(changing), NULL, "for wbclient node and ready"},
    {GROUP(silent), NULL, "for wbclient node and ready"},
    {GROUP(change_waits_for), NULL, "for wbclient node and ready"},
    {GROUP(change_node), NULL, "for wbclient node and ready"},
    {GROUP(split_waits_for), NULL, "a sentence; wbcache_problem has split-waits"},
    {GROUP(incremented), NULL, "names of fields; see the problem not-in-adds"},
    {GROUP(flush_settings), NULL, "the SETTINGS rows"},

    {SETTINGS(paused), "group_flush_paused", "1 if an operator has paused the flush."},
    {SETTINGS(rows_per_second), "group_flush_rate_limit", "Most rows flushed a second; 0: no limit."},
    {SETTINGS(batch_rows), "group_batch_max_rows", "Most rows in a batch."},
    {SETTINGS(batch_bytes), "group_batch_max_bytes", "Most bytes in a batch."},
    {SETTINGS(age_ms), "group_flush_age_seconds", "How long a write waits before it is due."},
};
const size_t metric_row_count = sizeof metric_rows / sizeof metric_rows[0];
