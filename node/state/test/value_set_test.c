/* Sets and sorted sets in both forms. The model is an array with a score for each possible name. */
#include "node/state/values/value_set.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/state/values/value_set_flat.h"
#include "proto/limits.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

enum { NAMES = 2500, CHANGES_MAX = 150, VERSIONS = 3, SCORES = 40 };

/* The name with the number i begins with that number, but the name 0 is empty. */
static char name_texts[NAMES][LIMIT_KEY_BYTES];
static struct bytes names[NAMES];
static unsigned seed;

struct version {
    struct value *set;
    double scores[NAMES];
};

static uint32_t draw(size_t below)
{
    return (uint32_t)((size_t)rand_r(&seed) % below);
}

static int make_names(void **state)
{
    (void)state;
    seed = (unsigned)test_seed();
    for (unsigned i = 0; i < NAMES; i++) {
        size_t len = (size_t)snprintf(name_texts[i], LIMIT_KEY_BYTES, "%.0u", i);
        if (i % 100 == 1) {
            len = i % 200 == 1 ? LIMIT_KEY_BYTES : 127 + draw(2);
        }
        names[i] = bytes_of(name_texts[i], len);
    }
    return 0;
}

static uint32_t number_of(struct bytes name)
{
    uint32_t number = 0;
    for (size_t i = 0; i < name.len && name.data[i] != '\0'; i++) {
        number = number * 10 + (uint32_t)(name.data[i] - '0');
    }
    assert_true(number < NAMES && bytes_equal(name, names[number]));
    return number;
}

static double draw_score(uint8_t type)
{
    static const double special[] = {0.0, -0.0, INFINITY, -INFINITY};
    if (type == VALUE_SET) {
        return 0;
    }
    return draw(3) == 0 ? special[draw(4)] : ((double)draw(SCORES) - 10) / 4;
}

static void version_init(struct version *v)
{
    v->set = NULL;
    for (uint32_t i = 0; i < NAMES; i++) {
        v->scores[i] = SET_ABSENT;
    }
}

/* Change some members; @removals of 100 changes are removals. */
static void change_randomly(struct version *v, uint8_t type, uint32_t removals)
{
    struct set_member changes[CHANGES_MAX];
    uint32_t n = draw(3) == 0 ? draw(CHANGES_MAX) : draw(4), number = draw(NAMES);
    for (uint32_t i = 0; i < n; i++) {
        number = draw(10) == 0 ? number : draw(NAMES); /* names repeat */
        v->scores[number] = draw(100) < removals ? SET_ABSENT : draw_score(type);
        changes[i] = (struct set_member){names[number], v->scores[number]};
    }
    bool was_tree = value_is_tree(v->set);
    if (draw(2) == 0) {
        v->set = set_change_owned(v->set, type, changes, n);
    } else {
        struct value *old = v->set;
        v->set = set_change(old, type, changes, n);
        value_unref(old);
    }
    assert_true(v->set == NULL || value_is_tree(v->set) == was_tree);
}

static void give_form(struct version *v, uint8_t type, bool tree)
{
    struct value *old = v->set;
    if (old != NULL) {
        v->set = tree ? value_to_tree(old, type) : value_to_flat(old, type);
        assert_true(v->set != NULL && value_is_tree(v->set) == tree);
        value_unref(old);
    }
}

static void assert_score(double got, double want)
{
    assert_true(isnan(want) ? isnan(got) : score_is_same(got, want));
}

static void assert_ranks(struct value *set, const struct set_member *sorted, uint32_t count)
{
    struct set_member m = {names[draw(NAMES)], draw_score(VALUE_ZSET)};
    if (count > 0 && draw(2) == 0) {
        m = sorted[draw(count)];
    }
    uint32_t before = 0, up_to = 0, lower = 0, not_higher = 0;
    for (uint32_t i = 0; i < count; i++) {
        int order = set_member_compare(sorted[i], m);
        before += order < 0;
        up_to += order <= 0;
        lower += sorted[i].score < m.score;
        not_higher += sorted[i].score <= m.score;
    }
    assert_int_equal(set_rank(set, m, false), before);
    assert_int_equal(set_rank(set, m, true), up_to);
    assert_int_equal(set_rank(set, (struct set_member){.score = m.score}, false), lower);
    assert_int_equal(set_rank(set, (struct set_member){.score = m.score}, true), not_higher);
}

