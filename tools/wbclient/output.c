#include "tools/wbclient/output.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/buf.h"
#include "proto/fields.h"
#include "proto/scores.h"
#include "proto/value_json.h"
#include "tools/wbclient/transfer/record.h"
#include "tools/wbclient/words.h"

void output_set_bytes(json_t *object, const char *name, struct bytes b)
{
    json_t *text = json_stringn((const char *)b.data, b.len);
    if (text != NULL) {
        json_object_set_new(object, name, text);
        return;
    }
    char *hex = xmalloc(2 * b.len + 1);
    bytes_to_hex(b, hex);
    char longer[32];
    snprintf(longer, sizeof longer, "%s_hex", name);
    json_object_set_new(object, longer, json_string(hex));
    free(hex);
}

void output_set_fields(json_t *object, uint8_t type, struct bytes fields)
{
    bool hex = record_fields_need_hex(type, fields, RECORD_JSON);
    if (type != VALUE_HASH) {
        json_object_set_new(object, "type", json_string(value_type_name(type)));
    }
    json_object_set_new(object, hex ? "fields_hex" : "fields", value_json(type, fields, hex));
}

void output_fields(uint8_t type, struct bytes fields)
{
    struct field field;
    char room[SCORE_TEXT_BYTES];
    for (size_t at = 0; fields_next(fields, &at, &field);) {
        output_quoted(field.name);
        if (type == VALUE_HASH) {
            putchar(' ');
            output_quoted(field.value);
        } else if (field.value.len == SCORE_BYTES) {
            struct bytes score = score_print(score_load(field.value.data), room);
            printf(" %.*s", (int)score.len, (const char *)score.data);
        }
        putchar('\n');
    }
}

void output_quoted(struct bytes b)
{
    struct buf out;
    buf_init(&out);
    words_quote(&out, b);
    fwrite(out.data, 1, out.len, stdout);
    buf_deinit(&out);
}

void output_for_terminal(struct bytes b)
{
    if (words_is_utf8(b) && words_harmless(b)) {
        fwrite(b.data, 1, b.len, stdout);
    } else {
        output_quoted(b);
    }
}

void output_labeled(const char *label, const char *text)
{
    fputs(label, stdout);
    output_for_terminal(bytes_from_text(text));
}

void output_prefix_note(struct session *s, struct bytes prefix, uint64_t found)
{
    if (found == 0 && prefix.len > 0 && strpbrk((const char *)prefix.data, "*?[") != NULL) {
        session_say(
            s, "note: no key begins with that. Give a prefix, not a pattern: cart: in place of cart:*");
    }
}

int output_worse(int a, int b)
{
    return a > b ? a : b;
}

int output_failure(struct session *s, int code)
{
    return session_report(s, code, wbcache_errmsg(s->cache));
}

int output_widen(int width, const char *cell)
{
    int needed = (int)strlen(cell);
    return needed > width ? needed : width;
}

void output_value(const struct session *s, struct bytes b)
{
    if (s->terminal) {
        output_for_terminal(b);
    } else {
        fwrite(b.data, 1, b.len, stdout);
    }
    if (s->terminal || s->shell) {
        putchar('\n');
    }
}
