#include "proto/id_marks.h"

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

/* The incarnation whose mark has survived: that of @last, or else the newest before the present one. Sets
 * *@descends if the database has ever been at the site of @last. */
static uint64_t find_surviving_mark(
    const struct id_marks *last, const struct id_survey *found, bool *descends)
{
    uint64_t surviving = 0;
    for (size_t at = 0; at + ROW_BYTES <= found->rows.len; at += ROW_BYTES) {
        uint64_t incarnation = load_be64(found->rows.data + at);
        if (incarnation == last->incarnation || (surviving == 0 && incarnation != found->incarnation)) {
            surviving = incarnation;
        }
        if (load_be64(found->rows.data + at + 8) == last->site) {
            *descends = true;
        }
    }
    return surviving != 0 ? surviving : found->incarnation;
}

enum id_doubt id_marks_follow(struct id_marks *marks, const struct id_survey *found, bool rewinds)
{
    const struct id_marks last = *marks;
    marks->incarnation = found->incarnation;
    marks->site = found->site;
    if (!rewinds && (last.incarnation == 0 || last.site == found->site)) {
        return ID_DOUBT_NONE;
    }
    bool descends = last.incarnation == 0;
    uint64_t surviving = find_surviving_mark(&last, found, &descends);
    marks->n = 0;
    for (size_t at = 0; at + ROW_BYTES <= found->rows.len && marks->n < ID_RANGES_MAX; at += ROW_BYTES) {
        struct id_range range = range_decode(found->rows.data + at + HEAD_BYTES);
        const struct id_range *fork = descends ? NULL : marks_find_range(&last, range.sequence);
        /* A mark that other groups have made on this database says nothing about its past. But an old primary
         * may have run all the time: since the fork, it has given out the same ids as its successor. */
        if (load_be64(found->rows.data + at) != surviving ||
            (surviving == found->incarnation && surviving != last.incarnation && fork == NULL)) {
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

static void append_number(struct buf *out, uint64_t number)
{
    uint8_t bytes[8];
    store_be32(bytes, (uint32_t)(number >> 32));
    store_be32(bytes + 4, (uint32_t)number);
    buf_append(out, bytes, sizeof bytes);
}

void id_marks_encode(const struct id_marks *marks, struct buf *out)
{
    if (marks->incarnation == 0) {
        return;
    }
    append_number(out, marks->incarnation);
    append_number(out, marks->site);
    for (uint32_t i = 0; i < marks->n; i++) {
        append_number(out, marks->ranges[i].sequence);
        append_number(out, (uint64_t)marks->ranges[i].after);
        append_number(out, (uint64_t)marks->ranges[i].before);
    }
}

bool id_marks_decode(struct bytes encoded, struct id_marks *out)
{
    if (encoded.len % RANGE_BYTES != HEAD_BYTES || encoded.len / RANGE_BYTES > ID_RANGES_MAX ||
        load_be64(encoded.data) == 0) {
        return false;
    }
    out->incarnation = load_be64(encoded.data);
    out->site = load_be64(encoded.data + 8);
    out->n = 0;
    for (size_t at = HEAD_BYTES; at < encoded.len; at += RANGE_BYTES) {
        out->ranges[out->n++] = range_decode(encoded.data + at);
    }
    return true;
}
