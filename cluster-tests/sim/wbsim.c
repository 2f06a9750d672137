/* wbsim: run the simulated cluster for one seed or many. */
#include <getopt.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

static const char usage[] =
    "usage: wbsim --seeds FROM..TO | --seed S | --new-seeds N  [--steps N | --outages MINUTES]\n"
    "             [--tables | --shop | --counters | --merges | --signups | --collections | --large]\n"
    "             [--members]\n"
    "             [--scale] [--filter] [--lean] [--verbose] [--counts] [--history F] [--defect NAME]\n"
    "             [--scripts] [--forks] [--watch] [--relay] [--recover] [--slow-connects] [--changing-age]\n"
    "             [--double-failovers]\n"
    "Simulates a cluster with faults drawn from each seed, and checks every promise after every step.\n"
    "  --new-seeds N  run N seeds (at most 1000000) from a random one on, and print which\n"
    "  --steps N      faults per seed (default 60; 25 with --lean, --shop, --counters, --collections,\n"
    "                 --large)\n"
    "  --outages M    run for M minutes of virtual time instead, mostly with faults of the database\n"
    "  --tables       with a mapped table, which other programs write and alter\n"
    "  --watch        like --tables; nodes learn of other programs' writes from the record of changes\n"
    "  --shop         with mapped tables that cascade, and into which the application inserts\n"
    "  --forks        with servers that tell their ids, and old primaries that come back\n"
    "  --counters     with counters, to which other programs add too, and with streams of events\n"
    "  --merges       like --counters, with highest, lowest, nonnegative, once and decimal columns\n"
    "  --follows      like --merges, with a column in follows instead of lowest\n"
    "  --signups      with rows whose ids come from a sequence, and with the record of dropped writes\n"
    "  --collections  with mapped sets, sorted sets and hashes, whose rows other programs write too\n"
    "  --large        with hashes, sets, sorted sets and lists that cross a small line of size\n"
    "  --members      with nodes that join, are drained, removed and replaced, and come back\n"
    "  --scale        like --members, with groups that move between nodes and split\n"
    "  --recover      like --scale --lean; at the end a majority is lost, and the operator recovers\n"
    "  --scripts      with transactions that are Lua scripts, short and long ones\n"
    "  --relay        with pipelines on the plain port; not with mapped tables or --outages\n"
    "  --filter       with the key filter of sole_writer\n"
    "  --lean         short runs with few requests, and faults of nodes and network only\n"
    "  --slow-connects  a new leader takes the fence late, as its connection opens slowly\n"
    "  --double-failovers  with --forks: a new primary is replaced before any node has used it\n"
    "  --changing-age   with a flush age that follows the load\n"
    "  --verbose      print the whole trace\n"
    "  --counts       print what the seeds reached together\n"
    "  --history F    write what the clients of the last seed saw to the file F, for wbcheck\n"
    "  --defect NAME  switch a planted defect on, which the checks must find: see below\n"
    "Exit status: 0 all seeds passed, 1 a seed failed (it is named, with its trace), 2 wrong arguments.\n"
    "Defects:";

struct arguments {
    uint64_t from, to;
    bool drawn, verbose, counts;
    const char *history;
    struct sim_config config;
};

static void print_usage(FILE *out)
{
    fputs(usage, out);
    for (int i = FAKE_DB_SOUND + 1; i < FAKE_DB_DEFECTS; i++) {
        fprintf(out, " %s", fake_db_defect_name((enum fake_db_defect)i));
    }
    for (int i = SIM_SOUND + 1; i < SIM_DEFECTS; i++) {
        fprintf(out, " %s", sim_defect_name((enum sim_defect)i));
    }
    fputc('\n', out);
}

static bool parse_number(const char *text, char **end, uint64_t *out)
{
    if (*text < '0' || *text > '9') {
        return false;
    }
    *out = strtoull(text, end, 10);
    return true;
}

static bool parse_range(const char *text, struct arguments *a)
{
    char *end;
    if (!parse_number(text, &end, &a->from) || strncmp(end, "..", 2) != 0) {
        return false;
    }
    return parse_number(end + 2, &end, &a->to) && *end == '\0' && a->from <= a->to;
}

static bool parse_count(const char *text, unsigned max, unsigned *out)
{
    char *end;
    uint64_t number;
    if (!parse_number(text, &end, &number) || *end != '\0' || number == 0 || number > max) {
        return false;
    }
    *out = (unsigned)number;
    return true;
}

static bool draw_seeds(const char *count_text, struct arguments *a)
{
    unsigned count;
    uint32_t first;
    if (!parse_count(count_text, 1000000, &count)) {
        return false;
    }
    random_bytes(&first, sizeof first);
    a->from = first;
    a->to = a->from + count - 1;
    a->drawn = true;
    return true;
}

