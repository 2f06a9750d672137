/* Commands on single bits of a string, and on integers of up to 64 bits at any offset: GETBIT, SETBIT,
 * BITFIELD and BITFIELD_RO. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/redis_port/commands/strings/bits_internal.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    BITFIELD_OPERATIONS_MAX = 10000,      /* more would hold up other clients for too long */
    BITFIELD_OPERATION_WORK_BYTES = 2048, /* see transaction_work */
};

/* Parse the offset of a bit. If @width is not 0, "#n" means n times @width. As in Redis, offsets are below
 * 2^32; writes have a lower limit. Returns false after replying with an error. */
static bool parse_bit_offset(struct redis_call *c, struct bytes text, unsigned width, uint64_t *out)
{
    int64_t number, factor = 1;
    if (width > 0 && text.len > 0 && text.data[0] == '#') {
        text = bytes_of(text.data + 1, text.len - 1);
        factor = width;
    }
    if (!redis_parse_integer(text, &number) || number < 0 || number > UINT32_MAX / factor) {
        resp_error(c->out, "ERR bit offset is not an integer or out of range");
        return false;
    }
    *out = (uint64_t)(number * factor);
    return true;
}

/* Create a copy of @old that is filled up with zeros to at least @bits bits. The caller may change the copy
 * until it is written. Returns NULL after replying with an error if it would be too long. */
static struct value *copy_with_bits(struct redis_call *c, struct bytes old, uint64_t bits)
{
    const uint64_t len = (bits + 7) / 8;
    const size_t most = transaction_string_bytes_max(c->t, c->args[1]);
    if (len > most) {
        resp_error_of(c->out,
            "ERR string exceeds maximum allowed size (%zu bytes): the last bit offset is %zu%s, not %" PRIu64,
            most, most * 8 - 1, transaction_string_limit_cause(c->t, c->args[1]), bits - 1);
        return NULL;
    }
    const size_t added = len > old.len ? len - old.len : 0;
    uint8_t *zeros = xcalloc(added + 1, 1);
    struct value *copy = value_create_joined(old, bytes_of(zeros, added));
    free(zeros);
    return copy;
}

static void put_one_bit(struct value *copy, uint64_t offset, bool bit)
{
    const uint8_t mask = (uint8_t)(0x80 >> offset % 8);
    if (bit) {
        copy->data[offset / 8] |= mask;
    } else {
        copy->data[offset / 8] &= (uint8_t)~mask;
    }
}

/* Write @copy in place of @old to the key args[1], and take over its reference. */
static void write_bits(struct redis_call *c, const struct transaction_value *old, struct value *copy)
{
    transaction_update(c->t, c->args[1], VALUE_STRING, copy, old->value != NULL ? old->expires_at_ms : 0,
        &(struct transaction_change){.string = true});
}

/* ---- Single bits ---- */

void redis_getbit(struct redis_call *c)
{
    uint64_t offset;
    struct transaction_value now;
    if (parse_bit_offset(c, c->args[2], 0, &offset) && redis_get_string(c, c->args[1], &now)) {
        resp_integer(c->out, bits_get(bits_of(&now), offset));
    }
}

void redis_setbit(struct redis_call *c)
{
    uint64_t offset;
    int64_t bit;
    struct transaction_value now;
    if (!parse_bit_offset(c, c->args[2], 0, &offset)) {
        return;
    }
    if (!redis_parse_integer(c->args[3], &bit) || (bit != 0 && bit != 1)) {
        resp_error(c->out, "ERR bit is not an integer or out of range");
        return;
    }
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    const struct bytes old = bits_of(&now);
    const bool before = bits_get(old, offset);
    if (before != (bit == 1) || offset / 8 >= old.len) {
        struct value *copy = copy_with_bits(c, old, offset + 1);
        if (copy == NULL) {
            return;
        }
        put_one_bit(copy, offset, bit == 1);
        write_bits(c, &now, copy);
    }
    resp_integer(c->out, before);
}

/* ---- The arguments of BITFIELD ---- */

