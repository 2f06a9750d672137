/* Scans: they must return every key that was in the node's memory at each of their requests. (That is
 * known for stale scans only, which are answered as soon as the node has read its memory.) A listing
 * at the leader must return every key that existed from its first request to its last. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim_internal.h"
#include "proto/base/alloc.h"

enum { LOOKS_MAX = 8 };

static struct sim_scan *scan_create(struct sim_client *c, uint32_t group, unsigned node)
{
    static const char *const prefixes[] = {"", "", "key", "key1"};
    struct sim *sim = c->sim;
    struct sim_scan *scan = xmalloc(sizeof *scan);
    *scan = (struct sim_scan){.node = node,
        .process_id = sim->nodes[node].process_id,
        .group = group,
        .n_groups = sim->n_groups,
        .stale = sim_chance(&sim->clock, 700),
        .prefix = prefixes[sim_random(&sim->clock, sizeof prefixes / sizeof *prefixes)],
        .looks = (uint32_t)sim_between(&sim->clock, 1, LOOKS_MAX),
        .present = UINT32_MAX};
    scan->lists = sim_chance(&sim->clock, scan->stale ? 200 : 700);
    return scan;
}

static void scan_end(struct sim_client *c)
{
    free(c->scan);
    c->scan = NULL;
}

struct sim_op *sim_scan_step(struct sim_client *c, unsigned *node)
{
    struct sim *sim = c->sim;
    unsigned key = (unsigned)sim_random(&sim->clock, sim->n_keys);
    if (c->scanning) {
        return NULL;
    }
    if (c->scan != NULL && c->scan->n_groups != sim->n_groups) {
        scan_end(c); /* its group may have no keys left */
    }
    if (c->scan == NULL) {
        c->scan = scan_create(c, sim->history.keys[key].group, *node);
    }
    while (sim->history.keys[key].group != c->scan->group) {
        key = (key + 1) % sim->n_keys;
    }
    c->scanning = true;
    *node = c->scan->node;
    struct sim_op *op = sim_op_create(sim, SIM_SCAN, &key, 1);
    op->stale = c->scan->stale;
    op->scan = c->scan;
    return op;
}

static bool has_prefix(struct bytes key, const char *prefix)
{
    size_t len = strlen(prefix);
    return key.len >= len && memcmp(key.data, prefix, len) == 0;
}

void sim_scan_note_present(struct sim_attempt *t)
{
    struct sim *sim = t->op->sim;
    struct sim_scan *scan = t->op->scan;
    if (t->op->resolved) {
        return; /* the client gave up */
    }
    const struct state *state = group_state(sim->nodes[t->node].replicas[scan->group].group);
    uint32_t present = 0;
    for (unsigned k = 0; k < sim->n_keys; k++) {
        struct bytes name = bytes_from_text(sim->history.keys[k].name);
        const struct state_entry *e = state_find(state, name);
        bool there = state_entry_present(e) && !e->maybe_changed && !state_entry_expired(e, state->stamp_ms);
        present |= (uint32_t)(there && has_prefix(name, scan->prefix)) << k;
    }
    scan->present &= scan->stale ? present : 0;
    if (scan->listing.pass == LISTING_NEW) {
        memcpy(scan->befores, t->op->befores, sizeof scan->befores);
    }
}

static bool key_ever_existed(const struct sim_key *key)
{
    for (size_t i = 0; i < key->n; i++) {
        if (key->records[i].value != NULL) {
            return true;
        }
    }
    return false;
}

/* Was @key one of the group's at some time that the scan may see? */
static bool scan_may_give(const struct sim_op *op, const struct sim_key *key)
{
    uint32_t group = key->group, born = op->sim->n_born;
    while (group > op->group && group >= (op->stale ? born : op->n_groups)) {
        group = slot_origin(born, group);
    }
    return group == op->group;
}

uint32_t sim_scan_check(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    struct bytes keys = buf_bytes(&t->scan.keys);
    uint32_t given = 0;
    for (size_t at = 0; at < keys.len;) {
        uint32_t len = load_le32(keys.data + at);
        struct bytes name = bytes_of(keys.data + at + 4, len);
        const struct sim_key *key = sim_history_key(h, name);
        at += 4 + (size_t)len;
        if (fake_db_key_is_mapped(name)) {
            continue; /* written before its group had the mapping */
        }
        if (fake_db_key_is_of_large(name) && !key_is_inner(name)) {
            continue;
        }
        if (key == NULL || !scan_may_give(op, key) || !key_ever_existed(key)) {
            sim_history_fail(h, "a scan of group %u gave a key that it never had", (unsigned)op->group);
            return given;
        }
        if (!has_prefix(bytes_from_text(key->name), t->prefix)) {
            sim_history_fail(h, "a scan for '%s' gave %s", t->prefix, key->name);
        }
        unsigned k = (unsigned)(key - h->keys);
        if (!op->stale && op->scan != NULL && !key->is_free) {
            sim_history_check_exists(h, k, &op->scan->befores[k], true);
        }
        given |= UINT32_C(1) << k;
    }
    return given;
}

/* The keys, as bits, that have existed since the listing @scan began. */
static uint32_t find_lasting_keys(struct sim *sim, const struct sim_scan *scan)
{
    uint32_t keys = 0;
    for (unsigned k = 0; k < sim->n_keys && !scan->stale; k++) {
        const struct sim_key *key = &sim->history.keys[k];
        const struct sim_before *before = &scan->befores[k];
        bool lasts = before->floor != 0 && !before->gone && !key->lost && key->group == scan->group &&
                     has_prefix(bytes_from_text(key->name), scan->prefix);
        for (size_t i = key->n; lasts && i-- > 0 && key->records[i].version >= before->floor;) {
            lasts = key->records[i].value != NULL && key->records[i].expires_at_ms == 0;
        }
        keys |= (uint32_t)lasts << k;
        sim->result->keys_listed += lasts;
    }
    return keys;
}

void sim_scan_answered(struct sim_op *op, const struct sim_attempt *t)
{
    struct sim *sim = op->sim;
    struct sim_client *c = op->client;
    struct sim_scan *scan = c->scan;
    c->scanning = false;
    op->scan = NULL;
    if (t == NULL || sim->nodes[scan->node].process_id != scan->process_id) {
        scan_end(c);
        return;
    }
    scan->given |= t->given;
    scan->cursor = t->scan.cursor;
    scan->listing = t->listing;
    if (scan->lists ? scan->listing.pass != LISTING_DONE : scan->cursor != 0) {
        return;
    }
    uint32_t missing = (scan->lists ? find_lasting_keys(sim, scan) : scan->present) & ~scan->given;
    for (unsigned k = 0; k < sim->n_keys; k++) {
        if ((missing >> k & 1) != 0 && sim->history.keys[k].group == scan->group) {
            sim_history_fail(&sim->history,
                "a scan of node %u did not give %s, which was there from the first request to the last",
                scan->node, sim->history.keys[k].name);
        }
    }
    sim->result->scans++;
    scan_end(c);
}
