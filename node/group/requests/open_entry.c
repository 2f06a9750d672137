#include "node/group/requests/open_entry.h"

#include "proto/base/check.h"
#include "proto/pb.h"
#include "proto/base/prefetch.h"

enum { SESSION_ROOM_BYTES = 1024 }; /* the room that a new session asks for */

/* ---- Proposing ---- */

static Wblog__Write **encode_writes(const struct log_changes *changes, struct proposal *p)
{
    Wblog__Write *writes = arena_alloc(&p->arena, p->n_writes * sizeof *writes);
    Wblog__Write **list = arena_alloc(&p->arena, p->n_writes * sizeof(Wblog__Write *));
    uint32_t n = 0;
    for (const struct pending_write *w = p->first; w != NULL; w = w->next, n++) {
        wblog__write__init(&writes[n]);
        writes[n].key = pb_borrow(w->key);
        struct bytes change;
        if (log_changes_encode(changes, w, &change)) {
            writes[n].has_change = 1;
            writes[n].change = pb_borrow(change);
        } else if (w->value != NULL) {
            writes[n].has_value = 1;
            writes[n].value = pb_borrow(value_bytes(w->value));
        }
        if (w->type != VALUE_STRING) {
            writes[n].has_type = 1;
            writes[n].type = w->type;
        }
        if (w->expires_at_ms != 0) {
            writes[n].has_expires_at_ms = 1;
            writes[n].expires_at_ms = w->expires_at_ms;
        }
        if (w->tied) {
            writes[n].has_tied = 1;
            writes[n].tied = 1;
            writes[n].has_spans_slots = writes[n].spans_slots = w->spans_slots;
        }
        writes[n].changed_columns = w->changed_columns | (w->counted ? CHANGED_COUNTED : 0);
        writes[n].has_changed_columns = writes[n].changed_columns != 0;
        writes[n].has_sums = w->sums.len > 0 && w->value != NULL;
        writes[n].sums = pb_borrow(w->sums);
        writes[n].has_blind = writes[n].blind = w->blind;
        writes[n].has_revived = writes[n].revived = w->revived;
        list[n] = &writes[n];
    }
    return list;
}

static Wblog__Outcome **encode_outcomes(struct proposal *p)
{
    Wblog__Outcome *outcomes = arena_alloc(&p->arena, p->n_outcomes * sizeof *outcomes);
    Wblog__Outcome **list = arena_alloc(&p->arena, p->n_outcomes * sizeof(Wblog__Outcome *));
    uint32_t n = 0;
    for (const struct pending_outcome *o = p->first_outcome; o != NULL; o = o->next, n++) {
        wblog__outcome__init(&outcomes[n]);
        outcomes[n].session = o->session;
        outcomes[n].sequence = o->sequence;
        outcomes[n].first_awaited = o->first_awaited;
        if (o->status != STATUS_OK) {
            outcomes[n].has_status = 1;
            outcomes[n].status = (uint32_t)o->status;
        }
        if (o->results.len > 0) {
            outcomes[n].has_results = 1;
            outcomes[n].results = pb_borrow(o->results);
        }
        list[n] = &outcomes[n];
    }
    return list;
}

/* The log has refused the open entry with @status. Fail the requests that wrote to it. Requests that have
 * read from it are evaluated again, unless they could now write: their connection may have read on. */
static void drop_refused_entry(struct open_entry *e, enum status status)
{
    struct proposal *p = overlay_refused(&e->context->overlay);
    struct list *link;
    collections_on_refused(&e->context->collections);
    refreshes_on_refused(&e->context->refreshes);
    copy_ages_forget(&e->context->ages); /* the entry may have had merges */
    while ((link = list_pop_front(&p->writers)) != NULL) {
        request_finish(list_entry(link, struct group_request, link), status, NULL);
    }
    while ((link = list_pop_front(&p->readers)) != NULL) {
        struct group_request *r = list_entry(link, struct group_request, link);
        if (r->progress.answered && !request_is_read_only(r)) {
            request_finish(r, status, NULL);
            continue;
        }
        r->progress.answered = false;
        request_order_postpone(e->order, r, REQUEST_READY, &e->order->queue->ready.requests);
    }
    proposal_destroy(p);
}

/* False: the log has refused the entry, and its writes are undone. */
static bool propose_open_entry(struct open_entry *e)
{
    struct group_context *g = e->context;
    struct proposal *p = g->overlay.open;
    Wblog__Writes body = WBLOG__WRITES__INIT;
    body.n_writes = p->n_writes;
    body.writes = p->n_writes == 0 ? NULL : encode_writes(&g->changes, p);
    body.n_outcomes = p->n_outcomes;
    body.outcomes = p->n_outcomes == 0 ? NULL : encode_outcomes(p);
    body.has_sessions_opened = p->sessions_opened > 0;
    body.sessions_opened = p->sessions_opened;
    Wblog__Entry *entry = LOG_COMMAND(WRITES, writes, &body);
    entry->proposal = p->seq;
    struct log_mark mark;
    enum status status = group_propose(g, entry, LOG_ORDINARY, &mark);
    if (status != STATUS_OK) {
        drop_refused_entry(e, status);
        return false;
    }
    overlay_proposed(&g->overlay, mark.index);
    collections_on_proposed(&g->collections);
    return true;
}

static bool open_entry_may_go(const struct overlay *o)
{
    return overlay_has_open_entry(o) && o->in_flight_count == 0;
}

bool open_entry_propose(struct open_entry *e)
{
    return !open_entry_may_go(&e->context->overlay) || propose_open_entry(e);
}

