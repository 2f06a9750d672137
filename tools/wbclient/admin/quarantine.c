/* The command `quarantine`: list, show, retry and drop the rows that PostgreSQL refuses. */
#include "tools/wbclient/admin/quarantine.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/value_json.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/transfer/record.h"

/* A copy of a refused row, which owns its key, message and the lists in its details. */
struct refused {
    uint8_t *key;
    size_t key_len;
    char sqlstate[8];
    char *message;
    struct quarantine_details details;
    unsigned group;
    uint32_t attempts;
    uint64_t since_ms, refused_ms, retry_in_ms, version, refused_version;
    bool deleted;
    size_t length;
    bool settled; /* skip this row: it is not selected, or its outcome has been printed */
};
struct refused_list {
    struct refused *rows;
    size_t n;
};

/* ---- Printing ---- */

struct quarantine_details quarantine_details(
    const struct wbcache *cache, const struct wbcache_quarantined *row)
{
    struct quarantine_details details = {.to_discard = wbcache_quarantined_to_discard(cache, row)};
    details.sums.data = wbcache_quarantined_sums(cache, row, &details.sums.len);
    details.at_least.data = wbcache_quarantined_bounds(cache, row, false, &details.at_least.len);
    details.at_most.data = wbcache_quarantined_bounds(cache, row, true, &details.at_most.len);
    return details;
}

/* Print the fields of @list, unless there are none, as "visits +3, cost -0.25" between @before and @after.
 * @sign comes before each value that is not negative. */
static void print_amounts(const char *before, struct bytes list, const char *sign, const char *after)
{
    struct field amount;
    const char *separator = before;
    for (size_t at = 0; fields_next(list, &at, &amount); separator = ", ") {
        fputs(separator, stdout);
        output_for_terminal(amount.name);
        bool follows = bytes_begin_with(amount.name, bytes_from_text("="));
        printf(" %s", follows || bytes_begin_with(amount.value, bytes_from_text("-")) ? "" : sign);
        output_for_terminal(amount.value);
    }
    if (list.len > 0) {
        fputs(after, stdout);
    }
}

static void json_set_amounts(json_t *object, const char *name, struct bytes list)
{
    if (list.len > 0) {
        json_object_set_new(object, name,
            value_json(VALUE_HASH, list, record_fields_need_hex(VALUE_HASH, list, RECORD_JSON)));
    }
}

void quarantine_print(const struct wbcache_quarantined *row, const struct quarantine_details *details)
{
    output_labeled("  refused       ", row->message);
    putchar('\n');
    printf("  SQLSTATE      %s\n", row->sqlstate);
    printf("  attempts      %" PRIu32 ", the last %s ago", row->attempts, human_age(row->refused_ms).s);
    if (row->retry_in_ms == 0) {
        puts("; the next is due");
    } else {
        printf("; the next in %s\n", human_age(row->retry_in_ms).s);
    }
    if (row->refused_version != row->version) {
        printf("  was refused   version %" PRIu64 "; the key was written since\n", row->refused_version);
    }
    print_amounts("  to be added   ", details->sums, "+", "\n");
    print_amounts("  at least      ", details->at_least, "", "\n");
    print_amounts("  at most       ", details->at_most, "", "\n");
    if (details->to_discard) {
        puts("  to discard    its mapping gives it up if PostgreSQL goes on refusing it");
    }
}

json_t *quarantine_json(const struct wbcache_quarantined *row, const struct quarantine_details *details)
{
    json_t *o = json_pack("{s:s, s:b}", "sqlstate", row->sqlstate, "deleted", row->deleted);
    output_set_bytes(o, "key", bytes_of(row->key, row->key_len));
    output_set_bytes(o, "message", bytes_from_text(row->message));
#define NUMBER(name) json_object_set_new(o, #name, json_integer((json_int_t)row->name))
    NUMBER(group);
    NUMBER(version);
    NUMBER(refused_version);
    NUMBER(attempts);
    NUMBER(since_ms);
    NUMBER(refused_ms);
    NUMBER(retry_in_ms);
    NUMBER(length);
#undef NUMBER
    if (row->value != NULL) {
        output_set_bytes(o, "value", bytes_of(row->value, row->value_len));
    }
    json_set_amounts(o, "sums", details->sums);
    json_set_amounts(o, "at_least", details->at_least);
    json_set_amounts(o, "at_most", details->at_most);
    json_object_set_new(o, "to_discard", json_boolean(details->to_discard));
    return o;
}

