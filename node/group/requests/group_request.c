/* The requests that are ready: in which order they are evaluated, and how what they write gets into the log.
 *
 * A SET:  group_eval_update adds a pending write to the open entry, group_propose_open gives the entry to the
 *         log, and its apply answers (group_answer_proposal).
 * A GET:  group_eval_read finds the value, and group_finish_under_lease answers under the lease. */
#include <string.h>

#include "node/group/group_internal.h"
#include "node/group/requests/key_spelling.h"
#include "proto/pb.h"

/* Keys that may be loading at once. While the database is slow, loads outlive the requests that asked for
 * them. */
enum { LOADS_MAX = 32768 };

bool group_serves(const struct group *g, enum status *status, const char **message)
{
    if (!g->leader_ready) {
        *status = STATUS_NOT_LEADER;
        *message = NULL;
        return false;
    }
    if (!g->state.born || !g->state.claimed) {
        /* The error stays while a halted session inspects the database again. */
        bool halted =
            g->session.last_error.message[0] != '\0' && g->session.last_error.class == FLUSH_ERROR_HALT;
        *status = halted ? STATUS_HALTED : STATUS_UNAVAILABLE;
        *message = g->session.last_error.message[0] != '\0' ? g->session.last_error.message
                                                            : "the cluster is being set up in the database";
        return false;
    }
    return true;
}

static struct list *blocker_list(struct group *g, const struct group_request *r)
{
    return &g->blockers[r->conn_id % GROUP_BLOCKER_LISTS];
}

/* Until @r is evaluated again, later requests of its connection wait behind it: see "Misses" below. */
static void add_blocker(struct group *g, struct group_request *r)
{
    if (list_empty(&r->blockers)) {
        list_push_back(blocker_list(g, r), &r->blockers);
    }
}

/* ---- The open log entry ---- */

/* The log refused the open entry. End the requests that wrote it, and evaluate those again that have read
 * from it. */
static void refuse_open(struct group *g, enum status status)
{
    struct proposal *p = overlay_refused(&g->overlay);
    struct list *node;
    while ((node = list_pop_front(&p->writers)) != NULL) {
        group_finish(g, list_entry(node, struct group_request, link), status, NULL);
    }
    while ((node = list_pop_front(&p->readers)) != NULL) {
        struct group_request *r = list_entry(node, struct group_request, link);
        group_clear_results(r);
        r->answered = false;
        group_move(r, AT_READY, &g->ready);
        add_blocker(g, r);
    }
    proposal_destroy(p);
}

