/* Errors that many commands share. Clients compare such texts, so errors that Redis has too are in its exact
 * words. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "node/redis_port/commands/command.h"
#include "node/redis_port/commands/number.h"

const char redis_error_syntax[] = "ERR syntax error";
const char redis_error_wrongtype[] = "WRONGTYPE Operation against a key holding the wrong kind of value";
const char redis_error_integer[] = "ERR value is not an integer or out of range";
const char redis_error_float[] = "ERR value is not a valid float";
const char redis_error_crossslot[] = "CROSSSLOT Keys in request don't hash to the same slot";
const char redis_error_no_cluster[] = "ERR This instance has cluster support disabled";
const char redis_error_long_key[] = "ERR key is too long: at most 1024 bytes are possible";

/* An error quotes at most this much of a command's name, and as much again of all its arguments together. */
enum { TOLD_CHARS = 128 };

/* Append @text up to its first NUL, but at most @most bytes, as Redis does. */
static void append_cut(struct buf *out, struct bytes text, size_t most)
{
    size_t len = text.len < most ? text.len : most;
    const void *nul = len > 0 ? memchr(text.data, '\0', len) : NULL;
    buf_append(out, text.data, nul != NULL ? (size_t)((const uint8_t *)nul - text.data) : len);
}

static void append_error_text(struct buf *out, const char *text)
{
    buf_append(out, text, strlen(text));
}

/* Reply with the error in @text and free it. */
static void reply_text(struct resp_writer *w, struct buf *text)
{
    buf_append_u8(text, '\0');
    resp_error(w, text->failed ? "ERR out of memory" : (const char *)text->data);
    buf_deinit(text);
}

void redis_error_arity(struct resp_writer *w, const struct redis_command *command)
{
    resp_error_of(w, "ERR wrong number of arguments for '%s' command", command->name);
}

void redis_error_unknown(struct resp_writer *w, const struct bytes *args, uint32_t n)
{
    struct buf text;
    buf_init(&text);
    append_error_text(&text, "ERR unknown command '");
    append_cut(&text, args[0], TOLD_CHARS);
    append_error_text(&text, "', with args beginning with: ");
    size_t from = text.len;
    for (uint32_t i = 1; i < n && text.len - from < TOLD_CHARS; i++) {
        size_t most = TOLD_CHARS - (text.len - from);
        append_error_text(&text, "'");
        append_cut(&text, args[i], most);
        append_error_text(&text, "' ");
    }
    reply_text(w, &text);
}

void redis_error_unknown_sub(struct resp_writer *w, const struct bytes *args, uint32_t n)
{
    struct buf text;
    buf_init(&text);
    append_error_text(&text, "ERR unknown subcommand '");
    if (n > 1) {
        append_cut(&text, args[1], TOLD_CHARS);
    }
    append_error_text(&text, "'. Try ");
    for (size_t i = 0; i < args[0].len && args[0].data[i] != '\0'; i++) {
        buf_append_u8(&text, (uint8_t)toupper(args[0].data[i]));
    }
    append_error_text(&text, " HELP.");
    reply_text(w, &text);
}

void redis_error_option(struct resp_writer *w, struct bytes option)
{
    struct buf text;
    buf_init(&text);
    append_error_text(&text, "ERR Unsupported option ");
    append_cut(&text, option, SIZE_MAX);
    reply_text(w, &text);
}

bool redis_parse_at_least(
    struct resp_writer *w, struct bytes text, int64_t min, const char *error, int64_t *out)
{
    if (!redis_parse_integer(text, out) || *out < min) {
        resp_error(w, error);
        return false;
    }
    return true;
}

bool redis_parse_argument(struct resp_writer *w, struct bytes text, int64_t *out)
{
    return redis_parse_at_least(w, text, INT64_MIN, redis_error_integer, out);
}

bool redis_parse_timeout(struct resp_writer *w, struct bytes text, int64_t *timeout_ms)
{
    if (!redis_parse_integer(text, timeout_ms)) {
        resp_error(w, "ERR timeout is not an integer or out of range");
        return false;
    }
    if (*timeout_ms < 0) {
        resp_error(w, "ERR timeout is negative");
        return false;
    }
    return true;
}

const char redis_error_string_limit[] = "ERR string exceeds maximum allowed size (proto-max-bulk-len)";
const char redis_error_many_keys[] = "ERR too many keys: at most 65536 are possible in one command";
const char redis_error_some_keys[] =
    "UNKNOWN the command was executed for only some of the keys; for others: ";
const char redis_error_cluster_down[] = "CLUSTERDOWN The cluster is down";

const char *redis_error_with_size(struct arena *arena, const char *error, size_t size)
{
    size_t room = strlen(error) + sizeof ", not 18446744073709551615";
    char *text = arena_alloc(arena, room);
    snprintf(text, room, "%s, not %zu", error, size);
    return text;
}

struct bytes redis_error_text(struct bytes reply)
{
    const uint8_t *end = memchr(reply.data, '\r', reply.len);
    return bytes_of(reply.data + 1, (end != NULL ? (size_t)(end - reply.data) : reply.len) - 1);
}

bool redis_error_is_too_big(struct bytes reply)
{
    static const char *const beginnings[] = {"TOOBIG ", "ERR string exceeds ", "ERR key is too long",
        "ERR too many keys", "ERR the reply would be ", "ERR the transaction is too big",
        "ERR the script is too long", "ERR pattern is too long", "ERR the pattern takes ",
        "ERR command '" /* NAME' is too long */};
    if (reply.len == 0 || reply.data[0] != '-') {
        return false;
    }
    struct bytes text = redis_error_text(reply), partly = bytes_from_text(redis_error_some_keys);
    if (bytes_begin_with(text, partly)) {
        text = bytes_of(text.data + partly.len, text.len - partly.len);
    }
    for (size_t i = 0; i < sizeof beginnings / sizeof beginnings[0]; i++) {
        if (bytes_begin_with(text, bytes_from_text(beginnings[i]))) {
            return true;
        }
    }
    return false;
}

void redis_error_code(enum status status, char code[REDIS_ERROR_CODE_BYTES])
{
    size_t n = 0;
    for (const char *c = status_name(status); *c != '\0' && n + 1 < REDIS_ERROR_CODE_BYTES; c++) {
        if (*c != '_') {
            code[n++] = *c;
        }
    }
    code[n] = '\0';
}
