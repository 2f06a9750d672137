#include "node/state/test/state_fuzz_commands.h"

#include <string.h>

#include "node/state/rows/state_order.h"
#include "node/state/rows/state_rows.h"
#include "node/state/state_progress.h"
#include "proto/base/check.h"
#include "proto/pb.h"
#include "proto/maps/sums.h"

/* ---- Choices ---- */

struct maker {
    const struct state *state;
    struct bytes choices; /* those that are left */
    struct arena *arena;
};

/* Few keys, so that commands meet. make_maps can map the prefixes p: (parents), c: (children), s:
 * (strings) and e: (a stream and its events). All keys but the last are in one slot. */
static const char *const keys[] = {"c:{a}0", "p:{a}0", "k:{a}0", "c:{a}1", "p:{a}1", "k:{a}1", "s:{a}0",
    "e:{a}0:1-1", "e:{a}0:1-2", "e:{a}0", "c:{b}0"};
enum { KEYS = sizeof keys / sizeof keys[0], LIST_MAX = 4 };

static uint8_t choose(struct maker *m)
{
    if (m->choices.len == 0) {
        return 0;
    }
    m->choices.len--;
    return *m->choices.data++;
}

static bool has_bit(unsigned bits, unsigned bit)
{
    return (bits >> bit & 1) != 0;
}

static struct bytes choose_key(struct maker *m)
{
    return bytes_from_text(keys[choose(m) % KEYS]);
}

static size_t choose_keys(struct maker *m, ProtobufCBinaryData **out)
{
    size_t n = 1 + choose(m) % LIST_MAX;
    *out = arena_alloc(m->arena, n * sizeof **out);
    for (size_t i = 0; i < n; i++) {
        (*out)[i] = pb_borrow(choose_key(m));
    }
    return n;
}

/* The id of a batch in flight, or now and then of none. */
static uint64_t choose_batch(struct maker *m)
{
    unsigned n = choose(m) % 4;
    if (n < 3 && n >= m->state->flush.batch_count) {
        n = 0;
    }
    list_for_each (link, tmp, &m->state->flush.batches) {
        if (n-- == 0) {
            return list_entry(link, struct state_batch, link)->id;
        }
    }
    return m->state->flush.last_batch;
}

/* The version of @key, or now and then a wrong one. */
static uint64_t choose_version(struct maker *m, struct bytes key)
{
    const struct state_entry *e = state_find(m->state, key);
    uint64_t version = e != NULL ? e->version : 0;
    return choose(m) % 4 == 3 ? version + 1 : version;
}

/* The id of a session, or now and then of none. */
static uint64_t choose_session(struct maker *m)
{
    unsigned n = choose(m) % 8;
    list_for_each (link, tmp, &m->state->sessions.by_use) {
        if (n-- == 0) {
            return list_entry(link, struct session, by_use)->id;
        }
    }
    return 1;
}

/* A text that fits into its entry, one that does not, or a large one (value.h). */
static struct bytes choose_text(struct maker *m)
{
    static const size_t lens[] = {1, 0, 20, STATE_INSIDE_BYTES_MAX + 1, VALUE_TRAILER_FROM_BYTES + 1};
    uint8_t choice = choose(m);
    size_t len = lens[choice % (sizeof lens / sizeof lens[0])];
    return bytes_of(memset(arena_alloc(m->arena, len + 1), 'a' + choice % 26, len), len);
}

static void *new_message(struct maker *m, const ProtobufCMessageDescriptor *descriptor)
{
    void *message = arena_alloc(m->arena, descriptor->sizeof_message);
    protobuf_c_message_init(descriptor, message);
    return message;
}

/* An array of pointers to @n new messages. */
static void *new_messages(struct maker *m, const ProtobufCMessageDescriptor *descriptor, size_t n)
{
    void **list = arena_alloc(m->arena, n * sizeof *list);
    for (size_t i = 0; i < n; i++) {
        list[i] = new_message(m, descriptor);
    }
    return list;
}

/* Move the content of @b into the arena. */
static ProtobufCBinaryData take_buf(struct maker *m, struct buf *b)
{
    ProtobufCBinaryData copy = {.len = b->len, .data = arena_alloc(m->arena, b->len + 1)};
    if (b->len > 0) {
        memcpy(copy.data, b->data, b->len);
    }
    buf_deinit(b);
    return copy;
}

