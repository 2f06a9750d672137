/* Reads a file line by line, in bounded memory. A byte-order mark is removed. A file with the byte-order mark
 * of UTF-16 is converted to UTF-8. */
#ifndef WB_TOOLS_WBCLIENT_LINES_H
#define WB_TOOLS_WBCLIENT_LINES_H

#include <iconv.h>

#include "proto/base/buf.h"

enum lines_result {
    LINES_LINE,
    LINES_NOT_YET, /* no complete line has arrived; call again */
    LINES_END,
    LINES_FAILED, /* `problem` occurred in line `number` + 1; nothing more can be read */
};

/* To begin, zero it and set the first two fields. */
struct lines {
    int fd;            /* owned by the caller */
    bool cr_ends_line; /* a carriage return alone also ends a line */
    uint64_t number;   /* of the last line returned */
    const char *problem;
    struct buf raw; /* read, and not decoded yet */
    /* Decoded text. The bytes before `begin` have been returned. There is no line end between `begin` and
     * `searched`. */
    struct buf text;
    size_t begin, searched;
    iconv_t decoder; /* NULL: bytes stay as they are */
    bool begun;      /* the byte-order mark has been looked for */
    bool ended;      /* the end of the file has been reached */
};

/* Convert the input from @encoding to UTF-8. Returns false if iconv does not know @encoding. */
bool lines_set_encoding(struct lines *l, const char *encoding);
/* Get the next line, including its line end; the bytes are valid until the next call. Without @wait, never
 * blocks. With @wait, returns LINES_NOT_YET only after a signal, or after a second without input. */
enum lines_result lines_next(struct lines *l, bool wait, struct bytes *line);
void lines_deinit(struct lines *l);

#endif
