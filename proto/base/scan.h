/* Helpers for small parsers: each removes a piece of ASCII text from the front of *@rest. No locale applies.
 * Pure. */
#ifndef WB_PROTO_BASE_SCAN_H
#define WB_PROTO_BASE_SCAN_H

#include <string.h>

#include "proto/base/bytes.h"

#define SCAN_BLANKS " \t\n\v\f\r"

static inline uint8_t scan_lower(uint8_t c)
{
    return c >= 'A' && c <= 'Z' ? (uint8_t)(c + 'a' - 'A') : c;
}

/* Take one character if it is in @set. Write the letters of @set in lower case: they match either case. */
static inline bool scan_one_of(struct bytes *rest, const char *set)
{
    if (rest->len == 0 || rest->data[0] == 0 || strchr(set, scan_lower(rest->data[0])) == NULL) {
        return false;
    }
    *rest = bytes_of(rest->data + 1, rest->len - 1);
    return true;
}

/* Take characters as long as they are in @set. Returns how many were taken. */
static inline size_t scan_all_of(struct bytes *rest, const char *set)
{
    size_t n = 0;
    while (scan_one_of(rest, set)) {
        n++;
    }
    return n;
}

/* Take @word if the text begins with it, ignoring case. Write @word in lower case. */
static inline bool scan_word(struct bytes *rest, const char *word)
{
    size_t len = 0;
    for (; word[len] != '\0'; len++) {
        if (len == rest->len || scan_lower(rest->data[len]) != (uint8_t)word[len]) {
            return false;
        }
    }
    *rest = bytes_of(rest->data + len, rest->len - len);
    return true;
}

/* Take a sign, if there is one. Returns true for a minus. */
static inline bool scan_sign(struct bytes *rest)
{
    return !scan_one_of(rest, "+") && scan_one_of(rest, "-");
}

/* Take a digit of @base, which is at most 16, and return its value; -1: there is none. */
static inline int scan_digit(struct bytes *rest, int base)
{
    uint8_t c = rest->len == 0 ? 0 : scan_lower(rest->data[0]);
    int digit = base;
    if (c >= '0' && c <= '9') {
        digit = c - '0';
    } else if (c >= 'a') {
        digit = c - 'a' + 10;
    }
    if (digit >= base) {
        return -1;
    }
    *rest = bytes_of(rest->data + 1, rest->len - 1);
    return digit;
}

/* @text without the blanks at both ends. */
static inline struct bytes scan_trim(struct bytes text)
{
    scan_all_of(&text, SCAN_BLANKS);
    while (text.len > 0 && memchr(SCAN_BLANKS, text.data[text.len - 1], strlen(SCAN_BLANKS)) != NULL) {
        text.len--;
    }
    return text;
}

#endif
