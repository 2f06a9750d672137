/* A wbnode that is killed as a leader, after it has proposed a change of a group's members, or at a step of a
 * split or recovery (the linker's --wrap). A test asks for that with a symbolic link $WBCACHE_TEST_DIE.STEP;
 * the one leader that can delete it dies. If the link's target is a list of process ids, these are killed
 * first. */
#include <raft.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "node/group/group.h"
#include "node/state/state_split.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "raft/replica/replica.h"

__typeof__(raft_add) __real_raft_add, __wrap_raft_add;
__typeof__(raft_assign) __real_raft_assign, __wrap_raft_assign;
__typeof__(raft_remove) __real_raft_remove, __wrap_raft_remove;
__typeof__(group_want_split) __real_group_want_split, __wrap_group_want_split;
__typeof__(state_apply_split) __real_state_apply_split, __wrap_state_apply_split;
__typeof__(replica_seed) __real_replica_seed, __wrap_replica_seed;

/* This node has led the parent of the last split that it was asked for. */
static bool leads_parent;

/* After 16 microseconds to 2 ms: so the entry may be nowhere, on some nodes, or committed. */
static void die_if_asked(const char *change)
{
    const char *stem = getenv("WBCACHE_TEST_DIE");
    char path[256], others[1024] = "";
    if (stem == NULL || snprintf(path, sizeof path, "%s.%s", stem, change) < 0 ||
        readlink(path, others, sizeof others - 1) < 0 || unlink(path) != 0) {
        return;
    }
    for (char *at = others, *end = NULL;; at = end) {
        long pid = strtol(at, &end, 10);
        if (end == at) {
            break;
        }
        if (pid > 0 && pid != getpid()) {
            kill((pid_t)pid, SIGKILL);
        }
    }
    timer_t timer;
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGKILL};
    struct itimerspec when = {.it_value.tv_nsec = 16000L << clock_boot_ms() % 8};
    CHECK(timer_create(CLOCK_MONOTONIC, &event, &timer) == 0 && timer_settime(timer, 0, &when, NULL) == 0);
}

int __wrap_raft_add(
    struct raft *r, struct raft_change *req, raft_id id, const char *address, raft_change_cb cb)
{
    die_if_asked("add");
    return __real_raft_add(r, req, id, address, cb);
}

int __wrap_raft_assign(struct raft *r, struct raft_change *req, raft_id id, int role, raft_change_cb cb)
{
    die_if_asked(role == RAFT_VOTER ? "voter" : role == RAFT_STANDBY ? "standby" : "spare");
    return __real_raft_assign(r, req, id, role, cb);
}

int __wrap_raft_remove(struct raft *r, struct raft_change *req, raft_id id, raft_change_cb cb)
{
    die_if_asked("remove");
    return __real_raft_remove(r, req, id, cb);
}

void __wrap_group_want_split(struct group *group, const struct group_split *split)
{
    if (split != NULL) {
        leads_parent = group_leads(group);
    }
    if (split != NULL && leads_parent) {
        die_if_asked("split-wanted");
    }
    __real_group_want_split(group, split);
}

void __wrap_state_apply_split(struct state *s, uint32_t group, uint32_t child)
{
    if (leads_parent) {
        die_if_asked("split-applied");
    }
    __real_state_apply_split(s, group, child);
}

bool __wrap_replica_seed(struct replica *r, struct replica_seed *seed)
{
    if (leads_parent) {
        die_if_asked("split-seeded");
    }
    if (seed->at.term > 1) {
        die_if_asked("recovery-seeded");
    }
    return __real_replica_seed(r, seed);
}
