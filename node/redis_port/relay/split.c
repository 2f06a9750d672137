#include "node/redis_port/relay/split.h"

#include <string.h>

#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/number.h"

enum { PIECE_KEY_BYTES_MAX = LIMIT_VALUE_BYTES / 2 }; /* of a DEL; with their framing they fit a log entry */

/* ---- Splitting ---- */

static enum relay_merge merge_of_keyed(const struct redis_command *command)
{
    redis_keyed_function *run = command->run;
    if (run == redis_del || run == redis_exists || run == redis_touch) {
        return RELAY_MERGE_SUM;
    }
    if (run == redis_mget) {
        return RELAY_MERGE_BY_KEY;
    }
    return run == redis_mset || run == redis_wb_unset ? RELAY_MERGE_OK : RELAY_MERGE_NONE;
}

bool relay_splits_keys(const struct redis_command *command)
{
    return merge_of_keyed(command) != RELAY_MERGE_NONE;
}

/* The piece that is being filled for one group. */
struct open_piece {
    uint32_t index, keys;
    size_t key_bytes;
};

/* Fill in @s->piece_of_key, and count the pieces. */
static void assign_keys(struct relay_split *s, const struct redis_command *command, const struct bytes *args,
    struct slot_map map, struct arena *arena)
{
    struct open_piece *open =
        memset(arena_alloc(arena, map.groups * sizeof *open), 0, map.groups * sizeof *open);
    for (uint32_t i = 0; i < s->n_keys; i++) {
        struct bytes key = args[1 + i * (uint32_t)command->key_step];
        struct open_piece *piece = &open[slot_map_group(map, slot_of(key))];
        bool full = command->run == redis_del &&
                    (piece->keys == LIMIT_REQUEST_KEYS || piece->key_bytes >= PIECE_KEY_BYTES_MAX);
        if (full) {
            s->in_turn = true;
        }
        if (full || piece->keys == 0) {
            *piece = (struct open_piece){.index = s->n++};
        }
        piece->keys++;
        piece->key_bytes += key.len;
        s->piece_of_key[i] = piece->index;
    }
}

static void fill_pieces(
    struct relay_split *s, const struct bytes *args, uint32_t step, struct slot_map map, struct arena *arena)
{
    s->pieces = memset(arena_alloc(arena, s->n * sizeof *s->pieces), 0, s->n * sizeof *s->pieces);
    for (uint32_t i = 0; i < s->n_keys; i++) {
        s->pieces[s->piece_of_key[i]].n += step;
    }
    for (uint32_t i = 0; i < s->n_keys; i++) {
        struct relay_piece *piece = &s->pieces[s->piece_of_key[i]];
        const struct bytes *from = &args[1 + i * step];
        if (piece->args == NULL) {
            piece->group = slot_map_group(map, slot_of(*from));
            piece->args = arena_alloc(arena, (1 + piece->n) * sizeof *piece->args);
            piece->args[0] = args[0];
            piece->n = 1;
        }
        memcpy(&piece->args[piece->n], from, step * sizeof *from);
        piece->n += step;
    }
}

const char *relay_split_keys(const struct redis_command *command, const struct bytes *args, uint32_t n,
    struct slot_map map, struct arena *arena, struct relay_split *out)
{
    uint32_t step = (uint32_t)command->key_step, n_keys = (n - 1) / step;
    if ((n - 1) % step != 0) {
        return "ERR wrong number of arguments for 'mset' command";
    }
    if (n_keys > LIMIT_TRANSACTION_KEYS && command->run != redis_del) {
        return redis_error_with_size(arena, redis_error_many_keys, n_keys);
    }
    for (uint32_t i = 1; i < n; i += step) {
        if (args[i].len > LIMIT_KEY_BYTES) {
            return redis_error_with_size(arena, redis_error_long_key, args[i].len);
        }
    }
    *out = (struct relay_split){.merge = merge_of_keyed(command),
        .writes = (command->flags & REDIS_WRITE) != 0,
        .piece_of_key = arena_alloc(arena, n_keys * sizeof *out->piece_of_key),
        .n_keys = n_keys};
    assign_keys(out, command, args, map, arena);
    if (n_keys > LIMIT_REQUEST_KEYS && command->run == redis_del) {
        out->in_turn = true;
    }
    fill_pieces(out, args, step, map, arena);
    return NULL;
}

void relay_split_groups(const struct redis_command *command, struct bytes *args, uint32_t n,
    uint32_t group_count, struct arena *arena, struct relay_split *out)
{
    *out = (struct relay_split){.merge = RELAY_MERGE_ANY,
        .writes = (command->flags & REDIS_WRITE) != 0,
        .pieces = arena_alloc(arena, group_count * sizeof *out->pieces),
        .n = group_count};
    if (out->writes) {
        out->merge = RELAY_MERGE_OK;
    } else if (command->local == redis_local_keys) {
        out->merge = RELAY_MERGE_JOIN;
    } else if (command->local == redis_local_dbsize) {
        out->merge = RELAY_MERGE_SUM;
    }
    for (uint32_t i = 0; i < group_count; i++) {
        out->pieces[i] = (struct relay_piece){.group = i, .args = args, .n = n};
    }
}

/* ---- Reading replies ---- */

static bool piece_has_failed(const struct relay_piece *piece)
{
    return piece->reply.len > 0 && piece->reply.data[0] == '-';
}