static void assert_follows_model(const struct version *v, uint8_t type)
{
    static struct set_member all[NAMES], part[NAMES];
    static double scores[NAMES];
    bool seen[NAMES] = {0};
    uint32_t count = 0;
    set_find_all(v->set, names, NAMES, scores);
    for (uint32_t i = 0; i < NAMES; i++) {
        assert_score(scores[i], v->scores[i]);
        count += !isnan(v->scores[i]);
    }
    assert_int_equal(set_count(v->set), count);
    assert_int_equal(v->set == NULL, count == 0);
    set_range(v->set, 0, count, all);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t number = number_of(all[i].name);
        assert_score(all[i].score, v->scores[number]);
        assert_false(seen[number]);
        seen[number] = true;
        assert_true(type == VALUE_SET || i == 0 || set_member_compare(all[i - 1], all[i]) < 0);
    }
    for (unsigned round = 0; round < 5; round++) {
        uint32_t first = draw(count + 1), n = draw(count - first + 1) % 100;
        set_range(v->set, first, n, part);
        assert_memory_equal(part, all + first, n * sizeof *part);
        if (type == VALUE_ZSET) {
            assert_ranks(v->set, all, count);
        }
    }
    if (value_is_tree(v->set)) {
        tree_check(&value_trees(v->set)->by_hash);
        tree_check(&value_trees(v->set)->by_score);
    } else if (v->set != NULL) {
        assert_true(fields_count(value_bytes(v->set)) == count);
    }
}

/* The set grows until a tree has three levels, and shrinks until it is empty. */
static void run_against_model(uint8_t type, bool tree)
{
    static struct version now, older[VERSIONS];
    version_init(&now);
    for (unsigned i = 0; i < VERSIONS; i++) {
        version_init(&older[i]);
    }
    for (unsigned step = 0; step < 400 || now.set != NULL; step++) {
        give_form(&now, type, tree);
        change_randomly(&now, type, step < 200 ? 10 : step < 400 ? 50 : 100);
        for (unsigned i = 0; i < 10; i++) {
            uint32_t number = draw(NAMES);
            assert_score(set_find(now.set, names[number]), now.scores[number]);
        }
        if (step % 25 == 0) {
            struct version *old = &older[draw(VERSIONS)];
            assert_follows_model(&now, type);
            give_form(old, type, draw(2) == 0);
            assert_follows_model(old, type);
            value_unref(old->set);
            *old = now;
            old->set = now.set != NULL ? value_ref(now.set) : NULL;
        }
    }
    assert_follows_model(&now, type);
    for (unsigned i = 0; i < VERSIONS; i++) {
        value_unref(older[i].set);
    }
}

TEST_WITH(flat_sets_follow_the_model_and_old_versions_stay, make_names, NULL)
{
    run_against_model(VALUE_SET, false);
    run_against_model(VALUE_ZSET, false);
}

TEST_WITH(trees_follow_the_model_and_old_versions_stay, make_names, NULL)
{
    run_against_model(VALUE_SET, true);
    run_against_model(VALUE_ZSET, true);
}

/* ---- Scans ---- */

struct scanned {
    const struct version *version;
    uint32_t visits[NAMES];
};

static void note_visit(void *data, struct set_member m)
{
    struct scanned *s = data;
    assert_score(m.score, s->version->scores[number_of(m.name)]);
    s->visits[number_of(m.name)]++;
}

TEST_WITH(a_scan_visits_lasting_members_once_while_the_set_changes_its_members_and_form, make_names, NULL)
{
    static struct version v;
    static struct scanned s;
    for (enum value_type type = VALUE_SET; type <= VALUE_ZSET; type++) {
        bool absent[NAMES] = {0};
        unsigned calls = 0;
        uint64_t cursor = 0;
        s = (struct scanned){.version = &v};
        for (version_init(&v); set_count(v.set) < NAMES / 2;) {
            change_randomly(&v, type, 0);
        }
        do {
            for (uint32_t i = 0; i < NAMES; i++) {
                absent[i] = absent[i] || isnan(v.scores[i]);
            }
            give_form(&v, type, draw(2) == 0);
            cursor = set_scan(v.set, cursor, draw(60), note_visit, &s);
            change_randomly(&v, type, 50);
            calls++;
        } while (cursor != 0);
        assert_int_equal(set_scan(v.set, UINT64_MAX, 10, note_visit, &s), 0);
        assert_in_range(calls, 20, 100);
        for (uint32_t i = 0; i < NAMES; i++) {
            assert_in_range(s.visits[i], absent[i] ? 0 : 1, 1);
        }
        value_unref(v.set);
    }
}

