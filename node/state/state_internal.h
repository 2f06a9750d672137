/* Shared by state*.c only: changes of single entries that keep the state's counts and sums right. */
#ifndef WB_NODE_STATE_INTERNAL_H
#define WB_NODE_STATE_INTERNAL_H

#include "node/state/evict.h"
#include "node/state/pool.h"
#include "node/state/snapshots/snapshot_writer.h"
#include "node/state/rows/state_additions.h"
#include "node/state/state_aside.h"
#include "node/state/rows/state_order.h"
#include "node/state/rows/state_remake.h"
#include "node/state/rows/state_rows.h"
#include "node/state/state_dropped.h"

/* The allocator's overhead for one allocation, roughly. */
enum { STATE_ALLOC_BYTES = 16 };
/* Memory that an allocation of @size bytes takes. */
static inline uint64_t state_alloc_bytes(uint64_t size)
{
    return size + STATE_ALLOC_BYTES;
}

/* Memory of @e and its value, as state.memory.bytes counts it. A value with other references is counted in
 * full. */
uint64_t state_entry_bytes(const struct state_entry *e);
/* Key, value and last copy of @e, as dirty_bytes and a batch's bytes count it. */
static inline uint64_t state_entry_weight(const struct state_entry *e)
{
    const struct state_row *row = e->pinned ? e->pin->row : NULL; /* also if it has just lost its mapping */
    const uint64_t last_copy = row != NULL && row->last_copy != NULL ? row->last_copy->value->len : 0;
    return (uint64_t)e->key_len + state_entry_value_len(e) + last_copy;
}
/* Count @bytes of @e in dirty_bytes, or count them no longer. */
static inline void state_add_dirty_bytes(struct state *s, const struct state_entry *e, uint64_t bytes)
{
    s->flush.dirty_bytes += bytes;
    s->flush.table_bytes[state_entry_table(e)] += bytes;
}
static inline void state_remove_dirty_bytes(struct state *s, const struct state_entry *e, uint64_t bytes)
{
    s->flush.dirty_bytes -= bytes;
    s->flush.table_bytes[state_entry_table(e)] -= bytes;
}
/* Memory of a batch in flight, as state.memory.bytes counts it. */
enum { STATE_BATCH_BYTES = sizeof(struct state_batch) + STATE_ALLOC_BYTES };

/* Move all of @from to the uninitialised @to. */
void state_move(struct state *to, struct state *from);
/* Add an entry for @key, which must not be in the table: no value, version 0. It has room for @value and
 * @expires_at_ms, which the caller passes to state_assign next. */
struct state_entry *state_add(
    struct state *s, struct bytes key, const struct value *value, uint64_t expires_at_ms);
struct state_entry *state_add_absence(struct state *s, struct bytes key, bool null_row);
void state_entries_free_all(struct state *s);
/* Move a few thousand entries at most, to free blocks of sparse pools. Entries of other sizes can then use
 * that memory. */
void state_entries_compact(struct state *s);
/* The size of the record of @e in its pool. */
size_t state_entry_size(const struct state_entry *e);
/* Free about @n entries of @s, which is then only good for more such calls and for state_deinit. True: none
 * is left. */
bool state_entries_free_some(struct state *s, uint32_t n);
/* Give a pin to @e, which is in no list. Call this before @e becomes dirty or retained. */
void state_pin(struct state *s, struct state_entry *e);
/* Free the pin of @e, if it has one. */
void state_unpin(struct state *s, struct state_entry *e);
/* Unlink and free @e, which must be evictable. */
void state_drop(struct state *s, struct state_entry *e);
/* Set the newest content of @e; the reference to @value (NULL: a tombstone) passes to it. An absence becomes
 * an entry. Call state_clean_leave first if @e is clean. Returns the entry, which may have moved. */
__attribute__((warn_unused_result)) struct state_entry *state_assign(struct state *s, struct state_entry *e,
    uint8_t type, struct value *value, uint64_t version, uint64_t expires_at_ms);
/* Append @e, which is not queued, to the queue. */
void state_enqueue(struct state *s, struct state_entry *e, uint64_t first_dirty, uint64_t dirty_stamp_ms);
/* Mark @e, which is queued, as part of a transaction with several keys. */
void state_tie(struct state *s, struct state_entry *e);
/* Remove @e from the queue. If @e is then no longer dirty, the caller must put it into another list, or call
 * state_release_if_clean. */
void state_unqueue(struct state *s, struct state_entry *e);
/* Let the queued events swap places until their versions rise. All keys must have one first_dirty. */
void state_sort_queued_events(struct state *s);
/* Count state.flush.tables and table_bytes anew. No batch may be in flight, and no key wait aside. */
void state_recount_tables(struct state *s);
/* Like state_oldest_dirty_stamp_ms, without the keys that are set aside; state.stamp_ms if there is none. */
uint64_t state_oldest_place_stamp_ms(const struct state *s);
/* Insert @e, which is not queued, before @position in the queue. */
void state_enqueue_before(struct state *s, struct state_entry *e, struct list *position, uint64_t first_dirty,
    uint64_t dirty_stamp_ms);
