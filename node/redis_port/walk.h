/* A walk is a command that goes through all keys of this node's groups: SCAN, KEYS or FLUSHDB. It sends a
 * series of requests to one group after the other, within the work budget of each turn. Later commands of the
 * connection wait until the walk has ended.
 *
 *               its time has come              redis_walk_list, redis_walk_write
 *   SCHEDULED ---------------------> ACTIVE -------------------------------------> SUBMITTED
 *             <---------------------   |    <-------------------------------------
 *      start, pause, or new result     v           the group is done
 *                                    reply
 *
 * A walk is ACTIVE only during a call, never between turns.
 *
 * The walk of a plain client visits only redis_client.group, and only as its leader. Otherwise it ends with
 * resp_request.not_run, and the relay sends the command to the right node. It does so, too, if the
 * group splits. The walk of a cluster client goes on, and visits the new group as well. */
#ifndef WB_NODE_REDIS_PORT_WALK_H
#define WB_NODE_REDIS_PORT_WALK_H

#include "node/group/requests/listing/cursors.h"
#include "node/redis_port/reply.h"

/* What all walks share. */
struct redis_walks {
    struct redis_context *context;
    struct redis_view *view;
    struct list scheduled;  /* of redis_walk.link */
    size_t found_bytes;     /* the size of the keys in redis_walk.found, of all walks */
    struct cursors cursors; /* the positions behind the cursors that SCAN has given out */
};

/* The position that a cursor of SCAN stands for. */
struct walk_position {
    /* The groups to visit. They are chosen at the start, so that none is skipped if its leader changes. */
    struct group_set groups;
    uint32_t group;    /* the current group; n_groups when all are done */
    uint32_t n_groups; /* how many groups the walk knows to exist */
    struct key_listing listing;
};

struct redis_walk;

/* What a kind of walk does. Both functions must end by submitting a request, pausing, or ending the walk. */
struct redis_walk_ops {
    /* Make the next request, or repeat the last one after a pause. */
    void (*step)(struct redis_walk *w);
    /* Handle the result in `r`. Not called if the group had no leader: then the step is repeated. */
    void (*result)(struct redis_walk *w);
    const char *unfinished; /* for errors, such as "not all keys were deleted" */
    bool needs_client;      /* end the walk if the client disconnects; plain walks always end */
    /* Which groups to visit of those that the client believes to be here, but another node leads. If true,
     * all of them, so that the walk can report the move. If false, only those whose new leader the client
     * does not know as a master. */
    bool reports_moves;
};

enum redis_walk_state { REDIS_WALK_ACTIVE, REDIS_WALK_SCHEDULED, REDIS_WALK_SUBMITTED };

/* Embedded in the command's own struct, in the request's arena. */
struct redis_walk {
    struct redis_walks *all;
    struct redis_dispatch d; /* holds a reference to d.conn */
    const struct redis_walk_ops *ops;
    struct walk_position at;
    bool begun; /* `at` is set */
    bool plain; /* the client is one of the plain port */
    struct group_request r;
    struct group_scan scan;  /* the last step of the listing */
    struct group_scan found; /* the keys for the reply; only `keys` and `n` are used */
    uint64_t progress_ms;    /* when the walk started, or a request last succeeded */
    /* private */
    enum redis_walk_state state;
    uint32_t front_groups; /* if `plain`: redis_client.groups at the start */
    struct list link;      /* in redis_walks.scheduled */
    uint64_t due_ms;
    struct redis_pause pause;
    bool has_result;   /* `r` is done, and its result has not been handled yet */
    char message[256]; /* a copy of r.message */
};

void redis_walks_init(struct redis_walks *all, struct redis_context *context, struct redis_view *view);
void redis_walks_deinit(struct redis_walks *all);
/* Continue the walks that are due. */
void redis_walks_turn(struct redis_walks *all);
/* Return when the next turn is due, or UINT64_MAX. */
uint64_t redis_walks_wake_ms(const struct redis_walks *all);
/* Fail the scheduled walks, because the node is stopping. Submitted walks fail when their request is done. */
void redis_walks_stop(struct redis_walks *all);

/* @w must be zero, except that `at` and `begun` may be set from a cursor. */
void redis_walk_start(struct redis_walks *all, struct redis_walk *w, const struct redis_dispatch *d,
    const struct redis_walk_ops *ops);
/* Submit @request to the current group. The walk sets its connection, deadline and callback. */
void redis_walk_submit(struct redis_walk *w, struct group_request request);
/* Submit one step of a listing to the current group. */
void redis_walk_list(struct redis_walk *w, struct group_scan scan);
/* Submit a transaction to the current group. @keys and @blind must stay valid until the result. */
void redis_walk_write(
    struct redis_walk *w, const struct bytes *keys, const bool *blind, uint32_t n, group_evaluate *evaluate);
/* Call the `step` function again after a short pause. */
void redis_walk_pause(struct redis_walk *w);
void redis_walk_next_group(struct redis_walk *w);
bool redis_walk_is_done(const struct redis_walk *w);

/* These end the walk and free @w: with the reply that was composed, with @error, or with the error in `r`. */
void redis_walk_reply(struct redis_walk *w);
void redis_walk_refuse(struct redis_walk *w, const char *error);
void redis_walk_fail(struct redis_walk *w);

#endif
