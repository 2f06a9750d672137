#include "node/redis_port/reply.h"

#include "node/redis_port/commands/local/local.h"

struct resp_writer redis_writer(const struct redis_dispatch *d)
{
    return (struct resp_writer){.out = &d->request->reply, .protocol = d->conn->client->protocol};
}

void redis_send_reply(struct resp_request *request, bool silent)
{
    if (silent) {
        buf_clear(&request->reply);
    }
    if (request->on_reply != NULL) {
        request->on_reply(request);
    } else {
        resp_reply(request);
    }
}

void redis_reply(struct redis_dispatch *d)
{
    if ((d->rejected || d->command == NULL) && !d->conn->client->relayed) {
        redis_meter_count_rejected(d->meter, d->command, buf_bytes(&d->request->reply));
        redis_meter_log_refused(
            d->meter, d->command, d->request->args, d->request->n, buf_bytes(&d->request->reply));
        redis_meter_count_cross_slot(d->meter, d->conn->client, d->request);
    } else if (!d->of_script) {
        struct redis_answered answered = {
            .request = d->request, .command = d->command, .client = d->conn->client};
        redis_meter_count(d->meter, &answered);
    }
    redis_send_reply(d->request, d->silent);
}

void redis_reply_ok(struct redis_dispatch *d)
{
    struct resp_writer w = redis_writer(d);
    resp_simple(&w, "OK");
    redis_reply(d);
}

void redis_reply_error(struct redis_dispatch *d, const char *error)
{
    struct resp_writer w = redis_writer(d);
    resp_error(&w, error);
    redis_reply(d);
}

void redis_reject_command(struct redis_dispatch *d, const char *error)
{
    d->rejected = true;
    redis_client_fail_multi(d->conn->client);
    redis_reply_error(d, error);
}

void redis_dispatch_local(struct redis_dispatch *d)
{
    struct resp_writer w = redis_writer(d);
    struct redis_local_call call = {.command = d->command,
        .args = d->request->args,
        .n = d->request->n,
        .client = d->conn->client,
        .out = &w,
        .random = redis_next_random(d->context)};
    /* PING gets no view: filling one in visits all groups, and connection pools send PING all the time. */
    if (d->command->local != redis_local_ping) {
        call.view = redis_view_get(d->view);
    }
    d->request->read_only = true;
    redis_view_run_local(d->view, &call);
    redis_reply(d);
}
