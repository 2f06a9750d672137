/* A handle that was opened when the cluster had one group, against nodes whose groups have split since. */
#include <string.h>

#include "proto/pb.h"
#include "proto/slot.h"
#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"
#include "rpc/client/wbcache.h"

/* Of four groups, the slots of these keys (3300, 11298, 7365, 15495) are in the groups 0, 1, 2 and 3. */
static const char keys[] = "bdca";

/* Under the cluster's lock. */
struct splits {
    struct fake_cluster cluster;
    struct wbcache *cache;
    unsigned served[4];    /* requests that each group has executed */
    unsigned keys_served;  /* in them */
    unsigned lose_answers; /* execute so many requests without an answer, and split meanwhile */
    Wbrpc__Once onces[8];  /* of the executed writes */
    unsigned n_onces;
    unsigned quarantined; /* rows in each group, which are listed one by one */
};

static void set_groups(struct fake_cluster *c, unsigned groups)
{
    c->group_count = groups;
    for (unsigned g = 0; g < groups; g++) {
        c->leaders[g] = g % FAKE_NODES + 1;
    }
}

static size_t keys_of_request(const Wbrpc__Request *r, struct bytes out[4])
{
    size_t n = 0;
    for (; r->op_case == WBRPC__REQUEST__OP_SET && n < r->set->n_entries; n++) {
        out[n] = pb_bytes(r->set->entries[n]->key);
    }
    for (; r->op_case == WBRPC__REQUEST__OP_GET && n < r->get->n_keys; n++) {
        out[n] = pb_bytes(r->get->keys[n]);
    }
    for (; r->op_case == WBRPC__REQUEST__OP_QUARANTINE && n < r->quarantine->n_keys; n++) {
        out[n] = pb_bytes(r->quarantine->keys[n]);
    }
    return n;
}

/* UINT32_MAX: @r names no group. */
static uint32_t named_group(const Wbrpc__Request *r)
{
    switch (r->op_case) {
    case WBRPC__REQUEST__OP_FLUSH:
        return r->flush->group;
    case WBRPC__REQUEST__OP_WAIT:
        return r->wait->group;
    case WBRPC__REQUEST__OP_SCAN_ALL:
        return r->scan_all->group;
    case WBRPC__REQUEST__OP_FLUSH_CONTROL:
        return r->flush_control->group;
    case WBRPC__REQUEST__OP_VERIFY:
        return r->verify->group;
    case WBRPC__REQUEST__OP_QUARANTINE:
        return r->quarantine->group;
    default:
        return UINT32_MAX;
    }
}

/* Set the group and the status of @response by the rules in docs/reference/protocol.md. */
static void route_request(struct fake_node *node, const Wbrpc__Request *r, Wbrpc__Response *response)
{
    struct fake_cluster *c = node->cluster;
    struct slot_map now = {1, c->group_count}, known = {1, r->groups_known};
    struct bytes of_request[4];
    size_t n = keys_of_request(r, of_request);
    uint32_t group = named_group(r);
    bool cross = group != UINT32_MAX && slot_map_range(now, group).end != slot_map_range(known, group).end;
    for (size_t i = 0; i < n; i++) {
        uint32_t of_key = slot_map_group(now, slot_of(of_request[i]));
        cross = cross || (group != UINT32_MAX && of_key != group);
        group = of_key;
    }
    response->has_group_count = now.groups > known.groups;
    response->group_count = now.groups;
    response->has_group = 1;
    response->group = group;
    if (cross) {
        response->status = WBCACHE_CROSS_GROUP;
    } else if (r->stale) {
        assert_int_not_equal(node->id, (group + 2) % FAKE_NODES + 1); /* which does not hold the group */
    } else if (node->id != c->leaders[group]) {
        response->status = WBCACHE_NOT_LEADER;
        response->leader = c->nodes[c->leaders[group] - 1].address;
    }
}

