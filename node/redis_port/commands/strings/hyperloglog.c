#include "node/redis_port/commands/strings/hyperloglog.h"

#include <math.h>
#include <string.h>

#include "proto/base/buf.h"

enum { FORM_AT = 4, CACHED_COUNT_AT = 8 };
enum { FORM_DENSE, FORM_SPARSE };
enum {
    INDEX_BITS = 14,
    RANK_MAX = 64 - INDEX_BITS + 1,
    REGISTER_MASK = 63,
    SPARSE_BYTES_MAX = 3000, /* the default of Redis' hll-sparse-max-bytes */
    RUN_OF_VALUES = 0x80,
    RUN_OF_MANY_ZEROS = 0x40,
    RUN_VALUE_MAX = 32,
    RUN_VALUES_MAX = 4,
    RUN_FEW_ZEROS_MAX = 64,
};
#define SKETCH_MAGIC   "HYLL"
#define COUNT_OUTDATED (UINT64_C(1) << 63)
#define MURMUR_FACTOR  UINT64_C(0xc6a4a7935bd1e995)
#define MURMUR_SEED    UINT64_C(0xadc83b19)

/* ---- Elements ---- */

static uint64_t murmur_fold(uint64_t x)
{
    return x ^ x >> 47;
}

/* Austin Appleby's MurmurHash64A, with the seed of Redis. */
static uint64_t murmur_hash(struct bytes text)
{
    uint64_t hash = MURMUR_SEED ^ text.len * MURMUR_FACTOR;
    size_t at = 0;
    for (; text.len - at >= 8; at += 8) {
        uint64_t word = murmur_fold(load_le64(text.data + at) * MURMUR_FACTOR) * MURMUR_FACTOR;
        hash = (hash ^ word) * MURMUR_FACTOR;
    }
    if (at < text.len) {
        uint8_t rest[8] = {0};
        memcpy(rest, text.data + at, text.len - at);
        hash = (hash ^ load_le64(rest)) * MURMUR_FACTOR;
    }
    return murmur_fold(murmur_fold(hash) * MURMUR_FACTOR);
}

/* An element raises the register `index` to at least `rank`. */
struct sketch_mark {
    uint32_t index;
    uint8_t rank;
};

static struct sketch_mark mark_of_element(struct bytes element)
{
    uint64_t hash = murmur_hash(element), rest = hash >> INDEX_BITS;
    return (struct sketch_mark){.index = hash % SKETCH_REGISTERS,
        .rank = (uint8_t)(rest == 0 ? RANK_MAX : 1 + __builtin_ctzll(rest))};
}

bool sketch_add(struct sketch *s, struct bytes element)
{
    struct sketch_mark mark = mark_of_element(element);
    if (s->registers[mark.index] >= mark.rank) {
        return false;
    }
    s->registers[mark.index] = mark.rank;
    return true;
}

/* ---- Reading strings ---- */

bool sketch_text_is_valid(struct bytes text)
{
    if (text.len < SKETCH_HEADER_BYTES || !bytes_begin_with(text, bytes_from_text(SKETCH_MAGIC))) {
        return false;
    }
    uint8_t form = text.data[FORM_AT];
    return form == FORM_SPARSE || (form == FORM_DENSE && text.len == SKETCH_DENSE_BYTES);
}

bool sketch_text_cached_count(struct bytes text, int64_t *count)
{
    uint64_t cached = load_le64(text.data + CACHED_COUNT_AT);
    if ((cached & COUNT_OUTDATED) != 0) {
        return false;
    }
    *count = (int64_t)cached;
    return true;
}

/* Three bytes hold four registers. */
static uint8_t dense_register(struct bytes text, uint32_t index)
{
    const uint8_t *three = text.data + SKETCH_HEADER_BYTES + (size_t)(index / 4) * 3;
    uint32_t four = three[0] | (uint32_t)three[1] << 8 | (uint32_t)three[2] << 16;
    return four >> (index % 4 * 6) & REGISTER_MASK;
}

bool sketch_text_covers(struct bytes text, const struct bytes *elements, size_t n)
{
    bool covers = text.data[FORM_AT] == FORM_DENSE;
    for (size_t i = 0; covers && i < n; i++) {
        struct sketch_mark mark = mark_of_element(elements[i]);
        covers = dense_register(text, mark.index) >= mark.rank;
    }
    return covers;
}

static void raise_register(struct sketch *s, uint32_t index, uint8_t rank)
{
    s->registers[index] = s->registers[index] > rank ? s->registers[index] : rank;
}

static bool merge_sparse(struct sketch *s, struct bytes text)
{
    uint32_t index = 0;
    for (size_t at = SKETCH_HEADER_BYTES; at < text.len;) {
        uint8_t code = text.data[at++], rank = 0;
        uint32_t n = code % RUN_FEW_ZEROS_MAX + 1U;
        if ((code & RUN_OF_VALUES) != 0) {
            rank = (uint8_t)((code - RUN_OF_VALUES) / RUN_VALUES_MAX + 1);
            n = code % RUN_VALUES_MAX + 1U;
        } else if ((code & RUN_OF_MANY_ZEROS) != 0) {
            if (at == text.len) {
                return false;
            }
            n = (n - 1) * 256 + text.data[at++] + 1;
        }
        if (n > SKETCH_REGISTERS - index) {
            return false;
        }
        for (uint32_t i = 0; rank > 0 && i < n; i++) {
            raise_register(s, index + i, rank);
        }
        index += n;
    }
    return index == SKETCH_REGISTERS;
}

