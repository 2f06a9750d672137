#include "node/group/test/group_fixture.h"

#include "node/group/group_private.h"
#include "proto/base/alloc.h"

static enum status propose(void *data, struct bytes entry, bool essential, uint64_t *index)
{
    struct fixture *f = data;
    if (f->propose_status != STATUS_OK && !(essential && f->propose_status == STATUS_NO_SPACE)) {
        return f->propose_status;
    }
    struct logged *l = xcalloc(1, sizeof *l);
    buf_init(&l->raw);
    buf_append(&l->raw, entry.data, entry.len);
    *index = l->index = ++f->last_index;
    list_push_back(&f->log, &l->link);
    f->proposals++;
    return STATUS_OK;
}

static enum status barrier(void *data, uint64_t token)
{
    struct fixture *f = data;
    f->barrier_token = token;
    f->barriers++;
    f->last_index++;
    return STATUS_OK;
}

static bool lease_valid(void *data)
{
    return ((struct fixture *)data)->lease;
}

static struct group_log_progress log_progress(void *data)
{
    struct fixture *f = data;
    f->progress_readings++;
    return (struct group_log_progress){.now_us = f->now_ms * 1000,
        .last_index = f->last_index,
        .stored_index = f->stored_index,
        .commit_index = list_empty(&f->log) ? f->last_index : group_state(f->group)->applied_index};
}

static void fixed_random(void *data, void *out, unsigned len)
{
    (void)data;
    memset(out, 7, len);
}

static bool group0_identity(void *data, struct flush_identity *out)
{
    struct fixture *f = data;
    *out = f->group0;
    return f->group0_known;
}

static void inspect(void *data, const uint8_t cluster_id[CLUSTER_ID_BYTES])
{
    (void)cluster_id;
    ((struct fixture *)data)->db_call = DB_INSPECT;
}

static void claim(void *data, const struct flush_identity *id, const struct flush_inspected *expected)
{
    struct fixture *f = data;
    f->db_call = DB_CLAIM;
    f->db_identity = *id;
    f->db_expected = *expected;
}

static void take(void *data, const struct flush_identity *id, uint64_t term)
{
    struct fixture *f = data;
    f->db_call = DB_TAKE;
    f->db_identity = *id;
    f->db_term = term;
}

static void print_table_row(FILE *out, const struct flush_table_row *r, bool with_copy)
{
    struct bytes texts[MAP_FIELDS_MAX];
    struct sums sums = {0};
    assert_true(sums_add_encoded(&sums, r->sums));
    map_split_value(r->map, r->row.key, r->row.value, texts);
    fwrite(r->row.key.data, 1, r->row.key.len, out);
    const uint64_t mask = r->last_writes != 0 ? r->last_writes : r->changed_columns;
    fputs(r->last_writes != 0 ? " deleted after" : "", out);
    fputs(r->spares_lapsed ? " sparing" : "", out);
    fprintf(out, "%s%s%s%s%s", mask & CHANGED_MADE ? " made" : "", mask & CHANGED_BARE ? " bare" : "",
        mask & CHANGED_EXPIRY ? " expiry" : "", mask & CHANGED_DELETED ? " deleted" : "",
        mask & CHANGED_EXPIRED ? " expired" : "");
    for (uint32_t i = 0; i < r->map->n_fields; i++) {
        struct bytes text = texts[i].data != NULL ? texts[i] : bytes_from_text("NULL");
        const struct sum *sum = sums_find(&sums, r->map->fields[i].bit);
        char room[SUM_TEXT_BYTES];
        if (sum != NULL) {
            text = amount_print(sum_adds(sum) ? sum->added : sum->bound, 0, room);
        }
        if ((mask & r->map->fields[i].bit) != 0) {
            fprintf(out, " %s%s", r->map->fields[i].def->name,
                sum == NULL     ? "="
                : sum_adds(sum) ? "+="
                                : ">=");
            fwrite(text.data, 1, text.len, out);
            fputs(sums_insert_default(&sums, &r->map->fields[i]) ? "|DEFAULT" : "", out);
        } else if (with_copy && i >= r->map->n_keys && texts[i].data != NULL) {
            fprintf(out, " (%s=%.*s)", r->map->fields[i].def->name, (int)text.len, (const char *)text.data);
        }
    }
    fputs(with_copy && r->row.expires_at_ms != 0 ? " (expires)" : "", out);
    if (r->delete_round + r->write_round > 0) {
        fprintf(out, " rounds %u/%u", r->delete_round, r->write_round);
    }
    fputs(r->awaits_parent ? " waits;" : ";", out);
}

