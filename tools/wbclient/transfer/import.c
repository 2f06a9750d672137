/* The command `import`. A bad record is reported and skipped; a failure of the cluster ends the import.
 *
 * Each record passes four stages: lines.h reads the lines, record.h parses them, table_row.h fits the record
 * to a mapped table, and import_writer.h writes it. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/from_redis/import_redis.h"
#include "tools/wbclient/transfer/import_writer.h"
#include "tools/wbclient/transfer/key_sequence.h"
#include "tools/wbclient/lines.h"
#include "tools/wbclient/output.h"

struct import {
    struct session *s;
    const char *path, *encoding;
    /* Without either option, a row of a table is merged, and any other record replaces its key's value. */
    bool merge, replace;
    struct lines lines;
    struct record_reader reader;
    struct table_row row;
    struct import_writer writer;
    uint32_t next_part; /* of the value that has been begun; 0: there is none */
    bool lacks_cluster;
    /* Facts for import_print_notes: */
    bool saw_rows, replaced_unasked;
    const char *keeps_default; /* the first table_row.keeps_default */
    const char *read_only;     /* the first field that was left out because it is mapped read-only */
};

/* ---- Options ---- */

/* The values of the options that import_apply_words still has to parse. */
struct import_words {
    const char *format, *decimal, *date_order;
};

/* The variable that takes the value of the option @name, or NULL if @name is no option with a value. */
static const char **import_option_text(struct import *im, struct import_words *words, struct bytes name)
{
    struct record_reader *r = &im->reader;
    const struct {
        const char *name;
        const char **text;
    } options[] = {{"--format", &words->format}, {"--encoding", &im->encoding}, {"--key", &r->key_name},
        {"--value", &r->value_name}, {"--columns", &r->columns}, {"--pattern", &r->pattern},
        {"--ignore", &r->ignore}, {"--expires", &r->expires_name}, {"--null", &r->null_text},
        {"--decimal", &words->decimal}, {"--date-order", &words->date_order}};
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        if (args_is(name, options[i].name)) {
            return options[i].text;
        }
    }
    return NULL;
}

/* Returns NULL, or what is wrong. */
static const char *import_apply_words(struct import *im, const struct import_words *words)
{
    struct record_reader *r = &im->reader;
    if (words->format != NULL) {
        r->format = record_format_of(bytes_from_text(words->format));
        if (r->format == RECORD_DETECT) {
            return "--format is jsonl or csv";
        }
    }
    if (words->decimal != NULL) {
        if (strcmp(words->decimal, ".") != 0 && strcmp(words->decimal, ",") != 0) {
            return "--decimal is . or ,";
        }
        im->row.style.decimal = words->decimal[0];
        im->reader.decimal_comma = words->decimal[0] == ',';
    }
    if (words->date_order != NULL) {
        struct bytes order = bytes_from_text(words->date_order);
        if (!args_is(order, "dmy") && !args_is(order, "mdy")) {
            return "--date-order is dmy or mdy";
        }
        im->row.style.date_order = args_is(order, "dmy") ? CELL_DAY_FIRST : CELL_MONTH_FIRST;
    }
    if (r->pattern != NULL && !record_pattern_valid(r->pattern)) {
        return "--pattern names columns between < and >, such as 'user:<id>'";
    }
    if (r->pattern != NULL && (r->key_name != NULL || r->value_name != NULL)) {
        return "give --pattern, or --key and --value, not both";
    }
    return im->merge && im->replace ? "give --merge or --replace, not both" : NULL;
}

/* Returns an exit code. */
static int import_parse_words(struct import *im, const struct bytes *args, size_t n)
{
    struct import_words words = {0};
    for (size_t i = 0; i < n; i++) {
        const char **text = import_option_text(im, &words, args[i]);
        if (text != NULL && i + 1 < n) {
            *text = (const char *)args[++i].data;
        } else if (args_is(args[i], "--dry-run")) {
            im->writer.dry_run = true;
        } else if (args_is(args[i], "--merge")) {
            im->merge = true;
        } else if (args_is(args[i], "--replace")) {
            im->replace = true;
        } else if (im->path == NULL && args_is_file(args[i])) {
            im->path = (const char *)args[i].data;
        } else {
            return session_usage(im->s, "import: \"%.60s\" %s; see help import", (const char *)args[i].data,
                text != NULL ? "needs a value" : "is no option, and there can be only one FILE");
        }
    }
    const char *problem = import_apply_words(im, &words);
    if (problem != NULL) {
        return session_usage(im->s, "import: %s", problem);
    }
    return EXIT_DONE;
}