/* A row of @map, in which some columns of a hash may be NULL. */
static ProtobufCBinaryData choose_row(struct maker *m, const struct map *map, struct bytes key)
{
    struct bytes texts[MAP_FIELDS_MAX];
    struct bytes text = choose_text(m);
    uint8_t nulls = map->def->is_string ? 0 : choose(m);
    CHECK(map_split_key(map, key, texts));
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        texts[i] = has_bit(nulls, i % 8) ? bytes_of(NULL, 0) : text;
    }
    struct buf row = {0};
    map_join_value(map, texts, &row);
    return take_buf(m, &row);
}

/* ---- Writes and sessions ---- */

enum write_kind { WRITE_SET, WRITE_DELETE, WRITE_EXPIRE, WRITE_SPECIAL, WRITE_KINDS };

/* WRITE_SPECIAL appends to the string, as a change. */
static void make_plain_write(struct maker *m, Wblog__Write *w, enum write_kind kind)
{
    if (kind == WRITE_DELETE || kind == WRITE_EXPIRE) {
        return;
    }
    struct bytes text = choose_text(m), change;
    struct value_base base = base_of_change(m->state, pb_bytes(w->key));
    if (kind == WRITE_SPECIAL && base.value != NULL) {
        struct value *longer = value_create_joined(value_bytes(base.value), text);
        w->has_change = value_change_encode(base, longer, VALUE_STRING, m->arena, &change);
        value_unref(longer);
    }
    if (w->has_change) {
        w->change = pb_borrow(change);
    } else {
        w->has_value = true;
        w->value = pb_borrow(text);
    }
    w->expires_at_ms = choose(m);
    w->has_expires_at_ms = w->expires_at_ms != 0;
}

/* Turn @w into a write that adds to some counters of @map, perhaps without knowing the row. */
static void make_addition(struct maker *m, Wblog__Write *w, const struct map *map)
{
    uint8_t options = choose(m);
    struct sums sums = {0};
    for (uint64_t rest = map->sum_bits & ~(options % 4 * CHANGED_FIRST_FIELD); rest != 0; rest &= rest - 1) {
        sums_add(
            &sums, rest & -rest, &(struct sum){.added = {.whole = options - 100, .fraction = options / 128}});
    }
    w->sums = pb_borrow(sums_encode(&sums, arena_alloc(m->arena, sizeof(struct sums_room))));
    w->has_sums = w->sums.len > 0;
    w->changed_columns &= ~map->sum_bits;
    if (has_bit(options, 2)) {
        w->has_blind = w->blind = has_bit(options, 3);
        w->changed_columns = (w->changed_columns & map->field_bits) | (map->def->creates ? CHANGED_BARE : 0);
    }
    w->has_changed_columns = w->changed_columns != 0;
    w->has_revived = w->revived = has_bit(options, 4);
}

/* WRITE_SPECIAL changes no column: the leader merges what others did to the row, or their delete. */
static void make_row_write(struct maker *m, Wblog__Write *w, enum write_kind kind, const struct map *map)
{
    uint8_t options = choose(m);
    w->has_changed_columns = kind != WRITE_SPECIAL;
    if (kind == WRITE_DELETE || kind == WRITE_EXPIRE) {
        w->changed_columns = kind == WRITE_DELETE ? CHANGED_DELETED : CHANGED_EXPIRED;
        return;
    }
    if (kind == WRITE_SPECIAL && has_bit(options, 0)) {
        return;
    }
    w->has_value = w->has_type = true;
    w->value = choose_row(m, map, pb_bytes(w->key));
    w->type = map->kind->row_type;
    w->changed_columns = map->field_bits & ~(options % 4 * CHANGED_FIRST_FIELD);
    if (map->def->creates && !has_bit(options, 2)) {
        w->changed_columns |= has_bit(options, 3) ? CHANGED_MADE | CHANGED_NEW : CHANGED_MADE;
    }
    if (map->def->sql_expires != NULL && has_bit(options, 4)) {
        w->changed_columns |= CHANGED_EXPIRY;
        w->has_expires_at_ms = true;
        w->expires_at_ms = options;
    }
    if (map->sum_bits != 0 && kind == WRITE_SET && !has_bit(options, 5)) {
        make_addition(m, w, map);
    }
}

