/* Leadership, proposals and transfers of a replica. Its leadership of one term goes through these states:
 *
 *   NONE --(elected: propose a barrier)--> STARTING --(the barrier has applied)--> READY
 *     ^                                        |                                     |
 *     +---------------(leadership lost, or transferred to another node)--------------+
 *
 * A new leader may serve only after an entry of its own term has been committed (Raft thesis, 6.4).
 *
 * Each proposed entry stays in the list `inflight`, in log order, until its index has been applied. libraft's
 * callbacks for proposals are not used, because only its own libuv backend calls them. Comparing indexes is
 * enough while this replica leads the term without a break: the entry at an index is then the one that this
 * replica proposed. A break between two polls must not be missed, so libraft's step callback, which runs
 * after every event, records it in `lost`. */
#include "raft/replica/replica_private.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/limits.h"

_Noreturn void replica_fatal(struct replica *r, const char *what, int rv)
{
    log_error(r->config.logger, "raft-failed",
        "group=%" PRIu32 " call=%s status=%d error=\"%s\" detail=\"%s\"", r->config.group, what, rv,
        raft_strerror(rv), raft_errmsg(&r->raft));
    abort();
}

uint64_t replica_now_ms(const struct replica *r)
{
    return r->config.now_ms(r->config.now_data);
}

static bool leads_term(struct replica *r, uint64_t term)
{
    return raft_state(&r->raft) == RAFT_LEADER && raft_current_term(&r->raft) == term;
}

/* Has this replica led the term without a break? */
static bool leadership_unbroken(struct replica *r)
{
    struct replica_private *p = r->p;
    return p->leadership != LEADERSHIP_NONE && !p->lost && !p->closing && leads_term(r, p->term);
}

/* ---- Leadership ---- */

/* Free the list `inflight`. libraft no longer points to its items: libraft drops its pending requests when it
 * loses leadership, and a transfer begins only when nothing is in flight. */
static void free_inflight(struct replica *r)
{
    for (struct list *node; (node = list_pop_front(&r->p->inflight)) != NULL;) {
        free(list_entry(node, struct inflight, link));
    }
}

void replica_end_leadership(struct replica *r)
{
    struct replica_private *p = r->p;
    bool was_ready = p->leadership == LEADERSHIP_READY;
    p->leadership = LEADERSHIP_NONE;
    p->lost = false;
    lease_void(&r->lease, replica_now_ms(r));
    free_inflight(r);
    if (was_ready) {
        log_info(
            r->config.logger, "gate-closed", "group=%" PRIu32 " term=%" PRIu64, r->config.group, p->term);
        r->ops->leader_ended(r->data);
    }
}

/* @rv is the result of raft_apply or raft_barrier for @item. Keep an accepted item, and free a refused
 * one. */
static enum status inflight_submitted(struct replica *r, struct inflight *item, const char *what, int rv)
{
    switch (rv) {
    case 0:
        list_push_back(&r->p->inflight, &item->link);
        return STATUS_OK;
    case RAFT_NOTLEADER:
        free(item);
        return STATUS_NOT_LEADER;
    case RAFT_NOSPACE:
        free(item);
        return STATUS_NO_SPACE;
    default: /* libraft's log and its record of terms may disagree now, so it must not go on */
        replica_fatal(r, what, rv);
    }
}

static struct inflight *inflight_create(struct replica *r, enum inflight_kind kind, uint64_t token)
{
    struct inflight *item = xcalloc(1, sizeof *item);
    item->kind = kind;
    item->token = token;
    item->proposed_ms = replica_now_ms(r); /* read before the proposal, because the lease counts from here */
    return item;
}

static enum status submit_barrier(struct replica *r, enum inflight_kind kind, uint64_t token)
{
    struct inflight *item = inflight_create(r, kind, token);
    item->index = raft_last_index(&r->raft) + 1;
    int rv = raft_barrier(&r->raft, &item->req.barrier, NULL);
    return inflight_submitted(r, item, "raft_barrier", rv);
}

static void leadership_start(struct replica *r)
{
    struct replica_private *p = r->p;
    CHECK(p->leadership == LEADERSHIP_NONE && list_empty(&p->inflight));
    p->leadership = LEADERSHIP_STARTING;
    p->term = raft_current_term(&r->raft);
    p->lost = false;
    p->changes.elected_ms = libraft_last_event_ms(&r->raft);
    if (submit_barrier(r, INFLIGHT_FIRST_BARRIER, 0) != STATUS_OK) {
        p->leadership = LEADERSHIP_NONE; /* refused because a transfer is ending; the next poll tries again */
    }
}

