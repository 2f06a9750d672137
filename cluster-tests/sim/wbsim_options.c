#include "cluster-tests/sim/wbsim_options.h"

#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/clock.h"

enum { COUNT_MAX = 1000000, OUTAGE_MINUTES_MAX = 1000, USAGE_COLUMNS = 100 };
static const char act_letters[SIM_ACT_KINDS + 1] = "fkorpsc";

static const struct {
    const char *option, *text;
    size_t offset;
} features[] = {
#define X(name, option, permille, text) {option, text, offsetof(struct sim_config, name)},
    SIM_FEATURES(X)
#undef X
};

bool *wbsim_feature(struct sim_config *config, unsigned i)
{
    return i < sizeof features / sizeof *features ? (bool *)((char *)config + features[i].offset) : NULL;
}

/* ---- Printing ---- */

static void print_listed(const char *word, int *column)
{
    if (*column + (int)strlen(word) > USAGE_COLUMNS) {
        *column = printf("\n ");
    }
    *column += printf(" %s", word);
}

void wbsim_print_usage(void)
{
    puts("usage: wbsim --seeds FROM..TO | --seed S | --new-seeds N  [FEATURE...] [OPTION...]\n"
         "Simulates a cluster with faults, and checks every promise after every step. Each seed draws its\n"
         "features, settings and faults.\n"
         "  --new-seeds N       run N seeds (at most 1000000) from a random one on, and print which\n"
         "  --until-failure     stop after the first seed that fails\n"
         "  --shrink            leave out what a failure does not need, and tell the rest as a story\n"
         "  --verbose           print the whole trace\n"
         "  --counts            print what the seeds reached together\n"
         "  --faults A,B|none   only these kinds of faults: see below\n"
         "  --steps N           faults per seed (default 60; 25 with --tables, --large or --lean)\n"
         "  --outages M         run for M minutes of virtual time, mostly with faults of the database\n"
         "  --timing N          the same settings, faults and commands with other latencies\n"
         "  --only ACTS|none    only these faults and commands, as --shrink prints them\n"
         "  --history F         write what the clients of the last seed saw to the file F, for wbcheck\n"
         "  --defect NAME       switch a planted defect on, which the checks must find: see below\n"
         "Features, in any combination. If you name one, the seeds draw no others:\n"
         "  --plain             no further one: native clients of unmapped keys, which every run has");
    for (size_t i = 0; i < sizeof features / sizeof *features; i++) {
        printf("  --%-17s %s\n", features[i].option, features[i].text);
    }
    puts("Exit status: 0 all seeds passed, 1 a seed failed, 2 wrong arguments.");
    int column = printf("Faults:");
    for (unsigned i = 0; i < SIM_FAULTS; i++) {
        print_listed(sim_fault_name(i), &column);
    }
    column = printf("\nDefects:");
    for (unsigned i = FAKE_DB_SOUND + 1; i < FAKE_DB_DEFECTS; i++) {
        print_listed(fake_db_defect_name(i), &column);
    }
    for (unsigned i = SIM_SOUND + 1; i < SIM_DEFECTS; i++) {
        print_listed(sim_defect_name(i), &column);
    }
    putchar('\n');
}

static void print_acts(const struct sim_acts *acts)
{
    unsigned ranges = 0;
    for (unsigned kind = 0; kind < SIM_ACT_KINDS; kind++) {
        for (unsigned first = 0, end; first < SIM_ACTS_MAX; first = end + 1) {
            for (end = first; end < SIM_ACTS_MAX && acts->has[kind][end];) {
                end++;
            }
            if (end > first) {
                printf(end > first + 1 ? "%s%c%u-%u" : "%s%c%u", ranges++ > 0 ? "," : "", act_letters[kind],
                    first, end - 1);
            }
        }
    }
    printf("%s", ranges == 0 ? "none" : "");
}

static void print_number(const char *option, unsigned number)
{
    if (number != 0) {
        printf(" --%s %u", option, number);
    }
}

