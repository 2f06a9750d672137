#include "proto/address.h"

#include <string.h>

#include "proto/base/integer.h"

static bool address_host_valid(struct bytes host, bool bracketed)
{
    if (host.len >= ADDRESS_HOST_BYTES || (bracketed && host.len == 0)) {
        return false;
    }
    for (size_t i = 0; i < host.len; i++) {
        uint8_t c = host.data[i];
        if (c <= ' ' || c == 0x7f || c == '[' || c == ']' || (c == ':' && !bracketed)) {
            return false;
        }
    }
    return true;
}

bool address_split(struct bytes text, struct bytes *host, struct bytes *port)
{
    size_t port_start = text.len;
    while (port_start > 0 && text.data[port_start - 1] != ':') {
        port_start--;
    }
    if (port_start == 0) {
        return false;
    }
    *port = bytes_of(text.data + port_start, text.len - port_start);
    *host = bytes_of(text.data, port_start - 1);
    if (host->len >= 2 && host->data[0] == '[' && host->data[host->len - 1] == ']') {
        *host = bytes_of(host->data + 1, host->len - 2);
    }
    return true;
}

enum status address_parse(struct bytes text, struct address *out)
{
    struct bytes host, port;
    if (!address_split(text, &host, &port)) {
        return STATUS_INVALID;
    }
    bool bracketed = host.data != text.data;
    uint64_t port_number;
    if (!address_host_valid(host, bracketed) || port.len >= ADDRESS_PORT_BYTES ||
        !integer_parse_digits(port, UINT16_MAX, &port_number)) {
        return STATUS_INVALID;
    }
    out->port_number = (uint16_t)port_number;
    memcpy(out->host, host.data, host.len);
    out->host[host.len] = '\0';
    memcpy(out->port, port.data, port.len);
    out->port[port.len] = '\0';
    return STATUS_OK;
}

static bool address_is_blank(uint8_t c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

bool address_list_next(struct bytes *list, struct bytes *item)
{
    if (list->data == NULL) {
        return false;
    }
    const uint8_t *comma = list->len == 0 ? NULL : memchr(list->data, ',', list->len);
    *item = bytes_of(list->data, comma == NULL ? list->len : (size_t)(comma - list->data));
    *list = comma == NULL ? bytes_of(NULL, 0) : bytes_of(comma + 1, list->len - item->len - 1);
    while (item->len > 0 && address_is_blank(item->data[0])) {
        item->data++;
        item->len--;
    }
    while (item->len > 0 && address_is_blank(item->data[item->len - 1])) {
        item->len--;
    }
    return true;
}
