/* A separate thread takes the samples, so that the keyboard keeps working while a node does not answer. */
#include "tools/wbclient/top/screen.h"

#include <curses.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include "proto/base/check.h"

enum { KEY_WAIT_MS = 25, CONTROL_L = 12 };

/* ---- Taking samples ---- */

struct sampler {
    struct wbcache *cache; /* while the thread runs, no other thread may use it */
    struct top_page *page; /* must not be changed while the thread runs */
    pthread_t thread;
    bool running;
    uint64_t due_ms;
};

static void *sampler_main(void *data)
{
    const struct sampler *sampler = data;
    return top_sample_take(sampler->cache, sampler->page->sample);
}

/* Collect a finished sample, or start the thread when the next sample is due. Returns whether the page has a
 * new sample. */
static bool sampler_poll(struct sampler *sampler, unsigned interval_ms)
{
    void *sample;
    if (sampler->running && pthread_tryjoin_np(sampler->thread, &sample) == 0) {
        sampler->running = false;
        top_page_advance(sampler->page, sample);
        return true;
    }
    if (!sampler->running && session_now_ms() >= sampler->due_ms) {
        sigset_t all, old; /* the thread blocks all signals: ncurses handles them on the main thread */
        sigfillset(&all);
        pthread_sigmask(SIG_SETMASK, &all, &old);
        CHECK(pthread_create(&sampler->thread, NULL, sampler_main, sampler) == 0);
        pthread_sigmask(SIG_SETMASK, &old, NULL);
        sampler->running = true;
        sampler->due_ms = session_now_ms() + interval_ms;
    }
    return false;
}

static void sampler_end(struct sampler *sampler)
{
    void *sample = NULL;
    if (sampler->running) {
        pthread_join(sampler->thread, &sample);
        top_sample_destroy(sample);
    }
}

/* ---- The terminal ---- */

/* We handle Ctrl-Z ourselves. The handler of ncurses would stay installed after `top` has ended, and would
 * redraw the page in the middle of wbclient's shell. */
static volatile sig_atomic_t stop_wanted;

static void on_stop_signal(int number)
{
    stop_wanted = 1;
}

static void stop_until_continued(void)
{
    stop_wanted = 0;
    endwin();
    signal(SIGTSTP, SIG_DFL);
    raise(SIGTSTP);
    signal(SIGTSTP, on_stop_signal);
    refresh();
}

static bool start_colors(void)
{
    const char *no_color = getenv("NO_COLOR");
    if ((no_color != NULL && no_color[0] != '\0') || !has_colors() || start_color() != OK ||
        use_default_colors() != OK) {
        return false;
    }
    init_pair(TOP_GOOD, COLOR_GREEN, -1);
    init_pair(TOP_WARNING, COLOR_YELLOW, -1);
    init_pair(TOP_BAD, COLOR_RED, -1);
    init_pair(TOP_CHART, COLOR_CYAN, -1);
    return true;
}

static void draw_line(int row, const struct top_line *line, bool colors)
{
    bool heading = line->style == TOP_HEADING;
    attr_t emphasis = line->style == TOP_BAD ? A_BOLD : A_NORMAL;
    mvaddstr(row, 0, line->text);
    mvchgat(row, 0, -1, heading ? A_REVERSE : emphasis, (short)(colors && !heading ? line->style : 0), NULL);
    move(row + 1, 0);
    clrtobot(); /* a line wraps on a terminal narrower than TOP_COLUMNS_MIN: erase the overflow */
}

/* Draw @page, scrolled to its line @first. Returns @first, limited to the range that can be scrolled. */
static int draw_page(const struct top_page *page, int first, bool colors)
{
    struct top_text text;
    top_text_init(&text, (unsigned)COLS);
    top_page_write(page, &text);
    int n = (int)text.n, rows = n < LINES - 1 ? n : LINES - 1;
    if (first < 0) {
        first = 0;
    } else if (first > n - rows) {
        first = n - rows;
    }
    erase();
    for (int row = 0; row < rows; row++) {
        draw_line(row, &text.lines[first + row], colors);
    }
    mvaddstr(LINES - 1, 0, "q: quit");
    if (rows < n) {
        printw("   arrows, PgUp, PgDn, Home, End: scroll   lines %d-%d of %d", first + 1, first + rows, n);
    }
    refresh();
    top_text_deinit(&text);
    return first;
}

static int lines_to_scroll(int key)
{
    switch (key) {
    case KEY_DOWN:
    case 'j':
        return 1;
    case KEY_UP:
    case 'k':
        return -1;
    case KEY_NPAGE:
    case ' ':
        return LINES - 1;
    case KEY_PPAGE:
        return 1 - LINES;
    case KEY_END:
        return INT16_MAX;
    case KEY_HOME:
        return -INT16_MAX;
    default:
        return 0;
    }
}

static void show_until_quit(const struct session *s, struct sampler *sampler, unsigned interval_ms)
{
    bool colors = start_colors();
    cbreak();
    noecho();
    curs_set(0);
    keypad(stdscr, TRUE);
    timeout(KEY_WAIT_MS);
    int first = draw_page(sampler->page, 0, colors), key;
    /* isatty ends the loop if the terminal has hung up and no signal has arrived. */
    while ((key = getch()) != 'q' && key != 'Q' && s->signal == 0 && isatty(STDIN_FILENO)) {
        if (stop_wanted) {
            stop_until_continued();
        }
        if (key == CONTROL_L) {
            clearok(stdscr, TRUE);
        }
        if (sampler_poll(sampler, interval_ms) || key != ERR) {
            first = draw_page(sampler->page, first + lines_to_scroll(key), colors);
        }
    }
}

static bool run_curses(struct session *s, struct top_page *page, unsigned interval_ms)
{
    /* The screen is created once and never freed, because the signal handlers of ncurses stay installed and
     * use it. */
    if (stdscr == NULL && newterm(NULL, stdout, stdin) == NULL) {
        return false;
    }
    struct sampler sampler = {.cache = s->cache, .page = page, .due_ms = session_now_ms() + interval_ms};
    bool capable = tigetstr("cup") != NULL;
    if (capable) {
        refresh();
        show_until_quit(s, &sampler, interval_ms);
    }
    endwin();
    sampler_end(&sampler);
    return capable;
}

bool top_screen_run(struct session *s, struct top_page *page, unsigned interval_ms)
{
    struct sigaction old;
    sigaction(SIGTSTP, &(struct sigaction){.sa_handler = on_stop_signal}, &old);
    bool shown = run_curses(s, page, interval_ms);
    sigaction(SIGTSTP, &old, NULL);
    return shown;
}
