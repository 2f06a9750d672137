/* The clients of large values. Each has one transaction at a time, which it gives to a group directly, and
 * only once. Requests have no deadline, which would take them out of their entry before it is proposed. */
#include <inttypes.h>
#include <stdlib.h>

#include "cluster-tests/sim/workloads/sim_large.h"
#include "node/redis_port/commands/command.h"

enum {
    FIRST_LARGE_CONNECTION = 500,
    LARGE_CONNECTIONS = 4,
    WORDS_MAX = 2 + 2 * LARGE_RUN_MAX,
    SLICE_PAUSE_MAX_US = 8000,
    DAY_MS = 24 * 3600 * 1000,
};

/* ---- Commands ---- */

struct command_words {
    struct bytes all[WORDS_MAX];
    char rooms[WORDS_MAX][LARGE_TEXT_BYTES];
    uint32_t n;
};

/* The words of a command. A word of one character stands for an argument: see add_argument. */
static const char *command_pattern(const struct large_command *c)
{
    static const char *const patterns[][VALUE_LIST + 1] = {
        [LARGE_ADD] = {NULL, "hset k *", "sadd k *", "zadd k *", "rpush k *"},
        [LARGE_REMOVE] = {NULL, "hdel k *", "srem k *", "zrem k *", "rpop k n"},
        [LARGE_TRIM] = {[VALUE_ZSET] = "zremrangebyrank k f l", [VALUE_LIST] = "ltrim k f l"},
        [LARGE_INSERT] = {[VALUE_LIST] = "linsert k before p m"},
        [LARGE_STORE] = {[VALUE_SET] = "sunionstore o k", [VALUE_ZSET] = "zunionstore o 1 k"},
        [LARGE_COUNT] = {NULL, "hlen k", "scard k", "zcard k", "llen k"},
        [LARGE_HAS] = {NULL, "hexists k m", "sismember k m"},
        [LARGE_READ] = {NULL, "hgetall k", "smembers k", "zrange k 0 -1 withscores", "lrange k 0 -1"},
        [LARGE_SET] = {"set k m"},
        [LARGE_DELETE] = {"del k"},
        [LARGE_EXPIRE] = {"pexpireat k t"},
        [LARGE_RENAME] = {"rename k o"},
        [LARGE_COPY] = {"copy k o replace"}};
    if (c->type == VALUE_LIST && c->left && c->act <= LARGE_REMOVE) {
        return c->act == LARGE_ADD ? "lpush k *" : "lpop k n";
    }
    return patterns[c->act][c->act < LARGE_SET ? c->type : 0];
}

static void add_number_word(struct command_words *w, uint64_t number)
{
    snprintf(w->rooms[w->n], LARGE_TEXT_BYTES, "%" PRIu64, number);
    w->all[w->n] = bytes_from_text(w->rooms[w->n]);
    w->n++;
}

static void add_name_word(struct command_words *w, unsigned name)
{
    w->all[w->n] = large_name(name % LARGE_NAMES, w->rooms[w->n]);
    w->n++;
}

static void add_member_words(struct command_words *w, const struct large_command *c)
{
    for (unsigned i = 0; i < c->n; i++) {
        if (c->act == LARGE_ADD && c->type == VALUE_ZSET) {
            add_number_word(w, c->value);
        }
        add_name_word(w, c->first + i);
        if (c->act == LARGE_ADD && c->type == VALUE_HASH) {
            add_number_word(w, c->value);
        }
    }
}

static void add_argument(struct command_words *w, const struct large_command *c, struct bytes word)
{
    const uint8_t letter = word.len == 1 ? word.data[0] : 0;
    if (letter == 'k' || letter == 'o') {
        w->all[w->n++] = large_key(letter == 'k' ? c->key : c->other);
    } else if (letter == 'm' || letter == 'p') {
        add_name_word(w, letter == 'm' ? c->first : c->value);
    } else if (letter == 'f' || letter == 'l') {
        add_number_word(w, letter == 'f' ? c->first : c->first + c->n - 1U);
    } else if (letter == 'n' || letter == 't') {
        add_number_word(w, letter == 'n' ? c->n : c->at_ms);
    } else if (letter == '*') {
        add_member_words(w, c);
    } else {
        w->all[w->n++] = word;
    }
}

