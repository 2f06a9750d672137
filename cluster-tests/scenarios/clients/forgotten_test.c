/* Sessions and answers are forgotten when there are too many, or when the client no longer awaits them. A
 * request that needs one gets SESSION_EXPIRED and executes nothing; the library continues with a new
 * session. So it is with the sessions of an earlier cluster. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <string.h>

#include "cluster-tests/harness/clients/asker.h"
#include "cluster-tests/harness/sql.h"
#include "proto/base/status.h"

enum {
    GROUP = 0,
    SESSIONS_KEPT = 4,
    MANY = 60,    /* more answers than are kept */
    CLIENTS = 40, /* so many that two clusters open some sessions at the same log indexes */
    LIBRARY_CALLS = 5,
    AWAIT_MS = 30000,
};

static bool limits_are_in_force(struct cluster *c, void *data)
{
    (void)data;
    struct wbcache_status *status = cluster_status(c);
    const struct wbcache_group_status *g = status == NULL ? NULL : cluster_leader_of(status, GROUP, NULL);
    bool answer = g != NULL && g->sessions == SESSIONS_KEPT;
    wbcache_status_free(status);
    return answer;
}

static void start_with_few_sessions(struct cluster *c, struct asker *a)
{
    cluster_start(
        c, &(struct cluster_options){.settings = {"limits.sessions=4", "limits.session_bytes=4096"}});
    asker_init(a, c, GROUP);
    for (unsigned i = 0; i < SESSIONS_KEPT + 2; i++) {
        asker_open_session(a);
    }
    cluster_wait(c, "the group keeps four sessions", AWAIT_MS, limits_are_in_force, NULL);
}

/* Increment @key in a session. Returns the status; *@number is the new value when it is OK. */
static enum status increment(struct asker *a, const char *key, uint64_t session, uint64_t sequence,
    uint64_t first_awaited, bool retry, int64_t *number)
{
    struct arena arena;
    arena_init(&arena);
    Wbrpc__Request *request = asker_incr(&arena, key, 1);
    asker_set_sequence(&arena, request, session, sequence, first_awaited, retry);
    const Wbrpc__Response *response = asker_ask(a, request);
    *number = response->status == STATUS_OK ? response->results[0]->number : 0;
    arena_deinit(&arena);
    return (enum status)response->status;
}

static void expect_increment(struct asker *a, const char *key, uint64_t session, uint64_t sequence,
    uint64_t first_awaited, bool retry, int64_t wanted)
{
    int64_t number;
    enum status status = increment(a, key, session, sequence, first_awaited, retry, &number);
    if (status != STATUS_OK || number != wanted) {
        fail_msg("sequence %" PRIu64 " returned %s, %" PRId64 " instead of %" PRId64, sequence,
            status_name(status), number, wanted);
    }
}

static void expect_expired(
    struct asker *a, const char *key, uint64_t session, uint64_t sequence, uint64_t first_awaited, bool retry)
{
    int64_t number;
    enum status status = increment(a, key, session, sequence, first_awaited, retry, &number);
    if (status != STATUS_SESSION_EXPIRED) {
        fail_msg(
            "sequence %" PRIu64 " returned %s instead of SESSION_EXPIRED", sequence, status_name(status));
    }
}

static void expect_number(struct asker *a, const char *key, const char *wanted)
{
    struct arena arena;
    arena_init(&arena);
    const Wbrpc__Response *response = asker_ask(a, asker_get(&arena, key));
    assert_int_equal(response->status, STATUS_OK);
    assert_true(response->results[0]->found);
    assert_int_equal(response->results[0]->value.len, strlen(wanted));
    assert_memory_equal(response->results[0]->value.data, wanted, strlen(wanted));
    arena_deinit(&arena);
}

