/* A fake transaction for tests of commands: a table of keys, with a clock that the test sets. Only one exists
 * at a time. */
#ifndef WB_NODE_REDIS_TRANSACTION_FAKE_H
#define WB_NODE_REDIS_TRANSACTION_FAKE_H

#include "node/redis_port/commands/command.h"

struct transaction {
    struct fake_key {
        struct bytes key; /* owned copy */
        struct value *value;
        uint8_t type;
        uint64_t expires_at_ms;
        uint64_t version;
    } *keys;
    uint32_t n, cap;
    uint64_t now_ms;
    uint64_t writes;       /* puts and deletes so far */
    uint64_t work;         /* the sum of transaction_add_work */
    const struct map *map; /* the mapping of all keys; NULL: none. It forbids nothing */
    /* Of the last transaction_update: how many fields it named, and its increment. */
    size_t changed_fields;
    char increment[32];
    bool blind; /* the current command said that it reads no key */
};

void fake_transaction_init(struct transaction *t, uint64_t now_ms);
void fake_transaction_deinit(struct transaction *t);
/* Run the keyed command that the words name, in protocol 2 or 3, and return its reply as text, valid until
 * the next call. The words end with NULL and have no NUL inside. The test fails if there is no such command,
 * if it is not keyed, or if its number of arguments does not fit. It also fails if the command breaks a rule
 * for all commands: one that replies with an error, or is not marked as a write, writes nothing; a blind one
 * reads nothing. */
const char *fake_run(struct transaction *t, unsigned protocol, const char *word, ...)
    __attribute__((sentinel));
/* The same for arguments with any bytes. */
struct bytes fake_run_args(struct transaction *t, unsigned protocol, const struct bytes *args, uint32_t n);
/* Run the words of @line in protocol 2 and check the reply. The words are separated by single spaces ("" is
 * an empty one). In @want, spaces stand for line ends, and the last line end is left out. */
#define assert_says(t, line, want) fake_assert_says(t, line, want, __FILE__, __LINE__)
void fake_assert_says(struct transaction *t, const char *line, const char *want, const char *file, int at);

#endif