/* Read the bulk string that follows the line end at *@at, and move on to its own line end. */
static struct bytes next_bulk_string(char **at)
{
    size_t len = strtoul(*at + strlen("\r\n$"), at, 10);
    *at += strlen("\r\n") + len;
    return bytes_of(*at - len, len);
}

static int64_t result_of_reply(char *reply, uint8_t type)
{
    char *at;
    int64_t number = strtoll(reply + 1, &at, 10);
    if (reply[0] != '*') {
        return reply[0] == '-' ? LARGE_ERROR : number;
    }
    const bool has_values = type == VALUE_HASH || type == VALUE_ZSET;
    struct large_content content = {.type = type};
    for (; number > 0; number -= has_values ? 2 : 1) {
        struct bytes name = next_bulk_string(&at);
        large_content_append(
            &content, name, has_values ? (unsigned)sim_history_number(next_bulk_string(&at)) : 0);
    }
    if (type != VALUE_ZSET) {
        large_content_sort(&content);
    }
    return large_content_digest(&content);
}

static void run_large_command(struct large_client *client, unsigned i, struct transaction *t)
{
    const struct large_command *c = &client->sent.commands[i];
    struct command_words words;
    struct buf reply = {0};
    words.n = 0;
    for (const char *word = command_pattern(c); *word != '\0'; word += strspn(word, " ")) {
        size_t len = strcspn(word, " ");
        add_argument(&words, c, bytes_of(word, len));
        word += len;
    }
    CHECK(words.n > 0);
    CHECK(redis_command_run(&(struct redis_call){.command = redis_command_find(words.all[0]),
        .args = words.all,
        .n = words.n,
        .t = t,
        .out = &(struct resp_writer){.out = &reply, .protocol = 2}}));
    buf_append_u8(&reply, 0);
    client->sent.results[i] = result_of_reply((char *)reply.data, c->type);
    buf_deinit(&reply);
}

/* ---- Requests ---- */

static void on_large_slice_due(struct sim_event *event)
{
    struct large_client *client = list_entry(event, struct large_client, slice);
    struct sim_clock *clock = &client->large->sim->clock;
    if (client->draft == NULL) {
        client->draft = transaction_draft_create(&client->request);
    }
    run_large_command(client, client->drafted++, client->draft);
    if (client->drafted == client->sent.n) {
        group_resume(&client->request);
    } else {
        sim_schedule(
            clock, event, &client->node->process, sim_random(clock, SLICE_PAUSE_MAX_US), on_large_slice_due);
    }
}

static enum status evaluate_large_commands(struct group_request *request, struct transaction *t)
{
    struct large_client *client = list_entry(request, struct large_client, request);
    struct sim *sim = client->large->sim;
    if (client->is_long && client->drafted < client->sent.n) {
        if (!sim_scheduled(&client->slice)) {
            sim_schedule(&sim->clock, &client->slice, &client->node->process, 0, on_large_slice_due);
        }
        return transaction_pause(t);
    }
    client->sent.now_ms = transaction_now_ms(t);
    client->is_long = client->is_long && transaction_adopt(t, client->draft);
    for (unsigned i = 0; i < client->sent.n && !client->is_long; i++) {
        run_large_command(client, i, t);
    }
    return STATUS_OK;
}

