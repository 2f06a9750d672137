/* Scores and members in replies. */
#include "node/redis_port/commands/sets/container.h"
#include "node/redis_port/commands/database.h"

void container_reply_score(struct resp_writer *out, double score)
{
    char room[SCORE_TEXT_BYTES];
    if (isnan(score)) {
        resp_null(out);
    } else {
        resp_double(out, score_print_17(score, room));
    }
}

void container_reply_members(
    struct redis_call *c, const struct set_member *members, uint32_t n, bool with_scores)
{
    bool pairs = with_scores && c->out->protocol >= 3;
    resp_array(c->out, with_scores && !pairs ? 2 * (size_t)n : n);
    for (uint32_t i = 0; i < n; i++) {
        if (pairs) {
            resp_array(c->out, 2);
        }
        resp_bulk(c->out, members[i].name);
        if (with_scores) {
            container_reply_score(c->out, members[i].score);
        }
    }
}

void container_reply_key(struct redis_call *c, struct bytes key)
{
    resp_bulk(c->out, c->plain ? redis_database_strip(key) : key);
}
