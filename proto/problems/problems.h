/* Derives from the statuses of the nodes what is wrong with a cluster, and what to do about it. `wbclient
 * status`, `top`, `node list`, the web page and the metric wbcache_problem all show this list, and make no
 * judgement of their own. The rules are in node_rules.c, group_rules.c and placement_rules.c; causes.c says
 * which problem follows from which. Pure. */
#ifndef WB_PROTO_PROBLEMS_PROBLEMS_H
#define WB_PROTO_PROBLEMS_PROBLEMS_H

#include "proto/base/status.h"
#include "proto/client.pb-c.h"
#include "proto/maps/maps.h"
#include "proto/cluster/cluster_nodes.h"

/* X(NAME, word, severity), in the order in which problems are shown. Alerts and scripts depend on the words.
 * Each word has a row in docs/reference/status.md. */
#define PROBLEM_MAP(X)                                                                                       \
    X(MAJORITY_EMPTIED, "majority-emptied", CRITICAL)                                                        \
    X(NO_MAJORITY, "no-majority", CRITICAL)                                                                  \
    X(NO_LEADER, "no-leader", CRITICAL)                                                                      \
    X(REPLICAS_DIFFER, "replicas-differ", CRITICAL)                                                          \
    X(WRITES_IN_DOUBT, "writes-in-doubt", CRITICAL)                                                          \
    X(ROWS_LOST, "rows-lost", CRITICAL)                                                                      \
    X(VALUE_INCOMPLETE, "value-incomplete", CRITICAL)                                                        \
    X(IDS_IN_DOUBT, "ids-in-doubt", CRITICAL)                                                                \
    X(SERVERS_DIFFER, "servers-differ", CRITICAL)                                                            \
    X(FLUSH_HALTED, "flush-halted", CRITICAL)                                                                \
    X(DIRTY_BUDGET, "dirty-budget", CRITICAL)                                                                \
    X(DISK_LOW, "disk-low", CRITICAL)                                                                        \
    X(BROKEN_MAPPING, "broken-mapping", CRITICAL)                                                            \
    X(NO_ANSWER, "no-answer", WARNING)                                                                       \
    X(CUT_OFF, "cut-off", WARNING)                                                                           \
    X(LINK_CUT, "link-cut", WARNING)                                                                         \
    X(NO_VOTE, "no-vote", WARNING)                                                                           \
    X(LEADER_UNHEARD, "leader-unheard", WARNING)                                                             \
    X(REPLICA_BEHIND, "replica-behind", WARNING)                                                             \
    X(VOTERS_CHANGE, "voters-change", WARNING)                                                               \
    X(MOVE_STUCK, "move-stuck", WARNING)                                                                     \
    X(SPLIT_STUCK, "split-stuck", WARNING)                                                                   \
    X(NO_SPARE, "no-spare", WARNING)                                                                         \
    X(NO_FREE_CONNECTION, "no-free-connection", WARNING)                                                     \
    X(COMMIT_WAITS, "commit-waits", WARNING)                                                                 \
    X(DATABASE_AWAY, "database-away", WARNING)                                                               \
    X(DATABASE_UNREACHABLE, "database-unreachable", WARNING)                                                 \
    X(FLUSH_FAILS, "flush-fails", WARNING)                                                                   \
    X(PORT_FULL, "port-full", WARNING)                                                                       \
    X(REQUESTS_REFUSED, "requests-refused", WARNING)                                                         \
    X(CLIENTS_REFUSED, "clients-refused", WARNING)                                                           \
    X(RECOVERING, "recovering", WARNING)                                                                     \
    X(PAUSED, "paused", WARNING)                                                                             \
    X(ROWS_SET_ASIDE, "rows-set-aside", WARNING)                                                             \
    X(GROUP_AWAITED, "group-awaited", WARNING)                                                               \
    X(FLUSH_BEHIND, "flush-behind", WARNING)                                                                 \
    X(QUARANTINE, "quarantine", WARNING)                                                                     \
    X(NEAR_LIMIT, "near-limit", WARNING)                                                                     \
    X(WRITE_IDS_FORGOTTEN, "write-ids-forgotten", WARNING)                                                   \
    X(WATCH_LOST, "watch-lost", WARNING)                                                                     \
    X(WATCH_LATE, "watch-late", WARNING)                                                                     \
    X(OLD_COPIES, "old-copies", WARNING)                                                                     \
    X(SEQUENCE_BEHIND, "sequence-behind", WARNING)                                                           \
    X(CHANGES_PILE_UP, "changes-pile-up", WARNING)                                                           \
    X(OLD_TRIGGERS, "old-triggers", WARNING)                                                                 \
    X(CLOCK_AHEAD, "clock-ahead", WARNING)                                                                   \
    X(RELOAD_FAILED, "reload-failed", WARNING)                                                               \
    X(LOGIN_REFUSED, "login-refused", WARNING)                                                               \
    X(TLS_REFUSED, "tls-refused", WARNING)                                                                   \
    X(CERTIFICATE_EXPIRES, "certificate-expires", WARNING)                                                   \
    X(UNPROTECTED, "unprotected", WARNING)                                                                   \
    X(MIGRATION_FAILED, "migration-failed", WARNING)                                                         \
    X(LEADER_STARTING, "leader-starting", NOTE)                                                              \
    X(TWO_VOTERS, "two-voters", NOTE)                                                                        \
    X(SCALING, "scaling", NOTE)                                                                              \
    X(NODE_CHANGE, "node-change", NOTE)                                                                      \
    X(FEW_ZONES, "few-zones", NOTE)                                                                          \
    X(FEW_GROUPS, "few-groups", NOTE)                                                                        \
    X(UPGRADE, "upgrade", NOTE)                                                                              \
    X(UNWATCHED, "unwatched", NOTE)                                                                          \
    X(NOT_IN_ADDS, "not-in-adds", NOTE)

