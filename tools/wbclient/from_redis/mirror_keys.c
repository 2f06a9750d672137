/* Reads the keys of each database, one step of SCAN at a time. The keys of a step take two pipelined round
 * trips: one for their types and sizes, and one for the values that are small.
 *
 * Any other key is then read alone, in pages: a large one, and one whose reply was not as expected, because
 * the key has changed meanwhile. The size of a page follows that of the members, so that a reply holds the
 * source only briefly. A reply that is too long nevertheless is dropped with its connection. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/inner_key.h"
#include "proto/key_database.h"
#include "proto/scores.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/from_redis/mirror.h"

enum {
    SCAN_KEYS = 500,
    SMALL_BYTES = 128 * 1024,         /* of a value that is read in a pipeline, in the source's memory */
    GUESSED_BYTES = 16 * 1024,        /* if the source does not tell a value's size */
    PIPELINE_BYTES = 4 * 1024 * 1024, /* of all values that are asked for at once */
    PAGE_BYTES = 256 * 1024,
    PAGE_MEMBERS_MAX = 1024,
    KEY_TRIES = 3, /* for a key that keeps changing its type */
    CURSOR_BYTES = 32,
    TYPE_NONE = 100, /* beside enum value_type: there is no such key */
    TYPE_OTHER,      /* ... a stream, a module's type, or an error */
};

struct scanned_key {
    struct bytes name;
    unsigned type;
    uint64_t bytes;
    bool done;
};

/* The reading of one database of one server. */
struct reading {
    struct mirror *mirror;
    struct import_writer *w;
    struct source_server *server;
    struct source_link *link;
    const struct source_database *database;
    bool has_usage, has_expiretime; /* the server runs MEMORY USAGE; PEXPIRETIME, from Redis 7.0 on */
    uint64_t asked_ms;              /* the time of the newest expiry_ask, from which a PTTL counts */
    char progress[64];
    struct buf stored; /* the result of reading_stored_name */
};

/* How the reading of one key has ended. */
enum key_end { KEY_DONE, KEY_CHANGED, KEY_FAILED };

/* ---- Names ---- */

static int reading_target(const struct reading *r)
{
    return r->mirror->into != SOURCE_ALL_DATABASES ? r->mirror->into : r->database->number;
}

/* The name of the source's key @name in the cluster; valid until the next call. */
static struct bytes reading_stored_name(struct reading *r, struct bytes name)
{
    if (reading_target(r) == 0) {
        return name;
    }
    buf_clear(&r->stored);
    buf_printf(&r->stored, "~db%d:", reading_target(r));
    buf_append(&r->stored, name.data, name.len);
    return buf_bytes(&r->stored);
}

/* Whether the cluster can have a key of this @name. If not, the key is reported. */
static bool reading_check_name(struct reading *r, struct bytes name)
{
    struct bytes stored = reading_stored_name(r, name);
    const struct map *map = import_writer_map_of(r->w, stored);
    char why[512];
    if (reading_target(r) >= KEY_DATABASES) {
        snprintf(why, sizeof why, "there are only the databases 0 to %d: import /%d alone, with --into",
            KEY_DATABASES - 1, reading_target(r));
    } else if (stored.len > LIMIT_KEY_BYTES) {
        snprintf(why, sizeof why, "the key has %zu bytes; the limit is %d", stored.len, LIMIT_KEY_BYTES);
    } else if (key_database(stored) != (unsigned)reading_target(r)) {
        snprintf(why, sizeof why, "the key is in database 0, but its prefix is that of another: rename it");
    } else if (key_is_inner(stored)) {
        snprintf(why, sizeof why, "such keys are reserved for the parts of large values: rename it");
    } else if (map != NULL) {
        snprintf(why, sizeof why,
            "the key is mapped to the table %.200s, which this import does not overwrite: rename the key, or "
            "change the mapping",
            map->def->sql_table);
    } else {
        return true;
    }
    import_writer_refuse_key(r->w, stored, WBCACHE_INVALID, why);
    return false;
}

