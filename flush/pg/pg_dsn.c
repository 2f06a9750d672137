/* libpq's messages quote the text that it could not parse, and in a DSN with a mistake that text may be the
 * password. So libpq decides whether a DSN is valid, but this file writes the messages. */
#include "flush/pg/pg_dsn.h"

#include <ctype.h>
#include <libpq-fe.h>
#include <limits.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/buf.h"
#include "proto/base/check.h"

#define BLANKS   " \t\n\r\f\v"
#define LETTERS  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_"
#define URI_HINT "in a URI, write @ / ? & = % and a blank in a value as %40 %2F %3F %26 %3D %25 and %20"
#define PAIRS_HINT                                                                                           \
    "write postgresql://... or keyword=value with blanks between, and put a value that is empty or has "     \
    "blanks in single quotes, with \\ before ' and \\"

static bool is_uri(const char *dsn)
{
    return strncmp(dsn, "postgresql://", 13) == 0 || strncmp(dsn, "postgres://", 11) == 0;
}

static const char *value_of(const PQconninfoOption *options, const char *keyword)
{
    for (const PQconninfoOption *o = options; o->keyword != NULL; o++) {
        if (o->val != NULL && strcmp(o->keyword, keyword) == 0) {
            return o->val;
        }
    }
    return "";
}

/* ---- syntax ---- */

/* Whether the URI's host, port or database contains an @. That happens if the password has an unescaped @ or
 * /. */
static bool uri_has_stray_at(const char *uri)
{
    const char *rest = strstr(uri, "://") + 3;
    size_t user_len = strcspn(rest, "@/");
    if (rest[user_len] == '@') {
        rest += user_len + 1;
    }
    return rest[strcspn(rest, "@?")] == '@';
}

/* Write the message for a DSN that libpq cannot parse. An unknown keyword is not quoted if it may be part of
 * a password, like "word" in "password=my word=x". */
static void explain_syntax(const char *dsn, const char *libpq_message, char *errmsg, size_t len)
{
    char word[32];
    char end = '\0';
    bool unknown =
        sscanf(libpq_message, "invalid connection option \"%31[" LETTERS "]%c", word, &end) == 2 ||
        sscanf(libpq_message, "invalid URI query parameter: \"%31[" LETTERS "]%c", word, &end) == 2;
    const char *password = strcasestr(dsn, "password");
    const char *at = unknown && end == '"' ? strstr(dsn, word) : NULL;
    if (at != NULL && (password == NULL || strstr(password, word) == NULL) &&
        !(is_uri(dsn) && strchr(at, '@') != NULL)) {
        snprintf(
            errmsg, len, "the connection string has the keyword \"%s\", which libpq does not know", word);
    } else {
        snprintf(errmsg, len, "the connection string %s: %s",
            unknown ? "has an unknown keyword (not shown: it may be part of the password)" : "is malformed",
            is_uri(dsn) ? URI_HINT : PAIRS_HINT);
    }
}

/* Whether @value has swallowed a password, as in "user= password=x" or "host=a;pwd=x", or is a whole URI.
 * Words such as "compass" end in "pass", and a path may have colons, as in "/cloudsql/ski-pass:eu:db". */
static bool holds_password(const char *value)
{
    static const char *const words[] = {"password", "passwd", "pass", "pwd"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        for (const char *at = value; (at = strcasestr(at, words[i])) != NULL;) {
            bool ends_a_word = strcmp(words[i], "pass") == 0 && at > value && isalpha((unsigned char)at[-1]);
            at += strlen(words[i]);
            at += strspn(at, BLANKS);
            if (!ends_a_word && (*at == '=' || (*at == ':' && value[0] != '/'))) {
                return true;
            }
        }
    }
    const char *colon = strchr(value, ':');
    return colon != NULL && strchr(colon, '@') != NULL;
}

static bool check_syntax(const char *dsn, char *errmsg, size_t len)
{
    if (strpbrk(dsn, "=:@") == NULL && strcasestr(dsn, "password ") == NULL) {
        return true; /* the DSN is only the name of a database */
    }
    if (is_uri(dsn) && uri_has_stray_at(dsn)) {
        snprintf(errmsg, len, "the connection string has an @ in its host, port or database: %s", URI_HINT);
        return false;
    }
    char *message = NULL;
    PQconninfoOption *options = PQconninfoParse(dsn, &message);
    if (options == NULL) {
        explain_syntax(dsn, message == NULL ? "" : message, errmsg, len);
        PQfreemem(message);
        return false;
    }
    bool ok = true;
    for (const PQconninfoOption *o = options; ok && o->keyword != NULL; o++) {
        bool secret = o->dispchar[0] == '*';
        if (o->val != NULL && !secret && holds_password(o->val)) {
            snprintf(errmsg, len, "the value of %s in the connection string seems to hold the password: %s",
                o->keyword, is_uri(dsn) ? URI_HINT : PAIRS_HINT);
            ok = false;
        }
    }
    PQconninfoFree(options);
    return ok;
}

