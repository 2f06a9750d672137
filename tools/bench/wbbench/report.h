/* The parts of a report that several benchmarks print, as text or as JSON. */
#ifndef WB_TOOLS_WBBENCH_REPORT_H
#define WB_TOOLS_WBBENCH_REPORT_H

#include <jansson.h>

#include "tools/bench/wbbench/histogram.h"

/* Returns 0 if @ns is 0. */
double report_per_second(uint64_t count, uint64_t ns);
/* Print one line with the count, the rate and the latencies in @h. Prints nothing if @h is empty. */
void report_latencies(const char *name, const struct histogram *h, uint64_t elapsed_ns);
/* The figures of report_latencies as a JSON object, which the caller owns. */
json_t *report_latencies_json(const struct histogram *h, uint64_t elapsed_ns);
/* Print one line with a name and a count. Prints nothing if the count is 0. */
void report_count(const char *what, uint64_t count);
/* Print @root on one line, and release it. */
void report_print_json(json_t *root);

#endif
