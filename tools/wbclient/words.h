/* Split a line of the interactive shell into words. Pure.
 *
 * Words are separated by spaces and tabs. In double quotes, \xNN, \n, \r, \t, \\ and \" are escapes; in
 * single quotes there are none. A '#' at the beginning of a word makes the rest of the line a comment. */
#ifndef WB_TOOLS_WBCLIENT_WORDS_H
#define WB_TOOLS_WBCLIENT_WORDS_H

#include "proto/base/buf.h"
#include "proto/limits.h"

enum { WORDS_MAX = 2 * LIMIT_REQUEST_KEYS + 8 }; /* the longest mset, with its name and options */

struct words {
    struct buf text;     /* all words, each followed by a 0 byte that its `len` does not count */
    struct bytes *items; /* point into text */
    size_t count;
};

void words_init(struct words *w);
void words_deinit(struct words *w);
/* Replace the content of @w by the words of @line. Returns NULL, or a constant sentence that says what is
 * wrong with the line; @w is empty then. */
const char *words_split(struct words *w, struct bytes line);
/* Append @b as a word in double quotes, which words_split converts back to @b. Visible UTF-8 characters are
 * not escaped. */
void words_quote(struct buf *out, struct bytes b);

/* The value of the hexadecimal digit @c, or -1. */
int words_hex_digit(uint8_t c);
bool words_is_utf8(struct bytes b);
/* @b without leading and trailing blanks and line ends. */
struct bytes words_trim(struct bytes b);
/* The precision for "%.*s" when a message quotes @b: long texts are cut. */
enum { WORDS_SHOWN_BYTES = 64 };
static inline int words_shown(struct bytes b)
{
    return b.len < WORDS_SHOWN_BYTES ? (int)b.len : WORDS_SHOWN_BYTES;
}
/* Take the next item from the comma-separated @list, and trim its blanks. After the last item, list->data is
 * NULL and the next call returns false. */
bool words_next_item(struct bytes *list, struct bytes *item);
/* Whether @b is safe to print on a terminal: it has no control characters other than newline and tab. Other
 * control characters could clear the screen or enter commands. Does not check that @b is valid UTF-8. */
bool words_harmless(struct bytes b);
/* Strip the prefix that ends with @name from @message: "get: TIMEOUT: no answer" gives "no answer" for the
 * name "TIMEOUT". Returns all of @message if it has no such prefix. */
const char *words_behind_name(const char *message, const char *name);

#endif
