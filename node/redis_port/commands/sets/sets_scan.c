/* SSCAN and ZSCAN. The cursors are those of set_scan. */
#include "node/redis_port/commands/sets/members.h"
#include "node/redis_port/commands/sets/container.h"

enum { SCAN_COUNT_MAX = 3000 }; /* as for SCAN; a step returns at most about 3 MiB of a tree */

struct set_visit {
    struct member_scan scan;
    bool with_scores;
    uint32_t visited;
};

static void visit_scanned_member(void *data, struct set_member m)
{
    struct set_visit *visit = data;
    visit->visited++;
    if (!member_scan_matches(&visit->scan, m.name)) {
        return;
    }
    member_scan_add(&visit->scan, m.name);
    if (visit->with_scores) {
        char room[SCORE_TEXT_BYTES];
        member_scan_add(&visit->scan, score_print_17(m.score, room));
    }
}

static void scan_set(struct redis_call *c, uint8_t type)
{
    enum { MEMBER_WORK_BYTES = 64 };
    struct set_visit visit = {.with_scores = type == VALUE_ZSET};
    if (!member_scan_begin(c, &visit.scan) || !member_scan_read(c, type, visit.scan.cursor, &visit.scan)) {
        return;
    }
    uint32_t steps = visit.scan.count < SCAN_COUNT_MAX ? (uint32_t)visit.scan.count : SCAN_COUNT_MAX;
    uint64_t next = set_scan(visit.scan.value, visit.scan.cursor, steps, visit_scanned_member, &visit);
    transaction_add_work(c->t, (uint64_t)visit.visited * MEMBER_WORK_BYTES + visit.scan.found.len);
    member_scan_end(c, &visit.scan, next != 0 ? next : visit.scan.page_end);
}

void redis_sscan(struct redis_call *c)
{
    scan_set(c, VALUE_SET);
}

void redis_zscan(struct redis_call *c)
{
    scan_set(c, VALUE_ZSET);
}