/* One write, several that are independent, or a transaction. */
static void make_writes(struct maker *m, Wblog__Entry *entry)
{
    Wblog__Writes *writes = entry->writes;
    uint8_t options = choose(m);
    writes->n_writes = 1 + options % LIST_MAX;
    writes->writes = new_messages(m, &wblog__write__descriptor, writes->n_writes);
    for (size_t i = 0; i < writes->n_writes; i++) {
        Wblog__Write *w = writes->writes[i];
        w->key = pb_borrow(choose_key(m));
        w->has_tied = w->tied = writes->n_writes > 1 && has_bit(options, 2);
        enum write_kind kind = choose(m) % WRITE_KINDS;
        const struct map *map = maps_find(m->state->maps, pb_bytes(w->key));
        if (map != NULL) {
            make_row_write(m, w, kind, map);
        } else {
            make_plain_write(m, w, kind);
        }
    }
}

static void make_sessions(struct maker *m, Wblog__Entry *entry)
{
    entry->writes->has_sessions_opened = true;
    entry->writes->sessions_opened = 1 + choose(m) % 8;
}

static void make_outcome(struct maker *m, Wblog__Entry *entry)
{
    entry->writes->n_outcomes = 1;
    entry->writes->outcomes = new_messages(m, &wblog__outcome__descriptor, 1);
    Wblog__Outcome *o = entry->writes->outcomes[0];
    o->session = choose_session(m);
    o->sequence = 1 + choose(m) % 32;
    o->first_awaited = o->sequence - choose(m) % o->sequence;
    o->status = choose(m);
    o->has_status = o->status != 0;
    o->has_results = m->choices.len > 0;
    o->results = pb_borrow(m->choices);
}

/* The choices lower the limits, down to 0. */
static void make_limits(struct maker *m, Wblog__Entry *entry)
{
    Wblog__Limits *limits = entry->limits;
    limits->sessions_max = 7 - choose(m) % 8;
    limits->session_bytes_max = (UINT8_MAX - choose(m)) * UINT64_C(16);
    limits->retention_ms = UINT8_MAX - choose(m);
    limits->retention_bytes = (UINT8_MAX - choose(m)) * UINT64_C(64);
    limits->has_retention_ms = limits->has_retention_bytes = !has_bit(choose(m), 0);
}

/* ---- The flush ---- */

static void make_flush_begin(struct maker *m, Wblog__Entry *entry)
{
    Wblog__FlushBegin *begin = entry->flush_begin;
    uint8_t options = choose(m);
    begin->rows_max = KEYS - choose(m) % (KEYS + 1);
    begin->bytes_max = (UINT8_MAX - choose(m)) * UINT64_C(64);
    begin->has_cut = begin->cut = has_bit(options, 0);
    if (has_bit(options, 1)) {
        begin->n_quarantined = choose_keys(m, &begin->quarantined);
    }
    if (m->state->level < LEVEL_SET_ASIDE) {
        return;
    }
    /* The rows of this group, and perhaps those of another group, that must be written again. */
    struct state_order order = {.rewrites_us = has_bit(options, 2) ? choose(m) : UINT64_MAX,
        .redeletes_us = has_bit(options, 3) ? choose(m) : UINT64_MAX};
    state_order_add(m->state, true, &order);
    begin->has_rewrites_us = begin->has_redeletes_us = true;
    begin->rewrites_us = order.rewrites_us;
    begin->redeletes_us = order.redeletes_us;
}

static void make_flushed(struct maker *m, Wblog__Entry *entry)
{
    Wblog__Flushed *flushed = entry->flushed;
    flushed->batch = choose_batch(m);
    flushed->predecessor = choose(m) % 4 == 3 ? 0 : m->state->flush.last_batch;
    flushed->has_exact = m->choices.len > 0;
    flushed->exact = pb_borrow(m->choices);
    flushed->has_clock_us = m->state->level >= LEVEL_DELETE_ORDER;
    flushed->clock_us = 2 * m->state->applied_index;
}

static void make_flush_abort(struct maker *m, Wblog__Entry *entry)
{
    entry->flush_abort->from_batch = choose_batch(m);
}

