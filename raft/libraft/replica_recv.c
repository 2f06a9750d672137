/* Sees each message and each tick before libraft does, for three purposes: to know when a leader was last
 * heard, to keep a replica without a vote out of elections although its role in the configuration stays, and
 * to work around faults of libraft. */
#include <inttypes.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/peer/link_codec.h"
#include "raft/replica/replica_private.h"

/* libraft has no call that ends leadership. But a leader steps down when it sees a higher term, so it is
 * given a message with one. */
static void step_down(struct replica *r)
{
    struct raft_message message = {.type = RAFT_APPEND_ENTRIES_RESULT,
        .server_id = r->raft.id,
        .server_address = r->raft.address,
        .append_entries_result = {.term = raft_current_term(&r->raft) + 1}};
    r->p->recv(r->raft.io, &message);
    CHECK(r->raft.state == RAFT_FOLLOWER);
}

void replica_resign(struct replica *r)
{
    if (r->raft.state == RAFT_LEADER) {
        step_down(r);
    }
}

void replica_set_vote(struct replica *r, enum replica_vote vote)
{
    if (vote == REPLICA_VOTE_NONE) {
        r->p->catch_up = (struct catch_up){0};
        replica_resign(r);
    }
    r->p->vote = vote;
    if (r->p->started && vote == REPLICA_VOTE_FULL && r->p->contact_ms == 0) {
        /* Delay the first election. The delay ends early if a leader's message resets the timer. */
        r->raft.election_timer_start += r->config.first_election_delay_ms;
    }
}

/* NULL: replica_follow_after was not called for @node_id. */
static const uint64_t *find_after_term(const struct catch_up *c, uint64_t node_id)
{
    for (unsigned i = 0; i < c->n_leaders; i++) {
        if (c->leaders[i].node_id == node_id) {
            return &c->leaders[i].after_term;
        }
    }
    return NULL;
}

void replica_follow_after(struct replica *r, uint64_t node_id, uint64_t term)
{
    struct catch_up *c = &r->p->catch_up;
    if (find_after_term(c, node_id) == NULL) {
        if (c->n_leaders == LIMIT_NODES) {
            /* Members have changed: drop the oldest record. If that node is still a member, the roster calls
             * this function for it again. */
            memmove(c->leaders, c->leaders + 1, --c->n_leaders * sizeof *c->leaders);
        }
        c->leaders[c->n_leaders].node_id = node_id;
        c->leaders[c->n_leaders++].after_term = term;
    }
}

uint64_t replica_ignored_term(const struct replica *r, uint64_t node_id)
{
    const uint64_t *term = find_after_term(&r->p->catch_up, node_id);
    return term == NULL || replica_caught_up(r) ? 0 : *term;
}

bool replica_caught_up(const struct replica *r)
{
    return r->p->catch_up.done;
}

/* The term of @message if only a leader sends its type; otherwise 0. */
static raft_term leader_message_term(const struct raft_message *message)
{
    switch (message->type) {
    case RAFT_APPEND_ENTRIES:
        return message->append_entries.term;
    case RAFT_INSTALL_SNAPSHOT:
        return message->install_snapshot.term;
    default:
        return 0;
    }
}

static bool follows_sender(const struct replica *r, const struct raft_message *message)
{
    const uint64_t *after_term = find_after_term(&r->p->catch_up, message->server_id);
    return replica_caught_up(r) || (after_term != NULL && leader_message_term(message) > *after_term);
}

/* Has the election run too long for votes to count? If the candidate's process was paused, a vote may wait in
 * its socket from a node that has lost its folder since. Such late votes are dropped, and the next tick
 * starts a new election. */
static bool election_is_overdue(const struct replica *r)
{
    return r->raft.io->time(r->raft.io) >
           r->raft.election_timer_start + (raft_time)REPLICA_VOTE_TIMEOUTS * r->config.election_timeout_ms;
}

/* A replica that follows a leader must not get the results of votes. libraft reads
 * candidate_state.in_pre_vote in every state, and in a follower that field overlaps a byte of the pointer to
 * the leader's address. If the byte happens to be 0, the follower takes the term of a late pre-vote for a
 * real term, and deposes its leader. */
