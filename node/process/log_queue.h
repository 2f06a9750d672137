/* Keeps a reader of standard error that stalls from stopping the node. Lines wait in a queue, and a thread
 * writes them; a full queue drops its oldest lines, so that the last words before an exit are kept.
 *
 * A thread serves pipes, sockets and terminals alike. O_NONBLOCK would also affect the other processes that
 * share the open file, such as the shell. Like standard error itself, the queue belongs to the process. */
#ifndef WB_NODE_PROCESS_LOG_QUEUE_H
#define WB_NODE_PROCESS_LOG_QUEUE_H

#include <stdbool.h>
#include <stdint.h>

/* Replace `stderr` with a stream into the queue. Call it once, before other threads start. A regular file has
 * no reader to wait for, and is still written directly. @node_id is for the event log-dropped. */
void log_queue_start(uint64_t node_id);

/* Wait up to 3 seconds until all lines are written, and return whether they are. exit() does this by itself.
 * May be called from a signal handler, and without log_queue_start. */
bool log_queue_drain(void);

/* The number of lines lost since the start. Any thread. */
uint64_t log_queue_dropped(void);

#endif
