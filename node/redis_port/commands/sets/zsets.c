/* The commands on sorted sets that name their members. They check for errors in the order of Redis. */
#include "node/redis_port/commands/sets/zsets.h"

#include <errno.h>
#include <stdlib.h>

#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"
#include "proto/maps/map_types.h"
#include "proto/maps/sums.h"

static const char fewer_members[] = "name fewer members in one command";

bool zset_parse_score(struct bytes text, double *out)
{
    errno = 0;
    return score_parse(text, out) && !(*out == 0 && errno == ERANGE);
}

uint64_t zset_name_bytes(const struct set_member *members, uint32_t n)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < n; i++) {
        bytes += members[i].name.len;
    }
    return bytes;
}

uint32_t *zset_first_of_names(const struct redis_call *c, const struct set_member *members, uint32_t n)
{
    size_t size = 2 * (size_t)n + 1;
    uint32_t *first = xcalloc(n + size, sizeof *first);
    uint32_t *table = first + n; /* open addressing; an element is an index plus 1, or 0 */
    for (uint32_t i = 0; n > 1 && i < n; i++) {
        size_t at = (bytes_hash(members[i].name, c->random) >> 32) * size >> 32;
        while (table[at] != 0 && !bytes_equal(members[table[at] - 1].name, members[i].name)) {
            at = at + 1 < size ? at + 1 : 0;
        }
        if (table[at] == 0) {
            table[at] = i + 1;
        }
        first[i] = table[at] - 1;
    }
    return first;
}

double *zset_find_scores(struct value *set, const struct set_member *members, uint32_t n)
{
    struct bytes *names = xmalloc((n + (size_t)1) * sizeof *names);
    double *scores = xmalloc((n + (size_t)1) * sizeof *scores);
    for (uint32_t i = 0; i < n; i++) {
        names[i] = members[i].name;
    }
    set_find_all(set, names, n, scores);
    free(names);
    return scores;
}

/* No score is stored as -0, as in the small sorted sets of Redis. */
static double stored_score(double score)
{
    return score == 0 ? 0 : score;
}

void zset_store(struct redis_call *c, struct set_member *members, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        members[i].score = stored_score(members[i].score);
    }
    if (container_store(c, c->args[1], VALUE_ZSET, set_change(NULL, VALUE_ZSET, members, n))) {
        resp_integer(c->out, n);
    }
}

/* ---- ZADD and ZINCRBY ---- */

struct zadd {
    bool nx, xx, gt, lt, ch, incr;
    const struct bytes *pairs; /* each a score and a member */
    uint32_t n;
};

static bool take_zadd_option(struct zadd *z, struct bytes word)
{
    static const char *const names[] = {"nx", "xx", "gt", "lt", "ch", "incr"};
    bool *const options[] = {&z->nx, &z->xx, &z->gt, &z->lt, &z->ch, &z->incr};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (redis_word_is(word, names[i])) {
            *options[i] = true;
            return true;
        }
    }
    return false;
}

/* Returns the index of the first argument after the options. */
static uint32_t take_zadd_options(struct zadd *z, const struct bytes *args, uint32_t n)
{
    uint32_t at = 2;
    while (at < n && take_zadd_option(z, args[at])) {
        at++;
    }
    return at;
}

bool redis_zadd_increments(const struct bytes *args, uint32_t n)
{
    struct zadd z = {0};
    take_zadd_options(&z, args, n);
    return z.incr;
}

/* Returns NULL, or the error to reply with. */
static const char *parse_zadd(const struct redis_call *c, struct zadd *z)
{
    uint32_t at = take_zadd_options(z, c->args, c->n);
    z->pairs = c->args + at;
    z->n = (c->n - at) / 2;
    if (z->n == 0 || (c->n - at) % 2 != 0) {
        return redis_error_syntax;
    }
    if (z->nx && z->xx) {
        return "ERR XX and NX options at the same time are not compatible";
    }
    if (z->nx + z->gt + z->lt > 1) {
        return "ERR GT, LT, and/or NX options at the same time are not compatible";
    }
    return z->incr && z->n > 1 ? "ERR INCR option supports a single increment-element pair" : NULL;
}

