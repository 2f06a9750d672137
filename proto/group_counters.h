/* The plain numbers in the status of a group, as one table. The members of struct group_info, the node's
 * StatusReply, the library's structs, `wbclient --json status` and the metrics are all made from its rows.
 *
 * A row is (field, metric, help text of the metric). The field has the same name in GroupStatus of
 * client.proto, in struct group_info, in wbcache.h and in the JSON. The JSON lists the fields in the rows'
 * order. node/http_port/metrics.h has the rules for the names of metrics. There are three kinds of row:
 *
 *    REQUIRED   a required field in client.proto, and a member of struct wbcache_group_status
 *    OPTIONAL   an optional field in client.proto, and a member of struct wbcache_group_status
 *    DETAIL     an optional field in client.proto, and a member of struct wbcache_group_details
 *
 * A new counter is always a DETAIL: older nodes do not send it, and struct wbcache_group_status cannot grow.
 * Add its field to client.proto, its member to wbcache.h, its value to group_info(), and a last row here. */
#ifndef WB_PROTO_GROUP_COUNTERS_H
#define WB_PROTO_GROUP_COUNTERS_H

#define GROUP_COUNTERS(REQUIRED, OPTIONAL, DETAIL)                                                           \
    REQUIRED(leader_id, "group_leader_id", "The node that leads; 0: not known.")                             \
    REQUIRED(term, "group_term", "The Raft term.")                                                           \
    REQUIRED(last_index, "group_last_index", "The last index in this node's log.")                           \
    REQUIRED(commit_index, "group_commit_index", "The last log index known to be committed.")                \
    REQUIRED(applied_index, "group_applied_index", "The last log index applied.")                            \
    REQUIRED(flushed_index, "group_flushed_index", "The log index up to which PostgreSQL is written.")       \
    REQUIRED(last_batch, "group_last_batch", "The log index that began the last flushed batch.")             \
    REQUIRED(dirty_entries, "group_dirty_keys", "Keys that wait for PostgreSQL.")                            \
    REQUIRED(dirty_bytes, "group_dirty_bytes", "Their bytes, with those in quarantine.")                     \
    REQUIRED(oldest_dirty_ms, "group_oldest_dirty_seconds", "Age of the oldest write that waits.")           \
    REQUIRED(batches_in_flight, "group_batches_in_flight", "Batches that are being written.")                \
    REQUIRED(entries, "group_keys", "Keys in memory.")                                                       \
    REQUIRED(bytes, "group_bytes", "Bytes of the keys in memory.")                                           \
    REQUIRED(rows_flushed, "group_flushed_rows_total", "Rows that this node wrote to PostgreSQL.")           \
    REQUIRED(batches_flushed, "group_flushed_batches_total", "Batches that this node wrote.")                \
    REQUIRED(                                                                                                \
        writes_applied, "group_writes_total", "Keys in applied log entries; every replica counts each.")     \
    REQUIRED(loads, "group_loads_total", "SELECTs for misses.")                                              \
    REQUIRED(epoch, "group_fence_epoch", "The epoch of the fence as this leader acquired it.")               \
    REQUIRED(hits, "group_hits_total", "Reads answered from memory.")                                        \
    REQUIRED(misses, "group_misses_total", "Requests that waited for a key from PostgreSQL.")                \
    REQUIRED(flush_failures, "group_flush_failures_total", "Connections and batches that failed.")           \
    REQUIRED(fenced, "group_fenced_total", "Times that the fence refused this node.")                        \
    OPTIONAL(evicted, "group_evicted_keys_total", "Clean keys dropped because memory was full.")             \
    OPTIONAL(expired, "group_expired_keys_total", "Keys that this node deleted at their time.")              \
    OPTIONAL(expiring, "group_expiring_keys", "Keys in memory that have an expiry.")                         \
    OPTIONAL(sessions, "group_sessions", "Sessions of clients.")                                             \
    OPTIONAL(session_results, "group_session_results", "Answers remembered for retries.")                    \
    OPTIONAL(session_bytes, "group_session_bytes", "Memory of the sessions.")                                \
    OPTIONAL(contact_age_ms, "group_contact_age_seconds", "Time since the leader was last heard.")           \
    OPTIONAL(flush_error_ms, "group_flush_error_seconds", "How long it has lasted.")                         \
    OPTIONAL(quarantined, "group_quarantined_keys", "Keys whose newest value PostgreSQL refuses.")           \
    OPTIONAL(retained, "group_retained_keys", "Flushed keys kept in case PostgreSQL goes back in time.")     \
    OPTIONAL(retained_bytes, "group_retained_bytes", "Their bytes.")                                         \
    OPTIONAL(retained_batches, "group_retained_batches", "The batches that wrote them.")                     \
    OPTIONAL(rewinds, "group_rewinds_total", "Times that PostgreSQL went back in time.")                     \
    OPTIONAL(lost, "group_lost_rows", "Rows that could not be written again; until acknowledged.")           \
    OPTIONAL(lost_ms, "group_lost_age_seconds", "Time since that loss.")                                     \
    OPTIONAL(fresh_as_of_ms, "group_fresh_timestamp_seconds", "fresh_as_of; 0 on a follower.")               \
    DETAIL(set_aside, "group_set_aside_keys", "Dirty keys that wait, mostly for locks of others.")           \
    DETAIL(retention_ms, "group_retention_seconds", "flush.retention_s, as it is in force.")                 \
    DETAIL(retention_covers_ms, "group_retention_covers_seconds", "How much of it fits into its bytes now.") \
    DETAIL(clock_ahead_ms, "group_clock_ahead_seconds", "How far its time is ahead of most clocks.")         \
    DETAIL(key_filter, "group_key_filter_ready", "1: this node knows new keys without asking PostgreSQL.")   \
    DETAIL(discarded_orphans, "group_discarded_orphans_total", "Rows given up: they had no parent.")         \
    DETAIL(discarded_duplicates, "group_discarded_duplicates_total", "Rows given up: they were not unique.") \
    DETAIL(                                                                                                  \
        quarantined_to_discard, "group_quarantined_to_discard_keys", "Refused keys that discards covers.")   \
    DETAIL(writes_per_100_rows, "group_writes_per_100_rows", "Of the last 5 s; 0: no rows, or a follower.")  \
    DETAIL(write_ids, "group_write_ids", "Ids of WB.ONCE that are remembered.")                              \
    DETAIL(write_id_bytes, "group_write_id_bytes", "Their memory.")                                          \
    DETAIL(write_id_ms, "group_write_id_window_seconds", "limits.write_id_s, as it is in force.")            \
    DETAIL(write_id_covers_ms, "group_write_id_covers_seconds", "How much of it fits into its bytes now.")   \
    DETAIL(table_writes, "group_table_writes_total", "Writes that this node accepted as the leader.")

/* Pass this to GROUP_COUNTERS for a kind of row that is not wanted. */
#define SKIP_COUNTER(field, metric, help)

#endif
