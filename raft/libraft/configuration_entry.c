#include "raft/libraft/configuration_entry.h"

#include <raft.h>
#include <string.h>

#include "proto/base/buf.h"
#include "proto/limits.h"

enum { CONFIGURATION_FORMAT = 1, CONFIGURATION_HEAD_BYTES = 9, SERVER_ID_BYTES = 8 };

bool configuration_entry_is_valid(struct bytes entry)
{
    if (entry.len < CONFIGURATION_HEAD_BYTES || entry.data[0] != CONFIGURATION_FORMAT) {
        return false;
    }
    uint64_t count = load_le64(entry.data + 1);
    if (count < 1 || count > LIMIT_REPLICAS) {
        return false;
    }
    size_t at = CONFIGURATION_HEAD_BYTES;
    for (uint64_t i = 0; i < count; i++) {
        if (entry.len - at < SERVER_ID_BYTES || load_le64(entry.data + at) == 0) {
            return false;
        }
        at += SERVER_ID_BYTES;
        size_t role_at = at + strnlen((const char *)entry.data + at, entry.len - at) + 1;
        if (role_at >= entry.len || entry.data[role_at] > RAFT_SPARE) {
            return false;
        }
        at = role_at + 1;
    }
    return true;
}
