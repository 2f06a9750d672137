/* Each statement is a transaction of its own, and its result goes to its own function. LISTEN commits before
 * the first look at the triggers. So when that look finds a trigger, `missed` covers the changes so far, and
 * all later ones are recorded or notified. */
#include "flush/pg/load/pg_watcher.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_connection_internal.h"
#include "flush/pg/pg_result.h"
#include "flush/schema.h"
#include "proto/base/alloc.h"
#include "proto/base/arena.h"
#include "proto/base/clock.h"
#include "proto/base/integer.h"

enum {
    CHECK_MS = 4900,       /* so that each question of an idle node looks */
    NOTIFIED_MAX = 100000, /* keys that wait for an answer; with more, any row counts as changed */
};

enum statement { ASK_ENTRY, ASK_MAPS, KEEP, ASK_LEASE, READ, STATEMENTS };

static const struct {
    const char *name;
    enum schema_sql sql;
    Oid types[3];
    int n_types;
} statements[STATEMENTS] = {
    [ASK_ENTRY] = {"wb_watched", SCHEMA_WATCHED, {PG_OID_TEXT}, 1},
    [ASK_MAPS] = {"wb_watched_maps", SCHEMA_WATCHED_MAPS, {0}, 0},
    [KEEP] = {"wb_keep_changes", SCHEMA_KEEP_CHANGES, {PG_OID_BOOL, PG_OID_BOOL}, 2},
    [ASK_LEASE] = {"wb_ask_lease", SCHEMA_ASK_LEASE, {PG_OID_BOOL}, 1},
    [READ] = {"wb_read_changes", SCHEMA_READ_CHANGES, {PG_OID_TEXT, PG_OID_INT4, PG_OID_BOOL}, 3},
};

/* The columns of SCHEMA_READ_CHANGES. */
enum {
    READ_XACT,
    READ_MAP_ID,
    READ_KEY,
    READ_EPOCH,
    READ_COMPLETE_FROM,
    READ_NOTIFIES,
    READ_SERVER_READ_ONLY
};

/* What is known of one connection. */
struct watch_session {
    struct pg_connection *conn; /* NULL: no question has been sent yet */
    bool listens;
    bool prepared[STATEMENTS];
    enum statement preparing[STATEMENTS]; /* a queue */
    unsigned n_preparing;
    uint64_t check_at_ms;
    bool has_record; /* the schema has table change */
    bool keep_due;
    bool has_read; /* so that an answer without rows may repeat the last one */
    bool answered;
};

struct pg_watcher {
    struct pg_watcher_config config;
    const struct logger *logger;
    void (*answered)(void *data, const struct changes_answer *answer, const struct flush_error *error);
    void *data;
    char *schema, *quoted_schema, *channel;
    struct watch_session session;

    struct changes_question question; /* `seen.open` is in `open` */
    struct buf open;
    struct flush_error error;     /* the question's first one; it has no message if there is none */
    struct changes_answer answer; /* the last one, changed by each result */
    int64_t entry_state, maps_state;
    bool any_notifies; /* some trigger did so at the last answer */

    struct buf notified; /* of struct change */
    struct arena notified_keys;
    bool failure_logged, entry_logged;
};

/* ---- Statements ---- */

void pg_watcher_log_failure(struct pg_watcher *w, const struct flush_error *error)
{
    if (w->config.watches && !w->failure_logged) {
        w->failure_logged = true;
        log_warn(w->logger, "watcher-down", "class=%s sqlstate=%s message=\"%s\"",
            flush_error_class_name(error->class), error->sqlstate, error->message);
    }
}

static bool watcher_has_failed(const struct pg_watcher *w)
{
    return w->error.message[0] != '\0';
}

/* Returns whether the question goes well so far. */
static bool watcher_accept(struct pg_watcher *w, const PGresult *result)
{
    if (!pg_result_ok(result) && !watcher_has_failed(w)) {
        pg_result_error(result, "watch", &w->error);
    }
    return !watcher_has_failed(w);
}

static void watcher_note_malformed(struct pg_watcher *w)
{
    flush_error_set(&w->error, FLUSH_ERROR_OUTAGE, NULL, "watch: the database's answer was not understood");
}

