/* A step of the build: writes the names in the table of commands to the C file argv[1]. `wbclient import
 * --dry-run` needs them, also without a cluster, and cannot link the table, whose rows call the node. */
#include <stdio.h>
#include <string.h>

#include "node/redis_port/commands/command.h"

/* @why is NULL for a command that is supported. */
static void names_write_row(FILE *out, const char *name, size_t len, const char *why)
{
    fprintf(out, "    {\"%.*s\", ", (int)len, name);
    if (why == NULL) {
        fputs("0},\n", out);
        return;
    }
    putc('"', out);
    for (; *why != '\0'; why++) {
        fprintf(out, "%s%c", *why == '"' || *why == '\\' ? "\\" : "", *why);
    }
    fputs("\"},\n", out);
}

int main(int argc, char **argv)
{
    FILE *out = argc == 2 ? fopen(argv[1], "we") : NULL;
    if (out == NULL) {
        fputs("usage: redis_names FILE, which must be writable\n", stderr);
        return 2;
    }
    fputs("const char *const redis_command_names[][2] = {\n", out);
    uint32_t n;
    const struct redis_command *rows = redis_commands(&n);
    for (const struct redis_command *row = rows; row < rows + n; row++) {
        const char *note = row->note != NULL ? row->note : row->summary;
        names_write_row(out, row->name, strlen(row->name), redis_command_is_refused(row) ? note : NULL);
    }
    const char *names, *why;
    for (uint32_t i = 0; (names = redis_refused_names(i, &why)) != NULL; i++) {
        for (size_t len; *names != '\0'; names += len + strspn(names + len, " ")) {
            len = strcspn(names, " ");
            names_write_row(out, names, len, why);
        }
    }
    fputs("    {0, 0}};\n", out);
    return fclose(out) == 0 ? 0 : 1;
}
