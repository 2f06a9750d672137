/* The ids that make a repeat of a write harmless: `WB.ONCE id command...`, and XADD with IDMP or IDMPAUTO.
 * Turns them into what a group remembers (node/state/write_ids.h), and composes the reply of a repeat. Pure.
 *
 * An id is a hash that includes the user. The *fingerprint* is a hash of the command, or of all commands of a
 * transaction. Both are stored and compared by later releases, so neither hash may change. */
#ifndef WB_NODE_REDIS_WRITE_ID_H
#define WB_NODE_REDIS_WRITE_ID_H

#include "node/group/request.h"
#include "node/redis_port/commands/command.h"

enum { REDIS_WRITE_ID_BYTES_MAX = 256 };

/* May WB.ONCE precede @command? Reads may, and ignore the id. */
bool redis_command_takes_id(const struct redis_command *command);
/* A cheap test that spares most commands redis_find_write_ids. */
static inline bool redis_may_have_write_id(const struct redis_command *command, bool has_id)
{
    return has_id || command->run == redis_xadd;
}
/* Set the ids (in @arena; maybe none) and the fingerprint of the commands from @first on, which is a single
 * command, or an EXEC followed by its queue. Returns NULL, or why they must not run. */
const char *redis_find_write_ids(const struct redis_queued *first, const char *user, unsigned protocol,
    struct arena *arena, struct group_write_ids *out);
/* The element of @w (may be NULL) for the XADD with these arguments, or NULL. */
struct group_event_id *redis_find_event_id(
    const struct group_write_ids *w, const struct bytes *args, uint32_t n);
/* Write the reply to a command with @fingerprint, whose id has the record @first. */
void redis_write_repeated_reply(
    struct resp_writer *w, uint32_t fingerprint, const struct write_id_record *first);

#endif
