/* CHECK(condition): abort if one of our own invariants is broken, also in release builds, because
 * continuing could lose an acknowledged write. Never use it for input. */
#ifndef WB_PROTO_BASE_CHECK_H
#define WB_PROTO_BASE_CHECK_H

#include <stdbool.h>

_Noreturn void check_failed(const char *what, const char *file, int line);

#define CHECK(condition) ((condition) ? (void)0 : check_failed(#condition, __FILE__, __LINE__))

/* INVARIANT(condition): a CHECK that only the simulator evaluates. It may be slow, and a damaged snapshot may
 * break it. */
extern bool checks_invariants;
#define INVARIANT(condition)                                                                                 \
    (!checks_invariants || (condition) ? (void)0 : check_failed(#condition, __FILE__, __LINE__))

#endif
