#include "node/redis_port/walk.h"

#include <stdio.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "proto/base/check.h"

enum { WALK_PAUSE_MS = 10 };

static void walk_move(struct redis_walk *w, enum redis_walk_state from, enum redis_walk_state to)
{
    CHECK(w->state == from);
    w->state = to;
}

/* Has the group of a plain walk split since the front chose it? */
static bool walk_is_misrouted(const struct redis_walk *w)
{
    return redis_group_has_split(w->d.context, w->at.group, w->front_groups);
}

/* ---- The end of a walk ---- */

void redis_walk_reply(struct redis_walk *w)
{
    struct redis_conn *c = w->d.conn;
    CHECK(w->state == REDIS_WALK_ACTIVE && c->walking);
    w->all->found_bytes -= w->found.keys.len;
    buf_deinit(&w->found.keys);
    buf_deinit(&w->scan.keys);
    c->walking = false;
    c->served_ms = w->d.context->now_ms;
    redis_conn_resume(c);
    struct redis_answered answered = {
        .request = w->d.request, .command = w->d.command, .client = c->client, .waits = &w->r.waits};
    if (!w->d.of_script) {
        redis_meter_count(w->d.meter, &answered);
    }
    redis_send_reply(w->d.request, w->d.silent);
    redis_conn_unref(c);
}

void redis_walk_refuse(struct redis_walk *w, const char *error)
{
    struct resp_writer out = redis_writer(&w->d);
    resp_error(&out, error);
    redis_walk_reply(w);
}

void redis_walk_fail(struct redis_walk *w)
{
    struct resp_writer out = redis_writer(&w->d);
    char code[REDIS_ERROR_CODE_BYTES];
    redis_error_code(w->r.status, code);
    resp_error_of(
        &out, "%s %s: %s", w->r.status == STATUS_OVERLOADED ? "OOM" : code, w->ops->unfinished, w->message);
    redis_walk_reply(w);
}

static void walk_fail_cluster_down(struct redis_walk *w)
{
    struct resp_writer out = redis_writer(&w->d);
    /* The front sends a relayed walk again, unless this node leads and could not serve it. */
    w->d.request->not_run = w->plain && (walk_is_misrouted(w) || w->r.status != STATUS_UNAVAILABLE ||
                                            !group_leads(redis_group_at(w->d.context, w->at.group)));
    if (w->begun) {
        resp_error_of(&out, "%s: %s", redis_error_cluster_down, w->ops->unfinished);
    } else {
        resp_error(&out, redis_error_cluster_down);
    }
    redis_walk_reply(w);
}

/* The node is stopping. Close a cluster client's connection too, so that it turns to another node. */
static void walk_fail_closing(struct redis_walk *w)
{
    redis_conn_quit_after(w->d.conn, w->d.request);
    walk_fail_cluster_down(w);
}

/* ---- Requests ---- */

static void walk_schedule(struct redis_walk *w, uint64_t due_ms)
{
    if (w->d.context->closing) { /* there may be no further turn */
        walk_fail_closing(w);
        return;
    }
    walk_move(w, REDIS_WALK_ACTIVE, REDIS_WALK_SCHEDULED);
    w->due_ms = due_ms;
    list_push_back(&w->all->scheduled, &w->link);
}

void redis_walk_pause(struct redis_walk *w)
{
    bool has_leader = w->begun && redis_view_get(w->d.view)->leader_known[w->at.group];
    w->pause = redis_pause_begin(w->d.context, has_leader, &w->r.waits);
    walk_schedule(w, w->d.context->now_ms + WALK_PAUSE_MS);
}

static void walk_request_done(struct group_request *r)
{
    struct redis_walk *w = list_entry(r, struct redis_walk, r);
    walk_move(w, REDIS_WALK_SUBMITTED, REDIS_WALK_ACTIVE);
    r->message = user_refusal_message(redis_user(w->d.context, w->d.conn->client), r->status, r->message);
    snprintf(w->message, sizeof w->message, "%s", r->message != NULL ? r->message : status_text(r->status));
    w->has_result = true;
    walk_schedule(w, w->d.context->now_ms);
}

void redis_walk_submit(struct redis_walk *w, struct group_request request)
{
    const struct redis_context *context = w->d.context;
    walk_move(w, REDIS_WALK_ACTIVE, REDIS_WALK_SUBMITTED);
    request.waits = w->r.waits; /* the waits add up over all requests of the walk */
    request.conn_id = w->d.conn->group_conn;
    request.deadline_ms = context->now_ms + context->config.request_timeout_ms;
    request.done = walk_request_done;
    w->r = request;
    group_submit(redis_group_at(context, w->at.group), &w->r);
}

