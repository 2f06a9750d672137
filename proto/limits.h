/* Limits that all modules know. The last word of a name is its unit. */
#ifndef WB_PROTO_LIMITS_H
#define WB_PROTO_LIMITS_H

enum {
    LIMIT_KEY_BYTES = 1024,
    LIMIT_VALUE_BYTES = 1024 * 1024,
    /* The hash of an event. LIMIT_VALUE_BYTES are for the values of its fields; the rest is for names. */
    LIMIT_EVENT_BYTES = LIMIT_VALUE_BYTES + 2048,
    /* A log entry has room for the largest value, its key and a header. libraft recommends about 1 MB at
     * most. */
    LIMIT_ENTRY_BYTES = LIMIT_VALUE_BYTES + LIMIT_KEY_BYTES + 4096,
    /* Group commit closes an entry at this size, far below the limit. */
    LIMIT_ENTRY_TARGET_BYTES = 64 * 1024,
    /* Writes in one log entry. A version has only 16 bits for the write's position in its entry. */
    LIMIT_ENTRY_WRITES = 16384,
    /* A frame of the client protocol has room for the largest write, or for an answer with many values. */
    LIMIT_FRAME_BYTES = 4 * 1024 * 1024,
    LIMIT_REQUEST_KEYS = 4096,
    /* Keys that one step of a scan examines: an answer must have room for all of them. */
    LIMIT_SCAN_LOOKS = 3000,
    /* The longest message that says why a request is refused. Clients truncate longer ones. */
    LIMIT_REFUSAL_BYTES = 300,
    LIMIT_GROUPS = 256,
    LIMIT_NODES = 128,
    /* The servers of one group. Also the most nodes of a cluster in which each node holds every group. */
    LIMIT_REPLICAS = 9,
    LIMIT_HOST_BYTES = 255,
    LIMIT_ADDRESS_BYTES = LIMIT_HOST_BYTES + sizeof ":65535" - 1,
    SLOT_COUNT = 16384,
    CLUSTER_ID_BYTES = 16,
};

#endif
