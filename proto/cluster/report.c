#include "proto/cluster/report.h"

#include "proto/pb.h"
#include "proto/peer.pb-c.h"

static void fill_group_report(const struct group_report *from, Wbpeer__GroupReport *to)
{
    wbpeer__group_report__init(to);
    to->group = from->group;
    to->term = from->term;
    to->leader_id = from->leader_id;
    to->applied_index = from->applied_index;
    to->configuration_index = from->configuration_index;
    to->n_voters = from->n_voters;
    to->groups_known = from->groups_known;
    to->fresh_as_of_ms = from->fresh_as_of_ms;
    to->last_batch = from->last_batch;
    to->rewrites_us = from->rewrites_us;
    to->redeletes_us = from->redeletes_us;
    to->has_settled_in = from->settled_in != 0;
    to->settled_in = from->settled_in;
    to->last_term = from->last.term;
    to->last_index = from->last.index;
    to->servers = (uint32_t *)(uintptr_t)from->servers;
    to->n_servers = from->n_servers;
    to->split_obstacle = from->split_obstacle;
}

void report_encode(const struct node_report *report, struct buf *out)
{
    Wbpeer__GroupReport held[LIMIT_GROUPS], *pointers[LIMIT_GROUPS];
    for (uint32_t i = 0; i < report->n_held; i++) {
        fill_group_report(&report->held[i], &held[i]);
        pointers[i] = &held[i];
    }
    Wbpeer__Report m = WBPEER__REPORT__INIT;
    m.list_version = report->list_version;
    m.groups_known = report->groups_known;
    m.level = report->level;
    m.has_cross_slot = m.cross_slot = report->cross_slot;
    m.has_settled_in = report->settled_in != 0;
    m.settled_in = report->settled_in;
    m.held = pointers;
    m.n_held = report->n_held;
    m.has_list = report->list.len > 0;
    m.list = pb_borrow(report->list);
    pb_pack(&m.base, out);
}

static bool read_group_report(const Wbpeer__GroupReport *from, struct group_report *to)
{
    if (from->group >= LIMIT_GROUPS || from->groups_known > LIMIT_GROUPS ||
        from->n_servers > LIMIT_REPLICAS || from->n_voters > from->n_servers ||
        from->split_obstacle > SPLIT_FLUSH_SLOW) {
        return false;
    }
    *to = (struct group_report){
        .group = from->group,
        .term = from->term,
        .leader_id = from->leader_id,
        .applied_index = from->applied_index,
        .configuration_index = from->configuration_index,
        .n_voters = from->n_voters,
        .groups_known = from->groups_known,
        .fresh_as_of_ms = from->fresh_as_of_ms,
        .last_batch = from->last_batch,
        .rewrites_us = from->rewrites_us,
        .redeletes_us = from->redeletes_us,
        .settled_in = from->settled_in,
        .last = {from->last_term, from->last_index},
        .n_servers = (uint32_t)from->n_servers,
        .split_obstacle = (enum split_obstacle)from->split_obstacle,
    };
    for (size_t i = 0; i < from->n_servers; i++) {
        to->servers[i] = from->servers[i];
    }
    return true;
}

bool report_decode(struct bytes input, struct arena *arena, struct node_report *out)
{
    const Wbpeer__Report *m = (const Wbpeer__Report *)pb_unpack(&wbpeer__report__descriptor, input, arena);
    if (m == NULL || m->n_held > LIMIT_GROUPS || m->groups_known > LIMIT_GROUPS) {
        return false;
    }
    struct group_report *held = arena_alloc(arena, (m->n_held + 1) * sizeof *held);
    for (size_t i = 0; i < m->n_held; i++) {
        if (!read_group_report(m->held[i], &held[i]) || (i > 0 && held[i].group <= held[i - 1].group)) {
            return false;
        }
    }
    *out = (struct node_report){
        .list_version = m->list_version,
        .groups_known = m->groups_known,
        .level = m->level,
        .cross_slot = m->cross_slot,
        .settled_in = m->settled_in,
        .held = held,
        .n_held = (uint32_t)m->n_held,
        .list = m->has_list ? pb_bytes(m->list) : bytes_of(NULL, 0),
    };
    return true;
}
