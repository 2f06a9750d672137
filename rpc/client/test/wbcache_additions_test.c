/* libwbcache's calls for counters and events: what they send, their limits, retries and old nodes. */
#include <stdlib.h>
#include <string.h>

#include "proto/limits.h"
#include "proto/pb.h"
#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"
#include "rpc/client/wbcache.h"
#include "rpc/codec/request_codec.h"

#define TEXT(text) text, sizeof(text) - 1

static const struct wbcache_field two_fields[] = {{TEXT("n"), TEXT("-0.5")}, {TEXT("seen"), NULL, 0}};

/* What the fake nodes do with the next requests, and what they have seen. */
struct scene {
    unsigned drops;    /* first close the connection instead of answering, this many times */
    unsigned refusals; /* then answer with `status` and `message`, this many times */
    uint32_t status;
    const char *message;
    const char *id; /* of an event */
    Wbrpc__Request__OpCase op;
    size_t list_len;
    uint64_t first_sequence, last_sequence;
};

static enum fake_action play_scene(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    struct scene *scene = node->cluster->data;
    struct bytes list = pb_bytes(request->add->fields); /* add and append_row share a union */
    assert_true(request_is_write(request));
    assert_true(bytes_equal(pb_bytes(request->add->key), bytes_from_text("key")));
    assert_true(
        list.len > LIMIT_VALUE_BYTES || bytes_equal(list, bytes_of(TEXT("\2\0\0\0\1n\4-0.5\4seen\0"))));
    scene->op = request->op_case;
    scene->list_len = list.len;
    scene->last_sequence = request->once->sequence;
    if (scene->first_sequence == 0) {
        scene->first_sequence = request->once->sequence;
    }
    if (scene->drops > 0) {
        scene->drops--;
        return FAKE_DROP;
    }
    if (scene->refusals > 0) {
        scene->refusals--;
        response->status = scene->status;
        response->message = fake_text(scene->message);
        response->n_results = 0;
    } else if (scene->id != NULL) {
        response->results[0]->has_value = true;
        response->results[0]->value = pb_borrow(bytes_from_text(scene->id));
    }
    return FAKE_ANSWER;
}

static struct wbcache *start_scripted(struct fake_cluster *cluster, fake_script script, void *data)
{
    char addresses[128];
    struct wbcache *cache;
    struct wbcache_options options = {.deadline_ms = 30000}; /* even for a busy machine */
    fake_cluster_start(cluster, 1, script, data);
    assert_int_equal(wbcache_open(&cache, fake_cluster_addresses(cluster, addresses), &options), WBCACHE_OK);
    return cache;
}

/* After this, the test may read what the nodes' threads have written. */
static void stop_scripted(struct fake_cluster *cluster, struct wbcache *cache)
{
    wbcache_close(cache);
    fake_cluster_stop(cluster);
}

TEST(an_addition_whose_answer_is_lost_is_sent_again_with_its_sequence)
{
    struct fake_cluster cluster;
    struct scene scene = {.drops = 1};
    struct wbcache *cache = start_scripted(&cluster, play_scene, &scene);
    uint64_t version = 0;
    assert_int_equal(wbcache_add(cache, TEXT("key"), two_fields, 2, &version), WBCACHE_OK);
    assert_int_equal(version, 2); /* of the second answer */
    stop_scripted(&cluster, cache);
    assert_int_equal(scene.op, WBRPC__REQUEST__OP_ADD);
    assert_int_equal(scene.last_sequence, scene.first_sequence);
}

TEST(an_event_returns_its_id_if_that_fits)
{
    static const char *const ids[] = {
        "18446744073709551615-18446744073709551615", "18446744073709551615-184467440737095516150", NULL};
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        struct fake_cluster cluster;
        struct scene scene = {.id = ids[i]};
        struct wbcache *cache = start_scripted(&cluster, play_scene, &scene);
        char id[WBCACHE_EVENT_ID_BYTES] = "none";
        assert_int_equal(
            wbcache_append_row(cache, TEXT("key"), two_fields, 2, id), i == 0 ? WBCACHE_OK : WBCACHE_UNKNOWN);
        assert_string_equal(id, i == 0 ? ids[0] : "none");
        assert_int_equal(wbcache_append_row(cache, TEXT("key"), two_fields, 2, NULL), WBCACHE_OK);
        stop_scripted(&cluster, cache);
        assert_int_equal(scene.op, WBRPC__REQUEST__OP_APPEND_ROW);
    }
}