/* ---- values ---- */

/* Return the options of @dsn merged with those of the environment and the service file. libpq merges them
 * only when it starts a connection; the invalid channel_binding stops that connection before anything is
 * sent. */
static PQconninfoOption *effective_options(const char *dsn)
{
    const char *const names[] = {"dbname", "channel_binding", NULL};
    const char *const values[] = {dsn, "-", NULL};
    PGconn *conn = PQconnectStartParams(names, values, 1);
    PQconninfoOption *options = PQconninfo(conn);
    PQfinish(conn);
    CHECK(options != NULL);
    return options;
}

/* Whether libpq would try to connect with this option; the value of "dbname" may be a whole DSN. The test
 * uses the invalid address "-", so nothing is sent. */
static bool libpq_accepts(const char *keyword, const char *value)
{
    const char *const names[] = {keyword, "host", "hostaddr", "port", NULL};
    const char *const values[] = {value, "-", "-", "1", NULL};
    return PQpingParams(names, values, 1) != PQPING_NO_ATTEMPT;
}

static bool check_choices(const char *dsn, char *errmsg, size_t len)
{
    if (libpq_accepts("dbname", dsn)) {
        return true;
    }
    if (!libpq_accepts("dbname", "-")) {
        snprintf(errmsg, len, "libpq refuses the value of a PG* variable of the environment");
        return false;
    }
    snprintf(errmsg, len, "the connection string has parameters that libpq does not accept together");
    PQconninfoOption *options = PQconninfoParse(dsn, NULL);
    for (const PQconninfoOption *o = options; o != NULL && o->keyword != NULL; o++) {
        if (o->val != NULL && !libpq_accepts(o->keyword, o->val)) {
            snprintf(
                errmsg, len, "libpq does not accept the value of %s in the connection string", o->keyword);
            break;
        }
    }
    PQconninfoFree(options);
    return false;
}

static bool is_number_between(const char *text, long long min, long long max)
{
    char *end;
    long long n = strtoll(text, &end, 10);
    return end != text && end[strspn(end, BLANKS)] == '\0' && n >= min && n <= max;
}

static bool is_integer(const char *text)
{
    return is_number_between(text, INT_MIN, INT_MAX);
}

static bool is_port(const char *text)
{
    return is_number_between(text, 1, 65535);
}

static bool is_address(const char *text)
{
    struct addrinfo *found;
    if (getaddrinfo(text, NULL, &(struct addrinfo){.ai_flags = AI_NUMERICHOST}, &found) != 0) {
        return false;
    }
    freeaddrinfo(found);
    return true;
}

static bool is_socket_folder(const char *host)
{
    return host[0] == '/' || host[0] == '@';
}

static bool is_host(const char *text)
{
    return is_socket_folder(text) || is_address(text) || text[strspn(text, LETTERS "0123456789.-")] == '\0';
}

static size_t list_length(const char *list)
{
    size_t n = list[0] == '\0' ? 0 : 1;
    for (; *list != '\0'; list++) {
        if (*list == ',') {
            n++;
        }
    }
    return n;
}

/* Return a copy of item @i of a comma-separated list; the copy is empty if the list is shorter. */
static char *list_item(const char *list, size_t i)
{
    for (; i > 0 && *list != '\0'; list++) {
        if (*list == ',') {
            i--;
        }
    }
    char *item = xstrdup(list);
    item[strcspn(item, ",")] = '\0';
    return item;
}

/* Values that libpq validates only when it tries their host. They are checked here so that a mistake shows at
 * once. */
static const struct {
    const char *keyword;
    bool (*valid)(const char *item);
    bool is_list;
    const char *expected;
} late_checks[] = {
    {"host", is_host, true, "a name, an IP address or a socket's folder, without a port"},
    {"hostaddr", is_address, true, "an IP address"},
    {"port", is_port, true, "a number from 1 to 65535"},
    {"connect_timeout", is_integer, false, "a whole number"},
    {"keepalives", is_integer, false, "a whole number"},
    {"keepalives_idle", is_integer, false, "a whole number"},
    {"keepalives_interval", is_integer, false, "a whole number"},
    {"keepalives_count", is_integer, false, "a whole number"},
    {"tcp_user_timeout", is_integer, false, "a whole number"},
};

static bool check_late_values(const PQconninfoOption *options, char *errmsg, size_t len)
{
    for (size_t k = 0; k < sizeof late_checks / sizeof *late_checks; k++) {
        const char *value = value_of(options, late_checks[k].keyword);
        size_t n = list_length(value);
        bool ok = n <= 1 || late_checks[k].is_list;
        for (size_t i = 0; ok && i < n; i++) {
            char *item = list_item(value, i);
            ok = item[0] == '\0' || late_checks[k].valid(item);
            free(item);
        }
        if (!ok) {
            snprintf(errmsg, len, "%s in the connection string must be %s", late_checks[k].keyword,
                late_checks[k].expected);
            return false;
        }
    }
    return true;
}

