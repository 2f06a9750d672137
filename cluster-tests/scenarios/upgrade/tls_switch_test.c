/* A cluster without TLS becomes one that requires it on all ports; then it gets a secret, and another one.
 * All of it node by node, under load, in the rounds of docs/operate/peers.md. */
#include "cluster-tests/harness/scenario.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-tests/harness/address.h"
#include "cluster-tests/harness/verify.h"
#include "proto/tls/test/certificates.h"
#include "raft/peer/handshake.h"

enum { KEYS = 2000, WRITES = 20, AWAIT_MS = 60000, TEXT_BYTES = 4096, PATH_BYTES = 256 };

#define OLD_SECRET "hush-the-old-secret-of-this-cluster"
#define NEW_SECRET "hush-the-new-secret-of-this-cluster"

static char *certificates;
static struct wbcache_settings *with_tls;
static char first_config[CLUSTER_NODES_MAX + 1][TEXT_BYTES];

static FILE *open_config(const struct cluster *c, unsigned node, const char *mode)
{
    char path[PATH_BYTES];
    snprintf(path, sizeof path, "%s/node-%u.conf", c->dir, node);
    FILE *file = fopen(path, mode);
    assert_non_null(file);
    return file;
}

static void start_writing(struct scenario *s)
{
    s->load = load_start(&(struct load_config){.cluster = s->cluster.addresses,
        .settings = s->cluster.settings,
        .ledger = s->ledger,
        .groups = s->cluster.groups,
        .deadline_ms = AWAIT_MS,
        .writes_per_second = load_rate(600)});
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
}

/* Wait until @node has made such a @link to each peer since @place, and the cluster works with them. */
static void expect_links(struct scenario *s, unsigned node, long place, const char *link)
{
    for (unsigned peer = 1; peer <= s->cluster.nodes; peer++) {
        char event[64];
        snprintf(event, sizeof event, "peer-connected peer=%u %s", peer, link);
        if (peer != node) {
            cluster_log_wait(&s->cluster, node, place, WORDS(event));
        }
    }
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    cluster_wait_caught_up(&s->cluster, node);
}

/* Returns the place in the log before the signal. */
static long send_reload(struct cluster *c, unsigned node, const char *mode, const char *peers)
{
    FILE *file = open_config(c, node, "w");
    fprintf(file,
        "%stls { mode = %s certificate = \"%s/node.crt\" key = \"%s/node.key\" ca = \"%s/ca.crt\" }\n",
        first_config[node], mode, certificates, certificates, certificates);
    fprintf(file, "peers { %s }\n", peers);
    assert_int_equal(fclose(file), 0);
    long place = cluster_log_place(c, node);
    assert_true(c->pids[node] > 0 && kill(c->pids[node], SIGHUP) == 0);
    return place;
}

static void reload(struct scenario *s, unsigned node, const char *mode, const char *peers, const char *link)
{
    long place = send_reload(&s->cluster, node, mode, peers);
    expect_links(s, node, cluster_log_wait(&s->cluster, node, place, WORDS(" reloaded ")), link);
}

static void expect_refused_reload(struct cluster *c, const char *peers, const char *cause)
{
    cluster_log_wait(c, 1, send_reload(c, 1, "required", peers), WORDS(" reload-failed ", cause));
}

static void reload_each(struct scenario *s, const char *peers, const char *link)
{
    say("TLS is required, with peers { %s }", peers);
    for (unsigned node = 1; node <= s->cluster.nodes; node++) {
        reload(s, node, "required", peers, link);
    }
}

static void restart_with_optional_tls(struct scenario *s, unsigned node)
{
    char files[3][PATH_BYTES];
    snprintf(files[0], PATH_BYTES, "tls.certificate=%s/node.crt", certificates);
    snprintf(files[1], PATH_BYTES, "tls.key=%s/node.key", certificates);
    snprintf(files[2], PATH_BYTES, "tls.ca=%s/ca.crt", certificates);
    cluster_stop_node(&s->cluster, node);
    long place = cluster_log_place(&s->cluster, node);
    cluster_start_node(&s->cluster, node,
        &(struct cluster_options){.settings = {"tls.mode=optional", files[0], files[1], files[2]}});
    expect_links(s, node, place, "tls=yes proof=certificate");
}

