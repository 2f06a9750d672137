/* Plain `wbbench`: load over wbcache's own client protocol. */
#ifndef WB_TOOLS_WBBENCH_NATIVE_BENCH_H
#define WB_TOOLS_WBBENCH_NATIVE_BENCH_H

/* Run the benchmark. Returns the program's exit code. */
int native_bench_main(int argc, char **argv);

#endif
