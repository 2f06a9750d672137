#include "node/group/requests/queue/request_order.h"

#include "proto/maps/key_spelling.h"
#include "node/state/rows/state_remake.h"
#include "proto/base/check.h"

/* The most keys that may be loading at once. A load goes on after its requests have timed out, so a slow
 * database would otherwise let loads pile up. */
enum { LOADS_MAX = LIMIT_TRANSACTION_KEYS + 32768 };
enum { OPTIONAL_LOADS_MAX = 3 }; /* of one request, in a row */

void request_order_init(struct request_order *o, struct request_queue *queue)
{
    o->context = queue->context;
    o->queue = queue;
    o->misses = 0;
    list_init(&o->place.blocking);
    for (int i = 0; i < BLOCKER_LISTS; i++) {
        list_init(&o->blockers[i]);
        list_init(&o->parents[i]);
        list_init(&o->children[i]);
        list_init(&o->held_answers[i]);
        o->written_in_round[i] = 0;
    }
}

/* ---- Blockers ---- */

static struct group_request *blocker_of_link(struct list *link)
{
    return list_entry(link, struct group_request, blocking);
}

void request_order_begin_evaluation(struct request_order *o, struct group_request *r)
{
    list_remove(&o->place.blocking);
    if (!list_empty(&r->blocking)) {
        o->place.progress.number = r->progress.number;
        list_insert_before(&o->place.blocking, &r->blocking);
        list_remove(&r->blocking);
    }
    list_remove(&r->related);
}

static void add_blocker(struct request_order *o, struct group_request *r)
{
    struct list *list = &o->blockers[r->conn_id % BLOCKER_LISTS];
    if (!list_empty(&r->blocking)) {
        return;
    }
    const bool has_place = !list_empty(&o->place.blocking) && o->place.progress.number == r->progress.number;
    struct list *place = has_place ? &o->place.blocking : list;
    while (place->prev != list && blocker_of_link(place->prev)->progress.number > r->progress.number) {
        place = place->prev;
    }
    list_insert_before(&r->blocking, place);
    list_remove(&o->place.blocking);
}

static bool request_precedes(const struct group_request *earlier, const struct group_request *r)
{
    return earlier->conn_id == r->conn_id && earlier->progress.number < r->progress.number;
}

/* Find the oldest request of the same connection that @r must not overtake, whatever their keys are. */
static struct group_request *find_blocker(struct request_order *o, const struct group_request *r)
{
    list_for_each (it, next, &o->blockers[r->conn_id % BLOCKER_LISTS]) {
        struct group_request *other = blocker_of_link(it);
        if (other->progress.number >= r->progress.number) {
            break;
        }
        if (other->conn_id == r->conn_id && other != &o->place) {
            return other;
        }
    }
    return NULL;
}

bool request_order_is_held_up(struct request_order *o, const struct group_request *r)
{
    return find_blocker(o, r) != NULL;
}

/* The newest blocker before the blocker @r that is of its connection, and in the same state as @blocker. */
static struct group_request *find_last_blocker(const struct group_request *r, struct group_request *blocker)
{
    for (struct list *it = r->blocking.prev; it != &blocker->blocking; it = it->prev) {
        struct group_request *other = blocker_of_link(it);
        if (other->conn_id == r->conn_id && other->progress.state == blocker->progress.state) {
            return other;
        }
    }
    return blocker;
}

