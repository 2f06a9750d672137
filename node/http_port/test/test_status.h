/* A status of one group that can be packed, and an overview for it. */
#ifndef WB_NODE_HTTP_PORT_TEST_STATUS_H
#define WB_NODE_HTTP_PORT_TEST_STATUS_H

#include "node/http_port/overview.h"
#include "proto/pb.h"

#define TEXT(literal) ((char *)(uintptr_t)(literal))

static inline void test_pack_status(uint64_t uptime_ms, Wbrpc__GroupStatus group, struct buf *out)
{
    Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
    group.base.descriptor = &wbrpc__group_status__descriptor;
    group.role = TEXT(group.ready ? "leader" : "follower");
    status.uptime_ms = uptime_ms;
    status.group_count = status.n_groups = 1;
    status.groups = &(Wbrpc__GroupStatus *){&group};
    pb_pack(&status.base, out);
}

static inline void test_tell(struct overview *o, uint64_t id, uint64_t now_ms, Wbrpc__GroupStatus group)
{
    struct buf packed = {0};
    test_pack_status(now_ms, group, &packed);
    overview_on_status(o, id, buf_bytes(&packed), now_ms);
    buf_deinit(&packed);
}

static inline void test_overview_init(struct overview *o, unsigned n_nodes)
{
    static struct state empty;
    list_init(&empty.quarantine.rows);
    static struct cluster_nodes list;
    for (list.n_nodes = 0; list.n_nodes < n_nodes;) {
        cluster_nodes_insert(&list, list.n_nodes + 1, "a:2", "a:1", NULL);
    }
    *o = (struct overview){.group_count = 1, .states = {&empty}};
    overview_set_nodes(o, &list, 1);
    for (unsigned i = 0; i < n_nodes; i++) {
        o->nodes[i].link = OVERVIEW_LINKED;
    }
    overview_tick(o, 0);
    test_tell(o, 1, 0, (Wbrpc__GroupStatus){.leader_id = 2});
}

#endif
