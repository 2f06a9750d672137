/* The problems of nodes, and of the links between them. */
#include <inttypes.h>
#include <string.h>

#include "proto/problems/rules.h"

#define REPLACE_ADVICE "A machine that is lost for good needs `wbclient node replace`."

/* ---- Nodes that do not answer, or do not hear each other ---- */

/* Quote why a node in the set @from failed to connect to a node in the set @to. A refusal is preferred over
 * other failures, because its text is the most specific. */
static void quote_failure(struct problem *p, const struct survey *s, node_set from, node_set to)
{
    const Wbrpc__PeerStatus *best = NULL;
    uint64_t speaker_id = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        for (unsigned j = 0; (from & node_bit(i)) && j < s->in->n_nodes; j++) {
            const Wbrpc__PeerStatus *said = (to & node_bit(j)) ? survey_peer(s, i, j) : NULL;
            if (said != NULL && said->failure != NULL &&
                (best == NULL || (said->refused && !best->refused))) {
                best = said;
                speaker_id = s->in->nodes[i].id;
            }
        }
    }
    if (best != NULL) {
        buf_printf(
            &p->quote, "node %" PRIu64 " to node %" PRIu64 ": %s", speaker_id, best->node_id, best->failure);
    }
}

static void rule_no_answer(const struct survey *s, unsigned i, struct problems *out)
{
    bool votes = s->group_count == 0, takes_part = s->heard & node_bit(i);
    for (uint32_t group = 0; group < s->group_count; group++) {
        votes = votes || (s->groups[group].voters & node_bit(i));
        takes_part = takes_part && !(s->groups[group].silent & node_bit(i));
    }
    struct problem *p = problem_add(out, PROBLEM_NO_ANSWER, s, node_bit(i));
    buf_printf(&p->title, "%s does not answer", problem_nodes(p).s);
    if (takes_part) {
        buf_printf(&p->text, "Other nodes still hear it.");
        buf_printf(
            &p->todo, "If this lasts, check its load, and the network to %s.", s->in->nodes[i].address);
        return;
    }
    for (uint32_t group = 0; s->placement != NULL && group < s->group_count; group++) {
        p->groups[group] = (s->groups[group].voters & node_bit(i)) != 0;
    }
    if (s->placement != NULL && votes) {
        buf_printf(&p->text, "Its vote is missing in %s. No node takes its place by itself.",
            problem_groups(p, s).s);
    }
    quote_failure(p, s, s->answering, node_bit(i));
    buf_printf(&p->todo, "Start it, or check its log and network.");
    if (!s->founding) {
        buf_printf(&p->todo, " %s " REPLACE_ADVICE, votes ? "Stop no other node." : "No vote is missing.");
    }
}

static void rule_without_status(const struct survey *s, unsigned i, struct problems *out)
{
    const struct problems_node *node = &s->in->nodes[i];
    bool asker_lacks_link =
        s->asker != 0 && (s->running & node_bit(i)) && !(s->links[i] & s->asker & ~s->voteless);
    if (node->code == STATUS_NO_AUTH || node->code == STATUS_WRONG_PASSWORD) {
        struct problem *p = problem_add(out, PROBLEM_LOGIN_REFUSED, s, node_bit(i));
        buf_printf(&p->title, "%s does not accept this user and password", problem_nodes(p).s);
        buf_printf(&p->todo, "Check its users: see docs/operate/access.md.");
    } else if (node->code == STATUS_TLS_REFUSED) {
        struct problem *p = problem_add(out, PROBLEM_TLS_REFUSED, s, node_bit(i));
        buf_printf(&p->title, "%s and this client do not agree on TLS", problem_nodes(p).s);
        buf_printf(&p->todo, "`wbclient --cluster %s status` shows the cause.", node->address);
    } else if (!asker_lacks_link && !(s->joining & node_bit(i)) && node->code != STATUS_OVERLOADED) {
        /* The excluded cases have rules of their own: rule_links, rule_node_changes and rule_full_port. */
        rule_no_answer(s, i, out);
    }
}

