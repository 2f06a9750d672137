/* Print keys, values and failures: for people, for a pipe, as JSON. */
#ifndef WB_TOOLS_WBCLIENT_OUTPUT_H
#define WB_TOOLS_WBCLIENT_OUTPUT_H

#include "proto/base/bytes.h"
#include "tools/wbclient/session.h"

/* Set the field @name to @b if @b is valid UTF-8. Otherwise set the field "<name>_hex" to @b in
 * hexadecimal. */
void output_set_bytes(json_t *object, const char *name, struct bytes b);
/* Add the @fields of a value of @type (proto/value_type.h) to @object, as an export does. */
void output_set_fields(json_t *object, uint8_t type, struct bytes fields);
/* Print a line for each of the @fields: its name, quoted; then its value, quoted, or its score. */
void output_fields(uint8_t type, struct bytes fields);
/* Print @b in double quotes, with \xNN for what cannot be printed. */
void output_quoted(struct bytes b);
/* Print @b on a terminal; quoted if it contains control characters or is not valid UTF-8. */
void output_for_terminal(struct bytes b);
/* Print @label as it is, then the untrusted @text through output_for_terminal. */
void output_labeled(const char *label, const char *text);
/* The width that a column of @width needs to hold @cell, too. */
int output_widen(int width, const char *cell);
/* Print a value as a command's result; a newline follows on a terminal and in the shell only. */
void output_value(const struct session *s, struct bytes b);
/* If no key was @found and @prefix contains *, ? or [, tell the user that a prefix is not a pattern. */
void output_prefix_note(struct session *s, struct bytes prefix, uint64_t found);
/* The worse of two exit codes, for commands on several keys. */
int output_worse(int a, int b);
/* Report the failure of the library's last call. Returns the exit code. */
int output_failure(struct session *s, int code);

#endif
