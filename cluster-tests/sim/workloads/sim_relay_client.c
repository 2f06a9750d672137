/* Plain clients. Each keeps a connection to some node, and sends pipelines in which many commands share a
 * key, and many writes change nothing. */

#include "cluster-tests/sim/workloads/sim_members.h"
#include "cluster-tests/sim/workloads/sim_relay.h"

enum {
    PIPELINE_MAX = 8,
    CALLS_MAX = 8, /* the most unanswered commands with which it sends a new pipeline */
    AIMED_CALLS_MAX = 64,
    MOVE_PERMILLE = 20,
    HANG_UP_PERMILLE = 2,
};

/* ---- Calls ---- */

static void on_plain_reply(struct sim_resp *request, struct bytes reply)
{
    struct plain_client *c = list_entry(request->connection, struct plain_client, connection);
    if (request->data != NULL && !sim_relay_check_reply(c, request->data, reply)) {
        c->refused = true;
    }
}

static void add_word(struct sim_resp *call, const char *word)
{
    sim_resp_add(call, bytes_from_text(word));
}

static struct sim_resp *call_create(struct plain_client *c, const char *command)
{
    struct sim_resp *call = sim_resp_create(&c->connection);
    add_word(call, command);
    return call;
}

/* The reply of @request has the results of the @n @steps. */
static void call_send(struct sim_resp *request, const struct plain_step *steps, unsigned n)
{
    struct plain_call *call = request->data = arena_alloc(&request->resp.arena, sizeof *call);
    for (call->n = 0; call->n < n; call->n++) {
        call->steps[call->n] = steps[call->n];
        sim_relay_note_step(
            list_entry(request->connection, struct plain_client, connection), &call->steps[call->n]);
    }
    sim_resp_send(request);
}

/* ---- Commands ---- */

static const struct {
    const char *command, *option;
} act_words[] = {[PLAIN_GET] = {"GET", NULL},
    [PLAIN_SET] = {"SET", NULL},
    [PLAIN_SET_NX] = {"SET", "NX"},
    [PLAIN_SET_XX] = {"SET", "XX"},
    [PLAIN_APPEND] = {"APPEND", NULL},
    [PLAIN_DEL] = {"DEL", NULL},
    [PLAIN_INCR] = {"INCR", NULL}};

static struct plain_step make_step(struct plain_client *c, enum plain_act act, unsigned key)
{
    bool has_text = act != PLAIN_GET && act != PLAIN_DEL && act != PLAIN_INCR;
    return (struct plain_step){
        .act = act, .key = key, .serial = has_text ? sim_history_serial(&c->relay->sim->history) : 0};
}

static struct plain_step draw_step(struct plain_client *c, unsigned key)
{
    static const enum plain_act of_lists[] = {PLAIN_GET, PLAIN_GET, PLAIN_GET, PLAIN_SET, PLAIN_SET,
        PLAIN_SET_NX, PLAIN_SET_XX, PLAIN_APPEND, PLAIN_APPEND, PLAIN_DEL, PLAIN_DEL, PLAIN_DEL};
    struct sim_clock *clock = &c->relay->sim->clock;
    if (key < PLAIN_COUNTERS) {
        return make_step(c, key < PLAIN_TWINS && sim_chance(clock, 300) ? PLAIN_INCR : PLAIN_GET, key);
    }
    return make_step(c, of_lists[sim_random(clock, sizeof of_lists / sizeof *of_lists)], key);
}

static void add_text(struct sim_resp *call, const struct plain_step *step)
{
    char text[SIM_VALUE_BYTES];
    if (step->serial != 0) {
        sim_value_text(SIM_LIST, step->serial, text);
        add_word(call, text);
    }
}

static struct sim_resp *call_of_step(struct plain_client *c, const struct plain_step *step)
{
    struct sim_resp *call = call_create(c, act_words[step->act].command);
    add_word(call, sim_relay_key(c->relay, step->key)->name);
    add_text(call, step);
    if (act_words[step->act].option != NULL) {
        add_word(call, act_words[step->act].option);
    }
    return call;
}

