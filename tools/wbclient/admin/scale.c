/* The command `scale`: split groups, and spread them over the nodes. The command only sets the numbers in the
 * member list, and waits; the planner on the leader of group 0 does the work (proto/cluster/placement.h). */
#include <inttypes.h>
#include <stdlib.h>

#include "proto/cluster/placement.h"
#include "tools/wbclient/admin/node_wait.h"
#include "tools/wbclient/admin/scale_check.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"

struct scale_request {
    uint64_t groups, replicas; /* 0: not given */
    bool dry_run, force;
    struct node_wait wait;
};

/* "3", or "3 to 4" */
static struct args_text human_span(unsigned least, unsigned most)
{
    struct args_text text;
    if (least == most) {
        snprintf(text.s, sizeof text.s, "%u", least);
    } else {
        snprintf(text.s, sizeof text.s, "%u to %u", least, most);
    }
    return text;
}

static const char *plural_s(unsigned n)
{
    return n == 1 ? "" : "s";
}

/* ---- status ---- */

static void scale_print_status(const struct session *s, const struct wbcache_status *status)
{
    const struct wbcache_placement *p = wbcache_placement(status);
    uint32_t groups = status_group_count(status);
    char why[NODE_VIEW_TEXT_BYTES] = "";
    bool done = node_view_scaled(status, why);
    unsigned nodes = 0;
    for (size_t i = 0; wbcache_member(status, i) != NULL; i++) {
        if (node_view_held_groups(status, wbcache_member(status, i)->id) > 0) {
            nodes++;
        }
    }
    if (s->json) {
        json_t *o = json_pack("{s:b, s:b, s:b, s:b, s:s}", "ok", 1, "scaled", p != NULL, "done", done,
            "paused", p != NULL && p->paused, "detail", why);
        json_set_u64(o, "groups", groups);
        json_set_u64(o, "groups_wanted", p != NULL ? p->groups_wanted : groups);
        json_set_u64(o, "replicas", p != NULL ? p->replicas : nodes);
        json_set_u64(o, "nodes", nodes);
        json_set_u64(o, "version", wbcache_members_version(status));
        session_print_json(o);
    } else if (p == NULL) {
        printf(
            "never scaled: %" PRIu32 " group%s, and each node holds every group\n", groups, plural_s(groups));
    } else if (done) {
        printf("OK: %" PRIu32 " group%s with %" PRIu32 " replicas on %u nodes%s\n", groups, plural_s(groups),
            p->replicas, nodes, p->paused ? "; scaling is paused" : "");
    } else {
        printf("under way: %s\n", why);
    }
}

/* ---- --dry-run ---- */

struct scale_preview {
    struct placement_forecast forecast;
    struct scale_connections connections;
    uint32_t groups;
    bool begins, first_split;
    bool uneven; /* some groups will have twice as many slots as others */
    uint32_t even_below, even_above;
};

static void preview_print(const struct scale_preview *v)
{
    const struct placement_forecast *f = &v->forecast;
    printf("%u split%s, %u move%s. Then each of %u nodes in %u zone%s holds %s of %" PRIu32
           " group%s, and leads %s.\n",
        f->splits, plural_s(f->splits), f->moves, plural_s(f->moves), f->nodes, f->zones, plural_s(f->zones),
        human_span(f->holds_least, f->holds_most).s, v->groups, plural_s(v->groups),
        human_span(f->leads_least, f->leads_most).s);
    printf("The fullest node has %u %% of the keys.\n", (100 * f->slots_most + SLOT_COUNT / 2) / SLOT_COUNT);
    printf("PostgreSQL needs %" PRIu32 " connections; ", v->connections.needed);
    if (v->connections.room_known) {
        printf("it has room for %" PRIu32 " beside other programs.\n", v->connections.room);
    } else if (v->connections.allowed != 0) {
        printf("it allows %" PRIu32 ", but how many are free is not known.\n", v->connections.allowed);
    } else {
        puts("how many it allows is not known.");
    }
    if (v->uneven && f->splits > 0) {
        printf("Some groups will have twice as many keys as others. With %" PRIu32, v->even_below);
        if (v->even_above <= LIMIT_GROUPS) {
            printf(" or %" PRIu32, v->even_above);
        }
        puts(" groups all have the same share.");
    }
    if (f->zones < 3) {
        puts("With fewer than three zones, the loss of one zone can stop a group.");
    }
    if (v->begins) {
        puts("This cannot be undone: nodes will hold only some groups, and old copies of "
             "libwbcache are refused.");
    }
    if (f->splits > 0) {
        puts("Splits cannot be undone. A group that moves or splits pauses briefly, and reads keys from "
             "PostgreSQL again.");
    }
    if (v->first_split) {
        puts("From the first split on, the keys of one transaction or script need a common {tag}.");
    }
}

