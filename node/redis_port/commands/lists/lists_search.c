/* Commands that search a list for equal items: LINSERT, LREM and LPOS. A list can only be walked
 * forwards, so a search from the end first counts the matches. */
#include <stdlib.h>

#include "node/redis_port/commands/lists/lists_internal.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"

/* A walk over a part of a list, from match to match. */
struct item_search {
    struct redis_call *call;
    struct bytes wanted;
    struct value_cursor next;
    uint32_t end; /* the index of the first item that is not searched */
};

/* Begin a search among the @n items from the index @first on. */
static struct item_search item_search_begin(
    struct redis_call *c, const struct value *list, struct bytes wanted, uint32_t first, uint32_t n)
{
    struct item_search search = {.call = c, .wanted = wanted, .end = first + n};
    items_seek(c, list, first, &search.next);
    return search;
}

/* Move behind the next @n matches, or to the end. Returns how many there were. */
static inline uint32_t item_search_skip(struct item_search *s, uint64_t n)
{
    const uint32_t first = s->next.index;
    uint32_t skipped = 0;
    while (skipped < n && s->next.index < s->end) {
        if (bytes_equal(value_next(&s->next).name, s->wanted)) {
            skipped++;
        }
    }
    items_charge_walk(s->call, s->next.index - first + skipped); /* a match takes longer than another item */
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
    const uint32_t count = value_count(list.value);
    struct item_search search = item_search_begin(c, list.value, c->args[3], 0, count);
    if (!item_search_next(&search)) {
        resp_integer(c->out, list.value != NULL ? -1 : 0);
        return;
    }
    if (!after) {
        items_seek(c, list.value, search.next.index - 1, &search.next);
    }
    container_write(c, &list, list_replace(&search.next, 0, &c->args[4], 1, false));
    resp_integer(c->out, count + 1);
}

/* Return the indexes of the next @wanted matches of @search, or of all if it has fewer, and set *@n. The
 * caller frees them. */
static uint32_t *item_search_collect(struct item_search *search, uint64_t wanted, uint32_t *n)
{
    const uint32_t left = search->end - search->next.index;
    uint32_t *indexes = xmalloc(((wanted < left ? wanted : left) + 1) * sizeof *indexes);
    for (*n = 0; *n < wanted && item_search_next(search); (*n)++) {
        indexes[*n] = search->next.index - 1;
    }
    return indexes;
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
    struct item_search search = item_search_begin(c, list.value, c->args[3], 0, value_count(list.value));
    uint64_t n = count == 0 ? UINT64_MAX : magnitude_of_count(count);
    if (count < 0) {
        n = item_search_from_end(&search, 0, n);
    }
    uint32_t removed, *indexes = item_search_collect(&search, n, &removed);
    if (items_afford_removal(c, list.value, removed)) {
        if (removed > 0) {
            container_write(c, &list, list_remove_items(list.value, indexes, removed));
        }
        resp_integer(c->out, removed);
    }
    free(indexes);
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
    const uint32_t count = value_count(list);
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
    return item_search_collect(&search, wanted, n);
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