static void send_batch(void *data, struct flush_batch *batch)
{
    struct fixture *f = data;
    assert_true(f->sent_n < 8);
    f->sent_rows[0] = '\0';
    FILE *out = fmemopen(f->sent_rows, sizeof f->sent_rows, "w");
    assert_non_null(out);
    for (uint32_t i = 0; i < batch->n_table_rows; i++) {
        print_table_row(out, &batch->table_rows[i], f->prints_copies);
    }
    fclose(out);
    f->sent[f->sent_n++] = *batch;
    flush_batch_init(batch);
}

static void said(
    struct fixture *f, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy)
{
    f->said = *heartbeat;
    f->copied_changes = copy == NULL ? UINT32_MAX : copy->n;
}

static void finish(void *data, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy)
{
    struct fixture *f = data;
    f->finishes++;
    said(f, heartbeat, copy);
}

static void heartbeat(void *data, const struct flush_heartbeat *content, const struct flush_quarantine *copy,
    uint64_t last_batch)
{
    struct fixture *f = data;
    (void)last_batch;
    assert_false(f->noting); /* one at a time */
    f->notes++;
    f->noting = true;
    said(f, content, copy);
}

static void disconnect(void *data)
{
    struct fixture *f = data;
    f->disconnects++;
    f->noting = false;
    f->db_call = DB_NONE;
}

static void release(void *data)
{
    ((struct fixture *)data)->releases++;
}

static bool wanted(void *data)
{
    return ((struct fixture *)data)->wanted;
}

static const struct flusher_ops flusher_ops = {.inspect = inspect,
    .claim = claim,
    .acquire = take,
    .send = send_batch,
    .finish = finish,
    .heartbeat = heartbeat,
    .disconnect = disconnect,
    .release = release,
    .wanted = wanted};

static void load(
    void *data, uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n)
{
    struct fixture *f = data;
    (void)id;
    f->loads++;
    f->load_token = token;
    f->load_keys = n;
    buf_clear(&f->load_asked);
    for (uint32_t i = 0; i < n; i++) {
        uint8_t len[4];
        store_le32(len, (uint32_t)keys[i].len);
        buf_append(&f->load_asked, len, sizeof len);
        buf_append(&f->load_asked, keys[i].data, keys[i].len);
    }
}

static void find_expired(void *data, uint64_t token, struct expired_page page)
{
    struct fixture *f = data;
    (void)token;
    f->expired_page = page;
    f->expired_searches++;
}

static void list(void *data, uint64_t token, const struct flush_identity *id, const struct load_range *range)
{
    struct fixture *f = data;
    assert_true(f->pages < sizeof f->page_tokens / sizeof f->page_tokens[0]);
    f->page_tokens[f->pages++] = token;
    f->page_rows = range->rows_max;
    buf_clear(&f->load_asked);
    buf_append(&f->load_asked, range->first.data, range->first.len);
}

static void list_table(void *data, uint64_t token, const struct flush_identity *id, const struct map *map,
    struct bytes after, uint32_t rows_max)
{
    list(data, token, id, &(struct load_range){.first = after, .rows_max = rows_max});
}

static void load_table(void *data, uint64_t token, const struct flush_identity *id, const struct map *map,
    const struct bytes *keys, uint32_t n)
{
    load(data, token, id, keys, n);
}

static void load_members(void *data, uint64_t token, const struct flush_identity *id, const struct map *map,
    const struct bytes *keys, uint32_t n, struct bytes after, uint32_t rows_max)
{
    struct fixture *f = data;
    f->member_loads++;
    f->members_token = token;
}

/* A test finds the question in change_watch.asking. */
static void read_changes(void *data, uint64_t token, const struct changes_question *question)
{
}

static const struct loader_ops loader_ops = {.load = load,
    .read_changes = read_changes,
    .find_expired = find_expired,
    .list = list,
    .list_table = list_table,
    .load_table = load_table,
    .load_members = load_members};

static uint64_t contact_age(void *data)
{
    return ((struct fixture *)data)->contact_age_ms;
}

static bool wants_seed(void *data, const struct group_split *split)
{
    return true;
}

static void take_seed(
    void *data, const struct group_split *split, uint64_t index, struct buf *snapshot, bool leads)
{
    struct fixture *f = data;
    buf_deinit(&f->seed);
    f->seed = *snapshot;
    f->offshoot = split->offshoot;
}

