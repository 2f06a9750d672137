/* One command on its way through the port, and the ways to answer it at once. A command is answered by
 * composing its reply in the request's buffer and then calling one of the functions here. Sending the reply
 * frees the request, and with it everything in the request's arena. */
#ifndef WB_NODE_REDIS_PORT_REPLY_H
#define WB_NODE_REDIS_PORT_REPLY_H

#include "node/redis_port/meter.h"
#include "node/redis_port/view.h"

/* The dispatcher makes this on its stack. A part that answers later keeps a copy. */
struct redis_dispatch {
    struct redis_context *context;
    struct redis_view *view;
    struct redis_meter *meter;
    struct redis_conn *conn;
    struct resp_request *request;
    const struct redis_command *command; /* the subcommand, if there is one; NULL: unknown */
    bool silent;                         /* CLIENT REPLY has switched this command's reply off */
    bool rejected;                       /* the command is answered without being run */
    bool of_script;                      /* a script has called it: it is not counted, and has no envelope */
    bool has_id;                         /* see struct redis_queued */
};

/* Return the present time, without reading the clock. The loop may have slept since its last turn. */
static inline uint64_t redis_dispatch_ms(const struct redis_dispatch *d)
{
    return d->request->received_ms > d->context->now_ms ? d->request->received_ms : d->context->now_ms;
}

/* Return a writer that appends to the command's reply. */
struct resp_writer redis_writer(const struct redis_dispatch *d);
/* Send the composed reply without counting the command. If @silent, the reply is dropped instead. */
void redis_send_reply(struct resp_request *request, bool silent);
/* Count the command, and send its composed reply. */
void redis_reply(struct redis_dispatch *d);
void redis_reply_ok(struct redis_dispatch *d);
void redis_reply_error(struct redis_dispatch *d, const char *error);
/* Reply with @error, and count the command as rejected. Inside MULTI, this also makes EXEC fail. */
void redis_reject_command(struct redis_dispatch *d, const char *error);
/* Run a local command, and reply. */
void redis_dispatch_local(struct redis_dispatch *d);

#endif