static bool follows_a_leader(const struct replica *r)
{
    return r->raft.state == RAFT_FOLLOWER && r->raft.follower_state.current_leader.address != NULL;
}

void replica_set_floor(struct replica *r, struct log_floor floor)
{
    r->p->floor = floor;
}

static bool reaches_floor(const struct replica *r, raft_term last_term, raft_index last_index)
{
    struct log_floor floor = r->p->floor;
    return last_term > floor.term || (last_term == floor.term && last_index >= floor.index);
}

/* A replica that restores a snapshot could not serve as the leader for a long time. It votes, though. */
static bool may_campaign(const struct replica *r)
{
    return r->p->vote == REPLICA_VOTE_FULL && !replica_restoring(r) &&
           reaches_floor(r, libraft_last_term(&r->raft), raft_last_index((struct raft *)(uintptr_t)&r->raft));
}

static bool accepts_leader(const struct replica *r, const struct raft_message *message)
{
    return leader_message_term(message) >= r->p->floor.term &&
           (r->p->vote == REPLICA_VOTE_FULL || follows_sender(r, message));
}

/* May libraft get @message? Otherwise the message is dropped. */
static bool replica_accepts(const struct replica *r, const struct raft_message *message)
{
    enum replica_vote vote = r->p->vote;
    switch (message->type) {
    case RAFT_APPEND_ENTRIES:
        return accepts_leader(r, message);
    case RAFT_INSTALL_SNAPSHOT: /* the leader sends a dropped snapshot again */
        return r->p->job.kind == JOB_NONE && accepts_leader(r, message);
    case RAFT_REQUEST_VOTE:
        return vote != REPLICA_VOTE_NONE &&
               reaches_floor(r, message->request_vote.last_log_term, message->request_vote.last_log_index);
    case RAFT_REQUEST_VOTE_RESULT:
        return may_campaign(r) && !follows_a_leader(r) && !election_is_overdue(r);
    case RAFT_APPEND_ENTRIES_RESULT:
        return vote == REPLICA_VOTE_FULL && replica_takes_result_of(r, message->server_id);
    default:
        return may_campaign(r);
    }
}

/* Choose the index up to which this replica must catch up, once for each term. Use the first @append whose
 * previous entry is of the leader's own term: that entry comes after all entries that the leader had at its
 * election. */
static void set_catch_up_index(struct catch_up *c, const struct raft_append_entries *append)
{
    if (append->term > c->term && append->prev_log_term == append->term) {
        c->term = append->term;
        c->index =
            append->prev_log_index > append->leader_commit ? append->prev_log_index : append->leader_commit;
    }
}

static void check_caught_up(struct replica *r)
{
    struct catch_up *c = &r->p->catch_up;
    if (c->term != 0 && c->term == raft_current_term(&r->raft) && raft_last_applied(&r->raft) >= c->index &&
        r->raft.last_stored >= c->index) {
        c->done = true;
    }
}

/* libraft rejects a pre-vote for a past term, but answers with the request's term, so the candidate never
 * learns the current one. If only that candidate has a log that can win, no leader is ever elected. So put
 * our term into the request, and the answer carries it. Also set last_log_term to 0, so that the request is
 * still rejected. */
static void correct_outdated_pre_vote(const struct replica *r, struct raft_request_vote *request)
{
    if (request->pre_vote && request->term < r->raft.current_term) {
        request->term = r->raft.current_term;
        request->last_log_term = 0;
    }
}

/* Pass an AppendEntries to libraft in pieces, so that each configuration is the first entry of its piece.
 * libraft copies the entries' bytes, and frees the array and the batch of each message. So each piece but the
 * last gets an array and a dummy batch of its own. */
