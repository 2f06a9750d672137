#include "cluster-tests/sim/wbsim_shrink.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-tests/sim/wbsim_options.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { RUN_SECONDS_MAX = 300, TRIES_MAX = 500, TIMINGS = 3, STORY_LINES = 40 };

void wbsim_run_apart(const struct sim_config *config, struct sim_result *result)
{
    struct sim_result *shared =
        mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    FILE *errors = tmpfile();
    CHECK(shared != MAP_FAILED && errors != NULL);
    fflush(NULL);
    pid_t child = fork();
    if (child == 0) {
        rlim_t seconds = (rlim_t)RUN_SECONDS_MAX * (1 + config->outage_minutes + config->steps / 100);
        setrlimit(RLIMIT_CPU, &(struct rlimit){seconds, seconds + 1});
        dup2(fileno(errors), STDERR_FILENO);
        sim_run(config, shared);
        exit(fflush(NULL) == 0 ? 0 : 1); /* not _exit: the sanitizers and the coverage have work at exit */
    }
    int status;
    CHECK(child > 0 && waitpid(child, &status, 0) == child);
    *result = *shared;
    if (status != 0 && !result->failed) {
        size_t len = (size_t)snprintf(result->failure, sizeof result->failure,
            "%s: ", WIFSIGNALED(status) ? strsignal(WTERMSIG(status)) : "The run ends with an error");
        CHECK(fseek(errors, 0, SEEK_SET) == 0);
        len += fread(result->failure + len, 1, sizeof result->failure - len - 1, errors);
        result->failure[len - 1] = '\0';
        result->failed = true;
    }
    fclose(errors);
    munmap(shared, sizeof *shared);
}

/* ---- Shrinking ---- */

struct shrinker {
    struct sim_config *config;
    struct sim_result *result;
    struct sim_acts *acts;
    unsigned tries;
};

/* A hash of the first words of @failure, without keys, numbers and rows. */
static uint64_t failure_kind(const char *failure)
{
    enum { WORDS = 4 };
    uint64_t hash = 0;
    for (unsigned words = 0; *failure != '\0' && *failure != '(' && words < WORDS;
        failure += *failure == ' ') {
        size_t len = strcspn(failure, " ");
        if (strcspn(failure, "0123456789") >= len) {
            hash = bytes_hash(bytes_of(failure, len), hash);
            words++;
        }
        failure += len;
    }
    return hash;
}

/* Whatever is left out can shift a race. So a few timings are tried. */
static bool shrinker_still_fails(struct shrinker *s)
{
    struct sim_config config = *s->config;
    struct sim_result result;
    for (unsigned i = 0; i < TIMINGS && s->tries < TRIES_MAX; i++) {
        s->tries++;
        wbsim_run_apart(&config, &result);
        if (result.failed && failure_kind(result.failure) == failure_kind(s->result->failure)) {
            *s->config = config;
            *s->result = result;
            return true;
        }
        config.timing = s->tries;
    }
    return false;
}

/* Try without each of so many @parts of the acts of @kind. Returns whether smaller parts are possible. */
static bool shrinker_drop_parts(struct shrinker *s, enum sim_act_kind kind, unsigned parts)
{
    bool *has = s->acts->has[kind];
    unsigned *left = xmalloc(SIM_ACTS_MAX * sizeof *left), n = 0;
    for (unsigned i = 0; i < SIM_ACTS_MAX; i++) {
        has[i] = has[i] && i < s->result->acts[kind];
        if (has[i]) {
            left[n++] = i;
        }
    }
    for (unsigned first = 0, size = (n + parts - 1) / parts; first < n; first += size) {
        for (unsigned i = first; i < first + size && i < n; i++) {
            has[left[i]] = false;
        }
        bool is_needed = !shrinker_still_fails(s);
        for (unsigned i = first; i < first + size && i < n; i++) {
            has[left[i]] = is_needed;
        }
    }
    free(left);
    return parts < n;
}

static void shrinker_print_progress(const struct shrinker *s)
{
    unsigned left = 0;
    for (unsigned i = 0; i < SIM_ACT_KINDS * SIM_ACTS_MAX; i++) {
        left += s->acts->has[i / SIM_ACTS_MAX][i % SIM_ACTS_MAX];
    }
    printf("  after %u runs, %u faults and commands are left\n", s->tries, left);
}

