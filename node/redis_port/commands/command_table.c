/* Finds commands in the table and keys in their arguments, and lists the commands of Redis that are not
 * supported. */
#include "node/redis_port/commands/command_rows.h"

#include <ctype.h>
#include <string.h>

#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/number.h"

enum { NAME_CHARS = 40 }; /* more than the longest name with its terminator */

/* Write @text in lower case to @out[@at]. Returns false if @text cannot be a name: it is empty, is too long,
 * or has a NUL. */
static bool append_name(char out[NAME_CHARS], size_t at, struct bytes text)
{
    if (text.len == 0 || text.len >= NAME_CHARS - at) {
        return false;
    }
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] == 0) {
            return false;
        }
        out[at + i] = (char)tolower(text.data[i]);
    }
    out[at + text.len] = 0;
    return true;
}

static const struct redis_command *find_row(const char *name)
{
    uint32_t from = 0, to = redis_command_rows_n;
    while (from < to) {
        uint32_t middle = (from + to) / 2;
        int order = strcmp(name, redis_command_rows[middle].name);
        if (order == 0) {
            return &redis_command_rows[middle];
        }
        if (order < 0) {
            to = middle;
        } else {
            from = middle + 1;
        }
    }
    return NULL;
}

const struct redis_command *redis_command_find(struct bytes name)
{
    char text[NAME_CHARS];
    if (!append_name(text, 0, name) || strchr(text, '|') != NULL) {
        return NULL;
    }
    return find_row(text);
}

const struct redis_command *redis_command_named(struct bytes name)
{
    char text[NAME_CHARS];
    return append_name(text, 0, name) ? find_row(text) : NULL;
}

const struct redis_command *redis_command_sub(
    const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    if (command->run != NULL || !redis_command_is_container(command)) {
        return command;
    }
    char text[NAME_CHARS];
    size_t len = strlen(command->name);
    memcpy(text, command->name, len);
    text[len] = '|';
    /* Without a subcommand, only a container with a function of its own is valid. COMMAND has one. */
    if (n < 2) {
        return command->local != NULL ? command : NULL;
    }
    return append_name(text, len + 1, args[1]) ? find_row(text) : NULL;
}

bool redis_command_arity_fits(const struct redis_command *command, uint32_t n)
{
    return command->arity >= 0 ? n == (uint32_t)command->arity : n >= (uint32_t)-command->arity;
}

uint32_t redis_command_stated_keys(const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    int64_t count;
    if (n < (uint32_t)command->first_key || !redis_parse_integer(args[command->first_key - 1], &count) ||
        count < 0 || count > (n - (uint32_t)command->first_key) / (uint32_t)command->key_step) {
        return 0;
    }
    return (uint32_t)count;
}

static inline uint32_t count_command_keys(
    const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    if (command->first_key <= 0) {
        return 0;
    }
    if ((command->flags & REDIS_MOVABLEKEYS) != 0) {
        uint32_t stated = redis_command_stated_keys(command, args, n);
        if (command->has_destination) {
            return 1 + stated;
        }
        return stated == 0 && command->run != NULL ? 1 : stated;
    }
    if (command->last_key == command->first_key) { /* the usual case needs no division */
        return (uint32_t)command->first_key < n;
    }
    int64_t last = command->last_key >= 0 ? command->last_key : (int64_t)n + command->last_key;
    if (last >= n) {
        last = (int64_t)n - 1;
    }
    return last < command->first_key
               ? 0
               : (uint32_t)(last - command->first_key) / (uint32_t)command->key_step + 1;
}

uint32_t redis_command_key_at(const struct redis_command *command, uint32_t i)
{
    if (command->has_destination) {
        return i == 0 ? 1 : (uint32_t)command->first_key + i - 1;
    }
    return (uint32_t)command->first_key + i * (uint32_t)command->key_step;
}

uint32_t redis_command_keys(
    const struct redis_command *command, const struct bytes *args, uint32_t n, uint32_t *out, uint32_t max)
{
    uint32_t count = count_command_keys(command, args, n);
    for (uint32_t i = 0; i < count && i < max; i++) {
        out[i] = redis_command_key_at(command, i);
    }
    return count;
}

bool redis_command_may_write(const struct redis_command *command)
{
    bool evaluates = command->script == REDIS_SCRIPT_TEXT || command->script == REDIS_SCRIPT_SHA;
    return (command->flags & REDIS_WRITE) != 0 || (evaluates && (command->flags & REDIS_READONLY) == 0);
}

