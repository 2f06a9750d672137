/* Native updates and sessions. An update is evaluated at once against the newest proposed values, so many
 * updates of one key can be in flight, and answered when the log entry with its writes has applied. With a
 * session, the outcome is in the log, too: a retry gets the answer of the first try. */
#include <string.h>

#include "node/group/group_internal.h"
#include "node/group/requests/key_spelling.h"
#include "node/group/requests/outcome.h"
#include "node/group/requests/row_write.h"
#include "proto/base/check.h"

enum {
    ENTRY_SLACK_BYTES = 1024, /* for the header of a log entry */
    OUTCOME_BYTES = 48,       /* the size of a result in a log entry, without its value, is at most this */
};

/* ---- Answering ---- */

/* Answer @r with r->status and its results: log entry @index, which has its writes and outcome, has
 * applied. */
static void answer_update(struct group *g, struct group_request *r, uint64_t index)
{
    bool wrote = r->op == GROUP_TRANSACTION && r->status == STATUS_OK;
    for (uint32_t i = 0; r->op == GROUP_UPDATE && i < r->n && r->status == STATUS_OK; i++) {
        wrote = wrote || r->results[i].written;
    }
    r->index = wrote ? index : 0;
    if (wrote && r->level == GROUP_FLUSHED) {
        group_wait_flush(g, r, index);
    } else {
        group_finish(g, r, r->status, NULL);
    }
}

/* Turn ordinals in a log entry into versions. @version_of_first is that of the entry's first write. */
static void resolve_versions(struct group_request *r, uint64_t version_of_first)
{
    for (uint32_t i = 0; r->results != NULL && i < r->n; i++) {
        if (r->results[i].written) {
            r->results[i].version += version_of_first;
        }
    }
}

/* Prefetch the next request while one is answered: it spans several cache lines. */
static void prefetch_request(const struct list *link)
{
    enum { CACHE_LINE_BYTES = 64 };
    const char *at = (const char *)list_entry((struct list *)(uintptr_t)link, struct group_request, link);
    for (size_t i = 0; i < sizeof(struct group_request); i += CACHE_LINE_BYTES) {
        __builtin_prefetch(at + i, 1);
    }
}

void group_answer_proposal(struct group *g, struct proposal *p, uint64_t index)
{
    uint64_t version_of_first = g->state.version_base + (index << 16);
    struct list *node;
    while ((node = list_pop_front(&p->writers)) != NULL) {
        struct group_request *r = list_entry(node, struct group_request, link);
        prefetch_request(p->writers.next);
        if (r->op == GROUP_OPEN_SESSION) {
            r->index = state_session_id(&g->state, (uint32_t)r->index);
            group_finish(g, r, STATUS_OK, NULL);
        } else {
            resolve_versions(r, version_of_first);
            answer_update(g, r, index);
        }
    }
    while ((node = list_pop_front(&p->readers)) != NULL) {
        struct group_request *r = list_entry(node, struct group_request, link);
        resolve_versions(r, version_of_first);
        for (uint32_t i = 0; r->results != NULL && i < r->n; i++) {
            r->results[i].written = false; /* it was read only */
        }
        group_move(r, AT_READY, &g->ready);
    }
}

/* ---- Retries ---- */

/* Answer a retry with the outcome that the replicated state has. This needs no lease: it never changes. */
static void answer_from_session(struct group *g, struct group_request *r, const struct session_result *known)
{
    uint64_t version = g->state.version_base + (known->index << 16);
    if (!outcome_decode(bytes_of(known->data, known->len), version, r->results, r->n)) {
        group_finish(g, r, STATUS_INVALID, "another request had this sequence number before");
        return;
    }
    r->status = (enum status)known->status;
    answer_update(g, r, known->index);
}

