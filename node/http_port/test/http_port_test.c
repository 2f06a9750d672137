/* The pure parts of the HTTP port: requests, metrics, the overview. */
#include <string.h>

#include "node/http_port/metrics.h"
#include "node/http_port/test/test_status.h"
#include "proto/test/test.h"
#include "rpc/codec/http_message.h"

#define assert_text(b, text) assert_true(bytes_equal(b, bytes_from_text(text)))
#define assert_has(b, text)  assert_non_null(memmem((b).data, (b).len, text, strlen(text)))

TEST(a_request_is_complete_with_its_last_byte)
{
    struct bytes input =
        bytes_from_text("GET /a?b HTTP/1.1\r\nhOST: [::1]:80\r\nAuthorization: basic YTpiOmM= \r\n\r\nGET");
    struct http_head head;
    for (size_t len = 0; len < input.len - 3; len++) {
        assert_false(http_head_parse(bytes_of(input.data, len), &head));
    }
    assert_true(http_head_parse(input, &head) && head.keep_alive);
    assert_int_equal(head.len, input.len - 3);
    assert_text(head.path, "/a");
    assert_text(head.host, "::1");
    uint8_t room[HTTP_HEAD_BYTES_MAX];
    struct bytes name, password;
    assert_true(http_basic_decode(head.authorization, room, &name, &password));
    assert_text(name, "a");
    assert_text(password, "b:c");
}

TEST(refuses_bodies_and_what_is_ambiguous)
{
    static const struct {
        const char *request;
        unsigned code;
    } rows[] = {
        {"POST / HTTP/1.1\r\n\r\n", 405},
        {"GET / HTTP/1.1\r\nContent-Length: 1\r\n\r\n", 413},
        {"GET / HTTP/1.1\r\nContent-Length: 0\r\n\r\n", 0},
        {"GET / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n", 413},
        {"GET / HTTP/1.1\r\nConnection: upgrade\r\nUpgrade: h2c\r\n\r\n", 0},
        {"GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n", 400},
        {"GET / HTTP/2.0\r\n\r\n", 400},
        {"\x16\x03", 400},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct http_head head;
        assert_true(http_head_parse(bytes_from_text(rows[i].request), &head));
        assert_int_equal(head.refusal, rows[i].code);
    }
    for (int over = 0; over <= 1; over++) {
        struct buf request = {0};
        struct http_head head;
        buf_printf(&request, "GET /%0*d HTTP/1.1\r\n\r\n", HTTP_HEAD_BYTES_MAX - 18 + over, 0);
        assert_true(http_head_parse(buf_bytes(&request), &head));
        assert_int_equal(head.refusal, over ? 431 : 0);
        buf_deinit(&request);
    }
}

TEST(each_field_of_the_status_has_one_row)
{
    const ProtobufCMessageDescriptor *messages[METRIC_EXTRA] = {
        [METRIC_NODE] = &wbrpc__status_reply__descriptor,
        [METRIC_UPGRADE] = &wbrpc__upgrade_status__descriptor,
        [METRIC_GROUP] = &wbrpc__group_status__descriptor,
        [METRIC_SETTINGS] = &wbrpc__flush_settings__descriptor,
        [METRIC_TABLE] = &wbrpc__table_status__descriptor,
        [METRIC_TABLE_WORK] = &wbrpc__table_work__descriptor,
    };
    for (enum metric_source source = 0; source < METRIC_EXTRA; source++) {
        for (unsigned f = 0; f < messages[source]->n_fields; f++) {
            const char *field = messages[source]->fields[f].name;
            unsigned rows = 0;
            for (size_t i = 0; i < metric_row_count; i++) {
                rows += metric_rows[i].source == source && strcmp(metric_rows[i].field, field) == 0;
            }
            if (rows != 1) {
                fail_msg("%s.%s has %u rows in metric_rows.c", messages[source]->name, field, rows);
            }
        }
    }
}

