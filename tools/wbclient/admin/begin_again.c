#include "tools/wbclient/admin/begin_again.h"

#include <inttypes.h>

#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/output.h"

enum { ASK_AGAIN_MS = 100 };

static void print_owner(const struct wbcache_owner *owner, const char *id)
{
    if (owner->is_ours) {
        return;
    }
    printf("The database belongs to cluster %s (groups: %" PRIu32 "), which no longer writes to it.\n", id,
        owner->groups);
    if (owner->fresh_as_of_ms != 0) {
        printf("PostgreSQL has its writes up to %s.\n", human_time(owner->fresh_as_of_ms).s);
    } else {
        puts("It is not known which of its writes PostgreSQL has.");
    }
    if (owner->quarantined > 0) {
        printf("Keys in its quarantine: %" PRIu64 ". A takeover empties the table wb.quarantine.\n",
            owner->quarantined);
    }
    fflush(stdout);
}

static void print_owner_json(const struct wbcache_owner *owner, const char *id, bool ok, bool dry_run)
{
    json_t *o = json_pack(
        "{s:b, s:b, s:s, s:b}", "ok", ok, "dry_run", dry_run, "cluster_id", id, "is_ours", owner->is_ours);
    json_set_u64(o, "group_count", owner->groups);
    json_set_u64(o, "fresh_as_of_ms", owner->fresh_as_of_ms);
    json_set_u64(o, "quarantined", owner->quarantined);
    session_print_json(o);
}

/* Repeat the consent until the database is ours: only the present leader of group 0 has it. */
static int take_over(struct session *s, const struct wbcache_owner *old, const struct node_wait *wait)
{
    uint64_t timeout_ms = wait->timeout_ms != 0 ? wait->timeout_ms : UINT64_C(1000) * NODE_WAIT_DEFAULT_S;
    uint64_t until_ms = session_now_ms() + timeout_ms;
    for (;; session_sleep_ms(ASK_AGAIN_MS)) {
        struct wbcache_owner now;
        int code = wbcache_begin_again(s->cache, old->cluster_id, &now);
        if (code != WBCACHE_OK || now.is_ours || wait->goal == NODE_GOAL_LISTED) {
            return code;
        }
        if (session_now_ms() >= until_ms || s->signal != 0) {
            return WBCACHE_TIMEOUT;
        }
    }
}

static const char *describe_end(const struct wbcache_owner *owner, bool dry_run, const struct node_wait *wait)
{
    if (owner->is_ours) {
        return "OK: the database belongs to this cluster, so there is nothing to take over";
    }
    if (dry_run) {
        return "Nothing was changed. With --accept-loss, that cluster can never write to the database again, "
               "and its later writes are lost. If one of its data folders exists, rescue it first.";
    }
    if (wait->goal == NODE_GOAL_LISTED) {
        return "OK: the takeover has begun. Writes after that time may be lost.";
    }
    return "OK: this cluster has taken the database over, and serves. Writes after that time may be lost.";
}

int begin_again_run(struct session *s, bool dry_run, unsigned deadline_ms, struct node_wait *wait)
{
    struct wbcache_owner owner;
    wbcache_set_deadline(s->cache, deadline_ms);
    int code = wbcache_begin_again(s->cache, NULL, &owner);
    if (code != WBCACHE_OK) {
        wbcache_set_deadline(s->cache, s->deadline_ms);
        return advice_report_failure(s, code);
    }
    /* The time is printed also after a failure: it cannot be read again later. */
    char id[2 * sizeof owner.cluster_id + 1] = "";
    bytes_to_hex(bytes_of(owner.cluster_id, sizeof owner.cluster_id), id);
    if (!s->json) {
        print_owner(&owner, id);
    }
    if (!dry_run && !owner.is_ours) {
        code = take_over(s, &owner, wait);
    }
    wbcache_set_deadline(s->cache, s->deadline_ms);
    if (s->json) {
        print_owner_json(&owner, id, code == WBCACHE_OK, dry_run);
    }
    if (code != WBCACHE_OK) {
        return session_report_with_advice(s, code,
            code == WBCACHE_TIMEOUT ? "the takeover is not complete" : wbcache_errmsg(s->cache),
            "Keep the time above, see `wbclient status`, and repeat the command.");
    }
    int result = dry_run ? EXIT_DONE : node_wait_for_change(s, wait);
    wbcache_status_free(wait->status);
    if (result == EXIT_DONE && !s->json) {
        puts(describe_end(&owner, dry_run, wait));
    }
    return result;
}