void open_entry_propose_when_due(struct open_entry *e)
{
    struct group_context *g = e->context;
    if (!open_entry_may_go(&g->overlay)) {
        return;
    }
    const struct proposal *open = g->overlay.open;
    uint64_t until_ms =
        commit_delay_until_ms(&e->delay, open->clients, open->n_writes, g->now_ms, g->config.gather_ms);
    if (until_ms != 0) {
        group_wake_at(g, until_ms);
    } else {
        propose_open_entry(e);
    }
}

/* ---- Filling ---- */

/* Does @need fit into @open? The target size applies to the probable size, with large values logged as
 * changes (log_change.h). The hard limit applies to the size with all values whole. It is higher for an entry
 * that is large already, so that changes of one large string are coalesced. */
static bool need_fits(const struct group_context *g, const struct proposal *open, struct entry_need need)
{
    size_t bytes = open->bytes + need.bytes;
    size_t most = open->bytes > LIMIT_SMALL_TRANSACTION_BYTES ? LIMIT_TRANSACTION_BYTES : LIMIT_VALUE_BYTES;
    return bytes <= g->config.entry_target_bytes + open->spared_bytes + need.spared_bytes && bytes <= most &&
           proposal_items(open) + need.items <= LIMIT_ENTRY_WRITES;
}

bool open_entry_make_room(struct open_entry *e, struct entry_need need)
{
    struct group_context *g = e->context;
    if (overlay_has_open_entry(&g->overlay) && !need_fits(g, g->overlay.open, need)) {
        if (g->overlay.in_flight_count >= g->config.entries_in_flight || group_is_in_flight(g, g->large) ||
            !propose_open_entry(e)) {
            return false;
        }
    }
    if (need.spared_bytes > 0) {
        overlay_open(&g->overlay)->spared_bytes += need.spared_bytes;
    }
    return true;
}

struct pending_write *open_entry_add_write(struct open_entry *e, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms, uint64_t conn_id)
{
    INVARIANT(e->context->leader_ready && state_owns_key(&e->context->state, key));
    loads_key_written(&e->context->loads, key);
    return overlay_add(&e->context->overlay, key, type, value, expires_at_ms, conn_id);
}

static bool key_is_queued(const struct group_context *g, struct bytes key)
{
    const struct state_entry *entry = state_find(&g->state, key);
    return (entry != NULL && state_entry_queued(entry)) || overlay_find(&g->overlay, key) != NULL;
}

bool open_entry_expire_key(struct open_entry *e, struct bytes key)
{
    if (!open_entry_make_room(e, (struct entry_need){.items = 1, .bytes = overlay_write_bytes(key.len, 0)})) {
        return false;
    }
    const struct map *map = maps_find(e->context->state.maps, key);
    bool tied = map != NULL && map_starts_cascades(map) && key_is_queued(e->context, key);
    struct pending_write *w = open_entry_add_write(e, key, VALUE_STRING, NULL, 0, 0);
    if (map != NULL) {
        w->tied = tied; /* the key keeps its place, and must not overtake the children behind it */
        w->changed_columns = CHANGED_EXPIRED;
        w->proposal->rows_sealed = w->proposal->n_writes;
    }
    if (map != NULL && map_starts_cascades(map)) {
        cascade_guards_note_expiry(&e->rounds->guards);
    }
    e->expired++;
    return true;
}

enum evaluated open_entry_add_session(struct open_entry *e, struct group_request *r)
{
    if (!open_entry_make_room(e, (struct entry_need){.items = 1, .bytes = SESSION_ROOM_BYTES})) {
        return NO_ROOM;
    }
    struct proposal *p = overlay_open(&e->context->overlay);
    if (state_has_split(&e->context->state) && p->sessions_opened == STATE_SPLIT_SESSIONS_MAX) {
        return NO_ROOM;
    }
    r->index = p->sessions_opened++; /* its ordinal, from which the id is made when the entry applies */
    request_move(r, REQUEST_WAIT_APPLY, &p->writers);
    return EVALUATED;
}

/* ---- Answering ---- */

/* Turn the ordinals in the results of @r into versions. @first_version is that of the entry's first write. */
static void resolve_versions(struct group_request *r, uint64_t first_version)
{
    for (uint32_t i = 0; r->results != NULL && i < r->n; i++) {
        if (r->results[i].written) {
            r->results[i].version += first_version;
        }
    }
}

void open_entry_on_applied(struct open_entry *e, struct proposal *p, uint64_t index)
{
    struct group_context *g = e->context;
    const struct proposal *open = g->overlay.open;
    commit_delay_on_applied(&e->delay, p->clients | (open != NULL ? open->clients : 0));

    uint64_t first_version = state_version(&g->state, index, 0);
    struct list *link;
    while ((link = list_pop_front(&p->writers)) != NULL) {
        struct group_request *r = list_entry(link, struct group_request, link);
        prefetch_bytes(list_entry(p->writers.next, struct group_request, link), sizeof *r);
        if (r->op == GROUP_OPEN_SESSION) {
            r->index = state_session_id(&g->state, (uint32_t)r->index);
            request_finish(r, STATUS_OK, NULL);
        } else {
            resolve_versions(r, first_version);
            if (r->progress.holds_answer) {
                flush_rounds_hold_answer(e->rounds, r, index);
            } else {
                flush_waiters_add_or_finish(e->flush_waiters, r, index);
            }
        }
    }
    while ((link = list_pop_front(&p->readers)) != NULL) {
        struct group_request *r = list_entry(link, struct group_request, link);
        resolve_versions(r, first_version);
        for (uint32_t i = 0; r->results != NULL && i < r->n; i++) {
            r->results[i].written = false; /* the version is that of another request's write */
        }
        request_make_ready(r);
    }
    proposal_destroy(p);
}
