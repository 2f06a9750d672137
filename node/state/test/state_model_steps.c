#include "node/state/test/state_model_steps.h"

static uint64_t random_below(struct run *r, uint64_t below)
{
    uint64_t z = (r->random += UINT64_C(0x9e3779b97f4a7c15));
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return (z ^ (z >> 31)) % below;
}

void step_entry(struct run *r)
{
    uint64_t index = r->m.applied_index + 1 + (random_below(r, 4) == 0 ? random_below(r, 5) : 0);
    uint64_t stamp_ms =
        r->m.stamp_ms + random_below(r, 20) - (r->m.stamp_ms > 100 && random_below(r, 8) == 0 ? 30 : 0);
    model_apply_begin(&r->m, index, stamp_ms);
    for (int i = 0; i < 2; i++) {
        state_apply_begin(&r->replicas[i], index, stamp_ms);
    }
}

/* Choose a key; some are chosen more often. False: write_once is set, and all keys are written. */
static bool choose_key(struct run *r, uint32_t *key)
{
    *key = (uint32_t)(random_below(r, 2) ? random_below(r, r->m.keys) : random_below(r, 1 + r->m.keys / 8));
    if (r->write_once && r->n_written < r->m.keys) {
        *key = r->n_written++;
        return true;
    }
    return !r->write_once;
}

static void write_key(struct run *r, uint32_t ordinal, uint32_t key)
{
    struct model_value v = {
        .index = r->m.applied_index, .type = (uint8_t)random_below(r, 2), .present = random_below(r, 4) != 0};
    v.version = r->m.version_base + (r->m.applied_index << 16 | ordinal);
    if (v.present) {
        v.len = (uint32_t)random_below(r, VALUE_MAX + 1);
        v.expires_at_ms = random_below(r, 3) == 0 ? random_below(r, 1000) : 0;
        memset(v.data, (int)('a' + random_below(r, 26)), v.len);
    }
    model_write(&r->m, key, v);
    for (int i = 0; i < 2; i++) {
        char room[16];
        uint64_t version = state_apply_write(&r->replicas[i], ordinal, model_key(key, room), v.type,
            v.present ? value_create(bytes_of(v.data, v.len)) : NULL, v.expires_at_ms);
        assert_int_equal(version, v.version);
    }
}

static void write_some(struct run *r, uint32_t ordinal, uint32_t n)
{
    uint32_t key;
    for (uint32_t end = ordinal + n; ordinal < end && choose_key(r, &key); ordinal++) {
        write_key(r, ordinal, key);
    }
}

static void step_writes(struct run *r)
{
    step_entry(r);
    write_some(r, 0, 1 + (uint32_t)random_below(r, 4));
}

/* Choose two to four different keys. */
static uint32_t choose_keys(struct run *r, uint32_t keys[TRANSACTION_KEYS_MAX])
{
    uint32_t want = 2 + (uint32_t)random_below(r, TRANSACTION_KEYS_MAX - 1), n = 0;
    want = want < r->m.keys ? want : r->m.keys;
    while (n < want && choose_key(r, &keys[n])) {
        bool again = false;
        for (uint32_t i = 0; i < n; i++) {
            again = again || keys[i] == keys[n];
        }
        n += !again;
    }
    return n;
}

/* Write one or two transactions and single keys in one log entry. They may use the same keys. */
static void step_transaction(struct run *r)
{
    uint32_t ordinal = 0, keys[TRANSACTION_KEYS_MAX];
    if (!r->ties) {
        return;
    }
    step_entry(r);
    write_some(r, ordinal++, (uint32_t)random_below(r, 2));
    for (uint64_t more = 1 + random_below(r, 2); more > 0; more--) {
        uint32_t n = choose_keys(r, keys);
        for (uint32_t i = 0; i < n; i++) {
            write_key(r, ordinal++, keys[i]);
        }
        if (n < 2) {
            return;
        }
        model_tie(&r->m, keys, n);
        for (uint32_t i = 0; i < 2 * n; i++) {
            char room[16];
            state_apply_tie(&r->replicas[i % 2], model_key(keys[i / 2], room));
        }
    }
    write_some(r, ordinal, (uint32_t)random_below(r, 2));
}

