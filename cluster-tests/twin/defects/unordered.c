/* Replaces row_order_wait_before_log in wbnode (the linker's --wrap): a write that does not commute with
 * others, such as a delete that can cascade, does not wait for a flush. */
#include "node/group/requests/rounds/row_order.h"

bool __wrap_row_order_wait_before_log(struct flush_rounds *f, struct transaction *t);

bool __wrap_row_order_wait_before_log(struct flush_rounds *f, struct transaction *t)
{
    (void)f;
    (void)t;
    return false;
}
