/* Nodes with host names, and a name server that answers when the test says so. A call that waited for it
 * would hang the test. */
#include <netdb.h>
#include <semaphore.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"
#include "rpc/client/wbcache.h"

enum { SHORT_MS = 50, LONG_MS = 30000 };

static sem_t asked, may_answer, answered;
static struct fake_cluster cluster;
static char named[64]; /* the address of the first node */
static const struct wbcache_options impatient = {.deadline_ms = SHORT_MS, .connect_timeout_ms = SHORT_MS / 5};

__typeof__(getaddrinfo) __real_getaddrinfo, __wrap_getaddrinfo;
int __wrap_getaddrinfo(
    const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **out)
{
    if ((hints->ai_flags & AI_NUMERICHOST) != 0) {
        return __real_getaddrinfo(host, port, hints, out);
    }
    sem_post(&asked);
    sem_wait(&may_answer);
    int code = __real_getaddrinfo("127.0.0.1", port, hints, out);
    sem_post(&answered);
    return code;
}

static void answer_question(void)
{
    sem_wait(&asked);
    sem_post(&may_answer);
    sem_wait(&answered);
}

static enum fake_action answer(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    return FAKE_ANSWER;
}

static int setup(void **state)
{
    fake_cluster_start(&cluster, 1, answer, NULL);
    snprintf(named, sizeof named, "node.invalid:%u", cluster.nodes[0].port);
    return sem_init(&asked, 0, 0) + sem_init(&may_answer, 0, 0) + sem_init(&answered, 0, 0);
}

/* Fails if there were more questions than the test has answered. */
static int teardown(void **state)
{
    fake_cluster_stop(&cluster);
    return sem_trywait(&asked) == 0;
}

static int set_patiently(struct wbcache *cache)
{
    wbcache_set_deadline(cache, LONG_MS);
    return wbcache_set(cache, "k", 1, "v", 1, NULL);
}

TEST_WITH(neither_a_deadline_nor_the_close_waits_for_the_name_server, setup, teardown)
{
    struct wbcache *cache;
    assert_int_equal(wbcache_open(&cache, named, &impatient), WBCACHE_UNAVAILABLE);
    assert_non_null(strstr(wbcache_errmsg(cache), "the name server does not answer"));
    wbcache_close(cache);
    answer_question();
}

TEST_WITH(a_node_with_an_ip_address_serves_meanwhile, setup, teardown)
{
    char both[128];
    snprintf(both, sizeof both, "%s,%s", named, cluster.nodes[1].address);
    struct wbcache *cache;
    assert_int_equal(
        wbcache_open(&cache, both, &(struct wbcache_options){.deadline_ms = LONG_MS}), WBCACHE_OK);
    assert_int_equal(set_patiently(cache), WBCACHE_OK);
    wbcache_close(cache);
    answer_question();
}

TEST_WITH(an_answer_that_comes_after_the_connect_timeout_is_used, setup, teardown)
{
    struct wbcache *cache;
    const struct wbcache_options options = {.deadline_ms = 1300};
    assert_int_equal(wbcache_open(&cache, named, &options), WBCACHE_UNAVAILABLE);
    answer_question();
    assert_int_equal(set_patiently(cache), WBCACHE_OK);
    wbcache_close(cache);
}

TEST_WITH(the_child_of_a_fork_asks_again, setup, teardown)
{
    struct wbcache *cache;
    assert_int_equal(
        wbcache_open(&cache, named, &(struct wbcache_options){.deadline_ms = SHORT_MS}), WBCACHE_UNAVAILABLE);
    sem_wait(&asked);
    pid_t child = fork();
    if (child == 0) {
        sem_init(&may_answer, 0, 100);
        _exit(set_patiently(cache));
    }
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
    wbcache_close(cache);
    sem_post(&asked);
    answer_question();
}
