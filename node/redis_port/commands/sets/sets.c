/* Commands that add, remove and find the members of a set. */
#include "node/redis_port/commands/sets/sets.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/maps/maps.h"

static const struct bytes no_increment = {0};

bool sets_afford_names(struct redis_call *c, const struct set_member *members, uint32_t n, const char *advice)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < n; i++) {
        bytes += members[i].name.len;
    }
    return container_afford(c, 0, bytes, advice);
}

struct set_member *sets_all(struct value *set)
{
    struct set_member *members = xmalloc((set_count(set) + 1) * sizeof *members);
    set_range(set, 0, set_count(set), members);
    return members;
}

void sets_reply(struct redis_call *c, const struct set_member *members, uint32_t n)
{
    resp_set(c->out, n);
    for (uint32_t i = 0; i < n; i++) {
        resp_bulk(c->out, members[i].name);
    }
}

/* Look up the arguments behind the key in @set. Returns their scores, which the caller
 * frees, or NULL after replying with an error. */
static double *find_named_members(struct redis_call *c, const struct container *set)
{
    uint32_t n = c->n - 2;
    if (!container_afford_changes(c, n, "name fewer at a time")) {
        return NULL;
    }
    double *scores = xmalloc(n * sizeof *scores);
    set_find_all(set->value, c->args + 2, n, scores);
    return scores;
}

/* ---- Write ---- */

/* SADD with the @score 0, and SREM with SET_ABSENT. */
static void add_or_remove_members(struct redis_call *c, double score)
{
    struct container set;
    double *before = container_read(c, c->args[1], VALUE_SET, &set) ? find_named_members(c, &set) : NULL;
    if (before == NULL) {
        return;
    }
    struct set_member *changes = xmalloc((c->n - 2) * sizeof *changes);
    bool reinserts = !isnan(score) && map_may_reinsert_members(transaction_map(c->t, set.key));
    uint32_t n = 0, kept = 0;
    for (uint32_t i = 0; i < c->n - 2; i++) {
        if (isnan(score) ? !isnan(before[i]) : isnan(before[i]) || reinserts) {
            changes[n++] = (struct set_member){c->args[2 + i], 0};
        } else {
            transaction_rely_on_copy(c->t, set.key);
        }
    }
    struct value *distinct = NULL; /* a name may be given twice */
    if (n > 1) {
        distinct = set_change(NULL, VALUE_SET, changes, n);
        n = set_count(distinct);
        set_range(distinct, 0, n, changes);
    }
    for (uint32_t i = 0; i < n; i++) {
        changes[i].score = score;
        kept += reinserts && !isnan(set_find(set.value, changes[i].name)) ? 1 : 0;
    }
    container_change(c, &set, changes, n, no_increment);
    resp_integer(c->out, n - kept);
    value_unref(distinct);
    free(changes);
    free(before);
}

void redis_sadd(struct redis_call *c)
{
    add_or_remove_members(c, 0);
}

void redis_srem(struct redis_call *c)
{
    add_or_remove_members(c, SET_ABSENT);
}

void redis_smove(struct redis_call *c)
{
    struct container from, to;
    struct bytes name = c->args[3];
    if (!container_read(c, c->args[1], VALUE_SET, &from)) {
        return;
    }
    if (from.value != NULL && !container_read(c, c->args[2], VALUE_SET, &to)) {
        return; /* without a source, Redis ignores the destination's type */
    }
    if (from.value == NULL || isnan(set_find(from.value, name))) {
        resp_integer(c->out, 0);
        return;
    }
    if (!bytes_equal(from.key, to.key)) {
        if (isnan(set_find(to.value, name)) || map_may_reinsert_members(transaction_map(c->t, to.key))) {
            container_change(c, &to, &(struct set_member){name, 0}, 1, no_increment);
        } else {
            transaction_rely_on_copy(c->t, to.key);
        }
        container_change(c, &from, &(struct set_member){name, SET_ABSENT}, 1, no_increment);
    }
    resp_integer(c->out, 1);
}

/* ---- Read ---- */

void redis_scard(struct redis_call *c)
{
    container_reply_count(c, VALUE_SET);
}

void redis_sismember(struct redis_call *c)
{
    struct container set;
    if (container_read_named(c, VALUE_SET, &set)) {
        resp_integer(c->out, isnan(set_find(set.value, c->args[2])) ? 0 : 1);
    }
}

void redis_smismember(struct redis_call *c)
{
    struct container set;
    double *scores = container_read_named(c, VALUE_SET, &set) ? find_named_members(c, &set) : NULL;
    if (scores == NULL) {
        return;
    }
    resp_array(c->out, c->n - 2);
    for (uint32_t i = 0; i < c->n - 2; i++) {
        resp_integer(c->out, isnan(scores[i]) ? 0 : 1);
    }
    free(scores);
}

void redis_smembers(struct redis_call *c)
{
    static const char advice[] = "use SSCAN";
    struct container set;
    if (!container_read(c, c->args[1], VALUE_SET, &set) ||
        !container_afford(c, set_count(set.value), 0, advice)) {
        return;
    }
    struct set_member *members = sets_all(set.value);
    if (sets_afford_names(c, members, set_count(set.value), advice)) {
        sets_reply(c, members, set_count(set.value));
    }
    free(members);
}
