#include "cluster-tests/sim/tables/table_calls.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/tables/table_ages.h"
#include "cluster-tests/sim/tables/table_commands.h"
#include "cluster-tests/sim/tables/table_copies.h"
#include "cluster-tests/sim/tables/table_resends.h"
#include "node/group/group_private.h"
#include "node/redis_port/pending.h"
#include "proto/base/alloc.h"
#include "proto/pb.h"

/* One run of a call on a leader. */
struct evaluation {
    struct list link; /* in table_calls.proposed */
    struct table_call *call;
    uint32_t group;
    uint64_t term, proposal;
    uint64_t last_index; /* of the leader's log; other entries may come between that and the proposal */
    uint32_t writes_begin, writes_end; /* in its entry */
    uint64_t writes_before;            /* group_context.writes_accepted */
    bool has_only_id;
    uint64_t stamp_ms;
    uint64_t known_us[FAKE_FAMILY], firm_us[FAKE_FAMILY]; /* see table_ages.h */
    uint32_t owner;
    bool is_modelled;
    bool is_away; /* a table cannot be read */
    struct fake_tuple found[FAKE_FAMILY];
    unsigned found_parts[FAKE_FAMILY]; /* see table_copy_read */
    bool was_certain[FAKE_FAMILY];
    bool found_other[FAKE_FAMILY]; /* a command on the own key of a member has not seen `found` */
    bool found_null[FAKE_FAMILY];  /* the key is absent, but its row exists, with a NULL value */
    struct buf reply;
};

static unsigned call_first_row(const struct table_call *call)
{
    return call->commands[0].row - call->commands[0].row % FAKE_FAMILY;
}

#define for_each_row_of(row, call)                                                                           \
    for (unsigned row = call_first_row(call); row < call_first_row(call) + FAKE_FAMILY; row++)               \
        if (((call)->rows >> row % FAKE_FAMILY & 1) != 0)

static uint64_t hash_words(const struct resp_request *request)
{
    uint64_t hash = 0;
    for (uint32_t i = 0; i < request->n; i++) {
        hash = bytes_hash(request->args[i], hash);
    }
    return hash;
}

/* Do the commands of @call still mean what they meant to its client? */
static bool call_is_modelled(const struct table_calls *calls, const struct table_call *call)
{
    for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
        if (c->verb == VERB_OTHER || call->generation < calls->redefined[fake_row_table(c->row)]) {
            return false;
        }
    }
    return true;
}

static struct model_call model_of_call(const struct table_calls *calls, const struct table_call *call)
{
    struct model_call model = {.schema = calls->oracle->schema, .commands = call->commands, .n = call->n};
    memcpy(model.family, &calls->oracle->view.rows.all[call_first_row(call)], sizeof model.family);
    return model;
}

/* ---- Calls that write nothing ---- */

static bool call_may_reply(const struct table_call *call, const struct buf *reply)
{
    for (size_t at = 0; at < call->possible.len; at += strlen((const char *)call->possible.data + at) + 1) {
        if (bytes_equal(bytes_from_text((const char *)call->possible.data + at), buf_bytes(reply))) {
            return true;
        }
    }
    return false;
}

/* Note the reply that @call would get now, unless it would change a row. */
static void note_possible_reply(const struct table_calls *calls, struct table_call *call)
{
    const struct table_oracle *o = calls->oracle;
    call->is_uncertain = call->is_uncertain || !call_is_modelled(calls, call);
    for_each_row_of (row, call) {
        call->is_uncertain = call->is_uncertain || !oracle_row_is_certain(o, row, UINT64_MAX);
    }
    if (call->is_uncertain) {
        return;
    }
    struct model_call model = model_of_call(calls, call);
    model_run_call(&model);
    bool changes = strstr((const char *)model.reply.data, "id") != NULL;
    for_each_row_of (row, call) {
        changes =
            changes || fake_tuples_differ(&o->view.rows.all[row], &model.family[row % FAKE_FAMILY]) != 0;
    }
    call->is_uncertain = model.reply_is_unknown;
    if ((!changes || strcmp((const char *)model.reply.data, "ERR") == 0) &&
        !call_may_reply(call, &model.reply)) {
        buf_append(&call->possible, model.reply.data, model.reply.len + 1);
    }
    buf_deinit(&model.reply);
}