static const struct group_report *leader_report(void *data, uint32_t group)
{
    return ((struct fixture *)data)->report;
}

static struct last_heard last_heard(void *data, uint32_t group)
{
    return ((struct fixture *)data)->last_heard;
}

static void fixture_create_group(struct fixture *f, uint32_t group, uint32_t group_count, bool adopt)
{
    *f = (struct fixture){.now_ms = 1000000, .lease = true, .propose_status = STATUS_OK};
    list_init(&f->log);
    buf_init(&f->load_asked);
    struct group_config config = {
        .group = group,
        .group_count = group_count,
        .node_id = 1,
        .adopt = adopt,
        .flush = {.age_ms = 100,
            .batch_rows = 10,
            .batch_bytes = 1 << 20,
            .in_flight = 2,
            .retry_min_ms = 10,
            .retry_max_ms = 100},
        .dirty_bytes_max = 1 << 20,
        .dirty_entries_max = 10000,
        .expiry_sweep_ms = 5000,
        .random_seed = 42,
    };
    struct group_env env = {
        .data = f,
        .propose = propose,
        .barrier = barrier,
        .lease_valid = lease_valid,
        .contact_age_ms = contact_age,
        .log_progress = log_progress,
        .random = fixed_random,
        .group0_identity = group0_identity,
        .wants_seed = wants_seed,
        .seed = take_seed,
        .leader_report = leader_report,
        .last_heard = last_heard,
        .flusher = &flusher_ops,
        .flusher_data = f,
        .loader = &loader_ops,
        .loader_data = f,
    };
    f->group = group_create(&config, &env);
}

void fixture_init_offshoot(struct fixture *f, const struct fixture *origin)
{
    fixture_create_group(f, origin->offshoot, 1, false);
    f->now_ms = origin->now_ms;
    f->db_maps = origin->db_maps;
    assert_int_equal(group_on_restore(f->group, buf_bytes(&origin->seed)), STATUS_OK);
    f->last_index = group_state(f->group)->applied_index;
    fixture_elect(f, 2, group_state(f->group)->flush.last_batch);
}

void fixture_init(struct fixture *f, uint32_t group, bool adopt, bool ready)
{
    fixture_create_group(f, group, 1 + group, adopt);
    group_on_leader_ready(f->group, 1, f->now_ms);
    if (ready) {
        fixture_make_ready(f);
    }
}

void fixture_deinit_idle(struct fixture *f)
{
    assert_true(list_empty(&f->group->queue.live));
    fixture_deinit(f);
}

void fixture_deinit(struct fixture *f)
{
    group_on_leader_ended(f->group);
    fixture_turn(f); /* ready requests are rejected */
    group_destroy(f->group);
    list_for_each (it, next, &f->log) {
        struct logged *l = list_entry(it, struct logged, link);
        buf_deinit(&l->raw);
        free(l);
    }
    for (unsigned i = 0; i < f->sent_n; i++) {
        flush_batch_deinit(&f->sent[i]);
    }
    buf_deinit(&f->load_asked);
    buf_deinit(&f->seed);
}

void fixture_turn(struct fixture *f)
{
    group_turn(f->group, f->now_ms, f->now_ms);
}

void fixture_pass(struct fixture *f, uint64_t ms)
{
    f->now_ms += ms;
    fixture_turn(f);
}

unsigned fixture_commit(struct fixture *f, unsigned n)
{
    unsigned applied = 0;
    struct list *node;
    while (applied < n && (node = list_pop_front(&f->log)) != NULL) {
        struct logged *l = list_entry(node, struct logged, link);
        group_on_apply(f->group, l->index, buf_bytes(&l->raw), f->now_ms);
        buf_deinit(&l->raw);
        free(l);
        applied++;
        fixture_turn(f);
    }
    return applied;
}

void fixture_apply(struct fixture *f, Wblog__Entry *entry)
{
    struct buf raw;
    buf_init(&raw);
    entry->node_id = 2;
    entry->term = 1;
    entry->stamp_ms = f->now_ms;
    log_entry_encode(entry, &raw);
    group_on_apply(f->group, ++f->last_index, buf_bytes(&raw), f->now_ms);
    buf_deinit(&raw);
}

void fixture_depose(struct fixture *f)
{
    group_on_leader_ended(f->group);
    fixture_turn(f);
}

