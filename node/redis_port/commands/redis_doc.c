/* Prints the lists of commands in docs/reference/commands.md, made from the table of commands: the names of
 * each family, the notes on how they differ from Redis, and the refused commands.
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
    {"hyperloglog", "HyperLogLogs"},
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
    {"wbcache", "Our own"},
    {"sentinel", "Sentinel's discovery"},
    {"cluster", "Only on the cluster port"},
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

/* Append @item in lines of at most LINE_CHARS_MAX characters, the later ones after @indent. Frees @item. */
static void append_wrapped(struct buf *out, struct buf *item, const char *indent)
{
    const char *at = (const char *)item->data, *end = at + item->len;
    size_t room = LINE_CHARS_MAX;
    while ((size_t)(end - at) > room) {
        size_t len = room;
        while (at[len] != ' ') {
            len--;
        }
        buf_append(out, at, len);
        buf_printf(out, "\n%s", indent);
        at += len + 1;
        room = LINE_CHARS_MAX - strlen(indent);
    }
    buf_append(out, at, (size_t)(end - at));
    append(out, "\n");
    buf_deinit(item);
}

/* Return whether @row is a supported command of @group or, if @group is NULL, a refused subcommand. */
static bool is_listed_in(const struct redis_command *row, const char *group)
{
    if (group == NULL) {
        return redis_command_is_refused(row);
    }
    bool only_container = redis_command_is_container(row) && row->local == NULL;
    return strcmp(row->group, group) == 0 && !redis_command_is_refused(row) && !only_container;
}

static bool has_note(const struct redis_command *row, const char *group, const char *note)
{
    return is_listed_in(row, group) && row->note != NULL && strcmp(row->note, note) == 0;
}

/* Append a list item with the names of the rows in @group that have the note of @first, unless an
 * earlier row has that note. */
static void append_note(struct buf *out, const char *group, const struct redis_command *first)
{
    uint32_t n;
    const struct redis_command *rows = redis_commands(&n);
    for (const struct redis_command *row = rows; row < first; row++) {
        if (has_note(row, group, first->note)) {
            return;
        }
    }
    struct buf item;
    buf_init(&item);
    for (const struct redis_command *row = first; row < rows + n; row++) {
        if (has_note(row, group, first->note)) {
            append(&item, row == first ? "- " : ", ");
            append_name_in_capitals(&item, row->name);
        }
    }
    buf_printf(&item, ": %s", first->note);
    append_wrapped(out, &item, "  ");
}

static void append_notes(struct buf *out, const char *group)
{
    uint32_t n;
    const struct redis_command *rows = redis_commands(&n);
    for (uint32_t i = 0; i < n; i++) {
        if (is_listed_in(&rows[i], group) && rows[i].note != NULL) {
            append_note(out, group, &rows[i]);
        }
    }
}

static void append_group(struct buf *out, const char *group, const char *title)
{
    uint32_t n;
    const struct redis_command *rows = redis_commands(&n);
    struct buf names;
    buf_init(&names);
    buf_printf(&names, "**%s:**", title);
    const char *separator = " ";
    bool noted = false;
    for (uint32_t i = 0; i < n; i++) {
        if (is_listed_in(&rows[i], group)) {
            append(&names, separator);
            append_name_in_capitals(&names, rows[i].name);
            separator = ", ";
            noted = noted || rows[i].note != NULL;
        }
    }
    append(out, "\n");
    append_wrapped(out, &names, "");
    if (noted) {
        append(out, "\n");
        append_notes(out, group);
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
        append_wrapped(out, &item, "  ");
    }
    append_notes(out, NULL);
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
