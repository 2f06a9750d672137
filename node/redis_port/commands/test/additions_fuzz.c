/* The arguments of XADD and WB.ADD. A byte from 0x80 on is a word of XADD; each other run of bytes is an
 * argument as it stands. A command either replies with an error, or passes on whole pairs up to its end. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/command.h"
#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

struct transaction {
    const struct bytes *end; /* of the arguments */
    unsigned additions;
};

bool transaction_add(struct transaction *t, struct bytes key, const struct bytes *pairs, size_t n)
{
    CHECK(n > 0 && pairs + 2 * n == t->end);
    t->additions++;
    return true;
}

bool transaction_append_row(
    struct transaction *t, struct bytes key, const struct bytes *pairs, size_t n, char id[MAP_EVENT_ID_BYTES])
{
    CHECK(bytes_equal(pairs[-1], bytes_from_text("*")));
    id[0] = '\0';
    return transaction_add(t, key, pairs, n);
}

static void fuzz_addition(redis_keyed_function *run, const struct bytes *given, uint32_t n)
{
    struct bytes *args = memcpy(malloc(n * sizeof *args), given, n * sizeof *args); /* of the exact size */
    struct transaction t = {.end = args + n};
    struct buf reply = {0};
    run(&(struct redis_call){.command = &(struct redis_command){.name = "x"},
        .args = args,
        .n = n,
        .t = &t,
        .out = &(struct resp_writer){.out = &reply, .protocol = 2}});
    CHECK(t.additions == (reply.data[0] == '-' ? 0 : 1));
    buf_deinit(&reply);
    free(args);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const words[] = {
        "*", "~", "=", "", "maxlen", "minid", "limit", "nomkstream", "1", "1-*"};
    struct bytes args[32] = {{0}};
    uint32_t n = 2;
    for (size_t at = 0; at < size && n < 32; n++) {
        size_t from = at;
        while (at < size && data[at] < 0x80) {
            at++;
        }
        args[n] = at > from ? bytes_of(data + from, at - from)
                            : bytes_from_text(words[data[at++] % (sizeof words / sizeof words[0])]);
    }
    if (n >= 4) {
        fuzz_addition(redis_wb_add, args, n);
        fuzz_addition(redis_xadd, args, n);
    }
    return 0;
}
