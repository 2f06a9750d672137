#include "node/redis_port/commands/local/script_store.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include <openssl/sha.h>

#include "proto/base/alloc.h"

void script_sha(struct bytes text, char out[SCRIPT_SHA_CHARS + 1])
{
    uint8_t digest[SHA_DIGEST_LENGTH];
    SHA1(text.data, text.len, digest);
    bytes_to_hex(bytes_of(digest, sizeof digest), out);
}

/* ---- The shebang: "#!lua flags=no-writes,allow-stale" ---- */

/* Remove the bytes up to the next of @separators from *@rest, and that separator. Returns the bytes. */
static struct bytes take_shebang_word(struct bytes *rest, const char *separators)
{
    size_t len = 0;
    while (len < rest->len && strchr(separators, rest->data[len]) == NULL) {
        len++;
    }
    struct bytes word = bytes_of(rest->data, len);
    if (len < rest->len) {
        len++;
    }
    *rest = bytes_of(rest->data + len, rest->len - len);
    return word;
}

static bool shebang_word_is(struct bytes word, const char *text)
{
    return bytes_equal(word, bytes_from_text(text));
}

static bool refuse_shebang(struct resp_writer *w, const char *why, struct bytes word)
{
    resp_error_of(w, "ERR %s: %.*s", why, (int)word.len, (const char *)word.data);
    return false;
}

static bool parse_shebang_flags(struct script *script, struct bytes flags, struct resp_writer *w)
{
    while (flags.len > 0) {
        struct bytes flag = take_shebang_word(&flags, ",");
        if (shebang_word_is(flag, "no-writes")) {
            script->no_writes = true;
        } else if (shebang_word_is(flag, "no-cluster")) {
            script->no_cluster = true;
        } else if (!shebang_word_is(flag, "allow-oom") && !shebang_word_is(flag, "allow-stale") &&
                   !shebang_word_is(flag, "allow-cross-slot-keys")) {
            return refuse_shebang(w, "Unexpected flag in script shebang", flag);
        }
    }
    return true;
}

/* Parse the shebang, if there is one, and cut it off the code. Its newline stays, so that errors have the
 * right line numbers. Returns false after writing an error. */
static bool parse_shebang(struct script *script, struct resp_writer *w)
{
    static const char blanks[] = " \t\r", option[] = "flags=";
    struct bytes code = script->code;
    if (!bytes_begin_with(code, bytes_from_text("#!"))) {
        return true;
    }
    const uint8_t *line_end = memchr(code.data, '\n', code.len);
    if (line_end == NULL) {
        resp_error(w, "ERR Invalid script shebang");
        return false;
    }
    struct bytes line = bytes_of(code.data, (size_t)(line_end - code.data));
    script->code = bytes_of(line_end, code.len - line.len);
    struct bytes word = take_shebang_word(&line, blanks);
    if (!shebang_word_is(word, "#!lua")) {
        return refuse_shebang(w, "Unexpected engine in script shebang", word);
    }
    while (line.len > 0) {
        word = take_shebang_word(&line, blanks);
        size_t skipped = strlen(option);
        if (word.len > 0 && !bytes_begin_with(word, bytes_from_text(option))) {
            return refuse_shebang(w, "Unknown lua shebang option", word);
        }
        if (word.len > 0 &&
            !parse_shebang_flags(script, bytes_of(word.data + skipped, word.len - skipped), w)) {
            return false;
        }
    }
    return true;
}

/* ---- The store ---- */

void script_store_init(struct script_store *s, uint64_t hash_seed)
{
    *s = (struct script_store){.bytes_max = SCRIPT_STORE_BYTES, .hash_seed = hash_seed};
    list_init(&s->by_use[false]);
    list_init(&s->by_use[true]);
}

struct script *script_ref(struct script *script)
{
    script->refs++;
    return script;
}

void script_unref(struct script *script)
{
    if (script != NULL && --script->refs == 0) {
        free(script);
    }
}

void script_store_remove(struct script_store *s, struct script *script)
{
    if (!list_empty(&script->by_use)) {
        list_remove(&script->by_use);
        hash_table_remove(&s->table, &script->in_table);
        s->bytes[script->loaded] -= script->bytes;
        script_unref(script);
    }
}

static void shrink_script_store(struct script_store *s, bool loaded, size_t bytes)
{
    while (s->bytes[loaded] > bytes) {
        script_store_remove(s, list_entry(s->by_use[loaded].next, struct script, by_use));
    }
}

void script_store_clear(struct script_store *s)
{
    shrink_script_store(s, false, 0);
    shrink_script_store(s, true, 0);
    hash_table_deinit(&s->table);
}

static uint64_t hash_of_sha(const struct script_store *s, const char *sha)
{
    return bytes_hash(bytes_of(sha, SCRIPT_SHA_CHARS), s->hash_seed);
}

struct script *script_store_find(struct script_store *s, struct bytes sha)
{
    char lower[SCRIPT_SHA_CHARS];
    if (sha.len != SCRIPT_SHA_CHARS) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof lower; i++) {
        lower[i] = (char)tolower(sha.data[i]);
    }
    for (struct hash_link *l = hash_table_first(&s->table, hash_of_sha(s, lower)); l != NULL;
        l = hash_table_next(l)) {
        struct script *script = list_entry(l, struct script, in_table);
        if (memcmp(script->sha, lower, sizeof lower) == 0) {
            list_remove(&script->by_use);
            list_push_back(&s->by_use[script->loaded], &script->by_use);
            return script_ref(script);
        }
    }
    return NULL;
}

static struct script *script_create(struct bytes text, const char *sha, struct resp_writer *w)
{
    struct script *script = xmalloc(sizeof *script + text.len);
    *script = (struct script){.refs = 1, .bytes = sizeof *script + text.len};
    memcpy(script->sha, sha, sizeof script->sha);
    if (text.len > 0) {
        memcpy(script->text, text.data, text.len);
    }
    script->code = bytes_of(script->text, text.len);
    list_init(&script->by_use);
    if (!parse_shebang(script, w)) {
        free(script);
        return NULL;
    }
    return script;
}

struct script *script_store_add(struct script_store *s, struct bytes text, bool loaded, struct resp_writer *w)
{
    if (text.len > SCRIPT_BYTES_MAX) {
        resp_error_of(w,
            "ERR the script is too long: at most 1 MiB is possible, not %zu bytes; pass data as arguments",
            text.len);
        return NULL;
    }
    char sha[SCRIPT_SHA_CHARS + 1];
    script_sha(text, sha);
    struct script *script = script_store_find(s, bytes_from_text(sha));
    if (script == NULL) {
        script = script_create(text, sha, w);
    } else if (script->loaded || !loaded) {
        return script;
    }
    if (script != NULL) {
        /* The script is new, or SCRIPT LOAD moves it out of the scripts from EVAL. */
        script_store_remove(s, script);
        shrink_script_store(s, loaded, s->bytes_max - script->bytes);
        script->loaded = loaded;
        s->bytes[loaded] += script->bytes;
        list_push_back(&s->by_use[loaded], &script_ref(script)->by_use);
        hash_table_insert(&s->table, &script->in_table, hash_of_sha(s, sha));
    }
    return script;
}
