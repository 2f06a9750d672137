#include "tools/bench/wbbench/redis/redis_load.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sys/resource.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/slot.h"
#include "tools/bench/wbbench/keys.h"
#include "tools/bench/wbbench/process_time.h"
#include "tools/bench/wbbench/redis/redis_map.h"

enum {
    MAP_EVERY_MS = 100,
    MOVES_MAX = 16, /* more MOVED errors per operation of a burst mean a redirect loop: the run fails */
};

static const char slots_request[] = "*2\r\n$7\r\nCLUSTER\r\n$5\r\nSLOTS\r\n";
static const char wait_request[] = "*4\r\n$7\r\nWAITAOF\r\n$1\r\n1\r\n$1\r\n1\r\n$1\r\n0\r\n";
/* The script of --command eval: a rate limiter that allows a million calls for each key in an hour. */
static const char limiter[] = "local n = redis.call('incr', KEYS[1]) "
                              "if redis.call('pttl', KEYS[1]) < 0 then "
                              "redis.call('pexpire', KEYS[1], 3600000) end "
                              "return n <= 1000000 and redis.status_reply('OK')";

/* A client's connection to one node. */
struct redis_lane {
    struct link *link; /* owned by the load */
    struct redis_client *client;
    uint32_t *sent;     /* a ring of the unanswered keys, oldest first; allocated on first use */
    unsigned head;      /* the index of the oldest key in the ring */
    unsigned n;         /* the number of keys in the ring */
    bool wait_due;      /* the next reply answers a WAITAOF */
    unsigned confirmed; /* SETs answered OK; they count as done only when their WAITAOF succeeds */
};

struct redis_client {
    struct redis_load *redis;
    int home;          /* the node whose keys this client draws */
    unsigned left;     /* unfinished operations of the burst */
    unsigned moved;    /* MOVED errors in the burst */
    uint64_t start_ns; /* of the burst */
    struct list link;  /* in redis_load.paced */
    struct redis_lane lanes[LIMIT_NODES];
};

struct redis_load {
    struct load load;  /* load.busy counts the clients with an unfinished burst, and those in `paced` */
    struct list paced; /* with a rate: the clients that wait for their turn */
    const struct redis_options *options;
    struct redis_result *result;
    struct redis_map map;
    bool map_wanted; /* a MOVED error has shown that the map is out of date */
    struct redis_keys keys;
    struct keys random;
    uint32_t next_of[LIMIT_NODES]; /* with each_key_once or distinct: the keys drawn of each node */
    uint64_t issued;               /* operations begun so far */
    struct buf request;            /* the bytes of one operation; only the key's digits change */
    size_t digits_at;
    struct redis_client *clients;
    uint64_t last_sign_ns;  /* when any client last received bytes */
    double generator_begin; /* processor seconds at the start of the measured time */
    double kinds_begin[REDIS_KINDS];
};

static struct redis_load *redis_load_of(struct load *load)
{
    return list_entry(load, struct redis_load, load);
}

/* ---- errors ---- */

static void redis_count_word(struct redis_load *l, const char *word, uint64_t count)
{
    struct redis_word *w = l->result->errors;
    unsigned i = 0;
    while (i < REDIS_WORDS - 1 && w[i].word[0] != '\0' && strcmp(w[i].word, word) != 0) {
        i++;
    }
    snprintf(w[i].word, sizeof w[i].word, "%s", i == REDIS_WORDS - 1 ? "(others)" : word);
    w[i].count += count;
}

static void count_error(struct redis_load *l, struct bytes text)
{
    char word[REDIS_WORD_BYTES];
    redis_error_word(text, word, sizeof word);
    redis_count_word(l, word, 1);
    size_t len = text.len < sizeof l->result->last_error - 1 ? text.len : sizeof l->result->last_error - 1;
    memcpy(l->result->last_error, text.data, len);
    l->result->last_error[len] = '\0';
}

/* Count @count errors under @word, and end the run. */
static void redis_load_fail(struct redis_load *l, const char *word, uint64_t count)
{
    redis_count_word(l, word, count);
    load_end(&l->load);
}

bool redis_result_failed(const struct redis_result *r)
{
    return r->errors[0].word[0] != '\0';
}

/* ---- requests ---- */

