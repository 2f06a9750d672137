/* The commands on lists, for generator.c. */
#include "cluster-tests/redis-conformance/generator_family.h"

/* Add an item, mostly one of three, so that lists have many equal ones. */
static void word_item(struct generator *g, struct step *step)
{
    static const char *const items[] = {"a", "a", "a", "b", "b", "", "<value>"};
    generator_add_word(g, step, PICK(g, items));
}

static void word_items(struct generator *g, struct step *step)
{
    for (uint64_t n = 1 + generator_draw(g, 7); n > 0; n--) {
        word_item(g, step);
    }
}

/* The lowest integer is left out: as the RANK of LPOS, it overflows in Redis. */
static void word_list_index(struct generator *g, struct step *step)
{
    static const char *const near[] = {
        "0", "0", "1", "1", "2", "3", "4", "6", "9", "-1", "-1", "-2", "-3", "-4", "-6", "-9"};
    static const char *const far[] = {
        "100", "-100", "4294967296", "9223372036854775807", "-9223372036854775807", "abc", "1.0", ""};
    generator_add_text(g, step, generator_chance(g, 88) ? PICK(g, near) : PICK(g, far));
}

static void word_list_side(struct generator *g, struct step *step)
{
    static const char *const sides[] = {"LEFT", "RIGHT", "left", "Right"};
    generator_add_text(g, step, PICK(g, sides));
}

static void word_lpos_options(struct generator *g, struct step *step)
{
    static const char *const names[] = {"RANK", "rank", "COUNT", "MAXLEN"};
    static const char *const counts[] = {"0", "1", "2", "5"};
    for (uint64_t n = 1 + generator_draw(g, 4); n > 0; n--) {
        uint64_t which = generator_draw(g, 4);
        generator_add_text(g, step, names[which]);
        generator_add_word(g, step, which < 2 || generator_chance(g, 15) ? "<index>" : PICK(g, counts));
    }
}

static const struct placeholder list_placeholders[] = {
    {"<item>", word_item},
    {"<items>", word_items},
    {"<index>", word_list_index},
    {"<side>", word_list_side},
    {"<lpos-options>", word_lpos_options},
    {NULL, NULL},
};

static const struct form list_forms[] = {
    {14, "RPUSH <own> <items>", 0, 0, 0},
    {14, "LPUSH <own> <items>", 0, 0, 0},
    {3, "LPUSHX <own> <items>", 0, 0, 0},
    {3, "RPUSHX <own> <items>", 0, 0, 0},
    {3, "LPOP <own>", 0, 0, 0},
    {3, "RPOP <own>", 0, 0, 0},
    {4, "LPOP <own> <index>", 0, 0, 0},
    {4, "RPOP <own> <index>", 0, 0, 0},
    {3, "LLEN <own>", 0, 0, 0},
    {5, "LINDEX <own> <index>", 0, 0, 0},
    {8, "LRANGE <own> <index> <index>", 0, 0, 0},
    {5, "LSET <own> <index> <item>", 0, 0, 0},
    {3, "LINSERT <own> BEFORE <item> <item>", 0, 0, 0},
    {3, "LINSERT <own> after <item> <item>", 0, 0, 0},
    {8, "LREM <own> <index> <item>", 0, 0, 0},
    {5, "LTRIM <own> <index> <index>", 0, 0, 0},
    {3, "LPOS <own> <item>", 0, 0, 0},
    {12, "LPOS <own> <item> <lpos-options>", 0, 0, VERBATIM},
    {8, "LMOVE <own> <own> <side> <side>", 0, 0, 0},
    {3, "RPOPLPUSH <own> <own>", 0, 0, 0},
    {2, "LMPOP 1 <own> <side>", 0, 0, 0},
    {5, "LMPOP 2 <own> <own> <side> COUNT <index>", 0, 0, 0},
    {0},
};

const struct family family_lists = {
    .forms = list_forms, .placeholders = list_placeholders, .dump = {0, "LRANGE <same> 0 -1", 0, 0, 0}};
