/* Requests of operators: the state of keys, the quarantine, flush settings, comparison with the database. The
 * leader answers them, under its lease.
 *
 *   READY -----lease--> execute --------------------------------------------------> done
 *      ^  |                 \--propose--> WAIT_ADMIN --last entry applied---------> done
 *      |  |                                  |  (more to propose)
 *      |  \-- no lease: WAIT_LEASE           +--> READY
 *      |                  VERIFY: --load---> WAIT_ADMIN --compare--> READY (more to load) or done
 *      +--------------------------------------------------------------------+
 *
 * When leadership ends or the deadline passes, a request with an entry in the log gets UNKNOWN, any other
 * NOT_LEADER or TIMEOUT. group_request.n is 0 in a request of this kind. */
#ifndef WB_NODE_GROUP_ADMIN_H
#define WB_NODE_GROUP_ADMIN_H

#include "node/group/group.h"

enum group_admin_kind {
    ADMIN_KEY_STATUS,
    ADMIN_QUARANTINE_LIST,
    ADMIN_QUARANTINE_RETRY,
    ADMIN_QUARANTINE_DROP,
    ADMIN_ERASE_RECORDS, /* of one key */
    ADMIN_CONTROL,
    ADMIN_VERIFY,
    ADMIN_FORGET,
    ADMIN_FORGET_KEY, /* one key, whatever its version */
    ADMIN_UPGRADE,
    ADMIN_NODES, /* a new list of nodes; UNAVAILABLE if another list came first */
};

/* Limits for requests of operators. A request beyond a limit gets INVALID, unless noted otherwise. */
enum {
    ADMIN_DROP_KEYS_MAX = 256,   /* each costs a log entry */
    ADMIN_LIST_COUNT_MAX = 1000, /* a higher count is reduced to this */
    ADMIN_BATCH_ROWS_MAX = 65535,
    ADMIN_BATCH_BYTES_MIN = 1024,
    ADMIN_BATCH_BYTES_MAX = 64 * 1024 * 1024,
    ADMIN_AGE_MS_MAX = 60 * 60 * 1000,
    /* VERIFY requests in a group at the same time: each keeps its keys in memory. More get UNAVAILABLE. */
    ADMIN_VERIFY_MAX = 8,
};

/* The state of a key in the replies of `key_status` and of the quarantine's list, from the applied state; see
 * client.proto, KeyState and QuarantinedKey. */
struct admin_key {
    struct bytes key; /* KEY_STATUS: the request's own; LIST: in group_admin.names */
    bool deleted;     /* quarantined: the refused write is a delete */
    uint8_t type;     /* quarantined: the enum value_type of the value */
    bool in_memory, present, queued, evictable, quarantined;
    uint64_t version;
    uint32_t length;
    uint64_t expires_at_ms;
    uint64_t dirty_index; /* 0: clean */
    uint64_t dirty_ms;
    uint64_t in_flight;  /* its batch; 0: none */
    uint64_t flushed_in; /* the batch that flushed it; 0: not remembered */
    /* quarantined */
    uint64_t refused_version, since_ms, refused_ms, retry_in_ms;
    uint32_t attempts;
    char sqlstate[6];
    char *message;       /* malloc'd; NULL unless quarantined */
    struct value *value; /* a reference, if requested; NULL: the refused write is a delete */
    struct buf sums;     /* a hash with what waits to be added to each counter; empty if nothing does */
    struct buf at_least, at_most; /* likewise, the bounds that wait for columns */
    bool to_discard;              /* the `discards` of its mapping cover its error */
    uint64_t cursor;              /* LIST by cursor: continues after this key */
};

static inline size_t admin_key_sums_bytes(const struct admin_key *key)
{
    return key->sums.len + key->at_least.len + key->at_most.len;
}

