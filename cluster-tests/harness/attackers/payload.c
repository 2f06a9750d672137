#include "cluster-tests/harness/attackers/payload.h"

#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/random.h"
#include "proto/client.pb-c.h"
#include "proto/frame.h"
#include "proto/limits.h"
#include "proto/pb.h"

enum { KEY_BYTES = 48, SHORT_JUNK_BYTES = 8192, LONG_JUNK_BYTES = 256 * 1024, TINY_FRAMES = 1000 };

void payload_add_frame(struct buf *out, uint32_t announced, size_t sent)
{
    buf_append_be32(out, announced);
    memset(buf_reserve(out, sent), 1, sent);
    out->len += sent;
}

void payload_add_get(struct payload_source *source, struct buf *out)
{
    static char names[LIMIT_REQUEST_KEYS][KEY_BYTES];
    static ProtobufCBinaryData keys[LIMIT_REQUEST_KEYS];
    for (unsigned i = 0; i < source->keys_per_request; i++) {
        int len = snprintf(names[i], KEY_BYTES, "%s%08u", source->prefix, source->next_key);
        keys[i] = (ProtobufCBinaryData){.len = (size_t)len, .data = (uint8_t *)names[i]};
        source->next_key = (source->next_key + 1) % source->keys;
    }
    Wbrpc__Keys get = WBRPC__KEYS__INIT;
    get.n_keys = source->keys_per_request;
    get.keys = keys;
    Wbrpc__Request request = WBRPC__REQUEST__INIT;
    request.id = ++source->last_id;
    request.has_deadline_ms = source->deadline_ms != 0;
    request.deadline_ms = source->deadline_ms;
    request.op_case = WBRPC__REQUEST__OP_GET;
    request.get = &get;
    frame_begin(out, protobuf_c_message_get_packed_size(&request.base));
    pb_pack(&request.base, out);
}

static void add_noise(struct payload_source *source, struct buf *out, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        buf_append_u8(out, (uint8_t)random_below(&source->random, 256));
    }
}

void payload_add_junk(struct payload_source *source, struct buf *out)
{
    static const char http[] = "GET / HTTP/1.1\r\nHost: localhost\r\nAccept: */*\r\n\r\n";
    static const struct {
        uint32_t announced, sent;
    } frames[] = {
        {UINT32_MAX, 1000}, {0, 100}, {LIMIT_LARGE_FRAME_BYTES + 1, 4096}, {500, 500}, {8000, 4000}};
    enum { FRAMES = sizeof frames / sizeof *frames, KINDS = FRAMES + 6 };
    unsigned kind = random_below(&source->random, KINDS);
    if (kind < FRAMES) {
        buf_append_be32(out, frames[kind].announced);
        add_noise(source, out, frames[kind].sent);
        return;
    }
    switch (kind - FRAMES) {
    case 0:
        add_noise(source, out, 1 + random_below(&source->random, SHORT_JUNK_BYTES));
        break;
    case 1:
        add_noise(source, out, LONG_JUNK_BYTES);
        break;
    case 2: /* a part of a frame's header */
        add_noise(source, out, 1 + random_below(&source->random, FRAME_HEADER_BYTES - 1));
        break;
    case 3: /* another protocol */
        buf_append(out, http, sizeof http - 1);
        break;
    case 4:
        for (unsigned i = 0; i < TINY_FRAMES; i++) {
            buf_append_be32(out, 2);
            add_noise(source, out, 2);
        }
        break;
    default: /* nothing */
        break;
    }
}
