/* Mapped keys, from a command to the rows that the flush sends, with a database that the test plays. */
#include "node/group/test/group_admin_test_help.h"
#include "node/redis_port/conn.h"
#include "node/redis_port/test/redis_port_test_help.h"
#include "node/state/test/state_check.h"
#include "node/state/rows/state_rows.h"
#include "proto/fields.h"
#include "proto/pb.h"
#include "proto/test/maps_create.h"

struct table_bench {
    struct redis_bench b;
    uint64_t generation, last_batch;
    Wbmap__Map map;
    Wbmap__Field fields[5], *list[5];
};

#define TEXT(literal)     ((char *)(uintptr_t)(literal))
#define ASK(words, reply) assert_begins(redis_bench_ask(&t->b, t->b.conn, words), reply)

static const struct state *state_of(const struct table_bench *t)
{
    return group_state(t->b.f.group);
}

/* Each state must survive a snapshot. */
static void settle(struct table_bench *t)
{
    struct state restored;
    struct buf snapshot = {0};
    redis_bench_settle(&t->b);
    state_check_invariants(state_of(t));
    state_snapshot(state_of(t), &snapshot);
    state_init(&restored, 1);
    assert_int_equal(state_restore(&restored, buf_bytes(&snapshot)), STATUS_OK);
    state_check_invariants(&restored);
    state_deinit(&restored);
    buf_deinit(&snapshot);
}

static void reconnect(struct table_bench *t)
{
    db_failed(&t->b.f, FLUSH_ERROR_MAPS, "changed");
    while (t->b.f.db_call != DB_TAKE) {
        redis_bench_pass(&t->b, 10);
    }
    db_taken(&t->b.f, t->last_batch);
    settle(t);
}

/* The database has t->map now, or no mapping. */
static void publish(struct table_bench *t, bool mapped)
{
    Wbmap__Maps maps = WBMAP__MAPS__INIT;
    Wbmap__Map *map = &t->map;
    maps.generation = t->generation;
    maps.n_maps = mapped;
    maps.maps = &map;
    maps_unref(t->b.f.db_maps);
    t->b.f.db_maps = maps_create(&maps);
    assert_non_null(t->b.f.db_maps);
    reconnect(t);
}

static void remap(struct table_bench *t, bool mapped)
{
    t->generation++;
    publish(t, mapped);
}

/* Answer the newest load with the row of user:1, like "city Oslo visits 3"; NULL: there is none. */
static void answer_expiring(struct table_bench *t, const char *columns, uint64_t expires_at_ms)
{
    struct buf value = {0};
    char name[16], text[16];
    uint32_t n = 1;
    fields_begin(&value);
    fields_add(&value, bytes_from_text("id"), bytes_from_text("1"));
    for (int len; columns != NULL && sscanf(columns, "%15s %15s%n", name, text, &len) == 2;
        columns += len, n++) {
        fields_add(&value, bytes_from_text(name), bytes_from_text(text));
    }
    fields_end(&value, n);
    struct load_row row = {.key = bytes_from_text("user:1"),
        .value = buf_bytes(&value),
        .type = VALUE_HASH,
        .expires_at_ms = expires_at_ms};
    struct load_result result = {.rows = &row,
        .n = columns != NULL,
        .fence_found = true,
        .last_batch = t->last_batch,
        .maps_generation = t->generation};
    group_loader_events.loaded(t->b.f.group, t->b.f.load_token, &result);
    buf_deinit(&value);
}

static void answer(struct table_bench *t, const char *columns)
{
    answer_expiring(t, columns, 0);
    settle(t);
}

static const struct redis_call_of_test *send_waiting(struct table_bench *t, const char *words)
{
    const struct redis_call_of_test *call = redis_bench_send(&t->b, t->b.conn, words);
    settle(t);
    assert_false(call->done);
    return call;
}

static void ask_loading(struct table_bench *t, const char *words, const char *columns, const char *reply)
{
    const struct redis_call_of_test *call = send_waiting(t, words);
    answer(t, columns);
    assert_reply(call, reply);
}

static void load_user(struct table_bench *t)
{
    ask_loading(t, "HLEN user:1", "name Ann city Oslo visits 3", ":4\r\n");
}

static void assert_sends(struct table_bench *t, const char *rows)
{
    if (t->b.f.noting) {
        db_heartbeat_done(&t->b.f);
    }
    redis_bench_pass(&t->b, 260);
    settle(t);
    assert_int_equal(state_of(t)->flush.batch_count, 1);
    assert_string_equal(t->b.f.sent_rows, rows);
}

