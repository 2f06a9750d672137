/* The commands on sets, for generator.c. The order of a set is not specified. */
#include "cluster-tests/redis-conformance/generator_family.h"

/* Add one to three keys. */
static void word_sets(struct generator *g, struct step *step)
{
    for (uint64_t n = 1 + generator_draw(g, 3); n > 0; n--) {
        generator_add_word(g, step, "<own>");
    }
}

/* Add a number of keys, which is rarely too small, and the keys. */
static void word_counted_sets(struct generator *g, struct step *step)
{
    static const char *const numbers[] = {"1", "2", "3"}, *const odd[] = {"0", "-1", "1", "abc", ""};
    uint64_t n = 1 + generator_draw(g, 3);
    generator_add_text(g, step, generator_chance(g, 92) ? numbers[n - 1] : PICK(g, odd));
    for (; n > 0; n--) {
        generator_add_word(g, step, "<own>");
    }
}

/* Add a script that pops members and puts them back, so that the servers keep the same set. */
static void word_pop_script(struct generator *g, struct step *step)
{
    generator_add_text(g, step,
        "local popped, added = redis.call('SPOP', KEYS[1], ARGV[1]), 0 "
        "local left = redis.call('SCARD', KEYS[1]) "
        "for _, m in ipairs(popped) do added = added + redis.call('SADD', KEYS[1], m) end "
        "return {#popped, left, added}");
}

static const struct placeholder set_placeholders[] = {
    {"<sets>", word_sets},
    {"<counted-sets>", word_counted_sets},
    {"<pop-script>", word_pop_script},
    {NULL, NULL},
};

#define ANY_ORDER COMPARE_ANY_ORDER, COMPARE_ANY_ORDER
static const struct form set_forms[] = {
    {30, "SADD <own> <members>", 0, 0, 0},
    {12, "SREM <own> <members>", 0, 0, 0},
    {5, "SCARD <own>", 0, 0, 0},
    {6, "SISMEMBER <own> <member>", 0, 0, 0},
    {5, "SMISMEMBER <own> <members>", 0, 0, 0},
    {6, "SMEMBERS <own>", ANY_ORDER, 0},
    {8, "SMOVE <own> <own> <member>", 0, 0, 0},
    {6, "SINTER <sets>", ANY_ORDER, 0},
    {5, "SUNION <sets>", ANY_ORDER, 0},
    {6, "SDIFF <sets>", ANY_ORDER, 0},
    {3, "SINTERSTORE <target> <sets>", 0, 0, 0},
    {4, "SUNIONSTORE <target> <sets>", 0, 0, 0},
    {3, "SDIFFSTORE <target> <sets>", 0, 0, 0},
    {3, "SINTERCARD <counted-sets>", 0, 0, 0},
    {3, "SINTERCARD <counted-sets> LIMIT <count>", 0, 0, 0},
    {5, "SSCAN <own> 0 <scan-options>", COMPARE_SCANNED, COMPARE_SCANNED, 0},
    {1, "SSCAN <own> <integer> <scan-options>", COMPARE_KIND, COMPARE_KIND, 0},
    {2, "SRANDMEMBER <same>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | NOT_IN_MULTI},
    {4, "SRANDMEMBER <same> <count>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | NOT_IN_MULTI},
    {1, "SPOP <same>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | DIVERGES | NOT_IN_MULTI},
    {2, "SPOP <same> <count>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | DIVERGES | NOT_IN_MULTI},
    {4, "EVAL <pop-script> 1 <own> <count>", 0, 0, VERBATIM},
    {0},
};

const struct family family_sets = {set_forms, set_placeholders, {0, "SMEMBERS <same>", ANY_ORDER, 0}};
