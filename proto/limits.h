/* Limits that all modules know. The last word of a name is its unit. */
#ifndef WB_PROTO_LIMITS_H
#define WB_PROTO_LIMITS_H

enum {
    LIMIT_KEY_BYTES = 1024,
    /* A mapped row, and the flat form of a hash, set, sorted set or list. Below LEVEL_LARGE_WRITES, any
     * value. */
    LIMIT_VALUE_BYTES = 1024 * 1024,
    /* A string without a mapping. No value in the log, a snapshot or wb.entry is larger, of any type. */
    LIMIT_LARGE_VALUE_BYTES = 16 * 1024 * 1024,
    /* The hash of an event. LIMIT_VALUE_BYTES are for the values of its fields; the rest is for names. */
    LIMIT_EVENT_BYTES = LIMIT_VALUE_BYTES + 2048,
    /* The keys that one transaction uses, and its writes. A version has 16 bits for a write's position in
     * its log entry. */
    LIMIT_TRANSACTION_KEYS = 65536,
    LIMIT_TRANSACTION_WORK_BYTES = 128 * 1024 * 1024, /* of the values that it reads and writes */
    /* The members that one command may return or combine, and their bytes; those that it may name, store or
     * remove. Such a command takes up to a second. */
    LIMIT_READ_MEMBERS = 1000000,
    LIMIT_READ_BYTES = 32 * 1024 * 1024,
    LIMIT_CHANGED_MEMBERS = 250000,
    /* What one transaction writes: 16 MiB of values, and 64 bytes for each key and its framing. */
    LIMIT_TRANSACTION_BYTES = LIMIT_LARGE_VALUE_BYTES + 64 * LIMIT_TRANSACTION_KEYS,
    /* A log entry has room for the largest transaction and a header. */
    LIMIT_ENTRY_BYTES = LIMIT_TRANSACTION_BYTES + 1024,
    /* The two limits of a transaction below LEVEL_LARGE_WRITES. Older nodes refuse a larger log entry. */
    LIMIT_SMALL_TRANSACTION_WRITES = 16384,
    LIMIT_SMALL_TRANSACTION_BYTES = LIMIT_VALUE_BYTES + LIMIT_KEY_BYTES + 3072,
    /* Group commit closes an entry at this size, far below the limit. */
    LIMIT_ENTRY_TARGET_BYTES = 64 * 1024,
    /* Group commit also closes an entry at this many writes. A larger transaction has an entry of its own. */
    LIMIT_ENTRY_WRITES = 16384,
    /* A frame of the client protocol that every release accepts: an answer with many values, for example. */
    LIMIT_FRAME_BYTES = 4 * 1024 * 1024,
    /* A frame with a large write, or with a large value for a client that sends Request.large_answer. */
    LIMIT_LARGE_FRAME_BYTES = LIMIT_TRANSACTION_BYTES,
    /* The keys of a native request, and of a load. */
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
