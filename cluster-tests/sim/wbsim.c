/* wbsim: run the simulated cluster for one seed or many. */
#include <inttypes.h>

#include "cluster-tests/sim/wbsim_options.h"
#include "cluster-tests/sim/wbsim_shrink.h"

enum { PROGRESS_SEEDS = 100 };

static void report_failure(const struct wbsim_options *o, struct sim_config config, struct sim_result *r)
{
    static struct sim_acts needed;
    printf("seed %" PRIu64 " FAILED: %s\n", config.seed, r->failure);
    if (o->shrinks) {
        puts("shrinking, in up to 500 runs ...");
        wbsim_shrink(&config, r, &needed);
        printf("what is left fails, too: %s\n", r->failure);
    }
    if (o->shrinks || (!o->verbose && o->tells)) {
        wbsim_tell(config, r->failure);
    }
    printf("again: ");
    wbsim_print_command(&config);
}

/* Run all seeds, and add their counts to @sum. Returns how many failed. */
static uint64_t run_seeds(struct wbsim_options *o, FILE *history, struct sim_result *sum)
{
    uint64_t failed = 0;
    for (uint64_t seed = o->from;; seed++) {
        struct sim_config config = o->config;
        struct sim_result r;
        config.seed = seed;
        config.trace = o->verbose ? stdout : NULL;
        config.history = seed == o->to ? history : NULL;
        if (!o->names_features) {
            sim_features_draw(&config);
        }
        if (o->verbose) {
            wbsim_print_command(&config);
        }
        wbsim_run_apart(&config, &r);
        sim_result_add(sum, &r);
        if (r.failed) {
            failed++;
            report_failure(o, config, &r);
            o->to = o->stops ? seed : o->to;
        }
        if (seed == o->to) {
            return failed;
        }
        if ((seed - o->from + 1) % PROGRESS_SEEDS == 0) {
            printf("at seed %" PRIu64 ": %" PRIu64 " failed so far\n", seed, failed);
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
    static struct wbsim_options o;
    static struct sim_result sum;
    setvbuf(stdout, NULL, _IOLBF, 0); /* a run may crash or hang */
    if (!wbsim_options_parse(argc, argv, &o)) {
        fputs("See wbsim --help.\n", stderr);
        return 2;
    }
    if (o.help) {
        wbsim_print_usage();
        return 0;
    }
    FILE *history = o.history == NULL ? NULL : fopen(o.history, "w");
    if (o.history != NULL && history == NULL) {
        perror(o.history);
        return 2;
    }
    if (o.is_new) {
        printf("new seeds: --seeds %" PRIu64 "..%" PRIu64 "\n", o.from, o.to);
    }
    uint64_t failed = run_seeds(&o, history, &sum);
    printf("%" PRIu64 " seeds, %" PRIu64 " failed: %" PRIu64 " s of virtual time, %" PRIu64
           " leaderships, %" PRIu64 " log entries, %" PRIu64 " commits\n",
        o.to - o.from + 1, failed, sum.virtual_ms / 1000, sum.leaderships, sum.entries, sum.commits);
    if (sum.majorities_lost > 0) {
        printf("%" PRIu64 " lost the folders of half their voters, and had no checks at the end\n",
            sum.majorities_lost);
    }
    if (o.counts) {
        print_counts(&sum);
    }
    if (history != NULL) {
        fclose(history);
    }
    return failed == 0 ? 0 : 1;
}