static void step_flush_begin(struct run *r)
{
    if (r->m.n_batches == BATCHES_MAX) {
        return;
    }
    step_entry(r);
    uint32_t rows_max = (uint32_t)random_below(r, 12);
    uint64_t bytes_max = random_below(r, 2) ? random_below(r, 100) : UINT64_MAX;
    bool want = model_flush_begin(&r->m, rows_max, bytes_max);
    for (int i = 0; i < 2; i++) {
        struct state_batch *b = state_apply_flush_begin(&r->replicas[i], rows_max, bytes_max);
        assert_true((b != NULL) == want);
        if (b != NULL) {
            const struct model_batch *last = &r->m.batches[r->m.n_batches - 1];
            uint64_t bytes = 0;
            for (uint32_t k = 0; k < last->n; k++) {
                bytes += model_key_weight(&r->m, last->places[k].key);
            }
            assert_int_equal(b->bytes, bytes);
        }
    }
}

/* Flush the oldest batch; sometimes try another id or predecessor, which must change nothing. */
static void step_flushed(struct run *r)
{
    uint64_t batch = r->m.n_batches > 0 ? r->m.batches[0].id : 1;
    uint64_t predecessor = r->m.last_batch;
    if (random_below(r, 6) == 0) {
        batch =
            r->m.n_batches > 0 ? r->m.batches[random_below(r, r->m.n_batches)].id + random_below(r, 2) : 0;
        predecessor = random_below(r, 2) ? predecessor : random_below(r, r->m.applied_index + 1);
    }
    step_entry(r);
    bool want = model_flushed(&r->m, batch, predecessor);
    for (int i = 0; i < 2; i++) {
        assert_true(state_apply_flushed(&r->replicas[i], batch, predecessor, bytes_of(NULL, 0)) == want);
    }
}

/* Abort batches. The database may have committed some of them without our knowledge. */
static void step_flush_abort(struct run *r)
{
    uint64_t from = random_below(r, r->m.applied_index + 2);
    if (r->m.n_batches > 0 && random_below(r, 4) != 0) {
        from = r->m.batches[random_below(r, r->m.n_batches)].id;
    }
    step_entry(r);
    uint32_t on = r->m.present;
    for (uint32_t n = r->any_version && random_below(r, 2) ? (uint32_t)random_below(r, r->m.n_batches + 1)
                                                           : 0,
                  i = 0;
        i < n; i++) {
        on = model_commit(&r->m, on, &r->m.batches[i]);
        from = r->m.batches[0].id;
    }
    bool want = model_flush_abort(&r->m, from);
    for (int i = 0; i < 2; i++) {
        assert_true(state_apply_flush_abort(&r->replicas[i], from) == want);
    }
}

/* Refuse a row of a batch in flight; sometimes one that is not in a batch. */
static void step_quarantine(struct run *r)
{
    uint64_t batch = random_below(r, r->m.applied_index + 1);
    uint32_t key = (uint32_t)random_below(r, r->m.keys);
    if (r->m.n_batches > 0 && random_below(r, 8) != 0) {
        const struct model_batch *b = &r->m.batches[random_below(r, r->m.n_batches)];
        batch = b->id;
        key = b->n > 0 ? b->places[random_below(r, b->n)].key : key;
    }
    step_entry(r);
    bool want = model_quarantine(&r->m, batch, key);
    r->refused += want;
    for (int i = 0; i < 2; i++) {
        char room[16];
        assert_true(
            state_apply_quarantine(&r->replicas[i], batch, model_key(key, room), "23514", "bad") == want);
    }
}

static void step_retry(struct run *r)
{
    if (r->m.n_batches == BATCHES_MAX) {
        return;
    }
    step_entry(r);
    char rooms[4][16];
    struct bytes names[4];
    uint32_t keys[4], n = 1 + (uint32_t)random_below(r, 4);
    for (uint32_t i = 0; i < n; i++) {
        bool there = r->m.n_marks > 0 && random_below(r, 8) != 0;
        keys[i] =
            there ? r->m.marks[random_below(r, r->m.n_marks)].key : (uint32_t)random_below(r, r->m.keys);
        names[i] = model_key(keys[i], rooms[i]);
    }
    bool want = model_flush_retry(&r->m, keys, n);
    for (int i = 0; i < 2; i++) {
        assert_true((state_apply_flush_retry(&r->replicas[i], names, n) != NULL) == want);
    }
}