static Wblog__Write **encode_writes(const struct group *g, struct proposal *p)
{
    Wblog__Write *writes = arena_alloc(&p->arena, p->n_writes * sizeof *writes);
    Wblog__Write **list = arena_alloc(&p->arena, p->n_writes * sizeof(Wblog__Write *));
    uint32_t n = 0;
    for (const struct pending_write *w = p->first; w != NULL; w = w->next, n++) {
        wblog__write__init(&writes[n]);
        writes[n].key = pb_borrow(w->key);
        struct bytes change;
        if (group_change_encode(g, w, &change)) {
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
        }
        writes[n].has_named = w->named != 0;
        writes[n].named = w->named;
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

/* Give the open entry to the log. False: it was refused, and its writes are undone. */
static bool propose_open_writes(struct group *g)
{
    struct proposal *p = g->overlay.open;
    Wblog__Writes body = WBLOG__WRITES__INIT;
    body.n_writes = p->n_writes;
    body.writes = p->n_writes == 0 ? NULL : encode_writes(g, p);
    body.n_outcomes = p->n_outcomes;
    body.outcomes = p->n_outcomes == 0 ? NULL : encode_outcomes(p);
    if (p->sessions_opened > 0) {
        body.has_sessions_opened = 1;
        body.sessions_opened = p->sessions_opened;
    }
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_WRITES;
    entry.writes = &body;
    uint64_t index;
    enum status status = group_propose_entry(g, &entry, p->seq, false, &index);
    if (status != STATUS_OK) {
        refuse_open(g, status);
        return false;
    }
    overlay_proposed(&g->overlay, index);
    return true;
}

/* Group commit: while an entry is in flight, the next one fills. */
void group_propose_open(struct group *g)
{
    if (g->overlay.open != NULL && !proposal_empty(g->overlay.open) && g->overlay.in_flight_count == 0) {
        propose_open_writes(g);
    }
}

/* The target is for the probable size of the entry. The limit holds even if no write becomes a change. */
static bool make_entry_room(struct group *g, size_t bytes, size_t spared_bytes, uint32_t writes)
{
    const struct proposal *open = g->overlay.open;
    if (open == NULL || proposal_empty(open) ||
        (open->bytes + bytes <= g->config.entry_target_bytes + open->spared_bytes + spared_bytes &&
            open->bytes + bytes <= LIMIT_VALUE_BYTES &&
            open->n_writes + open->n_outcomes + open->sessions_opened + writes <= LIMIT_ENTRY_WRITES)) {
        return true;
    }
    if (g->overlay.in_flight_count >= g->config.entries_in_flight) {
        return false;
    }
    return propose_open_writes(g);
}

bool group_make_room(struct group *g, size_t bytes, uint32_t writes)
{
    return make_entry_room(g, bytes, 0, writes);
}

/* ---- Used by all kinds of requests ---- */

void group_clear_results(struct group_request *r)
{
    for (uint32_t i = 0; r->results != NULL && i < r->n; i++) {
        operation_result_clear(&r->results[i]);
    }
}

bool group_over_budget(const struct group *g, uint64_t bytes, uint64_t entries)
{
    const struct state *s = &g->state;
    return s->dirty_bytes + g->overlay.bytes + bytes > g->config.dirty_bytes_max ||
           state_unflushed_entries(s) + s->quarantined - state_retried(s) + g->overlay.newest_writes.links +
                   entries >
               g->config.dirty_entries_max;
}

/* Has a key with @expires_at_ms expired? If it has by a committed stamp, it does not exist for any later
 * leader either. If only by @stamp_ms, it is *@due: its delete must commit before a client may notice. A
 * mapped key is always due: a new value must not inherit the columns of the expired row. */
static bool has_expired(
    const struct group *g, struct bytes key, uint64_t expires_at_ms, uint64_t stamp_ms, bool *due)
{
    bool over = expires_at_ms != 0 && expires_at_ms <= stamp_ms;
    *due = over && (expires_at_ms > g->state.stamp_ms || maps_find(g->state.maps, key) != NULL);
    return over;
}

bool group_current(struct group *g, struct bytes key, uint64_t stamp_ms, struct group_current *out)
{
    *out = (struct group_current){.pending = overlay_find(&g->overlay, key), .now.version_known = true};
    const struct pending_write *w = out->pending;
    if (w != NULL) {
        if (w->value != NULL && !has_expired(g, key, w->expires_at_ms, stamp_ms, &out->due)) {
            bool known = w->proposal->index != 0;
            out->now = (struct transaction_value){.value = w->value,
                .type = w->type,
                .version_known = known,
                .version = known ? g->state.version_base + (w->proposal->index << 16 | w->ordinal) : 0,
                .expires_at_ms = w->expires_at_ms};
        }
        return true;
    }
    const struct state_entry *e = out->entry = group_find_fresh(g, key);
    if (e != NULL && e->has_value &&
        !has_expired(g, key, state_entry_expires_at_ms(e), stamp_ms, &out->due)) {
        out->now = (struct transaction_value){.value = state_entry_value(e),
            .type = e->type,
            .version_known = true,
            .version = e->version,
            .expires_at_ms = state_entry_expires_at_ms(e)};
    }
    return e != NULL;
}

enum evaluated group_expire_key(struct group *g, struct bytes key)
{
    if (!group_make_room(g, overlay_write_bytes(key.len, 0), 1)) {
        return NO_ROOM;
    }
    overlay_add(&g->overlay, key, VALUE_STRING, NULL, 0, 0)->named =
        maps_find(g->state.maps, key) != NULL ? NAMED_EXPIRED : 0;
    loads_key_written(&g->loads, key);
    g->expired++;
    return EVALUATED;
}

enum evaluated group_expire_if_due(struct group *g, struct bytes key, uint64_t stamp_ms)
{
    struct group_current c;
    return group_current(g, key, stamp_ms, &c) && c.due ? group_expire_key(g, key) : EVALUATED;
}

bool group_wait_load(struct group *g, struct group_request *r, struct bytes key)
{
    if (g->loads.n >= LOADS_MAX && loads_find(&g->loads, key) == NULL) {
        group_finish(
            g, r, STATUS_UNAVAILABLE, "too many keys are being read from the database already; try again");
        return false;
    }
    loads_wait(&g->loads, key, r);
    return true;
}

/* ---- Misses, and the order of a connection's requests ----
 *
 * A request waits until the keys that it must know are loaded. Requests of one connection to one key keep
 * their order meanwhile, although later ones may have nothing to wait for (a blind SET), or fewer keys:
 *
 *   - A request also waits for a load of its key that an earlier request of its connection waits for, even if
 *     it need not know the key (load_for_order), or knows it by now from a write of another connection.
 *   - That does not protect a request that waits for several keys: one of them may be loaded, and a later
 *     request for that key would overtake. Nor does it protect a request that waits for the version of a
 *     pending write, or one that may add keys. These are blockers: they are in a list of the group
 *     (blockers), and later requests of their connection wait behind them, whatever their keys are. */

static struct bytes request_key(const struct group_request *r, uint32_t i)
{
    return r->op == GROUP_UPDATE ? r->operations[i].key : r->keys[i];
}

/* Must its @i'th key be known? */
static bool request_needs_key(const struct group *g, const struct group_request *r, uint32_t i)
{
    const struct map *map = maps_find(g->state.maps, request_key(r, i));
    if ((map != NULL && !map->def->creates) ||
        key_is_misleading(g->state.maps, map, request_key(r, i), NULL)) {
        return true; /* it may be written only if it exists */
    }
    return r->op == GROUP_UPDATE ? operation_needs_current(&r->operations[i])
                                 : r->blind == NULL || !r->blind[i];
}

/* Does an earlier request of @r's connection wait for the load of @key? Searches from the newest waiter: a
 * connection that sends many requests for one key finds itself at once. */
static bool earlier_request_waits_for_load(
    const struct group *g, struct bytes key, const struct group_request *r)
{
    const struct load *load = loads_find(&g->loads, key);
    if (load == NULL) {
        return false;
    }
    for (const struct list *it = load->waits.prev; it != &load->waits; it = it->prev) {
        const struct group_request *other = list_entry(it, const struct load_wait, of_load)->request;
        if (other->conn_id == r->conn_id && other->number < r->number) {
            return true;
        }
    }
    return false;
}

/* Find an earlier request of @r's connection that @r must not overtake, whatever their keys are. */
static struct group_request *find_blocker(struct group *g, const struct group_request *r)
{
    const struct list *all = blocker_list(g, r);
    for (struct list *it = all->next; it != all; it = it->next) {
        struct group_request *other = list_entry(it, struct group_request, blockers);
        if (other->conn_id == r->conn_id && other->number < r->number) {
            return other;
        }
    }
    return NULL;
}

/* Let @r wait for the same event as @earlier. Then both are evaluated again, @earlier first. */
static void wait_behind(struct group *g, struct group_request *r, const struct group_request *earlier)
{
    if (earlier->where == AT_WAIT_LOAD) {
        const struct load_wait *wait =
            list_entry(earlier->load_waits.next, const struct load_wait, of_request);
        loads_wait(&g->loads, wait->load->key, r);
        group_move(r, AT_WAIT_LOAD, &g->loading);
    } else if (earlier->where == AT_WAIT_OVERLAY) {
        group_set_where(r, AT_WAIT_OVERLAY); /* directly behind it, in the list of the proposal's readers */
        list_remove(&r->link);
        list_push_front((struct list *)(uintptr_t)&earlier->link, &r->link);
    } else if (earlier->where == AT_PAUSED) {
        group_move(r, AT_PAUSED, &g->paused);
    } else {
        group_move(r, AT_READY, &g->ready); /* @earlier is evaluated in this turn, @r in the next one */
    }
}

/* Should even a blind write know whether @key is new (NAMED_NEW)? It goes on if the load fails. */
static bool request_wants_key(const struct group *g, const struct group_request *r, struct bytes key)
{
    const struct map *map = maps_find(g->state.maps, key);
    return map != NULL && map->def->key_has_sequence && !r->loaded && !group_table_is_away(g, map);
}

/* Must @r wait for a load of @key, its @i'th, which is @known or not? */
static bool must_wait_for_load(
    const struct group *g, const struct group_request *r, uint32_t i, struct bytes key, bool known)
{
    if (known) { /* perhaps by a write, while an earlier request of its connection still waits for the load */
        return (g->loads.written_n > 0 || g->state.maps != NULL) && earlier_request_waits_for_load(g, key, r);
    }
    return request_needs_key(g, r, i) || request_wants_key(g, r, key) ||
           earlier_request_waits_for_load(g, key, r);
}

struct state_entry *group_find_settled(struct group *g, const struct group_request *r)
{
    if (r->n != 1 || r->loaded) {
        return NULL;
    }
    struct group_current c;
    struct bytes key = request_key(r, 0);
    bool settled = group_current(g, key, group_stamp(g), &c) && !c.due &&
                   !must_wait_for_load(g, r, 0, key, true) && find_blocker(g, r) == NULL;
    return settled ? c.entry : NULL;
}

static bool key_is_known(struct group *g, struct bytes key)
{
    return overlay_find(&g->overlay, key) != NULL || group_entry_is_usable(g, key);
}

bool group_key_is_ready(struct group *g, const struct group_request *r, uint32_t i, uint64_t stamp_ms)
{
    struct bytes key = r->keys[i];
    struct group_current c;
    if (r->stale) {
        return state_find(&g->state, key) != NULL;
    }
    return !must_wait_for_load(g, r, i, key, key_is_known(g, key)) &&
           !(group_current(g, key, stamp_ms, &c) && c.due);
}

bool group_wait_misses(struct group *g, struct group_request *r)
{
    bool waits = false, needed = false;
    for (uint32_t i = 0; i < r->n; i++) {
        struct bytes key = request_key(r, i);
        bool known = key_is_known(g, key);
        if (must_wait_for_load(g, r, i, key, known)) {
            if (!group_wait_load(g, r, key)) {
                return true;
            }
            waits = true;
            needed = needed || (!known && request_needs_key(g, r, i));
        }
    }
    const struct group_request *earlier = waits ? NULL : find_blocker(g, r);
    r->load_for_order = (waits || earlier != NULL) && !needed;
    if (waits) {
        r->loaded = true;
        g->misses += needed && !r->missed;
        r->missed |= needed;
        group_move(r, AT_WAIT_LOAD, &g->loading);
    } else if (earlier != NULL) {
        wait_behind(g, r, earlier);
    } else {
        return false;
    }
    if (r->n > 1 || r->open_keys || earlier != NULL) {
        add_blocker(g, r);
    }
    return true;
}

bool group_wait_behind_script(struct group *g, struct group_request *r)
{
    const struct group_request *earlier = find_blocker(g, r);
    bool waits = earlier != NULL && earlier->stale;
    if (waits) {
        wait_behind(g, r, earlier);
        add_blocker(g, r);
    }
    return waits;
}

void group_wait_again(struct group *g, struct group_request *r, struct proposal *p)
{
    group_move(r, AT_WAIT_OVERLAY, &p->readers);
    add_blocker(g, r);
}

void group_postpone(struct group *g, struct group_request *r, bool paused)
{
    if (paused) {
        group_move(r, AT_PAUSED, &g->paused);
    } else {
        group_move(r, AT_READY, &g->ready);
        group_wake_at(g, g->now_ms);
    }
    add_blocker(g, r);
}

bool group_find_room(
    struct group *g, struct group_request *r, const struct group_room *need, enum evaluated *out)
{
    *out = EVALUATED;
    if (need->dirty_bytes + need->dirty_entries > 0 &&
        group_over_budget(g, need->dirty_bytes, need->dirty_entries)) {
        const char *error = g->session.last_error.message;
        group_finish(g, r, STATUS_OVERLOADED, error[0] != '\0' ? error : NULL);
        return false;
    }
    if (!make_entry_room(g, need->entry_bytes, need->spared_bytes, need->writes)) {
        *out = NO_ROOM;
        return false;
    }
    if (need->spared_bytes > 0) {
        overlay_open(&g->overlay)->spared_bytes += need->spared_bytes;
    }
    return true;
}

/* ---- Answers without a write ---- */

void group_dirty_growth(
    const struct group *g, struct bytes key, size_t len, uint64_t *bytes, uint64_t *entries)
{
    const struct state_entry *e = state_find(&g->state, key);
    bool dirty = e != NULL && state_entry_dirty(e);
    uint64_t before = dirty ? key.len + state_entry_value_len(e) : 0;
    *bytes += key.len + len > before ? key.len + len - before : 0;
    *entries += !dirty;
}

void group_saw(const struct group_request *r, struct pending_write *w, struct proposal **seen)
{
    if (w == NULL) {
        return;
    }
    w->many = w->many || w->conn_id != r->conn_id;
    if (*seen == NULL || w->proposal->seq > (*seen)->seq) {
        *seen = w->proposal;
    }
}

void group_finish_under_lease(struct group *g, struct group_request *r)
{
    if (r->lease_proved || group_lease_proves_reads(g)) {
        group_finish(g, r, r->status, r->message);
    } else {
        group_move(r, AT_WAIT_LEASE, &g->lease_next);
    }
}

void group_answer(struct group *g, struct group_request *r, enum status status, struct proposal *seen)
{
    r->status = status;
    r->answered = true;
    r->lease_proved = false; /* an earlier barrier proves nothing about this answer */
    if (seen != NULL) {
        group_move(r, AT_WAIT_OVERLAY, &seen->readers);
    } else {
        group_finish_under_lease(g, r);
    }
}

/* ---- Evaluating one request ---- */

/* The bytes that an answered read will send. After a barrier, thousands of reads may be finished at once. */
static uint64_t answer_bytes(const struct group_request *r)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; r->op == GROUP_READ && i < r->n; i++) {
        bytes += r->results[i].value == NULL ? 0 : r->results[i].value->len;
    }
    return bytes;
}

