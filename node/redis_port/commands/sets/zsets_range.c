/* The commands on a range of a sorted set: they count, return, store, remove or pop it. Each range, whether
 * by rank, by score or by name, is first turned into ranks. Errors are checked in the order of Redis. */
#include <stdlib.h>

#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/sets/zsets.h"
#include "proto/base/alloc.h"
#include "proto/fields.h"

enum range_kind { RANGE_BY_RANK, RANGE_BY_SCORE, RANGE_BY_NAME };

/* One end of a range. */
struct range_bound {
    int64_t rank;
    double score; /* in a range by name: infinite for "-" and "+", else 0 */
    struct bytes name;
    bool exclusive;
};

struct range_query {
    enum range_kind kind;
    bool reverse, with_scores;
    int64_t offset, count; /* of LIMIT; a negative count takes all */
};

/* The @n members of @set from the rank @first on. */
struct range {
    struct container set;
    uint32_t first, n;
    bool reverse;
};

/* ---- From bounds to ranks ---- */

/* Unlike a score, a bound may be empty, begin with spaces, or overflow; and a NUL ends it. */
static bool parse_score_bound(struct bytes text, struct range_bound *out)
{
    char copy[REDIS_FLOAT_CHARS], *end;
    if (text.len >= sizeof copy) {
        return false;
    }
    if (text.len > 0) {
        memcpy(copy, text.data, text.len);
    }
    copy[text.len] = '\0';
    out->exclusive = copy[0] == '(';
    out->score = strtod(out->exclusive ? copy + 1 : copy, &end);
    return *end == '\0' && !isnan(out->score);
}

static bool parse_name_bound(struct bytes text, struct range_bound *out)
{
    if (redis_word_is(text, "-") || redis_word_is(text, "+")) {
        out->score = text.data[0] == '-' ? -HUGE_VAL : HUGE_VAL;
        return true;
    }
    if (text.len == 0 || (text.data[0] != '(' && text.data[0] != '[')) {
        return false;
    }
    out->exclusive = text.data[0] == '(';
    out->name = bytes_of(text.data + 1, text.len - 1);
    return true;
}

/* Returns NULL, or the error to reply with. */
static const char *parse_range_bound(enum range_kind kind, struct bytes text, struct range_bound *out)
{
    if (kind == RANGE_BY_RANK) {
        return redis_parse_integer(text, &out->rank) ? NULL : redis_error_integer;
    }
    if (kind == RANGE_BY_SCORE) {
        return parse_score_bound(text, out) ? NULL : "ERR min or max is not a float";
    }
    return parse_name_bound(text, out) ? NULL : "ERR min or max not valid string range item";
}

/* Return how many members of @set, which is not empty, come before the range that @bound begins, or with
 * @is_end, before the end of the range that @bound ends. */
static uint32_t rank_of_bound(struct value *set, enum range_kind kind, struct range_bound bound, bool is_end)
{
    int64_t count = set_count(set);
    if (kind == RANGE_BY_RANK) {
        int64_t rank = bound.rank < 0 ? bound.rank + count : bound.rank;
        if (rank < 0 || rank >= count) {
            return rank < 0 ? 0 : (uint32_t)count;
        }
        return (uint32_t)(is_end ? rank + 1 : rank);
    }
    struct set_member m = {.score = bound.score};
    if (kind == RANGE_BY_NAME) {
        if (bound.name.data == NULL) {
            return bound.score < 0 ? 0 : (uint32_t)count;
        }
        set_range(set, 0, 1, &m); /* all members have one score; else see find_names_among_scores */
        m.name = bound.name;
    }
    return set_rank(set, m, is_end != bound.exclusive);
}

/* Keep at most @count members of @range, after the first @offset in its direction. */
static void limit_range(struct range *range, int64_t offset, int64_t count)
{
    if (offset < 0 || offset >= range->n) {
        range->n = 0;
        return;
    }
    uint32_t left = range->n - (uint32_t)offset;
    range->n = count >= 0 && count < left ? (uint32_t)count : left;
    range->first += range->reverse ? left - range->n : (uint32_t)offset;
}