static enum fake_action split_script(
    struct fake_node *node, const Wbrpc__Request *r, Wbrpc__Response *response)
{
    static Wbrpc__ScanReply scan = WBRPC__SCAN_REPLY__INIT;
    static Wbrpc__VerifyReply verify = WBRPC__VERIFY_REPLY__INIT;
    static Wbrpc__FlushSettings settings = WBRPC__FLUSH_SETTINGS__INIT;
    static Wbrpc__FlushControlReply control = WBRPC__FLUSH_CONTROL_REPLY__INIT;
    static Wbrpc__QuarantineReply quarantine = WBRPC__QUARANTINE_REPLY__INIT;
    static Wbrpc__QuarantinedKey row = WBRPC__QUARANTINED_KEY__INIT, *rows[] = {&row};
    struct splits *s = node->cluster->data;
    struct bytes of_request[4];
    route_request(node, r, response);
    if (response->status != WBCACHE_OK) {
        return FAKE_ANSWER;
    }
    s->served[response->group]++;
    s->keys_served += (unsigned)keys_of_request(r, of_request);
    if (r->once != NULL) {
        s->onces[s->n_onces++] = *r->once;
    }
    if (s->lose_answers > 0) {
        s->lose_answers--;
        set_groups(node->cluster, 4);
        return FAKE_DROP;
    }
    control.settings = control.set = &settings;
    control.has_acknowledged = control.acknowledged = verify.looked = 1;
    quarantine.total = s->quarantined > 0 ? s->quarantined : keys_of_request(r, of_request);
    quarantine.n_keys = s->quarantined > 0;
    quarantine.keys = rows;
    response->scan = &scan;
    response->verify = &verify;
    response->flush_control = &control;
    response->quarantine = &quarantine;
    return FAKE_ANSWER;
}

static void open_with_one_group(struct splits *s)
{
    char addresses[128];
    *s = (struct splits){0};
    fake_cluster_start(&s->cluster, 1, split_script, s);
    s->cluster.groups_at_birth = 1;
    assert_int_equal(
        wbcache_open(&s->cache, fake_cluster_addresses(&s->cluster, addresses), NULL), WBCACHE_OK);
}

static void split_into_four(struct splits *s)
{
    pthread_mutex_lock(&s->cluster.lock);
    set_groups(&s->cluster, 4);
    pthread_mutex_unlock(&s->cluster.lock);
}

static void begin(struct splits *s)
{
    open_with_one_group(s);
    split_into_four(s);
}

/* Stop, and check how many requests each group has executed. */
static void end(struct splits *s, unsigned g0, unsigned g1, unsigned g2, unsigned g3)
{
    wbcache_close(s->cache);
    fake_cluster_stop(&s->cluster);
    assert_memory_equal(s->served, ((unsigned[]){g0, g1, g2, g3}), sizeof s->served);
}

static void make_items(struct wbcache_item items[4])
{
    for (unsigned i = 0; i < 4; i++) {
        items[i] = (struct wbcache_item){.key = &keys[3 - i], .key_len = 1};
    }
}

TEST(flush_and_scan_include_the_groups_that_have_split_off)
{
    struct splits s;
    begin(&s);
    assert_int_equal(wbcache_flush(s.cache), WBCACHE_OK);
    end(&s, 1, 1, 1, 1);
    begin(&s);
    for (struct wbcache_scan scan = {0}; !scan.done;) {
        assert_int_equal(wbcache_scan_all(s.cache, &scan), WBCACHE_OK);
    }
    end(&s, 1, 1, 1, 1);
}

TEST(position_from_another_handle_can_be_awaited)
{
    struct splits s;
    begin(&s);
    assert_int_equal(wbcache_wait(s.cache, 3, 17, NULL), WBCACHE_OK);
    end(&s, 0, 0, 0, 1);
}

