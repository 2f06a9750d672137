/* Replaces state_row_is_remake in wbnode (the linker's --wrap): if a key is deleted and written again before
 * one flush, the flush leaves out the DELETE. Write-through is not affected. */
#include "node/state/rows/state_remake.h"

bool __wrap_state_row_is_remake(const struct state_row *row);

bool __wrap_state_row_is_remake(const struct state_row *row)
{
    (void)row;
    return false;
}
