/* Scans the cluster's keys, and asks the source about each. A key is deleted only after the master of its
 * slot has said that it does not exist. Mapped keys are never deleted. */
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/key_database.h"
#include "proto/slot.h"
#include "tools/wbclient/from_redis/mirror.h"

/* A key of the cluster, and where the source would have it. */
struct suspect {
    struct bytes stored, name;
    size_t server;
    int database;
};

static int suspect_compare(const void *left, const void *right)
{
    const struct suspect *a = left, *b = right;
    if (a->server != b->server) {
        return a->server < b->server ? -1 : 1;
    }
    return (a->database > b->database) - (a->database < b->database);
}

/* False: the import could not have written @stored. */
static bool suspect_init(struct suspect *suspect, const struct mirror *mirror, struct bytes stored)
{
    int database = (int)key_database(stored);
    if (mirror->into != SOURCE_ALL_DATABASES) {
        if (database != mirror->into) {
            return false;
        }
        database = mirror->source->access.url.database;
    }
    struct bytes name = key_without_database(stored);
    *suspect = (struct suspect){.stored = stored,
        .name = name,
        .server = mirror->source->owners[slot_of(name)],
        .database = database};
    return mirror_includes(mirror, database) && import_writer_map_of(mirror->writer, stored) == NULL &&
           bytes_begin_with(name, bytes_of(mirror->match.data, mirror->match.len - 1));
}

/* The @n @suspects are of one server and database. */
static bool prune_ask(struct mirror *mirror, const struct suspect *suspects, size_t n)
{
    struct source_server *server = &mirror->source->servers[suspects->server];
    bool has_database = source_select(server, suspects->database);
    if (!has_database && mirror->source->access.code != WBCACHE_NOT_FOUND) {
        return false;
    }
    for (size_t i = 0; has_database && i < n; i++) {
        source_link_send(&server->link, "EXISTS %b", suspects[i].name.data, suspects[i].name.len);
    }
    for (size_t i = 0; i < n; i++) {
        redisReply *exists = NULL;
        if (has_database) {
            exists = source_link_expect(&server->link, REDIS_REPLY_INTEGER, "EXISTS");
            if (exists == NULL) {
                return false;
            }
        }
        if (exists == NULL || exists->integer == 0) {
            import_writer_delete(mirror->writer, suspects[i].stored);
        }
        freeReplyObject(exists);
    }
    return true;
}

static bool prune_step(struct mirror *mirror, const struct wbcache_scan *scan)
{
    struct buf keys = {0}; /* a copy: the library's keys are valid only until its next call */
    fields_begin(&keys);
    for (size_t i = 0; i < scan->n; i++) {
        fields_add(&keys, bytes_of(scan->keys[i].key, scan->keys[i].key_len), bytes_of(NULL, 0));
    }
    fields_end(&keys, (uint32_t)scan->n);
    struct suspect *suspects = xcalloc(scan->n + 1, sizeof *suspects);
    size_t n = 0;
    struct field key;
    for (size_t at = 0; fields_next(buf_bytes(&keys), &at, &key);) {
        if (suspect_init(&suspects[n], mirror, key.name)) {
            n++;
        }
    }
    qsort(suspects, n, sizeof *suspects, suspect_compare);
    bool good = true;
    for (size_t begin = 0, end = 0; good && begin < n; begin = end) {
        while (end < n && suspect_compare(&suspects[begin], &suspects[end]) == 0) {
            end++;
        }
        good = prune_ask(mirror, suspects + begin, end - begin);
    }
    free(suspects);
    buf_deinit(&keys);
    return good;
}

bool mirror_prune(struct mirror *mirror)
{
    struct import_writer *w = mirror->writer;
    struct wbcache_scan scan = {0};
    bool good = true;
    for (uint64_t compared = 0; good && !scan.done; compared += scan.n) {
        int code = batch_scan_all(w->s->cache, &scan);
        if (code != WBCACHE_OK) {
            import_writer_stop(w, 0, code, wbcache_errmsg(w->s->cache));
            return false;
        }
        good = prune_step(mirror, &scan) && w->stopped_at == 0;
        session_progress(w->s, compared, "compared with the source");
    }
    return good;
}
