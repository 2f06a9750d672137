/* Parse and print decimal integers of 64 bits. Unlike strtoull, these functions need no terminator and skip
 * nothing. They take a tenth of the time of snprintf. */
#ifndef WB_PROTO_BASE_INTEGER_H
#define WB_PROTO_BASE_INTEGER_H

#include "proto/base/bytes.h"

enum { INTEGER_CHARS_MAX = 20 }; /* "-9223372036854775808" */

/* Parse @text, which must be one or more digits and nothing else; leading zeros are allowed. Returns false,
 * and leaves *@out unchanged, for any other text and for a number above @max. */
bool integer_parse_digits(struct bytes text, uint64_t max, uint64_t *out);

/* Parse a signed integer in its canonical form: no blanks, no plus, no leading zeros, no "-0". Printing the
 * number therefore gives @text again. Returns false, and leaves *@out unchanged, for any other text and for a
 * number that does not fit. */
bool integer_parse(struct bytes text, int64_t *out);

/* Print @number so that it ends before @end, and return where it begins. */
char *integer_print_before(char *end, int64_t number);
/* Print @number at the end of @room. */
struct bytes integer_print(int64_t number, char room[INTEGER_CHARS_MAX]);

#endif