/* Report a key whose value does not fit. */
static enum key_end reading_refuse_value(struct reading *r, struct bytes name, int code, const char *why)
{
    struct bytes stored = reading_stored_name(r, name);
    import_writer_drop_value(r->w);
    import_writer_refuse_key(r->w, stored, code, why);
    if (r->w->prune) {
        import_writer_delete(r->w, stored);
    }
    return KEY_DONE;
}

/* ---- Commands and replies ---- */

static unsigned reply_value_type(const redisReply *reply)
{
    for (unsigned type = VALUE_STRING; reply->type == REDIS_REPLY_STATUS && type <= VALUE_LIST; type++) {
        if (strcmp(reply->str, value_type_name(type)) == 0) {
            return type;
        }
    }
    return reply->type == REDIS_REPLY_STATUS && strcmp(reply->str, "none") == 0 ? TYPE_NONE : TYPE_OTHER;
}

/* The array in the @reply to a SCAN of any kind, and its @cursor. NULL: this is no such reply. */
static const redisReply *reply_scanned(const redisReply *reply, char cursor[CURSOR_BYTES])
{
    if (reply->elements != 2 || reply->element[0]->type != REDIS_REPLY_STRING ||
        reply->element[0]->len >= CURSOR_BYTES || reply->element[1]->type != REDIS_REPLY_ARRAY) {
        return NULL;
    }
    memcpy(cursor, reply->element[0]->str, reply->element[0]->len + 1);
    return reply->element[1];
}

/* A position in a value that is no string. */
struct page {
    char cursor[CURSOR_BYTES];
    uint64_t index; /* in a list */
    unsigned count; /* of the members to ask for */
    bool is_last;
};

static void page_request(struct reading *r, const struct scanned_key *key, const struct page *page)
{
    static const char *const scans[] = {
        [VALUE_HASH] = "HSCAN", [VALUE_SET] = "SSCAN", [VALUE_ZSET] = "ZSCAN"};
    const struct bytes name = key->name;
    if (key->type == VALUE_STRING) {
        source_link_send(r->link, "GET %b", name.data, name.len);
    } else if (key->type == VALUE_LIST) {
        source_link_send(r->link, "LRANGE %b %" PRIu64 " %" PRIu64, name.data, name.len, page->index,
            page->index + page->count - 1);
    } else {
        source_link_send(
            r->link, "%s %b %s COUNT %u", scans[key->type], name.data, name.len, page->cursor, page->count);
    }
}

/* Return the members in @reply, and advance @page. NULL: @reply is no page. */
static const redisReply *page_open(const redisReply *reply, unsigned type, struct page *page)
{
    if (type != VALUE_LIST) {
        const redisReply *members = reply_scanned(reply, page->cursor);
        page->is_last = strcmp(page->cursor, "0") == 0;
        return members != NULL && (type == VALUE_SET || members->elements % 2 == 0) ? members : NULL;
    }
    page->index += reply->elements;
    page->is_last = reply->elements < page->count;
    return reply->type == REDIS_REPLY_ARRAY ? reply : NULL;
}

/* Give @members to the writer. Returns their size. */
static size_t page_write(struct reading *r, const redisReply *members, unsigned type)
{
    size_t step = type == VALUE_HASH || type == VALUE_ZSET ? 2 : 1, bytes = 0;
    for (size_t i = 0; i < members->elements; i += step) {
        struct bytes name = source_reply_bytes(members->element[i]), value = {0};
        uint8_t score[SCORE_BYTES];
        if (step == 2) {
            value = source_reply_bytes(members->element[i + 1]);
        }
        if (type == VALUE_ZSET) {
            score_store(score, strtod((const char *)value.data, NULL));
            value = bytes_of(score, sizeof score);
        }
        import_writer_add_member(r->w, name, value);
        bytes += name.len + value.len;
    }
    return bytes;
}

