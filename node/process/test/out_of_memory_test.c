#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <errno.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <raft.h>

#include "node/process/out_of_memory.h"
#include "proto/base/buf.h"
#include "proto/test/test.h"

enum { MUCH_BYTES = 512 * 1024 * 1024 };

/* Run @allocate in a process that cannot have MUCH_BYTES. @signum ends it; 0: none. */
static void expect_words(void (*allocate)(void), int signum)
{
    FILE *said = tmpfile();
    assert_non_null(said);
    pid_t pid = fork();
    if (pid == 0) {
        dup2(fileno(said), STDERR_FILENO);
        setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
        setrlimit(RLIMIT_AS, &(struct rlimit){MUCH_BYTES, MUCH_BYTES});
        out_of_memory_install();
        allocate();
        _exit(0);
    }
    int status;
    char text[1024] = "";
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_true(pread(fileno(said), text, sizeof text - 1, 0) > 0);
    fclose(said);
    assert_non_null(strstr(text, "out of memory: "));
    assert_int_equal(WIFSIGNALED(status) ? WTERMSIG(status) : status, signum);
}

static void grow_buffer(void)
{
    buf_reserve(&(struct buf){0}, MUCH_BYTES);
}

static void allocate_in_libraft(void)
{
    raft_malloc(MUCH_BYTES);
}

static void abort_like_libuv(void)
{
    errno = ENOMEM;
    abort();
}

static void allocate_absurd_length(void)
{
    raft_malloc((size_t)MUCH_BYTES * 4);
}

TEST(failed_allocation_is_named_and_ends_the_process)
{
    expect_words(grow_buffer, SIGABRT);
    expect_words(allocate_in_libraft, SIGABRT);
    expect_words(abort_like_libuv, SIGABRT);
}

TEST(absurd_length_from_a_peer_does_not_end_it)
{
    expect_words(allocate_absurd_length, 0);
}