static const char peer_advice[] = "Check the network between the peer ports, and that the nodes agree on "
                                  "secret and TLS: see docs/operate/peers.md.";

/* The caller writes the title. */
static struct problem *report_cut(const struct survey *s, node_set nodes, struct problems *out)
{
    struct problem *p = problem_add(out, PROBLEM_LINK_CUT, s, nodes);
    buf_printf(&p->text, "Neither gets the writes of the groups that the other leads.");
    quote_failure(p, s, nodes, nodes);
    buf_printf(&p->todo, "%s", peer_advice);
    return p;
}

static void rule_links(const struct survey *s, unsigned i, struct problems *out)
{
    if (s->cut_off & node_bit(i)) {
        struct problem *p = problem_add(out, PROBLEM_CUT_OFF, s, node_bit(i));
        buf_printf(&p->title, "%s runs, but is connected to no other node", problem_nodes(p).s);
        buf_printf(&p->text, "It gets no writes, and cannot vote or lead.");
        quote_failure(p, s, node_bit(i), s->running);
        if (p->quote.len == 0) {
            quote_failure(p, s, s->answering, node_bit(i));
        }
        buf_printf(&p->todo, "%s", peer_advice);
        return;
    }
    node_set missed = 0; /* each pair is reported once, with its first node */
    for (unsigned j = i + 1; (s->running & node_bit(i)) && j < s->in->n_nodes; j++) {
        missed |= s->running & ~s->cut_off & ~s->links[i] & node_bit(j);
    }
    if (s->placement != NULL && node_set_size(missed) > 1) {
        struct problem *p = report_cut(s, node_bit(i) | missed, out);
        buf_printf(&p->title, "node %" PRIu64 " and %s do not hear each other", s->in->nodes[i].id,
            phrase_nodes(s, missed).s);
        return;
    }
    for (unsigned j = i + 1; j < s->in->n_nodes; j++) {
        if (missed & node_bit(j)) {
            struct problem *p = report_cut(s, node_bit(i) | node_bit(j), out);
            buf_printf(&p->title, "%s do not hear each other", problem_nodes(p).s);
        }
    }
}

/* Report a node that does not hear a leader, or is far behind. Skip a node that has no link to the leader,
 * has no vote, or is joining: other rules report those causes. */
static void rule_stragglers(const struct survey *s, unsigned i, struct problems *out)
{
    if ((s->voteless | s->joining) & node_bit(i)) {
        return;
    }
    struct problem *p = NULL;
    for (uint32_t group = 0; group < s->group_count; group++) {
        if ((s->groups[group].unled & node_bit(i)) && (s->links[i] & s->groups[group].leader)) {
            if (p == NULL) {
                p = problem_add(out, PROBLEM_LEADER_UNHEARD, s, node_bit(i));
            }
            p->groups[group] = true;
        }
    }
    if (p != NULL) {
        buf_printf(
            &p->title, "%s does not hear the leader of %s", problem_nodes(p).s, problem_groups(p, s).s);
        buf_printf(&p->text, "It gets no writes there.");
        buf_printf(
            &p->todo, "Read its log, and check its disk, its load and the network between the peer ports.");
    }
    p = NULL;
    for (uint32_t group = 0; group < s->group_count; group++) {
        if ((s->groups[group].behind & node_bit(i)) && (s->links[i] & s->groups[group].leader)) {
            if (p == NULL) {
                p = problem_add(out, PROBLEM_REPLICA_BEHIND, s, node_bit(i));
            }
            p->groups[group] = true;
        }
    }
    if (p != NULL) {
        buf_printf(&p->title, "%s is far behind in %s", problem_nodes(p).s, problem_groups(p, s).s);
        buf_printf(&p->text, "That is normal for a while after its start.");
        buf_printf(&p->todo,
            "Wait with `wbclient ready %" PRIu64 "`. If it does not catch up, check its disk and load.",
            p->nodes[0]);
    }
}

/* ---- What one node says of itself ---- */

