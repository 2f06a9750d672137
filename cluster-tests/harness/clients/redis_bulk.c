#include "cluster-tests/harness/clients/redis_bulk.h"

#include "cluster-tests/harness/clients/redis_ask.h"
#include "proto/test/test.h"

enum { PIPELINE_COMMANDS = 500, REPLY_MS = 120000 };

static void append_numbered(struct buf *out, const char *command, unsigned number)
{
    for (; *command != '\0'; command++) {
        if (*command == '#') {
            buf_printf(out, "%u", number);
        } else {
            buf_append_u8(out, (uint8_t)*command);
        }
    }
    buf_append(out, "\r\n", 2);
}

void redis_bulk(struct cluster *c, const char *command, unsigned first, unsigned n)
{
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    redis_ask_plain_addresses(c, addresses);
    struct redis_client client;
    redis_client_init(&client, addresses, false);
    assert_true(redis_client_connect(&client, 0));
    struct buf lines;
    buf_init(&lines);
    for (unsigned sent = 0, answered = 0; sent < n;) {
        buf_clear(&lines);
        for (; sent < n && sent - answered < PIPELINE_COMMANDS; sent++) {
            append_numbered(&lines, command, first + sent);
        }
        assert_true(redis_client_send(&client, 0, buf_bytes(&lines)));
        for (; answered < sent; answered++) {
            struct reply r;
            assert_true(redis_client_receive(&client, 0, REPLY_MS, &r));
            if (reply_is_error(&r)) {
                fail_msg("%s, with %u: %.*s", command, first + answered, (int)r.text.len,
                    (const char *)r.text.data);
            }
        }
    }
    buf_deinit(&lines);
    redis_client_deinit(&client);
}
