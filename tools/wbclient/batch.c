#include "tools/wbclient/batch.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/bytes.h"
#include "proto/base/check.h"
#include "proto/value_type.h"

enum {
    BATCH_BYTES = 2 * 1024 * 1024,
    BATCH_VALUES_READ = 32, /* the most reads in a batch, because their answers may be large */
    RETRY_PAUSE_MS = 100,
    SILENT_ROUNDS_MAX = 5,
    SCAN_TRIES = 3,
};

struct wbcache_field *key_call_fields(const struct key_call *call, size_t *n)
{
    enum wbcache_op_kind kind = call->op.kind;
    bool has_values = kind == WBCACHE_OP_HSET || kind == WBCACHE_OP_HREPLACE || kind == WBCACHE_OP_ADD ||
                      kind == WBCACHE_OP_APPEND_ROW || kind == WBCACHE_OP_SREPLACE ||
                      kind == WBCACHE_OP_ZREPLACE || kind == WBCACHE_OP_LREPLACE || kind == WBCACHE_OP_SADD ||
                      kind == WBCACHE_OP_ZADD || kind == WBCACHE_OP_RPUSH;
    size_t step = has_values ? 2 : 1;
    *n = call->n_words / step;
    struct wbcache_field *fields = *n > 0 ? xcalloc(*n, sizeof *fields) : NULL;
    for (size_t i = 0; i < *n; i++) {
        struct bytes name = call->words[i * step],
                     value = step == 2 ? call->words[i * step + 1] : bytes_of(NULL, 0);
        fields[i] = (struct wbcache_field){name.data, name.len, value.data, value.len};
    }
    return fields;
}

enum wbcache_op_kind key_call_replace_kind(uint8_t type)
{
    static const enum wbcache_op_kind kinds[] = {[VALUE_HASH] = WBCACHE_OP_HREPLACE,
        [VALUE_SET] = WBCACHE_OP_SREPLACE,
        [VALUE_ZSET] = WBCACHE_OP_ZREPLACE,
        [VALUE_LIST] = WBCACHE_OP_LREPLACE};
    CHECK(type >= VALUE_HASH && type <= VALUE_LIST);
    return kinds[type];
}

enum wbcache_op_kind key_call_add_kind(uint8_t type)
{
    static const enum wbcache_op_kind kinds[] = {[VALUE_HASH] = WBCACHE_OP_HSET,
        [VALUE_SET] = WBCACHE_OP_SADD,
        [VALUE_ZSET] = WBCACHE_OP_ZADD,
        [VALUE_LIST] = WBCACHE_OP_RPUSH};
    CHECK(type >= VALUE_HASH && type <= VALUE_LIST);
    return kinds[type];
}

int key_call_read_fields(struct wbcache *cache, struct bytes key, struct wbcache_result *r)
{
    struct wbcache_op op = {.kind = WBCACHE_OP_HGETALL, .key = key.data, .key_len = key.len};
    if (wbcache_do(cache, &op, r) != WBCACHE_WRONG_TYPE) {
        return r->code;
    }
    op.kind = WBCACHE_OP_MEMBERS;
    if (wbcache_do(cache, &op, r) == WBCACHE_INVALID) { /* an older node, so the key is a string */
        r->code = WBCACHE_WRONG_TYPE;
    }
    return r->code;
}

static void *batch_copy(const void *data, size_t len)
{
    void *copy = xmalloc(len + 1);
    if (len > 0) {
        memcpy(copy, data, len);
    }
    return copy;
}

static void batch_free_copy(const void *copy)
{
    free((void *)(uintptr_t)copy);
}

static uint64_t batch_hash(const struct wbcache_op *op)
{
    return bytes_hash(bytes_of(op->key, op->key_len), 0);
}

bool batch_is_closed_to(const struct batch *b, const struct wbcache_op *op)
{
    return b->n == BATCH_CALLS || b->bytes >= BATCH_BYTES ||
           hash_table_first(&b->keys, batch_hash(op)) != NULL;
}