static void inflight_applied(struct replica *r, struct inflight *item)
{
    lease_renew(&r->lease, item->proposed_ms);
    switch (item->kind) {
    case INFLIGHT_COMMAND:
    case INFLIGHT_LEASE:
        break;
    case INFLIGHT_FIRST_BARRIER:
        CHECK(r->p->leadership == LEADERSHIP_STARTING);
        r->p->leadership = LEADERSHIP_READY;
        log_info(
            r->config.logger, "gate-open", "group=%" PRIu32 " term=%" PRIu64, r->config.group, r->p->term);
        r->ops->leader_ready(r->data, r->p->term);
        break;
    case INFLIGHT_BARRIER:
        r->ops->barrier_done(r->data, item->token);
        break;
    }
}

/* Remove the applied entries from `inflight`. Call this only while leadership is unbroken.
 *
 * A ready leader counts entries that wait for a snapshot as applied, so that barriers, and the reads behind
 * them, do not wait too. Such entries are its own, and no client has been answered for them. */
static void finish_applied(struct replica *r)
{
    struct replica_private *p = r->p;
    uint64_t applied =
        p->leadership == LEADERSHIP_READY ? raft_last_applied(&r->raft) : replica_applied_index(r);
    while (!list_empty(&p->inflight)) {
        struct inflight *item = list_entry(p->inflight.next, struct inflight, link);
        if (item->index > applied) {
            return;
        }
        list_remove(&item->link);
        inflight_applied(r, item);
        free(item);
    }
}

void replica_step_cb(struct raft *raft)
{
    struct replica *r = libraft_user_data(raft);
    r->p->stepped = true;
    if (r->p->leadership != LEADERSHIP_NONE && !leads_term(r, r->p->term)) {
        r->p->lost = true;
    }
}

/* ---- Transfer ---- */

enum { FINISH_MS_MAX = 1000 }; /* new requests wait meanwhile, and so does a stop */

static void transfer_send(struct replica *r)
{
    struct replica_private *p = r->p;
    /* Void the lease before libraft is told: the target may win without waiting for an election timeout. */
    lease_void(&r->lease, replica_now_ms(r));
    int rv = raft_transfer(&r->raft, &p->transfer_req, p->target_id, NULL);
    if (rv != 0) {
        log_warn(r->config.logger, "transfer-refused", "group=%" PRIu32 " to=%" PRIu64 " error=\"%s\"",
            r->config.group, p->target_id, raft_strerror(rv));
        p->transfer = TRANSFER_NONE;
        return;
    }
    log_info(r->config.logger, "transfer", "group=%" PRIu32 " term=%" PRIu64 " to=%" PRIu64, r->config.group,
        p->term, p->target_id);
    p->transfer = TRANSFER_SENT;
    replica_end_leadership(r);
}

/* libraft tells the target only once to start an election, as soon as the target has acknowledged what it was
 * last sent. The target ignores that message unless its log ends where the leader's log does. So the transfer
 * waits until the target has the last entry. */
static bool target_caught_up(struct replica *r)
{
    return replica_match_index(r, r->p->target_id) == raft_last_index(&r->raft);
}

/* Go from FINISHING to DRAINING if the requests that have begun are answered, or their time is up. */
static bool transfer_finish_requests(struct replica *r)
{
    struct replica_private *p = r->p;
    uint64_t now_ms = replica_now_ms(r);
    if (r->ops->finish_requests != NULL && !r->ops->finish_requests(r->data, now_ms >= p->drain_until_ms)) {
        return false;
    }
    p->transfer = TRANSFER_DRAINING;
    p->drain_until_ms = now_ms + r->config.election_timeout_ms;
    return true;
}

static void transfer_poll(struct replica *r)
{
    struct replica_private *p = r->p;
    switch (p->transfer) {
    case TRANSFER_NONE:
        return;
    case TRANSFER_FINISHING:
    case TRANSFER_DRAINING:
        if (!leadership_unbroken(r)) {
            p->transfer = TRANSFER_NONE;
        } else if (p->transfer == TRANSFER_FINISHING && !transfer_finish_requests(r)) {
            return;
        } else if (list_empty(&p->inflight) && !replica_replaying(r) && target_caught_up(r)) {
            transfer_send(r);
        } else if (replica_now_ms(r) >= p->drain_until_ms) {
            log_warn(r->config.logger, "transfer-given-up",
                "group=%" PRIu32
                " reason=\"entries in flight did not apply, or the target did not catch up, in time\"",
                r->config.group);
            p->transfer = TRANSFER_NONE;
        }
        return;
    case TRANSFER_SENT:
        if (!libraft_transfer_is_pending(&r->raft)) {
            p->transfer = TRANSFER_NONE;
        }
        return;
    }
}

