/* Prints the lists of commands in docs/reference/commands.md, made from the table of commands.
 *
 *   redis_doc                 print them to standard output
 *   redis_doc --check FILE    fail unless FILE has them between its two marker lines
 *   redis_doc --update FILE   write them there */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/local/local_util.h"

enum { LINE_CHARS_MAX = 108 };

static const char begin_marker[] =
    "<!-- commands: begin (made by redis_doc --update docs/reference/commands.md) -->\n";
static const char end_marker[] = "<!-- commands: end -->\n";

static const struct {
    const char *group, *title;
} groups[] = {
    {"string", "Strings"},
    {"bitmap", "Bits of strings"},
    {"hash", "Hashes"},
    {"list", "Lists"},
    {"set", "Sets"},
    {"sorted-set", "Sorted sets"},
    {"stream", "Streams"},
    {"generic", "Keys"},
    {"transactions", "Transactions"},
    {"scripting", "Scripts"},
    {"connection", "Connections"},
    {"server", "Server"},
    {"cluster", "Cluster"},
    {"wbcache", "Our own"},
};

static void append(struct buf *out, const char *text)
{
    buf_append(out, text, strlen(text));
}

/* Append a name in capitals, such as CLIENT LIST. */
static void append_name_in_capitals(struct buf *out, const char *name)
{
    for (; *name != 0 && *name != ' '; name++) {
        buf_append_u8(out, (uint8_t)(*name == '|' ? ' ' : toupper((unsigned char)*name)));
    }
}

/* Append the list item @item, wrapped into lines of at most LINE_CHARS_MAX characters, and free @item. */
static void append_item(struct buf *out, struct buf *item)
{
    const char *at = (const char *)item->data, *end = at + item->len;
    size_t room = LINE_CHARS_MAX;
    while ((size_t)(end - at) > room) {
        size_t len = room;
        while (at[len] != ' ') {
            len--;
        }
        buf_append(out, at, len);
        append(out, "\n  ");
        at += len + 1;
        room = LINE_CHARS_MAX - 2;
    }
    buf_append(out, at, (size_t)(end - at));
    append(out, "\n");
    buf_deinit(item);
}

static void append_group(struct buf *out, const char *group, const char *title)
{
    uint32_t n;
    const struct redis_command *rows = redis_commands(&n);
    buf_printf(out, "\n### %s\n\n", title);
    for (uint32_t i = 0; i < n; i++) {
        const struct redis_command *row = &rows[i];
        bool only_container = redis_command_is_container(row) && row->local == NULL;
        if (strcmp(row->group, group) != 0 || redis_command_is_refused(row) || only_container) {
            continue;
        }
        struct buf item;
        buf_init(&item);
        append(&item, "- `");
        append_name_in_capitals(&item, row->name);
        buf_printf(&item, "%s%s`: %s", row->syntax != NULL ? " " : "", row->syntax != NULL ? row->syntax : "",
            row->summary);
        if (row->note != NULL) {
            buf_printf(&item, ". **Here:** %s", row->note);
        }
        append_item(out, &item);
    }
}

/* Append one list item for each reason, with all subcommands that are refused for that reason. */
static void append_refused_subcommands(struct buf *out)
{
    uint32_t n;
    const struct redis_command *rows = redis_commands(&n);
    for (uint32_t i = 0; i < n; i++) {
        if (!redis_command_is_refused(&rows[i])) {
            continue;
        }
        bool listed = false;
        for (uint32_t k = 0; k < i; k++) {
            listed =
                listed || (redis_command_is_refused(&rows[k]) && strcmp(rows[k].note, rows[i].note) == 0);
        }
        if (listed) {
            continue;
        }
        struct buf item;
        buf_init(&item);
        append(&item, "- ");
        for (uint32_t k = i; k < n; k++) {
            if (redis_command_is_refused(&rows[k]) && strcmp(rows[k].note, rows[i].note) == 0) {
                append(&item, k == i ? "" : ", ");
                append_name_in_capitals(&item, rows[k].name);
            }
        }
        buf_printf(&item, ": %s", rows[i].note);
        append_item(out, &item);
    }
}

static void append_lists(struct buf *out)
{
    for (size_t i = 0; i < sizeof(groups) / sizeof(groups[0]); i++) {
        append_group(out, groups[i].group, groups[i].title);
    }
    append(out, "\n### Refused\n\n");
    const char *names, *why;
    for (uint32_t i = 0; (names = redis_refused_names(i, &why)) != NULL; i++) {
        struct buf item;
        buf_init(&item);
        append(&item, "- ");
        while (*names != 0) {
            append_name_in_capitals(&item, names);
            names += strcspn(names, " ");
            if (*names == ' ') {
                append(&item, " ");
                names++;
            }
        }
        buf_printf(&item, ": %s", why);
        append_item(out, &item);
    }
    append_refused_subcommands(out);
    append(out, "\n");
}

/* Read a whole file, and append a NUL. Returns false if it cannot be read. */
static bool read_document(const char *path, struct buf *out)
{
    FILE *file = fopen(path, "rb");
    char block[4096];
    size_t n;
    if (file == NULL) {
        return false;
    }
    while ((n = fread(block, 1, sizeof(block), file)) > 0) {
        buf_append(out, block, n);
    }
    buf_append_u8(out, 0);
    return fclose(file) == 0 && !out->failed;
}

static int write_document(
    const char *path, const char *before, size_t before_len, struct bytes table, const char *after)
{
    FILE *file = fopen(path, "wb");
    if (file == NULL) {
        perror(path);
        return 1;
    }
    fwrite(before, 1, before_len, file);
    fwrite(table.data, 1, table.len, file);
    fwrite(after, 1, strlen(after), file);
    return fclose(file) == 0 ? 0 : 1;
}

static int check_or_update(const char *option, const char *path, struct bytes table)
{
    struct buf text;
    buf_init(&text);
    if (!read_document(path, &text)) {
        perror(path);
        buf_deinit(&text);
        return 1;
    }
    const char *all = (const char *)text.data;
    const char *begin = strstr(all, begin_marker), *end = begin != NULL ? strstr(begin, end_marker) : NULL;
    if (begin != NULL) {
        begin += strlen(begin_marker);
    }
    int result = 1;
    if (end == NULL) {
        fprintf(stderr, "redis_doc: %s does not have the two marker lines\n", path);
    } else if (strcmp(option, "--update") == 0) {
        result = write_document(path, all, (size_t)(begin - all), table, end);
    } else if (!bytes_equal(table, bytes_of(begin, (size_t)(end - begin)))) {
        fprintf(stderr,
            "redis_doc: the list in %s is not what the commands' rows say; run: redis_doc --update %s\n",
            path, path);
    } else {
        result = 0;
    }
    buf_deinit(&text);
    return result;
}

int main(int argc, char **argv)
{
    struct buf table;
    int result = 0;
    buf_init(&table);
    append_lists(&table);
    if (argc == 3 && (strcmp(argv[1], "--check") == 0 || strcmp(argv[1], "--update") == 0)) {
        result = check_or_update(argv[1], argv[2], buf_bytes(&table));
    } else if (argc == 1) {
        fwrite(table.data, 1, table.len, stdout);
    } else {
        fprintf(stderr, "usage: redis_doc [--check FILE | --update FILE]\n");
        result = 2;
    }
    buf_deinit(&table);
    return result;
}