static void rule_own_words(const struct survey *s, unsigned i, struct problems *out)
{
    const Wbrpc__StatusReply *status = s->in->nodes[i].status;
    if (s->voteless & ~s->joining & node_bit(i)) {
        struct problem *p = problem_add(out, PROBLEM_NO_VOTE, s, node_bit(i));
        buf_printf(&p->title, "%s is %s", problem_nodes(p).s, status->standing);
        problem_quote(p, PROBLEM_FOR_ALL, status->majority_emptied ? NULL : status->standing_detail);
        if (!s->founding) {
            buf_printf(&p->todo, "Keep all nodes running until this ends.");
        }
    }
    if (status->doubt != NULL) {
        struct problem *p = problem_add(out, PROBLEM_WRITES_IN_DOUBT, s, node_bit(i));
        buf_printf(&p->title, "%s has found that acknowledged writes may be lost", problem_nodes(p).s);
        problem_quote(p, PROBLEM_FOR_ALL, status->doubt);
        buf_printf(&p->todo, "Follow docs/operate/data-folder.md. A restart of the node ends this report.");
    }
    if (status->reload_error != NULL) {
        struct problem *p = problem_add(out, PROBLEM_RELOAD_FAILED, s, node_bit(i));
        buf_printf(&p->title, "%s has refused its changed configuration", problem_nodes(p).s);
        buf_printf(
            &p->text, "The earlier users, secrets and certificates stay in force. A restart may fail.");
        problem_quote(p, PROBLEM_FOR_ADMINS, status->reload_error);
        buf_printf(&p->todo, "Correct what `reload-failed` in its log names, and reload again.");
    }
}

static void rule_upgrade(const struct survey *s, const Wbrpc__UpgradeStatus *upgrade, struct problems *out)
{
    bool current = word_is(upgrade->state, "current");
    if (current && !upgrade->held) {
        return;
    }
    struct problem *p = problem_add(out, PROBLEM_UPGRADE, s, 0);
    buf_printf(&p->title, "the upgrade is %s", current ? "held" : upgrade->state);
    buf_printf(&p->text, "The cluster works at its present feature level.");
    problem_quote(p, PROBLEM_FOR_ALL, current ? NULL : upgrade->detail);
    buf_printf(
        &p->todo, current ? "`wbclient upgrade go` lets the level rise." : "See `wbclient upgrade status`.");
    if (!current && upgrade->schema_error != NULL) {
        p = problem_add(out, PROBLEM_MIGRATION_FAILED, s, 0);
        buf_printf(&p->title, "the SQL schema could not be migrated");
        problem_quote(p, PROBLEM_FOR_READERS_OF_ALL_ROWS, upgrade->schema_error);
        buf_printf(&p->todo,
            "Repair the cause: see docs/operate/upgrade.md. The migration is retried automatically.");
    }
}

static void rule_majority_emptied(const struct survey *s, struct problems *out)
{
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        if (status != NULL && status->majority_emptied) {
            struct problem *p = problem_add(out, PROBLEM_MAJORITY_EMPTIED, s, s->voteless);
            for (uint32_t group = 0; group < s->group_count; group++) {
                const struct survey_group *g = &s->groups[group];
                p->groups[group] = !g->led && (g->voters & s->voteless) != 0;
            }
            buf_printf(&p->title, "a majority of the data folders is lost");
            if (p->n_nodes > 0) {
                buf_printf(&p->text, "Emptied: %s. ", problem_nodes(p).s);
            }
            buf_printf(&p->text, "No leader is elected, because it could lack acknowledged writes.");
            buf_printf(&p->todo, "If a folder still exists, start its node with it. Otherwise run "
                                 "`wbclient recover --dry-run`: see docs/operate/recovery.md.");
            return;
        }
    }
}

/* ---- Problems that several nodes can share ---- */

static bool has_disk_low(const struct survey *s, const struct problems_node *node)
{
    return node->disk_low || node->status->disk_low;
}

static bool has_old_certificate(const struct survey *s, const struct problems_node *node)
{
    return node->status->certificate_expires_soon;
}

static bool is_unprotected(const struct survey *s, const struct problems_node *node)
{
    return node->status->unprotected;
}

bool problem_maps_need_watch(const struct maps *maps)
{
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        if (maps->all[i].kind->read_back && !map_has_max_age(&maps->all[i])) {
            return true;
        }
    }
    return false;
}

