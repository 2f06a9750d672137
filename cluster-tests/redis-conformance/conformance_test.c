/* Sends the same commands to wbcache and to a real redis-server and compares every reply. See README.md. */
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/redis-conformance/mapped_tables.h"
#include "cluster-tests/redis-conformance/random_part.h"
#include "cluster-tests/redis-conformance/reference.h"
#include "cluster-tests/redis-conformance/script_part.h"
#include "cluster-tests/redis-conformance/show.h"
#include "cluster-tests/harness/scenario.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/test/seed.h"

enum {
    SEQUENCES = 8000,
    MAPPED = 1000,
    LANES = 128,
    SHOWN = 10,
    OUTPUT_BYTES = 16384,
    ADDRESSES_BYTES = 512
};

static const char *const script_names[] = {
    "strings.resp",
    "numbers.resp",
    "bits.resp",
    "hyperloglog.resp",
    "lists.resp",
    "hashes.resp",
    "sets.resp",
    "zsets.resp",
    "streams.resp",
    "keys.resp",
    "expiry.resp",
    "transactions.resp",
    "lua.resp",
    "connection.resp",
    "server.resp",
    "monitoring.resp",
    "protocol.resp",
    "refused.resp",
    "plain.resp",
    "valkey.resp",
};
enum { SCRIPTS = sizeof script_names / sizeof script_names[0] };

struct options {
    uint64_t seed, sequences, mapped, sequence;
    uint32_t run_id;   /* part of the tags of all keys */
    bool one_sequence; /* only the sequence with this number */
    unsigned lanes, shown;
    const char *peer;   /* another server, compared instead of a cluster of ours */
    const char *ours;   /* a running cluster */
    const char *script; /* only that file */
    bool plain;         /* a follower's plain port, and references without cluster mode */
    bool lockstep;
    bool valkey; /* the reference is Valkey */
    bool keep;
};

static struct conformance {
    struct options options;
    struct reference redis, valkey;
    struct cluster cluster;
    struct mapped_tables tables; /* its conn is NULL until they exist */
    char ours[ADDRESSES_BYTES];
    bool is_wbcache;
    struct script scripts[SCRIPTS];
    bool started;
} conformance;

/* ---- Setup ---- */

/* Take the addresses from a line of tools/cluster env that begins with @assignment. */
static void find_addresses(struct conformance *c, const char *assignment)
{
    char *output = xmalloc(OUTPUT_BYTES);
    int code = cluster_tool(&c->cluster, (const char *const[]){"env", NULL}, output, OUTPUT_BYTES);
    const char *at = strstr(output, assignment);
    if (code == 0 && at != NULL) {
        at += strlen(assignment);
        at += *at == '\'';
        snprintf(c->ours, sizeof c->ours, "%.*s", (int)strcspn(at, "'\n"), at);
    }
    free(output);
    assert_string_not_equal(c->ours, "");
}

static void start_plain_cluster(struct conformance *c)
{
    /* The follower must stay a follower. */
    cluster_start(
        &c->cluster, &(const struct cluster_options){.groups = "1",
                         .settings = {"raft.spread_stable_ms=0", "redis.request_timeout_ms=30000"}});
    find_addresses(c, "WBCACHE_REDIS_PLAIN=");
    const char *follower = c->ours;
    if (cluster_leader(&c->cluster, 0) == 1) {
        follower += strcspn(follower, ",") + 1;
    }
    size_t len = strcspn(follower, ",");
    memmove(c->ours, follower, len);
    c->ours[len] = '\0';
}

static bool read_scripts(struct conformance *c)
{
    for (unsigned i = 0; i < SCRIPTS; i++) {
        char path[512], error[512];
        snprintf(path, sizeof path, "%s/%s", WB_REDIS_SCRIPTS, script_names[i]);
        if (!script_read(&c->scripts[i], path, error, sizeof error)) {
            show("%s: %s", script_names[i], error);
            return false;
        }
    }
    return true;
}

static bool start_reference(struct reference *r, enum reference_kind kind, const char *name)
{
    char error[256];
    if (!reference_start(r, kind, conformance.options.plain, error, sizeof error)) {
        show("%s: %s", name, error);
        return false;
    }
    struct wire w;
    struct reply reply;
    bool asked = wire_open(&w, r->address) && wire_send(&w, bytes_from_text("INFO server\r\n")) &&
                 wire_receive(&w, &reply);
    const char *version = !asked ? NULL : memmem(reply.text.data, reply.text.len, "redis_version:", 14);
    const char *own = !asked ? NULL : memmem(reply.text.data, reply.text.len, "valkey_version:", 15);
    version = own != NULL ? own : version;
    if (version != NULL) {
        show("the reference %s says %.*s", name, (int)strcspn(version, "\r"), version);
    }
    if (version != NULL && kind == REFERENCE_REDIS && conformance.options.peer == NULL &&
        strncmp(version, "redis_version:7.0.", 18) != 0) {
        printf("skipped: the replies are those of Redis 7.0, and another version is installed\n");
        reference_stop(r);
        exit(77);
    }
    wire_close(&w);
    return version != NULL;
}