void fixture_elect(struct fixture *f, uint64_t term, uint64_t last_batch)
{
    group_on_leader_ready(f->group, term, f->now_ms);
    fixture_turn(f);
    db_taken(f, last_batch);
    fixture_turn(f);
}

void fixture_make_ready(struct fixture *f)
{
    fixture_turn(f);
    if (f->db_call == DB_INSPECT) {
        db_inspected(f, FLUSH_DB_EMPTY, 0);
        assert_int_equal(fixture_commit(f, 1), 1); /* genesis */
        db_claimed(f);
    }
    fixture_commit(f, UINT32_MAX);
    db_taken(f, 0);
    fixture_turn(f);
    struct group_info info;
    group_info(f->group, f->now_ms, &info);
    assert_string_equal(info.flush_state, "active");
}

static void mark_done(struct group_request *r)
{
    struct ask *a = list_entry(r, struct ask, r);
    assert_false(a->done); /* exactly once */
    a->done = true;
}

static void submit(struct fixture *f, struct ask *a, enum group_op op, uint32_t n, uint64_t conn)
{
    a->r.op = op;
    a->r.n = n;
    a->r.keys = &a->key;
    a->r.results = &a->result;
    if (op == GROUP_UPDATE) {
        a->r.update.operations = &a->operation;
    } else if (op == GROUP_SCAN) {
        a->r.scan = &a->scan;
    }
    a->r.conn_id = conn;
    a->r.deadline_ms = f->now_ms + 10000;
    a->r.done = mark_done;
    group_submit(f->group, &a->r);
    assert_false(a->done); /* never inside the call */
}

void ask_get(struct fixture *f, struct ask *a, const char *key, uint64_t conn)
{
    *a = (struct ask){.key = bytes_from_text(key)};
    submit(f, a, GROUP_READ, 1, conn);
}

void ask_hash(struct fixture *f, struct ask *a, const char *key, uint64_t conn)
{
    *a = (struct ask){.key = bytes_from_text(key), .r.read.type = VALUE_HASH};
    submit(f, a, GROUP_READ, 1, conn);
}

void ask_exists(struct fixture *f, struct ask *a, const char *key, uint64_t conn)
{
    *a = (struct ask){.key = bytes_from_text(key), .r.read.inspect = true};
    submit(f, a, GROUP_READ, 1, conn);
}

void ask_stale(struct fixture *f, struct ask *a, const char *key)
{
    *a = (struct ask){.key = bytes_from_text(key), .r.stale = true};
    submit(f, a, GROUP_READ, 1, 1);
}

void ask_update(struct fixture *f, struct ask *a, const struct operation *operation, uint64_t conn)
{
    *a = (struct ask){.operation = *operation};
    submit(f, a, GROUP_UPDATE, 1, conn);
}

void ask_once(struct fixture *f, struct ask *a, const struct operation *operation, uint64_t session,
    uint64_t sequence, bool retry)
{
    *a = (struct ask){.operation = *operation,
        .r.update.session = session,
        .r.update.sequence = sequence,
        .r.update.first_awaited = sequence,
        .r.update.retry = retry};
    submit(f, a, GROUP_UPDATE, 1, 1);
}

void ask_set(struct fixture *f, struct ask *a, const char *key, const char *value, uint64_t conn)
{
    struct operation set = {
        .kind = OPERATION_SET, .key = bytes_from_text(key), .value = bytes_from_text(value)};
    ask_update(f, a, &set, conn);
}

void ask_del(struct fixture *f, struct ask *a, const char *key, uint64_t conn)
{
    struct operation del = {.kind = OPERATION_DEL, .key = bytes_from_text(key)};
    ask_update(f, a, &del, conn);
}

void ask_incr(struct fixture *f, struct ask *a, const char *key, int64_t delta, uint64_t conn)
{
    struct operation incr = {.kind = OPERATION_INCR, .key = bytes_from_text(key), .delta = delta};
    ask_update(f, a, &incr, conn);
}

void ask_flush(struct fixture *f, struct ask *a)
{
    ask_wait(f, a, 0);
}

void ask_wait(struct fixture *f, struct ask *a, uint64_t index)
{
    *a = (struct ask){.r.wait_index = index};
    submit(f, a, GROUP_WAIT, 0, 0);
}

void ask_scan(struct fixture *f, struct ask *a, uint64_t cursor, const char *prefix, uint32_t looks)
{
    *a = (struct ask){.scan = {.cursor = cursor, .prefix = bytes_from_text(prefix), .looks = looks}};
    buf_init(&a->scan.keys);
    submit(f, a, GROUP_SCAN, 0, 1);
}

