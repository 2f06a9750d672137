#include "node/group/database/change_watch.h"

#include "node/group/database/database_reads.h"
#include "node/group/database/xact_set.h"
#include "proto/base/check.h"
#include "proto/level.h"

enum {
    DATABASE_SILENCE_MS = 1000, /* a database that does not answer for so long is away */
    ASK_MS = 60,                /* the rest of the promise is for the answer */
    ASK_IDLE_MS = 5000,         /* while no table has triggers; wb.map and wb.watch notify */
    ASK_RESTING_MS = 1000,
    REST_AFTER_MS = 3000,
    WAKE_MAX_MS = 250, /* for so long requests wait for the end of a rest */
    ASK_SOON_MS = 10,
    RETRY_MS = 250,
    ROWS_MAX = 25000, /* a transaction records at most 10,001 rows of a table */
    /* A longer backlog is given up: dropping all copies is then the quicker way back to the promise. */
    FULL_ANSWERS_MAX = 20,
};

static bool watch_has_triggers(const struct change_watch *w)
{
    return w->triggers.on_entry || w->triggers.on_tables;
}

static bool watch_meets_silence(const struct change_watch *w)
{
    return w->asking && w->groups->now_ms >= w->asked_ms + DATABASE_SILENCE_MS;
}

void change_watch_deinit(struct change_watch *w)
{
    xact_set_deinit(&w->seen);
}

/* Send the next question at most @pause_ms after the last one. */
static void watch_ask_within(struct change_watch *w, uint64_t pause_ms)
{
    if (w->next_at_ms > w->asked_ms + pause_ms) {
        w->next_at_ms = w->asked_ms + pause_ms;
    }
}

/* ---- Answers ---- */

static void watch_invalidate(struct change_watch *w, const struct change *changes, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (changes[i].key.data != NULL) {
            w->ops->invalidate_key(w->host, changes[i].key);
        } else {
            w->ops->invalidate_table(w->host, changes[i].map_id);
        }
    }
}

/* Without triggers nobody expects that changes are seen, so the copies stay. */
static void watch_invalidate_all(struct change_watch *w)
{
    if (watch_has_triggers(w)) {
        w->ops->invalidate_all(w->host);
    }
}

/* A full answer may end in the middle of a transaction's changes, so its last transaction is asked for again.
 * If it is the only one, it will never fit. */
static void watch_take_full_answer(struct change_watch *w, const struct changes_answer *a)
{
    uint64_t last = a->recorded[a->n_recorded - 1].xact;
    if (a->recorded[0].xact == last) {
        watch_invalidate_all(w);
        last++;
    } else {
        watch_invalidate(w, a->recorded, a->n_recorded);
    }
    xact_set_add_below(&w->seen, a->ended, last);
}

/* Returns whether all transactions that have ended are now seen. */
static bool watch_take_record(struct change_watch *w, const struct changes_answer *a)
{
    bool full = a->n_recorded > 0 && a->n_recorded >= w->asked_rows;
    bool lacks = a->epoch != w->epoch || xact_set_gains_below(w->seen, a->ended, a->complete_from) ||
                 (full && w->full_answers == FULL_ANSWERS_MAX);
    if (a->epoch != 0 && !lacks && full) {
        watch_take_full_answer(w, a);
        w->full_answers++;
        return false;
    }
    if (a->epoch != 0 && lacks) {
        watch_invalidate_all(w);
    } else {
        watch_invalidate(w, a->recorded, a->n_recorded);
    }
    xact_set_assign(&w->seen, a->ended);
    w->epoch = a->epoch;
    w->full_answers = 0;
    return true;
}

/* Returns whether the node has now heard of all commits before the question. */
static bool watch_take_answer(struct change_watch *w, const struct changes_answer *a)
{
    struct group_siblings *groups = w->groups;
    if (groups->filter.watched && !a->triggers.on_entry) {
        group_siblings_uncover(groups);
    }
    groups->filter.watched = a->triggers.on_entry;
    w->triggers = a->triggers;
    if (a->missed) {
        w->ops->invalidate_all(w->host);
    }
    watch_invalidate(w, a->notified, a->n_notified);
    bool complete = watch_take_record(w, a);
    w->hears = a->epoch != 0 || a->notifies;
    if (!complete || (a->ask_again && !w->hears)) {
        watch_ask_within(w, 0);
    } else if (watch_has_triggers(w) || !w->hears) {
        watch_ask_within(w, w->groups->watch_rests && w->hears ? ASK_RESTING_MS : ASK_MS);
    }
    return complete && w->hears;
}

