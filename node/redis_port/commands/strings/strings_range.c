/* Parts of strings: APPEND, GETRANGE, SETRANGE, and SUBSTR, the old name of GETRANGE. */
#include <stdlib.h>

#include "node/redis_port/commands/strings/strings_internal.h"
#include "proto/base/alloc.h"

void redis_append(struct redis_call *c)
{
    struct transaction_value now;
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    struct bytes head = now.value != NULL ? value_bytes(now.value) : bytes_of(NULL, 0), tail = c->args[2];
    if (!redis_string_fits(c, head.len + tail.len)) {
        return;
    }
    transaction_update(c->t, c->args[1], VALUE_STRING, value_create_joined(head, tail),
        now.value != NULL ? now.expires_at_ms : 0, &(struct transaction_change){.string = true});
    resp_integer(c->out, (int64_t)(head.len + tail.len));
}

/* Convert an inclusive range to positions inside a string of @len bytes. Negative offsets count from the end.
 * Returns false if the range is empty. */
static bool clip_range(int64_t len, int64_t *first, int64_t *last)
{
    /* Check this before clipping, which would turn an empty range such as -100 to -200 into 0 to 0. */
    if (*first < 0 && *last < 0 && *first > *last) {
        return false;
    }
    if (*first < 0) {
        *first += len;
    }
    if (*last < 0) {
        *last += len;
    }
    *first = *first < 0 ? 0 : *first;
    *last = *last < 0 ? 0 : *last;
    *last = *last >= len ? len - 1 : *last;
    return *first <= *last;
}

void redis_getrange(struct redis_call *c)
{
    int64_t first, last;
    struct transaction_value now;
    if (!redis_parse_argument(c->out, c->args[2], &first) ||
        !redis_parse_argument(c->out, c->args[3], &last) || !redis_get_string(c, c->args[1], &now)) {
        return;
    }
    if (now.value == NULL || !clip_range(now.value->len, &first, &last)) {
        resp_bulk(c->out, bytes_of(NULL, 0));
        return;
    }
    resp_bulk(c->out, bytes_of(now.value->data + first, (size_t)(last - first + 1)));
}

void redis_substr(struct redis_call *c)
{
    redis_getrange(c);
}

/* Return a copy of @old with @patch written at @offset. If @offset is past the end of @old, the gap is filled
 * with zeros. The caller has checked the length. */
static struct value *overwrite(struct bytes old, size_t offset, struct bytes patch)
{
    size_t at = offset < old.len ? offset : old.len, behind = old.len - at;
    uint8_t *zeros = xcalloc(offset - at + 1, 1);
    const struct splice splices[] = {
        {.at = at, .inserted = bytes_of(zeros, offset - at)},
        {.at = at, .removed = patch.len < behind ? patch.len : behind, .inserted = patch},
    };
    struct value *value = value_create_spliced(old, splices, 2);
    free(zeros);
    return value;
}

void redis_setrange(struct redis_call *c)
{
    int64_t offset;
    struct transaction_value now;
    if (!redis_parse_argument(c->out, c->args[2], &offset)) {
        return;
    }
    if (offset < 0) {
        resp_error(c->out, "ERR offset is out of range");
        return;
    }
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    struct bytes old = now.value != NULL ? value_bytes(now.value) : bytes_of(NULL, 0), patch = c->args[3];
    if (patch.len == 0) { /* changes nothing, whatever the offset */
        resp_integer(c->out, (int64_t)old.len);
        return;
    }
    if (!redis_string_fits(c, (uint64_t)offset + patch.len)) {
        return;
    }
    struct value *value = overwrite(old, (size_t)offset, patch);
    int64_t len = value->len;
    transaction_update(c->t, c->args[1], VALUE_STRING, value, now.value != NULL ? now.expires_at_ms : 0,
        &(struct transaction_change){.string = true});
    resp_integer(c->out, len);
}