TEST(options_that_would_be_ignored_and_large_fields_are_not_sent)
{
    struct fake_cluster cluster;
    struct scene scene = {0};
    struct wbcache *cache = start_scripted(&cluster, play_scene, &scene);
    struct wbcache_op ops[] = {{.condition = WBCACHE_IF_ABSENT}, {.expire_after_ms = 1}, {.expire_at_ms = 1},
        {.return_old = true}, {.stale = true}};
    for (size_t i = 0; i < 2 * (sizeof ops / sizeof ops[0]); i++) {
        ops[i / 2].kind = i % 2 == 0 ? WBCACHE_OP_ADD : WBCACHE_OP_APPEND_ROW;
        assert_int_equal(wbcache_do_fields(cache, &ops[i / 2], two_fields, 2, NULL), WBCACHE_INVALID);
    }
    assert_int_equal(wbcache_add(cache, TEXT("key"), two_fields, 0, NULL), WBCACHE_INVALID);
    assert_int_equal(wbcache_append_row(cache, TEXT("key"), NULL, 1, NULL), WBCACHE_INVALID);

    char *bytes = calloc(1, LIMIT_EVENT_BYTES);
    struct wbcache_field large = {TEXT("body"), bytes, LIMIT_EVENT_BYTES};
    assert_int_equal(wbcache_append_row(cache, TEXT("key"), &large, 1, NULL), WBCACHE_TOO_BIG);
    large.value_len = LIMIT_VALUE_BYTES;
    assert_int_equal(wbcache_add(cache, TEXT("key"), &large, 1, NULL), WBCACHE_TOO_BIG);
    assert_int_equal(fake_node_requests(&cluster.nodes[0]), 0);
    assert_int_equal(wbcache_append_row(cache, TEXT("key"), &large, 1, NULL), WBCACHE_OK);
    free(bytes);
    stop_scripted(&cluster, cache);
    assert_true(scene.list_len > LIMIT_VALUE_BYTES);
}

/* What a node of release ea859f7 answers, without and with users. */
static const struct scene old_nodes[] = {
    {.refusals = 1, .status = WBCACHE_INVALID, .message = "`once` goes with writes, `stale` with reads"},
    {.refusals = 1, .status = WBCACHE_NO_PERMISSION, .message = "user shop lacks the right for this"},
};

TEST(an_old_node_is_named)
{
    for (size_t i = 0; i < sizeof old_nodes / sizeof old_nodes[0]; i++) {
        struct fake_cluster cluster;
        struct scene scene = old_nodes[i];
        struct wbcache *cache = start_scripted(&cluster, play_scene, &scene);
        assert_int_equal(wbcache_add(cache, TEXT("key"), two_fields, 2, NULL), WBCACHE_INVALID);
        assert_non_null(strstr(wbcache_errmsg(cache), "is too old"));
        assert_non_null(strstr(wbcache_errmsg(cache), cluster.nodes[0].address));
        stop_scripted(&cluster, cache);
    }
}

TEST(a_missing_right_is_not_taken_for_an_old_node)
{
    struct fake_cluster cluster;
    struct scene scene = {
        .refusals = 1, .status = WBCACHE_NO_PERMISSION, .message = "user shop lacks the right write"};
    struct wbcache *cache = start_scripted(&cluster, play_scene, &scene);
    assert_int_equal(wbcache_add(cache, TEXT("key"), two_fields, 2, NULL), WBCACHE_NO_PERMISSION);
    stop_scripted(&cluster, cache);
}

TEST(an_old_node_does_not_end_a_write_that_may_have_been_executed)
{
    for (size_t i = 0; i < sizeof old_nodes / sizeof old_nodes[0]; i++) {
        struct fake_cluster cluster;
        struct scene scene = old_nodes[i];
        scene.drops = 1;
        struct wbcache *cache = start_scripted(&cluster, play_scene, &scene);
        assert_int_equal(wbcache_append_row(cache, TEXT("key"), two_fields, 2, NULL), WBCACHE_OK);
        assert_int_equal(fake_node_requests(&cluster.nodes[0]), 3);
        stop_scripted(&cluster, cache);
        assert_int_equal(scene.last_sequence, scene.first_sequence);
    }
}

/* As for a row that was only added to: the followers send a stale read to the leader, node 1. */
static enum fake_action redirect_to_leader(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    (void)request;
    if (node->id != 1) {
        response->status = WBCACHE_NOT_LEADER;
        response->leader = node->cluster->nodes[0].address;
        response->n_results = 0;
    }
    return FAKE_ANSWER;
}

TEST(a_stale_read_that_a_follower_redirects_goes_to_the_leader)
{
    struct fake_cluster cluster;
    struct wbcache *cache = start_scripted(&cluster, redirect_to_leader, NULL);
    struct wbcache_op op = {.kind = WBCACHE_OP_GET, .key = "key", .key_len = 3, .stale = true};
    /* The first reads may go to the leader, while the followers are being connected. */
    for (unsigned calls = 0, redirected = 0; redirected < 6; calls++) {
        assert_int_equal(wbcache_do(cache, &op, NULL), WBCACHE_OK);
        unsigned now = fake_node_requests(&cluster.nodes[1]) + fake_node_requests(&cluster.nodes[2]);
        assert_true(now <= redirected + 1); /* no second follower was asked */
        assert_true(calls < 100000);
        redirected = now;
    }
    stop_scripted(&cluster, cache);
}
