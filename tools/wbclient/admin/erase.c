/* The command `erase`: delete keys, and what the quarantine and wb.dropped hold of them. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/maps/key_spelling.h"
#include "proto/slot.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/output.h"

enum { ERASE_PAUSE_MS = 100 };

struct erasure {
    const struct bytes *keys;
    size_t n;
    struct maps *maps;
    uint64_t started_ms;
    /* The keys, each owned, that were seen in the quarantine. A record has only the fields that were written,
     * so that of a child need not name its parent. */
    struct wbcache_key *refused;
    size_t n_refused;
};

/* ---- What belongs to a key. wb.dropped_erase has the same rule. ---- */

/* Is @key @owner, or the key of one of its members or events? */
static bool key_belongs_to(struct bytes key, struct bytes owner)
{
    struct buf prefix = {0};
    bool braced = slot_hashed_part(owner).len == owner.len;
    buf_printf(&prefix, "%s", braced ? "{" : "");
    buf_append(&prefix, owner.data, owner.len);
    buf_printf(&prefix, "%s:", braced ? "}" : "");
    bool belongs = bytes_equal(key, owner) || bytes_begin_with(key, buf_bytes(&prefix));
    buf_deinit(&prefix);
    return belongs;
}

static bool row_refers_to(const struct maps *maps, const struct wbcache_quarantined *row, struct bytes owner)
{
    const struct bytes key = bytes_of(row->key, row->key_len);
    const struct map *map = maps_find(maps, key);
    const struct map *parent = maps_find(maps, owner);
    struct bytes texts[MAP_FIELDS_MAX], parts[MAP_FIELDS_MAX];
    if (map == NULL || parent == NULL || !map_split_key(map, key, texts) ||
        !map_split_key(parent, owner, parts)) {
        return false;
    }
    const struct bytes value = bytes_of(row->value, row->value_len);
    bool fits = map->kind->row_type == VALUE_STRING || fields_valid_as(VALUE_HASH, value);
    map_split_value(map, key, fits ? value : bytes_of(NULL, 0), texts);
    bool refers = false;
    for (size_t i = 0; i < map->def->n_references && !refers; i++) {
        const Wbmap__Reference *link = map->def->references[i];
        refers = link->parent == parent->def->id && link->n_fields == parent->n_keys;
        for (uint32_t k = 0; k < parent->n_keys && refers; k++) {
            const uint32_t field = link->fields[k];
            refers = field < map->n_fields && texts[field].data != NULL &&
                     key_part_means(parent, k, texts[field], parts[k]);
        }
    }
    return refers;
}

static bool erasure_selects(const struct erasure *e, const struct wbcache_quarantined *row)
{
    for (size_t i = 0; i < e->n; i++) {
        if (key_belongs_to(bytes_of(row->key, row->key_len), e->keys[i]) ||
            row_refers_to(e->maps, row, e->keys[i])) {
            return true;
        }
    }
    return false;
}

/* ---- The steps. Each returns an exit code. ---- */

static int erase_check(struct session *s, int code)
{
    return code == WBCACHE_OK ? EXIT_DONE : output_failure(s, code);
}

/* This port can neither read nor delete a stream or a mapped collection. */
static bool map_is_reachable(const struct map *map)
{
    return map == NULL || (!map->kind->appended && map->collections == NULL);
}

/* A soft delete would erase nothing. */
static bool key_is_erasable(const struct maps *maps, struct bytes key)
{
    const struct map *map = maps_find(maps, key);
    return map == NULL || (map_deletes_rows(map) && map_is_reachable(map));
}

/* A cached absence may be outdated. But forgetting a key that was just deleted would keep the delete from
 * being repeated after a failover. */
static int erase_key(struct session *s, struct bytes key)
{
    bool existed, forgotten;
    int code = wbcache_del(s->cache, key.data, key.len, &existed);
    if (code != WBCACHE_OK || existed) {
        return code;
    }
    code = wbcache_forget_key(s->cache, key.data, key.len, &forgotten);
    return code == WBCACHE_OK ? wbcache_del(s->cache, key.data, key.len, &existed) : code;
}

