#include "node/process/join.h"

#include <inttypes.h>

#include "proto/base/clock.h"
#include "proto/level.h"
#include "raft/roster/nodes_query.h"

/* The query for the list of members is retried, because the other node may still be starting, or may not yet
 * have applied the list that names this node. */
enum { JOIN_TIMEOUT_MS = 30 * 1000, JOIN_PAUSE_MS = 200 };

const char *join_first_address(const struct config *config)
{
    return config->join != NULL ? config->join : config->founders[0];
}

bool join_read_folder(struct config *config, struct data_dir_contents *out, char *errmsg, size_t len)
{
    const struct data_dir_owner owner = {
        .cluster = config->cluster, .node_id = config->node_id, .group_count = config->groups};
    char why[1024];
    if (data_dir_check(config->data_dir, &owner, out, why, sizeof why) != STATUS_OK) {
        snprintf(errmsg, len, "data_dir: %s", why);
        return false;
    }
    if (config->n_nodes == 0 && join_first_address(config) == NULL && out->copy.members.version == 0) {
        snprintf(errmsg, len,
            "%s. To join a running cluster, give a member's peer address with --join, or as the key join",
            config->from_environment ? "WBNODE_NODES is missing: a new cluster needs the hosts of its nodes"
                                     : "there is no node section: each node of a new cluster needs one");
        return false;
    }
    config->node_id = config->node_id != 0 ? config->node_id : out->node_id;
    if (config->node_id == 0) {
        snprintf(errmsg, len, "node_id is missing: set it, or give --id, as in wbclient node add");
    }
    return config->node_id != 0;
}

static void choose_addresses(
    const struct config *config, struct cluster_nodes *known, struct cluster_nodes_query *query)
{
    if (config->join != NULL) {
        query->addresses[query->n_addresses++] = config->join;
    }
    if (known->version == 0) {
        config_nodes(config, known);
        for (unsigned i = 0; i < config->n_founders; i++) {
            query->addresses[query->n_addresses++] = config->founders[i];
        }
    }
    for (unsigned i = 0; i < known->n_nodes; i++) {
        if (known->nodes[i].id != config->node_id) {
            query->addresses[query->n_addresses++] = known->nodes[i].peer;
        }
    }
}

/* Write to @errmsg why @query has failed. Returns whether another attempt may succeed. */
static bool explain_join_failure(const struct cluster_nodes_query *query, char *errmsg, size_t len)
{
    const char *why = handshake_verdict_text(query->verdict), *advice = "";
    bool may_change = true;
    if (query->error[0] != '\0' || query->verdict == HANDSHAKE_GARBAGE) {
        why = query->error[0] != '\0' ? query->error : why;
        advice = "; it must be the peer address of a member that runs";
    } else if (query->verdict == HANDSHAKE_SENDER) {
        why = "it knows no other node with this id: run wbclient node add first";
        advice = "; if all nodes have lost their folders, see docs/operate/recovery.md#begin-again";
    } else if (query->verdict == HANDSHAKE_PROOF) {
        advice = "; also check the cluster's name, and that wbclient node add was run for this id and host";
    } else if (query->verdict == HANDSHAKE_ACCEPTED) {
        why = "the cluster has no list of members yet, and its files have this id: use their node sections";
        may_change = false;
    } else if (query->verdict == HANDSHAKE_TARGET) {
        why = "its release cannot add nodes: upgrade the cluster first";
        may_change = false;
    } else {
        may_change = false;
    }
    snprintf(errmsg, len, "cannot join through %s as node %" PRIu64 ": %s%s", query->addresses[0],
        query->self.node_id, why, advice);
    return may_change;
}

bool join_ask_nodes(const struct config *config, struct data_dir_contents *folder, uv_loop_t *loop,
    const bool *stop, const struct logger *logger, char *errmsg, size_t len)
{
    struct stored_nodes *copy = &folder->copy;
    struct cluster_nodes known = copy->members;
    struct cluster_nodes_query query = {
        .self = {.cluster_hash = handshake_cluster_hash(config->cluster),
            .node_id = config->node_id,
            .group_count = config->groups,
            .election_timeout_ms = config->raft.election_timeout_ms},
        .trust = &config->peers,
        .copy = copy,
    };
    choose_addresses(config, &known, &query);
    bool is_new = folder->node_id == 0;
    bool list_may_exist =
        is_new || folder->level >= LEVEL_NODES || known.version > 0 || join_first_address(config) != NULL;
    /* A voter that knows neither a cluster tag nor a list may have founded a second cluster of the same name.
     * Such a voter must not ask: the query carries no folder id, so the voter would be given the first
     * cluster's tag. */
    bool may_be_foreign = folder->standing == STANDING_VOTER && copy->cluster_tag == 0 &&
                          config->n_nodes > 0 && copy->members.version == 0;
    if (copy->removed || !list_may_exist || may_be_foreign || query.n_addresses == 0) {
        return true;
    }
    uint64_t deadline_ms = clock_boot_ms() + JOIN_TIMEOUT_MS;
    for (bool first = true;; first = false) {
        cluster_nodes_query_run(&query, loop);
        bool answered = query.error[0] == '\0' && query.verdict == HANDSHAKE_ACCEPTED;
        bool file_will_do = config->n_nodes > 0 && (config->join == NULL || !is_new || answered);
        if (copy->removed || copy->members.version > 0 || file_will_do) {
            return true;
        }
        if (!explain_join_failure(&query, errmsg, len) || *stop || clock_boot_ms() >= deadline_ms) {
            return false;
        }
        if (first) {
            log_warn(logger, "join-waits", "error=\"%s\" timeout_ms=%d", errmsg, JOIN_TIMEOUT_MS);
        }
        uv_sleep(JOIN_PAUSE_MS);
    }
}
