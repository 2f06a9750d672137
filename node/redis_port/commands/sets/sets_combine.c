/* Intersections, unions and differences of sets.
 *
 * An intersection begins with the members of its smallest set, and a difference with those of its first.
 * These candidates are looked up in the larger sets, so the size of a tree among them does not matter. */
#include <stdlib.h>

#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/sets/sets.h"
#include "proto/base/alloc.h"

static const char combine_advice[] = "combine fewer or smaller sets, or use SQL";

struct combination {
    struct value **sets; /* borrowed; NULL for a key that does not exist */
    uint32_t n_sets;
    struct set_member *members; /* the result; the names are borrowed from the sets, or from `united` */
    uint32_t n;
    struct value *united;
};

/* Computes the result. Returns false after replying with an error. */
typedef bool combine_function(struct redis_call *c, struct combination *all);

/* Put the union of the @n @sets into all->united. Returns false after replying with an error. */
static bool unite_sets(struct redis_call *c, struct combination *all, struct value **sets, uint32_t n)
{
    uint64_t total = 0;
    for (uint32_t i = 0; i < n; i++) {
        total += set_count(sets[i]);
    }
    if (!container_afford_lookups(c, total, combine_advice)) {
        return false;
    }
    struct set_member *members = xmalloc((total + 1) * sizeof *members);
    for (uint32_t i = 0, at = 0; i < n; at += set_count(sets[i++])) {
        set_range(sets[i], 0, set_count(sets[i]), members + at);
    }
    bool fits = sets_afford_names(c, members, (uint32_t)total, combine_advice);
    if (fits && total > 0) {
        all->united = set_change(NULL, VALUE_SET, members, (uint32_t)total);
    }
    free(members);
    return fits;
}

/* Keep the candidates that are in @set, or those that are not. */
static void filter_candidates(struct combination *all, struct value *set, bool keep_members)
{
    if (all->n == 0) {
        return;
    }
    struct bytes *names = xmalloc(all->n * sizeof *names);
    double *scores = xmalloc(all->n * sizeof *scores);
    for (uint32_t i = 0; i < all->n; i++) {
        names[i] = all->members[i].name;
    }
    set_find_all(set, names, all->n, scores);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < all->n; i++) {
        if (keep_members ? !isnan(scores[i]) : isnan(scores[i])) {
            all->members[kept++] = all->members[i];
        }
    }
    all->n = kept;
    free(scores);
    free(names);
}

/* Make the members of the first set the candidates, and filter them by the following sets before @end.
 * Returns false after replying with an error. */
static bool filter_first_set(struct redis_call *c, struct combination *all, uint32_t end, bool keep_members)
{
    const uint64_t n = set_count(all->sets[0]);
    uint64_t walked_bytes = 0;
    for (uint32_t i = 1; n > 0 && i < end; i++) {
        walked_bytes += value_is_tree(all->sets[i]) ? 0 : all->sets[i]->len;
    }
    if (!container_afford_lookups(c, end > 1 ? n * (end - 1) : n, combine_advice) ||
        !container_afford(c, 0, walked_bytes, combine_advice)) {
        return false;
    }
    all->members = sets_all(all->sets[0]);
    all->n = (uint32_t)n;
    if (!sets_afford_names(c, all->members, all->n, combine_advice)) {
        return false;
    }
    for (uint32_t i = 1; i < end; i++) {
        filter_candidates(all, all->sets[i], keep_members);
    }
    return true;
}

static int by_set_count(const void *a, const void *b)
{
    uint32_t left = set_count(*(struct value *const *)a), right = set_count(*(struct value *const *)b);
    return (left > right) - (left < right);
}

static int by_set_count_falling(const void *a, const void *b)
{
    return by_set_count(b, a);
}

static bool combine_intersection(struct redis_call *c, struct combination *all)
{
    qsort(all->sets, all->n_sets, sizeof(struct value *), by_set_count);
    return filter_first_set(c, all, all->n_sets, true);
}

static bool combine_union(struct redis_call *c, struct combination *all)
{
    if (!unite_sets(c, all, all->sets, all->n_sets)) {
        return false;
    }
    all->members = sets_all(all->united);
    all->n = set_count(all->united);
    return true;
}