/* ---- Ranges by name, if the scores differ ----
 *
 * Redis compares only names then, in the order of the scores: the range begins at the first member that has
 * reached its near bound, and ends before the next one that is beyond its far bound. In a set of more than
 * WALKED_MEMBERS_MAX, Redis skips members at random when it seeks the beginning, and a binary search does so
 * here. Both find the same if the names are in order. */

enum { WALKED_MEMBERS_MAX = 128, NAME_WORK_BYTES = 64 };

/* A search in one direction, from which its positions count. */
struct name_search {
    struct redis_call *c;
    struct value *set;
    uint32_t count;
    bool reverse;
};

/* Does @name lie behind @bound in the search's direction? @is_end as in rank_of_bound. */
static bool name_is_past(
    const struct name_search *s, struct bytes name, struct range_bound bound, bool is_end)
{
    if (bound.name.data == NULL) {
        return (bound.score < 0) != s->reverse;
    }
    int order = bytes_compare(name, bound.name);
    return order == 0 ? is_end == bound.exclusive : (order > 0) != s->reverse;
}

/* Return the first position in [@from, @to) whose name is past @bound, or @to. */
static uint32_t walk_names(
    const struct name_search *s, uint32_t from, uint32_t to, struct range_bound bound, bool is_end)
{
    struct set_member members[WALKED_MEMBERS_MAX];
    while (from < to) {
        uint32_t n = to - from < WALKED_MEMBERS_MAX ? to - from : WALKED_MEMBERS_MAX;
        set_range(s->set, s->reverse ? s->count - from - n : from, n, members);
        transaction_add_work(s->c->t, (uint64_t)n * NAME_WORK_BYTES);
        for (uint32_t i = 0; i < n; i++, from++) {
            if (name_is_past(s, members[s->reverse ? n - 1 - i : i].name, bound, is_end)) {
                return from;
            }
        }
    }
    return to;
}

static bool position_is_past(const struct name_search *s, uint32_t at, struct range_bound bound, bool is_end)
{
    return walk_names(s, at, at + 1, bound, is_end) == at;
}

/* Like walk_names up to the end of the set, but in a large set only right if the names are in order. */
static uint32_t seek_name(const struct name_search *s, uint32_t from, struct range_bound bound, bool is_end)
{
    uint32_t to = s->count;
    while (to - from > WALKED_MEMBERS_MAX) {
        uint32_t middle = from + (to - from) / 2;
        if (position_is_past(s, middle, bound, is_end)) {
            to = middle;
        } else {
            from = middle + 1;
        }
    }
    return walk_names(s, from, to, bound, is_end);
}

static bool scores_differ(struct value *set)
{
    struct set_member lowest;
    set_range(set, 0, 1, &lowest);
    return set_rank(set, (struct set_member){.score = lowest.score}, true) < set_count(set);
}

static void find_names_among_scores(struct redis_call *c, const struct range_query *q,
    struct range_bound near, struct range_bound far, struct range *out)
{
    const struct name_search s = {
        .c = c, .set = out->set.value, .count = set_count(out->set.value), .reverse = q->reverse};
    if (!position_is_past(&s, s.count - 1, near, false) || position_is_past(&s, 0, far, true)) {
        return;
    }
    uint32_t first = seek_name(&s, 0, near, false);
    if (position_is_past(&s, first, far, true) || q->offset < 0 || q->offset >= s.count - first) {
        return;
    }
    first += (uint32_t)q->offset;
    uint32_t end = seek_name(&s, first, far, true);
    if (q->count >= 0 && q->count < end - first) {
        end = first + (uint32_t)q->count;
    }
    if (end - first <= LIMIT_READ_MEMBERS) { /* a longer range can only be counted */
        end = walk_names(&s, first, end, far, true);
    }
    out->first = q->reverse ? s.count - end : first;
    out->n = end - first;
}

/* ---- Finding and reading a range ---- */