void redis_walk_write(
    struct redis_walk *w, const struct bytes *keys, const bool *blind, uint32_t n, group_evaluate *evaluate)
{
    struct group_request request = {.op = GROUP_TRANSACTION,
        .n = n,
        .keys = keys,
        .transaction.blind = blind,
        .transaction.evaluate = evaluate};
    redis_walk_submit(w, request);
}

/* The current group, which the client expects here, has left this node. A client that follows MOVED gets only
 * the other node's keys, so MOVED is the reply only if this node has no other group to list. */
static void walk_fail_moved(struct redis_walk *w, const struct redis_node_view *view)
{
    struct client_map *map = &w->d.conn->client->map;
    bool is_only = true;
    for (uint32_t g = 0; g < w->at.n_groups; g++) {
        if (g != w->at.group && group_set_has(&w->at.groups, g)) {
            is_only = false;
        }
    }
    *map = cluster_view_client_map(view);
    struct resp_writer out = redis_writer(&w->d);
    uint16_t slot = (uint16_t)slot_map_range(view->map, w->at.group).first;
    if (!is_only || !redis_view_redirect(w->d.view, slot, &out)) {
        resp_error(&out,
            "ERR some keys have moved to another node: read CLUSTER SLOTS again, and begin again on "
            "all masters");
    }
    redis_walk_reply(w);
}

void redis_walk_list(struct redis_walk *w, struct group_scan scan)
{
    const struct redis_node_view *view = redis_view_get(w->d.view);
    buf_deinit(&w->scan.keys);
    w->scan = scan;
    if (!view->leader_known[w->at.group]) {
        redis_walk_pause(w);
        return;
    }
    bool stale = !w->plain && view->leader[w->at.group] != view->self;
    if (stale && !group_is_held(redis_group_at(w->d.context, w->at.group))) {
        walk_fail_moved(w, view);
        return;
    }
    redis_walk_submit(w, (struct group_request){.op = GROUP_SCAN, .scan = &w->scan, .stale = stale});
}

/* ---- Groups ---- */

bool redis_walk_is_done(const struct redis_walk *w)
{
    return w->at.group == w->at.n_groups;
}

/* Move forward to the nearest chosen group, which may be the current one. */
static void walk_find_group(struct redis_walk *w)
{
    while (!redis_walk_is_done(w) && !group_set_has(&w->at.groups, w->at.group)) {
        w->at.group++;
    }
}

void redis_walk_next_group(struct redis_walk *w)
{
    w->at.listing = (struct key_listing){0};
    w->at.group++;
    walk_find_group(w);
}

/* @set was made when there were *@n_groups groups. Bring both up to @map: add the groups that have split off
 * those members that are not below @first. */
static void add_offshoots(struct group_set *set, uint32_t *n_groups, uint32_t first, struct slot_map map)
{
    for (; *n_groups < map.groups; ++*n_groups) {
        uint32_t origin = slot_origin(map.born, *n_groups);
        if (origin >= first && group_set_has(set, origin)) {
            group_set_add(set, *n_groups);
        }
    }
}

/* Choose the groups to visit: those of cluster_view_shows, and those that the client still expects here. */
static void walk_choose_groups(struct redis_walk *w, const struct redis_node_view *view)
{
    struct redis_client *client = w->d.conn->client;
    add_offshoots(&client->map.here, &client->map.groups, 0, view->map);
    w->at.n_groups = view->map.groups;
    for (uint32_t g = 0; g < view->map.groups; g++) {
        bool expected;
        if (w->ops->reports_moves) {
            expected = group_set_has(&client->map.here, g);
        } else {
            expected = cluster_view_expected_here(view, &client->map, g);
        }
        if (expected || cluster_view_shows(view, g, client->readonly)) {
            group_set_add(&w->at.groups, g);
        }
    }
    w->begun = true;
    walk_find_group(w);
}

/* Return whether the current group's leader is known or, before the walk has chosen its groups, the leaders
 * of all groups. No node's walk would choose a group without a leader, so its keys would be missed. */
static bool walk_leaders_known(const struct redis_walk *w, const struct redis_node_view *view)
{
    if (w->begun) {
        return view->leader_known[w->at.group];
    }
    for (uint32_t g = 0; g < view->map.groups; g++) {
        if (!view->leader_known[g]) {
            return false;
        }
    }
    return true;
}

/* ---- The turn ---- */

/* Pause and try again, unless the walk has made no progress for @limit_ms. */
static void walk_retry_within(struct redis_walk *w, unsigned limit_ms)
{
    if (w->d.context->now_ms >= w->progress_ms + limit_ms) {
        walk_fail_cluster_down(w);
    } else {
        redis_walk_pause(w);
    }
}

