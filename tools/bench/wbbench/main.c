/* wbbench has three benchmarks, each in its own folder:
 *   wbbench         native/  load over wbcache's client protocol
 *   wbbench redis   redis/   load over the Redis protocol, for wbcache or any other server
 *   wbbench flush   flush/   the speed of the flush to PostgreSQL
 * The first two share the load loop in load.c. All three parse their options with option_table.c. */
#include <signal.h>
#include <string.h>

#include <sys/resource.h>

#include "proto/base/alloc.h"
#include "tools/bench/wbbench/flush/flush_bench.h"
#include "tools/bench/wbbench/native/native_bench.h"
#include "tools/bench/wbbench/redis/redis_bench.h"

/* Each client has a connection to each node, which can exceed the usual soft limit of 1,024 descriptors. */
static void raise_descriptors(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        (void)setrlimit(RLIMIT_NOFILE, &limit);
    }
}

int main(int argc, char **argv)
{
    alloc_abort_for_buffers();
    signal(SIGPIPE, SIG_IGN);
    if (argc > 1 && strcmp(argv[1], "flush") == 0) {
        return flush_bench_main(argc - 1, argv + 1);
    }
    raise_descriptors();
    if (argc > 1 && strcmp(argv[1], "redis") == 0) {
        return redis_bench_main(argc - 1, argv + 1);
    }
    return native_bench_main(argc, argv);
}
