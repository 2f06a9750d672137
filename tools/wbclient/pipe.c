/* Runs commands from a pipe or a file.
 *
 * Commands on one key are collected in a batch. The batch is run and printed before any other kind of line is
 * handled, so the output keeps the order of the input. The batch is also run whenever no input is ready, so a
 * program that writes one line and waits gets its answer. */
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/lines.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/repl.h"
#include "tools/wbclient/words.h"

enum { CHECKED_LINES_MAX = 1000 }; /* how many more lines are checked once the cluster is down */
enum { MAPS_VALID_MS = 60000 };

struct pipe {
    struct session *s;
    struct lines lines;
    struct words words;
    struct batch batch;
    uint64_t last_run;     /* the number of the last line that was run */
    bool away;             /* the cluster is down, so further lines are checked but not run */
    bool skipped;          /* some line was not run because the cluster is down */
    int worst;             /* the highest exit code so far */
    uint64_t parent_table; /* of all operations in the batch: see pipe_find_parent_table */
    struct maps *maps;     /* fetched at the first delete or expiry; may be NULL */
    bool maps_known;
    uint64_t maps_until_ms;
};

static void pipe_run_batch(struct pipe *p)
{
    if (p->batch.n > 0) {
        wbcache_set_deadline(p->s->cache, p->s->deadline_ms);
        batch_run(&p->batch, p->s->cache);
        for (size_t i = 0; i < p->batch.n; i++) {
            p->last_run = p->s->line = p->batch.calls[i].line;
            p->worst = output_worse(p->worst, key_call_show(p->s, &p->batch.calls[i]));
        }
        batch_clear(&p->batch);
        p->away = status_cluster_is_away(p->s);
    }
    fflush(stdout);
}

/* The delete of a row on which others may depend must keep its place, also among the keys of other groups. A
 * write deletes its row first if that has expired. Returns a number for the table of such an @op, else 0. */
static uint64_t pipe_find_parent_table(struct pipe *p, const struct wbcache_op *op)
{
    const bool may_delete = op->kind == WBCACHE_OP_DEL || op->expire_after_ms != 0 || op->expire_at_ms != 0;
    if (may_delete && session_now_ms() >= p->maps_until_ms) {
        maps_unref(p->maps);
        p->maps_known = maps_fetch(p->s, &p->maps) == WBCACHE_OK;
        p->maps_until_ms = session_now_ms() + MAPS_VALID_MS;
    }
    if (!p->maps_known) {
        return op->kind == WBCACHE_OP_DEL ? UINT64_MAX : 0;
    }
    const struct map *map = maps_find(p->maps, bytes_of(op->key, op->key_len));
    if (!map_writes_cascade(map) && (op->kind != WBCACHE_OP_DEL || !map_has_dependents(map))) {
        return 0;
    }
    return map->references_itself ? p->lines.number : map->def->id;
}

/* Returns false if the line is `quit` or `exit`. */
static bool pipe_handle_line(struct pipe *p, struct bytes line)
{
    struct session *s = p->s;
    const char *problem = words_split(&p->words, line);
    const struct bytes *words = p->words.items;
    size_t n = p->words.count;
    if (problem == NULL && (n == 0 || repl_is_quit(words[0]))) {
        return n == 0;
    }
    struct plan plan = {.flushed = s->flushed, .call.line = p->lines.number};
    bool batched = problem == NULL && s->cache != NULL && !s->no_pipeline && command_plan(&plan, words, n);
    const uint64_t parent_table = batched && !p->away ? pipe_find_parent_table(p, &plan.call.op) : 0;
    if (!batched || batch_is_closed_to(&p->batch, &plan.call.op) || parent_table != p->parent_table) {
        pipe_run_batch(p);
    }
    p->parent_table = parent_table;
    s->line = p->lines.number;
    if (problem != NULL) {
        p->worst = output_worse(p->worst, session_usage(s, "%s", problem));
    } else if (p->away) {
        p->worst = output_worse(p->worst, command_check(s, words, n));
        p->skipped = true;
    } else if (batched) {
        batch_add(&p->batch, &plan.call);
    } else {
        p->worst = output_worse(p->worst, command_run(s, words, n));
        fflush(stdout);
        p->last_run = p->lines.number;
        p->away = status_cluster_is_away(s);
    }
    return true;
}

static enum lines_result pipe_read(struct pipe *p)
{
    enum lines_result got = LINES_LINE;
    while (got == LINES_LINE || got == LINES_NOT_YET) {
        struct bytes line;
        if (p->away && (got == LINES_NOT_YET || p->lines.number > p->last_run + CHECKED_LINES_MAX)) {
            p->skipped = true;
            break;
        }
        got = lines_next(&p->lines, got == LINES_NOT_YET, &line);
        if (got == LINES_LINE && !pipe_handle_line(p, line)) {
            got = LINES_END;
        }
        if (got != LINES_LINE) {
            pipe_run_batch(p);
        }
    }
    return got;
}

int repl_pipe(struct session *s)
{
    struct pipe *p = xcalloc(1, sizeof *p);
    p->s = s;
    p->lines.fd = STDIN_FILENO;
    words_init(&p->words);
    if (pipe_read(p) == LINES_FAILED) {
        s->line = p->lines.number + 1;
        p->worst = output_worse(p->worst, session_fail(s, WBCACHE_IO, "stopped: %s", p->lines.problem));
    }
    if (p->skipped) {
        s->line = 0;
        session_say(s,
            "stopped, because the cluster cannot be reached: nothing after line %" PRIu64 " was run",
            p->last_run);
        p->worst = output_worse(p->worst, s->cache != NULL ? EXIT_FAILED : EXIT_USAGE);
    }
    int worst = p->worst;
    maps_unref(p->maps);
    words_deinit(&p->words);
    lines_deinit(&p->lines);
    free(p);
    return worst;
}
