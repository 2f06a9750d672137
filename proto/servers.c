#include "proto/servers.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { ENCODED_SERVER_BYTES = 8 + 4 + 4 + 8 };
#define RANK_MAX ((uint64_t)INT64_MAX)

static bool on_same_timeline(struct server_id a, struct server_id b)
{
    return a.system == b.system && a.timeline == b.timeline;
}

static bool ids_equal(struct server_id a, struct server_id b)
{
    return on_same_timeline(a, b) && a.mark == b.mark;
}

/* Is @id the server @known, as far as @id tells? A connection that was made before the schema was migrated
 * has no mark. */
static bool id_matches(struct server_id id, struct server_id known)
{
    return on_same_timeline(id, known) && (id.mark == 0 || id.mark == known.mark);
}

/* ---- Verdicts ---- */

enum server_verdict servers_judge(const struct servers *servers, struct server_id id)
{
    if (id.system == 0) {
        return SERVER_CURRENT;
    }
    if (servers->n == 0) {
        return SERVER_NEW;
    }
    struct server_id current = servers->all[0].id;
    if (id_matches(id, current) || (current.mark == 0 && on_same_timeline(id, current))) {
        return SERVER_CURRENT;
    }
    uint32_t last_timeline = 0; /* on which the cluster has used this system last */
    for (uint32_t i = 0; i < servers->n; i++) {
        struct server_id known = servers->all[i].id;
        if (id_matches(id, known)) {
            return SERVER_LEFT;
        }
        if (known.system == id.system && last_timeline == 0) {
            last_timeline = known.timeline;
        }
    }
    return id.timeline < last_timeline ? SERVER_LEFT : SERVER_NEW;
}

struct server_id servers_identify(const struct servers *servers, struct server_id told, uint64_t started_us)
{
    const struct server_id start = {.system = started_us, .timeline = 1};
    if (told.system == 0) {
        return start;
    }
    /* A server does not become another one because the role has got the right to ask for its id. */
    if (servers_judge(servers, told) != SERVER_CURRENT && servers_judge(servers, start) != SERVER_NEW) {
        return start;
    }
    return told;
}

/* A system identifier has the seconds since 1970 in its upper half. */
bool server_id_is_start(struct server_id id)
{
    return id.system < UINT64_C(1) << 56;
}

bool servers_allow_loads(const struct servers *servers, struct server_id id)
{
    enum server_verdict verdict = servers_judge(servers, id);
    if (verdict != SERVER_NEW) {
        return verdict == SERVER_CURRENT;
    }
    /* The current server gets a new mark if it has lost the old one. A connected flush does not notice. */
    return servers->n == 0 || on_same_timeline(id, servers->all[0].id);
}

/* ---- Changes ---- */

/* Of two servers that were entered at the same time, the later promotion or the younger system wins: a system
 * identifier begins with the time of initdb. */
static bool outranks(const struct ranked_server *a, const struct ranked_server *b)
{
    if (a->rank != b->rank) {
        return a->rank > b->rank;
    }
    if (a->id.system != b->id.system) {
        return a->id.system > b->id.system;
    }
    if (a->id.timeline != b->id.timeline) {
        return a->id.timeline > b->id.timeline;
    }
    return a->id.mark > b->id.mark;
}

static void servers_raise(struct servers *servers, struct ranked_server server)
{
    uint32_t at = 0;
    while (at < servers->n && !ids_equal(servers->all[at].id, server.id)) {
        at++;
    }
    if (at == SERVERS_MAX) {
        at--;
    }
    if (at == servers->n) {
        servers->n++;
    } else if (!outranks(&server, &servers->all[at])) {
        return;
    }
    for (; at > 0 && outranks(&server, &servers->all[at - 1]); at--) {
        servers->all[at] = servers->all[at - 1];
    }
    servers->all[at] = server;
    servers->changes++;
}

void servers_enter(struct servers *servers, struct server_id id)
{
    uint64_t highest = servers->n > 0 ? servers->all[0].rank : 0;
    if (id.system == 0 || highest == RANK_MAX || (servers->n > 0 && id_matches(id, servers->all[0].id))) {
        return;
    }
    servers_raise(servers, (struct ranked_server){.id = id, .rank = highest + 1});
}

void servers_merge(struct servers *into, const struct servers *from)
{
    for (uint32_t i = 0; i < from->n; i++) {
        servers_raise(into, from->all[i]);
    }
}

bool servers_equal(const struct servers *a, const struct servers *b)
{
    for (uint32_t i = 0; i < a->n && i < b->n; i++) {
        if (!ids_equal(a->all[i].id, b->all[i].id) || a->all[i].rank != b->all[i].rank) {
            return false;
        }
    }
    return a->n == b->n;
}

/* ---- Bytes and texts ---- */

void servers_encode(const struct servers *servers, struct buf *out)
{
    for (uint32_t i = 0; i < servers->n; i++) {
        buf_append_be64(out, servers->all[i].id.system);
        buf_append_be32(out, servers->all[i].id.timeline);
        buf_append_be32(out, servers->all[i].id.mark);
        buf_append_be64(out, servers->all[i].rank);
    }
}

bool servers_merge_encoded(struct servers *into, struct bytes encoded)
{
    struct servers list = {0};
    if (encoded.len % ENCODED_SERVER_BYTES != 0 || encoded.len / ENCODED_SERVER_BYTES > SERVERS_MAX) {
        return false;
    }
    for (size_t offset = 0; offset < encoded.len; offset += ENCODED_SERVER_BYTES) {
        const uint8_t *at = encoded.data + offset;
        struct ranked_server server = {
            .id = {.system = load_be64(at), .timeline = load_be32(at + 8), .mark = load_be32(at + 12)},
            .rank = load_be64(at + 16)};
        if (server.id.system == 0 || server.rank > RANK_MAX) {
            return false;
        }
        servers_raise(&list, server);
    }
    servers_merge(into, &list);
    return true;
}

const char *server_id_text(struct server_id id, char text[SERVER_ID_TEXT_BYTES])
{
    snprintf(text, SERVER_ID_TEXT_BYTES, "%" PRIu64 "/%" PRIu32 "/%" PRIu32, id.system, id.timeline, id.mark);
    return text;
}

/* Read a number up to @max and the character @end behind it, and advance *@text. */
static bool parse_number(const char **text, char end, uint64_t max, uint64_t *out)
{
    size_t digits = strspn(*text, "0123456789");
    uint64_t number = 0;
    if (digits == 0 || (*text)[digits] != end) {
        return false;
    }
    for (size_t i = 0; i < digits; i++) {
        uint64_t digit = (uint64_t)((*text)[i] - '0');
        if (number > (max - digit) / 10) {
            return false;
        }
        number = 10 * number + digit;
    }
    *text += digits + 1;
    *out = number;
    return true;
}

bool server_id_parse(const char *text, struct server_id *out)
{
    uint64_t system, timeline, mark;
    if (!parse_number(&text, '/', UINT64_MAX, &system) || !parse_number(&text, '/', UINT32_MAX, &timeline) ||
        !parse_number(&text, '\0', UINT32_MAX, &mark) || system == 0 || timeline == 0) {
        return false;
    }
    *out = (struct server_id){.system = system, .timeline = (uint32_t)timeline, .mark = (uint32_t)mark};
    return true;
}