/* A node that knows no mappings, because it has no group or was emptied, has nothing to watch. */
static bool has_lost_watch(const struct survey *s, const struct problems_node *node)
{
    const Wbrpc__StatusReply *status = node->status;
    return problem_maps_need_watch(s->in->maps) && status->n_groups > 0 && status->has_maps_generation &&
           status->watch && !status->tables_watched && !group_rules_see_outage(s);
}

/* A lag just above the promise comes and goes with the load; the metrics count it. */
static bool has_late_watch(const struct survey *s, const struct problems_node *node)
{
    enum { LATE_MS = 1000 };
    return node->status->watch_lag_ms > LATE_MS && !has_lost_watch(s, node) && !group_rules_see_outage(s);
}

static bool has_used_old_copies(const struct survey *s, const struct problems_node *node)
{
    enum { RECENT_MS = 10000 };
    return node->status->has_old_copy_used_ago_ms && node->status->old_copy_used_ago_ms < RECENT_MS;
}

/* Is `watch` off although tables are mapped? An older release does not report the setting, only that it does
 * not watch. During an outage of PostgreSQL that proves nothing, so such a node is then skipped. */
static bool has_no_watch(const struct survey *s, const struct problems_node *node)
{
    const Wbrpc__StatusReply *status = node->status;
    return problem_maps_need_watch(s->in->maps) && !status->watch && !status->tables_watched &&
           (status->has_watch || !group_rules_see_outage(s));
}

static const struct {
    enum problem_kind kind;
    bool (*applies)(const struct survey *s, const struct problems_node *node);
    const char *before, *after; /* the title, around the nodes */
    const char *text, *todo;
} common_rules[] = {
    {PROBLEM_DISK_LOW, has_disk_low, "the disk is nearly full on ", "",
        "When no node has room, writes are refused.", "Free space, but delete nothing in data_dir."},
    {PROBLEM_CERTIFICATE_EXPIRES, has_old_certificate, "a certificate of ", " expires soon, or has expired",
        "", "Renew it, or that of its CA, and reload: see docs/operate/tls.md."},
    {PROBLEM_UNPROTECTED, is_unprotected, "", " can be used from the network without a password", "",
        "Add users, none of them with nopass: see docs/operate/access.md."},
    {PROBLEM_WATCH_LOST, has_lost_watch, "mapped tables are not watched by ", " despite watch = true",
        "What others change there is not seen while its key is in memory.",
        "`check_maps()` in SQL names a missing trigger, and `watcher-down` in the log any other cause."},
    {PROBLEM_WATCH_LATE, has_late_watch, "changes by others reach ", " more than a second late",
        "Reads may return what SQL has changed since.",
        "Look for an overloaded PostgreSQL, a lock on the cache's tables, or `watcher-down` in the log."},
    {PROBLEM_OLD_COPIES, has_used_old_copies, "copies beyond their max_age were just used by ", "",
        "Their rows could not be loaded in time, so commands may have missed older changes by SQL.",
        "Look for an absent or overloaded PostgreSQL, or a lock on a mapped table."},
    {PROBLEM_UNWATCHED, has_no_watch, "mapped tables are not watched by ", "",
        "What others change there is not seen while its key is in memory.",
        "Set `watch = true` on all nodes: see docs/guides/tables.md."},
};

static void apply_common_rules(const struct survey *s, struct problems *out)
{
    for (size_t r = 0; r < sizeof common_rules / sizeof *common_rules; r++) {
        node_set nodes = 0;
        for (unsigned i = 0; i < s->in->n_nodes; i++) {
            if (s->in->nodes[i].status != NULL && common_rules[r].applies(s, &s->in->nodes[i])) {
                nodes |= node_bit(i);
            }
        }
        if (nodes != 0) {
            struct problem *p = problem_add(out, common_rules[r].kind, s, nodes);
            buf_printf(
                &p->title, "%s%s%s", common_rules[r].before, problem_nodes(p).s, common_rules[r].after);
            buf_printf(&p->text, "%s", common_rules[r].text);
            buf_printf(&p->todo, "%s", common_rules[r].todo);
        }
    }
}

