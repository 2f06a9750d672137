/* Commands on all bits of strings, or on a range of them: BITCOUNT, BITPOS and BITOP. They work on 64 bits at
 * a time, where the order of bytes does not matter. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/strings/bits_internal.h"
#include "node/redis_port/commands/sets/container.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"
#include "proto/limits.h"

/* The most bytes that the source keys of a BITOP may have together. More would hold up other clients for too
 * long. */
enum { BITOP_SOURCES_MAX_BYTES = 32 * LIMIT_VALUE_BYTES };

/* ---- Ranges ---- */

/* As the client gives it: inclusive, in units, and from the end if negative. */
struct bit_range {
    int64_t first, last;
    int64_t unit_bits;
};
static const struct bit_range all_bits = {.first = 0, .last = -1, .unit_bits = 8};

/* Parse BYTE or BIT. Returns false after replying with an error. */
static bool parse_bit_unit(struct redis_call *c, struct bytes word, struct bit_range *range)
{
    if (redis_word_is(word, "bit")) {
        range->unit_bits = 1;
    } else if (!redis_word_is(word, "byte")) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    return true;
}

/* Convert @range to the bits of @string from *@from up to, but without, *@to. Returns false if it is empty.
 * As in Redis, an index before the string means its first unit. */
static bool clip_bit_range(struct bytes string, struct bit_range range, uint64_t *from, uint64_t *to)
{
    const int64_t units = (int64_t)string.len * 8 / range.unit_bits;
    int64_t first = range.first < 0 ? range.first + units : range.first;
    int64_t last = range.last < 0 ? range.last + units : range.last;
    first = first < 0 ? 0 : first;
    last = last < 0 ? 0 : last;
    last = last >= units ? units - 1 : last;
    if (first > last) {
        return false;
    }
    *from = (uint64_t)(first * range.unit_bits);
    *to = (uint64_t)((last + 1) * range.unit_bits);
    return true;
}

/* Load the 64 bits from @at on, if @at begins a byte and they end before @to. */
static bool load_bit_word(struct bytes string, uint64_t at, uint64_t to, uint64_t *word)
{
    if (at % 8 != 0 || to - at < 64) {
        return false;
    }
    memcpy(word, string.data + at / 8, sizeof *word);
    return true;
}

/* ---- BITCOUNT ---- */

static int64_t count_ones(struct redis_call *c, struct bytes string, struct bit_range range)
{
    uint64_t at, to, word;
    if (!clip_bit_range(string, range, &at, &to)) {
        return 0;
    }
    transaction_add_work(c->t, (to - at) / 4); /* two copies of the bytes take as long */
    int64_t ones = 0;
    while (at < to) {
        if (load_bit_word(string, at, to, &word)) {
            ones += __builtin_popcountll(word);
            at += 64;
        } else {
            ones += bits_get(string, at++);
        }
    }
    return ones;
}

void redis_bitcount(struct redis_call *c)
{
    struct transaction_value now;
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    if (now.value == NULL || c->n == 2) { /* without a value, Redis does not look at the other arguments */
        resp_integer(c->out, count_ones(c, bits_of(&now), all_bits));
        return;
    }
    if (c->n != 4 && c->n != 5) {
        resp_error(c->out, redis_error_syntax);
        return;
    }
    struct bit_range range = all_bits;
    if (!redis_parse_argument(c->out, c->args[2], &range.first) ||
        !redis_parse_argument(c->out, c->args[3], &range.last)) {
        return;
    }
    if (range.first < 0 && range.first > range.last) { /* clipping could turn this into the first unit */
        resp_integer(c->out, 0);
    } else if (c->n == 4 || parse_bit_unit(c, c->args[4], &range)) {
        resp_integer(c->out, count_ones(c, bits_of(&now), range));
    }
}

/* ---- BITPOS ---- */

/* Return the offset of the first @bit from @at on, or @to if there is none before @to. */
static uint64_t find_first_bit(struct bytes string, bool bit, uint64_t at, uint64_t to)
{
    const uint64_t without = bit ? 0 : UINT64_MAX;
    uint64_t word;
    while (at < to && bits_get(string, at) != bit) {
        at += load_bit_word(string, at, to, &word) && word == without ? 64 : 1;
    }
    return at;
}

/* Parse the range of BITPOS, in the order in which Redis checks it. Returns false after replying with an
 * error. */
static bool parse_bitpos_range(struct redis_call *c, struct bit_range *range)
{
    if (c->n > 6) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    return (c->n <= 3 || redis_parse_argument(c->out, c->args[3], &range->first)) &&
           (c->n <= 5 || parse_bit_unit(c, c->args[5], range)) &&
           (c->n <= 4 || redis_parse_argument(c->out, c->args[4], &range->last));
}

