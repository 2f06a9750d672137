#include "node/redis_port/relay/message.h"

#include <string.h>

#include "node/redis_port/commands/database.h"
#include "proto/base/status.h"
#include "proto/base/varint.h"

enum {
    NUMBERS = offsetof(struct relay_message, user) / sizeof(uint64_t),
    WIRE_STATUS_UNDECIDED = STATUS_NOT_LEADER,
    /* More than fits into a client's command or transaction. It bounds the memory of a decoded body. */
    ARGUMENTS_MAX = REDIS_MULTI_BYTES_MAX / sizeof(struct bytes) + 1,
};

static void put_relay_number(struct buf *out, uint64_t number)
{
    uint8_t *at = buf_reserve(out, VARINT_BYTES_MAX);
    if (at != NULL) {
        out->len += (size_t)(varint_write(at, number) - at);
    }
}

/* @at has room for VARINT_BYTES_MAX and @bytes. Returns the end of what was written. */
static uint8_t *write_relay_bytes(uint8_t *at, struct bytes bytes)
{
    at = varint_write(at, bytes.len);
    return bytes.len > 0 ? (uint8_t *)memcpy(at, bytes.data, bytes.len) + bytes.len : at;
}

static void put_relay_bytes(struct buf *out, struct bytes bytes)
{
    uint8_t *at = buf_reserve(out, VARINT_BYTES_MAX + bytes.len);
    if (at != NULL) {
        out->len += (size_t)(write_relay_bytes(at, bytes) - at);
    }
}

static bool take_relay_bytes(struct bytes *in, struct bytes *out)
{
    uint64_t len;
    if (!varint_read(in, &len) || len > in->len) {
        return false;
    }
    *out = bytes_of(in->data, len);
    *in = bytes_of(in->data + len, in->len - len);
    return true;
}

/* ---- Messages ---- */

static bool message_is_answer(const struct relay_message *m)
{
    return m->kind < RELAY_RUN;
}

void relay_message_encode_head(const struct relay_message *m, struct buf *out)
{
    uint64_t numbers[NUMBERS];
    memcpy(numbers, m, sizeof numbers);
    if (message_is_answer(m) && !m->decided) {
        numbers[offsetof(struct relay_message, status) / sizeof(uint64_t)] = WIRE_STATUS_UNDECIDED;
    }
    unsigned n = NUMBERS;
    while (n > 0 && numbers[n - 1] == 0) {
        n--;
    }
    uint8_t *begin =
        buf_reserve(out, (size_t)(3 + NUMBERS) * VARINT_BYTES_MAX + m->user.len + m->versions.len);
    if (begin == NULL) {
        return;
    }
    uint8_t *at = varint_write(begin, n);
    for (unsigned i = 0; i < n; i++) {
        at = varint_write(at, numbers[i]);
    }
    out->len += (size_t)(write_relay_bytes(write_relay_bytes(at, m->user), m->versions) - begin);
}

bool relay_message_decode(struct bytes frame, struct relay_message *out)
{
    uint64_t numbers[NUMBERS] = {0}, n, number;
    struct bytes rest = frame; /* its address does not escape, so it stays in registers */
    if (!varint_read(&rest, &n)) {
        return false;
    }
    for (uint64_t i = 0; i < n; i++) {
        if (!varint_read(&rest, &number)) {
            return false;
        }
        if (i < NUMBERS) {
            numbers[i] = number;
        }
    }
    frame = rest;
    memcpy(out, numbers, sizeof numbers);
    if (!take_relay_bytes(&frame, &out->user) || !take_relay_bytes(&frame, &out->versions)) {
        return false;
    }
    out->body = frame;
    out->decided = message_is_answer(out) && out->status != WIRE_STATUS_UNDECIDED;
    return out->kind < RELAY_KINDS && out->status <= UINT8_MAX;
}

/* ---- Commands ---- */

static void put_relay_command(struct buf *out, const struct redis_queued *q)
{
    const struct bytes *arg = q->has_id ? q->args - REDIS_ID_ARGS : q->args, *end = q->args + q->n;
    put_relay_number(out, q->database);
    put_relay_number(out, (uint64_t)(end - arg));
    for (; arg < end; arg++) {
        put_relay_bytes(out, *arg);
    }
}

void relay_commands_encode(const struct relay_commands *commands, struct buf *out)
{
    uint64_t n = 1, watched = 0;
    for (const struct redis_queued *q = commands->queue; q != NULL; q = q->next) {
        n++;
    }
    put_relay_number(out, n);
    put_relay_command(out, &commands->command);
    for (const struct redis_queued *q = commands->queue; q != NULL; q = q->next) {
        put_relay_command(out, q);
    }
    for (const struct redis_watched *w = commands->watched; w != NULL; w = w->next) {
        watched++;
    }
    put_relay_number(out, watched);
    for (const struct redis_watched *w = commands->watched; w != NULL; w = w->next) {
        put_relay_bytes(out, w->key);
        put_relay_number(out, w->version);
    }
}

/* *@arguments_left is how many more arguments the body may have. */
static bool take_relay_command(
    struct bytes *in, struct arena *arena, uint64_t *arguments_left, struct redis_queued *out)
{
    uint64_t database, n;
    if (!varint_read(in, &database) || database >= REDIS_DATABASES || !varint_read(in, &n) || n == 0 ||
        n > in->len || n > *arguments_left) {
        return false;
    }
    *arguments_left -= n;
    *out = (struct redis_queued){
        .args = arena_alloc(arena, n * sizeof *out->args), .n = (uint32_t)n, .database = (unsigned)database};
    for (uint32_t i = 0; i < n; i++) {
        if (!take_relay_bytes(in, &out->args[i])) {
            return false;
        }
    }
    return true;
}

static bool take_watched_keys(struct bytes *in, struct arena *arena, struct redis_watched **next)
{
    uint64_t n;
    if (!varint_read(in, &n) || n > REDIS_WATCHED_MAX) {
        return false;
    }
    for (uint64_t i = 0; i < n; i++) {
        struct redis_watched *w = *next = arena_alloc(arena, sizeof *w);
        w->next = NULL;
        next = &w->next;
        if (!take_relay_bytes(in, &w->key) || w->key.len > LIMIT_KEY_BYTES || !varint_read(in, &w->version)) {
            return false;
        }
    }
    return true;
}

bool relay_commands_decode(struct bytes body, struct arena *arena, struct relay_commands *out)
{
    uint64_t n, arguments_left = ARGUMENTS_MAX;
    *out = (struct relay_commands){0};
    if (!varint_read(&body, &n) || n == 0 ||
        !take_relay_command(&body, arena, &arguments_left, &out->command)) {
        return false;
    }
    struct redis_queued **next = &out->queue;
    for (uint64_t i = 1; i < n; i++) {
        struct redis_queued *q = *next = arena_alloc(arena, sizeof *q);
        if (!take_relay_command(&body, arena, &arguments_left, q)) {
            return false;
        }
        next = &q->next;
    }
    return take_watched_keys(&body, arena, &out->watched) && body.len == 0;
}