static size_t count_hosts(const PQconninfoOption *options)
{
    size_t addresses = list_length(value_of(options, "hostaddr"));
    size_t names = list_length(value_of(options, "host"));
    if (addresses > 0) {
        return addresses;
    }
    return names > 0 ? names : 1;
}

static bool check_list_lengths(const PQconninfoOption *options, char *errmsg, size_t len)
{
    size_t n = count_hosts(options);
    size_t names = list_length(value_of(options, "host"));
    size_t ports = list_length(value_of(options, "port"));
    if ((names > 0 && names != n) || (ports > 1 && ports != n)) {
        snprintf(
            errmsg, len, "the lists of host, hostaddr and port in the connection string differ in length");
        return false;
    }
    return true;
}

bool pg_dsn_check(const char *dsn, char *errmsg, size_t len)
{
    if (!check_syntax(dsn, errmsg, len) || !check_choices(dsn, errmsg, len)) {
        return false;
    }
    PQconninfoOption *options = effective_options(dsn);
    bool ok = check_late_values(options, errmsg, len) && check_list_lengths(options, errmsg, len);
    PQconninfoFree(options);
    return ok;
}

char *pg_dsn_passfile(const char *dsn)
{
    PQconninfoOption *options = PQconninfoParse(dsn, NULL);
    const char *path = options != NULL ? value_of(options, "passfile") : "";
    char *copy = path[0] != '\0' ? xstrdup(path) : NULL;
    PQconninfoFree(options);
    return copy;
}

static bool same_value(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

/* libpq returns every option that it knows, always in the same order. */
bool pg_dsn_same_but_password(const char *a, const char *b)
{
    PQconninfoOption *x = PQconninfoParse(a, NULL), *y = PQconninfoParse(b, NULL);
    bool same = x != NULL && y != NULL;
    for (size_t i = 0; same && x[i].keyword != NULL; i++) {
        same = x[i].dispchar[0] == '*' || strcmp(x[i].keyword, "passfile") == 0 ||
               same_value(x[i].val, y[i].val);
    }
    PQconninfoFree(x);
    PQconninfoFree(y);
    return same || strcmp(a, b) == 0; /* a bare database name cannot be parsed */
}

/* ---- hosts ---- */

struct pg_dsn_host *pg_dsn_hosts(const char *dsn, size_t *n)
{
    PQconninfoOption *options = effective_options(dsn);
    const char *ports = value_of(options, "port");
    *n = count_hosts(options);
    struct pg_dsn_host *hosts = xcalloc(*n, sizeof *hosts);
    for (size_t i = 0; i < *n; i++) {
        struct pg_dsn_host *h = &hosts[i];
        h->name = list_item(value_of(options, "host"), i);
        h->address = list_item(value_of(options, "hostaddr"), i);
        h->port = list_item(ports, list_length(ports) == 1 ? 0 : i);
        if (h->address[0] == '\0' && h->name[0] != '\0' && !is_socket_folder(h->name)) {
            free(h->address);
            h->address = is_address(h->name) ? xstrdup(h->name) : NULL;
        }
    }
    PQconninfoFree(options);
    return hosts;
}

void pg_dsn_hosts_free(struct pg_dsn_host *hosts, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        free(hosts[i].name);
        free(hosts[i].address);
        free(hosts[i].port);
    }
    free(hosts);
}

static void append_option(struct buf *out, const char *keyword, const char *value)
{
    buf_append(out, keyword, strlen(keyword));
    buf_append(out, "='", 2);
    for (; *value != '\0'; value++) {
        if (*value == '\'' || *value == '\\') {
            buf_append_u8(out, '\\');
        }
        buf_append(out, value, 1);
    }
    buf_append(out, "' ", 2);
}

/* The result is a connection string rather than an array of parameters, because only in a string does an
 * empty value override an earlier value and the environment. */
char *pg_dsn_for_address(const char *dsn, const struct pg_dsn_host *host, const char *address)
{
    struct buf out;
    buf_init(&out);
    PQconninfoOption *options = PQconninfoParse(dsn, NULL);
    if (options == NULL) {
        /* Only a bare database name fails to parse, unless libpq is out of memory. */
        CHECK(strpbrk(dsn, "=:@") == NULL);
        append_option(&out, "dbname", dsn);
    }
    for (const PQconninfoOption *o = options; o != NULL && o->keyword != NULL; o++) {
        if (o->val != NULL) {
            append_option(&out, o->keyword, o->val);
        }
    }
    PQconninfoFree(options);
    append_option(&out, "host", host->name);
    append_option(&out, "hostaddr", address);
    append_option(&out, "port", host->port);
    buf_append_u8(&out, '\0');
    CHECK(!out.failed);
    return (char *)out.data;
}
