/* The times that `wbbench flush` has measured, and the medians and ratios computed from them. Pure. */
#ifndef WB_TOOLS_WBBENCH_FLUSH_FIGURES_H
#define WB_TOOLS_WBBENCH_FLUSH_FIGURES_H

#include <stdbool.h>
#include <stdint.h>

enum { FLUSH_RUNS_MAX = 99, FLUSH_PEERS = 3 };

/* The runs of one writer: the cluster's flush, or the peer with one batch size. Starts zeroed. */
struct flush_side {
    uint32_t batch_rows;
    unsigned runs;
    double seconds[FLUSH_RUNS_MAX];
    double cpu_seconds[FLUSH_RUNS_MAX]; /* PostgreSQL's processor time; negative if unknown */
};

/* One workload, such as updates, as written by the cluster and by the peer with each of its batch sizes. */
struct flush_part {
    const char *name;
    uint32_t rows;
    const struct flush_part *entry; /* for a mapped table, this workload on the table `entry`; else NULL */
    struct flush_side cache;
    struct flush_side peers[FLUSH_PEERS];
};

/* Add a run. Returns false, and adds nothing, if there are FLUSH_RUNS_MAX runs already. */
bool flush_side_add(struct flush_side *s, double seconds, double cpu_seconds);
/* The median time of the runs; 0 if there are none. */
double flush_side_seconds(const struct flush_side *s);
double flush_side_rows_per_second(const struct flush_side *s, uint32_t rows);
/* PostgreSQL's median processor time for each row, in microseconds. Negative if unknown. */
double flush_side_cpu_us_per_row(const struct flush_side *s, uint32_t rows);

/* The peer's fastest batch size, or NULL when none ran. */
const struct flush_side *flush_part_best_peer(const struct flush_part *p);
/* The cluster's rate divided by the rate of the best peer; 0 if either did not run. */
double flush_part_ratio(const struct flush_part *p);

/* The fields of /proc/PID/stat that wbbench needs. */
struct flush_proc_stat {
    int parent;
    uint64_t ticks;          /* the process's own user and system time */
    uint64_t children_ticks; /* of children that ended and were waited for */
};
/* Returns false if @text is not the content of a /proc/PID/stat file. */
bool flush_proc_stat_parse(const char *text, struct flush_proc_stat *out);

#endif