static void commit(struct table_bench *t, bool exact)
{
    struct fixture *f = &t->b.f;
    t->last_batch = f->sent[f->sent_n - 1].id;
    if (exact) {
        group_flusher_events()->stored(group_flusher_events_data(f->group), t->last_batch,
            (struct flush_outcome){.exact = bytes_of("\xff", 1)});
    }
    db_committed(f, t->last_batch);
    settle(t);
}

static void describe_users(struct table_bench *t)
{
    static const char *const names[] = {"id", "name", "city", "visits", "born"};
    for (unsigned i = 0; i < 5; i++) {
        wbmap__field__init(t->list[i] = &t->fields[i]);
        t->fields[i].name = TEXT(names[i]);
        t->fields[i].role = WBMAP__FIELD__ROLE__WRITTEN;
        t->fields[i].has_number = 1;
        t->fields[i].number = i + 1;
    }
    t->fields[0].role = WBMAP__FIELD__ROLE__KEY;
    t->fields[3].has_initial = 1;
    t->fields[3].initial = pb_borrow(bytes_from_text("10"));
    t->fields[4].role = WBMAP__FIELD__ROLE__READ;
    wbmap__map__init(&t->map);
    t->map.pattern = TEXT("user:<id>");
    t->map.prefix = TEXT("user:");
    t->map.sql_table = TEXT("users");
    t->map.fields = t->list;
    t->map.n_fields = 5;
    t->map.has_writes = t->map.has_creates = t->map.has_deletes = 1;
    t->map.writes = t->map.creates = t->map.deletes = 1;
}

static int setup(void **state)
{
    struct table_bench *t = *state = calloc(1, sizeof *t);
    redis_bench_init(&t->b, 1);
    t->b.answer_loads = false;
    Wblog__Limits limits = WBLOG__LIMITS__INIT;
    limits.sessions_max = limits.session_bytes_max = limits.retention_ms = limits.retention_bytes = 1 << 20;
    limits.has_retention_ms = limits.has_retention_bytes = 1;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_LIMITS;
    entry.limits = &limits;
    fixture_apply(&t->b.f, &entry);
    group_raise_level(t->b.f.group, LEVEL_TABLES);
    describe_users(t);
    remap(t, true);
    return 0;
}

static int teardown(void **state)
{
    struct table_bench *t = *state;
    maps_unref(t->b.f.db_maps);
    redis_bench_deinit(&t->b);
    free(t);
    return 0;
}

TEST_WITH(a_flush_writes_what_was_named_even_if_the_copy_had_it, setup, teardown)
{
    struct table_bench *t = *state;
    ask_loading(t, "HSET user:1 city Oslo", "city Oslo visits 3", ":0\r\n");
    ASK("HDEL user:1 name", ":0");
    assert_sends(t, "user:1 name=NULL city=Oslo;");
    ASK("HINCRBY user:1 visits 1", ":4");
    commit(t, true);
    assert_sends(t, "user:1 visits=4;");
    ASK("HSET user:1 name Bo", ":1");
    reconnect(t); /* the batch is aborted */
    assert_sends(t, "user:1 name=Bo visits=4;");
    ASK("DBSIZE", ":0");
    ASK("RANDOMKEY", "$-1");
}

TEST_WITH(a_new_hash_is_made_and_begins_with_the_defaults, setup, teardown)
{
    struct table_bench *t = *state;
    ask_loading(t, "HINCRBY user:1 visits 1", NULL, ":11\r\n");
    ASK("HGET user:1 id", "$1\r\n1");
    assert_sends(t, "user:1 made visits=11;");
    commit(t, true);
    ASK("DEL user:1", ":1");
    ASK("HSET user:1 name New", ":1");
    assert_sends(t, "user:1 made name=New city=NULL visits=10;");
}

/* Execute @op of the native protocol on user:1, with the one field visits. A load finds no row. */
static struct operation_result update_natively(struct table_bench *t, struct operation op)
{
    struct buf fields = {0};
    struct ask a;
    fields_begin(&fields);
    fields_add(&fields, bytes_from_text("visits"), bytes_from_text("1"));
    fields_end(&fields, 1);
    op.kind = OPERATION_HASH;
    op.key = bytes_from_text("user:1");
    op.value = buf_bytes(&fields);
    ask_update(&t->b.f, &a, &op, 1);
    settle(t);
    if (!a.done) {
        answer(t, NULL);
    }
    assert_done(&a, STATUS_OK);
    buf_deinit(&fields);
    return a.result;
}