enum admin_difference_kind {
    DIFFERENCE_NONE,
    DIFFERENCE_MISSING,
    DIFFERENCE_OLDER,
    DIFFERENCE_CHANGED,
    DIFFERENCE_UNEXPECTED
};
struct admin_difference {
    size_t key_at; /* in group_admin.names */
    uint32_t key_len;
    enum admin_difference_kind kind;
    bool mapped;                   /* the key is a row of a mapped table */
    uint64_t version, row_version; /* row_version 0: there is no row, or it is unreadable */
};

/* A version in a Forget that matches any copy that the replica could evict. This needs no feature level: such
 * copies are not replicated state, and an older release just finds no key with this version. */
#define FORGET_ANY_VERSION UINT64_MAX

struct verify; /* see verify.c */

/* One request of an operator. The owner calls group_admin_init, sets the fields under `in`, submits, and
 * reads the fields under `out` when the request finishes with OK. Then group_admin_deinit, also before it is
 * used again. */
struct group_admin {
    enum group_admin_kind kind;
    /* in */
    const struct bytes *keys; /* of this group; borrowed. For LIST and RETRY, none means all */
    const uint64_t *versions; /* FORGET: one for each key, borrowed */
    uint32_t n;               /* keys */
    bool write_ids;           /* FORGET: the ids of writes, too */
    /* LIST: how many keys to leave out, and to return. VERIFY: `count` is about how many keys to examine. A
     * count above the maximum is reduced to it. */
    uint32_t skip, count;
    bool values;    /* LIST: return the refused values, too */
    bool by_cursor; /* LIST: go by `cursor`, and not by `skip` */
    bool has_field; /* DROP: only the change of `field`, which is borrowed */
    struct bytes field;
    bool set, reset, acknowledge_loss; /* CONTROL; none of them: only report */
    /* for `set`: the fields whose has_... is true; `paused` if has_paused */
    struct state_control control;
    bool has_paused;
    uint64_t cursor;     /* VERIFY, LIST: in and out; 0 begins, and ends. See state_scan */
    struct bytes prefix; /* VERIFY; borrowed */
    uint32_t one_in;     /* VERIFY: compare 1/one_in of the keys, chosen by their hash; 0 and 1: all */
    bool hold;           /* UPGRADE: true keeps the present feature level, false lets it rise again */
    /* MEMBERS: the next list of nodes, borrowed; NULL: only prove that this node leads */
    const struct cluster_nodes *members;
    /* out */
    /* malloc'd. KEY_STATUS: one for each key, in their order. LIST: oldest first, or in the order of `keys`;
     * fewer than `count` if more would not fit in a reply. */
    struct admin_key *results;
    uint32_t n_results;
    /* LIST: keys in quarantine; RETRY, DROP: keys that were retried or dropped */
    uint64_t total;
    bool stays;                           /* FORGET_KEY: the key is dirty, so its copy was kept */
    struct buf names;                     /* the keys' bytes, which results and differences refer to */
    uint64_t looked, compared, dirty;     /* VERIFY */
    uint64_t acknowledged;                /* CONTROL: lost rows that were acknowledged */
    struct admin_difference *differences; /* malloc'd */
    uint32_t n_differences;
    struct flush_settings settings; /* CONTROL: in force */
    uint32_t rows_per_second;       /* CONTROL: in force; 0: no limit */
    struct state_control now;       /* CONTROL: as set by operators */
    /* private */
    bool begun;                       /* execution has begun, under the lease */
    bool logged;                      /* an entry of it is, or was, in the log */
    bool blocked;                     /* CONTROL: it waits for an earlier FlushControl to apply */
    uint32_t next;                    /* keys before this one have been proposed */
    uint64_t first_index, last_index; /* of the entries that it waits for; 0: none */
    uint64_t token;                   /* of the load under way; 0: none */
    struct verify *verify;
};
void group_admin_init(struct group_admin *a);
/* Free its memory, and release its references. Not while it is submitted. */
void group_admin_deinit(struct group_admin *a);

#endif