bool sketch_merge(struct sketch *s, struct bytes text)
{
    if (text.data[FORM_AT] == FORM_SPARSE) {
        return merge_sparse(s, text);
    }
    s->dense = true;
    for (uint32_t i = 0; i < SKETCH_REGISTERS; i++) {
        raise_register(s, i, dense_register(text, i));
    }
    return true;
}

/* ---- Writing strings ---- */

/* Return how many registers from @index on go into one run. */
static uint32_t run_length(const struct sketch *s, uint32_t index)
{
    static const uint8_t zeros[8];
    const uint8_t *run = s->registers + index;
    uint32_t n = 1, left = SKETCH_REGISTERS - index;
    while (run[0] == 0 && n + sizeof zeros <= left && memcmp(run + n, zeros, sizeof zeros) == 0) {
        n += sizeof zeros;
    }
    while (n < left && run[n] == run[0] && (run[0] == 0 || n < RUN_VALUES_MAX)) {
        n++;
    }
    return n;
}

/* Write the runs behind the header. Returns the length of the string, or 0 if @s needs the dense form. */
static size_t encode_sparse(const struct sketch *s, uint8_t *room)
{
    size_t len = SKETCH_HEADER_BYTES;
    for (uint32_t index = 0; index < SKETCH_REGISTERS;) {
        uint32_t rank = s->registers[index], n = run_length(s, index);
        if (rank > 0) {
            room[len++] = (uint8_t)(RUN_OF_VALUES + (rank - 1) * RUN_VALUES_MAX + n - 1);
        } else if (n <= RUN_FEW_ZEROS_MAX) {
            room[len++] = (uint8_t)(n - 1);
        } else {
            room[len++] = (uint8_t)(RUN_OF_MANY_ZEROS + (n - 1) / 256);
            room[len++] = (uint8_t)(n - 1);
        }
        if (rank > RUN_VALUE_MAX || len > SPARSE_BYTES_MAX) {
            return 0;
        }
        index += n;
    }
    return len;
}

struct bytes sketch_encode(const struct sketch *s, uint8_t room[SKETCH_DENSE_BYTES])
{
    static const uint8_t start[CACHED_COUNT_AT] = SKETCH_MAGIC;
    memcpy(room, start, sizeof start);
    store_le64(room + CACHED_COUNT_AT, COUNT_OUTDATED);
    size_t len = s->dense ? 0 : encode_sparse(s, room);
    if (len > 0) {
        room[FORM_AT] = FORM_SPARSE;
        return bytes_of(room, len);
    }
    uint8_t *out = room + SKETCH_HEADER_BYTES;
    for (const uint8_t *r = s->registers; r < s->registers + SKETCH_REGISTERS; r += 4) {
        uint32_t four = r[0] | (uint32_t)r[1] << 6 | (uint32_t)r[2] << 12 | (uint32_t)r[3] << 18;
        *out++ = (uint8_t)four;
        *out++ = (uint8_t)(four >> 8);
        *out++ = (uint8_t)(four >> 16);
    }
    return bytes_of(room, SKETCH_DENSE_BYTES);
}

/* ---- Counting ----
 *
 * The "improved raw estimator" of Otmar Ertl, New cardinality estimation algorithms for HyperLogLog sketches
 * (arXiv:1702.01284), which Redis uses. Its two series correct for registers that are empty, or full. */

/* More terms than this change neither sum. */
enum { SERIES_TERMS = 64 };

/* x + the sum of x^(2^k) * 2^(k - 1) over k >= 1, for x < 1. */
static double series_for_empty(double x)
{
    double sum = x, power = x;
    for (int k = 1; k <= SERIES_TERMS && power > 0; k++) {
        power *= power;
        sum += ldexp(power, k - 1);
    }
    return sum;
}

/* (1 - x - the sum of (1 - x^(2^-k))^2 * 2^-k over k >= 1) / 3. */
static double series_for_full(double x)
{
    double sum = 1 - x, root = x;
    for (int k = 1; k <= SERIES_TERMS && root < 1; k++) {
        root = sqrt(root);
        sum -= ldexp((1 - root) * (1 - root), -k);
    }
    return sum / 3;
}

int64_t sketch_count(const struct sketch *s)
{
    const double m = SKETCH_REGISTERS;
    uint32_t with_rank[REGISTER_MASK + 1] = {0};
    for (uint32_t i = 0; i < SKETCH_REGISTERS; i++) {
        with_rank[s->registers[i]]++;
    }
    if (with_rank[0] == SKETCH_REGISTERS) {
        return 0;
    }
    double weight = m * series_for_full(1 - with_rank[RANK_MAX] / m);
    for (int rank = RANK_MAX - 1; rank > 0; rank--) {
        weight = (weight + with_rank[rank]) / 2;
    }
    weight += m * series_for_empty(with_rank[0] / m);
    double scale = m * m / (2 * M_LN2);
    return weight > ldexp(scale, -62) ? llround(scale / weight) : INT64_MAX;
}
