/* The clients of mapped collections. Each has one request at a time, which it gives to a group directly, and
 * only once. Transactions change values as the Redis commands do.
 *
 * The checks must know each transaction in the log, also if its client gets no answer. So transactions are
 * noted when their entry is proposed. Requests have no deadline, which would take them out of their entry. */
#include "cluster-tests/sim/workloads/sim_collections.h"
#include "node/group/group_private.h"
#include "node/state/values/value_set.h"
#include "proto/base/alloc.h"

enum { FIRST_COLLECTION_CONNECTION = 400, COLLECTION_CONNECTIONS = 4, VALUE_MAX = 9999, AMOUNT_MAX = 99 };

/* ---- Commands ---- */

/* The member of the lowest rank; in a hash, the first one. */
static unsigned member_to_pop(const struct transaction_value *now, const struct fake_collection *content)
{
    if (now->type == VALUE_HASH) {
        return (unsigned)__builtin_ctz(content->members);
    }
    struct set_member first;
    set_range(now->value, 0, 1, &first);
    return (unsigned)member_id(first.name);
}

/* What @step makes of @content, which is that of @now. */
static struct fake_collection content_after_step(
    const struct collection_step *step, const struct transaction_value *now, struct fake_collection content)
{
    if (step->act == COLLECTION_POP && content.members != 0) {
        fake_collection_remove(&content, member_to_pop(now, &content));
    }
    for (unsigned m = 0; m < COLLECTION_MEMBERS; m++) {
        bool named = (step->members >> m & 1) != 0;
        if (step->act == COLLECTION_DELETE || (named && step->act == COLLECTION_REMOVE)) {
            fake_collection_remove(&content, m);
        } else if (named && step->act == COLLECTION_PUT) {
            fake_collection_put(&content, m, step->value);
        } else if (named && step->act == COLLECTION_INCREMENT) {
            fake_collection_put(&content, m, content.values[m] + step->value);
        }
    }
    return content;
}

/* Give the @n members @names of @value what they have in @next. Either all are removed, or none. */
static struct value *change_nodes(struct value *value, uint8_t type, const struct bytes *names, uint32_t n,
    const struct fake_collection *next)
{
    struct set_member members[COLLECTION_MEMBERS];
    struct field fields[COLLECTION_MEMBERS];
    struct fake_text texts[COLLECTION_MEMBERS];
    bool removes = !fake_collection_has(next, (unsigned)member_id(names[0]));
    for (uint32_t i = 0; i < n; i++) {
        int32_t number = next->values[member_id(names[i])];
        texts[i] = fake_text_of((uint64_t)number);
        members[i] = (struct set_member){names[i], removes ? SET_ABSENT : number};
        fields[i] = (struct field){.name = names[i], .value = bytes_from_text(texts[i].chars)};
    }
    if (type != VALUE_HASH) {
        return set_change(value, type, members, n);
    }
    uint32_t count;
    return removes ? value_hash_remove(value, names, n, &count) : value_hash_set(value, fields, n, &count);
}

static void write_step(struct collection_client *client, struct transaction *t,
    const struct collection_step *step, struct value *value, const struct fake_collection *next)
{
    struct collection_effect *effect = &client->effect;
    unsigned changed = fake_collections_differ(&effect->after[step->key], next);
    uint8_t type = collection_value_type(effect->ids[step->key]);
    struct bytes names[COLLECTION_MEMBERS];
    struct transaction_change change = {.fields = names, .step = 1};
    for (unsigned m = 0; m < COLLECTION_MEMBERS; m++) {
        if ((changed >> m & 1) != 0) {
            names[change.n_fields++] = member_name(m);
        }
    }
    struct fake_text amount = fake_text_of((uint64_t)step->value);
    if (step->act == COLLECTION_INCREMENT) {
        change.increment = bytes_from_text(amount.chars);
    }
    if (step->act == COLLECTION_DELETE) {
        transaction_delete(t, client->keys[step->key]);
    } else {
        value = change_nodes(value, type, names, (uint32_t)change.n_fields, next);
        transaction_update(t, client->keys[step->key], type, value, 0, &change);
    }
    effect->after[step->key] = *next;
    effect->wrote = true;
}

