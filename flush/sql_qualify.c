#include "flush/sql_qualify.h"

#include <stdbool.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/buf.h"
#include "proto/base/check.h"

#define DIGITS              "0123456789"
#define WORD_CHARACTERS     "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_$" DIGITS
#define OPERATOR_CHARACTERS "+-*/<>=~!@#%^&|`?"

/* Words that look like functions or types, but belong to SQL's grammar and so cannot be qualified. */
#define GRAMMAR                                                                                              \
    "coalesce extract greatest least nullif bigint bit boolean char character decimal double float int "     \
    "integer interval numeric real second smallint time timestamp varying"

struct token {
    const char *text; /* points into the statement, so text[len] is the next character */
    size_t len;
};

/* Whether @t equals one of @words, which are separated by spaces. */
static bool token_is(struct token t, const char *words)
{
    while (*words != '\0') {
        size_t len = strcspn(words, " ");
        if (len == t.len && memcmp(words, t.text, len) == 0) {
            return true;
        }
        words += len + strspn(words + len, " ");
    }
    return false;
}

/* Return the length of the quoted string or name at @text, including its quotes. A doubled quote does not end
 * it. */
static size_t quoted_len(const char *text, bool backslash_escapes)
{
    size_t len = 1;
    while (text[len] != '\0') {
        char c = text[len++];
        if (c == text[0] && text[len] != c) {
            break;
        }
        if (c == text[0] || (c == '\\' && backslash_escapes && text[len] != '\0')) {
            len++;
        }
    }
    return len;
}

static size_t token_len(const char *text)
{
    if (text[0] == '\'' || text[0] == '"') {
        return quoted_len(text, false);
    }
    if (strncmp(text, "E'", 2) == 0) {
        return 1 + quoted_len(text + 1, true);
    }
    if (strncmp(text, "--", 2) == 0) {
        return strcspn(text, "\n");
    }
    size_t len = strspn(text, WORD_CHARACTERS);
    if (len == 0) {
        len = strspn(text, OPERATOR_CHARACTERS);
    }
    if (len == 0) {
        len = strncmp(text, "::", 2) == 0 ? 2 : 1;
    }
    return len;
}

static bool token_is_name(struct token t)
{
    return t.text[0] == '"' || t.text[0] == '_' || (t.text[0] >= 'a' && t.text[0] <= 'z');
}

/* Whether @t is the name of a function, type or collation that has no schema. @last is the token before
 * @t. */
static bool is_bare_name(struct token t, struct token last)
{
    char next = t.text[t.len];
    return token_is_name(t) && next != '.' && !token_is(last, ".") &&
           (next == '(' || token_is(last, ":: COLLATE")) && !token_is(t, GRAMMAR);
}

/* Whether @t is an operator that has no schema. "SET a = 1", "SELECT *" and "-1" only look like operators. */
static bool is_bare_operator(struct token t, struct token last, struct token before_last)
{
    if (strchr(OPERATOR_CHARACTERS, t.text[0]) == NULL || token_is(last, ".") || token_is(t, "=>")) {
        return false;
    }
    bool is_assignment = token_is(t, "=") && token_is_name(last) && token_is(before_last, "SET ,");
    bool is_all_columns = token_is(t, "*") && token_is(last, "( , SELECT RETURNING");
    bool is_sign = token_is(t, "-") && strspn(t.text + 1, DIGITS) > 0;
    return !is_assignment && !is_all_columns && !is_sign;
}

char *sql_qualify(const char *sql)
{
    if (!token_is((struct token){sql, strspn(sql, WORD_CHARACTERS)}, "SELECT WITH INSERT UPDATE DELETE")) {
        return xstrdup(sql);
    }
    struct buf out = {0};
    struct token last = {"", 0}, before_last = last;
    while (*sql != '\0') {
        struct token t = {sql, token_len(sql)};
        sql += t.len;
        if (token_is(t, "\n") || t.text[0] == ' ' || strncmp(t.text, "--", 2) == 0) {
            buf_append(&out, t.text, t.len);
            continue;
        }
        if (is_bare_operator(t, last, before_last)) {
            buf_printf(&out, "OPERATOR(pg_catalog.%.*s)", (int)t.len, t.text);
        } else if (is_bare_name(t, last)) {
            buf_printf(&out, "pg_catalog.%.*s", (int)t.len, t.text);
        } else {
            buf_append(&out, t.text, t.len);
        }
        before_last = last;
        last = t;
    }
    buf_append_u8(&out, '\0');
    CHECK(!out.failed);
    return (char *)out.data; /* the caller takes over the memory of the buf */
}