/* Remove a line such as ":12" or "*3" from the front of @in. False: it is not a number of @type. */
static bool take_number_line(struct bytes *in, char type, int64_t *out)
{
    const uint8_t *end = in->len > 0 && in->data[0] == (uint8_t)type ? memchr(in->data, '\r', in->len) : NULL;
    size_t len = end != NULL ? (size_t)(end - in->data) : 0;
    if (end == NULL || len + 2 > in->len || !redis_parse_integer(bytes_of(in->data + 1, len - 1), out)) {
        return false;
    }
    *in = bytes_of(in->data + len + 2, in->len - len - 2);
    return true;
}

static bool take_null(struct bytes *in)
{
    size_t len = 0;
    if (bytes_begin_with(*in, bytes_from_text("_\r\n"))) {
        len = 3;
    } else if (bytes_begin_with(*in, bytes_from_text("$-1\r\n"))) {
        len = 5;
    }
    if (len > 0) {
        *in = bytes_of(in->data + len, in->len - len);
    }
    return len > 0;
}

/* Move a bulk string or a null from the front of @in to @w. */
static bool move_element(struct bytes *in, struct resp_writer *w)
{
    int64_t len;
    if (take_null(in)) {
        resp_null(w);
        return true;
    }
    if (!take_number_line(in, '$', &len) || len < 0 || (uint64_t)len + 2 > in->len) {
        return false;
    }
    resp_bulk(w, bytes_of(in->data, (size_t)len));
    *in = bytes_of(in->data + len + 2, in->len - (size_t)len - 2);
    return true;
}

/* ---- Merging ---- */

/* Add up the numbers of @type with which the replies begin. If @rests is not NULL, it gets what follows
 * each. */
static bool sum_first_lines(const struct relay_split *s, char type, struct bytes *rests, int64_t *sum)
{
    *sum = 0;
    for (uint32_t i = 0; i < s->n; i++) {
        struct bytes in = buf_bytes(&s->pieces[i].reply);
        int64_t number;
        if (!take_number_line(&in, type, &number) || number < 0 ||
            __builtin_add_overflow(*sum, number, sum)) {
            return false;
        }
        if (rests != NULL) {
            rests[i] = in;
        }
    }
    return true;
}

static bool merge_arrays(const struct relay_split *s, struct resp_writer *w)
{
    struct bytes rests[LIMIT_GROUPS];
    int64_t n;
    if (!sum_first_lines(s, '*', rests, &n) || (s->merge == RELAY_MERGE_BY_KEY && n != s->n_keys)) {
        return false;
    }
    resp_array(w, (size_t)n);
    for (uint32_t i = 0; s->merge == RELAY_MERGE_JOIN && i < s->n; i++) {
        buf_append(w->out, rests[i].data, rests[i].len);
    }
    for (uint32_t i = 0; i < s->n_keys; i++) {
        if (!move_element(&rests[s->piece_of_key[i]], w)) {
            return false;
        }
    }
    return true;
}

/* Return the first piece from a random one on that has a real result; else one that has failed; else any. */
static const struct relay_piece *pick_piece(const struct relay_split *s, uint64_t random)
{
    const struct relay_piece *picked = &s->pieces[0];
    for (uint32_t i = 0; i < s->n; i++) {
        const struct relay_piece *piece = &s->pieces[(random % s->n + i) % s->n];
        struct bytes reply = buf_bytes(&piece->reply);
        if (piece_has_failed(piece)) {
            picked = piece;
        } else if (!take_null(&reply)) {
            return piece;
        }
    }
    return picked;
}

/* If a piece has failed, write the error and return true. Only UNKNOWN may stand for a write that has had an
 * effect. */
static bool merge_errors(const struct relay_split *s, struct resp_writer *w)
{
    const struct relay_piece *failed = NULL;
    bool some_ran = false;
    for (uint32_t i = 0; i < s->n; i++) {
        const struct relay_piece *piece = &s->pieces[i];
        if (!piece_has_failed(piece)) {
            some_ran = some_ran || piece->reply.len > 0;
        } else if (failed == NULL ||
                   bytes_begin_with(buf_bytes(&piece->reply), bytes_from_text("-UNKNOWN"))) {
            failed = piece;
        }
    }
    if (failed != NULL && s->writes && some_ran) {
        resp_error_of(w, "%s%.*s", redis_error_some_keys, (int)failed->reply.len - 1,
            (const char *)failed->reply.data + 1);
    } else if (failed != NULL) {
        buf_append(w->out, failed->reply.data, failed->reply.len);
    }
    return failed != NULL;
}

void relay_merge(const struct relay_split *s, uint64_t random, struct resp_writer *w)
{
    if (s->merge == RELAY_MERGE_ANY) {
        const struct buf *reply = &pick_piece(s, random)->reply;
        buf_append(w->out, reply->data, reply->len);
        return;
    }
    if (merge_errors(s, w)) {
        return;
    }
    int64_t sum;
    size_t before = w->out->len;
    if (s->merge == RELAY_MERGE_OK) {
        resp_simple(w, "OK");
    } else if (s->merge == RELAY_MERGE_SUM && sum_first_lines(s, ':', NULL, &sum)) {
        resp_integer(w, sum);
    } else if (s->merge == RELAY_MERGE_SUM || !merge_arrays(s, w)) {
        w->out->len = before;
        resp_error(w, "UNKNOWN another node has sent a malformed reply");
    }
}
