#include "tools/wbclient/transfer/record_parts.h"

#include "proto/base/check.h"
#include "proto/base/varint.h"
#include "proto/limits.h"

/* Each member that is added to a large value may rewrite a bucket of its own, and all of them go into one log
 * entry. So the parts after the first have few members. */
enum { PART_MEMBERS = 2000, PART_BYTES = 256 * 1024 };

static size_t member_encoded_bytes(struct field m)
{
    return varint_size(m.name.len) + m.name.len + varint_size(m.value.len) + m.value.len;
}

void record_parts_begin(struct record_parts *p, struct bytes key, uint8_t type)
{
    *p =
        (struct record_parts){.key = p->key, .fields = p->fields, .type = type, .bytes = FIELDS_HEADER_BYTES};
    buf_clear(&p->key);
    CHECK(buf_reserve(&p->key, key.len + 1) != NULL); /* the empty key gets an address, too */
    buf_append(&p->key, key.data, key.len);
}

bool record_parts_is_full(const struct record_parts *p, struct field member)
{
    size_t bytes = p->fields.len + member_encoded_bytes(member);
    if (p->count == 0) {
        return false;
    }
    return p->taken == 0 ? bytes > LIMIT_VALUE_BYTES : bytes > PART_BYTES || p->count == PART_MEMBERS;
}

void record_parts_add(struct record_parts *p, struct field member)
{
    if (p->count++ == 0) {
        buf_clear(&p->fields);
        fields_begin(&p->fields);
    }
    fields_add(&p->fields, member.name, member.value);
    p->members++;
    p->bytes += member_encoded_bytes(member);
}

struct record record_parts_take(struct record_parts *p, bool is_last)
{
    CHECK(p->count > 0 && !p->fields.failed);
    fields_end(&p->fields, p->count);
    p->count = 0;
    p->taken++;
    return (struct record){.key = buf_bytes(&p->key),
        .value = buf_bytes(&p->fields),
        .type = p->type,
        .part = is_last && p->taken == 1 ? 0 : p->taken,
        .continues = !is_last};
}

void record_parts_deinit(struct record_parts *p)
{
    buf_deinit(&p->key);
    buf_deinit(&p->fields);
}
