/* The disk of a node fills up, or fails: nothing is acknowledged without it, the node logs the reason and
 * stops, and it returns with all of its data. The data is on a small file system (tmpfs), mounted in a
 * namespace of this program and its children, so that nothing is left behind. */
#include "cluster-tests/harness/scenario.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-tests/harness/verify.h"
#include "proto/base/clock.h"

enum {
    KEYS = 300,
    VALUE_BYTES = 16384,
    PIPELINE = 8,
    WRITES_PER_SECOND = 1500,
    DISK_MIB = 192, /* three groups with three open segments of 8 MiB each, and the log */
    LARGER_DISK_MIB = 1024,
    LOW_MIB = 24, /* below the configured minimum */
    WRITE_MS = 4000,
    AWAIT_MS = 60000,
    FILE_BYTES_MAX = 512 * 1024, /* the file size limit of a node: writes beyond it fail */
};

static char disk[192]; /* the mount point of the small disk, or "" */

/* ---- The small disk ---- */

/* Enter a mount namespace of this program and its children. False: this user may not mount a file system. */
static bool enter_mount_namespace(void)
{
    if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0) {
        return false;
    }
    char path[] = "/tmp/wbcache-disk-XXXXXX";
    if (mkdtemp(path) == NULL) {
        return false;
    }
    bool can = mount("tmpfs", path, "tmpfs", 0, "size=1m") == 0;
    if (can) {
        umount2(path, MNT_DETACH);
    }
    rmdir(path);
    return can;
}

static void mount_disk(const char *path, unsigned mib, unsigned long flags)
{
    char size[32];
    snprintf(size, sizeof size, "size=%um,mode=700", mib);
    if (mount("tmpfs", path, "tmpfs", flags, size) != 0) {
        fail_msg("cannot mount %s: %s", path, strerror(errno));
    }
}

static void copy_folder(const char *from, const char *to)
{
    pid_t pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        execlp("cp", "cp", "-a", from, to, (char *)NULL);
        _exit(127);
    }
    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
}

/* Stop @node, move its data to a disk of DISK_MIB, and start it. */
static void move_to_small_disk(struct cluster *c, unsigned node)
{
    cluster_stop_node(c, node);
    char folder[192];
    char away[200];
    char inside[208];
    snprintf(folder, sizeof folder, "%s/node-%u", c->dir, node);
    snprintf(away, sizeof away, "%s.moved", folder);
    snprintf(inside, sizeof inside, "%s/.", away);
    assert_int_equal(rename(folder, away), 0);
    assert_int_equal(mkdir(folder, 0700), 0);
    mount_disk(folder, DISK_MIB, 0);
    snprintf(disk, sizeof disk, "%s", folder);
    copy_folder(inside, folder);
    cluster_restart(c, node);
    cluster_wait_caught_up(c, node);
    say("node %u has a disk of %d MiB", node, DISK_MIB);
}

static uint64_t free_bytes(void)
{
    struct statvfs st;
    assert_int_equal(statvfs(disk, &st), 0);
    return (uint64_t)st.f_bavail * st.f_frsize;
}

static const char *filler_path(void)
{
    static char path[200];
    snprintf(path, sizeof path, "%s/filler", disk);
    return path;
}

/* Fill the disk up to @left free bytes. Repeats it, because the node may free some at the same time. */
static void fill_disk(uint64_t left)
{
    int fd = open(filler_path(), O_WRONLY | O_CREAT, 0600);
    assert_true(fd >= 0);
    uint64_t size = (uint64_t)lseek(fd, 0, SEEK_END);
    for (uint64_t now = free_bytes(); now > left; now = free_bytes()) {
        if (posix_fallocate(fd, (off_t)size, (off_t)(now - left)) == 0) {
            size += now - left;
        }
    }
    close(fd);
}

static void free_disk(void)
{
    assert_int_equal(unlink(filler_path()), 0);
}

