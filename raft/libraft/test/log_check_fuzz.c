/* A libFuzzer target for the reader of a group's folder. Build and run with tools/fuzz.
 *
 * The input is taken as a file name, as a segment, and as a list of files, each with one byte changed or
 * none. Whatever is accepted must be accepted again after each removal, with the same last index. A
 * salvage must take any folder, and apply only whole entries, in order. */
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"
#include "raft/libraft/log_salvage.h"
#include "raft/libraft/test/test_segment.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { FILES_MAX = 12, RECIPE_BYTES = 6 };

struct fake_folder {
    char names[FILES_MAX][LOG_FILE_NAME_BYTES];
    struct buf contents[FILES_MAX];
    size_t n;
};

static bool read_fake(void *data, const char *name, struct bytes *out)
{
    const struct fake_folder *f = data;
    for (size_t i = 0; i < f->n; i++) {
        if (strcmp(f->names[i], name) == 0) {
            *out = buf_bytes(&f->contents[i]);
            return true;
        }
    }
    return false;
}

static void add_file(struct fake_folder *f, const uint8_t *recipe)
{
    unsigned kind = recipe[0] % LOG_FILE_KINDS, index = recipe[1] % 16, count = recipe[2] % 4;
    unsigned term = 1 + (kind == LOG_FILE_CLOSED ? index / 8 : recipe[3] % 4u);
    char *name = f->names[f->n];
    struct buf b = {0};
    if (kind == LOG_FILE_METADATA) {
        snprintf(name, LOG_FILE_NAME_BYTES, "metadata%u", 2 - index % 2);
        test_append_words(&b, (const uint64_t[]){1, index, term, 0}, 4);
    } else if (kind == LOG_FILE_MARK) {
        snprintf(name, LOG_FILE_NAME_BYTES, LOG_MARK_NAME);
        test_append_words(&b, (const uint64_t[]){index, ~(uint64_t)index}, 2);
    } else if (kind == LOG_FILE_SNAPSHOT) {
        snprintf(name, LOG_FILE_NAME_BYTES, "snapshot-%u-%u-0%s", term, index, count < 2 ? "" : ".meta");
        test_append_words(&b, (const uint64_t[]){1, 0, 0, 0, 0}, 5);
    } else if (kind == LOG_FILE_OPEN) {
        snprintf(name, LOG_FILE_NAME_BYTES, "open-%u", index);
    } else {
        snprintf(name, LOG_FILE_NAME_BYTES, "%u-%u", index, index + count - 1);
    }
    for (unsigned i = 0; kind >= LOG_FILE_OPEN && i < count; i++) {
        test_append_batch(&b, term, bytes_from_text("an entry"));
    }
    if (recipe[4] < b.len) {
        b.data[recipe[4]] ^= recipe[5];
    }
    if (read_fake(f, name, &(struct bytes){0})) {
        buf_deinit(&b);
    } else {
        f->contents[f->n++] = b;
    }
}

/* Remove the first file that must go, and forget the verdicts. False: there is none. */
static bool remove_one(struct log_check *check)
{
    bool removed = false;
    size_t kept = 0;
    for (size_t i = 0; i < check->n_files; i++) {
        if (!removed && check->files[i].remove != NULL) {
            removed = true;
        } else {
            check->files[kept] = check->files[i];
            check->files[kept++].remove = NULL;
        }
    }
    check->n_files = kept;
    return removed;
}

static bool restore_any(void *data, struct bytes snapshot)
{
    return true;
}

static bool check_order(void *data, uint64_t index, struct bytes command)
{
    uint64_t *last = data;
    CHECK(index > *last && bytes_equal(command, bytes_from_text("an entry")));
    *last = index;
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct log_file files[FILES_MAX];
    char name[256] = "";
    memcpy(name, data, size < sizeof name ? size : sizeof name - 1);
    CHECK(!log_file_parse(name, files) || strcmp(files->name, name) == 0);
    CHECK(segment_scan(bytes_of(data, size), 0).valid_bytes <= size);

    struct fake_folder f = {0};
    for (size_t at = 0; at + RECIPE_BYTES <= size && f.n < FILES_MAX; at += RECIPE_BYTES) {
        add_file(&f, data + at);
    }
    for (size_t i = 0; i < f.n; i++) {
        CHECK(log_file_parse(f.names[i], &files[i]));
    }
    struct log_check check = {.files = files, .n_files = f.n, .read = read_fake, .data = &f};
    uint64_t applied = 0;
    struct log_salvage salvage = {.restore = restore_any, .apply = check_order, .data = &applied};
    log_salvage(&salvage, &check);
    CHECK(applied <= salvage.last_index);
    bool sound = log_check(&check);
    CHECK(sound == (check.damage[0] == '\0'));
    for (uint64_t last_index = check.last_index; sound && remove_one(&check);) {
        CHECK(log_check(&check) && check.last_index == last_index);
    }
    for (size_t i = 0; i < f.n; i++) {
        buf_deinit(&f.contents[i]);
    }
    return 0;
}
