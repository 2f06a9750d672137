/* The problems of groups: leaders, quorums, flush and rows. One problem covers all groups that have it. */
#include <inttypes.h>
#include <string.h>

#include "proto/loss.h"
#include "proto/problems/odd_node.h"
#include "proto/problems/rules.h"

enum {
    LATE_MS = 10 * 1000, /* how long a write may wait beyond the flush age before that is a problem */
    ASIDE_MS = 5 * 1000, /* the same limit for rows that are set aside; shorter locks are routine */
    BUDGET_SHORT_PERCENT = 80,
    FORECAST_MAX_MS = 24 * 3600 * 1000,
};

/* A summary of all groups that one rule applies to. */
struct finding {
    struct problem *problem;
    struct phrase names;
    const struct survey_group *first;
    const Wbrpc__GroupStatus *failing; /* the group whose flush error has lasted longest */
    uint64_t oldest_dirty_ms, lost, quarantined, set_aside;
    uint64_t budget_lasts_ms; /* the shortest of all groups; 0: not known */
    uint32_t lost_causes;
    unsigned budget_percent; /* of the group with the fullest dirty budget */
    unsigned n, n_filtered;  /* the groups, and those whose leader has a key filter */
    bool ready;              /* at least one of the groups has a ready leader */
    bool discards_would_help;
};

/* Rows that only wait to be discarded need no operator. */
static uint64_t rows_to_repair(const Wbrpc__GroupStatus *status)
{
    uint64_t waiting = status->quarantined_to_discard;
    return status->quarantined > waiting ? status->quarantined - waiting : 0;
}

static unsigned percent_of(uint64_t part, uint64_t whole)
{
    if (whole == 0) {
        return 0;
    }
    return part >= whole ? 100 : (unsigned)(100.0 * (double)part / (double)whole);
}

/* The leader of @g, or another node if the leader's release is too old to report the budget; or NULL. */
static const Wbrpc__StatusReply *node_with_budget(const struct survey *s, const struct survey_group *g)
{
    const Wbrpc__StatusReply *node = NULL;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        if (status != NULL && status->has_dirty_bytes_max && (node == NULL || g->leader == node_bit(i))) {
            node = status;
        }
    }
    return node;
}

/* Return the percentage of its dirty budget that the group uses; 0 if no node reports a budget. */
static unsigned budget_percent(const struct survey *s, const struct survey_group *g)
{
    const Wbrpc__StatusReply *node = node_with_budget(s, g);
    if (node == NULL) {
        return 0;
    }
    unsigned bytes = percent_of(g->status->dirty_bytes, node->dirty_bytes_max);
    unsigned keys = percent_of(g->status->dirty_entries + g->status->quarantined, node->dirty_entries_max);
    return bytes > keys ? bytes : keys;
}

static void finding_add(struct finding *f, const struct survey *s, const struct survey_group *g)
{
    const Wbrpc__GroupStatus *status = g->status;
    unsigned percent = budget_percent(s, g);
    uint64_t lasts_ms = status->budget_lasts_ms;
    if (lasts_ms != 0 && (f->budget_lasts_ms == 0 || lasts_ms < f->budget_lasts_ms)) {
        f->budget_lasts_ms = lasts_ms;
    }
    if (f->first == NULL) {
        f->first = g;
    }
    if (f->failing == NULL || status->flush_error_ms > f->failing->flush_error_ms) {
        f->failing = status;
    }
    if (status->oldest_dirty_ms > f->oldest_dirty_ms) {
        f->oldest_dirty_ms = status->oldest_dirty_ms;
    }
    if (percent > f->budget_percent) {
        f->budget_percent = percent;
    }
    f->n++;
    if (status->key_filter != 0) {
        f->n_filtered++;
    }
    f->lost += status->lost;
    f->lost_causes |= status->lost_causes;
    f->quarantined += rows_to_repair(status);
    f->discards_would_help = f->discards_would_help || status->discards_would_help;
    f->set_aside += status->set_aside;
    f->ready = f->ready || status->ready;
}

/* Add one problem of @kind for all groups for which @applies is true. Returns false if there is no such
 * group. */
static bool find_groups(const struct survey *s, enum problem_kind kind,
    bool (*applies)(const struct survey *s, const struct survey_group *g), struct problems *out,
    struct finding *f)
{
    *f = (struct finding){0};
    for (uint32_t group = 0; group < s->group_count; group++) {
        if (applies(s, &s->groups[group])) {
            if (f->problem == NULL) {
                f->problem = problem_add(out, kind, s, 0);
            }
            f->problem->groups[group] = true;
            finding_add(f, s, &s->groups[group]);
        }
    }
    if (f->problem == NULL) {
        return false;
    }
    f->names = problem_groups(f->problem, s);
    return true;
}

/* ---- Leaders and quorums ---- */

/* Under a placement the voters of one group may be missing for all nodes alike, so all nodes are counted. */
static bool asker_lacks_majority(const struct survey *s, const struct survey_group *g)
{
    if (s->asker == 0 || g->led) {
        return false;
    }
    node_set heard = s->heard | s->asker;
    return s->placement != NULL ? node_set_size(heard) <= s->in->n_nodes / 2
                                : node_set_size(heard & g->voters) <= g->n_voters / 2;
}