SCENARIO(a_forgotten_session_executes_nothing)
{
    struct scenario *s = *state;
    struct asker a;
    start_with_few_sessions(&s->cluster, &a);
    char key[ASKER_KEY_BYTES];
    asker_key(&a, "forgotten", key);

    say("a session is forgotten for newer ones");
    uint64_t old = asker_open_session(&a);
    expect_increment(&a, key, old, 1, 1, false, 1);
    for (unsigned i = 0; i < SESSIONS_KEPT - 1; i++) {
        asker_open_session(&a);
    }
    expect_increment(&a, key, old, 1, 1, true, 1); /* still known, but a retry does not keep a session */
    uint64_t session = asker_open_session(&a);
    expect_expired(&a, key, old, 1, 1, true);
    expect_expired(&a, key, old, 1, 1, false);
    expect_expired(&a, key, old, 2, 1, false);
    expect_expired(&a, key, old, 2, 2, true);
    expect_expired(&a, key, old + 1000000, 1, 1, false); /* never opened */
    expect_number(&a, key, "1");

    say("answers that are no longer awaited are forgotten");
    expect_increment(&a, key, session, 1, 1, false, 2);
    expect_increment(&a, key, session, 2, 1, false, 3);
    expect_increment(&a, key, session, 5, 5, false, 4);
    expect_expired(&a, key, session, 1, 1, true);
    expect_expired(&a, key, session, 3, 3, false); /* too late to be distinguished from a retry */
    expect_increment(&a, key, session, 5, 5, true, 4);
    expect_number(&a, key, "4");

    say("the oldest answers are forgotten for space");
    for (unsigned i = 6; i < 6 + MANY; i++) {
        expect_increment(&a, key, session, i, 6, false, i - 1);
    }
    expect_increment(&a, key, session, 5 + MANY, 6, true, 4 + MANY);
    expect_expired(&a, key, session, 6, 6, true);
    expect_number(&a, key, "64");

    say("the next leader has forgotten the same");
    asker_kill_leader(&a);
    expect_increment(&a, key, session, 5 + MANY, 6, true, 4 + MANY);
    expect_expired(&a, key, session, 6, 6, true);
    expect_expired(&a, key, old, 1, 1, true);
    expect_number(&a, key, "64");
    asker_deinit(&a);
    s->passed = true;
}

SCENARIO(the_library_replaces_a_forgotten_session)
{
    struct scenario *s = *state;
    struct asker a;
    start_with_few_sessions(&s->cluster, &a);
    char key[ASKER_KEY_BYTES];
    asker_key(&a, "library", key);
    struct wbcache *cache = cluster_open_cache(&s->cluster, 0);
    for (int64_t round = 1; round <= LIBRARY_CALLS; round++) {
        int64_t sum = 0;
        uint64_t version = 0;
        int code = wbcache_incr(cache, key, strlen(key), 1, &sum, &version);
        if (code != WBCACHE_OK) {
            fail_msg("%s", wbcache_errmsg(cache));
        }
        assert_int_equal(sum, round);
        for (unsigned i = 0; i < SESSIONS_KEPT; i++) {
            asker_open_session(&a);
        }
    }
    expect_number(&a, key, "5");
    wbcache_close(cache);
    asker_deinit(&a);
    s->passed = true;
}

/* Put a new cluster at the addresses of the old one. */
static void replace_cluster(struct cluster *c, bool adopt)
{
    cluster_wait_clean(c, AWAIT_MS);
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_kill(c, node);
        cluster_empty_folder(c, node);
    }
    if (!adopt) {
        PGconn *conn = sql_connect_or_fail(c->database);
        sql_run_or_fail(conn, "SET client_min_messages = error; DROP SCHEMA wb CASCADE");
        PQfinish(conn);
    }
    cluster_start_again(c, &(struct cluster_options){.adopt = adopt});
}

/* Open @sessions, and leave an answer to sequence 1 in each. */
static void open_answered_sessions(struct asker *a, const char *name, uint64_t sessions[CLIENTS])
{
    char key[ASKER_KEY_BYTES];
    asker_key(a, name, key);
    for (unsigned i = 0; i < CLIENTS; i++) {
        sessions[i] = asker_open_session(a);
    }
    for (unsigned i = 0; i < CLIENTS; i++) {
        expect_increment(a, key, sessions[i], 1, 1, false, i + 1);
    }
}

SCENARIO(a_client_that_outlives_its_cluster_gets_no_answer_of_another)
{
    struct scenario *s = *state;
    struct asker a;
    cluster_start(&s->cluster, NULL);
    asker_init(&a, &s->cluster, GROUP);
    char key[ASKER_KEY_BYTES];
    asker_key(&a, "first", key);
    uint64_t old[CLIENTS], others[CLIENTS];
    open_answered_sessions(&a, "first", old);
    for (unsigned round = 0; round < 2; round++) {
        bool adopt = round == 0;
        say("%s", adopt ? "a new cluster adopts the database" : "a new cluster begins on a dropped schema");
        replace_cluster(&s->cluster, adopt);
        open_answered_sessions(&a, "others", others);
        for (unsigned i = 0; i < CLIENTS; i++) {
            expect_expired(&a, key, old[i], 1, 1, true);
            expect_expired(&a, key, old[i], 2, 2, false);
        }
        expect_increment(&a, key, others[0], 2, 2, false, adopt ? CLIENTS + 1 : 1);
    }
    asker_deinit(&a);
    s->passed = true;
}
