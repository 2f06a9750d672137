/* Tests wbnode as a process: the limit of open files, --check, reloads, and that it stops cleanly. It runs
 * without its peers and without a database, so it leads no group. */
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <arpa/inet.h>
#include <ftw.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "proto/tls/test/certificates.h"

enum { NODES = 3, PORTS = 2 * NODES, GROUPS = 3, OWN_FILES = 256 + GROUPS * (16 + 4 * NODES) };

struct daemon {
    char dir[64];
    char path[96];       /* of the configuration */
    off_t first_len;     /* of that file, as daemon_start wrote it */
    int reserved[PORTS]; /* bound but not listening, so that no other process gets these ports */
    pid_t pid;
    FILE *err;
    char line[1024]; /* the last one read from it */
};

static unsigned reserve_port(int *fd)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof address;
    int on = 1;
    *fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(*fd >= 0);
    setsockopt(*fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    assert_int_equal(bind(*fd, (struct sockaddr *)&address, len), 0);
    assert_int_equal(getsockname(*fd, (struct sockaddr *)&address, &len), 0);
    return ntohs(address.sin_port);
}

static void write_config(struct daemon *d, unsigned connections)
{
    FILE *file = fopen(d->path, "w");
    assert_non_null(file);
    fprintf(file,
        "node_id = 1\ngroups = %d\ndata_dir = \"%s/data\"\ndatabase = \"host=%s dbname=none\"\n"
        "limits { connections = %u disk_free_min_bytes = 0 }\n",
        GROUPS, d->dir, d->dir, connections);
    for (int i = 0; i < NODES; i++) {
        unsigned peer = reserve_port(&d->reserved[2 * i]);
        unsigned client = reserve_port(&d->reserved[2 * i + 1]);
        fprintf(
            file, "node \"%d\" { peer = \"127.0.0.1:%u\" client = \"127.0.0.1:%u\" }\n", i + 1, peer, client);
    }
    d->first_len = ftello(file);
    assert_int_equal(fclose(file), 0);
}

/* Run wbnode with these limits of open files. */
static void daemon_start(struct daemon *d, rlim_t soft, rlim_t hard, unsigned connections)
{
    int ends[2];
    strcpy(d->dir, "/tmp/wbnode-test-XXXXXX");
    assert_non_null(mkdtemp(d->dir));
    snprintf(d->path, sizeof d->path, "%s/wbnode.conf", d->dir);
    write_config(d, connections);
    assert_int_equal(pipe(ends), 0);
    d->pid = fork();
    assert_true(d->pid >= 0);
    if (d->pid == 0) {
        struct rlimit limit = {.rlim_cur = soft, .rlim_max = hard};
        if (dup2(ends[1], STDERR_FILENO) >= 0 && setrlimit(RLIMIT_NOFILE, &limit) == 0) {
            close(ends[0]);
            close(ends[1]);
            execl(WBNODE_PATH, "wbnode", "--config", d->path, (char *)NULL);
        }
        _exit(99);
    }
    close(ends[1]);
    d->err = fdopen(ends[0], "r");
    assert_non_null(d->err);
}

/* Read its standard error up to a line with @text, which becomes d->line. Returns false if it ended
 * before. */
static bool daemon_said(struct daemon *d, const char *text)
{
    while (fgets(d->line, sizeof d->line, d->err) != NULL) {
        if (strstr(d->line, text) != NULL) {
            return true;
        }
    }
    return false;
}

static unsigned long daemon_files_allowed(const struct daemon *d)
{
    char path[64], line[256];
    unsigned long soft = 0;
    snprintf(path, sizeof path, "/proc/%d/limits", (int)d->pid);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    while (fgets(line, sizeof line, file) != NULL) {
        sscanf(line, "Max open files %lu", &soft);
    }
    fclose(file);
    return soft;
}

static int remove_one(const char *path, const struct stat *st, int type, struct FTW *ftw)
{
    return remove(path);
}

