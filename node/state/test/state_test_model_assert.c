/* Compares a replica with the model. */
#include "node/state/test/state_test_model.h"

static void assert_value(const struct state_entry *e, const struct model_value *want)
{
    assert_true((e->has_value) == want->present);
    assert_int_equal(e->version, want->version);
    assert_int_equal(state_entry_expires_at_ms(e), want->expires_at_ms);
    assert_int_equal(e->type, want->type);
    assert_true(
        !want->present || bytes_equal(value_bytes(state_entry_value(e)), bytes_of(want->data, want->len)));
}

static void assert_place(
    const struct dirty_place *place, const struct state_entry *e, const struct model_place *want)
{
    char room[16];
    assert_true(bytes_equal(state_entry_key(e), model_key(want->key, room)));
    assert_int_equal(place->first_dirty, want->first_dirty);
    assert_int_equal(place->dirty_stamp_ms, want->stamp_ms);
}

static void assert_batches(const struct state *s, const struct model *m)
{
    uint32_t n = 0;
    uint64_t rows = 0;
    list_for_each (link, tmp, &s->flush.batches) {
        struct state_batch *b = list_entry(link, struct state_batch, link);
        assert_true(n < m->n_batches);
        const struct model_batch *want = &m->batches[n++];
        assert_int_equal(b->id, want->id);
        assert_int_equal(b->rows, want->n);
        assert_int_equal(b->retry, want->retry);
        assert_int_equal(b->first_dirty, want->first_dirty);
        assert_int_equal(b->dirty_stamp_ms, want->stamp_ms);
        assert_ptr_equal(state_batch_find(s, b->id), b);
        uint32_t i = 0;
        list_for_each (place, place_tmp, &b->places) {
            struct state_entry *e = state_batch_entry(place);
            assert_true(i < want->n);
            assert_true(e->tied_batched == want->places[i].tied);
            assert_place(&state_entry_pin(e)->batched, e, &want->places[i++]);
        }
        rows += want->n;
    }
    assert_int_equal(n, m->n_batches);
    assert_int_equal(s->flush.batch_count, n);
    assert_int_equal(s->flush.batched, rows);
}

static void assert_queue(const struct state *s, const struct model *m)
{
    uint32_t n = 0;
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        assert_true(n < m->n_queue);
        assert_true(e->tied == m->queue[n].tied);
        assert_place(&state_entry_pin(e)->queued, e, &m->queue[n++]);
    }
    assert_int_equal(n, m->n_queue);
    assert_int_equal(s->flush.queued, n);
    assert_int_equal(s->flush.tied, model_tied(m));
}

static void assert_quarantine(const struct state *s, const struct model *m)
{
    uint32_t n = 0;
    list_for_each (link, tmp, &s->quarantine.rows) {
        const struct state_quarantine *q = list_entry(link, struct state_quarantine, link);
        char room[16];
        assert_true(n < m->n_marks);
        const struct model_mark *want = &m->marks[n++];
        assert_true(bytes_equal(state_entry_key(q->entry), model_key(want->key, room)));
        assert_int_equal(q->first_dirty, want->first_dirty);
        assert_int_equal(q->dirty_stamp_ms, want->stamp_ms);
        assert_int_equal(q->refused_stamp_ms, want->refused_stamp_ms);
        assert_int_equal(q->refused_version, want->refused_version);
        assert_int_equal(q->attempts, want->attempts);
    }
    assert_int_equal(n, m->n_marks);
    assert_int_equal(s->quarantine.n, n);
}

static void assert_keys(const struct state *s, const struct model *m)
{
    uint64_t dirty_bytes = 0, retained = 0;
    for (uint32_t k = 0; k < m->keys; k++) {
        char room[16];
        struct state_entry *e = state_find(s, model_key(k, room));
        const struct model_key *key = &m->key[k];
        const struct model_value *row = model_row(m, k);
        bool dirty = model_dirty(m, k);
        assert_int_equal(
            e == NULL || state_entry_flushed(e) == NULL ? 0 : state_entry_flushed(e)->id, key->flushed_in);
        assert_true(e != NULL ? state_entry_dirty(e) == dirty : !dirty);
        retained += key->flushed_in != 0;
        dirty_bytes += dirty ? model_key_weight(m, k) : 0;
        if (dirty || key->flushed_in != 0) {
            assert_value(e, &key->newest);
        }
        if (e != NULL && !dirty) { /* a copy: it must be what the database has */
            assert_true(key->newest.index == row->index);
            assert_true(e->absent || state_entry_flushed(e) != NULL || row->present);
            assert_true(!e->absent || !row->present);
            if (!e->absent) {
                assert_value(e, row);
            }
        }
    }
    assert_int_equal(s->flush.dirty_bytes, dirty_bytes);
    assert_int_equal(s->retained.n, retained);
    assert_int_equal(s->retained.bytes, model_retained_bytes(m));
}

static void assert_next_expiring(const struct state *s, const struct model *m)
{
    uint64_t want = UINT64_MAX;
    uint32_t n = 0;
    for (uint32_t k = 0; k < m->keys; k++) {
        char room[16];
        struct state_entry *e = state_find(s, model_key(k, room));
        if (e != NULL && state_entry_expires_at_ms(e) != 0) {
            want = state_entry_expires_at_ms(e) < want ? state_entry_expires_at_ms(e) : want;
            n++;
        }
    }
    const struct state_entry *next = state_next_expiring(s);
    assert_true((next != NULL) == (n > 0));
    assert_true(next == NULL || state_entry_expires_at_ms(next) == want);
    assert_int_equal(s->keys.expiring_n, n);
}

void model_assert_agrees(const struct state *s, const struct model *m)
{
    state_check_invariants(s);
    assert_int_equal(s->applied_index, m->applied_index);
    assert_int_equal(s->stamp_ms, m->stamp_ms);
    assert_int_equal(s->flush.last_batch, m->last_batch);
    assert_int_equal(s->flush.newest_batch, m->newest_batch);
    assert_int_equal(s->rewinds.n, m->rewinds);
    assert_batches(s, m);
    assert_queue(s, m);
    assert_quarantine(s, m);
    assert_keys(s, m);
    assert_next_expiring(s, m);
    assert_int_equal(state_flushed_index(s), model_flushed_index(m));
    assert_int_equal(state_flushed_index_after_batches(s),
        m->n_queue > 0 ? m->queue[0].first_dirty - 1 : m->applied_index);
}
