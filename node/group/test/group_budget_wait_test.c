/* Writes that wait for the dirty budget keep their order, and none of them starves. */
#include "node/group/group_private.h"
#include "node/group/requests/transaction.h"
#include "node/group/test/group_fixture.h"

enum { MIB = 1024 * 1024, PATIENCE_MS = 5000, CLIENT = 7, OTHER = 8 };

/* A transaction that sets its key to `value`, unless that is NULL. */
struct patient {
    struct group_request r;
    struct bytes key;
    const char *value;
    uint64_t work;
    bool done;
};

static enum status evaluate_patient(struct group_request *r, struct transaction *t)
{
    const struct patient *p = list_entry(r, struct patient, r);
    transaction_add_work(t, p->work);
    if (p->value != NULL) {
        transaction_put(t, p->key, VALUE_STRING, value_create(bytes_from_text(p->value)), 0);
    }
    return STATUS_OK;
}

static void patient_done(struct group_request *r)
{
    list_entry(r, struct patient, r)->done = true;
}

static void submit_patient(
    struct fixture *f, struct patient *p, uint64_t conn, const char *key, const char *value, uint64_t work)
{
    static const bool blind[] = {true};
    *p = (struct patient){.key = bytes_from_text(key), .value = value, .work = work};
    p->r = (struct group_request){.op = GROUP_TRANSACTION,
        .conn_id = conn,
        .deadline_ms = f->now_ms + PATIENCE_MS,
        .patience_ms = PATIENCE_MS,
        .n = 1,
        .keys = &p->key,
        .transaction = {.blind = blind, .evaluate = evaluate_patient},
        .done = patient_done};
    group_submit(f->group, &p->r);
}

static void settle(struct fixture *f, unsigned turns)
{
    while (turns-- > 0) {
        fixture_turn(f);
        fixture_commit(f, UINT32_MAX);
    }
}

/* One key of 100 bytes is dirty, and the budget has @room bytes more. */
static void fill_budget(struct fixture *f, uint64_t room)
{
    char value[100] = {0};
    f->wanted = false;
    set_now(f, "f", memset(value, 'v', sizeof value - 1));
    f->group->context.config.dirty_bytes_max = f->group->context.state.flush.dirty_bytes + room;
}

/* Leaves the entry that records the batch in the log. */
static void flush_batch(struct fixture *f)
{
    f->wanted = true;
    fixture_pass(f, 1000);
    fixture_commit(f, UINT32_MAX);
    f->wanted = false;
    db_committed(f, f->sent[0].id);
}

/* The first write is so much work that the second gets behind the expensive requests of another client. */
GROUP_TEST(a_read_whose_load_ends_stays_behind_a_write_that_has_waited)
{
    struct patient first, second, others[20];
    struct ask get;
    fill_budget(f, 0);
    submit_patient(f, &first, CLIENT, "a", "1", 0);
    submit_patient(f, &second, CLIENT, "k", "new", 0);
    ask_get(f, &get, "k", CLIENT);
    fixture_turn(f);
    first.work = MIB;
    flush_batch(f);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        submit_patient(f, &others[i], OTHER, "f", NULL, 8 * MIB);
    }
    fixture_turn(f);
    settle(f, 2);
    assert_false(second.done);
    loader_answer(f, "k", "old", f->sent[0].id);
    settle(f, 30);
    assert_true(first.done && second.done);
    assert_got(&get, "new");
}

GROUP_TEST(small_writes_leave_the_room_to_a_larger_one_that_waits)
{
    struct patient large, small;
    fill_budget(f, 10);
    submit_patient(f, &large, CLIENT, "large", "more than ten bytes", 0);
    submit_patient(f, &small, OTHER, "s", "1", 0);
    settle(f, 2);
    assert_false(large.done || small.done);
    flush_batch(f);
    settle(f, 3);
    assert_true(large.done && large.r.status == STATUS_OK && small.done && small.r.status == STATUS_OK);
}

GROUP_TEST(small_writes_go_on_if_the_larger_one_gets_no_room_for_long)
{
    struct patient large, small;
    fill_budget(f, 10);
    submit_patient(f, &large, CLIENT, "large", "more than ten bytes", 0);
    submit_patient(f, &small, OTHER, "s", "1", 0);
    settle(f, 2);
    fixture_pass(f, PATIENCE_MS / 2);
    settle(f, 2);
    assert_true(small.done && small.r.status == STATUS_OK);
    assert_false(large.done);
    fixture_pass(f, PATIENCE_MS);
    assert_int_equal(large.r.status, STATUS_OVERLOADED);
}
