/* The databases of Redis' SELECT are prefixes of keys: "~db1:" to "~db15:". All other keys are in
 * database 0. The state counts keys by database, and the plain port adds and strips the prefix. Pure. */
#ifndef WB_PROTO_KEY_DATABASE_H
#define WB_PROTO_KEY_DATABASE_H

#include "proto/base/bytes.h"

enum { KEY_DATABASES = 16 };

/* Return a set with a bit for each database but @database. */
static inline uint32_t key_databases_except(unsigned database)
{
    return ~(UINT32_C(1) << database);
}

/* Return the database of the stored name @key. */
static inline unsigned key_database(struct bytes key)
{
    const uint8_t *k = key.data;
    if (key.len < 5 || k[0] != '~' || k[1] != 'd' || k[2] != 'b' || k[3] < '1' || k[3] > '9') {
        return 0;
    }
    if (k[4] == ':') {
        return (unsigned)(k[3] - '0');
    }
    if (key.len > 5 && k[3] == '1' && k[4] >= '0' && k[4] <= '5' && k[5] == ':') {
        return 10 + (unsigned)(k[4] - '0');
    }
    return 0;
}

/* Return the name that the key @stored has within its database. */
static inline struct bytes key_without_database(struct bytes stored)
{
    unsigned database = key_database(stored);
    if (database == 0) {
        return stored;
    }
    size_t len = database < 10 ? sizeof "~db1:" - 1 : sizeof "~db10:" - 1;
    return bytes_of(stored.data + len, stored.len - len);
}

#endif