static int import_open(struct import *im)
{
    if (im->encoding != NULL && !lines_set_encoding(&im->lines, im->encoding)) {
        return session_usage(im->s, "there is no encoding \"%s\"; `iconv -l` lists them", im->encoding);
    }
    bool piped = im->path == NULL || strcmp(im->path, "-") == 0;
    if (piped && (im->s->shell || (im->path == NULL && isatty(STDIN_FILENO)))) {
        return session_usage(im->s, "import needs a FILE here; see help import");
    }
    if (!piped && import_redis_explain_rdb(im->s, im->path, bytes_of(NULL, 0))) {
        return EXIT_FAILED;
    }
    im->lines.cr_ends_line = true;
    im->lines.fd = STDIN_FILENO;
    if (!piped) {
        im->lines.fd = open(im->path, O_RDONLY | O_CLOEXEC);
    }
    if (im->lines.fd < 0) {
        return session_fail(im->s, WBCACHE_IO, "%s cannot be read: %s", im->path, strerror(errno));
    }
    if (im->writer.dry_run) {
        return EXIT_DONE;
    }
    return session_connect(im->s);
}

/* ---- Records ---- */

/* Refuse the value whose next part was expected, if there is one. */
static void import_give_up_parts(struct import *im)
{
    if (im->next_part != 0 && import_writer_takes_members(&im->writer)) {
        char why[100];
        snprintf(why, sizeof why, "part %" PRIu32 " of this value must follow part %" PRIu32 " at once",
            im->next_part, im->next_part - 1);
        import_writer_refuse(&im->writer, im->writer.value.line, why);
    }
    import_writer_drop_value(&im->writer);
    im->next_part = 0;
}

static bool import_expects_part(const struct import *im, const struct record *record)
{
    const struct record_parts *parts = &im->writer.value.parts;
    return im->next_part != 0 && record->part == im->next_part && record->type == parts->type &&
           bytes_equal(record->key, buf_bytes(&parts->key));
}

/* Import a part of a value, or a whole value that is too large for one request. */
static void import_members(struct import *im, uint64_t line, const struct record *record)
{
    struct import_writer *w = &im->writer;
    if (im->merge || import_writer_map_of(w, record->key) != NULL) {
        import_writer_refuse(w, line, "a value above 1 MiB or in parts takes no --merge, and no mapped key");
        return;
    }
    if (record->part <= 1) {
        import_writer_begin_value(w, line, record->key, record->type);
    } else if (im->next_part == 0) {
        import_writer_refuse(w, line, "this part does not follow the previous part of its value");
        return;
    }
    struct field member;
    for (size_t at = 0; fields_next(record->value, &at, &member);) {
        import_writer_add_member(w, member.name, member.value);
    }
    im->next_part = record->continues ? record->part + 1 : 0;
    if (!record->continues) {
        import_writer_end_value(w, record->expires_at_ms, record->ttl_ms);
    }
}

/* A dry run of keys does not need the cluster, so it asks only once. */
static bool import_reaches_cluster(struct import *im)
{
    struct wbcache_status *status = NULL;
    if (im->lacks_cluster) {
        return false;
    }
    im->lacks_cluster = session_connect(im->s) != EXIT_DONE ||
                        wbcache_status(im->s->cache, &status) != WBCACHE_OK ||
                        status_ready_groups(status) == 0;
    wbcache_status_free(status);
    if (im->lacks_cluster) {
        session_say(im->s, "note: without a cluster, the default limits apply, and no mapping is checked");
    }
    return !im->lacks_cluster;
}

static void import_record(struct import *im, uint64_t line, struct record record)
{
    struct import_writer *w = &im->writer;
    if (!w->knows_cluster &&
        (!w->dry_run || (session_cluster(im->s) != NULL && (record.is_row || import_reaches_cluster(im))))) {
        import_writer_learn_cluster(w, line);
        im->row.maps = w->maps;
    }
    if (w->stopped_at != 0) {
        return;
    }
    if (!import_expects_part(im, &record)) {
        import_give_up_parts(im);
    }
    if (record.part > 0 ||
        (record.type != VALUE_STRING && !record.is_row && record.value.len > LIMIT_VALUE_BYTES)) {
        import_members(im, line, &record);
        return;
    }
    if (record.expires_at_ms != 0 && record.expires_at_ms <= session_wall_ms()) {
        w->expired++;
        return;
    }
    if (im->merge && value_type_has_members(record.type)) {
        import_writer_refuse(
            w, line, "a set, a sorted set or a list can only be replaced: leave --merge out");
        return;
    }
    enum record_result result = table_row_fit(&im->row, &record);
    if (result == RECORD_FATAL) {
        import_writer_run(w);
        import_writer_stop(w, line, WBCACHE_INVALID, im->row.problem);
    } else if (result == RECORD_REFUSED) {
        import_writer_refuse(w, line, im->row.problem);
    } else {
        im->saw_rows = im->saw_rows || record.is_row;
        if (im->keeps_default == NULL) {
            im->keeps_default = im->row.keeps_default;
        }
        if (im->read_only == NULL) {
            im->read_only = im->row.read_only;
        }
        if (record.type == VALUE_HASH && !record.is_row && !im->merge && !im->replace) {
            im->replaced_unasked = true;
        }
        import_writer_add(w, line, &record, &im->row, im->merge || (record.is_row && !im->replace));
    }
}