/* Let @r wait for the same event as @blocker. Then both are evaluated again, @blocker first. */
static void wait_behind(struct request_order *o, struct group_request *r, struct group_request *blocker)
{
    INVARIANT(request_precedes(blocker, r) && "else the two could wait for each other");
    add_blocker(o, r);
    switch (blocker->progress.state) {
    case REQUEST_WAIT_LOAD:
        loads_wait(&o->context->loads,
            list_entry(blocker->load_waits.next, struct load_wait, of_request)->load->key, r);
        request_move(r, REQUEST_WAIT_LOAD, &o->queue->loading);
        break;
    case REQUEST_WAIT_OVERLAY:
    case REQUEST_WAIT_DATABASE:
    case REQUEST_WAIT_BUDGET:
        request_move_behind(r, find_last_blocker(r, blocker)); /* so one turn can run them all */
        break;
    case REQUEST_PAUSED:
        request_move(r, REQUEST_PAUSED, &o->queue->paused);
        break;
    default: /* the blocker is ready */
        o->queue->ready.is_out_of_order = true;
        request_make_ready(r);
    }
}

void request_order_postpone(
    struct request_order *o, struct group_request *r, enum request_state state, struct list *list)
{
    if (state != REQUEST_READY && r->progress.loads > 1) {
        r->progress.loads = 1; /* its rows may change during this wait, so it gets new tries */
    }
    request_move(r, state, list);
    add_blocker(o, r);
}

/* ---- Parents and children ---- */

static bool map_is_dependent(const struct map *map)
{
    return map->def->cascades || map->def->n_references > 0;
}

/* @r waits for the load of its only key, which is of @map (may be NULL). */
static void add_related(struct request_order *o, struct group_request *r, const struct map *map)
{
    const bool is_parent =
        map != NULL && !request_is_read_only(r) && (map->def->is_referenced || map_has_dependents(map));
    if (map == NULL || !(is_parent || map_is_dependent(map))) {
        return;
    }
    struct list *list = &(is_parent ? o->parents : o->children)[r->conn_id % BLOCKER_LISTS];
    struct list *place = list;
    while (place->prev != list &&
           list_entry(place->prev, struct group_request, related)->progress.number > r->progress.number) {
        place = place->prev;
    }
    list_insert_before(&r->related, place);
}

static bool wait_behind_related(struct request_order *o, struct group_request *r, struct list *lists)
{
    list_for_each (it, next, &lists[r->conn_id % BLOCKER_LISTS]) {
        struct group_request *other = list_entry(it, struct group_request, related);
        if (other->progress.number > r->progress.number) {
            break;
        }
        if (other->conn_id == r->conn_id) {
            r->progress.load_for_order = true;
            wait_behind(o, r, other);
            return true;
        }
    }
    return false;
}

bool request_order_wait_for_related(
    struct request_order *o, struct group_request *r, const struct map *map, bool starts_cascade)
{
    return ((starts_cascade || map_is_dependent(map)) && wait_behind_related(o, r, o->parents)) ||
           (starts_cascade && wait_behind_related(o, r, o->children));
}

/* ---- Which loads a request waits for ---- */

/* A transaction can write a hash without reading it in no other way. A blind write of a string may be a SET,
 * so its rules apply, unless those of an addition are stricter. */
bool request_only_adds(const struct group_request *r, uint32_t i, const struct map *map)
{
    if (!map_allows(map, MAP_USE_ADD) || maps_find_collection(map->owner, request_key(r, i)) != NULL) {
        return false;
    }
    if (r->op == GROUP_UPDATE) {
        return r->update.operations[i].kind == OPERATION_ADD;
    }
    return r->op == GROUP_TRANSACTION && r->transaction.blind != NULL && r->transaction.blind[i] &&
           (map->kind->row_type == VALUE_HASH || (map->def->sql_expires != NULL && map->sum_bits != 0));
}

/* Can an addition to a key of @map that does not exist be without effect? */
static bool addition_may_miss(const struct map *map)
{
    return !map->def->creates || map->def->sql_deleted != NULL;
}

bool addition_needs_row(const struct map *map, const struct key_lookup *k)
{
    bool deleted = k->pending == NULL && k->entry != NULL && !k->entry->has_value;
    return map->def->sql_expires != NULL || (addition_may_miss(map) && deleted);
}

static bool lookup_is_blind(const struct key_lookup *k)
{
    return k->pending != NULL ? k->pending->blind : state_entry_blind(k->entry);
}

