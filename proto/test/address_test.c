#include "proto/address.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/cluster/cluster_nodes.h"
#include "proto/test/test.h"

TEST(addresses_split_at_the_last_colon)
{
    struct {
        const char *in, *host, *port;
    } rows[] = {{"10.0.0.1:7101", "10.0.0.1", "7101"}, {"db.example:0", "db.example", "0"},
        {"[::1]:65535", "::1", "65535"}, {"[fe80::1%eth0]:1", "fe80::1%eth0", "1"}, {":80", "", "80"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct address a;
        assert_int_equal(address_parse(bytes_from_text(rows[i].in), &a), STATUS_OK);
        assert_string_equal(a.host, rows[i].host);
        assert_string_equal(a.port, rows[i].port);
        assert_int_equal(a.port_number, strtoul(rows[i].port, NULL, 10));
    }
}

TEST(bad_addresses_are_refused)
{
    const char *rows[] = {"", "host", "host:", "host:65536", "host:999999", "host:-1", "host:80a", "::1:80",
        "[]:80", "[::1:80", "[::1]80", "[::1]", "a b:80", "host :80", "a\tb:80", "]:1", "[a]b:1", ":"};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct address a;
        assert_int_equal(address_parse(bytes_from_text(rows[i]), &a), STATUS_INVALID);
    }
    char host[ADDRESS_HOST_BYTES + 8];
    struct address a;
    memset(host, 'h', sizeof host);
    memcpy(host + ADDRESS_HOST_BYTES - 1, ":1", 2);
    assert_int_equal(address_parse(bytes_of(host, ADDRESS_HOST_BYTES + 1), &a), STATUS_OK);
    host[ADDRESS_HOST_BYTES - 1] = 'h';
    memcpy(host + ADDRESS_HOST_BYTES, ":1", 2);
    assert_int_equal(address_parse(bytes_of(host, ADDRESS_HOST_BYTES + 2), &a), STATUS_INVALID);
}

TEST(a_list_returns_every_item_even_empty_ones)
{
    struct bytes list = bytes_from_text(" a:1 ,,b:2\n,");
    const char *want[] = {"a:1", "", "b:2", ""};
    struct bytes item;
    size_t n = 0;
    while (address_list_next(&list, &item)) {
        assert_true(n < 4);
        assert_int_equal(item.len, strlen(want[n]));
        assert_memory_equal(item.data, want[n], item.len);
        n++;
    }
    assert_int_equal(n, 4);
}

TEST(a_member_address_is_judged_as_in_every_release)
{
    const char *good[] = {"a:1", "A-b_c.0:65535", "[::1]:80", "[fe80::1%eth0]:80"};
    const char *bad[] = {":1", "a:0", "a:080", "[abc]:1", "[::1-]:1", "a%b:1", "a/b:1", "\xc3\xa4:1"};
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_true(node_address_is_valid(good[i]));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(node_address_is_valid(bad[i]));
    }
    for (int len = 255; len <= 256; len++) {
        char text[300];
        snprintf(text, sizeof text, "%0*d:1", len, 0);
        assert_int_equal(node_address_is_valid(text), len == 255);
        snprintf(text, sizeof text, "[:%0*d]:1", len - 3, 0);
        assert_int_equal(node_address_is_valid(text), len == 255);
    }
}