static void import_read(struct import *im)
{
    struct record_reader *reader = &im->reader;
    struct import_writer *w = &im->writer;
    for (enum lines_result got = LINES_LINE; got != LINES_END && w->stopped_at == 0;) {
        struct bytes line;
        got = LINES_FAILED;
        if (im->s->signal == 0) {
            got = lines_next(&im->lines, true, &line);
        }
        enum record_result result = RECORD_NONE;
        if (got == LINES_LINE && im->lines.number == 1 && import_redis_explain_rdb(im->s, NULL, line)) {
            w->stopped_at = 1;
        } else if (got == LINES_LINE) {
            result = record_read(reader, line);
        } else if (got == LINES_END) {
            result = record_read_end(reader);
        }
        if (got != LINES_LINE || result == RECORD_FATAL) {
            import_writer_run(w);
        }
        if (got == LINES_FAILED) {
            import_writer_stop(
                w, im->lines.number + 1, WBCACHE_IO, im->s->signal != 0 ? "interrupted" : im->lines.problem);
        } else if (result == RECORD_FATAL) {
            import_writer_stop(w, reader->first_line, WBCACHE_INVALID, reader->problem);
        } else if (result == RECORD_READ) {
            import_record(im, reader->first_line, reader->record);
        } else if (result == RECORD_REFUSED) {
            import_writer_refuse(w, reader->first_line, reader->problem);
        }
        if (im->lines.number % 64 == 0) {
            session_progress(im->s, w->imported, w->dry_run ? "checked" : "imported");
        }
    }
    import_give_up_parts(im);
    session_progress_end(im->s);
}

/* ---- The end ---- */

static void import_print_notes(const struct import *im)
{
    struct session *s = im->s;
    if (im->reader.ignored[0] != '\0') {
        session_say(s, "note: fields that were ignored:%s; --pattern makes hashes of all, see help import",
            im->reader.ignored);
    }
    if (im->read_only != NULL) {
        session_say(
            s, "note: fields that are mapped in reads, such as \"%s\", were not written", im->read_only);
    }
    if (im->keeps_default != NULL) {
        session_say(s,
            "warning: in new rows, fields such as \"%s\" get their DEFAULT in place of NULL, because the "
            "mapping has once or follows; to keep the NULLs, use \\copy in psql",
            im->keeps_default);
    }
    if (im->replaced_unasked) {
        session_say(s, "note: a record replaces its whole hash, and so empties the fields that it lacks; "
                       "--merge keeps them. In a new row of a mapped table, such fields get their DEFAULT");
    }
    if (im->writer.dry_run && im->saw_rows) {
        session_say(s, "note: %s",
            im->writer.knows_cluster ? "a dry run checks no lengths, ranges or constraints of mapped tables"
                                     : "without a cluster, rows are not checked against mapped tables");
    }
    if (im->lines.number == 0 && im->writer.stopped_at == 0) {
        session_say(s, "note: the input is empty");
    }
    if (im->reader.titles > 0 && im->reader.format != RECORD_DETECT) {
        session_say(s, "note: title lines that were ignored: %u", im->reader.titles);
    }
}

/* The key columns whose sequences may lag behind the imported rows, each with the statement that mends it. */
static json_t *import_sequences_json(const struct import *im)
{
    json_t *sequences = json_array();
    for (uint32_t i = 0; i < maps_count(im->writer.maps); i++) {
        const struct map *map = &im->writer.maps->all[i];
        for (uint32_t k = 0; im->writer.written[i] && map->def->creates && k < map->n_keys; k++) {
            const Wbmap__Field *column = map->fields[k].def;
            struct buf sql = {0};
            if (key_sequence_exists(column)) {
                bool known = key_sequence_statement(map->def->sql_table, column, &sql);
                json_array_append_new(
                    sequences, json_pack("{s:s, s:s, s:s?}", "table", map->def->sql_table, "column",
                                   column->sql_column, "sql", known ? (const char *)sql.data : NULL));
            }
            buf_deinit(&sql);
        }
    }
    return sequences;
}

