/* The data folder: its lock, its identity, and what a node says when it may not or cannot start. */
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "raft/disk/data_dir.h"
#include "raft/test/test_cluster.h"

static const struct data_dir_owner owner = {
    .cluster = "shop", .node_id = 2, .group_count = 3, .node_ids = {1, 2, 3}};

static int tmpfile_error; /* what O_TMPFILE fails with, or 0 */

int __wrap_open(const char *path, int flags, mode_t mode);
int __wrap_open(const char *path, int flags, mode_t mode)
{
    if (tmpfile_error != 0 && (flags & O_TMPFILE) == O_TMPFILE) {
        errno = tmpfile_error;
        return -1;
    }
    return openat(AT_FDCWD, path, flags, mode);
}

static void make_dir(char out[32])
{
    snprintf(out, 32, "/tmp/wb-data-XXXXXX");
    assert_non_null(mkdtemp(out));
}

static void remove_dir(const char *dir)
{
    char command[64];
    snprintf(command, sizeof command, "rm -r %s", dir);
    assert_int_equal(system(command), 0);
}

TEST(a_file_that_may_not_be_read_is_not_called_damaged)
{
    enum { NOBODY = 65534 };
    uid_t user = geteuid();
    if (user == 0 && seteuid(NOBODY) != 0) {
        skip();
    }
    static const char *const names[] = {"starts", "group-1/metadata1"};
    char base[32], file[64], errmsg[512];
    struct data_dir d;
    make_dir(base);
    assert_int_equal(data_dir_open(&d, base, &owner, errmsg, sizeof errmsg), STATUS_OK);
    data_dir_close(&d);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        snprintf(file, sizeof file, "%s/%s", base, names[i]);
        assert_int_equal(mknod(file, S_IFREG, 0), 0);
        assert_int_equal(data_dir_check(base, &owner, NULL, errmsg, sizeof errmsg), STATUS_IO);
        assert_int_equal(data_dir_open(&d, base, &owner, errmsg, sizeof errmsg), STATUS_IO);
        assert_true(strstr(errmsg, file) != NULL && strstr(errmsg, "chown") != NULL);
        unlink(file);
    }
    assert_int_equal(seteuid(user), 0);
    remove_dir(base);
}

TEST(a_new_folder_is_created_and_known_again)
{
    char base[32];
    char path[64];
    char group[128];
    char errmsg[512] = "";
    struct stat st;
    struct data_dir d;
    make_dir(base);
    snprintf(path, sizeof path, "%s/a/b", base);
    for (unsigned i = 0; i < 2; i++) {
        assert_int_equal(data_dir_open(&d, path, &owner, errmsg, sizeof errmsg), STATUS_OK);
        for (uint32_t g = 0; g < 3; g++) {
            assert_true(data_dir_group_path(&d, g, group, sizeof group));
            assert_int_equal(stat(group, &st), 0);
            assert_true(S_ISDIR(st.st_mode));
        }
        assert_false(data_dir_group_path(&d, 0, group, 4));
        uint64_t free_bytes = 0;
        assert_int_equal(data_dir_free_bytes(&d, &free_bytes), STATUS_OK);
        assert_true(free_bytes > 0);
        data_dir_close(&d);
    }
    remove_dir(base);
}

TEST(damaged_starts_are_refused)
{
    char path[32], command[128], errmsg[512] = "";
    struct data_dir d;
    make_dir(path);
    assert_int_equal(data_dir_open(&d, path, &owner, errmsg, sizeof errmsg), STATUS_OK);
    assert_int_equal(data_dir_save_history(&d, &d.history, errmsg, sizeof errmsg), STATUS_OK);
    data_dir_close(&d);
    snprintf(
        command, sizeof command, "printf x | dd of=%s/starts bs=1 seek=20 conv=notrunc status=none", path);
    assert_int_equal(system(command), 0);
    assert_int_equal(data_dir_open(&d, path, &owner, errmsg, sizeof errmsg), STATUS_INVALID);
    assert_non_null(strstr(errmsg, "\"starts\": move it aside"));
    remove_dir(path);
}

