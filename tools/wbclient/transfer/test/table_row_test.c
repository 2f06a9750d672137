/* From the text of a file to what import writes: rows, their keys, and their cells for a mapped table. */
#include <string.h>

#include "proto/fields.h"
#include "proto/test/test.h"
#include "tools/test/sample_maps.h"
#include "tools/wbclient/transfer/table_row.h"

#define USERS .pattern = "user:<id>"

struct example {
    const char *file;
    /* "KEY name=value -null" for the last record; or "!" and a part of the refusal, "!!" if that stops */
    const char *want;
    const char *pattern, *ignore, *null_text, *expires_name, *key_name;
    struct cell_style style;
};

static void describe(const struct record *record, const struct table_row *row, struct buf *out)
{
    struct field f;
    buf_printf(out, "%.*s", (int)record->key.len, (const char *)record->key.data);
    if (record->type == VALUE_STRING) {
        buf_printf(out, " is %.*s", (int)record->value.len, (const char *)record->value.data);
    }
    for (size_t at = 0; record->type == VALUE_HASH && fields_next(record->value, &at, &f);) {
        buf_printf(out, " %.*s=%.*s", (int)f.name.len, (const char *)f.name.data, (int)f.value.len,
            (const char *)f.value.data);
    }
    for (size_t at = 0; fields_next(record->nulls, &at, &f);) {
        buf_printf(out, " -%.*s", (int)f.name.len, (const char *)f.name.data);
    }
    buf_printf(out, "%s%s%s", record->expires_at_ms + record->ttl_ms != 0 ? " expires" : "",
        row->missed != NULL ? " missed" : "", row->nulls_over_defaults.len > 0 ? " over-default" : "");
}

/* Describe the last record of the example, or why it is refused. */
static void read_example(const struct example *e, struct buf *out)
{
    struct maps *maps = sample_maps();
    struct record_reader r = {.pattern = e->pattern,
        .ignore = e->ignore,
        .null_text = e->null_text,
        .expires_name = e->expires_name,
        .decimal_comma = e->style.decimal == ',',
        .key_name = e->key_name};
    struct table_row row = {.maps = maps, .style = e->style};
    enum record_result result = RECORD_NONE;
    for (const char *at = e->file; *at != '\0' && result != RECORD_FATAL;) {
        size_t len = (size_t)(strchrnul(at, '\n') - at);
        len += at[len] == '\n' ? 1 : 0;
        result = record_read(&r, bytes_of(at, len));
        at += len;
    }
    result = record_read_end(&r) == RECORD_FATAL ? RECORD_FATAL : result;
    const char *problem = result == RECORD_READ ? row.problem : r.problem;
    result = result == RECORD_READ ? table_row_fit(&row, &r.record) : result;
    if (result == RECORD_READ) {
        describe(&r.record, &row, out);
    } else {
        buf_printf(out, "%s %s", result == RECORD_FATAL ? "!!" : "!", problem);
    }
    table_row_deinit(&row);
    record_reader_deinit(&r);
    maps_unref(maps);
}

static void check_examples(const struct example *examples, size_t n)
{
    for (const struct example *e = examples; e < examples + n; e++) {
        struct buf out = {0};
        read_example(e, &out);
        const char *got = (const char *)out.data;
        size_t marks = strspn(e->want, "!");
        if (marks == 0 ? strcmp(got, e->want) != 0
                       : strspn(got, "!") != marks || strstr(got, e->want + marks) == NULL) {
            fail_msg("%s\ngave: %s\nwant: %s", e->file, got, e->want);
        }
        buf_deinit(&out);
    }
}

TEST(events_are_not_imported)
{
    static const struct example examples[] = {
        {"site,path\n3,/home", "!!views takes events", .pattern = "views:<site>"},
        {"{\"key\":\"views:3\",\"fields\":{\"path\":\"/\"}}", "!views takes events", .pattern = NULL},
        {"{\"key\":\"{views:3}:5-1\",\"fields\":{\"path\":\"/\"}}", "!views takes events", .pattern = NULL},
    };
    check_examples(examples, sizeof examples / sizeof *examples);
}