/* Can the values of the keys of @call matter to what its transaction writes? A script can do anything with a
 * reply, and a MULTI may read a value in order to reset it. For an increment, transaction_update decides. */
static bool call_goes_by_values(const struct redis_call *call)
{
    static redis_keyed_function *const sets_or_counts[] = {redis_hset, redis_hmset, redis_hincrby,
        redis_hincrbyfloat, redis_incr, redis_incrby, redis_decr, redis_decrby, redis_incrbyfloat};
    const struct redis_command *command = call->command;
    for (size_t i = 0; !call->of_script && i < sizeof sets_or_counts / sizeof *sets_or_counts; i++) {
        if (command->run == sets_or_counts[i]) {
            return false;
        }
    }
    return command->blind == NULL || !command->blind(call->args, call->n);
}

static void note_keys(struct redis_call *call, void (*note)(struct transaction *t, struct bytes key))
{
    uint32_t n = redis_command_keys(call->command, call->args, call->n, NULL, 0);
    for (uint32_t i = 0; i < n; i++) {
        note(call->t, call->args[redis_command_key_at(call->command, i)]);
    }
}

/* A write command that writes nothing has relied on the copies of its keys. A command that leaves only a part
 * undone says so itself. */
static void run_keyed_function(struct redis_call *call)
{
    uint32_t writes = transaction_writes_made(call->t);
    call->command->run(call);
    if ((call->command->flags & REDIS_WRITE) != 0 && transaction_writes_made(call->t) == writes) {
        note_keys(call, transaction_rely_on_copy);
    } else if (transaction_may_go_by_copies(call->t) && call_goes_by_values(call)) {
        note_keys(call, transaction_go_by_copy);
    }
}

/* MGET can ask for one large value many times, so the size of its reply is computed first. Other commands
 * whose reply can multiply a value, such as HMGET, check the size themselves. */
bool redis_command_run(struct redis_call *call)
{
    enum { FEW_KEYS = 8 };
    uint64_t composed = call->out->out->len;
    for (uint32_t i = 1; call->command->run == redis_mget && call->n > FEW_KEYS && i < call->n; i++) {
        struct transaction_value v;
        transaction_get(call->t, call->args[i], &v);
        if (v.value != NULL && v.type == VALUE_STRING) {
            composed += v.value->len;
        }
    }
    if (composed > (call->reply_bytes_max > 0 ? call->reply_bytes_max : REDIS_REPLY_BYTES_MAX)) {
        call->reply_bytes = composed;
        return false;
    }
    const struct buf *reply = call->out->out;
    size_t at = reply->len;
    run_keyed_function(call);
    if (call->deletes_refused && reply->len > at &&
        redis_error_is_too_big(bytes_of(reply->data + at, reply->len - at)) &&
        redis_command_overwrites(call->command, call->args, call->n)) {
        redis_unset_keys(call);
    }
    /* The last reply may exceed the limit, as by its framing, but all must fit into a frame of the relay. */
    call->reply_bytes = reply->len;
    return reply->len <= 2 * REDIS_REPLY_BYTES_MAX - LIMIT_VALUE_BYTES;
}

static bool command_has_unmapped_key(
    const struct transaction *t, const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    for (uint32_t i = 0, keys = count_command_keys(command, args, n); i < keys; i++) {
        if (transaction_map(t, args[redis_command_key_at(command, i)]) == NULL) {
            return true;
        }
    }
    return false;
}

bool redis_command_refuses_all(const struct transaction *t, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct bytes reply, bool deletes_refused)
{
    return redis_error_is_too_big(reply) &&
           !bytes_equal(redis_error_text(reply), bytes_from_text(redis_error_string_limit)) &&
           !(deletes_refused && t != NULL && redis_command_overwrites(command, args, n) &&
               command_has_unmapped_key(t, command, args, n));
}

