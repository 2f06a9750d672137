#include "node/redis_port/commands/write_id.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "node/redis_port/commands/local/script_store.h"

/* write_id.session has WRITE_ID_MARK, this bit, 30 bits that depend on the user alone, and 32 bits of the
 * id's hash. XXH3 is no cryptographic hash, so users are kept apart by bits that they cannot choose. */
#define OF_PRODUCER (UINT64_C(1) << 62)
/* The lowest bit of a fingerprint is not part of the hash. */
enum { FINGERPRINT_RESP3 = 1 };

static bool command_runs_script(const struct redis_command *command)
{
    return command->script == REDIS_SCRIPT_TEXT || command->script == REDIS_SCRIPT_SHA;
}

bool redis_command_takes_id(const struct redis_command *command)
{
    return command->run != NULL || command_runs_script(command) || strcmp(command->name, "exec") == 0;
}

/* ---- Ids ---- */

static XXH128_hash_t hash_wide(struct bytes text, uint64_t seed)
{
    return XXH3_128bits_withSeed(text.data, text.len, seed);
}

static struct write_id make_write_id(uint64_t user_hash, XXH128_hash_t hash)
{
    return (struct write_id){WRITE_ID_MARK | user_hash >> 34 << 32 | (uint32_t)hash.high64, hash.low64};
}

/* As in Redis, the id belongs to one stream and one producer. IDMPAUTO ignores the order of the fields. */
static bool make_producer_id(uint64_t user_hash, const struct bytes *args, uint32_t n, struct write_id *out)
{
    struct redis_producer producer;
    if (!redis_xadd_find_producer(args, n, &producer)) {
        return false;
    }
    const uint64_t seed = bytes_hash(producer.name, bytes_hash(args[1], user_hash));
    XXH128_hash_t sum = producer.is_automatic ? (XXH128_hash_t){0} : hash_wide(producer.id, seed);
    for (uint32_t i = producer.first_field; producer.is_automatic && i < n; i += 2) {
        const XXH128_hash_t pair = hash_wide(args[i + 1], bytes_hash(args[i], seed));
        sum.low64 += pair.low64;
        sum.high64 += pair.high64;
    }
    *out = make_write_id(user_hash, sum);
    out->session |= OF_PRODUCER;
    return true;
}

static int compare_write_ids(const void *a, const void *b)
{
    const struct write_id *x = a, *y = b;
    if (x->session != y->session) {
        return x->session < y->session ? -1 : 1;
    }
    return (x->sequence > y->sequence) - (x->sequence < y->sequence);
}

/* Sort @n elements that begin with a struct write_id, and return how many different ones are left. */
static uint32_t merge_write_ids(void *all, uint32_t n, size_t size)
{
    uint8_t *last = all;
    if (n < 2) {
        return n;
    }
    qsort(all, n, size, compare_write_ids);
    for (const uint8_t *next = last + size; --n > 0; next += size) {
        if (compare_write_ids(last, next) != 0) {
            last = memmove(last + size, next, size);
        }
    }
    return (uint32_t)((size_t)(last - (uint8_t *)all) / size) + 1;
}

/* ---- Fingerprints ---- */

/* A client may repeat an EVAL as EVALSHA, or the other way round. */
static uint64_t hash_script_name(const struct redis_queued *q, uint64_t seed)
{
    char sha[SCRIPT_SHA_CHARS + 1] = {0};
    if (q->command->script == REDIS_SCRIPT_TEXT) {
        script_sha(q->args[1], sha);
    } else {
        for (size_t i = 0; i < q->args[1].len && i < SCRIPT_SHA_CHARS; i++) {
            sha[i] = (char)tolower(q->args[1].data[i]);
        }
    }
    return bytes_hash(bytes_of(sha, SCRIPT_SHA_CHARS), seed + q->database);
}

static uint32_t hash_commands(const struct redis_queued *first)
{
    uint64_t hash = 0;
    for (const struct redis_queued *q = first; q != NULL; q = q->next) {
        const bool is_script = command_runs_script(q->command);
        hash = is_script ? hash_script_name(q, hash) : bytes_hash(bytes_from_text(q->command->name), hash);
        for (uint32_t i = is_script ? 2 : 1; i < q->n; i++) {
            hash = bytes_hash(q->args[i], hash);
        }
    }
    return (uint32_t)hash & ~(uint32_t)FINGERPRINT_RESP3;
}

const char *redis_find_write_ids(const struct redis_queued *first, const char *user, unsigned protocol,
    struct arena *arena, struct group_write_ids *out)
{
    size_t n_ids = 0, n_xadds = 0;
    bool has_script = false;
    for (const struct redis_queued *q = first; q != NULL; q = q->next) {
        n_ids += q->has_id;
        n_xadds += q->command->run == redis_xadd;
        has_script = has_script || command_runs_script(q->command);
    }
    out->n = out->n_events = 0;
    if (n_ids + n_xadds == 0) {
        return NULL;
    }
    struct write_id *ids = arena_alloc(arena, n_ids * sizeof *ids + n_xadds * sizeof *out->events);
    out->ids = ids;
    out->events = (struct group_event_id *)(ids + n_ids);
    out->user_hash = bytes_hash(bytes_from_text(user), 0);
    for (const struct redis_queued *q = first; q != NULL; q = q->next) {
        struct write_id id;
        if (q->has_id) {
            ids[out->n++] = make_write_id(out->user_hash, hash_wide(q->args[-1], out->user_hash));
        }
        if (q->command->run == redis_xadd && make_producer_id(out->user_hash, q->args, q->n, &id)) {
            out->events[out->n_events++] = (struct group_event_id){.id = id};
        }
    }
    out->n = merge_write_ids(ids, out->n, sizeof *ids);
    out->n_events = merge_write_ids(out->events, out->n_events, sizeof *out->events);
    out->fingerprint = (out->n > 0 ? hash_commands(first) : 0) | (protocol == 3 ? FINGERPRINT_RESP3 : 0);
    /* A long script runs over several turns, in which other clients could add the same events. */
    return has_script && out->n_events > 0 ? "a transaction with a script cannot use IDMP: use WB.ONCE"
                                           : NULL;
}

struct group_event_id *redis_find_event_id(
    const struct group_write_ids *w, const struct bytes *args, uint32_t n)
{
    struct write_id id;
    if (w == NULL || w->n_events == 0 || !make_producer_id(w->user_hash, args, n, &id)) {
        return NULL;
    }
    return bsearch(&id, w->events, w->n_events, sizeof *w->events, compare_write_ids);
}

/* ---- Repeats ---- */

void redis_write_repeated_reply(
    struct resp_writer *w, uint32_t fingerprint, const struct write_id_record *first)
{
    const uint32_t differences = fingerprint ^ first->fingerprint;
    if ((differences & ~(uint32_t)FINGERPRINT_RESP3) != 0) {
        resp_error(
            w, "ERR the id belongs to another command or transaction, which has run; nothing was done");
    } else if (first->reply.len == 0) {
        resp_error(w, "EXECUTED the command with this id has run, but its reply was not kept");
    } else if (differences != 0 && (strchr(":+-$", first->reply.data[0]) == NULL ||
                                       bytes_begin_with(first->reply, bytes_from_text("$-1")))) {
        resp_error(
            w, "EXECUTED the command with this id has run, but its reply is in another version of RESP");
    } else {
        buf_append(w->out, first->reply.data, first->reply.len);
    }
}