enum bitfield_action { BITFIELD_GET, BITFIELD_SET, BITFIELD_INCRBY };
enum bitfield_overflow { OVERFLOW_WRAP, OVERFLOW_SAT, OVERFLOW_FAIL };

struct bitfield_operation {
    enum bitfield_action action;
    enum bitfield_overflow overflow;
    bool is_signed;
    unsigned width; /* in bits: at most 64, and 63 without a sign */
    uint64_t offset;
    int64_t number; /* of SET and INCRBY */
};

struct bitfield_plan {
    struct bitfield_operation *operations; /* owned */
    uint32_t n;
    uint64_t written_bits; /* the end of the last field that is written; 0: none is */
};

/* All parsers return false after replying with an error. */
static bool parse_bitfield_overflow(struct redis_call *c, struct bytes word, enum bitfield_overflow *out)
{
    if (redis_word_is(word, "wrap")) {
        *out = OVERFLOW_WRAP;
    } else if (redis_word_is(word, "sat")) {
        *out = OVERFLOW_SAT;
    } else if (redis_word_is(word, "fail")) {
        *out = OVERFLOW_FAIL;
    } else {
        resp_error(c->out, "ERR Invalid OVERFLOW type specified");
        return false;
    }
    return true;
}

static bool parse_bitfield_type(struct redis_call *c, struct bytes word, struct bitfield_operation *o)
{
    int64_t width;
    o->is_signed = word.len > 0 && word.data[0] == 'i';
    if (word.len == 0 || (!o->is_signed && word.data[0] != 'u') ||
        !redis_parse_integer(bytes_of(word.data + 1, word.len - 1), &width) || width < 1 ||
        width > (o->is_signed ? 64 : 63)) {
        resp_error(c->out, "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not "
                           "supported but i64 is.");
        return false;
    }
    o->width = (unsigned)width;
    return true;
}

