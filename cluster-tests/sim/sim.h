/* The deterministic simulator: a whole cluster in one process, on a virtual clock. It runs real libraft
 * and the real group cores with a fake database, clients, and faults drawn from a seed. The same seed
 * gives the same run.
 *
 *   clients --> nodes: one replica for each group (group core + replica.c on sim_io) --> fake database
 *                          \-- sim_net --> other nodes
 *
 * Every step is checked as it happens (sim_history.h). At the end all faults are healed, and the state of
 * the cluster, the database and the clients' results are compared. README.md says how to add an operation
 * or a fault; sim_internal.h has the parts. */
#ifndef WB_SIM_SIM_H
#define WB_SIM_SIM_H

#include <stdio.h>

#include "cluster-tests/sim/fakes/fake_db.h"
#include "cluster-tests/sim/sim_defects.h"

enum { SIM_TRACE_BYTES = 512, SIM_ACTS_MAX = 1 << 16 };

/* What a run may have: X(name, option of wbsim, chance in permille if the seed draws it, text) */
#define SIM_FEATURES(X)                                                                                      \
    X(tables, "tables", 700, "mapped tables, with Redis clients, SQL writers and migrations")                \
    X(watch, "watch", 650, "the watch, by which nodes learn what SQL has changed")                           \
    X(relay, "relay", 150, "pipelines on unmapped keys through the plain port")                              \
    X(large, "large", 120, "hashes, sets, sorted sets and lists that cross a small line of size")            \
    X(scripts, "scripts", 250, "native transactions that are Lua scripts, short and long ones")              \
    X(filter, "filter", 200, "the key filter of sole_writer")                                                \
    X(changing_age, "changing-age", 200, "a flush age that follows the load")                                \
    X(members, "members", 100, "nodes that join, are drained, removed and replaced, and come back")          \
    X(scale, "scale", 120, "like --members, with groups that move between nodes and split")                  \
    X(recover, "recover", 50,                                                                                \
        "like --scale --lean; at the end a majority is lost, and an operator recovers")                      \
    X(forks, "forks", 250, "database servers that tell their ids, and old primaries that come back")         \
    X(double_failovers, "double-failovers", 50, "a new primary is replaced before any node has used it")     \
    X(slow_connects, "slow-connects", 50, "connections to the database that open slowly")                    \
    X(lean, "lean", 80, "few requests, and faults of nodes and network only")                                \
    X(ids, "ids", 400, "with --tables: commands with ids, which their clients send again")                   \
    X(bad_table, "bad-table", 300, "with --tables: a table that refuses all rows, and a small dirty budget") \
    X(max_age, "max-age", 300, "with --tables: tables without triggers, whose copies have a maximum age")

/* What may go wrong: see sim_faults.c. */
enum sim_fault {
    FAULT_CRASH,
    FAULT_BLACKOUT,
    FAULT_PAUSE,
    FAULT_CUT,
    FAULT_LOSS,
    FAULT_LAG,
    FAULT_HAND_OVER,
    FAULT_DISK,
    FAULT_CLOCK,
    FAULT_WIPE,
    FAULT_OUTAGE, /* from here on, of the database */
    FAULT_REFUSAL,
    FAULT_LOCK,
    FAULT_TRAVEL,
    FAULT_SERVER_CLOCK,
    FAULT_MIGRATION,
    FAULT_CALM,
    FAULT_FLAKY, /* from here on, a fault lasts for the whole run */
    FAULT_FULL_LOG,
    FAULT_RELAY,
    FAULT_STOP,
    SIM_FAULTS
};
const char *sim_fault_name(enum sim_fault fault);

/* An *act* is something that a run can do without. Acts are numbered within their kind. Each has a random
 * stream of its own, so that leaving one out changes no other. */
enum sim_act_kind {
    ACT_FAULT,
    ACT_STRIKE, /* a fault at a sim_moment */
    ACT_OPERATOR,
    ACT_REQUESTS, /* of a native client */
    ACT_PIPELINE, /* of a plain client */
    ACT_SQL,
    ACT_COMMANDS, /* of a client of mapped tables */
    SIM_ACT_KINDS
};

struct sim_acts {
    bool has[SIM_ACT_KINDS][SIM_ACTS_MAX];
};