static void watcher_on_listening(void *data, const PGresult *result)
{
    struct pg_watcher *w = data;
    w->session.listens = watcher_accept(w, result);
}

static void watcher_on_prepared(void *data, const PGresult *result)
{
    struct pg_watcher *w = data;
    struct watch_session *s = &w->session;
    s->prepared[s->preparing[0]] = pg_result_ok(result);
    memmove(s->preparing, s->preparing + 1, --s->n_preparing * sizeof *s->preparing);
    watcher_accept(w, result);
}

/* Statements are prepared when they are first needed, because older schemas lack what some of them name. */
static void watcher_execute(struct pg_watcher *w, enum statement which, const struct pg_params *params,
    void (*cb)(void *data, const PGresult *result))
{
    struct watch_session *s = &w->session;
    if (!s->prepared[which]) {
        char *sql = schema_sql(statements[which].sql, w->schema);
        pg_connection_prepare(
            s->conn, statements[which].name, sql, statements[which].types, statements[which].n_types);
        free(sql);
        CHECK(s->n_preparing < STATEMENTS);
        s->preparing[s->n_preparing++] = which;
        pg_connection_sync_to(s->conn, watcher_on_prepared, w);
    }
    pg_connection_execute(s->conn, statements[which].name, params);
    pg_connection_sync_to(s->conn, cb, w);
}

/* ---- The answer ---- */

static void watcher_fail(struct pg_watcher *w)
{
    struct flush_error error = w->error;
    pg_watcher_log_failure(w, &error);
    w->session.check_at_ms = 0; /* the schema may be another one */
    w->session.has_read = false;
    w->answered(w->data, NULL, &error);
}

/* The event cannot add notifications: the connection passes them on after its results. */
static void watcher_finish(struct pg_watcher *w)
{
    if (watcher_has_failed(w)) {
        watcher_fail(w);
        return;
    }
    struct changes_answer answer = w->answer;
    bool any_notifies = (answer.triggers.on_entry || answer.triggers.on_tables) &&
                        (answer.notifies || answer.triggers.outdated);
    if (!w->session.answered && (any_notifies || w->any_notifies)) {
        answer.missed = true; /* nobody has listened between the connections */
    }
    if (w->config.watches && (!w->session.answered || w->failure_logged)) {
        log_info(w->logger, "watcher-up", "backend=%d installed=%s",
            pg_connection_backend_pid(w->session.conn),
            answer.triggers.on_entry && !answer.triggers.lacking ? "true" : "false");
    }
    w->any_notifies = any_notifies;
    w->session.answered = true;
    w->failure_logged = false;
    w->answer.missed = false;
    answer.notified = (const struct change *)(const void *)w->notified.data;
    answer.n_notified = (uint32_t)(w->notified.len / sizeof(struct change));
    w->answered(w->data, &answer, NULL);
    buf_clear(&w->notified);
    arena_reset(&w->notified_keys);
}

static bool read_unsigned(const PGresult *result, int row, int column, uint64_t *out)
{
    int64_t number;
    if (!pg_result_int8(result, row, column, &number) || number < 0) {
        return false;
    }
    *out = (uint64_t)number;
    return true;
}

/* Read the rows of wb.change_read. @open and @changes have room for all of them. False if they are malformed,
 * or out of order. */
static bool read_record(
    const PGresult *result, uint64_t *open, struct change *changes, struct changes_answer *a)
{
    a->ended = (struct xact_set){.open = open};
    a->recorded = changes;
    if (!read_unsigned(result, 0, READ_XACT, &a->ended.next) ||
        !read_unsigned(result, 0, READ_EPOCH, &a->epoch) ||
        !read_unsigned(result, 0, READ_COMPLETE_FROM, &a->complete_from) ||
        !pg_result_bool(result, 0, READ_NOTIFIES, &a->notifies)) {
        return false;
    }
    for (int row = 1; row < PQntuples(result); row++) {
        struct change c = {0};
        if (!read_unsigned(result, row, READ_XACT, &c.xact) || c.xact >= a->ended.next) {
            return false;
        }
        if (pg_result_is_null(result, row, READ_MAP_ID)) {
            if (a->ended.n_open > 0 && c.xact <= open[a->ended.n_open - 1]) {
                return false;
            }
            open[a->ended.n_open++] = c.xact;
            continue;
        }
        if (!read_unsigned(result, row, READ_MAP_ID, &c.map_id) ||
            (a->n_recorded > 0 && c.xact < changes[a->n_recorded - 1].xact)) {
            return false;
        }
        if (!pg_result_bytes(result, row, READ_KEY, &c.key) || c.key.len > LIMIT_KEY_BYTES) {
            c.key = bytes_of(NULL, 0);
        }
        changes[a->n_recorded++] = c;
    }
    return true;
}

