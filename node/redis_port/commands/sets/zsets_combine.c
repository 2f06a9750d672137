/* ZUNION, ZINTER, ZDIFF and their kin. An input may be a plain set, whose members then have the score 1.
 *
 * The order of additions can change a sum of doubles. Redis takes the smallest input first, and so does this
 * file. Errors are checked in the order of Redis. */
#include <stdlib.h>

#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/sets/zsets.h"
#include "proto/base/alloc.h"

enum combine_operation { COMBINE_UNION, COMBINE_INTER, COMBINE_DIFF };
enum combine_output { COMBINE_TO_REPLY, COMBINE_TO_KEY, COMBINE_TO_COUNT };
enum combine_aggregate { AGGREGATE_SUM, AGGREGATE_MIN, AGGREGATE_MAX };

struct combine_input {
    struct value *set; /* borrowed; may be NULL */
    bool has_scores;
    uint32_t position; /* among the inputs of the command */
    double weight;
};

struct combination {
    enum combine_operation operation;
    enum combine_output output;
    enum combine_aggregate aggregate;
    bool with_scores;
    int64_t limit; /* of ZINTERCARD; 0: none */
    struct combine_input *inputs;
    uint32_t n_inputs;
    struct set_member *members; /* the result, in any order */
    uint32_t n;
};

static const char combine_advice[] = "combine smaller keys, or use SQL";

/* ---- Arguments ---- */

/* Returns false after replying with an error. */
static bool read_combine_inputs(struct redis_call *c, struct combination *k)
{
    const struct bytes *keys = c->args + c->command->first_key;
    int64_t stated;
    if (!redis_parse_integer(keys[-1], &stated)) {
        resp_error(c->out, redis_error_integer);
        return false;
    }
    if (stated < 1) {
        resp_error_of(c->out, "ERR at least 1 input key is needed for '%s' command", c->command->name);
        return false;
    }
    k->n_inputs = redis_command_stated_keys(c->command, c->args, c->n);
    if (k->n_inputs == 0) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    k->inputs = xmalloc(k->n_inputs * sizeof *k->inputs);
    for (uint32_t i = 0; i < k->n_inputs; i++) {
        struct transaction_value found;
        transaction_get_members(c->t, keys[i], &found);
        if (found.value != NULL && !value_type_is_set(found.type)) {
            resp_error(c->out, redis_error_wrongtype);
            return false;
        }
        k->inputs[i] = (struct combine_input){
            .set = found.value, .has_scores = found.type == VALUE_ZSET, .position = i, .weight = 1};
    }
    return true;
}

static bool parse_aggregate(struct bytes word, enum combine_aggregate *out)
{
    static const char *const names[] = {
        [AGGREGATE_SUM] = "sum", [AGGREGATE_MIN] = "min", [AGGREGATE_MAX] = "max"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (redis_word_is(word, names[i])) {
            *out = (enum combine_aggregate)i;
            return true;
        }
    }
    return false;
}

/* Returns NULL, or the error to reply with. */
static const char *parse_combine_options(const struct redis_call *c, struct combination *k)
{
    bool weighs = k->operation != COMBINE_DIFF && k->output != COMBINE_TO_COUNT;
    for (uint32_t at = (uint32_t)c->command->first_key + k->n_inputs; at < c->n;) {
        struct bytes word = c->args[at++];
        if (weighs && c->n - at >= k->n_inputs && redis_word_is(word, "weights")) {
            for (uint32_t i = 0; i < k->n_inputs; i++) {
                if (!zset_parse_score(c->args[at++], &k->inputs[i].weight)) {
                    return "ERR weight value is not a float";
                }
            }
        } else if (weighs && at < c->n && redis_word_is(word, "aggregate")) {
            if (!parse_aggregate(c->args[at++], &k->aggregate)) {
                return redis_error_syntax;
            }
        } else if (k->output == COMBINE_TO_COUNT && at < c->n && redis_word_is(word, "limit")) {
            if (!redis_parse_integer(c->args[at++], &k->limit) || k->limit < 0) {
                return "ERR LIMIT can't be negative";
            }
        } else if (k->output == COMBINE_TO_REPLY && redis_word_is(word, "withscores")) {
            k->with_scores = true;
        } else {
            return redis_error_syntax;
        }
    }
    return NULL;
}

/* ---- Scores ---- */

/* The result is NaN for infinity times 0. */
static double weighted_score(const struct combine_input *input, double score)
{
    return input->weight * (input->has_scores ? score : 1);
}

static double zero_for_nan(double score)
{
    return isnan(score) ? 0 : score;
}

static double aggregate_scores(enum combine_aggregate aggregate, double so_far, double next)
{
    if (aggregate == AGGREGATE_SUM) {
        return zero_for_nan(so_far + next);
    }
    bool replaces = aggregate == AGGREGATE_MIN ? next < so_far : next > so_far;
    return replaces ? next : so_far;
}

/* ---- Combining ---- */

static int compare_input_sizes(const void *left, const void *right)
{
    const struct combine_input *a = left, *b = right;
    if (set_count(a->set) != set_count(b->set)) {
        return set_count(a->set) < set_count(b->set) ? -1 : 1;
    }
    return a->position < b->position ? -1 : 1;
}

/* Put all members of the first @n_listed inputs into k->members, with their weighted scores. The caller may
 * look up each of them in each other input. Returns false after replying with an error if that is too
 * much. */