struct sim_config {
    uint64_t seed;
    unsigned timing;         /* another one gives other latencies, but the same settings and acts */
    unsigned steps;          /* number of faults; 0: 60, or 25 with the features that wbsim names */
    unsigned outage_minutes; /* if not 0: run for this virtual time instead, mostly with database faults */
#define X(name, option, permille, text) bool name;
    SIM_FEATURES(X)
#undef X
    bool names_faults;                              /* the seed does not draw the faults: the run has ... */
    unsigned faults;                                /* ... these, as bits */
    const struct sim_acts *only;                    /* NULL: no act is left out */
    void (*on_try)(const struct fake_flush *flush); /* gets each batch with mapped rows; may be NULL */
    enum fake_db_defect defect;                     /* a defect of the database that the checks must find */
    enum sim_defect node_defect; /* a defect of the nodes or clients that the checks must find */
    FILE *trace;                 /* gets every line of the trace; may be NULL */
    FILE *history;               /* gets the clients' history, see history.h; may be NULL */
};

/* What a run reached: X(name, text) */
#define SIM_COUNTS(X)                                                                                        \
    X(virtual_ms, "ms of virtual time")                                                                      \
    X(leaderships, "leaderships")                                                                            \
    X(crashes, "crashes")                                                                                    \
    X(strikes_at_moments, "faults at a write, a COMMIT, a quarantine, a rewind, a mapping or a split")       \
    X(entries_refused, "entries that the log refused")                                                       \
    X(wipes, "folders wiped")                                                                                \
    X(wipes_again, "of them, of a node without a vote")                                                      \
    X(caught_up, "votes regained")                                                                           \
    X(greetings_timed_out, "greetings that timed out")                                                       \
    X(downgrades, "restarts with an older release")                                                          \
    X(nodes_refused, "nodes refused for their release")                                                      \
    X(holds, "holds of a level that could rise")                                                             \
    X(levels_risen, "levels risen during faults")                                                            \
    X(state_checks, "state checks of replicas")                                                              \
    X(clocks_set, "clocks set")                                                                              \
    X(entries, "log entries")                                                                                \
    X(writes, "writes in the log")                                                                           \
    X(changes, "of them, as changes")                                                                        \
    X(many_keys, "entries with several writes")                                                              \
    X(snapshots_installed, "snapshots installed")                                                            \
    X(commits, "commits of the database")                                                                    \
    X(flushed_rows, "rows flushed")                                                                          \
    X(lost_answers, "commits whose answer was lost")                                                         \
    X(fences_acquired, "fences acquired")                                                                    \
    X(fence_waits, "of them, after waiting for another transaction")                                         \
    X(refused_by_fence, "refused by the fence")                                                              \
    X(deep_pipelines, "entries applied with several batches in flight")                                      \
    X(acknowledged, "updates acknowledged")                                                                  \
    X(refused, "requests refused")                                                                           \
    X(unknown, "requests with an unknown outcome")                                                           \
    X(retries, "retries")                                                                                    \
    X(late_attempts, "requests that arrived after the client had its answer")                                \
    X(answers_repeated, "repeated answers")                                                                  \
    X(sessions_expired, "answers SESSION_EXPIRED")                                                           \
    X(sessions_forgotten, "of them, with an unknown outcome")                                                \
    X(conditions_failed, "failed conditions")                                                                \
    X(flushed_answers, "updates answered as flushed")                                                        \
    X(not_flushed, "answers NOT_FLUSHED")                                                                    \
    X(reads, "keys read")                                                                                    \
    X(stale_reads, "stale reads")                                                                            \
    X(transactions, "transactions that wrote")                                                               \
    X(transactions_read, "transactions that wrote nothing")                                                  \
    X(replaced, "writes of transactions that were replaced in their entry")                                  \
    X(pairs_seen, "pairs of accounts read together")                                                         \
    X(watches_failed, "transactions refused because a watched key had changed")                              \
    X(ordered, "pairs of transactions of one connection with a checked order")                               \
    X(pairs_torn, "commits with half of a transaction, where that is allowed")                               \
    X(keys_listed, "keys that a listing had to give")                                                        \
    X(scans, "whole scans")                                                                                  \
    X(expired, "keys expired")                                                                               \
    X(evicted, "entries evicted")                                                                            \
    X(isolations, "batches isolated")                                                                        \
    X(faults, "bad rows found")                                                                              \
    X(commit_refusals, "batches refused by their COMMIT")                                                    \
    X(quarantined, "keys put in quarantine")                                                                 \
    X(quarantine_answers, "updates answered as quarantined")                                                 \
    X(dropped, "keys dropped from quarantine")                                                               \
    X(heartbeats, "fence heartbeats")                                                                        \
    X(lock_timeouts, "lock timeouts")                                                                        \
    X(yields, "batches that gave way to a lock")                                                             \
    X(rows_yielded, "locked rows left out")                                                                  \
    X(sent_again, "open batches sent again with fewer rows")                                                 \
    X(terminated, "backends of old leaders ended")                                                           \
    X(slot_waits, "waits for a free connection")                                                             \
    X(travels, "times that an older or newer database answered")                                             \
    X(rewinds, "rewinds")                                                                                    \
    X(lost_rows, "rows lost and counted")                                                                    \
    X(commands, "operators' requests answered")                                                              \
    X(compared, "rows compared by verifications")                                                            \
    X(fault_free_periods, "periods without faults, after which the flush was checked")                       \
    X(checked, "keys checked for linearizability")                                                           \
    X(too_hard, "keys too hard to check")