/* Remove @e from its batch. If @e is then no longer dirty, the caller must put it into another list, or call
 * state_release_if_clean. */
void state_batch_leave(struct state *s, struct state_entry *e);
/* The database has the row of @e in its batch, whose record is @f. @exact: as it was sent. */
void state_batch_store(struct state *s, struct retained_batch *f, struct state_entry *e, bool exact);
/* The reach of the tied entry @e: the highest log index at which @e may have been tied to other keys. That is
 * the index of its last write, or of the log entry that last set it aside or resumed it, if that is later. */
uint64_t state_entry_reach(const struct state *s, const struct state_entry *e);
/* Append an empty batch to those in flight. */
struct state_batch *state_batch_add(struct state *s, uint64_t id);
/* Append @e, which is in no batch, to @b. The batch counts the bytes of its current value. */
void state_batch_push(struct state *s, struct state_batch *b, struct state_entry *e, uint64_t first_dirty,
    uint64_t dirty_stamp_ms);

/* Does @e have a value, and may it be evicted? The eviction policy holds all such entries, except while a
 * function of state*.c is moving one between lists. */
static inline bool state_entry_clean(const struct state_entry *e)
{
    return e->has_value && state_entry_evictable(e);
}
/* Call this when @e has left the queue, a batch or retention. If @e is now clean, it goes to the eviction
 * policy. If it is now a tombstone that nothing needs, it is freed. */
void state_release_if_clean(struct state *s, struct state_entry *e);
/* Hand the clean entry @e to the eviction policy, or take it back. Take it back before its size changes. */
void state_clean_enter(struct state *s, struct state_entry *e);
void state_clean_leave(struct state *s, struct state_entry *e);

/* ---- state_split.c ---- */
/* The slots of @group among @groups, after the Split at @index. */
struct state_slots state_slots_of(const struct state *s, uint32_t group, uint32_t groups, uint64_t index);
static inline bool state_slots_have(const struct state_slots *slots, struct bytes key)
{
    uint16_t slot = slot_of(key);
    return slot >= slots->range.first && slot < slots->range.end;
}

/* ---- state_quarantine.c ---- */
/* Append @e, which is not in quarantine yet, to the quarantine. */
struct state_quarantine *state_quarantine_enter(struct state *s, struct state_entry *e, uint64_t first_dirty,
    uint64_t dirty_stamp_ms, const char *sqlstate, struct bytes message);
void state_quarantine_leave(struct state *s, struct state_entry *e);
/* Count state.quarantine.of_table and state.quarantine.to_discard anew. */
void state_quarantine_recount(struct state *s);
/* For state_quarantine.discardable. */
bool state_refusal_is_discardable(const struct state *s, const struct state_quarantine *q);
/* The entry of @key, if it has @version, and rests in quarantine. Else NULL. */
struct state_entry *state_find_droppable(const struct state *s, struct bytes key, uint64_t version);
/* Give up the changes of the @fields (a mask) of such an entry, which may move. False: nothing has
 * changed. */
bool state_quarantine_drop_fields(
    struct state *s, struct state_entry *e, uint64_t fields, enum drop_reason reason);
/* Free @e, which is queued or in quarantine, and in no batch. Call state_give_up first. */
void state_forget_dirty(struct state *s, struct state_entry *e);
/* Memory of @q, as state.memory.bytes counts it. */
uint64_t state_quarantine_bytes(const struct state_quarantine *q);
/* Take @e out of its batch of retries, because its row must wait. That counts as an attempt, and @e stays in
 * quarantine with its old error. */
void state_quarantine_postpone(struct state *s, struct state_entry *e);

/* ---- state_aside.c ---- */
enum { STATE_ASIDE_BYTES = sizeof(struct state_aside) + STATE_ALLOC_BYTES };
/* Give @e its struct state_aside, which it must not have yet. @e waits only after state_aside_wait. */
struct state_aside *state_aside_enter(
    struct state *s, struct state_entry *e, uint64_t first_dirty, uint64_t dirty_stamp_ms);
/* Free the struct state_aside of @e, if it has one. @e must be in a batch, or queued. */
void state_aside_leave(struct state *s, struct state_entry *e);
/* Append @a to state.aside.waiting. Its entry is not in a batch. */
void state_aside_wait(struct state *s, struct state_aside *a);
/* If @e is waiting, queue it together with the keys that are tied to it. */
void state_aside_resume(struct state *s, struct state_entry *e);
void state_aside_resume_all(struct state *s);
/* Set aside the rows of @b for which @waits returns true, and the rows that must not reach the database
 * without them. @for_order: the rows wait for other rows after a rewind (state_order.h), and not for a
 * lock. */