struct bytes redis_command_refused_key(
    const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    uint32_t keys = redis_command_arity_fits(command, n) ? count_command_keys(command, args, n) : 0;
    uint32_t found = 0;
    size_t largest = 0;
    for (uint32_t i = 0; i < keys; i++) {
        uint32_t at = redis_command_key_at(command, i);
        if (args[at].len > LIMIT_KEY_BYTES) {
            return args[at];
        }
        /* The server keeps no long value of a command that it skips. */
        bool has_value = command->key_step == 2 && at + 1 < n;
        size_t bytes = has_value ? args[at + 1].len : 0;
        if (has_value && args[at + 1].data == NULL) {
            bytes = SIZE_MAX;
        }
        if (bytes > largest) {
            largest = bytes;
            found = i;
        }
    }
    bool moves = command->first_key == 1 && command->last_key == 2; /* the second key is the one that grows */
    if (moves && keys == 2) {
        found = 1;
    }
    return keys > 0 ? args[redis_command_key_at(command, found)] : bytes_of(NULL, 0);
}

bool redis_command_needs_cluster(const struct redis_command *command)
{
    return strcmp(command->group, "cluster") == 0;
}

void redis_command_run_local(struct redis_local_call *call)
{
    if (call->client->plain && redis_command_needs_cluster(call->command)) {
        resp_error(call->out, redis_error_no_cluster);
    } else {
        call->command->local(call);
    }
}

const struct redis_command *redis_commands(uint32_t *n)
{
    *n = redis_command_rows_n;
    return redis_command_rows;
}

bool redis_command_is_sub(const struct redis_command *command)
{
    return strchr(command->name, '|') != NULL;
}

bool redis_command_is_container(const struct redis_command *command)
{
    const struct redis_command *next = command + 1;
    size_t len = strlen(command->name);
    return next < redis_command_rows + redis_command_rows_n && strncmp(next->name, command->name, len) == 0 &&
           next->name[len] == '|';
}

bool redis_command_is_refused(const struct redis_command *command)
{
    return command->local == redis_local_refused;
}

/* ---- Commands that are not supported ---- */

struct refused {
    const char *names, *why;
};

static const struct refused refused[] = {
    {"blmove blmpop blpop brpop brpoplpush bzmpop bzpopmax bzpopmin",
        "commands do not block; poll with LPOP, LMOVE or ZPOPMIN, or keep a queue in a table and use FOR "
        "UPDATE SKIP LOCKED"},
    {"xack xautoclaim xclaim xdel xgroup xinfo xlen xpending xrange xread xreadgroup xrevrange xsetid xtrim",
        "there are no streams to read; XADD inserts rows into a mapped table, so use SQL to read them"},
    {"geoadd geodist geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch "
     "geosearchstore",
        "there are no geospatial indexes; use PostGIS or earthdistance on a mapped table"},
    {"digest lcs", "compare the strings in the client"},
    {"hexpire hexpireat hexpiretime hgetdel hgetex hpersist hpexpire hpexpireat hpexpiretime hpttl hsetex "
     "httl",
        "only keys can expire, not fields of hashes"},
    {"sort sort_ro", "use a sorted set, or ORDER BY in SQL"},
    {"fcall fcall_ro", "there are no functions; use EVAL"},
    {"publish spublish ssubscribe sunsubscribe",
        "there are no channels but those of Sentinel; use LISTEN and NOTIFY of PostgreSQL"},
    {"move swapdb", "to move a key to database 2, send COPY key key DB 2 and then DEL key to the plain port"},
    {"dump restore restore-asking migrate", "values are written to PostgreSQL, not to other Redis servers"},
    {"failover replicaof slaveof replconf psync sync",
        "leaders are elected; see CLUSTER NODES and INFO replication"},
    {"bgrewriteaof bgsave save", "every acknowledged write is already in the logs of a quorum"},
    {"debug lolwut monitor pfdebug pfselftest shutdown",
        "use wbclient to manage the cluster; see docs/operate/operations.md"},
};

/* Return whether @name is one of the words of @names. */
static bool has_word(const char *names, const char *name)
{
    size_t len = strlen(name);
    for (const char *at = strstr(names, name); at != NULL; at = strstr(at + 1, name)) {
        if ((at == names || at[-1] == ' ') && (at[len] == 0 || at[len] == ' ')) {
            return true;
        }
    }
    return false;
}

const char *redis_refusal(struct bytes name)
{
    char text[NAME_CHARS];
    if (!append_name(text, 0, name) || strchr(text, ' ') != NULL) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof(refused) / sizeof(refused[0]); i++) {
        if (has_word(refused[i].names, text)) {
            return refused[i].why;
        }
    }
    return NULL;
}

const char *redis_refused_names(uint32_t i, const char **why)
{
    if (i >= sizeof(refused) / sizeof(refused[0])) {
        return NULL;
    }
    *why = refused[i].why;
    return refused[i].names;
}