static int teardown(void **state)
{
    struct scenario *s = *state;
    if (disk[0] != '\0') {
        if (s->cluster.started) { /* before the disk is unmounted */
            char output[1024];
            (void)cluster_tool(&s->cluster, (const char *const[]){"stop", NULL}, output, sizeof output);
        }
        umount2(disk, MNT_DETACH);
        disk[0] = '\0';
    }
    return scenario_teardown(state);
}

/* ---- Expectations ---- */

static bool node_has_ended(struct cluster *c, void *data)
{
    cluster_refresh(c);
    return c->pids[*(unsigned *)data] == 0;
}

static bool node_has_ended_on_full_disk(struct cluster *c, void *data)
{
    fill_disk(0); /* the node frees some with each segment that it closes */
    return node_has_ended(c, data);
}

/* Wait until @node has ended by itself, with an error about its disk in the log. */
static void expect_disk_error(struct cluster *c, unsigned node, long place)
{
    cluster_wait(c, "the node whose disk is full has stopped", AWAIT_MS, node_has_ended, &node);
    const char *const stalled[] = {" raft-disk-stalled ", "action=", NULL};
    const char *const failed[] = {" raft-disk-failed ", "action=", NULL};
    if (cluster_log_find(c, node, place, stalled) < 0 && cluster_log_find(c, node, place, failed) < 0) {
        fail_msg("node %u stopped without an error about its disk", node);
    }
}

static struct load *load_on(struct scenario *s)
{
    return load_start(&(struct load_config){.cluster = s->cluster.addresses,
        .ledger = s->ledger,
        .groups = s->cluster.groups,
        .pipeline = PIPELINE,
        .value_bytes = VALUE_BYTES,
        .writes_per_second = WRITES_PER_SECOND});
}

static void restart_and_verify(struct scenario *s, unsigned node)
{
    cluster_restart(&s->cluster, node);
    cluster_wait_caught_up(&s->cluster, node);
    scenario_stop_load(s);
    cluster_wait_ready(&s->cluster);
    cluster_wait_clean(&s->cluster, AWAIT_MS);
    verify_all(&s->cluster, s->ledger);
    s->passed = true;
}

static bool leads_something(struct cluster *c, void *data)
{
    bool found = false;
    for (unsigned group = 0; group < c->groups; group++) {
        found = found || cluster_leader(c, group) == *(unsigned *)data;
    }
    return found;
}

static bool leads_nothing(struct cluster *c, void *data)
{
    return !leads_something(c, data);
}

/* ---- Steps ---- */

static void low_space_moves_the_leaders(struct scenario *s, unsigned node)
{
    struct cluster *c = &s->cluster;
    cluster_wait(c, "the node leads a group", AWAIT_MS, leads_something, &node);
    say("the disk of node %u, a leader, has %d MiB left", node, LOW_MIB);
    fill_disk((uint64_t)LOW_MIB * 1024 * 1024);
    cluster_wait(c, "the node has handed its groups over", AWAIT_MS, leads_nothing, &node);
    cluster_log_wait(c, node, 0, (const char *const[]){" disk-low ", NULL});
    for (uint32_t key = 0; key < 30; key++) {
        char message[256];
        int code = WBCACHE_NO_SPACE; /* for a moment, if a slow machine makes the node win an election */
        for (uint64_t end_ms = clock_boot_ms() + AWAIT_MS; code != WBCACHE_OK && clock_boot_ms() < end_ms;) {
            code = write_one(c, s->ledger, key, WRITE_MS, message, sizeof message);
        }
        assert_int_equal(code, WBCACHE_OK);
    }
    free_disk();
    cluster_wait(c, "with space, the node leads a group again", AWAIT_MS, leads_something, &node);
}

