/* A child logs far more than fits, while nobody reads. */
#include <fcntl.h>
#include <pty.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/process/log_queue.h"
#include "proto/base/log.h"
#include "proto/test/test.h"

enum { LINES = 5000, WIDTH = 500 };

/* Returns the child once it has logged into @fd. With @patient, it ends only when all is read. */
static pid_t flood(int fd, bool patient)
{
    int done[2];
    assert_int_equal(pipe(done), 0);
    pid_t child = fork();
    if (child == 0) {
        dup2(fd, STDERR_FILENO);
        log_queue_start(1);
        const struct logger logger = {.out = stderr, .level = LOG_INFO};
        for (int i = 1; i <= LINES; i++) {
            log_info(&logger, "line", "number=%0*d", WIDTH, i);
        }
        close(done[1]);
        while (!log_queue_drain() && patient) {
        }
        _exit(0);
    }
    char nothing;
    close(done[1]);
    assert_int_equal(read(done[0], &nothing, 1), 0);
    close(done[0]);
    assert_int_equal(fcntl(fd, F_GETFL) & O_NONBLOCK, 0);
    return child;
}

static void expect_end(pid_t child)
{
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
}

static void expect_each_line_whole_or_counted(const int ends[2])
{
    pid_t child = flood(ends[1], true);
    close(ends[1]);
    FILE *in = fdopen(ends[0], "r");
    long seen = 0, dropped = 0, last = 0;
    for (char line[2 * WIDTH]; fgets(line, sizeof line, in) != NULL;) {
        const char *total = strstr(line, "total="), *number = strstr(line, "number=");
        if (total != NULL) {
            dropped = strtol(total + strlen("total="), NULL, 10);
        } else if (number != NULL && strspn(number + strlen("number="), "0123456789") == WIDTH) {
            last = strtol(number + strlen("number="), NULL, 10);
            seen++;
        } else {
            fail_msg("a torn line: %s", line);
        }
    }
    fclose(in);
    expect_end(child);
    assert_true(dropped > 0);
    assert_int_equal(seen + dropped, LINES);
    assert_int_equal(last, LINES);
}

TEST(a_stalled_pipe_socket_or_terminal_loses_only_whole_old_lines)
{
    int ends[2];
    assert_int_equal(pipe(ends), 0);
    expect_each_line_whole_or_counted(ends);
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    expect_each_line_whole_or_counted(ends);
    assert_int_equal(openpty(&ends[0], &ends[1], NULL, NULL, NULL), 0);
    expect_each_line_whole_or_counted(ends);
}

TEST(a_reader_that_never_returns_does_not_prevent_the_exit)
{
    int ends[2];
    assert_int_equal(pipe(ends), 0);
    expect_end(flood(ends[1], false));
    close(ends[0]);
    close(ends[1]);
}
