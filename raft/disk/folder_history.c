#include "raft/disk/folder_history.h"

#include <string.h>

void folder_history_add(struct folder_history *h, uint64_t wall_ms, uint64_t entries, bool forget)
{
    uint64_t start_ms = wall_ms > h->starts[0].start_ms ? wall_ms : h->starts[0].start_ms + 1;
    memmove(h->starts + 1, h->starts, sizeof h->starts - sizeof h->starts[0]);
    h->starts[0] = (struct folder_position){.start_ms = start_ms, .entries = entries};
    if (forget) {
        h->since_ms = start_ms;
    }
}

bool folder_history_lacks(const struct folder_history *h, struct folder_position seen, uint64_t entries)
{
    if (seen.start_ms == 0 || seen.start_ms < h->since_ms) {
        return false;
    }
    /* The start in @seen may be older than all that are kept, for example after a supervisor has retried a
     * failing start many times. Then only the numbers of entries can be compared. */
    const struct folder_position *oldest = &h->starts[FOLDER_HISTORY_STARTS - 1];
    if (seen.start_ms < oldest->start_ms) {
        return seen.entries > oldest->entries;
    }
    for (unsigned i = 0; i < FOLDER_HISTORY_STARTS; i++) {
        if (h->starts[i].start_ms == seen.start_ms) {
            return seen.entries > (i == 0 ? entries : h->starts[i - 1].entries);
        }
    }
    return true;
}

uint64_t folder_history_entries_after(const struct folder_history *h, struct folder_position seen)
{
    unsigned i = 0;
    while (i + 1 < FOLDER_HISTORY_STARTS && h->starts[i + 1].start_ms > seen.start_ms) {
        i++;
    }
    return h->starts[i].entries;
}
