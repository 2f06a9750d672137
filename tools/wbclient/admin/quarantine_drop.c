/* The command `quarantine drop`: select rows, ask the user, and give the rows up. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "tools/wbclient/admin/refused_list.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"

/* A row cannot be dropped while the flush is retrying it. So `drop` lists and drops again, until the
 * deadline. With --field it makes only DROP_ROUNDS, because a row without a change of that field stays. */
enum { DROP_ROUNDS = 5, DROP_PAUSE_MS = 50 };

struct drop {
    struct bytes *keys;
    size_t n_keys;
    struct bytes table, sqlstate, field; /* data is NULL unless the option is given */
    bool all, yes;
    struct maps *maps;  /* loaded only for --table */
    size_t spared;      /* rows that the filters select, but that have not been tried yet */
    uint64_t listed_ms; /* when the list that the user confirms was loaded */
};

static bool drop_parse(struct drop *d, const struct bytes *args, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct bytes *value = NULL;
        if (args_is(args[i], "--table")) {
            value = &d->table;
        } else if (args_is(args[i], "--sqlstate")) {
            value = &d->sqlstate;
        } else if (args_is(args[i], "--field")) {
            value = &d->field;
        }
        if (value != NULL) {
            if (++i == n || value->data != NULL || args[i].len == 0) {
                return false;
            }
            *value = args[i];
        } else if (args_is(args[i], "--yes")) {
            d->yes = true;
        } else if (args_is(args[i], "--all")) {
            d->all = true;
        } else {
            d->keys[d->n_keys++] = args[i];
        }
    }
    if (d->sqlstate.data != NULL && d->sqlstate.len != 5) {
        return false;
    }
    bool filters = d->table.data != NULL || d->sqlstate.data != NULL;
    /* Rows are selected in exactly one way: by keys, by --all, or by filters. */
    if (d->n_keys > 0) {
        return !d->all && !filters;
    }
    return d->all != filters;
}

/* Whether @name is the table of @map, with or without its schema. */
static bool map_has_table(const struct map *map, struct bytes name)
{
    const char *table = map->def->sql_table, *dot = strchr(table, '.');
    return args_is(name, table) || (dot != NULL && args_is(name, dot + 1));
}

/* Load the mappings, and check that --table names exactly one mapped table. Returns an exit code. */
static int drop_find_table(struct session *s, struct drop *d)
{
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    d->maps = maps_from_status(status);
    wbcache_status_free(status);
    const char *found = NULL;
    for (uint32_t i = 0; i < maps_count(d->maps); i++) {
        const struct map *map = &d->maps->all[i];
        if (!map_has_table(map, d->table)) {
            continue;
        }
        if (found != NULL && strcmp(found, map->def->sql_table) != 0) {
            return session_usage(s, "quarantine drop: several tables have this name; add the schema");
        }
        found = map->def->sql_table;
    }
    if (found == NULL) {
        return session_usage(s, "quarantine drop: no such table is mapped; see `wbclient maps`");
    }
    return EXIT_DONE;
}

static bool drop_filters_match(const struct drop *d, const struct refused *row)
{
    const struct map *map = maps_find(d->maps, bytes_of(row->key, row->key_len));
    return (d->table.data == NULL || (map != NULL && map_has_table(map, d->table))) &&
           (d->sqlstate.data == NULL || args_is(d->sqlstate, row->sqlstate));
}

/* An untried row may be valid, so only its key or its SQLSTATE selects it. */
static bool drop_selects(const struct drop *d, const struct refused *row)
{
    return drop_filters_match(d, row) &&
           (d->n_keys > 0 || d->sqlstate.data != NULL || strcmp(row->sqlstate, SQLSTATE_UNTRIED) != 0);
}

static bool drop_confirm(const struct drop *d, size_t n)
{
    char line[16] = "";
    fprintf(stderr,
        "%s of %zu key%s will be discarded: what PostgreSQL has will count again.\n"
        "This cannot be undone. Continue? [y/N] ",
        d->field.data != NULL ? "The change of this field" : "All unflushed changes", n, n == 1 ? "" : "s");
    fflush(stderr);
    return fgets(line, sizeof line, stdin) != NULL && (line[0] == 'y' || line[0] == 'Y');
}

static size_t refused_count_selected(const struct refused_list *list)
{
    size_t n = 0;
    for (size_t i = 0; i < list->n; i++) {
        if (!list->rows[i].settled) {
            n++;
        }
    }
    return n;
}

/* Drop the selected rows of @list, and add their number to *@dropped. Returns a code of the library. */
static int drop_send(
    struct session *s, const struct drop *d, const struct refused_list *list, uint64_t *dropped)
{
    struct wbcache_key *keys = xcalloc(list->n + 1, sizeof *keys);
    size_t n = refused_pending_keys(list, keys);
    uint64_t count = 0;
    int code = WBCACHE_OK;
    if (n > 0 && d->field.data != NULL) {
        code = wbcache_quarantine_drop_field(s->cache, keys, n, d->field.data, d->field.len, &count);
    } else if (n > 0) {
        code = wbcache_quarantine_drop(s->cache, keys, n, &count);
    }
    free(keys);
    *dropped += count;
    return code;
}

