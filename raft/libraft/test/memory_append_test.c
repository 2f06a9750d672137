/* Running hosts whose folders count as tmpfs, wherever they are. */
#include <errno.h>
#include <linux/aio_abi.h>
#include <stdatomic.h>
#include <sys/uio.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "raft/raft_host_private.h"
#include "raft/test/test_cluster.h"

static struct test_cluster cluster;
static unsigned proposed;
static bool in_memory;
static enum { FAULT_NONE, FAULT_ERROR, FAULT_SHORT } fault;
static unsigned own_writes;
static atomic_uint library_writes;

bool __wrap_data_dir_is_in_memory(const char *path);
bool __wrap_data_dir_is_in_memory(const char *path)
{
    return in_memory;
}

int __real_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests);
int __wrap_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests);
int __wrap_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests)
{
    library_writes++;
    return __real_UvOsIoSubmit(context, n, requests);
}

ssize_t __real_pwritev2(int fd, const struct iovec *bytes, int n, off_t offset, int flags);
ssize_t __wrap_pwritev2(int fd, const struct iovec *bytes, int n, off_t offset, int flags);
ssize_t __wrap_pwritev2(int fd, const struct iovec *bytes, int n, off_t offset, int flags)
{
    /* Threads of the pool fill new segments with zeros, and the loop does so for libraft's probe. */
    if (gettid() != getpid() || proposed == 0) {
        return __real_pwritev2(fd, bytes, n, offset, flags);
    }
    own_writes++;
    assert_true(flags & RWF_DSYNC);
    if (fault == FAULT_ERROR) {
        errno = ENOSPC;
        return -1;
    }
    return fault == FAULT_SHORT ? (ssize_t)bytes->iov_len - 1 : __real_pwritev2(fd, bytes, n, offset, flags);
}

static bool all_have_stored(void)
{
    for (unsigned i = 0; i < TEST_NODES; i++) {
        struct replica_info info;
        replica_info(&cluster.nodes[i].host->groups[0].replica, &info);
        if (info.stored_index != info.last_index) {
            return false;
        }
    }
    return true;
}

/* Propose @n entries in one turn of the loop, and wait until all nodes have them. */
static void replicate(unsigned n, size_t bytes)
{
    proposed += n;
    test_propose(&cluster, 0, n, bytes);
    TEST_WAIT(&cluster, test_applied(&cluster, 0, proposed) && all_have_stored());
}

static void open_cluster(bool on_tmpfs)
{
    in_memory = on_tmpfs;
    fault = FAULT_NONE;
    proposed = 0;
    test_cluster_open(&cluster, 1);
    test_cluster_open_nodes(&cluster);
    TEST_WAIT(&cluster, test_leader(&cluster, 0) != NULL);
    replicate(1, 64);
    for (unsigned i = 0; i < TEST_NODES; i++) { /* an election would add an entry */
        raft_set_election_timeout(&cluster.nodes[i].host->groups[0].replica.raft, 20 * 1000);
    }
    own_writes = 0;
    library_writes = 0;
}

/* Start all nodes again, so that their entries come from the files. */
static void expect_entries_in_files(void)
{
    unsigned expected = proposed;
    proposed = 0;
    uint64_t hash = cluster.nodes[0].groups[0].hash;
    for (unsigned i = 0; i < TEST_NODES; i++) {
        test_node_close(&cluster.nodes[i]);
    }
    test_cluster_open_nodes(&cluster);
    TEST_WAIT(&cluster, test_applied(&cluster, 0, expected));
    assert_int_equal(cluster.nodes[0].groups[0].hash, hash);
    test_cluster_close(&cluster);
}

TEST(leader_and_followers_write_to_tmpfs_without_the_pool)
{
    open_cluster(true);
    for (unsigned i = 0; i < 10; i++) {
        replicate(1, 1000);
    }
    assert_int_equal(own_writes, 10 * TEST_NODES);
    assert_int_equal(library_writes, 0);
    expect_entries_in_files();
}

TEST(the_loop_never_waits_for_a_disk)
{
    open_cluster(false);
    replicate(1, 64);
    assert_int_equal(own_writes, 0);
    expect_entries_in_files();
}

TEST(libraft_repeats_a_failed_or_short_write)
{
    open_cluster(true);
    fault = FAULT_ERROR;
    replicate(1, 64);
    fault = FAULT_SHORT;
    replicate(1, 64);
    assert_int_equal(own_writes, 2 * TEST_NODES);
    assert_true(library_writes >= 2 * TEST_NODES);
    expect_entries_in_files();
}

TEST(own_writes_and_those_of_the_pool_keep_their_order_across_segments)
{
    open_cluster(true);
    for (unsigned i = 0; i < 60; i++) { /* 12 MB, and a segment has 8 */
        replicate(1 + i % 3, 100 * 1000);
    }
    assert_true(own_writes > 0 && library_writes > 0);
    expect_entries_in_files();
}
