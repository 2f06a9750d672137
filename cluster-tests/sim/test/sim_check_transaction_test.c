/* Checks of transactions: each check accepts a correct result and finds a wrong one. */
#include <string.h>

#include "cluster-tests/sim/checks/sim_history.h"
#include "proto/fields.h"
#include "proto/log_entry.h"
#include "proto/pb.h"
#include "proto/test/test.h"

/* The kinds of the keys that the tests use. */
#define PLAIN "key0"
#define LIST  "key3"
#define LEFT  "key4{pair2}"
#define RIGHT "key5{pair2}"
#define HASH  "key6"
enum { PLAIN_KEY, LIST_KEY = 3, LEFT_KEY, RIGHT_KEY, HASH_KEY, N_KEYS, WRITES_MAX = 4 };

/* One group with a replica whose state follows what the test applies. */
struct story {
    struct sim_history history;
    struct state state;
};

struct written {
    const char *key, *value; /* NULL deletes */
};

static void begin(struct story *s)
{
    *s = (struct story){0};
    sim_history_init(&s->history, N_KEYS, 1);
    state_init(&s->state, 1);
    assert_int_equal(s->history.keys[LEFT_KEY].kind, SIM_ACCOUNT);
    assert_string_equal(s->history.keys[RIGHT_KEY].name, RIGHT);
    assert_int_equal(s->history.keys[HASH_KEY].kind, SIM_HASH);
    for (unsigned i = 0; i < 9; i++) {
        sim_history_serial(&s->history);
    }
}

static void end(struct story *s)
{
    state_deinit(&s->state);
    sim_history_deinit(&s->history);
}

static void assert_fails_with(struct story *s, const char *part)
{
    assert_true(s->history.failed);
    assert_non_null(strstr(s->history.failure, part));
    end(s);
}

static void assert_passes(struct story *s)
{
    if (s->history.failed) {
        print_error("%s\n", s->history.failure);
    }
    assert_false(s->history.failed);
    end(s);
}

static void apply_bytes(struct story *s, uint64_t index, uint8_t type, const struct bytes *keys,
    const struct bytes *values, unsigned n)
{
    Wblog__Write writes[WRITES_MAX], *list[WRITES_MAX];
    struct buf raw;
    state_apply_begin(&s->state, index, index);
    for (unsigned i = 0; i < n; i++) {
        wblog__write__init(&writes[i]);
        writes[i].key = pb_borrow(keys[i]);
        writes[i].has_value = values[i].data != NULL;
        writes[i].value = pb_borrow(values[i]);
        writes[i].has_type = true;
        writes[i].type = type;
        list[i] = &writes[i];
        state_apply_write(
            &s->state, i, keys[i], type, values[i].data == NULL ? NULL : value_create(values[i]), 0);
    }
    Wblog__Writes all = WBLOG__WRITES__INIT;
    all.n_writes = n;
    all.writes = list;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_WRITES;
    entry.writes = &all;
    entry.stamp_ms = index;
    buf_init(&raw);
    log_entry_encode(&entry, &raw);
    sim_history_applied(&s->history, 0, index, buf_bytes(&raw), &s->state);
    buf_deinit(&raw);
}

/* Apply an entry at @index with these writes, up to the one without a key. */
static void apply(struct story *s, uint64_t index, const struct written *writes)
{
    struct bytes keys[WRITES_MAX], values[WRITES_MAX];
    unsigned n = 0;
    for (; writes[n].key != NULL; n++) {
        keys[n] = bytes_from_text(writes[n].key);
        values[n] = writes[n].value == NULL ? bytes_of(NULL, 0) : bytes_from_text(writes[n].value);
    }
    apply_bytes(s, index, VALUE_STRING, keys, values, n);
}

/* Write a hash with one or two fields (the second may be NULL). */
static void apply_hash(struct story *s, uint64_t index, const char *one, const char *two)
{
    struct bytes key = bytes_from_text(HASH), value;
    struct buf fields;
    buf_init(&fields);
    fields_begin(&fields);
    fields_add(&fields, bytes_from_text("one"), bytes_from_text(one));
    if (two != NULL) {
        fields_add(&fields, bytes_from_text("two"), bytes_from_text(two));
    }
    fields_end(&fields, two == NULL ? 1 : 2);
    value = buf_bytes(&fields);
    apply_bytes(s, index, VALUE_HASH, &key, &value, 1);
    buf_deinit(&fields);
}

/* ---- The log ---- */

TEST(moves_between_accounts_pass)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{LEFT, "-3/1"}, {RIGHT, "3/2"}, {0}});
    apply(&s, 3, (struct written[]){{LEFT, "-1/3"}, {RIGHT, "1/4"}, {0}});
    assert_passes(&s);
}

TEST(half_a_move_is_caught)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{LEFT, "-3/1"}, {RIGHT, "3/2"}, {0}});
    apply(&s, 3, (struct written[]){{LEFT, "-1/3"}, {0}});
    assert_fails_with(&s, "half of a transaction");
}

/* Found although the sum is zero. */
TEST(halves_of_two_moves_are_caught)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{LEFT, "-3/1"}, {RIGHT, "3/4"}, {0}});
    assert_fails_with(&s, "half of a transaction");
}

TEST(several_appends_in_one_entry_pass)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{LIST, "1;"}, {0}});
    apply(&s, 3, (struct written[]){{LIST, "1;3;2;"}, {0}});
    assert_passes(&s);
}