void table_calls_view_changed(struct table_calls *calls, unsigned ids)
{
    list_for_each (it, next, &calls->open) {
        struct table_call *call = list_entry(it, struct table_call, link);
        if (call->index == 0 && !call->is_overtaken && (ids >> fake_row_id(call_first_row(call)) & 1) != 0) {
            note_possible_reply(calls, call);
        }
    }
}

static void check_reply_without_write(struct table_calls *calls, struct table_call *call, struct bytes reply)
{
    struct table_oracle *o = calls->oracle;
    for_each_row_of (row, call) {
        /* Any of several rows could be the lost one. */
        bool is_ambiguous = o->rows[row].rewound && (call->rows & (call->rows - 1)) != 0;
        call->is_uncertain = call->is_uncertain || is_ambiguous || call->sent_us < o->rows[row].restored_us ||
                             !oracle_row_is_certain(o, row, call->known_us);
    }
    if (call->is_uncertain || !call_is_modelled(calls, call)) {
        o->sim->result->replies_unjudged += call->rows != 0;
        return;
    }
    struct buf got = {0};
    table_reply_tidy(o->schema, call->commands, call->n, call->is_transaction, reply, &got);
    o->sim->result->replies_judged++;
    if (!call_may_reply(call, &got)) {
        oracle_fail(o,
            call->rows != 0 ? call_first_row(call) + (unsigned)__builtin_ctz(call->rows)
                            : call->commands[0].row,
            "call %u writes nothing and replies %s, but in SQL it would %s%s", call->number, got.data,
            call->possible.len > 0 ? "reply " : "write",
            call->possible.len > 0 ? (const char *)call->possible.data : "");
    }
    buf_deinit(&got);
}

/* ---- The start and the end of a call ---- */

void table_calls_add(
    struct table_calls *calls, struct table_call *call, uint64_t connection, const struct resp_request *words)
{
    if ((calls->n & (calls->n - 1)) == 0) {
        calls->all = xrealloc(calls->all, (2 * (size_t)calls->n + 1) * sizeof *calls->all);
    }
    calls->all[calls->n++] = call;
    call->number = calls->n;
    call->connection = connection;
    call->words_hash = words != NULL ? hash_words(words) : 0;
    call->generation = calls->oracle->schema->generation;
    call->known_us = UINT64_MAX;
    call->sent_us = calls->oracle->sim->clock.now_us;
    for (unsigned i = 0; i < call->n; i++) {
        call->rows |= model_command_rows(&call->commands[i]);
    }
    list_push_back(&calls->open, &call->link);
    note_possible_reply(calls, call);
}

void table_call_leave_pipeline(struct table_call *call)
{
    call->connection = UINT64_MAX - call->number;
    call->is_overtaken = false;
    call->was_resent = call->is_uncertain = true;
}

void table_calls_answered(struct table_calls *calls, struct table_call *call, struct bytes reply)
{
    struct sim *sim = calls->oracle->sim;
    enum sim_reply_kind kind = sim_reply_kind(reply);
    sim_trace(sim, "call %u of connection %" PRIu64 ": %s -> %s", call->number, call->connection,
        call->text.data, sim_reply_describe(reply).chars);
    list_remove(&call->link);
    /* A refusal, or an error that leaves the id free, tells only of one try. */
    const bool may_be_refused = kind == SIM_REPLY_REFUSED || bytes_begin_with(reply, bytes_from_text("-"));
    if (call->was_resent && may_be_refused && !bytes_begin_with(reply, bytes_from_text("-ERR the id")) &&
        !bytes_begin_with(reply, bytes_from_text("-EXECUTED"))) {
        kind = SIM_REPLY_UNKNOWN;
    }
    const bool is_logged = call->index != 0 || call->has_only_id;
    call->was_refused = kind != SIM_REPLY_UNKNOWN && call->index == 0;
    sim->result->calls_repeated += call->was_resent && kind == SIM_REPLY_DONE && is_logged;
    if (kind != SIM_REPLY_UNKNOWN && is_logged && bytes_hash(reply, 0) != call->reply_hash) {
        sim_history_fail(&sim->history, "call %u is in the log at %" PRIu64 ", but gets another reply",
            call->number, call->index);
    } else if (kind == SIM_REPLY_DONE && call->index == 0) {
        check_reply_without_write(calls, call, reply);
    }
    buf_deinit(&call->possible);
}

