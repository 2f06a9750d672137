/* Which problems the statuses of a cluster give. Usage: problems_test docs/reference/status.md */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "proto/problems/problems.h"
#include "proto/loss.h"
#include "proto/test/test.h"

#define TEXT(literal) ((char *)(uintptr_t)(literal))

enum { NODES_MAX = 5, GROUPS = 2, CLIENT = 0 };

/* Arrays are indexed by node id. Node 1 leads both groups. */
static struct world {
    unsigned n;
    bool only_shown;
    struct cluster_nodes list;
    struct maps maps;
    struct map map;
    Wbmap__Map def;
    Wbrpc__UpgradeStatus upgrade;
    Wbrpc__FlushSettings settings;
    Wbrpc__RefusalCount refusals, *refusal_list;
    uint64_t voters[NODES_MAX];
    struct world_node {
        int code;
        Wbrpc__StatusReply status;
        Wbrpc__GroupStatus groups[GROUPS], *group_list[GROUPS];
        Wbrpc__PeerStatus peers[NODES_MAX + 1], *peer_list[NODES_MAX];
    } nodes[NODES_MAX + 1];
} w;
static Wbrpc__StatusReply *const first = &w.nodes[1].status;
static Wbrpc__GroupStatus *const leader = &w.nodes[1].groups[0];
static const char *manual_path;

static void begin(unsigned n)
{
    w = (struct world){.n = n, .voters = {1, 2, 3, 4, 5}, .maps = {.all = &w.map}, .map = {.def = &w.def}};
    w.map.kind = map_kind_of(&w.def);
    for (unsigned id = 1; id <= n; id++) {
        struct world_node *node = &w.nodes[id];
        cluster_nodes_insert(&w.list, id, "peer:1", "client:1", NULL);
        node->status = (Wbrpc__StatusReply){.node_id = id,
            .group_count = GROUPS,
            .n_groups = GROUPS,
            .groups = node->group_list,
            .peers = node->peer_list,
            .has_dirty_bytes_max = 1,
            .dirty_bytes_max = 1000,
            .dirty_entries_max = 10};
        for (unsigned g = 0; g < GROUPS; g++) {
            node->groups[g] = (Wbrpc__GroupStatus){.group = g,
                .role = TEXT(id == 1 ? "leader" : "follower"),
                .ready = id == 1,
                .leader_id = 1,
                .term = 2,
                .commit_index = 50000,
                .applied_index = 50000,
                .flush_state = TEXT(id == 1 ? "active" : "off"),
                .n_voters = n,
                .voters = w.voters};
            node->group_list[g] = &node->groups[g];
        }
        for (unsigned peer = 1; peer <= n; peer++) {
            if (peer != id) {
                node->peers[peer] = (Wbrpc__PeerStatus){.node_id = peer, .heard = 1};
                node->peer_list[node->status.n_peers++] = &node->peers[peer];
            }
        }
    }
}

static void cut(unsigned a, unsigned b, bool refused)
{
    for (unsigned side = 0; side < 2; side++) {
        unsigned from = side == 0 ? a : b, to = side == 0 ? b : a;
        w.nodes[from].peers[to] = (Wbrpc__PeerStatus){
            .node_id = to, .refused = refused, .failure = TEXT(refused ? "no proof" : "timeout")};
        for (unsigned g = 0; to == 1 && g < GROUPS; g++) {
            w.nodes[from].groups[g].leader_id = 0;
            w.nodes[from].groups[g].contact_age_ms = 9000;
        }
    }
}

static void isolate(unsigned id, bool refused)
{
    for (unsigned other = 1; other <= w.n; other++) {
        if (other != id) {
            cut(id, other, refused);
        }
    }
}

static void kill_node(unsigned id)
{
    isolate(id, false);
    w.nodes[id].code = STATUS_UNAVAILABLE;
}

static void find(unsigned asker, struct problems *out)
{
    struct problems_input in = {.asker_id = asker, .members = &w.list, .maps = &w.maps};
    for (unsigned i = 0; i < w.list.n_nodes; i++) {
        uint64_t id = w.list.nodes[i].id;
        int code = w.nodes[id].code;
        if (asker != CLIENT && id != asker && !w.nodes[asker].peers[id].heard) {
            code = STATUS_UNAVAILABLE;
        }
        in.nodes[in.n_nodes++] = (struct problems_node){
            id, "client:1", code == STATUS_OK ? &w.nodes[id].status : NULL, code, false};
    }
    problems_find(&in, out);
}