static enum evaluated evaluate_request(struct group *g, struct group_request *r)
{
    if (group_writes_are_held(g)) {
        return NO_ROOM;
    }
    list_remove(&r->blockers); /* added again if it must wait again */
    if (r->stale && r->op == GROUP_TRANSACTION) {
        return group_eval_transaction(g, r);
    }
    if (r->stale && (r->op == GROUP_READ || r->op == GROUP_SCAN)) {
        return r->op == GROUP_READ ? group_eval_stale(g, r) : group_eval_scan(g, r);
    }
    enum status status;
    const char *message;
    if (!group_serves(g, &status, &message)) {
        if (r->op == GROUP_ADMIN) {
            group_admin_end(g, r, status, message); /* a part of it may be in the log */
        } else {
            group_finish(g, r, status, message);
        }
        return EVALUATED;
    }
    if (r->answered) {
        g->turn_work += answer_bytes(r);
        group_finish_under_lease(g, r);
        return EVALUATED;
    }
    switch (r->op) {
    case GROUP_READ:
        return group_eval_read(g, r);
    case GROUP_UPDATE:
        return group_eval_update(g, r);
    case GROUP_TRANSACTION:
        return group_eval_transaction(g, r);
    case GROUP_SCAN:
        return group_eval_scan(g, r);
    case GROUP_WAIT:
        return group_eval_wait(g, r);
    case GROUP_OPEN_SESSION:
        return group_eval_open_session(g, r);
    case GROUP_ADMIN:
        return group_eval_admin(g, r);
    }
    return EVALUATED;
}

