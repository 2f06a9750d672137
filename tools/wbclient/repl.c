#include "tools/wbclient/repl.h"

#include <locale.h>
#include <stdlib.h>
#include <string.h>

#include <histedit.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/words.h"

enum { HISTORY_LINES = 1000 };

bool repl_is_quit(struct bytes word)
{
    return args_is(word, "quit") || args_is(word, "exit");
}

/* Run one line. *@leave is set by quit and exit. */
static int repl_run_line(struct session *s, struct words *words, struct bytes line, bool *leave)
{
    const char *problem = words_split(words, line);
    if (problem != NULL) {
        return session_usage(s, "%s", problem);
    }
    if (words->count == 0) {
        return EXIT_DONE;
    }
    if (repl_is_quit(words->items[0])) {
        *leave = true;
        return EXIT_DONE;
    }
    int result = command_run(s, words->items, words->count);
    fflush(stdout);
    return result;
}

static const char *repl_prompt(EditLine *editor)
{
    return "wbcache> ";
}

static char *repl_history_path(void)
{
    const char *home = getenv("HOME");
    char *path = NULL;
    if (home == NULL || asprintf(&path, "%s/.wbclient_history", home) < 0) {
        return NULL;
    }
    return path;
}

/* The Tab key: complete the command's name, if exactly one command matches. */
static unsigned char repl_complete(EditLine *editor, int key)
{
    const LineInfo *line = el_line(editor);
    size_t len = (size_t)(line->cursor - line->buffer);
    const struct command *only = NULL;
    for (size_t i = 0; command_at(i) != NULL; i++) {
        if (len <= strlen(command_at(i)->name) && strncmp(command_at(i)->name, line->buffer, len) == 0) {
            if (only != NULL) {
                return CC_ERROR;
            }
            only = command_at(i);
        }
    }
    if (only == NULL || el_insertstr(editor, only->name + len) != 0) {
        return CC_ERROR;
    }
    if (el_insertstr(editor, " ") != 0) {
        return CC_ERROR;
    }
    return CC_REFRESH;
}

/* Use a UTF-8 locale: the line editor silently drops characters that the locale does not have, and "C" has
 * ASCII only. */
static void repl_set_locale(void)
{
    if (setlocale(LC_CTYPE, "") == NULL || MB_CUR_MAX == 1) {
        (void)setlocale(LC_CTYPE, "C.UTF-8"); /* if this fails too, only ASCII can be typed */
    }
}

/* Ctrl-C drops the line that is being typed, or ends the command that runs. */
static void repl_loop(struct session *s, EditLine *editor, History *history_list, const char *path)
{
    struct words words;
    words_init(&words);
    session_catch(s, SIGINT);
    for (bool leave = false; !leave;) {
        HistEvent event;
        int len;
        const char *line = el_gets(editor, &len);
        bool interrupted = s->signal != 0;
        s->signal = 0;
        wbcache_set_interrupted(s->cache, false);
        if (line == NULL || len <= 0) {
            putchar('\n');
            leave = !interrupted || len == 0;
            continue;
        }
        if (len > 1) {
            history(history_list, &event, H_ENTER, line);
        }
        if (len > 1 && path != NULL) { /* save after each line, in case the terminal is closed */
            history(history_list, &event, H_SAVE, path);
        }
        (void)repl_run_line(s, &words, bytes_of(line, (size_t)len), &leave);
        s->signal = 0;
        clearerr(stdin); /* the signal may have cut a read or a write short */
        clearerr(stdout);
    }
    words_deinit(&words);
}

int repl_interactive(struct session *s)
{
    repl_set_locale();
    EditLine *editor = el_init("wbclient", stdin, stdout, stderr);
    History *history_list = history_init();
    if (editor == NULL || history_list == NULL) {
        return session_usage(s, "line editing does not work on this terminal; give the command as arguments");
    }
    HistEvent event;
    char *path = repl_history_path();
    history(history_list, &event, H_SETSIZE, HISTORY_LINES);
    history(history_list, &event, H_SETUNIQUE, 1);
    if (path != NULL) {
        history(history_list, &event, H_LOAD, path);
    }
    el_set(editor, EL_PROMPT, repl_prompt);
    el_set(editor, EL_EDITOR, "emacs");
    el_set(editor, EL_SIGNAL, 1);
    el_set(editor, EL_HIST, history, history_list);
    el_set(editor, EL_ADDFN, "complete-command", "complete a command's name", repl_complete);
    el_set(editor, EL_BIND, "^I", "complete-command", NULL);
    el_source(editor, NULL);

    puts("wbclient: `help` shows the commands, `quit` leaves.");
    repl_loop(s, editor, history_list, path);
    free(path);
    history_end(history_list);
    el_end(editor);
    return EXIT_DONE;
}
