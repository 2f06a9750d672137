#include <stdio.h>
#include <string.h>

#include "node/redis_port/commands/local/script_store.h"
#include "proto/test/test.h"

static struct script_store store;
static struct buf errors;
static char text[SCRIPT_BYTES_MAX + 1];

/* Add a script of half the largest size that begins with @number. The caller owns a reference. */
static struct script *add(int number, bool loaded)
{
    snprintf(text, sizeof text, "%8d", number);
    return script_store_add(
        &store, bytes_of(text, SCRIPT_BYTES_MAX / 2), loaded, &(struct resp_writer){.out = &errors});
}

static bool is_stored(const struct script *script)
{
    struct script *found = script_store_find(&store, bytes_from_text(script->sha));
    script_unref(found);
    return found == script;
}

TEST(a_flood_of_scripts_pushes_out_only_unused_ones_of_its_kind)
{
    script_store_init(&store, 1);
    struct script *unused = add(-1, false), *used = add(-2, false), *loaded = add(-3, false);
    script_unref(add(-3, true));
    for (int i = 0; i < 40; i++) {
        script_unref(add(i, false));
        assert_true(is_stored(used));
        assert_true(store.bytes[false] <= SCRIPT_STORE_BYTES);
    }
    assert_false(is_stored(unused));
    assert_true(is_stored(loaded));
    script_store_clear(&store);
    assert_false(is_stored(loaded));
    assert_memory_equal(unused->code.data, "      -1", 8); /* a request may still run it */
    script_unref(unused);
    script_unref(used);
    script_unref(loaded);
}

TEST(a_script_that_is_too_long_is_refused)
{
    script_store_init(&store, 1);
    assert_null(
        script_store_add(&store, bytes_of(text, sizeof text), true, &(struct resp_writer){.out = &errors}));
    assert_true(bytes_begin_with(buf_bytes(&errors), bytes_from_text("-ERR the script is too long")));
    buf_deinit(&errors);
}
