/* Print keys, values and failures: for people, for a pipe, as JSON. */
#ifndef WB_TOOLS_WBCLIENT_OUTPUT_H
#define WB_TOOLS_WBCLIENT_OUTPUT_H

#include "proto/base/bytes.h"
#include "tools/wbclient/session.h"

/* Set the field @name to @b if @b is valid UTF-8. Otherwise set the field "<name>_hex" to @b in
 * hexadecimal. */
void output_set_bytes(json_t *object, const char *name, struct bytes b);
/* Add the encoded @hash (proto/fields.h) to @object as "fields", or as "fields_hex" if it is not text. */
void output_set_fields(json_t *object, struct bytes hash);
/* Print a line for each field of @hash: its name and its value, both quoted. */
void output_fields(struct bytes hash);
/* Print @b in double quotes, with \xNN for what cannot be printed. */
void output_quoted(struct bytes b);
/* Print @b on a terminal; quoted if it contains control characters or is not valid UTF-8. */
void output_for_terminal(struct bytes b);
/* Print @label as it is, then the untrusted @text through output_for_terminal. */
void output_labeled(const char *label, const char *text);
/* Print a value as a command's result; a newline follows on a terminal and in the shell only. */
void output_value(const struct session *s, struct bytes b);
/* If no key was @found and @prefix contains *, ? or [, tell the user that a prefix is not a pattern. */
void output_prefix_note(struct session *s, struct bytes prefix, uint64_t found);
/* The worse of two exit codes, for commands on several keys. */
int output_worse(int a, int b);
/* Report the failure of the library's last call. Returns the exit code. */
int output_failure(struct session *s, int code);

#endif
