/* A handle follows the list of nodes. */
#include <unistd.h>

#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"
#include "rpc/client/wbcache.h"

static enum fake_action answer(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    return FAKE_ANSWER;
}

static void set_list(struct fake_cluster *c, uint64_t tag, uint64_t version, unsigned nodes)
{
    pthread_mutex_lock(&c->lock);
    c->cluster_tag = tag;
    c->members_version = version;
    c->unlisted = FAKE_NODES - nodes;
    pthread_mutex_unlock(&c->lock);
}

static size_t known_nodes(struct wbcache *cache)
{
    struct wbcache_status *status;
    (void)wbcache_status(cache, &status);
    size_t n = status->n_nodes;
    wbcache_status_free(status);
    return n;
}

static size_t known_after_reconnect(struct fake_cluster *c, struct wbcache *cache)
{
    fake_node_goodbye(&c->nodes[0]);
    assert_int_equal(wbcache_upgrade_control(cache, true), WBCACHE_OK);
    return known_nodes(cache);
}

TEST(new_nodes_are_learnt_unasked_and_only_a_newer_list_drops_them)
{
    struct fake_cluster c;
    struct wbcache *cache;
    fake_cluster_start(&c, 1, answer, NULL);
    set_list(&c, 7, 0, 1);
    assert_int_equal(wbcache_open(&cache, c.nodes[0].address, NULL), WBCACHE_OK);
    set_list(&c, 7, 5, 3);
    for (unsigned i = 0; known_nodes(cache) != 3; i++) { /* these statuses have no list */
        assert_true(i < 600);
        usleep(50 * 1000);
    }
    set_list(&c, 7, 4, 1);
    assert_int_equal(known_after_reconnect(&c, cache), 3);
    set_list(&c, 7, 6, 2);
    assert_int_equal(known_after_reconnect(&c, cache), 2);
    set_list(&c, 8, 0, 3); /* a new cluster at the same addresses */
    assert_int_equal(known_after_reconnect(&c, cache), 3);
    wbcache_close(cache);
    fake_cluster_stop(&c);
}