/* Find the range of @args, which are a key and two bounds. Returns false after replying with an error. */
static bool find_range(
    struct redis_call *c, const struct bytes *args, const struct range_query *q, struct range *out)
{
    bool swapped = q->reverse && q->kind != RANGE_BY_RANK;
    struct range_bound min = {0}, max = {0};
    const char *error = parse_range_bound(q->kind, args[swapped ? 2 : 1], &min);
    if (error == NULL) {
        error = parse_range_bound(q->kind, args[swapped ? 1 : 2], &max);
    }
    if (error != NULL) {
        resp_error(c->out, error);
        return false;
    }
    *out = (struct range){.reverse = q->reverse};
    if (!container_read(c, args[0], VALUE_ZSET, &out->set)) {
        return false;
    }
    struct value *set = out->set.value;
    if (set == NULL) {
        return true;
    }
    if (q->kind == RANGE_BY_NAME && scores_differ(set)) {
        find_names_among_scores(c, q, q->reverse ? max : min, q->reverse ? min : max, out);
        return true;
    }
    uint32_t first = rank_of_bound(set, q->kind, min, false), end = rank_of_bound(set, q->kind, max, true);
    out->first = q->reverse && q->kind == RANGE_BY_RANK ? set_count(set) - end : first;
    out->n = end > first ? end - first : 0;
    if (q->kind != RANGE_BY_RANK) {
        limit_range(out, q->offset, q->count);
    }
    return true;
}

/* Return the members of @range in its direction, or NULL after replying with an error that ends with @advice.
 * The caller frees the result. */
static struct set_member *read_range(struct redis_call *c, const struct range *range, const char *advice)
{
    uint32_t n = range->n;
    if (!container_afford(c, n, 0, advice)) {
        return NULL;
    }
    struct set_member *members = xmalloc((n + (size_t)1) * sizeof *members);
    if (n > 0) {
        set_range(range->set.value, range->first, n, members);
    }
    if (!container_afford(c, 0, zset_name_bytes(members, n), advice)) {
        free(members);
        return NULL;
    }
    for (uint32_t i = 0; range->reverse && i < n / 2; i++) {
        struct set_member m = members[i];
        members[i] = members[n - 1 - i];
        members[n - 1 - i] = m;
    }
    return members;
}

/* ---- Counting ---- */

static void count_range(struct redis_call *c, enum range_kind kind)
{
    struct range range;
    if (find_range(c, c->args + 1, &(struct range_query){.kind = kind, .count = -1}, &range)) {
        resp_integer(c->out, range.n);
    }
}

void redis_zcount(struct redis_call *c)
{
    count_range(c, RANGE_BY_SCORE);
}

void redis_zlexcount(struct redis_call *c)
{
    count_range(c, RANGE_BY_NAME);
}

/* ---- ZRANGE and its kin ---- */

/* Parse the options from argument @at on. Returns NULL, or the error to reply with. */
static const char *parse_range_options(const struct redis_call *c, uint32_t at, struct range_query *q)
{
    bool stores = c->command->run == redis_zrangestore;
    bool general =
        stores || c->command->run == redis_zrange; /* the names of the others say kind and direction */
    for (q->count = -1; at < c->n; at++) {
        struct bytes word = c->args[at];
        if (!stores && redis_word_is(word, "withscores")) {
            q->with_scores = true;
        } else if (redis_word_is(word, "limit") && at + 2 < c->n) {
            if (!redis_parse_integer(c->args[at + 1], &q->offset) ||
                !redis_parse_integer(c->args[at + 2], &q->count)) {
                return redis_error_integer;
            }
            at += 2;
        } else if (general && !q->reverse && redis_word_is(word, "rev")) {
            q->reverse = true;
        } else if (general && q->kind == RANGE_BY_RANK && redis_word_is(word, "byscore")) {
            q->kind = RANGE_BY_SCORE;
        } else if (general && q->kind == RANGE_BY_RANK && redis_word_is(word, "bylex")) {
            q->kind = RANGE_BY_NAME;
        } else {
            return redis_error_syntax;
        }
    }
    if (q->count != -1 && q->kind == RANGE_BY_RANK) {
        return "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX";
    }
    if (q->with_scores && q->kind == RANGE_BY_NAME) {
        return "ERR syntax error, WITHSCORES not supported in combination with BYLEX";
    }
    return NULL;
}