/* The triggers are the database's, so one node's word is enough. */
static void rule_old_triggers(const struct survey *s, struct problems *out)
{
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        if (status == NULL || !status->old_triggers || status->schema == NULL) {
            continue;
        }
        struct problem *p = problem_add(out, PROBLEM_OLD_TRIGGERS, s, 0);
        buf_printf(&p->title, "mapped tables have the triggers of an earlier release");
        buf_printf(&p->text, "No change is missed, but they make the application's commits wait in line.");
        buf_printf(&p->todo, "As the role that has mapped them, run `SELECT %s.upgrade_triggers();`.",
            status->schema);
        return;
    }
}

static void rule_ids_in_doubt(const struct survey *s, struct problems *out)
{
    const Wbrpc__StatusReply *most = NULL;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        if (status != NULL && status->schema != NULL && (most == NULL || status->in_doubt > most->in_doubt)) {
            most = status;
        }
    }
    if (most == NULL || most->in_doubt == 0) {
        return;
    }
    struct problem *p = problem_add(out, PROBLEM_IDS_IN_DOUBT, s, 0);
    buf_printf(&p->title, "an operator must decide on %s from the time of a failover",
        phrase_count(most->in_doubt, "write").s);
    buf_printf(&p->text, "A sequence went back, and may have given the same ids to other rows.");
    buf_printf(&p->todo,
        "Pass the rows of `SELECT * FROM %s.dropped WHERE reason = 'in doubt'` to %s.apply_dropped, or "
        "delete them: see docs/operate/dropped.md#after-a-failover.",
        most->schema, most->schema);
}

static void rule_sequence_behind(const struct survey *s, struct problems *out)
{
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        if (status != NULL && status->sequence_warning != NULL) {
            struct problem *p = problem_add(out, PROBLEM_SEQUENCE_BEHIND, s, 0);
            buf_printf(&p->title, "since a failover, a row lies ahead of its table's sequence");
            buf_printf(&p->text, "%s", status->sequence_warning);
            buf_printf(&p->todo, "Run this statement as the table's owner.");
            return;
        }
    }
}

static void rule_changes_pile_up(const struct survey *s, struct problems *out)
{
    enum { HARMLESS_ROWS = 100000 };
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        if (status == NULL || status->schema == NULL || status->changes_held_by == 0 ||
            status->change_rows <= HARMLESS_ROWS) {
            continue;
        }
        struct problem *p = problem_add(out, PROBLEM_CHANGES_PILE_UP, s, 0);
        buf_printf(&p->title, "an open transaction keeps about %s in %s.change",
            phrase_count(status->change_rows, "row").s, status->schema);
        buf_printf(&p->text, "No change is missed, but the table grows until that transaction ends.");
        buf_printf(&p->todo,
            "Let it finish, or end it. It may be in any database of the server: see "
            "`SELECT * FROM pg_stat_activity WHERE backend_xid = '%" PRIu64 "'`, or `pg_prepared_xacts`.",
            status->changes_held_by);
        return;
    }
}

static uint64_t count_refusals(const struct survey *s, const char *cause, node_set *nodes)
{
    uint64_t count = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        for (size_t k = 0; status != NULL && k < status->n_recent_refusals; k++) {
            if (word_is(status->recent_refusals[k]->cause, cause)) {
                count += status->recent_refusals[k]->count;
                *nodes |= node_bit(i);
            }
        }
    }
    return count;
}

/* Report refused requests. Left out are a client's own mistakes, and also NOT_LEADER and UNAVAILABLE, which
 * occur at every change of leaders. */