/* Should an addition wait for the load that a reader of its blind copy waits for? If additions may miss, a
 * load that finds no row is believed only if the key was not written meanwhile, so the reader could
 * starve. */
static bool addition_yields_to_reader(
    const struct group_context *g, const struct map *map, struct bytes key, const struct key_lookup *k)
{
    const struct load *load =
        lookup_is_blind(k) && addition_may_miss(map) ? loads_find(&g->loads, key) : NULL;
    return load != NULL && !list_empty(&load->waits);
}

/* Can a row of @map exist although its collection leaves it out? */
static bool map_hides_members(const struct map *map)
{
    return map_allows(map, MAP_USE_MEMBERS) && (map->def->sql_deleted != NULL || map_value_is_nullable(map));
}

/* May @r wait for a row of @map that it can do without? A load can end without a usable copy although the
 * table is there, for example if the row has changed meanwhile. */
static bool request_may_try_load(
    const struct group_context *g, const struct group_request *r, const struct map *map)
{
    return r->progress.loads < OPTIONAL_LOADS_MAX && !group_table_is_away(g, map);
}

/* Would a blind write build on an applied copy that may lack a change by others? A copy that awaits its
 * reload may be from a mapping without triggers. Only its columns of `once` could reach the table. */
static bool lookup_is_outdated(
    const struct group_context *g, const struct map *map, const struct key_lookup *k)
{
    const struct state_entry *e = k->pending == NULL ? k->entry : NULL;
    return e != NULL &&
           (group_doubts_entry(g, e) ||
               (map->once_bits != 0 && e->has_value && state_entry_needs_reload(e) && !state_entry_blind(e)));
}

/* Should an addition try to load the row of @k, which others have changed? If they have deleted it, the copy
 * must not pass for that of a stored row. And a collection must not take a row that it leaves out for a new
 * one. */
static bool addition_wants_key(const struct group_context *g, const struct group_request *r,
    const struct map *map, const struct key_lookup *k)
{
    const bool may_be_hidden = map_hides_members(map);
    return (((map->insert_differs || may_be_hidden) && lookup_is_outdated(g, map, k)) ||
               (may_be_hidden && k->pending == NULL && k->entry == NULL)) &&
           request_may_try_load(g, r, map);
}

bool request_reads_key(const struct group_request *r, uint32_t i)
{
    if (r->op == GROUP_UPDATE) {
        return operation_needs_current(&r->update.operations[i]);
    }
    return r->op == GROUP_READ || r->transaction.blind == NULL || !r->transaction.blind[i];
}

/* Must the @i'th key of @r be known to evaluate @r? A blind write, such as a plain SET, needs no load. */
static bool request_needs_key(
    const struct group_context *g, const struct group_request *r, uint32_t i, const struct map *map)
{
    struct bytes key = request_key(r, i);
    if (maps_find_collection(g->state.maps, key) != NULL) {
        return true;
    }
    if ((map != NULL && !map->def->creates) || key_is_misleading(g->state.maps, map, key, NULL)) {
        return true; /* such a key may be written only if it exists */
    }
    if (map_expiry_cascades(map) && g->state.level >= LEVEL_CASCADE_WAITS) {
        return true; /* if the row has expired, its cascade must come before the write: see row_order.h */
    }
    if (map != NULL && map->def->sql_expires != NULL && map->needs_old_texts) {
        return true; /* the value is compared with the row's, unless that row has expired */
    }
    return request_reads_key(r, i);
}

/* Should a blind write try to load its row of @map first? Yes if an SQL sequence generates the table's
 * keys: a write that creates the row gets CHANGED_NEW, and so cannot overwrite a row that another program
 * inserts with the same key. Also if rows expire: an expired row must be deleted, and not updated. And if
 * the value would be merged with an outdated copy, or with additions that may have missed a soft-deleted row.
 * The write goes on if that load fails. */
