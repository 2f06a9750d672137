/* Each function of the client library's interface, called as an application does. It is built with today's
 * header and with each release's, and both run with today's library: so programs of a release keep working.
 * WITHOUT_name is defined for each function that the header does not have yet.
 *
 * Usage: api_test              the cluster is WBCACHE_CLUSTER; its database refuses the value of key "q:bad"
 *        api_test --sizes      print the sizes of the interface's structs */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wbcache.h>

#define EXPECT(condition)       ((condition) ? (void)0 : expectation_failed(__LINE__, #condition))
#define EXPECT_CODE(call, code) expect_code(__LINE__, #call, call, code)
#define KEY(text)               text, sizeof(text) - 1

static struct wbcache *cache;

static void expectation_failed(int line, const char *condition)
{
    fprintf(stderr, "api_test:%d: not true: %s; %s\n", line, condition, wbcache_errmsg(cache));
    exit(1);
}

static void expect_code(int line, const char *call, int code, int want)
{
    if (code != want) {
        fprintf(stderr, "api_test:%d: %s is %s, not %s: %s\n", line, call, wbcache_code_name(code),
            wbcache_code_name(want), wbcache_errmsg(cache));
        exit(1);
    }
}

static void print_sizes(void)
{
#define SIZE(type) printf("%s %zu\n", #type, sizeof(struct type))
    SIZE(wbcache_options);
    SIZE(wbcache_item);
    SIZE(wbcache_op);
    SIZE(wbcache_result);
    SIZE(wbcache_key);
    SIZE(wbcache_scan);
    SIZE(wbcache_reply);
    SIZE(wbcache_flush_settings);
    SIZE(wbcache_group_status);
    SIZE(wbcache_node_status);
    SIZE(wbcache_status);
#ifndef WITHOUT_wbcache_change_node
    SIZE(wbcache_node_ids);
    SIZE(wbcache_node_change);
#endif
    SIZE(wbcache_quarantined);
    SIZE(wbcache_key_state);
    SIZE(wbcache_quarantine);
    SIZE(wbcache_flush_state);
    SIZE(wbcache_difference);
    SIZE(wbcache_verify);
    SIZE(wbcache_key_version);
#ifndef WITHOUT_wbcache_hset
    SIZE(wbcache_field);
#endif
}

