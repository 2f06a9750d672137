#include "node/group/database/key_lease.h"

enum {
    RENEW_MS = 80, /* a lease needs two answers, so this is less than half of it */
    RENEW_UNUSED_MS = 10000,
};

uint64_t key_lease_due_ms(struct key_lease *lease, struct group_siblings *groups)
{
    struct key_filter *f = &groups->filter;
    if (f->wanted) {
        f->wanted = false;
        lease->renew_until_ms = groups->now_ms + RENEW_UNUSED_MS;
    }
    bool needed = f->database_away || groups->now_ms < lease->renew_until_ms;
    return needed && f->keys.bits != NULL ? lease->renew_at_ms : UINT64_MAX;
}

/* The lock is tried after the statement has taken its snapshot, so only the next answer can show that no
 * mapping came before. */
void key_lease_on_answer(struct key_lease *lease, struct group_siblings *groups, uint64_t asked_ms,
    const struct changes_answer *answer, bool informed)
{
    struct key_filter *f = &groups->filter;
    bool unlocked = answer != NULL && answer->maps_unlocked && informed;
    f->database_away = answer == NULL;
    lease->renew_at_ms = asked_ms + RENEW_MS;
    if (answer != NULL) {
        group_siblings_uncover_other_maps(groups, answer->maps_generation);
    }
    if (answer != NULL && informed && lease->unlocked_ms != 0) {
        f->lease_until_ms = lease->unlocked_ms + KEY_LEASE_MS;
    }
    if (unlocked && f->lease_until_ms <= lease->renew_at_ms) {
        lease->renew_at_ms = 0;
    }
    lease->unlocked_ms = unlocked ? asked_ms : 0;
}