void state_aside_select(struct state *s, struct state_batch *b,
    bool (*waits)(struct state *s, struct state_entry *e, const void *data), const void *data,
    bool for_order);
/* Take the cascading deletes that could overtake an earlier move out of @b, which has just begun. */
void state_aside_hold_early_deletes(struct state *s, struct state_batch *b);

/* ---- state_remake.c: keeps row_past.remake up to date, and row->changed with it ---- */
/* Add the mask of the write that has just applied to row->changed. */
void state_remake_written(struct state *s, struct state_row *row, uint64_t changed_columns);
/* Add the mask of @older writes, which the database lacks, to row->changed. */
void state_remake_put_back(struct state_row *row, uint64_t older);
/* @row has entered a batch. */
void state_remake_begun(struct state_row *row);
/* Give rounds to the rows of @b, which has just begun. */
void state_remake_assign_rounds(struct state *s, struct state_batch *b);
/* @row leaves its batch. What is still in row->batched must be flushed again. */
void state_remake_leave_batch(struct state_row *row);

/* ---- state_order.c: keeps row_past and state_row.flags up to date, from level 5 on ---- */
/* A write has changed the columns and flags in the mask @changed_columns. */
void state_order_written(struct state *s, struct state_row *row, uint64_t changed_columns);
/* @row has entered a batch, and will be sent with the mask @changed_columns. */
void state_order_begun(struct state *s, struct state_row *row, uint64_t changed_columns);
/* The batch of @row is in the database. Call this while pin->flushed still names the previous batch. */
void state_order_flushed(struct state *s, struct state_row *row);
/* The batch of @row is being aborted. */
void state_order_aborted(const struct state *s, struct state_row *row);
/* The last batch of the database is an aborted one, and @row has been counted as lost for that. */
void state_order_returned(struct state *s, struct state_row *row);
/* The database has refused @row. */
void state_order_refused(struct state *s, struct state_row *row);
/* The retention of @row has ended. */
void state_order_trimmed(struct state_row *row);
/* The database went back in time, and its last batch is @batch. @undone: it lacks the last flush of @row. */
void state_order_rewound(struct state *s, struct state_row *row, uint64_t batch, bool undone);
/* Put @row into state.rewinds.redeletes, state.rewinds.rewrites or neither, as its flags say. */
void state_order_list(struct state *s, struct state_row *row);
/* Clear the row_past, `flags`, `flushed_in` and `nulls` of @row, which is then no longer awaited. */
void state_order_forget(struct state_row *row);

/* ---- state_flushed.c ---- */
enum { STATE_FLUSHED_BYTES = sizeof(struct retained_batch) + STATE_ALLOC_BYTES };
/* Append a record of a flushed batch. */
struct retained_batch *state_flushed_add(
    struct state *s, uint64_t id, uint64_t first_dirty, uint64_t dirty_stamp_ms, uint64_t stamp_ms);
/* Record @f as the newest flushed batch that wrote @e. */
void state_retain(struct state *s, struct retained_batch *f, struct state_entry *e);
/* End the retention of @e. If it is not dirty, call state_release_if_clean afterwards, or drop it. */
void state_unretain(struct state *s, struct state_entry *e);
/* Count @n rows in state.lost.rows. @causes: bits of enum loss_cause. */
void state_count_lost(struct state *s, uint64_t n, uint32_t causes);
/* Count @n rows in retained_batch.trimmed of @f. */
void state_count_trimmed(const struct state *s, struct retained_batch *f, uint64_t n, enum loss_cause cause);
/* Like state_unretain, but count the row in retained_batch.trimmed: a rewind cannot write it again. */
void state_unretain_lost(struct state *s, struct state_entry *e);
/* Count a row in retained_batch.trimmed of the record that has @batch. */
void state_flushed_count_trimmed(struct state *s, uint64_t batch);
/* Forget what exceeds the retention limits. */
void state_trim(struct state *s);
void state_flushed_free_all(struct state *s);

