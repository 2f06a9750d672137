#include "node/state/test/state_test_model.h"

void model_init(struct model *m, uint32_t keys, uint64_t version_base)
{
    *m = (struct model){.keys = keys, .version_base = version_base, .n_versions = 1, .versions_cap = 16};
    m->versions = calloc(m->versions_cap, sizeof *m->versions);
    assert_non_null(m->versions);
}

void model_deinit(struct model *m)
{
    for (uint32_t k = 0; k < m->keys; k++) {
        free(m->key[k].writes);
    }
    free(m->versions);
    free(m->transactions);
}

static uint32_t key_len(uint32_t key)
{
    return (uint32_t)snprintf(NULL, 0, "key-%u", key);
}

struct bytes model_key(uint32_t key, char room[16])
{
    return bytes_of(room, (size_t)snprintf(room, 16, "key-%u", key));
}

const struct model_value *model_row(const struct model *m, uint32_t key)
{
    return &m->versions[m->present].rows[key];
}

int model_queue_find(const struct model *m, uint32_t key)
{
    for (uint32_t i = 0; i < m->n_queue; i++) {
        if (m->queue[i].key == key) {
            return (int)i;
        }
    }
    return -1;
}

static int mark_find(const struct model *m, uint32_t key)
{
    for (uint32_t i = 0; i < m->n_marks; i++) {
        if (m->marks[i].key == key) {
            return (int)i;
        }
    }
    return -1;
}

static bool key_is_in_batch(const struct model *m, uint32_t key)
{
    for (uint32_t b = 0; b < m->n_batches; b++) {
        for (uint32_t i = 0; i < m->batches[b].n; i++) {
            if (m->batches[b].places[i].key == key) {
                return true;
            }
        }
    }
    return false;
}

bool model_dirty(const struct model *m, uint32_t key)
{
    return model_queue_find(m, key) >= 0 || key_is_in_batch(m, key) || mark_find(m, key) >= 0;
}

void model_apply_begin(struct model *m, uint64_t index, uint64_t stamp_ms)
{
    m->applied_index = index;
    m->stamp_ms = stamp_ms > m->stamp_ms ? stamp_ms : m->stamp_ms;
}

static void queue_insert(struct model *m, uint32_t at_place, struct model_place place)
{
    memmove(&m->queue[at_place + 1], &m->queue[at_place], (m->n_queue - at_place) * sizeof place);
    m->queue[at_place] = place;
    m->n_queue++;
}

static void queue_erase(struct model *m, uint32_t at_place)
{
    m->n_queue--;
    memmove(&m->queue[at_place], &m->queue[at_place + 1], (m->n_queue - at_place) * sizeof m->queue[0]);
}

static void mark_erase(struct model *m, uint32_t at_place)
{
    m->n_marks--;
    memmove(&m->marks[at_place], &m->marks[at_place + 1], (m->n_marks - at_place) * sizeof m->marks[0]);
}

void model_write(struct model *m, uint32_t key, struct model_value value)
{
    struct model_key *k = &m->key[key];
    k->newest = value;
    if (k->n_writes == 0 || k->writes[k->n_writes - 1] != m->applied_index) {
        if (k->n_writes == k->writes_cap) {
            k->writes_cap = 2 * k->writes_cap + 8;
            k->writes = realloc(k->writes, k->writes_cap * sizeof k->writes[0]);
            assert_non_null(k->writes);
        }
        k->writes[k->n_writes++] = m->applied_index;
    }
    if (model_queue_find(m, key) < 0 && (mark_find(m, key) < 0 || key_is_in_batch(m, key))) {
        queue_insert(m, m->n_queue,
            (struct model_place){.key = key, .first_dirty = m->applied_index, .stamp_ms = m->stamp_ms});
    }
}

void model_tie(struct model *m, const uint32_t *keys, uint32_t n)
{
    if (m->n_transactions == m->transactions_cap) {
        m->transactions_cap = 2 * m->transactions_cap + 64;
        m->transactions = realloc(m->transactions, m->transactions_cap * sizeof m->transactions[0]);
        assert_non_null(m->transactions);
    }
    struct model_transaction *t = &m->transactions[m->n_transactions++];
    *t = (struct model_transaction){.index = m->applied_index, .n = n};
    memcpy(t->keys, keys, n * sizeof keys[0]);
    for (uint32_t i = 0; i < n; i++) {
        int queued = model_queue_find(m, keys[i]);
        if (queued >= 0) {
            m->queue[queued].tied = true;
        }
    }
}

