/* Four more tables of the application, whose rows are the members of collections. A plain value.
 *
 *   likes:{<n>}    a set
 *   board:<n>      a sorted set
 *   points:{<n>}   a sorted set whose score is in `adds`
 *   cart:<n>       a hash
 *
 * Members are the letters from "a" on; scores and values are whole numbers. A row has the id
 * collection * COLLECTION_MEMBERS + member, and its writes are of the type that counters use. */
#ifndef WB_SIM_FAKE_COLLECTIONS_H
#define WB_SIM_FAKE_COLLECTIONS_H

#include "cluster-tests/sim/fakes/fake_counters.h"

enum collection_kind { KIND_SET, KIND_SORTED, KIND_ADDING, KIND_HASH, COLLECTION_KINDS };
enum {
    COLLECTIONS = 2 * COLLECTION_KINDS,
    COLLECTION_MEMBERS = 10,
    MEMBER_ROWS = COLLECTIONS * COLLECTION_MEMBERS,
    ALL_MEMBERS = (1 << COLLECTION_MEMBERS) - 1,
    ROUNDED_MEMBER = COLLECTION_MEMBERS - 1, /* the tables round its score or value down to an even number */
};

struct fake_collection {
    unsigned members;                   /* a bit for each */
    int32_t values[COLLECTION_MEMBERS]; /* 0 in a set, and for absent members */
};

static inline enum collection_kind collection_kind_of(unsigned collection)
{
    return (enum collection_kind)(collection % COLLECTION_KINDS);
}

static inline bool fake_collection_has(const struct fake_collection *c, unsigned member)
{
    return (c->members >> member & 1) != 0;
}

void fake_collection_put(struct fake_collection *c, unsigned member, int32_t value);
void fake_collection_remove(struct fake_collection *c, unsigned member);
/* The members in which @a and @b differ, as bits. */
unsigned fake_collections_differ(const struct fake_collection *a, const struct fake_collection *b);

uint8_t collection_value_type(unsigned collection);
struct fake_text collection_key(unsigned collection);
struct fake_text member_row_key(unsigned row);
struct bytes member_name(unsigned member);
/* The reverse of the three above. -1: @key or @name is none of these. */
int collection_id(struct bytes key);
int member_row_id(struct bytes key);
int member_id(struct bytes name);

/* The caller owns the reference. */
struct maps *fake_collections_maps(const struct fake_catalog *catalog);
/* Write the hash that a load of the existing @row returns to @out. @all are the COLLECTIONS. */
void fake_member_load(
    const struct fake_collection *all, const struct map *map, unsigned row, struct buf *out);

/* Aborts if @row breaks the contract of flush.h. */
struct counter_write member_write_of(const struct flush_table_row *row);
void fake_member_apply(struct fake_collection *all, const struct counter_write *w);
/* Is the row of @w as it was sent? */
bool fake_member_is_exact(const struct fake_collection *all, const struct counter_write *w);

#endif