/* Wait until it has ended. Returns its exit status. */
static int daemon_end(struct daemon *d)
{
    int status;
    while (fgets(d->line, sizeof d->line, d->err) != NULL) {
    }
    assert_int_equal(waitpid(d->pid, &status, 0), d->pid);
    fclose(d->err);
    for (int i = 0; i < PORTS; i++) {
        close(d->reserved[i]);
    }
    nftw(d->dir, remove_one, 16, FTW_DEPTH | FTW_PHYS);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

TEST(limit_of_open_files_is_raised_for_the_configured_connections_and_for_growth)
{
    struct daemon d;
    daemon_start(&d, 100, 8000, 1000);
    assert_true(daemon_said(&d, " started "));
    assert_int_equal(daemon_files_allowed(&d), OWN_FILES + 1000 + 8 * 128 + 16 * 256);
    assert_int_equal(kill(d.pid, SIGTERM), 0);
    assert_true(daemon_said(&d, " stopped clean=yes"));
    assert_int_equal(daemon_end(&d), 0);
}

TEST(fewer_connections_are_allowed_and_logged_if_the_limit_cannot_be_raised)
{
    struct daemon d;
    daemon_start(&d, 100, 1000, 1000);
    char want[128];
    snprintf(want, sizeof want, "few-files allowed=1000 wanted=%d connections=%d ", OWN_FILES + 1000,
        1000 - OWN_FILES);
    assert_true(daemon_said(&d, want));
    assert_non_null(strstr(d.line, "LimitNOFILE"));
    assert_true(daemon_said(&d, " started "));
    assert_int_equal(daemon_files_allowed(&d), 1000);
    assert_int_equal(kill(d.pid, SIGTERM), 0);
    assert_int_equal(daemon_end(&d), 0);
}

TEST(node_does_not_start_with_too_few_open_files_for_itself)
{
    struct daemon d;
    daemon_start(&d, 100, OWN_FILES, 1000);
    char want[128];
    snprintf(want, sizeof want, "%d open files are allowed, and this node needs %d ", OWN_FILES, OWN_FILES);
    assert_true(daemon_said(&d, want));
    assert_int_equal(daemon_end(&d), 1);
}

TEST(hang_up_reloads_even_under_nohup)
{
    struct daemon d;
    signal(SIGHUP, SIG_IGN);
    daemon_start(&d, 1000, 1000, 100);
    signal(SIGHUP, SIG_DFL);
    assert_true(daemon_said(&d, " started "));
    assert_int_equal(kill(d.pid, SIGHUP), 0);
    assert_true(daemon_said(&d, " reloaded "));
    assert_int_equal(kill(d.pid, SIGTERM), 0);
    assert_false(daemon_said(&d, "signal=HUP"));
    assert_int_equal(daemon_end(&d), 0);
}

static void set_more_config(const struct daemon *d, const char *more)
{
    assert_int_equal(truncate(d->path, d->first_len), 0);
    FILE *file = fopen(d->path, "a");
    assert_true(file != NULL && fputs(more, file) >= 0 && fclose(file) == 0);
}

/* The first line of the log about this reload must have @words. */
static void expect_reload(struct daemon *d, const char *more, const char *words)
{
    set_more_config(d, more);
    assert_int_equal(kill(d->pid, SIGHUP), 0);
    assert_true(daemon_said(d, "reload"));
    if (strstr(d->line, words) == NULL) {
        fail_msg("%s gives %s", more, d->line);
    }
}

static void expect_checked(const struct daemon *d, const char *more, int exit_status, const char *words)
{
    set_more_config(d, more);
    char output[2048] = "";
    int ends[2], status;
    assert_int_equal(pipe(ends), 0);
    pid_t pid = fork();
    if (pid == 0) {
        if (dup2(ends[1], STDOUT_FILENO) >= 0 && dup2(ends[1], STDERR_FILENO) >= 0) {
            execl(WBNODE_PATH, "wbnode", "--config", d->path, "--check", (char *)NULL);
        }
        _exit(99);
    }
    assert_int_equal(waitpid(pid, &status, 0), pid);
    close(ends[1]);
    assert_true(read(ends[0], output, sizeof output - 1) > 0);
    close(ends[0]);
    if (status != W_EXITCODE(exit_status, 0) || strstr(output, words) == NULL) {
        fail_msg("%s gives %#x and %s", more, status, output);
    }
}

#define TLS(name)  "tls { mode = required certificate = " name ".crt key = " name ".key ca = ca.crt }\n"
#define HASH(text) "user a { rights = {} password_hash = '" text "' }\n"
#define DIGITS_43  "123456789.123456789.123456789.123456789.123"

TEST(check_and_reload_say_what_would_not_work)
{
    char *certificates = test_certificates_create();
    assert_int_equal(chdir(certificates), 0);
    struct daemon d;
    daemon_start(&d, 1000, 1000, 100);
    assert_true(daemon_said(&d, " started "));

    expect_checked(&d, HASH("$y$j9T$salt$" DIGITS_43), 0, "fine");
    expect_checked(&d, HASH("$y$j9T$s$" DIGITS_43), 2, "hash of user a cannot be computed");
    expect_checked(&d, HASH("$y$j$salt$" DIGITS_43), 2, "hash of user a cannot be computed");
    expect_checked(&d, HASH("$6$a.salt.of.more.than.16$" DIGITS_43 DIGITS_43), 2, "cannot be computed");
    expect_checked(&d, TLS("stranger"), 2, "the other nodes would refuse");
    expect_checked(&d, TLS("stranger") "peers { tls_mode = off }", 0, "clients that trust only ca");

    /* No peer is connected, so there is none to be cut off from. */
    expect_reload(&d, TLS("node"), " reloaded ");
    expect_reload(&d, TLS("stranger"), "the other nodes would refuse");
    expect_reload(&d, TLS("stranger") "peers { tls_mode = off }", "would refuse the new one");
    expect_reload(&d, "slow_request_ms = ${WB_UNSET:-5}", " environment-not-reloaded line=9 ");
    assert_int_equal(kill(d.pid, SIGTERM), 0);
    assert_int_equal(daemon_end(&d), 0);
    assert_int_equal(chdir("/"), 0);
    test_certificates_destroy(certificates);
}
