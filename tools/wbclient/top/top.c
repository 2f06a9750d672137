/* top: its options, and its output for pipes. sample.c asks the nodes, page.c lays the answers out as lines
 * (text.c), screen.c shows them on a terminal. */
#include <locale.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/top/screen.h"

enum { INTERVAL_MAX_S = 3600, ANSWER_WAIT_MS = 1000, PRINTED_COLUMNS = 100, SLEEP_STEP_MS = 20 };

struct top_options {
    unsigned interval_ms;
    uint64_t count; /* 0: no end */
    bool all;
};

static int parse_top_options(struct session *s, const struct bytes *args, size_t n, struct top_options *o)
{
    for (size_t i = 0; i < n; i++) {
        struct bytes option = args[i];
        if (args_is(option, "--all")) {
            o->all = true;
            continue;
        }
        struct bytes value = ++i < n ? args[i] : bytes_from_text("");
        if (args_is(option, "--count")) {
            if (!args_number(value, UINT32_MAX, &o->count) || o->count == 0) {
                return session_usage(s, "top: --count takes a number from 1 to %u", UINT32_MAX);
            }
        } else if (args_is(option, "--interval")) {
            char *end;
            double seconds = strtod((const char *)value.data, &end);
            if (*end != '\0' || !(seconds >= 0.1 && seconds <= INTERVAL_MAX_S)) {
                return session_usage(s, "top: --interval takes seconds, from 0.1 to %d", INTERVAL_MAX_S);
            }
            o->interval_ms = (unsigned)(seconds * 1000);
        } else {
            return session_usage(s, "usage: top [--all] [--interval SECONDS] [--count N]");
        }
    }
    return EXIT_DONE;
}

static void print_page(const struct top_page *page, unsigned columns)
{
    struct top_text text;
    top_text_init(&text, columns);
    top_page_write(page, &text);
    for (size_t i = 0; i < text.n; i++) {
        puts(text.lines[i].text);
    }
    putchar('\n');
    top_text_deinit(&text);
}

/* Escape everything beyond ASCII, because a terminal takes some of those characters as control codes. */
static void print_sample_json(const struct top_sample *sample)
{
    json_t *object = top_sample_json(sample);
    (void)json_dumpf(object, stdout, JSON_COMPACT | JSON_ENSURE_ASCII | JSON_REAL_PRECISION(8));
    putchar('\n');
    json_decref(object);
}

static unsigned printed_columns(void)
{
    struct winsize size;
    return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : PRINTED_COLUMNS;
}

/* Print a page for each new sample. The first sample, which @page already has, is not printed, because rates
 * need two samples. */
static int print_pages(struct session *s, struct top_page *page, const struct top_options *o)
{
    uint64_t asked_ms = session_now_ms();
    for (uint64_t i = 0; (o->count == 0 || i < o->count) && fflush(stdout) == 0 && !ferror(stdout); i++) {
        while (s->signal == 0 && session_now_ms() < asked_ms + o->interval_ms) {
            session_sleep_ms(SLEEP_STEP_MS);
        }
        asked_ms = session_now_ms();
        top_page_advance(page, top_sample_take(s->cache, page->sample));
        if (s->signal != 0) {
            return EXIT_DONE;
        }
        if (s->json) {
            print_sample_json(page->sample);
        } else {
            print_page(page, printed_columns());
        }
    }
    return page->sample->groups_ready == page->sample->group_count ? EXIT_DONE : EXIT_FAILED;
}

int command_top(struct session *s, const struct bytes *args, size_t n)
{
    struct top_options options = {.interval_ms = 1000};
    int result = parse_top_options(s, args, n, &options);
    if (result == EXIT_DONE) {
        result = session_connect(s);
    }
    if (result != EXIT_DONE) {
        return result;
    }
    if (!s->shell) {
        (void)setlocale(LC_CTYPE, "");
    }
    session_catch_endings(s);
    wbcache_set_deadline(s->cache, s->deadline_ms < ANSWER_WAIT_MS ? s->deadline_ms : ANSWER_WAIT_MS);
    struct top_page page = {.all = options.all};
    top_page_advance(&page, top_sample_take(s->cache, NULL));
    bool interactive = s->terminal && isatty(STDIN_FILENO) && !s->json && options.count == 0;
    if (page.sample->code != WBCACHE_OK) {
        result = output_failure(s, page.sample->code);
    } else if (!interactive || !top_screen_run(s, &page, options.interval_ms)) {
        result = print_pages(s, &page, &options);
    }
    top_sample_destroy(page.sample);
    return result;
}