static void one_key(void)
{
    uint64_t version = 0;
    uint64_t read_version = 0;
    void *value = NULL;
    size_t len = 0;
    EXPECT_CODE(wbcache_set(cache, KEY("api:cart"), KEY("3 apples"), &version), WBCACHE_OK);
    EXPECT_CODE(wbcache_get(cache, KEY("api:cart"), &value, &len, &read_version), WBCACHE_OK);
    EXPECT(len == 8 && memcmp(value, "3 apples", 9) == 0 && read_version == version);
    free(value);

    int64_t sum = 0;
    EXPECT_CODE(wbcache_del(cache, KEY("api:visits"), NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_incr(cache, KEY("api:visits"), 42, &sum, &version), WBCACHE_OK);
    EXPECT(sum == 42);
    EXPECT_CODE(wbcache_incr(cache, KEY("api:cart"), 1, NULL, NULL), WBCACHE_NOT_A_NUMBER);

    bool there = false;
    EXPECT_CODE(wbcache_exists(cache, KEY("api:visits"), &there), WBCACHE_OK);
    EXPECT(there);
    EXPECT_CODE(wbcache_del(cache, KEY("api:visits"), &there), WBCACHE_OK);
    EXPECT(there);
    EXPECT_CODE(wbcache_get(cache, KEY("api:visits"), &value, &len, NULL), WBCACHE_NOT_FOUND);

    struct wbcache_op op = {.kind = WBCACHE_OP_SET,
        .key = "api:cart",
        .key_len = 8,
        .value = "4",
        .value_len = 1,
        .return_old = true,
        .condition = WBCACHE_IF_VERSION,
        .if_version = read_version};
    struct wbcache_result result;
    EXPECT_CODE(wbcache_do(cache, &op, &result), WBCACHE_OK);
    EXPECT(result.value_len == 8 && memcmp(result.value, "3 apples", 8) == 0 && result.index != 0);
    EXPECT_CODE(wbcache_do(cache, &op, &result), WBCACHE_CONDITION_FAILED);

    unsigned slot = 0;
    unsigned group = 0;
    unsigned groups = 0;
    EXPECT_CODE(wbcache_locate(cache, KEY("api:cart"), &slot, &group), WBCACHE_OK);
    EXPECT_CODE(wbcache_group_count(cache, &groups), WBCACHE_OK);
    EXPECT(slot < 16384 && group < groups && group == result.group);
}

static void many_keys(void)
{
    char values[][3] = {"1", "22", ""};
    struct wbcache_item items[] = {
        {.key = "api:a", .key_len = 5, .value = values[0], .value_len = 1},
        {.key = "api:b", .key_len = 5, .value = values[1], .value_len = 2},
        {.key = "api:c", .key_len = 5, .value = values[2], .value_len = 0},
    };
    EXPECT_CODE(wbcache_mset(cache, items, 3), WBCACHE_OK);
    EXPECT_CODE(wbcache_mget(cache, items, 3), WBCACHE_OK);
    for (size_t i = 0; i < 3; i++) {
        EXPECT(items[i].code == WBCACHE_OK && items[i].value_len == (i + 1) % 3 && items[i].version != 0);
        free(items[i].value);
    }
    EXPECT_CODE(wbcache_mdel(cache, items, 2), WBCACHE_OK);
    EXPECT(items[0].code == WBCACHE_OK && items[0].version != 0);

    struct wbcache_scan scan;
    memset(&scan, 0, sizeof scan);
    scan.prefix = "api:c";
    scan.prefix_len = 5;
    bool found = false;
    while (!scan.done) {
        EXPECT_CODE(wbcache_scan(cache, &scan), WBCACHE_OK);
        for (size_t i = 0; i < scan.n; i++) {
            found = found || (scan.keys[i].key_len == 5 && memcmp(scan.keys[i].key, "api:c", 5) == 0);
        }
    }
    EXPECT(found);
#ifndef WITHOUT_wbcache_scan_all
    size_t listed = 0;
    for (struct wbcache_scan all = {.prefix = "api:c", .prefix_len = 5}; !all.done; listed += all.n) {
        EXPECT_CODE(wbcache_scan_all(cache, &all), WBCACHE_OK);
    }
    EXPECT(listed > 0);
#endif
#ifndef WITHOUT_wbcache_set_interrupted
    wbcache_set_interrupted(cache, true);
    EXPECT(wbcache_scan(cache, &(struct wbcache_scan){0}) != WBCACHE_OK);
    wbcache_set_interrupted(cache, false);
#endif
}

static void pipelined(void)
{
    int tags[4];
    struct wbcache_op op = {
        .kind = WBCACHE_OP_APPEND, .key = "api:p", .key_len = 5, .value = "!", .value_len = 1};
    EXPECT_CODE(wbcache_send_set(cache, KEY("api:p"), KEY("hello"), &tags[0]), WBCACHE_OK);
    EXPECT_CODE(wbcache_send(cache, &op, &tags[1]), WBCACHE_OK);
    EXPECT_CODE(wbcache_send_get(cache, KEY("api:p"), &tags[2]), WBCACHE_OK);
    EXPECT_CODE(wbcache_send_del(cache, KEY("api:p"), &tags[3]), WBCACHE_OK);
    EXPECT(wbcache_pending(cache) == 4);
    unsigned seen = 0;
    while (wbcache_pending(cache) > 0) {
        struct wbcache_reply reply;
        int code = wbcache_receive(cache, &reply, 1000);
        if (code == WBCACHE_AGAIN) {
            continue;
        }
        EXPECT_CODE(code, WBCACHE_OK);
        EXPECT_CODE(reply.result.code, WBCACHE_OK);
        seen |= 1U << (unsigned)((int *)reply.tag - tags);
    }
    EXPECT(seen == 15);
}

static void hashes(void)
{
#ifndef WITHOUT_wbcache_hset
    const struct wbcache_field fields[] = {{KEY("city"), KEY("Oslo")}, {KEY("visits"), KEY("41")}};
    struct wbcache_op op = {.kind = WBCACHE_OP_HREPLACE, .key = "api:h", .key_len = 5};
    size_t n = 0;
    int64_t sum = 0;
    uint64_t version = 0, read_version = 0;
    EXPECT_CODE(wbcache_do_fields(cache, &op, fields, 0, NULL), WBCACHE_INVALID);
    EXPECT_CODE(wbcache_do_fields(cache, &op, fields, 1, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_hset(cache, KEY("api:h"), fields, 2, &n, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_hincr(cache, KEY("api:h"), KEY("visits"), 1, &sum, &version), WBCACHE_OK);
    EXPECT(n == 1 && sum == 42);

    void *value = NULL;
    struct wbcache_field *all = NULL;
    EXPECT_CODE(wbcache_hget(cache, KEY("api:h"), KEY("age"), &value, &n, NULL), WBCACHE_NOT_FOUND);
    EXPECT_CODE(wbcache_hget(cache, KEY("api:h"), KEY("city"), &value, &n, &read_version), WBCACHE_OK);
    EXPECT(n == 4 && strcmp(value, "Oslo") == 0 && read_version == version);
    free(value);
    EXPECT_CODE(wbcache_hgetall(cache, KEY("api:h"), &all, &n, NULL), WBCACHE_OK);
    EXPECT(n == 2 && strcmp(all[1].name, "visits") == 0 && strcmp(all[1].value, "42") == 0);
    free(all);

    struct wbcache_reply reply;
    struct wbcache_field field;
    size_t at = 0;
    op.kind = WBCACHE_OP_HGETALL;
    EXPECT_CODE(wbcache_send_fields(cache, &op, NULL, 0, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_receive(cache, &reply, 30000), WBCACHE_OK);
    EXPECT(wbcache_next_field(&reply.result, &at, &field) && memcmp(field.value, "Oslo", 4) == 0);

    EXPECT_CODE(wbcache_hdel(cache, KEY("api:h"), fields, 2, &n), WBCACHE_OK);
    EXPECT(n == 2);
    EXPECT_CODE(wbcache_hgetall(cache, KEY("api:h"), &all, &n, NULL), WBCACHE_NOT_FOUND);
#endif
}

static void sorted_set(void)
{
#ifndef WITHOUT_wbcache_field_score
    unsigned char ten[WBCACHE_SCORE_BYTES], half[WBCACHE_SCORE_BYTES];
    wbcache_encode_score(10, ten);
    wbcache_encode_score(0.5, half);
    const struct wbcache_field members[] = {
        {KEY("ann"), ten, sizeof ten}, {KEY("bob"), half, sizeof half}, {KEY("cy"), KEY("7")}};
    struct wbcache_op op = {.kind = WBCACHE_OP_ZREPLACE, .key = "api:z", .key_len = 5};
    struct wbcache_result result;
    struct wbcache_field first;
    size_t at = 0;
    EXPECT_CODE(wbcache_do_fields(cache, &op, members, 3, NULL), WBCACHE_INVALID);
    EXPECT_CODE(wbcache_do_fields(cache, &op, members, 2, NULL), WBCACHE_OK);
    op.kind = WBCACHE_OP_MEMBERS;
    EXPECT_CODE(wbcache_do(cache, &op, &result), WBCACHE_OK);
    EXPECT(strcmp(result.type, "zset") == 0 && wbcache_next_field(&result, &at, &first));
    EXPECT(memcmp(first.name, "bob", 3) == 0 && wbcache_field_score(&first) == 0.5);
    EXPECT_CODE(wbcache_del(cache, KEY("api:z"), NULL), WBCACHE_OK);
#endif
}

/* These keys have no mappings. tools/test/wbclient_additions_test has calls that succeed. */
static void counters_and_events(void)
{
#ifndef WITHOUT_wbcache_add
    const struct wbcache_field visit = {KEY("visits"), KEY("1")};
    char id[WBCACHE_EVENT_ID_BYTES];
    EXPECT_CODE(wbcache_add(cache, KEY("api:page"), &visit, 1, NULL), WBCACHE_INVALID);
    EXPECT(strstr(wbcache_errmsg(cache), "wb.map needs adds") != NULL);
    EXPECT_CODE(wbcache_append_row(cache, KEY("api:views"), &visit, 1, id), WBCACHE_INVALID);
    EXPECT(strstr(wbcache_errmsg(cache), "wb.map needs appends") != NULL);
#endif
}

static int count_step(void *data, const struct wbcache_verify *step)
{
    (void)step;
    ++*(unsigned *)data;
    return WBCACHE_OK;
}

static void flushed(void)
{
    struct wbcache_flush_settings change = {.has_age_ms = true, .age_ms = 100};
    struct wbcache_flush_state state;
    unsigned groups = 0;
    EXPECT_CODE(wbcache_group_count(cache, &groups), WBCACHE_OK);
    for (unsigned group = 0; group < groups; group++) {
        EXPECT_CODE(wbcache_flush_control(cache, group, &change, true, &state), WBCACHE_OK);
        EXPECT(!state.settings.paused && state.settings.age_ms == 100 && state.set.has_age_ms);
        uint64_t rows = 1;
        EXPECT_CODE(wbcache_acknowledge_loss(cache, group, &rows), WBCACHE_OK);
        EXPECT(rows == 0);
    }
    EXPECT_CODE(wbcache_database_connections(cache, 0, 3), WBCACHE_OK);
    EXPECT_CODE(wbcache_flush(cache), WBCACHE_OK);
    uint64_t index = 0;
    EXPECT_CODE(wbcache_wait(cache, 0, 1, &index), WBCACHE_OK);
    EXPECT(index >= 1);

    struct wbcache_verify verify;
    memset(&verify, 0, sizeof verify);
    EXPECT_CODE(wbcache_verify_step(cache, &verify), WBCACHE_OK);
    memset(&verify, 0, sizeof verify);
    unsigned steps = 0;
    EXPECT_CODE(wbcache_verify_all(cache, &verify, count_step, &steps), WBCACHE_OK);
    EXPECT(steps > 0 && verify.done && verify.compared > 0);

    struct wbcache_key_state key;
    EXPECT_CODE(wbcache_key_status(cache, KEY("api:cart"), &key), WBCACHE_OK);
    EXPECT(key.in_memory && key.present && key.dirty_index == 0);
    struct wbcache_key_version version = {.key = "api:cart", .key_len = 8, .version = key.version};
    EXPECT_CODE(wbcache_forget(cache, &version, 1), WBCACHE_OK);
    EXPECT_CODE(wbcache_key_status(cache, KEY("api:cart"), &key), WBCACHE_OK);
    EXPECT(!key.in_memory);
#ifndef WITHOUT_wbcache_forget_key
    bool forgotten = false;
    EXPECT_CODE(wbcache_forget_key(cache, KEY("api:c"), &forgotten), WBCACHE_OK);
    EXPECT(forgotten);
    EXPECT_CODE(wbcache_forget_key(cache, KEY("q:bad"), &forgotten), WBCACHE_OK);
    EXPECT(!forgotten);
#endif
}

/* The flush must not be paused. */
static void many_keys_flushed(void)
{
#ifndef WITHOUT_wbcache_mset_flushed
    char value[] = "1";
    struct wbcache_item flushed = {.key = "api:f", .key_len = 5, .value = value, .value_len = 1};
    EXPECT_CODE(wbcache_mset_flushed(cache, &flushed, 1), WBCACHE_OK);
    EXPECT_CODE(wbcache_mdel_flushed(cache, &flushed, 1), WBCACHE_OK);
    EXPECT(flushed.code == WBCACHE_OK && flushed.version != 0);
#endif
}

static void quarantined(void)
{
    struct wbcache_quarantine list;
    memset(&list, 0, sizeof list);
    list.values = true;
    size_t rows = 0;
    while (!list.done) {
        EXPECT_CODE(wbcache_quarantine_list(cache, &list), WBCACHE_OK);
        rows += list.n;
    }
    EXPECT(rows == 1);
    struct wbcache_quarantined row;
    EXPECT_CODE(wbcache_quarantine_get(cache, KEY("q:bad"), &row), WBCACHE_OK);
    EXPECT(row.value_len == 6 && memcmp(row.value, "poison", 6) == 0 && strcmp(row.sqlstate, "23514") == 0);
#ifndef WITHOUT_wbcache_quarantined_sums
    size_t sums_len = 1;
    wbcache_quarantined_sums(cache, &row, &sums_len);
    EXPECT(sums_len == 0);
#endif
#ifndef WITHOUT_wbcache_quarantined_bounds
    size_t bounds_len = 1;
    wbcache_quarantined_bounds(cache, &row, false, &bounds_len);
    EXPECT(bounds_len == 0);
#endif
#ifndef WITHOUT_wbcache_quarantined_to_discard
    EXPECT(!wbcache_quarantined_to_discard(cache, &row));
#endif
#ifndef WITHOUT_wbcache_quarantined_type
    EXPECT(strcmp(wbcache_quarantined_type(cache, &row), "string") == 0);
#endif
    const struct wbcache_key keys[] = {{.key = "q:bad", .key_len = 5}, {.key = "api:cart", .key_len = 8}};
    uint64_t count = 0;
    EXPECT_CODE(wbcache_quarantine_retry(cache, keys, 1, &count), WBCACHE_OK);
    EXPECT(count == 1);
    EXPECT_CODE(wbcache_quarantine_drop(cache, &keys[1], 1, &count), WBCACHE_OK);
    EXPECT(count == 0);
#ifndef WITHOUT_wbcache_quarantine_drop_field
    count = 1;
    int code = wbcache_quarantine_drop_field(cache, keys, 1, "field", 5, &count); /* it is no mapped row */
    EXPECT(code == WBCACHE_INVALID || (code == WBCACHE_OK && count == 0));
#endif
#ifndef WITHOUT_wbcache_erase_records
    int erased = wbcache_erase_records(cache, &keys[1], 1);
    EXPECT(erased == WBCACHE_OK || erased == WBCACHE_INVALID); /* below level 8 */
#endif
}

static void cluster_status(void)
{
    struct wbcache_status *status = NULL;
    EXPECT_CODE(wbcache_status(cache, &status), WBCACHE_OK);
    unsigned ready = 0;
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        EXPECT_CODE(node->code, WBCACHE_OK);
        for (size_t g = 0; g < node->n_groups; g++) {
            ready += node->groups[g].ready;
        }
    }
    unsigned groups = 0;
    EXPECT_CODE(wbcache_group_count(cache, &groups), WBCACHE_OK);
    EXPECT(ready == groups);
#ifndef WITHOUT_wbcache_maps
    const struct wbcache_maps *maps = wbcache_maps(status);
    const char *mapped = getenv("MAPPED_TABLES"); /* how many the stored set has */
    bool any = mapped != NULL && strcmp(mapped, "0") != 0;
    EXPECT((maps->generation > 0) == any && (maps->encoded_len > 0) == any);
    EXPECT(strcmp(maps->schema, "wb") == 0);
    EXPECT(!wbcache_difference_is_mapped(cache, 0));
#endif
#ifndef WITHOUT_wbcache_change_node
    const struct wbcache_member *first = wbcache_member(status, 0);
    EXPECT(
        strcmp(first->state, "up") == 0 && first->voter && wbcache_member(status, status->n_nodes) == NULL);
    struct wbcache_node_change again = {
        .action = WBCACHE_NODE_ADD, .id = first->id, .peer_address = first->peer_address};
    uint64_t version = UINT64_MAX;
    EXPECT_CODE(wbcache_change_node(cache, &again, &version), WBCACHE_OK);
    EXPECT(version == wbcache_members_version(status));
#endif
    wbcache_status_free(status);
}

/* A cluster that has never been scaled stays so. */
static void scaling(void)
{
#ifndef WITHOUT_wbcache_use_server
    EXPECT_CODE(wbcache_use_server(cache, "7/1/1"), WBCACHE_INVALID);
#endif
#ifndef WITHOUT_wbcache_scale_guarded
    EXPECT_CODE(wbcache_scale_guarded(cache, 0, 4, NULL), WBCACHE_INVALID);
#endif
#ifndef WITHOUT_wbcache_probe_database
    EXPECT_CODE(wbcache_probe_database(cache, 0), WBCACHE_OK);
#endif
#ifndef WITHOUT_wbcache_begin_again
    struct wbcache_owner owner;
    EXPECT_CODE(wbcache_begin_again(cache, NULL, &owner), WBCACHE_OK);
    EXPECT(owner.is_ours);
#endif
#ifndef WITHOUT_wbcache_scale
    struct wbcache_status *status = NULL;
    size_t len = 0;
    EXPECT_CODE(wbcache_status(cache, &status), WBCACHE_OK);
    if (getenv("SCALED") != NULL) {
        EXPECT(wbcache_placement(status) != NULL && wbcache_group_nodes(status, 2) != NULL);
        EXPECT_CODE(wbcache_scale_pause(cache, false, NULL), WBCACHE_OK);
        wbcache_status_free(status);
        return;
    }
    EXPECT(wbcache_placement(status) == NULL && wbcache_group_nodes(status, 0) == NULL);
    EXPECT(wbcache_members_encoded(status, &len) != NULL && len > 0);
    const struct wbcache_member *first = wbcache_member(status, 0);
    EXPECT(first->zone[0] != '\0' && strstr(first->peer_address, first->zone) != NULL);
    struct wbcache_node_change move = {.action = WBCACHE_NODE_MOVE, .id = first->id};
    EXPECT_CODE(wbcache_change_node_in_zone(cache, &move, "no zone", NULL), WBCACHE_INVALID);
    EXPECT_CODE(wbcache_scale(cache, 0, 4, NULL), WBCACHE_INVALID);
    EXPECT_CODE(wbcache_scale_pause(cache, true, NULL), WBCACHE_INVALID);
    const struct wbcache_recovered_group *groups = NULL;
    EXPECT_CODE(wbcache_recover(cache, NULL, 0, false, &groups, &len, NULL), WBCACHE_OK);
    EXPECT(len == 0);
    wbcache_status_free(status);
#endif
}

static void feature_levels(void)
{
#ifndef WITHOUT_wbcache_upgrade_control
    struct wbcache_status *status = NULL;
    EXPECT_CODE(wbcache_upgrade_control(cache, true), WBCACHE_OK);
    EXPECT_CODE(wbcache_status(cache, &status), WBCACHE_OK);
    bool held = false;
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_details *node = wbcache_node_details(status, i);
        const struct wbcache_group_details *group = wbcache_group_details(status, i, 0);
        EXPECT(node->folder_id != 0 && strcmp(node->standing, "voter") == 0 && !node->majority_emptied);
        EXPECT(
            group->level >= node->level_min && group->level <= node->level_max && group->differs_from == 0);
        if (node->upgrade != NULL) {
            held = node->upgrade->held && strcmp(node->upgrade->state, "held") == 0;
        }
    }
    EXPECT(held);
    wbcache_status_free(status);
    EXPECT_CODE(wbcache_upgrade_control(cache, false), WBCACHE_OK);
#endif
}

static void opened_with_settings(void)
{
#ifndef WITHOUT_wbcache_open_with
    struct wbcache *second = NULL;
    struct wbcache_settings *settings = wbcache_settings_create();
    EXPECT_CODE(wbcache_settings_set_tls(settings, false), WBCACHE_OK);
    EXPECT_CODE(wbcache_settings_set_user(settings, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_settings_set_password(settings, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_settings_set_password_file(settings, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_settings_set_tls_ca(settings, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_settings_set_tls_certificate(settings, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_settings_set_tls_key(settings, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_settings_set_tls_server_name(settings, NULL), WBCACHE_OK);
    EXPECT_CODE(wbcache_open_with(&second, NULL, NULL, settings), WBCACHE_OK);
    wbcache_settings_destroy(settings);
    wbcache_close(second);
#endif
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--sizes") == 0) {
        print_sizes();
        return 0;
    }
    struct wbcache_options options = {.deadline_ms = 10000};
    EXPECT_CODE(wbcache_open(&cache, NULL, &options), WBCACHE_OK);
    EXPECT(strcmp(wbcache_code_name(WBCACHE_QUARANTINED), "QUARANTINED") == 0);
    EXPECT(wbcache_strerror(WBCACHE_QUARANTINED)[0] != 0);
    wbcache_set_deadline(cache, 30000);
    one_key();
    many_keys();
    pipelined();
    hashes();
    sorted_set();
    counters_and_events();
    flushed();
    many_keys_flushed();
    quarantined();
    cluster_status();
    scaling();
    feature_levels();
    opened_with_settings();
    wbcache_close(cache);
    return 0;
}