static void walk_handle_result(struct redis_walk *w)
{
    const struct redis_context *context = w->d.context;
    w->has_result = false;
    if (w->r.status == STATUS_NOT_LEADER || w->r.status == STATUS_UNAVAILABLE) {
        walk_retry_within(w, context->config.request_timeout_ms);
        return;
    }
    if (w->r.status == STATUS_INVALID && w->r.op == GROUP_SCAN && w->scan.listing != NULL &&
        w->at.listing.pass != LISTING_NEW &&
        w->at.listing.cursor_epoch != group_cursor_epoch(redis_group_at(context, w->at.group))) {
        w->at.listing =
            (struct key_listing){0}; /* the group has split: list it again, as keys may come twice */
        walk_retry_within(w, context->config.request_timeout_ms);
        return;
    }
    if (w->r.status == STATUS_OK) {
        w->progress_ms = context->now_ms;
    }
    w->ops->result(w);
}

static void walk_continue(struct redis_walk *w)
{
    const struct redis_node_view *view = redis_view_get(w->d.view);
    redis_pause_end(w->d.context, &w->pause);
    if (w->begun && !w->plain) {
        add_offshoots(&w->at.groups, &w->at.n_groups, w->at.group, view->map);
    }
    if (w->d.conn->closed && (w->ops->needs_client || w->plain)) {
        redis_walk_reply(w);
    } else if (w->plain && (walk_is_misrouted(w) || (view->leader_known[w->at.group] &&
                                                        view->leader[w->at.group] != view->self))) {
        walk_fail_cluster_down(w);
    } else if (w->has_result) {
        walk_handle_result(w);
    } else if (!walk_leaders_known(w, view)) {
        walk_retry_within(w, w->d.context->config.leader_wait_ms);
    } else {
        if (!w->begun) {
            walk_choose_groups(w, view);
        }
        w->ops->step(w);
    }
}

void redis_walk_start(struct redis_walks *all, struct redis_walk *w, const struct redis_dispatch *d,
    const struct redis_walk_ops *ops)
{
    uint64_t now_ms = all->context->now_ms;
    w->all = all;
    w->d = *d;
    w->ops = ops;
    w->plain = d->conn->client->plain;
    if (w->plain) {
        w->at.group = d->conn->client->group;
        CHECK(w->at.group < all->context->map.groups);
        w->front_groups = d->conn->client->groups;
        if (w->at.n_groups < w->front_groups) {
            w->at.n_groups = w->front_groups;
        }
        w->at.groups = (struct group_set){0};
        group_set_add(&w->at.groups, w->at.group);
        w->begun = true;
    }
    w->progress_ms = redis_dispatch_ms(d);
    d->request->read_only = (d->command->flags & REDIS_READONLY) != 0;
    d->conn->refs++;
    CHECK(!d->conn->walking);
    d->conn->walking = true;
    walk_schedule(w, now_ms);
}

void redis_walks_turn(struct redis_walks *all)
{
    struct list now;
    list_init(&now);
    list_splice_back(&now, &all->scheduled);
    /* The first walk gets its step even if other commands have spent the budget, so that walks never
     * starve. */
    while (!list_empty(&now)) {
        struct redis_walk *w = list_entry(list_pop_front(&now), struct redis_walk, link);
        if (w->due_ms <= all->context->now_ms) {
            walk_move(w, REDIS_WALK_SCHEDULED, REDIS_WALK_ACTIVE);
            walk_continue(w);
        } else {
            list_push_back(&all->scheduled, &w->link);
        }
        if (redis_turn_work_is_spent(all->context)) {
            break;
        }
    }
    list_splice_front(&all->scheduled, &now);
    redis_view_invalidate(all->view); /* the loop may sleep before the next command */
}

uint64_t redis_walks_wake_ms(const struct redis_walks *all)
{
    uint64_t wake_ms = UINT64_MAX;
    for (const struct list *it = all->scheduled.next; it != &all->scheduled; it = it->next) {
        uint64_t due_ms = list_entry(it, const struct redis_walk, link)->due_ms;
        wake_ms = due_ms < wake_ms ? due_ms : wake_ms;
    }
    return wake_ms;
}

void redis_walks_stop(struct redis_walks *all)
{
    while (!list_empty(&all->scheduled)) {
        struct redis_walk *w = list_entry(list_pop_front(&all->scheduled), struct redis_walk, link);
        walk_move(w, REDIS_WALK_SCHEDULED, REDIS_WALK_ACTIVE);
        walk_fail_closing(w);
    }
}

void redis_walks_init(struct redis_walks *all, struct redis_context *context, struct redis_view *view)
{
    *all = (struct redis_walks){.context = context, .view = view};
    list_init(&all->scheduled);
}

void redis_walks_deinit(struct redis_walks *all)
{
    cursors_deinit(&all->cursors);
}
