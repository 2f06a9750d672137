/* Parse words of a command line; format numbers, sizes and times for people. Pure. */
#ifndef WB_TOOLS_WBCLIENT_ARGS_H
#define WB_TOOLS_WBCLIENT_ARGS_H

#include "proto/base/bytes.h"
#include "rpc/client/wbcache.h"

/* Is @word equal to @text, ignoring upper and lower case? */
bool args_is(struct bytes word, const char *text);
/* Is one of @words? */
bool args_have(const struct bytes *words, size_t n, const char *text);
/* Is @word "-", or something that is no option? */
bool args_is_file(struct bytes word);
/* Parse a whole number up to @max, which consists of digits only. *@out is set on success only. */
bool args_number(struct bytes word, uint64_t max, uint64_t *out);

/* The port of the packages' configuration. */
#define ARGS_DEFAULT_PORT "7101"
/* A copy of the list of addresses @cluster, in which a HOST or [IPV6] alone has the default port. The caller
 * frees it. */
char *args_add_ports(const char *cluster);

/* Parse a setting into @out. Returns NULL, or a constant sentence that says what is wrong; @out is
 * unchanged then.
 *
 *   age=500ms         in ms, s or min; without a unit, milliseconds
 *   batch-rows=5000
 *   batch-bytes=4MiB  in KiB or MiB; without a unit, bytes
 *   rate=1000/s       or 1000; 0 or none: no limit */
const char *args_setting(struct bytes word, struct wbcache_flush_settings *out);

struct args_text {
    char s[48];
};
/* "1.5 MiB" */
struct args_text human_bytes(uint64_t bytes);
/* "-" for 0; "800 ms", "12 s", "3 min", "2 h", "9 d" */
struct args_text human_ms(uint64_t ms);
/* "0 ms" for 0; otherwise the same */
struct args_text human_age(uint64_t ms);
/* "1,234,567" */
struct args_text human_count(uint64_t n);
/* A time since 1970 as "2026-01-31 12:00:00.123 UTC". */
struct args_text human_time(uint64_t ms);

#endif