TEST(loop_over_an_old_number_of_groups_leaves_none_out)
{
    struct splits s;
    struct wbcache_verify verify = {.one_group = true};
    uint64_t rows = 0;
    unsigned count = 0;
    begin(&s);
    assert_int_equal(wbcache_acknowledge_loss(s.cache, 0, &rows), WBCACHE_OK);
    assert_int_equal(rows, 4);
    assert_int_equal(wbcache_verify_all(s.cache, &verify, NULL, NULL), WBCACHE_OK);
    assert_int_equal(verify.looked, 4);
    assert_int_equal(verify.group, 0);
    /* With the present number, a group is only itself. */
    assert_int_equal(wbcache_group_count(s.cache, &count), WBCACHE_OK);
    assert_int_equal(count, 4);
    assert_int_equal(wbcache_flush_control(s.cache, 1, NULL, true, NULL), WBCACHE_OK);
    end(&s, 2, 3, 2, 2);
}

TEST(calls_with_many_keys_are_divided_again)
{
    struct splits s;
    struct wbcache_item items[4];
    make_items(items);
    begin(&s);
    assert_int_equal(wbcache_mset(s.cache, items, 4), WBCACHE_OK);
    end(&s, 1, 1, 1, 1);
    assert_int_equal(s.keys_served, 4);

    const struct wbcache_key names[] = {{&keys[3], 1}, {&keys[2], 1}, {&keys[1], 1}, {&keys[0], 1}};
    uint64_t count = 0;
    begin(&s);
    assert_int_equal(wbcache_quarantine_drop(s.cache, names, 4, &count), WBCACHE_OK);
    assert_int_equal(count, 4);
    end(&s, 1, 1, 1, 1);
}

TEST(list_of_the_quarantine_begins_its_group_again_after_a_split)
{
    struct splits s;
    struct wbcache_quarantine list = {0};
    size_t rows = 0;
    open_with_one_group(&s);
    s.quarantined = 2;
    assert_int_equal(wbcache_quarantine_list(s.cache, &list), WBCACHE_OK);
    split_into_four(&s);
    for (; !list.done; rows += list.n) {
        assert_int_equal(wbcache_quarantine_list(s.cache, &list), WBCACHE_OK);
    }
    assert_int_equal(rows, 8);
    end(&s, 4, 2, 2, 2);
}

TEST(retry_in_the_offshoot_keeps_its_number_and_new_writes_get_a_new_session)
{
    struct splits s;
    open_with_one_group(&s);
    s.lose_answers = 1;
    assert_int_equal(wbcache_set(s.cache, &keys[1], 1, "v", 1, NULL), WBCACHE_OK);
    assert_int_equal(wbcache_set(s.cache, &keys[1], 1, "w", 1, NULL), WBCACHE_OK);
    assert_int_equal(wbcache_set(s.cache, &keys[0], 1, "x", 1, NULL), WBCACHE_OK);
    end(&s, 2, 2, 0, 0);
    assert_true(s.onces[1].session == s.onces[0].session && s.onces[1].retry);
    assert_true(s.onces[1].sequence == 1 && s.onces[1].first_awaited == 1);
    assert_true(s.onces[2].session != s.onces[0].session);
    assert_true(s.onces[3].session == s.onces[0].session && s.onces[3].first_awaited == 2);
}

TEST(retry_whose_keys_now_lie_in_two_groups_is_unknown)
{
    struct splits s;
    struct wbcache_item items[4];
    make_items(items);
    open_with_one_group(&s);
    s.lose_answers = 1;
    assert_int_equal(wbcache_mset(s.cache, items, 4), WBCACHE_UNKNOWN);
    end(&s, 1, 0, 0, 0);
}

TEST(stale_reads_go_only_to_nodes_that_hold_the_group)
{
    struct splits s;
    unsigned count;
    begin(&s);
    assert_int_equal(wbcache_group_count(s.cache, &count), WBCACHE_OK);
    for (unsigned i = 0; i < 40; i++) {
        struct wbcache_op get = {.kind = WBCACHE_OP_GET, .key = &keys[i / 10], .key_len = 1, .stale = true};
        assert_int_equal(wbcache_do(s.cache, &get, NULL), WBCACHE_OK);
    }
    end(&s, 10, 10, 10, 10);
}