/* Send @request without TLS, and return how many bytes come back before the node closes the connection. */
static size_t ask_in_plain(const char *address, struct bytes request, char answer[TEXT_BYTES])
{
    struct sockaddr_in to;
    assert_true(address_parse(address, &to));
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const struct timeval timeout = {.tv_sec = AWAIT_MS / 1000};
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout), 0);
    assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof to), 0);
    assert_int_equal(send(fd, request.data, request.len, MSG_NOSIGNAL), request.len);
    ssize_t n = recv(fd, answer, TEXT_BYTES - 1, MSG_WAITALL);
    close(fd);
    assert_true(n > 0);
    answer[n] = '\0';
    return (size_t)n;
}

static void expect_no_port_without_tls(unsigned node)
{
    char title[32], peer[64], client[64], redis[64], answer[TEXT_BYTES];
    snprintf(title, sizeof title, "node \"%u\"", node);
    const char *section = strstr(first_config[node], title);
    assert_true(section != NULL &&
                sscanf(section, "%*[^{]{ peer = \"%63[^\"]\" client = \"%63[^\"]\" redis = \"%63[^\"]", peer,
                    client, redis) == 3);
    struct buf hello = {0};
    struct handshake_ack ack;
    handshake_hello_encode(&(struct handshake_hello){.address = "x:1"}, &hello);
    assert_int_equal(ask_in_plain(peer, buf_bytes(&hello), answer), HANDSHAKE_ACK_HEAD_BYTES);
    handshake_ack_parse(bytes_of(answer, HANDSHAKE_ACK_HEAD_BYTES), &ack);
    assert_int_equal(ack.verdict, HANDSHAKE_TLS_REQUIRED);
    buf_deinit(&hello);

    ask_in_plain(redis, bytes_from_text("PING\r\n"), answer);
    assert_non_null(strstr(answer, "TLS"));

    struct wbcache *cache = NULL;
    const struct wbcache_options options = {.deadline_ms = AWAIT_MS};
    assert_int_equal(wbcache_open(&cache, client, &options), WBCACHE_TLS_REFUSED);
    wbcache_close(cache);
}

SCENARIO_DEFAULTS(.rounds = 1);

SCENARIO(tls_and_secrets_come_without_a_lost_or_refused_write)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, NULL);
    for (unsigned node = 1; node <= c->nodes; node++) {
        FILE *file = open_config(c, node, "r");
        assert_in_range(fread(first_config[node], 1, TEXT_BYTES, file), 1, TEXT_BYTES - 1);
        fclose(file);
    }
    s->ledger = ledger_create("switch", KEYS);
    start_writing(s);
    say("TLS becomes optional, by reloads and by a restart");
    reload(s, 1, "optional", "", "tls=no proof=none");
    reload(s, 2, "optional", "", "");
    restart_with_optional_tls(s, 3);

    say("the clients move to TLS");
    scenario_stop_load(s);
    c->settings = with_tls;
    wbcache_close(c->control);
    c->control = NULL;
    verify_cache(c, s->ledger);
    start_writing(s);

    reload_each(s, "", "tls=yes proof=certificate");
    expect_refused_reload(c, "secret = " OLD_SECRET, "no secret in common"); /* a round is skipped */
    reload_each(s, "secret = " OLD_SECRET " accept = {secret, certificate}", "tls=yes");
    reload_each(s, "secret = " OLD_SECRET " second_secret = " NEW_SECRET, "tls=yes proof=secret");
    reload_each(s, "secret = " NEW_SECRET, "tls=yes proof=secret");
    for (unsigned node = 1; node <= c->nodes; node++) {
        assert_true(cluster_log_find(c, node, 0, WORDS("reason=PROOF")) < 0);
        assert_true(cluster_log_find(c, node, 0, WORDS("hush-the")) < 0);
        expect_no_port_without_tls(node);
    }
    say("longest time without a write: %u ms", (unsigned)load_longest_gap_ms(s->load));
    scenario_stop_load(s);
    assert_int_equal(ledger_totals(s->ledger).unknown + ledger_totals(s->ledger).refused, 0);
    verify_all(c, s->ledger);
    s->passed = true;
}

int main(int argc, char **argv)
{
    certificates = test_certificates_create();
    char ca[PATH_BYTES];
    snprintf(ca, sizeof ca, "%s/ca.crt", certificates);
    with_tls = wbcache_settings_create();
    wbcache_settings_set_tls_ca(with_tls, ca);
    int failed = scenario_main(argc, argv);
    wbcache_settings_destroy(with_tls);
    test_certificates_destroy(certificates);
    return failed;
}
