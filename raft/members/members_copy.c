#include "raft/members/members_copy.h"

#include "proto/base/check.h"

void members_copy_encode(const struct members_copy *copy, struct buf *out)
{
    struct buf rest = {0};
    buf_append_be64(&rest, copy->cluster_tag);
    buf_append_u8(&rest, copy->removed);
    if (copy->members.version > 0) {
        members_encode(&copy->members, &rest);
    }
    buf_append_be64(out, bytes_hash(buf_bytes(&rest), 0));
    buf_append(out, rest.data, rest.len);
    CHECK(!rest.failed && !out->failed);
    buf_deinit(&rest);
}

bool members_copy_parse(struct bytes input, struct members_copy *out)
{
    if (input.len < MEMBERS_COPY_HEAD_BYTES ||
        load_be64(input.data) != bytes_hash(bytes_of(input.data + 8, input.len - 8), 0)) {
        return false;
    }
    *out = (struct members_copy){.cluster_tag = load_be64(input.data + 8), .removed = input.data[16] != 0};
    struct bytes list = bytes_of(input.data + MEMBERS_COPY_HEAD_BYTES, input.len - MEMBERS_COPY_HEAD_BYTES);
    return list.len == 0 || members_decode(list, &out->members);
}
