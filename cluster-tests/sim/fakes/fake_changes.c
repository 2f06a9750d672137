#include "cluster-tests/sim/fakes/fake_changes.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

void fake_changes_deinit(struct fake_changes *c)
{
    free(c->rows);
}

void fake_changes_begin(struct fake_changes *c, uint64_t due_us)
{
    CHECK(c->n_running < FAKE_XACTS_MAX);
    c->running[c->n_running++] =
        (struct fake_xact){.id = ++c->last_id, .records = c->leased, .due_us = due_us};
}

void fake_changes_add(struct fake_changes *c, unsigned i, uint64_t map_id, struct bytes key)
{
    if (!c->running[i].records) {
        return;
    }
    size_t at = c->n_rows++;
    c->rows = xrealloc(c->rows, c->n_rows * sizeof *c->rows);
    for (; at > 0 && c->rows[at - 1].xact > c->running[i].id; at--) {
        c->rows[at] = c->rows[at - 1];
    }
    c->rows[at] = (struct change){.xact = c->running[i].id, .map_id = map_id, .key = key};
}

void fake_changes_end(struct fake_changes *c, unsigned i)
{
    if (c->last_ended < c->running[i].id) {
        c->last_ended = c->running[i].id;
    }
    memmove(&c->running[i], &c->running[i + 1], (--c->n_running - i) * sizeof *c->running);
}

void fake_changes_trim(struct fake_changes *c)
{
    if (c->complete_from < c->trim_next) {
        c->complete_from = c->trim_next;
    }
    size_t kept = 0;
    for (size_t i = 0; i < c->n_rows; i++) {
        if (c->rows[i].xact >= c->trim_next) {
            c->rows[kept++] = c->rows[i];
        }
    }
    c->n_rows = kept;
    c->trim_next = c->n_running > 0 ? c->running[0].id : c->last_ended + 1;
}

void fake_changes_lapse(struct fake_changes *c)
{
    c->leased = false;
    c->epoch = 0;
}

void fake_changes_restart(struct fake_changes *c)
{
    fake_changes_lapse(c);
    c->n_rows = c->n_running = 0;
    c->last_ended = c->last_id;
    c->trim_next = 0;
}

void fake_changes_keep(struct fake_changes *c)
{
    if (c->leased && c->epoch == 0) {
        c->epoch = ++c->epochs;
        c->complete_from = c->last_ended = ++c->last_id;
    }
    c->leased = true;
}

static bool snapshot_sees(struct xact_set snapshot, uint64_t xact)
{
    for (uint32_t i = 0; i < snapshot.n_open; i++) {
        if (snapshot.open[i] == xact) {
            return false;
        }
    }
    return xact < snapshot.next;
}

struct changes_answer fake_changes_read(const struct fake_changes *c, const struct changes_question *q)
{
    uint64_t *open = xcalloc(FAKE_XACTS_MAX, sizeof *open);
    struct change *recorded = xcalloc((size_t)q->rows_max + 1, sizeof *recorded);
    struct changes_answer a = {.triggers = {.on_entry = true, .on_tables = true},
        .missed = q->seen.next == 0, /* the triggers are new to the node */
        .ask_again = c->leased && c->epoch == 0,
        .epoch = c->epoch,
        .complete_from = c->epoch != 0 ? c->complete_from : 0,
        .ended = {.next = c->last_ended + 1, .open = open},
        .recorded = recorded};
    for (unsigned i = 0; i < c->n_running && c->running[i].id < c->last_ended; i++) {
        open[a.ended.n_open++] = c->running[i].id;
    }
    for (size_t i = 0; i < c->n_rows && a.n_recorded < q->rows_max; i++) {
        if (!snapshot_sees(q->seen, c->rows[i].xact)) {
            recorded[a.n_recorded++] = c->rows[i];
        }
    }
    return a;
}
