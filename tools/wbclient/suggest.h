/* Find what a mistyped word was meant to be. Pure. */
#ifndef WB_TOOLS_WBCLIENT_SUGGEST_H
#define WB_TOOLS_WBCLIENT_SUGGEST_H

#include "proto/base/bytes.h"

/* To begin, zero it and set `typed`. */
struct suggestion {
    struct bytes typed;
    struct bytes best; /* borrowed from a candidate; no bytes: none is near enough */
    size_t edits;      /* between the two; 0 if they differ only in case */
};

/* Make @candidate the best one if it is near, and nearer than all before. */
void suggest_word(struct suggestion *s, struct bytes candidate);
/* The same for each option, such as --dry-run, that the text @help mentions. @help may be NULL. */
void suggest_options(struct suggestion *s, const char *help);

#endif
