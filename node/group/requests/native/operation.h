/* Native operations on one key. The leader evaluates an operation once, against the newest proposed value of
 * the key. Only the effect, the key's full new value, is replicated. Pure; reads no clock. */
#ifndef WB_NODE_OPERATION_H
#define WB_NODE_OPERATION_H

#include "node/group/requests/transaction.h"
#include "proto/base/buf.h"
#include "proto/base/status.h"

/* The last millisecond of the year 9999: later expiries become this one. PostgreSQL can store later times,
 * but not every program that reads them can handle a year of five digits. */
#define OPERATION_EXPIRES_AT_MAX_MS UINT64_C(253402300799999)

enum operation_kind {
    OPERATION_SET,
    OPERATION_DEL,
    OPERATION_INCR,
    OPERATION_APPEND,
    OPERATION_EXPIRE,
    OPERATION_HASH,
    /* `value` lists the fields (proto/fields.h) for transaction_add and transaction_append_row. The result of
     * the latter has the event's id as its value. These two kinds are not for operation_evaluate. */
    OPERATION_ADD,
    OPERATION_APPEND_ROW,
};

/* What an OPERATION_HASH does with the fields that its `value` lists (proto/fields.h; a name may occur
 * twice). Conditions and expiries work as for OPERATION_SET. "Number" below is operation_result.number. */
enum operation_hash {
    HASH_SET,             /* the result's number: how many fields are new */
    HASH_REPLACE,         /* they become the key's whole value, whatever its type was; number: how many */
    HASH_DEL,             /* number: how many existed. The key is deleted with its last field */
    HASH_INCR,            /* add `delta` to the one field; number: the sum */
    HASH_REPLACE_MEMBERS, /* like HASH_REPLACE, but the value is of `members_type` */
    HASH_ADD_MEMBERS,     /* like HASH_SET, for a value of `members_type`; a list gets them at its end */
};

enum operation_condition {
    CONDITION_NONE,
    CONDITION_ABSENT,
    CONDITION_PRESENT,
    CONDITION_VERSION, /* the version is if_version; 0: the key does not exist */
};

enum operation_expire_if {
    EXPIRE_ALWAYS,
    EXPIRE_HAS_NONE,
    EXPIRE_HAS_ONE,
    EXPIRE_LATER, /* than the present expiry; none counts as infinitely late */
    EXPIRE_EARLIER,
};

struct operation {
    enum operation_kind kind;
    enum operation_hash hash;
    uint32_t members_type; /* if operation_is_on_members: an enum value_type */
    struct bytes key;
    struct bytes value;                 /* set, append, hash; at most LIMIT_LARGE_VALUE_BYTES */
    int64_t delta;                      /* incr */
    enum operation_condition condition; /* set, del */
    uint64_t if_version;                /* CONDITION_VERSION */
    bool return_old;                    /* set, del */
    bool expires;                       /* set, expire: expire_ms is given; else the expiry is removed */
    bool keep_expiry;                   /* set, without expire_ms: the expiry stays */
    bool no_default_expiry;             /* set, hash: see Set in proto/client.proto */
    uint64_t expire_ms;                 /* milliseconds since 1970, unless expire_relative */
    bool expire_relative;               /* expire_ms counts from the time of the evaluation */
    enum operation_expire_if only_if;   /* expire */
    const struct map *map;              /* of the key, or NULL; set by native_update */
};

/* What is to be replicated. */
struct operation_effect {
    enum { EFFECT_NONE, EFFECT_WRITE, EFFECT_DELETE } kind;
    struct value *value; /* EFFECT_WRITE: a reference for the caller */
    uint8_t type;
    uint64_t expires_at_ms;
};