static void step_drop(struct run *r)
{
    uint32_t key = r->m.n_marks > 0 && random_below(r, 8) != 0 ? r->m.marks[random_below(r, r->m.n_marks)].key
                                                               : (uint32_t)random_below(r, r->m.keys);
    uint64_t version = r->m.key[key].newest.version + (random_below(r, 8) == 0);
    step_entry(r);
    bool want = model_drop(&r->m, key, version);
    r->dropped += want;
    for (int i = 0; i < 2; i++) {
        char room[16];
        assert_true(state_apply_quarantine_drop(&r->replicas[i], model_key(key, room), version) == want);
    }
}

/* Update the model after a rewind: the queue has the old keys and the undone ones. The state decides on their
 * order and their first_dirty (also in the quarantine); F is checked against its meaning. Keys that were
 * queued and tied stay tied; undone ones may be untied. */
static void adopt_queue_after_rewind(struct run *r, const bool again[KEYS_MAX])
{
    struct model *m = &r->m;
    uint32_t want = m->n_queue, n = 0;
    bool wanted[KEYS_MAX], tied[KEYS_MAX];
    for (uint32_t k = 0; k < m->keys; k++) {
        int queued = model_queue_find(m, k);
        wanted[k] = again[k] || queued >= 0;
        tied[k] = queued >= 0 && m->queue[queued].tied;
        want += again[k] && queued < 0;
    }
    list_for_each (link, tmp, &r->replicas[0].flush.queue) {
        const struct state_entry *e = state_queue_entry(link);
        char text[16] = "";
        memcpy(text, e->key, e->key_len);
        uint32_t key = (uint32_t)strtoul(text + strlen("key-"), NULL, 10);
        assert_true(wanted[key]);
        assert_true(again[key] ? !e->tied || tied[key] : e->tied == tied[key]);
        wanted[key] = false;
        m->queue[n++] = (struct model_place){.key = key,
            .first_dirty = state_entry_pin(e)->queued.first_dirty,
            .stamp_ms = state_entry_pin(e)->queued.dirty_stamp_ms,
            .tied = e->tied};
    }
    assert_int_equal(n, want);
    m->n_queue = n;
    n = 0;
    list_for_each (link, tmp, &r->replicas[0].quarantine.rows) {
        const struct state_quarantine *q = list_entry(link, struct state_quarantine, link);
        struct model_mark *mark = &m->marks[n++];
        assert_true(n <= m->n_marks && q->first_dirty <= mark->first_dirty);
        mark->first_dirty = q->first_dirty;
        mark->stamp_ms = q->dirty_stamp_ms;
    }
}

/* Choose a version of the database: any that ever existed if any_version, else an ancestor of the present
 * one. */
static bool choose_version(struct run *r, uint32_t *to)
{
    const struct model *m = &r->m;
    *to = (uint32_t)random_below(r, m->n_versions);
    if (random_below(r, 2) && m->present > 0) { /* not far back */
        *to = m->present - 1 - (uint32_t)random_below(r, m->present < 8 ? m->present : 8);
    }
    return r->rewinds && *to != m->present &&
           (r->any_version || model_version_comes_from(m, m->present, *to));
}

/* Switch to another version of the database, and evict all clean copies, which may differ from it. Each
 * missing key is counted as lost at least once; exactly once if each key was written once. */
static void step_rewind(struct run *r)
{
    uint32_t to;
    if (!choose_version(r, &to)) {
        return;
    }
    step_entry(r);
    bool again[KEYS_MAX] = {false};
    uint64_t had = model_flushed_index(&r->m);
    r->m.recover_index = had > r->m.recover_index ? had : r->m.recover_index;
    uint64_t lost_before = r->replicas[0].lost.rows;
    uint64_t lost = model_rewind(&r->m, to, again);
    for (int i = 0; i < 2; i++) {
        assert_true(state_apply_rewind(&r->replicas[i], r->m.last_batch));
        state_evict(&r->replicas[i], UINT64_MAX);
    }
    adopt_queue_after_rewind(r, again);
    uint64_t counted = r->replicas[0].lost.rows - lost_before;
    assert_true(r->replicas[0].lost.rows >= model_missing(&r->m) || r->write_once);
    assert_true(r->any_version || !r->write_once || counted == lost);
    r->rewinds_done++;
}