static void make_quarantine(struct maker *m, Wblog__Entry *entry)
{
    Wblog__Quarantine *q = entry->quarantine;
    q->n_faults = 1;
    q->faults = new_messages(m, &wblog__fault__descriptor, 1);
    q->faults[0]->key = pb_borrow(choose_key(m));
    q->batch = choose_batch(m);
    q->faults[0]->sqlstate = (char *)"23514";
    /* Long enough to be cut, perhaps within a UTF-8 character. */
    size_t len = 2 * (size_t)choose(m);
    char *message = q->faults[0]->message = arena_alloc(m->arena, len + 1);
    memset(message, choose(m) | 1, len);
    message[len] = '\0';
}

static void make_quarantine_drop(struct maker *m, Wblog__Entry *entry)
{
    Wblog__QuarantineDrop *drop = entry->quarantine_drop;
    drop->key = pb_borrow(choose_key(m));
    drop->has_field = has_bit(choose(m), 0);
    drop->field = pb_borrow(bytes_from_text("x"));
    drop->version = choose_version(m, pb_bytes(drop->key));
}

static void make_incomplete(struct maker *m, Wblog__Entry *entry)
{
    static char detail[] = "x";
    entry->incomplete->key = pb_borrow(choose_key(m));
    entry->incomplete->version = choose_version(m, pb_bytes(entry->incomplete->key));
    entry->incomplete->detail = detail;
}

static void make_discard(struct maker *m, Wblog__Entry *entry)
{
    entry->discard->n_keys = 1;
    entry->discard->keys = new_messages(m, &wblog__forget_key__descriptor, 1);
    entry->discard->keys[0]->key = pb_borrow(choose_key(m));
    entry->discard->keys[0]->version = choose_version(m, pb_bytes(entry->discard->keys[0]->key));
}

static void make_set_aside(struct maker *m, Wblog__Entry *entry)
{
    entry->set_aside->n_keys = choose_keys(m, &entry->set_aside->keys);
    entry->set_aside->batch = choose_batch(m);
}

static void make_preload(struct maker *m, Wblog__Entry *entry)
{
    entry->preload->n_keys = choose_keys(m, &entry->preload->keys);
}

static void make_resume(struct maker *m, Wblog__Entry *entry)
{
    entry->resume->n_keys = choose_keys(m, &entry->resume->keys);
}

/* The last batch of the database is one of the flushed batches, or any number. */
/* The record of the newest batch in flight, or one that resembles it. */
static void make_progress(struct maker *m, Wblog__Rewind *rewind)
{
    struct progress p;
    state_progress_make(m->state, list_entry(m->state->flush.batches.prev, struct state_batch, link), &p);
    p.batch += choose(m) % 2;
    p.term += choose(m) % 2;
    p.rows += choose(m) % 2;
    p.next.first_dirty -= choose(m) % 3;
    p.n_skipped += choose(m) % 4 == 0 ? PROGRESS_SKIPPED_MAX : 0;
    rewind->last_batch = p.batch;
    rewind->has_progress = true;
    rewind->progress = pb_borrow(progress_encode(&p, arena_alloc(m->arena, PROGRESS_BYTES_MAX)));
}

static void make_rewind(struct maker *m, Wblog__Entry *entry)
{
    if (m->state->level >= LEVEL_FLUSH_PROGRESS && m->state->flush.batch_count > 0 && choose(m) % 2 == 1) {
        make_progress(m, entry->rewind);
        return;
    }
    const struct list *records = &m->state->retained.batches;
    struct list *link = records->prev;
    for (unsigned back = (1 + choose(m)) % 8; back > 0 && link != records; back--) {
        link = link->prev;
    }
    entry->rewind->last_batch =
        link != records ? list_entry(link, struct retained_batch, link)->id : choose(m);
}

static void make_trim(struct maker *m, Wblog__Entry *entry)
{
    entry->trim->rows_max = KEYS - choose(m) % (KEYS + 1);
    entry->trim->last_batch = choose(m) % 4 == 3 ? 0 : m->state->flush.last_batch;
}

static void make_flush_control(struct maker *m, Wblog__Entry *entry)
{
    Wblog__FlushControl *c = entry->flush_control;
    uint8_t given = choose(m);
    c->has_paused = has_bit(given, 0);
    c->paused = has_bit(given, 1);
    c->has_rows_per_second = has_bit(given, 2);
    c->has_batch_rows = has_bit(given, 3);
    c->has_batch_bytes = has_bit(given, 4);
    c->has_age_ms = has_bit(given, 5);
    c->batch_bytes = c->rows_per_second = c->batch_rows = c->age_ms = choose(m);
}

