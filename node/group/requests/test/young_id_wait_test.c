/* Which writes count as fresh when the flush reaches another server. */
#include "node/group/requests/waits/young_id_wait.h"

#include "node/group/database/change_watch.h"
#include "proto/test/test.h"

/* A leader that has lost its server, of incarnation 1, at log index 10. */
struct outage {
    struct group_context context;
    struct group_siblings siblings;
    struct request_queue queue;
    struct request_order order;
    struct change_watch watch;
    struct young_id_wait wait;
};

static void take_turn(struct outage *o, enum flush_session_state state, uint64_t applied_index)
{
    o->context.flush.state = state;
    o->context.state.applied_index = applied_index;
    young_id_wait_review(&o->wait, &o->watch);
    o->wait.lacks_contact = true; /* as with a mapping that has a sequence */
    young_id_wait_hurry(&o->wait);
}

static void begin_attempt(struct outage *o, uint64_t applied_index)
{
    o->context.flush.acquisitions++;
    take_turn(o, FLUSH_ACQUIRING, applied_index);
}

static void begin_outage(struct outage *o)
{
    *o = (struct outage){.context.leader_ready = true,
        .order = {.context = &o->context, .queue = &o->queue},
        .watch.groups = &o->siblings,
        .wait.order = &o->order};
    o->context.flush.ids.incarnation = o->context.state.id_marks.incarnation = 1;
    take_turn(o, FLUSH_BACKOFF, 10);
    assert_int_equal(o->context.fresh_after, 10);
}

TEST(a_failed_attempt_ends_the_freshness_of_the_writes_before_it)
{
    static struct outage o;
    begin_outage(&o);
    begin_attempt(&o, 20);
    assert_int_equal(o.context.fresh_after, 10);
    take_turn(&o, FLUSH_BACKOFF, 30);
    assert_int_equal(o.context.fresh_after, 20);
}

TEST(an_attempt_that_has_reached_another_server_has_not_failed_but_time_still_passes)
{
    static struct outage o;
    begin_outage(&o);
    begin_attempt(&o, 20);
    o.context.flush.ids.incarnation = 2;
    take_turn(&o, FLUSH_SETTLING, 30);
    take_turn(&o, FLUSH_BACKOFF, 40);
    assert_int_equal(o.context.fresh_after, 10);
    o.siblings.now_ms = 2000;
    take_turn(&o, FLUSH_BACKOFF, 50);
    o.siblings.now_ms = 4000;
    take_turn(&o, FLUSH_BACKOFF, 60);
    assert_int_equal(o.context.fresh_after, 50);
}