/* What the client learns about one key. */
struct operation_result {
    /* The key exists (reads, failed operations), or existed (del, expire). True for set, incr and append. */
    bool found;
    /* This request wrote the key. Until the request is done, the flag also marks a `version` that is still
     * the ordinal of another request's write. */
    bool written;
    bool has_number; /* see Result.number in client.proto; for the read of a page, the next cursor */
    bool has_length; /* append, and reads that inspect: `length` is set */
    uint8_t type;    /* append, reads */
    uint32_t length;
    int64_t number;
    /* If `written`: the version of this write. Until the log entry has applied, this holds the write's
     * ordinal in the entry. Else the version of the present value, or 0 if there is none. */
    uint64_t version;
    /* Reads, expire: the key's expiry; 0: never. An expire that deleted the key reports the past time that it
     * was given. */
    uint64_t expires_at_ms;
    struct value *value; /* a reference, or NULL. Reads: the value; return_old: the one before */
};
/* Release the reference, and set all fields to zero. */
void operation_result_clear(struct operation_result *result);

/* Must the present value be known to evaluate @op? If not, the evaluation does not look at it. */
bool operation_needs_current(const struct operation *op);
/* Does @op replace the value as a whole, whatever it was? */
bool operation_replaces_value(const struct operation *op);

/* Evaluate @op against @now, the key's present state, at the leader's time @stamp_ms. Fills *@result, which
 * must be all zero. The caller sets `written` and the version of a write. The caller owns the references in
 * *@effect and *@result.
 *
 *   OK         do what *@effect says. EFFECT_NONE: there is nothing to do, as when a key that does not exist
 *              is deleted
 *   AGAIN      the condition names a version, and the newest write has none yet: call again when it has one.
 *              *@result stays zero
 *   CONDITION_FAILED, NOT_A_NUMBER, OUT_OF_RANGE, WRONG_TYPE
 *              do nothing. *@result describes the present value, with a reference to it if `return_old`. Its
 *              version is 0 if it has none yet. `return_old` for a value that is no string is WRONG_TYPE
 *
 * Expiries:
 *   - A set whose expiry is not after @stamp_ms is a delete, even if the key does not exist as far as we
 *     know: a blind set must replace what the database may have. An expire of an existing key with such a
 *     time is a delete, too.
 *   - A relative time that overflows, or any time beyond OPERATION_EXPIRES_AT_MAX_MS, becomes that maximum,
 *     before conditions are checked.
 *   - An expire of a key that does not exist does nothing, whatever its condition is. Without a time it asks
 *     for `never`, which is later than any time.
 *   - Incr and append keep the expiry. So do changes of fields that give no new one.
 *
 * A number is a signed 64-bit integer in the one spelling that Redis accepts (string2ll): "0", or an optional
 * minus and digits that do not begin with 0. For mapped keys, see map_parse_integer. */
enum status operation_evaluate(const struct operation *op, const struct transaction_value *now,
    uint64_t stamp_ms, struct operation_effect *effect, struct operation_result *result);

/* ---- operation_hash.c ---- */

/* Does the value of @op list fields? */
static inline bool operation_has_fields(const struct operation *op)
{
    return op->kind == OPERATION_HASH || op->kind == OPERATION_ADD || op->kind == OPERATION_APPEND_ROW;
}
static inline bool operation_is_on_members(const struct operation *op)
{
    return op->kind == OPERATION_HASH && (op->hash == HASH_REPLACE_MEMBERS || op->hash == HASH_ADD_MEMBERS);
}
/* Is the value of such an @op a well-formed list of fields: one for HASH_INCR, else at least one? All other
 * functions rely on that. */
bool operation_hash_valid(const struct operation *op);
/* The further check if operation_is_on_members: is the type a set, a sorted set or a list, and do the values
 * of the fields fit it? */
bool operation_members_valid(const struct operation *op);
/* Get the next *@name that @op lists, whether or not that field changes; borrowed from @op. Begin with *@at
 * 0. False: there is none. A name may come twice. */
bool operation_next_field(const struct operation *op, size_t *at, struct bytes *name);
/* For operation_evaluate: apply @op to the hash @old. If OK, *@out is a reference to the new hash. In @old
 * and *@out, NULL is a hash without fields. Returns OK, NOT_A_NUMBER or OUT_OF_RANGE. */
enum status operation_hash_apply(
    const struct operation *op, struct value *old, struct value **out, int64_t *number);

#endif
