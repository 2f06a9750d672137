#include "cluster-tests/sim/tables/table_commands.h"

#include <inttypes.h>
#include <string.h>

#include "cluster-tests/sim/sim_connection.h"

enum { VALUE_MIN = 100, VALUE_MAX = 9999, FEW_VALUES = 12, AMOUNT_MAX = 20 };

/* In these templates, | separates alternatives, and a lower-case letter stands for words:
 *
 *   k  the key       r  the key of the row     o  another key of the same type
 *   m  the member    v  the value              p  pairs of fields and values
 *   f  the fields    t  a time to live         x  "PX" and a time to live, or nothing */
static const char *const templates[FAKE_KINDS][TABLE_VERBS] = {
    [KIND_HASH] = {[VERB_READ] = "HGETALL r",
        [VERB_EXPIRY_TIME] = "PEXPIRETIME r",
        [VERB_SET] = "HSET r p",
        [VERB_SET_IF_ABSENT] = "HSETNX r p",
        [VERB_CLEAR] = "HDEL r f",
        [VERB_INCREMENT] = "HINCRBY r p|HINCRBYFLOAT r p",
        [VERB_ADD] = "WB.ADD r p",
        [VERB_DELETE] = "DEL r|UNLINK r",
        [VERB_EXPIRE] = "PEXPIRE r t",
        [VERB_PERSIST] = "PERSIST r",
        [VERB_OTHER] = "HMSET r p|EXPIREAT r 1|WB.UNSET r|HSET r UNKNOWN 1|HSET r f TEXT|SET r 1"},
    [KIND_STRING] = {[VERB_READ] = "GET k",
        [VERB_EXPIRY_TIME] = "PEXPIRETIME k",
        [VERB_SET] = "SET k v x",
        [VERB_SET_IF_ABSENT] = "SETNX k v",
        [VERB_INCREMENT] = "INCRBY k v|INCRBYFLOAT k v",
        [VERB_ADD] = "WB.ADD k p",
        [VERB_DELETE] = "DEL k|UNLINK k",
        [VERB_EXPIRE] = "PEXPIRE k t",
        [VERB_PERSIST] = "PERSIST k",
        [VERB_OTHER] = "GETDEL k|GETSET k v|DECR k|SET k v XX KEEPTTL|GETEX k PERSIST|MSET k v|WB.UNSET k"},
    [KIND_STREAM] = {[VERB_APPEND] = "XADD k * p"},
    [KIND_SET] = {[VERB_READ] = "SMEMBERS k",
        [VERB_SET] = "SADD k m",
        [VERB_DELETE] = "SREM k m",
        [VERB_DELETE_MEMBERS] = "DEL k",
        [VERB_OTHER] = "SADD k m z|SREM k m z|SPOP k|SPOP k 2|SDIFFSTORE k k k|SUNIONSTORE k k"},
    [KIND_ZSET] = {[VERB_READ] = "ZRANGE k 0 -1 WITHSCORES",
        [VERB_SET] = "ZADD k v m",
        [VERB_SET_IF_ABSENT] = "ZADD k NX v m",
        [VERB_INCREMENT] = "ZINCRBY k v m",
        [VERB_ADD] = "WB.ADD r p",
        [VERB_DELETE] = "ZREM k m",
        [VERB_DELETE_MEMBERS] = "DEL k",
        [VERB_OTHER] =
            "ZADD k v m 500 z|ZREM k m z|ZPOPMIN k|ZADD k GT v m|ZREMRANGEBYRANK k 0 1|ZRANGESTORE k k 0 1"},
    [KIND_MAP] = {[VERB_READ] = "HGETALL k",
        [VERB_SET] = "HSET k m v",
        [VERB_SET_IF_ABSENT] = "HSETNX k m v",
        [VERB_INCREMENT] = "HINCRBY k m v",
        [VERB_ADD] = "WB.ADD r p",
        [VERB_DELETE] = "HDEL k m",
        [VERB_DELETE_MEMBERS] = "DEL k",
        [VERB_OTHER] = "HMSET k m v z 500|HDEL k m z"},
};

