#include "node/redis_port/oversize.h"

#include <string.h>

/* Lives in the request's arena. */
struct stand_in {
    const char *error;   /* without the "-" and the line end */
    struct bytes args[]; /* resp_request.args points here */
};

/* A client that is redirected sends its command again, and the leader then deletes the keys. */
static void answer_with_refusal(struct resp_request *request)
{
    const struct stand_in *stand_in = list_entry(request->args, struct stand_in, args);
    struct buf unset = request->reply;
    if (unset.len > 0 && !bytes_begin_with(buf_bytes(&unset), bytes_from_text("-MOVED "))) {
        struct resp_writer w = {.out = &request->reply, .protocol = 2};
        buf_init(w.out);
        if (unset.data[0] == '-') {
            resp_error_of(&w, "%s; the old value may remain: %.*s", stand_in->error, (int)unset.len - 1,
                (const char *)unset.data + 1);
        } else {
            resp_error(&w, stand_in->error);
        }
        buf_deinit(&unset);
    }
    request->on_reply = NULL;
    resp_reply(request);
}

bool redis_is_oversize(const struct resp_request *request)
{
    return request->on_reply == answer_with_refusal;
}

static bool replace_by_unset(const struct redis_command *command, struct resp_request *request)
{
    uint32_t keys = redis_command_keys(command, request->args, request->n, NULL, 0), n = 1;
    struct stand_in *stand_in =
        arena_alloc(&request->arena, sizeof *stand_in + (1 + keys) * sizeof(struct bytes));
    stand_in->args[0] = bytes_from_text("wb.unset");
    for (uint32_t i = 0; i < keys; i++) {
        struct bytes key = request->args[redis_command_key_at(command, i)];
        if (key.data != NULL) {
            stand_in->args[n++] = key;
        }
    }
    if (n == 1) {
        return false;
    }
    struct bytes text = redis_error_text(buf_bytes(&request->reply));
    char *error = memcpy(arena_alloc(&request->arena, text.len + 1), text.data, text.len);
    error[text.len] = '\0';
    stand_in->error = error;
    buf_clear(&request->reply);
    request->args = stand_in->args;
    request->n = n;
    request->on_reply = answer_with_refusal;
    return true;
}

bool redis_refuse_oversize(struct redis_meter *meter, struct resp_request *request)
{
    if (request->n > REDIS_ID_ARGS && request->args[REDIS_ID_ARGS].data != NULL &&
        redis_word_is(request->args[0], "wb.once")) {
        request->args += REDIS_ID_ARGS;
        request->n -= REDIS_ID_ARGS;
    }
    const struct redis_command *command = redis_command_find(request->args[0]);
    redis_meter_count_rejected(meter, NULL, buf_bytes(&request->reply));
    redis_meter_log_refused(meter, command, request->args, request->n, buf_bytes(&request->reply));
    if (meter->context->config.delete_on_refused_set && command != NULL &&
        redis_command_overwrites(command, request->args, request->n) && replace_by_unset(command, request)) {
        return true;
    }
    resp_reply(request);
    return false;
}