void batch_add(struct batch *b, const struct key_call *call)
{
    CHECK(b->n < BATCH_CALLS);
    const struct wbcache_op *op = &call->op;
    struct key_call *own = &b->calls[b->n];
    *own = (struct key_call){.op = *op, .result.code = WBCACHE_AGAIN, .line = call->line, .show = call->show};
    own->op.key = batch_copy(op->key, op->key_len);
    own->op.value = batch_copy(op->value, op->value_len);
    struct bytes *words = batch_copy(call->words, call->n_words * sizeof *words);
    for (size_t i = 0; i < call->n_words; i++) {
        words[i].data = batch_copy(call->words[i].data, call->words[i].len);
        b->bytes += sizeof *words + call->words[i].len;
    }
    own->words = words;
    own->n_words = call->n_words;
    hash_table_insert(&b->keys, &b->links[b->n++], batch_hash(op));
    b->bytes += op->key_len + op->value_len;
    if (op->kind == WBCACHE_OP_GET || op->kind == WBCACHE_OP_HGET || op->kind == WBCACHE_OP_HGETALL ||
        op->kind == WBCACHE_OP_MEMBERS || op->return_old) {
        b->bytes += BATCH_BYTES / BATCH_VALUES_READ;
    }
}

static void batch_keep_result(struct key_call *call, const struct wbcache_result *r, const char *message)
{
    batch_free_copy(call->result.value);
    batch_free_copy(call->message);
    call->result = *r;
    call->result.value = r->value != NULL ? batch_copy(r->value, r->value_len) : NULL;
    call->message = r->code != WBCACHE_OK ? xstrdup(message) : NULL;
}

void batch_run(struct batch *b, struct wbcache *cache)
{
    size_t pending = 0;
    for (struct key_call *call = b->calls; call < b->calls + b->n; call++) {
        if (call->result.code != WBCACHE_AGAIN) {
            continue;
        }
        size_t n;
        struct wbcache_field *fields = key_call_fields(call, &n);
        int code = wbcache_send_fields(cache, &call->op, fields, n, call);
        free(fields);
        if (code == WBCACHE_OK) {
            pending++;
        } else {
            batch_keep_result(call, &(struct wbcache_result){.code = code}, wbcache_errmsg(cache));
        }
    }
    while (pending > 0) {
        struct wbcache_reply reply;
        if (wbcache_receive(cache, &reply, 1000) == WBCACHE_OK) {
            batch_keep_result(reply.tag, &reply.result, wbcache_errmsg(cache));
            pending--;
        }
    }
}

bool batch_may_repeat(const struct key_call *call)
{
    int code = call->result.code;
    return code == WBCACHE_OVERLOADED || code == WBCACHE_TIMEOUT || code == WBCACHE_UNKNOWN ||
           code == WBCACHE_UNAVAILABLE || code == WBCACHE_NOT_LEADER;
}

void batch_run_patiently(struct batch *b, struct session *s)
{
    /* Give up only after several silent rounds in a row: rounds in which no call finishes and none is
     * OVERLOADED. One silent round does not show that the cluster is down: under overload, the deadline can
     * pass while the library waits to retry. */
    for (size_t before = b->n, silent_rounds = 0;;) {
        batch_run(b, s->cache);
        size_t left = 0;
        bool overloaded = false;
        for (size_t i = 0; i < b->n; i++) {
            if (batch_may_repeat(&b->calls[i])) {
                left++;
            }
            if (b->calls[i].result.code == WBCACHE_OVERLOADED) {
                overloaded = true;
            }
        }
        if (overloaded || left < before) {
            silent_rounds = 0;
        } else {
            silent_rounds++;
        }
        size_t silent_rounds_max = b->overload_told ? SILENT_ROUNDS_MAX : 1;
        if (left == 0 || silent_rounds > silent_rounds_max || s->signal != 0) {
            return;
        }
        if (overloaded && !b->overload_told) {
            session_say(s, "OVERLOADED: waiting for PostgreSQL to catch up; see `wbclient status`");
            b->overload_told = true;
        }
        for (size_t i = 0; i < b->n; i++) {
            if (batch_may_repeat(&b->calls[i])) {
                b->calls[i].result.code = WBCACHE_AGAIN;
            }
        }
        before = left;
        session_sleep_ms(RETRY_PAUSE_MS);
    }
}

int batch_scan_all(struct wbcache *cache, struct wbcache_scan *scan)
{
    int code = WBCACHE_TIMEOUT;
    for (int i = 0; i < SCAN_TRIES && (code == WBCACHE_TIMEOUT || code == WBCACHE_OVERLOADED); i++) {
        code = wbcache_scan_all(cache, scan);
    }
    return code;
}

void batch_clear(struct batch *b)
{
    for (struct key_call *call = b->calls; call < b->calls + b->n; call++) {
        for (size_t i = 0; i < call->n_words; i++) {
            batch_free_copy(call->words[i].data);
        }
        batch_free_copy(call->words);
        batch_free_copy(call->op.key);
        batch_free_copy(call->op.value);
        batch_free_copy(call->result.value);
        batch_free_copy(call->message);
    }
    hash_table_deinit(&b->keys);
    b->n = b->bytes = 0;
}