static void send_multi(struct plain_client *c, const struct plain_step steps[2])
{
    if (sim_chance(&c->relay->sim->clock, 200)) {
        struct sim_resp *watch = call_create(c, "WATCH");
        add_word(watch, sim_relay_key(c->relay, steps[0].key)->name);
        sim_resp_send(watch);
    }
    sim_resp_send(call_create(c, "MULTI"));
    sim_resp_send(call_of_step(c, &steps[0]));
    sim_resp_send(call_of_step(c, &steps[1]));
    call_send(call_create(c, "EXEC"), steps, 2);
}

/* The script may leave its second key out of KEYS. */
static void send_script(struct plain_client *c, const struct plain_step steps[2])
{
    static const char source[] =
        "local keys, results, at = {KEYS[1], KEYS[2] or ARGV[1]}, {}, KEYS[2] and 1 or 2\n"
        "for i = 1, 2 do\n"
        "  local words = {}\n"
        "  for word in ARGV[at + i - 1]:gmatch('%S+') do words[#words + 1] = word end\n"
        "  results[i] = redis.call(words[1], keys[i], unpack(words, 2))\n"
        "end\n"
        "return results";
    bool declares = sim_chance(&c->relay->sim->clock, 500);
    struct sim_resp *call = call_create(c, "EVAL");
    add_word(call, source);
    add_word(call, declares ? "2" : "1");
    add_word(call, sim_relay_key(c->relay, steps[0].key)->name);
    add_word(call, sim_relay_key(c->relay, steps[1].key)->name);
    for (const struct plain_step *step = steps; step < steps + 2; step++) {
        char text[SIM_VALUE_BYTES] = "", words[2 * SIM_VALUE_BYTES];
        const char *option = act_words[step->act].option;
        if (step->serial != 0) {
            sim_value_text(SIM_LIST, step->serial, text);
        }
        snprintf(words, sizeof words, "%s %s %s", act_words[step->act].command, text,
            option != NULL ? option : "");
        add_word(call, words);
    }
    call_send(call, steps, 2);
}

static unsigned own_key(const struct plain_client *c, unsigned i)
{
    return PLAIN_COUNTERS + c->index * PLAIN_OWN_KEYS + i % PLAIN_OWN_KEYS;
}

/* MGET or MSET of own keys in two slots. */
static void send_to_many(struct plain_client *c, enum plain_act act)
{
    unsigned first = (unsigned)sim_random(&c->relay->sim->clock, PLAIN_OWN_KEYS);
    struct sim_resp *call = call_create(c, act == PLAIN_GET ? "MGET" : "MSET");
    struct plain_step steps[PLAIN_STEPS_MAX];
    for (unsigned i = 0; i < PLAIN_STEPS_MAX; i++) {
        steps[i] = make_step(c, act, own_key(c, first + i));
        add_word(call, sim_relay_key(c->relay, steps[i].key)->name);
        add_text(call, &steps[i]);
    }
    call_send(call, steps, PLAIN_STEPS_MAX);
}

static void send_command(struct plain_client *c, unsigned key)
{
    struct sim_clock *clock = &c->relay->sim->clock;
    bool twins = key >= PLAIN_TWINS && key < PLAIN_COUNTERS;
    uint64_t die = sim_random(clock, 100);
    if (die < 8) {
        send_to_many(c, die < 4 ? PLAIN_GET : PLAIN_SET);
        return;
    }
    struct plain_step steps[2] = {draw_step(c, key)};
    if (die >= (twins ? 60 : 25)) {
        call_send(call_of_step(c, &steps[0]), steps, 1);
        return;
    }
    steps[1] = draw_step(c, key ^ 1);
    if (twins && sim_chance(clock, 500)) {
        steps[0].act = steps[1].act = PLAIN_INCR;
    }
    if (die % 2 == 0) {
        send_multi(c, steps);
    } else {
        send_script(c, steps);
    }
}

