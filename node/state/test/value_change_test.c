/* Large values: a leader edits them, and a follower gets the changes. fields.h is the model for hashes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/values/value_change.h"
#include "node/state/values/value_hash.h"
#include "node/state/values/value_set.h"
#include "proto/limits.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

enum { NAMES = 600, NAMES_AT_ONCE_MAX = 40, TEXT_BYTES_MAX = 150, STEPS = 2000 };

struct pair {
    struct value *leader, *follower;
    unsigned seed, in_place, copied;
};

static uint32_t draw(struct pair *p, size_t below)
{
    return (uint32_t)((size_t)rand_r(&p->seed) % below);
}

static struct bytes draw_text(struct pair *p)
{
    static uint8_t texts[2][TEXT_BYTES_MAX] = {{0}, "a different text"};
    size_t len = draw(p, 4) == 0 ? draw(p, TEXT_BYTES_MAX) : 5;
    return bytes_of(texts[draw(p, 2)], len);
}

static struct bytes content(const struct value *v)
{
    return v != NULL ? value_bytes(v) : bytes_of(NULL, 0);
}

static struct value *zeros(size_t len)
{
    static uint8_t none[LIMIT_LARGE_VALUE_BYTES + 1];
    return value_create(bytes_of(none, len));
}

/* Bring @value (takes the reference) to both. Returns the bytes that the follower was sent. */
static size_t replicate(struct pair *p, struct value *value, uint8_t type)
{
    struct arena arena;
    struct bytes sent = content(value);
    struct value *made;
    arena_init(&arena);
    if (p->leader != NULL && value != NULL &&
        value_change_encode((struct value_base){p->leader, 7}, value, type, &arena, &sent)) {
        struct value_change change;
        struct value *reader = draw(p, 4) == 0 ? value_ref(p->follower) : NULL;
        assert_true(value_change_decode((struct value_base){p->follower, 7}, sent, &change));
        made = value_splice(p->follower, change.splices, change.n);
        p->in_place += made == p->follower && change.n > 0;
        p->copied += made != p->follower;
        assert_true(reader == NULL || bytes_equal(content(reader), content(p->leader)));
        value_unref(reader);
    } else {
        made = value != NULL ? value_create(sent) : NULL;
    }
    assert_true(bytes_equal(content(made), content(value)));
    value_unref(p->leader);
    value_unref(p->follower);
    p->leader = value;
    p->follower = made;
    arena_deinit(&arena);
    return sent.len;
}

static void assert_finds(struct value *hash, const struct bytes *names, uint32_t n)
{
    struct bytes all[NAMES_AT_ONCE_MAX];
    value_hash_find_all(hash, names, n, all);
    for (uint32_t i = 0; i < n; i++) {
        struct bytes want = {0}, got = {0};
        assert_int_equal(value_hash_find(hash, names[i], &got), fields_find(content(hash), names[i], &want));
        assert_true(got.data == want.data && got.len == want.len);
        assert_true(all[i].data == want.data && all[i].len == want.len);
    }
}

/* Set or remove some fields of *@hash. Returns how many were named. */
static uint32_t edit_hash(struct pair *p, struct value **hash, bool remove)
{
    char texts[NAMES_AT_ONCE_MAX][16];
    struct bytes names[NAMES_AT_ONCE_MAX] = {0};
    struct field fields[NAMES_AT_ONCE_MAX] = {0};
    uint32_t n = draw(p, 4) == 0 ? 1 + draw(p, NAMES_AT_ONCE_MAX) : 1, count;
    for (uint32_t i = 0; i < n; i++) {
        snprintf(texts[i], sizeof texts[i], "%.0u", draw(p, NAMES)); /* 0 is the empty name */
        names[i] = bytes_from_text(texts[i]);
        fields[i] = (struct field){names[i], draw_text(p)};
    }
    struct buf model = {0};
    struct value *old = *hash;
    *hash = remove ? value_hash_remove(old, names, n, &count) : value_hash_set(old, fields, n, &count);
    assert_int_equal(count,
        remove ? fields_remove(content(old), names, n, &model) : fields_set(content(old), fields, n, &model));
    assert_true(bytes_equal(content(*hash), buf_bytes(&model)));
    assert_finds(*hash, names, n);
    assert_finds(p->follower, names, n);
    buf_deinit(&model);
    value_unref(old);
    return n;
}

TEST(a_hash_follows_its_model_and_its_changes_are_small)
{
    struct pair p = {.seed = 1};
    for (unsigned step = 0; step < STEPS; step++) {
        struct value *hash = p.leader != NULL ? value_ref(p.leader) : NULL;
        bool emptying = step / 500 % 3 == 2;
        size_t named = 0;
        do {
            named += edit_hash(&p, &hash, emptying || draw(&p, 3) == 0);
        } while (draw(&p, 2) == 0);
        assert_in_range(replicate(&p, hash, VALUE_HASH), 0, 32 + 2 * named * (TEXT_BYTES_MAX + 16));
    }
    assert_true(p.in_place > STEPS / 20 && p.copied > STEPS / 20);
    replicate(&p, NULL, VALUE_HASH);
}