uint64_t model_tied(const struct model *m)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < m->n_queue; i++) {
        n += m->queue[i].tied;
    }
    return n;
}

uint64_t model_key_weight(const struct model *m, uint32_t key)
{
    return key_len(key) + m->key[key].newest.len;
}

static void batch_push(struct model *m, struct model_batch *b, struct model_place place)
{
    place.taken = m->key[place.key].newest;
    if (b->n == 0 || place.first_dirty < b->first_dirty) {
        b->first_dirty = place.first_dirty;
        b->stamp_ms = place.stamp_ms;
    }
    b->places[b->n++] = place;
}

static struct model_batch *batch_add(struct model *m, bool retry)
{
    struct model_batch *b = &m->batches[m->n_batches++];
    b->id = m->newest_batch = m->applied_index;
    b->retry = retry;
    b->n = 0;
    return b;
}

/* Are the first @n rows of the queue within the limits? */
static bool rows_are_within(const struct model *m, uint32_t n, uint32_t rows_max, uint64_t bytes_max)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < n; i++) {
        bytes += model_key_weight(m, m->queue[i].key);
    }
    return n <= rows_max && (n <= 1 || bytes <= bytes_max);
}

/* May a transaction have written both one of the first @n keys of the queue and one of the others? It is at
 * most as late as the last write of the former, and at least as late as the first write of the latter. */
static bool rows_cut_transaction(const struct model *m, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = n; k < m->n_queue; k++) {
            if (m->queue[i].tied && m->queue[k].first_dirty <= m->key[m->queue[i].key].newest.index) {
                return true;
            }
        }
    }
    return false;
}

/* The number of rows that the limits allow, without regard to transactions. */
static uint32_t plain_rows(const struct model *m, uint32_t rows_max, uint64_t bytes_max)
{
    uint32_t n = 0;
    while (n < m->n_queue && !key_is_in_batch(m, m->queue[n].key) &&
           rows_are_within(m, n + 1, rows_max, bytes_max)) {
        n++;
    }
    return n;
}

/* The largest number of rows within the limits that cuts no transaction; if there is none, the smallest above
 * the limits. */
static uint32_t whole_rows(struct model *m, uint32_t rows_max, uint64_t bytes_max)
{
    uint32_t plain = plain_rows(m, rows_max, bytes_max), n = plain;
    if (plain == 0 || model_tied(m) == 0) {
        return plain;
    }
    if (m->n_batches > 0) {
        m->waited++;
        return 0;
    }
    while (n > 0 && rows_cut_transaction(m, n)) {
        n--;
    }
    m->ended_early += n > 0 && n < plain;
    if (n == 0) {
        for (n = plain; rows_cut_transaction(m, n); n++) {
        }
        m->ended_late++;
    }
    return n;
}

bool model_flush_begin(struct model *m, uint32_t rows_max, uint64_t bytes_max)
{
    uint32_t n = whole_rows(m, rows_max, bytes_max);
    if (n == 0) {
        return false;
    }
    struct model_batch *b = batch_add(m, false);
    for (uint32_t i = 0; i < n; i++) {
        batch_push(m, b, m->queue[i]);
    }
    m->n_queue -= n;
    memmove(&m->queue[0], &m->queue[n], m->n_queue * sizeof m->queue[0]);
    return true;
}

bool model_flush_retry(struct model *m, const uint32_t *keys, uint32_t n)
{
    struct model_batch *b = NULL;
    for (uint32_t i = 0; i < n; i++) {
        int mark = mark_find(m, keys[i]);
        if (mark < 0 || key_is_in_batch(m, keys[i])) {
            continue;
        }
        b = b == NULL ? batch_add(m, true) : b;
        batch_push(m, b,
            (struct model_place){.key = keys[i],
                .first_dirty = m->marks[mark].first_dirty,
                .stamp_ms = m->marks[mark].stamp_ms});
    }
    return b != NULL;
}

uint32_t model_commit(struct model *m, uint32_t on, const struct model_batch *b)
{
    if (m->n_versions == m->versions_cap) {
        m->versions_cap *= 2;
        m->versions = realloc(m->versions, m->versions_cap * sizeof m->versions[0]);
        assert_non_null(m->versions);
    }
    struct model_version *v = &m->versions[m->n_versions];
    *v = m->versions[on];
    v->id = b->id;
    v->before = on;
    for (uint32_t i = 0; i < b->n; i++) {
        v->rows[b->places[i].key] = b->places[i].taken;
    }
    return m->n_versions++;
}