/* ---- Loading the list ---- */

static struct bytes list_copy(struct bytes list)
{
    return list.len == 0 ? bytes_of(NULL, 0)
                         : bytes_of(memcpy(xmalloc(list.len), list.data, list.len), list.len);
}

static struct refused refused_copy(const struct wbcache_quarantined *row, struct quarantine_details details)
{
    struct refused r = {.key = xmalloc(row->key_len + 1),
        .key_len = row->key_len,
        .message = xstrdup(row->message),
        .details = {list_copy(details.sums), list_copy(details.at_least), list_copy(details.at_most),
            details.to_discard},
        .group = row->group,
        .attempts = row->attempts,
        .since_ms = row->since_ms,
        .refused_ms = row->refused_ms,
        .retry_in_ms = row->retry_in_ms,
        .version = row->version,
        .refused_version = row->refused_version,
        .deleted = row->deleted,
        .length = row->length};
    memcpy(r.key, row->key, row->key_len);
    snprintf(r.sqlstate, sizeof r.sqlstate, "%s", row->sqlstate);
    return r;
}

static void refused_deinit(struct refused *r)
{
    free(r->key);
    free(r->message);
    free((void *)(uintptr_t)r->details.sums.data);
    free((void *)(uintptr_t)r->details.at_least.data);
    free((void *)(uintptr_t)r->details.at_most.data);
}

static void refused_list_free(struct refused_list *list)
{
    for (size_t i = 0; i < list->n; i++) {
        refused_deinit(&list->rows[i]);
    }
    free(list->rows);
    *list = (struct refused_list){0};
}

static int compare_refused_by_key(const void *a, const void *b)
{
    const struct refused *x = a, *y = b;
    return bytes_compare(bytes_of(x->key, x->key_len), bytes_of(y->key, y->key_len));
}

static int compare_refused_by_age(const void *a, const void *b)
{
    const struct refused *x = a, *y = b;
    if (x->since_ms == y->since_ms) {
        return compare_refused_by_key(a, b);
    }
    return x->since_ms < y->since_ms ? 1 : -1;
}

static struct refused *refused_find(const struct refused_list *list, struct bytes key)
{
    struct refused want = {.key = (uint8_t *)(uintptr_t)key.data, .key_len = key.len};
    return list->n == 0 ? NULL : bsearch(&want, list->rows, list->n, sizeof want, compare_refused_by_key);
}

/* Load all refused rows, sorted by key and without duplicates. Returns a result code of the library. */
static int refused_list_load(struct session *s, struct refused_list *out)
{
    struct wbcache_quarantine list = {.count = 1000};
    size_t cap = 0;
    *out = (struct refused_list){0};
    while (!list.done) {
        int code = wbcache_quarantine_list(s->cache, &list);
        if (code != WBCACHE_OK) {
            refused_list_free(out);
            return code;
        }
        for (size_t i = 0; i < list.n; i++) {
            if (out->n == cap) {
                cap = cap == 0 ? 64 : 2 * cap;
                out->rows = xrealloc(out->rows, cap * sizeof *out->rows);
            }
            out->rows[out->n++] = refused_copy(&list.rows[i], quarantine_details(s->cache, &list.rows[i]));
        }
    }
    if (out->n > 1) {
        qsort(out->rows, out->n, sizeof *out->rows, compare_refused_by_key);
    }
    size_t kept = out->n > 0 ? 1 : 0;
    for (size_t i = 1; i < out->n; i++) {
        if (compare_refused_by_key(&out->rows[i], &out->rows[kept - 1]) == 0) {
            refused_deinit(&out->rows[i]);
        } else {
            out->rows[kept++] = out->rows[i];
        }
    }
    out->n = kept;
    return WBCACHE_OK;
}

/* ---- list, show ---- */