/* @words: all problems, each with its nodes. @pattern, as of the shell, or NULL: their texts. */
static void expect(unsigned asker, const char *words, const char *pattern)
{
    struct problems problems;
    struct buf found = {0}, texts = {0};
    find(asker, &problems);
    buf_printf(&found, "%s", "");
    for (size_t i = 0; i < problems.n; i++) {
        const struct problem *p = &problems.items[i];
        if (w.only_shown && p->hidden) {
            continue;
        }
        buf_printf(&found, "%s%s", found.len > 0 ? ", " : "", problem_word(p->kind));
        for (unsigned k = 0; k < p->n_nodes; k++) {
            buf_printf(&found, " %u", (unsigned)p->nodes[k]);
        }
        buf_printf(&texts, "%s|%s|%s|%s\n", (char *)p->title.data, (char *)p->text.data,
            (char *)p->quote.data, (char *)p->todo.data);
    }
    assert_string_equal((char *)found.data, words);
    if (pattern != NULL && fnmatch(pattern, (char *)texts.data, FNM_NOESCAPE) != 0) {
        fail_msg("%s does not match:\n%s", pattern, (char *)texts.data);
    }
    buf_deinit(&found);
    buf_deinit(&texts);
    problems_deinit(&problems);
}

static void expect_everywhere(const char *words, const char *pattern)
{
    for (unsigned asker = CLIENT; asker <= w.n; asker++) {
        if (w.nodes[asker].code == STATUS_OK) {
            expect(asker, words, pattern);
        }
    }
}

/* @words: the problems that people see, on the page of each node and in wbclient. @pattern: their texts. */
static void expect_shown(const char *words, const char *pattern)
{
    w.only_shown = true;
    expect_everywhere(words, pattern);
    w.only_shown = false;
}

TEST(only_a_cluster_that_bears_a_failure_has_no_problem)
{
    begin(3);
    expect_everywhere("", NULL);
    begin(2);
    expect_everywhere("two-voters", NULL);
    begin(3);
    kill_node(3);
    expect_everywhere(
        "no-answer 3, no-spare", "*to node 3: timeout*Stop no other node*node replace*all groups*");
    begin(5);
    kill_node(5);
    expect_everywhere("no-answer 5", NULL);
    kill_node(4);
    expect_everywhere("no-answer 4, no-answer 5, no-spare", NULL);
}

TEST(nodes_with_empty_folders_may_be_waiting_for_a_node_that_was_removed)
{
    begin(3);
    kill_node(2);
    for (unsigned id = 1; id <= 3; id++) {
        w.nodes[id].status.standing = TEXT("new");
        for (unsigned g = 0; g < GROUPS; g++) {
            w.nodes[id].groups[g] = (Wbrpc__GroupStatus){.group = g, .role = TEXT("follower")};
        }
    }
    const char *words = "no-leader, no-answer 2, no-vote 1, no-vote 3";
    expect(CLIENT, words, "*removed or replaced*log and network.\nnode 1 is new|||\nnode 3 is new|||\n");
    w.list.version = 1;
    expect(CLIENT, words, "*recover --dry-run*node replace*Keep all nodes running*");
}

TEST(a_wrong_secret_is_named_with_its_reason)
{
    begin(3);
    isolate(3, true);
    expect(CLIENT, "cut-off 3, no-spare", "*node 3 to node 1: no proof*");
    expect(1, "cut-off 3, no-spare", "*node 1 to node 3: no proof*");
    expect(3, "no-majority 3, cut-off 3", NULL);
}

TEST(only_a_client_can_tell_a_closed_peer_port_from_a_dead_node)
{
    begin(3);
    isolate(3, false);
    expect(CLIENT, "cut-off 3, no-spare", NULL);
    expect(1, "no-answer 3, no-spare", NULL);
    expect(3, "no-majority 1 2 3, no-answer 1, no-answer 2", NULL);
}

TEST(all_agree_on_one_cut_link)
{
    begin(3);
    cut(2, 3, false);
    expect_everywhere("link-cut 2 3, no-spare", "nodes 2, 3 do not hear each other*timeout*");
    begin(3);
    cut(1, 3, false); /* node 3 learns from node 2 that there is a leader */
    expect_everywhere("link-cut 1 3, no-spare", NULL);
    begin(5);
    cut(2, 3, false);
    expect_everywhere("link-cut 2 3", NULL);
}