void wbsim_print_command(const struct sim_config *config)
{
    struct sim_config copy = *config;
    bool is_plain = true;
    printf("wbsim --seed %" PRIu64, config->seed);
    for (unsigned i = 0; wbsim_feature(&copy, i) != NULL; i++) {
        if (*wbsim_feature(&copy, i)) {
            printf(" --%s", features[i].option);
            is_plain = false;
        }
    }
    printf("%s%s", is_plain ? " --plain" : "",
        config->names_faults && config->faults == 0 ? " --faults none" : "");
    for (unsigned i = 0, n = 0; i < SIM_FAULTS; i++) {
        if ((config->faults >> i & 1) != 0) {
            printf("%s%s", n++ == 0 ? " --faults " : ",", sim_fault_name(i));
        }
    }
    print_number("steps", config->steps);
    print_number("outages", config->outage_minutes);
    print_number("timing", config->timing);
    if (config->defect != FAKE_DB_SOUND) {
        printf(" --defect %s", fake_db_defect_name(config->defect));
    }
    if (config->node_defect != SIM_SOUND) {
        printf(" --defect %s", sim_defect_name(config->node_defect));
    }
    if (config->only != NULL) {
        printf(" --only ");
        print_acts(config->only);
    }
    putchar('\n');
}

/* ---- Parsing ---- */

/* Take a number of at most @max off *@text. */
static bool take_number(const char **text, uint64_t max, uint64_t *out)
{
    char *end;
    if (**text < '0' || **text > '9') {
        return false;
    }
    errno = 0;
    *out = strtoull(*text, &end, 10);
    *text = end;
    return errno == 0 && *out <= max;
}

static bool take_word(const char **text, const char *word)
{
    bool is_there = strncmp(*text, word, strlen(word)) == 0;
    *text += is_there ? strlen(word) : 0;
    return is_there;
}

/* Take "N", or "N", @between and "M". */
static bool take_range(const char **text, const char *between, uint64_t max, uint64_t *first, uint64_t *last)
{
    if (!take_number(text, max, first)) {
        return false;
    }
    *last = *first;
    return !take_word(text, between) || (take_number(text, max, last) && *first <= *last);
}

static bool parse_count(const char *text, unsigned min, unsigned max, unsigned *out)
{
    uint64_t number = 0;
    bool is_valid = take_number(&text, max, &number) && *text == '\0' && number >= min;
    *out = (unsigned)number;
    return is_valid;
}

static bool draw_seeds(const char *count_text, struct wbsim_options *o)
{
    unsigned count;
    uint32_t first;
    random_bytes(&first, sizeof first);
    o->has_seeds = o->is_new = parse_count(count_text, 1, COUNT_MAX, &count);
    o->from = first;
    o->to = o->from + count - 1;
    return o->has_seeds;
}

static bool parse_acts(const char *text, struct sim_acts *acts)
{
    do {
        const char *letter = memchr(act_letters, *text++, SIM_ACT_KINDS);
        uint64_t first, last;
        if (letter == NULL || !take_range(&text, "-", SIM_ACTS_MAX - 1, &first, &last)) {
            return false;
        }
        memset(&acts->has[letter - act_letters][first], true, last - first + 1);
    } while (take_word(&text, ","));
    return *text == '\0';
}

static bool parse_faults(const char *text, unsigned *faults)
{
    do {
        unsigned i = 0;
        while (!take_word(&text, sim_fault_name(i))) {
            if (++i == SIM_FAULTS) {
                return false;
            }
        }
        *faults |= 1U << i;
    } while (take_word(&text, ","));
    return *text == '\0';
}

static bool parse_defect(const char *text, struct sim_config *config)
{
    for (unsigned i = FAKE_DB_SOUND + 1; i < FAKE_DB_DEFECTS; i++) {
        if (strcmp(text, fake_db_defect_name(i)) == 0) {
            config->defect = i;
            return true;
        }
    }
    for (unsigned i = SIM_SOUND + 1; i < SIM_DEFECTS; i++) {
        if (strcmp(text, sim_defect_name(i)) == 0) {
            config->node_defect = i;
            return true;
        }
    }
    return false;
}