enum problem_kind {
#define X(name, word, severity) PROBLEM_##name,
    PROBLEM_MAP(X)
#undef X
        PROBLEM_KINDS
};

enum problem_severity { PROBLEM_CRITICAL, PROBLEM_WARNING, PROBLEM_NOTE, PROBLEM_SEVERITIES };

/* Who may see a quote: PostgreSQL's messages may contain any row, and a node's configuration has secrets. */
enum problem_readers { PROBLEM_FOR_ALL, PROBLEM_FOR_READERS_OF_ALL_ROWS, PROBLEM_FOR_ADMINS };

/* Each text is one line of UTF-8 without control characters, ends with a 0, and may be empty. */
struct problem {
    enum problem_kind kind;
    uint64_t nodes[LIMIT_NODES]; /* the ids of the affected nodes */
    unsigned n_nodes;
    bool groups[LIMIT_GROUPS];
    struct buf title; /* "node 3 does not answer" */
    struct buf text;  /* the consequences */
    struct buf quote; /* a message from a node or from PostgreSQL */
    struct buf todo;  /* the advice; backquotes mark commands */
    enum problem_readers quote_readers;
    enum status refusal; /* of PROBLEM_REQUESTS_REFUSED */
    /* The item of the same list from which this problem follows, and whose advice it has; or NULL. */
    struct problem *cause;
    /* People are shown only the cause. JSON and metrics have all problems: a program may wait for any. */
    bool hidden;
};

struct problems {
    struct problem *items; /* the worst first */
    size_t n;
};

struct problems_node {
    uint64_t id;
    const char *address;              /* for clients */
    const Wbrpc__StatusReply *status; /* NULL if the node did not answer */
    /* If `status` is NULL: the enum status that says why. */
    int code;
    bool disk_low; /* is known in another way than from `status` */
};

struct problems_input {
    struct problems_node nodes[LIMIT_NODES];
    unsigned n_nodes;
    uint64_t asker_id;                   /* the node that collected the statuses; 0 if a client did */
    const struct cluster_nodes *members; /* the newest list; NULL: none is known */
    const struct maps *maps;             /* the newest mappings, or NULL */
};

/* @in is borrowed until return. Cannot fail. Release @out with problems_deinit. */
void problems_find(const struct problems_input *in, struct problems *out);
void problems_deinit(struct problems *problems);

bool problem_names_node(const struct problem *p, uint64_t id);
const char *problem_word(enum problem_kind kind);
enum problem_severity problem_severity(enum problem_kind kind);
/* "critical", "warning", "note" */
const char *problem_severity_name(enum problem_kind kind);

/* Append @n @ids, with runs as ranges: "2, 4-19". */
void problem_write_ranges(const uint64_t *ids, size_t n, struct buf *out);

/* What @status, which may be NULL, says of its node's replica of @group. NULL: the node does not hold it. */
const Wbrpc__GroupStatus *status_reply_group(const Wbrpc__StatusReply *status, uint32_t group);

/* Is any of @maps (may be NULL) read, so that changes by others matter? Events are never read. */
bool problem_maps_need_watch(const struct maps *maps);
/* What to do about a flush error of @class; "" for an unknown class. */
const char *problem_flush_advice(const char *class, const char *error);
/* Turn a GroupStatus.change_waits_for into the words that follow "node N", such as "is catching up". Returns
 * NULL if @word does not blame a node. */
const char *problem_change_obstacle(const char *word);

/* Make @text one printable line. Each run of white space becomes one blank. Control characters, and bytes
 * that are not UTF-8, become \xHH. */
void problem_make_printable(struct buf *text);

#endif