/* Answer a retry together with @first, its first try, which is in flight. */
static void join_first_try(struct group *g, struct group_request *r, struct pending_outcome *first)
{
    if (!outcome_decode(first->results, 0, r->results, r->n)) {
        group_finish(g, r, STATUS_INVALID, "another request had this sequence number before");
        return;
    }
    r->status = first->status;
    struct proposal *seen = NULL;
    for (uint32_t i = 0; i < r->n; i++) { /* later requests of its connection must see what it wrote */
        group_saw(r, overlay_find(&g->overlay, r->operations[i].key), &seen);
    }
    group_move(r, AT_WAIT_APPLY, &first->proposal->writers);
}

/* Answer @r if its sequence number was executed before. False: it is new. */
static bool answer_retry(struct group *g, struct group_request *r)
{
    if (!sessions_claim(&g->state.sessions, r->session, r->sequence, r->tagged)) {
        group_answer(g, r, STATUS_SESSION_EXPIRED, NULL);
        return true;
    }
    const struct session_result *known = NULL;
    struct pending_outcome *first = overlay_find_outcome(&g->overlay, r->session, r->sequence);
    if (first != NULL) {
        join_first_try(g, r, first);
        return true;
    }
    switch (sessions_look(&g->state.sessions, r->session, r->sequence, &known)) {
    case SESSION_NEW:
        return false;
    case SESSION_DONE:
        answer_from_session(g, r, known);
        return true;
    case SESSION_EXPIRED:
        group_answer(g, r, STATUS_SESSION_EXPIRED, NULL);
        return true;
    }
    return true;
}

/* Add @status and the results to the open entry, for retries. Without a session: do nothing. */
static void log_outcome(struct group *g, const struct group_request *r, enum status status)
{
    if (r->session == 0) {
        return;
    }
    buf_clear(&g->outcome_buf);
    outcome_encode(r->results, r->n, &g->outcome_buf);
    overlay_add_outcome(
        &g->overlay, r->session, r->sequence, r->first_awaited, status, buf_bytes(&g->outcome_buf));
}

/* ---- Before evaluating ---- */

/* The most that an update can add. */
struct update_estimate {
    struct group_room room;
    struct proposal *seen; /* the newest proposal that has a write of its keys */
};

static struct update_estimate update_estimate(
    struct group *g, const struct group_request *r, uint64_t stamp_ms)
{
    struct update_estimate sum = {.room.writes = r->n + 1};
    size_t values = 0;
    bool olds = false;
    /* An operation may append to, or rewrite, what another one of the request wrote. */
    for (uint32_t i = 0; r->n > 1 && i < r->n; i++) {
        values += r->operations[i].value.len;
    }
    for (uint32_t i = 0; i < r->n; i++) {
        const struct operation *op = &r->operations[i];
        struct group_current c;
        group_current(g, op->key, stamp_ms, &c);
        size_t len = operation_bytes_max(op, &c.now);
        group_saw(r, c.pending, &sum.seen);
        g->turn_work += op->kind == OPERATION_HASH ? len + op->value.len : 0; /* even if it writes nothing */
        if (op->kind != OPERATION_SET && op->kind != OPERATION_DEL) {
            len += values;
        }
        if (op->kind == OPERATION_APPEND || !operation_names_all_fields(op)) {
            sum.room.spared_bytes += group_change_spared_bytes(g, op->key, c.now.value);
        }
        const struct map *map = maps_find(g->state.maps, op->key);
        len += map != NULL ? op->key.len + map->added_bytes : 0;
        len = len < LIMIT_VALUE_BYTES ? len : LIMIT_VALUE_BYTES; /* the evaluation refuses more */
        sum.room.entry_bytes += overlay_write_bytes(op->key.len, len);
        if (r->session != 0) { /* the outcome is logged, too */
            sum.room.entry_bytes +=
                OUTCOME_BYTES + (op->return_old && c.now.value != NULL ? c.now.value->len : 0);
            olds = olds || op->return_old;
        }
        group_dirty_growth(g, op->key, len, &sum.room.dirty_bytes, &sum.room.dirty_entries);
    }
    sum.room.entry_bytes +=
        olds ? values : 0; /* the old value of a key named twice was written by this request */
    return sum;
}

