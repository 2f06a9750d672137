/* The identity of a data folder: its random id, whether its node may vote, and the ids of the folders that
 * the other nodes were seen with. A node that shows up with another id has lost its earlier folder. Pure. */
#ifndef WB_RAFT_IDENTITY_H
#define WB_RAFT_IDENTITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "proto/limits.h"

/* May a node vote? The numbers are those of the peer protocol. roster.h has the transitions. */
enum standing {
    STANDING_NEW = 0,         /* no: the folder was empty, and it is not known yet whether the node is new */
    STANDING_CATCHING_UP = 1, /* no: the node has lost an earlier log */
    STANDING_VOTER = 2,
};
const char *standing_name(enum standing standing);

enum {
    /* Stands for a peer's folder of format 1, which had no id. Random ids are above it. */
    FOLDER_ID_OF_FORMAT_1 = 1,
    IDENTITY_FOLDERS_MAX = 4,
    IDENTITY_TEXT_BYTES_MAX = 16 * 1024,
};

struct identity_peer {
    uint64_t node_id; /* 0: this place is free */
    /* The folder in use, then the earlier ones, newest first; 0: none. */
    uint64_t folder_ids[IDENTITY_FOLDERS_MAX];
};

struct identity {
    uint64_t folder_id; /* random */
    enum standing standing;
    uint32_t level; /* the highest feature level that a group in this folder has reached */
    struct identity_peer peers[LIMIT_NODES];
    /* Only under a placement. A bit for each group whose log has had entries: if that log is gone, it was
     * lost. And the entries of deleted logs, which still count for the folder's position
     * (folder_history.h). */
    uint64_t logs[LIMIT_GROUPS / 64];
    uint64_t dropped_entries;
};

bool identity_has_log(const struct identity *self, uint32_t group);
void identity_set_log(struct identity *self, uint32_t group, bool has);

/* The identity of an empty folder. */
struct identity identity_of_new_folder(uint64_t random);

/* Does @self know of a folder of @node_id other than @folder_id? */
bool identity_met_other_folder(const struct identity *self, uint64_t node_id, uint64_t folder_id);
/* Is @folder_id the folder that @node_id is known to use? */
bool identity_is_current(const struct identity *self, uint64_t node_id, uint64_t folder_id);
/* Has another folder of @node_id taken the place of @folder_id? */
bool identity_is_replaced(const struct identity *self, uint64_t node_id, uint64_t folder_id);
/* Remember the folder of a peer, and return whether @self has changed. The folder replaces an earlier one
 * only if it is @in_use, which means that its node votes or acknowledges entries. Until then the operator may
 * still put the earlier folder back. */
bool identity_remember(struct identity *self, uint64_t node_id, uint64_t folder_id, bool in_use);
/* The index of @node_id in self->peers, or else the first free index. The array has one element more than a
 * node can have peers. If edits of the list of nodes have filled it nevertheless, the last element is
 * reused. */
unsigned identity_place(const struct identity *self, uint64_t node_id);
/* Remove self->peers[@place]. */
void identity_forget(struct identity *self, unsigned place);

/* Convert to lines of key=value and back. False: @text is not exactly what identity_print writes. */
void identity_print(const struct identity *self, char out[IDENTITY_TEXT_BYTES_MAX]);
bool identity_parse(const char *text, struct identity *out);

#endif