/* Like find_range, for the key in argument @key_at, with the options after the bounds. */
static bool find_range_with_options(
    struct redis_call *c, uint32_t key_at, struct range_query *q, struct range *out)
{
    const char *error = parse_range_options(c, key_at + 3, q);
    if (error != NULL) {
        resp_error(c->out, error);
        return false;
    }
    return find_range(c, c->args + key_at, q, out);
}

static void reply_range(struct redis_call *c, enum range_kind kind, bool reverse)
{
    struct range_query q = {.kind = kind, .reverse = reverse};
    struct range range;
    if (!find_range_with_options(c, 1, &q, &range)) {
        return;
    }
    struct set_member *members = read_range(c, &range, "ask for a smaller range, or use LIMIT, ZSCAN or SQL");
    if (members != NULL) {
        container_reply_members(c, members, range.n, q.with_scores);
    }
    free(members);
}

void redis_zrange(struct redis_call *c)
{
    reply_range(c, RANGE_BY_RANK, false);
}

void redis_zrevrange(struct redis_call *c)
{
    reply_range(c, RANGE_BY_RANK, true);
}

void redis_zrangebyscore(struct redis_call *c)
{
    reply_range(c, RANGE_BY_SCORE, false);
}

void redis_zrevrangebyscore(struct redis_call *c)
{
    reply_range(c, RANGE_BY_SCORE, true);
}

void redis_zrangebylex(struct redis_call *c)
{
    reply_range(c, RANGE_BY_NAME, false);
}

void redis_zrevrangebylex(struct redis_call *c)
{
    reply_range(c, RANGE_BY_NAME, true);
}

void redis_zrangestore(struct redis_call *c)
{
    static const char advice[] = "store a smaller range, or use LIMIT or SQL";
    struct range_query q = {.kind = RANGE_BY_RANK};
    struct range range;
    if (!find_range_with_options(c, 2, &q, &range) || !container_may_store(c, range.n)) {
        return;
    }
    struct set_member *members = read_range(c, &range, advice);
    if (members != NULL) {
        zset_store(c, members, range.n);
    }
    free(members);
}

/* ---- Removing ---- */

typedef void range_reply_function(
    struct redis_call *c, const struct range *range, const struct set_member *removed);

static void remove_named_members(
    struct redis_call *c, const struct range *range, const struct set_member *members)
{
    struct set_member *changes = xmalloc((range->n + (size_t)1) * sizeof *changes);
    for (uint32_t i = 0; i < range->n; i++) {
        changes[i] = (struct set_member){.name = members[i].name, .score = SET_ABSENT};
    }
    container_change(c, &range->set, changes, range->n, (struct bytes){0});
    free(changes);
}

static void remove_range(struct redis_call *c, const struct range *range, range_reply_function *reply)
{
    static const char advice[] = "remove the members in steps, or use SQL";
    if (!container_afford_changes(c, range->n, advice)) {
        return;
    }
    struct set_member *members = read_range(c, range, advice);
    if (members == NULL) {
        return;
    }
    struct value *names_owner = range->n > 0 ? value_ref(range->set.value) : NULL;
    remove_named_members(c, range, members);
    reply(c, range, members);
    value_unref(names_owner);
    free(members);
}

static void reply_removed_count(
    struct redis_call *c, const struct range *range, const struct set_member *removed)
{
    resp_integer(c->out, range->n);
}

static void remove_range_by(struct redis_call *c, enum range_kind kind)
{
    struct range range;
    if (find_range(c, c->args + 1, &(struct range_query){.kind = kind, .count = -1}, &range)) {
        transaction_rely_on_copy(c->t, range.set.key);
        remove_range(c, &range, reply_removed_count);
    }
}