static const struct option long_options[] = {
#define X(name, option, permille, text) {option, no_argument, NULL, 'F'},
    SIM_FEATURES(X)
#undef X
    /* behind the features, whose places are their numbers */
    {"plain", no_argument, NULL, 'F'},
    {"seeds", required_argument, NULL, 's'},
    {"seed", required_argument, NULL, 's'},
    {"new-seeds", required_argument, NULL, 'w'},
    {"steps", required_argument, NULL, 'n'},
    {"outages", required_argument, NULL, 'o'},
    {"timing", required_argument, NULL, 't'},
    {"faults", required_argument, NULL, 'f'},
    {"only", required_argument, NULL, 'a'},
    {"defect", required_argument, NULL, 'd'},
    {"history", required_argument, NULL, 'H'},
    {"until-failure", no_argument, NULL, 'u'},
    {"shrink", no_argument, NULL, 'k'},
    {"verbose", no_argument, NULL, 'v'},
    {"counts", no_argument, NULL, 'c'},
    {"help", no_argument, NULL, 'h'},
    {NULL, 0, NULL, 0},
};

/* Returns NULL, or what @text should be. */
static const char *parse_value(int letter, const char *text, struct wbsim_options *o)
{
    struct sim_config *c = &o->config;
    switch (letter) {
    case 's':
        o->tells = strchr(text, '.') == NULL;
        o->has_seeds = take_range(&text, "..", UINT64_MAX, &o->from, &o->to) && *text == '\0';
        return o->has_seeds ? NULL : "a number, or a range such as 1..100";
    case 'w':
        return draw_seeds(text, o) ? NULL : "a number from 1 to 1000000";
    case 'n':
        return parse_count(text, 1, COUNT_MAX, &c->steps) ? NULL : "a number from 1 to 1000000";
    case 'o':
        return parse_count(text, 1, OUTAGE_MINUTES_MAX, &c->outage_minutes) ? NULL
                                                                            : "a number from 1 to 1000";
    case 't':
        return parse_count(text, 0, COUNT_MAX, &c->timing) ? NULL : "a number from 0 to 1000000";
    case 'f':
        c->names_faults = true;
        return strcmp(text, "none") == 0 || parse_faults(text, &c->faults) ? NULL
                                                                           : "faults such as crash,travel";
    case 'a':
        c->only = &o->only;
        return strcmp(text, "none") == 0 || parse_acts(text, &o->only) ? NULL : "acts such as f7,c10-14";
    case 'd':
        return parse_defect(text, c) ? NULL : "the name of a defect";
    default:
        o->history = text;
        return NULL;
    }
}

bool wbsim_options_parse(int argc, char **argv, struct wbsim_options *o)
{
    for (int letter, i = 0; (letter = getopt_long(argc, argv, "h", long_options, &i)) != -1; i = 0) {
        if (letter == '?') {
            return false;
        }
        if ((letter == 's' || letter == 'w') && o->has_seeds) {
            fprintf(stderr, "wbsim: give the seeds only once, such as --seeds 1..2\n");
            return false;
        }
        const char *wanted = long_options[i].has_arg ? parse_value(letter, optarg, o) : NULL;
        if (wanted != NULL) {
            fprintf(stderr, "wbsim: --%s takes %s, not '%s'\n", long_options[i].name, wanted, optarg);
            return false;
        }
        if (letter == 'F' && wbsim_feature(&o->config, (unsigned)i) != NULL) {
            *wbsim_feature(&o->config, (unsigned)i) = true;
        }
        o->names_features = o->names_features || letter == 'F';
        o->stops = o->stops || letter == 'u';
        o->shrinks = o->shrinks || letter == 'k';
        o->verbose = o->verbose || letter == 'v';
        o->counts = o->counts || letter == 'c';
        o->help = o->help || letter == 'h';
    }
    if (optind < argc) {
        fprintf(stderr, "wbsim: '%s' is no option\n", argv[optind]);
    } else if (!o->has_seeds && !o->help) {
        fprintf(stderr, "wbsim: give --seed, --seeds or --new-seeds\n");
    }
    return optind == argc && (o->has_seeds || o->help);
}