void wbsim_shrink(struct sim_config *config, struct sim_result *result, struct sim_acts *room)
{
    struct shrinker s = {.config = config, .result = result, .acts = room};
    config->trace = config->history = NULL;
    for (unsigned i = 0; wbsim_feature(config, i) != NULL; i++) {
        bool *feature = wbsim_feature(config, i);
        if (*feature) {
            *feature = false;
            *feature = !shrinker_still_fails(&s);
        }
    }
    for (unsigned kind = 0; kind < SIM_ACT_KINDS; kind++) {
        if (result->acts[kind] > SIM_ACTS_MAX) {
            return;
        }
        for (unsigned i = 0; i < SIM_ACTS_MAX; i++) {
            room->has[kind][i] = config->only == NULL || config->only->has[kind][i];
        }
    }
    config->only = room;
    bool goes_on = true;
    for (unsigned parts = 1; goes_on && s.tries < TRIES_MAX; parts += parts / 2 + 1) {
        goes_on = false;
        for (unsigned kind = 0; kind < SIM_ACT_KINDS; kind++) {
            goes_on = shrinker_drop_parts(&s, kind, parts) || goes_on;
        }
        shrinker_print_progress(&s);
    }
}

/* ---- The story ---- */

static bool schema_line_is_of(const char *line, char table)
{
    const char *create = strstr(line, "TABLE "), *map = strstr(line, "map('");
    return (create != NULL && create[strlen("TABLE ")] == table) ||
           (map != NULL && map[strlen("map('")] == table);
}

/* A failure about a mapped key begins with that key. Its story has the key, and the faults. */
static bool line_bears_on(const char *line, const char *failure)
{
    static const char *const noise[] = {"  database: group", "  connection ", "  record: ", "  plain client",
        " group ", "{", "starts, and", "is voter", "resumes", "FAILED", "drops all"};
    char key[sizeof "p:{0}"];
    snprintf(key, sizeof key, "%s", failure);
    if (strstr(line, "  schema: ") != NULL) {
        return fake_db_key_is_mapped(bytes_from_text(key)) && schema_line_is_of(line, key[0]);
    }
    if (!fake_db_key_is_mapped(bytes_from_text(key)) || strstr(line, key) != NULL ||
        strstr(line, " REWIND ") != NULL || strstr(line, ": leadership of ") != NULL) {
        return true;
    }
    for (size_t i = 0; i < sizeof noise / sizeof *noise; i++) {
        if (strstr(line, noise[i]) != NULL) {
            return false;
        }
    }
    return true;
}

void wbsim_tell(struct sim_config config, const char *failure)
{
    char lines[STORY_LINES][SIM_TRACE_BYTES + 1], line[SIM_TRACE_BYTES + 1];
    struct sim_result result;
    unsigned n = 0;
    config.history = NULL;
    config.trace = tmpfile();
    CHECK(config.trace != NULL && setvbuf(config.trace, NULL, _IOLBF, 0) == 0);
    wbsim_run_apart(&config, &result);
    CHECK(fseek(config.trace, 0, SEEK_SET) == 0);
    for (bool is_over = false; !is_over && fgets(line, sizeof line, config.trace) != NULL;) {
        const char *damage = strstr(line, "damage: ");
        is_over = damage != NULL && strncmp(damage + strlen("damage: "), failure, sizeof "p:{0}") == 0;
        if (strstr(line, " 0.000 ms  schema: ") != NULL) {
            fputs(line_bears_on(line, failure) ? line : "", stdout);
        } else if (line_bears_on(line, failure)) {
            memcpy(lines[n++ % STORY_LINES], line, sizeof line);
        }
    }
    if (n > STORY_LINES) {
        printf("  (%u lines are left out; --verbose has all)\n", n - STORY_LINES);
    }
    for (unsigned i = n > STORY_LINES ? n - STORY_LINES : 0; i < n; i++) {
        fputs(lines[i % STORY_LINES], stdout);
    }
    fclose(config.trace);
}
