/* What the groups tell each other in a round (flush_rounds.h). Pure. */
#ifndef WB_NODE_ROUND_MESSAGE_H
#define WB_NODE_ROUND_MESSAGE_H

#include "node/group/requests/rounds/round_work.h"

enum round_kind { ROUND_FLUSH, ROUND_REFLECT, ROUND_CASCADES, ROUND_KINDS };
enum { ROUND_MESSAGE_BYTES = 34 };

/* A question to all groups, or the answer of one. */
struct round_message {
    enum round_kind kind;
    enum round_answer answer; /* ROUND_NO_ANSWER: this is the question */
    uint32_t asker, answerer; /* groups */
    uint64_t token;           /* names the round among those of the asker and the kind */
    uint32_t pass;
    bool is_thorough; /* the sender needs a thorough round: see round_work.h */
    union {
        /* In an answer: round_work_count_refused. UINT32_MAX: another leader has counted in the last pass. */
        uint32_t refused;
        uint32_t is_owed; /* in a question; 0: all groups did their part in the asker's last ROUND_FLUSH */
    };
    uint64_t guard; /* as in flush_round */
};

struct bytes round_message_encode(const struct round_message *m, uint8_t room[ROUND_MESSAGE_BYTES]);
bool round_message_decode(struct bytes encoded, struct round_message *out);

#endif