/* This is a test, because the start of a cluster can fail. */
TEST(wbcache_and_the_reference_start)
{
    struct conformance *c = &conformance;
    const struct options *o = &c->options;
    show("seed %" PRIu64, o->seed);
    assert_true(read_scripts(c));
    assert_true(start_reference(&c->redis, o->valkey ? REFERENCE_VALKEY : REFERENCE_REDIS, "server"));
    assert_true(start_reference(&c->valkey, REFERENCE_VALKEY, "for commands that Redis 7.0 does not have"));
    c->is_wbcache = o->peer == NULL;
    if (o->peer != NULL || o->ours != NULL) {
        snprintf(c->ours, sizeof c->ours, "%s", o->peer != NULL ? o->peer : o->ours);
    } else if (o->plain) {
        start_plain_cluster(c);
    } else {
        cluster_start(&c->cluster, &(const struct cluster_options){.groups = "3"});
        find_addresses(c, "WBCACHE_REDIS=");
    }
    c->started = true;
}

static void stop_all(struct conformance *c, bool failed)
{
    if (c->tables.conn != NULL) {
        mapped_tables_deinit(&c->tables);
    }
    cluster_end(&c->cluster, c->options.keep || failed);
    reference_stop(&c->redis);
    reference_stop(&c->valkey);
    for (unsigned i = 0; i < SCRIPTS; i++) {
        script_free(&c->scripts[i]);
    }
}

/* ---- Tests ---- */

TEST(replies_to_scripts_equal_the_reference)
{
    struct conformance *c = &conformance;
    assert_true(c->started);
    const struct script_part part = {
        .references = {c->redis.address, c->is_wbcache ? c->valkey.address : NULL},
        .ours = c->ours,
        .is_wbcache = c->is_wbcache,
        .plain = c->options.plain,
        .run_id = c->options.run_id};
    struct script_result all = {0};
    for (unsigned i = 0; i < SCRIPTS; i++) {
        if (c->options.script == NULL || strcmp(c->options.script, script_names[i]) == 0) {
            script_part_run(&part, &c->scripts[i], script_names[i], &all);
        }
    }
    show("scripts: %u cases, %" PRIu64 " replies, %u differences%s", all.cases, all.replies, all.differences,
        c->is_wbcache ? "" : " (without steps that only wbcache refuses)");
    assert_true(all.cases > 0 || (c->options.script != NULL && strcmp(c->options.script, "none") == 0));
    assert_true(all.left_out == 0 || !c->is_wbcache);
    assert_int_equal(all.broken, 0);
    assert_int_equal(all.differences, 0);
}

TEST(every_listed_command_is_in_a_script)
{
    struct conformance *c = &conformance;
    assert_true(c->started);
    if (c->is_wbcache) {
        assert_int_equal(script_part_missing(c->ours, c->scripts, SCRIPTS), 0);
    }
}

/* Run @count random sequences; with @tables, on their keys. */
static void run_random_part(struct conformance *c, uint64_t count, struct mapped_tables *tables)
{
    const struct options *o = &c->options;
    char replay[128];
    snprintf(replay, sizeof replay, "redis_conformance_test%s --script none %s 0", o->plain ? " --plain" : "",
        tables != NULL ? "--sequences" : "--mapped");
    const struct random_part part = {
        .reference = c->redis.address,
        .ours = c->ours,
        .is_wbcache = c->is_wbcache,
        .plain = o->plain,
        .tables = tables,
        .run_id = tables != NULL ? ~o->run_id : o->run_id,
        .seed = o->seed,
        .first = o->one_sequence ? o->sequence : 0,
        .count = o->one_sequence ? 1 : count,
        .lanes = o->one_sequence ? 1 : o->lanes,
        .lockstep = o->lockstep,
        .shown_max = o->shown,
        .replay = replay,
    };
    uint64_t begun_ms = clock_boot_ms();
    struct random_result r = random_part_run(&part);
    show("random: seed %" PRIu64 ", %" PRIu64 " sequences, %" PRIu64 " replies in %" PRIu64
         " ms, %u kinds of differences, %" PRIu64 " restarted because of a new leader",
        o->seed, r.sequences, r.replies, clock_boot_ms() - begun_ms, r.differences, r.restarts);
    assert_false(r.broken);
    assert_int_equal(r.differences, 0);
    assert_int_equal(r.sequences, part.count);
    assert_true(r.restarts == 0 || !o->plain); /* the plain port hides a change of the leader */
}

TEST(replies_to_random_sequences_equal_the_reference)
{
    struct conformance *c = &conformance;
    assert_true(c->started);
    if (c->options.sequences > 0) {
        run_random_part(c, c->options.sequences, NULL);
    }
}

