/* Planted defects of the nodes and clients, for tests of the simulator's checks. `wbsim --defect NAME`
 * switches one on. The product has no switch for them: they are made by the simulator's environment of a
 * group (sim_node.c, sim_op.c), or by functions that the linker puts in the place of the product's
 * (sim_defects.c). fake_db.h has those of the database. */
#ifndef WB_SIM_DEFECTS_H
#define WB_SIM_DEFECTS_H

#include <stdbool.h>

enum sim_defect {
    SIM_SOUND,
    SIM_NO_LEASE,           /* reads do not check the lease */
    SIM_SESSIONS_IGNORED,   /* a retry is executed like a new request */
    SIM_REFUSALS_FORGOTTEN, /* a retry's refusal is forgotten, and the first attempt may arrive later */
    SIM_LOCAL_EXPIRY,       /* a key expires by the leader's clock, without an entry in the log */
    SIM_LOADS_LIVE,         /* a row loaded before a write of its key is taken for the newest value */
    SIM_CAPTURES_UNPROVED,  /* a result that saw a write in flight is returned without a lease */
    SIM_REWIND_FORGETS,     /* after time travel, batches in flight are taken for flushed */
    SIM_TRIMS_AWAY,         /* the retention goes on during an outage of the database */
    SIM_FRESH_UNPROVED,     /* fresh_as_of is computed without checking that this node still leads */
    SIM_TRANSACTIONS_SPLIT, /* each write of a transaction is in an entry of its own */
    SIM_UNTIED,             /* the flush does not know which keys belong to one transaction */
    SIM_OVERTAKING,         /* a request does not wait for earlier ones of its connection */
    SIM_TOLD_REPLACED,      /* a write is replaced within its entry though a reader has its version */
    SIM_WIPED_VOTES,        /* a wiped node takes the cluster for new, and votes at once */
    SIM_WIPED_FOLLOWS_ANY,  /* a wiped node follows a leader that was elected with its lost folder */
    SIM_LEVEL_WITHOUT_ALL,  /* the level rises without regard to one of the nodes */
    SIM_BASE_UNGUARDED, /* a write is logged as a change although a command in flight may remove its base */
    SIM_LOCK_SPLITS,    /* after a lock, batches may split transactions */
    /* only in runs with a mapped table */
    SIM_RECORD_REPLACES,   /* the record of a WB.ADD without a row replaces the pending delete of that row */
    SIM_NAMES_ALL,         /* each write names all columns */
    SIM_ALWAYS_MADE,       /* each write inserts its row if there is none */
    SIM_ABORT_FORGETS,     /* the columns that an aborted batch had named are forgotten */
    SIM_NOT_RESTATED,      /* each row is taken to be stored as it was sent */
    SIM_KEPT_NOT_REWOUND,  /* after time travel, flushed columns are not written again */
    SIM_MERGES_OLD_ROW,    /* a row that was loaded before a flush is merged into the copy after it */
    SIM_GONE_STAYS_NAMED,  /* columns stay named when others have deleted their row */
    SIM_DELETE_FORGOTTEN,  /* a write cancels the unflushed delete of its row */
    SIM_CASCADE_UNAWAITED, /* a parent is written before its delete's flush, unseen by other groups */
    SIM_DELETE_OVERTAKES,  /* a delete that cascades does not wait for the flush of earlier writes */
    SIM_MOVES_UNNOTICED,   /* nor for a move of its child that is set aside */
    SIM_LAST_COPY_FORGOTTEN, /* a soft delete discards the unflushed writes of its row */
    SIM_OWN_COPY_FORGOTTEN,  /* an insert has the columns of a row that SQL has inserted and deleted */
    /* only with --bad-table: see table_trouble.c */
    SIM_BUDGET_UNSHARED,  /* a table may take the whole dirty budget */
    SIM_REFUSALS_HOLD_UP, /* no row is flushed while a mapped row is in quarantine */
    SIM_AGES_STAY,        /* only with --max-age: a copy that was loaded once stays young. See table_ages.c */
    SIM_YOUNG_COPIES_TRUSTED,  /* likewise: a write is computed from a young copy, without a load */
    SIM_GONE_TRIGGERS_TRUSTED, /* likewise: after a switch to max_age, until the node has the mapping */
    /* only in runs with the watch: see table_watch.c */
    SIM_ABOVE_LAST_ID, /* a node asks for the changes above the last id, and forgets running transactions */
    SIM_GAP_IGNORED,   /* it ignores complete_from */
    SIM_EPOCH_IGNORED, /* it keeps its copies in a new epoch */
    /* only in runs with member changes: libraft without one of raft/libraft/replica_configuration.c's
     * answers */
    SIM_PLAIN_RECV,          /* it gets a configuration amid other entries */
    SIM_COMMIT_HIDDEN,       /* it gets a configuration before the commit of the previous one */
    SIM_STANDBY_NEVER_VOTES, /* also if it has missed its promotion */
    SIM_SNAPSHOT_ANY_TIME,   /* also with the configuration of another index */
    SIM_SPARE_IS_FED,        /* a voter may get its own demotion before the others do */
    /* only in runs with scripts */
    SIM_KEYS_UNLOADED, /* a key that a script finds is not loaded first */
    SIM_DRAFT_FORGETS, /* a draft is adopted although what it has read has changed */
    /* only with --tables: counters, events and merges */
    SIM_ADDITIONS_JOINED, /* a batch joins the additions of its row, as if all were as old as the first */
    SIM_BATCHES_MERGED,   /* stored additions name the last batch of their row, not their own */
    SIM_REWIND_TOO_FAR,   /* after time travel, additions of the database's last batch are due again */
    SIM_FORKS_IGNORED,    /* an abandoned database that returns is taken for an older copy */
    SIM_SET_KEPT,         /* any time travel repeats a set of a counter */
    SIM_LOAD_ADDS_AGAIN,  /* a load gets the sums of a batch in flight, although it has seen that batch */
    SIM_IDS_REPEATED,     /* a new leader may give an event the id of an earlier one */
    SIM_REWIND_REVIVES,   /* increments that a rewind repeats bring back a row that is marked as deleted */
    SIM_FLOOR_ONCE,       /* the increments of a flush are bounded by 0 together, and not one by one */
    /* only with --tables: ids in doubt, and wb.dropped */
    SIM_IDS_TRUSTED,          /* no id is in doubt after a failover */
    SIM_SURVIVOR_DOUBTED,     /* the last id that has survived is in doubt, too */
    SIM_DROPS_UNRECORDED,     /* the cache gives writes up without a record */
    SIM_DROPS_RECORDED_TWICE, /* the record of writes in flight stays although their batch commits */
    /* only with --tables: collections */
    SIM_DIRTY_NOT_PATCHED, /* the rows that are dirty when a load begins are not laid over its pages */
    SIM_STALE_IGNORED,     /* rows that change without a command are not brought into the copies */
    SIM_COPIES_REWOUND,    /* copies survive a rewind */
    SIM_COPIES_UNSWEPT,    /* copies survive the notification that all rows may have changed */
    /* only in runs with a key filter */
    SIM_DROPS_UNFILTERED, /* the key of an entry that leaves the state is not added to the filter */
    SIM_RESTORE_FILTERED, /* the filter goes on after a snapshot was restored */
    SIM_REWIND_FILTERED,  /* the filter goes on after time travel */
    /* only in runs with large values: see sim_large.c */
    SIM_HEADS_REWOUND,     /* a head is written again although its buckets may be lost */
    SIM_CUTS_UNORDERED,    /* a cut batch takes a head or a delete before the new buckets */
    SIM_OWNER_MISREAD,     /* the sweep looks for a head in the wrong key */
    SIM_REMOVAL_UNWRITTEN, /* the removal of a single member writes no bucket */
    /* only in runs in which servers have ids */
    SIM_SERVERS_FORGOTTEN, /* a server that the cluster has left is taken for a new one */
    SIM_SERVERS_UNLOGGED,  /* the list of servers is lost in a restart, and spreads by no log or greeting */
    /* only in runs with a recovery: see sim_recover_defects.c */
    SIM_FENCE_UNWATCHED,       /* a group is recovered although its leader still flushes */
    SIM_SILENT_IS_EMPTY,       /* a node that does not answer is taken for an emptied one */
    SIM_SECOND_LOG_SEEDS,      /* the seeder does not have the best log */
    SIM_LOG_NOT_APPLIED,       /* the seed lacks what the seeder does not know to be committed */
    SIM_OLD_SURVIVOR_KEPT,     /* a seeder that is behind the database keeps its keys */
    SIM_LATE_BATCH_IGNORED,    /* ... if a lost node has flushed after the plan was made */
    SIM_MISSED_SPLIT_KEPT,     /* a seeder that has missed a split keeps its slots */
    SIM_FLOOR_WITHOUT_GAP,     /* the floor is just above the known indexes */
    SIM_TERM_WITHOUT_GAP,      /* ... or just above the known terms */
    SIM_FRESH_IGNORED,         /* the plan is made before an emptied node has met the seeder */
    SIM_EACH_NODE_DECIDES,     /* any node that is asked makes a list */
    SIM_LIST_WITHOUT_GAP,      /* the list has the next version, although group 0 has lost lists */
    SIM_VOTES_IN_OLD_RECOVERY, /* an emptied node votes in a recovery from before its start */
    SIM_EMPTIED_SEEDS,         /* a seeder that has lost its folder seeds again */
    /* only in runs with a placement */
    SIM_MOVE_IGNORES_LISTS, /* a move ends although a voter has an older list */
    SIM_MOVE_IGNORES_LOGS,  /* ... or another configuration than the leader */
    SIM_NO_FLOOR,           /* replicas ignore the floor of their row */
    SIM_LIST_UNCONFIRMED,   /* a wiped node votes again by a list that nobody has confirmed */
    SIM_OFFSHOOT_UNSEEN, /* a node opens an offshoot that the list has not counted only if it has the seed */
    SIM_SPLITS_DIRTY,    /* a group splits although keys are dirty */
    SIM_SEEDS_AGAIN,     /* a seed that a replay makes replaces the log of the offshoot */
    SIM_SNAPSHOTS_NOT_HELD,    /* the origin takes snapshots while the offshoot depends on its log */
    SIM_OFFSHOOT_COUNTED_LAST, /* the planner counts an offshoot only when it has nothing else to do */
    SIM_KEYS_STAY_OWN,         /* the origin goes on serving the keys of its offshoot */
    SIM_SESSION_IDS_SHARED,    /* session ids do not contain the group */
    /* only in runs with the relay */
    SIM_SPLIT_BLAMED,       /* after a split, a command that has begun is refused like one that has not */
    SIM_WRITES_PASS_UNSEEN, /* a command is repeated although a later one has written its key */
    SIM_READS_PASS_UNSEEN,  /* ... or has read it */
    SIM_DOUBTS_REPEATED, /* a write whose outcome the old leader cannot tell is repeated without a question */
    SIM_IDS_IGNORED,     /* a write id counts only while its first try is in flight */
    SIM_DEFECTS
};

/* The name for wbsim --defect, as "lease"; NULL for SIM_SOUND. */
const char *sim_defect_name(enum sim_defect defect);
/* Switch @defect on for this process, or all off with SIM_SOUND. */
void sim_defect_set(enum sim_defect defect);
bool sim_defect_is_on(enum sim_defect defect);
/* Has a change lacked its base since then? The product would have aborted. */
bool sim_defect_base_was_missing(void);

#endif