static void expiry_ask(struct reading *r, struct bytes name)
{
    r->asked_ms = session_wall_ms();
    source_link_send(r->link, r->has_expiretime ? "PEXPIRETIME %b" : "PTTL %b", name.data, name.len);
}

/* The expiry in @reply, an integer: -1 means none, and -2 that the key is gone, which is a past time. */
static uint64_t expiry_in_reply(const struct reading *r, const redisReply *reply)
{
    if (reply->integer < 0) {
        return reply->integer == -1 ? 0 : 1;
    }
    return (uint64_t)reply->integer + (r->has_expiretime ? 0 : r->asked_ms);
}

static void reading_write_string(
    struct reading *r, struct bytes name, const redisReply *value, const redisReply *expiry)
{
    import_writer_add_whole(r->w, &(struct record){.key = reading_stored_name(r, name),
                                      .value = source_reply_bytes(value),
                                      .expires_at_ms = expiry_in_reply(r, expiry)});
}

/* ---- One key alone ---- */

/* The end of a key for which @command got the unexpected @reply, which is NULL if the link has failed. */
static enum key_end alone_fail(
    struct reading *r, const struct scanned_key *key, const redisReply *reply, const char *command)
{
    import_writer_drop_value(r->w);
    if (reply == NULL) {
        return KEY_FAILED;
    }
    if (reply->type == REDIS_REPLY_NIL || source_reply_is(reply, "WRONGTYPE")) {
        return KEY_CHANGED;
    }
    if (source_reply_is(reply, "NOPERM")) {
        import_writer_refuse_key(r->w, reading_stored_name(r, key->name), WBCACHE_NO_PERMISSION, reply->str);
        return KEY_DONE;
    }
    source_link_reject(r->link, reply, command);
    return KEY_FAILED;
}

/* Receive a reply of the hiredis @type. If another comes, set *@end and return NULL. */
static redisReply *alone_receive(
    struct reading *r, const struct scanned_key *key, int type, const char *command, enum key_end *end)
{
    redisReply *reply = source_link_receive(r->link);
    if (reply != NULL && reply->type == type) {
        return reply;
    }
    *end = alone_fail(r, key, reply, command);
    freeReplyObject(reply);
    return NULL;
}

static enum key_end alone_read_string(struct reading *r, const struct scanned_key *key)
{
    enum key_end end = KEY_DONE;
    source_link_send(r->link, "STRLEN %b", key->name.data, key->name.len);
    redisReply *length = alone_receive(r, key, REDIS_REPLY_INTEGER, "STRLEN", &end);
    redisReply *value = NULL, *expiry = NULL;
    if (length != NULL && (uint64_t)length->integer > r->w->bytes_max[VALUE_STRING]) {
        char why[100];
        snprintf(why, sizeof why, "the string has %lld bytes; the limit is %" PRIu64, length->integer,
            r->w->bytes_max[VALUE_STRING]);
        end = reading_refuse_value(r, key->name, WBCACHE_TOO_BIG, why);
    } else if (length != NULL) {
        page_request(r, key, NULL);
        value = alone_receive(r, key, REDIS_REPLY_STRING, "GET", &end);
    }
    if (value != NULL) {
        expiry_ask(r, key->name);
        expiry = alone_receive(r, key, REDIS_REPLY_INTEGER, "PTTL", &end);
    }
    if (expiry != NULL) {
        reading_write_string(r, key->name, value, expiry);
    }
    freeReplyObject(length);
    freeReplyObject(value);
    freeReplyObject(expiry);
    return end;
}

