#include "proto/base/check.h"

#include <stdio.h>
#include <stdlib.h>

bool checks_invariants;

void check_failed(const char *what, const char *file, int line)
{
    fprintf(stderr, "CHECK failed: %s at %s:%d\n", what, file, line);
    fflush(stderr);
    abort();
}
