/* Checks and parses single values of the configuration file: names, numbers, sizes and addresses. */
#include "node/config/config_values.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <string.h>

#include "proto/address.h"
#include "proto/base/integer.h"
#include "proto/base/log.h"
#include "proto/cluster/cluster_nodes.h"

/* Return whether @text consists of letters, digits and the characters of @also. */
static bool has_only_alnum_and(const char *text, size_t len, const char *also)
{
    for (size_t i = 0; i < len; i++) {
        if (!isalnum((unsigned char)text[i]) && strchr(also, text[i]) == NULL) {
            return false;
        }
    }
    return true;
}

bool config_is_cluster_name(const char *text)
{
    size_t len = strlen(text);
    return len >= 1 && len <= 64 && has_only_alnum_and(text, len, "._-");
}

bool config_is_identifier(const char *text)
{
    size_t len = strlen(text);
    return len >= 1 && len <= 63 && strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789_") == len &&
           !isdigit((unsigned char)text[0]);
}

bool config_is_log_level(const char *text)
{
    return log_level_parse(text) >= 0;
}

bool config_is_not_empty(const char *text)
{
    return text[0] != '\0';
}

bool config_parse_digits(const char *text, size_t len, uint64_t max, uint64_t *out)
{
    return integer_parse_digits(bytes_of(text, len), max, out);
}

bool config_parse_ordinal(const char *host, uint64_t max, uint64_t *out)
{
    const char *end = strchrnul(host, '.');
    const char *dash = memrchr(host, '-', (size_t)(end - host));
    return dash != NULL && config_parse_digits(dash + 1, (size_t)(end - dash - 1), max, out);
}

bool config_parse_size(const char *text, uint64_t *out)
{
    static const char *const units[] = {"", "KiB", "MiB", "GiB", "TiB"};
    size_t digits = strspn(text, "0123456789");
    const char *unit = text + digits + strspn(text + digits, " ");
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        uint64_t scale = UINT64_C(1) << 10 * i;
        if (strcmp(unit, units[i]) == 0 && config_parse_digits(text, digits, UINT64_MAX / scale, out)) {
            *out *= scale;
            return true;
        }
    }
    return false;
}

bool config_is_address(const char *text)
{
    return node_address_is_valid(text);
}

bool config_is_address_or_empty(const char *text)
{
    return text[0] == '\0' || config_is_address(text);
}

bool config_is_port_or_address_or_empty(const char *text)
{
    uint64_t port;
    return (text[0] != '0' && config_parse_digits(text, strlen(text), UINT16_MAX, &port)) ||
           config_is_address_or_empty(text);
}

enum host_kind config_host_kind(const char *text)
{
    struct address address;
    struct in_addr v4;
    struct in6_addr v6;
    if (address_parse(bytes_from_text(text), &address) != STATUS_OK) {
        return HOST_NAME;
    }
    if (inet_aton(address.host, &v4) != 0) {
        uint32_t number = ntohl(v4.s_addr);
        if (number == INADDR_ANY) {
            return HOST_ANY;
        }
        return number >> 24 == IN_LOOPBACKNET ? HOST_LOOPBACK : HOST_NUMBER;
    }
    if (inet_pton(AF_INET6, address.host, &v6) == 1) {
        if (IN6_IS_ADDR_UNSPECIFIED(&v6)) {
            return HOST_ANY;
        }
        return IN6_IS_ADDR_LOOPBACK(&v6) ? HOST_LOOPBACK : HOST_NUMBER;
    }
    return strcasecmp(address.host, "localhost") == 0 ? HOST_LOOPBACK : HOST_NAME;
}