static int erase_keys(struct session *s, struct erasure *e)
{
    int code = WBCACHE_OK;
    for (size_t i = 0; i < e->n && code == WBCACHE_OK; i++) {
        if (key_is_erasable(e->maps, e->keys[i])) {
            code = erase_key(s, e->keys[i]);
        }
    }
    return erase_check(s, code);
}

/* Append the selected rows of the quarantine to e->refused, and say whether one of them is a delete. */
static int erasure_find_refused_rows(struct session *s, struct erasure *e, bool *has_delete)
{
    struct wbcache_quarantine list = {.values = true, .count = 1000};
    int result = EXIT_DONE;
    *has_delete = false;
    while (!list.done && result == EXIT_DONE) {
        /* Taken before the request, so that an older refusal never seems to be of this command's time. */
        const uint64_t running_ms = session_now_ms() - e->started_ms;
        result = erase_check(s, wbcache_quarantine_list(s->cache, &list));
        for (size_t i = 0; i < list.n && result == EXIT_DONE; i++) {
            const struct wbcache_quarantined *row = &list.rows[i];
            if (!erasure_selects(e, row)) {
                continue;
            }
            *has_delete = *has_delete || row->deleted;
            if (row->deleted && row->refused_version == row->version && row->refused_ms < running_ms) {
                result = session_fail(s, WBCACHE_QUARANTINED,
                    "erase: PostgreSQL refuses a delete; remove the cause, and repeat the command: %s",
                    row->message);
            }
            e->refused = xrealloc(e->refused, (e->n_refused + 1) * sizeof *e->refused);
            e->refused[e->n_refused++] =
                (struct wbcache_key){memcpy(xmalloc(row->key_len + 1), row->key, row->key_len), row->key_len};
        }
    }
    return result;
}

/* Runs before the deletes, whose cascades turn the refused writes of children into records. */
static int erase_note_refused_rows(struct session *s, struct erasure *e)
{
    bool has_delete;
    int result = erase_check(s, wbcache_flush(s->cache));
    return result == EXIT_DONE ? erasure_find_refused_rows(s, e, &has_delete) : result;
}

/* Drop the selected rows of the quarantine, and set *@found to their number. Dropping a refused delete would
 * bring its row back. So while there is one, the rows are only retried. */
static int erase_refused_rows(struct session *s, struct erasure *e, size_t *found)
{
    const size_t first = e->n_refused;
    bool has_delete;
    int result = erasure_find_refused_rows(s, e, &has_delete);
    *found = e->n_refused - first;
    if (result != EXIT_DONE || *found == 0) {
        return result;
    }
    return erase_check(s, has_delete ? wbcache_quarantine_retry(s->cache, e->refused + first, *found, NULL)
                                     : wbcache_quarantine_drop(s->cache, e->refused + first, *found, NULL));
}

/* A flush can end in new records, which only the next flush stores. So it takes two rounds at least. */
static int erase_quarantine(struct session *s, struct erasure *e)
{
    const uint64_t until_ms = session_now_ms() + s->deadline_ms;
    for (unsigned round = 0;; round++) {
        size_t found = 0;
        int result = erase_check(s, wbcache_flush(s->cache));
        if (result == EXIT_DONE) {
            result = erase_refused_rows(s, e, &found);
        }
        if (result != EXIT_DONE || (found == 0 && round > 0)) {
            return result;
        }
        if (round > 1 && session_now_ms() >= until_ms) {
            return session_fail(s, WBCACHE_TIMEOUT,
                "erase: rows stay in quarantine; stop the writes to these keys, and repeat the command");
        }
        session_sleep_ms(round > 0 ? ERASE_PAUSE_MS : 0);
    }
}