static void rule_refusals(const struct survey *s, struct problems *out)
{
    static const struct {
        enum status cause;
        const char *todo;
    } rows[] = {
        {STATUS_DATABASE_DOWN, "See that PostgreSQL answers, and that the mapped tables can be read."},
        {STATUS_OVERLOADED, "Let PostgreSQL catch up, or write less."},
        {STATUS_HALTED, "Repair what halts the flush."},
        {STATUS_NO_SPACE, "Free space on the nodes' disks."},
        {STATUS_TIMEOUT, "Find out what they wait for: see docs/operate/monitoring.md."},
        {STATUS_CORRUPT, "The node's log names the rows that cannot be read."},
    };
    for (size_t r = 0; r < sizeof rows / sizeof *rows; r++) {
        node_set nodes = 0;
        uint64_t count = count_refusals(s, status_name(rows[r].cause), &nodes);
        if (count > 0) {
            struct problem *p = problem_add(out, PROBLEM_REQUESTS_REFUSED, s, nodes);
            p->refusal = rows[r].cause;
            buf_printf(&p->title, "%s answered at least %s with %s in the last 20 s", problem_nodes(p).s,
                phrase_count(count, "request").s, status_name(rows[r].cause));
            buf_printf(&p->todo, "%s", rows[r].todo);
        }
    }
}

enum port_limit { PORT_HAS_ROOM, PORT_AT_CONNECTIONS, PORT_AT_FILES, PORT_AT_MEMORY, PORT_AT_ANY };

static enum port_limit port_limit_of(const struct problems_node *node, const char *name)
{
    if (node->status == NULL) { /* a full client port refuses the question, too */
        return node->code == STATUS_OVERLOADED && word_is(name, "client") ? PORT_AT_ANY : PORT_HAS_ROOM;
    }
    for (size_t i = 0; i < node->status->n_ports; i++) {
        const Wbrpc__PortStatus *port = node->status->ports[i];
        if (word_is(port->name, name) && port->full) {
            if (!port->has_few_files) { /* an older node */
                return PORT_AT_ANY;
            }
            if (port->full_of_tls) {
                return PORT_AT_MEMORY;
            }
            return port->few_files ? PORT_AT_FILES : PORT_AT_CONNECTIONS;
        }
    }
    return PORT_HAS_ROOM;
}

static void rule_full_port(const struct survey *s, const char *name, struct problems *out)
{
    static const char *const remedies[] = {
        [PORT_AT_CONNECTIONS] = "raise limits.connections",
        [PORT_AT_FILES] = "raise the hard limit of open files (LimitNOFILE= of systemd, --ulimit nofile of "
                          "Docker) and restart: it allows no more connections",
        [PORT_AT_MEMORY] = "raise the memory limit of the container and restart: it allows no more "
                           "connections with TLS",
        [PORT_AT_ANY] = "raise limits.connections; if the node's log names open files (few-files) or memory "
                        "(clients-at-capacity) as the cause, raise that limit instead",
    };
    node_set nodes = 0;
    enum port_limit limit = PORT_HAS_ROOM;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        enum port_limit own = port_limit_of(&s->in->nodes[i], name);
        if (own != PORT_HAS_ROOM) {
            limit = nodes == 0 || limit == own ? own : PORT_AT_ANY;
            nodes |= node_bit(i);
        }
    }
    if (nodes == 0) {
        return;
    }
    struct problem *p = problem_add(out, PROBLEM_PORT_FULL, s, nodes);
    buf_printf(&p->title, "the %s port of %s is full, or was in the last 20 s", name, problem_nodes(p).s);
    buf_printf(&p->text, "A full port refuses new connections.");
    buf_printf(&p->todo, "Close unused connections%s, or %s.",
        word_is(name, "client") ? "" : " (`CLIENT LIST` and `CLIENT KILL` cover both Redis ports)",
        remedies[limit]);
}

/* ---- Clients that scaling has broken ---- */

struct refused_clients {
    uint64_t refusals;
    char *const *names;
    size_t n;
};

static struct refused_clients clients_of(const Wbrpc__StatusReply *status, bool cross_slot)
{
    if (cross_slot) {
        return (struct refused_clients){
            status->cross_slot_refusals, status->cross_slot_clients, status->n_cross_slot_clients};
    }
    return (struct refused_clients){status->old_client_refusals, status->old_clients, status->n_old_clients};
}

