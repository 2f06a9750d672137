/* Commands on several keys. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/limits.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"

static void print_item(struct session *s, const struct wbcache_item *item, bool with_value)
{
    struct bytes key = bytes_of(item->key, item->key_len);
    struct bytes value = bytes_of(item->value, item->value_len);
    bool ok = item->code == WBCACHE_OK;
    if (s->json) {
        json_t *o = json_pack("{s:s}", "result", wbcache_code_name(item->code));
        output_set_bytes(o, "key", key);
        if (ok || item->code == WBCACHE_QUARANTINED) {
            json_object_set_new(o, "version", json_integer((json_int_t)item->version));
        }
        if (ok && with_value) {
            output_set_bytes(o, "value", value);
        }
        session_print_json(o);
        return;
    }
    output_quoted(key);
    putchar(' ');
    if (ok && with_value) {
        output_quoted(value);
        putchar('\n');
    } else if (item->code == WBCACHE_NOT_FOUND) {
        puts("not found");
    } else {
        puts(ok ? "OK" : wbcache_code_name(item->code));
    }
}

/* The result of an mset or mdel as a whole. */
struct many_outcome {
    int code;
    char *message; /* a copy of the library's message, which the next call overwrites */
};

/* The library gives QUARANTINED to all keys of a group if PostgreSQL refuses one of them. So ask whether
 * @item is really refused. Without an answer, for example without the right to read, assume that it is. */
static bool item_is_refused(struct session *s, const struct wbcache_item *item)
{
    struct wbcache_key_state state;
    return wbcache_key_status(s->cache, item->key, item->key_len, &state) != WBCACHE_OK ||
           state.quarantined != NULL;
}

/* Complete a write of @items that returned @code, and leave in each item the code to print. */
static struct many_outcome finish_many_writes(
    struct session *s, int code, struct wbcache_item *items, size_t n)
{
    /* Deleting a missing key writes nothing and so waits for nothing, but an earlier delete of the key may
     * still be unflushed. */
    if (code == WBCACHE_OK && s->flushed && wbcache_flush(s->cache) != WBCACHE_OK) {
        code = WBCACHE_NOT_FLUSHED;
    }
    struct many_outcome outcome = {code, xstrdup(wbcache_errmsg(s->cache))};
    for (struct wbcache_item *item = items; item < items + n; item++) {
        bool written = item->code == WBCACHE_NOT_FLUSHED || item->code == WBCACHE_QUARANTINED;
        bool all_written = outcome.code == WBCACHE_NOT_FLUSHED || outcome.code == WBCACHE_QUARANTINED;
        /* An unknown outcome takes precedence over other failures, because that write may have happened. A
         * write that has failed takes precedence over one that only PostgreSQL lacks. */
        if (item->code == WBCACHE_UNKNOWN || (all_written && !written && item->code != WBCACHE_OK)) {
            outcome.code = item->code;
        }
        if (written && (item->code == WBCACHE_NOT_FLUSHED || !item_is_refused(s, item))) {
            item->code = WBCACHE_OK;
        }
    }
    return outcome;
}

/* Print @outcome if it is a failure, and free its message. Returns the exit code. */
static int report_many_writes(struct session *s, struct many_outcome outcome)
{
    int result = EXIT_DONE;
    if (outcome.code != WBCACHE_OK) {
        result = session_report(s, outcome.code, outcome.message);
    }
    free(outcome.message);
    return result;
}

int command_mget(struct session *s, const struct bytes *args, size_t n)
{
    struct wbcache_item *items = xcalloc(n, sizeof *items);
    for (size_t i = 0; i < n; i++) {
        items[i].key = args[i].data;
        items[i].key_len = args[i].len;
        items[i].code = WBCACHE_UNAVAILABLE; /* shown if the call fails before it reaches this key */
    }
    int code = wbcache_mget(s->cache, items, n);
    for (size_t i = 0; i < n; i++) {
        print_item(s, &items[i], true);
        free(items[i].value);
    }
    free(items);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    return EXIT_DONE;
}

int command_mset(struct session *s, const struct bytes *args, size_t n)
{
    if (n % 2 != 0) {
        return session_usage(s, "usage: mset KEY VALUE [KEY VALUE ...]: a key has no value");
    }
    struct wbcache_item *items = xcalloc(n / 2, sizeof *items);
    for (size_t i = 0; i < n / 2; i++) {
        items[i].key = args[2 * i].data;
        items[i].key_len = args[2 * i].len;
        items[i].value = (void *)(uintptr_t)args[2 * i + 1].data;
        items[i].value_len = args[2 * i + 1].len;
    }
    int code;
    if (s->flushed) {
        code = wbcache_mset_flushed(s->cache, items, n / 2);
    } else {
        code = wbcache_mset(s->cache, items, n / 2);
    }
    struct many_outcome outcome = finish_many_writes(s, code, items, n / 2);
    if (outcome.code == WBCACHE_OK && !s->json) {
        puts("OK");
    } else {
        for (size_t i = 0; i < n / 2; i++) {
            print_item(s, &items[i], false);
        }
    }
    free(items);
    return report_many_writes(s, outcome);
}

