/* Cuts the members of a value into records. A value of up to LIMIT_VALUE_BYTES is one record, and a larger
 * one has parts. The members of the last record are kept until the end, so that it is never empty. Pure. */
#ifndef WB_TOOLS_WBCLIENT_RECORD_PARTS_H
#define WB_TOOLS_WBCLIENT_RECORD_PARTS_H

#include "proto/fields.h"
#include "tools/wbclient/transfer/record.h"

/* To begin, zero it. */
struct record_parts {
    struct buf key;
    uint8_t type;
    uint32_t taken;          /* the number of records so far */
    uint64_t members, bytes; /* so far; the bytes are those of the encoding of fields.h */
    /* private */
    struct buf fields; /* of the next record */
    uint32_t count;
};

/* Begin a value of @type, which is no string. @key is copied. */
void record_parts_begin(struct record_parts *p, struct bytes key, uint8_t type);
/* Whether a record must be taken before @member is added. */
bool record_parts_is_full(const struct record_parts *p, struct field member);
void record_parts_add(struct record_parts *p, struct field member);
/* Take a record of the members since the previous one; there must be some. It has no expiry, and is valid
 * until the next member is added. */
struct record record_parts_take(struct record_parts *p, bool is_last);
void record_parts_deinit(struct record_parts *p);

#endif
