/* Mappings with counters or events, from short descriptions, for the tests of the state and the group. */
#ifndef WB_NODE_STATE_TEST_TABLES_H
#define WB_NODE_STATE_TEST_TABLES_H

#include "proto/maps/maps.h"

/* The pattern is the prefix and then the text column "id". */
struct test_table {
    const char *prefix; /* NULL ends a list of tables */
    /* Such as "title2 +views3 $cost4 =slug5": each name with the number of its column. Without a sign the
     * field is a text, and with # a bigint. + is a bigint counter, $ a numeric(9,2) counter, = a field of
     * reads, ! a unique text, ~ a bigint with a computed DEFAULT, ^ a bigint in highest, @ a text in once,
     * > one in follows. */
    const char *fields;
    const char *initial; /* the default of all columns, or NULL */
    const char *table;   /* NULL: named like the prefix */
    bool appends, is_string, without_creates, expires, deletes_softly, listed;
    bool not_null;      /* all columns are */
    bool is_referenced; /* by a table that is not mapped */
    bool has_parent;    /* the first of `fields` references the first table, with a cascade */
    bool restricts;     /* ... or with this, without a cascade */
    bool cascades;      /* a delete can cascade to other rows of the table */
    /* The enum value_type of collections. Their keys are the prefix, "id" and "}", and the first of `fields`
     * is the member. */
    uint8_t collection;
    uint32_t max_age_ms;
};

struct maps *test_tables_create(uint64_t generation, const struct test_table *tables);
/* Write the hash @value as "id=1 views=2" into @room. */
enum { TEST_HASH_TEXT_BYTES = 256 };
const char *test_hash_print(struct bytes value, char room[TEST_HASH_TEXT_BYTES]);

#endif