/* ---- Evaluating ---- */

struct update_evaluation {
    enum status status;
    struct proposal *seen;  /* the newest proposal that was read from */
    struct proposal *again; /* AGAIN: the entry whose index is needed */
    bool wrote;
    bool refused; /* INVALID, by a mapping */
};

/* *@result describes @c. If that is a write in the open entry, let the result have its ordinal, which becomes
 * the version when the entry applies. */
static void return_pending_version(const struct group_current *c, struct operation_result *result)
{
    if (result->found && !c->now.version_known) {
        CHECK(c->pending != NULL);
        result->written = true;
        result->version = c->pending->ordinal;
        c->pending->replaceable = false; /* the client gets its version */
    }
}

static enum status evaluate_unmapped(struct group *g, struct group_request *r, uint32_t i,
    const struct transaction_value *now, uint64_t stamp_ms, struct operation_effect *effect)
{
    char refusal[LIMIT_REFUSAL_BYTES + 1];
    enum status status = operation_evaluate(&r->operations[i], now, stamp_ms, effect, &r->results[i]);
    if (status != STATUS_OK || effect->kind != EFFECT_WRITE || now->value != NULL ||
        !key_is_misleading(g->state.maps, NULL, r->operations[i].key, refusal)) {
        return status;
    }
    value_unref(effect->value);
    operation_result_clear(&r->results[i]);
    group_explain_refusal(r, "%s", refusal);
    return STATUS_INVALID;
}

static enum status evaluate_operation(struct group *g, struct group_request *r, uint32_t i,
    const struct group_current *c, bool known, uint64_t stamp_ms, struct operation_effect *effect)
{
    const struct transaction_value *now = &c->now;
    const struct map *map = maps_find(g->state.maps, r->operations[i].key);
    if (map == NULL) {
        return evaluate_unmapped(g, r, i, now, stamp_ms, effect);
    }
    struct row_write row = {.map = map,
        .null_row = c->entry != NULL && c->entry->absent && c->entry->null_row,
        .absent = known && now->value == NULL && g->state.level >= LEVEL_SHARED_TABLES};
    enum status status = row_write_operation(&row, &r->operations[i], now, stamp_ms, effect, &r->results[i]);
    effect->named = row.named;
    if (status == STATUS_INVALID) {
        group_explain_refusal(r, "%s", row.refusal);
    }
    return status;
}

/* Add the writes of all operations to the open entry. Each operation sees those before it. When one fails,
 * the writes are undone. */
static struct update_evaluation evaluate_operations(
    struct group *g, struct group_request *r, uint64_t stamp_ms)
{
    struct update_evaluation ev = {.status = STATUS_OK};
    struct overlay_mark mark = overlay_mark(&g->overlay);
    for (uint32_t i = 0; i < r->n; i++) {
        const struct operation *op = &r->operations[i];
        struct operation_result *result = &r->results[i];
        struct operation_effect effect = {.kind = EFFECT_NONE};
        struct group_current c;
        bool known = group_current(g, op->key, stamp_ms, &c);
        bool own = c.pending != NULL && c.pending->proposal == g->overlay.open &&
                   c.pending->ordinal >= mark.n_writes;
        group_saw(r, own ? NULL : c.pending, &ev.seen);
        ev.status = evaluate_operation(g, r, i, &c, known, stamp_ms, &effect);
        ev.refused = ev.status == STATUS_INVALID;
        if (ev.status != STATUS_OK && own) {
            ev.status = STATUS_INVALID; /* it depends on a write of the same request */
        }
        if (ev.status != STATUS_OK) {
            CHECK(ev.status != STATUS_AGAIN || c.pending != NULL);
            ev.again = ev.status == STATUS_AGAIN ? c.pending->proposal : NULL;
            if (ev.wrote) {
                overlay_undo(&g->overlay, mark);
                for (uint32_t k = 0; k < i; k++) {
                    operation_result_clear(&r->results[k]);
                }
                ev.wrote = false;
            }
            if (ev.status != STATUS_INVALID) {
                return_pending_version(&c, result);
            }
            return ev;
        }
        if (effect.kind != EFFECT_NONE) {
            struct value *value = effect.kind == EFFECT_DELETE ? NULL : effect.value;
            struct pending_write *w =
                overlay_add(&g->overlay, op->key, effect.type, value, effect.expires_at_ms, r->conn_id);
            w->named = effect.named;
            loads_key_written(&g->loads, op->key);
            result->written = true;
            result->version = w->ordinal;
            ev.wrote = true;
        } else {
            return_pending_version(&c, result);
        }
    }
    return ev;
}