/* Prefetch the entries of the keys that the first of @requests ask for. Returns how many requests that
 * covers. */
static uint32_t prefetch_keys(const struct group *g, const struct list *requests)
{
    struct bytes keys[STATE_FETCH_MAX];
    uint32_t n = 0, covered = 0;
    for (const struct list *it = requests->next; it != requests; it = it->next, covered++) {
        const struct group_request *r = list_entry(it, const struct group_request, link);
        bool has_keys = r->op == GROUP_READ || r->op == GROUP_UPDATE || r->op == GROUP_TRANSACTION;
        uint32_t asked = has_keys ? r->n : 0;
        if (n + asked > STATE_FETCH_MAX && covered > 0) {
            break;
        }
        for (uint32_t i = 0; i < asked && n < STATE_FETCH_MAX; i++) {
            keys[n++] = request_key(r, i);
        }
    }
    state_fetch(&g->state, keys, n);
    return covered;
}

/* ---- Fairness between clients ----
 *
 * The work of one turn is limited: meanwhile the node neither reads from clients nor sends heartbeats. So
 * thousands of expensive requests take many turns, and cheap requests of other clients must not queue behind
 * them. Connections whose requests were expensive are remembered for some turns (expensive_connections), and
 * in each turn their requests are evaluated after those of all others, in their order. They wait in a list of
 * their own (ready_expensive), so that a turn need not look at all of them. */