#define ANY_TYPE                                                                                             \
    "|DEL k o|UNLINK k|RENAME k o|RENAMENX k o|COPY k o REPLACE|PEXPIRE k t|EXPIRE k 1|EXPIREAT k 1"         \
    "|PEXPIREAT k 1|PERSIST k|WB.UNSET k"
static const char *const free_templates[] = {
    "SET k v x|SETNX k v|SETEX k 1 v|PSETEX k t v|GETSET k v|GETDEL k|GETEX k PX t|MSET k v o v"
    "|MSETNX k v o v|MSETEX 2 k v o v PX t|INCR k|DECR k|INCRBY k v|DECRBY k v|INCRBYFLOAT k 0.5"
    "|DELEX k|DELIFEQ k v" ANY_TYPE,
    "APPEND k v|SETRANGE k 2 v|SETBIT k 9 1|BITFIELD k INCRBY U8 0 v|BITOP XOR k k o" ANY_TYPE,
    "PFADD k v m|PFADD k v|PFMERGE k o" ANY_TYPE,
    "HSET k m v|HSET k v v m v|HMSET k m v|HSETNX k m v|HDEL k m|HINCRBY k m v|HINCRBYFLOAT k m 0.5" ANY_TYPE,
    "LPUSH k m v|RPUSH k m v|RPUSH k v v v|LPUSHX k m|RPUSHX k m|LPOP k|RPOP k 2|LINSERT k BEFORE m v"
    "|LSET k 0 v|LREM k 1 m|LTRIM k 1 5|LMOVE k o LEFT RIGHT|RPOPLPUSH k o|LMPOP 2 k o LEFT" ANY_TYPE,
    "SADD k m v|SADD k m|SREM k m|SPOP k|SMOVE k o m|SUNIONSTORE k k o|SINTERSTORE k k o"
    "|SDIFFSTORE k o k" ANY_TYPE,
    "ZADD k v m 1 v|ZADD k v m|ZINCRBY k v m|ZREM k m|ZPOPMIN k|ZPOPMAX k|ZMPOP 2 k o MIN|ZRANGESTORE k o 0 2"
    "|ZUNIONSTORE k 2 k o|ZINTERSTORE k 2 k o|ZDIFFSTORE k 2 o k|ZREMRANGEBYRANK k 0 0|ZREMRANGEBYSCORE k 0 v"
    "|ZREMRANGEBYLEX k - (5" ANY_TYPE,
};

/* ---- Words ---- */

struct command_words {
    const struct table_command *command;
    const struct fake_table *table; /* NULL for free keys */
    const char *key, *row_key, *other_key;
};

static void put_fields(const struct command_words *w, bool with_values, struct buf *out)
{
    for (unsigned c = 0; c < FAKE_COLUMNS && w->table != NULL; c++) {
        if ((w->command->columns >> c & 1) != 0) {
            buf_printf(out, with_values ? "%s %" PRId64 " " : "%s ", fake_field_name(w->table, c),
                w->command->values[c]);
        }
    }
    out->len--;
}

static void put_template(const struct command_words *w, const char *template, struct buf *out)
{
    const struct table_command *c = w->command;
    for (const char *at = template; *at != '\0' && *at != '|'; at++) {
        if (*at == 'k' || *at == 'r' || *at == 'o') {
            buf_printf(out, "%s", *at == 'k' ? w->key : *at == 'r' ? w->row_key : w->other_key);
        } else if (*at == 'p' || *at == 'f') {
            put_fields(w, *at == 'p', out);
        } else if (*at == 'v') {
            buf_printf(out, "%" PRId64, c->values[FAKE_VALUE_COLUMN]);
        } else if (*at == 't' || (*at == 'x' && c->ttl_ms != 0)) {
            buf_printf(out, "%s%" PRIu64, *at == 'x' ? "PX " : "", c->ttl_ms);
        } else if (*at != 'x') {
            buf_append_u8(out, *at == 'm' ? fake_member_name(c->row % FAKE_MEMBERS).data[0] : (uint8_t)*at);
        }
    }
}

