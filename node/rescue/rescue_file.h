/* The keys that a rescue does not write to PostgreSQL, as JSON lines for wbclient import
 * (docs/guides/import-export.md). */
#ifndef WB_NODE_RESCUE_FILE_H
#define WB_NODE_RESCUE_FILE_H

#include <stdio.h>

#include "node/state/state_progress.h"

/* Write a line for each dirty key of @state, and return their number. If @reason is NULL, a key in quarantine
 * gets PostgreSQL's message as its reason. If @out is NULL, the keys are only counted. The caller checks
 * ferror(@out). */
uint64_t rescue_file_add_dirty_keys(FILE *out, const struct state *state, const char *reason);

/* Likewise, for the keys that @progress leaves undecided (state_progress.h). */
uint64_t rescue_file_add_undecided_keys(
    FILE *out, const struct state *state, const struct progress *progress, const char *reason);

#endif
