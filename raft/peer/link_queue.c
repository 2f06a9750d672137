#include "raft/peer/link_queue.h"

#include <stdlib.h>

#include "proto/base/alloc.h"

/* The time that a follower gets to store an entry of several megabytes. */
enum { LARGE_REPEAT_MS = 2000 };

/* An AppendEntries with one entry. */
struct queued_frame {
    struct list link;
    raft_index prev_index;
    raft_term prev_term;
    struct buf bytes;
    size_t offset; /* where the next part begins */
};

void link_queue_init(struct link_queue *q, bool sends_parts)
{
    *q = (struct link_queue){.sends_parts = sends_parts};
    list_init(&q->turns);
    for (uint32_t group = 0; group < LIMIT_GROUPS; group++) {
        list_init(&q->groups[group].turn);
        list_init(&q->groups[group].frames);
    }
}

void link_queue_tick(struct link_queue *q, unsigned tick_ms)
{
    q->now_ms += tick_ms;
}

bool link_queue_is_empty(const struct link_queue *q)
{
    return list_empty(&q->turns);
}

bool link_queue_has_group(const struct link_queue *q, uint32_t group)
{
    return !list_empty(&q->groups[group].frames);
}

static struct queued_frame *first_queued_frame(const struct link_group_queue *g)
{
    return list_entry(g->frames.next, struct queued_frame, link);
}

static void free_queued_frame(struct link_queue *q, struct queued_frame *frame)
{
    q->bytes -= frame->bytes.len;
    list_remove(&frame->link);
    buf_deinit(&frame->bytes);
    free(frame);
}

static void clear_group_queue(struct link_queue *q, struct link_group_queue *g)
{
    list_for_each (node, tmp, &g->frames) {
        free_queued_frame(q, list_entry(node, struct queued_frame, link));
    }
    list_remove(&g->turn);
    g->prev_index = g->last_index = g->write_number = g->repeat_ms = 0;
}

void link_queue_deinit(struct link_queue *q)
{
    for (uint32_t group = 0; group < LIMIT_GROUPS; group++) {
        clear_group_queue(q, &q->groups[group]);
    }
}

void link_queue_set_term(struct link_queue *q, uint32_t group, raft_term term)
{
    struct link_group_queue *g = &q->groups[group];
    if (g->term != term) {
        clear_group_queue(q, g);
        g->term = term;
    }
}

/* ---- Adding ---- */

static void skip_first_entry(struct raft_append_entries *a)
{
    a->prev_log_index++;
    a->prev_log_term = a->entries->term;
    a->entries++;
    a->n_entries--;
}

/* While libraft probes a follower, it repeats its last batch of entries with each proposal and each tick.
 * Leave the repeated entries out of @a as long as their first copy has not been written to the socket, and
 * behind a large entry for longer. A batch that begins before the accepted range replaces the queue. */
static void skip_repeated_entries(
    struct link_queue *q, struct link_group_queue *g, struct raft_append_entries *a)
{
    if (a->n_entries > 0 && a->prev_log_index < g->prev_index) {
        clear_group_queue(q, g);
    }
    bool unwritten = !list_empty(&g->frames) || g->write_number > q->writes_done || q->now_ms < g->repeat_ms;
    while (unwritten && a->n_entries > 0 && a->prev_log_index < g->last_index) {
        skip_first_entry(a);
    }
}

static bool entries_fit_output(const struct raft_append_entries *a, const struct buf *output)
{
    size_t bytes = output->len;
    for (unsigned i = 0; i < a->n_entries; i++) {
        bytes += a->entries[i].buf.len;
    }
    return a->n_entries == 0 || bytes <= LINK_PIECE_BYTES;
}

static void note_accepted_entries(struct link_group_queue *g, const struct raft_append_entries *a)
{
    if (a->prev_log_index != g->last_index) {
        g->prev_index = a->prev_log_index;
    }
    g->last_index = a->prev_log_index + a->n_entries;
}

static void queue_first_entry(struct link_queue *q, uint32_t group, struct raft_message message)
{
    struct link_group_queue *g = &q->groups[group];
    struct raft_append_entries *a = &message.append_entries;
    struct queued_frame *frame = xmalloc(sizeof *frame);
    *frame = (struct queued_frame){.prev_index = a->prev_log_index, .prev_term = a->prev_log_term};
    a->n_entries = 1;
    link_encode_message(group, &message, &frame->bytes);
    note_accepted_entries(g, a);
    if (list_empty(&g->frames)) {
        list_push_back(&q->turns, &g->turn);
    }
    list_push_back(&g->frames, &frame->link);
    q->bytes += frame->bytes.len;
}

static bool queue_takes_first_entry(
    const struct link_queue *q, const struct link_group_queue *g, const struct raft_append_entries *a)
{
    return a->n_entries > 0 &&
           (list_empty(&g->frames) || (q->bytes < LINK_QUEUE_BYTES && a->prev_log_index == g->last_index));
}

/* Send @message without its entries, ahead of the queue whose first frame is @first. */
static void encode_overtaking_heartbeat(
    const struct queued_frame *first, uint32_t group, struct raft_message message, struct buf *output)
{
    struct raft_append_entries *a = &message.append_entries;
    a->n_entries = 0;
    if (a->prev_log_index > first->prev_index) {
        a->prev_log_index = first->prev_index;
        a->prev_log_term = first->prev_term;
    }
    link_encode_message(group, &message, output);
}

bool link_queue_add(struct link_queue *q, uint32_t group, struct raft_message message, struct buf *output)
{
    struct link_group_queue *g = &q->groups[group];
    struct raft_append_entries *a = &message.append_entries;
    link_queue_set_term(q, group, a->term);
    skip_repeated_entries(q, g, a);
    if (list_empty(&g->frames) && entries_fit_output(a, output)) {
        link_encode_message(group, &message, output);
        if (a->n_entries > 0) {
            note_accepted_entries(g, a);
            g->write_number = q->writes_begun + 1;
        }
        return true;
    }
    if (!queue_takes_first_entry(q, g, a)) {
        encode_overtaking_heartbeat(first_queued_frame(g), group, message, output);
    }
    for (; queue_takes_first_entry(q, g, a); skip_first_entry(a)) {
        queue_first_entry(q, group, message);
    }
    return a->n_entries == 0;
}

/* ---- Taking ---- */

static void take_group_turn(struct link_queue *q, struct link_group_queue *g, struct buf *output)
{
    struct queued_frame *frame = first_queued_frame(g);
    if (frame->bytes.len > 2 * LIMIT_SMALL_TRANSACTION_BYTES) {
        g->repeat_ms = q->now_ms + LARGE_REPEAT_MS;
    }
    if (!q->sends_parts || frame->bytes.len <= LINK_PIECE_BYTES) {
        buf_append(output, frame->bytes.data, frame->bytes.len);
        free_queued_frame(q, frame);
    } else if (link_encode_part(buf_bytes(&frame->bytes), &frame->offset, output)) {
        free_queued_frame(q, frame);
    }
    g->write_number = q->writes_begun + 1;
}

void link_queue_take(struct link_queue *q, struct buf *output)
{
    size_t end = output->len + LINK_PIECE_BYTES;
    while (!list_empty(&q->turns) && output->len < end) {
        struct link_group_queue *g = list_entry(list_pop_front(&q->turns), struct link_group_queue, turn);
        take_group_turn(q, g, output);
        if (!list_empty(&g->frames)) {
            list_push_back(&q->turns, &g->turn);
        }
    }
}