static bool parse_defect(const char *text, struct sim_config *config)
{
    for (int i = FAKE_DB_SOUND + 1; i < FAKE_DB_DEFECTS; i++) {
        if (strcmp(text, fake_db_defect_name((enum fake_db_defect)i)) == 0) {
            config->defect = (enum fake_db_defect)i;
            return true;
        }
    }
    for (int i = SIM_SOUND + 1; i < SIM_DEFECTS; i++) {
        if (strcmp(text, sim_defect_name((enum sim_defect)i)) == 0) {
            config->node_defect = (enum sim_defect)i;
            return true;
        }
    }
    return false;
}

static const struct option options[] = {
    {"seeds", required_argument, NULL, 'r'},
    {"seed", required_argument, NULL, 's'},
    {"new-seeds", required_argument, NULL, 'w'},
    {"steps", required_argument, NULL, 'n'},
    {"outages", required_argument, NULL, 'o'},
    {"tables", no_argument, NULL, 't'},
    {"watch", no_argument, NULL, 'W'},
    {"shop", no_argument, NULL, 'p'},
    {"forks", no_argument, NULL, 'f'},
    {"counters", no_argument, NULL, 'C'},
    {"merges", no_argument, NULL, 'M'},
    {"follows", no_argument, NULL, '='},
    {"signups", no_argument, NULL, 'U'},
    {"collections", no_argument, NULL, 'S'},
    {"large", no_argument, NULL, 'B'},
    {"scripts", no_argument, NULL, 'L'},
    {"members", no_argument, NULL, 'm'},
    {"scale", no_argument, NULL, 'G'},
    {"relay", no_argument, NULL, 'P'},
    {"recover", no_argument, NULL, 'V'},
    {"filter", no_argument, NULL, 'F'},
    {"lean", no_argument, NULL, 'l'},
    {"slow-connects", no_argument, NULL, 'k'},
    {"double-failovers", no_argument, NULL, '2'},
    {"verbose", no_argument, NULL, 'v'},
    {"defect", required_argument, NULL, 'd'},
    {"counts", no_argument, NULL, 'c'},
    {"history", required_argument, NULL, 'h'},
    {"changing-age", no_argument, NULL, 'A'},
    {NULL, 0, NULL, 0},
};

static bool parse_arguments(int argc, char **argv, struct arguments *a)
{
    bool seeded = false;
    char *end;
    for (int c; (c = getopt_long(argc, argv, "", options, NULL)) != -1;) {
        switch (c) {
        case 'r':
            if (!parse_range(optarg, a)) {
                return false;
            }
            seeded = true;
            break;
        case 's':
            if (!parse_number(optarg, &end, &a->from) || *end != '\0') {
                return false;
            }
            a->to = a->from;
            seeded = true;
            break;
        case 'w':
            if (!draw_seeds(optarg, a)) {
                return false;
            }
            seeded = true;
            break;
        case 'n':
            if (!parse_count(optarg, 1000000, &a->config.steps)) {
                return false;
            }
            break;
        case 'o':
            if (!parse_count(optarg, 1000, &a->config.outage_minutes)) {
                return false;
            }
            break;
        case 'L':
            a->config.scripts = true;
            break;
        case 't':
            a->config.tables = true;
            break;
        case 'W':
            a->config.watch = a->config.tables = true;
            break;
        case 'p':
            a->config.shop = true;
            break;
        case 'f':
            a->config.forks = true;
            break;
        case 'C':
            a->config.counters = true;
            break;
        case 'U':
            a->config.signups = true;
            break;
        case '=':
            a->config.follows = a->config.merges = a->config.counters = true;
            break;
        case 'M':
            a->config.merges = a->config.counters = true;
            break;
        case 'S':
            a->config.collections = true;
            break;
        case 'A':
            a->config.changing_age = true;
            break;
        case 'B':
            a->config.large = true;
            break;
        case 'm':
            a->config.members = true;
            break;
        case 'G':
            a->config.scale = true;
            break;
        case 'P':
            a->config.relay = true;
            break;
        case 'V':
            a->config.recover = a->config.scale = a->config.lean = true;
            break;
        case 'F':
            a->config.filter = true;
            break;
        case 'l':
            a->config.lean = true;
            break;
        case 'k':
            a->config.slow_connects = true;
            break;
        case '2':
            a->config.double_failovers = true;
            break;
        case 'v':
            a->verbose = true;
            break;
        case 'c':
            a->counts = true;
            break;
        case 'h':
            a->history = optarg;
            break;
        case 'd':
            if (!parse_defect(optarg, &a->config)) {
                return false;
            }
            break;
        default:
            return false;
        }
    }
    const struct sim_config *c = &a->config;
    const int modes = c->tables + c->shop + c->counters + c->signups + c->collections + c->large + c->recover;
    if ((c->relay && (modes > 0 || c->outage_minutes != 0)) || (c->signups && c->forks)) {
        return false;
    }
    return seeded && optind == argc && modes <= 1;
}

