/* Prepares the text of a configuration for libconfuse, and finds the mistakes that libconfuse accepts
 * silently, or reports in a later line with a misleading message. Pure. */
#ifndef WB_NODE_CONFIG_TEXT_H
#define WB_NODE_CONFIG_TEXT_H

#include "proto/base/buf.h"

struct config_finding {
    int line; /* 0: nothing was found */
    char message[256];
};

/* What config_text_scan has found; line 0 stands for no finding. `syntax` and `ignored` keep their first
 * finding. No message quotes any part of a value. */
struct config_findings {
    /* A probable syntax error. It is reported only in place of another error in the same or a later line. */
    struct config_finding syntax;
    /* Text that libconfuse drops silently: an unset ${NAME}, or a comment that is not closed. */
    struct config_finding ignored;
    int lost_protection_line; /* of an unclosed comment that swallows a section user, tls or peers */
    int plain_password_line;  /* of a `password` that does not begin with a ${NAME}, or has a default */
    int variable_line;        /* of the first ${NAME} */
    int secret_first_line, secret_last_line; /* of the value of `database` */
};

/* Turn a file's bytes into a C string (text->len is without the terminator) that has no byte-order mark, and
 * whose lines end with \n. UTF-16 becomes UTF-8. Returns false if the bytes are no text. */
bool config_text_decode(struct buf *text);

/* Turn the bytes of a secret's file into a C string: its only line, without white space around it. Returns
 * NULL, or what is wrong. */
const char *config_text_trim_secret(struct buf *text);

/* Fill @out, and overwrite the comments of @text with blanks: libconfuse 3.3 counts a line with a comment as
 * three lines, so its line numbers would be wrong. @lookup is getenv. */
void config_text_scan(char *text, char *(*lookup)(const char *name), struct config_findings *out);

bool config_begins_with_typographic_quote(const char *text);

#endif