static void watch_doubt_copies_of_new_leaders(struct change_watch *w)
{
    for (uint32_t i = 0; w->any_undoubted && i < w->groups->n; i++) {
        if (w->groups->all[i]->owes_doubt && w->groups->all[i]->leader_ready) {
            w->ops->doubt_copies(w->host, i);
        }
        w->groups->all[i]->owes_doubt = false;
    }
    w->any_undoubted = false;
}

void change_watch_on_answer(struct change_watch *w, const struct changes_answer *answer)
{
    CHECK(w->asking);
    w->asking = false;
    w->failed = answer == NULL;
    bool heard = false;
    if (answer == NULL) {
        w->hears = false;
        watch_ask_within(w, w->mode == WATCH_CHANGES ? RETRY_MS : ASK_IDLE_MS);
    } else if (w->mode == WATCH_CHANGES) {
        watch_doubt_copies_of_new_leaders(w);
        heard = watch_take_answer(w, answer);
    } else {
        w->triggers = answer->triggers;
    }
    if (heard) {
        w->answered_ms = w->asked_ms;
    }
    if (w->asked_lease) {
        key_lease_on_answer(&w->lease, w->groups, w->asked_ms, answer, heard || !w->triggers.on_entry);
    }
}

/* As a follower, the node may have heard of a changed row first, and applied an older write of that key
 * afterwards, which left an outdated copy. A preloaded collection knows its changed rows, and stays. */
void change_watch_on_leader_ready(struct change_watch *w, uint32_t group)
{
    bool has_maps = maps_count(w->groups->all[group]->state.maps) > 0;
    if (w->mode != WATCH_CHANGES || (!watch_has_triggers(w) && !has_maps)) {
        return;
    }
    if (w->failed || watch_meets_silence(w)) {
        w->groups->all[group]->owes_doubt = w->any_undoubted = true;
    } else {
        w->ops->doubt_copies(w->host, group);
    }
}

/* ---- The lag ---- */

uint64_t change_watch_lag_ms(const struct change_watch *w, uint64_t now_ms)
{
    if (w->any_undoubted) {
        return now_ms;
    }
    uint64_t lag_ms = w->known_ms != 0 && now_ms > w->known_ms ? now_ms - w->known_ms : 0;
    return w->groups->watch_rests && lag_ms > WATCH_PROMISE_MS ? WATCH_PROMISE_MS : lag_ms;
}

uint64_t change_watch_late_ms(const struct change_watch *w, uint64_t now_ms)
{
    uint64_t from_ms = w->known_ms + WATCH_PROMISE_MS;
    if (from_ms < w->counted_ms) {
        from_ms = w->counted_ms;
    }
    bool late = w->known_ms != 0 && now_ms > from_ms && !w->groups->watch_rests;
    return w->late_ms + (late ? now_ms - from_ms : 0);
}

/* A replica that no longer leads owes none. */
static bool watch_still_owes_doubts(struct change_watch *w)
{
    w->any_undoubted = false;
    for (uint32_t i = 0; i < w->groups->n; i++) {
        struct group_context *g = w->groups->all[i];
        g->owes_doubt = g->owes_doubt && g->leader_ready;
        w->any_undoubted = w->any_undoubted || g->owes_doubt;
    }
    return w->any_undoubted;
}

/* An answer counts only from the next turn on, which knows the time: the watch may have been late until then.
 * Before the first answer for a trigger, the lag runs from the first sign of it. */
static void watch_count_lag(struct change_watch *w, const struct group_context *claimed)
{
    struct group_siblings *groups = w->groups;
    w->late_ms = change_watch_late_ms(w, groups->now_ms);
    w->counted_ms = groups->now_ms;
    if (w->any_undoubted && watch_still_owes_doubts(w)) {
        w->known_ms = 1; /* the age of the copies is unknown, so the lag is the clock's whole time */
        return;
    }
    /* When wb.map has removed the last trigger, the lag runs on until the copies of its table are checked. */
    if (claimed == NULL ||
        (!watch_has_triggers(w) && (w->known_ms == 0 || w->ops->reflected_ms(w->host) == UINT64_MAX))) {
        w->known_ms = 0;
        groups->heard_ms = groups->now_ms;
        return;
    }
    if (groups->heard_ms < w->answered_ms) {
        groups->heard_ms = w->answered_ms;
    }
    if (w->known_ms != groups->heard_ms || groups->lag_grew) {
        groups->lag_grew = false;
        uint64_t reflected_ms = w->ops->reflected_ms(w->host);
        w->known_ms = reflected_ms < groups->heard_ms ? reflected_ms : groups->heard_ms;
    }
}

bool change_watch_hears_tables(const struct change_watch *w)
{
    return w->hears && !w->triggers.lacking;
}

bool change_watch_sees_old_triggers(const struct change_watch *w)
{
    return w->triggers.outdated && (w->mode == WATCH_CHANGES || w->groups->all[0]->leader_ready);
}