static void on_large_request_done(struct group_request *r)
{
    struct large_client *client = list_entry(r, struct large_client, request);
    struct sim *sim = client->large->sim;
    client->state = LARGE_CLIENT_IDLE;
    sim_cancel(&sim->clock, &client->slice);
    transaction_draft_destroy(client->draft);
    if (r->status == STATUS_OK) {
        sim_large_check_answer(client);
    } else if (r->status == STATUS_TOO_BIG && r->progress.stagings == LARGE_TRIES_MAX &&
               (client->large->evict_permille > 0 || sim->group_memory_bytes != UINT64_MAX)) {
        sim_trace(sim, "%s: its copies were evicted again and again", client->keys[0].data);
    } else if (r->status == STATUS_INTERNAL || r->status == STATUS_TOO_BIG || r->status == STATUS_INVALID ||
               r->status == STATUS_CONDITION_FAILED || client->is_last) {
        sim_history_fail(&sim->history, "%s: a request ends with %s: %s", client->keys[0].data,
            status_name((int)r->status), r->message != NULL ? r->message : "");
    }
}

struct large_client *large_client_of(struct group_request *r)
{
    return r->done == on_large_request_done ? list_entry(r, struct large_client, request) : NULL;
}

static void send_large_request(struct large_client *client)
{
    struct sim_large *l = client->large;
    struct sim *sim = l->sim;
    uint32_t group = sim_group_of(sim, large_key(client->sent.commands[0].key));
    struct sim_replica *s =
        client->is_last ? sim_ready_leader(sim, group) : sim_client_draw_replica(sim, group, client->stale);
    if (s == NULL) {
        return;
    }
    unsigned read_keys = 0;
    bool read_only = true;
    for (const struct large_command *c = client->sent.commands; c < client->sent.commands + client->sent.n;
        c++) {
        read_keys |= c->act != LARGE_SET ? 1U << c->key | 1U << c->other : 0;
        read_only = read_only && c->act >= LARGE_COUNT && c->act <= LARGE_READ;
    }
    struct group_request *r = &client->request;
    *r = (struct group_request){.op = GROUP_TRANSACTION,
        .conn_id = FIRST_LARGE_CONNECTION + sim_random(&sim->clock, LARGE_CONNECTIONS),
        .stale = client->stale,
        .keys = client->keys,
        .transaction = {.evaluate = evaluate_large_commands,
            .blind = client->is_long ? NULL : client->blind,
            .open_keys = client->is_long,
            .read_only = read_only},
        .done = on_large_request_done};
    for (unsigned key = 0; key < LARGE_KEYS; key++) {
        if ((client->sent.keys >> key & 1) == 0) {
            continue;
        }
        client->blind[r->n] = (read_keys >> key & 1) == 0;
        client->keys[r->n++] = large_key(key);
        if (!client->stale && l->known[key] > client->known) {
            client->known = l->known[key];
        }
    }
    client->state = LARGE_CLIENT_WAITS;
    client->node = s->node;
    group_submit(s->group, r);
    sim_node_schedule_turn(s->node);
}

/* ---- Drawing ---- */

/* Draw a key in the group of @key, which may be @key itself. */
static unsigned draw_neighbour(struct sim *sim, unsigned key)
{
    unsigned other = (unsigned)sim_random(&sim->clock, LARGE_KEYS);
    return sim_group_of(sim, large_key(other)) == sim_group_of(sim, large_key(key)) ? other : key;
}

static enum large_act draw_large_act(struct large_client *client, uint32_t members)
{
    static const unsigned weights[] = {[LARGE_ADD] = 30,
        [LARGE_REMOVE] = 16,
        [LARGE_TRIM] = 3,
        [LARGE_INSERT] = 8,
        [LARGE_STORE] = 3,
        [LARGE_COUNT] = 4,
        [LARGE_HAS] = 12,
        [LARGE_READ] = 12,
        [LARGE_SET] = 1,
        [LARGE_DELETE] = 1,
        [LARGE_EXPIRE] = 2,
        [LARGE_RENAME] = 3,
        [LARGE_COPY] = 5};
    enum large_act act = LARGE_ADD;
    for (uint64_t die = sim_random(&client->large->sim->clock, 100); die >= weights[act]; act++) {
        die -= weights[act];
    }
    /* A draft and its adoption have different times, so an expiry could fall between them. */
    if (client->stale || (act == LARGE_EXPIRE && client->is_long)) {
        return LARGE_READ;
    }
    return act == LARGE_ADD && members > LARGE_NAMES ? LARGE_REMOVE : act;
}

