/* What operators may write for a setting, and how numbers are shown to them. */
#include <stdlib.h>
#include <string.h>

#include "proto/test/test.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/suggest.h"

TEST(a_setting_is_a_name_and_a_number_with_a_unit)
{
    struct wbcache_flush_settings s = {0};
    assert_null(args_setting(bytes_from_text("age=2s"), &s));
    assert_true(s.has_age_ms && s.age_ms == 2000 && !s.has_batch_rows && !s.has_paused);
    assert_null(args_setting(bytes_from_text("age=0"), &s));
    assert_int_equal(s.age_ms, 0);
    assert_null(args_setting(bytes_from_text("AGE=1min"), &s));
    assert_int_equal(s.age_ms, 60000);
    assert_null(args_setting(bytes_from_text("batch-rows=5000"), &s));
    assert_true(s.has_batch_rows && s.batch_rows == 5000);
    assert_null(args_setting(bytes_from_text("batch-bytes=4MiB"), &s));
    assert_true(s.has_batch_bytes && s.batch_bytes == 4194304);
    assert_null(args_setting(bytes_from_text("batch-bytes=1500"), &s));
    assert_int_equal(s.batch_bytes, 1500);
    assert_null(args_setting(bytes_from_text("rate=1000/s"), &s));
    assert_true(s.has_rows_per_second && s.rows_per_second == 1000);
    assert_null(args_setting(bytes_from_text("rate=none"), &s));
    assert_true(s.has_rows_per_second && s.rows_per_second == 0);
}

TEST(an_invalid_setting_gives_an_error_and_changes_nothing)
{
    static const struct {
        const char *word, *says;
    } rows[] = {{"", "a setting is"}, {"=", "a setting is"}, {"age", "a setting is"},
        {"ag=1", "a setting is"}, {"ages=1", "a setting is"}, {"age=", "age must be"},
        {"age=-1", "age must be"}, {"age=1h", "age must be"}, {"age=4294967296", "age must be"},
        {"age=4294968s", "age must be"}, {"batch-rows=1k", "batch-rows must be"},
        {"batch-rows=4294967296", "batch-rows must be"}, {"batch-bytes=1GB", "batch-bytes must be"},
        {"batch-bytes=99999999999999999999", "batch-bytes must be"},
        {"batch-bytes=9223372036854775807MiB", "batch-bytes must be"}, {"rate=fast", "rate must be"},
        {"rate=10/min", "rate must be"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct wbcache_flush_settings s = {0}, none = {0};
        const char *problem = args_setting(bytes_from_text(rows[i].word), &s);
        assert_non_null(problem);
        assert_non_null(strstr(problem, rows[i].says));
        assert_memory_equal(&s, &none, sizeof s);
    }
}

TEST(a_number_has_only_digits_and_a_limit)
{
    uint64_t n = 77;
    assert_true(args_number(bytes_from_text("0"), 5, &n) && n == 0);
    assert_true(args_number(bytes_from_text("18446744073709551615"), UINT64_MAX, &n) && n == UINT64_MAX);
    n = 77;
    assert_false(args_number(bytes_from_text("18446744073709551616"), UINT64_MAX, &n));
    assert_true(args_number(bytes_from_text("255"), 255, &n) && n == 255);
    assert_false(args_number(bytes_from_text("256"), 255, &n));
    assert_false(args_number(bytes_from_text("7"), 5, &n));
    assert_false(args_number(bytes_from_text(""), 5, &n));
    assert_false(args_number(bytes_from_text("+1"), 5, &n));
    assert_false(args_number(bytes_from_text("1 "), 5, &n));
    assert_int_equal(n, 255);
    assert_true(args_is(bytes_from_text("--All"), "--all") && !args_is(bytes_from_text("--al"), "--all"));
}

TEST(numbers_are_formatted_for_people)
{
    assert_string_equal(human_bytes(0).s, "0 B");
    assert_string_equal(human_bytes(1536).s, "1.5 KiB");
    assert_string_equal(human_bytes(200 * 1024 * 1024).s, "200 MiB");
    assert_string_equal(human_ms(0).s, "-");
    assert_string_equal(human_age(0).s, "0 ms");
    assert_string_equal(human_ms(9999).s, "9999 ms");
    assert_string_equal(human_ms(10000).s, "10 s");
    assert_string_equal(human_ms(7200000).s, "2 h");
    assert_string_equal(human_count(0).s, "0");
    assert_string_equal(human_count(999).s, "999");
    assert_string_equal(human_count(1234567).s, "1,234,567");
    assert_string_equal(human_count(UINT64_MAX).s, "18,446,744,073,709,551,615");
    assert_string_equal(human_time(0).s, "1970-01-01 00:00:00.000 UTC");
    assert_string_equal(human_time(UINT64_C(951782400123)).s, "2000-02-29 00:00:00.123 UTC");
    assert_string_equal(human_time(UINT64_C(253402300799999)).s, "9999-12-31 23:59:59.999 UTC");
}

TEST(a_host_alone_gets_the_default_port)
{
    static const char *const rows[][2] = {{"a", "a:7101"},
        {"a:1, 10.0.0.2 ,[::1]", "a:1,10.0.0.2:7101,[::1]:7101"}, {"[::1]:2", "[::1]:2"}, {"::1", "::1"},
        {"7101", "7101"}, {"a,", "a:7101,"}, {" ", ""}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char *cluster = args_add_ports(rows[i][0]);
        assert_string_equal(cluster, rows[i][1]);
        free(cluster);
    }
}

TEST(a_mistyped_option_gets_the_nearest_one)
{
    static const char *const rows[][2] = {{"--jsno", "--json"}, {"-json", "--json"},
        {"--DRYRUN", "--dry-run"}, {"--drirun", "--dry-run"}, {"--tls-cer", "--tls-cert"}, {"--yaml", ""},
        {"-5", ""}, {"--json-json-json-json-json-json-json", ""}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct suggestion meant = {.typed = bytes_from_text(rows[i][0])};
        suggest_options(&meant, "[--json] or --dry-run, --tls-ca FILE, --tls-cert");
        assert_true(bytes_equal(meant.best, bytes_from_text(rows[i][1])));
    }
}

TEST(ids_may_be_ranges_and_lists)
{
    struct node_ids ids;
    assert_true(args_ids(bytes_from_text("9,2-4,4294967295"), &ids));
    const uint64_t expected[] = {9, 2, 3, 4, UINT32_MAX};
    assert_int_equal(ids.n, 5);
    assert_memory_equal(ids.ids, expected, sizeof expected);
    assert_true(args_ids(bytes_from_text("1-128"), &ids));
    static const char *const wrong[] = {"", "0", "0-2", "4-3", "4-", "-4", "4,", ",4", "4-5-6", "4,3-5",
        "1-129", "1-4294967295", "4294967296", "4 5"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_false(args_ids(bytes_from_text(wrong[i]), &ids));
    }
}