/* Do the options allow a member with the score @old, which may be SET_ABSENT, to get @score? */
static bool zadd_allows(const struct zadd *z, double old, double score)
{
    if (isnan(old)) {
        return !z->xx;
    }
    return !z->nx && !(z->gt && score <= old) && !(z->lt && score >= old);
}

/* Return @old, which may be SET_ABSENT, plus @by, whose text is @increment. With a @column (may be NULL),
 * that is the sum that the column gets: 0.1 + 0.2 is 0.3 in a numeric. */
static double add_to_score(const struct map_field *column, double old, double by, struct bytes increment)
{
    double score = isnan(old) ? by : old + by;
    char old_room[SCORE_TEXT_BYTES], sum_room[SUM_TEXT_BYTES];
    double stored;
    if (column == NULL || !column->merge->adds) {
        bool rounds = column != NULL && isfinite(score) &&
                      score_parse(map_round_text(column, score_print(score, old_room), sum_room), &stored);
        return rounds ? stored : score;
    }
    uint32_t type = column->def->type_oid;
    bool is_integer = type == MAP_TYPE_INT2 || type == MAP_TYPE_INT4 || type == MAP_TYPE_INT8;
    struct sum sum;
    if (!is_integer && sum_parse(column, increment, true, &sum) &&
        score_parse(
            sum_apply(column, score_print(isnan(old) ? 0 : old, old_room), &sum, sum_room), &stored)) {
        return stored;
    }
    return column->merge->bound != BOUND_NONE && score < 0 ? 0 : score;
}

static void zadd_increment(
    struct redis_call *c, const struct zadd *z, const struct container *set, struct set_member m)
{
    char room[SCORE_TEXT_BYTES];
    struct bytes increment = score_print(m.score, room);
    double old = set_find(set->value, m.name), by = m.score;
    const struct map *map = transaction_map(c->t, set->key);
    const struct map_field *column = map != NULL ? map_value_field(map) : NULL;
    double score = add_to_score(column, old, by, increment);
    if (column != NULL && !column->merge->adds && score != (isnan(old) ? by : old + by)) {
        transaction_rely_on_type(c->t);
    }
    if (!zadd_allows(z, old, score)) {
        resp_null(c->out);
        return;
    }
    if (isnan(score)) {
        resp_error(c->out, "ERR resulting score is not a number (NaN)");
        return;
    }
    m.score = stored_score(score);
    /* A column may notice an increment that is too small for a double. */
    bool changes = score != old || (by != 0 && column != NULL);
    if (changes) {
        container_change(c, set, &m, 1, increment);
    }
    container_reply_score(c->out, score);
}

/* Give the members their scores, one after the other, since a name may repeat. @members is overwritten. */
static void zadd_members(
    struct redis_call *c, const struct zadd *z, const struct container *set, struct set_member *members)
{
    uint32_t *first = zset_first_of_names(c, members, z->n), counted = 0, n_changes = 0;
    double *old = zset_find_scores(set->value, members, z->n);
    for (uint32_t i = 0; i < z->n; i++) {
        double score = stored_score(members[i].score);
        members[i].score = old[i];
        double *now = &members[first[i]].score; /* a name's first place has its score so far */
        if (score != *now && zadd_allows(z, *now, score)) {
            if (z->ch || isnan(*now)) {
                counted++;
            }
            *now = score;
        }
    }
    const struct map *map = transaction_map(c->t, set->key);
    bool writes_equal =
        !z->nx && !z->gt && !z->lt && (map_compares_value(map) || (!z->xx && map_may_reinsert_members(map)));
    for (uint32_t i = 0; i < z->n; i++) {
        if (!isnan(members[i].score) && (members[i].score != old[i] || (writes_equal && first[i] == i))) {
            members[n_changes++] = members[i];
        }
    }
    if (n_changes < z->n) {
        transaction_rely_on_copy(c->t, set->key);
    }
    container_change(c, set, members, n_changes, (struct bytes){0});
    resp_integer(c->out, counted);
    free(old);
    free(first);
}

static bool parse_zadd_pairs(struct redis_call *c, const struct zadd *z, struct set_member *members)
{
    for (size_t i = 0; i < z->n; i++) {
        members[i].name = z->pairs[2 * i + 1];
        if (!zset_parse_score(z->pairs[2 * i], &members[i].score)) {
            resp_error(c->out, redis_error_float);
            return false;
        }
    }
    return true;
}

