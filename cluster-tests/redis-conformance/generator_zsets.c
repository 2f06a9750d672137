/* The commands on sorted sets, for generator.c.
 *
 * Redis keeps a score of -0 only in its large format, so wide sequences store no such score. A range of names
 * is specified only if all scores are equal, so a script makes them equal before it runs such a command. */
#include "cluster-tests/redis-conformance/generator_family.h"

static void word_score(struct generator *g, struct step *step)
{
    static const char *const usual[] = {
        "0", "1", "1", "2", "3", "-1", "-2.5", "0.1", "0.2", "10", "1e3", "inf", "-inf"};
    static const char *const rare[] = {"+inf", "Infinity", "9007199254740993", "1700000000.123456", "1e17",
        "1.7e308", "-1234567890123456789012", "0.00012", "4e-320", "0x10", "+5", "007", ".5", "1e400",
        "1e-400", "nan", "", " 1", "1 ", "abc"};
    generator_add_text(g, step, generator_chance(g, 90) ? PICK(g, usual) : PICK(g, rare));
}

static void word_scored_members(struct generator *g, struct step *step)
{
    for (uint64_t n = 1 + generator_draw(g, 5); n > 0; n--) {
        word_score(g, step);
        generator_add_word(g, step, "<member>");
    }
}

static void word_zadd_options(struct generator *g, struct step *step)
{
    static const char *const options[] = {"NX", "XX", "GT", "lt", "CH", "ch"};
    for (uint64_t n = generator_draw(g, 3); n > 0; n--) {
        generator_add_text(g, step, PICK(g, options));
    }
}

static void word_rank(struct generator *g, struct step *step)
{
    static const char *const usual[] = {"0", "0", "1", "2", "3", "-1", "-1", "-2", "-3"};
    static const char *const rare[] = {
        "100", "-100", "9223372036854775807", "-9223372036854775808", "1.0", ""};
    generator_add_text(g, step, generator_chance(g, 92) ? PICK(g, usual) : PICK(g, rare));
}

static void word_score_bound(struct generator *g, struct step *step)
{
    static const char *const bounds[] = {
        "-inf", "-inf", "+inf", "+inf", "(-inf", "(inf", "(0", "(1", "(2", "(0.1", "-0", "("};
    if (generator_chance(g, 60)) {
        generator_add_text(g, step, PICK(g, bounds));
    } else {
        word_score(g, step);
    }
}

static void word_name_bound(struct generator *g, struct step *step)
{
    static const char *const bounds[] = {"-", "-", "-", "+", "+", "+", "[", "(", "[f", "(f", "[g", "(g", "[1",
        "(F", "[fz", "(field", "f", "+f"};
    generator_add_text(g, step, PICK(g, bounds));
}

/* Add a script that gives all members one score, and then runs the command in its arguments. */
static void word_levelling_script(struct generator *g, struct step *step)
{
    generator_add_text(g, step,
        "for _, m in ipairs(redis.call('ZRANGE', KEYS[1], 0, -1)) do redis.call('ZADD', KEYS[1], 7, m) end "
        "return redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))");
}

static void word_resp3_script(struct generator *g, struct step *step)
{
    generator_add_text(g, step, "redis.setresp(3) return redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))");
}

/* Add a script that scans a sorted set. It prints the scores anew: the texts that ZSCAN has in Redis for
 * whole numbers from 10^17 on depend on the key's format. */
static void word_scan_script(struct generator *g, struct step *step)
{
    generator_add_text(g, step,
        "local cursor, scores, all = '0', {}, redis.call('ZRANGE', KEYS[1], 0, -1) "
        "repeat local r = redis.call('ZSCAN', KEYS[1], cursor, 'COUNT', 3) cursor = r[1] "
        "for i = 1, #r[2], 2 do scores[r[2][i]] = string.format('%.17g', r[2][i + 1]) end "
        "until cursor == '0' "
        "for i, m in ipairs(all) do all[i] = scores[m] or 'missed' end return all");
}

static void word_maybe_limit(struct generator *g, struct step *step)
{
    if (generator_chance(g, 50)) {
        generator_add_text(g, step, "LIMIT");
        word_rank(g, step);
        word_rank(g, step);
    }
}

static void word_maybe_scores(struct generator *g, struct step *step)
{
    if (generator_chance(g, 70)) {
        generator_add_text(g, step, "WITHSCORES");
    }
}

static void word_maybe_rev(struct generator *g, struct step *step)
{
    if (generator_chance(g, 40)) {
        generator_add_text(g, step, "REV");
    }
}

/* Add a number of keys, which is rarely too small, and the keys. Returns how many keys were added. */
static uint64_t add_counted_zsets(struct generator *g, struct step *step)
{
    static const char *const numbers[] = {"1", "2", "3"}, *const odd[] = {"0", "-1", "1", "abc", ""};
    uint64_t n = 1 + generator_draw(g, 3);
    generator_add_text(g, step, generator_chance(g, 95) ? numbers[n - 1] : PICK(g, odd));
    for (uint64_t i = 0; i < n; i++) {
        generator_add_word(g, step, "<own>");
    }
    return n;
}

static void word_counted_zsets(struct generator *g, struct step *step)
{
    add_counted_zsets(g, step);
}

static void word_weighted_zsets(struct generator *g, struct step *step)
{
    static const char *const aggregates[] = {"SUM", "min", "MAX"};
    uint64_t n = add_counted_zsets(g, step);
    if (!g->wide && generator_chance(g, 50)) {
        generator_add_text(g, step, "WEIGHTS");
        for (; n > 0; n--) {
            word_score(g, step);
        }
    }
    if (generator_chance(g, 50)) {
        generator_add_text(g, step, "AGGREGATE");
        generator_add_text(g, step, PICK(g, aggregates));
    }
}