/* ---- Evaluations ---- */

/* The evaluation that goes into the open entry if its request is the next one to move. */
static struct {
    struct table_calls *calls;
    const struct group_request *request;
    const struct buf *reply;
    const struct group_context *context;
    struct evaluation evaluation;
} newest;

struct table_call *table_calls_find(const struct table_calls *calls, const struct redis_pending *p)
{
    if (p->d.has_id) {
        const struct bytes id = p->d.request->args[-1];
        const size_t digits = (size_t)((const uint8_t *)memchr(id.data, '.', id.len) - id.data);
        return calls->all[sim_history_number(bytes_of(id.data, digits)) - 1];
    }
    uint64_t hash = hash_words(p->d.request);
    for (uint32_t i = calls->n; i-- > 0;) {
        if (calls->all[i]->connection == p->d.conn->client->id && calls->all[i]->words_hash == hash) {
            return calls->all[i];
        }
    }
    return NULL;
}

static bool call_names_row_key(const struct table_call *call, unsigned row)
{
    for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
        if (c->row == row && (c->form == KIND_HASH || c->verb == VERB_ADD)) {
            return true;
        }
    }
    return false;
}

static bool call_only_adds_to(const struct table_call *call, unsigned row)
{
    for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
        if (c->row == row && c->verb != VERB_ADD) {
            return false;
        }
    }
    return true;
}

/* The call of @e must find the changes of @row before this time. */
static uint64_t evaluation_known_us(const struct evaluation *e, unsigned row)
{
    const uint64_t known_us = e->known_us[row % FAKE_FAMILY], firm_us = e->firm_us[row % FAKE_FAMILY];
    return known_us > firm_us ? known_us : firm_us;
}

/* @is_excused: the node may use old copies. */
static void lower_known_time_of_call(struct evaluation *e, bool is_excused)
{
    for_each_row_of (row, e->call) {
        if (is_excused) {
            e->known_us[row % FAKE_FAMILY] = 0;
        }
        const uint64_t known_us = evaluation_known_us(e, row);
        e->call->known_us = known_us < e->call->known_us ? known_us : e->call->known_us;
    }
}

/* Do the mappings of @g differ from those of @call at most in their maximum ages? */
static bool call_fits_mappings(
    const struct table_calls *calls, const struct table_call *call, const struct group_context *g)
{
    const uint64_t generation = maps_generation(g->state.maps);
    return generation == call->generation ||
           (generation >= calls->reshaped && call->generation >= calls->reshaped);
}

/* An undeleted copy gets these columns only from a load. */
static unsigned columns_kept_while_hidden(const struct fake_table *t)
{
    return t->hides
               ? fake_table_columns(t, ROLE_READS, ROLE_READS) | fake_table_columns(t, ROLE_ONCE, ROLE_ONCE)
               : 0;
}