static uint64_t unflushed_columns(const struct table_bench *t)
{
    const struct state_row *row = state_entry_row(state_find(state_of(t), bytes_from_text("user:1")));
    return row->changed | row->batched;
}

TEST_WITH(a_native_increment_of_a_new_row_begins_with_the_default, setup, teardown)
{
    struct table_bench *t = *state;
    assert_int_equal(update_natively(t, (struct operation){.hash = HASH_INCR, .delta = 1}).number, 11);
    assert_sends(t, "user:1 made visits=11;");
}

TEST_WITH(a_native_write_under_a_condition_spares_a_row_that_others_insert, setup, teardown)
{
    struct table_bench *t = *state;
    group_raise_level(t->b.f.group, LEVEL_RELEASE_0_3);
    settle(t);
    update_natively(t, (struct operation){.hash = HASH_SET, .condition = CONDITION_ABSENT});
    assert_true((unflushed_columns(t) & CHANGED_NEW) != 0);
}

TEST_WITH(a_native_replace_writes_the_expiry_unless_it_keeps_it, setup, teardown)
{
    struct table_bench *t = *state;
    update_natively(t, (struct operation){.hash = HASH_REPLACE, .keep_expiry = true});
    assert_true((unflushed_columns(t) & CHANGED_EXPIRY) == 0);
    update_natively(t, (struct operation){.hash = HASH_REPLACE});
    assert_true((unflushed_columns(t) & CHANGED_EXPIRY) != 0);
}

/* Send a script that runs in slices. */
static void ask_long_script(struct table_bench *t, const char *code, const char *reply)
{
    char text[256];
    snprintf(text, sizeof text, "eval %s;local\ts=('x'):rep(1e6) 1 user:1", code);
    const struct redis_call_of_test *call = redis_bench_send(&t->b, t->b.conn, text);
    while (!call->done) {
        redis_bench_pass(&t->b, 1);
        fixture_commit(&t->b.f, UINT32_MAX);
    }
    assert_begins((const char *)call->reply.data, reply);
}

TEST_WITH(scripts_name_columns_and_are_refused_as_a_whole, setup, teardown)
{
    struct table_bench *t = *state;
    load_user(t);
    ask_long_script(t, "redis.call('hincrby',KEYS[1],'visits',1)", "$-1");
    ask_long_script(t, "redis.call('hset',KEYS[1],'name','Bo');redis.pcall('hset',KEYS[1],'born',1)",
        "-ERR the field \"born\" of users is mapped in reads");
    assert_sends(t, "user:1 visits=4;");
}

TEST_WITH(a_forbidden_write_refuses_its_whole_transaction, setup, teardown)
{
    struct table_bench *t = *state;
    load_user(t);
    ASK("HSET user:1 City x",
        "-ERR no column of users is mapped to the field \"City\"; did you mean \"city\"?");
    ASK("HSET user:1 id 2", "-ERR the field \"id\" is part of the key");
    ASK("HDEL user:1 id name city visits", "-ERR the field \"id\" is part of the key");
    ASK("SET user:1 x", "-ERR the key is a row of users, and must be a hash");
    ASK("EXPIRE user:1 0", "-ERR the key is a row of users, and cannot expire");
    ASK("MULTI", "+OK");
    ASK("HSET user:1 name Bo", "+QUEUED");
    ASK("HSET user:1 born 1990", "+QUEUED");
    ASK("EXEC", "-ERR the field \"born\" of users is mapped in reads");
    t->map.creates = t->map.deletes = 0;
    remap(t, true);
    load_user(t);
    ASK("DEL user:1", "-ERR the key is a row of users, which is mapped with deletes => false");
    ask_loading(t, "HSET user:2 name Bo", NULL,
        "-ERR users has no such row, and is mapped with creates => false\r\n");
    assert_int_equal(state_of(t)->flush.queued, 0);
}

