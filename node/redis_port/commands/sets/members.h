/* What the commands share that scan the members of a hash, set or sorted set, or draw them at random.
 * Pure. */
#ifndef WB_NODE_REDIS_MEMBERS_H
#define WB_NODE_REDIS_MEMBERS_H

#include "node/redis_port/commands/command.h"

/* One step of HSCAN, SSCAN or ZSCAN. */
struct member_scan {
    struct value *value; /* with page_end, the result of transaction_get_page */
    uint32_t page_end;
    uint64_t cursor;
    int64_t count;
    struct bytes pattern;
    bool all;       /* no pattern, or "*" */
    bool no_values; /* HSCAN's NOVALUES */
    uint64_t glob_steps;
    struct buf found; /* the matches are collected first, because the reply begins with their number */
    size_t n_found;
};

/* Initialise @scan with the command's cursor. Returns false after replying with an error. */
bool member_scan_begin(struct redis_call *c, struct member_scan *scan);
/* Read the key, which must have @type, from the hash @from on, and parse the options. Returns false after
 * replying with an error. */
bool member_scan_read(struct redis_call *c, uint8_t type, uint64_t from, struct member_scan *scan);
bool member_scan_matches(struct member_scan *scan, struct bytes name);
/* Add an element to the reply. */
void member_scan_add(struct member_scan *scan, struct bytes text);
/* Reply with the cursor @next and the elements, and release them. */
void member_scan_end(struct redis_call *c, struct member_scan *scan, uint64_t next);

/* Parse the count of HRANDFIELD or its kin, and the optional last word @with, such as "withvalues". Returns
 * false after replying with an error. */
bool member_draw_parse(struct redis_call *c, const char *with, int64_t *count, bool *has_with);
/* Return the random state for a command. */
uint64_t member_draw_begin(const struct redis_call *c);
/* Return a uniform random number below @n. */
uint64_t member_draw_below(uint64_t *state, uint64_t n);
/* Return @n uniform random ranks below @count, which the caller frees. If they are @distinct, @n is at most
 * @count. */
uint32_t *member_draw_ranks(const struct redis_call *c, uint32_t count, uint32_t n, bool distinct);

#endif
