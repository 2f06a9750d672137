#include "tools/wbclient/from_redis/source.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"

/* ---- INFO ---- */

/* The number that follows @name in the first @len bytes of @text, or 0. */
static uint64_t info_number(const char *text, size_t len, const char *name)
{
    const char *at = memmem(text, len, name, strlen(name));
    return at != NULL ? strtoull(at + strlen(name), NULL, 10) : 0;
}

static bool info_has(const redisReply *info, const char *line)
{
    return strstr(info->str, line) != NULL;
}

static uint64_t info_changes(const redisReply *info)
{
    return info_number(info->str, info->len, "\nrdb_changes_since_last_save:");
}

static uint64_t info_saved_at(const redisReply *info)
{
    return info_number(info->str, info->len, "\nrdb_last_save_time:");
}

static void info_run_id(const redisReply *info, char run_id[RUN_ID_BYTES])
{
    const char *line = strstr(info->str, "\nrun_id:"), *id = line != NULL ? line + strlen("\nrun_id:") : "";
    snprintf(run_id, RUN_ID_BYTES, "%.*s", (int)strcspn(id, "\r\n"), id);
}

static redisReply *info_ask(struct source_link *link)
{
    if (!source_link_is_open(link) && !source_link_open(link)) {
        return NULL;
    }
    source_link_send(link, "INFO all");
    return source_link_expect(link, REDIS_REPLY_STRING, "INFO");
}

/* After the survey. A server that has restarted may be empty, and its cursors mean nothing. */
static redisReply *info_ask_again(struct source_server *server)
{
    redisReply *info = info_ask(&server->link);
    char run_id[RUN_ID_BYTES];
    if (info == NULL) {
        return NULL;
    }
    info_run_id(info, run_id);
    if (strcmp(run_id, server->run_id) != 0) {
        source_link_fail(&server->link, WBCACHE_UNAVAILABLE,
            "it has restarted, or another server has answered: see that it still has its keys, and repeat "
            "the import");
        freeReplyObject(info);
        return NULL;
    }
    return info;
}

/* Such a line is like "db3:keys=5,expires=0". Redis 8 has other lines that begin with "db3". */
static bool info_is_database(const char *line)
{
    return strncmp(line, "db", 2) == 0 &&
           strncmp(line + 2 + strspn(line + 2, "0123456789"), ":keys=", strlen(":keys=")) == 0;
}

/* Redis 7.4 and Valkey 9 add to @line a count of the hashes whose fields expire. */
static void info_add_database(struct source_server *server, const char *line, size_t len)
{
    uint64_t number = info_number(line, len, "db");
    server->databases = xrealloc(server->databases, (server->n_databases + 1) * sizeof *server->databases);
    server->databases[server->n_databases++] = (struct source_database){.number = (int)(number & INT32_MAX),
        .keys = info_number(line, len, ":keys="),
        .fields_expire = info_number(line, len, ",subexpiry=") > 0 ||
                         info_number(line, len, ",keys_with_volatile_items=") > 0};
}

/* @line is like "cmdstat_client|id:calls=5,usec=9". */
static void info_add_calls(struct source *source, const char *line, size_t len)
{
    const char *name = line + strlen("cmdstat_");
    size_t name_len = strcspn(name, ":\n");
    uint64_t calls = info_number(line, len, ":calls=");
    if (calls > 0) {
        calls += (uint64_t)json_integer_value(json_object_getn(source->calls, name, name_len));
        json_object_setn_new(source->calls, name, name_len, json_integer((json_int_t)(calls & INT64_MAX)));
    }
}