struct bytes redis_next_word(const char **text)
{
    const char *word = *text + strspn(*text, " ");
    size_t len = strcspn(word, " ");
    *text = word + len;
    return bytes_of(word, len);
}

static void append_bulk(struct buf *out, const char *data, size_t len)
{
    char header[32];
    int n = snprintf(header, sizeof header, "$%zu\r\n", len);
    buf_append(out, header, (size_t)n);
    buf_append(out, data, len);
    buf_append(out, "\r\n", 2);
}

static void redis_request_add_key(struct redis_load *l)
{
    const char *prefix = l->options->common.key_prefix;
    buf_printf(
        &l->request, "$%zu\r\n%s%0*d\r\n", strlen(prefix) + LOAD_KEY_DIGITS, prefix, LOAD_KEY_DIGITS, 0);
    l->digits_at = l->request.len - 2 - LOAD_KEY_DIGITS;
}

/* Make the request of @words, which blanks separate. */
static void redis_request_add_words(struct redis_load *l, const char *words)
{
    unsigned n = 0;
    for (const char *rest = words; redis_next_word(&rest).len > 0;) {
        n++;
    }
    buf_printf(&l->request, "*%u\r\n", n);
    for (struct bytes word; (word = redis_next_word(&words)).len > 0;) {
        if (bytes_equal(word, bytes_from_text("<key>"))) {
            redis_request_add_key(l);
        } else if (bytes_equal(word, bytes_from_text("<value>"))) {
            char *value = load_make_value(&l->options->common);
            append_bulk(&l->request, value, l->options->common.value_bytes);
            free(value);
        } else {
            append_bulk(&l->request, (const char *)word.data, word.len);
        }
    }
}

static void redis_request_init(struct redis_load *l)
{
    const struct redis_options *o = l->options;
    buf_init(&l->request);
    if (o->command == REDIS_EVAL) {
        buf_printf(&l->request, "*4\r\n$4\r\nEVAL\r\n$%zu\r\n%s\r\n$1\r\n1\r\n", strlen(limiter), limiter);
        redis_request_add_key(l);
    } else if (o->command == REDIS_SEND) {
        redis_request_add_words(l, o->send);
    } else {
        redis_request_add_words(l, o->command == REDIS_SET ? "SET <key> <value>" : "GET <key>");
    }
    if (o->wait == REDIS_WAIT_EACH) {
        buf_append(&l->request, wait_request, sizeof wait_request - 1);
    }
}

static void redis_load_log_in(struct link *link, const struct client_access *access)
{
    struct buf *out = link_output(link);
    buf_printf(out, "*3\r\n$4\r\nAUTH\r\n");
    append_bulk(out, access->user, strlen(access->user));
    append_bulk(out, access->password, strlen(access->password));
    link->login_pending = true;
}

static void send_operation(struct redis_client *c, int node, uint32_t key)
{
    struct redis_load *l = c->redis;
    struct redis_lane *lane = &c->lanes[node];
    if (lane->sent == NULL) {
        lane->client = c;
        lane->link = &load_links(&l->load, (unsigned)(c - l->clients))[node];
        lane->sent = xcalloc(l->options->common.pipeline, sizeof *lane->sent);
    }
    if (lane->link->state == LINK_CLOSED) {
        if (!load_resolve(&l->load, node)) {
            snprintf(l->result->last_error, sizeof l->result->last_error, "%.255s", l->load.error);
        }
        load_connect(&l->load, lane->link, node, lane);
    }
    CHECK(lane->n < l->options->common.pipeline);
    lane->sent[(lane->head + lane->n++) % l->options->common.pipeline] = key;
    struct buf *out = link_output(lane->link);
    size_t at = out->len;
    buf_append(out, l->request.data, l->request.len);
    load_write_digits(key, (char *)out->data + at + l->digits_at);
}

static uint32_t draw_key(struct redis_load *l, int node)
{
    if (l->options->each_key_once) {
        return redis_keys_at(&l->keys, node, l->next_of[node]++);
    }
    if (l->options->distinct) {
        uint64_t i = keys_scatter(l->next_of[node]++, redis_keys_of(&l->keys, node));
        return redis_keys_at(&l->keys, node, (uint32_t)i);
    }
    return redis_keys_at(&l->keys, node, (uint32_t)(keys_random(&l->random) * redis_keys_of(&l->keys, node)));
}