/* The same for a mapped table. */
#define SIM_TABLE_COUNTS(X)                                                                                  \
    X(native_calls, "native requests on mapped tables")                                                      \
    X(replies_judged, "replies compared with those of single statements")                                    \
    X(replies_unjudged, "replies that no promise covered")                                                   \
    X(rows_judged, "flushed rows compared with single statements")                                           \
    X(rows_rewound, "of them, after time travel")                                                            \
    X(rows_unjudged, "flushed rows that no promise covered")                                                 \
    X(copies_compared, "copies compared with their rows")                                                    \
    X(events_inserted, "events inserted")                                                                    \
    X(foreign_writes, "rows that SQL has changed")                                                           \
    X(mappings, "generations of the mappings")                                                               \
    X(rows_expired, "mapped rows expired")                                                                   \
    X(rows_refused, "mapped rows refused")                                                                   \
    X(rows_cascaded, "rows changed by a cascade")                                                            \
    X(round_messages, "messages of rounds that have arrived")                                                \
    X(member_pages, "pages of members loaded")                                                               \
    X(preloads, "collections preloaded on followers")                                                        \
    X(writes_recorded, "records for wb.dropped")                                                             \
    X(records_judged, "records for wb.dropped were compared with their command")                             \
    X(writes_in_doubt, "of them, for an id in doubt")                                                        \
    X(databases_returned, "abandoned databases that returned to a group")                                    \
    X(switchovers_judged, "groups with dirty rows at a switchover that must leave no record")                \
    X(rows_damaged, "rows and events that were lost, and counted")                                           \
    X(whole_after_rewind, "runs with time travel and no counted loss")

/* The same for the watch. */
#define SIM_WATCH_COUNTS(X)                                                                                  \
    X(commits_overtaken, "answers with a commit below an id that the node had seen")                         \
    X(answers_full, "full answers that were taken in part")                                                  \
    X(answers_unrecorded, "answers without an epoch")                                                        \
    X(whole_tables, "changes that stood for a whole table")                                                  \
    X(unleased_commits, "transactions without a lease that committed in an epoch")                           \
    X(failures_borne, "failed questions after which the copies stayed")                                      \
    X(drops_for_epoch, "drops of all copies for a new epoch")                                                \
    X(drops_for_gap, "drops of all copies for a gap in the record")                                          \
    X(drops_for_size, "drops of all copies for too many changes")

/* The same for runs in which servers have ids. */
#define SIM_SERVER_COUNTS(X)                                                                                 \
    X(servers_passed, "connections that passed over a server that was left")                                 \
    X(servers_exchanged, "times that a connection reached the other of two servers")                         \
    X(servers_chosen, "returns to a server by an operator")