/* Is it neither a routine election nor the asker's own isolation that explains why no leader is known? */
static bool needs_leader(const struct survey *s, const struct survey_group *g)
{
    return !g->led && !g->electing && !asker_lacks_majority(s, g);
}

static bool is_unheard(const struct survey *s, const struct survey_group *g)
{
    return needs_leader(s, g) && (g->holders & s->answering) == 0;
}

static bool lacks_majority(const struct survey *s, const struct survey_group *g)
{
    node_set running = g->voters & s->running;
    return needs_leader(s, g) && !is_unheard(s, g) && node_set_size(running) < g->n_voters &&
           node_set_size(running & ~s->emptied) <= g->n_voters / 2;
}

/* Scripts and alerts rely on no-leader for every group of a cluster that was never scaled. */
static bool is_leaderless(const struct survey *s, const struct survey_group *g)
{
    return needs_leader(s, g) && !is_unheard(s, g) && (g->set == NULL || !lacks_majority(s, g));
}

static bool leader_starts(const struct survey *s, const struct survey_group *g)
{
    return g->electing || (g->leader != 0 && !g->status->ready);
}

static bool has_two_voters(const struct survey *s, const struct survey_group *g)
{
    return g->n_voters == 2;
}

/* Would the failure of one more node leave the group without a quorum? */
static bool lacks_spare(const struct survey *s, const struct survey_group *g)
{
    node_set sound = s->running & ~(s->voteless | g->unled | g->behind | (g->silent & ~s->answering));
    for (unsigned i = 0; g->led && g->n_voters > 2 && i < s->in->n_nodes; i++) {
        if ((g->voters & node_bit(i)) && !survey_has_quorum(s, g, sound & ~node_bit(i))) {
            return true;
        }
    }
    return false;
}

/* Name the voters that the groups of @p lack. */
static void explain_missing_voters(const struct survey *s, struct problem *p)
{
    node_set voters = 0;
    for (uint32_t group = 0; group < s->group_count; group++) {
        if (p->groups[group]) {
            voters |= s->groups[group].voters;
        }
    }
    node_set missing = voters & ~s->answering;
    problem_set_nodes(p, s, missing | (voters & s->emptied));
    if (missing != 0 && (missing & ~s->running) == 0) {
        buf_printf(
            &p->text, "Other nodes still hear %s, so the keys may be served.", phrase_nodes(s, missing).s);
        return;
    }
    buf_printf(&p->text, "Those keys cannot be read or written.");
    if (missing != 0) {
        buf_printf(&p->todo, "Start %s. ", phrase_nodes(s, missing & ~s->running).s);
    }
    buf_printf(&p->todo,
        "If the nodes are lost for good, run `wbclient recover --dry-run`: see docs/operate/recovery.md.");
}

static void explain_missing_leader(const struct survey *s, struct problem *p)
{
    if (s->founding) {
        buf_printf(&p->text, "The data folders are empty, so the nodes wait for every node that their "
                             "configuration names. Changes by `wbclient node` are lost with the folders.");
        buf_printf(&p->todo,
            "Start all these nodes. If one was removed or replaced, list the present nodes in each node's "
            "configuration, and restart all: see docs/operate/recovery.md#begin-again.");
        return;
    }
    buf_printf(&p->text, "Those keys cannot be read or written. An election takes about a second.");
    buf_printf(&p->todo,
        "If this lasts, see that a majority of the nodes runs and is connected. If nodes or folders are "
        "lost for good, run `wbclient recover --dry-run`.");
}

static void rule_leaders(const struct survey *s, struct problems *out)
{
    struct finding f;
    if (s->answering == 0) {
        struct problem *p = problem_add(out, PROBLEM_NO_MAJORITY, s, ~s->answering);
        buf_printf(&p->title, "no node answers");
        buf_printf(&p->todo, "Check the nodes, and the network to them.");
    }
    if (find_groups(s, PROBLEM_NO_MAJORITY, asker_lacks_majority, out, &f)) {
        problem_set_nodes(f.problem, s, s->asker | ~s->running);
        buf_printf(&f.problem->title, "node %" PRIu64 " hears no majority of the nodes", s->in->asker_id);
        buf_printf(&f.problem->text,
            "If the others are down, no key can be read or written. If only this node "
            "is cut off, they still serve.");
        buf_printf(&f.problem->todo, "`wbclient status` asks all nodes.");
    }
    if (find_groups(s, PROBLEM_NO_MAJORITY, is_unheard, out, &f)) {
        buf_printf(&f.problem->title, "no node of %s answers", f.names.s);
        explain_missing_voters(s, f.problem);
    }
    if (find_groups(s, PROBLEM_NO_MAJORITY, lacks_majority, out, &f)) {
        buf_printf(&f.problem->title, "a majority of the voters is missing in %s", f.names.s);
        explain_missing_voters(s, f.problem);
    }
    if (find_groups(s, PROBLEM_NO_LEADER, is_leaderless, out, &f)) {
        buf_printf(&f.problem->title, "a leader is missing in %s", f.names.s);
        explain_missing_leader(s, f.problem);
    }
    if (find_groups(s, PROBLEM_LEADER_STARTING, leader_starts, out, &f)) {
        buf_printf(&f.problem->title, "a leader is not ready yet in %s", f.names.s);
        buf_printf(&f.problem->text, "Requests for those keys wait.");
    }
    if (find_groups(s, PROBLEM_NO_SPARE, lacks_spare, out, &f)) {
        buf_printf(&f.problem->title, "one more failure can stop %s", f.names.s);
        buf_printf(&f.problem->todo, "Stop no node until all voters are connected and up to date.");
    }
    if (find_groups(s, PROBLEM_TWO_VOTERS, has_two_voters, out, &f)) {
        buf_printf(&f.problem->title, "the failure of either voter stops %s", f.names.s);
        buf_printf(&f.problem->todo, "Add a third node: see docs/operate/nodes.md.");
    }
}