TEST(a_file_system_without_unnamed_files_is_refused_by_name)
{
    char path[] = "/dev/shm/wb-data-XXXXXX";
    char errmsg[512] = "";
    struct data_dir d;
    assert_non_null(mkdtemp(path));
    tmpfile_error = EOPNOTSUPP;
    assert_int_equal(data_dir_open(&d, path, &owner, errmsg, sizeof errmsg), STATUS_IO);
    assert_non_null(strstr(errmsg, "(tmpfs) cannot hold snapshots: O_TMPFILE"));
    tmpfile_error = ENOSPC;
    assert_int_equal(data_dir_open(&d, path, &owner, errmsg, sizeof errmsg), STATUS_IO);
    assert_null(strstr(errmsg, "O_TMPFILE"));
    tmpfile_error = 0;
    remove_dir(path);
}

TEST(a_folder_in_use_is_refused)
{
    char base[32];
    char errmsg[512] = "";
    struct data_dir first;
    struct data_dir second;
    make_dir(base);
    assert_int_equal(data_dir_open(&first, base, &owner, errmsg, sizeof errmsg), STATUS_OK);
    assert_int_equal(data_dir_open(&second, base, &owner, errmsg, sizeof errmsg), STATUS_INVALID);
    assert_non_null(strstr(errmsg, "another process uses the data folder"));
    data_dir_close(&first);
    assert_int_equal(data_dir_open(&second, base, &owner, errmsg, sizeof errmsg), STATUS_OK);
    data_dir_close(&second);
    remove_dir(base);
}

TEST(the_folder_of_somebody_else_is_refused)
{
    static const struct data_dir_owner others[] = {
        {.cluster = "shop2", .node_id = 2, .group_count = 3},
        {.cluster = "shop", .node_id = 3, .group_count = 3},
        {.cluster = "shop", .node_id = 2, .group_count = 4},
    };
    char base[32];
    char errmsg[1024] = "";
    struct data_dir d;
    make_dir(base);
    assert_int_equal(data_dir_open(&d, base, &owner, errmsg, sizeof errmsg), STATUS_OK);
    data_dir_close(&d);
    for (unsigned i = 0; i < 3; i++) {
        assert_int_equal(data_dir_open(&d, base, &others[i], errmsg, sizeof errmsg), STATUS_INVALID);
        assert_non_null(strstr(errmsg, "cluster=shop node=2 groups=3"));
    }
    assert_int_equal(data_dir_open(&d, base, &owner, errmsg, sizeof errmsg), STATUS_OK);
    data_dir_close(&d);
    remove_dir(base);
}

TEST(a_log_without_an_identity_is_refused)
{
    char base[32];
    char path[64];
    char errmsg[1024] = "";
    struct data_dir d;
    make_dir(base);
    assert_int_equal(data_dir_open(&d, base, &owner, errmsg, sizeof errmsg), STATUS_OK);
    data_dir_close(&d);
    snprintf(path, sizeof path, "%s/identity", base);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(data_dir_open(&d, base, &owner, errmsg, sizeof errmsg), STATUS_INVALID);
    assert_non_null(strstr(errmsg, "no identity file"));
    remove_dir(base);
}

static void put_file(const char *dir, const char *name, const char *text)
{
    char path[128];
    snprintf(path, sizeof path, "%s/%s", dir, name);
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fputs(text, f);
    fclose(f);
}

static struct identity identity_in(const char *dir)
{
    char errmsg[1024];
    struct data_dir d;
    assert_int_equal(data_dir_open(&d, dir, &owner, errmsg, sizeof errmsg), STATUS_OK);
    struct identity found = d.identity;
    data_dir_close(&d);
    return found;
}

#define OWNER_LINES "cluster=shop\nnode=2\ngroups=3\n"

