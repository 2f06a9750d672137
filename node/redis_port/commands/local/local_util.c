/* Helpers of the local commands, and the subcommands HELP. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"

void local_error_with(struct resp_writer *out, const char *before, struct bytes text, const char *after)
{
    enum { TOLD_CHARS = 512 };
    int len = (int)(text.len < TOLD_CHARS ? text.len : TOLD_CHARS);
    resp_error_of(out, "%s%.*s%s", before, len, len > 0 ? (const char *)text.data : "", after);
}

struct bytes local_lower(struct bytes text, uint8_t *out)
{
    for (size_t i = 0; i < text.len; i++) {
        out[i] = (uint8_t)tolower(text.data[i]);
    }
    return bytes_of(out, text.len);
}

void local_spell_name(const char *name, char *out, size_t size)
{
    size_t i = 0;
    for (; name[i] != '\0' && i + 1 < size; i++) {
        out[i] = (char)(name[i] == '|' ? ' ' : toupper((unsigned char)name[i]));
    }
    out[i] = '\0';
}

bool local_words_fit(struct redis_local_call *c, uint32_t max)
{
    if (c->n > max) {
        char container[64];
        local_spell_name(c->command->name, container, strcspn(c->command->name, "|") + 1);
        resp_error_of(c->out, "ERR unknown subcommand or wrong number of arguments for '%.*s'. Try %s HELP.",
            (int)c->args[1].len, (const char *)c->args[1].data, container);
    }
    return c->n <= max;
}

int64_t local_offset(const struct redis_node_view *view, unsigned node)
{
    uint64_t applied = 0, behind = view->nodes[node].behind;
    for (uint32_t i = 0; i < view->map.groups; i++) {
        if (cluster_view_holds(view, view->self, i)) {
            struct redis_view_group g;
            view->group(view->data, i, &g);
            applied += g.applied_index;
        }
    }
    return applied > behind ? (int64_t)(applied - behind) : 0;
}

/* ---- HELP ---- */

void redis_local_help(struct redis_local_call *c)
{
    const char *container = c->command->name;
    uint32_t rows_n, n = 0;
    const struct redis_command *rows = redis_commands(&rows_n);
    size_t len = strcspn(container, "|");
    char name[64], line[512];
    for (uint32_t i = 0; i < rows_n; i++) {
        if (strncmp(rows[i].name, container, len) == 0 && rows[i].name[len] == '|' &&
            !redis_command_is_refused(&rows[i])) {
            n++;
        }
    }
    resp_array(c->out, 1 + 2 * (size_t)n);
    local_spell_name(container, name, len + 1);
    snprintf(line, sizeof(line), "%s <subcommand> [<argument> ...]. Subcommands are:", name);
    resp_simple(c->out, line);
    for (uint32_t i = 0; i < rows_n; i++) {
        if (strncmp(rows[i].name, container, len) != 0 || rows[i].name[len] != '|' ||
            redis_command_is_refused(&rows[i])) {
            continue;
        }
        const char *syntax = rows[i].syntax;
        local_spell_name(rows[i].name + len + 1, name, sizeof(name));
        snprintf(line, sizeof(line), "%s%s%s", name, syntax != NULL ? " " : "", syntax != NULL ? syntax : "");
        resp_simple(c->out, line);
        snprintf(line, sizeof(line), "    %s.", rows[i].summary);
        resp_simple(c->out, line);
    }
}

void local_skip_write_id(struct redis_local_call *c, uint32_t at)
{
    if (c->n > at + REDIS_ID_ARGS && redis_word_is(c->args[at], "wb.once")) {
        c->args += REDIS_ID_ARGS;
        c->n -= REDIS_ID_ARGS;
    }
}