const char *problem_change_obstacle(const char *word)
{
    if (word_is(word, "silent")) {
        return "does not answer";
    }
    if (word_is(word, "no-vote") || word_is(word, "behind")) {
        return "is catching up";
    }
    return word_is(word, "too-few-voters") ? "has no successor yet: a new node must join first" : NULL;
}

static bool changes_voters(const struct survey *s, const struct survey_group *g)
{
    if (g->leader == 0 || g->set != NULL || s->in->members == NULL || s->in->members->version == 0) {
        return false;
    }
    uint64_t ids[LIMIT_NODES];
    unsigned n = cluster_nodes_target_voters(s->in->members, ids);
    return g->status->changing || n != g->n_voters || survey_nodes(s, ids, n) != g->voters;
}

static void rule_voters_change(const struct survey *s, struct problems *out)
{
    struct finding f;
    if (!find_groups(s, PROBLEM_VOTERS_CHANGE, changes_voters, out, &f)) {
        return;
    }
    const char *obstacle = problem_change_obstacle(f.first->status->change_waits_for);
    buf_printf(&f.problem->title, "the change of voters is not complete in %s", f.names.s);
    if (obstacle != NULL && cluster_nodes_is_gone(s->in->members, f.first->status->change_node)) {
        buf_printf(&f.problem->text,
            "Node %" PRIu64 " is gone. Its vote is missing until a new node has joined.",
            f.first->status->change_node);
    } else if (obstacle != NULL) {
        buf_printf(&f.problem->text, "Node %" PRIu64 " %s.", f.first->status->change_node, obstacle);
    }
    buf_printf(&f.problem->todo, "Stop no node meanwhile.");
}

/* ---- Replicas that differ ---- */

/* @nodes have made the comparison that @first reports. */
static void report_difference(const struct survey *s, uint32_t group, const Wbrpc__GroupStatus *first,
    node_set nodes, struct problems *out)
{
    struct odd_node_report reports[LIMIT_NODES];
    size_t n = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__GroupStatus *replica = survey_replica(s, i, group);
        if (replica != NULL) {
            reports[n++] =
                (struct odd_node_report){s->in->nodes[i].id, replica->checked_index, replica->differs_from};
        } else if (s->groups[group].holders & node_bit(i)) {
            reports[n++] = (struct odd_node_report){.node_id = s->in->nodes[i].id};
        }
    }
    uint64_t index = first->checked_index, leader_id = first->differs_from;
    uint64_t odd_id = odd_node_find(reports, n, index, leader_id);
    struct problem *p = problem_add(out, PROBLEM_REPLICAS_DIFFER, s, nodes);
    p->groups[group] = true;
    buf_printf(&p->title, "group %" PRIu32 " at index %" PRIu64 ", reported by %s against leader %" PRIu64,
        group, index, problem_nodes(p).s, leader_id);
    if (odd_id == 0) {
        buf_printf(&p->text, "Which node is the odd one cannot be told yet.");
        buf_printf(&p->todo, "Ask again when all nodes are up and have compared the same index:"
                             " see docs/operate/data-folder.md.");
        return;
    }
    buf_printf(&p->text, "Node %" PRIu64 " is the odd one: %s.", odd_id,
        odd_id == leader_id ? "all its followers differ from it" : "a majority has the leader's state");
    buf_printf(&p->todo, "Stop it, move its data folder aside, start it, then `wbclient verify`:"
                         " see docs/operate/data-folder.md.");
}

/* Add one problem for each state comparison in which replicas differed from their leader. */
static void rule_differences(const struct survey *s, uint32_t group, struct problems *out)
{
    node_set reported = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__GroupStatus *first = survey_replica(s, i, group);
        if (first == NULL || first->differs_from == 0 || (reported & node_bit(i))) {
            continue;
        }
        node_set nodes = 0;
        for (unsigned j = i; j < s->in->n_nodes; j++) {
            const Wbrpc__GroupStatus *other = survey_replica(s, j, group);
            if (other != NULL && other->checked_index == first->checked_index &&
                other->differs_from == first->differs_from) {
                nodes |= node_bit(j);
            }
        }
        report_difference(s, group, first, nodes, out);
        reported |= nodes;
    }
}

/* ---- The flush ---- */

/* The advice for a halt whose @error says that the database is not this cluster's, or NULL. Only the text
 * tells, also in older releases. */
