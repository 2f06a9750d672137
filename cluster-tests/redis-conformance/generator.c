/* Draws a sequence command by command from a table of forms. A form is a line of words; a word in <> is a
 * placeholder for random arguments (see generator_words.c). A few commands then get a word too few or too
 * many, or a misspelt or replaced one.
 *
 * The two servers' clocks differ, which must not change any reply. So expiries are either past or more than a
 * day away, and no two relative ones are close to each other. In a wide sequence, hashes have values that are
 * too long for Redis' compact format, so that their order is unspecified: their lists are compared in any
 * order. */
#include "cluster-tests/redis-conformance/generator.h"

#include <string.h>

#include "cluster-tests/redis-conformance/generator_family.h"
#include "cluster-tests/redis-conformance/generator_lua.h"
#include "proto/base/check.h"

enum { COMMANDS_MIN = 8, COMMANDS_MAX = 26, MAPPED_COMMANDS = 120, TAIL = 5 };

/* NULL stands for sequences with only the forms below. */
static const struct family *const families[] = {
    &family_bits,
    &family_lists,
    NULL,
    &family_sets,
    NULL,
    &family_zsets,
};

static const struct form forms[] = {
    {14, "GET <string>", 0, 0, 0},
    {14, "SET <string> <value>", 0, 0, 0},
    {14, "SET <string> <value> <set-options>", 0, 0, 0},
    {6, "MGET <keys>", 0, 0, 0},
    {5, "MSET <pairs>", 0, 0, 0},
    {4, "MSETNX <pairs>", 0, 0, 0},
    {4, "GETDEL <string>", 0, 0, 0},
    {3, "GETEX <string>", 0, 0, 0},
    {5, "GETEX <string> <expiry>", 0, 0, 0},
    {2, "GETEX <string> PERSIST", 0, 0, 0},
    {4, "SETEX <string> <s> <value>", 0, 0, 0},
    {4, "PSETEX <string> <ms> <value>", 0, 0, 0},
    {5, "SETNX <string> <value>", 0, 0, 0},
    {5, "GETSET <string> <value>", 0, 0, 0},
    {8, "INCR <string>", 0, 0, 0},
    {5, "DECR <string>", 0, 0, 0},
    {8, "INCRBY <string> <integer>", 0, 0, 0},
    {6, "DECRBY <string> <integer>", 0, 0, 0},
    {10, "INCRBYFLOAT <string> <float>", 0, 0, ODD_ENCODING},
    {8, "APPEND <string> <value>", 0, 0, ODD_ENCODING},
    {5, "STRLEN <string>", 0, 0, 0},
    {8, "GETRANGE <string> <offset> <offset>", 0, 0, 0},
    {3, "SUBSTR <string> <offset> <offset>", 0, 0, 0},
    {8, "SETRANGE <string> <offset> <value>", 0, 0, ODD_ENCODING},

    {8, "DEL <keys>", 0, 0, 0},
    {3, "UNLINK <keys>", 0, 0, 0},
    {5, "EXISTS <keys>", 0, 0, 0},
    {3, "TOUCH <keys>", 0, 0, 0},
    {6, "TYPE <key>", 0, 0, 0},
    {8, "EXPIRE <key> <s> <expire-options>", 0, 0, 0},
    {6, "PEXPIRE <key> <ms> <expire-options>", 0, 0, 0},
    {8, "EXPIREAT <key> <at-s> <expire-options>", 0, 0, 0},
    {6, "PEXPIREAT <key> <at-ms> <expire-options>", 0, 0, 0},
    {6, "TTL <key>", COMPARE_SECONDS, COMPARE_SECONDS, 0},
    {6, "PTTL <key>", COMPARE_MILLISECONDS, COMPARE_MILLISECONDS, 0},
    {6, "EXPIRETIME <key>", COMPARE_SECONDS, COMPARE_SECONDS, 0},
    {6, "PEXPIRETIME <key>", COMPARE_MILLISECONDS, COMPARE_MILLISECONDS, 0},
    {6, "PERSIST <key>", 0, 0, 0},
    {6, "RENAME <key> <key>", 0, 0, 0},
    {4, "RENAMENX <key> <key>", 0, 0, 0},
    {8, "COPY <key> <key> <copy-options>", 0, 0, 0},
    {3, "OBJECT ENCODING <key>", 0, COMPARE_KIND, NOT_IN_MULTI}, /* EXEC compares its reply byte for byte */
    {1, "OBJECT REFCOUNT <key>", COMPARE_KIND, COMPARE_KIND, 0},
    {1, "OBJECT FREQ <key>", 0, 0, 0},

    {2, "PING", 0, 0, 0},
    {1, "PING <value>", 0, 0, 0},
    {1, "ECHO <value>", 0, 0, 0},
    {1, "SELECT 0", 0, 0, 0},
    {1, "COMMAND GETKEYS SET <key> <value>", 0, 0, 0},
    {1, "COMMAND GETKEYS MSET <pairs>", 0, 0, 0},
    {1, "CLUSTER KEYSLOT <value>", 0, 0, 0},
    {1, "CLIENT SETNAME <field>", 0, 0, NOT_IN_MULTI},
    {1, "CLIENT GETNAME", 0, 0, NOT_IN_PLAIN_MULTI},
    {1, "READWRITE", 0, 0, 0},
    {1, "ASKING", 0, 0, 0},
    {1, "WOMBAT <value> <key>", 0, 0, 0},
    {0},
};