static void watcher_on_record(void *data, const PGresult *result)
{
    struct pg_watcher *w = data;
    size_t rows = watcher_accept(w, result) ? (size_t)PQntuples(result) : 0;
    uint64_t *open = xmalloc((rows + 1) * sizeof *open);
    struct change *changes = xmalloc((rows + 1) * sizeof *changes);
    bool read_only;
    if (rows > 0 && pg_result_bool(result, 0, READ_SERVER_READ_ONLY, &read_only) && read_only) {
        flush_error_set(&w->error, FLUSH_ERROR_OUTAGE, "25006",
            "watch: the server is read-only, so the application may be writing to another one");
    } else if (rows > 0 && !read_record(result, open, changes, &w->answer)) {
        watcher_note_malformed(w);
    }
    w->session.has_read = true;
    if (w->answer.epoch == 0 && !w->answer.notifies) {
        w->session.keep_due = true;
    }
    watcher_finish(w);
    free(open);
    free(changes);
}

static bool watcher_reads_record(const struct pg_watcher *w)
{
    return w->config.watches && w->session.has_record;
}

static void watcher_on_lease(void *data, const PGresult *result)
{
    struct pg_watcher *w = data;
    if (watcher_accept(w, result)) {
        read_unsigned(result, 0, 0, &w->answer.maps_generation); /* both may be NULL */
        pg_result_bool(result, 0, 1, &w->answer.maps_unlocked);
    }
    if (!watcher_reads_record(w)) {
        watcher_finish(w);
    }
}

/* A node that does not watch needs nothing of the record, and may lack the rights. */
static void watcher_on_kept(void *data, const PGresult *result)
{
    struct pg_watcher *w = data;
    if (w->config.watches && watcher_accept(w, result) &&
        !pg_result_bool(result, 0, 0, &w->answer.ask_again)) {
        watcher_note_malformed(w);
    }
    w->session.keep_due = w->answer.ask_again;
}

/* Spell @set as PostgreSQL prints a snapshot, such as 10:20:10,14. */
static void append_snapshot(struct buf *out, struct xact_set set)
{
    uint64_t next = set.next > 0 ? set.next : 1;
    buf_printf(out, "%" PRIu64 ":%" PRIu64 ":", set.n_open > 0 ? set.open[0] : next, next);
    for (uint32_t i = 0; i < set.n_open; i++) {
        buf_printf(out, "%s%" PRIu64, i > 0 ? "," : "", set.open[i]);
    }
    CHECK(!out->failed);
}

/* The lease's statement also serves where no other would be sent: its answer follows all notifications of
 * earlier commits. */
static void watcher_ask_changes(struct pg_watcher *w)
{
    struct pg_params ps = {.n = 0};
    if (w->session.has_record && w->session.keep_due) {
        pg_params_bool(&ps, w->config.watches);
        pg_params_bool(&ps, w->question.old_nodes);
        watcher_execute(w, KEEP, &ps, watcher_on_kept);
    }
    if (w->question.lease || !watcher_reads_record(w)) {
        ps.n = 0;
        pg_params_bool(&ps, w->question.lease);
        watcher_execute(w, ASK_LEASE, &ps, watcher_on_lease);
    }
    if (!watcher_reads_record(w)) {
        w->answer.notifies = w->config.watches;
        w->answer.epoch = 0;
        return;
    }
    struct buf seen = {0};
    append_snapshot(&seen, w->question.seen);
    ps.n = 0;
    pg_params_bytes(&ps, PG_OID_TEXT, buf_bytes(&seen));
    pg_params_int4(&ps, w->question.rows_max);
    pg_params_bool(&ps, !w->session.has_read);
    watcher_execute(w, READ, &ps, watcher_on_record);
    buf_deinit(&seen);
}

