/* `wbbench redis`: load over the Redis protocol, so that wbcache and other servers are measured alike. */
#ifndef WB_TOOLS_WBBENCH_REDIS_BENCH_H
#define WB_TOOLS_WBBENCH_REDIS_BENCH_H

/* Run the benchmark; @argv begins with the word `redis`. Returns the program's exit code. */
int redis_bench_main(int argc, char **argv);

#endif