TEST(nodes_of_the_older_release_are_judged_without_their_peers)
{
    begin(3);
    w.nodes[3].status.n_peers = 0;
    expect(CLIENT, "", NULL);
    isolate(3, false);
    expect(CLIENT, "cut-off 3, no-spare", "*node 1 to node 3: timeout*");
    w.nodes[1].status.n_peers = w.nodes[2].status.n_peers = 0;
    expect(CLIENT, "leader-unheard 3, no-spare", "*all groups*");
}

TEST(a_node_that_only_the_client_misses_keeps_its_vote)
{
    begin(3);
    w.nodes[3].code = STATUS_UNAVAILABLE;
    expect(CLIENT, "no-answer 3", "*still hear it*client:1*");
    leader->n_silent = 1;
    leader->silent = &w.voters[2];
    expect(CLIENT, "no-answer 3, no-spare", "*Start it*stop group 0|*");
    begin(3);
    w.nodes[2].code = STATUS_WRONG_PASSWORD;
    w.nodes[3].code = STATUS_TLS_REFUSED;
    expect(CLIENT, "login-refused 2, tls-refused 3", NULL);
}

TEST(missing_leaders_are_critical)
{
    begin(3);
    leader->ready = false;
    expect_everywhere("leader-starting", NULL);
    kill_node(1);
    expect_everywhere("no-leader, no-answer 1", NULL);
    kill_node(2);
    kill_node(3);
    expect(CLIENT, "no-majority 1 2 3, no-answer 1, no-answer 2, no-answer 3", "no node answers*");
}

TEST(a_replica_that_cannot_step_in_is_no_spare)
{
    begin(3);
    w.nodes[2].groups[1].applied_index -= 10000;
    expect_everywhere("", NULL);
    w.nodes[2].groups[1].applied_index--;
    expect_everywhere("replica-behind 2, no-spare", "*in group 1|*wbclient ready 2*stop group 1|*");
    w.nodes[2].status.standing = TEXT("catching-up");
    expect_everywhere("no-vote 2, no-spare", "node 2 is catching-up*");
    w.nodes[3].status.majority_emptied = 1;
    expect_everywhere("majority-emptied 2, no-vote 2, no-spare", NULL);
}

TEST(a_replaced_node_is_only_a_missing_vote)
{
    begin(3);
    kill_node(2);
    cluster_nodes_erase(&w.list, 2);
    struct cluster_node *successor = cluster_nodes_insert(&w.list, 4, "peer:1", "client:1", NULL);
    successor->state = NODE_JOINING;
    successor->voter = false;
    w.list.version = 1;
    w.nodes[4].code = STATUS_UNAVAILABLE;
    leader->change_waits_for = TEXT("too-few-voters");
    leader->change_node = 2;
    expect_everywhere("voters-change, no-spare, node-change 4", "*Node 2 is gone*node 4 was added*");
}

static void fail_flush(Wbrpc__GroupStatus *g, const char *state, const char *class)
{
    g->flush_state = TEXT(state);
    g->flush_error_class = TEXT(class);
    g->flush_error = TEXT("said\n\tthe\033server\xc2\x9b\xff");
    g->flush_error_ms = 7000;
}

TEST(flush_errors_are_told_apart)
{
    begin(3);
    fail_flush(&w.nodes[2].groups[0], "off", "outage"); /* a former leader */
    expect_everywhere("", NULL);
    fail_flush(leader, "halted", "halt");
    expect_everywhere("flush-halted", "*|said the\\x1bserver\\xc2\\x9b\\xff|*");
    fail_flush(leader, "backoff", "transient");
    expect_everywhere("flush-fails", NULL);
    fail_flush(leader, "backoff", "outage");
    expect_everywhere("database-away", "*away for 7 s*plain SET*HSET*refused with DATABASE_DOWN*");
    w.nodes[2].groups[1] = w.nodes[1].groups[1];
    w.nodes[2].groups[1].term++;
    expect_everywhere("database-away, database-unreachable 1", "*This concerns group 0.*");
    begin(3);
    w.nodes[3].status.database_unreachable = 1;
    expect_everywhere("database-unreachable 3", NULL);
    fail_flush(leader, "backoff", "outage");
    fail_flush(leader + 1, "backoff", "outage");
    expect_everywhere("database-away", NULL);
}