/* Whether no field in the page @members has an expiry of its own. If one has, *@end is set. */
static bool alone_fields_stay(
    struct reading *r, const struct scanned_key *key, const redisReply *members, enum key_end *end)
{
    enum { FIRST_FIELD = 4 };
    size_t n = members->elements / 2;
    if (key->type != VALUE_HASH || !r->database->fields_expire || n == 0) {
        return true;
    }
    char count[CURSOR_BYTES];
    snprintf(count, sizeof count, "%zu", n);
    const struct bytes first[FIRST_FIELD] = {
        bytes_from_text("HPTTL"), key->name, bytes_from_text("FIELDS"), bytes_from_text(count)};
    const char **words = xcalloc(FIRST_FIELD + n, sizeof *words);
    size_t *lens = xcalloc(FIRST_FIELD + n, sizeof *lens);
    for (size_t i = 0; i < FIRST_FIELD + n; i++) {
        struct bytes word =
            i < FIRST_FIELD ? first[i] : source_reply_bytes(members->element[2 * (i - FIRST_FIELD)]);
        words[i] = (const char *)word.data;
        lens[i] = word.len;
    }
    source_link_send_words(r->link, words, lens, FIRST_FIELD + n);
    free(words);
    free(lens);
    redisReply *ttls = alone_receive(r, key, REDIS_REPLY_ARRAY, "HPTTL", end);
    bool stay = ttls != NULL;
    for (size_t i = 0; stay && i < ttls->elements; i++) {
        if (ttls->element[i]->integer >= 0) {
            stay = false;
            *end = reading_refuse_value(r, key->name, WBCACHE_INVALID,
                "a field of the hash has an expiry; only keys can expire here");
        }
    }
    freeReplyObject(ttls);
    return stay;
}

static bool reading_reconnect(struct reading *r)
{
    source_link_close(r->link);
    return source_select(r->server, r->database->number);
}

/* Read and write one page. False: the key has ended, as *@end says. */
static bool alone_copy_page(
    struct reading *r, const struct scanned_key *key, struct page *page, enum key_end *end)
{
    page_request(r, key, page);
    redisReply *reply = source_link_receive(r->link);
    if (reply == NULL && r->link->overrun && reading_reconnect(r)) {
        if (page->count == 1) {
            *end = reading_refuse_value(
                r, key->name, WBCACHE_TOO_BIG, "a member is larger than any value may be");
            return false;
        }
        page->count = 1;
        return true;
    }
    const redisReply *members = reply != NULL ? page_open(reply, key->type, page) : NULL;
    bool goes_on = members != NULL && alone_fields_stay(r, key, members, end);
    if (members == NULL) {
        *end = alone_fail(r, key, reply, "the reading of members");
    } else if (goes_on) {
        size_t bytes = page_write(r, members, key->type);
        if (bytes > PAGE_BYTES && page->count > 1) {
            page->count /= 2;
        } else if (bytes < PAGE_BYTES / 2 && page->count < PAGE_MEMBERS_MAX) {
            page->count *= 2;
        }
    }
    freeReplyObject(reply);
    return goes_on && import_writer_takes_members(r->w);
}

static enum key_end alone_read_members(struct reading *r, const struct scanned_key *key)
{
    enum key_end end = KEY_DONE;
    struct page page = {.cursor = "0", .count = 4};
    import_writer_begin_value(r->w, 0, reading_stored_name(r, key->name), (uint8_t)key->type);
    while (!page.is_last) {
        if (!alone_copy_page(r, key, &page, &end)) {
            return end;
        }
        session_progress(r->w->s, r->w->imported, r->progress);
    }
    expiry_ask(r, key->name);
    redisReply *expiry = alone_receive(r, key, REDIS_REPLY_INTEGER, "PTTL", &end);
    if (expiry != NULL) {
        import_writer_end_value(r->w, expiry_in_reply(r, expiry), 0);
    }
    freeReplyObject(expiry);
    return end;
}

