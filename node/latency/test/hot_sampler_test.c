#include <stdlib.h>
#include <string.h>

#include "node/latency/hot_sampler.h"
#include "proto/test/test.h"

enum { PERIOD_US = HOT_PERIOD_MS * 1000 };

/* Returns whether the request was sampled. */
static bool request(struct hot_sampler *s, const char *key, const char *peer, uint64_t now_us)
{
    struct bytes bytes = bytes_from_text(key);
    if (!hot_sampler_wants(s, now_us)) {
        return false;
    }
    hot_sampler_add(s, &bytes, peer, "app", "", now_us);
    return true;
}

static Wbrpc__StatusReply report(const struct hot_sampler *s, uint64_t period, struct arena *arena)
{
    Wbrpc__StatusReply out = WBRPC__STATUS_REPLY__INIT;
    hot_sampler_report(s, period * HOT_PERIOD_MS, arena, &out);
    return out;
}

TEST(a_few_samples_find_the_hot_key_among_a_million_and_forget_it)
{
    struct hot_sampler *s = calloc(1, sizeof *s);
    struct arena arena;
    arena_init(&arena);
    unsigned samples = 0;
    for (unsigned i = 0; i < 1000000; i++) {
        char cold[16];
        snprintf(cold, sizeof cold, "%u", i);
        samples += request(s, i % 8 == 0 ? "hot" : cold, i % 2 == 0 ? "[::1]:1" : "[::1]:2", PERIOD_US + i);
    }
    assert_in_range(samples, 1000, 5000);
    assert_int_equal(report(s, 1, &arena).n_hot_keys, 0);
    Wbrpc__StatusReply busy = report(s, 2, &arena);
    assert_true(busy.n_hot_keys == 1 && busy.n_hot_clients == 1);
    assert_string_equal(busy.hot_keys[0]->name, "hot");
    assert_in_range((uint64_t)busy.hot_keys[0]->per_second, 20000, 30000);
    assert_string_equal(busy.hot_clients[0]->name, "app@[::1]");
    assert_int_equal(report(s, 4, &arena).n_hot_keys, 0);

    for (unsigned i = 0; i < 10; i++) {
        assert_true(request(s, "calm", "[::1]:1", 5 * (uint64_t)PERIOD_US));
    }
    Wbrpc__StatusReply calm = report(s, 6, &arena);
    assert_int_equal(calm.n_hot_keys, 1);
    assert_float_equal(calm.hot_keys[0]->per_second, 2, 0);
    arena_deinit(&arena);
    free(s);
}
