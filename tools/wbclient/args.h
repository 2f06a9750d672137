/* Parse words of a command line; format numbers, sizes and times for people. Pure. */
#ifndef WB_TOOLS_WBCLIENT_ARGS_H
#define WB_TOOLS_WBCLIENT_ARGS_H

#include "proto/base/bytes.h"
#include "proto/cluster/cluster_nodes_change.h"
#include "rpc/client/wbcache.h"

/* Is @word equal to @text, ignoring upper and lower case? */
bool args_is(struct bytes word, const char *text);
/* Whether any of the @n @words equals @text, ignoring case. */
bool args_have(const struct bytes *words, size_t n, const char *text);
/* Whether @word can name a file: it is "-", or it does not begin with '-'. */
bool args_is_file(struct bytes word);
/* Parse @word, which must consist of digits only, as a number up to @max. *@out is set only on success. */
bool args_number(struct bytes word, uint64_t max, uint64_t *out);
/* Parse node ids, such as "4", "4-12" or "2,3,19-48": at most LIMIT_NODES, and none twice. */
bool args_ids(struct bytes word, struct node_ids *out);

/* The client port in the configuration file of the Debian packages. */
#define ARGS_DEFAULT_PORT "7101"
/* Copy the list of addresses @cluster, and add the default port to each HOST or [IPV6] that has no port. The
 * caller frees the result. */
char *args_add_ports(const char *cluster);

/* Parse one of the flush settings below into @out. Returns NULL, or a constant sentence that says what is
 * wrong; @out is unchanged then.
 *
 *   age=500ms         in ms, s or min; without a unit, milliseconds
 *   batch-rows=5000
 *   batch-bytes=4MiB  in KiB or MiB; without a unit, bytes
 *   rate=1000/s       or 1000; 0 or none: no limit */
const char *args_setting(struct bytes word, struct wbcache_flush_settings *out);

/* A short text that is returned by value, so that a call can be an argument of printf: human_bytes(n).s */
struct args_text {
    char s[48];
};
/* "1.5 MiB" */
struct args_text human_bytes(uint64_t bytes);
/* "-" for 0; "800 ms", "12 s", "3 min", "2 h", "9 d" */
struct args_text human_ms(uint64_t ms);
/* Like human_ms, but "0 ms" for 0. */
struct args_text human_age(uint64_t ms);
/* "1,234,567" */
struct args_text human_count(uint64_t n);
/* A time since 1970 as "2026-01-31 12:00:00.123 UTC". */
struct args_text human_time(uint64_t ms);

#endif
