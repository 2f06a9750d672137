/* The commands on the bits of strings, for generator.c. */
#include <stdio.h>

#include "cluster-tests/redis-conformance/generator_family.h"

static void add_bit_number(struct generator *g, struct step *step, const char *prefix, int number)
{
    char text[GENERATOR_WORD_CHARS];
    snprintf(text, sizeof text, "%s%d", prefix, number);
    generator_add_text(g, step, text);
}

static void word_bit(struct generator *g, struct step *step)
{
    add_bit_number(g, step, "", generator_chance(g, 96) ? (int)generator_draw(g, 2) : 2);
}

/* Add an offset that is small or invalid, also without its last digit: our strings end at 16 MiB. */
static void word_bit_offset(struct generator *g, struct step *step)
{
    static const char *const odd[] = {"-1", "99999999999", "9223372036854775807", "abc", "", "#1", "#-1"};
    if (generator_chance(g, 96)) {
        add_bit_number(g, step, "", (int)generator_draw(g, generator_chance(g, 60) ? 40 : 400));
    } else {
        generator_add_text(g, step, PICK(g, odd));
    }
}

/* Add a bound of a range, in bytes or in bits. */
static void word_bit_bound(struct generator *g, struct step *step)
{
    const int reach = generator_chance(g, 50) ? 12 : 300;
    if (generator_chance(g, 90)) {
        add_bit_number(g, step, "", (int)generator_draw(g, 2 * (uint64_t)reach) - reach);
    } else {
        generator_add_word(g, step, "<offset>");
    }
}

static void word_bit_unit(struct generator *g, struct step *step)
{
    static const char *const units[] = {"BIT", "bit", "BYTE"};
    generator_add_text(g, step, PICK(g, units));
}

static void word_bit_operation(struct generator *g, struct step *step)
{
    static const char *const operations[] = {"AND", "and", "OR", "XOR"};
    generator_add_text(g, step, PICK(g, operations));
}

/* Add the type and the offset of a field. */
static void word_bit_field(struct generator *g, struct step *step)
{
    static const int edges[] = {1, 2, 8, 32, 62, 63, 63, 64};
    const int width = generator_chance(g, 50) ? PICK(g, edges) : 1 + (int)generator_draw(g, 63);
    add_bit_number(g, step, generator_chance(g, width == 64 ? 95 : 50) ? "i" : "u", width);
    if (generator_chance(g, 30)) {
        add_bit_number(g, step, "#", (int)generator_draw(g, 4));
    } else {
        word_bit_offset(g, step);
    }
}

/* Add a SET or an INCRBY. No SET has a number near the lowest integer, where the check of Redis overflows. */
static void word_bit_write(struct generator *g, struct step *step)
{
    static const char *const numbers[] = {"0", "1", "-1", "2", "-2", "127", "128", "-128", "-129", "255",
        "256", "2147483648", "4611686018427387904", "-4611686018427387904", "9223372036854775807"};
    const bool adds = generator_chance(g, 60);
    generator_add_text(g, step, adds ? "INCRBY" : "set");
    word_bit_field(g, step);
    generator_add_word(g, step, adds && generator_chance(g, 20) ? "<integer>" : PICK(g, numbers));
}

static void word_bit_steps(struct generator *g, struct step *step)
{
    static const char *const modes[] = {"WRAP", "SAT", "sat", "FAIL"};
    for (uint64_t n = 1 + generator_draw(g, 5); n > 0; n--) {
        if (generator_chance(g, 50)) {
            generator_add_text(g, step, "OVERFLOW");
            generator_add_text(g, step, PICK(g, modes));
        }
        if (generator_chance(g, 25)) {
            generator_add_text(g, step, "GET");
            word_bit_field(g, step);
        } else {
            word_bit_write(g, step);
        }
    }
}

static const struct placeholder bit_placeholders[] = {
    {"<bit>", word_bit},
    {"<bit-offset>", word_bit_offset},
    {"<bound>", word_bit_bound},
    {"<unit>", word_bit_unit},
    {"<operation>", word_bit_operation},
    {"<bit-field>", word_bit_field},
    {"<bit-write>", word_bit_write},
    {"<bit-steps>", word_bit_steps},
    {NULL, NULL},
};

static const struct form bit_forms[] = {
    {5, "SET <own> <value>", 0, 0, 0},
    {12, "SETBIT <own> <bit-offset> <bit>", 0, 0, 0},
    {5, "GETBIT <own> <bit-offset>", 0, 0, 0},
    {3, "BITCOUNT <own>", 0, 0, 0},
    {4, "BITCOUNT <own> <bound> <bound>", 0, 0, 0},
    {8, "BITCOUNT <own> <bound> <bound> <unit>", 0, 0, 0},
    {3, "BITPOS <own> <bit>", 0, 0, 0},
    {3, "BITPOS <own> <bit> <bound>", 0, 0, 0},
    {3, "BITPOS <own> <bit> <bound> <bound>", 0, 0, 0},
    {8, "BITPOS <own> <bit> <bound> <bound> <unit>", 0, 0, 0},
    {5, "BITOP NOT <target> <own>", 0, 0, 0},
    {2, "BITOP <operation> <target> <keys>", 0, 0, 0},
    {8, "BITOP <operation> <target> <own> <own>", 0, 0, 0},
    {5, "BITFIELD <own> <bit-write> GET <bit-field>", 0, 0, 0},
    /* The first write cannot fail. If all fail but lengthen the string, only WATCH of wbcache notices. */
    {20, "BITFIELD <own> <bit-write> <bit-steps>", 0, 0, VERBATIM},
    {4, "BITFIELD_RO <own> GET <bit-field> get <bit-field>", 0, 0, 0},
    {0},
};

const struct family family_bits = {
    .forms = bit_forms, .placeholders = bit_placeholders, .dump = {0, "GET <same>", 0, 0, 0}};
