/* `wbbench flush`: how fast a cluster's flush writes to PostgreSQL, compared with a hand-written batch
 * upsert. In this folder that upsert is called the peer; it has nothing to do with the peers of Raft. */
#ifndef WB_TOOLS_WBBENCH_FLUSH_BENCH_H
#define WB_TOOLS_WBBENCH_FLUSH_BENCH_H

/* Run the benchmark; @argv begins with the word `flush`. Returns the program's exit code. */
int flush_bench_main(int argc, char **argv);

#endif