/* ---- state_rows.c, state_maps.c ---- */
enum { STATE_ROW_BYTES = sizeof(struct state_row) + STATE_ALLOC_BYTES };
/* Set `mapped` and `unlisted` of @e by the present mappings. */
void state_classify(struct state *s, struct state_entry *e);
/* Give the mapped entry @e its state_row. */
void state_row_attach(struct state *s, struct state_entry *e);
/* The extra fields of @row, to change them. The first call allocates them. */
struct row_extra *state_row_extend(struct state *s, struct state_row *row);
/* Free the state_row of @e, if it has one. */
void state_row_detach(struct state *s, struct state_entry *e);
/* Mark @row as needing a reload, unless it is an event. @incomplete: the copy may also lack fields. */
void state_row_request_reload(struct state *s, struct state_row *row, bool incomplete);
void state_row_mark_blind(struct state_row *row);
/* Give up the unflushed and retained changes of @e, whose row is deleted. @detail is for the record. */
void state_row_give_up(struct state *s, const struct state_entry *e, const char *detail);
/* Call this when @b has committed, before its rows leave it. The database's cascades cannot reach the refused
 * children of its deletes, which must not join the next parent with that key. These children are given up,
 * and join @b, so that they leave the quarantine with it. */
void state_cascade_to_orphans(struct state *s, struct state_batch *b);
/* Those of the @columns of @row that its copy or last copy lacks. */
uint64_t state_row_lacking_fields(const struct state_row *row, uint64_t columns);
/* Clear row_past.replaced_in and row_past.omitted. */
void state_row_forget_omitted(struct state_row *row);
/* The write before the newest whole value of @row is due: see row_past.replaced_in. */
void state_row_clear_omitted(struct state_row *row);
/* Why the value of @e cannot be a row of its table, or NULL. */
const char *state_row_misfit(const struct state_entry *e);
/* Is the mapped @e an event from before the last rewind? Always false below level 8. */
bool state_event_precedes_rewind(const struct state *s, const struct state_entry *e);
/* Move the masks of changed columns from `changed` to `batched` for the rows of @b (may be NULL), which has
 * just begun. Rows that cannot be sent go to the quarantine, so the batch may become empty. */
void state_rows_begin_flush(struct state *s, struct state_batch *b);
/* The batch of @row is in the database. Call this before the row leaves the batch. @exact: the database has
 * stored the row just as it was sent. */
void state_row_flushed(struct state *s, struct state_row *row, bool exact);
/* The database went back in time. @undone: it lacks the batch that last wrote @e. */
void state_row_rewound(struct state *s, struct state_entry *e, bool undone);

/* ---- state_additions.c ---- */
/* Memory of @a, as state.memory.bytes counts it. */
uint64_t state_addition_bytes(const struct state_addition *a);
/* What the additions of @row count in dirty_bytes. */
uint64_t state_additions_dirty_bytes(const struct state_row *row);
struct state_addition *state_addition_append(
    struct state *s, struct state_row *row, struct bytes sums, uint64_t first_sent, uint64_t stored_in);
/* A write has just named the @columns of @row. Note those that it leaves to their DEFAULT. */
void state_additions_note_omitted(struct state *s, struct state_row *row, uint64_t columns);
/* @row has entered a batch. */
void state_additions_close(struct state *s, struct state_row *row);
/* The batch of @row is in the database. Call this while row->batched is still set, and is in row->kept. */
void state_additions_store(struct state *s, struct state_row *row);
/* Record that @batch, the last one that wrote @row, has set the @counters. */
void state_additions_note_set(struct state *s, struct state_row *row, uint64_t counters, uint64_t batch);
/* The database's last batch is @batch. @is_ancestor: the database before the rewind descended from it. */
void state_additions_rewind(struct state *s, struct state_row *row, uint64_t batch, bool is_ancestor);
/* The lowest stored_in of all additions; UINT64_MAX if none is stored. */
uint64_t state_additions_oldest_batch(const struct state *s);
/* Free all additions of that batch, and return their number. */
uint64_t state_additions_trim_batch(struct state *s);
/* Free the stored additions of @row. The caller counts the row as trimmed. */
void state_additions_release_stored(struct state *s, struct state_row *row);
/* Free all additions of @row. If one was stored, count the row as trimmed. */
void state_additions_give_up(struct state *s, struct state_row *row);
/* Discard the due sums of the counter @bit. */
void state_additions_drop_counter(struct state *s, struct state_row *row, uint64_t bit);
/* A written field of the old mapping, and what the new mapping has made of it; NULL: nothing. */
struct field_change {
    const struct map_field *from, *to;
};
/* Does the new field of @change take an unflushed write of the old one? @due is its sum, or NULL. */
bool state_field_change_keeps(struct field_change change, const struct sum *due);
/* Has @sum a decrement that the old field stops at 0, while the new one does not? */
bool state_field_change_drops_floor(struct field_change change, const struct sum *sum);
/* Move the sums of @row to their new fields. @changes are indexed by the positions of the old bits. */
void state_additions_convert(
    struct state *s, struct state_row *row, const struct field_change changes[SUMS_BITS]);
/* Restore the order of state.retained.additions, after additions were converted or stored out of order. */
void state_additions_sort(struct state *s);

/* Memory of the heap of expiries, as state.memory.bytes counts it. */
uint64_t state_expiring_bytes(const struct state *s);

#endif