static bool request_wants_key(const struct group_context *g, const struct group_request *r,
    const struct map *map, const struct key_lookup *k)
{
    return map != NULL &&
           (map->def->key_has_sequence || map->def->sql_expires != NULL ||
               (map->needs_old_texts &&
                   (lookup_is_outdated(g, map, k) || (lookup_is_blind(k) && addition_may_miss(map))))) &&
           request_may_try_load(g, r, map);
}

/* Does an earlier request of the same connection as @r wait for the load of @key? The search begins with the
 * newest waiter, so a connection that sends many requests for one key finds its own at once. */
static bool earlier_request_waits_for_load(
    const struct group_context *g, struct bytes key, const struct group_request *r)
{
    const struct load *load = loads_find(&g->loads, key);
    if (load == NULL) {
        return false;
    }
    for (const struct list *it = load->waits.prev; it != &load->waits; it = it->prev) {
        if (request_precedes(list_entry(it, const struct load_wait, of_load)->request, r)) {
            return true;
        }
    }
    return false;
}

enum load_need { LOAD_NOT_NEEDED, LOAD_OPTIONAL, LOAD_REQUIRED };

/* Must @r wait for a load of its @i'th key, whose lookup is @k? An optional load is one that may fail. */
static enum load_need find_load_need(
    const struct group_context *g, const struct group_request *r, uint32_t i, const struct key_lookup *k)
{
    struct bytes key = request_key(r, i);
    if (r->stale) {
        return key_must_load(k) ? LOAD_REQUIRED : LOAD_NOT_NEEDED;
    }
    if (key_must_load(k)) {
        const struct map *map = maps_find(g->state.maps, key);
        bool adds = request_only_adds(r, i, map) && !key_is_misleading(g->state.maps, map, key, NULL);
        if ((r->progress.needs_rows && map_allows(map, MAP_USE_ADD)) ||
            (adds ? addition_needs_row(map, k) : request_needs_key(g, r, i, map))) {
            return LOAD_REQUIRED;
        }
        if (adds ? addition_yields_to_reader(g, map, key, k) || addition_wants_key(g, r, map, k)
                 : request_wants_key(g, r, map, k)) {
            return LOAD_OPTIONAL;
        }
    }
    const struct load *load = loads_find(&g->loads, key);
    bool waits = load != NULL && ((load->confirms_delete && !request_is_read_only(r)) ||
                                     earlier_request_waits_for_load(g, key, r));
    return waits ? LOAD_OPTIONAL : LOAD_NOT_NEEDED;
}

/* Must @r wait for the *@collection whose member has the row @key? A write of the row changes the collection,
 * too. */
static enum load_need find_collection_need(
    const struct group_context *g, const struct group_request *r, struct bytes key, struct bytes *collection)
{
    struct bytes member;
    if (g->state.maps == NULL || !g->state.maps->any_collections || r->stale ||
        !map_split_member_key(maps_find(g->state.maps, key), key, collection, &member)) {
        return LOAD_NOT_NEEDED;
    }
    const struct collection *c = collections_find(&g->collections, *collection);
    if (r->progress.writes_member && (c == NULL || c->state != COLLECTION_READY)) {
        return LOAD_REQUIRED;
    }
    return earlier_request_waits_for_load(g, *collection, r) ? LOAD_OPTIONAL : LOAD_NOT_NEEDED;
}

bool request_order_key_is_ready(
    const struct group_context *g, const struct group_request *r, uint32_t i, const struct key_lookup *k)
{
    struct bytes collection;
    return find_load_need(g, r, i, k) == LOAD_NOT_NEEDED && !key_must_expire(k) &&
           find_collection_need(g, r, request_key(r, i), &collection) == LOAD_NOT_NEEDED;
}

/* ---- Waiting ---- */