TEST(fields_that_are_set_one_after_the_other_pass)
{
    struct story s;
    begin(&s);
    apply_hash(&s, 2, "value-1", NULL);
    apply_hash(&s, 3, "value-1", "value-2");
    apply_hash(&s, 4, "value-3", "value-2");
    assert_passes(&s);
}

TEST(a_field_that_goes_back_is_caught)
{
    struct story s;
    begin(&s);
    apply_hash(&s, 2, "value-1", NULL);
    apply_hash(&s, 3, "value-2", NULL);
    apply_hash(&s, 4, "value-1", NULL);
    assert_fails_with(&s, "executed twice");
}

TEST(a_field_that_is_lost_is_caught)
{
    struct story s;
    begin(&s);
    apply_hash(&s, 2, "value-1", "value-2");
    apply_hash(&s, 3, "value-3", NULL);
    assert_fails_with(&s, "a field is gone");
}

/* ---- Results ---- */

static void check_acknowledged(struct story *s, uint64_t index, uint64_t serial, const char *value)
{
    sim_history_check_transaction_write(&s->history, PLAIN_KEY, index, serial, bytes_from_text(value));
}

/* Another transaction of the same entry may replace the write. */
TEST(a_replaced_write_passes)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{PLAIN, "value-2"}, {0}});
    check_acknowledged(&s, 2, 1, "value-1");
    check_acknowledged(&s, 2, 2, "value-2");
    assert_passes(&s);
}

TEST(a_write_that_is_in_no_entry_is_caught)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{LEFT, NULL}, {RIGHT, NULL}, {0}});
    s.history.failed = false; /* no request made these deletes */
    check_acknowledged(&s, 2, 1, "value-1");
    assert_fails_with(&s, "which does not write it");
}

TEST(a_write_that_is_in_another_entry_is_caught)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{PLAIN, "value-1"}, {0}});
    apply(&s, 3, (struct written[]){{PLAIN, "value-2"}, {0}});
    check_acknowledged(&s, 3, 1, "value-1");
    assert_fails_with(&s, "but its value is in that at 2");
}

TEST(a_watched_key_that_changed_meanwhile_is_caught)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{PLAIN, "value-1"}, {0}});
    uint64_t noted = sim_history_newest(&s.history, PLAIN_KEY)->version;
    apply(&s, 3, (struct written[]){{PLAIN, "value-2"}, {0}});
    sim_history_check_watch(&s.history, PLAIN_KEY, 3, noted);
    assert_false(s.history.failed);
    apply(&s, 4, (struct written[]){{PLAIN, "value-3"}, {0}});
    sim_history_check_watch(&s.history, PLAIN_KEY, 4, noted);
    assert_fails_with(&s, "that needed it to be of version");
}

TEST(a_watched_key_that_existed_after_all_is_caught)
{
    struct story s;
    begin(&s);
    apply(&s, 2, (struct written[]){{PLAIN, "value-1"}, {0}});
    apply(&s, 3, (struct written[]){{PLAIN, "value-2"}, {0}});
    sim_history_check_watch(&s.history, PLAIN_KEY, 3, 0);
    assert_fails_with(&s, "that needed it to be of version 0");
}

/* Acknowledge two writes, and note @before after the second one. */
static void look_after(struct story *s, struct sim_before *before)
{
    begin(s);
    apply(s, 2, (struct written[]){{PLAIN, "value-1"}, {0}});
    check_acknowledged(s, 2, 1, "value-1");
    apply(s, 3, (struct written[]){{PLAIN, "value-2"}, {0}});
    check_acknowledged(s, 3, 2, "value-2");
    *before = sim_history_before(&s->history, PLAIN_KEY);
}

TEST(a_read_of_an_old_version_is_caught)
{
    struct story s;
    struct sim_before before;
    look_after(&s, &before);
    uint64_t version = s.history.keys[PLAIN_KEY].records[0].version;
    sim_history_check_transaction_read(
        &s.history, PLAIN_KEY, &before, true, true, version, bytes_from_text("value-1"));
    assert_fails_with(&s, "was known before it asked");
}

TEST(a_false_absence_is_caught)
{
    struct story s;
    struct sim_before before;
    look_after(&s, &before);
    sim_history_check_transaction_read(&s.history, PLAIN_KEY, &before, false, true, 0, bytes_of(NULL, 0));
    assert_fails_with(&s, "is absent");
}

/* A delete that was replaced within its entry is visible to requests that began before the entry was
 * applied, and to no later ones. */
TEST(a_replaced_delete_is_visible_to_earlier_requests)
{
    struct story s;
    struct sim_before before;
    look_after(&s, &before);
    sim_history_transaction_deleted(&s.history, PLAIN_KEY, 4);
    apply(&s, 4, (struct written[]){{PLAIN, "value-3"}, {0}});
    sim_history_check_transaction_read(&s.history, PLAIN_KEY, &before, false, true, 0, bytes_of(NULL, 0));
    assert_false(s.history.failed);
    check_acknowledged(&s, 4, 3, "value-3");
    before = sim_history_before(&s.history, PLAIN_KEY);
    sim_history_check_transaction_read(&s.history, PLAIN_KEY, &before, false, true, 0, bytes_of(NULL, 0));
    assert_fails_with(&s, "is absent");
}
