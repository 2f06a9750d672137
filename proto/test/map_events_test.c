/* Tests the keys of streams and their events. */
#include <string.h>

#include "proto/slot.h"
#include "proto/test/maps_test_draft.h"
#include "proto/test/test.h"

/* A mapping that appends, with the pattern @prefix, and then a placeholder and @suffix unless that is
 * NULL. */
static struct maps *streams_of(const char *prefix, const char *suffix)
{
    static struct draft d;
    draft_init(&d, suffix != NULL ? 1 : 0, 1, 0);
    d.map.has_appends = d.map.appends = true;
    d.map.prefix = (char *)prefix;
    d.fields[0].suffix = (char *)suffix;
    struct maps *maps = maps_create(&d.message);
    assert_non_null(maps);
    return maps;
}

TEST(an_event_has_the_slot_and_the_columns_of_its_stream)
{
    static const struct {
        const char *prefix, *suffix, *stream, *event, *column;
    } rows[] = {
        {"views:", "", "views:3", "{views:3}:1700-42", "3"},
        {"views:", "", "views:a:1-2", "{views:a:1-2}:1700-42", "a:1-2"},
        {"views:", ":log", "views:3:log", "{views:3:log}:1700-42", "3"},
        {"views:{", "}", "views:{3}", "views:{3}:1700-42", "3"},
        {"{a}:", "", "{a}:3", "{a}:3:1700-42", "3"},
        {"audit", NULL, "audit", "{audit}:1700-42", NULL},
        {"{a}udit", NULL, "{a}udit", "{a}udit:1700-42", NULL},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct maps *maps = streams_of(rows[i].prefix, rows[i].suffix);
        struct bytes stream = bytes_from_text(rows[i].stream), found, parts[MAP_KEY_FIELDS_MAX];
        uint8_t room[LIMIT_KEY_BYTES];
        uint64_t stamp_ms;
        struct bytes event = map_join_event_key(stream, bytes_from_text("1700-42"), room);
        assert_true(bytes_equal(event, bytes_from_text(rows[i].event)));
        assert_int_equal(slot_of(event), slot_of(stream));
        assert_ptr_equal(maps_find(maps, stream), maps->all);
        assert_ptr_equal(maps_find(maps, event), maps->all);
        assert_false(map_split_event_key(maps->all, stream, &found, &stamp_ms));
        assert_true(map_split_event_key(maps->all, event, &found, &stamp_ms));
        assert_true(bytes_equal(found, stream));
        assert_int_equal(stamp_ms, 1700);
        assert_true(map_split_key(maps->all, event, parts));
        assert_true(rows[i].column == NULL || bytes_equal(parts[0], bytes_from_text(rows[i].column)));
        maps_unref(maps);
    }
}

TEST(keys_that_only_resemble_events_have_no_mapping)
{
    static const char *const keys[] = {"{audit}", "{audit}:", "{audit}:1", "{audit}:1-", "{audit}:-1",
        "{audit}:1-2x", "{audit}1-2", "audit:1-2", "{audit}x:1-2", "{audits}:1-2", "{}:1-2", "{:1-2", ":1-2",
        "{audit}:253402300800000-1", "{audit}:99999999999999999999999-1", "auditor"};
    struct maps *maps = streams_of("audit", NULL);
    assert_non_null(maps_find(maps, bytes_from_text("{audit}:253402300799999-1")));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (maps_find(maps, bytes_from_text(keys[i])) != NULL) {
            fail_msg("%s has a mapping", keys[i]);
        }
    }
    maps_unref(maps);
}

TEST(a_mapping_of_rows_has_no_events)
{
    static struct draft d;
    draft_init(&d, 1, 1, 0);
    struct maps *maps = maps_create(&d.message);
    assert_non_null(maps_find(maps, bytes_from_text("k:1")));
    assert_null(maps_find(maps, bytes_from_text("{k:1}:1-2")));
    maps_unref(maps);
}

TEST(the_longest_stream_has_room_for_the_longest_id)
{
    uint8_t text[LIMIT_KEY_BYTES], room[LIMIT_KEY_BYTES];
    memset(text, '1', sizeof text);
    struct bytes id = bytes_of(text, MAP_EVENT_ID_BYTES - 1);
    assert_int_equal(map_join_event_key(bytes_of(text, MAP_STREAM_BYTES_MAX), id, room).len, LIMIT_KEY_BYTES);
    assert_null(map_join_event_key(bytes_of(text, MAP_STREAM_BYTES_MAX + 1), id, room).data);
}

TEST(only_a_mapping_that_appends_may_lack_a_key_and_it_has_no_counters)
{
    static struct draft d;
    draft_init(&d, 0, 1, 0);
    assert_null(maps_create(&d.message));
    d.map.has_appends = d.map.appends = d.fields[0].has_adds = d.fields[0].adds = true;
    assert_null(maps_create(&d.message));
}
