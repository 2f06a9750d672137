/* Listings of all keys against a model, with writes, flushes, evictions and loads at every point; cursors. */
#include "node/group/requests/listing/cursors.h"
#include "node/group/group_private.h"
#include "node/group/test/group_admin_test_help.h"

enum { KEYS = 24 };

struct model {
    struct fixture f;
    char names[KEYS][4];
    bool exists[KEYS], has_row[KEYS], written[KEYS];
    uint64_t versions[KEYS], row_expiry_ms[KEYS];
    unsigned listed[KEYS];
    struct key_listing at;
    bool stale;
    struct ask step;
    struct load_row rows[KEYS];
    struct load_result page;
};

enum event { FLUSH, LOAD, EVICT, SET, DELETE, EVENTS };

static void model_init(struct model *m)
{
    *m = (struct model){0};
    fixture_init(&m->f, 0, false, true);
    for (unsigned i = 0; i < KEYS; i++) {
        snprintf(m->names[i], sizeof m->names[i], "k%02u", i);
    }
}

static void model_load(struct model *m, unsigned i)
{
    struct state *s = &m->f.group->context.state;
    struct bytes key = bytes_from_text(m->names[i]);
    if (m->has_row[i]) {
        state_put_clean(s, key, VALUE_STRING, value_create(key), m->versions[i], 0);
    } else {
        state_put_absent(s, key);
    }
}

static void happen(struct model *m, enum event event, unsigned i)
{
    if (event == FLUSH) {
        while (group_state(m->f.group)->flush.dirty_bytes > 0) {
            if (m->f.noting) {
                db_heartbeat_done(&m->f);
            }
            fixture_pass(&m->f, 100);
            fixture_commit(&m->f, UINT32_MAX);
            settle_batches(&m->f);
        }
        memcpy(m->has_row, m->exists, sizeof m->has_row);
    } else if (event == LOAD) {
        model_load(m, i);
    } else if (event == EVICT) {
        group_evict(m->f.group, i * 200);
    } else if (event == SET) {
        set_now(&m->f, m->names[i], "v");
        m->versions[i] = state_find(group_state(m->f.group), bytes_from_text(m->names[i]))->version;
        m->exists[i] = m->written[i] = true;
    } else {
        struct ask del;
        model_load(m, i);
        ask_del(&m->f, &del, m->names[i], 1);
        fixture_turn(&m->f);
        fixture_commit(&m->f, UINT32_MAX);
        assert_done(&del, STATUS_OK);
        m->exists[i] = false;
    }
}

static void step_done(struct group_request *r)
{
    list_entry(r, struct ask, r)->done = true;
}

/* Begin a step. If it asks for a page, the database reads that at once. */
static void step_begin(struct model *m, const char *prefix)
{
    m->step = (struct ask){.scan = {.listing = &m->at, .prefix = bytes_from_text(prefix), .looks = 3},
        .r = {.op = GROUP_SCAN,
            .scan = &m->step.scan,
            .stale = m->stale,
            .deadline_ms = UINT64_MAX,
            .done = step_done}};
    group_submit(m->f.group, &m->step.r);
    fixture_turn(&m->f);
    m->page = (struct load_result){
        .rows = m->rows, .fence_found = true, .last_batch = group_state(m->f.group)->flush.last_batch};
    for (unsigned i = 0; i < KEYS && m->page.n < m->f.page_rows; i++) {
        struct bytes key = bytes_from_text(m->names[i]);
        if (m->has_row[i] && bytes_compare(key, buf_bytes(&m->f.load_asked)) >= 0) {
            m->rows[m->page.n++] = (struct load_row){.key = key, .expires_at_ms = m->row_expiry_ms[i]};
        }
    }
}

static void step_end(struct model *m, enum status status)
{
    loader_answer_pages(&m->f, &m->page);
    assert_done(&m->step, status);
    for (size_t at = 0; at < m->step.scan.keys.len;) {
        struct bytes key = group_scan_next_key(&m->step.scan, &at);
        m->listed[(key.data[1] - '0') * 10 + key.data[2] - '0']++;
    }
    buf_deinit(&m->step.scan.keys);
}

static void list_the_rest(struct model *m)
{
    while (m->at.pass != LISTING_DONE) {
        step_begin(m, "");
        step_end(m, STATUS_OK);
    }
}

