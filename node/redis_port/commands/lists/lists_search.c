/* Commands that search a list for equal items: LINSERT, LREM and LPOS. The flat form can only be walked
 * forwards, so a search from the end first counts the matches. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/lists/lists_internal.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"

/* A walk over a part of a list, from match to match. */
struct item_search {
    struct redis_call *call;
    const struct value *list;
    struct bytes wanted;
    uint32_t index, end; /* the indexes of the next item, and of the first item that is not searched */
    size_t at;           /* the offset of the next item */
    size_t match_at;     /* the offset of the last match, whose index is index - 1 */
};

/* Begin a search among the @n items from the index @first on. */
static struct item_search item_search_begin(
    struct redis_call *c, const struct value *list, struct bytes wanted, uint32_t first, uint32_t n)
{
    return (struct item_search){.call = c,
        .list = list,
        .wanted = wanted,
        .index = first,
        .end = first + n,
        .at = items_find(c, list, first, 0).from};
}

/* Move behind the next @n matches, or to the end. Returns how many there were. */
static inline uint32_t item_search_skip(struct item_search *s, uint64_t n)
{
    const uint32_t first = s->index;
    uint32_t skipped = 0;
    for (; skipped < n && s->index < s->end; s->index++) {
        s->match_at = s->at;
        if (bytes_equal(items_next(s->list, &s->at), s->wanted)) {
            skipped++;
        }
    }
    items_charge_walk(s->call, s->index - first + skipped); /* a match takes longer than another item */
    return skipped;
}

/* Move behind the next match. Returns false if there is none. */
static bool item_search_next(struct item_search *s)
{
    return item_search_skip(s, 1) == 1;
}

/* Move @s so that the next matches are the @n ones, or fewer, that a search from the end finds after it has
 * passed @passed matches. Returns their number. */
static uint32_t item_search_from_end(struct item_search *s, uint64_t passed, uint64_t n)
{
    struct item_search counter = *s;
    const uint32_t matches = item_search_skip(&counter, UINT64_MAX);
    if (passed >= matches) {
        return 0;
    }
    const uint32_t before = matches - (uint32_t)passed, taken = n < before ? (uint32_t)n : before;
    item_search_skip(s, before - taken);
    return taken;
}

static uint64_t magnitude_of_count(int64_t count)
{
    return count < 0 ? 0 - (uint64_t)count : (uint64_t)count;
}