/* Returns @node_id if it is a voter other than this node. For @node_id 0, returns the other voter that has
 * most of the log. 0: there is no such voter. */
static uint64_t choose_transfer_target(struct replica *r, uint64_t node_id)
{
    uint64_t best = 0;
    uint64_t best_match = 0;
    uint64_t voters[LIMIT_REPLICAS];
    unsigned n_voters = replica_voters(r, voters);
    for (unsigned i = 0; i < n_voters; i++) {
        if (voters[i] == r->config.node_id || (node_id != 0 && voters[i] != node_id)) {
            continue;
        }
        uint64_t match = replica_match_index(r, voters[i]);
        if (best == 0 || match > best_match) {
            best = voters[i];
            best_match = match;
        }
    }
    return best;
}

enum status replica_transfer(struct replica *r, uint64_t node_id)
{
    struct replica_private *p = r->p;
    if (p->leadership != LEADERSHIP_READY || !leadership_unbroken(r)) {
        return STATUS_NOT_LEADER;
    }
    if (p->transfer != TRANSFER_NONE) {
        return STATUS_UNAVAILABLE;
    }
    uint64_t target_id = choose_transfer_target(r, node_id);
    if (target_id == 0) {
        return STATUS_INVALID;
    }
    p->transfer = TRANSFER_FINISHING;
    p->target_id = target_id;
    unsigned timeout_ms = r->config.election_timeout_ms;
    p->drain_until_ms = replica_now_ms(r) + (timeout_ms < FINISH_MS_MAX ? timeout_ms : FINISH_MS_MAX);
    transfer_finish_requests(r);
    return STATUS_OK;
}

bool replica_transferring(const struct replica *r)
{
    return r->p->transfer != TRANSFER_NONE;
}

/* ---- Poll ---- */

static void log_role(struct replica *r)
{
    struct replica_private *p = r->p;
    struct replica_info info;
    replica_info(r, &info);
    int state = (int)raft_state(&r->raft);
    if (state == p->seen_state && info.term == p->seen_term && info.leader_id == p->seen_leader) {
        return;
    }
    p->seen_state = state;
    p->seen_term = info.term;
    p->seen_leader = info.leader_id;
    log_info(r->config.logger, "role",
        "group=%" PRIu32 " role=%s term=%" PRIu64 " leader=%" PRIu64 " last=%" PRIu64 " applied=%" PRIu64,
        r->config.group, info.role, info.term, info.leader_id, info.last_index, info.applied_index);
}

/* A leader with a valid lease has a current state, so it counts as having just heard from a leader. */
static void update_own_contact(struct replica *r)
{
    if (replica_lease_valid(r)) {
        r->p->contact_ms = libraft_now_ms(&r->raft);
    }
}

uint64_t replica_contact_age_ms(struct replica *r)
{
    update_own_contact(r);
    raft_time now_ms = libraft_now_ms(&r->raft);
    raft_time contact_ms = replica_replaying(r) ? r->p->replay.contact_ms : r->p->contact_ms;
    raft_time since_ms = contact_ms != 0 ? contact_ms : r->p->start_ms;
    return now_ms > since_ms ? now_ms - since_ms : 0;
}

bool replica_keeps_up(struct replica *r)
{
    return replica_contact_age_ms(r) < r->config.election_timeout_ms && r->p->contact_ms != 0 &&
           raft_last_index(&r->raft) >= r->p->leader_commit;
}

bool replica_needs_poll(const struct replica *r)
{
    return r->p->stepped || replica_transferring(r) || replica_replaying(r);
}

void replica_poll(struct replica *r)
{
    struct replica_private *p = r->p;
    if (!p->started || p->closing) {
        return;
    }
    p->stepped = false;
    /* Apply the bytes queued since the last poll plus one slice, so that the queue shrinks under any load. */
    uint64_t slice_bytes = r->config.replay_slice_bytes;
    replica_replay(r, slice_bytes != 0 ? slice_bytes + p->replay.new_bytes : UINT64_MAX);
    log_role(r);
    update_own_contact(r);
    replica_snapshot_check_due(r);
    if (p->leadership != LEADERSHIP_NONE) {
        if (leadership_unbroken(r)) {
            finish_applied(r);
        } else {
            replica_end_leadership(r);
        }
    }
    replica_nodes_poll(r);
    transfer_poll(r);
    if (p->leadership == LEADERSHIP_NONE && p->transfer == TRANSFER_NONE &&
        raft_state(&r->raft) == RAFT_LEADER && raft_transferee(&r->raft) == 0) {
        leadership_start(r);
    }
}

/* ---- Calls while it runs ---- */