/* Acknowledge all lost rows, or some of them. */
static void step_acknowledge(struct run *r)
{
    if (!r->write_once) {
        return;
    }
    uint64_t rows = random_below(r, 2) ? UINT64_MAX : random_below(r, 30), lost = r->replicas[0].lost.rows;
    step_entry(r);
    for (int i = 0; i < 2; i++) {
        state_apply_loss_acknowledged(&r->replicas[i], rows);
        assert_int_equal(r->replicas[i].lost.rows, rows < lost ? lost - rows : 0);
    }
}

void set_random_retention(struct run *r)
{
    static const uint64_t times_ms[] = {0, 60, 400, UINT64_MAX}, bytes[] = {0, 1200, 6000, UINT64_MAX};
    r->m.retention_ms = times_ms[random_below(r, 4)];
    r->m.retention_bytes = bytes[random_below(r, 4)];
    for (int i = 0; i < 2; i++) {
        state_apply_retention(&r->replicas[i], r->m.retention_ms, r->m.retention_bytes);
    }
}

static void step_retention(struct run *r)
{
    step_entry(r);
    set_random_retention(r);
}

/* Apply a Forget: a retained copy disappears from both replicas, another copy from those that have it. */
static void step_forget_replicated(struct run *r)
{
    uint32_t key = (uint32_t)random_below(r, r->m.keys);
    uint64_t version = r->m.key[key].newest.version + (random_below(r, 8) == 0);
    bool known = !model_dirty(&r->m, key) && r->m.key[key].flushed_in != 0;
    step_entry(r);
    for (int i = 0; i < 2; i++) {
        char room[16];
        struct state_entry *e = state_find(&r->replicas[i], model_key(key, room));
        bool want = e != NULL && !state_entry_dirty(e) && e->version == version;
        assert_true(!known || want == (version == r->m.key[key].newest.version));
        assert_true(state_apply_forget(&r->replicas[i], model_key(key, room), version) == want);
        assert_true(!want || state_find(&r->replicas[i], model_key(key, room)) == NULL);
    }
    if (known && version == r->m.key[key].newest.version) {
        r->m.key[key].flushed_in = 0;
    }
}

/* Mark a retained copy of one replica as stale. */
static void step_invalidate(struct run *r)
{
    char room[16];
    struct state_entry *e =
        state_find(&r->replicas[random_below(r, 2)], model_key((uint32_t)random_below(r, r->m.keys), room));
    if (e != NULL && state_entry_flushed(e) != NULL && !state_entry_dirty(e)) {
        e->maybe_changed = true;
    }
}

/* Load a row into one replica; ignored if it has an entry already. */
static void step_load(struct run *r)
{
    struct state *s = &r->replicas[random_below(r, 2)];
    uint32_t key = (uint32_t)random_below(r, r->m.keys);
    const struct model_value *row = model_row(&r->m, key);
    char room[16];
    struct bytes name = model_key(key, room);
    if (row->present) {
        state_put_clean(s, name, row->type, value_create(bytes_of(row->data, row->len)), row->version,
            row->expires_at_ms);
    } else {
        state_put_absent(s, name);
    }
    assert_non_null(state_find(s, name));
}

static void step_forget(struct run *r)
{
    struct state *s = &r->replicas[random_below(r, 2)];
    char room[16];
    struct state_entry *e = state_find(s, model_key((uint32_t)random_below(r, r->m.keys), room));
    if (e != NULL && state_entry_evictable(e)) {
        state_forget(s, e);
    }
}

static uint64_t clean_entries(const struct state *s, uint32_t keys)
{
    uint64_t n = 0;
    for (uint32_t k = 0; k < keys; k++) {
        char room[16];
        struct state_entry *e = state_find(s, model_key(k, room));
        n += state_entry_present(e) && state_entry_evictable(e);
    }
    return n;
}

/* Evict some bytes, or everything. Dirty entries stay, as model_assert_agrees checks, and absences are
 * evicted last. */
