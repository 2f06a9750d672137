#include "node/group/requests/commit_delay.h"
#include "proto/test/test.h"

TEST(few_clients_never_wait)
{
    struct commit_delay d = {0};
    commit_delay_on_applied(&d, 0x7f);
    assert_int_equal(commit_delay_until_ms(&d, 1, 1, 100, 2), 0);
}

TEST(an_entry_waits_until_most_clients_are_back_or_it_is_large)
{
    struct commit_delay d = {0};
    commit_delay_on_applied(&d, 0xffff);
    assert_int_equal(commit_delay_until_ms(&d, 0xf, 4, 100, 2), 102);
    assert_int_equal(commit_delay_until_ms(&d, 0xff, 8, 101, 2), 102);
    assert_int_equal(commit_delay_until_ms(&d, 0x7fff, 15, 101, 2), 0);
    commit_delay_on_applied(&d, 0xffff);
    assert_int_equal(commit_delay_until_ms(&d, 1, 64, 102, 2), 0);
    commit_delay_on_applied(&d, 0xffff);
    assert_int_equal(commit_delay_until_ms(&d, 1, 1, 103, 0), 0);
}

TEST(waits_in_vain_become_rare)
{
    struct commit_delay d = {0};
    unsigned waits = 0;
    for (uint64_t now_ms = 2; now_ms <= 20000; now_ms += 2) {
        commit_delay_on_applied(&d, 0xffff);
        waits += commit_delay_until_ms(&d, 1, 1, now_ms, 2) != 0;
        assert_int_equal(commit_delay_until_ms(&d, 1, 1, now_ms + 2, 2), 0);
    }
    assert_in_range(waits, 10, 50);
}
