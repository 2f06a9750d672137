/* Find what a mistyped word was meant to be. Pure. */
#ifndef WB_TOOLS_WBCLIENT_SUGGEST_H
#define WB_TOOLS_WBCLIENT_SUGGEST_H

#include "proto/base/bytes.h"

/* To begin, zero it and set `typed`. */
struct suggestion {
    struct bytes typed;
    struct bytes best; /* the closest candidate, borrowed; empty if none is close enough */
    size_t edits;      /* the edit distance from `typed` to `best`, ignoring case */
};

/* Make @candidate the suggestion if it is at most one edit away (two for a long word), and closer than all
 * earlier candidates. */
void suggest_word(struct suggestion *s, struct bytes candidate);
/* Call suggest_word for each option, such as --dry-run, that the text @help mentions. @help may be NULL. */
void suggest_options(struct suggestion *s, const char *help);

#endif