/* The same for large values. */
#define SIM_LARGE_COUNTS(X)                                                                                  \
    X(large_writes, "transactions on the keys of large values in the log")                                   \
    X(large_drafts, "of them, adopted drafts")                                                               \
    X(large_reads, "other answers about these keys that the model explains")                                 \
    X(made_large, "values that became large")                                                                \
    X(made_flat, "large values that became flat")                                                            \
    X(buckets_split, "writes that split buckets")                                                            \
    X(buckets_loaded, "buckets loaded from the database")                                                    \
    X(heads_renamed, "heads that went to another key with their buckets")                                    \
    X(copies_staged, "copies that were written before their head")                                           \
    X(values_torn, "values that a commit left incomplete, where that is allowed")                            \
    X(values_swept, "large values that the sweep deleted")

/* The same for member changes. */
#define SIM_MEMBER_COUNTS(X)                                                                                 \
    X(joins, "nodes joined")                                                                                 \
    X(drains, "nodes drained")                                                                               \
    X(undrains, "nodes undrained")                                                                           \
    X(removals, "nodes removed")                                                                             \
    X(replacements, "nodes replaced")                                                                        \
    X(returns, "starts of nodes that were gone")                                                             \
    X(told_gone, "nodes that ended because they were gone")                                                  \
    X(full_lists, "lists of nine nodes")                                                                     \
    X(configurations, "configurations committed")                                                            \
    X(voter_changes, "of them, with other voters")                                                           \
    X(strikes, "leaders cut off in a change")                                                                \
    X(deaths_borne, "of them, kept down until the next was elected")

/* The same for placements and splits. */
#define SIM_SCALE_COUNTS(X)                                                                                  \
    X(placements, "clusters that got a placement")                                                           \
    X(moves, "moves ended")                                                                                  \
    X(replicas_opened, "replicas opened in a running node")                                                  \
    X(replicas_dropped, "replicas dropped")                                                                  \
    X(replicas_returned, "groups given again to a node that had left them")                                  \
    X(splits, "splits")                                                                                      \
    X(seeds, "seeds made")                                                                                   \
    X(split_strikes, "faults just after a split")                                                            \
    X(sleepers, "nodes kept down through moves")                                                             \
    X(reports, "reports received")                                                                           \
    X(rerouted, "requests that ran in another group than their client expected")                             \
    X(fences_copied, "fence rows copied from their parents")

/* The same for commands with ids. */
#define SIM_ID_COUNTS(X)                                                                                     \
    X(calls_resent, "calls that were sent again with their id")                                              \
    X(calls_repeated, "answers to such calls that are in the log")

/* The same for a table that refuses all rows. */
#define SIM_BAD_TABLE_COUNTS(X)                                                                              \
    X(tables_refusing, "times that a table refused all rows")                                                \
    X(rows_untried, "rows that went to quarantine without a try")                                            \
    X(shares_used_up, "times that a table had no room, although the budget had")

/* The same for copies with a maximum age. */
#define SIM_MAX_AGE_COUNTS(X)                                                                                \
    X(age_waits, "times that a request waited for the load of an old copy")                                  \
    X(early_loads, "uses of a copy while some waited for their background load")                             \
    X(age_switches, "changes between triggers and maximum ages")                                             \
    X(old_copies_used, "requests that used a copy beyond its maximum age")

/* The same for recoveries. */
#define SIM_RECOVER_COUNTS(X)                                                                                \
    X(recoveries, "recoveries")                                                                              \
    X(recoveries_unscaled, "of them, in a cluster that was never scaled")                                    \
    X(recoveries_from_file, "of them, in a cluster without a list of nodes")                                 \
    X(recoveries_repeated, "of them, repeated after another fault")                                          \
    X(logs_kept, "groups that went on from a log")                                                           \
    X(logs_dropped, "groups whose survivor was behind")                                                      \
    X(logs_gone, "groups without a survivor")                                                                \
    X(writes_given_up, "acknowledged writes given up")

/* The same for scripts. */
#define SIM_SCRIPT_COUNTS(X)                                                                                 \
    X(scripts, "evaluations of scripts")                                                                     \
    X(scripts_lacking, "of them, dropped for a key that was not ready")                                      \
    X(drafts_adopted, "drafts adopted")                                                                      \
    X(drafts_outdated, "drafts dropped because their keys had changed")

