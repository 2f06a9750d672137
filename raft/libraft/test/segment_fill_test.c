#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "raft/libraft/segment_fill.h"

enum { FILE_BYTES = 1024 * 1024 };

static uint32_t file_system = EXT4_SUPER_MAGIC;

/* In place of the C library's. */
int fstatfs(int fd, struct statfs *out)
{
    *out = (struct statfs){.f_type = file_system};
    return 0;
}

static int make_folder(void **state)
{
    char path[] = "/tmp/wb-segment-fill-XXXXXX";
    *state = mkdtemp(path) == NULL ? NULL : strdup(path);
    return *state == NULL ? -1 : 0;
}

static int remove_folder(void **state)
{
    char command[256];
    snprintf(command, sizeof command, "rm -rf '%s'", (const char *)*state);
    free(*state);
    return system(command);
}

static int make_file(const char *folder)
{
    char path[256];
    snprintf(path, sizeof path, "%s/file", folder);
    int fd = open(path, O_CREAT | O_RDWR, 0600);
    assert_true(fd >= 0);
    return fd;
}

/* Every block of a file of that size was written: an allocated one that was not counts as a hole. */
static void assert_written(int fd, off_t size)
{
    struct stat st;
    assert_int_equal(fstat(fd, &st), 0);
    assert_int_equal(st.st_size, size);
    assert_int_equal(lseek(fd, 0, SEEK_DATA), 0);
    assert_int_equal(lseek(fd, 0, SEEK_HOLE), size);
}

TEST_WITH(an_allocated_file_has_been_written_with_zeros, make_folder, remove_folder)
{
    int fd = make_file(*state);
    int flags = fcntl(fd, F_GETFL);
    assert_int_equal(posix_fallocate(fd, 0, FILE_BYTES), 0);
    assert_int_equal(fcntl(fd, F_GETFL), flags);
    assert_written(fd, FILE_BYTES);
    static uint8_t content[FILE_BYTES], zeros[FILE_BYTES];
    assert_int_equal(pread(fd, content, sizeof content, 0), FILE_BYTES);
    assert_memory_equal(content, zeros, sizeof zeros);
    close(fd);
}

TEST_WITH(a_length_that_is_no_multiple_of_a_block_is_filled_as_well, make_folder, remove_folder)
{
    int fd = make_file(*state);
    assert_int_equal(posix_fallocate(fd, 0, FILE_BYTES + 100), 0);
    assert_written(fd, FILE_BYTES + 100);
    close(fd);
}

TEST_WITH(no_zeros_are_written_where_writes_are_copied, make_folder, remove_folder)
{
    int fd = make_file(*state);
    char byte = 'x';
    assert_int_equal(write(fd, &byte, 1), 1);
    file_system = BTRFS_SUPER_MAGIC;
    assert_int_equal(posix_fallocate(fd, 0, FILE_BYTES), 0);
    file_system = EXT4_SUPER_MAGIC;
    assert_int_equal(lseek(fd, 0, SEEK_END), FILE_BYTES);
    assert_int_equal(pread(fd, &byte, 1, 0), 1);
    assert_int_equal(byte, 'x');
    close(fd);
}

TEST_WITH(what_cannot_be_is_refused, make_folder, remove_folder)
{
    int fd = make_file(*state);
    assert_int_equal(posix_fallocate(fd, -1, FILE_BYTES), EINVAL);
    assert_int_equal(posix_fallocate(fd, 0, 0), EINVAL);
    assert_int_equal(posix_fallocate(-1, 0, FILE_BYTES), EBADF);
    close(fd);
}

int main(void)
{
    segment_fill_link();
    return test_run_all(NULL, NULL);
}