TEST_WITH(a_restated_copy_is_used_only_while_the_database_is_away, setup, teardown)
{
    struct table_bench *t = *state;
    load_user(t);
    ASK("HSET user:1 visits 007", ":0");
    assert_sends(t, "user:1 visits=007;");
    commit(t, false);
    const struct redis_call_of_test *call = send_waiting(t, "HGET user:1 visits");
    loader_fail(&t->b.f, "away");
    settle(t);
    assert_reply(call, "$3\r\n007\r\n");
    redis_bench_pass(&t->b, 1000);
    ask_loading(t, "HGET user:1 visits", "visits 7", "$1\r\n7\r\n");
    assert_int_equal(state_of(t)->retained.n, 1);
}

TEST_WITH(a_notification_during_a_reload_is_not_lost, setup, teardown)
{
    struct table_bench *t = *state;
    ask_loading(t, "HSET user:1 name Bo", NULL, ":1\r\n");
    assert_sends(t, "user:1 made name=Bo;");
    commit(t, false);
    answer_expiring(t, "name BO", 0);
    group_invalidate_key(t->b.f.group, bytes_from_text("user:1"));
    settle(t);
    ask_loading(t, "HGET user:1 name", "name Cy", "$2\r\nCy\r\n");
}

TEST_WITH(a_key_that_stays_dirty_gets_the_columns_of_others, setup, teardown)
{
    struct table_bench *t = *state;
    load_user(t);
    ASK("HINCRBY user:1 visits 1", ":4");
    assert_sends(t, "user:1 visits=4;");
    ASK("HINCRBY user:1 visits 1", ":5");
    commit(t, false);
    redis_bench_send(&t->b, t->b.conn, "HSET user:1 name Bo");
    redis_bench_turn(&t->b); /* proposed, not applied */
    answer(t, "name Ann city Rome visits 4");
    ASK("HMGET user:1 name city visits", "*3\r\n$2\r\nBo\r\n$4\r\nRome\r\n$1\r\n5\r\n");
    assert_sends(t, "user:1 name=Bo visits=5;");
    ASK("HINCRBY user:1 visits 1", ":6");
    commit(t, false);
    answer(t, NULL);
    ASK("EXISTS user:1", ":0");
    assert_sends(t, "");
}

TEST_WITH(a_row_from_before_a_flush_is_not_merged, setup, teardown)
{
    struct table_bench *t = *state;
    load_user(t);
    ASK("HSET user:1 city Rome", ":0");
    assert_sends(t, "user:1 city=Rome;");
    ASK("HINCRBY user:1 visits 1", ":4");
    commit(t, false);
    assert_sends(t, "user:1 visits=4;");
    ASK("HSET user:1 name Bo", ":0");
    commit(t, true);
    answer(t, "name Ann city Rome visits 3");
    ASK("HINCRBY user:1 visits 1", ":5");
}

TEST_WITH(a_rewind_names_what_was_flushed, setup, teardown)
{
    struct table_bench *t = *state;
    load_user(t);
    ASK("HSET user:1 city Rome", ":0");
    assert_sends(t, "user:1 city=Rome;");
    commit(t, true);
    ASK("HINCRBY user:1 visits 1", ":4");
    assert_sends(t, "user:1 visits=4;");
    commit(t, true);
    t->last_batch = 0;
    reconnect(t);
    assert_sends(t, "user:1 made city=Rome visits=4;");
}

TEST_WITH(the_row_decides_an_expiry_only_if_it_has_it, setup, teardown)
{
    struct table_bench *t = *state;
    t->map.sql_expires = TEXT("until");
    remap(t, true);
    const struct redis_call_of_test *call = send_waiting(t, "EXISTS user:1");
    answer_expiring(t, "name Ann", 5);
    settle(t);
    assert_reply(call, ":0\r\n");
    assert_sends(t, "user:1 expired;");
    commit(t, false);
    ask_loading(t, "PEXPIRE user:1 10", "name Ann", ":1\r\n");
    redis_bench_pass(&t->b, 20);
    settle(t);
    assert_sends(t, "user:1 deleted;");
}

TEST_WITH(a_replaced_mapping_converts_dirty_rows, setup, teardown)
{
    struct table_bench *t = *state;
    t->map.n_fields = 3;
    remap(t, true);
    ask_loading(t, "HSET user:1 city Rome", "name Ann", ":1\r\n");
    t->fields[2].name = TEXT("town");
    t->list[1] = &t->fields[2];
    t->list[2] = &t->fields[3];
    remap(t, true);
    const struct redis_call_of_test *call = send_waiting(t, "HINCRBY user:1 visits 1");
    loader_fail(&t->b.f, "away"); /* the copy lacks the new field, so it is of no use */
    settle(t);
    assert_begins((const char *)call->reply.data, "-DATABASEDOWN");
    ask_loading(t, "HINCRBY user:1 visits 1", "visits 3", ":4\r\n");
    assert_sends(t, "user:1 town=Rome visits=4;");
}

