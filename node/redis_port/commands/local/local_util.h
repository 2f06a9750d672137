/* Helpers of the local commands. Pure. */
#ifndef WB_NODE_REDIS_LOCAL_UTIL_H
#define WB_NODE_REDIS_LOCAL_UTIL_H

#include "node/redis_port/commands/command.h"

/* The version of Redis that this port emulates. Clients choose their commands by it. */
#define LOCAL_REDIS_VERSION "7.0.15"

/* Reply with an error that quotes the client's @text between @before and @after. A long @text is cut. */
void local_error_with(struct resp_writer *out, const char *before, struct bytes text, const char *after);
/* @c asks about the command at the argument @at. If that is a WB.ONCE, shift the arguments to its command. */
void local_skip_write_id(struct redis_local_call *c, uint32_t at);
/* Set one of the client's texts, such as its name. If @to is too long or has characters that CLIENT LIST
 * could not show, reply with an error that calls the text @what, and return false. */
bool local_set_client_text(struct redis_local_call *c, char **text, struct bytes to, const char *what);
/* Check that a subcommand has at most @max words in all. Returns false after replying with an error. */
bool local_words_fit(struct redis_local_call *c, uint32_t max);
/* Reply with the names of the commands in an ACL category. */
void local_list_category(struct redis_local_call *c, struct bytes category);
/* Return the replication offset of @node for INFO, ROLE and CLUSTER SHARDS: the number of log entries that
 * this node has applied in all groups, minus the entries that @node is known to lack. */
int64_t local_offset(const struct redis_node_view *view, unsigned node);
/* Write @text in lower case to @out, which must have room for text.len bytes, and return the copy. */
struct bytes local_lower(struct bytes text, uint8_t *out);
/* Write a command's name to @out as people write it: "client|id" becomes "CLIENT ID". Cut long names. */
void local_spell_name(const char *name, char *out, size_t size);

#endif