TEST(an_outage_says_how_long_the_first_budget_lasts)
{
    begin(3);
    fail_flush(leader, "backoff", "outage");
    fail_flush(leader + 1, "backoff", "outage");
    leader->dirty_bytes = 100;
    leader->has_budget_lasts_ms = leader[1].has_budget_lasts_ms = 1;
    leader->budget_lasts_ms = UINT64_MAX;
    expect_everywhere("database-away", "*(10 % is used). * lasts more than a day.*");
    leader[1].budget_lasts_ms = 57000;
    expect_everywhere("database-away", "* lasts another 57 s.*");
    leader->dirty_bytes = 1000;
    leader->budget_lasts_ms = 1;
    expect_everywhere("dirty-budget, database-away", "*(100 % is used). It is full now.*");
}

TEST(an_outage_says_whether_new_keys_work)
{
    begin(3);
    fail_flush(leader, "backoff", "outage");
    fail_flush(leader + 1, "backoff", "outage");
    expect_everywhere("database-away", "*plain SET. Reads, *");
    leader->key_filter = 1;
    expect_everywhere(
        "database-away", "*plain SET. New keys * work too, where the leader has a key filter.*");
    leader[1].key_filter = 1;
    expect_everywhere("database-away", "*plain SET. New keys * work too. *");
}

TEST(a_full_server_is_not_called_away)
{
    begin(3);
    w.only_shown = true;
    w.nodes[3].status.database_crowded = 1;
    expect_everywhere("no-free-connection 3", "*DATABASE_DOWN*max_connections*");
    fail_flush(leader, "backoff", "outage");
    leader->flush_error_sqlstate = TEXT("53300");
    w.nodes[2].groups[1] = w.nodes[1].groups[1];
    w.nodes[2].groups[1].term++;
    w.nodes[2].status.database_connections_used = 2;
    expect_everywhere("no-free-connection", "*for the flush of group 0*flush connections 1*");
}

TEST(a_missing_standby_explains_what_the_flush_meets)
{
    begin(3);
    w.only_shown = true;
    w.nodes[1].status.commit_waits = 1;
    leader->oldest_dirty_ms = 20000;
    expect_everywhere("commit-waits", "*synchronous standby*20 s behind*synchronous_standby_names*");
    fail_flush(leader, "backoff", "outage");
    expect_everywhere("commit-waits", NULL);
    fail_flush(leader, "backoff", "transient");
    expect_everywhere("commit-waits", NULL);
}

TEST(a_time_that_is_ahead_of_the_clocks_is_shown)
{
    begin(3);
    leader->clock_ahead_ms = 30000;
    expect_everywhere("clock-ahead", "*30*s ahead*ends in 4*");
}

TEST(leaders_on_different_servers_are_a_problem_also_if_the_servers_are_copies)
{
    static char primary[] = "7/1/5", promoted[] = "7/2/6";
    begin(3);
    leader->server = primary;
    expect_everywhere("", NULL);
    leader[1].server = primary;
    expect_everywhere("", NULL);
    leader[1].server_started_s = 1;
    expect_everywhere("servers-differ", "*different PostgreSQL servers*");
    leader[1].server_started_s = 0;
    leader[1].server = promoted;
    expect_everywhere("servers-differ", NULL);
}

TEST(a_loss_is_explained_by_its_causes)
{
    begin(3);
    leader->lost = 2;
    leader->lost_causes = LOSS_ORDER;
    expect_everywhere("rows-lost", "*up to 2 rows*in their order*");
    leader->lost_causes |= LOSS_UNCOUNTED;
    expect_everywhere("rows-lost", "*at least 2 rows*far too low*");
}

TEST(a_late_flush_is_explained_by_its_cause)
{
    begin(3);
    leader->flush_settings = &w.settings;
    w.settings.age_ms = 60000;
    leader->set_aside = 2;
    leader->oldest_dirty_ms = 65000;
    expect_everywhere("", NULL);
    leader->oldest_dirty_ms = 71000;
    expect_everywhere("rows-set-aside", "*2 rows of group 0*");
    leader->set_aside = 0;
    expect_everywhere("flush-behind", "*71 s behind*");
    leader->flush_settings->paused = 1;
    leader->dirty_bytes = 800;
    expect_everywhere("dirty-budget, paused", "*80 %*");
    begin(3);
    leader->recovering = 1;
    leader->lost = 7;
    leader->quarantined = leader[1].quarantined = 1;
    expect_everywhere("rows-lost, recovering, quarantine", "*7 rows*refuses 2 rows*");
}

