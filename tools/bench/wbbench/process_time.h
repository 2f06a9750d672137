/* Reads from /proc how much processor time a process on this machine has used. */
#ifndef WB_TOOLS_WBBENCH_PROCESS_TIME_H
#define WB_TOOLS_WBBENCH_PROCESS_TIME_H

#include "tools/bench/wbbench/flush/flush_figures.h"

/* Read /proc/@pid/stat. Returns false if the process does not exist or is not visible. */
bool process_stat(int pid, struct flush_proc_stat *out);
/* The processor seconds that @pid has used, to the precision of the kernel's tick (usually 10 ms). With
 * @children, running and ended child processes are included. Negative if unknown. */
double process_seconds(int pid, bool children);

#endif
