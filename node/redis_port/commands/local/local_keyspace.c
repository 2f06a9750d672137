/* Commands on the keys in this node's memory: RANDOMKEY, DBSIZE, CLUSTER COUNTKEYSINSLOT and GETKEYSINSLOT.
 * SCAN and KEYS run here only inside MULTI, where they cannot wait for the database; otherwise
 * ../../scan.c runs them. */
#include <stdio.h>
#include <string.h>

#include "node/group/requests/listing/cursors.h"
#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/glob.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/scan_options.h"
#include "proto/slot.h"
#include "proto/value_type.h"

enum {
    /* One step of SCAN visits at most this many entries or empty buckets, whatever COUNT says, because the
     * event loop has other work. */
    SCAN_LOOKS_MAX = LIMIT_SCAN_LOOKS,
    /* The limit for the total size of the keys in a reply. */
    REPLY_BYTES_MAX = 32 * 1024 * 1024,
};

/* Which keys a pass over memory selects, and the keys found so far. They are collected in a buffer, because
 * the reply begins with their number. */
struct walk {
    const struct user *user;
    const struct redis_client *client;
    const struct bytes *pattern; /* NULL: any */
    uint32_t skipped_types;      /* see scan_options */
    int slot;                    /* -1: any */
    uint64_t most;               /* how many to collect */
    uint64_t seen;               /* all keys visited */
    uint64_t n;
    uint64_t steps; /* the steps of matching that are still allowed; see glob.h */
    bool count_only;
    struct resp_writer keys;
    struct buf replies;
};

static void walk_init(struct walk *walk, const struct redis_local_call *c)
{
    *walk = (struct walk){
        .user = c->user, .client = c->client, .slot = -1, .most = UINT64_MAX, .steps = REDIS_GLOB_STEPS_MAX};
    buf_init(&walk->replies);
    walk->keys = (struct resp_writer){.out = &walk->replies, .protocol = c->out->protocol};
}

static void collect_key(void *data, struct bytes stored, uint8_t type)
{
    struct walk *walk = data;
    walk->seen++;
    if (walk->client->plain && key_database(stored) != walk->client->database) {
        return;
    }
    struct bytes key = walk->client->plain ? redis_database_strip(stored) : stored;
    if (walk->n >= walk->most || !user_has_key(walk->user, stored) ||
        (walk->skipped_types >> type & 1) != 0 || (walk->slot != -1 && walk->slot != slot_of(key)) ||
        (walk->pattern != NULL && !redis_glob_within(*walk->pattern, key, &walk->steps))) {
        return;
    }
    walk->n++;
    if (!walk->count_only && walk->replies.len <= REPLY_BYTES_MAX) {
        resp_bulk(&walk->keys, key);
    }
}

static void reply_walk(struct redis_local_call *c, struct walk *walk)
{
    if (walk->steps == 0 || walk->replies.len > REPLY_BYTES_MAX) {
        resp_error(c->out, walk->steps == 0 ? redis_error_glob
                                            : "ERR the reply would be too long (more than 32 MiB): use SCAN");
        buf_deinit(&walk->replies);
        return;
    }
    resp_array(c->out, walk->n);
    buf_append(c->out->out, walk->replies.data, walk->replies.len);
    if (walk->replies.failed) {
        c->out->out->failed = true;
    }
    buf_deinit(&walk->replies);
}

/* Visit all keys. Returns false after replying with an error if there are too many. */
static bool walk_all(struct redis_local_call *c, struct walk *walk, bool all_groups)
{
    /* A plain client's pass visits the keys of the other databases, too. */
    if (c->view->key_count(c->view->data, all_groups || c->client->plain) > REDIS_ALL_KEYS_MAX) {
        resp_error_of(c->out, "ERR too many keys to look at all of them at once (more than %d): use SCAN",
            REDIS_ALL_KEYS_MAX);
        return false;
    }
    uint64_t cursor = 0;
    do {
        cursor = c->view->scan(c->view->data, cursor, SCAN_LOOKS_MAX, all_groups, collect_key, walk);
    } while (cursor != 0 && walk->n < walk->most && walk->steps > 0 && walk->replies.len <= REPLY_BYTES_MAX);
    return true;
}

static uint32_t type_bit_of_word(struct bytes word)
{
    for (unsigned type = VALUE_STRING; type <= VALUE_LIST; type++) {
        if (redis_word_is(word, value_type_name((uint8_t)type))) {
            return 1U << type;
        }
    }
    return 0;
}