TEST(mapped_collections_and_their_tables_equal_the_reference)
{
    enum { ENOUGH = 20 }; /* so many sequences have collections of both sizes */
    struct conformance *c = &conformance;
    assert_true(c->started);
    if (c->options.mapped == 0 || !c->cluster.started) {
        print_message("not applicable with these options\n");
        return;
    }
    mapped_tables_init(&c->tables, &c->cluster, c->options.plain);
    run_random_part(c, c->options.mapped, &c->tables);
    show("tables: compared %" PRIu64 " collections up to 4 KiB, and %" PRIu64 " larger ones", c->tables.small,
        c->tables.large);
    if (c->options.mapped >= ENOUGH && !c->options.one_sequence) {
        assert_true(c->tables.small > 0 && c->tables.large > 0);
    }
}

/* ---- Options ---- */

static void usage(const char *program)
{
    fprintf(stderr,
        "Usage: %s [OPTIONS]\n"
        "  --sequences N     random sequences (default %d); also WBCACHE_TEST_ROUNDS\n"
        "  --mapped N        random sequences on mapped collections (default %d)\n"
        "  --seed S          their seed (default 1); also WBCACHE_TEST_SEED\n"
        "  --sequence N      only this one\n"
        "  --lanes N         run this many at the same time (default %d)\n"
        "  --lockstep        one command at a time: shows whether a difference is due to ordering\n"
        "  --differences N   stop after this many kinds of differences (default %d)\n"
        "  --script FILE     only this script; \"none\": only random sequences\n"
        "  --ours A,B,...    test a running cluster instead of starting one\n"
        "  --peer HOST:PORT  test any other server, without steps that only wbcache refuses\n"
        "  --plain           test a follower's plain port, with a reference without cluster mode\n"
        "  --valkey          use Valkey as the reference\n"
        "  --keep            keep the cluster's folder\n",
        program, SEQUENCES, MAPPED, LANES, SHOWN);
    exit(2);
}

static uint64_t number_from_environment(const char *name, uint64_t otherwise)
{
    const char *text = getenv(name);
    return text == NULL || *text == '\0' ? otherwise : strtoull(text, NULL, 10);
}

static void read_options(struct options *o, int argc, char **argv)
{
    static const struct option known[] = {
        {"sequences", required_argument, NULL, 'n'},
        {"mapped", required_argument, NULL, 'm'},
        {"seed", required_argument, NULL, 's'},
        {"sequence", required_argument, NULL, '1'},
        {"lanes", required_argument, NULL, 'l'},
        {"differences", required_argument, NULL, 'd'},
        {"script", required_argument, NULL, 'f'},
        {"ours", required_argument, NULL, 'o'},
        {"peer", required_argument, NULL, 'p'},
        {"lockstep", no_argument, NULL, 'w'},
        {"plain", no_argument, NULL, 'a'},
        {"valkey", no_argument, NULL, 'v'},
        {"keep", no_argument, NULL, 'k'},
        {NULL, 0, NULL, 0},
    };
    o->seed = test_seed();
    o->sequences = number_from_environment("WBCACHE_TEST_ROUNDS", SEQUENCES);
    o->mapped = MAPPED;
    o->lanes = LANES;
    o->shown = SHOWN;
    int option;
    while ((option = getopt_long(argc, argv, "", known, NULL)) != -1) {
        switch (option) {
        case 'n':
            o->sequences = strtoull(optarg, NULL, 10);
            break;
        case 'm':
            o->mapped = strtoull(optarg, NULL, 10);
            break;
        case 's':
            o->seed = strtoull(optarg, NULL, 10);
            break;
        case '1':
            o->sequence = strtoull(optarg, NULL, 10);
            o->one_sequence = true;
            break;
        case 'l':
            o->lanes = (unsigned)strtoul(optarg, NULL, 10);
            break;
        case 'd':
            o->shown = (unsigned)strtoul(optarg, NULL, 10);
            break;
        case 'f':
            o->script = optarg;
            break;
        case 'o':
            o->ours = optarg;
            break;
        case 'p':
            o->peer = optarg;
            break;
        case 'w':
            o->lockstep = true;
            break;
        case 'a':
            o->plain = true;
            break;
        case 'v':
            o->valkey = true;
            break;
        case 'k':
            o->keep = true;
            break;
        default:
            usage(argv[0]);
        }
    }
    if (o->lanes < 2 || o->shown < 1 || o->shown > RANDOM_SHOWN_MAX || optind < argc) {
        usage(argv[0]);
    }
    o->run_id = (uint32_t)o->seed;
    if (o->ours != NULL || o->peer != NULL) { /* they may have keys of an earlier run */
        random_bytes(&o->run_id, sizeof o->run_id);
    }
}

int main(int argc, char **argv)
{
    struct conformance *c = &conformance;
    c->cluster.guardian_fd = -1;
    read_options(&c->options, argc, argv);
    bool failed = test_run_all(NULL, NULL) != 0;
    stop_all(c, failed);
    return failed;
}