/* Let @r wait for the load of @key. False: too many keys are loading, and @r was refused. */
static bool wait_for_load(struct loads *loads, struct group_request *r, struct bytes key)
{
    if (loads->n >= LOADS_MAX && loads_find(loads, key) == NULL) {
        request_finish(
            r, STATUS_UNAVAILABLE, "too many keys are being read from the database already; try again");
        return false;
    }
    loads_wait(loads, key, r);
    return true;
}

/* May @r, which waits for the load of its only key, then have to wait for the flush of that key's delete or
 * unique value (row_order.h)? That write may also be an earlier request that waits for the same load. */
static bool request_may_await_flush(const struct group_context *g, const struct group_request *r)
{
    if (r->n != 1 || request_is_read_only(r)) {
        return false;
    }
    struct bytes key = request_key(r, 0);
    const struct map *map = maps_find(g->state.maps, key);
    return map != NULL && (map_starts_cascades(map) || map->unique_bits != 0) &&
           (state_entry_awaits_cascade(state_find(&g->state, key)) ||
               earlier_request_waits_for_load(g, key, r));
}

/* @r waits for a load. Enter it where the requests that must not overtake it will look. */
static void hold_later_requests(struct request_order *o, struct group_request *r, bool has_member)
{
    const struct group_context *g = o->context;
    if (r->progress.follows_cascade || r->n > 1 || has_member || request_has_open_keys(r) ||
        find_blocker(o, r) != NULL || request_may_await_flush(g, r)) {
        add_blocker(o, r);
    } else {
        add_related(o, r, maps_find(g->state.maps, request_key(r, 0)));
    }
}

/* Let @r wait for the tree or the buckets that its function has lacked. False: they are there. */
static bool wait_for_large_value(struct group_context *g, struct group_request *r)
{
    struct request_progress *p = &r->progress;
    const struct collection *tree = collections_find_large(&g->collections, p->awaited_tree);
    bool waits = p->awaited_first == p->awaited_end && tree != NULL && tree->state != COLLECTION_READY;
    p->awaits_tree = false;
    if (waits) {
        loads_wait(&g->loads, tree->key, r);
    }
    p->large_waits += p->large_waits < LARGE_TRIES_MAX;
    for (; p->awaited_first < p->awaited_end; p->awaited_first++) {
        struct inner_key room;
        const struct bytes key = inner_key_make(INNER_BUCKET, p->awaited_tree, p->awaited_first, &room);
        struct key_lookup k;
        key_lookup(g, key, VIEW_NEWEST, g->state.stamp_ms, &k);
        if (key_must_load(&k)) {
            loads_wait(&g->loads, key, r);
            waits = true;
        }
    }
    return waits;
}

static bool key_is_loadable_row(const struct group_context *g, struct bytes key)
{
    const struct map *map = maps_find(g->state.maps, key);
    return map != NULL && map->kind->read_back && maps_find_collection(g->state.maps, key) == NULL &&
           !group_table_is_away(g, map);
}