static void receive_in_pieces(struct replica *r, struct raft_message *message)
{
    struct raft_append_entries *rest = &message->append_entries;
    for (;;) {
        if (rest->entries[0].type == RAFT_CHANGE) {
            replica_commit_previous_change(r, message);
        }
        unsigned n = replica_piece_length(rest);
        if (n == rest->n_entries) {
            r->p->recv(r->raft.io, message);
            return;
        }
        struct raft_message piece = *message;
        piece.append_entries.entries = xcalloc(n, sizeof *rest->entries);
        piece.append_entries.n_entries = n;
        void *batch = xmalloc(1);
        for (unsigned i = 0; i < n; i++) {
            piece.append_entries.entries[i] = rest->entries[i];
            piece.append_entries.entries[i].batch = batch;
        }
        r->p->recv(r->raft.io, &piece);
        rest->prev_log_index += n;
        rest->prev_log_term = rest->entries[n - 1].term;
        rest->n_entries -= n;
        memmove(rest->entries, rest->entries + n, rest->n_entries * sizeof *rest->entries);
    }
}

static void pass_to_library(struct replica *r, struct raft_message *message)
{
    if (message->type == RAFT_APPEND_ENTRIES && message->append_entries.n_entries > 0) {
        receive_in_pieces(r, message);
    } else if (message->type == RAFT_REQUEST_VOTE && replica_role_of(r, r->raft.id) != CONFIG_VOTER) {
        replica_receive_as_voter(r, message);
    } else {
        r->p->recv(r->raft.io, message);
    }
    if (message->type == RAFT_APPEND_ENTRIES_RESULT) {
        replica_note_answer(r, message->server_id);
    }
}

/* Does @append have a different entry at an index that this replica has committed? Only a leader that was
 * elected with an older copy of a data folder can send such a message. libraft would free the message
 * twice. */
static bool contradicts_committed(const struct replica *r, const struct raft_append_entries *append)
{
    const struct replica_private *p = r->p;
    if (append->prev_log_index > p->committed.index) {
        return false;
    }
    raft_index overlap = p->committed.index - append->prev_log_index;
    if (overlap > append->n_entries) {
        overlap = append->n_entries;
    }
    /* The term, according to @append, of the last entry that @append reaches and this replica has
     * committed. */
    raft_term term = overlap == 0 ? append->prev_log_term : append->entries[overlap - 1].term;
    return term > p->committed.term;
}

/* Has a standby answered this leader, and now has an empty log? A node whose list is late deletes its old
 * replica even if it has just been added again. libraft never lowers a match index, and would not replicate
 * to the new replica in this term. */
static bool standby_has_lost_log(struct replica *r, const struct raft_message *message)
{
    const struct raft_append_entries_result *result = &message->append_entries_result;
    return message->type == RAFT_APPEND_ENTRIES_RESULT && r->raft.state == RAFT_LEADER &&
           result->term == raft_current_term(&r->raft) && result->rejected > 0 &&
           result->last_log_index == 0 && replica_role_of(r, message->server_id) == CONFIG_STANDBY &&
           replica_match_index(r, message->server_id) > 0;
}

static void replica_on_message(struct raft_io *io, struct raft_message *message)
{
    struct replica *r = libraft_user_data_of_io(io);
    if (!replica_accepts(r, message)) {
        link_message_release(message);
        return;
    }
    if (standby_has_lost_log(r, message)) {
        step_down(r);
        return;
    }
    if (raft_commit_index(&r->raft) > r->p->committed.index) {
        r->p->committed.index = raft_commit_index(&r->raft);
        r->p->committed.term = raft_current_term(&r->raft);
    }
    if (message->type == RAFT_APPEND_ENTRIES && contradicts_committed(r, &message->append_entries)) {
        log_error(r->config.logger, "writes-in-doubt",
            "group=%" PRIu32 " detail=\"the leader lacks entries that this node has applied. Start this node "
            "again, and see docs/operate/data-folder.md\"",
            r->config.group);
        replica_fatal(r, "receive", RAFT_SHUTDOWN);
    }
    /* Note when a leader was heard. libraft's election timer cannot tell that: other events reset it too. */
    if (leader_message_term(message) != 0 && leader_message_term(message) >= raft_current_term(&r->raft)) {
        r->p->contact_ms = io->time(io);
        if (message->type == RAFT_APPEND_ENTRIES &&
            message->append_entries.leader_commit > r->p->leader_commit) {
            r->p->leader_commit = message->append_entries.leader_commit;
        }
    }
    if (r->p->vote != REPLICA_VOTE_FULL && message->type == RAFT_APPEND_ENTRIES) {
        set_catch_up_index(&r->p->catch_up, &message->append_entries);
    }
    if (message->type == RAFT_REQUEST_VOTE) {
        correct_outdated_pre_vote(r, &message->request_vote);
    }
    if (message->type == RAFT_INSTALL_SNAPSHOT && !r->p->closing) {
        replica_replay(r, UINT64_MAX); /* apply all queued entries now: the install frees them */
    }
    pass_to_library(r, message);
}

