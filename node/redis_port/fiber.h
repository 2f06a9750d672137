/* A fiber (coroutine): a function with a stack of its own, which takes turns with its caller on one thread.
 * Long scripts run in fibers, so that they can be suspended in the middle of a call. */
#ifndef WB_NODE_FIBER_H
#define WB_NODE_FIBER_H

#include <stdbool.h>

struct fiber;

/* The function begins at the first fiber_run. */
struct fiber *fiber_create(void (*function)(void *data), void *data);
/* Run the function until it yields or returns. If it has returned, @f is freed and the result is true. */
bool fiber_run(struct fiber *f);
/* From within the function: go back to the caller of fiber_run. */
void fiber_yield(struct fiber *f);

#endif