static void step_evict(struct run *r)
{
    struct state *s = &r->replicas[random_below(r, 2)];
    uint64_t clean = clean_entries(s, r->m.keys);
    uint64_t entries = s->keys.entries;
    uint64_t absences = s->keys.absences;
    bool all = random_below(r, 8) == 0;
    uint64_t gone = state_evict(s, all ? UINT64_MAX : random_below(r, 1500));
    r->evicted += gone;
    assert_int_equal(entries - s->keys.entries, gone < clean ? gone : clean);
    assert_int_equal(absences - s->keys.absences, gone < clean ? 0 : gone - clean);
    assert_true(!all || gone == clean + absences);
}

static void step_touch(struct run *r)
{
    struct state *s = &r->replicas[random_below(r, 2)];
    for (uint64_t n = random_below(r, 10); n > 0; n--) {
        char room[16];
        struct state_entry *e = state_find(s, model_key((uint32_t)random_below(r, r->m.keys), room));
        if (e != NULL) {
            state_touch(e);
        }
    }
}

static void scan_visit_key(void *data, const struct state_entry *e)
{
    struct scan *scan = data;
    char text[16] = "";
    assert_true(state_entry_present(e) && e->key_len < sizeof text);
    memcpy(text, e->key, e->key_len);
    scan->seen[strtoul(text + strlen("key-"), NULL, 10)]++;
}

/* Begin a scan of a replica, or continue it. */
static void step_scan(struct run *r)
{
    uint64_t i = random_below(r, 2);
    struct scan *scan = &r->scans[i];
    if (!scan->running) {
        *scan = (struct scan){.running = true};
        for (uint32_t k = 0; k < r->m.keys; k++) {
            char room[16];
            scan->there[k] = state_entry_present(state_find(&r->replicas[i], model_key(k, room)));
            scan->stayed[k] = scan->there[k];
        }
    }
    scan->cursor =
        state_scan(&r->replicas[i], scan->cursor, (uint32_t)random_below(r, 40), scan_visit_key, scan);
    if (scan->cursor != 0) {
        return;
    }
    for (uint32_t k = 0; k < r->m.keys; k++) {
        assert_true(!scan->stayed[k] || scan->seen[k] == 1);
        assert_true(scan->seen[k] <= scan->appeared[k] + 1);
    }
    scan->running = false;
    r->scans_done++;
}

void scan_watch(struct scan *scan, const struct state *s, uint32_t keys)
{
    for (uint32_t k = 0; scan->running && k < keys; k++) {
        char room[16];
        bool there = state_entry_present(state_find(s, model_key(k, room)));
        scan->appeared[k] += there && !scan->there[k];
        scan->stayed[k] = scan->stayed[k] && there;
        scan->there[k] = there;
    }
}

static void step_restore(struct run *r)
{
    uint64_t from = random_below(r, 2);
    struct state *to = &r->replicas[random_below(r, 2)]; /* the other replica, or the same one */
    struct buf raw;
    buf_init(&raw);
    state_snapshot(&r->replicas[from], &raw);
    assert_int_equal(state_restore(to, buf_bytes(&raw)), STATUS_OK);
    assert_int_equal(to->keys.absences, 0);
    struct buf again;
    buf_init(&again);
    state_snapshot(to, &again);
    assert_true(bytes_equal(buf_bytes(&raw), buf_bytes(&again)));
    buf_deinit(&raw);
    buf_deinit(&again);
}

void step_random(struct run *r)
{
    static const struct {
        uint32_t share;
        void (*step_random)(struct run *r);
    } kinds[] = {{20, step_writes}, {10, step_transaction}, {18, step_flush_begin}, {22, step_flushed},
        {4, step_flush_abort}, {18, step_load}, {8, step_forget}, {2, step_restore}, {1, step_entry},
        {4, step_evict}, {6, step_touch}, {16, step_scan}, {4, step_quarantine}, {4, step_retry},
        {1, step_drop}, {2, step_rewind}, {1, step_acknowledge}, {1, step_retention},
        {2, step_forget_replicated}, {2, step_invalidate}};
    enum { SHARES = 146 };
    uint64_t at_share = random_below(r, SHARES);
    size_t i = 0;
    while (at_share >= kinds[i].share) {
        at_share -= kinds[i++].share;
    }
    kinds[i].step_random(r);
}
