/* The formats of values in the configuration file. Pure; @text is a C string. */
#ifndef WB_NODE_CONFIG_VALUES_H
#define WB_NODE_CONFIG_VALUES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* 1 to 64 letters, digits, '.', '_', '-'. */
bool config_is_cluster_name(const char *text);
/* An SQL identifier that means the same with and without quotes: 1 to 63 of a-z, 0-9, '_', no digit first. */
bool config_is_identifier(const char *text);
/* A level that log_level_parse knows. */
bool config_is_log_level(const char *text);
bool config_is_not_empty(const char *text);
/* HOST:PORT: a name or an IPv4 address, or an IPv6 address in brackets; a port from 1 to 65535. */
bool config_is_address(const char *text);
bool config_is_address_or_empty(const char *text);
bool config_is_port_or_address_or_empty(const char *text);
#define CONFIG_ADDRESS_FORM                                                                                  \
    "HOST:PORT (a host of up to 255 characters, IPv6 in brackets; a port from 1 to 65535)"

enum host_kind {
    HOST_NAME,
    HOST_ANY,      /* 0.0.0.0 or ::, in any spelling */
    HOST_LOOPBACK, /* also the name localhost */
    HOST_NUMBER,   /* any other IP address */
};
/* Which kind of host the address @text has. No name is resolved. */
enum host_kind config_host_kind(const char *text);

/* Parse @len digits (at least one) into a number of at most @max. */
bool config_parse_digits(const char *text, size_t len, uint64_t max, uint64_t *out);
/* Parse the number behind the last '-' of a host name's first label: 2 for "wbcache-2.example.org". */
bool config_parse_ordinal(const char *host, uint64_t max, uint64_t *out);
/* Parse a size in bytes: digits, optionally followed by KiB, MiB, GiB or TiB, with or without a space. */
bool config_parse_size(const char *text, uint64_t *out);

#endif
