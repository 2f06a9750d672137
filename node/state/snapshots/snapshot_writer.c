/* Takes a snapshot in slices: see snapshot_writer.h. */
#include "node/state/snapshots/snapshot_writer.h"

#include <string.h>

#include "proto/base/check.h"

/* A queued key, encoded before its first change. */
struct saved_key {
    struct hash_link link;
    size_t len;
    uint8_t data[];
};

/* A queued key keeps its pin, although its entry may move. The multiplier is odd and the shift loses nothing,
 * so different pins have different hashes. */
static uint64_t pin_hash(const struct state_entry *e)
{
    uint64_t mixed = (uint64_t)(uintptr_t)e->pin * UINT64_C(0x9e3779b97f4a7c15);
    return mixed ^ mixed >> 32;
}

void snapshot_writer_begin(struct snapshot_writer *w, struct state *s, struct buf *out)
{
    CHECK(s->writer == NULL && out->len == 0);
    *w = (struct snapshot_writer){.state = s,
        .out = out,
        .index = s->applied_index,
        .walk.part = PART_QUEUE + 1,
        .rest_draft.out = &w->rest,
        .next = s->flush.queue.next,
        .left = s->flush.queued};
    arena_init(&w->saved_memory);
    snapshot_put_header(s, out);
    snapshot_put_scalars(s, out);
    /* Reserve enough at once: realloc may copy. The counts of the state include more than the framing. */
    size_t rest_bytes = s->retained.bytes + s->sessions.bytes;
    list_for_each (link, tmp, &s->flush.batches) {
        const struct state_batch *b = list_entry(link, struct state_batch, link);
        rest_bytes += b->bytes + (size_t)b->rows * STATE_RETAINED_BYTES;
    }
    buf_reserve(&w->rest, rest_bytes);
    s->writer = w;
}

static void put_queued_whole(const struct state_entry *e, struct buf *out)
{
    snapshot_put_queued(e, &(struct snapshot_draft){.out = out, .has_values = true});
}

void snapshot_writer_save(struct snapshot_writer *w, const struct state_entry *e)
{
    CHECK(!snapshot_writer_holds_all(w));
    if (w->left == 0 || e == NULL || !state_entry_queued(e)) {
        return;
    }
    /* The queue is ordered by first_dirty. A key with the same index as the next one may be encoded already;
     * its copy is then never used. */
    uint64_t first_dirty = e->pin->queued.first_dirty;
    if (first_dirty < state_queue_entry(w->next)->pin->queued.first_dirty || first_dirty > w->index ||
        hash_table_first(&w->saved, pin_hash(e)) != NULL) {
        return;
    }
    size_t end = w->out->len; /* the room behind the output serves as scratch space */
    put_queued_whole(e, w->out);
    struct saved_key *saved = arena_alloc(&w->saved_memory, sizeof *saved + w->out->len - end);
    saved->len = w->out->len - end;
    memcpy(saved->data, w->out->data + end, saved->len);
    w->out->len = end;
    hash_table_insert(&w->saved, &saved->link, pin_hash(e));
}

static void put_next_key(struct snapshot_writer *w)
{
    const struct state_entry *e = state_queue_entry(w->next);
    snapshot_fetch_queued(w->state, w->next);
    struct hash_link *link = hash_table_first(&w->saved, pin_hash(e));
    if (link != NULL) {
        const struct saved_key *saved = list_entry(link, struct saved_key, link);
        buf_append(w->out, saved->data, saved->len);
    } else {
        put_queued_whole(e, w->out);
    }
    w->next = w->next->next;
    w->left--;
}

void snapshot_writer_pass(struct snapshot_writer *w, const struct state_entry *e)
{
    CHECK(!snapshot_writer_holds_all(w) && e == state_queue_entry(w->state->flush.queue.next));
    if (w->left > 0 && e == state_queue_entry(w->next)) {
        put_next_key(w);
    }
}

bool snapshot_writer_step(struct snapshot_writer *w, uint64_t work)
{
    if (snapshot_writer_holds_all(w) && !snapshot_walk_step(&w->walk, w->state, &w->rest_draft, work)) {
        return false;
    }
    for (uint64_t done = 0; w->left > 0 && done < work;) {
        size_t before = w->out->len;
        put_next_key(w);
        done += snapshot_encoding_work(w->out->len - before);
    }
    if (w->left > 0) {
        return false;
    }
    size_t rest_bytes = w->rest.len + w->rest_draft.value_bytes;
    CHECK(buf_reserve(w->out, rest_bytes) != NULL);
    w->rest_at = w->out->len;
    w->out->len += rest_bytes;
    w->state->writer = NULL;
    w->state = NULL;
    return true;
}

static void writer_free_buffers(struct snapshot_writer *w)
{
    buf_deinit(&w->rest);
    hash_table_deinit(&w->saved);
    arena_deinit(&w->saved_memory);
}

void snapshot_writer_fill(struct snapshot_writer *w)
{
    CHECK(w->state == NULL);
    snapshot_draft_copy(&w->rest_draft, w->out->data + w->rest_at);
    snapshot_seal(w->out->data, w->out->len);
    writer_free_buffers(w); /* here, because returning many pages takes time */
}

void snapshot_writer_deinit(struct snapshot_writer *w)
{
    if (w->state != NULL) {
        w->state->writer = NULL;
    }
    snapshot_draft_deinit(&w->rest_draft);
    writer_free_buffers(w);
}