TEST(rows_that_wait_to_be_discarded_are_no_problem)
{
    begin(3);
    leader->quarantined = leader->quarantined_to_discard = 5;
    expect_everywhere("", NULL);
    leader->quarantined = 7;
    expect_everywhere("quarantine", "*refuses 2 rows*--all`.\n");
    leader->discards_would_help = 1;
    expect_everywhere("quarantine", "*refuses 2 rows*`discards`*");
}

TEST(refusals_count_only_if_the_cluster_is_the_cause)
{
    begin(3);
    w.refusal_list = &w.refusals;
    w.refusals = (Wbrpc__RefusalCount){.cause = TEXT("WRONG_TYPE"), .count = 20};
    first->n_recent_refusals = w.nodes[3].status.n_recent_refusals = 1;
    first->recent_refusals = w.nodes[3].status.recent_refusals = &w.refusal_list;
    expect_everywhere("", NULL);
    w.refusals.cause = TEXT("OVERLOADED");
    expect_everywhere("requests-refused 1 3", "*40 requests with OVERLOADED*");
    w.refusals.cause = TEXT("CORRUPT");
    expect_everywhere("requests-refused 1 3", "*40 requests with CORRUPT*");
}

static void refuse(const char *cause)
{
    w.refusal_list = &w.refusals;
    w.refusals = (Wbrpc__RefusalCount){.cause = TEXT(cause), .count = 20};
    first->n_recent_refusals = 1;
    first->recent_refusals = &w.refusal_list;
}

static void end_leadership(void)
{
    for (unsigned id = 1; id <= w.n; id++) {
        for (unsigned g = 0; g < GROUPS; g++) {
            w.nodes[id].groups[g].role = TEXT("candidate");
            w.nodes[id].groups[g].ready = false;
            w.nodes[id].groups[g].leader_id = 0;
        }
    }
}

TEST(two_emptied_folders_are_one_problem)
{
    begin(3);
    end_leadership();
    cut(2, 3, false); /* nodes without a vote do not dial */
    for (unsigned id = 1; id <= 3; id++) {
        w.nodes[id].status.majority_emptied = 1;
        w.nodes[id].status.standing = TEXT(id == 1 ? "voter" : "catching-up");
    }
    expect(CLIENT, "majority-emptied 2 3, no-leader, no-vote 2, no-vote 3",
        "*|If a folder*|If a folder*|If a folder*|If a folder*");
    w.only_shown = true;
    expect(CLIENT, "majority-emptied 2 3", "*Emptied: nodes 2, 3.*`wbclient recover --dry-run`*");
    expect(2, "majority-emptied 2", NULL);
    cut(2, 3, true);
    expect(CLIENT, "majority-emptied 2 3, link-cut 2 3", "*no proof*");
}

TEST(a_lost_majority_is_one_problem)
{
    begin(3);
    end_leadership();
    kill_node(3);
    w.nodes[2].status.standing = TEXT("catching-up");
    expect_shown(
        "no-majority 2 3", "*node 2 is catching-up*to node 3: timeout|Start node 3.*recover --dry-run*");
    kill_node(2);
    refuse("TIMEOUT");
    expect(CLIENT, "no-majority 2 3, no-leader, no-answer 2, no-answer 3, requests-refused 1", NULL);
    w.only_shown = true;
    expect(CLIENT, "no-majority 2 3", "*20 requests with TIMEOUT*Start nodes 2, 3.*");
    expect(1, "no-majority 1 2 3", NULL);
}

