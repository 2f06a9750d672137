#include "raft/libraft/log_check.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/buf.h"
#include "raft/libraft/crc.h"

enum {
    METADATA_BYTES = 32,      /* format, version, term, vote */
    SNAPSHOT_META_BYTES = 32, /* format, CRC, index and length of the configuration, which follows */
    NUMBER_DIGITS_MAX = 19,
};

struct file_range {
    struct log_file *at;
    size_t n;
};

struct checker {
    struct log_check *check;
    struct file_range files[LOG_FILE_KINDS];
    uint64_t current_term;
    uint64_t snapshot_index, snapshot_term; /* of the newest snapshot that has both its files; 0: none */
    const struct log_file *half_snapshot;   /* a newer snapshot that has only one of its two files */
    const struct log_file *last_used_open;  /* the newest open segment that is not all zeros */
    uint64_t open_entries;
    uint64_t closed_end; /* the last index in front of the open segments */
};

/* Always returns false, for the caller to return. */
__attribute__((format(printf, 2, 3))) static bool report_damage(struct checker *c, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(c->check->damage, sizeof c->check->damage, format, args);
    va_end(args);
    return false;
}

static bool read_content(struct checker *c, const struct log_file *file, struct bytes *out)
{
    return c->check->read(c->check->data, file->name, out);
}

/* ---- Names ---- */

/* Does @name match @pattern? Each # in @pattern stands for a decimal number, which is stored in @numbers. */
static bool match_name(const char *name, const char *pattern, uint64_t *numbers)
{
    for (; *pattern != '\0'; pattern++) {
        size_t digits = strspn(name, "0123456789");
        if (*pattern == '#' && digits > 0 && digits <= NUMBER_DIGITS_MAX) {
            *numbers++ = strtoull(name, NULL, 10);
            name += digits;
        } else if (*pattern == '#' || *pattern != *name++) {
            return false;
        }
    }
    return *name == '\0';
}

bool log_file_parse(const char *name, struct log_file *out)
{
    uint64_t n[3] = {0};
    if (strcmp(name, "metadata1") == 0 || strcmp(name, "metadata2") == 0) {
        *out = (struct log_file){.kind = LOG_FILE_METADATA, .number = strcmp(name, "metadata1") == 0 ? 1 : 2};
    } else if (strcmp(name, LOG_MARK_NAME) == 0) {
        *out = (struct log_file){.kind = LOG_FILE_MARK};
    } else if (match_name(name, "snapshot-#-#-#", n) || match_name(name, "snapshot-#-#-#.meta", n)) {
        *out = (struct log_file){.kind = LOG_FILE_SNAPSHOT, .term = n[0], .number = n[1], .last = n[2]};
    } else if (match_name(name, "open-#", n)) {
        *out = (struct log_file){.kind = LOG_FILE_OPEN, .number = n[0]};
    } else if (match_name(name, "#-#", n)) {
        *out = (struct log_file){.kind = LOG_FILE_CLOSED, .number = n[0], .last = n[1]};
    } else {
        return false;
    }
    snprintf(out->name, sizeof out->name, "%s", name);
    return true;
}

static int compare_files(const void *left, const void *right)
{
    const struct log_file *a = left, *b = right;
    const uint64_t keys[][2] = {
        {a->kind, b->kind}, {a->term, b->term}, {a->number, b->number}, {a->last, b->last}};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        if (keys[i][0] != keys[i][1]) {
            return keys[i][0] < keys[i][1] ? -1 : 1;
        }
    }
    return strcmp(a->name, b->name);
}

void log_files_sort(struct log_file *files, size_t n)
{
    if (n > 0) {
        qsort(files, n, sizeof *files, compare_files);
    }
}

/* The order of the repairs: by kind, then newest first. So the mark is removed before the entries that it
 * covers, and an interrupted repair leaves no new gap between segments. */