/* Return a tree whose names are the numbers below @n, as 4 bytes. */
static struct value *numbered_tree(uint8_t type, uint32_t n)
{
    struct value *set = NULL;
    for (uint32_t i = 0; i < n; i++) {
        set = set_change_owned(set, type, &(struct set_member){bytes_of(&i, sizeof i), i % 1000}, 1);
        if (i == 0) {
            struct value *flat = set;
            set = value_to_tree(flat, type);
            value_unref(flat);
        }
    }
    return set;
}

static void count_visit(void *data, struct set_member m)
{
    (void)m;
    ++*(uint32_t *)data;
}

TEST(names_with_the_same_hash_are_told_apart_and_scanned_in_one_call)
{
    struct set_member members[] = {
        {bytes_from_text("m143028"), 1}, {bytes_from_text("m130561"), 2}, {bytes_from_text("other"), 3}};
    assert_int_equal(member_name_hash(members[0].name), member_name_hash(members[1].name));
    struct value *flat = set_change(NULL, VALUE_ZSET, members, 3), *tree = value_to_tree(flat, VALUE_ZSET);
    uint32_t visits = 0, calls = 1;
    for (uint64_t cursor = 0; (cursor = set_scan(tree, cursor, 1, count_visit, &visits)) != 0;) {
        calls++;
    }
    assert_true(visits == 3 && calls == 2);
    tree = set_change_owned(tree, VALUE_ZSET, &(struct set_member){members[0].name, SET_ABSENT}, 1);
    assert_score(set_find(tree, members[0].name), SET_ABSENT);
    assert_score(set_find(tree, members[1].name), 2);

    visits = 0; /* a small flat set is scanned whole */
    assert_int_equal(set_scan(flat, 12345, 1, count_visit, &visits), 0);
    assert_int_equal(visits, 3);
    value_unref(flat);
    value_unref(tree);
}

/* ---- Memory and limits ---- */

TEST(a_tree_is_freed_gradually_and_its_copy_stays_and_shrinks_with_its_members)
{
    enum { MEMBERS = 40000 };
    struct value *set = numbered_tree(VALUE_ZSET, MEMBERS), *copy = value_ref(set);
    assert_in_range(value_memory(set), 30 * MEMBERS, 50 * MEMBERS);
    assert_true(value_unref_gradually(value_ref(set)));
    for (uint32_t i = 0; i < MEMBERS; i++) {
        if (i % 20 != 0) {
            copy = set_change_owned(
                copy, VALUE_ZSET, &(struct set_member){bytes_of(&i, sizeof i), SET_ABSENT}, 1);
        }
    }
    assert_in_range(value_memory(copy), 30 * MEMBERS / 20, 55 * MEMBERS / 20);
    unsigned calls = 1;
    while (!value_unref_gradually(set)) {
        calls++;
    }
    assert_in_range(calls, 2, 10);
    for (uint32_t i = 0; i < MEMBERS; i += 10) {
        assert_score(set_find(copy, bytes_of(&i, sizeof i)), i % 20 == 0 ? i % 1000 : SET_ABSENT);
    }
    value_unref(copy);
}

TEST(a_tree_with_too_many_references_is_shared_by_another_value)
{
    struct value *set = numbered_tree(VALUE_ZSET, 100);
    set->refs = VALUE_REFS_MAX;
    struct value *other = value_ref(set);
    assert_true(other != set && value_trees(other)->by_hash.root == value_trees(set)->by_hash.root);
    set->refs = 1;
    value_unref(set);
    assert_int_equal(set_rank(other, (struct set_member){.score = 50}, false), 50);
    value_unref(other);
}

TEST(only_sets_are_the_same_in_another_order)
{
    struct set_member members[] = {
        {bytes_from_text("a"), 0}, {bytes_from_text("b"), 0}, {bytes_from_text("a"), 0}};
    struct value *ab = set_change(NULL, VALUE_SET, members, 2),
                 *ba = set_change(NULL, VALUE_SET, members + 1, 2);
    assert_true(value_same(VALUE_SET, value_bytes(ab), value_bytes(ba)));
    assert_false(value_same(VALUE_LIST, value_bytes(ab), value_bytes(ba)));
    value_unref(ab);
    value_unref(ba);
}
