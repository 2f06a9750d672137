#include "flush/flush_slots.h"
#include "proto/test/test.h"

struct slot_user {
    struct flush_slot slot;
    unsigned granted;
};

static void count_granted(void *data)
{
    ((struct slot_user *)data)->granted++;
}

static void slots_start(struct flush_slots *s, unsigned max, struct slot_user *u, unsigned n)
{
    flush_slots_init(s, max);
    for (unsigned i = 0; i < n; i++) {
        u[i].granted = 0;
        flush_slot_init(&u[i].slot, count_granted, &u[i]);
    }
}

TEST(the_group_that_waited_longest_is_next)
{
    struct flush_slots s;
    struct slot_user u[4];
    slots_start(&s, 2, u, 4);
    assert_true(flush_slots_acquire(&s, &u[0].slot));
    assert_true(flush_slots_acquire(&s, &u[1].slot));
    assert_false(flush_slots_wanted(&s));
    assert_false(flush_slots_acquire(&s, &u[2].slot));
    assert_false(flush_slots_acquire(&s, &u[3].slot));
    assert_true(flush_slots_wanted(&s));
    flush_slots_release(&s, &u[1].slot);
    assert_int_equal(u[2].granted, 1);
    assert_int_equal(u[3].granted, 0);
    assert_false(flush_slots_acquire(&s, &u[1].slot)); /* behind those that wait */
    flush_slots_release(&s, &u[0].slot);
    assert_int_equal(u[3].granted, 1);
    assert_int_equal(u[1].granted, 0);
    assert_int_equal(u[0].granted, 0); /* it was acquired at once, so nothing is granted later */
}

TEST(a_group_that_stops_waiting_is_skipped)
{
    struct flush_slots s;
    struct slot_user u[3];
    slots_start(&s, 1, u, 3);
    assert_true(flush_slots_acquire(&s, &u[0].slot));
    assert_false(flush_slots_acquire(&s, &u[1].slot));
    assert_false(flush_slots_acquire(&s, &u[2].slot));
    flush_slots_release(&s, &u[1].slot);
    flush_slots_release(&s, &u[1].slot); /* neither held nor waiting: no effect */
    flush_slots_release(&s, &u[0].slot);
    assert_int_equal(u[1].granted, 0);
    assert_int_equal(u[2].granted, 1);
    assert_int_equal(s.used, 1);
}

TEST(more_slots_admit_waiting_groups_and_fewer_are_reclaimed)
{
    struct flush_slots s;
    struct slot_user u[3];
    slots_start(&s, 1, u, 3);
    for (int i = 0; i < 3; i++) {
        assert_true(flush_slots_acquire(&s, &u[i].slot) == (i == 0));
    }
    flush_slots_resize(&s, 3);
    assert_int_equal(u[1].granted + u[2].granted, 2);
    assert_false(flush_slots_wanted(&s));
    flush_slots_resize(&s, 1);
    assert_true(flush_slots_wanted(&s));
    flush_slots_release(&s, &u[0].slot);
    assert_true(flush_slots_wanted(&s));
    assert_false(flush_slots_acquire(&s, &u[0].slot));
    flush_slots_release(&s, &u[1].slot);
    assert_int_equal(u[0].granted, 0);
    flush_slots_release(&s, &u[2].slot);
    assert_int_equal(u[0].granted, 1);
    assert_false(flush_slots_wanted(&s));
}