bool model_version_comes_from(const struct model *m, uint32_t of, uint32_t v)
{
    while (of > v) {
        of = m->versions[of].before;
    }
    return of == v;
}

/* The retained key that was flushed first; KEYS_MAX: none. */
static uint32_t oldest_retained(const struct model *m)
{
    uint32_t oldest = KEYS_MAX;
    for (uint32_t k = 0; k < m->keys; k++) {
        if (m->key[k].flushed_in != 0 &&
            (oldest == KEYS_MAX || m->key[k].flushed_place < m->key[oldest].flushed_place)) {
            oldest = k;
        }
    }
    return oldest;
}

uint64_t model_retained_bytes(const struct model *m)
{
    uint64_t bytes = 0;
    for (uint32_t k = 0; k < m->keys; k++) {
        bytes += m->key[k].flushed_in != 0 ? model_key_weight(m, k) + STATE_RETAINED_BYTES : 0;
    }
    return bytes;
}

bool model_flushed(struct model *m, uint64_t batch, uint64_t predecessor)
{
    if (m->n_batches == 0 || m->batches[0].id != batch || m->last_batch != predecessor) {
        return false;
    }
    m->present = model_commit(m, m->present, &m->batches[0]);
    for (uint32_t i = 0; i < m->batches[0].n; i++) {
        uint32_t key = m->batches[0].places[i].key;
        int mark = mark_find(m, key);
        if (mark >= 0) {
            mark_erase(m, (uint32_t)mark);
            m->key[key].refused = m->applied_index;
        }
        m->key[key].flushed_in = batch;
        m->key[key].flushed_place = m->flushed_places++;
        m->key[key].flushed_stamp_ms = m->stamp_ms;
    }
    m->last_batch = batch;
    m->n_batches--;
    memmove(&m->batches[0], &m->batches[1], m->n_batches * sizeof m->batches[0]);
    for (uint32_t k = oldest_retained(m);
        k < KEYS_MAX && (m->stamp_ms - m->key[k].flushed_stamp_ms > m->retention_ms ||
                            model_retained_bytes(m) > m->retention_bytes);
        k = oldest_retained(m)) {
        m->key[k].flushed_in = 0;
    }
    return true;
}

bool model_flush_abort(struct model *m, uint64_t from_batch)
{
    bool any = false;
    while (m->n_batches > 0 && m->batches[m->n_batches - 1].id >= from_batch) {
        struct model_batch *b = &m->batches[--m->n_batches];
        for (uint32_t i = b->n; i > 0; i--) {
            struct model_place place = b->places[i - 1];
            int queued = model_queue_find(m, place.key);
            if (queued >= 0) {
                place.tied = place.tied || m->queue[queued].tied;
                queue_erase(m, (uint32_t)queued);
            }
            if (mark_find(m, place.key) < 0) {
                queue_insert(m, 0, place);
            }
        }
        any = true;
    }
    return any;
}

bool model_quarantine(struct model *m, uint64_t batch, uint32_t key)
{
    for (uint32_t b = 0; b < m->n_batches; b++) {
        struct model_batch *at = &m->batches[b];
        for (uint32_t i = 0; at->id == batch && i < at->n; i++) {
            if (at->places[i].key != key) {
                continue;
            }
            struct model_mark mark = {.key = key,
                .first_dirty = at->places[i].first_dirty,
                .stamp_ms = at->places[i].stamp_ms,
                .refused_stamp_ms = m->stamp_ms,
                .refused_version = at->places[i].taken.version,
                .attempts = 1};
            int before = mark_find(m, key), queued = model_queue_find(m, key);
            if (before >= 0) {
                mark.attempts = m->marks[before].attempts + 1;
                mark_erase(m, (uint32_t)before);
            }
            if (queued >= 0) {
                mark.refused_version = 0;
                queue_erase(m, (uint32_t)queued);
            }
            m->marks[m->n_marks++] = mark;
            at->n--;
            memmove(&at->places[i], &at->places[i + 1], (at->n - i) * sizeof at->places[0]);
            return true;
        }
    }
    return false;
}