static json_t *preview_json(const struct scale_preview *v, json_t *reasons)
{
    const struct placement_forecast *f = &v->forecast;
    json_t *o = json_pack("{s:b, s:b, s:O, s:b, s:b, s:b}", "ok", json_array_size(reasons) == 0, "dry_run", 1,
        "refusals", reasons, "begins", v->begins, "first_split", v->first_split, "uneven", v->uneven);
    json_set_u64(o, "groups", v->groups);
    json_set_u64(o, "splits", f->splits);
    json_set_u64(o, "moves", f->moves);
    json_set_u64(o, "nodes", f->nodes);
    json_set_u64(o, "zones", f->zones);
    json_set_u64(o, "holds_least", f->holds_least);
    json_set_u64(o, "holds_most", f->holds_most);
    json_set_u64(o, "leads_least", f->leads_least);
    json_set_u64(o, "leads_most", f->leads_most);
    json_set_u64(o, "slots_most", f->slots_most);
    json_set_u64(o, "connections_needed", v->connections.needed);
    json_set_u64(o, "connections_allowed", v->connections.allowed);
    if (v->connections.room_known) {
        json_set_u64(o, "connections_room", v->connections.room);
    }
    return o;
}

static int scale_dry_run(struct session *s, const struct wbcache_status *status,
    const struct scale_request *r, uint32_t groups, json_t *reasons)
{
    const struct wbcache_placement *p = wbcache_placement(status);
    uint32_t now = status_group_count(status), born = p != NULL ? p->groups_at_birth : now;
    struct scale_preview v = {.connections = scale_check_connections(status, groups, 0),
        .groups = groups,
        .begins = p == NULL,
        .first_split = now == born && groups > born,
        .even_below = born};
    while (2 * v.even_below <= groups) {
        v.even_below *= 2;
    }
    v.even_above = 2 * v.even_below;
    v.uneven = v.even_below != groups;
    struct cluster_nodes *list = node_view_list(status);
    bool possible = list != NULL &&
                    placement_forecast(list, born, (uint32_t)r->groups, (unsigned)r->replicas, &v.forecast);
    free(list);
    if (!possible) {
        json_array_append_new(
            reasons, json_string("each replica of a group needs a node that is up: add nodes first"));
        return scale_check_report(s, reasons);
    }
    if (s->json) {
        session_print_json(preview_json(&v, reasons));
        return json_array_size(reasons) == 0 ? EXIT_DONE : EXIT_FAILED;
    }
    preview_print(&v);
    fflush(stdout);
    return scale_check_report(s, reasons);
}

/* ---- Changes ---- */

/* Finish a command whose change of the list has ended with @code. */
static int scale_await(struct session *s, int code, struct node_wait *w)
{
    if (code != WBCACHE_OK) {
        return node_wait_report_failed_change(s, code);
    }
    int result = node_wait_for_change(s, w);
    if (result == EXIT_DONE) {
        scale_print_status(s, w->status);
    }
    wbcache_status_free(w->status);
    return result;
}

static bool split_is_guarded(const struct wbcache_status *status)
{
    struct cluster_nodes *list = node_view_list(status);
    bool guarded = list != NULL && list->placement.guarded;
    free(list);
    return guarded;
}