TEST(metrics_have_seconds_and_cumulative_buckets)
{
    Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
    status.uptime_ms = 12034;
    status.version = TEXT("1\"\n");
    struct latency_histogram histogram = {0};
    latency_add(&histogram, 1);
    latency_add(&histogram, 64);
    latency_add(&histogram, 20 * 1000 * 1000);
    struct buf out = {0};
    metrics_write(&status, &(struct metric_extras){.nodes = 3}, &out);
    metrics_write_latency(&(struct metrics_port){"redis", &out}, "get", &histogram);
    assert_has(out, "\nwbcache_uptime_seconds 12.034\n");
    assert_has(out, "\nwbcache_build_info{version=\"1??\"} 1\n");
    assert_has(out, "\nwbcache_nodes 3\n");
    assert_has(out, "le=\"0.000032\"} 1\n");
    assert_has(out, "le=\"0.000064\"} 2\n");
    assert_has(out, "le=\"+Inf\"} 3\n");
    assert_has(out, "_sum{port=\"redis\",command=\"get\"} 20.000065\n");
    buf_deinit(&out);
}

TEST(the_flush_error_of_a_former_leader_is_no_metric)
{
    Wbrpc__GroupStatus group = WBRPC__GROUP_STATUS__INIT;
    Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
    status.n_groups = 1;
    status.groups = &(Wbrpc__GroupStatus *){&group};
    group.flush_error_class = TEXT("outage");
    for (int leads = 0; leads <= 1; leads++) {
        struct buf out = {0};
        group.flush_state = TEXT(leads ? "backoff" : "off");
        metrics_write(&status, &(struct metric_extras){0}, &out);
        assert_int_equal(strstr((char *)out.data, "outage") != NULL, leads);
        buf_deinit(&out);
    }
}

TEST(a_write_counts_once_and_reads_on_every_node)
{
    struct overview o;
    test_overview_init(&o, 3);
    test_tell(&o, 2, 0, (Wbrpc__GroupStatus){.ready = 1, .leader_id = 2});
    test_tell(&o, 1, 2000, (Wbrpc__GroupStatus){.writes_applied = 100, .hits = 4});
    test_tell(&o, 2, 2000, (Wbrpc__GroupStatus){.ready = 1, .writes_applied = 100, .hits = 10});
    test_tell(&o, 3, 1000, (Wbrpc__GroupStatus){.leader_id = 2});
    test_tell(&o, 3, 2000, (Wbrpc__GroupStatus){.ready = 1, .writes_applied = 9000}); /* caught up */
    assert_int_equal(o.samples[0].rates.writes, 50);
    assert_int_equal(o.samples[0].rates.reads, 7);
    test_tell(&o, 2, 3000, (Wbrpc__GroupStatus){.ready = 1}); /* restarted */
    assert_int_equal(o.samples[0].rates.reads, 2);
    overview_deinit(&o);
}

TEST(writes_that_share_a_log_entry_all_count)
{
    struct overview o;
    test_overview_init(&o, 3);
    Wbrpc__GroupStatus leader = {.ready = 1, .has_table_writes = 1};
    test_tell(&o, 2, 0, leader);
    leader.writes_applied = 10;
    leader.table_writes = 300;
    test_tell(&o, 2, 1000, leader);
    assert_int_equal(o.samples[0].rates.writes, 300);
    overview_deinit(&o);
}

TEST(the_newest_leader_speaks_for_a_group_until_it_is_silent)
{
    struct overview o;
    test_overview_init(&o, 3);
    test_tell(&o, 2, 0, (Wbrpc__GroupStatus){.ready = 1, .term = 5});
    test_tell(&o, 3, 0, (Wbrpc__GroupStatus){.ready = 1, .term = 4});
    const Wbrpc__GroupStatus *groups[LIMIT_GROUPS];
    overview_groups(&o, 1, groups);
    assert_int_equal(groups[0]->term, 5);
    overview_groups(&o, OVERVIEW_TICK_MS + OVERVIEW_SILENCE_MS, groups);
    assert_false(groups[0]->ready);
    overview_deinit(&o);
}

TEST(the_history_keeps_the_newest_samples)
{
    struct overview o;
    test_overview_init(&o, 3);
    for (uint64_t ms = 1; ms <= 1000; ms++) {
        overview_tick(&o, ms);
        test_tell(&o, 1, ms, (Wbrpc__GroupStatus){.oldest_dirty_ms = ms});
    }
    struct buf out = {0};
    overview_write_json(&o, &(struct overview_viewer){0}, 1000, &out);
    assert_has(out, "[[299,0,0,0,701,");
    assert_has(out, ",[0,0,0,0,1000,0,null,null,null]]");
    buf_deinit(&out);
    overview_deinit(&o);
}