void table_calls_evaluated(struct table_calls *calls, struct table_call *call, const struct sim_replica *s,
    const struct group_request *r, const struct buf *reply)
{
    const struct sim_node *n = s->node;
    const struct group_context *g = &s->group->context;
    const struct fake_content *primary = n->sim->db.standby ? &n->sim->primary.content : &n->sim->db.content;
    struct evaluation *e = &newest.evaluation;
    newest.calls = calls;
    newest.request = r;
    newest.reply = reply;
    newest.context = g;
    *e = (struct evaluation){.call = call,
        .group = s->index,
        .term = g->term,
        .last_index = raft_last_index(s->io.io.data),
        .writes_before = g->writes_accepted,
        .stamp_ms = r->stamp_ms,
        .owner = primary->sequence.owners[fake_row_id(call_first_row(call))],
        .is_modelled = call_fits_mappings(calls, call, g) && g->state.level == level_max()};
    for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
        const struct map *map = maps_find(g->state.maps, fake_row_owner_key(c->row));
        e->is_modelled = e->is_modelled && map != NULL && map->def->broken == NULL;
        e->is_away = e->is_away || (map != NULL && group_table_is_away(g, map));
    }
    for_each_row_of (row, call) {
        const struct oracle_row *known = &calls->oracle->rows[row];
        /* A new leader must first correct its preloaded collections. The lag includes only SQL's changes. */
        bool awaits_correction = (known->troubled || (!n->sim->config->watch && known->foreign_parts != 0)) &&
                                 changed_members_are_pending(&g->changed_members);
        /* without-postgresql.md lists this case */
        const bool lacks_first_life = !flush_rounds_work(&s->group->rounds, ROUND_FLUSH) &&
                                      calls->oracle->view.rows.all[row].hidden &&
                                      !primary->tuples.all[row].exists;
        bool may_lag =
            awaits_correction ||
            (lacks_first_life && columns_kept_while_hidden(fake_table_of(calls->oracle->schema, row)) != 0);
        call->is_uncertain = call->is_uncertain || may_lag;
        e->was_certain[row % FAKE_FAMILY] = known->copy == COPY_CERTAIN && !may_lag;
        e->found_other[row % FAKE_FAMILY] =
            call_names_row_key(call, row) && table_copies_disagree(g, calls->oracle->schema, row);
        e->found_parts[row % FAKE_FAMILY] =
            table_copy_read(g, calls->oracle->schema, row, &e->found[row % FAKE_FAMILY]);
        e->known_us[row % FAKE_FAMILY] = table_ages_known_us(s, row, call->sent_us);
        e->firm_us[row % FAKE_FAMILY] =
            table_ages_firm_us(s, calls->oracle->schema, call, row, e->found[row % FAKE_FAMILY].exists);
        if (call_only_adds_to(call, row) && table_ages_copy_is_old(g, row) && !e->is_away) {
            e->found_parts[row % FAKE_FAMILY] = 0; /* it must act as without a copy */
        }
        struct key_lookup k;
        key_lookup(g, fake_row_key(calls->oracle->schema, row), VIEW_NEWEST, 0, &k);
        e->found_null[row % FAKE_FAMILY] = k.now.null_row;
    }
    /* In an outage, an old copy is better than an error; and some commands are refused. */
    lower_known_time_of_call(e, e->is_away);
    call->is_uncertain = call->is_uncertain || (e->is_away && !request_is_read_only(r));
    /* Followers may apply a write before the leader, which has then not acknowledged it. */
    const struct sim_group_history *log = &n->sim->history.groups[s->index];
    bool is_behind = g->term == log->term && g->state.applied_index < log->newest;
    call->is_uncertain = call->is_uncertain || !e->is_modelled || is_behind;
}

/* The linker puts this in the place of request_move: see sim_defects.c. */
__typeof__(request_move) __real_request_move, __wrap_request_move;
void __wrap_request_move(struct group_request *r, enum request_state next, struct list *list)
{
    const struct proposal *open = r == newest.request ? newest.context->overlay.open : NULL;
    if (open != NULL && list == &open->writers) {
        struct evaluation *e = xmalloc(sizeof *e);
        *e = newest.evaluation;
        e->proposal = open->seq;
        e->writes_end = open->n_writes;
        e->has_only_id = e->call->resend != NULL && newest.context->writes_accepted == e->writes_before;
        buf_append(&e->reply, newest.reply->data, newest.reply->len);
        list_push_back(&newest.calls->proposed, &e->link);
    }
    __real_request_move(r, next, list);
}

