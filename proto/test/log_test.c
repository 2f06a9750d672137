#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/log.h"
#include "proto/test/test.h"

/* Return what follows the event in the line; valid until the next call. */
__attribute__((format(printf, 1, 2))) static const char *logged(const char *format, ...)
{
    static char line[8192];
    struct logger logger = {.out = fmemopen(line, sizeof line, "w"), .level = LOG_INFO};
    va_list args;
    va_start(args, format);
    log_vline(&logger, LOG_INFO, "event", format, args);
    va_end(args);
    fclose(logger.out);
    return strstr(line, "event ") + strlen("event ");
}

TEST(plain_values_are_written_as_they_are)
{
    assert_string_equal(logged("a=%d b=%s c=\"%s\" d=%s", 1, "", "", "x"), "a=1 b= c=\"\" d=x\n");
    assert_string_equal(logged("a=\"set b=%d%%\" %s", 5, "c=\"x y\""), "a=\"set b=5%\" c=\"x y\"\n");
}

TEST(value_stays_one_value_on_one_line)
{
    assert_string_equal(logged("a=\"%s\" b=%d", "x\" b=\"\\", 2), "a=\"x\\\" b=\\\"\\\\\" b=2\n");
    assert_string_equal(logged("a=\"%.*s\"", 5, "x\r\n\tyz"), "a=\"x   y\"\n");
    assert_string_equal(logged("a=%s/%d b=%s", "my data", 1, "\""), "a=\"my data/1\" b=\"\\\"\"\n");
    assert_string_equal(logged("a=%s", "x\ny"), "a=\"x y\"\n");
}

TEST(quotes_are_closed_wherever_a_line_is_cut)
{
    char quotes[2060];
    memset(quotes, '"', sizeof quotes);
    for (int len = 2020; len < (int)sizeof quotes; len++) {
        unsigned unescaped = 0;
        for (const char *c = logged("a=\"%.*s\" b=\"x\" c=%s", len, quotes, "x y"); *c != '\0'; c++) {
            unescaped += *c == '"';
            c += *c == '\\';
        }
        assert_true(unescaped == 2 || unescaped == 4 || unescaped == 6);
    }
}