static int compare_repairs(const void *left, const void *right)
{
    const struct log_file *a = left, *b = right;
    int order = compare_files(a, b);
    return a->kind == b->kind ? -order : order;
}

/* ---- Each file by itself ---- */

/* metadata1 and metadata2 hold the term and the vote. libraft overwrites them in turns, each time with the
 * next version number, so metadata1 has the odd versions. The files have no checksum. */
static bool check_metadata(struct checker *c)
{
    struct file_range files = c->files[LOG_FILE_METADATA];
    uint64_t versions[2] = {0}, terms[2] = {0};
    for (struct log_file *file = files.at; file < files.at + files.n; file++) {
        static const uint8_t zeros[METADATA_BYTES];
        struct bytes content;
        if (!read_content(c, file, &content)) {
            return false;
        }
        if (content.len < METADATA_BYTES || bytes_equal(content, bytes_of(zeros, sizeof zeros))) {
            file->remove = "its creation was interrupted";
        } else if (content.len > METADATA_BYTES || load_le64(content.data) != LIBRAFT_DISK_FORMAT) {
            return report_damage(c, "%s has a wrong length or format", file->name);
        } else {
            versions[file->number - 1] = load_le64(content.data + 8);
            terms[file->number - 1] = load_le64(content.data + 16);
        }
    }
    size_t newer = versions[1] > versions[0] ? 1 : 0;
    c->current_term = terms[newer];
    if (files.n == 1 && c->check->n_files == 1 && files.at->number == 1 && versions[0] <= 1) {
        files.at->remove = "the first start was interrupted";
        c->current_term = 0;
    } else if (c->check->may_be_empty && versions[newer] == 0) {
        /* Accept a folder with segments but no term: libraft creates empty segments before it stores a term.
         * If a segment does have an entry, check_term fails later. */
        return true;
    } else if (versions[0] % 2 != 1 || versions[newer] != versions[1 - newer] + 1 ||
               terms[newer] < terms[1 - newer]) {
        return report_damage(c, "metadata1 or metadata2 is missing or damaged: term and vote are not known");
    }
    return true;
}

static bool check_term(struct checker *c, const struct log_file *file, uint64_t term)
{
    if (term <= c->current_term) {
        return true;
    }
    return report_damage(c, "%s has term %" PRIu64 ", but metadata1 and metadata2 end at term %" PRIu64,
        file->name, term, c->current_term);
}

uint64_t log_mark_parse(struct bytes content)
{
    bool whole = content.len == LOG_MARK_BYTES && load_le64(content.data) == ~load_le64(content.data + 8);
    return whole ? load_le64(content.data) : 0;
}

static bool read_mark(struct checker *c)
{
    struct bytes content = {0};
    if (c->files[LOG_FILE_MARK].n > 0 && !read_content(c, c->files[LOG_FILE_MARK].at, &content)) {
        return false;
    }
    c->check->mark_index = log_mark_parse(content);
    return true;
}

/* The newest snapshot must be readable. Otherwise libraft would silently take an older one, and give the
 * entries of the open segments wrong indexes. The checksum of the snapshot's data is verified later, when the
 * state is restored. */
static bool check_snapshot(struct checker *c, const struct log_file *data, const struct log_file *meta)
{
    struct bytes content;
    if (!read_content(c, meta, &content)) {
        return false;
    }
    if (content.len <= SNAPSHOT_META_BYTES || load_le64(content.data) != LIBRAFT_DISK_FORMAT ||
        load_le64(content.data + 8) != crc_compute(content.data + 16, content.len - 16, 0)) {
        return report_damage(c, "%s has a wrong format or checksum", meta->name);
    }
    if (!read_content(c, data, &content)) {
        return false;
    }
    c->snapshot_index = data->number;
    c->snapshot_term = data->term;
    if (content.len == 0) {
        return report_damage(c, "%s is empty", data->name);
    }
    return check_term(c, data, data->term);
}