static unsigned draw_key(struct plain_client *c)
{
    unsigned i = (unsigned)sim_random(&c->relay->sim->clock, PLAIN_COUNTERS + 2 * PLAIN_OWN_KEYS);
    return i < PLAIN_COUNTERS ? i : own_key(c, i);
}

static void send_pipeline(struct plain_client *c)
{
    struct sim_clock *clock = &c->relay->sim->clock;
    unsigned hot = draw_key(c);
    for (uint64_t left = sim_between(clock, 1, PIPELINE_MAX); left > 0; left--) {
        send_command(c, sim_chance(clock, 700) ? hot : draw_key(c));
    }
}

/* These reads show writes that were lost, or ran late. */
static void read_all_keys(struct plain_client *c)
{
    c->reads_all = true;
    for (unsigned i = 0; i < PLAIN_COUNTERS + PLAIN_OWN_KEYS; i++) {
        struct plain_step step = make_step(c, PLAIN_GET, i < PLAIN_COUNTERS ? i : own_key(c, i));
        call_send(call_of_step(c, &step), &step, 1);
    }
}

/* ---- Connections ---- */

static void use_connection(struct plain_client *c)
{
    struct sim *sim = c->relay->sim;
    bool idle = c->connection.n_requests == 0, ends = sim->faults_over && !sim_relay_is_scaling(sim);
    bool leaves = c->connection.id == c->doubtful_conn_id; /* so that the checks can tell its late writes */
    /* A removed node with an empty folder refuses for ever if all nodes of its file are removed, too. */
    bool stranded = ends && c->refused && !sim_node_is_member(c->connection.node);
    if (idle && c->reads_all && !c->refused) {
        c->finished = true;
    } else if (idle && (leaves || sim_chance(&sim->clock, c->refused ? 300 : MOVE_PERMILLE) || stranded)) {
        sim_connection_close(&c->connection);
    } else if (ends && idle) {
        c->refused = false;
        read_all_keys(c);
    } else if (!ends && !leaves && c->connection.n_requests <= CALLS_MAX &&
               sim_act_begins(sim, ACT_PIPELINE)) {
        c->refused = false;
        send_pipeline(c);
        if (sim_chance(&sim->clock, HANG_UP_PERMILLE)) {
            sim_connection_close(&c->connection);
        }
    }
}

static void on_think(struct sim_event *event)
{
    struct plain_client *c = list_entry(event, struct plain_client, think);
    struct sim_clock *clock = &c->relay->sim->clock;
    if (c->connection.node == NULL) {
        c->reads_all = c->refused = false;
        sim_connection_open(&c->connection);
    } else if (sim_relay_awake_port(c->connection.node) != NULL) {
        use_connection(c);
    }
    if (!c->finished) {
        sim_schedule(clock, event, c->connection.node != NULL ? &c->connection.node->process : NULL,
            sim_between(clock, 100, c->relay->think_max_us), on_think);
    }
}

void plain_client_aim(struct plain_client *c, uint32_t group)
{
    unsigned key = draw_key(c);
    for (unsigned tries = 0; sim_relay_key(c->relay, key)->group != group && tries < PLAIN_KEYS; tries++) {
        key = draw_key(c);
    }
    for (unsigned i = 0; i < PIPELINE_MAX && c->connection.n_requests < AIMED_CALLS_MAX; i++) {
        send_command(c, key);
    }
}

void plain_client_init(struct sim_relay *relay, unsigned index)
{
    struct plain_client *c = &relay->clients[index];
    c->relay = relay;
    c->index = index;
    sim_connection_init(&c->connection, relay->sim, on_plain_reply);
    for (unsigned i = 0; i < PLAIN_OWN_KEYS; i++) {
        c->lists[i].known = true;
    }
    sim_schedule(&relay->sim->clock, &c->think, NULL, relay->think_max_us, on_think);
}
