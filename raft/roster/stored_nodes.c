#include "raft/roster/stored_nodes.h"

#include "proto/base/check.h"

void stored_nodes_encode(const struct stored_nodes *copy, struct buf *out)
{
    struct buf rest = {0};
    buf_append_be64(&rest, copy->cluster_tag);
    buf_append_u8(&rest, copy->removed);
    if (copy->members.version > 0) {
        cluster_nodes_encode(&copy->members, &rest);
    }
    buf_append_be64(out, bytes_hash(buf_bytes(&rest), 0));
    buf_append(out, rest.data, rest.len);
    CHECK(!rest.failed && !out->failed);
    buf_deinit(&rest);
}

bool stored_nodes_parse(struct bytes input, struct stored_nodes *out)
{
    if (input.len < STORED_NODES_HEAD_BYTES ||
        load_be64(input.data) != bytes_hash(bytes_of(input.data + 8, input.len - 8), 0)) {
        return false;
    }
    *out = (struct stored_nodes){.cluster_tag = load_be64(input.data + 8), .removed = input.data[16] != 0};
    struct bytes list = bytes_of(input.data + STORED_NODES_HEAD_BYTES, input.len - STORED_NODES_HEAD_BYTES);
    return list.len == 0 || cluster_nodes_decode(list, &out->members);
}