static bool list_combine_inputs(struct redis_call *c, struct combination *k, uint32_t n_listed)
{
    uint64_t listed = 0, bytes = 0;
    for (uint32_t i = 0; i < k->n_inputs; i++) {
        struct value *set = k->inputs[i].set;
        if (i < n_listed) {
            listed += set_count(set);
        } else if (set != NULL && !value_is_tree(set)) {
            bytes += set->len; /* a search may read all of a flat value */
        }
    }
    uint32_t uses = k->n_inputs > n_listed ? k->n_inputs - n_listed : 1;
    if (!container_afford_lookups(c, listed * uses, combine_advice)) {
        return false;
    }
    k->members = xmalloc((listed + 1) * sizeof *k->members);
    for (const struct combine_input *input = k->inputs; input < k->inputs + n_listed; input++) {
        uint32_t end = k->n + set_count(input->set);
        set_range(input->set, 0, end - k->n, k->members + k->n);
        for (; k->n < end; k->n++) {
            k->members[k->n].score = zero_for_nan(weighted_score(input, k->members[k->n].score));
        }
    }
    return listed == 0 ||
           container_afford(c, 0, bytes + zset_name_bytes(k->members, k->n) * uses, combine_advice);
}

/* Merge the members that have the same name. */
static void unite_members(const struct redis_call *c, struct combination *k)
{
    uint32_t *first = zset_first_of_names(c, k->members, k->n), kept = 0;
    for (uint32_t i = 0; i < k->n; i++) {
        if (first[i] != i) {
            double *score = &k->members[first[i]].score;
            *score = aggregate_scores(k->aggregate, *score, k->members[i].score);
        }
    }
    for (uint32_t i = 0; i < k->n; i++) {
        if (first[i] == i) {
            k->members[kept++] = k->members[i];
        }
    }
    k->n = kept;
    free(first);
}

/* Keep the members that @input has, or for a difference those that it lacks. */
static void filter_members(struct combination *k, const struct combine_input *input)
{
    double *scores = zset_find_scores(input->set, k->members, k->n);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < k->n; i++) {
        struct set_member m = k->members[i];
        if (k->operation == COMBINE_INTER && !isnan(scores[i])) {
            m.score = aggregate_scores(k->aggregate, m.score, weighted_score(input, scores[i]));
            k->members[kept++] = m;
        } else if (k->operation == COMBINE_DIFF && isnan(scores[i])) {
            k->members[kept++] = m;
        }
    }
    k->n = kept;
    free(scores);
}

/* Returns false after replying with an error. */
static bool combine_inputs(struct redis_call *c, struct combination *k)
{
    if (k->operation != COMBINE_DIFF) {
        qsort(k->inputs, k->n_inputs, sizeof *k->inputs, compare_input_sizes);
    }
    if (!list_combine_inputs(c, k, k->operation == COMBINE_UNION ? k->n_inputs : 1)) {
        return false;
    }
    if (k->operation == COMBINE_UNION) {
        unite_members(c, k);
        return true;
    }
    for (uint32_t i = 1; i < k->n_inputs && k->n > 0; i++) {
        filter_members(k, &k->inputs[i]);
    }
    return true;
}

static int compare_combined_members(const void *left, const void *right)
{
    return set_member_compare(*(const struct set_member *)left, *(const struct set_member *)right);
}

static void output_combination(struct redis_call *c, struct combination *k)
{
    if (k->output == COMBINE_TO_KEY) {
        if (container_may_store(c, k->n)) {
            zset_store(c, k->members, k->n);
        }
    } else if (k->output == COMBINE_TO_COUNT) {
        resp_integer(c->out, k->limit > 0 && k->limit < k->n ? k->limit : k->n);
    } else {
        qsort(k->members, k->n, sizeof *k->members, compare_combined_members);
        container_reply_members(c, k->members, k->n, k->with_scores);
    }
}

static void run_combination(
    struct redis_call *c, enum combine_operation operation, enum combine_output output)
{
    struct combination k = {.operation = operation, .output = output};
    if (read_combine_inputs(c, &k)) {
        const char *error = parse_combine_options(c, &k);
        if (error != NULL) {
            resp_error(c->out, error);
        } else if (combine_inputs(c, &k)) {
            output_combination(c, &k);
        }
    }
    free(k.members);
    free(k.inputs);
}

void redis_zunion(struct redis_call *c)
{
    run_combination(c, COMBINE_UNION, COMBINE_TO_REPLY);
}

void redis_zunionstore(struct redis_call *c)
{
    run_combination(c, COMBINE_UNION, COMBINE_TO_KEY);
}

void redis_zinter(struct redis_call *c)
{
    run_combination(c, COMBINE_INTER, COMBINE_TO_REPLY);
}

void redis_zinterstore(struct redis_call *c)
{
    run_combination(c, COMBINE_INTER, COMBINE_TO_KEY);
}

void redis_zintercard(struct redis_call *c)
{
    run_combination(c, COMBINE_INTER, COMBINE_TO_COUNT);
}

void redis_zdiff(struct redis_call *c)
{
    run_combination(c, COMBINE_DIFF, COMBINE_TO_REPLY);
}

void redis_zdiffstore(struct redis_call *c)
{
    run_combination(c, COMBINE_DIFF, COMBINE_TO_KEY);
}