void redis_zremrangebyrank(struct redis_call *c)
{
    remove_range_by(c, RANGE_BY_RANK);
}

void redis_zremrangebyscore(struct redis_call *c)
{
    remove_range_by(c, RANGE_BY_SCORE);
}

void redis_zremrangebylex(struct redis_call *c)
{
    remove_range_by(c, RANGE_BY_NAME);
}

/* ---- Popping ---- */

/* Find up to @count members at one end of @key. Returns false after replying with an error. */
static bool find_range_at_end(
    struct redis_call *c, struct bytes key, bool highest, int64_t count, struct range *out)
{
    *out = (struct range){.reverse = highest};
    if (!container_read(c, key, VALUE_ZSET, &out->set)) {
        return false;
    }
    out->n = set_count(out->set.value);
    limit_range(out, 0, count);
    return true;
}

static void reply_scored_pair(struct resp_writer *out, struct set_member m)
{
    resp_array(out, 2);
    resp_bulk(out, m.name);
    container_reply_score(out, m.score);
}

static void reply_popped(struct redis_call *c, const struct range *range, const struct set_member *removed)
{
    if (c->n == 2 && range->n == 1) {
        reply_scored_pair(c->out, removed[0]);
    } else {
        container_reply_members(c, removed, range->n, true);
    }
}

static void pop_members(struct redis_call *c, bool highest)
{
    int64_t count = 1;
    struct range range;
    if (c->n > 3) {
        resp_error(c->out, redis_error_syntax);
    } else if (c->n == 3 && (!redis_parse_integer(c->args[2], &count) || count < 0)) {
        resp_error(c->out, "ERR value is out of range, must be positive");
    } else if (find_range_at_end(c, c->args[1], highest, count, &range)) {
        remove_range(c, &range, reply_popped);
    }
}

void redis_zpopmin(struct redis_call *c)
{
    pop_members(c, false);
}

void redis_zpopmax(struct redis_call *c)
{
    pop_members(c, true);
}

static void reply_popped_with_key(
    struct redis_call *c, const struct range *range, const struct set_member *removed)
{
    resp_array(c->out, 2);
    container_reply_key(c, range->set.key);
    resp_array(c->out, range->n);
    for (uint32_t i = 0; i < range->n; i++) {
        reply_scored_pair(c->out, removed[i]);
    }
}

/* Parse what follows the keys of ZMPOP. Returns NULL, or the error to reply with. */
static const char *parse_zmpop(const struct redis_call *c, bool *highest, int64_t *count)
{
    int64_t keys;
    if (!redis_parse_integer(c->args[1], &keys) || keys < 1) {
        return "ERR numkeys should be greater than 0";
    }
    if (keys >= c->n - 2) {
        return redis_error_syntax;
    }
    const struct bytes *rest = c->args + 2 + keys;
    uint32_t n = c->n - 2 - (uint32_t)keys;
    *highest = redis_word_is(rest[0], "max");
    if (!*highest && !redis_word_is(rest[0], "min")) {
        return redis_error_syntax;
    }
    bool counted = n >= 3 && redis_word_is(rest[1], "count");
    if (counted && (!redis_parse_integer(rest[2], count) || *count < 1)) {
        return "ERR count should be greater than 0";
    }
    return n == (counted ? 3 : 1) ? NULL : redis_error_syntax;
}

void redis_zmpop(struct redis_call *c)
{
    bool highest;
    int64_t count = 1;
    const char *error = parse_zmpop(c, &highest, &count);
    if (error != NULL) {
        resp_error(c->out, error);
        return;
    }
    uint32_t keys = redis_command_stated_keys(c->command, c->args, c->n);
    for (uint32_t i = 0; i < keys; i++) {
        struct range range;
        if (!find_range_at_end(c, c->args[2 + i], highest, count, &range)) {
            return;
        }
        if (range.n > 0) {
            remove_range(c, &range, reply_popped_with_key);
            return;
        }
    }
    resp_null_array(c->out);
}