TEST_WITH(writes_from_before_a_mapping_reach_the_table_and_deletes_do_not, setup, teardown)
{
    struct table_bench *t = *state;
    remap(t, false);
    ASK("SET user:1 x", "+OK");
    ASK("DEL user:1", ":1");
    ASK("SET user:2 x", "+OK");
    ask_loading(t, "HSET user:3 city Oslo", NULL, ":1\r\n");
    ask_loading(t, "HSET user:4 pet cat", NULL, ":1\r\n");
    remap(t, true);
    load_user(t);
    assert_sends(t, "user:3 made city=Oslo;");
    assert_int_equal(state_of(t)->quarantine.n, 2);
}

TEST_WITH(a_load_waits_for_the_mappings_of_its_database, setup, teardown)
{
    struct table_bench *t = *state;
    remap(t, false);
    const struct redis_call_of_test *call = send_waiting(t, "HINCRBY user:1 visits 1");
    t->generation++;
    answer(t, NULL);
    assert_false(call->done);
    publish(t, true);
    answer(t, "visits 3");
    assert_reply(call, ":4\r\n");
}

TEST_WITH(rows_of_a_broken_mapping_wait_for_its_repair, setup, teardown)
{
    struct table_bench *t = *state;
    load_user(t);
    t->map.broken = TEXT("users has no column city");
    publish(t, true);
    ASK("HSET user:1 city Rome", ":0");
    assert_non_null(strstr(redis_bench_ask(&t->b, t->b.conn, "HLEN user:2"), t->map.broken));
    assert_sends(t, "");
    commit(t, false);
    assert_int_equal(state_of(t)->quarantine.n, 1);
    t->map.broken = NULL;
    remap(t, true);
    assert_sends(t, "user:1 city=Rome;");
}

TEST_WITH(refused_rows_of_a_table_leave_room_for_other_keys, setup, teardown)
{
    struct table_bench *t = *state;
    static const char large[300 << 10];
    struct bytes args[] = {bytes_from_text("SET"), bytes_from_text("user:1"), bytes_of(large, sizeof large)};
    t->map.has_is_string = t->map.is_string = 1;
    t->map.n_fields = 2;
    t->map.broken = TEXT("it is gone");
    remap(t, true);
    redis_bench_send_args(&t->b, t->b.conn, args, 3);
    settle(t);
    assert_sends(t, "");
    commit(t, false);
    args[1] = bytes_from_text("user:2"); /* the table exceeds its share, but the budget is not short */
    redis_bench_send_args(&t->b, t->b.conn, args, 3);
    settle(t);
    assert_sends(t, "");
    assert_int_equal(group_state(t->b.f.group)->quarantine.n, 2);
    args[1] = bytes_from_text("other:1");
    args[2].len = 200 << 10;
    redis_bench_send_args(&t->b, t->b.conn, args, 3);
    settle(t);
    args[1] = bytes_from_text("user:3");
    const struct redis_call_of_test *call = redis_bench_send_args(&t->b, t->b.conn, args, 3);
    ASK("SET other x", "+OK");
    assert_non_null(
        strstr((const char *)call->reply.data, "too many rows of users are in quarantine: it is gone"));
}

TEST_WITH(a_database_with_older_mappings_halts_the_flush, setup, teardown)
{
    struct table_bench *t = *state;
    struct group_info info;
    t->generation = 0;
    publish(t, false);
    group_info(t->b.f.group, t->b.f.now_ms, &info);
    assert_string_equal(info.flush_state, "halted");
    assert_non_null(strstr(info.flush_error, "wbclient maps --sql"));
}

TEST_WITH(an_expired_copy_does_not_reset_a_prolonged_row, setup, teardown)
{
    struct table_bench *t = *state;
    t->map.sql_expires = TEXT("until");
    remap(t, true);
    send_waiting(t, "HSET user:1 city Rome");
    answer_expiring(t, "name Ann", t->b.f.now_ms + 10);
    settle(t);
    redis_bench_pass(&t->b, 20);
    ask_loading(t, "HSET user:1 visits 1", "name Ann", ":1\r\n");
    assert_sends(t, "user:1 city=Rome visits=1;");
}