enum {
    TURN_WORK_MAX_BYTES =
        8 * 1024 * 1024,              /* some milliseconds; to walk over the largest hash takes half a one */
    EXPENSIVE_WORK_BYTES = 64 * 1024, /* of one request */
    EXPENSIVE_TURNS = 64,             /* then all connections count as cheap again */
};

/* The word and the bit of expensive_connections for the connection of @r. Some connections share a bit. */
static uint64_t *expensive_word(struct group *g, const struct group_request *r, uint64_t *bit)
{
    uint64_t hash = r->conn_id * UINT64_C(0x9e3779b97f4a7c15);
    *bit = UINT64_C(1) << (hash >> 58);
    return &g->expensive_connections[(hash >> 48) % GROUP_EXPENSIVE_WORDS];
}

bool group_is_of_expensive_connection(struct group *g, const struct group_request *r)
{
    uint64_t bit, *word = expensive_word(g, r, &bit);
    return (*word & bit) != 0;
}

/* Evaluate the first of @requests. False: there was no room in the log, and it stays the first. @prefetched:
 * for how many requests the entries of their keys are on their way from memory. */
static bool evaluate_first(struct group *g, struct list *requests, uint32_t *prefetched)
{
    *prefetched = *prefetched > 0 ? *prefetched : prefetch_keys(g, requests);
    --*prefetched;
    struct list *node = list_pop_front(requests);
    struct group_request *r = list_entry(node, struct group_request, link);
    uint64_t before = g->turn_work, bit, *word = expensive_word(g, r, &bit);
    if (evaluate_request(g, r) == NO_ROOM) {
        list_push_front(requests, node);
        return false;
    }
    *word |= g->turn_work - before >= EXPENSIVE_WORK_BYTES ? bit : 0; /* @r may be gone */
    return true;
}