/* One more round: drop the selected rows of the @first list that are still in quarantine with the same
 * version. Unless the user named keys, also drop matching rows that @first lacks, if their present value
 * was last refused before @first was loaded: only those rows were certainly in quarantine then. Nodes before
 * 0.6 omit such rows. *@found gets the number of rows that were to be dropped. */
static int drop_again(struct session *s, const struct drop *d, const struct refused_list *first,
    uint64_t *dropped, size_t *found)
{
    struct refused_list now;
    int code = refused_list_load(s, &now);
    if (code != WBCACHE_OK) {
        return code;
    }
    uint64_t passed_ms = session_now_ms() - d->listed_ms;
    for (size_t i = 0; i < now.n; i++) {
        struct refused *row = &now.rows[i];
        const struct refused *was = refused_find(first, bytes_of(row->key, row->key_len));
        if (was != NULL) {
            row->settled = was->settled || was->version != row->version;
        } else {
            bool refused_before = row->refused_ms > passed_ms && row->refused_version == row->version;
            row->settled = d->n_keys > 0 || !refused_before || !drop_selects(d, row);
        }
    }
    *found = refused_count_selected(&now);
    code = drop_send(s, d, &now, dropped);
    refused_list_free(&now);
    return code;
}

static int drop_report(struct session *s, const struct drop *d, size_t n, uint64_t dropped)
{
    const bool is_complete = dropped >= n && d->spared == 0;
    if (s->json) {
        session_print_json(json_pack("{s:b, s:I}", "ok", is_complete, "dropped", (json_int_t)dropped));
    } else {
        printf("%s dropped\n", human_count(dropped).s);
    }
    if (!s->json && dropped < n) {
        printf("%s left as %s: %swritten, flushed or being retried now; see `wbclient quarantine list`\n",
            human_count(n - dropped).s, n - dropped == 1 ? "it is" : "they are",
            d->field.data != NULL ? "no mapped row with a change of this field, or " : "");
    }
    if (!s->json && d->spared > 0) {
        printf(
            "%s not tried yet, and left as possibly valid: repeat the command later, or add --sqlstate %s\n",
            human_count(d->spared).s, SQLSTATE_UNTRIED);
    }
    return is_complete ? EXIT_DONE : EXIT_CONDITION;
}

static int drop_selected(struct session *s, const struct drop *d, const struct refused_list *list)
{
    size_t n = refused_count_selected(list);
    uint64_t dropped = 0;
    if (n == 0) {
        if (d->n_keys > 0) {
            return EXIT_DONE; /* refused_list_select has reported each key */
        }
        return drop_report(s, d, 0, 0);
    }
    if (!d->yes && !drop_confirm(d, n)) {
        fputs("Nothing was dropped.\n", stderr);
        return EXIT_FAILED;
    }
    int code = drop_send(s, d, list, &dropped);
    const uint64_t until_ms = session_now_ms() + (d->field.data != NULL ? 0 : s->deadline_ms);
    size_t found = d->n_keys > 0 ? n - dropped : n;
    for (int round = 1;
        code == WBCACHE_OK && found > 0 && (round < DROP_ROUNDS || session_now_ms() < until_ms); round++) {
        session_sleep_ms((unsigned)DROP_PAUSE_MS << (round < DROP_ROUNDS ? round - 1 : DROP_ROUNDS - 2));
        code = drop_again(s, d, list, &dropped, &found);
    }
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    return drop_report(s, d, n, dropped);
}

static int drop_run(struct session *s, struct drop *d)
{
    int result = EXIT_DONE;
    if (d->table.data != NULL) {
        result = drop_find_table(s, d);
    }
    if (result != EXIT_DONE) {
        return result;
    }
    struct refused_list list;
    d->listed_ms = session_now_ms();
    int code = refused_list_load(s, &list);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    for (size_t i = 0; i < list.n; i++) {
        list.rows[i].settled = !drop_selects(d, &list.rows[i]);
        if (list.rows[i].settled && drop_filters_match(d, &list.rows[i])) {
            d->spared++;
        }
    }
    if (d->n_keys > 0) {
        result = refused_list_select(s, &list, d->keys, d->n_keys);
    }
    result = output_worse(result, drop_selected(s, d, &list));
    refused_list_free(&list);
    return result;
}

int command_quarantine_drop(struct session *s, const struct bytes *args, size_t n)
{
    struct drop d = {.keys = xcalloc(n + 1, sizeof *d.keys)};
    int result;
    if (!drop_parse(&d, args, n)) {
        result =
            session_usage(s, "usage: quarantine drop KEY..., --all, or [--table NAME] [--sqlstate CODE]; "
                             "and [--field NAME] [--yes]");
    } else if (!d.yes && (s->json || isatty(STDIN_FILENO) == 0)) {
        result = session_usage(
            s, "quarantine drop: there is no terminal for confirmation; add --yes to drop without asking");
    } else {
        result = drop_run(s, &d);
    }
    maps_unref(d.maps);
    free(d.keys);
    return result;
}