static json_t *refused_json(const struct refused *r)
{
    struct wbcache_quarantined row = {.group = r->group,
        .key = r->key,
        .key_len = r->key_len,
        .version = r->version,
        .refused_version = r->refused_version,
        .sqlstate = r->sqlstate,
        .message = r->message,
        .attempts = r->attempts,
        .since_ms = r->since_ms,
        .refused_ms = r->refused_ms,
        .retry_in_ms = r->retry_in_ms,
        .deleted = r->deleted,
        .length = r->length};
    return quarantine_json(&row, &r->details);
}

static int quarantine_list(struct session *s)
{
    struct refused_list list;
    int code = refused_list_load(s, &list);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    if (list.n > 1) {
        qsort(list.rows, list.n, sizeof *list.rows, compare_refused_by_age);
    }
    if (!s->json) {
        if (list.n == 0) {
            puts("nothing is in quarantine");
        } else {
            printf("%5s %9s %5s %-8s  key: message\n", "group", "since", "tried", "SQLSTATE");
        }
    }
    for (size_t i = 0; i < list.n; i++) {
        const struct refused *r = &list.rows[i];
        if (s->json) {
            session_print_json(refused_json(r));
        } else {
            printf(
                "%5u %9s %5" PRIu32 " %-8s  ", r->group, human_age(r->since_ms).s, r->attempts, r->sqlstate);
            output_quoted(bytes_of(r->key, r->key_len));
            fputs(": ", stdout);
            fputs(r->details.to_discard ? "(to discard) " : "", stdout);
            print_amounts("(", r->details.sums, "+", ") ");
            print_amounts("(at least: ", r->details.at_least, "", ") ");
            print_amounts("(at most: ", r->details.at_most, "", ") ");
            output_labeled(r->deleted ? "(a delete) " : "", r->message);
            putchar('\n');
        }
    }
    refused_list_free(&list);
    return EXIT_DONE;
}

static int quarantine_show(struct session *s, struct bytes key)
{
    struct wbcache_quarantined row;
    int code = wbcache_quarantine_get(s->cache, key.data, key.len, &row);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    struct bytes value = bytes_of(row.value, row.value_len);
    struct quarantine_details details = quarantine_details(s->cache, &row);
    /* An older node does not tell the type. Then guess: a string that happens to be a valid encoded hash is
     * shown as a hash. --json also has the raw bytes. */
    const char *type_name = wbcache_quarantined_type(s->cache, &row);
    uint8_t type = record_fields_type(type_name);
    bool is_head =
        type_name != NULL && bytes_begin_with(bytes_from_text(type_name), bytes_from_text("large "));
    bool has_fields =
        !is_head && (type_name == NULL || strcmp(type_name, "string") != 0) && fields_valid_as(type, value);
    if (s->json) {
        row.value = is_head ? NULL : row.value;
        json_t *o = quarantine_json(&row, &details);
        if (has_fields) {
            output_set_fields(o, type, value);
        }
        session_print_json(o);
        return EXIT_DONE;
    }
    output_quoted(key);
    printf(" is in quarantine, in group %u, for %s\n", row.group, human_age(row.since_ms).s);
    printf("  version       %" PRIu64 "\n", row.version);
    quarantine_print(&row, &details);
    if (row.deleted) {
        puts("  value         none: what is refused is a delete");
    } else if (is_head) {
        printf("  value         a %s: read it with `wbclient export --prefix KEY`\n", type_name);
    } else if (has_fields) {
        printf("  value         a %s:\n", value_type_name(type));
        output_fields(type, value);
    } else {
        printf("  value         %zu bytes:\n", row.length);
        output_quoted(value);
        putchar('\n');
    }
    return EXIT_DONE;
}

/* ---- retry ---- */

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