static const char *foreign_database_advice(const char *error)
{
    if (strstr(error, "wbcache cluster") != NULL) {
        return "If the old data folders still exist, start the nodes with them. Else check `database` and "
               "`schema`, and begin again: `wbclient recover --begin-again --dry-run`.";
    }
    if (strstr(error, "belongs to another cluster now") != NULL) {
        return "This cluster can never flush into this database. Its unflushed writes are only in the data "
               "folders: keep these. Put the right database back, or stop the nodes, and list them with "
               "`wbnode --rescue` (docs/operate/recovery.md).";
    }
    return NULL;
}

const char *problem_flush_advice(const char *class, const char *error)
{
    const char *foreign = error != NULL && word_is(class, "halt") ? foreign_database_advice(error) : NULL;
    if (foreign != NULL) {
        return foreign;
    }
    static const char *const rows[][2] = {
        {"halt", "Repair what the error says. It is checked every few seconds."},
        {"outage", "Bring PostgreSQL back. The flush then goes on by itself."},
        {"transient", "This is retried automatically."},
        {"row", "The rows that PostgreSQL refuses are being identified; the others will be written."},
        {"fenced", "Another leader is writing: normal for a moment after a change of leaders."},
        {"predecessor", "The state of PostgreSQL is being checked again automatically."},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        if (word_is(class, rows[i][0])) {
            return rows[i][1];
        }
    }
    return "";
}

/* Only a leader's error counts, because a former leader keeps reporting its last one. */
static bool has_error(const struct survey_group *g)
{
    return g->leader != 0 && g->status->flush_error != NULL;
}

/* In a new cluster, only group 0 halts on another cluster's database. The others report an outage. */
static bool shares_foreign_halt(const struct survey *s, const struct survey_group *g)
{
    return has_error(g) && strstr(g->status->flush_error, "group 0 has not confirmed") != NULL &&
           s->groups[0].leader != 0 && word_is(s->groups[0].status->flush_state, "halted");
}

static bool is_halted(const struct survey *s, const struct survey_group *g)
{
    return word_is(g->status->flush_state, "halted") || shares_foreign_halt(s, g) ||
           (has_error(g) && word_is(g->status->flush_error_class, "halt"));
}

static bool is_away(const struct survey *s, const struct survey_group *g)
{
    return has_error(g) && word_is(g->status->flush_error_class, "outage") && !is_halted(s, g) &&
           !word_is(g->status->flush_state, "active");
}

static bool fails_otherwise(const struct survey *s, const struct survey_group *g)
{
    return has_error(g) && !is_halted(s, g) && !is_away(s, g);
}

static bool is_paused(const struct survey *s, const struct survey_group *g)
{
    return g->status->flush_settings != NULL && g->status->flush_settings->paused;
}

/* Has a write waited more than @ms beyond the flush age, although no error, pause or recovery explains it? */
static bool waits_for(const struct survey *s, const struct survey_group *g, uint64_t ms)
{
    uint64_t age_ms = g->status->flush_settings != NULL ? g->status->flush_settings->age_ms : 0;
    return g->leader != 0 && g->status->oldest_dirty_ms > age_ms + ms && !has_error(g) && !is_paused(s, g) &&
           !g->status->recovering;
}

static bool has_rows_aside(const struct survey *s, const struct survey_group *g)
{
    return g->status->set_aside > 0 && !g->status->has_awaited_group && waits_for(s, g, ASIDE_MS);
}

static bool awaits_group(const struct survey *s, const struct survey_group *g)
{
    return g->status->has_awaited_group && waits_for(s, g, ASIDE_MS);
}

static bool is_late(const struct survey *s, const struct survey_group *g)
{
    return g->status->set_aside == 0 && waits_for(s, g, LATE_MS);
}

static bool is_short_of_budget(const struct survey *s, const struct survey_group *g)
{
    return g->leader != 0 && budget_percent(s, g) >= BUDGET_SHORT_PERCENT;
}

static bool is_short_of_keys(const struct survey *s, const struct survey_group *g)
{
    const Wbrpc__StatusReply *node = node_with_budget(s, g);
    return node != NULL && percent_of(g->status->dirty_entries + g->status->quarantined,
                               node->dirty_entries_max) >= BUDGET_SHORT_PERCENT;
}

bool group_rules_see_outage(const struct survey *s)
{
    for (uint32_t group = 0; group < s->group_count; group++) {
        if (is_away(s, &s->groups[group])) {
            return true;
        }
    }
    return false;
}

static void explain_budget(const struct finding *f)
{
    if (!f->ready) {
        buf_printf(&f->problem->text, "Writes are not accepted yet.");
        return;
    }
    buf_printf(&f->problem->text, "Accepted writes wait on the nodes, until the dirty budget is full");
    if (f->budget_percent > 0) {
        buf_printf(&f->problem->text, " (%u %% is used)", f->budget_percent);
    }
    buf_printf(&f->problem->text, ".");
}