static bool takes_entries(struct replica *r)
{
    struct replica_private *p = r->p;
    return p->leadership == LEADERSHIP_READY && leadership_unbroken(r) &&
           (p->transfer == TRANSFER_NONE || p->transfer == TRANSFER_FINISHING);
}

static enum status replica_submit_entry(
    struct replica *r, struct bytes entry, bool needs_space, uint64_t *index_out)
{
    struct replica_private *p = r->p;
    /* libraft refuses a length that is no multiple of 8, but only after counting the entry as appended. */
    CHECK(entry.len > 0 && entry.len % 8 == 0 && entry.len <= LIMIT_ENTRY_BYTES);
    if (!takes_entries(r)) {
        return STATUS_NOT_LEADER;
    }
    if (p->disk_low && needs_space) {
        return STATUS_NO_SPACE;
    }
    struct raft_buffer buf = {.base = raft_malloc(entry.len), .len = entry.len};
    CHECK(buf.base != NULL);
    memcpy(buf.base, entry.data, entry.len);
    struct inflight *item = inflight_create(r, INFLIGHT_COMMAND, 0);
    uint64_t index = raft_last_index(&r->raft) + 1;
    item->index = index;
    int rv = raft_apply(&r->raft, &item->req.apply, &buf, 1, NULL);
    enum status status = inflight_submitted(r, item, "raft_apply", rv);
    if (status != STATUS_OK) {
        raft_free(buf.base); /* libraft takes the buffer only on success */
        return status;
    }
    if (index_out != NULL) {
        *index_out = index;
    }
    return STATUS_OK;
}

enum status replica_propose(struct replica *r, struct bytes entry, uint64_t *index_out)
{
    return replica_submit_entry(r, entry, true, index_out);
}

enum status replica_propose_essential(struct replica *r, struct bytes entry, uint64_t *index_out)
{
    return replica_submit_entry(r, entry, false, index_out);
}

enum status replica_barrier(struct replica *r, uint64_t token)
{
    if (!takes_entries(r)) {
        return STATUS_NOT_LEADER;
    }
    return submit_barrier(r, INFLIGHT_BARRIER, token);
}

void replica_renew_lease(struct replica *r)
{
    if (takes_entries(r) && list_empty(&r->p->inflight)) {
        (void)submit_barrier(r, INFLIGHT_LEASE, 0);
    }
}

bool replica_lease_valid(struct replica *r)
{
    struct replica_private *p = r->p;
    if (p->leadership != LEADERSHIP_READY || !leadership_unbroken(r) || p->transfer == TRANSFER_SENT ||
        raft_transferee(&r->raft) != 0) {
        return false;
    }
    /* Entries that were applied since the last poll renew the lease too. */
    uint64_t applied = raft_last_applied(&r->raft);
    list_for_each (node, tmp, &p->inflight) {
        struct inflight *item = list_entry(node, struct inflight, link);
        if (item->index > applied) {
            break;
        }
        lease_renew(&r->lease, item->proposed_ms);
    }
    return lease_valid(&r->lease, replica_now_ms(r));
}

void replica_set_disk_low(struct replica *r, bool low)
{
    r->p->disk_low = low;
}

void replica_info(struct replica *r, struct replica_info *out)
{
    static const char *const roles[] = {
        [RAFT_UNAVAILABLE] = "unavailable",
        [RAFT_FOLLOWER] = "follower",
        [RAFT_CANDIDATE] = "candidate",
        [RAFT_LEADER] = "leader",
    };
    struct raft *raft = &r->raft;
    raft_id leader_id = 0;
    const char *leader_address = NULL;
    raft_leader(raft, &leader_id, &leader_address);
    *out = (struct replica_info){
        .role = roles[raft_state(raft)],
        .leader = raft_state(raft) == RAFT_LEADER,
        .leader_ready = r->p->leadership == LEADERSHIP_READY && leadership_unbroken(r),
        .leader_id = leader_id,
        .term = raft_current_term(raft),
        .last_index = raft_last_index(raft),
        .stored_index = libraft_stored_index(raft),
        .commit_index = raft_commit_index(raft),
        .applied_index = replica_applied_index(r),
    };
}

uint64_t replica_kept_index(struct replica *r)
{
    uint64_t committed = raft_commit_index(&r->raft);
    uint64_t stored = libraft_stored_index(&r->raft);
    return committed < stored ? committed : stored;
}

uint64_t replica_match_index(struct replica *r, uint64_t node_id)
{
    raft_index index = 0;
    return raft_match_index(&r->raft, node_id, &index) == 0 ? index : 0;
}

const char *replica_errmsg(struct replica *r)
{
    return r->p != NULL && r->p->errmsg[0] != '\0' ? r->p->errmsg : raft_errmsg(&r->raft);
}