static const char *draw_alternative(struct sim_clock *clock, const char *template)
{
    const char *chosen = template;
    for (unsigned n = 2; (template = strchr(template, '|')) != NULL; n++) {
        template ++;
        if (sim_random(clock, n) == 0) {
            chosen = template;
        }
    }
    return chosen;
}

static void put_command(
    const struct fake_schema *schema, const struct table_command *c, const char *template, struct buf *out)
{
    const struct command_words words = {c, fake_table_of(schema, c->row),
        (const char *)fake_row_owner_key(c->row).data, (const char *)fake_row_key(schema, c->row).data, ""};
    put_template(&words, template, out);
}

/* ---- Drawing ---- */

struct table_habits table_habits_draw(struct sim_clock *clock)
{
    static const unsigned usual[TABLE_VERBS] = {[VERB_READ] = 8,
        [VERB_EXPIRY_TIME] = 1,
        [VERB_SET] = 8,
        [VERB_SET_IF_ABSENT] = 2,
        [VERB_CLEAR] = 2,
        [VERB_INCREMENT] = 6,
        [VERB_ADD] = 8,
        [VERB_DELETE] = 3,
        [VERB_DELETE_MEMBERS] = 1,
        [VERB_EXPIRE] = 2,
        [VERB_PERSIST] = 1};
    struct table_habits h = {0};
    for (unsigned verb = 0; verb < TABLE_VERBS; verb++) {
        CHECK((usual[verb] != 0 || verb >= VERB_APPEND) && "a new verb needs a weight");
        h.verbs[verb] = sim_weight(clock, usual[verb]);
    }
    h.verbs[VERB_OTHER] = sim_chance(clock, 150) ? sim_weight(clock, 2) : 0;
    h.verbs[VERB_READ]++;
    h.verbs[VERB_APPEND]++;
    h.ids = (unsigned)sim_between(clock, 2, FAKE_IDS);
    h.members = (unsigned)sim_between(clock, 1, FAKE_MEMBERS);
    h.bad_permille = sim_chance(clock, 300) ? (unsigned)sim_random(clock, 50) : 0;
    h.ttl_max_ms = sim_chance(clock, 500) ? 100 : 1500;
    for (unsigned i = 0; i < FREE_KEYS / 2; i++) {
        h.free_types[i] = (unsigned)sim_random(clock, sizeof free_templates / sizeof *free_templates);
    }
    return h;
}

int64_t table_value_draw(
    struct sim_clock *clock, const struct table_habits *habits, const struct fake_table *t, unsigned column)
{
    if (t->link == LINK_BY_COLUMN && column == FAKE_LINK_COLUMN) {
        return (int64_t)sim_random(clock, habits->ids);
    }
    if (t->columns[column].role == ROLE_FIELDS && sim_chance(clock, habits->bad_permille)) {
        return FAKE_POISON;
    }
    if (t->columns[column].unique && sim_chance(clock, 500)) {
        return VALUE_MIN + (int64_t)sim_random(clock, FEW_VALUES);
    }
    int64_t value = (int64_t)sim_between(clock, VALUE_MIN, VALUE_MAX);
    int64_t drift = (int64_t)clock->now_us / 200; /* so that new values go on winning */
    enum fake_role role = t->columns[column].role;
    return role == ROLE_HIGHEST ? value + drift : role == ROLE_LOWEST ? value - drift : value;
}

/* The columns that a command with @verb may name. */
static unsigned columns_for_verb(const struct fake_table *t, enum fake_kind form, enum table_verb verb)
{
    unsigned columns = fake_table_columns(t, ROLE_FIELDS, ROLE_FOLLOWS);
    if (form != KIND_HASH && form != KIND_STREAM) {
        columns = fake_table_has_value(t) ? 1U << FAKE_VALUE_COLUMN : 0;
    }
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        const struct fake_column *column = &t->columns[c];
        bool is_link = t->link == LINK_BY_COLUMN && c == FAKE_LINK_COLUMN;
        bool counts = fake_role_counts(column->role) || (column->role == ROLE_FIELDS && !is_link);
        bool is_needed = column->not_null && (column->initial == FAKE_NULL || c == FAKE_VALUE_COLUMN);
        if ((verb == VERB_INCREMENT && !counts) || (verb == VERB_CLEAR && is_needed) ||
            (verb == VERB_SET_IF_ABSENT && column->role == ROLE_FOLLOWS)) {
            columns &= ~(1U << c);
        }
    }
    return columns;
}