static void run_zadd(struct redis_call *c, struct zadd *z)
{
    const char *error = parse_zadd(c, z);
    if (error != NULL) {
        resp_error(c->out, error);
        return;
    }
    if (!container_afford_changes(c, z->n, fewer_members)) {
        return;
    }
    struct set_member *members = xmalloc(z->n * sizeof *members);
    struct container set;
    if (parse_zadd_pairs(c, z, members) && container_read(c, c->args[1], VALUE_ZSET, &set)) {
        if (z->incr) {
            zadd_increment(c, z, &set, members[0]);
        } else {
            zadd_members(c, z, &set, members);
        }
    }
    free(members);
}

void redis_zadd(struct redis_call *c)
{
    run_zadd(c, &(struct zadd){0});
}

void redis_zincrby(struct redis_call *c)
{
    run_zadd(c, &(struct zadd){.incr = true});
}

/* ---- The others ---- */

void redis_zrem(struct redis_call *c)
{
    uint32_t n = c->n - 2, removed = 0;
    struct container set;
    if (!container_read(c, c->args[1], VALUE_ZSET, &set) || !container_afford_changes(c, n, fewer_members)) {
        return;
    }
    struct set_member *members = xmalloc(n * sizeof *members);
    for (uint32_t i = 0; i < n; i++) {
        members[i] = (struct set_member){.name = c->args[2 + i], .score = SET_ABSENT};
    }
    uint32_t *first = zset_first_of_names(c, members, n);
    double *old = zset_find_scores(set.value, members, n);
    for (uint32_t i = 0; i < n; i++) {
        if (first[i] == i && !isnan(old[i])) {
            members[removed++] = members[i];
        }
    }
    if (removed < n) {
        transaction_rely_on_copy(c->t, set.key);
    }
    container_change(c, &set, members, removed, (struct bytes){0});
    resp_integer(c->out, removed);
    free(old);
    free(first);
    free(members);
}

void redis_zcard(struct redis_call *c)
{
    container_reply_count(c, VALUE_ZSET);
}

void redis_zscore(struct redis_call *c)
{
    struct container set;
    if (container_read_named(c, VALUE_ZSET, &set)) {
        container_reply_score(c->out, set_find(set.value, c->args[2]));
    }
}

void redis_zmscore(struct redis_call *c)
{
    uint32_t n = c->n - 2;
    struct container set;
    if (!container_read_named(c, VALUE_ZSET, &set) || !container_afford_changes(c, n, fewer_members)) {
        return;
    }
    double *scores = xmalloc(n * sizeof *scores);
    set_find_all(set.value, c->args + 2, n, scores);
    resp_array(c->out, n);
    for (uint32_t i = 0; i < n; i++) {
        container_reply_score(c->out, scores[i]);
    }
    free(scores);
}

static void reply_rank(struct redis_call *c, bool reverse)
{
    struct container set;
    bool with_score = c->n == 4;
    if (c->n > 4) {
        redis_error_arity(c->out, c->command);
        return;
    }
    if (with_score && !redis_word_is(c->args[3], "withscore")) {
        resp_error(c->out, redis_error_syntax);
        return;
    }
    if (!container_read(c, c->args[1], VALUE_ZSET, &set)) {
        return;
    }
    struct set_member m = {.name = c->args[2], .score = set_find(set.value, c->args[2])};
    if (isnan(m.score) && with_score) {
        resp_null_array(c->out);
        return;
    }
    if (isnan(m.score)) {
        resp_null(c->out);
        return;
    }
    if (m.name.len == 0) {
        m.name = bytes_from_text(""); /* for set_rank, data NULL is no name */
    }
    uint32_t rank = set_rank(set.value, m, false);
    if (with_score) {
        resp_array(c->out, 2);
    }
    resp_integer(c->out, reverse ? set_count(set.value) - 1 - rank : rank);
    if (with_score) {
        container_reply_score(c->out, m.score);
    }
}

void redis_zrank(struct redis_call *c)
{
    reply_rank(c, false);
}

void redis_zrevrank(struct redis_call *c)
{
    reply_rank(c, true);
}
