/* A request's results as bytes: kept in log entries and snapshots, for retries of the request. Pure.
 *
 * Each result is one byte of flags, followed by the fields that the flags announce, in this order:
 *
 *   ordinal (if written), or version    varint
 *   number                              varint, zigzag
 *   length, type                        varint, one byte
 *   expiry                              varint
 *   value                               its length as a varint, and its bytes
 *
 * Varints are those of protobuf: 7 bits a byte, the lowest first. A version or an expiry of 0 is left out. A
 * plain set takes two bytes, up to the 128th write of its log entry. The version of a written result is
 * stored as its ordinal within the log entry, so the bytes can be made before the entry has its index.
 *
 * The encoding is canonical, because replicas compare their states: equal results have equal bytes, and the
 * decoder accepts no other form. */
#ifndef WB_NODE_OUTCOME_H
#define WB_NODE_OUTCOME_H

#include "node/group/requests/native/operation.h"
#include "proto/base/buf.h"

/* Append the @n results to @out. The version of a `written` one must be its ordinal in the entry. `type` and
 * `length` are stored with `has_length` only, `number` with `has_number` only. If memory runs out,
 * @out->failed is set. */
void outcome_encode(const struct operation_result *results, uint32_t n, struct buf *out);
/* Decode @encoded into the @n @results, whose old content is overwritten. The version of a written result is
 * @version_of_first + its ordinal. The caller owns the references to values. False: @encoded does not hold
 * exactly @n results; then @results are all zero. */
bool outcome_decode(
    struct bytes encoded, uint64_t version_of_first, struct operation_result *results, uint32_t n);

#endif
