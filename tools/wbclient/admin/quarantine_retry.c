/* The command `quarantine retry`: ask for retries, and wait for their outcomes. */
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "tools/wbclient/admin/refused_list.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"

enum { POLL_MIN_MS = 50, POLL_MAX_MS = 1000 };

/* @was is the row before the retry, and @now the row after it. @now is NULL if the row has left the
 * quarantine. @tried is false if the wait ended before the retry. */
static void print_retry_outcome(
    struct session *s, const struct refused *was, const struct refused *now, bool tried)
{
    const char *outcome = was->details.to_discard ? "flushed-or-discarded" : "flushed";
    if (now != NULL) {
        outcome = tried ? "refused" : "not-tried";
    }
    struct bytes key = bytes_of(was->key, was->key_len);
    if (s->json) {
        json_t *o = json_pack("{s:s}", "outcome", outcome);
        output_set_bytes(o, "key", key);
        if (now != NULL) {
            json_object_set_new(o, "sqlstate", json_string(now->sqlstate));
            output_set_bytes(o, "message", bytes_from_text(now->message));
            json_object_set_new(o, "attempts", json_integer(now->attempts));
        }
        session_print_json(o);
        return;
    }
    output_quoted(key);
    if (now == NULL) {
        puts(was->details.to_discard ? " flushed, or discarded by its mapping"
                                     : " flushed: PostgreSQL has it now");
    } else if (tried) {
        output_labeled(" refused again: ", now->message);
        printf(" (%s)\n", now->sqlstate);
    } else {
        puts(" not retried yet; it will be. See `wbclient status`");
    }
}

/* Print the outcome of each row in @waiting that @now shows as retried, and count the other rows in *@left.
 * Returns the highest exit code. */
static int print_known_outcomes(
    struct session *s, struct refused_list *waiting, const struct refused_list *now, size_t *left)
{
    int worst = EXIT_DONE;
    *left = 0;
    for (size_t i = 0; i < waiting->n; i++) {
        struct refused *was = &waiting->rows[i];
        if (was->settled) {
            continue;
        }
        const struct refused *is = refused_find(now, bytes_of(was->key, was->key_len));
        /* Compare `attempts` with != and not with >, because the count restarts when a key leaves the
         * quarantine and returns. */
        bool tried =
            is != NULL && (is->attempts != was->attempts || is->refused_version != was->refused_version);
        if (is != NULL && !tried) {
            ++*left;
            continue;
        }
        was->settled = true;
        print_retry_outcome(s, was, is, tried);
        worst = output_worse(worst, is == NULL ? EXIT_DONE : EXIT_QUARANTINED);
    }
    fflush(stdout);
    return worst;
}

/* Ask for a retry of the rows that have no outcome yet. The caller repeats the request while it waits,
 * because a new leader does not know of earlier requests. */
static int quarantine_request_retry(struct session *s, const struct refused_list *waiting)
{
    struct wbcache_key *keys = xcalloc(waiting->n + 1, sizeof *keys);
    size_t n = refused_pending_keys(waiting, keys);
    int code = WBCACHE_OK;
    if (n > 0) { /* an empty list of keys would retry all rows */
        code = wbcache_quarantine_retry(s->cache, keys, n, NULL);
    }
    free(keys);
    return code;
}

/* Wait until each row was retried, at most for @timeout_ms, and print the outcomes. */
static int quarantine_await_retry(struct session *s, struct refused_list *waiting, uint64_t timeout_ms)
{
    uint64_t until_ms = session_now_ms() + timeout_ms;
    unsigned poll_ms = POLL_MIN_MS;
    int worst = EXIT_DONE;
    size_t left = waiting->n;
    while (left > 0) {
        struct refused_list now;
        int code = refused_list_load(s, &now);
        if (code != WBCACHE_OK) {
            return output_failure(s, code);
        }
        worst = output_worse(worst, print_known_outcomes(s, waiting, &now, &left));
        bool late = session_now_ms() >= until_ms;
        for (size_t i = 0; late && i < waiting->n; i++) {
            const struct refused *was = &waiting->rows[i];
            if (!was->settled) {
                print_retry_outcome(s, was, was, false);
                worst = output_worse(worst, EXIT_NOT_FLUSHED);
            }
        }
        refused_list_free(&now);
        if (late || left == 0) {
            break;
        }
        session_sleep_ms(poll_ms);
        if (poll_ms == POLL_MAX_MS) {
            code = quarantine_request_retry(s, waiting);
        }
        if (code != WBCACHE_OK) {
            return output_failure(s, code);
        }
        poll_ms = poll_ms < POLL_MAX_MS / 2 ? 2 * poll_ms : POLL_MAX_MS;
    }
    return worst;
}

static int quarantine_retry_selected(struct session *s, struct refused_list *list, uint64_t timeout_ms)
{
    int code = quarantine_request_retry(s, list);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    return quarantine_await_retry(s, list, timeout_ms);
}

int command_quarantine_retry(struct session *s, const struct bytes *args, size_t n)
{
    struct bytes *keys = xcalloc(n + 1, sizeof *keys);
    size_t n_keys = 0;
    uint64_t timeout_s = 0;
    bool all = false, good = true;
    for (size_t i = 0; i < n; i++) {
        if (args_is(args[i], "--all")) {
            all = true;
        } else if (args_is(args[i], "--timeout")) {
            good = i + 1 < n && args_number(args[i + 1], 86400, &timeout_s) && timeout_s > 0;
            i++;
        } else {
            keys[n_keys++] = args[i];
        }
        if (!good) {
            break;
        }
    }
    if (!good || all == (n_keys > 0)) {
        free(keys);
        return session_usage(s, "usage: quarantine retry KEY... or --all, and [--timeout SECONDS]");
    }
    struct refused_list list;
    int code = refused_list_load(s, &list);
    int result;
    if (code != WBCACHE_OK) {
        result = output_failure(s, code);
    } else {
        result = EXIT_DONE;
        if (!all) {
            result = refused_list_select(s, &list, keys, n_keys);
        }
        if (list.n == 0 && all && !s->json) {
            puts("nothing is in quarantine");
        }
        result = output_worse(
            result, quarantine_retry_selected(s, &list, timeout_s > 0 ? timeout_s * 1000 : s->deadline_ms));
        refused_list_free(&list);
    }
    free(keys);
    return result;
}