/* Only for a follower. */
static void forget_leader(struct replica *r)
{
    raft_free(r->raft.follower_state.current_leader.address);
    r->raft.follower_state.current_leader.address = NULL;
    r->raft.follower_state.current_leader.id = 0;
}

/* libraft can bootstrap a log only before its start. So it is given the same entry in a message that seems to
 * come from a leader of term 1, and is then made to forget that leader. */
void replica_store_first_configuration(struct replica *r, const struct raft_configuration *configuration)
{
    struct raft_entry *entry = xmalloc(sizeof *entry);
    *entry = (struct raft_entry){.term = 1, .type = RAFT_CHANGE};
    CHECK(raft_configuration_encode(configuration, &entry->buf) == 0);
    entry->batch = entry->buf.base;
    struct raft_message message = {
        .type = RAFT_APPEND_ENTRIES,
        .server_id = r->raft.id,
        .server_address = r->raft.address,
        .append_entries = {.term = 1, .leader_commit = 1, .entries = entry, .n_entries = 1},
    };
    r->p->recv(r->raft.io, &message);
    forget_leader(r);
}

static bool is_busy_with_snapshot(const struct replica *r)
{
    return r->p->job.kind != JOB_NONE || r->raft.legacy.snapshot_taking || r->raft.legacy.snapshot_install ||
           r->raft.snapshot.installing;
}

bool replica_apply_whole_log(struct replica *r, uint64_t term)
{
    struct raft *raft = &r->raft;
    raft_index last = raft_last_index(raft);
    if (is_busy_with_snapshot(r)) {
        return false;
    }
    if (raft_commit_index(raft) < last) {
        struct raft_message message = {
            .type = RAFT_APPEND_ENTRIES,
            .server_id = raft->id,
            .server_address = raft->address,
            .append_entries = {.term = term > raft->current_term ? term : raft->current_term,
                .prev_log_index = last,
                .prev_log_term = libraft_last_term(raft),
                .leader_commit = last},
        };
        r->p->recv(raft->io, &message);
        forget_leader(r);
    }
    return replica_applied_index(r) == last;
}

/* Like the first configuration, a seed comes in a message that seems to be from a leader. */
bool replica_seed(struct replica *r, struct replica_seed *seed)
{
    enum { EAGER_TICKS = 30 };
    struct raft *raft = &r->raft;
    if (is_busy_with_snapshot(r)) {
        return false;
    }
    CHECK(seed->at.index > raft_last_index(raft) && seed->n_voters >= 2 && !seed->snapshot.failed);
    replica_replay(r, UINT64_MAX); /* the install frees the entries that wait */
    struct raft_message message = {
        .type = RAFT_INSTALL_SNAPSHOT,
        .server_id = raft->id,
        .server_address = raft->address,
        .install_snapshot = {.term = seed->at.term > raft->current_term ? seed->at.term : raft->current_term,
            .last_index = seed->at.index,
            .last_term = seed->at.term,
            .conf_index = seed->at.index,
            .data = {.base = seed->snapshot.data, .len = seed->snapshot.len}},
    };
    for (unsigned i = 0; i < seed->n_voters; i++) {
        char label[REPLICA_LABEL_BYTES];
        replica_print_label(0, seed->voters[i], label);
        CHECK(
            raft_configuration_add(&message.install_snapshot.conf, seed->voters[i], label, RAFT_VOTER) == 0);
    }
    log_info(r->config.logger, "seed", "group=%" PRIu32 " index=%" PRIu64 " bytes=%zu", r->config.group,
        seed->at.index, seed->snapshot.len);
    buf_init(&seed->snapshot);
    r->p->recv(raft->io, &message);
    forget_leader(r);
    r->p->eager_ticks = seed->campaigns ? EAGER_TICKS : 0;
    return true;
}

