/* Gets each leg of a plain client's command to the leader of its group, through any change of the leader,
 * and so that a write happens once. A *lane* holds the unanswered legs of one group, in the order of
 * dispatch (leg_queue.h). The leader may be this node.
 *
 *                  sent                             the leader has changed, the connection has broken,
 *   UNSENT  ------------------>  SENT  -----------> or any leg of the lane was answered but not done
 *     ^  ^                                              |                     |
 *     |  +------------- a leg that writes nothing -----+                     | a write
 *     |                                                                       v
 *     +------------------ not run ---------------- ASKED  <--- a question --- DOUBTFUL
 *
 * An ASKED write is DOUBTFUL again if its question gets no clear answer. "Not run" returns a leg from any
 * state. A leg ends in any state when its reply arrives, or at its deadline. The lane sends nothing while
 * any write is DOUBTFUL or ASKED, so that the legs that have not run are sent again in their order. A write
 * that is sent again has a new sequence number.
 *
 * A leg's time does not run while the leader serves earlier commands. For a SENT leg the back says so, with
 * RELAY_RENEWED. An UNSENT leg in a congested lane is renewed whenever another leg of the lane is served.
 *
 * A group that has split refuses all legs that were routed before. Its lane stops sending until each leg
 * that was sent has ended or is known not to have run, so a question always goes to the group that got the
 * write. Only then do the lanes adopt the new slot map, and the legs are routed again in their order. */
#ifndef WB_NODE_REDIS_PORT_LANE_H
#define WB_NODE_REDIS_PORT_LANE_H

#include "node/redis_port/relay/leg_queue.h"

struct redis_lane;

/* What all lanes share. */
struct redis_lanes {
    struct redis_context *context;
    /* Deliver @m to the back of @node_id. No answer may arrive inside the call. */
    relay_send_function *send;
    void *data;
    uint64_t end_ms;     /* not 0: the node is about to close its connections; all legs fail at this time */
    struct slot_map map; /* by which legs must be routed; it follows redis_context.map */

    /* private */
    struct redis_lane *lanes; /* one for each group */
    struct leg_totals totals;
    uint64_t last_id;
    uint32_t first_lane; /* of a turn; the lanes take turns at a full window */
    uint64_t sweep_ms;   /* when the deadlines are checked next */
    struct buf body;
};

/* `send` and `data` must be set afterwards. */
void redis_lanes_init(struct redis_lanes *all, struct redis_context *context);
void redis_lanes_deinit(struct redis_lanes *all);
/* Send @leg, now or later. `done` is not called inside this call. */
void redis_lanes_add(struct redis_lanes *all, struct redis_leg *leg, uint64_t now_ms);
/* Send @leg in the next turn. Its `group` may have changed since it left its lane. */
void redis_lanes_add_again(struct redis_lanes *all, struct redis_leg *leg);
/* The back of @node_id has answered. */
void redis_lanes_on_answer(struct redis_lanes *all, uint64_t node_id, const struct relay_message *answer);
/* The relay connection to @node_id has ended, so its answers are lost. */
void redis_lanes_on_broken(struct redis_lanes *all, uint64_t node_id);
/* Tell the leaders that have legs of @c to begin none of them. */
void redis_lanes_on_abandoned(struct redis_lanes *all, struct redis_conn *c);
/* Follow the leaders, send what waits, and fail what is late. */
void redis_lanes_turn(struct redis_lanes *all);
/* Return when the next turn is due, or UINT64_MAX. */
uint64_t redis_lanes_wake_ms(const struct redis_lanes *all);

#endif