/* Send the client's next burst, unless the run is ending, its requests are used up, or each_key_once has used
 * up the keys of the client's node. */
static void redis_client_begin(struct redis_client *c)
{
    struct redis_load *l = c->redis;
    unsigned n = l->options->common.pipeline;
    if (l->options->each_key_once) {
        uint32_t rest = redis_keys_of(&l->keys, c->home) - l->next_of[c->home];
        n = rest < n ? rest : n;
    }
    if (l->options->requests != 0 && l->options->requests - l->issued < n) {
        n = (unsigned)(l->options->requests - l->issued);
    }
    if (l->load.stage >= LOAD_ENDING || n == 0) {
        return;
    }
    l->issued += n;
    l->load.busy++;
    c->left = n;
    c->moved = 0;
    c->start_ns = uv_hrtime();
    for (unsigned i = 0; i < n; i++) {
        send_operation(c, c->home, draw_key(l, c->home));
    }
    if (l->options->wait == REDIS_WAIT_BURST) {
        buf_append(link_output(c->lanes[c->home].link), wait_request, sizeof wait_request - 1);
    }
}

/* Begin the client's next burst or, with a rate, let it wait for its turn. */
static void redis_client_continue(struct redis_client *c)
{
    struct redis_load *l = c->redis;
    if (l->options->common.rate == 0) {
        redis_client_begin(c);
    } else {
        l->load.busy++;
        list_push_back(&l->paced, &c->link);
    }
}

static void begin_paced_bursts(struct redis_load *l)
{
    while (!list_empty(&l->paced) &&
           (l->load.stage >= LOAD_ENDING || load_rate_allows(&l->load, l->issued + 1))) {
        l->load.busy--;
        redis_client_begin(list_entry(list_pop_front(&l->paced), struct redis_client, link));
    }
    if (l->load.busy == 0) {
        load_end(&l->load);
    }
}

static void end_operations(struct redis_client *c, unsigned n)
{
    c->left -= n;
    if (c->left == 0) {
        c->redis->load.busy--;
        redis_client_continue(c);
    }
    if (c->redis->load.busy == 0) {
        load_end(&c->redis->load);
    }
}

static void count_ok(struct redis_client *c, unsigned n, uint64_t now)
{
    struct redis_load *l = c->redis;
    l->result->total += n;
    if (l->load.stage != LOAD_MEASURING || n == 0) {
        return;
    }
    for (unsigned i = 0; i < n; i++) {
        histogram_add(&l->result->ok, now - c->start_ns);
    }
    load_note_ok(&l->load, now);
}

/* ---- answers ---- */

enum verdict { DONE, REFUSED, SENT_ELSEWHERE };

/* Follow a MOVED error; count any other error. */
static enum verdict take_error(struct redis_lane *lane, uint32_t key, struct bytes text)
{
    struct redis_client *c = lane->client;
    struct redis_load *l = c->redis;
    int node;
    if (!l->options->cluster || !redis_map_moved(&l->map, (int)(lane - c->lanes), text, &node)) {
        count_error(l, text);
        return REFUSED;
    }
    l->result->moved++;
    l->map_wanted = true;
    if (++c->moved > MOVES_MAX * l->options->common.pipeline) {
        redis_load_fail(l, "(MOVED in circles)", 1);
    }
    if (l->load.stage >= LOAD_ENDING) {
        return REFUSED; /* counts neither as a success nor as an error */
    }
    send_operation(c, node, key);
    return SENT_ELSEWHERE;
}

static enum verdict count_reply(struct redis_lane *lane, uint32_t key, const struct redis_reply *r)
{
    struct redis_load *l = lane->client->redis;
    if (r->kind == REDIS_ERROR) {
        return take_error(lane, key, r->text);
    }
    if (l->options->command == REDIS_SEND) {
        if (r->kind == REDIS_NULL || (r->kind == REDIS_ARRAY && r->number == 0)) {
            l->result->misses++;
        }
        return DONE;
    }
    if (l->options->command != REDIS_GET) {
        if (r->kind == REDIS_STATUS && bytes_equal(r->text, bytes_of("OK", 2))) {
            return DONE;
        }
    } else if (r->kind == REDIS_NULL) {
        l->result->misses++;
        return DONE;
    } else if (r->kind == REDIS_BULK && r->text.len == l->options->common.value_bytes) {
        return DONE;
    }
    redis_count_word(l, "(strange reply)", 1);
    return REFUSED;
}