void redis_linsert(struct redis_call *c)
{
    const bool after = redis_word_is(c->args[2], "after");
    if (!after && !redis_word_is(c->args[2], "before")) {
        resp_error(c->out, redis_error_syntax);
        return;
    }
    struct container list;
    if (!container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    const uint32_t count = items_count(list.value);
    struct item_search search = item_search_begin(c, list.value, c->args[3], 0, count);
    if (!item_search_next(&search)) {
        resp_integer(c->out, list.value != NULL ? -1 : 0);
        return;
    }
    const size_t at = after ? search.at : search.match_at;
    const struct item_span place = {.from = at, .to = at};
    if (container_write(c, &list, items_replace(list.value, place, &c->args[4], 1))) {
        resp_integer(c->out, count + 1);
    }
}

/* ---- LREM ---- */

/* Write @list without the next @n matches of @search, or all if it has fewer. Returns their number. */
static uint32_t remove_matches(const struct container *list, struct item_search *search, uint64_t n)
{
    const struct value *old = list->value;
    uint8_t *kept = xmalloc(old->len);
    size_t len = 0, from = FIELDS_HEADER_BYTES;
    uint32_t removed = 0;
    for (; removed < n && item_search_next(search); removed++) {
        memcpy(kept + len, old->data + from, search->match_at - from);
        len += search->match_at - from;
        from = search->at;
    }
    if (removed > 0) {
        memcpy(kept + len, old->data + from, old->len - from);
        len += old->len - from;
        container_write(search->call, list, items_create(bytes_of(kept, len), items_count(old) - removed));
    }
    free(kept);
    return removed;
}

void redis_lrem(struct redis_call *c)
{
    int64_t count;
    struct container list;
    if (!redis_parse_argument(c->out, c->args[2], &count) ||
        !container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    if (list.value == NULL) {
        resp_integer(c->out, 0);
        return;
    }
    struct item_search search = item_search_begin(c, list.value, c->args[3], 0, items_count(list.value));
    uint64_t n = count == 0 ? UINT64_MAX : magnitude_of_count(count);
    if (count < 0) {
        n = item_search_from_end(&search, 0, n);
    }
    resp_integer(c->out, remove_matches(&list, &search, n));
}

/* ---- LPOS ---- */

struct lpos_options {
    int64_t rank;
    int64_t count;  /* -1: the option is missing, and the reply is no array; 0: all matches */
    int64_t maxlen; /* 0: all items */
};

/* Parse the option at args[@at]. Returns false after replying with an error. */
static bool parse_lpos_option(struct redis_call *c, uint32_t at, struct lpos_options *o)
{
    const bool has_value = at + 1 < c->n;
    if (has_value && redis_word_is(c->args[at], "count")) {
        return redis_parse_at_least(c->out, c->args[at + 1], 0, "ERR COUNT can't be negative", &o->count);
    }
    if (has_value && redis_word_is(c->args[at], "maxlen")) {
        return redis_parse_at_least(c->out, c->args[at + 1], 0, "ERR MAXLEN can't be negative", &o->maxlen);
    }
    if (!has_value || !redis_word_is(c->args[at], "rank")) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    if (!redis_parse_argument(c->out, c->args[at + 1], &o->rank)) {
        return false;
    }
    if (o->rank == 0) {
        resp_error(c->out, "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second "
                           "... or use negative to start from the end of the list");
        return false;
    }
    return true;
}

/* Return the indexes of the matches that @o asks for, in ascending order, and set *@n. The caller frees
 * them. */
static uint32_t *find_positions(
    struct redis_call *c, const struct value *list, const struct lpos_options *o, uint32_t *n)
{
    const uint32_t count = items_count(list);
    const uint32_t searched = o->maxlen > 0 && o->maxlen < count ? (uint32_t)o->maxlen : count;
    uint32_t wanted = o->count > 0 && o->count < searched ? (uint32_t)o->count : searched;
    if (o->count < 0) {
        wanted = 1;
    }
    struct item_search search =
        item_search_begin(c, list, c->args[2], o->rank < 0 ? count - searched : 0, searched);
    const uint64_t passed = magnitude_of_count(o->rank) - 1;
    if (o->rank < 0) {
        wanted = item_search_from_end(&search, passed, wanted);
    } else {
        item_search_skip(&search, passed);
    }
    uint32_t *positions = xmalloc((wanted + 1) * sizeof *positions);
    for (*n = 0; *n < wanted && item_search_next(&search); (*n)++) {
        positions[*n] = search.index - 1;
    }
    return positions;
}

void redis_lpos(struct redis_call *c)
{
    struct lpos_options options = {.rank = 1, .count = -1};
    for (uint32_t at = 3; at < c->n; at += 2) {
        if (!parse_lpos_option(c, at, &options)) {
            return;
        }
    }
    struct container list;
    if (!container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    uint32_t n, *positions = find_positions(c, list.value, &options, &n);
    if (options.count < 0 && n == 0) {
        resp_null(c->out);
    } else if (options.count < 0) {
        resp_integer(c->out, positions[0]);
    } else if (container_afford(c, n, 0, "use a smaller COUNT")) {
        resp_array(c->out, n);
        for (uint32_t i = 0; i < n; i++) {
            resp_integer(c->out, positions[options.rank < 0 ? n - 1 - i : i]);
        }
    }
    free(positions);
}