/* ---- Triggers ---- */

/* Triggers that are new, or have been altered, may have missed changes. */
static void watcher_note_triggers(struct pg_watcher *w, int64_t *known, int64_t state)
{
    if (state != 0 && state != *known) {
        w->answer.missed = true;
    }
    *known = state;
}

static void watcher_set_entry_triggers(struct pg_watcher *w, int64_t state)
{
    bool complains = state == 0 && !w->config.entry_trigger_optional;
    if (complains && !w->entry_logged) {
        log_warn(w->logger, "watch-not-installed",
            "message=\"changes by others are not reported, as their trigger is not installed:"
            " run SELECT %s.watch(true) in the database\"",
            w->schema);
    } else if (!complains && w->entry_logged) {
        log_info(w->logger, "watch-installed", "message=\"changes by others are reported from now on\"");
    }
    w->entry_logged = complains;
    w->answer.triggers.on_entry = state != 0;
    watcher_note_triggers(w, &w->entry_state, state);
}

/* @lacking.data is NULL if no mapped table lacks its triggers. */
static void watcher_set_table_triggers(struct pg_watcher *w, int64_t state, struct bytes lacking)
{
    struct change_triggers *t = &w->answer.triggers;
    if (lacking.data != NULL && !t->lacking) {
        log_warn(w->logger, "watch-not-installed",
            "message=\"changes by others in %.*s are not reported, as a trigger is missing or disabled:"
            " run the call that %s.maps shows for it\"",
            (int)lacking.len, (const char *)lacking.data, w->schema);
    } else if (lacking.data == NULL && t->lacking) {
        log_info(w->logger, "watch-installed", "message=\"all mapped tables have their triggers\"");
    }
    t->on_tables = state != 0;
    t->lacking = lacking.data != NULL;
    watcher_note_triggers(w, &w->maps_state, state);
}

static void watcher_on_maps(void *data, const PGresult *result)
{
    struct pg_watcher *w = data;
    struct bytes lacking = {0};
    int64_t state;
    bool old;
    if (!watcher_accept(w, result)) {
        watcher_fail(w);
    } else if (!pg_result_int8(result, 0, 0, &state) || !pg_result_bool(result, 0, 2, &old)) {
        watcher_note_malformed(w);
        watcher_fail(w);
    } else {
        w->answer.triggers.outdated = old && w->session.has_record;
        if (w->config.watches) {
            pg_result_bytes(result, 0, 1, &lacking);
            watcher_set_table_triggers(w, state, lacking);
        }
        watcher_ask_changes(w);
    }
}

static void watcher_on_entry(void *data, const PGresult *result)
{
    struct pg_watcher *w = data;
    int64_t state;
    bool has_maps;
    if (!watcher_accept(w, result)) {
        watcher_fail(w);
        return;
    }
    if (!pg_result_int8(result, 0, 0, &state) || !pg_result_bool(result, 0, 1, &has_maps) ||
        !pg_result_bool(result, 0, 2, &w->session.has_record)) {
        watcher_note_malformed(w);
        watcher_fail(w);
        return;
    }
    if (w->config.watches) {
        watcher_set_entry_triggers(w, state);
    }
    if (has_maps) {
        watcher_execute(w, ASK_MAPS, NULL, watcher_on_maps);
        return;
    }
    w->answer.triggers.outdated = false;
    watcher_set_table_triggers(w, 0, bytes_of(NULL, 0));
    watcher_ask_changes(w);
}

/* ---- Questions ---- */

void pg_watcher_set_question(struct pg_watcher *w, const struct changes_question *question)
{
    if (question->old_nodes != w->question.old_nodes) {
        w->session.keep_due = true;
    }
    buf_clear(&w->open);
    buf_append(&w->open, question->seen.open, question->seen.n_open * sizeof *question->seen.open);
    CHECK(!w->open.failed);
    w->question = *question;
    w->question.seen.open = (const uint64_t *)(const void *)w->open.data;
}

