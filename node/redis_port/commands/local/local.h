/* The local commands, which reply from what the node knows, without any group. The dispatcher has checked the
 * number of arguments; errors are replies. Pure. */
#ifndef WB_NODE_REDIS_LOCAL_H
#define WB_NODE_REDIS_LOCAL_H

#include "node/redis_port/commands/command.h"

/* local_connection.c */
redis_local_function redis_local_ping, redis_local_echo, redis_local_hello, redis_local_auth,
    redis_local_select, redis_local_readonly, redis_local_readwrite, redis_local_asking, redis_local_time,
    redis_local_wait, redis_local_waitaof;
/* Runs for every subcommand that is not supported. The error quotes the `note` of the row. */
redis_local_function redis_local_refused;
/* local_client.c */
redis_local_function redis_local_client_getname, redis_local_client_setname, redis_local_client_setinfo,
    redis_local_client_id, redis_local_client_info, redis_local_client_kill, redis_local_client_list,
    redis_local_client_no_evict, redis_local_client_no_touch, redis_local_client_getredir,
    redis_local_client_trackinginfo;
/* local_server.c */
redis_local_function redis_local_config_get;
/* local_util.c: HELP of any container, made from the table. */
redis_local_function redis_local_help;
/* local_info.c */
redis_local_function redis_local_info, redis_local_config_resetstat, redis_local_lastsave, redis_local_role,
    redis_local_memory_stats, redis_local_memory_doctor;
/* local_latency.c */
redis_local_function redis_local_slowlog_get, redis_local_slowlog_len, redis_local_slowlog_reset,
    redis_local_latency_latest, redis_local_latency_history, redis_local_latency_reset,
    redis_local_latency_doctor, redis_local_latency_histogram;
/* local_acl.c */
redis_local_function redis_local_acl_whoami, redis_local_acl_users, redis_local_acl_list,
    redis_local_acl_getuser, redis_local_acl_cat, redis_local_acl_log, redis_local_acl_dryrun;
/* local_script.c */
redis_local_function redis_local_script_exists, redis_local_script_flush, redis_local_script_kill;
bool redis_script_flush_is_valid(const struct bytes *args, uint32_t n);
/* local_absent.c */
redis_local_function redis_local_module_list, redis_local_function_list, redis_local_function_stats,
    redis_local_pubsub_channels, redis_local_pubsub_numpat, redis_local_pubsub_numsub;
/* local_sentinel.c */
redis_local_function redis_local_sentinel_masters, redis_local_sentinel_master, redis_local_sentinel_address,
    redis_local_sentinel_sentinels, redis_local_sentinel_replicas, redis_local_subscribe,
    redis_local_unsubscribe;
/* Append @message to @out, once for each subscription of @client that matches @channel. */
void redis_write_published(
    const struct redis_client *client, const char *channel, const char *message, struct buf *out);
/* local_command.c, local_docs.c */
redis_local_function redis_local_command, redis_local_command_count, redis_local_command_info,
    redis_local_command_list, redis_local_command_getkeys, redis_local_command_getkeysandflags,
    redis_local_command_docs;
/* local_cluster.c */
redis_local_function redis_local_cluster_slots, redis_local_cluster_shards, redis_local_cluster_nodes,
    redis_local_cluster_info, redis_local_cluster_myid, redis_local_cluster_myshardid,
    redis_local_cluster_keyslot, redis_local_cluster_links, redis_local_cluster_count_failure_reports,
    redis_local_cluster_replicas;
/* local_keyspace.c */
redis_local_function redis_local_scan, redis_local_keys, redis_local_randomkey, redis_local_dbsize,
    redis_local_cluster_countkeysinslot, redis_local_cluster_getkeysinslot;

#endif