static bool verb_names_columns(enum table_verb verb)
{
    return (verb >= VERB_SET && verb <= VERB_ADD) || verb >= VERB_APPEND;
}

static enum table_verb draw_verb(struct sim_clock *clock, const struct table_habits *habits,
    const struct fake_table *t, enum fake_kind form)
{
    unsigned weights[TABLE_VERBS];
    for (enum table_verb verb = 0; verb < TABLE_VERBS; verb++) {
        bool needs_expiry = verb == VERB_EXPIRE || verb == VERB_PERSIST || verb == VERB_EXPIRY_TIME;
        bool lacks_columns =
            verb_names_columns(verb) && form != KIND_SET && columns_for_verb(t, form, verb) == 0;
        bool is_possible = templates[form][verb] != NULL && !lacks_columns && (t->expires || !needs_expiry);
        weights[verb] = is_possible ? habits->verbs[verb] : 0;
    }
    return sim_pick(clock, weights, TABLE_VERBS);
}

static unsigned draw_columns(
    struct sim_clock *clock, const struct fake_table *t, const struct table_command *c)
{
    unsigned allowed = columns_for_verb(t, c->form, c->verb), columns = 0;
    while (columns == 0 && allowed != 0) {
        columns = allowed & 1U << sim_random(clock, FAKE_COLUMNS);
    }
    if (c->verb == VERB_INCREMENT || c->verb == VERB_SET_IF_ABSENT) {
        return columns;
    }
    for (unsigned i = 0; i < FAKE_COLUMNS; i++) {
        bool is_needed = t->columns[i].not_null && fake_table_initial(t, i) == FAKE_NULL;
        if (sim_chance(clock, is_needed ? 900 : 250)) {
            columns |= allowed & 1U << i;
        }
    }
    unsigned follower = fake_table_columns(t, ROLE_FOLLOWS, ROLE_FOLLOWS);
    unsigned reading = follower != 0 ? fake_table_columns(t, ROLE_HIGHEST, ROLE_FOLLOWS) : 0;
    return (columns & (c->verb == VERB_CLEAR ? reading : follower)) != 0 ? columns | reading : columns;
}

struct table_command table_command_draw(struct sim_clock *clock, const struct table_habits *habits,
    const struct fake_schema *schema, unsigned row, struct buf *text)
{
    const struct fake_table *t = fake_table_of(schema, row);
    struct table_command c = {.form = t->kind, .row = row};
    if (fake_table_has_members(t) && fake_table_has_fields(t) && sim_chance(clock, 400)) {
        c.form = KIND_HASH;
    }
    c.verb = draw_verb(clock, habits, t, c.form);
    c.columns = verb_names_columns(c.verb) ? draw_columns(clock, t, &c) : 0;
    for (unsigned i = 0; i < FAKE_COLUMNS; i++) {
        enum fake_role role = t->columns[i].role;
        c.values[i] = c.verb == VERB_CLEAR ? FAKE_NULL : table_value_draw(clock, habits, t, i);
        if (c.verb == VERB_SET && role == ROLE_NONNEGATIVE && c.values[i] % 1000 < habits->bad_permille) {
            c.values[i] = -c.values[i];
        }
        if (c.verb == VERB_INCREMENT || (c.verb == VERB_ADD && fake_role_counts(role))) {
            /* Those of `adds` are positive, so that one too many cannot hide in a sum. */
            c.values[i] =
                (int64_t)sim_between(clock, 1, AMOUNT_MAX) - (role == ROLE_ADDS ? 0 : AMOUNT_MAX * 2 / 3);
            c.values[i] += c.values[i] == 0 && c.form >= KIND_SET; /* an unchanged member is not written */
        }
    }
    if (c.verb == VERB_EXPIRE ||
        (c.verb == VERB_SET && c.form == KIND_STRING && t->expires && sim_chance(clock, 400))) {
        c.ttl_ms = sim_between(clock, 1, habits->ttl_max_ms);
    }
    put_command(schema, &c, draw_alternative(clock, templates[c.form][c.verb]), text);
    return c;
}

