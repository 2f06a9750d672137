/* Planted defects of the relay, made as in sim_defects.c. */
#include "cluster-tests/sim/sim_defects.h"
#include "node/redis_port/relay/envelope.h"
#include "node/redis_port/relay/lane.h"

__typeof__(redis_send_reply) __real_redis_send_reply, __wrap_redis_send_reply;
void __wrap_redis_send_reply(struct resp_request *request, bool silent)
{
    /* Only a relayed command has no gate. */
    if (sim_defect_is_on(SIM_SPLIT_BLAMED) && request->gate == NULL) {
        list_entry(request, struct redis_envelope, request)->begun = false;
    }
    __real_redis_send_reply(request, silent);
}

__typeof__(redis_lanes_on_answer) __real_redis_lanes_on_answer, __wrap_redis_lanes_on_answer;
void __wrap_redis_lanes_on_answer(
    struct redis_lanes *all, uint64_t node_id, const struct relay_message *answer)
{
    struct relay_message changed = *answer;
    struct hash_link *link = hash_table_first(&all->totals.by_id, answer->id);
    bool overtakes_unseen =
        sim_defect_is_on(answer->wrote != 0 ? SIM_WRITES_PASS_UNSEEN : SIM_READS_PASS_UNSEEN);
    if (link != NULL && answer->kind == RELAY_DONE && overtakes_unseen) {
        list_entry(link, struct redis_leg, in_table)->key_bits = 0; /* it seems to share no key */
    }
    if (answer->kind == RELAY_IN_DOUBT && sim_defect_is_on(SIM_DOUBTS_REPEATED)) {
        changed.kind = RELAY_NOT_RUN;
    }
    __real_redis_lanes_on_answer(all, node_id, &changed);
}

__typeof__(write_ids_find) __real_write_ids_find, __wrap_write_ids_find;
bool __wrap_write_ids_find(
    const struct write_ids *w, struct write_id id, uint64_t stamp_ms, struct write_id_record *out)
{
    return !sim_defect_is_on(SIM_IDS_IGNORED) && __real_write_ids_find(w, id, stamp_ms, out);
}
