/* A libFuzzer target for requests of the HTTP port. Build and run with tools/fuzz.
 *
 * The input is parsed as a stream, and as an insertion into a valid stream. No proper prefix of an accepted
 * request may count as complete, and a scan that is resumed must end where a single scan ends. */
#include "proto/base/check.h"
#include "rpc/codec/http_message.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool lies_in(struct bytes part, const uint8_t *whole, size_t len)
{
    return part.len == 0 || (part.data >= whole && part.len <= len && part.data + part.len <= whole + len);
}

static void parse_all(struct bytes input, size_t cut)
{
    struct http_head head, early;
    while (http_head_parse(input, &head) && head.refusal == 0) {
        CHECK(head.len > 0 && head.len <= input.len && head.len <= HTTP_HEAD_BYTES_MAX);
        CHECK(lies_in(head.path, input.data, head.len) && lies_in(head.host, input.data, head.len));
        CHECK(lies_in(head.authorization, input.data, head.len));
        CHECK(!http_head_parse(bytes_of(input.data, cut % head.len), &early));
        struct http_scan scan = {0};
        CHECK(!http_head_is_complete(&scan, bytes_of(input.data, cut % head.len)));
        CHECK(http_head_is_complete(&scan, input) && scan.len == head.len);
        uint8_t room[HTTP_HEAD_BYTES_MAX];
        struct bytes name, password;
        if (http_basic_decode(head.authorization, room, &name, &password)) {
            CHECK(lies_in(name, room, head.len) && lies_in(password, room, head.len));
        }
        input = bytes_of(input.data + head.len, input.len - head.len);
    }
    CHECK(head.refusal == 0 || (head.why != NULL && !head.keep_alive));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char valid[] =
        "GET /a?b HTTP/1.1\r\nHost: [::1]:80\r\nAuthorization: Basic YTpiYw==\r\nContent-Length: 0\r\n\r\n"
        "HEAD http://a/ HTTP/1.0\r\nConnection: upgrade\r\nUpgrade: h2c\r\n"
        "xTransfer-Encoding: chunked\r\n\r\n";
    parse_all(bytes_of(data, size), size / 2);
    if (size >= 3) {
        size_t from = data[0] % sizeof valid, to = from + data[1] % (sizeof valid - from);
        struct buf stream = {0};
        buf_append(&stream, valid, from);
        buf_append(&stream, data + 3, size - 3);
        buf_append(&stream, valid + to, sizeof valid - 1 - to);
        parse_all(buf_bytes(&stream), data[2]);
        buf_deinit(&stream);
    }
    return 0;
}
