/* The decoder accepts only what the encoder makes: it refuses unknown flags, varints with superfluous bytes,
 * zeros that would have been left out, and bytes left over. */
#include "node/group/requests/outcome.h"

#include <string.h>

#include "proto/base/check.h"
#include "proto/base/varint.h"

enum {
    FLAG_FOUND = 1,
    FLAG_WRITTEN = 2, /* the ordinal follows */
    FLAG_NUMBER = 4,
    FLAG_LENGTH = 8, /* the length and the type follow */
    FLAG_VALUE = 16,
    FLAG_VERSION = 32, /* only without FLAG_WRITTEN, and only for a version other than 0 */
    FLAG_EXPIRY = 64,  /* only for an expiry other than 0 */
    FLAGS_ALL = 127,
};

/* A version has 16 bits for the ordinal. */
enum { ORDINAL_MAX = 65535 };

/* ---- Writing ---- */

static void encode_outcome_varint(struct buf *out, uint64_t v)
{
    uint8_t raw[VARINT_BYTES_MAX];
    buf_append(out, raw, (size_t)(varint_write(raw, v) - raw));
}

static uint64_t zigzag(int64_t number)
{
    return number < 0 ? ~((uint64_t)number << 1) : (uint64_t)number << 1;
}

static void encode_result(const struct operation_result *r, struct buf *out)
{
    unsigned flags = 0;
    if (r->found) {
        flags |= FLAG_FOUND;
    }
    if (r->written) {
        flags |= FLAG_WRITTEN;
    }
    if (r->has_number) {
        flags |= FLAG_NUMBER;
    }
    if (r->has_length) {
        flags |= FLAG_LENGTH;
    }
    if (r->value != NULL) {
        flags |= FLAG_VALUE;
    }
    if (!r->written && r->version != 0) {
        flags |= FLAG_VERSION;
    }
    if (r->expires_at_ms != 0) {
        flags |= FLAG_EXPIRY;
    }
    buf_append_u8(out, (uint8_t)flags);
    if (r->written) {
        CHECK(r->version <= ORDINAL_MAX);
    }
    if (flags & (FLAG_WRITTEN | FLAG_VERSION)) {
        encode_outcome_varint(out, r->version);
    }
    if (flags & FLAG_NUMBER) {
        encode_outcome_varint(out, zigzag(r->number));
    }
    if (flags & FLAG_LENGTH) {
        encode_outcome_varint(out, r->length);
        buf_append_u8(out, r->type);
    }
    if (flags & FLAG_EXPIRY) {
        encode_outcome_varint(out, r->expires_at_ms);
    }
    if (flags & FLAG_VALUE) {
        encode_outcome_varint(out, r->value->len);
        buf_append(out, r->value->data, r->value->len);
    }
}

void outcome_encode(const struct operation_result *results, uint32_t n, struct buf *out)
{
    for (uint32_t i = 0; i < n; i++) {
        encode_result(&results[i], out);
    }
}

/* ---- Reading ---- */

/* These functions remove what they decode from the front of @in. */
static bool decode_byte(struct bytes *in, uint8_t *out)
{
    if (in->len == 0) {
        return false;
    }
    *out = in->data[0];
    *in = bytes_of(in->data + 1, in->len - 1);
    return true;
}

static bool decode_outcome_varint(struct bytes *in, uint64_t max, uint64_t *out)
{
    uint64_t v;
    if (!varint_read_strict(in, &v) || v > max) {
        return false;
    }
    *out = v;
    return true;
}

static bool decode_signed(struct bytes *in, int64_t *out)
{
    uint64_t v;
    if (!decode_outcome_varint(in, UINT64_MAX, &v)) {
        return false;
    }
    int64_t half = (int64_t)(v >> 1);
    *out = v & 1 ? -half - 1 : half;
    return true;
}

/* For a field that the encoder leaves out when it is 0: a stored 0 is refused. */
static bool decode_not_zero(struct bytes *in, uint64_t *out)
{
    return decode_outcome_varint(in, UINT64_MAX, out) && *out != 0;
}

static bool decode_type_and_length(struct bytes *in, struct operation_result *r)
{
    uint64_t length;
    if (!decode_outcome_varint(in, UINT32_MAX, &length) || !decode_byte(in, &r->type)) {
        return false;
    }
    r->has_length = true;
    r->length = (uint32_t)length;
    return true;
}

static bool decode_value(struct bytes *in, struct operation_result *r)
{
    uint64_t len;
    if (!decode_outcome_varint(in, UINT32_MAX, &len) || len > in->len) {
        return false;
    }
    r->value = value_create(bytes_of(in->data, (size_t)len));
    *in = bytes_of(in->data + len, in->len - (size_t)len);
    return true;
}

/* False: @r may be filled in part, and hold a reference. */
static bool decode_result(struct bytes *in, uint64_t version_of_first, struct operation_result *r)
{
    uint8_t flags;
    if (!decode_byte(in, &flags) || flags > FLAGS_ALL ||
        (flags & (FLAG_WRITTEN | FLAG_VERSION)) == (FLAG_WRITTEN | FLAG_VERSION)) {
        return false;
    }
    r->found = flags & FLAG_FOUND;
    r->written = flags & FLAG_WRITTEN;
    r->has_number = flags & FLAG_NUMBER;
    if (r->written) {
        if (!decode_outcome_varint(in, ORDINAL_MAX, &r->version)) {
            return false;
        }
        r->version += version_of_first;
    }
    if ((flags & FLAG_VERSION) && !decode_not_zero(in, &r->version)) {
        return false;
    }
    if (r->has_number && !decode_signed(in, &r->number)) {
        return false;
    }
    if ((flags & FLAG_LENGTH) && !decode_type_and_length(in, r)) {
        return false;
    }
    if ((flags & FLAG_EXPIRY) && !decode_not_zero(in, &r->expires_at_ms)) {
        return false;
    }
    return !(flags & FLAG_VALUE) || decode_value(in, r);
}

bool outcome_decode(
    struct bytes encoded, uint64_t version_of_first, struct operation_result *results, uint32_t n)
{
    bool whole = true;
    if (n > 0) {
        memset(results, 0, n * sizeof *results);
    }
    for (uint32_t i = 0; whole && i < n; i++) {
        whole = decode_result(&encoded, version_of_first, &results[i]);
    }
    if (whole && encoded.len == 0) {
        return true;
    }
    for (uint32_t i = 0; i < n; i++) {
        operation_result_clear(&results[i]);
    }
    return false;
}
