/* See own_name.h. Lookups run on a thread, so a silent name server delays neither a signal nor the limit. */
#include "node/process/own_name.h"

#include <inttypes.h>
#include <net/if.h>
#include <stdlib.h>
#include <string.h>

#include "node/config/config_values.h"
#include "node/process/listen.h"
#include "proto/address.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/resolve/name_lookup.h"

enum {
    NAME_PAUSE_MS = 200,
    NAME_SILENCE_MS = 1000, /* a lookup that takes this long is logged as a wait, too */
};

/* The wait for one name. */
struct name_wait {
    struct address name;
    struct name_lookup *lookup;     /* NULL between lookups */
    char found[ADDRESS_TEXT_BYTES]; /* IP:PORT; "" until the name resolves to this machine */
    char cause[256];                /* of the last failure; "" before the first */
};

static void on_own_name_resolved(void *data, struct addrinfo *found, const char *error)
{
    struct name_wait *w = data;
    w->lookup = NULL;
    if (found == NULL) {
        snprintf(w->cause, sizeof w->cause, "%s", error);
        return;
    }
    for (const struct addrinfo *a = found; a != NULL && w->found[0] == '\0'; a = a->ai_next) {
        char ip[INET6_ADDRSTRLEN + IF_NAMESIZE];
        CHECK(getnameinfo(a->ai_addr, a->ai_addrlen, ip, sizeof ip, NULL, 0, NI_NUMERICHOST) == 0);
        if (listen_probe_address(a->ai_addr, a->ai_addrlen) == 0) {
            snprintf(
                w->found, sizeof w->found, a->ai_family == AF_INET6 ? "[%s]:%s" : "%s:%s", ip, w->name.port);
        } else {
            snprintf(w->cause, sizeof w->cause, "it resolves to %s, which this machine does not have", ip);
        }
    }
    freeaddrinfo(found);
}

static void on_name_timer(uv_timer_t *timer)
{
    bool *due = timer->data;
    *due = true;
    uv_stop(timer->loop); /* libuv may run timers before it polls, and must not block then */
}

static void on_name_timer_closed(uv_handle_t *timer)
{
    free(timer);
}

/* Run @loop for NAME_PAUSE_MS, or until the name is found, or until *@stop. */
static void run_for_a_pause(uv_loop_t *loop, const struct name_wait *w, const bool *stop)
{
    bool due = false;
    uv_timer_t *timer = xmalloc(sizeof *timer);
    uv_timer_init(loop, timer);
    timer->data = &due;
    uv_update_time(loop);
    uv_timer_start(timer, on_name_timer, NAME_PAUSE_MS, 0);
    while (!due && w->found[0] == '\0' && !*stop) {
        uv_run(loop, UV_RUN_ONCE);
    }
    uv_close((uv_handle_t *)timer, on_name_timer_closed);
}

static const char *name_wait_cause(const struct name_wait *w)
{
    return w->cause[0] != '\0' ? w->cause : "the name server does not answer";
}

/* Look w.name up again and again, until @deadline_ms. Returns whether it was found. */
static bool wait_for_name(
    struct name_wait *w, uint64_t deadline_ms, uv_loop_t *loop, const bool *stop, const struct logger *logger)
{
    uint64_t began_ms = clock_boot_ms(), now_ms = began_ms;
    bool logged = false;
    do {
        if (w->lookup == NULL) {
            w->lookup = name_lookup_start(loop, w->name.host, NULL, 0, on_own_name_resolved, w);
        }
        bool waits = w->cause[0] != '\0' || now_ms - began_ms >= NAME_SILENCE_MS;
        if (waits && !logged) {
            logged = true;
            log_warn(logger, "name-waits", "host=%s error=\"%s\" timeout_ms=%" PRIu64, w->name.host,
                name_wait_cause(w), deadline_ms - now_ms);
        }
        run_for_a_pause(loop, w, stop);
        now_ms = clock_boot_ms();
    } while (w->found[0] == '\0' && !*stop && now_ms < deadline_ms);
    name_lookup_cancel(w->lookup);
    if (logged && w->found[0] != '\0') {
        log_info(logger, "name-resolved", "host=%s address=%s", w->name.host, w->found);
    }
    return w->found[0] != '\0';
}

bool own_name_wait(struct config *config, uv_loop_t *loop, const bool *stop, const struct logger *logger,
    char *errmsg, size_t len)
{
    if (config->name_wait_ms == 0) {
        return true;
    }
    uint64_t deadline_ms = clock_boot_ms() + config->name_wait_ms;
    for (enum config_port port = 0; port < CONFIG_PORTS; port++) {
        const char *text = config_listen_address(config, port);
        if (text == NULL || config_host_kind(text) != HOST_NAME) {
            continue;
        }
        struct name_wait w = {0};
        CHECK(address_parse(bytes_from_text(text), &w.name) == STATUS_OK);
        if (!wait_for_name(&w, deadline_ms, loop, stop, logger)) {
            snprintf(errmsg, len,
                "cannot listen on %s after %u ms (name_wait_ms): %s. Check node_id and the name, or set "
                "%s_listen to an address of this machine",
                text, config->name_wait_ms, name_wait_cause(&w), config_port_name(port));
            return false;
        }
        if (config->listen[port] == NULL) {
            config->listen[port] = xstrdup(w.found);
        }
    }
    return true;
}