/* Like request_order_wait_for_keys, but without regard to blockers. */
static bool wait_for_loads(
    struct request_order *o, struct group_request *r, uint64_t stamp_ms, const struct key_lookup *only)
{
    struct group_context *g = o->context;
    enum load_need strongest = LOAD_NOT_NEEDED;
    bool has_member = false;
    const bool loads_rows = r->progress.loads_rows;
    r->progress.loads_rows = false;
    for (uint32_t i = 0; i < r->n; i++) {
        struct key_lookup k;
        if (only == NULL) {
            key_lookup(g, request_key(r, i), key_view_of(r), stamp_ms, &k);
        }
        enum load_need need = find_load_need(g, r, i, only != NULL ? only : &k);
        bool only_checks_maps = need == LOAD_NOT_NEEDED && r->progress.checks_maps && r->progress.loads == 0;
        if (only_checks_maps ||
            (need == LOAD_NOT_NEEDED && loads_rows && key_is_loadable_row(g, request_key(r, i)))) {
            need = LOAD_OPTIONAL;
        }
        if (need != LOAD_NOT_NEEDED && !wait_for_load(&g->loads, r, request_key(r, i))) {
            return true;
        }
        if (only_checks_maps) {
            loads_key_written(&g->loads, request_key(r, i)); /* the key may be dirty: do not keep its row */
        }
        strongest = need > strongest ? need : strongest;
        struct bytes collection = {0};
        need = find_collection_need(g, r, request_key(r, i), &collection);
        if (need != LOAD_NOT_NEEDED && !wait_for_load(&g->loads, r, collection)) {
            return true;
        }
        strongest = need > strongest ? need : strongest;
        has_member = has_member || collection.data != NULL;
    }
    const bool has_other_way = r->progress.awaited_first < r->progress.awaited_end; /* the tree */
    if (r->progress.awaits_tree && wait_for_large_value(g, r)) {
        strongest = has_other_way && strongest != LOAD_REQUIRED ? LOAD_OPTIONAL : LOAD_REQUIRED;
        has_member = true;
    }
    if (strongest == LOAD_NOT_NEEDED) {
        return false;
    }
    r->progress.loads += r->progress.loads < OPTIONAL_LOADS_MAX;
    r->progress.load_for_order = strongest == LOAD_OPTIONAL;
    if (strongest == LOAD_REQUIRED && !r->progress.missed) {
        r->progress.missed = true;
        o->misses++;
    }
    request_move(r, REQUEST_WAIT_LOAD, &o->queue->loading);
    if (!r->stale) {
        hold_later_requests(o, r, has_member);
    }
    return true;
}

/* Is @e (may be NULL) a replicated copy of a mapped row that may lack a change by SQL? */
static bool replicated_row_may_lag(const struct state_entry *e)
{
    const struct state_row *row = e != NULL ? state_entry_row(e) : NULL;
    return row != NULL && (e->maybe_changed || map_has_max_age(row->map));
}

/* Does the stale request @r read a blind, revived or lagging copy, a mapped collection or the members of a
 * large value? Only the leader can complete those. */
static bool request_needs_leader(const struct group_context *g, const struct group_request *r)
{
    for (uint32_t i = 0; g->state.maps != NULL && i < r->n; i++) {
        struct bytes key = request_key(r, i);
        const struct state_entry *e = state_find(&g->state, key);
        if (state_entry_blind(e) || state_entry_is_revived(e) || replicated_row_may_lag(e) ||
            maps_find_collection(g->state.maps, key) != NULL) {
            return true;
        }
    }
    return r->progress.awaits_tree;
}

bool request_order_wait_for_keys(
    struct request_order *o, struct group_request *r, uint64_t stamp_ms, const struct key_lookup *only)
{
    if (r->stale && request_needs_leader(o->context, r)) {
        r->stale = false;
        if (o->context->leader_ready) {
            request_order_postpone(o, r, REQUEST_READY, &o->queue->ready.requests);
            group_wake_at(o->context, o->context->now_ms);
        } else {
            request_finish(r, STATUS_NOT_LEADER, NULL); /* now: a node that stops has no further turn */
        }
        return true;
    }
    if (r->stale) {
        /* A stale read need not see the writes of its connection. It waits only behind a stale script. */
        struct group_request *script = find_blocker(o, r);
        if (script != NULL && script->stale) {
            wait_behind(o, r, script);
            return true;
        }
        return wait_for_loads(o, r, stamp_ms, only);
    }
    if (r->progress.awaits_tree && o->context->state.quarantine.withheld > 0 && !r->own) {
        request_order_postpone(
            o, r, REQUEST_WAIT_DATABASE, &o->queue->database_waits); /* see large_repair.h */
        return true;
    }
    if (wait_for_loads(o, r, stamp_ms, only)) {
        return true;
    }
    struct group_request *blocker = find_blocker(o, r);
    if (blocker == NULL) {
        return false;
    }
    r->progress.load_for_order = true;
    wait_behind(o, r, blocker);
    return true;
}