/* A sequence on mapped keys has these forms instead of those above. Its keys begin with the table's name. */
static const struct form mapped_forms[] = {
    {12, "WB.FORGET <own>", COMPARE_ACCEPTED, COMPARE_ACCEPTED, NOT_IN_MULTI | VERBATIM},
    {2, "DEL <own>", 0, 0, 0},
    {2, "EXISTS <own> <own>", 0, 0, 0},
    {2, "TYPE <own>", 0, 0, 0},
    {1, "TTL <own>", 0, 0, 0},
    {2, "COPY <own> <target> REPLACE", 0, 0, 0},
    {0},
};
static const struct mapped_family {
    const char *table;
    const struct family *family;
} mapped_families[] = {
    {"sets", &family_sets},
    {"zsets", &family_zsets},
    {"hashes", &family_hashes},
};

/* ---- Wrong arguments ---- */

static void misspell(struct generator *g, struct step *step, uint32_t at)
{
    struct bytes old = step->args[at];
    if (old.len == 0) {
        return;
    }
    uint8_t *copy = arena_alloc(g->out->arena, old.len);
    memcpy(copy, old.data, old.len);
    size_t where = generator_draw(g, old.len);
    if (generator_chance(g, 50)) {
        copy[where] ^= 0x20; /* change the case of a letter */
        step->args[at] = bytes_of(copy, old.len);
    } else {
        step->args[at] = bytes_of(copy, old.len - 1);
    }
}

/* Replace a word. Small positive numbers are left out: as an expiry, they would cause a race. */
static void replace_word(struct generator *g, struct step *step, uint32_t at)
{
    static const char *const with[] = {"", "abc", "0", "-1", "9223372036854775807", "-9223372036854775808",
        "9223372036854775808", "NX", "XX", "GET", "KEEPTTL", "COUNT", "MATCH", "WITHVALUES", "1.5"};
    step->args[at] = bytes_copy(g->out->arena, bytes_from_text(PICK(g, with)));
}

/* Does @command take a word more than in the reference? scripts/valkey.resp compares that word. */
static bool has_option_of_valkey(struct bytes command)
{
    return (command.len == 5 && strncasecmp((const char *)command.data, "ZRANK", 5) == 0) ||
           (command.len == 8 && strncasecmp((const char *)command.data, "ZREVRANK", 8) == 0);
}

/* Remove, add or change a word. Keys are not changed, because another key would have another slot. */
static void corrupt(struct generator *g, struct step *step)
{
    uint32_t at = (uint32_t)generator_draw(g, step->n);
    switch (generator_draw(g, 4)) {
    case 0:
        if (step->n > 1) {
            step->n--;
        }
        break;
    case 1:
        generator_add_text(g, step, generator_chance(g, 50) ? "0" : "extra");
        if (has_option_of_valkey(step->args[0])) {
            step->n--;
        }
        break;
    case 2:
        if (at > 0 && !generator_is_own_key(g, step->args[at])) {
            replace_word(g, step, at);
        }
        break;
    default:
        if (!generator_is_own_key(g, step->args[at])) {
            misspell(g, step, at);
        }
    }
}

/* ---- Commands ---- */

static struct step *new_step(struct generator *g)
{
    struct step *step = steps_add(g->out, GENERATOR_ARGS_MAX);
    step->connection = g->connection;
    step->wait = generator_chance(g, 25);
    return step;
}

static void add_words(struct generator *g, struct step *step, const char *line)
{
    while (*line != '\0') {
        char word[GENERATOR_WORD_CHARS];
        size_t len = strcspn(line, " ");
        CHECK(len < sizeof word);
        memcpy(word, line, len);
        word[len] = '\0';
        generator_add_word(g, step, word);
        line += len + (line[len] == ' ');
    }
}