static void quote_client(struct problem *p, const char *name)
{
    enum { QUOTE_BYTES_MAX = 300 };
    if (p->quote.len == 0) {
        problem_quote(p, PROBLEM_FOR_ADMINS, name);
    } else if (p->quote.len < QUOTE_BYTES_MAX && strstr((const char *)p->quote.data, name) == NULL) {
        buf_printf(&p->quote, ", %s", name);
    }
}

static void rule_refused_clients(const struct survey *s, bool cross_slot, struct problems *out)
{
    struct problem *p = NULL;
    uint64_t refusals = 0;
    for (const struct problems_node *node = s->in->nodes; node < s->in->nodes + s->in->n_nodes; node++) {
        struct refused_clients clients = {0};
        if (node->status != NULL) {
            clients = clients_of(node->status, cross_slot);
        }
        if (clients.refusals == 0 || clients.n == 0) {
            continue;
        }
        if (p == NULL) {
            p = problem_add(out, PROBLEM_CLIENTS_REFUSED, s, 0);
        }
        p->nodes[p->n_nodes++] = node->id;
        refusals += clients.refusals;
        for (size_t i = 0; i < clients.n; i++) {
            quote_client(p, clients.names[i]);
        }
    }
    if (p == NULL) {
        return;
    }
    buf_printf(&p->title, "%s refused %s %s", problem_nodes(p).s, phrase_count(refusals, "request").s,
        cross_slot ? "with keys of several slots (CROSSSLOT)" : "of an old libwbcache");
    buf_printf(&p->text, "Such requests worked before `wbclient scale`. The last came within ten minutes.");
    buf_printf(&p->todo, "%s: see docs/operate/scaling.md.",
        cross_slot ? "Give the keys of each transaction or script a common {tag}"
                   : "Replace the library of these clients");
}

/* ---- The list of nodes ---- */

enum node_change { CHANGE_NONE, CHANGE_DRAINED, CHANGE_LEAVING, CHANGE_JOINING, CHANGE_ADDED, CHANGES };

static enum node_change change_of(const struct survey *s, unsigned i)
{
    const struct cluster_node *m = cluster_nodes_find(s->in->members, s->in->nodes[i].id);
    if (m == NULL || m->state == NODE_UP) {
        return CHANGE_NONE;
    }
    if (m->state == NODE_JOINING) {
        return (s->running & node_bit(i)) ? CHANGE_JOINING : CHANGE_ADDED;
    }
    return m->state == NODE_DRAINED ? CHANGE_DRAINED : CHANGE_LEAVING;
}

static void report_node_change(
    const struct survey *s, enum node_change change, node_set nodes, struct problems *out)
{
    static const struct {
        const char *one, *several, *text, *todo;
    } rows[CHANGES] = {
        [CHANGE_DRAINED] = {"is drained", "are drained", "",
            "`wbclient node undrain` or `wbclient node remove` ends that."},
        [CHANGE_LEAVING] = {"is leaving", "are leaving", "A node is removed when it votes in no group.", ""},
        [CHANGE_JOINING] = {"is joining, and catches up", "are joining", "", ""},
        [CHANGE_ADDED] = {"was added, and does not answer", "were added, and do not answer", "",
            "Start it with `wbnode --join`."},
    };
    struct problem *p = problem_add(out, PROBLEM_NODE_CHANGE, s, nodes);
    buf_printf(
        &p->title, "%s %s", problem_nodes(p).s, p->n_nodes == 1 ? rows[change].one : rows[change].several);
    buf_printf(&p->text, "%s", rows[change].text);
    buf_printf(&p->todo, "%s",
        p->n_nodes > 1 && change == CHANGE_ADDED ? "Start each with `wbnode --join`." : rows[change].todo);
}

static void rule_node_changes(const struct survey *s, struct problems *out)
{
    node_set nodes[CHANGES] = {0};
    for (unsigned i = 0; s->in->members != NULL && i < s->in->n_nodes; i++) {
        enum node_change change = change_of(s, i);
        if (s->placement != NULL) {
            nodes[change] |= node_bit(i);
        } else if (change != CHANGE_NONE) {
            report_node_change(s, change, node_bit(i), out);
        }
    }
    for (enum node_change change = CHANGE_DRAINED; change < CHANGES; change++) {
        if (nodes[change] != 0) {
            report_node_change(s, change, nodes[change], out);
        }
    }
}