TEST(a_folder_of_format_1_votes_if_it_has_all_logs)
{
    char base[32];
    make_dir(base);
    assert_int_equal(identity_in(base).standing, STANDING_NEW);
    put_file(base, "identity", "wbcache-data 1\n" OWNER_LINES);
    put_file(base, "group-0/metadata1", "");
    put_file(base, "group-2/metadata1", "");
    struct identity partial = identity_in(base);
    assert_int_equal(partial.standing, STANDING_CATCHING_UP);

    put_file(base, "group-1/metadata1", ""); /* the start makes a new log */
    struct identity again = identity_in(base);
    assert_memory_equal(&again, &partial, sizeof again);

    put_file(base, "identity", "wbcache-data 1\n" OWNER_LINES);
    struct identity whole = identity_in(base);
    assert_int_equal(whole.standing, STANDING_VOTER);
    assert_true(identity_met_other_folder(&whole, 1, 4711) && identity_met_other_folder(&whole, 3, 4711));
    remove_dir(base);
}

TEST(an_identity_that_is_damaged_or_too_new_is_refused)
{
    static const char *const cases[][2] = {
        {"junk", "damaged"},
        {"wbcache-data 2", "damaged"},
        {"wbcache-data 2\n" OWNER_LINES, "damaged"},
        {"wbcache-data 2\n" OWNER_LINES "folder=00000000000000aa\nlevel=2\nstanding=vot\n", "damaged"},
        {"wbcache-data 1\n" OWNER_LINES "folder=00000000000000aa\nlevel=2\nstanding=new\n", "damaged"},
        {"wbcache-data 3\n" OWNER_LINES, "has format 3, and this wbnode reads formats 1 to 2"},
    };
    char base[32];
    char errmsg[1024] = "";
    struct data_dir d;
    make_dir(base);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        put_file(base, "identity", cases[i][0]);
        assert_int_equal(data_dir_open(&d, base, &owner, errmsg, sizeof errmsg), STATUS_INVALID);
        assert_non_null(strstr(errmsg, cases[i][1]));
    }
    remove_dir(base);
}

TEST(strange_names_and_places_are_refused)
{
    char errmsg[1024] = "";
    struct data_dir d;
    struct data_dir_owner strange = owner;
    strange.cluster = "two\nlines";
    assert_int_equal(data_dir_open(&d, "/tmp", &strange, errmsg, sizeof errmsg), STATUS_INVALID);
    strange.cluster = "";
    assert_int_equal(data_dir_open(&d, "/tmp", &strange, errmsg, sizeof errmsg), STATUS_INVALID);
    assert_int_equal(data_dir_open(&d, "", &owner, errmsg, sizeof errmsg), STATUS_INVALID);
    assert_int_equal(data_dir_open(&d, "/dev/null/x", &owner, errmsg, sizeof errmsg), STATUS_IO);
}

/* ---- What a host says ---- */

static enum status create(
    struct test_node *n, const struct raft_host_config *config, char *errmsg, size_t len)
{
    struct raft_host_config own = *config;
    own.node_id = n->id;
    own.data_dir = n->dir;
    own.data = n;
    return raft_host_create(&own, &n->host, errmsg, len);
}