TEST(a_problem_that_follows_from_another_is_told_by_its_cause)
{
    begin(3);
    kill_node(3);
    expect_shown("no-answer 3", "*|Also, one more failure can stop all groups.|*");
    begin(3);
    w.nodes[2].groups[1].applied_index = 1;
    w.nodes[2].status.disk_low = 1;
    refuse("NO_SPACE");
    expect_shown("disk-low 2", "*far behind*one more failure*NO_SPACE*|Free space*");
    begin(3);
    fail_flush(leader, "halted", "halt");
    leader->dirty_bytes = 1000;
    refuse("OVERLOADED");
    expect_shown("flush-halted", "*100 % is used*OVERLOADED*");
    begin(3);
    fail_flush(leader, "backoff", "outage");
    refuse("DATABASE_DOWN");
    expect_shown("database-away", "*20 requests with DATABASE_DOWN*");
    w.nodes[2].groups[1] = w.nodes[1].groups[1];
    w.nodes[2].groups[1].term++;
    expect_shown("database-unreachable 1", "*|said the*|Check the log*");
}

TEST(a_cause_hides_no_worse_problem_and_none_that_it_does_not_explain)
{
    begin(3);
    leader->flush_settings = &w.settings;
    w.settings.paused = 1;
    leader->dirty_bytes = 800;
    expect_shown("dirty-budget, paused", "*flush resume*flush resume*");
    begin(3);
    fail_flush(leader, "halted", "halt");
    leader[1].dirty_bytes = 800;
    refuse("CORRUPT");
    expect_shown("flush-halted, dirty-budget, requests-refused 1", "*Let PostgreSQL catch up*");
    begin(3);
    w.nodes[2].groups[1].applied_index = 1;
    w.nodes[3].status.disk_low = 1;
    expect_shown("disk-low 3, replica-behind 2", NULL);
}

TEST(clients_that_scaling_has_broken_are_named)
{
    static char *names[] = {TEXT("cart"), TEXT("shop")};
    begin(3);
    first->cross_slot_clients = first->old_clients = w.nodes[3].status.cross_slot_clients = names;
    first->n_cross_slot_clients = first->n_old_clients = 1;
    w.nodes[3].status.n_cross_slot_clients = 2;
    w.nodes[2].status.cross_slot_refusals = 7; /* long ago */
    expect_everywhere("", NULL);
    first->cross_slot_refusals = w.nodes[3].status.cross_slot_refusals = 250;
    first->old_client_refusals = 1;
    expect_shown("clients-refused 1 3, clients-refused 1",
        "*500 requests*CROSSSLOT*|cart, shop|*{tag}*1 request of an old libwbcache*");
}

TEST(rows_that_wait_for_another_group_do_not_blame_locks)
{
    begin(3);
    leader->set_aside = 2;
    leader->oldest_dirty_ms = 6000;
    leader->has_awaited_group = leader->awaited_group = 1;
    expect_everywhere("group-awaited", "group 1 holds up 2 rows of group 0*");
    leader[1].role = TEXT("candidate");
    expect_shown("no-leader", "*group 1 holds up 2 rows*");
}

TEST(what_a_node_says_of_itself_is_passed_on)
{
    begin(3);
    first->disk_low = first->unprotected = w.nodes[2].status.unprotected = first->certificate_expires_soon =
        1;
    first->doubt = TEXT("an old folder");
    w.nodes[2].groups[0].differs_from = 1;
    expect_everywhere(
        "replicas-differ 2, writes-in-doubt 1, disk-low 1, certificate-expires 1, unprotected 1 2",
        "*Node 2 is the odd one*an old folder*");
}

TEST(mappings_are_broken_or_unwatched)
{
    begin(3);
    w.def = (Wbmap__Map){.pattern = TEXT("user:<id>"), .sql_table = TEXT("users")};
    w.maps.n = 1;
    first->watch = first->tables_watched = w.nodes[2].status.watch = w.nodes[3].status.has_watch = 1;
    expect_everywhere("unwatched 3", NULL); /* node 2 was emptied */
    w.nodes[2].status.has_maps_generation = 1;
    expect_everywhere("watch-lost 2, unwatched 3", NULL);
    w.def.broken = TEXT("no column");
    fail_flush(leader, "backoff", "outage");
    expect_everywhere("broken-mapping, database-away, unwatched 3", "*user:<id> to users: no column*");
}

TEST(a_watch_is_late_or_has_old_triggers)
{
    begin(3);
    first->watch_lag_ms = 1000;
    w.nodes[2].status.watch_lag_ms = 1001;
    w.nodes[3].status.old_triggers = 1;
    w.nodes[3].status.schema = TEXT("cache");
    expect_everywhere("watch-late 2, old-triggers", "*`SELECT cache.upgrade_triggers();`*");
    fail_flush(leader, "backoff", "outage");
    expect_everywhere("database-away, old-triggers", NULL);
}