void table_calls_excuse_copies(const struct group_request *r)
{
    struct evaluation *e = &newest.evaluation;
    if (r != newest.request) {
        return;
    }
    lower_known_time_of_call(e, true);
    /* The node does not tell which copy was old. */
    bool depends_on_all = e->is_modelled && call_is_modelled(newest.calls, e->call);
    for_each_row_of (row, e->call) {
        depends_on_all = depends_on_all && e->firm_us[row % FAKE_FAMILY] != 0;
    }
    if (depends_on_all) {
        oracle_fail(newest.calls->oracle, e->call->commands[0].row,
            "call %u computes a write from an old copy", e->call->number);
    }
}

void table_calls_end_evaluation(void)
{
    newest.request = NULL;
}

static void evaluation_free(struct evaluation *e)
{
    list_remove(&e->link);
    buf_deinit(&e->reply);
    free(e);
}

/* ---- Calls in the log ---- */

static bool calls_share_key(const struct table_call *a, const struct table_call *b)
{
    /* A script may declare only its first key. */
    const struct table_command *x = a->commands, *y = b->commands;
    bool is_whole = x->form >= KIND_SET && x->verb != VERB_ADD && y->verb != VERB_ADD;
    return a->connection == b->connection && x->form == y->form && x->form != KIND_NONE &&
           (x->form >= KIND_SET ? is_whole && x->row / FAKE_MEMBERS == y->row / FAKE_MEMBERS
                                : x->row == y->row);
}

/* The earlier calls of the pipeline on this key have run, and the later ones have not. */
static void order_pipeline(struct table_calls *calls, const struct table_call *logged)
{
    list_for_each (it, next, &calls->open) {
        struct table_call *call = list_entry(it, struct table_call, link);
        if (call->number < logged->number && calls_share_key(call, logged)) {
            call->is_overtaken = true;
        } else if (call->number > logged->number && calls_share_key(call, logged)) {
            buf_clear(&call->possible);
        }
    }
}

/* Check the rows that the leader has found, and let @model find them. False: the leader may have found
 * something else, of which only the reply tells. */
static bool take_found_rows(struct table_calls *calls, const struct evaluation *e, struct model_call *model)
{
    struct table_oracle *o = calls->oracle;
    bool is_known = true;
    for_each_row_of (row, e->call) {
        const struct fake_table *t = fake_table_of(o->schema, row);
        struct fake_tuple *tuple = &model->family[row % FAKE_FAMILY], wanted = model_readable(t, tuple);
        const struct fake_tuple *found = &e->found[row % FAKE_FAMILY], got = model_readable(t, found);
        unsigned parts = e->found_parts[row % FAKE_FAMILY];
        /* A drop that was proposed after the evaluation is concurrent with the call. */
        bool is_certain = o->rows[row].dropped_index <= e->last_index && e->was_certain[row % FAKE_FAMILY] &&
                          oracle_row_is_certain(o, row, evaluation_known_us(e, row));
        if (is_certain && (fake_tuples_differ(&wanted, &got) & parts & ~columns_kept_while_hidden(t)) != 0) {
            oracle_fail(o, row, "call %u finds %s, but single statements make %s", e->call->number,
                fake_tuple_describe(&got).chars, fake_tuple_describe(&wanted).chars);
        }
        if (e->is_away && tuple->hidden && fake_table_has_members(t)) {
            oracle_doubt(o, row, PART_ALL); /* a collection does not tell a hidden row from a missing one */
            is_certain = false;
        }
        /* In an outage, no command waits for a computed DEFAULT. */
        bool lacks_default = found->exists &&
                             (fake_tuples_differ(tuple, found) & parts & fake_table_computed(t)) != 0 &&
                             (e->is_away || o->sim->has_skipped_waits || o->rows[row].refused_index != 0);
        if (is_certain && !o->rows[row].rewound && !lacks_default) {
            continue;
        }
        is_known = false;
        if (parts != 0 && found->exists && !tuple->exists && t->hides && o->rows[row].copy == COPY_CERTAIN) {
            o->rows[row].copy =
                COPY_AWAITS_CLEAN; /* until its flush, a delete seems to have hidden the row */
        }
        if (parts == 0 && !wanted.exists && fake_table_columns(t, ROLE_ONCE, ROLE_ONCE) != 0) {
            oracle_doubt(
                o, row, fake_table_columns(t, ROLE_ONCE, ROLE_ONCE)); /* a blind copy may have old ones */
        }
        /* The cache may insert a child again, in case of a cascade. A member has two copies, which may
         * differ. */
        if (e->found_other[row % FAKE_FAMILY] || (parts != 0 && !wanted.exists && found->exists &&
                                                     (fake_table_has_members(t) || t->link != LINK_NONE))) {
            oracle_doubt(o, row, PART_ALL);
        }
        if (parts != 0 && found->exists && !wanted.exists &&
            fake_table_columns(t, ROLE_HIGHEST, ROLE_FOLLOWS) != 0) {
            oracle_doubt(o, row,
                fake_table_columns(t, ROLE_HIGHEST, ROLE_FOLLOWS)); /* they meet the copy, not the DEFAULT */
        }
        if (parts != 0 && (found->exists || wanted.exists)) {
            *tuple = *found;
        }
    }
    return is_known;
}