static void parse_waitaof_reply(struct redis_lane *lane, const struct redis_reply *r, uint64_t now)
{
    struct redis_client *c = lane->client;
    if (redis_reply_is_synced(r)) {
        count_ok(c, lane->confirmed, now);
    } else if (r->kind == REDIS_ERROR) {
        count_error(c->redis, r->text);
    } else {
        redis_count_word(c->redis, "(WAITAOF below 1 1)", 1);
    }
    lane->wait_due = false;
    lane->confirmed = 0;
    end_operations(c, c->redis->options->wait == REDIS_WAIT_EACH ? 1 : c->left);
}

static void redis_client_on_reply(struct redis_lane *lane, const struct redis_reply *r, uint64_t now)
{
    struct redis_client *c = lane->client;
    enum redis_wait wait = c->redis->options->wait;
    if (lane->wait_due) {
        parse_waitaof_reply(lane, r, now);
        return;
    }
    uint32_t key = lane->sent[lane->head];
    lane->head = (lane->head + 1) % c->redis->options->common.pipeline;
    lane->n--;
    enum verdict v = count_reply(lane, key, r);
    if (wait != REDIS_WAIT_NONE) {
        if (v == DONE) {
            lane->confirmed++;
        }
        lane->wait_due = wait == REDIS_WAIT_EACH || lane->n == 0;
        if (wait == REDIS_WAIT_AFTER && lane->n == 0) {
            buf_append(link_output(lane->link), wait_request, sizeof wait_request - 1);
        }
    } else if (v != SENT_ELSEWHERE) {
        if (v == DONE) {
            count_ok(c, 1, now);
        }
        end_operations(c, 1);
    }
}

static size_t on_input(struct link *link, struct bytes input)
{
    struct redis_lane *lane = link->data;
    struct redis_load *l = lane->client->redis;
    uint64_t now = uv_hrtime();
    size_t used = 0;
    l->last_sign_ns = now;
    while (link->state == LINK_OPEN && used < input.len) {
        struct redis_reply reply;
        size_t consumed;
        enum status s = redis_reply_parse(bytes_of(input.data + used, input.len - used), &reply, &consumed);
        if (s == STATUS_AGAIN) {
            break;
        }
        if (s != STATUS_OK || (lane->n == 0 && !lane->wait_due)) {
            redis_count_word(l, s != STATUS_OK ? "(no Redis protocol)" : "(answer to nothing)", 1);
            link_close(link);
            break;
        }
        used += consumed;
        if (!link->login_pending) {
            redis_client_on_reply(lane, &reply, now);
        } else if (reply.kind == REDIS_ERROR) {
            count_error(l, reply.text);
            link_close(link);
        }
        link->login_pending = false;
    }
    return used;
}

/* Any lost connection ends the run. Each unanswered operation counts as one error. */
static void redis_client_on_closed(struct link *link, bool was_open)
{
    struct redis_lane *lane = link->data;
    struct redis_client *c = lane->client;
    struct redis_load *l = c->redis;
    if (l->load.stage == LOAD_CLOSING) {
        return;
    }
    if (link->tls_error != NULL) {
        snprintf(l->result->last_error, sizeof l->result->last_error, "%s", link->tls_error);
    }
    unsigned lost = c->redis->options->wait == REDIS_WAIT_NONE ? lane->n : c->left;
    lane->n = 0;
    lane->wait_due = false;
    redis_load_fail(l, was_open ? "(connection lost)" : "(cannot connect)", lost > 0 ? lost : 1);
    if (lost > 0) {
        end_operations(c, lost);
    }
}

/* ---- the slots ---- */