static void make_loss_acknowledged(struct maker *m, Wblog__Entry *entry)
{
    entry->loss_acknowledged->rows = 1 + choose(m);
}

/* Without ranges, every id is in doubt. */
static void make_id_marks(struct maker *m, Wblog__Entry *entry)
{
    struct buf encoded = {0};
    id_marks_encode(&(struct id_marks){.incarnation = 1}, &encoded);
    entry->id_marks->marks = take_buf(m, &encoded);
    entry->id_marks->doubt = choose(m) % (ID_DOUBT_ALL_ROWS + 1);
}

static void make_servers(struct maker *m, Wblog__Entry *entry)
{
    enum { SERVER_BYTES = 24, SYSTEM_AT = 7, RANK_AT = 23 };
    uint8_t *server = memset(arena_alloc(m->arena, SERVER_BYTES), 0, SERVER_BYTES);
    server[SYSTEM_AT] = (uint8_t)(choose(m) + 1);
    server[RANK_AT] = (uint8_t)choose(m);
    entry->servers = pb_borrow(bytes_of(server, SERVER_BYTES));
}

static void make_forget(struct maker *m, Wblog__Entry *entry)
{
    entry->forget->n_keys = 1;
    entry->forget->keys = new_messages(m, &wblog__forget_key__descriptor, 1);
    Wblog__ForgetKey *one = entry->forget->keys[0];
    one->key = pb_borrow(choose_key(m));
    one->version = has_bit(choose(m), 0) ? UINT64_MAX : choose_version(m, pb_bytes(one->key));
}

/* ---- Mapped tables ---- */

static void make_field(Wbmap__Field *field, const char *name, Wbmap__Field__Role role, uint32_t column)
{
    field->name = (char *)name;
    field->role = role;
    field->has_number = true;
    field->number = column;
}

/* Each bit of the three choices is one way in which a mapping can differ from the one before. */
static void make_map(struct maker *m, Wbmap__Map *map, const char *prefix)
{
    uint8_t shape = choose(m), rights = choose(m), adds = choose(m);
    map->id = (uint64_t)prefix[0] + (shape & 1);
    map->pattern = map->prefix = (char *)prefix;
    map->sql_table = (char *)(has_bit(shape, 1) ? "other" : prefix);
    map->has_is_string = map->is_string = (prefix[0] == 's') != has_bit(shape, 2);
    map->n_fields = map->is_string || has_bit(shape, 3) ? 2 : 3;
    map->fields = new_messages(m, &wbmap__field__descriptor, 3);
    make_field(map->fields[0], "id", WBMAP__FIELD__ROLE__KEY, 1);
    map->fields[0]->has_sequence = true;
    map->fields[0]->sequence = prefix[0] != 's';
    make_field(map->fields[1], has_bit(shape, 4) ? "renamed" : "x", WBMAP__FIELD__ROLE__WRITTEN, 2);
    make_field(
        map->fields[2], "y", has_bit(shape, 5) ? WBMAP__FIELD__ROLE__READ : WBMAP__FIELD__ROLE__WRITTEN, 3);
    map->broken = has_bit(shape, 6) ? (char *)"a column is missing" : NULL;
    map->has_listed = map->listed = has_bit(shape, 7);
    map->has_writes = map->writes = !has_bit(rights, 0);
    map->has_creates = map->creates = map->writes && !has_bit(rights, 1);
    map->has_deletes = map->deletes = map->writes && !has_bit(rights, 2);
    map->sql_expires = map->deletes && !has_bit(rights, 3) ? (char *)"expires" : NULL;
    map->sql_deleted = has_bit(rights, 4) ? (char *)"deleted" : NULL;
    map->has_cascades = map->cascades = (prefix[0] == 'c') != has_bit(rights, 5);
    map->has_deletes_cascade = map->deletes_cascade = (prefix[0] == 'p') != has_bit(rights, 6);
    if (m->state->level < LEVEL_ADDITIONS) {
        return;
    }
    map->has_appends = map->appends = map->creates && !map->is_string && (prefix[0] == 'e') != (adds >= 224);
    for (unsigned i = 1; i < 3 && !map->appends; i++) {
        map->fields[i]->has_adds = map->fields[i]->adds = (prefix[0] == 'p') == has_bit(adds, i);
    }
    if (map->appends) {
        map->has_deletes = map->deletes = false;
        map->sql_expires = NULL;
    }
}