static size_t refused_pending_keys(const struct refused_list *list, struct wbcache_key *keys)
{
    size_t n = 0;
    for (size_t i = 0; i < list->n; i++) {
        if (!list->rows[i].settled) {
            keys[n++] = (struct wbcache_key){.key = list->rows[i].key, .key_len = list->rows[i].key_len};
        }
    }
    return n;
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

/* Select the rows of @keys, and print which keys are not in @list. Returns the highest exit code. */
static int refused_list_select(
    struct session *s, struct refused_list *list, const struct bytes *keys, size_t n)
{
    int worst = EXIT_DONE;
    for (size_t i = 0; i < list->n; i++) {
        list->rows[i].settled = true;
    }
    for (size_t i = 0; i < n; i++) {
        struct refused *row = refused_find(list, keys[i]);
        if (row != NULL) {
            row->settled = false;
            continue;
        }
        worst = EXIT_NOT_FOUND;
        if (s->json) {
            json_t *o = json_pack("{s:s}", "outcome", "not-in-quarantine");
            output_set_bytes(o, "key", keys[i]);
            session_print_json(o);
        } else {
            output_quoted(keys[i]);
            puts(" is not in quarantine");
        }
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

static int quarantine_retry(struct session *s, const struct bytes *args, size_t n)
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

/* ---- drop ---- */

/* A row cannot be dropped while the flush is retrying it, and the list may not show such a row. So `drop`
 * lists and drops again, up to this many times. */
enum { DROP_ROUNDS = 5 };

struct drop {
    struct bytes *keys;
    size_t n_keys;
    struct bytes table, sqlstate, field; /* data is NULL unless the option is given */
    bool all, yes;
    struct maps *maps;  /* loaded only for --table */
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

static bool drop_selects(const struct drop *d, const struct refused *row)
{
    const struct map *map = maps_find(d->maps, bytes_of(row->key, row->key_len));
    return (d->table.data == NULL || (map != NULL && map_has_table(map, d->table))) &&
           (d->sqlstate.data == NULL || args_is(d->sqlstate, row->sqlstate));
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
 * was last refused before @first was loaded: only those rows were certainly in quarantine then. */
static int drop_again(
    struct session *s, const struct drop *d, const struct refused_list *first, uint64_t *dropped)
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
    code = drop_send(s, d, &now, dropped);
    refused_list_free(&now);
    return code;
}

static int drop_report(struct session *s, const struct drop *d, size_t n, uint64_t dropped)
{
    if (s->json) {
        session_print_json(json_pack("{s:b, s:I}", "ok", dropped >= n, "dropped", (json_int_t)dropped));
    } else {
        printf("%s dropped\n", human_count(dropped).s);
    }
    if (!s->json && dropped < n) {
        printf("%s left as %s: %swritten, flushed or being retried now; see `wbclient quarantine list`\n",
            human_count(n - dropped).s, n - dropped == 1 ? "it is" : "they are",
            d->field.data != NULL ? "no mapped row with a change of this field, or " : "");
    }
    return dropped < n ? EXIT_CONDITION : EXIT_DONE;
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
    bool complete = d->n_keys > 0;
    for (int round = 1; code == WBCACHE_OK && round < DROP_ROUNDS && (dropped < n || !complete); round++) {
        uint64_t before = dropped;
        session_sleep_ms((unsigned)POLL_MIN_MS << (round - 1));
        code = drop_again(s, d, list, &dropped);
        complete = d->n_keys > 0 || dropped == before;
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
    }
    if (d->n_keys > 0) {
        result = refused_list_select(s, &list, d->keys, d->n_keys);
    }
    result = output_worse(result, drop_selected(s, d, &list));
    refused_list_free(&list);
    return result;
}

static int quarantine_drop(struct session *s, const struct bytes *args, size_t n)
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

bool quarantine_takes(const struct bytes *args, size_t n)
{
    bool names_keys =
        !args_have(args, n, "--all") && !args_have(args, n, "--table") && !args_have(args, n, "--sqlstate");
    return (args_is(args[0], "show") && n == 2) ||
           (names_keys && (args_is(args[0], "drop") || args_is(args[0], "retry")));
}

int command_quarantine(struct session *s, const struct bytes *args, size_t n)
{
    if (args_is(args[0], "list") && n == 1) {
        return quarantine_list(s);
    }
    if (args_is(args[0], "show") && n == 2) {
        return quarantine_show(s, args[1]);
    }
    if (args_is(args[0], "retry")) {
        return quarantine_retry(s, args + 1, n - 1);
    }
    if (args_is(args[0], "drop")) {
        return quarantine_drop(s, args + 1, n - 1);
    }
    return session_usage(s, "usage: quarantine list, show KEY, retry KEY...|--all, or drop KEY...|--all");
}
