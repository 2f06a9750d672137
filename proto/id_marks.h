/* The ids that sequences may give out a second time. Pure.
 *
 * A failover can lose the newest rows of a table together with the advance of its sequence. The next rows
 * then get the same ids. So each heartbeat stores a *mark* in the database: the range of ids that each
 * sequence has not given out yet. The mark is later in the WAL than the advance that it has seen. Whichever
 * mark survives, the ids below its range therefore keep their meaning, and those in the range are in doubt.
 *
 * There is a mark for each *incarnation* (flush.h), because groups notice a failover at different times: one
 * must not overwrite the mark that another still needs. A *site* is a database on a timeline of a server;
 * a restart keeps it. */
#ifndef WB_PROTO_ID_MARKS_H
#define WB_PROTO_ID_MARKS_H

#include "proto/base/buf.h"

/* The ids above `after` and below `before`. */
struct id_range {
    uint64_t sequence; /* wbmap.Field.sequence */
    int64_t after, before;
};

enum { ID_RANGES_MAX = 256, ID_EARLIER_MAX = 15 };

/* What a group remembers: where it has last flushed, and the ranges of its last doubt. */
struct id_marks {
    uint64_t incarnation, site; /* 0: no mapping has had a sequence */
    uint32_t n, n_earlier;
    struct id_range ranges[ID_RANGES_MAX];
    uint64_t earlier[ID_EARLIER_MAX]; /* the incarnation whose mark gave the ranges, and those since */
};

/* A database as a leader has found it. Each of the `rows` is five big-endian numbers of 8 bytes: incarnation,
 * site, and an id_range. The rows of the newest mark come first. */
struct id_survey {
    uint64_t incarnation, site;
    struct bytes rows;
};

/* These numbers are in the log. */
enum id_doubt {
    ID_DOUBT_NONE = 0,
    ID_DOUBT_NEW_ROWS = 1, /* a row that the database has from an earlier batch keeps its id */
    ID_DOUBT_ALL_ROWS = 2, /* the database does not descend from the last one */
};

/* Move @marks on to the database @found. @rewinds: it has other batches than the group has flushed. */
enum id_doubt id_marks_follow(struct id_marks *marks, const struct id_survey *found, bool rewinds);
/* Without a range for @sequence, each of its ids is in doubt. */
bool id_marks_doubt(const struct id_marks *marks, uint64_t sequence, int64_t id);
/* Is any id up to @highest in doubt? */
bool id_marks_doubt_up_to(const struct id_marks *marks, uint64_t sequence, int64_t highest);

/* Nothing is appended for an incarnation of 0. */
void id_marks_encode(const struct id_marks *marks, struct buf *out);
bool id_marks_decode(struct bytes encoded, struct id_marks *out);

#endif