static int erase_records(struct session *s, struct erasure *e)
{
    int code = WBCACHE_OK;
    for (size_t i = 0; i < e->n && code == WBCACHE_OK; i++) {
        code = wbcache_erase_records(s->cache, &(struct wbcache_key){e->keys[i].data, e->keys[i].len}, 1);
    }
    for (size_t i = 0; i < e->n_refused && code == WBCACHE_OK; i++) {
        /* The records of events and members name their parent, and there can be very many. */
        const struct map *map = maps_find(e->maps, bytes_of(e->refused[i].key, e->refused[i].key_len));
        if (map != NULL && !map->kind->appended && !map_allows(map, MAP_USE_MEMBERS)) {
            code = wbcache_erase_records(s->cache, &e->refused[i], 1);
        }
    }
    return erase_check(s, code == WBCACHE_OK ? wbcache_flush(s->cache) : code);
}

/* Fail if a key still exists. Name the tables in which that cannot be seen. */
static int erase_confirm(struct session *s, struct erasure *e)
{
    for (size_t i = 0; i < e->n; i++) {
        const struct bytes key = e->keys[i];
        const struct map *map = maps_find(e->maps, key);
        bool exists = false, forgotten;
        int code = WBCACHE_OK;
        if (map != NULL && (!map_is_reachable(map) || map->def->sql_deleted != NULL)) {
            session_say(s, "erase: this command deletes no rows of %s: use SQL", map->def->sql_table);
        }
        if (map_is_reachable(map) && !key_is_erasable(e->maps, key)) {
            code = wbcache_forget_key(s->cache, key.data, key.len, &forgotten);
        }
        if (map_is_reachable(map) && code == WBCACHE_OK) {
            code = wbcache_exists(s->cache, key.data, key.len, &exists);
        }
        if (code != WBCACHE_OK) {
            return output_failure(s, code);
        }
        if (exists) {
            return session_fail(s, WBCACHE_CONDITION_FAILED,
                "erase: %.*s still exists: %s, and repeat the command", (int)key.len, (const char *)key.data,
                key_is_erasable(e->maps, key) ? "stop its writers" : "delete its row by SQL");
        }
    }
    return EXIT_DONE;
}

/* The field of @child that refers to @parent, if a record may lack it; else NULL. */
static const struct map_field *find_optional_reference(const struct map *child, const struct map *parent)
{
    for (size_t i = 0; i < child->def->n_references && !child->kind->appended; i++) {
        const Wbmap__Reference *link = child->def->references[i];
        for (size_t k = 0; k < link->n_fields && link->parent == parent->def->id; k++) {
            if (link->fields[k] >= child->n_keys && link->fields[k] < child->n_fields) {
                return &child->fields[link->fields[k]];
            }
        }
    }
    return NULL;
}

/* A record has only the fields that were written, so nothing tells whose child an older one is of. */
static int erase_name_unsearched_children(struct session *s, struct erasure *e)
{
    for (uint32_t m = 0; m < maps_count(e->maps); m++) {
        const struct map *child = &e->maps->all[m];
        const struct map_field *field = NULL;
        for (size_t i = 0; i < e->n && field == NULL; i++) {
            const struct map *parent = maps_find(e->maps, e->keys[i]);
            field = parent != NULL ? find_optional_reference(child, parent) : NULL;
        }
        if (field != NULL) {
            session_say(s,
                "erase: an older record of %s that lacks the field %s is removed only if you name its key",
                child->def->pattern, field->def->name);
        }
    }
    return EXIT_DONE;
}

int command_erase(struct session *s, const struct bytes *args, size_t n)
{
    int (*const steps[])(struct session *, struct erasure *) = {erase_note_refused_rows, erase_keys,
        erase_quarantine, erase_records, erase_confirm, erase_name_unsearched_children};
    struct erasure e = {.keys = args, .n = n, .started_ms = session_now_ms()};
    int result = erase_check(s, maps_fetch(s, &e.maps));
    for (size_t i = 0; i < sizeof steps / sizeof *steps && result == EXIT_DONE; i++) {
        result = steps[i](s, &e);
    }
    for (size_t i = 0; i < e.n_refused; i++) {
        free((void *)(uintptr_t)e.refused[i].key);
    }
    free(e.refused);
    maps_unref(e.maps);
    if (result == EXIT_DONE && s->json) {
        session_print_json(json_pack("{s:b}", "ok", 1));
    } else if (result == EXIT_DONE) {
        puts("OK");
    }
    return result;
}