/* Check the newest snapshot that has both its data file and its .meta file. libraft itself removes a snapshot
 * that has only one of them. */
static bool check_newest_snapshot(struct checker *c)
{
    struct file_range files = c->files[LOG_FILE_SNAPSHOT];
    for (size_t i = files.n; i-- > 0;) {
        const struct log_file *file = &files.at[i];
        const struct log_file *before = i > 0 ? file - 1 : NULL;
        if (before != NULL && before->term == file->term && before->number == file->number &&
            before->last == file->last) {
            return check_snapshot(c, before, file);
        }
        c->half_snapshot = file;
    }
    return true;
}

static bool report_bad_batch(struct checker *c, const struct log_file *file)
{
    return report_damage(c, "%s is damaged at offset %zu", file->name, file->scan.valid_bytes);
}

static bool check_closed_segments(struct checker *c)
{
    struct file_range files = c->files[LOG_FILE_CLOSED];
    for (struct log_file *file = files.at; file < files.at + files.n; file++) {
        struct bytes content;
        if (!read_content(c, file, &content)) {
            return false;
        }
        bool later = file->number > c->snapshot_index;
        file->scan = segment_scan(content, later ? UINT64_MAX : c->snapshot_index - file->number);
        if (file->scan.valid_bytes != content.len || file->number == 0 || file->last < file->number ||
            file->scan.entries != file->last - file->number + 1) {
            return report_bad_batch(c, file);
        }
        if (!check_term(c, file, file->scan.last_term)) {
            return false;
        }
    }
    return true;
}

static bool check_open_segments(struct checker *c)
{
    struct file_range files = c->files[LOG_FILE_OPEN];
    /* The first segment that is torn or unused; no later one may have entries. */
    const struct log_file *log_end = NULL;
    for (struct log_file *file = files.at; file < files.at + files.n; file++) {
        struct bytes content;
        if (!read_content(c, file, &content)) {
            return false;
        }
        file->scan = segment_scan(content, UINT64_MAX);
        if (file->scan.tail == SEGMENT_TAIL_DAMAGED) {
            return report_bad_batch(c, file);
        }
        if (log_end != NULL && (file->scan.entries > 0 || file->scan.tail == SEGMENT_TAIL_HOLE)) {
            return report_bad_batch(c, log_end);
        }
        if (!check_term(c, file, file->scan.last_term)) {
            return false;
        }
        bool clean = file->scan.tail == SEGMENT_TAIL_CLEAN;
        if (log_end == NULL && (file->scan.entries > 0 || !clean)) {
            c->last_used_open = file;
        }
        if (log_end == NULL && (file->scan.entries == 0 || !clean)) {
            log_end = file;
        }
        c->open_entries += file->scan.entries;
    }
    return true;
}

/* ---- The files together ---- */

static void remove_segments(struct log_file *from, const struct log_file *to, const char *why)
{
    for (; from < to; from++) {
        from->remove = why;
    }
}

/* Do the terms in the closed segment @file show that it is of another log than the snapshot? */
static bool contradicts_snapshot(const struct checker *c, const struct log_file *file)
{
    if (file->number == c->snapshot_index + 1) {
        return file->scan.first_term < c->snapshot_term;
    }
    return file->scan.nth_term != 0 && file->scan.nth_term != c->snapshot_term;
}

/* Can the closed segments that do not continue the log, up to @newest, be left over from an interrupted
 * removal? libraft removes them only for a leader of a later term, and appends nothing meanwhile. If there is
 * no mark to check the remaining log against, an open segment must exist as evidence of the interruption: a
 * clean stop leaves none. */
static bool removal_is_plausible(const struct checker *c, const struct log_file *newest)
{
    return c->open_entries == 0 && newest->scan.last_term < c->current_term &&
           (c->check->mark_index != 0 || c->files[LOG_FILE_OPEN].n > 0);
}

