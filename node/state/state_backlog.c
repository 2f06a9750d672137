#include "node/state/state_backlog.h"

#include "node/state/state_internal.h"

enum { ASIDE_EXAMINED_MAX = 1000 };

/* For each table, find the log timestamp of its oldest key that is set aside. It stays 0 without one. */
static void find_aside_stamps(const struct state *s, uint64_t stamps_ms[STATE_TABLES])
{
    uint64_t last_ms = 0;
    const struct list *it = s->aside.all.next;
    for (unsigned n = 0; n < ASIDE_EXAMINED_MAX && it != &s->aside.all; n++, it = it->next) {
        const struct state_aside *a = list_entry(it, struct state_aside, link);
        last_ms = a->dirty_stamp_ms;
        if (stamps_ms[state_entry_table(a->pin->entry)] == 0) {
            stamps_ms[state_entry_table(a->pin->entry)] = last_ms;
        }
    }
    for (uint32_t table = 0; table < STATE_TABLES; table++) {
        if (stamps_ms[table] == 0 && s->aside.waiting_rows[table] > 0) {
            stamps_ms[table] = last_ms;
        }
    }
}

static void backlog_note_stamp(struct table_backlog *sum, uint64_t stamp_ms, uint64_t now_stamp_ms)
{
    if (stamp_ms + sum->oldest_dirty_ms < now_stamp_ms) {
        sum->oldest_dirty_ms = now_stamp_ms - stamp_ms;
    }
}

static void backlog_add_table(const struct state *s, uint32_t table, uint64_t aside_stamp_ms,
    uint64_t now_stamp_ms, struct table_backlog *sum)
{
    const struct table_places *places = &s->flush.tables[table];
    sum->dirty_keys += places->n + s->aside.waiting_rows[table];
    sum->quarantined += s->quarantine.of_table[table];
    if (places->n > 0) {
        uint64_t head_ms = state_oldest_place_stamp_ms(s);
        backlog_note_stamp(sum, places->since_ms > head_ms ? places->since_ms : head_ms, now_stamp_ms);
    }
    if (aside_stamp_ms != 0) {
        sum->has_aside = true;
        backlog_note_stamp(sum, aside_stamp_ms, now_stamp_ms);
    }
}

void state_add_backlogs(const struct state *s, uint64_t oldest_dirty_ms, const struct maps *maps,
    struct table_backlog sums[STATE_TABLES])
{
    uint64_t now_stamp_ms = state_oldest_dirty_stamp_ms(s) + oldest_dirty_ms;
    uint64_t aside_ms[STATE_TABLES] = {0};
    find_aside_stamps(s, aside_ms);
    backlog_add_table(
        s, STATE_TABLE_ENTRY, aside_ms[STATE_TABLE_ENTRY], now_stamp_ms, &sums[STATE_TABLE_ENTRY]);
    for (uint32_t table = 0; table < maps_count(s->maps); table++) {
        struct table_backlog *sum = &sums[STATE_TABLE_ENTRY]; /* if @maps has ended the mapping */
        for (uint32_t i = 0; i < maps_count(maps); i++) {
            if (maps->all[i].def->id == s->maps->all[table].def->id) {
                sum = &sums[i];
            }
        }
        backlog_add_table(s, table, aside_ms[table], now_stamp_ms, sum);
    }
}