/* The same for the relay. */
#define SIM_RELAY_COUNTS(X)                                                                                  \
    X(plain_done, "plain commands executed")                                                                 \
    X(plain_refused, "plain commands refused")                                                               \
    X(plain_overtaken, "of them, with TRYAGAIN")                                                             \
    X(plain_unknown, "plain commands with an unknown outcome")                                               \
    X(plain_doubted, "results not compared after such a command")                                            \
    X(relays_broken, "relay connections that lost frames")                                                   \
    X(stops, "nodes stopped with a hand-over")                                                               \
    X(split_stalls, "leaders stalled at a split")

/* The same for the key filter. */
#define SIM_FILTER_COUNTS(X)                                                                                 \
    X(key_scans, "scans for the key filter completed")                                                       \
    X(filter_answers, "keys that the filter knew to be absent")                                              \
    X(filtered_rows, "rows looked up in a filter")

/* Cases in which the product once had a bug, and that few runs reach. sim_cases.c counts most, and
 * test/seeds.txt has a seed for each. */
#define SIM_RARE_COUNTS(X)                                                                                   \
    X(rows_passed, "rows that arrived while others stayed locked")                                           \
    X(rows_taken, "new rows that were refused because SQL had inserted their key")                           \
    X(moves_locked, "rows that were locked just as they moved to another parent")                            \
    X(increments_adopted, "keys of only increments that a new mapping added to their rows")                  \
    X(deeper_rewinds, "rows that still waited for one rewind when another reached further back")             \
    X(upserts_deleted_again, "deletes of upserted keys, repeated in a database without our row")             \
    X(unsent_rows_spared, "rows that sent nothing in a batch that failed at COMMIT")                         \
    X(reloads_outlived_writes, "outdated Reloads in flight when the log refused a write of their row")       \
    X(rows_beyond_split, "rows flushed by a group whose split a filter has not seen")                        \
    X(servers_skipped, "returns of an old primary that no node had used")                                    \
    X(nodes_supplied, "requests for a node that a placement lacked after the faults")                        \
    X(keys_beside_sweep, "changed keys in a batch while a sweep of one table waited for that batch")         \
    X(values_withheld, "rewinds that withheld large values")                                                 \
    X(values_given_up, "withheld values that were given up")                                                 \
    X(ages_raised, "entries applied on a leader whose flush age had risen")                                  \
    X(resignations, "leaders that resigned to be elected by emptied nodes")                                  \
    X(elected_by_emptied, "leaders that needed the vote of an emptied node that still lagged elsewhere")

#define SIM_ALL_COUNTS(X)                                                                                    \
    SIM_COUNTS(X)                                                                                            \
    SIM_TABLE_COUNTS(X)                                                                                      \
    SIM_WATCH_COUNTS(X)                                                                                      \
    SIM_SERVER_COUNTS(X)                                                                                     \
    SIM_LARGE_COUNTS(X)                                                                                      \
    SIM_MEMBER_COUNTS(X)                                                                                     \
    SIM_SCALE_COUNTS(X)                                                                                      \
    SIM_RECOVER_COUNTS(X)                                                                                    \
    SIM_ID_COUNTS(X)                                                                                         \
    SIM_BAD_TABLE_COUNTS(X)                                                                                  \
    SIM_MAX_AGE_COUNTS(X)                                                                                    \
    SIM_SCRIPT_COUNTS(X)                                                                                     \
    SIM_RELAY_COUNTS(X)                                                                                      \
    SIM_FILTER_COUNTS(X)                                                                                     \
    SIM_RARE_COUNTS(X)

struct sim_result {
    bool failed;
    char failure[4096];
    uint64_t acts[SIM_ACT_KINDS]; /* how many have begun */
    uint64_t trace_hash;          /* of all lines: equal for equal runs */
    uint64_t majorities_lost;     /* runs without the checks of the end: see sim_members.h */
#define X(name, text) uint64_t name;
    SIM_ALL_COUNTS(X)
#undef X
};

/* Give @config the features that its seed draws. */
void sim_features_draw(struct sim_config *config);
void sim_run(const struct sim_config *config, struct sim_result *result);
/* Add the counts of @r to @sum. */
void sim_result_add(struct sim_result *sum, const struct sim_result *r);

#endif
