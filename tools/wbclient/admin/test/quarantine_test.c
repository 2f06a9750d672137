/* wbclient's `quarantine` against fake nodes, whose quarantine changes after the first listing. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "proto/pb.h"
#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"

enum { HOUR_MS = 3600 * 1000, ROWS = 4 };

/* Each key is one letter, and has had an unflushed write for an hour. The first listing shows only "a". */
static const struct {
    const char *key;
    uint64_t refused_ms;
    bool written_since;
} rows[ROWS] = {{"a", HOUR_MS, false}, {"b", HOUR_MS, false}, {"c", 0, false}, {"d", HOUR_MS, true}};

struct seen {
    unsigned listings;
    char dropped[64]; /* the keys */
};

/* The answer is static: the nodes answer one at a time, under the cluster's lock. */
static enum fake_action script(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    static Wbrpc__QuarantineReply reply;
    static Wbrpc__QuarantinedKey keys[ROWS], *list[ROWS];
    struct seen *seen = node->cluster->data;
    const Wbrpc__Quarantine *asked = request->quarantine;
    wbrpc__quarantine_reply__init(&reply);
    response->quarantine = &reply;
    if (asked->action == WBRPC__QUARANTINE_ACTION__DROP) {
        for (size_t i = 0; i < asked->n_keys; i++) {
            strncat(seen->dropped, (const char *)asked->keys[i].data, 1);
        }
        reply.total = asked->n_keys;
        return FAKE_ANSWER;
    }
    size_t shown = seen->listings++ == 0 ? 1 : ROWS;
    reply.keys = list;
    for (size_t i = 0; i < shown; i++) {
        if (strstr(seen->dropped, rows[i].key) != NULL) {
            continue;
        }
        Wbrpc__QuarantinedKey *key = list[reply.n_keys++] = &keys[i];
        wbrpc__quarantined_key__init(key);
        key->key = pb_borrow(bytes_from_text(rows[i].key));
        key->refused_version = 1;
        key->version = rows[i].written_since ? 2 : 1;
        key->sqlstate = fake_text("23514");
        key->message = fake_text("refused");
        key->since_ms = HOUR_MS;
        key->refused_ms = rows[i].refused_ms;
    }
    reply.total = reply.n_keys;
    return FAKE_ANSWER;
}

static void expect_dropped(
    enum fake_action (*answer)(struct fake_node *, const Wbrpc__Request *, Wbrpc__Response *),
    const char *selection, const char *keys)
{
    struct fake_cluster cluster;
    struct seen seen = {0};
    char command[4096];
    fake_cluster_start(&cluster, 1, answer, &seen);
    snprintf(command, sizeof command, "'%s' --cluster %s quarantine drop --yes %s", WBCLIENT,
        cluster.nodes[0].address, selection);
    int ended = system(command);
    fake_cluster_stop(&cluster);
    assert_true(WIFEXITED(ended) && WEXITSTATUS(ended) == 0);
    assert_string_equal(seen.dropped, keys);
}

TEST(a_row_that_was_not_listed_is_dropped_only_if_its_value_was_refused_before)
{
    expect_dropped(script, "--all", "ab");
    expect_dropped(script, "--sqlstate 23514", "ab");
    expect_dropped(script, "a", "a");
}

/* The flush is retrying the row during the first eight listings. */
static enum fake_action script_of_slow_retry(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    struct seen *seen = node->cluster->data;
    enum fake_action action = script(node, request, response);
    if (request->quarantine->action == WBRPC__QUARANTINE_ACTION__DROP && seen->listings <= 8) {
        seen->dropped[0] = '\0';
        response->quarantine->total = 0;
    }
    return action;
}

TEST(a_row_is_dropped_when_its_retry_has_ended)
{
    expect_dropped(script_of_slow_retry, "a", "a");
}

/* The first listing has one row that waits to be discarded, and later listings have none. */
static enum fake_action script_of_discard(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    enum fake_action action = script(node, request, response);
    const struct seen *seen = node->cluster->data;
    Wbrpc__QuarantineReply *reply = response->quarantine;
    reply->keys[0]->has_to_discard = reply->keys[0]->to_discard = 1;
    reply->total = reply->n_keys = seen->listings == 1 ? 1 : 0;
    return action;
}

TEST(a_retried_row_that_may_have_been_discarded_is_not_called_flushed)
{
    struct fake_cluster cluster;
    struct seen seen = {0};
    char command[4096];
    fake_cluster_start(&cluster, 1, script_of_discard, &seen);
    snprintf(command, sizeof command,
        "'%s' --cluster %s --json quarantine retry a | grep flushed-or-discarded", WBCLIENT,
        cluster.nodes[0].address);
    int ended = system(command);
    fake_cluster_stop(&cluster);
    assert_int_equal(ended, 0);
}