/* Has @e written a record for wb.dropped about @row? */
static bool writes_record_row(const struct evaluation *e, const Wblog__Writes *writes, unsigned row)
{
    for (size_t i = e->writes_begin; i < e->writes_end; i++) {
        const Wblog__Write *w = writes->writes[i];
        if (key_is_inner_of(pb_bytes(w->key), INNER_DROPPED) &&
            fake_record_parse(pb_bytes(w->value)).row == (int)row) {
            return true;
        }
    }
    return false;
}

/* See model_call.logged_rows. A write of @e may have replaced that of an earlier call. */
static unsigned find_logged_rows(const struct evaluation *e, const Wblog__Writes *writes)
{
    unsigned rows = 0;
    for (size_t i = 0; i < e->writes_end; i++) {
        const int row = fake_row_of_key(pb_bytes(writes->writes[i]->key));
        if (row >= 0 && fake_row_id((unsigned)row) == fake_row_id(call_first_row(e->call))) {
            rows |= 1U << (unsigned)row % FAKE_FAMILY;
        }
    }
    return rows;
}

static void add_statements(struct table_calls *calls, const struct evaluation *e,
    const struct model_call *model, const Wblog__Writes *writes)
{
    struct table_oracle *o = calls->oracle;
    for (const struct row_statement *sql = model->statements; sql < model->statements + model->n_statements;
        sql++) {
        struct logged_statement s = {
            .sql = *sql, .index = e->call->index, .call = e->call->number, .sent_us = e->call->sent_us};
        if (sql->verb == SQL_INSERT && e->found_null[sql->row % FAKE_FAMILY]) {
            s.sql.verb = SQL_UPSERT; /* a condition guards only the insert of a row, not a column */
        }
        if (sql->verb == SQL_INSERT && sql->is_whole && e->is_away &&
            e->found_parts[sql->row % FAKE_FAMILY] == 0) {
            s.sql.verb =
                SQL_UPSERT; /* without its row, a whole value cannot know that its serial id is new */
        }
        s.owner = fake_row_table(sql->row) == 0 ? e->owner : 0;
        s.has_own_record = writes_record_row(e, writes, sql->row);
        if (sql->finds_no_row && s.has_own_record) {
            s.dropped_index = s.index;
        } else if (((o->rows[sql->row].foreign_parts & PART_LIFE) != 0 ||
                       o->rows[sql->row].copy != COPY_CERTAIN) &&
                   s.has_own_record) {
            oracle_doubt(o, sql->row, PART_ALL); /* the cache takes a missing row for a soft-deleted one */
        }
        const int parent = fake_row_parent(o->schema, sql->row, &o->view.rows.all[sql->row]);
        oracle_add(o, s);
        const struct fake_tuple *after = &o->view.rows.all[sql->row];
        if (parent >= 0 && after->exists && fake_row_parent(o->schema, sql->row, after) != parent) {
            sim_faults_lock_moved_row(o->sim, fake_row_key(o->schema, sql->row));
        }
    }
}