/* Sort the keys by node, and assign the clients round robin to the nodes that have keys. */
static void spread_clients(struct redis_load *l)
{
    int homes[LIMIT_NODES];
    unsigned n = 0;
    redis_keys_sort(&l->keys, &l->map);
    for (int node = 0; node < LIMIT_NODES; node++) {
        if (redis_keys_of(&l->keys, node) > 0) {
            homes[n++] = node;
        }
    }
    l->result->masters = n;
    for (unsigned i = 0; i < l->options->common.clients; i++) {
        l->clients[i].home = homes[i % n];
    }
}

static bool reply_denies_access(const struct link *link, const struct redis_reply *reply)
{
    if (reply->kind != REDIS_ERROR) {
        return false;
    }
    char word[REDIS_WORD_BYTES];
    redis_error_word(reply->text, word, sizeof word);
    return link->login_pending || strcmp(word, "NOAUTH") == 0;
}

static size_t on_control_input(struct link *link, struct bytes input)
{
    struct load *load = link->data;
    struct redis_load *l = redis_load_of(load);
    const char *address = l->map.nodes.addresses[load->control_node];
    struct redis_reply reply = {0};
    size_t consumed;
    enum status s = redis_reply_parse(input, &reply, &consumed);
    if (s == STATUS_AGAIN) {
        return 0;
    }
    if (s == STATUS_OK && reply_denies_access(link, &reply)) {
        snprintf(load->error, sizeof load->error, "%.100s: %.*s", address, (int)reply.text.len,
            (const char *)reply.text.data);
        load->denied = true;
        link_close(link);
        return input.len;
    }
    if (s == STATUS_OK && link->login_pending) {
        link->login_pending = false;
        return consumed + on_control_input(link, bytes_of(input.data + consumed, input.len - consumed));
    }
    load->asked_ms = 0;
    if (s != STATUS_OK || !redis_map_learn(&l->map, (int)load->control_node, &reply)) {
        int len = snprintf(
            load->error, sizeof load->error, "%.100s: CLUSTER SLOTS names no master for each slot", address);
        if (s == STATUS_OK && reply.kind == REDIS_ERROR) {
            snprintf(load->error + len, sizeof load->error - (size_t)len, ": %.*s", (int)reply.text.len,
                (const char *)reply.text.data);
        }
        link_close(link);
        return input.len;
    }
    l->map_wanted = false;
    spread_clients(l);
    if (l->load.stage == LOAD_LOOKING) {
        load_start(load);
    }
    return consumed;
}

static void ask_slots(struct load *load)
{
    if (!load_may_ask(load)) {
        return;
    }
    struct buf *out = load_ask(load, MAP_EVERY_MS);
    if (out != NULL) {
        buf_append(out, slots_request, sizeof slots_request - 1);
    }
}

/* ---- processor time ---- */

static double own_seconds(void)
{
    struct rusage u;
    getrusage(RUSAGE_SELF, &u);
    return (double)(u.ru_utime.tv_sec + u.ru_stime.tv_sec) +
           (double)(u.ru_utime.tv_usec + u.ru_stime.tv_usec) / 1e6;
}

static double kind_seconds(const struct redis_kind *kind)
{
    double sum = 0;
    for (unsigned i = 0; i < kind->n; i++) {
        double seconds = process_seconds(kind->pids[i], true);
        if (seconds < 0) {
            return -1;
        }
        sum += seconds;
    }
    return sum;
}

static void redis_measuring_begins(struct load *load)
{
    struct redis_load *l = redis_load_of(load);
    for (unsigned i = 0; i < l->options->n_kinds; i++) {
        l->kinds_begin[i] = kind_seconds(&l->options->kinds[i]);
    }
    l->generator_begin = own_seconds();
}

static void redis_measuring_ends(struct load *load)
{
    struct redis_load *l = redis_load_of(load);
    struct redis_result *r = l->result;
    r->elapsed_ns = load->end_ns - load->start_ns;
    r->longest_pause_ns = load->longest_pause_ns;
    r->generator_seconds = own_seconds() - l->generator_begin;
    for (unsigned i = 0; i < l->options->n_kinds; i++) {
        double seconds = kind_seconds(&l->options->kinds[i]);
        r->kind_seconds[i] = seconds < 0 || l->kinds_begin[i] < 0 ? -1 : seconds - l->kinds_begin[i];
    }
}

/* ---- the run ---- */