/* List while the events below @kinds happen. */
static void list_among_events(unsigned seed, unsigned kinds)
{
    struct model m;
    bool existed[KEYS], stayed[KEYS];
    srand(seed);
    model_init(&m);
    for (unsigned i = 0; i < 80; i++) {
        happen(&m, i % 2 == 0 ? SET : (unsigned)rand() % EVENTS, (unsigned)rand() % KEYS);
    }
    memcpy(existed, m.exists, sizeof existed);
    memcpy(stayed, m.exists, sizeof stayed);
    memset(m.written, 0, sizeof m.written);
    for (unsigned steps = 0; m.at.pass != LISTING_DONE; steps++) {
        assert_true(steps < 2 * KEYS);
        step_begin(&m, "");
        while (rand() % 3 != 0) {
            unsigned i = (unsigned)rand() % KEYS;
            happen(&m, (unsigned)rand() % kinds, i);
            stayed[i] = stayed[i] && m.exists[i];
        }
        step_end(&m, STATUS_OK);
    }
    for (unsigned i = 0; i < KEYS; i++) {
        unsigned most = !existed[i] && !m.written[i] ? 0 : kinds <= EVICT ? 1 : 2;
        if (m.listed[i] < stayed[i] || m.listed[i] > most) {
            fail_msg("seed %u: %s was listed %u times", seed, m.names[i], m.listed[i]);
        }
    }
    fixture_deinit(&m.f);
}

TEST(each_key_is_listed_once_among_flushes_and_loads)
{
    for (unsigned seed = 1; seed <= 100; seed++) {
        list_among_events(seed, EVICT);
    }
}

TEST(no_key_is_missed_or_revived_whatever_happens)
{
    for (unsigned seed = 1; seed <= 500; seed++) {
        list_among_events(seed, EVENTS);
    }
}

TEST(key_that_is_evicted_for_the_first_pass_only_is_listed)
{
    struct model m;
    model_init(&m);
    for (unsigned i = 0; i < KEYS; i++) {
        happen(&m, SET, i);
    }
    while (m.at.pass != LISTING_ROWS) {
        step_begin(&m, "");
        step_end(&m, STATUS_OK);
        happen(&m, FLUSH, 0);
        happen(&m, EVICT, 1000);
    }
    assert_int_equal(group_state(m.f.group)->keys.present, 0);
    for (unsigned i = 0; i < KEYS; i++) {
        happen(&m, LOAD, i);
    }
    list_the_rest(&m);
    for (unsigned i = 0; i < KEYS; i++) {
        assert_true(m.listed[i] > 0);
    }
    fixture_deinit(&m.f);
}

TEST(expired_row_is_not_listed_unless_memory_is_newer)
{
    struct model m;
    model_init(&m);
    m.has_row[0] = m.has_row[1] = true;
    m.row_expiry_ms[0] = m.row_expiry_ms[1] = 1;
    happen(&m, SET, 1);
    list_the_rest(&m);
    assert_int_equal(m.listed[0], 0);
    assert_int_equal(m.listed[1], 1);
    fixture_deinit(&m.f);
}

TEST(step_fails_with_an_old_database_or_a_new_leader)
{
    struct model m;
    model_init(&m);
    happen(&m, SET, 10);
    happen(&m, FLUSH, 0);
    step_begin(&m, "k1");
    assert_true(bytes_equal(buf_bytes(&m.f.load_asked), bytes_from_text("k1")));
    m.page.last_batch = 0;
    step_end(&m, STATUS_DATABASE_DOWN);
    step_begin(&m, "k1");
    fixture_depose(&m.f);
    step_end(&m, STATUS_NOT_LEADER);
    fixture_deinit(&m.f);
}

TEST(slow_listing_keeps_its_cursor_until_too_many_are_open)
{
    struct cursors c = {0};
    uint64_t position = 7, random = UINT64_MAX;
    struct bytes copy = bytes_of(&position, sizeof position);
    uint64_t slow = cursors_add(&c, copy, random--), abandoned = cursors_add(&c, copy, random--);
    for (position = 0; position < 3 * CURSORS_SLOTS; position++) {
        uint64_t fast = cursors_add(&c, copy, random--);
        assert_true(cursors_in_range(fast) && fast < 1000000000000000 && cursors_use(&c, fast, &position));
    }
    assert_true(cursors_use(&c, slow, &position));
    assert_true(cursors_use(&c, slow, &position));
    assert_int_equal(position, 7);
    for (unsigned i = 0; i < CURSORS_OPEN_MAX; i++) {
        cursors_add(&c, copy, random--);
    }
    assert_false(cursors_use(&c, abandoned, &position));
    cursors_deinit(&c);
}

TEST(follower_lists_nothing_while_it_is_behind_the_database)
{
    struct model m;
    model_init(&m);
    happen(&m, SET, 0);
    fixture_depose(&m.f);
    m.stale = true;
    while (m.at.pass != LISTING_DONE) {
        if (m.at.pass != LISTING_MEMORY) {
            step_begin(&m, "");
            m.page.last_batch = group_state(m.f.group)->applied_index + 1;
            step_end(&m, STATUS_UNAVAILABLE);
        }
        step_begin(&m, "");
        step_end(&m, STATUS_OK);
    }
    assert_int_equal(m.listed[0], 1);
    fixture_deinit(&m.f);
}
