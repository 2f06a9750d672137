/* The command `maps`, and the notes about mappings in other commands. The mappings come from the nodes'
 * status, so PostgreSQL need not be reachable. */
#include "tools/wbclient/maps.h"

#include <inttypes.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>

#include "proto/problems/problems.h"
#include "proto/usage_json.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/top/tables.h"

struct maps *maps_from_status(const struct wbcache_status *status)
{
    const struct wbcache_maps *known = wbcache_maps(status);
    return known->generation == 0 ? NULL : maps_decode(bytes_of(known->encoded, known->encoded_len));
}

/* ---- Describing a mapping ---- */

static const char *field_role_word(const Wbmap__Field *field)
{
    if (field->role == WBMAP__FIELD__ROLE__KEY) {
        return "key";
    }
    return field->role == WBMAP__FIELD__ROLE__WRITTEN ? "written" : "read";
}

/* The argument of wb.map that says how @field is written, such as adds or highest. NULL if it is only set. */
static const char *field_merge_word(const struct map *map, const struct map_field *field)
{
    if (map->kind->appended && field->def->role == WBMAP__FIELD__ROLE__WRITTEN) {
        return "appends";
    }
    return merge_has_sums(field->merge) || field->merge->only_inserted ? field->merge->name : NULL;
}

/* The argument of wb.map that names @field of a collection: members, score or value. NULL for a placeholder
 * or a further field, and in other mappings. */
static const char *member_role_word(const struct map *map, const struct map_field *field)
{
    if (!map_allows(map, MAP_USE_MEMBERS)) {
        return NULL;
    }
    if (field == map_value_field(map)) {
        return map->kind->columns == MAP_COLUMNS_SCORE ? "score" : "value";
    }
    return field == &map->fields[map->n_keys - 1] ? "members" : NULL;
}

/* Append @name to the array @option, which is created if @options lacks it. */
static void options_append(json_t *options, const char *option, const char *name)
{
    if (json_object_get(options, option) == NULL) {
        json_object_set_new(options, option, json_array());
    }
    json_array_append_new(json_object_get(options, option), json_string(name));
}

/* The mapping's options as JSON, named like the arguments of the SQL function wb.map. */
static json_t *map_options_json(const struct map *map)
{
    const Wbmap__Map *def = map->def;
    json_t *deletes = def->sql_deleted != NULL ? json_string(def->sql_deleted) : json_boolean(def->deletes);
    json_t *options = json_pack("{s:b, s:b, s:o, s:b, s:s*, s:s*, s:s*, s:s*, s:o*, s:s*}", "writes",
        def->writes, "creates", def->creates, "deletes", deletes, "listed", def->listed, "expires",
        def->sql_expires, "version", def->sql_version, "created", def->sql_created, "time_zone",
        def->time_zone, "appends", map->kind->appended ? json_array() : NULL, "stamps", def->sql_stamps);
    for (size_t i = 0; i < def->n_sql_counters; i++) {
        options_append(options, "bumps", def->sql_counters[i]);
    }
    for (size_t i = 0; i < def->n_sql_clocks; i++) {
        options_append(options, "bumps", def->sql_clocks[i]);
    }
    for (const struct map_field *f = map->fields; f < map->fields + map->n_fields; f++) {
        if (member_role_word(map, f) != NULL) {
            json_object_set_new(options, member_role_word(map, f), json_string(f->def->name));
        }
        if (field_merge_word(map, f) != NULL) {
            options_append(options, field_merge_word(map, f), f->def->name);
        }
        if (f->merge->adds && f->merge->bound != BOUND_NONE) {
            options_append(options, "adds", f->def->name); /* "adds" lists all counters */
        }
    }
    if (map_has_max_age(map)) {
        json_object_set_new(options, "max_age", json_real(def->max_age_ms / 1000.0));
    }
    if (def->discards_orphans) {
        options_append(options, "discards", "orphans");
    }
    if (def->discards_duplicates) {
        options_append(options, "discards", "duplicates");
    }
    return options;
}

static json_t *map_json(const struct map *map)
{
    const Wbmap__Map *def = map->def;
    json_t *fields = json_array(), *options = map_options_json(map);
    for (size_t i = 0; i < def->n_fields; i++) {
        const Wbmap__Field *f = def->fields[i];
        json_array_append_new(fields, json_pack("{s:s, s:s, s:s?, s:s?}", "name", f->name, "role",
                                          field_role_word(f), "column", f->sql_column, "type", f->sql_type));
    }
    return json_pack("{s:s, s:s, s:s, s:o, s:o, s:s?, s:s?, s:s?}", "pattern", def->pattern, "table",
        def->sql_table, "type", map->kind->json_name, "fields", fields, "options", options, "broken",
        def->broken, "sqlstate", def->broken_sqlstate, "sql", def->sql_call);
}

static void map_print_column(const char *label, const char *column)
{
    if (column != NULL) {
        output_labeled(label, column);
    }
}

