/* The keys that a rescue does not write to PostgreSQL, as JSON lines for wbclient import
 * (docs/import-export.md). */
#ifndef WB_NODE_RESCUE_FILE_H
#define WB_NODE_RESCUE_FILE_H

#include <stdio.h>

#include "node/state/state.h"

/* Write a line for each dirty key of @state, and return how many. @reason NULL: PostgreSQL's message, for a
 * key in quarantine. @out NULL: only count. Check ferror(@out). */
uint64_t rescue_file_add_dirty_keys(FILE *out, const struct state *state, const char *reason);

#endif