TEST(a_pattern_makes_a_hash_of_the_other_columns)
{
    static const struct example examples[] = {
        {"a,Sku No,value,ttl\n3.0,007,x,5", "item:007:3.0 value=x ttl=5", .pattern = "item:<sku_no>:<a>"},
        {"Title\n\n id ; name ;;\r\n 1 ; Ann ;;\r\n", "user:1 name=Ann", USERS},
        {"name\tid\n\"A\nnn\"\t1", "user:1 name=A\nnn", USERS},
        {"{\"id\":1,\"name\":\"Ann\",\"city\":null,\"sum\":19.90}", "user:1 name=Ann sum=19.90 -city", USERS},
        {"key,colour,ttl\nk,red,5", "k colour=red expires", .pattern = NULL},
        {"{\"key\":\"k\",\"colour\":\"red\"}", "k colour=red", .pattern = NULL},
        {"key,value,colour\nk,1,red", "k is 1", .pattern = NULL},
        {"{\"key\":\"k\",\"value\":null,\"colour\":\"red\"}", "!value is missing", .pattern = NULL},
        {"id,name\n1,Ann", "!!--pattern 'user:<id>'", .pattern = NULL},
        {"id,name\n1,Ann", "!!--pattern 'user:<id>'", .key_name = "id"},
        {"{\"id\":1,\"name\":\"Ann\"}", "!--pattern 'user:<id>'", .pattern = NULL},
        {"no,name\n1,Ann", "!!columns of the pattern", USERS},
        {"id,name,name\n", "!!twice", USERS},
        {"id,name,Name\n1,a,b", "!twice", USERS},
        {"id,name\n ,Ann", "!the key needs it", USERS},
        {"id,name,city\n1,Ann", "!this row 2", USERS},
        {",id,name\n0,1,Ann", "!column 1 has no name", USERS},
        {",id,name\n0,1,Ann", "user:1 name=Ann", USERS, .ignore = ""},
        {"id,a\n1,", "!nothing but its key", .pattern = "item:<id>"},
    };
    check_examples(examples, sizeof examples / sizeof *examples);
    assert_true(record_pattern_valid("{a:<b>}:<c d>") && record_pattern_valid("<key>"));
    assert_false(record_pattern_valid("user:") || record_pattern_valid("<>") ||
                 record_pattern_valid("<a><b") || record_pattern_valid("><a>") ||
                 record_pattern_valid("<<a>"));
}

TEST(columns_are_those_of_the_mapping)
{
    static const struct example examples[] = {
        {"ID,NAME,home_town\n1,Ann,Oslo", "user:1 name=Ann city=Oslo", USERS},
        {"id,made,name,pass word\n1,2026-01-01,Ann,", "!!--ignore 'made,pass word'", USERS},
        {"id,made,name,pass word\n1,2026-01-01,Ann,", "user:1 name=Ann", USERS, .ignore = "made,pass word"},
        {"id,\"it's, so\"\n1,", "!!--ignore 'it s  so'", USERS},
        {"id,\"it's, so\"\n1,", "user:1 id=1", USERS, .ignore = "it s  so"},
        {"id,name,password\n1,a,b", "!!no column \"pasword\"", USERS, .ignore = "pasword"},
        {"{\"id\":1,\"until\":5}", "!\"untl\" of --expires", USERS, .expires_name = "untl"},
        {"{\"id\":1,\"until\":null}", "user:1 id=1", USERS, .expires_name = "until"},
        {"id,until\n1,", "!!--expires", USERS},
        {"id,until\n1,", "!!no column \"untl\"", USERS, .expires_name = "untl"},
        {"id,until\n1,2100-01-01 00:00:00+00", "user:1 id=1 expires", USERS, .expires_name = "until"},
        {"id;price\n1;2,50", "price:1 is 2.50", .pattern = "price:<id>"},
        {"id;price\n1;", "!price is empty", .pattern = "price:<id>"},
        {"id,photo\n1,\\x4142", "user:1 photo=AB", USERS},
        {"id,photo\n1,\\x414", "!no bytea", USERS},
        {"{\"key\":\"user:1\",\"fields\":{\"photo\":\"AB\",\"made\":\"x\",\"Name\":\"\",\"born\":\"now\"}}",
            "user:1 photo=AB Name= born=now", .pattern = NULL},
    };
    check_examples(examples, sizeof examples / sizeof *examples);
}

TEST(an_empty_cell_is_null)
{
    static const struct example examples[] = {
        {"id,city,visits\n1,,", "user:1 id=1 -city -visits", USERS},
        {"id,city,sum,born\n1,\"\",\"\", ", "user:1 city= -sum -born", USERS},
        {"\"id\",\"city\"\n\"1\",\"\"", "user:1 id=1 -city", USERS},
        {"\"id\",\"city\"\n\"1\",\"\"", "user:1 city=", USERS, .null_text = "NA"},
        {"id,seen\n1,", "user:1 id=1 -seen over-default", USERS},
        {"id,name\n1,", "!NOT NULL", USERS},
        {"id,city\n1,NULL", "!--null 'NULL'", USERS},
        {"id,city\n1,\\N", "user:1 id=1 -city", USERS, .null_text = "\\N"},
        {"id\tcity\n1\ta\\nb", "!COPY's text format", USERS, .null_text = "\\N"},
        {"id,city\n1,NULL", "user:1 city=NULL", USERS, .null_text = ""},
    };
    check_examples(examples, sizeof examples / sizeof *examples);
}