static enum key_end alone_read(struct reading *r, struct scanned_key *key)
{
    enum key_end end = KEY_DONE;
    source_link_send(r->link, "TYPE %b", key->name.data, key->name.len);
    redisReply *type = alone_receive(r, key, REDIS_REPLY_STATUS, "TYPE", &end);
    if (type == NULL) {
        return end;
    }
    key->type = reply_value_type(type);
    if (key->type == TYPE_NONE) {
        r->w->expired++;
    } else if (key->type == TYPE_OTHER) {
        char why[200];
        snprintf(why, sizeof why, "its type is %.64s; there are strings, hashes, lists, sets and sorted sets",
            type->str);
        end = reading_refuse_value(r, key->name, WBCACHE_WRONG_TYPE, why);
    } else {
        end = key->type == VALUE_STRING ? alone_read_string(r, key) : alone_read_members(r, key);
    }
    freeReplyObject(type);
    return end;
}

static bool alone_copy(struct reading *r, struct scanned_key *key)
{
    for (int i = 0; i < KEY_TRIES; i++) {
        enum key_end end = alone_read(r, key);
        if (end != KEY_CHANGED) {
            return end == KEY_DONE;
        }
    }
    import_writer_refuse_key(r->w, reading_stored_name(r, key->name), WBCACHE_INVALID,
        "the key keeps changing its type in the source: repeat the import");
    return true;
}

/* ---- Many keys in a pipeline ---- */

static bool pipeline_learn_sizes(struct reading *r, struct scanned_key *keys, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        source_link_send(r->link, "TYPE %b", keys[i].name.data, keys[i].name.len);
        if (r->has_usage) {
            source_link_send(r->link, "MEMORY USAGE %b", keys[i].name.data, keys[i].name.len);
        }
    }
    bool good = true;
    for (size_t i = 0; good && i < n; i++) {
        redisReply *type = source_link_receive(r->link);
        redisReply *usage = type != NULL && r->has_usage ? source_link_receive(r->link) : NULL;
        good = type != NULL && (usage != NULL || !r->has_usage);
        if (good) {
            keys[i].type = reply_value_type(type);
            keys[i].bytes = usage != NULL && usage->integer > 0 ? (uint64_t)usage->integer : GUESSED_BYTES;
        }
        freeReplyObject(type);
        freeReplyObject(usage);
    }
    return good;
}

static bool pipeline_takes(const struct reading *r, const struct scanned_key *key)
{
    return key->type <= VALUE_LIST && key->bytes <= SMALL_BYTES &&
           (key->type != VALUE_HASH || !r->database->fields_expire);
}

/* Write @key if @value is all of its value. */
static bool pipeline_write(
    struct reading *r, const struct scanned_key *key, const redisReply *value, const redisReply *expiry)
{
    if (expiry->type != REDIS_REPLY_INTEGER) {
        return false;
    }
    if (key->type == VALUE_STRING) {
        if (value->type != REDIS_REPLY_STRING || value->len > r->w->bytes_max[VALUE_STRING]) {
            return false;
        }
        reading_write_string(r, key->name, value, expiry);
        return true;
    }
    struct page page = {.count = PAGE_MEMBERS_MAX};
    const redisReply *members = page_open(value, key->type, &page);
    if (members == NULL || !page.is_last) {
        return false;
    }
    import_writer_begin_value(r->w, 0, reading_stored_name(r, key->name), (uint8_t)key->type);
    page_write(r, members, key->type);
    import_writer_end_value(r->w, expiry_in_reply(r, expiry), 0);
    return true;
}

/* Copy the small values among the first *@n @keys. *@n becomes the number of keys that were looked at. */
static bool pipeline_copy(struct reading *r, struct scanned_key *keys, size_t *n)
{
    size_t asked = 0;
    for (uint64_t bytes = 0; asked < *n && bytes < PIPELINE_BYTES; asked++) {
        if (pipeline_takes(r, &keys[asked])) {
            page_request(r, &keys[asked], &(struct page){.cursor = "0", .count = PAGE_MEMBERS_MAX});
            expiry_ask(r, keys[asked].name);
            bytes += keys[asked].bytes;
        }
    }
    *n = asked;
    for (size_t i = 0; i < asked; i++) {
        if (!pipeline_takes(r, &keys[i])) {
            continue;
        }
        redisReply *value = source_link_receive(r->link);
        redisReply *expiry = value != NULL ? source_link_receive(r->link) : NULL;
        bool received = expiry != NULL;
        keys[i].done = received && pipeline_write(r, &keys[i], value, expiry);
        freeReplyObject(value);
        freeReplyObject(expiry);
        if (!received) {
            return r->link->overrun && reading_reconnect(r);
        }
    }
    return true;
}