/* Only for a flush that stands still. */
static void explain_budget_forecast(const struct finding *f)
{
    if (!f->ready || f->budget_lasts_ms == 0) {
        return;
    }
    if (f->budget_percent >= 100) {
        buf_printf(&f->problem->text, " It is full now.");
    } else if (f->budget_lasts_ms < FORECAST_MAX_MS) {
        buf_printf(&f->problem->text, " At the present rate, it lasts another %s.",
            phrase_duration(f->budget_lasts_ms).s);
    } else if (f->budget_percent < BUDGET_SHORT_PERCENT) { /* refusals may be why it does not grow */
        buf_printf(&f->problem->text, " At the present rate, it lasts more than a day.");
    }
}

static void explain_error(const struct finding *f, const char *class)
{
    const char *sqlstate = f->failing->flush_error_sqlstate;
    buf_printf(&f->problem->title, " for %s", phrase_duration(f->failing->flush_error_ms).s);
    if (sqlstate != NULL && sqlstate[0] != '\0') {
        buf_printf(&f->problem->title, " (SQLSTATE %s)", sqlstate);
    }
    explain_budget(f);
    problem_quote(f->problem, PROBLEM_FOR_READERS_OF_ALL_ROWS, f->failing->flush_error);
    buf_printf(&f->problem->todo, "%s", problem_flush_advice(class, f->failing->flush_error));
}

/* A leader has a key filter during an outage only with sole_writer, and only if it has read the keys. */
static void explain_commands_without_database(const struct finding *f)
{
    buf_printf(&f->problem->text, "Commands on keys in memory go on, and so does a plain SET. ");
    if (f->n_filtered > 0) {
        buf_printf(&f->problem->text, "New keys outside mapped tables work too%s. ",
            f->n_filtered < f->n ? ", where the leader has a key filter" : "");
    }
    buf_printf(&f->problem->text,
        "Reads, HSET, INCR, SET NX and DEL of other keys are refused with DATABASE_DOWN. ");
}

static bool is_crowded_out(const struct survey *s, const struct survey_group *g)
{
    return has_error(g) && word_is(g->status->flush_error_sqlstate, "53300");
}

static void rule_free_connections(const struct survey *s, struct problems *out)
{
    node_set nodes = 0;
    bool several_flushes = false;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        if (status != NULL && status->database_crowded) {
            nodes |= node_bit(i);
        }
        several_flushes = several_flushes || (status != NULL && status->database_connections_used > 1);
    }
    struct finding f;
    if (find_groups(s, PROBLEM_NO_FREE_CONNECTION, is_crowded_out, out, &f)) {
        buf_printf(&f.problem->title, "PostgreSQL has no free connection for the flush of %s", f.names.s);
        buf_printf(&f.problem->text, "Keys that are not in memory may be refused with DATABASE_DOWN. ");
        explain_budget(&f);
        problem_quote(f.problem, PROBLEM_FOR_READERS_OF_ALL_ROWS, f.failing->flush_error);
    } else if (nodes != 0) {
        f.problem = problem_add(out, PROBLEM_NO_FREE_CONNECTION, s, nodes);
        buf_printf(&f.problem->title, "PostgreSQL has no free connection for %s", problem_nodes(f.problem).s);
        buf_printf(&f.problem->text,
            "There, keys that are not in memory may be refused with DATABASE_DOWN, and changes by others may "
            "be missed.");
    } else {
        return;
    }
    buf_printf(&f.problem->todo,
        "Close connections of other programs, or raise max_connections, or the CONNECTION LIMIT of the role "
        "or database.%s",
        several_flushes ? " Meanwhile `wbclient flush connections 1` makes room." : "");
}

static bool waits_for_standby(const struct survey *s, const struct survey_group *g)
{
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        if (g->leader == node_bit(i)) {
            return s->in->nodes[i].status != NULL && s->in->nodes[i].status->commit_waits;
        }
    }
    return false;
}

static void rule_standby(const struct survey *s, struct problems *out)
{
    struct finding f;
    if (find_groups(s, PROBLEM_COMMIT_WAITS, waits_for_standby, out, &f)) {
        buf_printf(
            &f.problem->title, "the flush of %s waits for a synchronous standby of PostgreSQL", f.names.s);
        buf_printf(&f.problem->text, "No write counts as flushed until that standby has it. ");
        explain_budget(&f);
        buf_printf(&f.problem->todo, "Bring the standby back, or take it out of synchronous_standby_names. "
                                     "See `pg_stat_replication`.");
    }
}

/* Report nodes that cannot reach PostgreSQL. If a leader reports an outage and no other node flushes either,
 * the cause is PostgreSQL and not a node, and rule_flush reports that. */
static void rule_database_unreachable(const struct survey *s, struct problems *out)
{
    node_set failing = 0, working = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        if (s->in->nodes[i].status != NULL && s->in->nodes[i].status->database_unreachable) {
            failing |= node_bit(i);
        }
    }
    for (uint32_t group = 0; group < s->group_count; group++) {
        const struct survey_group *g = &s->groups[group];
        if (is_away(s, g) && !is_crowded_out(s, g) && !waits_for_standby(s, g)) {
            failing |= g->leader;
        } else if (!has_error(g) && word_is(g->status->flush_state, "active")) {
            working |= g->leader;
        }
    }
    if (failing != 0 && ((working & ~failing) != 0 || !group_rules_see_outage(s))) {
        struct problem *p = problem_add(out, PROBLEM_DATABASE_UNREACHABLE, s, failing);
        buf_printf(&p->title, "%s cannot connect to PostgreSQL", problem_nodes(p).s);
        buf_printf(&p->text, "A leader needs PostgreSQL to load keys and to flush.");
        buf_printf(
            &p->todo, "Check the log, the setting `database`, and the network from there to PostgreSQL.");
    }
}