struct table_command table_command_read(const struct fake_schema *schema, unsigned row, struct buf *text)
{
    struct table_command c = {.verb = VERB_READ, .form = fake_table_of(schema, row)->kind, .row = row};
    put_command(schema, &c, templates[c.form][c.verb], text);
    return c;
}

struct table_command table_command_draw_free(
    struct sim_clock *clock, const struct table_habits *habits, struct buf *text)
{
    struct table_command c = {.verb = VERB_OTHER, .row = (unsigned)sim_random(clock, FAKE_MEMBERS)};
    struct fake_text keys[2];
    unsigned key = (unsigned)sim_random(clock, FREE_KEYS);
    c.values[FAKE_VALUE_COLUMN] = (int64_t)sim_random(clock, FEW_VALUES);
    c.ttl_ms = sim_between(clock, 1, habits->ttl_max_ms);
    snprintf(keys[0].chars, FAKE_TEXT_BYTES, FREE_KEY_FORMAT, key);
    snprintf(keys[1].chars, FAKE_TEXT_BYTES, FREE_KEY_FORMAT, key ^ 1);
    put_template(&(struct command_words){&c, NULL, keys[0].chars, "", keys[1].chars},
        draw_alternative(clock, free_templates[habits->free_types[key / 2]]), text);
    return c;
}

/* ---- Replies ---- */

/* Tidy the @n elements of an array. Fields and members are told by their first letters. */
static void tidy_elements(
    const struct fake_table *t, const struct table_command *c, int64_t n, struct bytes *rest, struct buf *out)
{
    int64_t values[UINT8_MAX + 1];
    unsigned counts[UINT8_MAX + 1] = {0};
    for (; n > 0; n -= c->form == KIND_SET ? 1 : 2) {
        uint8_t letter = sim_reply_take(rest).text.data[0];
        values[letter] = c->form == KIND_SET ? 0 : fake_cell_parse(sim_reply_take(rest).text);
        counts[letter]++;
    }
    buf_printf(out, counts['i'] > 0 ? "[row" : "[");
    counts['i'] = counts['m'] = 0; /* the key's columns */
    for (unsigned letter = 0; letter <= UINT8_MAX; letter++) {
        const struct fake_column *column = letter - 'a' < FAKE_COLUMNS ? &t->columns[letter - 'a'] : NULL;
        while (counts[letter]-- > 0 &&
               (column == NULL || !column->computed || values[letter] != column->initial)) {
            buf_printf(out, " %c=%" PRId64, letter, values[letter]);
        }
    }
    buf_printf(out, "]");
}

void table_reply_tidy(const struct fake_schema *schema, const struct table_command *commands, unsigned n,
    bool is_array, struct bytes reply, struct buf *out)
{
    if (is_array && reply.data[0] == '*') {
        sim_reply_take(&reply);
    }
    for (const struct table_command *c = commands; c < commands + n && reply.len > 0; c++) {
        struct sim_reply part = sim_reply_take(&reply);
        buf_printf(out, "%s", c > commands ? "; " : "");
        if (part.type == '*') {
            tidy_elements(fake_table_of(schema, c->row), c, part.number, &reply, out);
        } else if (part.type == '-' || part.type == '+') {
            buf_printf(out, part.type == '-' ? "ERR" : "OK");
        } else if (part.type == '$' && (part.number < 0 || c->verb == VERB_APPEND)) {
            buf_printf(out, part.number < 0 ? "nil" : "id");
        } else {
            buf_printf(out, "%" PRId64, part.type == ':' ? part.number : fake_cell_parse(part.text));
        }
    }
}