bool model_drop(struct model *m, uint32_t key, uint64_t version)
{
    int mark = mark_find(m, key);
    if (mark < 0 || key_is_in_batch(m, key) || m->key[key].newest.version != version) {
        return false;
    }
    mark_erase(m, (uint32_t)mark);
    m->key[key].flushed_in = 0;
    m->key[key].excused = m->applied_index;
    m->key[key].lost = false;
    m->key[key].newest = *model_row(m, key);
    return true;
}

uint64_t model_missing(const struct model *m)
{
    uint64_t n = 0;
    for (uint32_t k = 0; k < m->keys; k++) {
        n += m->key[k].lost && model_row(m, k)->index < m->key[k].excused && !model_dirty(m, k);
    }
    return n;
}

uint64_t model_rewind(struct model *m, uint32_t to, bool again[KEYS_MAX])
{
    model_flush_abort(m, 0);
    uint64_t lost = 0;
    uint32_t from = m->present;
    m->present = to;
    for (uint32_t k = 0; k < m->keys; k++) {
        struct model_key *key = &m->key[k];
        bool undone = key->flushed_in > m->versions[to].id;
        again[k] = undone && mark_find(m, k) < 0;
        key->flushed_in = undone ? 0 : key->flushed_in;
        const struct model_value *was = &m->versions[from].rows[k], *is = &m->versions[to].rows[k];
        if (!again[k] && !model_dirty(m, k) && is->index != was->index) {
            assert_int_equal(key->flushed_in, 0); /* a copy that is remembered must be the database's */
            key->newest = *is;
            if (is->index < was->index) {
                key->excused = was->index > key->excused ? was->index : key->excused;
                key->lost = true;
                lost++;
            }
        }
    }
    m->excused_until = m->applied_index;
    m->rewinds += m->versions[to].id < m->last_batch;
    m->last_batch = m->versions[to].id;
    m->lost += lost;
    return lost;
}

uint64_t model_flushed_index(const struct model *m)
{
    for (uint32_t b = 0; b < m->n_batches; b++) {
        if (!m->batches[b].retry && m->batches[b].n > 0) {
            return m->batches[b].places[0].first_dirty - 1;
        }
    }
    return m->n_queue > 0 ? m->queue[0].first_dirty - 1 : m->applied_index;
}

uint64_t model_flushed_index_by_meaning(const struct model *m)
{
    uint64_t f = m->applied_index;
    for (uint32_t k = 0; k < m->keys; k++) {
        const struct model_key *key = &m->key[k];
        int queued = model_queue_find(m, k);
        if (mark_find(m, k) >= 0) {
            f = queued >= 0 && m->queue[queued].first_dirty <= f ? m->queue[queued].first_dirty - 1 : f;
            continue;
        }
        uint64_t has = model_row(m, k)->index > key->excused ? model_row(m, k)->index : key->excused;
        for (uint32_t i = key->n_writes; i > 0 && key->writes[i - 1] > has; i--) {
            f = key->writes[i - 1] <= f ? key->writes[i - 1] - 1 : f;
        }
    }
    return f;
}

/* May the write of @key by @t be missing? The key is in quarantine, or left it since, or the write was
 * dropped or lost. */
static bool model_excused(const struct model *m, const struct model_transaction *t, uint32_t key)
{
    const struct model_key *k = &m->key[key];
    return mark_find(m, key) >= 0 || k->refused >= t->index || k->excused >= t->index;
}

/* Does the present database have one row of @t, and lack another? */
static bool model_shows_part(const struct model *m, const struct model_transaction *t)
{
    uint32_t has = 0, lacks = 0;
    for (uint32_t i = 0; i < t->n; i++) {
        bool written = model_row(m, t->keys[i])->index >= t->index;
        bool excused = model_excused(m, t, t->keys[i]);
        has += written && !excused;
        lacks += !written && !excused;
    }
    return has > 0 && lacks > 0;
}

void model_check_transactions(struct model *m)
{
    if (model_flushed_index(m) >= m->recover_index) {
        m->excused_until = 0;
    }
    for (uint32_t i = 0; i < m->n_transactions; i++) {
        const struct model_transaction *t = &m->transactions[i];
        if (t->index > m->excused_until && model_shows_part(m, t)) {
            fail_msg("the database has a part of the transaction of %" PRIu64 " only", t->index);
        }
    }
}