/* Read the @key'th key, which must have the transaction's own writes. */
static struct transaction_value read_own_writes(
    struct collection_client *client, struct transaction *t, unsigned key)
{
    unsigned id = client->effect.ids[key];
    struct transaction_value now;
    transaction_get(t, client->keys[key], &now);
    struct fake_collection found = sim_collections_decode(client->collections, id, now.type, now.value);
    sim_collections_expect(client->collections, id, ALL_MEMBERS, &found, &client->effect.after[key],
        "after its own writes, a transaction finds");
    return now;
}

static void run_step(
    struct collection_client *client, struct transaction *t, const struct collection_step *step)
{
    struct transaction_value now = read_own_writes(client, t, step->key);
    const struct fake_collection *content = &client->effect.after[step->key];
    struct fake_collection next = content_after_step(step, &now, *content);
    if (step->act == COLLECTION_EXPIRE && now.value != NULL) {
        transaction_update(t, client->keys[step->key], now.type, value_ref(now.value),
            transaction_now_ms(t) + 1000, &(struct transaction_change){.expiry = true});
        client->effect.refused = true;
    } else if (fake_collections_differ(content, &next) != 0) {
        write_step(client, t, step, now.value, &next);
    }
}

static enum status evaluate_steps(struct group_request *request, struct transaction *t)
{
    struct collection_client *client = list_entry(request, struct collection_client, request);
    struct collection_effect *effect = &client->effect;
    effect->wrote = effect->refused = false;
    for (unsigned i = 0; i < effect->n; i++) {
        struct transaction_value now;
        transaction_get(t, client->keys[i], &now);
        effect->before[i] = effect->after[i] =
            sim_collections_decode(client->collections, effect->ids[i], now.type, now.value);
        effect->versions[i] = now.version_known ? now.version : 0;
    }
    for (unsigned i = 0; i < client->n_steps && !effect->refused; i++) {
        run_step(client, t, &client->steps[i]);
    }
    for (unsigned i = 0; i < effect->n && effect->wrote && !effect->refused; i++) {
        read_own_writes(client, t, i);
    }
    return STATUS_OK;
}

/* ---- Requests ---- */

static void on_collection_request_done(struct group_request *r)
{
    struct collection_client *client = list_entry(r, struct collection_client, request);
    struct sim_collections *c = client->collections;
    client->state = COLLECTION_CLIENT_IDLE;
    if (r->status == STATUS_OK && client->effect.refused) {
        sim_history_fail(&c->sim->history, "%s: an expiry is accepted", client->names[0].chars);
    } else if (r->status == STATUS_OK && r->op == GROUP_TRANSACTION) {
        sim_collections_check_answer(client);
    } else if (r->status == STATUS_INTERNAL || r->status == STATUS_TOO_BIG ||
               (r->status == STATUS_INVALID && !client->effect.refused) ||
               (r->status != STATUS_OK && client->is_last)) {
        sim_history_fail(&c->sim->history, "%s: a request ends with %s: %s", client->names[0].chars,
            status_name((int)r->status), r->message != NULL ? r->message : "");
    }
    operation_result_clear(&client->result);
}

void sim_collections_proposed(const struct sim_replica *s, uint64_t index)
{
    struct sim_collections *c = s->node->sim->collections;
    struct proposal *open = s->group->context.overlay.open;
    if (c == NULL || open == NULL) {
        return;
    }
    list_for_each (it, next, &open->writers) {
        struct group_request *r = list_entry(it, struct group_request, link);
        if (r->done == on_collection_request_done) {
            struct collection_client *client = list_entry(r, struct collection_client, request);
            c->proposals = xrealloc(c->proposals, (c->n_proposals + 1) * sizeof *c->proposals);
            c->proposals[c->n_proposals++] = (struct collection_proposal){.effect = client->effect,
                .client = client,
                .group = s->index,
                .number = client->number,
                .index = index,
                .term = s->group->context.term};
        }
    }
}

