/* A real cluster for one test: wbnode processes and a private PostgreSQL in a folder of its own, started
 * and stopped by tools/cluster. Every call fails the running cmocka test, with the reason, when it does
 * not succeed. Threading: the test's main thread, except where stated otherwise. */
#ifndef WB_CLUSTER_TESTS_CLUSTER_H
#define WB_CLUSTER_TESTS_CLUSTER_H

#include <sys/types.h>

#include "proto/base/bytes.h"
#include "rpc/client/wbcache.h"

enum { CLUSTER_NODES_MAX = 48, CLUSTER_SETTINGS_MAX = 16 };

/* A NULL-terminated list of strings, as an argument. */
#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

/* The setting for a test that inserts into wb.entry by SQL, which the packages promise not to do. */
#define SQL_WRITES_ENTRY "sole_writer=false"

struct cluster_options {
    const char *database; /* NULL: a private PostgreSQL */
    const char *groups;   /* how many; NULL: as in scenario_defaults, or else in the packages */
    const char *zones;    /* how many; NULL: one. Node n is in zone (n - 1) % zones */
    bool adopt;
    bool accept_loss;
    bool no_wait;                               /* do not wait for ready leaders */
    bool netns;                                 /* each node runs in its own network namespace: see netns.h */
    const char *wbnode;                         /* the program to run; NULL: the build's wbnode */
    const char *settings[CLUSTER_SETTINGS_MAX]; /* "section.key=value", up to the first NULL */
};

struct cluster {
    bool started;
    unsigned nodes;
    unsigned groups; /* raised by cluster_scale */
    unsigned groups_at_birth;
    char dir[128];
    char addresses[1024]; /* of the nodes' client ports, as wbcache_open takes them */
    char database[512];   /* libpq DSN */
    char netns[32];       /* the namespace in which clients reach the nodes; "": the process's own */
    /* By node number, from 1; 0: does not run. cluster_refresh() updates them. */
    pid_t pids[CLUSTER_NODES_MAX + 1];
    pid_t pg_pid;
    struct wbcache *control; /* for the status; opened when needed */
    int guardian_fd;         /* see guardian.h */
    /* For the handles that are opened from now on; borrowed, may be NULL. */
    const struct wbcache_settings *settings;
};

/* Create a folder and start three nodes and PostgreSQL in it. Returns when each group has a ready leader, and
 * each node votes. @options (may be NULL) override scenario_defaults and the settings of the packages. */
void cluster_start(struct cluster *c, const struct cluster_options *options);
/* Start the processes that do not run, in the same folder. The settings are kept from the first start. */
void cluster_start_again(struct cluster *c, const struct cluster_options *options);
/* The same for @node alone, which keeps options->wbnode. Returns when it answers. */
void cluster_start_node(struct cluster *c, unsigned node, const struct cluster_options *options);
/* Add and start nodes until the cluster has @nodes. Returns when they are ready. */
void cluster_grow(struct cluster *c, unsigned nodes);
/* Run `wbclient scale --groups @groups`. Returns when no split or move is left. */
void cluster_scale(struct cluster *c, unsigned groups);
/* Stop everything. @keep: keep the folder and print its path. Harmless when never started. */
void cluster_end(struct cluster *c, bool keep);

void cluster_kill(struct cluster *c, unsigned node);   /* SIGKILL; returns when it is gone */
void cluster_pause(struct cluster *c, unsigned node);  /* SIGSTOP */
void cluster_resume(struct cluster *c, unsigned node); /* SIGCONT */
/* Drop everything that @node and the other nodes send each other, without an error. Clients and PostgreSQL
 * still reach it. With options.netns only. */
void cluster_cut(struct cluster *c, unsigned node);
void cluster_heal(struct cluster *c, unsigned node);
void cluster_stop_node(struct cluster *c, unsigned node);
/* Delete the data of @node, which does not run. */
void cluster_empty_folder(struct cluster *c, unsigned node);
void cluster_restart(struct cluster *c, unsigned node); /* returns when it answers */
/* Kill all nodes with SIGKILL and shut PostgreSQL down in immediate mode, at once. Returns when all have
 * ended. */
