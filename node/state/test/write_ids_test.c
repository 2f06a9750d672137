/* Random records against a plain array. WBCACHE_TEST_SEED is the seed. */
#include "node/state/snapshots/snapshot_writer.h"
#include "node/state/test/state_snapshot_test_help.h"
#include "proto/test/seed.h"

enum { RECORDS = 30000, TERM_RECORDS = 11000, WINDOW_MS = 6400 };

static uint64_t random_state;
static uint64_t stamps[RECORDS];

static uint64_t roll(uint64_t n)
{
    random_state = bytes_hash(bytes_of(&random_state, sizeof random_state), test_seed());
    return random_state % n;
}

static struct write_id_record record_of(uint64_t number)
{
    static const uint8_t text[WRITE_ID_REPLY_BYTES_MAX] = "a reply of some length";
    const size_t len = number % 5000 == 4999 ? sizeof text : number % 23;
    return (struct write_id_record){
        {WRITE_ID_MARK | number / 2, number % 2}, (uint32_t)number, bytes_of(text, len)};
}

static bool knows(const struct write_ids *w, uint64_t number, uint64_t stamp_ms)
{
    const struct write_id_record want = record_of(number);
    struct write_id_record got;
    if (!write_ids_find(w, want.id, stamp_ms, &got)) {
        return false;
    }
    assert_int_equal(got.fingerprint, want.fingerprint);
    assert_true(bytes_equal(got.reply, want.reply));
    return true;
}

static void add_record(struct write_ids *w, uint64_t number, uint64_t stamp_ms)
{
    const struct write_id_record record = record_of(number);
    write_ids_apply_time(w, stamp_ms);
    write_ids_apply_record(w, &record, stamp_ms);
}

static void init_at_level(struct state *s)
{
    state_init(s, roll(UINT64_MAX));
    state_apply_begin(s, 1, 1000);
    state_apply_genesis(s, snapshot_cluster_id, 1, UINT64_C(1) << 60);
    state_apply_level(s, LEVEL_WRITE_IDS);
}

static void replace_by_snapshot(struct state *s)
{
    struct buf whole = snapshot_of(s), sliced = {0};
    struct snapshot_writer writer;
    snapshot_writer_begin(&writer, s, &sliced);
    while (!snapshot_writer_step(&writer, 1000)) {
    }
    snapshot_writer_fill(&writer);
    snapshot_writer_deinit(&writer);
    assert_true(bytes_equal(buf_bytes(&whole), buf_bytes(&sliced)));
    assert_int_equal(state_restore(s, buf_bytes(&sliced)), STATUS_OK);
    buf_deinit(&whole);
    buf_deinit(&sliced);
}

/* Returns whether the bytes have ever cut the window short. */
static bool run_against_array(uint64_t bytes_max)
{
    struct state replicas[2], *s = &replicas[0];
    bool was_cut = false;
    for (int k = 0; k < 2; k++) {
        init_at_level(&replicas[k]);
        assert_true(write_ids_apply_limits(&replicas[k].write_ids, WINDOW_MS, bytes_max));
    }
    for (uint64_t i = 0; i < RECORDS; i++) {
        const uint64_t now_ms = stamps[i] = s->stamp_ms + (roll(8000) == 0 ? roll(2 * WINDOW_MS) : roll(3));
        assert_false(knows(&s->write_ids, i, now_ms));
        for (int k = 0; k < 2; k++) {
            write_ids_apply_term(&replicas[k].write_ids, 1 + i / TERM_RECORDS, now_ms);
            state_apply_begin(&replicas[k], i + 2, now_ms);
            add_record(&replicas[k].write_ids, i, now_ms);
        }
        assert_true(s->write_ids.bytes <= bytes_max);
        const uint64_t earlier = i - roll(i < 9000 ? i + 1 : 9000), age_ms = now_ms - stamps[earlier];
        const uint64_t cover_ms = write_ids_cover_ms(&s->write_ids, now_ms);
        const bool is_known = knows(&s->write_ids, earlier, now_ms);
        assert_true(is_known || age_ms >= cover_ms);
        const uint64_t term_ms = now_ms - stamps[i - i % TERM_RECORDS];
        assert_true(!is_known || age_ms <= WINDOW_MS + WINDOW_MS / 64 || term_ms <= WINDOW_MS);
        was_cut = was_cut || cover_ms < WINDOW_MS;
        if (roll(1000) == 0) {
            replace_by_snapshot(s);
            assert_int_equal(state_hash(s), state_hash(&replicas[1]));
            assert_int_equal(s->write_ids.term, replicas[1].write_ids.term);
            assert_int_equal(s->write_ids.renewed_ms, replicas[1].write_ids.renewed_ms);
        }
    }
    state_apply_begin(s, RECORDS + 2, s->stamp_ms + WINDOW_MS + 1);
    assert_int_equal(s->write_ids.bytes + s->write_ids.n, 0);
    assert_int_equal(write_ids_cover_ms(&s->write_ids, s->stamp_ms), WINDOW_MS);
    state_deinit(&replicas[0]);
    state_deinit(&replicas[1]);
    return was_cut;
}

TEST(an_id_is_known_for_the_window_and_little_longer)
{
    assert_false(run_against_array(WRITE_IDS_BYTES_DEFAULT));
}

TEST(too_few_bytes_shorten_the_window_by_what_is_reported)
{
    assert_true(run_against_array(256 * 1024));
}

TEST(an_id_expires_without_a_log_entry)
{
    struct write_ids w;
    write_ids_init(&w, 1);
    add_record(&w, 7, 1000);
    assert_true(knows(&w, 7, 1000 + w.window_ms));
    assert_false(knows(&w, 7, 1001 + w.window_ms));
    write_ids_deinit(&w);
}

TEST(the_numbers_of_chunks_can_wrap_around)
{
    struct write_ids w;
    write_ids_init(&w, 1);
    assert_true(write_ids_apply_limits(&w, 64, WRITE_IDS_BYTES_DEFAULT));
    for (uint64_t i = 100; i < 3 * UINT16_MAX; i++) {
        add_record(&w, i, 2 * i);
        assert_true(knows(&w, i, 2 * i));
        assert_false(knows(&w, i - 50, 2 * i));
    }
    write_ids_deinit(&w);
}

TEST(a_minute_at_20000_a_second_fits_the_default_memory)
{
    const struct bytes reply = bytes_from_text("$23\r\n1799037473009-123456789\r\n");
    struct write_ids w;
    write_ids_init(&w, 1);
    assert_true(write_ids_apply_limits(&w, WRITE_IDS_WINDOW_MS_DEFAULT, 128 << 20));
    for (uint64_t i = 0; i < 62 * 20000; i++) {
        write_ids_apply_record(&w, &(struct write_id_record){{WRITE_ID_MARK, i}, 0, reply}, 1 + i / 20);
    }
    assert_int_equal(w.cut_stamp_ms, 0);
    assert_true(w.n >= 60 * 20000);
    write_ids_deinit(&w);
}

TEST(a_damaged_chunk_is_refused)
{
    static const uint8_t record[23] = {[20] = 2};
    for (size_t len = 0; len <= sizeof record; len++) {
        struct write_ids w;
        write_ids_init(&w, 1);
        assert_int_equal(write_ids_restore_chunk(&w, 1, 2, bytes_of(record, len)), len == sizeof record);
        write_ids_deinit(&w);
    }
}