static void rule_flush(const struct survey *s, struct problems *out)
{
    struct finding f;
    if (find_groups(s, PROBLEM_FLUSH_HALTED, is_halted, out, &f)) {
        buf_printf(&f.problem->title, "the flush of %s has been halted", f.names.s);
        explain_error(&f, "halt");
        explain_budget_forecast(&f);
    }
    if (find_groups(s, PROBLEM_DATABASE_AWAY, is_away, out, &f)) {
        buf_printf(&f.problem->title, "PostgreSQL has been away");
        if (!word_is(f.names.s, "all groups")) {
            buf_printf(&f.problem->text, "This concerns %s. ", f.names.s);
        }
        if (f.ready) {
            explain_commands_without_database(&f);
        }
        explain_error(&f, "outage");
        explain_budget_forecast(&f);
    }
    if (find_groups(s, PROBLEM_FLUSH_FAILS, fails_otherwise, out, &f)) {
        buf_printf(&f.problem->title, "the flush of %s has had errors", f.names.s);
        problem_name_slow_table(f.problem, s);
        explain_error(
            &f, word_is(f.failing->flush_error_class, "outage") ? "transient" : f.failing->flush_error_class);
    }
    if (find_groups(s, PROBLEM_PAUSED, is_paused, out, &f)) {
        buf_printf(&f.problem->title, "nothing is written to PostgreSQL by %s", f.names.s);
        explain_budget(&f);
        explain_budget_forecast(&f);
        buf_printf(&f.problem->todo, "When the reason is gone: `wbclient flush resume`.");
    }
    if (find_groups(s, PROBLEM_FLUSH_BEHIND, is_late, out, &f)) {
        buf_printf(&f.problem->title, "PostgreSQL is %s behind in %s", phrase_duration(f.oldest_dirty_ms).s,
            f.names.s);
        problem_name_slow_table(f.problem, s);
        explain_budget(&f);
        buf_printf(&f.problem->todo, "If this grows, look for slow triggers, locks and load there, "
                                     "and for a limit in `wbclient flush status`.");
    }
    if (find_groups(s, PROBLEM_DIRTY_BUDGET, is_short_of_budget, out, &f)) {
        buf_printf(
            &f.problem->title, "up to %u %% of the dirty budget is used in %s", f.budget_percent, f.names.s);
        buf_printf(&f.problem->text, "When it is full, writes are refused with OVERLOADED.");
        if (is_short_of_keys(s, f.first)) { /* bytes are not counted by table */
            problem_name_dirtiest_table(f.problem, s);
        }
        buf_printf(&f.problem->todo, "Let PostgreSQL catch up, empty the quarantine, or write less.");
    }
}

/* ---- Rows ---- */

static bool has_lost_rows(const struct survey *s, const struct survey_group *g)
{
    return g->status->lost > 0;
}

static bool is_recovering(const struct survey *s, const struct survey_group *g)
{
    return g->status->recovering;
}

static bool has_quarantine(const struct survey *s, const struct survey_group *g)
{
    return rows_to_repair(g->status) > 0;
}

static void rule_rows(const struct survey *s, struct problems *out)
{
    struct finding f;
    if (find_groups(s, PROBLEM_ROWS_LOST, has_lost_rows, out, &f)) {
        buf_printf(&f.problem->title, "PostgreSQL has lost %s %s, %s ago",
            (f.lost_causes & LOSS_UNCOUNTED) != 0 ? "at least" : "up to", phrase_count(f.lost, "row").s,
            phrase_duration(f.first->status->lost_ms).s);
        loss_explain(f.lost_causes, &f.problem->text);
        buf_printf(&f.problem->todo,
            "Run `wbclient verify --repair` soon: it mends the rows of wb.entry that are still cached. "
            "Mapped tables cannot be mended "
            "from memory: write their lost rows again, with SQL or through the cache. Then run "
            "`wbclient flush acknowledge-loss`.");
    }
    if (find_groups(s, PROBLEM_RECOVERING, is_recovering, out, &f)) {
        buf_printf(&f.problem->title, "PostgreSQL went back in time");
        buf_printf(&f.problem->text, "What it lost is being written again by %s.", f.names.s);
        buf_printf(&f.problem->todo, "Wait. SQL shows older values until this ends.");
    }
    if (find_groups(s, PROBLEM_QUARANTINE, has_quarantine, out, &f)) {
        buf_printf(&f.problem->title, "PostgreSQL refuses %s", phrase_count(f.quarantined, "row").s);
        problem_name_refusing_tables(f.problem, s);
        buf_printf(&f.problem->text,
            "Refused values are kept in quarantine and can be read. Other rows are not held up.");
        buf_printf(&f.problem->todo,
            "See `wbclient quarantine list`. Write a valid value, or repair the cause and "
            "run `wbclient quarantine retry --all`.");
        if (f.discards_would_help) {
            buf_printf(&f.problem->todo, " To give up orphans or duplicates, call `wb.map` with `discards`.");
        }
    }
    if (find_groups(s, PROBLEM_GROUP_AWAITED, awaits_group, out, &f)) {
        buf_printf(&f.problem->title, "group %" PRIu32 " holds up %s of %s in tables with cascades",
            f.first->status->awaited_group, phrase_count(f.set_aside, "row").s, f.names.s);
        buf_printf(&f.problem->text,
            "That group must first flush its earlier writes, and repeat any that PostgreSQL has lost.");
        buf_printf(&f.problem->todo, "See that it has a leader, and that its flush runs.");
    }
    if (find_groups(s, PROBLEM_ROWS_SET_ASIDE, has_rows_aside, out, &f)) {
        buf_printf(&f.problem->title, "locks in PostgreSQL hold up %s of %s, for up to %s",
            phrase_count(f.set_aside, "row").s, f.names.s, phrase_duration(f.oldest_dirty_ms).s);
        problem_name_locks(f.problem, s);
        buf_printf(&f.problem->text, "Other rows are written, but `wbclient flush` waits for these.");
        buf_printf(&f.problem->todo, "End the locking transaction: see `pg_stat_activity` and `pg_locks`.");
    }
}

