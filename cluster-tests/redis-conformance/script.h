/* Reads scripts: files of cases, each a list of commands. README.md has the format. */
#ifndef WB_CLUSTER_TESTS_REDIS_SCRIPT_H
#define WB_CLUSTER_TESTS_REDIS_SCRIPT_H

#include "cluster-tests/redis-conformance/step.h"

struct script_case {
    const char *title;
    unsigned line;
    bool valkey;        /* the reference is Valkey, because Redis 7.0 does not have the command */
    bool only_cluster;  /* not for the plain port */
    bool only_plain;    /* not for the cluster port */
    unsigned protocols; /* bit 2: in RESP2, bit 3: in RESP3 */
    const char **lines; /* the n lines of the file; tags are not replaced yet */
    const unsigned *numbers;
    uint32_t n;
};

struct script {
    struct arena arena;
    struct script_case *cases;
    uint32_t n;
};

/* Read the script at @path. Returns false with the cause in @error if it cannot be read or has an invalid
 * line. */
bool script_read(struct script *s, const char *path, char *error, size_t error_len);
void script_free(struct script *s);
/* Parse the steps of @c, replacing {t} and {n} by these tags, braces included. Returns false if a line is
 * invalid. */
bool script_steps(const struct script_case *c, const char *tag, const char *near_tag, struct steps *out,
    char *error, size_t error_len);

#endif