void redis_bitpos(struct redis_call *c)
{
    int64_t bit;
    struct transaction_value now;
    if (!redis_parse_argument(c->out, c->args[2], &bit)) {
        return;
    }
    if (bit != 0 && bit != 1) {
        resp_error(c->out, "ERR The bit argument must be 1 or 0.");
        return;
    }
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    if (now.value == NULL) {
        resp_integer(c->out, bit == 1 ? -1 : 0);
        return;
    }
    struct bit_range range = all_bits;
    uint64_t from, to;
    if (!parse_bitpos_range(c, &range)) {
        return;
    }
    if (!clip_bit_range(bits_of(&now), range, &from, &to)) {
        resp_integer(c->out, -1);
        return;
    }
    const uint64_t at = find_first_bit(bits_of(&now), bit == 1, from, to);
    transaction_add_work(c->t, (at - from) / 4);
    /* A range without an end includes the zeros behind the string. */
    const bool found = at < to || (bit == 0 && c->n <= 4);
    resp_integer(c->out, found ? (int64_t)at : -1);
}

/* ---- BITOP ---- */

enum bit_operation { BITOP_AND, BITOP_OR, BITOP_XOR, BITOP_NOT };

/* Returns false after replying with an error. */
static bool parse_bit_operation(struct redis_call *c, enum bit_operation *out)
{
    static const char *const names[] = {"and", "or", "xor", "not"};
    enum bit_operation operation = BITOP_AND;
    while (!redis_word_is(c->args[1], names[operation])) {
        if (operation++ == BITOP_NOT) {
            resp_error(c->out, redis_error_syntax);
            return false;
        }
    }
    if (operation == BITOP_NOT && c->n != 4) {
        resp_error(c->out, "ERR BITOP NOT must be called with a single source key.");
        return false;
    }
    *out = operation;
    return true;
}

/* Read the source keys into @sources, and set *@longest to the largest length. Returns false after replying
 * with an error. */
static bool read_bit_sources(struct redis_call *c, struct bytes *sources, size_t *longest)
{
    uint64_t bytes = 0;
    *longest = 0;
    for (uint32_t i = 0; i < c->n - 3; i++) {
        struct transaction_value source;
        if (!redis_get_string(c, c->args[3 + i], &source)) {
            return false;
        }
        sources[i] = bits_of(&source);
        *longest = sources[i].len > *longest ? sources[i].len : *longest;
        bytes += sources[i].len;
        if (bytes > BITOP_SOURCES_MAX_BYTES) {
            resp_error_of(c->out,
                "TOOBIG the source keys of BITOP can have at most %d bytes in all, not %llu: %s",
                (int)BITOP_SOURCES_MAX_BYTES, (unsigned long long)bytes, "combine them in several steps");
            return false;
        }
    }
    transaction_add_work(c->t, bytes);
    return true;
}

static inline uint64_t combine_bit_words(enum bit_operation operation, uint64_t result, uint64_t source)
{
    switch (operation) {
    case BITOP_AND:
        return result & source;
    case BITOP_OR:
        return result | source;
    case BITOP_XOR:
        return result ^ source;
    default:
        return ~source;
    }
}

/* Combine the words of @result with those of @source, whose last word is filled up with zeros. Returns the
 * number of words. */
static size_t combine_bit_source(enum bit_operation operation, uint64_t *result, struct bytes source)
{
    size_t i = 0;
    for (; i < source.len / 8; i++) {
        uint64_t word;
        memcpy(&word, source.data + 8 * i, sizeof word);
        result[i] = combine_bit_words(operation, result[i], word);
    }
    if (source.len % 8 == 0) {
        return i;
    }
    uint64_t last = 0;
    memcpy(&last, source.data + 8 * i, source.len % 8);
    result[i] = combine_bit_words(operation, result[i], last);
    return i + 1;
}

/* Create the result of @len bytes. Shorter sources count as filled up with zeros, but take only the time of
 * their own bytes. */
static struct value *combine_bit_sources(
    enum bit_operation operation, const struct bytes *sources, uint32_t n, size_t len)
{
    const size_t words = (len + 7) / 8;
    uint64_t *result = xmalloc(words * sizeof *result);
    memset(result, operation == BITOP_AND ? 0xff : 0, words * sizeof *result);
    size_t shortest = words;
    for (uint32_t i = 0; i < n; i++) {
        size_t combined = combine_bit_source(operation, result, sources[i]);
        shortest = combined < shortest ? combined : shortest;
    }
    if (operation == BITOP_AND) {
        memset(result + shortest, 0, (words - shortest) * sizeof *result);
    }
    struct value *value = value_create(bytes_of(result, len));
    free(result);
    return value;
}

void redis_bitop(struct redis_call *c)
{
    enum bit_operation operation;
    if (!parse_bit_operation(c, &operation)) {
        return;
    }
    struct bytes *sources = xmalloc((c->n - 3) * sizeof *sources);
    size_t len;
    if (!read_bit_sources(c, sources, &len)) {
        free(sources);
        return;
    }
    if (len > 0) {
        transaction_put(
            c->t, c->args[2], VALUE_STRING, combine_bit_sources(operation, sources, c->n - 3, len), 0);
    }
    free(sources);
    if (len > 0 || container_store_nothing(c, c->args[2], VALUE_STRING)) {
        resp_integer(c->out, (int64_t)len);
    }
}
