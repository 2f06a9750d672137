/* Lua's patterns (Lua 5.1 Reference Manual, 5.4.1). Lua's own matcher is not used, because it cannot be
 * interrupted: a short pattern can keep it busy for years, and a long pattern overflows its stack. */
#ifndef WB_NODE_SCRIPT_PATTERN_H
#define WB_NODE_SCRIPT_PATTERN_H

#include "node/redis_port/scripts/engine.h"

struct pattern_capture {
    size_t from, to;
    bool position; /* the capture is "()", which gives a position instead of a text */
};

struct pattern_match {
    lua_State *L; /* for errors */
    struct bytes subject;
    const char *pattern; /* without a leading "^"; as in Lua 5.1, a NUL ends it */
    /* the result */
    size_t from, to;
    unsigned n;    /* captures */
    uint32_t open; /* a bit for each capture that has no ")" yet */
    struct pattern_capture captures[LUA_MAXCAPTURES];
};

/* Find the first match that begins at @from or later; if @anchored, only at @from. A malformed pattern raises
 * a Lua error once the matcher reaches the malformed part. */
bool pattern_find(struct pattern_match *m, size_t from, bool anchored);

#endif