TEST_WITH(the_expiry_of_a_key_from_before_the_mapping_deletes_no_row, setup, teardown)
{
    struct table_bench *t = *state;
    remap(t, false);
    ASK("PSETEX user:1 50 cached", "+OK");
    remap(t, true);
    answer(t, "name Ann");
    redis_bench_pass(&t->b, 60);
    settle(t);
    assert_sends(t, "");
    load_user(t);
}

TEST_WITH(an_expiry_from_before_the_mapping_does_not_forbid_a_change, setup, teardown)
{
    struct table_bench *t = *state;
    remap(t, false);
    ask_loading(t, "HSET user:1 city Oslo", NULL, ":1\r\n");
    ASK("EXPIRE user:1 1000", ":1");
    remap(t, true);
    answer(t, "city Rome visits 3");
    ASK("HSET user:1 name Bo", ":1");
    ASK("EXPIRE user:1 2000", "-ERR the key is a row of users, and cannot expire");
}

TEST_WITH(writes_do_not_follow_a_mapping_to_other_rows, setup, teardown)
{
    struct table_bench *t = *state;
    ask_loading(t, "DEL user:1", "name Ann", ":1\r\n");
    ask_loading(t, "HSET user:2 name Bo", NULL, ":1\r\n");
    t->fields[0].name = TEXT("customer");
    t->fields[0].number = 9;
    remap(t, true);
    assert_sends(t, "");
    assert_int_equal(state_of(t)->quarantine.n, 1);
}

TEST_WITH(a_write_after_a_delete_names_no_field_that_is_added_later, setup, teardown)
{
    struct table_bench *t = *state;
    t->map.n_fields = 3;
    remap(t, true);
    ask_loading(t, "DEL user:1", "name Ann", ":1\r\n");
    ASK("HSET user:1 name Bo", ":1");
    t->map.n_fields = 4;
    remap(t, true);
    assert_sends(t, "user:1 made name=Bo city=NULL;");
}

TEST_WITH(a_delete_does_not_overtake_earlier_writes, setup, teardown)
{
    struct table_bench *t = *state;
    ask_loading(t, "HSET user:1 name Bo", "name Ann", ":0\r\n");
    redis_bench_pass(&t->b, 99);
    ask_loading(t, "HSET user:2 name Cy", NULL, ":1\r\n");
    ASK("DEL user:1", ":1");
    redis_bench_pass(&t->b, 2);
    settle(t);
    assert_string_equal(t->b.f.sent_rows, "user:1 deleted;user:2 made name=Cy;");
}

TEST_WITH(keepttl_does_not_name_the_expiry, setup, teardown)
{
    struct table_bench *t = *state;
    t->map.has_is_string = t->map.is_string = 1;
    t->map.n_fields = 2;
    t->map.sql_expires = TEXT("until");
    remap(t, true);
    ask_loading(t, "SET user:1 a EX 100", NULL, "+OK\r\n");
    assert_sends(t, "user:1 made expiry name=a;");
    commit(t, true);
    ASK("SET user:1 b KEEPTTL", "+OK");
    assert_sends(t, "user:1 name=b;");
}

/* Answer the newest load: the row of user:1 is there, and the column of its string is NULL. */
static void answer_null_row(struct table_bench *t, uint64_t expires_at_ms)
{
    struct load_row row = {.key = bytes_from_text("user:1"), .expires_at_ms = expires_at_ms};
    struct load_result result = {.null_rows = &row,
        .null_rows_n = 1,
        .fence_found = true,
        .last_batch = t->last_batch,
        .maps_generation = t->generation};
    group_loader_events.loaded(t->b.f.group, t->b.f.load_token, &result);
    settle(t);
}

static void invalidate_user(struct table_bench *t)
{
    group_invalidate_key(t->b.f.group, bytes_from_text("user:1"));
    redis_bench_pass(&t->b, 20);
    settle(t);
}