void cluster_kill_everything(struct cluster *c);
void cluster_pg_stop(struct cluster *c, bool immediate);
void cluster_pg_start(struct cluster *c);
void cluster_pg_restart(struct cluster *c, bool immediate);

/* Run tools/cluster with @arguments (NULL-terminated) for this folder. Returns its exit code. */
int cluster_tool(struct cluster *c, const char *const *arguments, char *output, size_t output_len);
/* Update which processes run. */
void cluster_refresh(struct cluster *c);

/* Open a handle whose calls have this deadline (0: the library's default). Close it with wbcache_close. */
struct wbcache *cluster_open_cache(const struct cluster *c, unsigned deadline_ms);

/* Return the status of all nodes, or NULL when none answers. Free it with wbcache_status_free. */
struct wbcache_status *cluster_status(struct cluster *c);
/* Find @group of @node in @status. NULL: the node did not answer, or does not hold the group. */
const struct wbcache_group_status *cluster_group(
    const struct wbcache_status *status, unsigned node, unsigned group);
const struct wbcache_node_status *cluster_node(const struct wbcache_status *status, unsigned node);
/* Find @group of its ready leader in @status. NULL: there is none. *@node (may be NULL) gets the leader's
 * number. */
const struct wbcache_group_status *cluster_leader_of(
    const struct wbcache_status *status, unsigned group, unsigned *node);

/* Wait until @group has a ready leader, and return its number. */
unsigned cluster_leader(struct cluster *c, unsigned group);
/* A condition for cluster_wait: does each of the nodes 1 to 3 lead a group? */
bool cluster_each_node_leads(struct cluster *c, void *data);
/* The same for a leader that is not @not_node. */
unsigned cluster_other_leader(struct cluster *c, unsigned group, unsigned not_node);
/* Wait until every group has a ready leader. */
void cluster_wait_ready(struct cluster *c);
/* Wait until @node has applied, in every group that it holds, what the leader had applied when this was
 * called. */
void cluster_wait_caught_up(struct cluster *c, unsigned node);
/* Wait until @node reports @standing, such as "voter". */
void cluster_wait_standing(struct cluster *c, unsigned node, const char *standing);
/* Wait until all replicas have compared their states with their leaders', at an index that was not applied
 * yet when this was called. Fails the test if they differ. Needs a short raft.state_check_ms. */
void cluster_wait_compared(struct cluster *c);
/* Wait until nothing is dirty: every leader's flushed index is its applied index. */
void cluster_wait_clean(struct cluster *c, unsigned timeout_ms);
/* Wait until the leader of @group, ready or not, reports the flush state @state. */
void cluster_wait_flush_state(struct cluster *c, unsigned group, const char *state, unsigned timeout_ms);

/* Poll @condition until it holds. Fails the test after @timeout_ms with @what and the status. */
void cluster_wait(struct cluster *c, const char *what, unsigned timeout_ms,
    bool (*condition)(struct cluster *c, void *data), void *data);

/* Return the end of @node's log (0: PostgreSQL's), for cluster_log_find. */
long cluster_log_place(struct cluster *c, unsigned node);
/* Find the first line after @place that contains all of @words (NULL-terminated), ignoring case, and print
 * it. Returns the place after it, or -1. */
long cluster_log_find(struct cluster *c, unsigned node, long place, const char *const *words);
/* The same, but wait for the line. */
long cluster_log_wait(struct cluster *c, unsigned node, long place, const char *const *words);

/* From /proc; 0 when the process has ended. Any thread. */
uint64_t process_cpu_ms(pid_t pid); /* user and system time */
uint64_t process_resident_bytes(pid_t pid);
uint64_t process_peak_resident_bytes(pid_t pid); /* since its start */
uint64_t process_wakeups(pid_t pid);             /* how often the main thread went to sleep */
/* How long the main thread ran, and how long it waited for a processor. Zero when the kernel does not
 * tell. */
struct process_times {
    uint64_t run_ns, wait_ns;
};
struct process_times process_times(pid_t pid);

#endif