/* ---- Rest ---- */

static bool node_is_in_use(const struct change_watch *w)
{
    uint32_t after_ms = w->rest_after_ms != 0 ? w->rest_after_ms : REST_AFTER_MS;
    return w->groups->used_ms != 0 && w->groups->now_ms < w->groups->used_ms + after_ms;
}

bool change_watch_must_wake(const struct change_watch *w)
{
    return w->groups->watch_rests && w->woken_ms == 0 && node_is_in_use(w);
}

/* A rest would hide that the watch is late, so trouble ends it, too. */
static void watch_rest_or_wake(struct change_watch *w)
{
    struct group_siblings *groups = w->groups;
    uint64_t lag_ms = groups->now_ms - w->known_ms;
    bool sound = w->hears && w->known_ms != 0 && !watch_meets_silence(w) &&
                 groups->heard_ms < w->known_ms + DATABASE_SILENCE_MS;
    if (!groups->watch_rests) {
        groups->watch_rests = sound && lag_ms < WATCH_PROMISE_MS && !node_is_in_use(w);
        return;
    }
    if (change_watch_must_wake(w)) {
        w->woken_ms = groups->now_ms;
    }
    if (sound && w->woken_ms == 0) {
        return;
    }
    watch_ask_within(w, ASK_MS);
    if (!sound || lag_ms < WATCH_PROMISE_MS || groups->now_ms >= w->woken_ms + WAKE_MAX_MS) {
        groups->watch_rests = false;
        if (w->woken_ms != 0 && lag_ms > WATCH_PROMISE_MS) {
            w->late_ms++; /* for the requests of this turn, even if the next one is on time */
        }
        w->woken_ms = 0;
    }
}

/* ---- Questions ---- */

void change_watch_ask_soon(struct change_watch *w)
{
    watch_ask_within(w, ASK_SOON_MS);
}

void change_watch_ask_from(struct change_watch *w, uint64_t from_ms)
{
    if (w->asked_ms < from_ms) {
        watch_ask_within(w, from_ms - w->asked_ms);
    }
}

static void watch_ask(struct change_watch *w, struct group_context *g, bool lease)
{
    w->asking = true;
    w->asked_lease = lease;
    w->asked_ms = w->groups->now_ms;
    w->asked_rows = w->rows_max != 0 ? w->rows_max : ROWS_MAX;
    w->next_at_ms = w->asked_ms + ASK_IDLE_MS;
    w->asked_with_old_nodes = g->state.level < LEVEL_CHANGE_RECORD;
    const struct changes_question question = {.old_nodes = w->asked_with_old_nodes,
        .lease = lease,
        .seen = w->seen,
        .rows_max = w->epoch != 0 ? w->asked_rows : 0};
    g->env.loader->read_changes(g->env.loader_data, CHANGES_TOKEN, &question);
}

/* Returns when the next question is due. @g: as from group_siblings_claimed. */
static uint64_t watch_ask_if_due(struct change_watch *w, struct group_context *g)
{
    struct group_siblings *groups = w->groups;
    uint64_t lease_ms = key_lease_due_ms(&w->lease, groups);
    if (watch_meets_silence(w)) {
        groups->filter.database_away = true;
    }
    if (w->asking || g == NULL) {
        return UINT64_MAX;
    }
    if (w->asked_with_old_nodes && g->state.level >= LEVEL_CHANGE_RECORD) {
        watch_ask_within(w, 0); /* the end of notifications drops all copies: a new cluster has none yet */
    }
    bool asks = w->mode == WATCH_CHANGES || (w->mode == WATCH_UPGRADE && groups->all[0]->leader_ready);
    uint64_t due_ms = asks && w->next_at_ms < lease_ms ? w->next_at_ms : lease_ms;
    if (groups->now_ms < due_ms) {
        return due_ms;
    }
    watch_ask(w, g, lease_ms != UINT64_MAX);
    return UINT64_MAX;
}

uint64_t change_watch_turn(struct change_watch *w)
{
    const struct group_siblings *groups = w->groups;
    struct group_context *g = group_siblings_claimed(groups);
    if (w->mode == WATCH_CHANGES) {
        watch_count_lag(w, g);
        watch_rest_or_wake(w);
    }
    uint64_t due_ms = watch_ask_if_due(w, g);
    if (w->woken_ms != 0 && w->woken_ms + WAKE_MAX_MS < due_ms) {
        due_ms = w->woken_ms + WAKE_MAX_MS;
    }
    bool awaits_sweep = !w->any_undoubted && w->known_ms != 0 && w->known_ms != groups->heard_ms;
    return awaits_sweep ? groups->now_ms + 1 : due_ms;
}