static int scale_change(struct session *s, const struct wbcache_status *status, struct scale_request *r)
{
    const struct wbcache_placement *p = wbcache_placement(status);
    uint32_t now = status_group_count(status), groups = (uint32_t)r->groups;
    if (groups == 0) {
        groups = p != NULL && p->groups_wanted > now ? p->groups_wanted : now;
    }
    if (groups < now) {
        return session_fail(s, WBCACHE_INVALID,
            "the cluster has %" PRIu32
            " groups, and groups never merge. To use fewer nodes: `wbclient node drain`",
            now);
    }
    /* A command that is repeated only to wait again, or that ends the splits early, needs no check, unless
     * the first split has yet to pass its guard. */
    bool asks_more = p == NULL || groups > p->groups_wanted ||
                     (r->replicas != 0 && r->replicas != p->replicas) ||
                     (now == 1 && groups > 1 && split_is_guarded(status));
    json_t *reasons = asks_more ? scale_check(status, groups, 0, r->force) : json_array();
    int result = r->dry_run ? scale_dry_run(s, status, r, groups, reasons) : scale_check_report(s, reasons);
    json_decref(reasons);
    if (r->dry_run || result != EXIT_DONE) {
        return result;
    }
    unsigned wanted = (unsigned)r->groups, replicas = (unsigned)r->replicas;
    int code = asks_more && !r->force ? wbcache_scale_guarded(s->cache, wanted, replicas, &r->wait.version)
                                      : wbcache_scale(s->cache, wanted, replicas, &r->wait.version);
    return scale_await(s, code, &r->wait);
}

/* Parse the option at the beginning of @args. Returns the number of its words; 0: it is wrong. */
static size_t parse_scale_option(const struct bytes *args, size_t n, struct scale_request *r)
{
    if (args_is(args[0], "--groups") && n > 1 && r->groups == 0) {
        return args_number(args[1], LIMIT_GROUPS, &r->groups) && r->groups > 0 ? 2 : 0;
    }
    if (args_is(args[0], "--replicas") && n > 1 && r->replicas == 0) {
        return args_number(args[1], 5, &r->replicas) && (r->replicas == 3 || r->replicas == 5) ? 2 : 0;
    }
    if (args_is(args[0], "--dry-run")) {
        r->dry_run = true;
        return 1;
    }
    if (args_is(args[0], "--force")) {
        r->force = true;
        return 1;
    }
    return node_wait_option(args, n, &r->wait);
}

static bool parse_scale_request(const struct bytes *args, size_t n, struct scale_request *r)
{
    for (size_t i = 0, words = 0; i < n; i += words) {
        words = parse_scale_option(args + i, n - i, r);
        if (words == 0) {
            return false;
        }
    }
    return r->groups != 0 || r->replicas != 0;
}

int command_scale(struct session *s, const struct bytes *args, size_t n)
{
    if (n == 1 && (args_is(args[0], "pause") || args_is(args[0], "resume"))) {
        struct node_wait w = {.goal = NODE_GOAL_LISTED};
        return scale_await(s, wbcache_scale_pause(s->cache, args_is(args[0], "pause"), &w.version), &w);
    }
    struct scale_request request = {.wait.goal = NODE_GOAL_SCALED};
    bool only_status = n == 0 || (n == 1 && args_is(args[0], "status"));
    if (!only_status && !parse_scale_request(args, n, &request)) {
        return session_usage(s,
            "usage: scale [--groups 1 to %d] [--replicas 3|5] [--dry-run] [--force] [--timeout SECONDS | "
            "--no-wait], or scale status|pause|resume",
            LIMIT_GROUPS);
    }
    if (!only_status) {
        scale_check_measure_room(s);
    }
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status), result = EXIT_DONE;
    if (code != WBCACHE_OK) {
        result = output_failure(s, code);
    } else if (only_status) {
        scale_print_status(s, status);
    } else {
        result = scale_change(s, status, &request);
    }
    wbcache_status_free(status);
    return result;
}