static void add_expiry(struct table_oracle *o, unsigned row, uint64_t index, uint64_t stamp_ms, bool was_live)
{
    const struct row_statement sql = {
        .verb = SQL_DELETE_IF_EXPIRED, .row = row, .time_ms = stamp_ms, .was_live = was_live};
    oracle_add(o, (struct logged_statement){.sql = sql, .index = index});
}

/* Give the oracle what is known of a call that is beyond the model: at most, it adds its amounts. */
static void add_unknown_statements(struct table_calls *calls, const struct table_call *call)
{
    for_each_row_of (row, call) {
        struct row_statement sql = {
            .verb = SQL_UNKNOWN, .row = row, .parts = PART_ALL, .increments = PART_COLUMNS};
        for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
            bool adds = c->row == row && (c->verb == VERB_INCREMENT || c->verb == VERB_ADD);
            for (unsigned column = 0; column < FAKE_COLUMNS && adds; column++) {
                sql.values[column] += (c->columns >> column & 1) != 0 ? c->values[column] : 0;
            }
        }
        if (!call_is_modelled(calls, call)) {
            calls->oracle->rows[row].unmodelled = true;
        }
        oracle_add(calls->oracle, (struct logged_statement){.sql = sql, .index = call->index});
    }
}

/* False: the call is beyond the model. */
static bool judge_logged_call(
    struct table_calls *calls, const struct evaluation *e, const Wblog__Writes *writes)
{
    struct table_oracle *o = calls->oracle;
    struct table_call *call = e->call;
    for_each_row_of (row, call) {
        const struct fake_tuple *tuple = &o->view.rows.all[row];
        bool has_expired = tuple->expires_ms != 0 && tuple->expires_ms <= e->stamp_ms;
        if (has_expired && (o->rows[row].foreign_parts & PART_EXPIRY) != 0) {
            oracle_doubt(o, row, PART_ALL); /* the copy may lack that expiry */
        } else if (e->found_parts[row % FAKE_FAMILY] == 0 && fake_table_of(o->schema, row)->expires) {
            add_expiry(o, row, call->index, e->stamp_ms, false); /* a blind write cannot look */
        }
    }
    struct model_call model = model_of_call(calls, call);
    bool is_known = take_found_rows(calls, e, &model);
    struct buf got = {0};
    model.stamp_ms = e->stamp_ms;
    model.logged_rows = find_logged_rows(e, writes);
    model_run_call(&model);
    table_reply_tidy(o->schema, call->commands, call->n, call->is_transaction, buf_bytes(&e->reply), &got);
    /* The model's only error is a refusal, which logs nothing. Others leave a script's earlier writes. */
    const bool is_refused = strcmp((const char *)model.reply.data, "ERR") == 0;
    bool fits =
        !model.reply_is_unknown && !is_refused && bytes_equal(buf_bytes(&got), buf_bytes(&model.reply));
    if (fits) {
        add_statements(calls, e, &model, writes);
    } else if (is_known && !model.reply_is_unknown) {
        oracle_fail(o, call->commands[0].row, "call %u replies %s, but single statements reply %s",
            call->number, got.data, model.reply.data);
    }
    o->sim->result->replies_judged += fits && is_known;
    o->sim->result->replies_unjudged += !fits || !is_known;
    buf_deinit(&got);
    buf_deinit(&model.reply);
    return fits;
}

static void add_events(struct table_calls *calls, const struct evaluation *e, const Wblog__Writes *writes)
{
    const struct table_call *call = e->call;
    const bool has_failed = e->reply.data[0] == '-'; /* a script ends at its first error */
    size_t first = e->writes_begin;
    for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
        if (c->verb != VERB_APPEND) {
            continue;
        }
        size_t i = first;
        while (i < e->writes_end && fake_row_of_key(pb_bytes(writes->writes[i]->key)) != (int)c->row) {
            i++;
        }
        if (i < e->writes_end) {
            table_events_add(calls->events, pb_bytes(writes->writes[i]->key),
                fake_table_of(calls->oracle->schema, c->row), c, call->is_transaction);
            first = i + 1;
        } else if (!has_failed && e->is_modelled && call_is_modelled(calls, call)) {
            oracle_fail(calls->oracle, c->row, "the event of call %u is not in the log", call->number);
        }
    }
}