/* Keep the unbroken run of closed segments that continues the snapshot, and mark the others for removal. */
static bool chain_closed_segments(struct checker *c)
{
    static const char replaced[] = "the snapshot replaces it";
    static const char discarded[] = "the removal of uncommitted entries was interrupted";
    struct log_file *begin = c->files[LOG_FILE_CLOSED].at;
    struct log_file *end = begin + c->files[LOG_FILE_CLOSED].n;
    struct log_file *file = begin;
    const struct log_file *kept = NULL; /* the last segment of the run so far */
    for (; file < end; file++) {
        uint64_t next = kept == NULL ? 1 : kept->last + 1;
        if (kept != NULL && file->number == kept->number) {
            file->remove = discarded; /* `kept` is the shorter copy that a truncation made of this file */
            continue;
        }
        if (kept != NULL && file->number < next) {
            return report_damage(c, "%s overlaps %s", file->name, kept->name);
        }
        if ((file->number > next && file->number > c->snapshot_index + 1) || contradicts_snapshot(c, file)) {
            break;
        }
        if (file->number > next) {
            remove_segments(begin, file, replaced);
            begin = file;
        }
        kept = file;
    }
    c->closed_end = kept != NULL && kept->last > c->snapshot_index ? kept->last : c->snapshot_index;
    if (file < end && !removal_is_plausible(c, end - 1)) {
        return report_damage(
            c, "%s does not continue the log that ends at index %" PRIu64, file->name, c->closed_end);
    }
    remove_segments(file, end, discarded);
    if (kept != NULL && kept->last < c->snapshot_index) {
        if (c->open_entries > 0) {
            return report_damage(c, "%s ends before the snapshot, so the first index of %s is not known",
                kept->name, c->files[LOG_FILE_OPEN].at->name);
        }
        remove_segments(begin, file, replaced);
    }
    return true;
}

/* Check that the log reaches the mark. If it does not, only a torn last write is accepted as the cause. */
static bool check_log_end(struct checker *c)
{
    struct log_check *check = c->check;
    check->last_index = c->closed_end + c->open_entries;
    if (c->half_snapshot != NULL && c->half_snapshot->number > c->closed_end && c->open_entries > 0) {
        return report_damage(c, "the second file of %s is missing", c->half_snapshot->name);
    }
    if (check->last_index == 0 && c->current_term > 1 && !check->may_be_empty) {
        return report_damage(c, "there is neither a snapshot nor a first segment");
    }
    if (check->last_index >= check->mark_index) {
        return true;
    }
    enum segment_tail tail = c->last_used_open != NULL ? c->last_used_open->scan.tail : SEGMENT_TAIL_CLEAN;
    if (tail == SEGMENT_TAIL_HOLE) {
        return report_bad_batch(c, c->last_used_open);
    }
    if (tail == SEGMENT_TAIL_CLEAN) {
        return report_damage(c,
            "the log had reached index %" PRIu64 " and now ends at %" PRIu64 ": a file or its end is missing",
            check->mark_index, check->last_index);
    }
    c->files[LOG_FILE_MARK].at->remove = "the torn end includes acknowledged entries";
    return true;
}

bool log_check(struct log_check *check)
{
    check->last_index = check->mark_index = 0;
    check->damage[0] = '\0';
    if (check->n_files == 0) {
        return true;
    }
    log_files_sort(check->files, check->n_files);
    struct checker c = {.check = check};
    for (size_t kind = 0, i = 0; kind < LOG_FILE_KINDS; kind++) {
        c.files[kind].at = check->files + i;
        for (; i < check->n_files && check->files[i].kind == kind; i++) {
            c.files[kind].n++;
        }
    }
    bool sound = check_metadata(&c) && read_mark(&c) && check_newest_snapshot(&c) &&
                 check_closed_segments(&c) && check_open_segments(&c) && chain_closed_segments(&c) &&
                 check_log_end(&c);
    qsort(check->files, check->n_files, sizeof *check->files, compare_repairs);
    return sound;
}
