/* Lays out the page of `top`. The most important lines come first, so that they fit on a small terminal. */
#ifndef WB_TOOLS_WBCLIENT_TOP_PAGE_H
#define WB_TOOLS_WBCLIENT_TOP_PAGE_H

#include "tools/wbclient/top/sample.h"
#include "tools/wbclient/top/text.h"

/* Begins zeroed, but for `all`. */
struct top_page {
    bool all;                  /* never use the brief form (brief.h) */
    struct top_sample *sample; /* the newest sample; owned */
    struct top_point {
        bool known;
        uint64_t behind_ms;
    } history[TOP_COLUMNS_MAX]; /* the chart's points, newest first */
};

/* Take ownership of @sample, add it to the chart, and destroy the previous sample. */
void top_page_advance(struct top_page *page, struct top_sample *sample);
void top_page_write(const struct top_page *page, struct top_text *t);

#endif
