#include "proto/id_marks.h"

#include <string.h>

enum { HEAD_BYTES = 16, RANGE_BYTES = 24, ROW_BYTES = HEAD_BYTES + RANGE_BYTES };

static struct id_range range_decode(const uint8_t *at)
{
    return (struct id_range){load_be64(at), (int64_t)load_be64(at + 8), (int64_t)load_be64(at + 16)};
}

static const struct id_range *marks_find_range(const struct id_marks *marks, uint64_t sequence)
{
    for (uint32_t i = 0; i < marks->n; i++) {
        if (marks->ranges[i].sequence == sequence) {
            return &marks->ranges[i];
        }
    }
    return NULL;
}

static bool marks_know_incarnation(const struct id_marks *marks, uint64_t incarnation)
{
    for (uint32_t i = 0; i < marks->n_earlier; i++) {
        if (marks->earlier[i] == incarnation) {
            return true;
        }
    }
    return marks->incarnation == incarnation;
}

static void marks_add_earlier(struct id_marks *marks, uint64_t incarnation)
{
    if (incarnation == 0 || marks_know_incarnation(marks, incarnation)) {
        return;
    }
    if (marks->n_earlier == ID_EARLIER_MAX) {
        memmove(marks->earlier, marks->earlier + 1, --marks->n_earlier * sizeof *marks->earlier);
    }
    marks->earlier[marks->n_earlier++] = incarnation;
}

/* The newest incarnation of @last whose mark has survived, or 0. Other groups may have made any other mark
 * after the loss. Sets *@descends if the database has ever been at the site of @last. */
static uint64_t find_surviving_mark(
    const struct id_marks *last, const struct id_survey *found, bool *descends)
{
    uint64_t surviving = 0;
    for (size_t at = 0; at + ROW_BYTES <= found->rows.len; at += ROW_BYTES) {
        uint64_t incarnation = load_be64(found->rows.data + at);
        if (surviving == 0 && marks_know_incarnation(last, incarnation)) {
            surviving = incarnation;
        }
        if (load_be64(found->rows.data + at + 8) == last->site) {
            *descends = true;
        }
    }
    return surviving;
}

enum id_doubt id_marks_follow(struct id_marks *marks, const struct id_survey *found, bool rewinds)
{
    const struct id_marks last = *marks;
    marks->incarnation = found->incarnation;
    marks->site = found->site;
    if (!rewinds && (last.incarnation == 0 || last.site == found->site)) {
        marks_add_earlier(marks, last.incarnation);
        return ID_DOUBT_NONE;
    }
    bool descends = last.incarnation == 0;
    uint64_t surviving = find_surviving_mark(&last, found, &descends);
    /* An old primary, or a later backup of it, has given out the same ids as its successor. */
    const bool was_left = last.n_earlier > 0 && surviving == last.earlier[0];
    marks->n = marks->n_earlier = 0;
    marks_add_earlier(marks, surviving);
    for (size_t at = 0; at + ROW_BYTES <= found->rows.len && marks->n < ID_RANGES_MAX; at += ROW_BYTES) {
        struct id_range range = range_decode(found->rows.data + at + HEAD_BYTES);
        const struct id_range *fork = was_left ? marks_find_range(&last, range.sequence) : NULL;
        if (load_be64(found->rows.data + at) != surviving || range.sequence == 0 ||
            (!descends && fork == NULL)) {
            continue;
        }
        if (fork != NULL && fork->after < range.after) {
            range.after = fork->after;
        }
        marks->ranges[marks->n++] = range;
    }
    return descends ? ID_DOUBT_NEW_ROWS : ID_DOUBT_ALL_ROWS;
}

bool id_marks_doubt(const struct id_marks *marks, uint64_t sequence, int64_t id)
{
    const struct id_range *range = marks_find_range(marks, sequence);
    return range == NULL || (id > range->after && id < range->before);
}

bool id_marks_doubt_up_to(const struct id_marks *marks, uint64_t sequence, int64_t highest)
{
    const struct id_range *range = marks_find_range(marks, sequence);
    return range == NULL || highest > range->after;
}

static void range_encode(struct id_range range, struct buf *out)
{
    buf_append_be64(out, range.sequence);
    buf_append_be64(out, (uint64_t)range.after);
    buf_append_be64(out, (uint64_t)range.before);
}

/* An earlier incarnation takes the form of a range of the sequence 0. */
void id_marks_encode(const struct id_marks *marks, struct buf *out)
{
    if (marks->incarnation == 0) {
        return;
    }
    buf_append_be64(out, marks->incarnation);
    buf_append_be64(out, marks->site);
    for (uint32_t i = 0; i < marks->n; i++) {
        range_encode(marks->ranges[i], out);
    }
    for (uint32_t i = 0; i < marks->n_earlier; i++) {
        range_encode((struct id_range){.after = (int64_t)marks->earlier[i]}, out);
    }
}

bool id_marks_decode(struct bytes encoded, struct id_marks *out)
{
    if (encoded.len % RANGE_BYTES != HEAD_BYTES || load_be64(encoded.data) == 0) {
        return false;
    }
    out->incarnation = load_be64(encoded.data);
    out->site = load_be64(encoded.data + 8);
    out->n = out->n_earlier = 0;
    for (size_t at = HEAD_BYTES; at < encoded.len; at += RANGE_BYTES) {
        const struct id_range range = range_decode(encoded.data + at);
        if (range.sequence == 0) {
            marks_add_earlier(out, (uint64_t)range.after);
        } else if (out->n < ID_RANGES_MAX) {
            out->ranges[out->n++] = range;
        } else {
            return false;
        }
    }
    return true;
}