/* Parse the GET, SET or INCRBY at args[*@at], and move *@at behind it. */
static bool parse_bitfield_operation(struct redis_call *c, uint32_t *at, struct bitfield_operation *o)
{
    const struct bytes *args = c->args + *at;
    const uint32_t left = c->n - *at;
    if (left >= 3 && redis_word_is(args[0], "get")) {
        o->action = BITFIELD_GET;
    } else if (left >= 4 && redis_word_is(args[0], "set")) {
        o->action = BITFIELD_SET;
    } else if (left >= 4 && redis_word_is(args[0], "incrby")) {
        o->action = BITFIELD_INCRBY;
    } else {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    *at += o->action == BITFIELD_GET ? 3 : 4;
    return parse_bitfield_type(c, args[1], o) && parse_bit_offset(c, args[2], o->width, &o->offset) &&
           (o->action == BITFIELD_GET || redis_parse_argument(c->out, args[3], &o->number));
}

static bool parse_bitfield_plan(struct redis_call *c, struct bitfield_plan *plan)
{
    struct bitfield_operation o = {.overflow = OVERFLOW_WRAP};
    for (uint32_t at = 2; at < c->n;) {
        if (at + 1 < c->n && redis_word_is(c->args[at], "overflow")) {
            if (!parse_bitfield_overflow(c, c->args[at + 1], &o.overflow)) {
                return false;
            }
            at += 2;
            continue;
        }
        if (!parse_bitfield_operation(c, &at, &o)) {
            return false;
        }
        if (plan->n == BITFIELD_OPERATIONS_MAX) {
            resp_error_of(c->out, "TOOBIG one command can have at most %d operations on bit fields",
                (int)BITFIELD_OPERATIONS_MAX);
            return false;
        }
        transaction_add_work(c->t, BITFIELD_OPERATION_WORK_BYTES);
        plan->operations[plan->n++] = o;
        if (o.action != BITFIELD_GET && o.offset + o.width > plan->written_bits) {
            plan->written_bits = o.offset + o.width;
        }
    }
    return true;
}

/* ---- The operations of BITFIELD ---- */

/* Return the number that the lowest bits of @bits are in the type of @o. */
static int64_t bitfield_wrap(const struct bitfield_operation *o, uint64_t bits)
{
    CHECK(o->width >= 1 && o->width <= 64);
    const uint64_t mask = UINT64_MAX >> (64 - o->width), sign = (uint64_t)1 << (o->width - 1);
    return (int64_t)(o->is_signed && (bits & sign) != 0 ? bits | ~mask : bits & mask);
}

static int64_t bitfield_read(const struct bitfield_operation *o, struct bytes string)
{
    uint64_t bits = 0;
    for (unsigned i = 0; i < o->width; i++) {
        bits = bits << 1 | bits_get(string, o->offset + i);
    }
    return bitfield_wrap(o, bits);
}

/* Compute what the SET or INCRBY @o makes of a field that has @old. Returns false if the result does not fit,
 * and @o must fail then. */
static bool bitfield_compute(const struct bitfield_operation *o, int64_t old, int64_t *out)
{
    const int64_t max = INT64_MAX >> (o->is_signed ? 64 - o->width : 63 - o->width);
    const int64_t min = o->is_signed ? -max - 1 : 0;
    int64_t sum;
    const bool wrapped = __builtin_add_overflow(o->action == BITFIELD_SET ? 0 : old, o->number, &sum);
    *out = bitfield_wrap(o, (uint64_t)sum);
    if (o->overflow == OVERFLOW_WRAP || (!wrapped && sum >= min && sum <= max)) {
        return true;
    }
    /* Redis takes a negative number that is set into an unsigned field for a very large one. */
    const bool too_large = o->number > 0 || (o->action == BITFIELD_SET && !o->is_signed);
    *out = too_large ? max : min;
    return o->overflow == OVERFLOW_SAT;
}

/* Run the SET or INCRBY @o on @copy, and reply. Returns whether it has changed the field. */
static bool bitfield_write(struct redis_call *c, const struct bitfield_operation *o, struct value *copy)
{
    const int64_t old = bitfield_read(o, value_bytes(copy));
    int64_t number;
    if (!bitfield_compute(o, old, &number)) {
        resp_null(c->out);
        return false;
    }
    for (unsigned i = 0; i < o->width; i++) {
        put_one_bit(copy, o->offset + i, ((uint64_t)number >> (o->width - 1 - i) & 1) != 0);
    }
    resp_integer(c->out, o->action == BITFIELD_SET ? old : number);
    return number != old;
}

static void run_bitfield_plan(struct redis_call *c, const struct bitfield_plan *plan)
{
    if (plan->written_bits > 0 && !redis_command_may_write(c->command)) {
        resp_error(c->out, "ERR BITFIELD_RO only supports the GET subcommand");
        return;
    }
    struct transaction_value now;
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    struct bytes string = bits_of(&now);
    struct value *copy = NULL;
    if (plan->written_bits > 0) {
        copy = copy_with_bits(c, string, plan->written_bits);
        if (copy == NULL) {
            return;
        }
        string = value_bytes(copy);
    }
    bool changed = string.len > bits_of(&now).len; /* as in Redis, even an operation that fails adds zeros */
    resp_array(c->out, plan->n);
    for (uint32_t i = 0; i < plan->n; i++) {
        const struct bitfield_operation *o = &plan->operations[i];
        if (o->action == BITFIELD_GET) {
            resp_integer(c->out, bitfield_read(o, string));
        } else if (bitfield_write(c, o, copy)) {
            changed = true;
        }
    }
    if (changed) {
        write_bits(c, &now, copy);
    } else {
        value_unref(copy);
    }
}

/* Also BITFIELD_RO. */
void redis_bitfield(struct redis_call *c)
{
    const size_t room = c->n < BITFIELD_OPERATIONS_MAX ? c->n : BITFIELD_OPERATIONS_MAX;
    struct bitfield_plan plan = {.operations = xmalloc(room * sizeof *plan.operations)};
    if (parse_bitfield_plan(c, &plan)) {
        run_bitfield_plan(c, &plan);
    }
    free(plan.operations);
}