static void add_line(struct generator *g, const char *line)
{
    add_words(g, new_step(g), line);
}

static struct step *add_form(struct generator *g, const struct form *form)
{
    struct step *step = new_step(g);
    add_words(g, step, form->words);
    step->compare = g->wide ? form->compare_wide : form->compare;
    return step;
}

/* Draw one of the forms in @list that has none of the flags @without. */
static const struct form *draw_form(struct generator *g, const struct form *list, unsigned without)
{
    uint64_t all = 0;
    for (const struct form *form = list; form->weight > 0; form++) {
        all += form->weight;
    }
    const struct form *form;
    do {
        uint64_t at = generator_draw(g, all);
        for (form = list; at >= form->weight; form++) {
            at -= form->weight;
        }
    } while ((form->flags & without) != 0);
    return form;
}

/* Return the family of the next command; NULL: none. */
static const struct family *draw_family(struct generator *g)
{
    if (g->family != NULL && generator_chance(g, 85)) {
        return g->family;
    }
    return !g->mapped && generator_chance(g, 30) ? &family_hashes : NULL;
}

/* Returns whether its arguments are as its form has them, and it is the last step. */
static bool add_plain_command(struct generator *g)
{
    const struct family *family = draw_family(g);
    const struct form *others = g->mapped ? mapped_forms : forms;
    unsigned without = g->mapped ? NOT_MAPPED : 0;
    if (g->in_multi) {
        without |= g->plain ? NOT_IN_MULTI | NOT_IN_PLAIN_MULTI : NOT_IN_MULTI;
    }
    const struct form *form = draw_form(g, family != NULL ? family->forms : others, without);
    g->odd_encoding = g->odd_encoding || (form->flags & ODD_ENCODING) != 0;
    if (family != NULL && (form->flags & DRAWN) != 0) {
        g->same = generator_key(g, family == &family_hashes);
        add_form(g, &family->dump);
    }
    struct step *step = add_form(g, form);
    if (step_is(step, "OBJECT") && g->odd_encoding) {
        step->compare = COMPARE_KIND;
    }
    /* A wrong word may be a member that no row can have. */
    bool wrong = !g->mapped && (form->flags & VERBATIM) == 0 && generator_chance(g, 6);
    if (wrong) {
        corrupt(g, step);
    }
    if ((step->compare == COMPARE_SCANNED || step->compare == COMPARE_SCANNED_PAIRS) && step->n > 2 &&
        !bytes_equal(step->args[2], bytes_from_text("0"))) {
        step->compare = COMPARE_KIND; /* what a made-up cursor gives is not specified */
    }
    if ((form->flags & DIVERGES) != 0) {
        add_line(g, "DEL <same>");
        return false;
    }
    return !wrong;
}

static const char *const selects[] = {"SELECT 0", "SELECT 1", "SELECT 15"};

static void add_command(struct generator *g)
{
    if (g->plain && !g->mapped && generator_chance(g, 3)) {
        add_line(g, PICK(g, selects));
        return;
    }
    if (!g->mapped && generator_chance(g, 3)) {
        generator_add_expression(g, new_step(g));
        return;
    }
    /* A wrong command may name a key of another slot, which Redis allows in a script. */
    if (add_plain_command(g) && generator_chance(g, 8)) {
        generator_move_into_script(g, &g->out->list[g->out->n - 1]);
    }
}

/* Add MULTI, some commands and EXEC. Sometimes keys are watched, and written by the other connection. */
static void add_transaction(struct generator *g)
{
    if (!g->mapped && generator_chance(g, 50)) { /* dropping the copy of a mapped key ends its watch */
        add_line(g, generator_chance(g, 70) ? "WATCH <key>" : "WATCH <keys>");
        if (generator_chance(g, 50)) {
            add_command(g);
        }
        if (generator_chance(g, 15)) {
            add_line(g, "UNWATCH");
        }
    }
    const unsigned connection = g->connection;
    if (generator_chance(g, 40)) {
        g->connection = 1 - connection;
        add_command(g);
        g->connection = connection;
    }
    add_line(g, "MULTI");
    g->in_multi = true;
    for (uint64_t n = generator_draw(g, 6); n > 0; n--) {
        if (generator_chance(g, 10)) {
            g->connection = 1 - connection;
            g->in_multi = false;
            add_command(g);
            g->connection = connection;
            g->in_multi = true;
        } else if (generator_chance(g, 3)) {
            add_line(g, generator_chance(g, 50) ? "MULTI" : "WATCH <key>");
        } else {
            add_command(g);
        }
    }
    g->in_multi = false;
    add_line(g, generator_chance(g, 85) ? "EXEC" : "DISCARD");
}