TEST(a_host_that_cannot_be_created_says_why_and_leaves_nothing)
{
    struct test_cluster c;
    char errmsg[1024] = "";
    test_cluster_open(&c, 1);
    test_node_open(&c.nodes[0]);
    TEST_WAIT(&c, test_logged(&c.nodes[0], "role"));

    struct raft_host *running = c.nodes[0].host;
    assert_int_equal(create(&c.nodes[0], &c.config, errmsg, sizeof errmsg), STATUS_INVALID);
    assert_non_null(strstr(errmsg, "another process"));
    c.nodes[0].host = running;

    struct raft_host_config config = c.config;
    config.n_peers = 1;
    assert_int_equal(create(&c.nodes[1], &config, errmsg, sizeof errmsg), STATUS_INVALID);
    config = c.config;
    config.heartbeat_ms = config.election_timeout_ms;
    assert_int_equal(create(&c.nodes[1], &config, errmsg, sizeof errmsg), STATUS_INVALID);
    config = c.config;
    struct replica_peer peers[TEST_NODES];
    memcpy(peers, c.peers, sizeof peers);
    config.peers = peers;
    peers[1].address = "192.0.2.1:9"; /* of documentation, never this machine's */
    assert_int_equal(create(&c.nodes[1], &config, errmsg, sizeof errmsg), STATUS_IO);
    assert_non_null(strstr(errmsg, "192.0.2.1:9"));
    peers[1].address = "nowhere";
    assert_int_equal(create(&c.nodes[1], &config, errmsg, sizeof errmsg), STATUS_INVALID);
    peers[1].address = peers[0].address;
    assert_int_equal(create(&c.nodes[1], &config, errmsg, sizeof errmsg), STATUS_INVALID);
    peers[1].address = c.peers[1].address;
    peers[1].id = 7;
    assert_int_equal(create(&c.nodes[1], &config, errmsg, sizeof errmsg), STATUS_INVALID);
    test_cluster_close(&c);
}

/* Change one byte in the last closed segment of group 0. */
static void damage_segment(const struct test_node *n)
{
    char pattern[256];
    glob_t found;
    snprintf(pattern, sizeof pattern, "%s/group-0/0000*-0000*", n->dir);
    assert_int_equal(glob(pattern, 0, NULL, &found), 0);
    int fd = open(found.gl_pathv[found.gl_pathc - 1], O_RDWR);
    assert_true(fd >= 0);
    uint8_t byte;
    off_t at = lseek(fd, 0, SEEK_END) / 2;
    assert_int_equal(pread(fd, &byte, 1, at), 1);
    byte ^= 0x40;
    assert_int_equal(pwrite(fd, &byte, 1, at), 1);
    close(fd);
    globfree(&found);
}

TEST(a_damaged_log_is_refused_with_the_way_back)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    TEST_WAIT(&c, test_leader(&c, 0) != NULL);
    test_propose(&c, 0, 50, 4096);
    TEST_WAIT(&c, test_applied(&c, 0, 50));
    struct test_node *n = &c.nodes[0];
    test_node_close(n);
    damage_segment(n);
    char errmsg[1024] = "";
    assert_int_equal(create(n, &c.config, errmsg, sizeof errmsg), STATUS_CORRUPT);
    assert_non_null(strstr(errmsg, "move this node's data folder aside"));
    test_node_wipe(n);
    test_node_open(n);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 50));
    test_cluster_close(&c);
}

static uint64_t marked_index(const struct test_node *n)
{
    char path[256];
    uint8_t mark[8];
    snprintf(path, sizeof path, "%s/group-0/stored", n->dir);
    int fd = openat(AT_FDCWD, path, O_RDONLY);
    if (fd < 0) {
        return 0;
    }
    assert_int_equal(read(fd, mark, sizeof mark), sizeof mark);
    close(fd);
    return load_le64(mark);
}

TEST(a_node_whose_torn_end_was_acknowledged_catches_up_before_it_votes)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    TEST_WAIT(&c, test_leader(&c, 0) != NULL);
    struct test_node *n = test_other(&c, test_leader(&c, 0));
    test_propose(&c, 0, 5, 4096);
    TEST_WAIT(&c,
        test_applied(&c, 0, 5) && marked_index(n) == raft_last_index(&raft_host_replica(n->host, 0)->raft));
    test_node_close(n);
    char command[512];
    snprintf(command, sizeof command,
        "cd '%s/group-0' && mv $(ls 0* | tail -n 1) open-1 && truncate -s -8 open-1", n->dir);
    assert_int_equal(system(command), 0);
    test_node_open(n);
    assert_true(test_logged(n, "log-cut"));
    assert_int_equal(test_standing(n), STANDING_CATCHING_UP);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 5));
    test_cluster_close(&c);
}
