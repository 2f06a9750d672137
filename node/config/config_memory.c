/* The memory that this process may use: the machine's, or less by a cgroup. The kernel's cgroup-v2.rst and
 * cgroup-v1/memory.rst describe the files. libuv 1.44 reads neither version 2 nor a cgroup's ancestors. */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "node/config/config_internal.h"
#include "node/config/config_values.h"

static FILE *open_in(const char *folder, const char *name)
{
    char path[PATH_MAX];
    return snprintf(path, sizeof path, "%s/%s", folder, name) < (int)sizeof path ? fopen(path, "re") : NULL;
}

/* Lower *@bytes to the number behind @label at the start of a line. A missing file or "max" is no limit. */
static void lower_by_file(
    const char *folder, const char *name, const char *label, uint64_t unit, uint64_t *bytes)
{
    FILE *file = open_in(folder, name);
    if (file == NULL) {
        return;
    }
    char line[256];
    while (fgets(line, sizeof line, file) != NULL) {
        if (strncmp(line, label, strlen(label)) != 0) {
            continue;
        }
        const char *digits = line + strlen(label);
        digits += strspn(digits, " ");
        uint64_t n;
        if (config_parse_digits(digits, strspn(digits, "0123456789"), *bytes / unit, &n)) {
            *bytes = n * unit;
        }
    }
    fclose(file);
}

/* A container may see its own cgroup at @mount, while @cgroup is still the host's path: then the last step
 * finds the limit. */
static void lower_by_cgroup(const char *root, const char *mount, const char *cgroup, uint64_t *bytes)
{
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%s%s%s/", root, mount, cgroup);
    for (char *end; (end = strrchr(folder, '/')) >= folder + strlen(root) + strlen(mount);) {
        *end = '\0';
        lower_by_file(folder, "memory.max", "", 1, bytes);
        lower_by_file(folder, "memory.high", "", 1, bytes); /* above it the process is throttled */
        lower_by_file(folder, "memory.limit_in_bytes", "", 1, bytes);
        lower_by_file(folder, "memory.stat", "hierarchical_memory_limit", 1, bytes); /* hidden ancestors */
    }
}

uint64_t config_available_memory(const char *root)
{
    uint64_t bytes = UINT64_MAX;
    lower_by_file(root, "proc/meminfo", "MemTotal:", KIB, &bytes);
    FILE *file = open_in(root, "proc/self/cgroup");
    if (file == NULL) {
        return bytes;
    }
    char line[PATH_MAX];
    while (fgets(line, sizeof line, file) != NULL) { /* ID:CONTROLLERS:PATH */
        char *rest = line;
        strsep(&rest, ":");
        const char *controllers = strsep(&rest, ":");
        const char *cgroup = strsep(&rest, "\n");
        if (cgroup != NULL && controllers[0] == '\0') {
            lower_by_cgroup(root, "/sys/fs/cgroup", cgroup, &bytes);
        } else if (cgroup != NULL && strstr(controllers, "memory") != NULL) {
            lower_by_cgroup(root, "/sys/fs/cgroup/memory", cgroup, &bytes);
        }
    }
    fclose(file);
    return bytes;
}
