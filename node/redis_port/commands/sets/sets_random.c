/* SRANDMEMBER, ZRANDMEMBER and SPOP. They draw ranks, and then get the members that have them. */
#include <stdlib.h>

#include "node/redis_port/commands/sets/members.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/sets/sets.h"
#include "proto/base/alloc.h"

static const char draw_advice[] = "ask for fewer at a time";

/* Is it cheaper to list all members of @set than to look up @n ranks? */
static bool listing_is_cheaper(const struct value *set, uint64_t n)
{
    enum { LOOKUP_MEMBERS = 16 }; /* so many are listed in the time of one lookup in a tree */
    if (!value_is_tree(set)) {
        return n > 1;
    }
    return set_count(set) <= LIMIT_READ_MEMBERS && set_count(set) / LOOKUP_MEMBERS < n;
}

/* Draw @n members of @set, which is not NULL. If they are @distinct, @n is at most its count. Returns an
 * array that the caller frees, or NULL after replying with an error. */
static struct set_member *draw_members(struct redis_call *c, struct value *set, uint64_t n, bool distinct)
{
    const bool listed = listing_is_cheaper(set, n);
    if (!container_afford_changes(c, n, draw_advice) ||
        (listed && !container_afford(c, set_count(set), 0, draw_advice))) {
        return NULL;
    }
    uint32_t *ranks = member_draw_ranks(c, set_count(set), (uint32_t)n, distinct);
    struct set_member *all = listed ? sets_all(set) : NULL, *drawn = xmalloc((n + 1) * sizeof *drawn);
    for (uint32_t i = 0; i < n; i++) {
        if (listed) {
            drawn[i] = all[ranks[i]];
        } else {
            set_range(set, ranks[i], 1, &drawn[i]);
        }
    }
    free(all);
    free(ranks);
    if (!sets_afford_names(c, drawn, (uint32_t)n, draw_advice)) {
        free(drawn);
        return NULL;
    }
    return drawn;
}

/* How many different members @set has for a command that wants @count. */
static uint32_t distinct_draws(const struct value *set, int64_t count)
{
    return count < set_count(set) ? (uint32_t)count : set_count(set);
}

static void reply_random_members(struct redis_call *c, uint8_t type)
{
    int64_t count = 1;
    bool with_scores = false, counted = c->n > 2;
    struct container set;
    if ((counted && !member_draw_parse(c, "withscores", &count, &with_scores)) ||
        !container_read(c, c->args[1], type, &set)) {
        return;
    }
    if (set.value == NULL) {
        if (counted) {
            resp_array(c->out, 0);
        } else {
            resp_null(c->out);
        }
        return;
    }
    uint64_t n = count < 0 ? (uint64_t)-count : distinct_draws(set.value, count);
    struct set_member *drawn = draw_members(c, set.value, n, count > 1);
    if (drawn == NULL) {
        return;
    }
    if (counted) {
        container_reply_members(c, drawn, (uint32_t)n, with_scores);
    } else {
        resp_bulk(c->out, drawn[0].name);
    }
    free(drawn);
}

void redis_srandmember(struct redis_call *c)
{
    if (c->n > 3) {
        resp_error(c->out, redis_error_syntax);
    } else {
        reply_random_members(c, VALUE_SET);
    }
}

void redis_zrandmember(struct redis_call *c)
{
    reply_random_members(c, VALUE_ZSET);
}

/* Remove @count random members of @set, which exists, and reply with them. */
static void pop_random_members(struct redis_call *c, const struct container *set, int64_t count)
{
    struct value *held = value_ref(set->value); /* the names are needed after the write */
    uint32_t n = distinct_draws(held, count);
    struct set_member *drawn = draw_members(c, held, n, n > 1);
    for (uint32_t i = 0; drawn != NULL && i < n; i++) {
        drawn[i].score = SET_ABSENT;
    }
    if (drawn != NULL) {
        container_change(c, set, drawn, n, bytes_of(NULL, 0));
        if (c->n == 2) {
            resp_bulk(c->out, drawn[0].name);
        } else {
            sets_reply(c, drawn, n);
        }
    }
    free(drawn);
    value_unref(held);
}

void redis_spop(struct redis_call *c)
{
    int64_t count = 1;
    struct container set;
    if (c->n > 3) {
        resp_error(c->out, redis_error_syntax);
        return;
    }
    if (c->n == 3 && (!redis_parse_integer(c->args[2], &count) || count < 0)) {
        resp_error(c->out, "ERR value is out of range, must be positive");
        return;
    }
    if (!container_read(c, c->args[1], VALUE_SET, &set)) {
        return;
    }
    if (set.value != NULL) {
        pop_random_members(c, &set, count);
    } else if (c->n == 2) {
        resp_null(c->out);
    } else {
        resp_set(c->out, 0);
    }
}