static void redis_on_tick(struct load *load)
{
    struct redis_load *l = redis_load_of(load);
    /* With each_key_once, keep the first map: a new map would regroup the keys, and the run would skip some
     * keys and repeat others. */
    if (l->map_wanted && !l->options->each_key_once && load->stage < LOAD_ENDING) {
        ask_slots(load);
    }
    begin_paced_bursts(l);
    if (load->busy > 0 && (uv_hrtime() - l->last_sign_ns) / 1000000 >= LOAD_PATIENCE_MS) {
        redis_load_fail(l, "(no answer)", load->busy);
        load_close(load);
    }
}

static void redis_start_client(struct load *load, unsigned client)
{
    struct redis_load *l = redis_load_of(load);
    l->last_sign_ns = uv_hrtime();
    redis_client_continue(&l->clients[client]);
}

static const struct load_protocol redis_protocol = {
    .client_events = {.input = on_input, .closed = redis_client_on_closed},
    .control_events = {.input = on_control_input, .closed = load_on_control_closed},
    .log_in = redis_load_log_in,
    .look = ask_slots,
    .start_client = redis_start_client,
    .tick = redis_on_tick,
    .measuring_begins = redis_measuring_begins,
    .measuring_ends = redis_measuring_ends,
};

static void init_keys(struct redis_load *l)
{
    const struct load_options *o = &l->options->common;
    uint16_t *slots = NULL;
    if (l->options->cluster) {
        size_t cap = strlen(o->key_prefix) + LOAD_KEY_DIGITS + 1;
        char *key = xmalloc(cap);
        slots = xcalloc(o->keys, sizeof *slots);
        for (uint32_t i = 0; i < o->keys; i++) {
            int n = snprintf(key, cap, "%s%0*u", o->key_prefix, LOAD_KEY_DIGITS, i);
            slots[i] = slot_of(bytes_of(key, (size_t)n));
        }
        free(key);
    }
    redis_keys_init(&l->keys, o->keys, slots);
    keys_init(&l->random, o->keys, KEYS_UNIFORM, 0, o->seed);
}

static void redis_load_init_clients(struct redis_load *l)
{
    list_init(&l->paced);
    l->clients = xcalloc(l->options->common.clients, sizeof *l->clients);
    for (unsigned i = 0; i < l->options->common.clients; i++) {
        l->clients[i].redis = l;
        list_init(&l->clients[i].link);
    }
}

static void redis_load_destroy(struct redis_load *l)
{
    for (unsigned i = 0; i < l->options->common.clients; i++) {
        for (unsigned j = 0; j < l->map.nodes.n; j++) {
            free(l->clients[i].lanes[j].sent);
        }
    }
    free(l->clients);
    redis_keys_deinit(&l->keys);
    buf_deinit(&l->request);
    free(l);
}

bool redis_load_run(
    const struct redis_options *options, struct redis_result *out, char *errmsg, size_t errmsg_len)
{
    memset(out, 0, sizeof *out);
    histogram_init(&out->ok);
    struct redis_load *l = xcalloc(1, sizeof *l);
    l->options = options;
    l->result = out;
    if (!redis_map_init(&l->map, options->common.nodes) || (!options->cluster && l->map.nodes.n != 1)) {
        snprintf(errmsg, errmsg_len, "'%s' is not %s", options->common.nodes,
            options->cluster ? "HOST:PORT,HOST:PORT,..." : "one HOST:PORT (a cluster wants --cluster)");
        free(l);
        return false;
    }
    redis_request_init(l);
    init_keys(l);
    load_init(&l->load, &redis_protocol, &options->common, &l->map.nodes);
    if (options->each_key_once) {
        l->load.warm_up_ms = LOAD_FOREVER_MS;
    } else if (options->requests == 0) {
        l->load.warm_up_ms = options->warm_up_seconds * UINT64_C(1000);
    }
    l->load.measured_ms = options->requests != 0 ? LOAD_FOREVER_MS : options->seconds * UINT64_C(1000);
    redis_load_init_clients(l);
    if (!options->cluster) {
        redis_map_give_all(&l->map, 0);
        spread_clients(l);
        load_start(&l->load);
    }
    bool ok = load_run(&l->load);
    if (!ok) {
        snprintf(errmsg, errmsg_len, "%s", l->load.error);
    }
    redis_load_destroy(l);
    return ok;
}