static bool is_ahead_of_clocks(const struct survey *s, const struct survey_group *g)
{
    return g->status->clock_ahead_ms > 0;
}

static void rule_clock(const struct survey *s, struct problems *out)
{
    struct finding f;
    if (find_groups(s, PROBLEM_CLOCK_AHEAD, is_ahead_of_clocks, out, &f)) {
        uint64_t ahead_ms = f.first->status->clock_ahead_ms;
        buf_printf(&f.problem->title, "the time of %s is %s ahead of most clocks", f.names.s,
            phrase_duration(ahead_ms).s);
        buf_printf(&f.problem->text,
            "The clocks were set back. Events get times that late, and EXPIREAT ends keys that early.");
        buf_printf(&f.problem->todo,
            "Check NTP. The difference ends in %s: see Clocks in docs/operate/operations.md.",
            phrase_duration(8 * ahead_ms).s);
    }
}

static bool has_server(const struct survey *s, const struct survey_group *g)
{
    return g->leader != 0 && g->status->server != NULL;
}

/* Servers with different ids are soon left, unless nodes are cut off. Copies of one server have its id. */
static void rule_servers(const struct survey *s, struct problems *out)
{
    const Wbrpc__GroupStatus *first = NULL, *other = NULL;
    for (const struct survey_group *g = s->groups; g < s->groups + s->group_count; g++) {
        if (!has_server(s, g)) {
            continue;
        }
        if (first == NULL) {
            first = g->status;
        } else if (!word_is(g->status->server, first->server) ||
                   g->status->server_started_s != first->server_started_s) {
            other = g->status;
        }
    }
    struct finding f;
    if (other != NULL && find_groups(s, PROBLEM_SERVERS_DIFFER, has_server, out, &f)) {
        buf_printf(&f.problem->title, "the nodes flush into different PostgreSQL servers");
        buf_printf(&f.problem->text,
            "Node %" PRIu64 " and node %" PRIu64 " reach two servers, and neither server gets all writes.",
            first->leader_id, other->leader_id);
        buf_printf(&f.problem->todo, "Stop the wrong server now, so that retention still covers what the "
                                     "right one lacks. Check `database` on each node.");
    }
}

static void rule_mappings(const struct survey *s, struct problems *out)
{
    for (uint32_t i = 0; i < maps_count(s->in->maps); i++) {
        const Wbmap__Map *def = s->in->maps->all[i].def;
        if (def->broken != NULL) {
            struct problem *p = problem_add(out, PROBLEM_BROKEN_MAPPING, s, 0);
            buf_printf(&p->title, "a table no longer fits its mapping");
            buf_printf(&p->text, "Its loads fail, and its writes wait in quarantine.");
            buf_printf(&p->quote, "%s to %s: ", def->pattern, def->sql_table);
            problem_quote(p, PROBLEM_FOR_READERS_OF_ALL_ROWS, def->broken);
            buf_printf(&p->todo, "Make the table fit again, or map it with `replaces => true`.");
        }
    }
}

static bool replica_reports_increments(const Wbrpc__GroupStatus *g, const struct map *map, const char *field)
{
    for (size_t i = 0; i < g->n_incremented; i++) {
        if (g->incremented[i]->map == map->def->id && word_is(g->incremented[i]->field, field)) {
            return true;
        }
    }
    return false;
}

/* Ask all replicas, because one that has led earlier may have seen the increments. */
static bool field_is_incremented(const struct survey *s, const struct map *map, const char *field)
{
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__StatusReply *status = s->in->nodes[i].status;
        for (size_t k = 0; status != NULL && k < status->n_groups; k++) {
            if (replica_reports_increments(status->groups[k], map, field)) {
                return true;
            }
        }
    }
    return false;
}