static bool info_read(struct source *source, struct source_server *server, const redisReply *info)
{
    struct source_link *link = &server->link;
    if (info_has(info, "\nloading:1") || info_has(info, "\nmaster_link_status:down")) {
        return source_link_fail(link, WBCACHE_UNAVAILABLE,
            "it is still loading its data, or is a replica without its master: repeat the import later");
    }
    if (info_has(info, "\nwbcache_version:")) { /* maybe the target, whose values the import would cut off */
        return source_link_fail(link, WBCACHE_INVALID,
            "it is a wbcache, not a Redis: copy another cluster with `wbclient export` and `import`");
    }
    if (!info_has(info, "# Keyspace")) {
        return source_link_fail(link, WBCACHE_INVALID,
            "its INFO lists no databases: give the address of the server, not of a sentinel or a proxy");
    }
    server->changes = info_changes(info);
    server->saved_at = info_saved_at(info);
    info_run_id(info, server->run_id);
    for (const char *line = info->str; *line != '\0'; line += strspn(line, "\r\n")) {
        size_t len = strcspn(line, "\r\n");
        if (info_is_database(line)) {
            info_add_database(server, line, len);
        } else if (strncmp(line, "cmdstat_", strlen("cmdstat_")) == 0) {
            info_add_calls(source, line, len);
        }
        line += len;
    }
    return true;
}

/* ---- A Redis Cluster ---- */

/* The index of the server at @address, which is added if it is new. */
static size_t source_place_of(struct source *source, const struct address *address)
{
    for (size_t i = 0; i < source->n_servers; i++) {
        const struct address *known = &source->servers[i].link.address;
        if (known->port_number == address->port_number && strcmp(known->host, address->host) == 0) {
            return i;
        }
    }
    source->servers = xrealloc(source->servers, (source->n_servers + 1) * sizeof *source->servers);
    source->servers[source->n_servers] =
        (struct source_server){.link = {.access = &source->access, .address = *address}};
    return source->n_servers++;
}

/* @range is a row of CLUSTER SLOTS: the first slot, the last slot, and the master's host and port. An empty
 * host means the one that was asked. */
static bool slots_add_range(struct source *source, const redisReply *range, uint16_t owners[SLOT_COUNT])
{
    if (range->elements < 3 || range->element[2]->elements < 2 || source->n_servers >= 2 * SLOT_COUNT) {
        return false;
    }
    long long first = range->element[0]->integer, last = range->element[1]->integer;
    long long port = range->element[2]->element[1]->integer;
    const redisReply *host = range->element[2]->element[0];
    if (first < 0 || last >= SLOT_COUNT || port <= 0 || port > UINT16_MAX ||
        host->len >= ADDRESS_HOST_BYTES) {
        return false;
    }
    struct address address = source->access.url.address;
    if (host->len > 0) {
        memcpy(address.host, host->str, host->len + 1);
    }
    address.port_number = (uint16_t)port;
    snprintf(address.port, sizeof address.port, "%u", address.port_number);
    size_t place = source_place_of(source, &address);
    for (long long slot = first; slot <= last; slot++) {
        owners[slot] = (uint16_t)place;
    }
    return true;
}

/* Ask @seed for the master of each slot. */
static bool slots_ask(struct source *source, struct source_link *seed, uint16_t owners[SLOT_COUNT])
{
    source_link_send(seed, "CLUSTER SLOTS");
    redisReply *reply = source_link_expect(seed, REDIS_REPLY_ARRAY, "CLUSTER SLOTS");
    bool good = reply != NULL;
    memset(owners, 0xff, SLOT_COUNT * sizeof *owners);
    for (size_t i = 0; good && i < reply->elements; i++) {
        good = slots_add_range(source, reply->element[i], owners) ||
               source_link_reject(seed, reply, "CLUSTER SLOTS");
    }
    freeReplyObject(reply);
    for (unsigned slot = 0; good && slot < SLOT_COUNT; slot++) {
        if (owners[slot] == UINT16_MAX) {
            good = source_link_fail(
                seed, WBCACHE_UNAVAILABLE, "slot %u has no master: see redis-cli --cluster check", slot);
        }
    }
    return good;
}