/* ---- A database ---- */

static bool reading_copy_step(struct reading *r, const redisReply *names)
{
    struct scanned_key *keys = xcalloc(names->elements + 1, sizeof *keys);
    size_t n = 0;
    for (size_t i = 0; i < names->elements; i++) {
        struct bytes name = source_reply_bytes(names->element[i]);
        if (reading_check_name(r, name)) {
            keys[n++].name = name;
        }
    }
    r->mirror->seen += names->elements;
    bool good = pipeline_learn_sizes(r, keys, n);
    for (size_t at = 0, step; good && at < n; at += step) {
        step = n - at;
        good = pipeline_copy(r, keys + at, &step) && r->w->stopped_at == 0;
    }
    for (size_t i = 0; good && i < n; i++) {
        good = keys[i].done || (alone_copy(r, &keys[i]) && r->w->stopped_at == 0);
    }
    free(keys);
    return good;
}

/* Find out whether the server runs @command, by a call on a key that hardly exists. */
static bool reading_probe(struct reading *r, const char *command, bool *runs)
{
    source_link_send(r->link, command);
    redisReply *reply = source_link_receive(r->link);
    bool received = reply != NULL;
    *runs = received && (reply->type != REDIS_REPLY_ERROR || source_reply_is(reply, "MOVED"));
    freeReplyObject(reply);
    return received;
}

static bool reading_copy_database(struct reading *r)
{
    char cursor[CURSOR_BYTES] = "0";
    bool good = source_select(r->server, r->database->number) &&
                reading_probe(r, "MEMORY USAGE wbclient-probe", &r->has_usage) &&
                reading_probe(r, "PEXPIRETIME wbclient-probe", &r->has_expiretime);
    for (bool more = good; more; more = good && strcmp(cursor, "0") != 0) {
        struct bytes match = r->mirror->match;
        source_link_send(r->link, "SCAN %s MATCH %b COUNT %d", cursor, match.data, match.len, SCAN_KEYS);
        redisReply *reply = source_link_receive(r->link);
        const redisReply *names = reply != NULL ? reply_scanned(reply, cursor) : NULL;
        if (reply != NULL && names == NULL) {
            source_link_reject(r->link, reply, "SCAN");
        }
        good = names != NULL && reading_copy_step(r, names);
        freeReplyObject(reply);
        session_progress(r->w->s, r->w->imported, r->progress);
    }
    return good;
}

static uint64_t mirror_count_keys(const struct mirror *mirror)
{
    uint64_t keys = 0;
    for (size_t i = 0; i < mirror->source->n_servers; i++) {
        const struct source_server *server = &mirror->source->servers[i];
        for (size_t k = 0; k < server->n_databases; k++) {
            if (mirror_includes(mirror, server->databases[k].number)) {
                keys += server->databases[k].keys;
            }
        }
    }
    return keys;
}

bool mirror_keys(struct mirror *mirror)
{
    struct reading r = {.mirror = mirror, .w = mirror->writer};
    snprintf(r.progress, sizeof r.progress, "%s, of at most %.26s", r.w->dry_run ? "checked" : "imported",
        human_count(mirror_count_keys(mirror)).s);
    bool good = true;
    for (size_t i = 0; good && i < mirror->source->n_servers; i++) {
        r.server = &mirror->source->servers[i];
        r.link = &r.server->link;
        for (size_t k = 0; good && k < r.server->n_databases; k++) {
            r.database = &r.server->databases[k];
            good = !mirror_includes(mirror, r.database->number) || reading_copy_database(&r);
        }
        source_link_close(r.link);
    }
    buf_deinit(&r.stored);
    return good;
}