TEST(a_key_reaches_its_row_or_is_named)
{
    static const struct example examples[] = {
        {"id,name\n007,a", "user:7 name=a", USERS},
        {"id,name\n1E+06 ,a", "user:1000000 name=a", USERS},
        {"key,id,name\nuser:8.0,8.0,a", "user:8 id=8 name=a", .pattern = NULL},
        {"id,name\n1:2,a", "!is no number", USERS},
        {"id,name\nTotal,a", "!is no number", USERS},
        {"id,name\n1.23457E+11,a", "!lost its last digits", USERS},
        {"id,name\n1.23457e+11,a", "!lost its last digits", USERS},
        {"id,price\n3000000000,1", "!no row of prices", .pattern = "price:<id>"},
        {"id,name\n8.0,a", "user:8.0:cart name=a", .pattern = "user:<id>:cart"},
        {"day,tag\n25.12.2026 00:00,a", "day:2026-12-25:a day=2026-12-25", .pattern = "day:<day>:<tag>"},
        {"day,tag\n25.12.2026,A:b", "day:2026-12-25:a:b day=2026-12-25", .pattern = "day:<day>:<tag>"},
        {"{\"key\":\"user:8.0\",\"fields\":{\"visits\":3.0}}", "user:8 visits=3", .pattern = NULL},
        {"{\"key\":\"user:007\",\"fields\":{\"name\":\"a\"}}", "user:007 name=a missed", .pattern = NULL},
        {"{\"key\":\"user:8.0\",\"fields\":{\"theme\":\"a\"}}", "user:8.0 theme=a", .pattern = NULL},
    };
    check_examples(examples, sizeof examples / sizeof *examples);
}

TEST(a_number_with_two_readings_is_refused)
{
    static const struct example examples[] = {
        {"id,visits,sum\n1,3.0,1.234", "user:1 visits=3 sum=1.234", USERS},
        {"id,visits,sum\n1,\"1,000,000\",\"-1,234.50\"", "user:1 visits=1000000 sum=-1234.50", USERS},
        {"id;visits;sum\n1;1\u00a0200;1.234,5", "user:1 visits=1200 sum=1234.5", USERS},
        {"id;visits;sum\n1;1,5E+06;\u22120,125", "user:1 visits=1500000 sum=-0.125", USERS},
        {"id;sum\n1;1.234", "!1.234 (--decimal .) or 1234 (--decimal ,)", USERS},
        {"id,sum\n1,\"1,234\"", "!1234 (--decimal .) or 1.234 (--decimal ,)", USERS},
        {"id,visits\n1,1.000", "!1.000 (--decimal .) or 1000", USERS},
        {"id,sum\n1,\"1,5\"", "!give --decimal ,", USERS},
        {"id,sum\n1,1.234", "user:1 sum=1234", USERS, .style.decimal = ','},
        {"{\"id\":1,\"sum\":1.234}", "!has a decimal point", USERS, .style.decimal = ','},
        {"id;sum\n1;1,234", "user:1 sum=1234", USERS, .style.decimal = '.'},
        {"id;sum\n1;1,5", "!decimal mark '.'", USERS, .style.decimal = '.'},
        {"id,visits\n1,3.5", "!no whole number", USERS},
        {"id,visits\n1,9007199254740992.0", "!lost its last digits", USERS},
        {"id,sum\n1,4.11111E+15", "!lost its last digits", USERS},
        {"id,sum\n1,NaN", "user:1 sum=NaN", USERS},
        {"id;sum\n1;12,34,567", "!is no number", USERS},
        {"id,sum\n1,5%", "!is no number", USERS},
    };
    check_examples(examples, sizeof examples / sizeof *examples);
}

TEST(a_date_with_two_readings_is_refused)
{
    static const struct example examples[] = {
        {"id,born\n1,03/04/2026", "!2026-04-03 (--date-order dmy) or 2026-03-04 (--date-order mdy)", USERS},
        {"{\"key\":\"user:1\",\"fields\":{\"seen\":\"3.4.2026 10:00\"}}", "!2026-04-03", .pattern = NULL},
        {"id,born\n1,03/04/2026", "user:1 born=2026-04-03", USERS, .style.date_order = CELL_DAY_FIRST},
        {"id,born\n1,03/04/2026", "user:1 born=2026-03-04", USERS, .style.date_order = CELL_MONTH_FIRST},
        {"id,born\n1,13/04/2026", "!in the order of", USERS, .style.date_order = CELL_MONTH_FIRST},
        {"id,born,seen\n1,13. 4. 2026,4/13/2026 1:05 PM", "user:1 born=2026-04-13 seen=2026-04-13 1:05 PM",
            USERS},
        {"id,born,seen\n1,4/4/2026,20260304T1000Z", "user:1 born=2026-04-04 seen=2026-03-04T1000Z", USERS},
        {"id,born,seen\n1,4-Mar-2026,infinity", "user:1 born=4-Mar-2026 seen=infinity", USERS},
        {"id,born\n1,03/04/26", "!four digits", USERS},
        {"id,born\n1,04-Mar-26", "!is no date", USERS},
        {"id,born\n1,Wed 03/04/2026", "!is no date", USERS},
        {"id,seen\n1,2026-04 12:00", "!is no date", USERS},
        {"id,born\n1,46085", "!is no date", USERS},
        {"id,born\n1,2026-02-29", "!no day", USERS},
    };
    check_examples(examples, sizeof examples / sizeof *examples);
}