static void rule_increments(const struct survey *s, const struct map *map, struct problems *out)
{
    struct problem *p = NULL;
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const Wbmap__Field *field = map->fields[i].def;
        if (field->adds || !field_is_incremented(s, map, field->name)) {
            continue;
        }
        if (p == NULL) {
            p = problem_add(out, PROBLEM_NOT_IN_ADDS, s, 0);
            buf_printf(&p->title, "clients increment a column that is not in adds");
            buf_printf(&p->text, "The flush writes the cached number, over what others have added in SQL.");
            buf_printf(&p->quote, "%s to %s: ", map->def->pattern, map->def->sql_table);
            buf_printf(&p->todo,
                "Call `wb.map` again, with the column in `adds` and with `replaces => true`: "
                "see docs/guides/counters.md.");
        } else {
            buf_printf(&p->quote, ", ");
        }
        problem_quote(p, PROBLEM_FOR_READERS_OF_ALL_ROWS, field->name);
    }
}

static void rule_incomplete_values(const struct survey *s, struct problems *out)
{
    struct problem *p = NULL;
    for (uint32_t group = 0; group < s->group_count; group++) {
        const char *key = s->groups[group].status->incomplete_key;
        if (key == NULL) {
            continue;
        }
        if (p == NULL) {
            p = problem_add(out, PROBLEM_VALUE_INCOMPLETE, s, 0);
            buf_printf(&p->title, "a value above 1 MiB has lost members");
            buf_printf(
                &p->text, "The members that PostgreSQL had are served. The last such key of each group:");
            buf_printf(&p->todo, "Write again what the keys with the reason `incomplete` in wb.dropped lack. "
                                 "Then run `wbclient flush acknowledge-loss`.");
        } else {
            buf_printf(&p->quote, "; ");
        }
        p->groups[group] = true;
        problem_quote(p, PROBLEM_FOR_READERS_OF_ALL_ROWS, key);
    }
}

static void rule_near_limits(const struct survey *s, struct problems *out)
{
    enum { NAMED_MAX = 8 };
    struct problem *p = NULL;
    unsigned n = 0;
    for (uint32_t group = 0; group < s->group_count; group++) {
        const Wbrpc__GroupStatus *g = s->groups[group].status;
        for (size_t i = 0; i < g->n_near_limits; i++) {
            if (p == NULL) {
                p = problem_add(out, PROBLEM_NEAR_LIMIT, s, 0);
            }
            p->groups[group] = true;
            if (n++ < NAMED_MAX) {
                buf_printf(&p->quote, "%s", n > 1 ? "; " : "");
                problem_quote(p, PROBLEM_FOR_READERS_OF_ALL_ROWS, g->near_limits[i]->key);
                buf_printf(&p->quote, ": %" PRIu64 " of %" PRIu64 " %s", g->near_limits[i]->bytes,
                    g->near_limits[i]->limit, g->near_limits[i]->unit);
            }
        }
    }
    if (p != NULL) {
        buf_printf(
            &p->title, "%s %s near the limit of size", phrase_count(n, "key").s, n == 1 ? "is" : "are");
        buf_printf(&p->text, "A command beyond the limit is refused, and many applications hide that error.");
        buf_printf(&p->todo,
            "Shorten or split the value, or scan it instead of reading it whole. For more memory, raise "
            "`limits.memory_max`: see docs/reference/limits.md.");
    }
}

static void rule_write_ids(const struct survey *s, struct problems *out)
{
    struct problem *p = NULL;
    const Wbrpc__GroupStatus *worst = NULL;
    for (uint32_t group = 0; group < s->group_count; group++) {
        const Wbrpc__GroupStatus *g = s->groups[group].status;
        if (g->write_id_covers_ms >= g->write_id_ms) {
            continue;
        }
        if (worst == NULL) {
            p = problem_add(out, PROBLEM_WRITE_IDS_FORGOTTEN, s, 0);
        }
        if (worst == NULL || g->write_id_covers_ms < worst->write_id_covers_ms) {
            worst = g;
        }
        p->groups[group] = true;
    }
    if (worst != NULL) {
        buf_printf(&p->title, "the ids of writes are remembered for %" PRIu64 " s, not for %" PRIu64 " s",
            worst->write_id_covers_ms / 1000, worst->write_id_ms / 1000);
        buf_printf(&p->text, "Their memory is full. A later repeat of a WB.ONCE runs again.");
        buf_printf(&p->todo, "Raise `limits.write_id_bytes` on all nodes: see docs/guides/retries.md.");
    }
}

void group_rules_apply(const struct survey *s, struct problems *out)
{
    rule_leaders(s, out);
    rule_voters_change(s, out);
    for (uint32_t group = 0; group < s->group_count; group++) {
        rule_differences(s, group, out);
    }
    rule_flush(s, out);
    rule_database_unreachable(s, out);
    rule_free_connections(s, out);
    rule_standby(s, out);
    rule_rows(s, out);
    rule_clock(s, out);
    rule_servers(s, out);
    rule_mappings(s, out);
    rule_incomplete_values(s, out);
    rule_near_limits(s, out);
    rule_write_ids(s, out);
    for (uint32_t i = 0; i < maps_count(s->in->maps); i++) {
        rule_increments(s, &s->in->maps->all[i], out);
    }
}
