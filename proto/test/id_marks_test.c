/* Which mark counts after which change of the database. Incarnation 21 is the first run of site 2. */
#include "proto/id_marks.h"

#include "proto/test/test.h"

enum { SEQUENCE = 7, FIRST_OWN_ID = 1000 };

/* @stored: an incarnation and its last id, for each mark of the database, the newest first; 0 ends them. */
static enum id_doubt follow(
    struct id_marks *marks, uint32_t incarnation, const uint32_t *stored, bool rewinds)
{
    struct buf rows = {0};
    for (; *stored != 0; stored += 2) {
        const uint32_t row[] = {stored[0], stored[0] / 10, SEQUENCE, stored[1], FIRST_OWN_ID};
        for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
            buf_append_be32(&rows, 0);
            buf_append_be32(&rows, row[i]);
        }
    }
    const struct id_survey found = {incarnation, incarnation / 10, buf_bytes(&rows)};
    enum id_doubt doubt = id_marks_follow(marks, &found, rewinds);
    buf_clear(&rows);
    id_marks_encode(marks, &rows); /* as through the log */
    *marks = (struct id_marks){0};
    assert_true(id_marks_decode(buf_bytes(&rows), marks));
    buf_deinit(&rows);
    return doubt;
}
#define MARKS(...) ((const uint32_t[]){__VA_ARGS__, 0})

static void assert_last_safe_id(const struct id_marks *marks, int64_t id)
{
    assert_false(id_marks_doubt(marks, SEQUENCE, id));
    assert_true(id_marks_doubt(marks, SEQUENCE, id + 1));
    assert_false(id_marks_doubt(marks, SEQUENCE, FIRST_OWN_ID));
}

TEST(the_first_database_and_its_restarts_raise_no_doubt)
{
    struct id_marks marks = {0};
    assert_int_equal(follow(&marks, 21, MARKS(11, 5), false), ID_DOUBT_NONE);
    assert_int_equal(follow(&marks, 22, MARKS(21, 9, 11, 5), false), ID_DOUBT_NONE);
    assert_int_equal(marks.incarnation, 22);
}

TEST(a_late_group_ignores_what_others_have_marked_since_the_failover)
{
    struct id_marks marks = {.incarnation = 11, .site = 1};
    assert_int_equal(follow(&marks, 22, MARKS(22, 90, 21, 80, 11, 50), false), ID_DOUBT_NEW_ROWS);
    assert_last_safe_id(&marks, 50);
}

TEST(a_backup_from_before_the_last_restart_has_an_older_mark)
{
    struct id_marks marks = {.incarnation = 11, .site = 1};
    follow(&marks, 12, MARKS(11, 30), false);
    follow(&marks, 13, MARKS(12, 60, 11, 30), false);
    assert_int_equal(follow(&marks, 14, MARKS(14, 90, 12, 40, 11, 30), true), ID_DOUBT_NEW_ROWS);
    assert_last_safe_id(&marks, 40);
}

TEST(a_late_group_whose_mark_is_lost_trusts_only_runs_that_it_has_seen)
{
    struct id_marks marks = {.incarnation = 11, .site = 1};
    follow(&marks, 12, MARKS(11, 60), false);
    struct id_marks other = marks;
    follow(&marks, 22, MARKS(22, 90, 21, 80, 11, 40), true);
    assert_last_safe_id(&marks, 40);
    follow(&other, 22, MARKS(22, 90, 21, 80), true);
    assert_true(id_marks_doubt(&other, SEQUENCE, 1));
}

TEST(a_later_backup_of_a_run_that_was_left_has_other_rows_since_the_fork)
{
    struct id_marks marks = {.incarnation = 11, .site = 1};
    follow(&marks, 12, MARKS(11, 30), true);
    struct id_marks twice = marks;
    follow(&marks, 13, MARKS(11, 50), true);
    assert_last_safe_id(&marks, 30);
    follow(&twice, 21, MARKS(12, 70, 11, 30), true);
    follow(&twice, 31, MARKS(11, 50), true);
    assert_true(id_marks_doubt(&twice, SEQUENCE, 31));
}

TEST(of_many_restarts_the_last_are_remembered)
{
    struct id_marks marks = {0};
    for (uint64_t incarnation = 100; incarnation < 100 + 2 * ID_EARLIER_MAX; incarnation++) {
        id_marks_follow(&marks, &(struct id_survey){.incarnation = incarnation, .site = 11}, false);
    }
    follow(&marks, 201, MARKS(99 + ID_EARLIER_MAX, 40), true);
    assert_last_safe_id(&marks, 40);
}

TEST(without_a_surviving_mark_every_id_is_in_doubt)
{
    struct id_marks marks = {.incarnation = 11, .site = 1};
    assert_int_equal(follow(&marks, 21, MARKS(21, 90), true), ID_DOUBT_ALL_ROWS);
    assert_true(id_marks_doubt(&marks, SEQUENCE, 1));
}

TEST(an_old_primary_has_other_rows_for_all_ids_since_the_fork)
{
    for (uint32_t incarnation = 11; incarnation <= 12; incarnation++) {
        struct id_marks marks = {.incarnation = 11, .site = 1};
        follow(&marks, 21, MARKS(11, 50), true);
        assert_int_equal(follow(&marks, incarnation, MARKS(11, 70), false), ID_DOUBT_ALL_ROWS);
        assert_last_safe_id(&marks, 50);
    }
}