static void map_print(const struct map *map)
{
    const Wbmap__Map *def = map->def;
    output_labeled("", def->pattern);
    printf(": %s", map->kind->plural);
    output_labeled(" in ", def->sql_table);
    map_print_column("\n  BROKEN   ", def->broken);
    for (size_t i = 0; i < def->n_fields; i++) {
        const Wbmap__Field *f = def->fields[i];
        const char *member = member_role_word(map, &map->fields[i]);
        const char *merge = field_merge_word(map, &map->fields[i]);
        const char *role = merge != NULL ? merge : field_role_word(f);
        printf("\n  %-8s", member != NULL ? member : role);
        output_labeled(" ", f->name);
        if (f->sql_column != NULL && strcmp(f->sql_column, f->name) != 0) {
            output_labeled(" = ", f->sql_column);
        }
        map_print_column(": ", f->sql_type);
        if (member != NULL && merge != NULL) {
            printf("\n  %-8s", merge);
            output_labeled(" ", f->name);
        }
    }
    if (!map->kind->appended) {
        printf("\n  options  %swrites, %screates, %sdeletes, %slisted", def->writes ? "" : "no ",
            def->creates ? "" : "no ", def->deletes ? "" : "no ", def->listed ? "" : "not ");
    }
    if (map_has_max_age(map)) {
        printf("\n  max_age  %.8g s", def->max_age_ms / 1000.0);
    }
    map_print_column("\n  stamps   ", def->sql_stamps);
    map_print_column("\n  deletes  ", def->sql_deleted);
    map_print_column("\n  expires  ", def->sql_expires);
    map_print_column("\n  version  ", def->sql_version);
    for (size_t i = 0; i < def->n_sql_counters; i++) {
        map_print_column("\n  bumps    ", def->sql_counters[i]);
    }
    for (size_t i = 0; i < def->n_sql_clocks; i++) {
        map_print_column("\n  bumps    ", def->sql_clocks[i]);
    }
    map_print_column("\n  created  ", def->sql_created);
    map_print_column("\n  discards ", def->discards_orphans ? "orphans" : NULL);
    map_print_column("\n  discards ", def->discards_duplicates ? "duplicates" : NULL);
    map_print_column("\n  zone     ", def->time_zone);
    putchar('\n');
}

/* ---- The command ---- */

static void maps_print_figures(const struct usage *usage)
{
    struct top_text text;
    if (MB_CUR_MAX == 1) {
        (void)setlocale(LC_CTYPE, "");
    }
    top_text_init(&text, TOP_COLUMNS_MAX);
    tables_write(usage, usage->n_tables, TABLES_TOTALS, &text);
    for (size_t i = 0; i < text.n; i++) {
        printf("%s%s\n", i == 0 ? "\n" : "", text.lines[i].text);
    }
    top_text_deinit(&text);
}

static void maps_print_all(const struct session *s, const struct maps *maps, const struct usage *usage)
{
    if (s->json) {
        json_t *all = json_array();
        for (uint32_t i = 0; i < maps_count(maps); i++) {
            json_array_append_new(all, map_json(&maps->all[i]));
        }
        json_t *object =
            json_pack("{s:I, s:o}", "generation", (json_int_t)maps_generation(maps), "maps", all);
        usage_add_json(usage, false, object);
        session_print_json(object);
        return;
    }
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        if (i > 0) {
            putchar('\n');
        }
        map_print(&maps->all[i]);
    }
    if (maps_count(maps) == 0) {
        puts("no table is mapped; see docs/guides/tables.md");
    }
    maps_print_figures(usage);
}

static void maps_print_with_figures(
    struct session *s, const struct maps *maps, const struct wbcache_status *status)
{
    struct usage usage;
    struct arena arena;
    arena_init(&arena);
    tables_add_up(status, &arena, &usage);
    maps_print_all(s, maps, &usage);
    arena_deinit(&arena);
    if (status_ready_groups(status) < status_group_count(status)) {
        session_say(s, "note: the figures lack the groups without a ready leader; see `wbclient status`");
    }
}

/* Print a script that recreates @maps, typically in a restored database. That database's table `entry` may
 * still have keys that match a mapping's pattern. When the mapping was first made, these keys were either
 * moved to the mapped table or deleted, and only the operator knows which. The script moves them only with
 * @moves, because moving a key that had been deleted would overwrite a row. */