/* Several sets that are smaller than the first are united, so that each does not cost a pass over the
 * candidates. */
static bool combine_difference(struct redis_call *c, struct combination *all)
{
    if (all->sets[0] == NULL) {
        return true;
    }
    qsort(all->sets + 1, all->n_sets - 1, sizeof(struct value *), by_set_count_falling);
    uint32_t small = 1;
    while (small < all->n_sets && set_count(all->sets[small]) >= set_count(all->sets[0])) {
        small++;
    }
    if (small + 1 == all->n_sets && all->sets[small] != NULL) {
        small++;
    }
    if (!unite_sets(c, all, all->sets + small, all->n_sets - small)) {
        return false;
    }
    if (all->united != NULL) {
        all->sets[small++] = all->united;
    }
    return filter_first_set(c, all, small, false);
}

/* Combine the sets at the @n @keys. Returns false after replying with an error. In both cases, call
 * combination_deinit. */
static bool combine_keys(struct redis_call *c, combine_function *combine, const struct bytes *keys,
    uint32_t n, struct combination *all)
{
    *all = (struct combination){.sets = xmalloc(n * sizeof(struct value *)), .n_sets = n};
    for (uint32_t i = 0; i < n; i++) {
        struct container set;
        if (!container_read(c, keys[i], VALUE_SET, &set)) {
            return false;
        }
        all->sets[i] = set.value;
    }
    return combine(c, all);
}

static void combination_deinit(struct combination *all)
{
    value_unref(all->united);
    free(all->members);
    free(all->sets);
}

static void reply_combination(struct redis_call *c, combine_function *combine)
{
    struct combination all;
    if (combine_keys(c, combine, c->args + 1, c->n - 1, &all)) {
        sets_reply(c, all.members, all.n);
    }
    combination_deinit(&all);
}

static void store_combination(struct redis_call *c, combine_function *combine)
{
    struct combination all;
    if (combine_keys(c, combine, c->args + 2, c->n - 2, &all) && container_may_store(c, all.n)) {
        struct value *result = NULL;
        if (all.n > 0) {
            result = combine == combine_union ? value_ref(all.united)
                                              : set_change(NULL, VALUE_SET, all.members, all.n);
        }
        if (container_store(c, c->args[1], VALUE_SET, result)) {
            resp_integer(c->out, all.n);
        }
    }
    combination_deinit(&all);
}

void redis_sinter(struct redis_call *c)
{
    reply_combination(c, combine_intersection);
}

void redis_sunion(struct redis_call *c)
{
    reply_combination(c, combine_union);
}

void redis_sdiff(struct redis_call *c)
{
    reply_combination(c, combine_difference);
}

void redis_sinterstore(struct redis_call *c)
{
    store_combination(c, combine_intersection);
}

void redis_sunionstore(struct redis_call *c)
{
    store_combination(c, combine_union);
}

void redis_sdiffstore(struct redis_call *c)
{
    store_combination(c, combine_difference);
}

/* Parse the arguments of SINTERCARD. Returns NULL, or the error to reply with. */
static const char *parse_sintercard(const struct redis_call *c, int64_t *n_keys, int64_t *limit)
{
    if (!redis_parse_integer(c->args[1], n_keys) || *n_keys < 1) {
        return "ERR numkeys should be greater than 0";
    }
    if (*n_keys > c->n - 2) {
        return "ERR Number of keys can't be greater than number of args";
    }
    for (uint32_t i = 2 + (uint32_t)*n_keys; i < c->n; i += 2) {
        if (!redis_word_is(c->args[i], "limit") || i + 1 == c->n) {
            return redis_error_syntax;
        }
        if (!redis_parse_integer(c->args[i + 1], limit) || *limit < 0) {
            return "ERR LIMIT can't be negative";
        }
    }
    return NULL;
}

void redis_sintercard(struct redis_call *c)
{
    int64_t n_keys, limit = 0;
    const char *error = parse_sintercard(c, &n_keys, &limit);
    if (error != NULL) {
        resp_error(c->out, error);
        return;
    }
    struct combination all;
    if (combine_keys(c, combine_intersection, c->args + 2, (uint32_t)n_keys, &all)) {
        resp_integer(c->out, limit > 0 && limit < all.n ? limit : all.n);
    }
    combination_deinit(&all);
}
