#include "cluster-tests/harness/scenario.h"

#include <getopt.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster-tests/harness/random.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/test/seed.h"

__attribute__((weak)) struct scenario_defaults scenario_defaults;
static struct scenario_options program_options;

static unsigned number_from_environment(const char *name, unsigned otherwise)
{
    const char *text = getenv(name);
    return text == NULL || *text == '\0' ? otherwise : (unsigned)strtoul(text, NULL, 10);
}

static void read_options(struct scenario_options *o, int argc, char **argv)
{
    o->rounds = number_from_environment("WBCACHE_TEST_ROUNDS", scenario_defaults.rounds);
    o->seconds = number_from_environment("WBCACHE_TEST_SECONDS", scenario_defaults.seconds);
    o->seed = test_seed();
    o->keep = false;
    static const struct option known[] = {
        {"rounds", required_argument, NULL, 'r'},
        {"seconds", required_argument, NULL, 's'},
        {"minutes", required_argument, NULL, 'm'},
        {"seed", required_argument, NULL, 'x'},
        {"groups", required_argument, NULL, 'g'},
        {"keep", no_argument, NULL, 'k'},
        {NULL, 0, NULL, 0},
    };
    int c;
    while ((c = getopt_long(argc, argv, "", known, NULL)) != -1) {
        switch (c) {
        case 'r':
            o->rounds = (unsigned)strtoul(optarg, NULL, 10);
            break;
        case 's':
            o->seconds = (unsigned)strtoul(optarg, NULL, 10);
            break;
        case 'm':
            o->seconds = 60 * (unsigned)strtoul(optarg, NULL, 10);
            break;
        case 'x':
            o->seed = strtoull(optarg, NULL, 10);
            break;
        case 'g':
            scenario_defaults.groups = optarg;
            break;
        case 'k':
            o->keep = true;
            break;
        default:
            fprintf(stderr,
                "Usage: %s [--rounds N] [--seconds N | --minutes N] [--seed N] [--groups N] [--keep]\n",
                argv[0]);
            exit(2);
        }
    }
}

int scenario_main(int argc, char **argv)
{
    read_options(&program_options, argc, argv);
    return test_run_all(NULL, NULL) != 0;
}

const char *scenario_take_option(int *argc, char **argv, const char *name)
{
    for (int i = 1; i + 1 < *argc; i++) {
        if (strcmp(argv[i], name) == 0) {
            const char *value = argv[i + 1];
            memmove(&argv[i], &argv[i + 2], (size_t)(*argc - i - 1) * sizeof *argv); /* with the final NULL */
            *argc -= 2;
            return value;
        }
    }
    return NULL;
}

int scenario_setup(void **state)
{
    const struct scenario_options *options = &program_options;
    struct scenario *s = xcalloc(1, sizeof *s);
    s->options = *options;
    s->random = random_state(options->seed, 0);
    s->cluster.guardian_fd = -1;
    s->other.guardian_fd = -1;
    *state = s;
    say("seed %" PRIu64, options->seed);
    return 0;
}

int scenario_teardown(void **state)
{
    struct scenario *s = *state;
    load_stop(s->load);
    bool keep = !s->passed || s->options.keep;
    cluster_end(&s->other, keep);
    cluster_end(&s->cluster, keep);
    ledger_destroy(s->ledger);
    free(s);
    return 0;
}

bool scenario_applies(struct scenario *s, bool wanted)
{
    if (!wanted) {
        say("not applicable with these options");
        s->passed = true;
    }
    return wanted;
}

void say(const char *format, ...)
{
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* guards stdout and first_ms */
    static uint64_t first_ms;
    pthread_mutex_lock(&mutex);
    uint64_t now_ms = clock_boot_ms();
    if (first_ms == 0) {
        first_ms = now_ms;
    }
    printf("%4" PRIu64 ".%03" PRIu64 "  ", (now_ms - first_ms) / 1000, (now_ms - first_ms) % 1000);
    va_list args;
    va_start(args, format);
    vprintf(format, args);
    va_end(args);
    putchar('\n');
    fflush(stdout);
    pthread_mutex_unlock(&mutex);
}

unsigned scenario_random(struct scenario *s, unsigned below)
{
    return random_below(&s->random, below);
}

void pass_ms(unsigned ms)
{
    struct timespec t = {.tv_sec = ms / 1000, .tv_nsec = (long)(ms % 1000) * 1000000};
    while (nanosleep(&t, &t) != 0) {
    }
}

void pass_until_ns(uint64_t boot_ns)
{
    struct timespec t = {.tv_sec = (time_t)(boot_ns / 1000000000), .tv_nsec = (long)(boot_ns % 1000000000)};
    while (clock_nanosleep(CLOCK_BOOTTIME, TIMER_ABSTIME, &t, NULL) != 0) {
    }
}

void scenario_measure_again(unsigned *tries, const char *what)
{
    if (++*tries == SCENARIO_TRIES) {
        fail_msg("over the bound in each of %u tries: %s", *tries, what);
    }
    say("  over the bound, perhaps because the machine is busy; once more: %s", what);
    pass_ms(*tries * 1000);
}

void scenario_stop_load(struct scenario *s)
{
    struct load_numbers n = load_stop(s->load);
    s->load = NULL;
    say("  load stopped: %" PRIu64 " acknowledged, %" PRIu64 " unknown, %" PRIu64 " refused%s%s",
        n.acknowledged, n.unknown, n.refused, n.error[0] == '\0' ? "" : "; newest error: ", n.error);
    if (ledger_totals(s->ledger).violations > 0) {
        fail_msg("%s", ledger_violation(s->ledger));
    }
}