static void maps_print_sql(struct session *s, const struct maps *maps, const char *schema, bool moves)
{
    printf("BEGIN ISOLATION LEVEL READ COMMITTED;\n"
           "SET LOCAL client_encoding = 'UTF8';\n"
           "SET LOCAL TimeZone = 'UTC'; -- for the calls without time_zone\n"
           "SELECT \"%s\".unmap(pattern) FROM \"%s\".maps;\n",
        schema, schema);
    if (!moves && maps_count(maps) > 0) {
        puts("-- If table entry has keys of a pattern: delete them, or use `wbclient maps --sql --moves`.");
    }
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        const Wbmap__Map *def = maps->all[i].def;
        int open_len = (int)(strrchr(def->sql_call, ')') - def->sql_call);
        printf("%.*s%s);\n", open_len, def->sql_call,
            moves && def->writes && map_allows(&maps->all[i], MAP_USE_IMPORT) ? ", moves => true" : "");
        if (def->broken != NULL) {
            session_say(s, "note: the call for %s may need a correction: %s", def->pattern, def->broken);
        }
    }
    printf("-- The generation must rise even if this server's clock is behind.\n"
           "SET CONSTRAINTS ALL IMMEDIATE;\n"
           "UPDATE \"%s\".meta SET maps = %" PRIu64 " + 1 WHERE maps BETWEEN 1 AND %" PRIu64 ";\n"
           "COMMIT;\n",
        schema, maps_generation(maps), maps_generation(maps));
}

/* Whether this wbclient could decode the mappings, and each has the SQL call that created it. */
static bool maps_are_complete(const struct maps *maps, const struct wbcache_maps *known)
{
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        const char *call = maps->all[i].def->sql_call;
        if (call == NULL || strchr(call, ')') == NULL) {
            return false;
        }
    }
    return maps_generation(maps) == known->generation;
}

int command_maps(struct session *s, const struct bytes *args, size_t n)
{
    bool sql = args_have(args, n, "--sql"), moves = sql && args_have(args, n, "--moves");
    if (n != (size_t)sql + (size_t)moves || (sql && s->json)) {
        return session_usage(s, "usage: maps [--json], or maps --sql [--moves]");
    }
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status);
    if (code != WBCACHE_OK) {
        wbcache_status_free(status);
        return output_failure(s, code);
    }
    const struct wbcache_maps *known = wbcache_maps(status);
    struct maps *maps = maps_from_status(status);
    int result = EXIT_DONE;
    if (!maps_are_complete(maps, known)) {
        result = session_fail(s, WBCACHE_INTERNAL, "the mappings cannot be read: use the nodes' wbclient");
    } else if (!sql) {
        maps_print_with_figures(s, maps, status);
    } else if (status_ready_groups(status) < status_group_count(status)) {
        /* Print no script: a node that has not applied its log yet reports no mappings, and a script made
         * from that report would unmap every table. */
        result = session_fail(s, WBCACHE_UNAVAILABLE,
            "a group has no ready leader, so the mappings may be outdated; see `wbclient status`");
    } else if (known->schema[0] == '\0') {
        result = session_fail(s, WBCACHE_INVALID, "the nodes are too old to map tables: upgrade them first");
    } else {
        maps_print_sql(s, maps, known->schema, moves);
    }
    maps_unref(maps);
    wbcache_status_free(status);
    return result;
}

/* ---- Notes of other commands ---- */

static bool node_misses_changes(const struct wbcache_status *status, size_t node)
{
    const struct wbcache_node_details *details = wbcache_node_details(status, node);
    return details != NULL && details->groups_held > 0 && !details->tables_watched;
}

void maps_add_to_status_json(const struct wbcache_status *status, json_t *object)
{
    struct maps *maps = maps_from_status(status);
    json_t *broken = json_array();
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        const Wbmap__Map *def = maps->all[i].def;
        if (def->broken != NULL) {
            json_array_append_new(
                broken, json_pack("{s:s, s:s, s:s, s:s?}", "pattern", def->pattern, "table", def->sql_table,
                            "error", def->broken, "sqlstate", def->broken_sqlstate));
        }
    }
    bool unwatched = false;
    for (size_t i = 0; i < status->n_nodes && problem_maps_need_watch(maps); i++) {
        if (node_misses_changes(status, i)) {
            unwatched = true;
        }
    }
    json_object_set_new(object, "maps",
        json_pack(
            "{s:i, s:b, s:o}", "count", (int)maps_count(maps), "unwatched", unwatched, "broken", broken));
    maps_unref(maps);
}

int maps_fetch(struct session *s, struct maps **maps)
{
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status);
    *maps = code == WBCACHE_OK ? maps_from_status(status) : NULL;
    wbcache_status_free(status);
    return code;
}

json_t *maps_note_unlisted(struct session *s, struct bytes prefix)
{
    json_t *tables = NULL;
    struct maps *maps;
    (void)maps_fetch(s, &maps);
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        const struct map *map = &maps->all[i];
        struct bytes mapped = map_pattern(map)->prefix;
        size_t common = prefix.len < mapped.len ? prefix.len : mapped.len;
        if (map->def->listed || !map->kind->read_back ||
            (common > 0 && memcmp(prefix.data, mapped.data, common) != 0)) {
            continue;
        }
        if (s->json) {
            if (tables == NULL) {
                tables = json_array();
            }
            json_array_append_new(tables, json_string(map->def->sql_table));
        } else {
            session_say(s, "note: the keys %s are left out: %s is mapped %s", map->def->pattern,
                map->def->sql_table,
                map_allows(map, MAP_USE_MEMBERS) ? "with members" : "without listed => true");
        }
    }
    maps_unref(maps);
    return tables;
}