static void print_failure(uint64_t seed, const struct arguments *a, const struct sim_result *r)
{
    printf("seed %" PRIu64 " FAILED: %s\n", seed, r->failure);
    if (!a->verbose) {
        unsigned first = r->trace_lines > SIM_TRACE_LINES ? r->trace_lines - SIM_TRACE_LINES : 0;
        for (unsigned i = first; i < r->trace_lines; i++) {
            printf("  %s\n", r->trace[i % SIM_TRACE_LINES]);
        }
    }
    printf("again: wbsim --seed %" PRIu64 " --verbose%s%s%s%s%s", seed, a->config.scripts ? " --scripts" : "",
        a->config.tables ? " --tables" : "", a->config.shop ? " --shop" : "",
        a->config.members ? " --members" : "", a->config.lean ? " --lean" : "");
    if (a->config.watch) {
        printf(" --watch");
    }
    if (a->config.forks) {
        printf(" --forks");
    }
    if (a->config.signups) {
        printf(" --signups");
    }
    if (a->config.follows) {
        printf(" --follows");
    } else if (a->config.counters) {
        printf(" --%s", a->config.merges ? "merges" : "counters");
    }
    if (a->config.collections) {
        printf(" --collections");
    }
    if (a->config.large) {
        printf(" --large");
    }
    if (a->config.scale) {
        printf(" --scale");
    }
    if (a->config.relay) {
        printf(" --relay");
    }
    if (a->config.recover) {
        printf(" --recover");
    }
    if (a->config.filter) {
        printf(" --filter");
    }
    if (a->config.double_failovers) {
        printf(" --double-failovers");
    }
    if (a->config.slow_connects) {
        printf(" --slow-connects");
    }
    if (a->config.changing_age) {
        printf(" --changing-age");
    }
    if (a->config.steps != 0) {
        printf(" --steps %u", a->config.steps);
    }
    if (a->config.outage_minutes != 0) {
        printf(" --outages %u", a->config.outage_minutes);
    }
    printf("\n");
}

/* The running seed, for on_abort: a CHECK or libraft may abort the process. A signal handler needs a
 * global variable. */
static volatile sig_atomic_t running_seed_high, running_seed_low;

static void on_abort(int signal_number)
{
    /* NOLINTBEGIN(bugprone-signal-handler): the process has failed, and output is tried */
    fflush(stdout); /* the trace */
    fprintf(stderr, "seed %" PRIu64 " FAILED: the process was aborted\n",
        (uint64_t)(uint32_t)running_seed_high << 32 | (uint32_t)running_seed_low);
    /* NOLINTEND(bugprone-signal-handler) */
    signal(signal_number, SIG_DFL);
}

/* Run all seeds, and add their counts to @sum. Returns how many failed. */
static uint64_t run_seeds(struct arguments *a, FILE *history, struct sim_result *sum)
{
    struct sim_result *r = xmalloc(sizeof *r);
    uint64_t failed = 0;
    for (uint64_t seed = a->from;; seed++) {
        running_seed_high = (sig_atomic_t)(uint32_t)(seed >> 32);
        running_seed_low = (sig_atomic_t)(uint32_t)seed;
        a->config.seed = seed;
        a->config.history = seed == a->to ? history : NULL;
        sim_run(&a->config, r);
        if (r->failed) {
            failed++;
            print_failure(seed, a, r);
        }
        sim_result_add(sum, r);
        if (seed == a->to) {
            free(r);
            return failed;
        }
    }
}

static void print_counts(const struct sim_result *sum)
{
#define X(name, text) printf("%12" PRIu64 "  %-24s %s\n", sum->name, #name, text);
    SIM_ALL_COUNTS(X)
#undef X
}

int main(int argc, char **argv)
{
    struct arguments a = {0};
    if (!parse_arguments(argc, argv, &a)) {
        print_usage(stderr);
        return 2;
    }
    FILE *history = a.history == NULL ? NULL : fopen(a.history, "w");
    if (a.history != NULL && history == NULL) {
        perror(a.history);
        return 2;
    }
    if (a.drawn) {
        printf("new seeds: --seeds %" PRIu64 "..%" PRIu64 "\n", a.from, a.to);
        fflush(stdout); /* a run may crash or hang */
    }
    signal(SIGABRT, on_abort);
    a.config.trace = a.verbose ? stdout : NULL;
    struct sim_result *sum = xcalloc(1, sizeof *sum);
    uint64_t failed = run_seeds(&a, history, sum);
    printf("%" PRIu64 " seeds, %" PRIu64 " failed: %" PRIu64 " s of virtual time, %" PRIu64
           " leaderships, %" PRIu64 " writes, %" PRIu64 " commits\n",
        a.to - a.from + 1, failed, sum->virtual_ms / 1000, sum->leaderships, sum->writes, sum->commits);
    if (sum->majorities_lost > 0) {
        printf("%" PRIu64 " lost the folders of half their voters, and had no checks at the end\n",
            sum->majorities_lost);
    }
    if (a.counts) {
        print_counts(sum);
    }
    free(sum);
    if (history != NULL && fclose(history) != 0) {
        perror(a.history);
        return 2;
    }
    return failed == 0 ? 0 : 1;
}