void group_evaluate_ready(struct group *g)
{
    /* Only what is ready now: what an answer makes ready is evaluated in the next turn. */
    struct list now, *expensive = &g->ready_expensive;
    list_init(&now);
    g->turn_work = 0;
    if (group_has_ready(g) && ++g->turns % EXPENSIVE_TURNS == 0) {
        memset(g->expensive_connections, 0, sizeof g->expensive_connections);
        list_splice_front(&g->ready, expensive);
    }
    list_splice_back(&now, &g->ready);
    uint32_t prefetched = 0;
    bool room = true;
    while (room && g->turn_work < TURN_WORK_MAX_BYTES && !list_empty(&now)) {
        if (group_is_of_expensive_connection(g, list_entry(now.next, struct group_request, link))) {
            list_push_back(expensive, list_pop_front(&now));
        } else {
            room = evaluate_first(g, &now, &prefetched);
        }
    }
    prefetched = 0;
    /* At least one of them in each turn, however much work the others are. */
    for (bool first = true; room && !list_empty(expensive) && (first || g->turn_work < TURN_WORK_MAX_BYTES);
         first = false) {
        room = evaluate_first(g, expensive, &prefetched);
    }
    if (g->turn_work >= TURN_WORK_MAX_BYTES && !(list_empty(&now) && list_empty(expensive))) {
        group_wake_at(g, g->now_ms);
    }
    list_splice_front(&g->ready, &now);
}