/* The command mostly fits the value that the model has. */
static struct large_command draw_large_command(struct large_client *client, unsigned key)
{
    struct sim_large *l = client->large;
    struct sim_clock *clock = &l->sim->clock;
    const struct large_content *now = l->moments[l->newest].all[key];
    struct large_command c = {
        .act = draw_large_act(client, now->n), .type = now->type, .key = key, .other = key};
    if (now->n == 0 || now->type == VALUE_STRING || sim_chance(clock, 20)) {
        c.type = (uint8_t)sim_between(clock, VALUE_HASH, VALUE_LIST);
    }
    if (now->n > 0 && now->type == VALUE_STRING && !client->stale && sim_chance(clock, 500)) {
        c.act = LARGE_DELETE;
    }
    c.first = (uint16_t)sim_random(clock, c.act == LARGE_TRIM ? LARGE_RUN_MAX : LARGE_NAMES);
    c.n = (uint16_t)sim_between(clock, 1, c.act == LARGE_TRIM ? LARGE_NAMES : LARGE_RUN_MAX);
    c.n = sim_chance(clock, 400) && c.act != LARGE_TRIM ? 1 : c.n;
    c.value = now->n > 0 && c.act == LARGE_INSERT ? now->items[sim_random(clock, now->n)].name
                                                  : (uint16_t)sim_random(clock, LARGE_NAMES);
    c.left = sim_chance(clock, 500);
    c.at_ms = l->sim->history.groups[sim_group_of(l->sim, large_key(key))].stamp_ms;
    c.at_ms += sim_chance(clock, 300) ? DAY_MS : sim_random(clock, 1000);
    if (c.act == LARGE_STORE || c.act >= LARGE_RENAME) {
        c.other = draw_neighbour(l->sim, key);
        c.act = c.other != key ? c.act : LARGE_COUNT;
    }
    c.act = command_pattern(&c) != NULL ? c.act : LARGE_COUNT;
    return c;
}

static void begin_large_request(struct large_client *client)
{
    *client = (struct large_client){
        .large = client->large, .state = LARGE_CLIENT_SENDS, .number = ++client->large->requests};
}

static void draw_large_request(struct large_client *client)
{
    struct sim *sim = client->large->sim;
    struct large_transaction *t = &client->sent;
    begin_large_request(client);
    client->stale = sim_chance(&sim->clock, 50);
    client->is_long = !client->stale && sim_chance(&sim->clock, 100);
    unsigned key = (unsigned)sim_random(&sim->clock, LARGE_KEYS);
    do {
        const struct large_command c = t->commands[t->n++] = draw_large_command(client, key);
        t->keys |= 1U << c.key | 1U << c.other;
        key = sim_chance(&sim->clock, 400) ? c.other : draw_neighbour(sim, key);
    } while (t->n < LARGE_COMMANDS_MAX && !client->stale && sim_chance(&sim->clock, 450));
}

void large_client_read_last(struct large_client *client, unsigned key, uint8_t type)
{
    begin_large_request(client);
    client->is_last = true;
    client->sent = (struct large_transaction){
        .commands = {{.act = LARGE_READ, .type = type, .key = key, .other = key}}, .n = 1, .keys = 1U << key};
}

void large_client_turn(struct large_client *client)
{
    struct sim *sim = client->large->sim;
    if (client->state == LARGE_CLIENT_IDLE && !sim->faults_over &&
        sim_chance(&sim->clock, sim->fault_free ? 20 : 200)) {
        draw_large_request(client);
    }
    if (client->state == LARGE_CLIENT_SENDS) {
        send_large_request(client);
    }
}