/* Run a long script that sets user:1 without declaring it, and with a forbidden expiry. */
static bool failed_set_is_delayed(struct table_bench *t, bool creates)
{
    t->map.has_is_string = t->map.is_string = 1;
    t->map.n_fields = 2;
    t->map.creates = creates;
    remap(t, true);
    ASK("SET {user:1} x", "+OK");
    const unsigned loads = t->b.f.loads;
    const struct redis_call_of_test *call = redis_bench_send(
        &t->b, t->b.conn, "eval local\ts=('x'):rep(1e6);redis.call('set','user:1','a','ex',9) 1 {user:1}");
    while (!call->done && t->b.f.loads == loads) {
        redis_bench_pass(&t->b, 1);
        fixture_commit(&t->b.f, UINT32_MAX);
    }
    assert_int_equal(call->done, creates);
    const bool is_delayed = ((const struct redis_conn *)t->b.conn)->script_failed;
    redis_bench_pass(&t->b, TIMEOUT_MS + SWEEP_MS);
    return is_delayed;
}

TEST_WITH(a_long_script_that_fails_after_a_blind_write_is_delayed, setup, teardown)
{
    assert_true(failed_set_is_delayed(*state, true));
}

TEST_WITH(a_long_script_that_fails_before_the_load_of_its_row_is_not_delayed, setup, teardown)
{
    assert_false(failed_set_is_delayed(*state, false));
}

TEST_WITH(a_row_whose_string_is_null_is_a_row_unless_it_has_expired, setup, teardown)
{
    struct table_bench *t = *state;
    t->map.has_is_string = t->map.is_string = 1;
    t->map.n_fields = 2;
    t->map.creates = 0;
    t->map.sql_expires = TEXT("until");
    remap(t, true);
    const struct redis_call_of_test *call = send_waiting(t, "SET user:1 a");
    answer_null_row(t, 5);
    assert_begins((const char *)call->reply.data, "-ERR users has no such row");
    assert_sends(t, "user:1 expired;");
    commit(t, true);
    invalidate_user(t); /* others have inserted such a row again */
    call = send_waiting(t, "SET user:1 a");
    answer_null_row(t, 5);
    answer_null_row(t, 5);
    assert_begins((const char *)call->reply.data, "-ERR users has no such row");
    assert_sends(t, "user:1 expired;");
    commit(t, true);
    t->map.sql_expires = NULL;
    remap(t, true);
    invalidate_user(t);
    call = send_waiting(t, "SET user:1 a");
    answer_null_row(t, 0);
    answer_null_row(t, 0); /* after the retained delete is forgotten */
    assert_reply(call, "+OK\r\n");
    assert_sends(t, "user:1 name=a;");

    ASK("SET user:1 b", "+OK");
    commit(t, false);
    answer_null_row(t, 0); /* is merged into the dirty copy */
    assert_sends(t, "user:1 name=b;");
    commit(t, true);

    ASK("DEL user:1", ":1");
    assert_sends(t, "user:1 deleted;");
    commit(t, true);
    invalidate_user(t); /* others have inserted it again */
    call = send_waiting(t, "SET user:1 c");
    answer_null_row(t, 0);
    answer_null_row(t, 0);
    assert_reply(call, "+OK\r\n");
}

/* Leave a new row in quarantine, with a mapping that is sound again. */
static void quarantine_new_row(struct table_bench *t)
{
    ask_loading(t, "HSET user:1 city Rome", NULL, ":1\r\n");
    t->map.broken = TEXT("broken");
    publish(t, true);
    assert_sends(t, "");
    commit(t, false);
    t->map.broken = NULL;
    publish(t, true);
    answer(t, NULL);
}

TEST_WITH(a_write_behind_a_drop_from_the_quarantine_makes_its_row, setup, teardown)
{
    struct table_bench *t = *state;
    struct bytes key = bytes_from_text("user:1");
    struct admin_ask drop;
    quarantine_new_row(t);
    ask_quarantine(&t->b.f, &drop, ADMIN_QUARANTINE_DROP, &key, 1);
    ask_loading(t, "HSET user:1 name Bo", NULL, ":1\r\n");
    assert_admin_done(&drop, STATUS_OK);
    assert_sends(t, "user:1 made name=Bo;");
}

TEST_WITH(a_drop_from_the_quarantine_does_not_overtake_a_write, setup, teardown)
{
    struct table_bench *t = *state;
    struct bytes key = bytes_from_text("user:1");
    struct admin_ask drop;
    quarantine_new_row(t);
    redis_bench_send(&t->b, t->b.conn, "HSET user:1 name Bo");
    ask_quarantine(&t->b.f, &drop, ADMIN_QUARANTINE_DROP, &key, 1);
    settle(t);
    assert_admin_done(&drop, STATUS_OK);
    assert_sends(t, "user:1 made name=Bo city=Rome;");
}