/* ---- Many equal problems ---- */

/* If the nodes of @p are all in one of several zones, say so: the zone is then the likely cause. */
static void name_common_zone(const struct survey *s, struct problem *p)
{
    const struct cluster_nodes *list = s->in->members;
    const struct cluster_node *first = cluster_nodes_find(list, p->nodes[0]);
    unsigned in_zone = 0, affected = 0;
    for (const struct cluster_node *m = list->nodes; first != NULL && m < list->nodes + list->n_nodes; m++) {
        if (cluster_node_same_zone(m, first)) {
            in_zone++;
            if (problem_names_node(p, m->id)) {
                affected++;
            }
        }
    }
    if (first != NULL && affected == p->n_nodes && in_zone < list->n_nodes) {
        struct bytes zone = cluster_node_zone(first);
        buf_printf(&p->title, ", all in zone %.*s", (int)zone.len, (const char *)zone.data);
    }
}

static void sum_up_equal_problems(const struct survey *s, struct problems *out)
{
    static const struct {
        enum problem_kind kind;
        const char *title; /* follows the nodes */
        const char *todo;
    } rows[] = {
        {PROBLEM_WRITES_IN_DOUBT, "have found that acknowledged writes may be lost",
            "Follow docs/operate/data-folder.md."},
        {PROBLEM_NO_ANSWER, "do not answer",
            "Start them, or check their logs and network. Stop no other node. " REPLACE_ADVICE},
        {PROBLEM_CUT_OFF, "run, but are connected to no other node", peer_advice},
        {PROBLEM_LINK_CUT, "do not all hear each other", peer_advice},
        {PROBLEM_NO_VOTE, "may not vote yet", "Keep all nodes running until this ends."},
        {PROBLEM_LEADER_UNHEARD, "do not hear a leader", "Read their logs, and check their disks and load."},
        {PROBLEM_REPLICA_BEHIND, "are far behind",
            "Wait with `wbclient ready`, or check their disks and load."},
        {PROBLEM_RELOAD_FAILED, "have refused their changed configurations",
            "Correct what `reload-failed` in their logs names, and reload again."},
        {PROBLEM_LOGIN_REFUSED, "do not accept this user and password",
            "Check their users: see docs/operate/access.md."},
        {PROBLEM_TLS_REFUSED, "and this client do not agree on TLS",
            "Ask one of them alone to see the cause."},
    };
    for (size_t r = 0; r < sizeof rows / sizeof *rows; r++) {
        struct problem *p = problems_sum_up(out, rows[r].kind, s);
        if (p == NULL) {
            continue;
        }
        buf_printf(&p->title, "%s %s", problem_nodes(p).s, rows[r].title);
        if (memchr(p->groups, true, sizeof p->groups) != NULL) {
            buf_printf(&p->text, "This concerns %s.", problem_groups(p, s).s);
        }
        name_common_zone(s, p);
        buf_printf(&p->todo, "%s", rows[r].todo);
    }
}

void node_rules_apply(const struct survey *s, struct problems *out)
{
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        rule_links(s, i, out);
        if (status == NULL) {
            rule_without_status(s, i, out);
            continue;
        }
        rule_stragglers(s, i, out);
        rule_own_words(s, i, out);
        if (status->upgrade != NULL && (s->groups[0].leader & node_bit(i))) {
            rule_upgrade(s, status->upgrade, out);
        }
    }
    rule_majority_emptied(s, out);
    apply_common_rules(s, out);
    rule_old_triggers(s, out);
    rule_ids_in_doubt(s, out);
    rule_sequence_behind(s, out);
    rule_changes_pile_up(s, out);
    rule_full_port(s, "client", out);
    rule_full_port(s, "redis", out);
    rule_full_port(s, "redis_plain", out);
    rule_refusals(s, out);
    rule_refused_clients(s, true, out);
    rule_refused_clients(s, false, out);
    rule_node_changes(s, out);
    if (s->placement != NULL) {
        sum_up_equal_problems(s, out);
    }
}
