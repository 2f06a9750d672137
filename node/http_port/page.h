/* The page at /, which the build joins from the files in page/. Pure. */
#ifndef WB_NODE_PAGE_H
#define WB_NODE_PAGE_H

#include "proto/base/buf.h"

/* Append the page to @body, and a Content-Security-Policy to @headers. The policy allows only the page's own
 * script and style, and no request to another origin. */
void page_write(struct buf *headers, struct buf *body);

#endif
