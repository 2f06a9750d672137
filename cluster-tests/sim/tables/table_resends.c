#include "cluster-tests/sim/tables/table_resends.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"

enum { ID_PERMILLE = 700, MISSED_REPLY_PERMILLE = 100, TRIES_MAX = 5 };

static void put_id_first(struct sim_resp *request, uint32_t number, unsigned place)
{
    struct resp_request *r = &request->resp;
    char id[32];
    sim_resp_add(request, bytes_from_text("WB.ONCE"));
    sim_resp_add(request, bytes_of(id, (size_t)snprintf(id, sizeof id, "%u.%u", number, place)));
    const struct bytes added[REDIS_ID_ARGS] = {r->args[r->n - 2], r->args[r->n - 1]};
    memmove(r->args + REDIS_ID_ARGS, r->args, (r->n - REDIS_ID_ARGS) * sizeof *r->args);
    memcpy(r->args, added, sizeof added);
}

void table_resend_draw(struct sim *sim, struct table_call *call, struct sim_resp **requests, unsigned n)
{
    /* A recovery may lose ids. */
    if (!sim->config->ids || sim->config->recover || !sim_chance(&sim->clock, ID_PERMILLE)) {
        return;
    }
    struct table_resend *resend = call->resend = xcalloc(1, sizeof *resend);
    resend->call = call;
    resend->n = n;
    for (unsigned i = 0; i < n; i++) {
        if (i == n - 1 || (i > 0 && sim_chance(&sim->clock, 500))) {
            put_id_first(requests[i], call->number, (unsigned)sim_random(&sim->clock, n));
        }
        const struct resp_request *r = &requests[i]->resp;
        struct bytes *words = arena_alloc(&resend->arena, r->n * sizeof *words);
        for (uint32_t k = 0; k < r->n; k++) {
            const size_t len = r->args[k].len;
            words[k] = bytes_of(memcpy(arena_alloc(&resend->arena, len + 1), r->args[k].data, len), len);
        }
        resend->requests[i] = (struct redis_queued){.args = words, .n = r->n};
    }
}

bool table_resend_takes(
    struct table_calls *calls, struct table_call *call, struct bytes reply, struct list *waiting)
{
    struct sim *sim = calls->oracle->sim;
    const bool is_done = sim_reply_kind(reply) == SIM_REPLY_DONE;
    if (call->resend == NULL || sim->faults_over || ++call->resend->tries == TRIES_MAX ||
        (is_done && !sim_chance(&sim->clock, MISSED_REPLY_PERMILLE))) {
        return false;
    }
    sim_trace(sim, "call %u: %s -> %s; it will be sent again", call->number, call->text.data,
        sim_reply_describe(reply).chars);
    table_call_leave_pipeline(call);
    list_push_back(waiting, &call->resend->link);
    return true;
}

void table_resend_send(struct list *waiting, struct sim_connection *connection)
{
    struct table_resend *resend = list_entry(list_pop_front(waiting), struct table_resend, link);
    connection->sim->result->calls_resent++;
    for (unsigned i = 0; i < resend->n; i++) {
        struct sim_resp *request = sim_resp_create(connection);
        for (uint32_t k = 0; k < resend->requests[i].n; k++) {
            sim_resp_add(request, resend->requests[i].args[k]);
        }
        request->data = i == resend->n - 1 ? resend->call : NULL;
        sim_resp_send(request);
    }
}

void table_resends_give_up(struct table_calls *calls, struct list *waiting)
{
    while (!list_empty(waiting)) {
        table_calls_answered(
            calls, list_entry(list_pop_front(waiting), struct table_resend, link)->call, (struct bytes){0});
    }
}
