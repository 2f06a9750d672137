/* When a write that a column's type rounds waits for a heartbeat, and when it does not. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"

#define PAGES .prefix = "page:", .fields = "+views2"

/* Let @ms pass, and visit the group as its host does. */
static void visit(struct fixture *f, uint64_t ms)
{
    type_wait_review(&f->group->evaluator.type_wait, f->now_ms + ms);
    fixture_pass(f, ms);
    type_wait_hurry(&f->group->evaluator.type_wait);
    fixture_commit(f, UINT32_MAX);
}

static void submit(struct fixture *f, struct call *c, const char *text)
{
    call_init_update(c, text);
    c->r.deadline_ms = f->now_ms + 30000;
    group_submit(f->group, &c->r);
    visit(f, 0);
}

static void answer_heartbeat(struct fixture *f)
{
    db_heartbeat_done(f);
    visit(f, 0);
}

static void begin_with_contact(struct fixture *f)
{
    f->group->context.config.flush.age_ms = 60000;
    flush_session_check_maps(&f->group->context.flush);
    visit(f, 50000);
    while (f->noting) {
        answer_heartbeat(f);
    }
}

TABLES_TEST(only_a_rounded_write_waits_and_only_a_later_heartbeat_ends_the_wait, {PAGES})
{
    struct call exact, first, second;
    begin_with_contact(f);
    submit(f, &exact, "add page:7 views 1.0");
    assert_true(exact.done);
    submit(f, &first, "add page:7 views 0.6");
    visit(f, 1);
    submit(f, &second, "add page:8 views 0.6");
    assert_false(first.done);
    answer_heartbeat(f);
    assert_true(first.done && !second.done);
    visit(f, 1);
    answer_heartbeat(f);
    call_end(f, &second, STATUS_OK, NULL);
    call_end(f, &first, STATUS_OK, NULL);
    call_end(f, &exact, STATUS_OK, NULL);
}

TABLES_TEST(a_silent_database_delays_one_write_and_not_the_next, {PAGES})
{
    struct call c;
    begin_with_contact(f);
    submit(f, &c, "add page:7 views 0.6");
    visit(f, 1);
    visit(f, 3500); /* a busy database can need so long */
    assert_false(c.done);
    visit(f, 500);
    call_end(f, &c, STATUS_OK, NULL);
    submit(f, &c, "add page:7 views 0.6");
    call_end(f, &c, STATUS_OK, NULL);
}

TABLES_TEST(few_writes_of_a_steady_stream_wait, {PAGES})
{
    unsigned waits = 0;
    begin_with_contact(f);
    for (int i = 0; i < 2000; i++) {
        struct call c;
        submit(f, &c, "add page:7 views 0.6");
        waits += !c.done;
        visit(f, 1);
        if (f->noting) {
            answer_heartbeat(f);
        }
        call_end(f, &c, STATUS_OK, NULL);
    }
    assert_in_range(waits, 400, 425); /* ten for each second, and those that were saved up */
}