static void no_space_stops_the_node_alone(struct scenario *s, unsigned node)
{
    struct cluster *c = &s->cluster;
    assert_true(load_await(s->load, -1, 500, AWAIT_MS));
    say("under load, the disk is filled to the last byte");
    long place = cluster_log_place(c, node);
    cluster_wait(c, "the node without space has stopped", AWAIT_MS, node_has_ended_on_full_disk, &node);
    expect_disk_error(c, node, place);
    assert_true(load_await(s->load, -1, 1000, AWAIT_MS));

    say("node %u is started on the full disk", node);
    char output[4096];
    char number[16];
    snprintf(number, sizeof number, "%u", node);
    place = cluster_log_place(c, node);
    if (cluster_tool(c, (const char *const[]){"start", number, NULL}, output, sizeof output) == 0) {
        say("  it starts, in the space of its unused segments");
        cluster_kill(c, node);
    } else {
        assert_true(cluster_log_find(c, node, place, (const char *const[]){"space", NULL}) >= 0);
    }
}

static void a_hidden_folder_stops_the_node(struct scenario *s, unsigned node)
{
    struct cluster *c = &s->cluster;
    cluster_wait(c, "the node leads a group", AWAIT_MS, leads_something, &node);
    say("another volume is mounted over the folder of node %u", node);
    assert_true(cluster_log_find(c, node, 0, WORDS(" folder-lost ")) < 0);
    mount_disk(disk, DISK_MIB, 0);
    cluster_wait(c, "the node without its folder has stopped", AWAIT_MS, node_has_ended, &node);
    assert_int_equal(umount2(disk, MNT_DETACH), 0);
    assert_true(
        cluster_log_find(c, node, 0, WORDS(" folder-lost ", "action=")) >= 0 ||
        cluster_log_find(c, node, 0, WORDS(" raft-disk-failed ")) >= 0); /* if an election came first */
}

static void a_failed_write_stops_the_node(struct scenario *s, unsigned node)
{
    struct cluster *c = &s->cluster;
    say("every write of node %u beyond the first 512 KiB of a file fails", node);
    long place = cluster_log_place(c, node);
    struct rlimit before;
    struct rlimit limit = {.rlim_cur = FILE_BYTES_MAX, .rlim_max = RLIM_INFINITY};
    assert_int_equal(prlimit(c->pids[node], RLIMIT_FSIZE, NULL, &before), 0);
    limit.rlim_max = before.rlim_max;
    assert_int_equal(prlimit(c->pids[node], RLIMIT_FSIZE, &limit, NULL), 0);
    expect_disk_error(c, node, place);
    assert_true(load_await(s->load, -1, 500, AWAIT_MS));
}

/* ---- The test ---- */

SCENARIO_DEFAULTS(.groups = "3");

TEST_WITH(a_full_or_failing_disk_loses_nothing, scenario_setup, teardown)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    bool may_mount = enter_mount_namespace();
    cluster_start(c, &(struct cluster_options){
                         .settings = {"raft.snapshot_log_bytes=1048576", "raft.snapshot_trailing=256",
                             "raft.spread_stable_ms=500", "limits.disk_free_min_bytes=33554432"}});
    s->ledger = ledger_create("full", KEYS);
    unsigned node = 1 + scenario_random(s, c->nodes);
    if (may_mount) {
        move_to_small_disk(c, node);
        a_hidden_folder_stops_the_node(s, node);
        cluster_restart(c, node);
        low_space_moves_the_leaders(s, node);
        s->load = load_on(s);
        no_space_stops_the_node_alone(s, node);
        say("the disk is made larger");
        mount_disk(disk, LARGER_DISK_MIB, MS_REMOUNT);
        cluster_restart(c, node);
        cluster_wait_caught_up(c, node);
    } else {
        print_message("skipped: the steps with a full disk, as this user may not mount a small one\n");
        s->load = load_on(s);
    }
    a_failed_write_stops_the_node(s, node);
    restart_and_verify(s, node);
}

int main(int argc, char **argv)
{
    signal(SIGXFSZ, SIG_IGN); /* inherited by the nodes: a write beyond the limit is an error */
    return scenario_main(argc, argv);
}
