#include "node/http_port/http_port.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/http_port/page.h"
#include "proto/address.h"
#include "proto/base/alloc.h"

/* The state of one HTTP request until it is answered. Each request is authenticated separately, because a
 * proxy sends the requests of many people over one connection. */
struct visit {
    struct http_port *port;
    struct http_request *request;
    const struct route *route; /* NULL: no such path */
    bool own_host;             /* the Host header names this node */
    struct login login;
    struct access_attempt *attempt;
    const struct user *user;
    struct buf headers, body;
};

/* ---- The paths; each returns its status code ---- */

static unsigned visit_say(struct visit *v, unsigned code, const char *line)
{
    buf_printf(&v->body, "%s\n", line);
    return code;
}

static unsigned serve_live(struct visit *v)
{
    return visit_say(v, 200, "live");
}

static unsigned serve_ready(struct visit *v)
{
    if (!v->port->ops->ready(v->port->data)) {
        return visit_say(v, 503, "unready");
    }
    return visit_say(v, 200, "ready");
}

static unsigned serve_probe_with_reason(
    struct visit *v, bool (*passes)(void *data, struct buf *why), const char *yes, const char *no)
{
    buf_printf(&v->body, "%s: ", no);
    if (!passes(v->port->data, &v->body)) {
        return visit_say(v, 503, "");
    }
    buf_clear(&v->body);
    return visit_say(v, 200, yes);
}

static unsigned serve_caught_up(struct visit *v)
{
    return serve_probe_with_reason(v, v->port->ops->caught_up, "caught up", "behind");
}

static unsigned serve_settled(struct visit *v)
{
    return serve_probe_with_reason(v, v->port->ops->settled, "settled", "unsettled");
}

static unsigned serve_metrics(struct visit *v)
{
    v->port->ops->write_metrics(v->port->data, &v->body);
    return 200;
}

static unsigned serve_page(struct visit *v)
{
    page_write(&v->headers, &v->body);
    return 200;
}

static bool viewer_sees_key(const void *user, struct bytes key)
{
    return user_sees_all_rows(user) || (user_may(user, RIGHT_READ) && user_has_key(user, key));
}

static unsigned serve_overview(struct visit *v)
{
    const struct overview_viewer viewer = {
        .sees_key = viewer_sees_key,
        .user = v->user,
        .sees_messages = user_sees_all_rows(v->user),
    };
    v->port->ops->write_overview(v->port->data, &viewer, &v->body);
    return 200;
}

static const struct route {
    const char *path;
    bool is_public; /* served without a login */
    unsigned (*serve)(struct visit *v);
    const char *type; /* the Content-Type; NULL: plain text */
} routes[] = {
    {"/live", true, serve_live, NULL},
    {"/ready", true, serve_ready, NULL},
    {"/caught-up", true, serve_caught_up, NULL},
    {"/settled", true, serve_settled, NULL},
    {"/metrics", false, serve_metrics, "text/plain; version=0.0.4; charset=utf-8"},
    {"/", false, serve_page, "text/html; charset=utf-8"},
    {"/overview.json", false, serve_overview, "application/json"},
};

/* ---- Who may ask ---- */

/* Does the Host header name this node? This guards against DNS rebinding: a web site can point its own name
 * at this node's address, and then use a visitor's browser to read every page that needs no password. Such a
 * request has the web site's name in its Host header. */
static bool is_own_host(const struct http_port *port, struct bytes host)
{
    char name[ADDRESS_HOST_BYTES] = "";
    if (host.len == 0 || host.len >= sizeof name) {
        return host.len == 0; /* a request without the header is not from a browser */
    }
    memcpy(name, host.data, host.len);
    for (unsigned i = 0; i < HTTP_PORT_ADDRESSES; i++) {
        struct address own;
        if (port->addresses[i] != NULL &&
            address_parse(bytes_from_text(port->addresses[i]), &own) == STATUS_OK &&
            strcasecmp(name, own.host) == 0) {
            return true;
        }
    }
    struct in6_addr number;
    return strcasecmp(name, "localhost") == 0 || inet_pton(AF_INET, name, &number) == 1 ||
           inet_pton(AF_INET6, name, &number) == 1;
}

static unsigned visit_serve_user(struct visit *v)
{
    if (v->user == NULL || (!user_has_password(v->user) && v->user->rights == 0)) {
        buf_printf(&v->headers, "WWW-Authenticate: Basic realm=\"restricted\", charset=\"UTF-8\"\r\n");
        return visit_say(v, 401, "a user's name and password are needed");
    }
    if (!user_has_password(v->user) && !v->own_host) {
        return visit_say(v, 403,
            "without a password, ask for an IP address, localhost, or a host of this node's configuration");
    }
    if (v->route == NULL) {
        return visit_say(
            v, 404, "no such path: there are /, /metrics, /live, /ready, /caught-up and /settled");
    }
    return v->route->serve(v);
}

static void visit_finish(struct visit *v, unsigned code)
{
    const struct http_reply reply = {
        .code = code,
        .type = code == 200 ? v->route->type : NULL,
        .headers = (const char *)v->headers.data,
        .body = buf_bytes(&v->body),
    };
    http_server_reply(v->request, &reply);
    buf_deinit(&v->headers);
    buf_deinit(&v->body);
    free(v);
}

static void visit_on_login(void *data, bool right)
{
    struct visit *v = data;
    v->user = right ? access_user(v->port->access, &v->login) : NULL;
    visit_finish(v, visit_serve_user(v));
}

void http_port_on_request(void *data, struct http_request *request)
{
    struct visit *v = request->context = xmalloc(sizeof *v);
    *v = (struct visit){.port = data, .request = request, .own_host = is_own_host(data, request->head.host)};
    for (size_t i = 0; i < sizeof routes / sizeof routes[0]; i++) {
        if (bytes_equal(request->head.path, bytes_from_text(routes[i].path))) {
            v->route = &routes[i];
        }
    }
    if (v->route != NULL && v->route->is_public) {
        visit_finish(v, v->route->serve(v));
        return;
    }
    uint8_t room[HTTP_HEAD_BYTES_MAX];
    struct access_credentials given = {.peer = request->peer, .port = "http"};
    if (http_basic_decode(request->head.authorization, room, &given.name, &given.password)) {
        v->attempt = access_log_in(v->port->access, &given, &v->login, visit_on_login, v);
    }
    if (v->attempt == NULL) { /* accepted at once, or no credentials (the default user) */
        visit_on_login(v, true);
    }
}

void http_port_on_abandoned(void *data, struct http_request *request)
{
    struct visit *v = request->context;
    access_cancel(v->attempt);
    free(v);
}