static const struct placeholder zset_placeholders[] = {
    {"<score>", word_score},
    {"<scored-members>", word_scored_members},
    {"<zadd-options>", word_zadd_options},
    {"<rank>", word_rank},
    {"<bound>", word_score_bound},
    {"<name>", word_name_bound},
    {"<level>", word_levelling_script},
    {"<resp3>", word_resp3_script},
    {"<scan-script>", word_scan_script},
    {"<limit>", word_maybe_limit},
    {"<scores>", word_maybe_scores},
    {"<rev>", word_maybe_rev},
    {"<zsets>", word_counted_zsets},
    {"<weighted-zsets>", word_weighted_zsets},
    {NULL, NULL},
};

static const struct form zset_forms[] = {
    {50, "ZADD <own> <scored-members>", 0, 0, 0},
    {14, "ZADD <own> <zadd-options> <scored-members>", 0, 0, 0},
    {8, "ZADD <own> <zadd-options> INCR <score> <member>", 0, 0, 0},
    {12, "ZINCRBY <own> <score> <member>", 0, 0, 0},
    {8, "ZREM <own> <members>", 0, 0, 0},
    {3, "ZCARD <own>", 0, 0, 0},
    {4, "ZSCORE <own> <member>", 0, 0, 0},
    {3, "ZMSCORE <own> <members>", 0, 0, 0},
    {4, "ZRANK <own> <member>", 0, 0, 0},
    {4, "ZREVRANK <own> <member>", 0, 0, 0},
    {5, "ZCOUNT <own> <bound> <bound>", 0, 0, 0},
    {12, "ZRANGE <own> 0 -1 WITHSCORES", 0, 0, 0},
    {6, "ZRANGE <own> <rank> <rank> <rev> <scores>", 0, 0, 0},
    {6, "ZRANGE <own> <bound> <bound> BYSCORE <rev> <limit> <scores>", 0, 0, 0},
    {3, "ZREVRANGE <own> <rank> <rank> <scores>", 0, 0, 0},
    {4, "ZRANGEBYSCORE <own> <bound> <bound> <scores> <limit>", 0, 0, 0},
    {4, "ZREVRANGEBYSCORE <own> <bound> <bound> <limit> <scores>", 0, 0, 0},
    {2, "ZRANGESTORE <target> <own> <rank> <rank> <rev>", 0, 0, 0},
    {2, "ZRANGESTORE <target> <own> <bound> <bound> BYSCORE <rev> <limit>", 0, 0, 0},
    {3, "ZREMRANGEBYRANK <own> <rank> <rank>", 0, 0, 0},
    {3, "ZREMRANGEBYSCORE <own> <bound> <bound>", 0, 0, 0},
    {2, "EVAL <level> 1 <own> ZLEXCOUNT <name> <name>", 0, 0, VERBATIM},
    {2, "EVAL <level> 1 <own> ZRANGE <name> <name> BYLEX <rev> <limit>", 0, 0, VERBATIM},
    {2, "EVAL <level> 1 <own> ZRANGEBYLEX <name> <name> <limit>", 0, 0, VERBATIM},
    {2, "EVAL <level> 1 <own> ZREVRANGEBYLEX <name> <name> <limit>", 0, 0, VERBATIM},
    {2, "EVAL <level> 1 <own> ZREMRANGEBYLEX <name> <name>", 0, 0, VERBATIM},
    {1, "EVAL <resp3> 1 <own> ZRANGE <rank> <rank> WITHSCORES", 0, 0, VERBATIM},
    {1, "EVAL <resp3> 1 <own> ZINCRBY <score> <member>", 0, 0, VERBATIM},
    {2, "ZPOPMIN <own>", 0, 0, 0},
    {2, "ZPOPMAX <own>", 0, 0, 0},
    {2, "ZPOPMIN <own> <rank>", 0, 0, 0},
    {2, "ZPOPMAX <own> <rank>", 0, 0, 0},
    {2, "ZMPOP <zsets> MIN", 0, 0, 0},
    {2, "ZMPOP <zsets> MAX COUNT <rank>", 0, 0, 0},
    {6, "ZUNION <weighted-zsets> <scores>", 0, 0, 0},
    {6, "ZINTER <weighted-zsets> <scores>", 0, 0, 0},
    {4, "ZDIFF <zsets> <scores>", 0, 0, 0},
    {3, "ZUNIONSTORE <target> <weighted-zsets>", 0, 0, 0},
    {2, "ZINTERSTORE <target> <weighted-zsets>", 0, 0, 0},
    {2, "ZDIFFSTORE <target> <zsets>", 0, 0, 0},
    {2, "ZINTERCARD <zsets>", 0, 0, 0},
    {2, "ZINTERCARD <zsets> LIMIT <rank>", 0, 0, 0},
    {2, "ZRANDMEMBER <same>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | NOT_IN_MULTI},
    {3, "ZRANDMEMBER <same> <count> <scores>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | NOT_IN_MULTI},
    {3, "EVAL <scan-script> 1 <own>", 0, 0, VERBATIM},
    {2, "SADD <target> <members>", 0, 0, NOT_MAPPED},
    {0},
};

const struct family family_zsets = {
    zset_forms, zset_placeholders, {0, "ZRANGE <same> 0 -1 WITHSCORES", 0, 0, 0}};