static void make_maps(struct maker *m, Wblog__Entry *entry)
{
    static const char *const prefixes[] = {"p:", "c:", "s:", "e:"};
    enum { TABLES = sizeof prefixes / sizeof prefixes[0] };
    uint8_t left_out = choose(m);
    if (left_out == UINT8_MAX) {
        return; /* generation 0 */
    }
    Wbmap__Maps maps = WBMAP__MAPS__INIT;
    maps.generation = 1 + left_out / 64;
    maps.maps = new_messages(m, &wbmap__map__descriptor, TABLES);
    for (unsigned i = 0; i < TABLES; i++) {
        if (!has_bit(left_out, i)) {
            make_map(m, maps.maps[maps.n_maps++], prefixes[i]);
        }
    }
    struct buf encoded = {0};
    pb_pack(&maps.base, &encoded);
    entry->maps = take_buf(m, &encoded);
}

static void make_reload(struct maker *m, Wblog__Entry *entry)
{
    entry->reload->n_rows = 1;
    entry->reload->rows = new_messages(m, &wblog__reloaded_row__descriptor, 1);
    Wblog__ReloadedRow *row = entry->reload->rows[0];
    struct bytes key = choose_key(m);
    uint8_t options = choose(m);
    const struct map *map = maps_find(m->state->maps, key);
    row->key = pb_borrow(key);
    row->version = row->old_version = choose_version(m, key);
    if (map != NULL && !has_bit(options, 0)) {
        row->has_value = true;
        row->value = choose_row(m, map, key);
        row->version = UINT64_C(1) << 62 | options;
        row->expires_at_ms = map->def->sql_expires != NULL ? options / 2 : 0;
    }
}

/* ---- The cluster ---- */

static void make_genesis(struct maker *m, Wblog__Entry *entry)
{
    static const uint8_t cluster_id[CLUSTER_ID_BYTES] = {7};
    entry->genesis->cluster_id = pb_borrow(bytes_of(cluster_id, sizeof cluster_id));
    entry->genesis->group_count = 1;
    entry->genesis->has_level = true;
    entry->genesis->level = LEVEL_OF_GENESIS - choose(m) % LEVEL_OF_GENESIS;
    entry->genesis->version_base = (uint64_t)choose(m) << 48;
}

static void make_level(struct maker *m, Wblog__Entry *entry)
{
    entry->level->level = level_max() - choose(m) % level_max();
}

static void make_level_hold(struct maker *m, Wblog__Entry *entry)
{
    entry->level_hold->held = !has_bit(choose(m), 0);
}

/* A list of nodes with the next version, or now and then with the one after that. */
static void make_members(struct maker *m, Wblog__Entry *entry)
{
    struct cluster_nodes list = {.version = m->state->members != NULL ? m->state->members->version : 0};
    list.version += choose(m) % 4 == 3 ? 2 : 1;
    cluster_nodes_insert(&list, 1, "a:1", "a:2", NULL);
    cluster_nodes_insert(&list, 2, "b:1", "b:2", NULL);
    cluster_nodes_insert(&list, 3 + choose(m), "c:1", "c:2", NULL);
    struct buf encoded = {0};
    cluster_nodes_encode(&list, &encoded);
    entry->members = take_buf(m, &encoded);
}

/* The next split, or now and then another. The first one parts the keys of the slot {a} from those of {b}. */
static void make_split(struct maker *m, Wblog__Entry *entry)
{
    static uint32_t voters[] = {1, 2, 3};
    entry->split->offshoot = m->state->born ? state_next_offshoot(m->state, m->state->slots.group) : 1;
    entry->split->offshoot += choose(m) % 4;
    entry->split->n_voters = 3;
    entry->split->voters = voters;
}

static void make_state_digest(struct maker *m, Wblog__Entry *entry)
{
    entry->state_digest->index = m->state->applied_index - choose(m) % 4;
    entry->state_digest->digest = choose(m);
}

static void make_nothing(struct maker *m, Wblog__Entry *entry)
{
    /* The command has no fields. */
}

/* ---- All commands ---- */