/* Make the election timer expire at this tick. The other replicas of a new group may not be open yet, and
 * would miss a single request. Only a pre-vote is repeated, because that disturbs nobody. */
static void hasten_election(struct replica *r)
{
    struct raft *raft = &r->raft;
    if (r->p->eager_ticks == 0 || raft->snapshot.installing) {
        return;
    }
    if (follows_a_leader(r) || raft->state == RAFT_LEADER ||
        (raft->state == RAFT_CANDIDATE && !raft->candidate_state.in_pre_vote)) {
        r->p->eager_ticks = 0;
        return;
    }
    r->p->eager_ticks--;
    raft_time longest_ms = 2 * (raft_time)r->config.election_timeout_ms;
    raft->election_timer_start -= raft->election_timer_start > longest_ms ? longest_ms : 0;
}

/* libraft grants no vote while it knows a leader, and forgets the leader only when it starts an election. A
 * replica that never starts one, such as a standby, must therefore be made to forget a silent leader. */
static void forget_silent_leader(struct replica *r)
{
    if (follows_a_leader(r) &&
        r->raft.io->time(r->raft.io) > r->p->contact_ms + r->config.election_timeout_ms) {
        forget_leader(r);
    }
}

/* Give libraft its tick. If an election has had no result, libraft begins the next one without a pre-vote. A
 * candidate without links would raise its term at each timeout, and unseat the leader on its return. So a
 * candidate is put back to the pre-vote for the tick, and stays there if the tick begins a new election. */
static void tick_with_pre_vote(struct replica *r)
{
    struct raft *raft = &r->raft;
    raft_time election_began_ms = raft->election_timer_start;
    bool awaits_votes = raft->state == RAFT_CANDIDATE && !raft->candidate_state.in_pre_vote;
    if (awaits_votes) {
        raft->candidate_state.in_pre_vote = true;
    }
    r->p->tick(raft->io);
    if (awaits_votes && raft->state == RAFT_CANDIDATE && raft->election_timer_start == election_began_ms) {
        raft->candidate_state.in_pre_vote = false;
    }
}

void replica_set_patient(struct replica *r, bool patient)
{
    r->p->patient = patient;
}

/* A follower's tick could only start an election, so it is withheld. A leader's tick sends heartbeats. */
static void tick_patiently(struct replica *r)
{
    struct raft *raft = &r->raft;
    if (raft->state == RAFT_LEADER) {
        raft->election_timeout += REPLICA_PATIENCE_MS;
        r->p->tick(raft->io);
        raft->election_timeout -= REPLICA_PATIENCE_MS;
    } else if (!follows_a_leader(r) || raft->io->time(raft->io) > r->p->contact_ms +
                                                                      r->config.election_timeout_ms +
                                                                      REPLICA_PATIENCE_MS) {
        tick_with_pre_vote(r);
    }
}

static void replica_on_tick(struct raft_io *io)
{
    struct replica *r = libraft_user_data_of_io(io);
    /* The target of a transfer sets disrupt_leader, which asks for votes even from nodes that know a leader.
     * Clear the flag at the next tick: libraft would keep it for all later elections of this candidate. */
    if (r->raft.state == RAFT_CANDIDATE) {
        r->raft.candidate_state.disrupt_leader = false;
    }
    if (!may_campaign(r) || replica_role_of(r, r->raft.id) != CONFIG_VOTER) {
        forget_silent_leader(r);
    }
    if (may_campaign(r)) {
        r->p->changes.due = true;
        hasten_election(r);
        if (r->p->patient) {
            tick_patiently(r);
        } else {
            tick_with_pre_vote(r);
        }
        return;
    }
    /* Withhold the tick from libraft: on a follower it could only start an election. */
    r->raft.election_timer_start = io->time(io);
    check_caught_up(r);
}

static int replica_io_start(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick, raft_io_recv_cb recv)
{
    struct replica *r = libraft_user_data_of_io(io);
    r->p->tick = tick;
    r->p->recv = recv;
    io->start = r->p->io_start;
    return io->start(io, msecs, replica_on_tick, replica_on_message);
}

void replica_intercept_io(struct replica *r)
{
    r->p->io_start = r->raft.io->start;
    r->raft.io->start = replica_io_start;
}