void pg_watcher_send(struct pg_watcher *w, struct pg_connection *conn)
{
    struct watch_session *s = &w->session;
    w->error = (struct flush_error){0};
    w->answer.ended = w->question.seen;
    w->answer.n_recorded = 0;
    w->answer.maps_generation = 0;
    w->answer.maps_unlocked = w->answer.ask_again = false;
    if (w->config.watches && !s->listens) {
        char *sql = schema_sql(SCHEMA_LISTEN, w->schema);
        pg_connection_ask(conn, sql, NULL, watcher_on_listening, w);
        free(sql);
    }
    s->conn = conn;
    uint64_t now_ms = clock_boot_ms();
    if (now_ms < s->check_at_ms) {
        watcher_ask_changes(w);
        return;
    }
    s->check_at_ms = now_ms + w->config.check_ms;
    s->keep_due = true;
    struct pg_params ps = {.n = 0};
    pg_params_text(&ps, w->quoted_schema);
    watcher_execute(w, ASK_ENTRY, &ps, watcher_on_entry);
}

void pg_watcher_disconnected(struct pg_watcher *w)
{
    w->session = (struct watch_session){0};
}

/* ---- Notifications ---- */

static int key_digit(char c)
{
    if (c >= '0' && c <= '9') {
        return c - '0';
    }
    if (c >= 'a' && c <= 'f') {
        return c - 'a' + 10;
    }
    return -1;
}

/* Decode @payload, a key in lower-case hexadecimal digits. Returns false for any other payload. An empty
 * payload is not taken as a key, because a NOTIFY by hand has one, too. */
static bool parse_key(const char *payload, struct arena *arena, struct bytes *out)
{
    size_t digits = strlen(payload);
    if (digits == 0 || digits % 2 != 0 || digits / 2 > LIMIT_KEY_BYTES) {
        return false;
    }
    uint8_t *key = arena_alloc(arena, digits / 2);
    for (size_t i = 0; i < digits / 2; i++) {
        int high = key_digit(payload[2 * i]), low = key_digit(payload[2 * i + 1]);
        if (high < 0 || low < 0) {
            return false;
        }
        key[i] = (uint8_t)(high << 4 | low);
    }
    *out = bytes_of(key, digits / 2);
    return true;
}

/* A payload is a key, or '*' and the id of a table. Anything else stands for all rows and triggers. */
bool pg_watcher_on_notified(struct pg_watcher *w, const char *channel, const char *payload)
{
    struct change change = {0};
    int64_t map_id;
    if (strcmp(channel, w->channel) != 0) {
        return false;
    }
    if (payload[0] == '*' && integer_parse(bytes_from_text(payload + 1), &map_id) && map_id >= 0) {
        change.map_id = (uint64_t)map_id;
    } else if (!parse_key(payload, &w->notified_keys, &change.key)) {
        w->session.check_at_ms = 0;
        w->answer.missed = true;
        return true;
    }
    buf_append(&w->notified, &change, sizeof change);
    CHECK(!w->notified.failed);
    if (w->notified.len > NOTIFIED_MAX * sizeof change) {
        w->answer.missed = true;
        buf_clear(&w->notified);
        arena_reset(&w->notified_keys);
    }
    return true;
}

/* ---- Create and destroy ---- */

struct pg_watcher *pg_watcher_create(const struct pg_watcher_config *config, const char *schema,
    const struct logger *logger,
    void (*answered)(void *data, const struct changes_answer *answer, const struct flush_error *error),
    void *data)
{
    struct pg_watcher *w = xmalloc(sizeof *w);
    *w = (struct pg_watcher){.config = *config,
        .logger = logger,
        .answered = answered,
        .data = data,
        .schema = xstrdup(schema),
        .quoted_schema = schema_quoted(schema, NULL),
        .channel = schema_channel(schema)};
    if (config->check_ms == 0) {
        w->config.check_ms = CHECK_MS;
    }
    arena_init(&w->notified_keys);
    return w;
}

void pg_watcher_destroy(struct pg_watcher *w)
{
    free(w->schema);
    free(w->quoted_schema);
    free(w->channel);
    buf_deinit(&w->open);
    buf_deinit(&w->notified);
    arena_deinit(&w->notified_keys);
    free(w);
}