/* The commands that move rows are listed several times, so that random input chooses them more often. */
static const struct {
    Wblog__Entry__CommandCase kind;
    void (*make)(struct maker *m, Wblog__Entry *entry);
} fuzz_commands[] = {
    {WBLOG__ENTRY__COMMAND_WRITES, make_writes},
    {WBLOG__ENTRY__COMMAND_WRITES, make_writes},
    {WBLOG__ENTRY__COMMAND_WRITES, make_writes},
    {WBLOG__ENTRY__COMMAND_WRITES, make_sessions},
    {WBLOG__ENTRY__COMMAND_WRITES, make_outcome},
    {WBLOG__ENTRY__COMMAND_GENESIS, make_genesis},
    {WBLOG__ENTRY__COMMAND_CLAIMED, make_nothing},
    {WBLOG__ENTRY__COMMAND_FLUSH_BEGIN, make_flush_begin},
    {WBLOG__ENTRY__COMMAND_FLUSH_BEGIN, make_flush_begin},
    {WBLOG__ENTRY__COMMAND_FLUSH_BEGIN, make_flush_begin},
    {WBLOG__ENTRY__COMMAND_FLUSHED, make_flushed},
    {WBLOG__ENTRY__COMMAND_FLUSHED, make_flushed},
    {WBLOG__ENTRY__COMMAND_FLUSH_ABORT, make_flush_abort},
    {WBLOG__ENTRY__COMMAND_LIMITS, make_limits},
    {WBLOG__ENTRY__COMMAND_QUARANTINE, make_quarantine},
    {WBLOG__ENTRY__COMMAND_QUARANTINE_DROP, make_quarantine_drop},
    {WBLOG__ENTRY__COMMAND_REWIND, make_rewind},
    {WBLOG__ENTRY__COMMAND_FLUSH_CONTROL, make_flush_control},
    {WBLOG__ENTRY__COMMAND_LOSS_ACKNOWLEDGED, make_loss_acknowledged},
    {WBLOG__ENTRY__COMMAND_FORGET, make_forget},
    {WBLOG__ENTRY__COMMAND_LEVEL, make_level},
    {WBLOG__ENTRY__COMMAND_LEVEL_HOLD, make_level_hold},
    {WBLOG__ENTRY__COMMAND_STATE_CHECK, make_nothing},
    {WBLOG__ENTRY__COMMAND_STATE_DIGEST, make_state_digest},
    {WBLOG__ENTRY__COMMAND_MAPS, make_maps},
    {WBLOG__ENTRY__COMMAND_RELOAD, make_reload},
    {WBLOG__ENTRY__COMMAND_TRIM, make_trim},
    {WBLOG__ENTRY__COMMAND_MEMBERS, make_members},
    {WBLOG__ENTRY__COMMAND_SET_ASIDE, make_set_aside},
    {WBLOG__ENTRY__COMMAND_RESUME, make_resume},
    {WBLOG__ENTRY__COMMAND_PRELOAD, make_preload},
    {WBLOG__ENTRY__COMMAND_SPLIT, make_split},
    {WBLOG__ENTRY__COMMAND_SERVERS, make_servers},
    {WBLOG__ENTRY__COMMAND_DISCARD, make_discard},
    {WBLOG__ENTRY__COMMAND_ID_MARKS, make_id_marks},
    {WBLOG__ENTRY__COMMAND_INCOMPLETE, make_incomplete},
    {WBLOG__ENTRY__COMMAND_RELEASE, make_nothing},
};

size_t fuzz_command_count(void)
{
    return sizeof fuzz_commands / sizeof fuzz_commands[0];
}

size_t fuzz_command_find(Wblog__Entry__CommandCase kind)
{
    size_t i = 0;
    while (i < fuzz_command_count() && fuzz_commands[i].kind != kind) {
        i++;
    }
    CHECK(i < fuzz_command_count() && "each command of log.proto has a row in fuzz_commands");
    return i;
}

void fuzz_command_make(
    size_t command, const struct state *s, struct bytes choices, struct arena *arena, Wblog__Entry *entry)
{
    struct maker m = {.state = s, .choices = choices, .arena = arena};
    entry->command_case = fuzz_commands[command].kind;
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field(&wblog__entry__descriptor, entry->command_case);
    if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
        void *message = new_message(&m, field->descriptor);
        memcpy((char *)entry + field->offset, &message, sizeof message);
    }
    fuzz_commands[command].make(&m, entry);
}