static void assert_member_changes_are_small(uint8_t type)
{
    enum { MEMBERS = 10000 };
    static char names[MEMBERS][16];
    static struct set_member members[MEMBERS];
    struct pair p = {.seed = (unsigned)test_seed()};
    for (unsigned i = 0; i < MEMBERS; i++) {
        snprintf(names[i], sizeof names[i], "player:%u", i);
        members[i] = (struct set_member){bytes_from_text(names[i]), draw(&p, 1000)};
    }
    replicate(&p, set_change(NULL, type, members, MEMBERS), type);
    for (unsigned step = 0; step < 100; step++) {
        struct value *set = value_ref(p.leader);
        uint32_t n = step % 10 == 0 ? 20 : 1;
        for (uint32_t i = 0; i < n; i++) {
            struct set_member m = members[draw(&p, MEMBERS)];
            m.score = draw(&p, 4) == 0 ? SET_ABSENT : draw(&p, 1000);
            set = set_change_owned(set, type, &m, 1);
        }
        assert_in_range(replicate(&p, set, type), 0, 32 + 40 * n);
    }
    replicate(&p, NULL, type);
}

TEST(the_changes_of_sets_are_small_however_far_a_member_moves)
{
    assert_member_changes_are_small(VALUE_SET);
    assert_member_changes_are_small(VALUE_ZSET);
}

/* ---- Lists ---- */

enum { ITEMS = 5000, ITEM_BYTES_MAX = 48 };
enum item_kind { UNIQUE, SIMILAR, TWO_VALUES, MOSTLY_SAME, ALL_SAME, PERIODIC, ITEM_KINDS };
enum list_command { LPUSH_LTRIM, RPUSH_LPOP, ROTATE, LSET, LINSERT, LREM, ANY_COMMAND, LIST_COMMANDS };

struct model_list {
    enum item_kind kind;
    uint32_t made, n, items[2 * ITEMS];
};

static uint32_t make_item(struct pair *p, struct model_list *l)
{
    l->made++;
    switch (l->kind) {
    case TWO_VALUES:
        return draw(p, 2);
    case MOSTLY_SAME:
        return draw(p, 100) == 0;
    case ALL_SAME:
        return 0;
    case PERIODIC:
        return l->made % 7;
    default:
        return l->made;
    }
}

static void insert_item(struct model_list *l, uint32_t at, uint32_t item)
{
    memmove(&l->items[at + 1], &l->items[at], (l->n++ - at) * sizeof *l->items);
    l->items[at] = item;
}

static uint32_t remove_item(struct model_list *l, uint32_t at)
{
    uint32_t item = l->items[at];
    memmove(&l->items[at], &l->items[at + 1], (--l->n - at) * sizeof *l->items);
    return item;
}

static void run_list_command(struct pair *p, struct model_list *l, enum list_command command)
{
    switch (command == ANY_COMMAND ? (enum list_command)draw(p, ANY_COMMAND) : command) {
    case LPUSH_LTRIM:
        insert_item(l, 0, make_item(p, l));
        l->n--;
        break;
    case RPUSH_LPOP:
        insert_item(l, l->n, make_item(p, l));
        remove_item(l, 0);
        break;
    case LSET:
        l->items[draw(p, l->n)] = ++l->made;
        break;
    case LINSERT:
        insert_item(l, draw(p, l->n), make_item(p, l));
        break;
    case LREM:
        remove_item(l, draw(p, l->n));
        break;
    default:
        insert_item(l, 0, remove_item(l, l->n - 1));
    }
}

static struct value *encode_list(const struct model_list *l)
{
    struct buf out = {0};
    fields_begin(&out);
    for (uint32_t i = 0; i < l->n; i++) {
        char similar[ITEM_BYTES_MAX] = "{\"event\": \"page view\", \"id\": ....}";
        store_le32((uint8_t *)similar + 29, l->items[i]);
        fields_add(
            &out, l->kind == SIMILAR ? bytes_of(similar, 34) : bytes_of(similar + 27, 6), bytes_of(NULL, 0));
    }
    fields_end(&out, l->n);
    struct value *list = value_create(buf_bytes(&out));
    buf_deinit(&out);
    return list;
}

