/* The command `key-status`: whether a key is clean, dirty, being flushed or in quarantine. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/admin/quarantine.h"
#include "tools/wbclient/admin/status_view.h"

static const char *key_state_word(const struct wbcache_key_state *key)
{
    if (!key->in_memory) {
        return "not-in-memory";
    }
    if (key->quarantined != NULL) {
        return "quarantined";
    }
    if (key->in_flight != 0) {
        return "in-flight";
    }
    if (key->dirty_index != 0) {
        return "dirty";
    }
    return key->present ? "clean" : "absent";
}

static json_t *key_status_json(
    struct bytes name, const struct wbcache_key_state *key, const struct quarantine_details *details)
{
    json_t *o = json_pack("{s:s, s:i, s:b}", "state", key_state_word(key), "group", (int)key->group,
        "in_memory", key->in_memory);
    output_set_bytes(o, "key", name);
    if (!key->in_memory) {
        return o;
    }
#define NUMBER(name)  json_object_set_new(o, #name, json_integer((json_int_t)key->name))
#define BOOLEAN(name) json_object_set_new(o, #name, json_boolean(key->name))
    BOOLEAN(present);
    BOOLEAN(queued);
    BOOLEAN(evictable);
    NUMBER(version);
    NUMBER(length);
    NUMBER(dirty_index);
    NUMBER(dirty_ms);
    NUMBER(in_flight);
    NUMBER(flushed_in);
    NUMBER(expires_at_ms);
#undef BOOLEAN
#undef NUMBER
    if (key->quarantined != NULL) {
        json_object_set_new(o, "quarantined", quarantine_json(key->quarantined, details));
    }
    return o;
}

static void print_key_progress(const struct wbcache_key_state *key, const struct quarantine_details *details)
{
    if (key->dirty_index != 0) {
        printf("  dirty since   %s (log index %" PRIu64 "): PostgreSQL does not have it\n",
            human_age(key->dirty_ms).s, key->dirty_index);
    }
    if (key->in_flight != 0) {
        printf("  in flight     with batch %" PRIu64 "%s\n", key->in_flight,
            key->queued ? "; a newer value waits for a later one" : "");
    } else if (key->queued) {
        puts("  queued        for the next batch");
    }
    if (key->flushed_in != 0) {
        printf("  flushed in    batch %" PRIu64
               ", kept in memory in case PostgreSQL is restored to an earlier state\n",
            key->flushed_in);
    }
    if (key->quarantined != NULL) {
        quarantine_print(key->quarantined, details);
    }
}

static void print_key_status(const struct wbcache_key_state *key, const struct quarantine_details *details)
{
    printf("%s\n  group         %u\n", key_state_word(key), key->group);
    if (!key->in_memory) {
        puts("  PostgreSQL has the current value; the next read asks it.");
        return;
    }
    if (key->present) {
        printf("  version       %" PRIu64 ", %zu bytes\n", key->version, key->length);
    } else if (key->version != 0) {
        printf("  version       %" PRIu64 ", a delete\n", key->version);
    } else {
        puts("  Memory knows that PostgreSQL has no such row.");
    }
    if (key->expires_at_ms != 0) {
        printf("  expires       %s\n", human_time(key->expires_at_ms).s);
    }
    print_key_progress(key, details);
    printf("  evictable     %s\n", key->evictable ? "yes: it may leave memory" : "no: it stays in memory");
}

static bool flush_is_healthy(const struct wbcache_group_status *g)
{
    return strcmp(g->flush_state, "active") == 0 && g->flush_error[0] == '\0' && !g->settings.paused;
}

/* Print the problem of the group's flush, which explains why the key is still dirty. */
static void print_flush_problem(const struct wbcache_group_status *g)
{
    printf("  the flush     %s", g->settings.paused ? "paused: `wbclient flush resume`" : g->flush_state);
    if (g->flush_error[0] != '\0') {
        printf(", for %s", human_age(g->flush_error_ms).s);
        output_labeled(": ", g->flush_error);
        if (g->flush_error_sqlstate[0] != '\0') {
            printf(" (%s %s)", g->flush_error_class, g->flush_error_sqlstate);
        }
        printf("\n                %s", status_advice(g));
    }
    putchar('\n');
}

static json_t *key_flush_json(const struct wbcache_group_status *g)
{
    return json_pack("{s:s, s:b, s:s, s:s, s:s, s:I}", "state", g->flush_state, "paused", g->settings.paused,
        "error", g->flush_error, "error_class", g->flush_error_class, "sqlstate", g->flush_error_sqlstate,
        "error_ms", (json_int_t)g->flush_error_ms);
}

/* If @key is a row of a mapped table, add the table's name to the JSON @object, or print it if @object is
 * NULL. */
static void show_key_table(const struct wbcache_status *status, struct bytes key, json_t *object)
{
    struct maps *maps = maps_from_status(status);
    const struct map *map = maps_find(maps, key);
    if (map != NULL && object != NULL) {
        json_object_update_new(
            object, json_pack("{s:s, s:s?}", "table", map->def->sql_table, "broken", map->def->broken));
    } else if (map != NULL) {
        output_labeled("  table         ", map->def->sql_table);
        if (map->def->broken != NULL) {
            output_labeled(", BROKEN: ", map->def->broken);
        }
        putchar('\n');
    }
    maps_unref(maps);
}

int command_key_status(struct session *s, const struct bytes *args, size_t n)
{
    struct wbcache_key_state key;
    int code = wbcache_key_status(s->cache, args[0].data, args[0].len, &key);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    struct quarantine_details details = {0};
    if (key.quarantined != NULL) {
        details = quarantine_details(s->cache, key.quarantined);
    }
    json_t *o = NULL;
    if (s->json) {
        o = key_status_json(args[0], &key, &details);
    } else {
        print_key_status(&key, &details);
    }
    /* wbcache_status frees the memory that `key` points to, so only its plain fields are used below. */
    bool waits = key.in_memory && key.dirty_index != 0;
    struct wbcache_status *status = NULL;
    const struct wbcache_group_status *g = NULL;
    if (wbcache_status(s->cache, &status) == WBCACHE_OK) {
        g = status_leader(status, key.group).group;
        show_key_table(status, args[0], o);
    }
    if (s->json) {
        if (g != NULL) {
            json_object_set_new(o, "flush", key_flush_json(g));
        }
        session_print_json(o);
    } else if (g != NULL && waits && !flush_is_healthy(g)) {
        print_flush_problem(g);
    }
    wbcache_status_free(status);
    return EXIT_DONE;
}
