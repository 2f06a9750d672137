/* Detects that a data folder is an older copy of itself, for example after its machine was restored from a
 * snapshot. Pure.
 *
 * A folder's position is a pair: the time of the node's latest start, and the number of its log entries. A
 * node tells its peers its position. The peers remember the position, and repeat it in their greetings. If
 * the folder has never been at that position, it is an older copy.
 *
 * A crash cannot cause a false alarm, because both parts of a position are durable. A start is stored before
 * peers are told of it. Only entries that are committed and on disk count, and Raft never truncates those.
 * The wall clock only serves to give each start a different number. */
#ifndef WB_RAFT_FOLDER_HISTORY_H
#define WB_RAFT_FOLDER_HISTORY_H

#include <stdbool.h>
#include <stdint.h>

enum { FOLDER_HISTORY_STARTS = 16 };

struct folder_position {
    /* Identifies a start of the node: its wall clock time, raised if needed above all earlier starts; 0:
     * none. */
    uint64_t start_ms;
    uint64_t entries; /* log entries of all groups together */
};

/* This struct and the next may contain only uint64_t, because data_dir.c stores them word by word. */
struct folder_history {
    uint64_t since_ms; /* positions of starts before this one are not compared */
    /* The last starts, newest first, each with the number of entries that the logs had at that start. */
    struct folder_position starts[FOLDER_HISTORY_STARTS];
};

/* A peer's folder, and the position at which this node last saw it. */
struct folder_sighting {
    uint64_t node_id, folder_id;
    struct folder_position position;
};

/* Add a start at which the folder had @entries. With @forget, folder_history_lacks returns false for all
 * positions from before this start. */
void folder_history_add(struct folder_history *h, uint64_t wall_ms, uint64_t entries, bool forget);
/* Has the folder never been at the position @seen? @entries is the highest number that the node has told its
 * peers since its newest start. */
bool folder_history_lacks(const struct folder_history *h, struct folder_position seen, uint64_t entries);
/* How many entries the logs had at the first start after @seen. If there is none, at the newest start. */
uint64_t folder_history_entries_after(const struct folder_history *h, struct folder_position seen);

#endif
