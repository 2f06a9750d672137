/* Tells a data folder from an older copy of itself, such as a restored snapshot of its machine. Pure.
 *
 * A node tells its peers its position, they remember it, and they repeat it to the node. A folder that has
 * never been at that position is an older copy. No crash can make a folder look like one, because a position
 * has only what is durable and is never taken back: a start is stored before it is told, and the entries
 * are committed and on disk, so Raft never truncates them. The clock only makes the starts differ. */
#ifndef WB_RAFT_FOLDER_HISTORY_H
#define WB_RAFT_FOLDER_HISTORY_H

#include <stdbool.h>
#include <stdint.h>

enum { FOLDER_HISTORY_STARTS = 16 };

struct folder_position {
    uint64_t start_ms; /* names a start of the node: its wall clock, but above all earlier ones. 0: none */
    uint64_t entries;  /* log entries of all groups together */
};

/* Only of uint64_t, like the next struct: data_dir.c stores them word by word. */
struct folder_history {
    uint64_t since_ms;                                    /* earlier starts are forgotten */
    struct folder_position starts[FOLDER_HISTORY_STARTS]; /* the newest first, with the entries found then */
};

/* Where a peer's folder was last seen. */
struct folder_sighting {
    uint64_t node_id, folder_id;
    struct folder_position position;
};

/* Add a start that has found @entries. With @forget, no earlier position is judged any more. */
void folder_history_add(struct folder_history *h, uint64_t wall_ms, uint64_t entries, bool forget);
/* Does the folder lack @seen? @entries: the most that it has told since its newest start. */
bool folder_history_lacks(const struct folder_history *h, struct folder_position seen, uint64_t entries);
/* The entries at the first start after @seen, or else at the newest one. */
uint64_t folder_history_entries_after(const struct folder_history *h, struct folder_position seen);

#endif