static void log_call(
    struct table_calls *calls, const struct evaluation *e, uint64_t index, const Wblog__Writes *writes)
{
    struct table_oracle *o = calls->oracle;
    struct table_call *call = e->call;
    sim_trace(o->sim, "call %u: at %" PRIu64 " %s", call->number, index, call->text.data);
    const bool is_logged = call->index != 0 || call->has_only_id;
    if (is_logged || call->was_refused || call->is_overtaken) {
        sim_history_fail(&o->sim->history, "call %u is executed %s", call->number,
            is_logged           ? "twice"
            : call->was_refused ? "after a reply without a write"
                                : "out of the order of its pipeline");
    }
    call->reply_hash = bytes_hash(buf_bytes(&e->reply), 0);
    if (e->has_only_id) {
        call->has_only_id = true;
        return;
    }
    call->index = index;
    void (*view_changed)(struct table_oracle *, unsigned) = o->view_changed;
    o->view_changed = NULL; /* nobody may see half of a transaction */
    if (!e->is_modelled || !call_is_modelled(calls, call) || !judge_logged_call(calls, e, writes)) {
        add_unknown_statements(calls, call);
    }
    o->view_changed = view_changed;
    order_pipeline(calls, call);
    table_calls_view_changed(calls, ~0U);
}

/* Of the masks in the log, this uses only the reason that the leader gives for a delete of its own. */
static void log_expiries(
    struct table_calls *calls, uint64_t index, const Wblog__Entry *entry, size_t first, size_t end)
{
    struct table_oracle *o = calls->oracle;
    for (Wblog__Write **w = entry->writes->writes + first; w < entry->writes->writes + end; w++) {
        int row = fake_row_of_key(pb_bytes((*w)->key));
        if (row >= 0 && !(*w)->has_value && (*w)->changed_columns == CHANGED_EXPIRED) {
            sim_trace(o->sim, "%s: at %" PRIu64 " it expires", oracle_key(o, (unsigned)row), index);
            o->sim->result->rows_expired++;
            add_expiry(o, (unsigned)row, index, entry->stamp_ms,
                !oracle_row_is_certain(o, (unsigned)row, 0) ||
                    (o->rows[row].foreign_parts & PART_EXPIRY) != 0);
        }
    }
}

void table_calls_logged(struct table_calls *calls, uint32_t group, uint64_t index, const Wblog__Entry *entry)
{
    size_t done = 0;
    list_for_each (it, next, &calls->proposed) {
        struct evaluation *e = list_entry(it, struct evaluation, link);
        if (e->group != group || e->term > entry->term ||
            (e->term == entry->term && e->proposal > entry->proposal)) {
            continue;
        }
        if (e->term == entry->term && e->proposal == entry->proposal) {
            log_expiries(calls, index, entry, done, e->writes_end);
            e->writes_begin = (uint32_t)done;
            log_call(calls, e, index, entry->writes);
            if (!e->has_only_id) {
                add_events(calls, e, entry->writes);
            }
            done = e->writes_end;
        }
        evaluation_free(e);
    }
    if (done < entry->writes->n_writes) {
        log_expiries(calls, index, entry, done, entry->writes->n_writes);
    }
}

void table_calls_init(struct table_calls *calls, struct table_oracle *oracle, struct table_events *events)
{
    *calls = (struct table_calls){.oracle = oracle, .events = events};
    list_init(&calls->open);
    list_init(&calls->proposed);
}

void table_calls_deinit(struct table_calls *calls)
{
    list_for_each (it, next, &calls->proposed) {
        evaluation_free(list_entry(it, struct evaluation, link));
    }
    for (uint32_t i = 0; i < calls->n; i++) {
        if (calls->all[i]->resend != NULL) {
            arena_deinit(&calls->all[i]->resend->arena);
            free(calls->all[i]->resend);
        }
        buf_deinit(&calls->all[i]->text);
        free(calls->all[i]);
    }
    free(calls->all);
}