/* Answer @r, which writes nothing. */
static void answer_without_write(struct group *g, struct group_request *r, const struct update_evaluation *ev)
{
    if (r->session != 0 && r->retry) {
        /* The first try may still arrive, and must find this answer in the log. */
        log_outcome(g, r, ev->status);
        r->status = ev->status;
        group_move(r, AT_WAIT_APPLY, &g->overlay.open->writers);
    } else {
        group_answer(g, r, ev->status, ev->seen);
    }
}

/* Is there room for @r? If not, it was answered, or *@out is NO_ROOM. */
static bool update_has_room(struct group *g, struct group_request *r, uint64_t stamp_ms, enum evaluated *out)
{
    struct update_estimate need = update_estimate(g, r, stamp_ms);
    *out = EVALUATED;
    if (need.room.entry_bytes > LIMIT_ENTRY_BYTES - ENTRY_SLACK_BYTES || r->n > LIMIT_ENTRY_WRITES) {
        struct update_evaluation ev = {.status = STATUS_TOO_BIG, .seen = need.seen};
        answer_without_write(g, r, &ev);
        return false;
    }
    for (uint32_t i = 0; i < r->n; i++) {
        if (group_refuse_if_table_is_full(g, r, r->operations[i].key, need.room.dirty_bytes / r->n)) {
            return false;
        }
    }
    return group_find_room(g, r, &need.room, out);
}

enum evaluated group_eval_update(struct group *g, struct group_request *r)
{
    if ((r->session != 0 && answer_retry(g, r)) || group_wait_misses(g, r)) {
        return EVALUATED;
    }
    uint64_t stamp_ms = group_stamp(g);
    for (uint32_t i = 0; i < r->n; i++) {
        if (group_expire_if_due(g, r->operations[i].key, stamp_ms) == NO_ROOM) {
            return NO_ROOM;
        }
    }
    enum evaluated refused;
    if (!update_has_room(g, r, stamp_ms, &refused)) {
        return refused;
    }
    struct update_evaluation ev = evaluate_operations(g, r, stamp_ms);
    if (ev.status == STATUS_AGAIN) {
        group_clear_results(r);
        group_wait_again(g, r, ev.again);
    } else if (ev.status == STATUS_INVALID && !ev.refused) {
        group_finish(g, r, STATUS_INVALID, "a key with a condition is named twice");
    } else if (ev.wrote) {
        log_outcome(g, r, STATUS_OK);
        r->status = STATUS_OK;
        group_move(r, AT_WAIT_APPLY, &g->overlay.open->writers);
    } else {
        answer_without_write(g, r, &ev);
    }
    return EVALUATED;
}

enum evaluated group_eval_open_session(struct group *g, struct group_request *r)
{
    if (!group_make_room(g, ENTRY_SLACK_BYTES, 1)) {
        return NO_ROOM;
    }
    struct proposal *p = overlay_open(&g->overlay);
    r->index = p->sessions_opened++;
    r->status = STATUS_OK;
    group_move(r, AT_WAIT_APPLY, &p->writers);
    return EVALUATED;
}