static void make_keys(struct generator *g, const char *tag)
{
    static const char *const tails[GENERATOR_KEYS] = {"", "s", ":\r\n\xff", "h", "hash:1", "}h"};
    for (unsigned i = 0; i < GENERATOR_KEYS; i++) {
        uint8_t *key = arena_alloc(g->out->arena, strlen(tag) + strlen(tails[i]));
        memcpy(key, tag, strlen(tag));
        memcpy(key + strlen(tag), tails[i], strlen(tails[i]));
        g->keys[i] = bytes_of(key, strlen(tag) + strlen(tails[i]));
    }
}

/* Choose the family, and make the first half of the keys mapped ones. */
static void map_keys(struct generator *g, const char *tag)
{
    static const unsigned lengths[] = {60, 200, 500};
    const struct mapped_family *mapped = &PICK(g, mapped_families);
    g->family = mapped->family;
    g->wide = true;
    g->member_bytes = PICK(g, lengths);
    for (unsigned i = 0; i < GENERATOR_KEYS / 2; i++) {
        struct buf key = {0};
        buf_printf(&key, "%s:%s:%u", mapped->table, tag, i);
        g->keys[i] = bytes_copy(g->out->arena, buf_bytes(&key));
        buf_deinit(&key);
    }
}

/* Add steps that compare all of @key, and with @table its rows. */
static void add_dump(struct generator *g, struct bytes key, bool table)
{
    g->same = key;
    add_form(g, &g->family->dump);
    if (table) {
        add_form(g, &g->family->dump)->kind = STEP_TABLE;
    }
}

/* Add the last steps, TAIL of them, which end transactions and delete the keys. */
static void end_sequence(struct generator *g)
{
    for (g->connection = 1;; g->connection = 0) {
        add_line(g, "DISCARD");
        add_line(g, "UNWATCH");
        if (g->connection == 0) {
            break;
        }
    }
    struct step *step = new_step(g);
    step_arg_text(g->out, step, "DEL");
    for (unsigned i = 0; i < GENERATOR_KEYS; i++) {
        generator_add(g, step, g->keys[i]);
    }
}

unsigned generator_protocol(uint64_t number)
{
    return number % 2 == 0 ? 2 : 3;
}

uint32_t generator_tail(void)
{
    return TAIL;
}

void generator_sequence(uint64_t seed, uint64_t number, const char *tag, unsigned options, struct steps *out)
{
    struct generator g = {.random = generator_mix(seed ^ generator_mix(number + 1)),
        .out = out,
        .plain = (options & GENERATOR_PLAIN) != 0,
        .mapped = (options & GENERATOR_MAPPED) != 0};
    g.wide = generator_chance(&g, 12);
    g.family = PICK(&g, families);
    g.odd_encoding = g.family != NULL;
    g.relative = (unsigned)generator_draw(&g, 10007);
    make_keys(&g, tag);
    if (g.mapped) {
        map_keys(&g, tag);
    }
    if (g.plain && !g.mapped) { /* the connections are still in the databases of an earlier sequence */
        const char *select = PICK(&g, selects);
        g.connection = 1;
        add_line(&g, select);
        g.connection = 0;
        add_line(&g, select);
    }
    for (unsigned i = 0; g.family != NULL && i < (g.mapped ? 12 : 3); i++) {
        add_form(&g, &g.family->forms[0]);
    }
    const uint64_t more = generator_draw(&g, g.mapped ? MAPPED_COMMANDS : COMMANDS_MAX - COMMANDS_MIN + 1);
    const uint32_t n = out->n + COMMANDS_MIN + (uint32_t)more;
    while (out->n < n) {
        if (g.mapped && generator_chance(&g, 2)) {
            add_dump(&g, generator_key(&g, false), true);
        } else if (generator_chance(&g, 6)) {
            add_transaction(&g);
        } else if (generator_chance(&g, 5)) {
            g.connection = 1;
            add_command(&g);
            g.connection = 0;
        } else {
            add_command(&g);
        }
    }
    for (unsigned i = 0; g.family != NULL && i < GENERATOR_KEYS / 2; i++) {
        add_dump(&g, g.keys[i], g.mapped);
    }
    end_sequence(&g);
}