TEST(old_copies_are_reported_for_some_seconds)
{
    begin(3);
    first->has_old_copy_used_ago_ms = w.nodes[2].status.has_old_copy_used_ago_ms = 1;
    first->old_copy_used_ago_ms = 10000;
    w.nodes[2].status.old_copy_used_ago_ms = 9999;
    expect_everywhere("old-copies 2", "*max_age*");
}

TEST(a_table_of_events_needs_no_watch)
{
    begin(3);
    w.def = (Wbmap__Map){.appends = true};
    w.map.kind = map_kind_of(&w.def);
    w.maps.n = 1;
    first->watch = w.nodes[2].status.has_watch = 1;
    expect_everywhere("", NULL);
}

TEST(increments_that_any_replica_has_seen_are_advised_until_the_field_is_in_adds)
{
    begin(3);
    static Wbmap__Field defs[] = {{.name = TEXT("likes")}, {.name = TEXT("size")}, {.name = TEXT("visits")}};
    static struct map_field fields[] = {{.def = &defs[0]}, {.def = &defs[1]}, {.def = &defs[2]}};
    w.def = (Wbmap__Map){.id = 7, .pattern = TEXT("page:<id>"), .sql_table = TEXT("page")};
    w.map = (struct map){.def = &w.def, .kind = map_kind_of(&w.def), .fields = fields, .n_fields = 3};
    w.maps.n = 1;
    static Wbrpc__IncrementedField seen[] = {{.map = 7, .field = TEXT("visits")},
        {.map = 7, .field = TEXT("likes")}, {.map = 8, .field = TEXT("size")}};
    static Wbrpc__IncrementedField *list[] = {&seen[0], &seen[1], &seen[2]};
    for (unsigned id = 1; id <= 3; id++) {
        w.nodes[id].status.watch = w.nodes[id].status.tables_watched = 1;
        w.nodes[id].groups[1].incremented = list;
        w.nodes[id].groups[1].n_incremented = id;
    }
    expect_everywhere("not-in-adds", "*|page:<id> to page: likes, visits|*`adds`*");
    defs[0].adds = defs[2].adds = true;
    expect_everywhere("", NULL);
}

TEST(words_from_outside_are_only_in_quotes_with_their_readers)
{
    begin(3);
    w.def = (Wbmap__Map){.pattern = TEXT("secret"), .sql_table = TEXT("secret"), .broken = TEXT("secret")};
    w.maps.n = 1;
    first->upgrade = &w.upgrade;
    w.upgrade = (Wbrpc__UpgradeStatus){.state = TEXT("migrating"), .schema_error = TEXT("secret")};
    first->reload_error = leader->flush_error = TEXT("secret");
    expect(CLIENT, "broken-mapping, flush-fails, reload-failed 1, migration-failed, upgrade, unwatched 1 2 3",
        NULL);
    struct problems problems;
    find(CLIENT, &problems);
    for (const struct problem *p = problems.items; p < problems.items + problems.n; p++) {
        assert_null(strstr((char *)p->title.data, "secret"));
        assert_int_equal(
            strstr((char *)p->quote.data, "secret") != NULL, p->quote_readers != PROBLEM_FOR_ALL);
        assert_int_equal(p->quote_readers == PROBLEM_FOR_ADMINS, p->kind == PROBLEM_RELOAD_FAILED);
    }
    problems_deinit(&problems);
}

TEST(the_manual_has_each_word_and_the_worst_come_first)
{
    static char manual[100 * 1000];
    FILE *file = fopen(manual_path, "re");
    assert_non_null(file);
    assert_in_range(fread(manual, 1, sizeof manual - 1, file), 1, sizeof manual - 2);
    fclose(file);
    for (enum problem_kind kind = 0; kind < PROBLEM_KINDS; kind++) {
        char row[64];
        snprintf(row, sizeof row, "\n| `%s` | %s |", problem_word(kind), problem_severity_name(kind));
        if (strstr(manual, row) == NULL) {
            fail_msg("%s lacks the row%s", manual_path, row);
        }
        assert_true(kind == 0 || problem_severity(kind - 1) <= problem_severity(kind));
    }
}

int main(int argc, char **argv)
{
    manual_path = argc > 1 ? argv[1] : "docs/reference/status.md";
    return test_run_all(NULL, NULL);
}
