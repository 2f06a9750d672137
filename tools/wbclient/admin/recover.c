/* The command `recover`: give the groups that have lost their majority a new start. A node decides
 * (proto/cluster/recovery.h); the command reports, and waits until all groups serve. */
#include <inttypes.h>
#include <stdlib.h>

#include "tools/wbclient/admin/begin_again.h"
#include "tools/wbclient/admin/node_wait.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"

/* Added to the deadline, because a node first watches the fence rows: about 6 s, or twice that long if a
 * leader has only just stopped. */
enum { WATCH_MS = 12000 };

struct recover_request {
    struct node_ids lost;
    bool dry_run, accept_loss, begin_again;
    struct node_wait wait;
};

static void print_recovered_group(const struct wbcache_recovered_group *g)
{
    printf("Group %" PRIu32 ": ", g->group);
    if (g->is_behind) {
        printf("node %" PRIu64
               " is behind PostgreSQL, and keeps the keys that PostgreSQL is known to lack%s. ",
            g->survivor_id, g->may_lack_split ? ", unless it has missed a split" : "");
    } else if (g->may_lack_split) {
        printf("goes on from the log of node %" PRIu64 ", unless that has missed a split. ", g->survivor_id);
    } else if (g->keeps_log) {
        printf("goes on from the log of node %" PRIu64 ". ", g->survivor_id);
    } else if (g->survivor_id != 0) {
        printf("node %" PRIu64 " is behind PostgreSQL, so its keys are dropped. ", g->survivor_id);
    } else {
        printf("no replica is left. ");
    }
    if (g->fresh_as_of_ms != 0) {
        printf("PostgreSQL has the writes up to %s.\n", human_time(g->fresh_as_of_ms).s);
    } else {
        puts("It is not known which writes PostgreSQL has.");
    }
}

static json_t *recovered_groups_json(const struct wbcache_recovered_group *groups, size_t n)
{
    json_t *all = json_array();
    for (const struct wbcache_recovered_group *g = groups; g < groups + n; g++) {
        json_t *o = json_pack("{s:b, s:b, s:b}", "keeps_log", g->keeps_log, "may_lack_split",
            g->may_lack_split, "is_behind", g->is_behind);
        json_set_u64(o, "group", g->group);
        json_set_u64(o, "survivor", g->survivor_id);
        json_set_u64(o, "fresh_as_of_ms", g->fresh_as_of_ms);
        json_array_append_new(all, o);
    }
    return all;
}

static size_t parse_recover_option(const struct bytes *args, size_t n, struct recover_request *r)
{
    if (args_is(args[0], "--lost") && n > 1 && r->lost.n == 0) {
        return args_ids(args[1], &r->lost) ? 2 : 0;
    }
    if (args_is(args[0], "--dry-run")) {
        r->dry_run = true;
        return 1;
    }
    if (args_is(args[0], "--begin-again")) {
        r->begin_again = true;
        return 1;
    }
    if (args_is(args[0], "--accept-loss")) {
        r->accept_loss = true;
        return 1;
    }
    return node_wait_option(args, n, &r->wait);
}

static bool parse_recover_request(const struct bytes *args, size_t n, struct recover_request *r)
{
    for (size_t i = 0, words = 0; i < n; i += words) {
        words = parse_recover_option(args + i, n - i, r);
        if (words == 0) {
            return false;
        }
    }
    return r->dry_run != r->accept_loss && !(r->begin_again && r->lost.n > 0);
}

static void print_recovery_end(const struct recover_request *r, size_t n_groups)
{
    if (n_groups == 0) {
        puts("OK: no group needs a new start");
    } else if (r->dry_run) {
        puts(
            "Nothing was changed. With --accept-loss, later writes of these groups may be lost, and the lost "
            "nodes can never return.");
    } else if (r->wait.goal == NODE_GOAL_SERVING) {
        puts("OK: all groups serve. Writes after those times may be lost.");
    } else {
        puts("OK: the recovery has begun. Writes after those times may be lost.");
    }
}

int command_recover(struct session *s, const struct bytes *args, size_t n)
{
    struct recover_request r = {.wait.goal = NODE_GOAL_SERVING};
    if (!parse_recover_request(args, n, &r)) {
        return session_usage(s, "usage: recover [--lost IDS | --begin-again] --dry-run | --accept-loss "
                                "[--timeout SECONDS | --no-wait]");
    }
    if (r.begin_again) {
        return begin_again_run(s, r.dry_run, s->deadline_ms + WATCH_MS, &r.wait);
    }
    const struct wbcache_recovered_group *groups;
    size_t n_groups;
    wbcache_set_deadline(s->cache, s->deadline_ms + WATCH_MS);
    int code =
        wbcache_recover(s->cache, r.lost.ids, r.lost.n, r.accept_loss, &groups, &n_groups, &r.wait.version);
    wbcache_set_deadline(s->cache, s->deadline_ms);
    if (code != WBCACHE_OK && n_groups == 0) {
        return session_report_with_advice(s, code, wbcache_errmsg(s->cache), NULL);
    }
    /* Print the times first, also after a failure: they cannot be read again later. */
    if (s->json) {
        session_print_json(json_pack("{s:b, s:b, s:o}", "ok", code == WBCACHE_OK, "dry_run", r.dry_run,
            "groups", recovered_groups_json(groups, n_groups)));
    }
    for (size_t i = 0; !s->json && i < n_groups; i++) {
        print_recovered_group(&groups[i]);
    }
    fflush(stdout);
    if (code != WBCACHE_OK) {
        return session_report_with_advice(s, code, wbcache_errmsg(s->cache),
            "The loss may have been accepted: keep the times above, and repeat the command.");
    }
    int result = r.dry_run ? EXIT_DONE : node_wait_for_change(s, &r.wait);
    wbcache_status_free(r.wait.status);
    if (result == EXIT_DONE && !s->json) {
        print_recovery_end(&r, n_groups);
    }
    return result;
}