/* A key of a slot that moves can leave a server before its scan, and reach another after that one's. */
static bool slots_are_at_rest(struct source_link *link)
{
    source_link_send(link, "CLUSTER NODES");
    redisReply *reply = source_link_expect(link, REDIS_REPLY_STRING, "CLUSTER NODES");
    bool good = reply != NULL;
    if (good && (info_has(reply, "->-") || info_has(reply, "-<-"))) {
        good = source_link_fail(link, WBCACHE_UNAVAILABLE,
            "the cluster moves slots: repeat the import afterwards; see redis-cli --cluster check");
    }
    freeReplyObject(reply);
    return good;
}

static bool slots_are_unchanged(struct source *source)
{
    struct source_link seed = {.access = &source->access, .address = source->access.url.address};
    uint16_t owners[SLOT_COUNT];
    bool good = source_link_open(&seed) && slots_ask(source, &seed, owners);
    if (good && memcmp(owners, source->owners, sizeof owners) != 0) {
        good = source_link_fail(&seed, WBCACHE_UNAVAILABLE,
            "slots have changed their master during the import, which may have missed keys: repeat it");
    }
    source_link_close(&seed);
    return good;
}

/* ---- The source ---- */

static bool source_find_servers(struct source *source)
{
    struct source_link seed = {.access = &source->access, .address = source->access.url.address};
    redisReply *info = info_ask(&seed);
    bool good = info != NULL;
    source->is_cluster = good && info_has(info, "\ncluster_enabled:1");
    if (source->is_cluster) {
        good = slots_ask(source, &seed, source->owners);
    } else if (good) {
        source_place_of(source, &seed.address);
    }
    freeReplyObject(info);
    source_link_close(&seed);
    return good;
}

bool source_survey(struct source *source)
{
    source->calls = json_object();
    bool good = source_find_servers(source);
    for (size_t i = 0; good && i < source->n_servers; i++) {
        struct source_server *server = &source->servers[i];
        redisReply *info = info_ask(&server->link);
        good = info != NULL && info_read(source, server, info) &&
               (!source->is_cluster || slots_are_at_rest(&server->link));
        freeReplyObject(info);
        source_link_close(&server->link);
    }
    return good;
}

bool source_confirm(struct source *source, bool *written)
{
    bool good = !source->is_cluster || slots_are_unchanged(source);
    for (size_t i = 0; good && i < source->n_servers; i++) {
        struct source_server *server = &source->servers[i];
        redisReply *info = info_ask_again(server);
        good = info != NULL && (!source->is_cluster || slots_are_at_rest(&server->link));
        /* A save resets the counter, and so may hide writes. */
        if (good && (info_changes(info) != server->changes || info_saved_at(info) != server->saved_at)) {
            *written = true;
        }
        freeReplyObject(info);
        source_link_close(&server->link);
    }
    return good;
}

bool source_select(struct source_server *server, int database)
{
    struct source_link *link = &server->link;
    if (!source_link_is_open(link)) {
        redisReply *info = info_ask_again(server);
        if (info == NULL) {
            return false;
        }
        freeReplyObject(info);
    }
    source_link_send(link, "SELECT %d", database);
    redisReply *reply = source_link_receive(link);
    bool good = reply != NULL && reply->type == REDIS_REPLY_STATUS;
    if (reply != NULL && (source_reply_is(reply, "ERR DB index is out of range") ||
                             source_reply_is(reply, "ERR SELECT is not allowed in cluster mode"))) {
        source_link_fail(link, WBCACHE_NOT_FOUND, "it has no database %d", database);
    } else if (reply != NULL && !good) {
        source_link_reject(link, reply, "SELECT");
    }
    freeReplyObject(reply);
    return good;
}

void source_deinit(struct source *source)
{
    for (size_t i = 0; i < source->n_servers; i++) {
        source_link_close(&source->servers[i].link);
        free(source->servers[i].databases);
    }
    free(source->servers);
    json_decref(source->calls);
    tls_context_unref(source->access.tls);
}