static void send_collection_request(struct collection_client *client)
{
    struct sim_collections *c = client->collections;
    struct sim *sim = c->sim;
    uint32_t group = c->facts[client->effect.ids[0]].group;
    struct sim_replica *s =
        client->is_last ? sim_ready_leader(sim, group) : sim_client_draw_replica(sim, group, client->stale);
    if (s == NULL) {
        return;
    }
    struct group_request *r = &client->request;
    *r = (struct group_request){.op = client->op,
        .conn_id = FIRST_COLLECTION_CONNECTION + sim_random(&sim->clock, COLLECTION_CONNECTIONS),
        .stale = client->stale,
        .n = client->effect.n,
        .keys = client->keys,
        .done = on_collection_request_done};
    if (client->op == GROUP_READ) {
        r->results = &client->result;
        r->read.type = VALUE_HASH;
    } else {
        r->transaction =
            (struct group_transaction){.evaluate = evaluate_steps, .read_only = client->n_steps == 0};
    }
    client->known = client->stale ? 0 : c->known[group];
    client->state = COLLECTION_CLIENT_WAITS;
    group_submit(s->group, r);
    sim_node_schedule_turn(s->node);
}

/* ---- Drawing ---- */

static void add_collection_key(struct collection_client *client, unsigned id, struct fake_text name)
{
    unsigned i = client->effect.n++;
    client->effect.ids[i] = id;
    client->names[i] = name;
    client->keys[i] = bytes_from_text(client->names[i].chars);
}

static void begin_collection_request(struct collection_client *client)
{
    *client = (struct collection_client){.collections = client->collections,
        .state = COLLECTION_CLIENT_SENDS,
        .op = GROUP_TRANSACTION,
        .number = ++client->collections->requests};
}

static struct collection_step draw_step(struct collection_client *client)
{
    static const enum collection_act acts[] = {COLLECTION_PUT, COLLECTION_PUT, COLLECTION_PUT,
        COLLECTION_INCREMENT, COLLECTION_INCREMENT, COLLECTION_INCREMENT, COLLECTION_REMOVE, COLLECTION_POP};
    struct sim_clock *clock = &client->collections->sim->clock;
    struct collection_step step = {.act = acts[sim_random(clock, sizeof acts / sizeof *acts)],
        .key = (unsigned)sim_random(clock, client->effect.n),
        .members = 1U << sim_random(clock, COLLECTION_MEMBERS)};
    if (sim_chance(clock, 40)) {
        step.act = sim_chance(clock, 600) ? COLLECTION_DELETE : COLLECTION_EXPIRE;
    }
    if (collection_kind_of(client->effect.ids[step.key]) != KIND_SET) {
        step.value = (int32_t)sim_between(clock, 1, step.act == COLLECTION_PUT ? VALUE_MAX : AMOUNT_MAX);
    } else if (step.act == COLLECTION_INCREMENT) {
        step.act = COLLECTION_PUT;
    }
    while (step.act != COLLECTION_INCREMENT && sim_chance(clock, 300)) {
        step.members |= 1U << sim_random(clock, COLLECTION_MEMBERS);
    }
    return step;
}

static void draw_collection_request(struct collection_client *client)
{
    struct sim_collections *c = client->collections;
    struct sim_clock *clock = &c->sim->clock;
    unsigned row = sim_collections_draw_row(c), id = row / COLLECTION_MEMBERS;
    begin_collection_request(client);
    if (sim_chance(clock, 50)) { /* so that clean copies of single rows are in memory, too */
        client->op = GROUP_READ;
        add_collection_key(client, id, c->row_keys[row]);
        return;
    }
    add_collection_key(client, id, collection_key(id));
    unsigned other = (unsigned)sim_random(clock, COLLECTIONS);
    if (other != id && c->facts[other].group == c->facts[id].group && sim_chance(clock, 300)) {
        add_collection_key(client, other, collection_key(other));
    }
    if (sim_chance(clock, 350) || c->writes == COLLECTION_WRITES_MAX) {
        client->stale = sim_chance(clock, 100);
        return;
    }
    c->writes++;
    do {
        client->steps[client->n_steps++] = draw_step(client);
    } while (client->n_steps < COLLECTION_STEPS_MAX && sim_chance(clock, 300));
}

void collection_client_read_last(struct collection_client *client, unsigned id)
{
    begin_collection_request(client);
    add_collection_key(client, id, collection_key(id));
    client->is_last = true;
}

void collection_client_turn(struct collection_client *client)
{
    struct sim *sim = client->collections->sim;
    if (client->state == COLLECTION_CLIENT_IDLE && !sim->faults_over &&
        sim_chance(&sim->clock, sim->fault_free ? 20 : 120)) {
        draw_collection_request(client);
    }
    if (client->state == COLLECTION_CLIENT_SENDS) {
        send_collection_request(client);
    }
}