TEST(the_changes_of_a_list_are_small_also_if_items_repeat)
{
    static const uint32_t coalesced[] = {1, 5, 50};
    static struct model_list l;
    struct pair p = {.seed = (unsigned)test_seed()};
    for (enum item_kind kind = 0; kind < ITEM_KINDS; kind++) {
        for (enum list_command command = 0; command < LIST_COMMANDS; command++) {
            for (l = (struct model_list){.kind = kind}; l.n < ITEMS;) {
                insert_item(&l, l.n, make_item(&p, &l));
            }
            replicate(&p, encode_list(&l), VALUE_LIST);
            for (size_t i = 0; i < sizeof coalesced / sizeof *coalesced; i++) {
                for (uint32_t n = 0; n < coalesced[i]; n++) {
                    run_list_command(&p, &l, command);
                }
                size_t sent = replicate(&p, encode_list(&l), VALUE_LIST);
                bool ambiguous = kind >= MOSTLY_SAME && command >= LINSERT && coalesced[i] > 1;
                if (!ambiguous && sent > 64 + coalesced[i] * 2 * ITEM_BYTES_MAX) {
                    fail_msg("kind %u, %u of command %u: %zu bytes", kind, coalesced[i], command, sent);
                }
            }
            replicate(&p, NULL, VALUE_LIST);
        }
    }
}

TEST(a_list_that_loses_its_first_half_and_gains_an_item_has_a_small_change)
{
    static struct model_list l;
    struct pair p = {.seed = (unsigned)test_seed()};
    for (enum item_kind kind = 0; kind < ITEM_KINDS; kind++) {
        for (l = (struct model_list){.kind = kind}; l.n < ITEMS;) {
            insert_item(&l, l.n, make_item(&p, &l));
        }
        replicate(&p, encode_list(&l), VALUE_LIST);
        l.n = ITEMS / 2;
        memcpy(l.items, l.items + l.n, l.n * sizeof *l.items);
        insert_item(&l, l.n, ++l.made);
        assert_in_range(replicate(&p, encode_list(&l), VALUE_LIST), 0, 64 + 2 * ITEM_BYTES_MAX);
        replicate(&p, NULL, VALUE_LIST);
    }
}

/* ---- Strings, and limits ---- */

TEST(the_changes_of_a_string_are_small)
{
    struct pair p = {.seed = 2};
    replicate(&p, zeros(1), VALUE_STRING);
    for (unsigned step = 0; step < STEPS; step++) {
        size_t len = p.leader->len;
        struct splice s = {.at = draw(&p, 2) == 0 ? len : draw(&p, len + 1)};
        s.inserted = draw_text(&p);
        s.removed = s.inserted.len > len - s.at || draw(&p, 200) == 0 ? len - s.at : s.inserted.len;
        struct value *value = value_create_spliced(content(p.leader), &s, 1);
        assert_in_range(replicate(&p, value, VALUE_STRING), 0, 2 * s.inserted.len + 100);
    }
    assert_true(p.in_place > STEPS / 20 && p.copied > STEPS / 20);
    replicate(&p, NULL, VALUE_STRING);
}

TEST(too_many_differences_make_no_change)
{
    enum { LEN = 400000 };
    for (size_t n = VALUE_CHANGE_SPLICES_MAX; n <= VALUE_CHANGE_SPLICES_MAX + 1; n++) {
        struct pair p = {0};
        struct value *value = zeros(LEN);
        for (size_t i = 0; i < n; i++) {
            value->data[i * 200] = 1;
        }
        replicate(&p, zeros(LEN), VALUE_STRING);
        assert_int_equal(replicate(&p, value, VALUE_STRING) == LEN, n > VALUE_CHANGE_SPLICES_MAX);
        value = zeros(LEN);
        memset(value->data, 2, LEN / 3 * 2);
        assert_int_equal(replicate(&p, value, VALUE_STRING), LEN);
        replicate(&p, NULL, VALUE_STRING);
    }
}

TEST(a_change_is_refused_unless_it_is_whole_and_has_its_base)
{
    struct value *old = zeros(LIMIT_LARGE_VALUE_BYTES), *new = zeros(LIMIT_LARGE_VALUE_BYTES);
    struct value *shorter = zeros(LIMIT_LARGE_VALUE_BYTES - 1),
                 *too_long = zeros(LIMIT_LARGE_VALUE_BYTES + 1);
    const struct value_base base = {old, 7}, others[] = {{NULL, 7}, {old, 8}, {shorter, 7}, {new, 7}};
    struct value_change change;
    struct bytes encoded;
    struct arena arena;
    arena_init(&arena);
    new->data[100] = new->data[900] = 1;
    assert_true(value_change_encode(base, new, VALUE_STRING, &arena, &encoded));
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_false(value_change_decode(others[i], encoded, &change));
    }
    for (size_t len = 0; len <= encoded.len; len++) {
        assert_int_equal(value_change_decode(base, bytes_of(encoded.data, len), &change), len == encoded.len);
    }
    assert_true(value_change_encode(base, too_long, VALUE_STRING, &arena, &encoded));
    assert_false(value_change_decode(base, encoded, &change));
    arena_deinit(&arena);
    value_unref(old);
    value_unref(new);
    value_unref(shorter);
    value_unref(too_long);
}