const char *redis_parse_scan(const struct bytes *args, uint32_t n, struct scan_options *out)
{
    *out = (struct scan_options){.count = 10};
    if (!redis_parse_cursor(args[1], &out->cursor)) {
        return "ERR invalid cursor";
    }
    for (uint32_t i = 2; i < n; i += 2) {
        bool more = i + 1 < n;
        if (more && redis_word_is(args[i], "count")) {
            int64_t count;
            if (!redis_parse_integer(args[i + 1], &count)) {
                return redis_error_integer;
            }
            if (count < 1) {
                return redis_error_syntax;
            }
            out->count = count < SCAN_LOOKS_MAX ? (uint32_t)count : SCAN_LOOKS_MAX;
        } else if (more && redis_word_is(args[i], "match")) {
            out->pattern = redis_key_pattern(&args[i + 1]);
        } else if (more && redis_word_is(args[i], "type")) {
            out->skipped_types = ~type_bit_of_word(args[i + 1]);
        } else {
            return redis_error_syntax;
        }
    }
    return NULL;
}

void redis_local_scan(struct redis_local_call *c)
{
    struct scan_options options;
    const char *error = redis_parse_scan(c->args, c->n, &options);
    if (error == NULL && cursors_in_range(options.cursor)) {
        error = "ERR invalid cursor: a scan that was begun outside MULTI must be continued there";
    }
    if (error != NULL) {
        resp_error(c->out, error);
        return;
    }
    struct walk walk;
    walk_init(&walk, c);
    walk.pattern = options.pattern;
    walk.skipped_types = options.skipped_types;
    uint64_t cursor = options.cursor;
    uint32_t looks = options.count;
    /* COUNT counts keys, but view->scan also counts the empty buckets of the hash tables. So scan on
     * until COUNT keys were visited, within the limit. */
    uint32_t left = SCAN_LOOKS_MAX;
    do {
        uint32_t step = looks - (uint32_t)walk.seen < left ? looks - (uint32_t)walk.seen : left;
        cursor = c->view->scan(c->view->data, cursor, step, false, collect_key, &walk);
        left -= step;
    } while (cursor != 0 && walk.seen < looks && left > 0 && walk.steps > 0);
    if (walk.steps == 0) {
        reply_walk(c, &walk); /* replies with the error */
        return;
    }
    char text[24];
    snprintf(text, sizeof(text), "%llu", (unsigned long long)cursor);
    resp_array(c->out, 2);
    resp_text(c->out, text);
    reply_walk(c, &walk);
}

void redis_local_keys(struct redis_local_call *c)
{
    struct walk walk;
    walk_init(&walk, c);
    walk.pattern = redis_key_pattern(&c->args[1]);
    if (walk_all(c, &walk, false)) {
        reply_walk(c, &walk);
    }
}

void redis_local_randomkey(struct redis_local_call *c)
{
    struct bytes key;
    switch (c->view->random_key(c->view->data, &key)) {
    case REDIS_KEY_FOUND:
        resp_bulk(c->out, c->client->plain ? redis_database_strip(key) : key);
        break;
    case REDIS_KEY_NONE:
        resp_null(c->out);
        break;
    case REDIS_KEY_TOO_RARE:
        resp_error(c->out,
            "ERR the keys of this database are too few among all keys to find one at random: use SCAN");
        break;
    }
}

void redis_local_dbsize(struct redis_local_call *c)
{
    resp_integer(c->out, (int64_t)c->view->key_count(c->view->data, false));
}

/* ---- Keys of a slot ---- */

void redis_local_cluster_countkeysinslot(struct redis_local_call *c)
{
    struct walk walk;
    int64_t slot;
    if (!redis_parse_integer(c->args[2], &slot)) {
        resp_error(c->out, redis_error_integer);
        return;
    }
    if (slot < 0 || slot >= SLOT_COUNT) {
        resp_error(c->out, "ERR Invalid slot");
        return;
    }
    walk_init(&walk, c);
    walk.slot = (int)slot;
    walk.count_only = true;
    if (walk_all(c, &walk, true)) {
        resp_integer(c->out, (int64_t)walk.n);
    }
    buf_deinit(&walk.replies);
}

void redis_local_cluster_getkeysinslot(struct redis_local_call *c)
{
    struct walk walk;
    int64_t slot, most;
    if (!redis_parse_integer(c->args[2], &slot) || !redis_parse_integer(c->args[3], &most)) {
        resp_error(c->out, redis_error_integer);
        return;
    }
    if (slot < 0 || slot >= SLOT_COUNT || most < 0) {
        resp_error(c->out, "ERR Invalid slot or number of keys");
        return;
    }
    walk_init(&walk, c);
    walk.slot = (int)slot;
    walk.most = (uint64_t)most;
    if (walk_all(c, &walk, true)) {
        reply_walk(c, &walk);
    }
}
