/* What a transaction knows of a mapped row when it is about to write that row. Pure.
 *
 * A write need not load its row, and a key without a value can still have a row. The usual cases:
 *
 *   the row                       value   absence        hidden   blind
 *   is cached                     set     NOT_ABSENT
 *   is not loaded                 NULL    NOT_ABSENT              if the write builds on the row
 *   does not exist                NULL    ABSENT_ROW
 *   has NULL in `value`           NULL    ABSENT_VALUE
 *   is marked as deleted          NULL    ABSENT_ROW     yes */
#ifndef WB_NODE_KNOWN_ROW_H
#define WB_NODE_KNOWN_ROW_H

#include "node/group/requests/transaction.h"

enum row_absence {
    NOT_ABSENT,   /* or not known to be; also if the transaction itself has deleted the key */
    ABSENT_ROW,   /* a write makes the row, or undeletes it. Not used below LEVEL_EXCLUSIVE_INSERTS */
    ABSENT_VALUE, /* the key is absent only because the column of its value is NULL */
};

/* What the transaction itself has done to the key so far. */
enum own_write { OWN_NONE_OR_UPDATE, OWN_INSERT /* it may insert the row */, OWN_DELETE };

struct known_row {
    const struct value *value;    /* the key's value; NULL: it has none, or none is known */
    const struct value *copy;     /* `value`, or else a blind or outdated copy; may be NULL */
    const struct value *replaced; /* the value that this transaction has deleted; may be NULL */
    enum row_absence absence;
    enum own_write own;
    bool fits;   /* there is a value, and it is not from before the mapping */
    bool hidden; /* the key is absent, but has a row that is marked as deleted */
    bool blind;  /* a copy that is built on this one is blind (state_row.blind) */
};

/* Is there a row that a write updates? False also if that is not known. */
static inline bool known_row_exists(const struct known_row *row)
{
    return row->value != NULL || row->absence == ABSENT_VALUE;
}

/* For a command that writes @key of @map. Unless @partial, it replaces or deletes the whole value. */
struct known_row known_row_for_write(
    struct transaction *t, const struct map *map, struct bytes key, bool partial);
/* For WB.ADD, which does not read the key. Also sets the *@type and *@expires_at_ms of the copy.
 * It never says ABSENT_ROW: the row is missing if it is not `blind`, and known_row_exists is false. */
struct known_row known_row_for_addition(
    struct transaction *t, const struct map *map, struct bytes key, uint8_t *type, uint64_t *expires_at_ms);

/* Does @row only seem hidden? Others have removed it in some way, and it has not been loaded since. */
bool known_row_may_be_gone(struct transaction *t, struct bytes key, const struct known_row *row);
/* Can the row of @key have expired without the knowledge of @t? */
bool known_row_may_have_expired(struct transaction *t, const struct map *map, struct bytes key);

#endif
