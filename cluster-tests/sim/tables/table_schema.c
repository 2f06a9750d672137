#include "cluster-tests/sim/tables/table_schema.h"

enum { COMPUTED_DEFAULT = 777777 }; /* no command writes it */

static bool draw_feature(struct sim_clock *clock, unsigned richness, unsigned permille)
{
    return sim_chance(clock, permille * richness / 100);
}

static enum fake_role draw_role(struct sim_clock *clock, const struct fake_table *t, unsigned column)
{
    unsigned weights[ROLE_FOLLOWS] = {
        [ROLE_FIELDS] = 6, [ROLE_ADDS] = 6, [ROLE_NONNEGATIVE] = 2, [ROLE_HIGHEST] = 2, [ROLE_LOWEST] = 1};
    if (column != FAKE_VALUE_COLUMN) {
        weights[ROLE_READS] = 1;
        weights[ROLE_ONCE] = t->creates ? 2 : 0;
    }
    return t->kind == KIND_STREAM ? ROLE_FIELDS : sim_pick(clock, weights, ROLE_FOLLOWS);
}

static void draw_column(struct sim_clock *clock, unsigned richness, struct fake_table *t, unsigned column)
{
    struct fake_column *c = &t->columns[column];
    bool is_value = column == FAKE_VALUE_COLUMN && fake_table_has_value(t);
    c->role = draw_role(clock, t, column);
    c->decimal = draw_feature(clock, richness, 300);
    if (c->role == ROLE_FIELDS && t->kind == KIND_HASH && draw_feature(clock, richness, 250)) {
        c->unique = true;
    } else if (c->role <= ROLE_ONCE && !is_value && draw_feature(clock, richness, 300)) {
        c->computed = true;
        c->initial = COMPUTED_DEFAULT;
    } else if (sim_chance(clock, 500)) {
        c->initial = (int64_t)sim_random(clock, 10);
    }
    if (c->initial != FAKE_NULL || fake_role_counts(c->role) || is_value) {
        c->not_null = sim_chance(clock, 500) || (is_value && fake_table_has_members(t));
    } else {
        c->not_null = c->role == ROLE_FIELDS && t->kind == KIND_HASH && draw_feature(clock, richness, 100);
    }
}

static void draw_columns(struct sim_clock *clock, unsigned richness, struct fake_table *t)
{
    unsigned n = fake_table_has_value(t);
    if (t->kind == KIND_HASH || t->kind == KIND_STREAM ||
        (fake_table_has_members(t) && draw_feature(clock, richness, 400))) {
        n = (unsigned)sim_between(clock, n + 1, FAKE_LINK_COLUMN - 1);
    }
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        t->columns[c].initial = FAKE_NULL;
        if (c < n) {
            draw_column(clock, richness, t, c);
        }
    }
    if (t->kind == KIND_HASH && __builtin_popcount(fake_table_columns(t, ROLE_HIGHEST, ROLE_LOWEST)) == 1 &&
        sim_chance(clock, 600)) {
        t->columns[n].role = ROLE_FOLLOWS;
    }
}

static void draw_link(struct sim_clock *clock, struct fake_table *t)
{
    t->link = t->kind == KIND_HASH && sim_chance(clock, 700) ? LINK_BY_COLUMN : LINK_BY_KEY;
    if (t->link == LINK_BY_COLUMN) {
        t->columns[FAKE_LINK_COLUMN].role = ROLE_FIELDS;
    }
    if (t->kind != KIND_STREAM && sim_chance(clock, 300)) {
        bool sets_null = t->link == LINK_BY_COLUMN && sim_chance(clock, 600);
        t->on_delete = sets_null ? ON_DELETE_SET_NULL : ON_DELETE_RESTRICT;
    }
}

struct fake_schema table_schema_draw(struct sim_clock *clock)
{
    static const unsigned kinds[FAKE_KINDS] = {[KIND_NONE] = 4,
        [KIND_HASH] = 4,
        [KIND_STRING] = 2,
        [KIND_STREAM] = 2,
        [KIND_SET] = 1,
        [KIND_ZSET] = 1,
        [KIND_MAP] = 1};
    struct fake_schema schema = {.has_sequence = sim_chance(clock, 200)};
    unsigned richness = (unsigned)sim_random(clock, 130); /* in per cent of the chances of features */
    bool has_links = sim_chance(clock, 500);
    for (struct fake_table *t = schema.tables; t < schema.tables + FAKE_TABLES; t++) {
        t->kind = t == schema.tables ? KIND_HASH : sim_pick(clock, kinds, FAKE_KINDS);
        if (t->kind == KIND_NONE) {
            continue;
        }
        t->creates = t->kind == KIND_STREAM || !draw_feature(clock, richness, 200);
        t->hides = t->kind != KIND_STREAM && draw_feature(clock, richness, 350);
        t->expires = t->kind <= KIND_STRING && draw_feature(clock, richness, t->hides ? 150 : 450);
        t->discards = draw_feature(clock, richness, 250);
        draw_columns(clock, richness, t);
        if (t != schema.tables && has_links && sim_chance(clock, 800)) {
            draw_link(clock, t);
        }
    }
    if (sim_chance(clock, 120)) { /* children that move between parents need too many chances at once */
        struct fake_table *parent = &schema.tables[0], *child = &schema.tables[1];
        parent->creates = true;
        parent->hides = false;
        *child = (struct fake_table){.kind = KIND_HASH, .creates = true, .link = LINK_BY_COLUMN};
        draw_columns(clock, 0, child);
        child->columns[FAKE_LINK_COLUMN].role = ROLE_FIELDS;
    }
    for (struct fake_table *t = schema.tables; t < schema.tables + FAKE_TABLES; t++) {
        t->forbids_deletes =
            t->kind != KIND_STREAM && !t->hides && !t->expires && draw_feature(clock, richness, 120);
    }
    return schema;
}

static void change_meaning(struct sim_clock *clock, struct fake_table *t)
{
    unsigned column =
        t->kind == KIND_HASH ? (unsigned)sim_random(clock, FAKE_LINK_COLUMN) : FAKE_VALUE_COLUMN;
    struct fake_column *c = &t->columns[column];
    if (t->kind == KIND_STREAM || t->kind == KIND_SET ||
        fake_table_columns(t, ROLE_FOLLOWS, ROLE_FOLLOWS) != 0) {
        return;
    }
    if (fake_table_columns(t, ROLE_ONCE, ROLE_ONCE) == 0 && sim_chance(clock, t->creates ? 150 : 700)) {
        t->creates = !t->creates;
    } else if (!c->unique && !c->computed && !(c->not_null && c->initial == FAKE_NULL)) {
        bool unmaps = column != FAKE_VALUE_COLUMN && sim_chance(clock, 300);
        c->role = unmaps ? ROLE_UNMAPPED : draw_role(clock, t, column);
    }
}

void table_schema_change(struct sim_clock *clock, struct fake_table *t, enum table_change change)
{
    if (change != CHANGE_NOTHING || t->broken) {
        t->facts++;
    }
    t->broken = change == CHANGE_BREAK;
    t->unmapped = change == CHANGE_UNMAP;
    if (change == CHANGE_NAMES) {
        struct fake_column *c = &t->columns[sim_between(clock, fake_table_has_value(t), FAKE_COLUMNS - 1)];
        c->renamed = !c->renamed;
        t->first_field = (unsigned)sim_random(clock, FAKE_COLUMNS);
    } else if (change == CHANGE_MEANING) {
        change_meaning(clock, t);
    }
}
