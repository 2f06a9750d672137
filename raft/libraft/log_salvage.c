#include "raft/libraft/log_salvage.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct salvager {
    struct log_salvage *out;
    struct log_check *folder;
    uint64_t newest_snapshot; /* the highest index in a snapshot's name, usable or not */
    uint64_t closed_end;      /* the last index of the last closed segment that was passed; 0: none */
    uint64_t next_index;      /* the index of the next entry in the segment that is being read */
    bool ended;               /* no later entry is known to continue the log */
};

/* Only the first damage is kept. */
__attribute__((format(printf, 2, 3))) static void note_damage(struct salvager *s, const char *format, ...)
{
    if (s->out->damage[0] != '\0') {
        return;
    }
    va_list args;
    va_start(args, format);
    vsnprintf(s->out->damage, sizeof s->out->damage, format, args);
    va_end(args);
}

/* A file that cannot be read counts as empty. */
static struct bytes salvage_read(struct salvager *s, const struct log_file *file)
{
    struct bytes content;
    if (!s->folder->read(s->folder->data, file->name, &content)) {
        note_damage(s, "%s cannot be read", file->name);
        return bytes_of(NULL, 0);
    }
    return content;
}

static void salvage_snapshot(struct salvager *s)
{
    for (size_t i = s->folder->n_files; i-- > 0;) {
        const struct log_file *file = &s->folder->files[i];
        if (file->kind != LOG_FILE_SNAPSHOT) {
            continue;
        }
        if (file->number > s->newest_snapshot) {
            s->newest_snapshot = file->number;
        }
        if (strchr(file->name, '.') != NULL) {
            continue; /* a .meta file holds only the configuration */
        }
        if (s->out->restore(s->out->data, salvage_read(s, file))) {
            s->out->last_index = file->number;
            s->out->last_term = file->term;
            return;
        }
        note_damage(s, "%s is damaged, or of a newer version", file->name);
    }
}

/* Apply the next entry, unless the snapshot covers it. After a snapshot from a leader, segments of an older
 * log can remain. Reading stops at the first entry whose term contradicts the snapshot's. */
static void salvage_entry(void *data, const struct segment_entry *entry)
{
    struct salvager *s = data;
    struct log_salvage *out = s->out;
    uint64_t index = s->next_index++;
    if (s->ended || index < out->last_index) {
        return;
    }
    if (index == out->last_index) {
        s->ended = entry->term != out->last_term;
        return;
    }
    if (entry->term < out->last_term || (entry->is_command && !out->apply(out->data, index, entry->data))) {
        s->ended = true;
        return;
    }
    out->last_index = index;
    out->last_term = entry->term;
}

static void salvage_closed_segments(struct salvager *s)
{
    uint64_t previous_first = 0;
    for (size_t i = 0; i < s->folder->n_files && !s->ended; i++) {
        const struct log_file *file = &s->folder->files[i];
        /* Of two segments with the same first index, read only the shorter one, which sorts first. It is the
         * result of a truncation. */
        if (file->kind != LOG_FILE_CLOSED || file->number == previous_first) {
            continue;
        }
        previous_first = file->number;
        s->closed_end = file->last;
        if (file->last < s->out->last_index) {
            continue;
        }
        if (file->number > s->out->last_index + 1) {
            note_damage(s, "the entries before %s are missing", file->name);
            s->ended = true;
            return;
        }
        s->next_index = file->number;
        size_t valid_bytes = segment_visit(salvage_read(s, file), salvage_entry, s).valid_bytes;
        if (!s->ended && s->out->last_index != file->last) {
            note_damage(s, "%s is damaged at offset %zu", file->name, valid_bytes);
            s->ended = true;
        }
    }
}

/* Open segments do not store their first index. If they end without damage but before the mark, a whole file
 * in front of them may be missing. The indexes of their entries are then uncertain. */
static void check_open_length(struct salvager *s)
{
    uint64_t end = s->out->last_index;
    for (size_t i = 0; i < s->folder->n_files; i++) {
        if (s->folder->files[i].kind == LOG_FILE_OPEN) {
            struct segment_scan scan = segment_scan(salvage_read(s, &s->folder->files[i]), UINT64_MAX);
            if (scan.tail != SEGMENT_TAIL_CLEAN) {
                return;
            }
            end += scan.entries;
        }
    }
    if (end < s->out->committed_index) {
        note_damage(s, "the log had reached index %" PRIu64 ": a file or its end is missing",
            s->out->committed_index);
        s->out->committed_index = s->out->last_index;
        s->out->may_have_gap = true;
    }
}

static void salvage_open_segments(struct salvager *s)
{
    uint64_t last = s->out->last_index;
    /* Is the first index of the open segments known? Only if everything in front of them was read. */
    bool numbered = s->newest_snapshot <= last && (s->closed_end == 0 || s->closed_end == last);
    if (numbered) {
        check_open_length(s);
    }
    s->next_index = last + 1;
    const struct log_file *unused = NULL;
    for (size_t i = 0; i < s->folder->n_files && !s->ended; i++) {
        const struct log_file *file = &s->folder->files[i];
        if (file->kind != LOG_FILE_OPEN) {
            continue;
        }
        bool continues = numbered && unused == NULL;
        struct segment_scan scan = segment_visit(salvage_read(s, file), continues ? salvage_entry : NULL, s);
        if (!continues && scan.entries > 0) {
            note_damage(s, "the entries before %s are missing", file->name);
            s->ended = true;
        } else if (scan.tail != SEGMENT_TAIL_CLEAN) {
            note_damage(s, "%s is torn or damaged at offset %zu", file->name, scan.valid_bytes);
            s->ended = true;
        } else if (scan.entries == 0) {
            unused = file;
        }
    }
}

void log_salvage(struct log_salvage *salvage, struct log_check *folder)
{
    struct salvager s = {.out = salvage, .folder = folder};
    salvage->last_index = salvage->last_term = salvage->committed_index = 0;
    salvage->may_have_gap = false;
    salvage->damage[0] = '\0';
    log_files_sort(folder->files, folder->n_files);
    for (size_t i = 0; i < folder->n_files; i++) {
        if (folder->files[i].kind == LOG_FILE_MARK) {
            salvage->committed_index = log_mark_parse(salvage_read(&s, &folder->files[i]));
        }
    }
    salvage_snapshot(&s);
    if (salvage->committed_index < salvage->last_index) {
        salvage->committed_index = salvage->last_index;
    }
    salvage_closed_segments(&s);
    if (!s.ended) {
        salvage_open_segments(&s);
    }
}
