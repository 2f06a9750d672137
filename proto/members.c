#include "proto/members.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/address.h"
#include "proto/base/check.h"
#include "proto/members.pb-c.h"
#include "proto/pb.h"

struct member *members_insert(
    struct members *m, uint64_t id, const char *peer, const char *client, const char *redis)
{
    CHECK(m->n_nodes < LIMIT_NODES && members_find(m, id) == NULL);
    unsigned at = m->n_nodes++;
    for (; at > 0 && m->nodes[at - 1].id > id; at--) {
        m->nodes[at] = m->nodes[at - 1];
    }
    struct member *node = &m->nodes[at];
    *node = (struct member){.id = id, .state = MEMBER_UP, .voter = true};
    snprintf(node->peer, sizeof node->peer, "%s", peer);
    snprintf(node->client, sizeof node->client, "%s", client);
    snprintf(node->redis, sizeof node->redis, "%s", redis != NULL ? redis : "");
    return node;
}

/* Add @id to the sorted list of removed ids. If the list is full, its lowest id becomes gone_floor. */
static void remember_gone(struct members *m, uint32_t id)
{
    if (id > m->gone_floor && m->n_gone == MEMBERS_GONE_MAX) {
        m->gone_floor = m->gone[0];
        memmove(m->gone, m->gone + 1, --m->n_gone * sizeof m->gone[0]);
    }
    if (id > m->gone_floor) {
        unsigned at = m->n_gone++;
        for (; at > 0 && m->gone[at - 1] > id; at--) {
            m->gone[at] = m->gone[at - 1];
        }
        m->gone[at] = id;
    }
}

void members_erase(struct members *m, uint64_t id)
{
    const struct member *node = members_find(m, id);
    CHECK(node != NULL);
    size_t at = (size_t)(node - m->nodes);
    memmove(m->nodes + at, m->nodes + at + 1, (--m->n_nodes - at) * sizeof *node);
    remember_gone(m, (uint32_t)id);
}

const struct member *members_find(const struct members *m, uint64_t id)
{
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].id == id) {
            return &m->nodes[i];
        }
    }
    return NULL;
}

bool members_is_gone(const struct members *m, uint64_t id)
{
    for (unsigned i = 0; i < m->n_gone; i++) {
        if (m->gone[i] == id) {
            return true;
        }
    }
    return id != 0 && id <= m->gone_floor && members_find(m, id) == NULL;
}

uint64_t members_next_id(const struct members *m)
{
    uint64_t gone = m->n_gone > 0 ? m->gone[m->n_gone - 1] : m->gone_floor;
    uint64_t listed = m->n_nodes > 0 ? m->nodes[m->n_nodes - 1].id : 0;
    return (gone > listed ? gone : listed) + 1;
}

unsigned members_target_voters(const struct members *m, uint64_t out[LIMIT_NODES])
{
    unsigned n = 0;
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].voter) {
            out[n++] = m->nodes[i].id;
        }
    }
    return n;
}

const char *member_state_name(enum member_state state)
{
    static const char *const names[] = {"joining", "up", "drained", "leaving"};
    return names[state];
}

#define ALPHANUMERIC "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Applying a log entry depends on the result, so every release must accept exactly these addresses. */
bool member_address_is_valid(const char *text)
{
    struct address address;
    if (address_parse(bytes_from_text(text), &address) != STATUS_OK || address.port[0] == '0') {
        return false;
    }
    size_t host_len = strlen(address.host);
    if (text[0] == '[') { /* the brackets count towards the limit */
        return host_len + 2 <= LIMIT_HOST_BYTES && strchr(address.host, ':') != NULL &&
               strspn(address.host, ALPHANUMERIC ":.%") == host_len;
    }
    return host_len > 0 && host_len <= LIMIT_HOST_BYTES &&
           strspn(address.host, ALPHANUMERIC ".-_") == host_len;
}

void members_encode(const struct members *m, struct buf *out)
{
    Wbmembers__Member nodes[LIMIT_NODES], *pointers[LIMIT_NODES];
    for (unsigned i = 0; i < m->n_nodes; i++) {
        wbmembers__member__init(&nodes[i]);
        nodes[i].id = (uint32_t)m->nodes[i].id;
        nodes[i].state = m->nodes[i].state;
        nodes[i].voter = m->nodes[i].voter;
        nodes[i].peer = (char *)(uintptr_t)m->nodes[i].peer;
        nodes[i].client = (char *)(uintptr_t)m->nodes[i].client;
        nodes[i].redis = (char *)(uintptr_t)m->nodes[i].redis;
        pointers[i] = &nodes[i];
    }
    Wbmembers__Members list = WBMEMBERS__MEMBERS__INIT;
    list.version = m->version;
    list.n_nodes = m->n_nodes;
    list.nodes = pointers;
    list.n_gone = m->n_gone;
    list.gone = (uint32_t *)(uintptr_t)m->gone;
    list.gone_floor = m->gone_floor;
    pb_pack(&list.base, out);
}

static bool read_member(const Wbmembers__Member *node, struct members *m)
{
    bool has_redis = node->redis[0] != '\0';
    if (node->id < members_next_id(m) || node->state > MEMBER_LEAVING ||
        (node->voter && node->state != MEMBER_UP) || !member_address_is_valid(node->peer) ||
        !member_address_is_valid(node->client) || (has_redis && !member_address_is_valid(node->redis))) {
        return false;
    }
    struct member *added = members_insert(m, node->id, node->peer, node->client, node->redis);
    added->state = (enum member_state)node->state;
    added->voter = node->voter;
    return true;
}

static bool read_members(const Wbmembers__Members *list, struct members *m)
{
    if (list->n_nodes == 0 || list->n_nodes > LIMIT_NODES || list->n_gone > MEMBERS_GONE_MAX) {
        return false;
    }
    for (size_t i = 0; i < list->n_nodes; i++) {
        if (!read_member(list->nodes[i], m)) {
            return false;
        }
    }
    for (size_t i = 0; i < list->n_gone; i++) {
        uint32_t id = list->gone[i];
        if (id <= (i > 0 ? list->gone[i - 1] : list->gone_floor) || members_find(m, id) != NULL) {
            return false;
        }
        m->gone[m->n_gone++] = id;
    }
    m->gone_floor = list->gone_floor;
    m->version = list->version;
    return true;
}

bool members_decode(struct bytes encoded, struct members *out)
{
    if (encoded.len > MEMBERS_ENCODED_BYTES_MAX) {
        return false;
    }
    /* pb_unpack is avoided because an arena aborts without memory, and the client library calls this
     * function. */
    Wbmembers__Members *list = wbmembers__members__unpack(NULL, encoded.len, encoded.data);
    struct members m = {0};
    bool valid = list != NULL && read_members(list, &m);
    wbmembers__members__free_unpacked(list, NULL);
    if (valid) {
        *out = m;
    }
    return valid;
}