int command_mdel(struct session *s, const struct bytes *args, size_t n)
{
    struct wbcache_item *items = xcalloc(n, sizeof *items);
    for (size_t i = 0; i < n; i++) {
        items[i].key = args[i].data;
        items[i].key_len = args[i].len;
    }
    int code;
    if (s->flushed) {
        code = wbcache_mdel_flushed(s->cache, items, n);
    } else {
        code = wbcache_mdel(s->cache, items, n);
    }
    struct many_outcome outcome = finish_many_writes(s, code, items, n);
    for (size_t i = 0; i < n; i++) {
        if (!s->json && items[i].code == WBCACHE_OK) {
            output_quoted(args[i]);
            puts(items[i].version != 0 ? " deleted" : " not there");
        } else {
            print_item(s, &items[i], false);
        }
    }
    free(items);
    return report_many_writes(s, outcome);
}

int command_forget(struct session *s, const struct bytes *args, size_t n)
{
    int result = EXIT_DONE;
    for (size_t i = 0; i < n; i++) {
        bool forgotten = false;
        int code = wbcache_forget_key(s->cache, args[i].data, args[i].len, &forgotten);
        if (code != WBCACHE_OK) {
            return output_failure(s, code);
        }
        if (s->json) {
            json_t *o = json_pack("{s:b}", "forgotten", forgotten);
            output_set_bytes(o, "key", args[i]);
            session_print_json(o);
        } else {
            output_quoted(args[i]);
            puts(forgotten ? " forgotten" : " stays: PostgreSQL does not have its newest value yet");
        }
        if (!forgotten) {
            result = EXIT_CONDITION;
        }
    }
    return result;
}

/* ---- scan ---- */

struct scan_words {
    struct bytes prefix;
    unsigned long count, limit; /* 0: not given */
    bool stale, all;
};

static bool parse_scan_count(struct bytes word, unsigned long *out)
{
    char *end;
    const char *text = (const char *)word.data;
    *out = strtoul(text, &end, 10);
    return word.len > 0 && end == text + word.len && text[0] >= '0' && text[0] <= '9' && *out > 0;
}

static bool parse_scan_words(const struct bytes *args, size_t n, struct scan_words *out)
{
    bool prefix_seen = false;
    for (size_t i = 0; i < n; i++) {
        const char *word = (const char *)args[i].data;
        if (strcmp(word, "--stale") == 0) {
            out->stale = true;
        } else if (strcmp(word, "--all") == 0 && !out->all) {
            out->all = true;
        } else if (strcmp(word, "--count") == 0 && i + 1 < n) {
            if (!parse_scan_count(args[++i], &out->count)) {
                return false;
            }
        } else if (strcmp(word, "--limit") == 0 && i + 1 < n) {
            if (!parse_scan_count(args[++i], &out->limit)) {
                return false;
            }
        } else if (!prefix_seen) {
            out->prefix = args[i];
            prefix_seen = true;
        } else {
            return false;
        }
    }
    return true;
}

bool scan_takes(const struct bytes *args, size_t n)
{
    struct scan_words words = {0};
    /* For compatibility with existing scripts, `scan --json` lists the keys with the prefix "--json". In
     * `scan --all --json`, the word is an option. */
    return parse_scan_words(args, n, &words) && !words.all;
}

static void print_scanned_key(struct session *s, struct bytes key)
{
    if (s->json) {
        json_t *o = json_object();
        output_set_bytes(o, "key", key);
        session_print_json(o);
    } else if (s->terminal) {
        output_for_terminal(key);
        putchar('\n');
    } else {
        fwrite(key.data, 1, key.len, stdout);
        putchar('\n');
    }
}

int command_scan(struct session *s, const struct bytes *args, size_t n)
{
    struct scan_words words = {0};
    if (!parse_scan_words(args, n, &words)) {
        return session_usage(s, "usage: scan [PREFIX] [--all] [--count N] [--limit N] [--stale]");
    }
    struct wbcache_scan scan = {.prefix = words.prefix.data,
        .prefix_len = words.prefix.len,
        .count = words.count > LIMIT_SCAN_LOOKS ? LIMIT_SCAN_LOOKS : (unsigned)words.count,
        .stale = words.stale};
    unsigned long shown = 0;
    while (!scan.done && !ferror(stdout)) {
        int code;
        if (words.all) {
            code = wbcache_scan_all(s->cache, &scan);
        } else {
            code = wbcache_scan(s->cache, &scan);
        }
        if (code != WBCACHE_OK) {
            return output_failure(s, code);
        }
        for (size_t i = 0; i < scan.n; i++) {
            if (shown++ == words.limit && words.limit != 0) {
                return EXIT_DONE;
            }
            print_scanned_key(s, bytes_of(scan.keys[i].key, scan.keys[i].key_len));
        }
        fflush(stdout); /* print keys as they are found */
    }
    output_prefix_note(s, words.prefix, shown);
    if (!s->json && (shown == 0 || words.all)) {
        maps_note_unlisted(s, words.prefix);
    }
    return EXIT_DONE;
}