uint64_t open_session_now(struct fixture *f)
{
    struct ask a = {0};
    submit(f, &a, GROUP_OPEN_SESSION, 0, 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
    return a.r.index;
}

void set_now(struct fixture *f, const char *key, const char *value)
{
    struct ask a;
    ask_set(f, &a, key, value, 99);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
}

void assert_got(struct ask *a, const char *value)
{
    assert_done(a, STATUS_OK);
    assert_int_equal(a->result.found, value != NULL);
    if (value != NULL) {
        assert_true(bytes_equal(value_bytes(a->result.value), bytes_from_text(value)));
    }
    value_unref(a->result.value);
    a->result.value = NULL;
}

void assert_done(const struct ask *a, enum status status)
{
    assert_true(a->done);
    assert_int_equal(a->r.status, status);
}

static void expect_call(struct fixture *f, enum db_call call)
{
    assert_int_equal(f->db_call, call);
    f->db_call = DB_NONE;
}

void db_taken(struct fixture *f, uint64_t last_batch)
{
    expect_call(f, DB_TAKE);
    struct fence_row row = {.incarnation = DB_INCARNATION + f->db_restarts,
        .last_batches = f->db_last_batches,
        .n_last_batches = f->db_last_batches != NULL ? 2 : 0,
        .epoch = 1,
        .maps = f->db_maps,
        .last_batch = last_batch,
        .clock_us = (int64_t)f->now_ms * 1000};
    group_flusher_events()->acquired(group_flusher_events_data(f->group), &row);
    fixture_turn(f);
}

void db_inspected(struct fixture *f, enum flush_inspection found, uint64_t version_ceiling)
{
    expect_call(f, DB_INSPECT);
    struct flush_inspected row = {.found = found, .version_ceiling = version_ceiling, .group_count = 5};
    group_flusher_events()->inspected(group_flusher_events_data(f->group), &row);
    fixture_turn(f);
}

void db_claimed(struct fixture *f)
{
    expect_call(f, DB_CLAIM);
    group_flusher_events()->claimed(group_flusher_events_data(f->group));
    fixture_turn(f);
}

void db_committed(struct fixture *f, uint64_t batch)
{
    group_flusher_events()->committed(group_flusher_events_data(f->group), batch, (int64_t)f->now_ms * 1000);
    fixture_turn(f);
}

void db_isolated(struct fixture *f, uint64_t batch, const struct flush_fault *faults, uint32_t n)
{
    group_flusher_events()->isolated(group_flusher_events_data(f->group), batch, faults, n);
    fixture_turn(f);
}

void db_heartbeat_done(struct fixture *f)
{
    assert_true(f->noting);
    f->noting = false;
    group_flusher_events()->heartbeat_done(group_flusher_events_data(f->group), (int64_t)f->now_ms * 1000);
    fixture_turn(f);
}

void db_failed(struct fixture *f, enum flush_error_class class, const char *message)
{
    struct flush_error error = {.class = class};
    f->noting = false;
    strncpy(error.message, message, sizeof error.message - 1);
    f->db_call = DB_NONE;
    group_flusher_events()->failed(group_flusher_events_data(f->group), &error);
    fixture_turn(f);
}

void loader_answer_expiring(
    struct fixture *f, const char *key, const char *value, uint64_t expires_at_ms, uint64_t last_batch)
{
    struct load_row row = {.version = 5, .expires_at_ms = expires_at_ms};
    struct load_result result = {.fence_found = true, .last_batch = last_batch};
    if (key != NULL) {
        row.key = bytes_from_text(key);
        row.value = bytes_from_text(value);
        result.rows = &row;
        result.n = 1;
    }
    group_loader_events.loaded(f->group, f->load_token, &result);
    fixture_turn(f);
}

void loader_answer(struct fixture *f, const char *key, const char *value, uint64_t last_batch)
{
    loader_answer_expiring(f, key, value, 0, last_batch);
}

void loader_answer_pages(struct fixture *f, const struct load_result *page)
{
    while (f->pages > 0) {
        group_loader_events.loaded(f->group, f->page_tokens[--f->pages], page);
    }
}

void loader_fail(struct fixture *f, const char *message)
{
    struct flush_error error = {.class = FLUSH_ERROR_OUTAGE};
    strncpy(error.message, message, sizeof error.message - 1);
    group_loader_events.load_failed(f->group, f->load_token, &error);
    fixture_turn(f);
}
