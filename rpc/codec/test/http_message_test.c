#include "rpc/codec/http_message.h"

#include <string.h>

#include "proto/test/test.h"

static void assert_bytes(struct bytes b, const char *text)
{
    assert_true(bytes_equal(b, bytes_from_text(text)));
}

TEST(accepts_what_clients_send_however_the_bytes_are_split)
{
    static const struct {
        const char *request, *path, *host;
        bool keep_alive;
    } rows[] = {
        {"GET /metrics HTTP/1.1\r\nHost: db:80\r\nAccept: */*;q=0.1\r\nX-Empty:\r\n\r\n", "/metrics", "db",
            true},
        {"GET /ready HTTP/1.0\r\n\r\n", "/ready", "", false},
        {"GET /ready HTTP/1.0\r\nConnection: Keep-Alive\r\n\r\n", "/ready", "", true},
        {"GET /ready HTTP/1.0\r\nConnection: keep-alive, close\r\n\r\n", "/ready", "", false},
        {"GET / HTTP/1.1\r\nconnection: TE ,\tclose\r\n\r\n", "/", "", false},
        {"GET / HTTP/1.1\r\nConnection: closed\r\nContent-Length: 0\r\n\r\n", "/", "", true},
        {"HEAD /live?a=/b#c HTTP/1.1\nHost:\t[::1]:80 \n\n", "/live", "::1", true},
        {"\r\n\nGET / HTTP/1.1\r\nCookie: \xc3\xa4\r\n\r\n", "/", "", true},
        {"GET http://a:1/live?x HTTP/1.1\r\nHost: b\r\n\r\n", "/live", "b", true},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct buf input = {0};
        buf_printf(&input, "%sGET /next HTTP/1.1\r\n\r\n", rows[i].request);
        size_t len = strlen(rows[i].request);
        struct http_scan scan = {0};
        for (size_t received = 0; received <= input.len; received++) {
            assert_int_equal(http_head_is_complete(&scan, bytes_of(input.data, received)), received >= len);
        }
        struct http_head head;
        assert_true(http_head_parse(buf_bytes(&input), &head));
        assert_int_equal(head.refusal, 0);
        assert_int_equal(head.len, len);
        assert_bytes(head.path, rows[i].path);
        assert_bytes(head.host, rows[i].host);
        assert_int_equal(head.keep_alive, rows[i].keep_alive);
        buf_deinit(&input);
    }
}

TEST(refuses_what_a_proxy_could_read_differently)
{
    static const struct {
        const char *request;
        unsigned code;
    } rows[] = {
        {"OPTIONS * HTTP/1.1\r\n\r\n", 405},
        {"CONNECT a:443 HTTP/1.1\r\n\r\n", 405},
        {"PRI * HTTP/2.0\r\n", 400},
        {"PING\r\n", 400},
        {"GET /\r\n", 400},
        {"GET / HTTP/1.x\r\n", 400},
        {"GET /a b HTTP/1.1\r\n", 400},
        {"GET /a\tb HTTP/1.1\r\n", 400},
        {"GET live HTTP/1.1\r\n\r\n", 400},
        {"GET http:///live HTTP/1.1\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nA: b\rc", 400},
        {"GET / HTTP/1.1\r\nA: \x7f", 400},
        {"GET / HTTP/1.1\r\nA: b\r\n c\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nContent-Length : 1\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nNo colon\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nHost:\r\nHost: b\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nAuthorization: a\r\nAuthorization: b\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nContent-Length: 0\r\nContent-Length: 0\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nContent-Length: +0\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nContent-Length: 18446744073709551616\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nContent-Length: 0\r\nTransfer-Encoding: chunked\r\n\r\n", 400},
        {"GET / HTTP/1.1\r\nTransfer-Encoding: identity\r\n\r\n", 413},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct http_head head;
        assert_true(http_head_parse(bytes_from_text(rows[i].request), &head));
        assert_int_equal(head.refusal, rows[i].code);
        assert_false(head.keep_alive);
    }
}

TEST(a_resumed_scan_does_not_read_earlier_bytes_again)
{
    char input[] = "GET / HTTP/1.1\r\nA: bcd\r\n\r\n";
    struct http_scan scan = {0};
    assert_false(http_head_is_complete(&scan, bytes_of(input, 22)));
    memset(input, 1, 21); /* a scan that saw these control characters would stop at them */
    assert_true(http_head_is_complete(&scan, bytes_from_text(input)));
    assert_int_equal(scan.result, HTTP_SCAN_WHOLE);
}
