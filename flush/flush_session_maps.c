/* What a session does for mapped tables: it brings the database's mappings into the log, and remembers which
 * rows were stored as they were sent. */
#include <inttypes.h>

#include "flush/flush_error.h"
#include "flush/flush_session_internal.h"
#include "proto/level.h"

static uint32_t level_needed(const struct maps *maps)
{
    uint32_t level = LEVEL_TABLES;
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        level = maps->all[i].def->level > level ? maps->all[i].def->level : level;
    }
    return level;
}

bool session_settle_maps(struct flush_session *s, const struct flush_view *view)
{
    struct flush_error error;
    if (maps_equal(s->maps, view->maps)) {
        return true;
    }
    if (maps_generation(s->maps) < maps_generation(view->maps) &&
        maps_count(s->maps) + maps_count(view->maps) > 0) {
        flush_error_set(&error, FLUSH_ERROR_HALT, NULL,
            "this database has mappings of generation %" PRIu64 ", the cluster knows %" PRIu64
            ": it went back in time; run what `wbclient maps --sql` prints",
            maps_generation(s->maps), maps_generation(view->maps));
        session_disconnect(s, &error);
    } else if (view->level < level_needed(s->maps)) {
        /* The fence stays acquired: the level rises only while the schema's version is known. */
        flush_error_set(&error, FLUSH_ERROR_MAPS, NULL,
            "the database has mappings, which need feature level %" PRIu32 ": see `wbclient upgrade`",
            level_needed(s->maps));
        session_set_error(s, &error);
    } else {
        session_push(s, (struct flush_command){.kind = FLUSH_COMMAND_MAPS});
    }
    return false;
}

void flush_session_check_maps(struct flush_session *s)
{
    s->heartbeat.due_ms = s->now_ms;
}

void session_on_stored(void *data, uint64_t batch, struct bytes exact)
{
    struct flush_session *s = data;
    struct flush_stored *stored = &s->stored[s->stored_at++ % FLUSH_IN_FLIGHT_MAX];
    stored->batch = batch;
    buf_clear(&stored->exact);
    buf_append(&stored->exact, exact.data, exact.len);
}

struct bytes flush_session_exact(const struct flush_session *s, uint64_t batch)
{
    for (int i = 0; i < FLUSH_IN_FLIGHT_MAX; i++) {
        if (s->stored[i].batch == batch) {
            return buf_bytes(&s->stored[i].exact);
        }
    }
    return bytes_of(NULL, 0);
}
