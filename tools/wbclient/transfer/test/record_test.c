/* Sets, sorted sets and lists in the files of import, as people and SQL write them. */
#include <stdlib.h>
#include <string.h>

#include "proto/test/test.h"
#include "tools/wbclient/transfer/record.h"

/* Read the lines of @file. Returns, malloc'd, the last record as an export has it or its problem, followed by
 * the ignored names. */
static char *read_and_export(const char *file)
{
    struct record_reader r = {0};
    enum record_result result = RECORD_NONE;
    for (size_t len; *file != '\0'; file += len) {
        len = strcspn(file, "\n");
        len += strspn(file + len, "\n");
        result = record_read(&r, bytes_of(file, len));
    }
    char *text;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    if (result == RECORD_READ) {
        record_write_json(out, &r.record);
    }
    fprintf(out, "%s%s", r.problem, r.ignored);
    fclose(out);
    record_reader_deinit(&r);
    return text;
}

#define LINE(type, fields) "{\"key\":\"k\",\"type\":\"" type "\",\"fields\":" fields "}\n"

TEST(members_are_read_from_arrays_and_objects)
{
    static const char *const rows[][2] = {
        {LINE("list", "[ 1.50, null, \"a\", \"a\", {\"b\":1} ]"),
            LINE("list", "[\"1.50\",\"a\",\"a\",\"{\\\"b\\\":1}\"]")},
        {LINE("Set", "{\"a\":\"\",\"b\":true,\"c\":null}"), LINE("set", "[\"a\",\"b\"]")},
        {LINE("zset", "{\"a\":1e2,\"b\":\" inf\"}"), LINE("zset", "[[\"a\",\"100\"],[\"b\",\"Infinity\"]]")},
        {LINE("zset", "[[7,-0.0], [\"b\",null]]"), LINE("zset", "[[\"7\",\"-0\"]]")},
        {"{\"fields_hex\":[[\"61\",\"10\"]],\"key\":\"k\",\"type\":\"zset\"}",
            LINE("zset", "[[\"a\",\"10\"]]")},
        {"Type;key;fields\nlist ;k;[1]\n", LINE("list", "[\"1\"]")},
        /* Without fields of its kind, `type` is a name like any other. */
        {"key,type\nk,set\n", "{\"key\":\"k\",\"fields\":{\"type\":\"set\"}}\n"},
        {"key,value,type,fields\nk,v,set,\n", "{\"key\":\"k\",\"value\":\"v\"}\n \"type\""},
        {LINE("user", "{\"a\":1}"), "{\"key\":\"k\",\"fields\":{\"a\":\"1\"}}\n \"type\""},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char *text = read_and_export(rows[i][0]);
        assert_string_equal(text, rows[i][1]);
        free(text);
    }
}

TEST(members_that_do_not_fit_their_type_are_refused)
{
    static const char *const rows[][2] = {
        {"{\"key\":\"k\",\"fields\":[1]}", "needs a type"},
        {LINE("set", "[]"), "at least one member"},
        {LINE("set", "[1,\"1\"]"), "given twice"},
        {LINE("list", "{\"a\":1}"), "must be a JSON array"},
        {LINE("zset", "[\"a\",1]"), "such as [[\"ann\",10]]"},
        {LINE("zset", "[[\"a\",1,2]]"), "such as [[\"ann\",10]]"},
        {LINE("zset", "[[\"a\",\"NaN\"]]"), "the score \"NaN\" is no number"},
        {LINE("zset", "{\"a\":\"1,5\"}"), "the score \"1,5\" is no number"},
        {"key|type|fields_hex\nk|set|[1]\n", "two hexadecimal digits"},
        {"key|type|fields\nk|set|[1]x\n", "must be a JSON array"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char *text = read_and_export(rows[i][0]);
        if (strstr(text, rows[i][1]) == NULL) {
            fail_msg("%s gives: %s", rows[i][0], text);
        }
        free(text);
    }
}
