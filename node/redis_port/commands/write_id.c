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
static struct write_id make_producer_id(
    uint64_t user_hash, const struct redis_queued *q, const struct redis_producer *producer)
{
    const uint64_t seed = bytes_hash(producer->name, bytes_hash(q->args[1], user_hash));
    XXH128_hash_t sum = producer->is_automatic ? (XXH128_hash_t){0} : hash_wide(producer->id, seed);
    for (uint32_t i = producer->first_field; producer->is_automatic && i < q->n; i += 2) {
        const XXH128_hash_t pair = hash_wide(q->args[i + 1], bytes_hash(q->args[i], seed));
        sum.low64 += pair.low64;
        sum.high64 += pair.high64;
    }
    struct write_id id = make_write_id(user_hash, sum);
    id.session |= OF_PRODUCER;
    return id;
}

static int compare_write_ids(const void *a, const void *b)
{
    const struct write_id *x = a, *y = b;
    if (x->session != y->session) {
        return x->session < y->session ? -1 : 1;
    }
    return (x->sequence > y->sequence) - (x->sequence < y->sequence);
}

/* All commands of a transaction may have the same WB.ONCE. False: two XADDs have the same id, and Redis would
 * leave out the second. */
static bool merge_write_ids(struct write_id *ids, uint32_t *n)
{
    qsort(ids, *n, sizeof *ids, compare_write_ids);
    uint32_t different = 1;
    for (uint32_t i = 1; i < *n; i++) {
        if (compare_write_ids(&ids[different - 1], &ids[i]) != 0) {
            ids[different++] = ids[i];
        } else if ((ids[i].session & OF_PRODUCER) != 0) {
            return false;
        }
    }
    *n = different;
    return true;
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
    size_t most = 0;
    for (const struct redis_queued *q = first; q != NULL; q = q->next) {
        most += redis_may_have_write_id(q->command, q->has_id) ? 2 : 0;
    }
    out->n = 0;
    if (most == 0) {
        return NULL;
    }
    struct write_id *ids = arena_alloc(arena, most * sizeof *ids);
    const uint64_t user_hash = bytes_hash(bytes_from_text(user), 0);
    for (const struct redis_queued *q = first; q != NULL; q = q->next) {
        struct redis_producer producer;
        if (q->has_id) {
            ids[out->n++] = make_write_id(user_hash, hash_wide(q->args[-1], user_hash));
        }
        if (q->command->run == redis_xadd && redis_xadd_find_producer(q->args, q->n, &producer)) {
            ids[out->n++] = make_producer_id(user_hash, q, &producer);
        }
    }
    out->ids = ids;
    if (out->n > 1 && !merge_write_ids(ids, &out->n)) {
        return "two XADD commands of the transaction have the same IDMP id; nothing was done";
    }
    /* Redis does not compare the fields of a repeated XADD. */
    const bool has_fingerprint = out->n > 0 && (first->has_id || first->next != NULL);
    out->fingerprint = (has_fingerprint ? hash_commands(first) : 0) | (protocol == 3 ? FINGERPRINT_RESP3 : 0);
    return NULL;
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
        resp_error(w, "EXECUTED the command with this id has run, but its reply was too long to keep");
    } else if (differences != 0 && strchr(":+-$", first->reply.data[0]) == NULL) {
        resp_error(
            w, "EXECUTED the command with this id has run, but its reply is in another version of RESP");
    } else {
        buf_append(w->out, first->reply.data, first->reply.len);
    }
}