static void import_print_sequences(const struct import *im)
{
    json_t *sequences = import_sequences_json(im);
    for (size_t i = 0; i < json_array_size(sequences); i++) {
        const json_t *sequence = json_array_get(sequences, i);
        const char *sql = json_string_value(json_object_get(sequence, "sql"));
        output_labeled("The sequence of ", json_string_value(json_object_get(sequence, "table")));
        output_labeled(".", json_string_value(json_object_get(sequence, "column")));
        printf(" has not moved, so the next INSERT may collide with an imported row.\n"
               "When the rows are in the table (`wbclient flush`), ");
        output_labeled(sql != NULL ? "run:\n  " : "", sql != NULL ? sql : "move it past them with setval.");
        putchar('\n');
    }
    json_decref(sequences);
}

static void import_print_json(const struct import *im)
{
    const struct import_writer *w = &im->writer;
    json_t *tables = json_object();
    for (uint32_t i = 0; i < maps_count(im->writer.maps); i++) {
        if (w->in_table[i] > 0) {
            json_set_u64(tables, im->writer.maps->all[i].def->sql_table, w->in_table[i]);
        }
    }
    json_t *o =
        json_pack("{s:b, s:b}", "ok", w->worst == EXIT_DONE && w->stopped_at == 0, "dry_run", w->dry_run);
    json_set_u64(o, "imported", w->imported);
    json_set_u64(o, "expired", w->expired);
    json_set_u64(o, "refused", w->refused);
    json_object_set_new(
        o, "stopped_at_line", w->stopped_at != 0 ? json_integer((json_int_t)w->stopped_at) : json_null());
    json_set_u64(o, "quarantined", w->quarantined);
    json_object_set_new(o, "tables", tables);
    json_set_u64(o, "not_flushed", w->not_flushed);
    json_set_u64(o, "ordinary", w->ordinary);
    json_set_u64(o, "missed", w->missed);
    json_object_set_new(o, "sequences", import_sequences_json(im));
    session_print_json(o);
}

static void import_print_places(const struct import *im)
{
    const struct import_writer *w = &im->writer;
    for (uint32_t i = 0; i < maps_count(im->writer.maps); i++) {
        if (w->in_table[i] > 0) {
            printf("  %s", human_count(w->in_table[i]).s);
            output_labeled(w->dry_run ? " for the table " : " reached the table ",
                im->writer.maps->all[i].def->sql_table);
            putchar('\n');
        }
    }
    if (w->not_flushed > 0) {
        printf("  %s not yet seen in PostgreSQL, which may still refuse them: run `wbclient flush`, then "
               "`wbclient quarantine list`\n",
            human_count(w->not_flushed).s);
    }
    if (w->ordinary > 0 && im->writer.knows_cluster &&
        (w->ordinary < w->imported || im->saw_rows || w->missed > 0)) {
        printf("  %s as ordinary %s, in no mapped table\n", human_count(w->ordinary).s,
            im->reader.pattern != NULL || im->reader.csv.has_rows ? "hashes" : "keys");
    }
}

static void import_print_counts(const struct import *im)
{
    const struct import_writer *w = &im->writer;
    import_writer_print_counts(w);
    import_print_places(im);
    import_print_sequences(im);
    if (w->stopped_at != 0) {
        printf("STOPPED at line %" PRIu64 ". The import can be repeated from the start.\n", w->stopped_at);
    }
}

int command_import(struct session *s, const struct bytes *args, size_t n)
{
    if (import_redis_is_meant(args, n)) {
        return import_redis(s, args, n);
    }
    struct import *im = xcalloc(1, sizeof *im);
    const struct import_writer *w = &im->writer;
    im->s = s;
    import_writer_init(&im->writer, s);
    int result = import_parse_words(im, args, n);
    if (result == EXIT_DONE) {
        result = import_open(im);
    }
    if (result == EXIT_DONE) {
        session_catch_endings(s);
        import_read(im);
        import_print_notes(im);
        if (s->json) {
            import_print_json(im);
        } else {
            import_print_counts(im);
        }
        result = w->stopped_at != 0 || w->refused > 0 || w->missed > 0 ? EXIT_FAILED : w->worst;
    }
    if (im->lines.fd > STDIN_FILENO) {
        close(im->lines.fd);
    }
    lines_deinit(&im->lines);
    record_reader_deinit(&im->reader);
    table_row_deinit(&im->row);
    import_writer_deinit(&im->writer);
    free(im);
    return result;
}
