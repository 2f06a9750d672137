/* The TLS settings that are in force, and warnings about the certificate. */
#include <string.h>

#include "node/process/node_internal.h"
#include "proto/address.h"
#include "proto/base/clock.h"

enum { DAY_S = 24 * 60 * 60, EXPIRY_WARNING_S = 30 * DAY_S };

/* A certificate that lives for days is renewed by a program, usually after two thirds of its time. */
static bool expires_soon(struct tls_validity valid, int64_t now_s)
{
    int64_t left_s = valid.until_s - now_s;
    return left_s < EXPIRY_WARNING_S && left_s < (valid.until_s - valid.from_s) / 4;
}

/* The peer port may have a certificate of its own. False: no port has one. */
static bool first_to_expire(const struct node *n, struct tls_validity *out)
{
    *out = n->peers.tls != NULL ? tls_context_validity(n->peers.tls) : (struct tls_validity){0};
    if (n->tls.policy.context != NULL) {
        struct tls_validity valid = tls_context_validity(n->tls.policy.context);
        if (out->until_s == 0 || valid.until_s < out->until_s) {
            *out = valid;
        }
    }
    return out->until_s != 0;
}

void node_check_certificate(struct node *n)
{
    struct tls_validity valid;
    if (!first_to_expire(n, &valid)) {
        return;
    }
    int64_t now_s = (int64_t)(clock_wall_ms() / 1000);
    if (now_s < n->certificate_event_s || !expires_soon(valid, now_s)) {
        return;
    }
    char time[TLS_TIME_BYTES];
    bool expired = now_s >= valid.until_s;
    n->certificate_event_s = expired || now_s + DAY_S < valid.until_s ? now_s + DAY_S : valid.until_s;
    log_line(n->logger, expired ? LOG_ERROR : LOG_WARN,
        expired ? "certificate-expired" : "certificate-expires",
        "at=%s detail=\"renew this node's certificate, or its CA's, and send SIGHUP; see docs/tls.md\"",
        tls_time_text(valid.until_s, time));
}

/* Clients would notice only when they are redirected here. */
static void check_announced_name(const struct node *n, enum config_port port)
{
    const char *text = config_announced(config_self(n->config), port);
    struct address address;
    if (text != NULL && address_parse(bytes_of(text, strlen(text)), &address) == STATUS_OK &&
        !tls_context_has_name(n->tls.policy.context, address.host)) {
        log_warn(n->logger, "certificate-lacks-name",
            "port=%s host=%s detail=\"clients are sent to this host: add it to the subjectAltName\"",
            config_port_name(port), address.host);
    }
}

void node_set_tls(struct node *n, const struct tls_policy *policy)
{
    if (policy->mode != TLS_OFF || n->tls.policy.mode != TLS_OFF) {
        char time[TLS_TIME_BYTES];
        log_info(n->logger, "tls", "mode=%s client_certificates=%s expires=%s plain_connections=%u",
            tls_mode_name(policy->mode), tls_mode_name(policy->client_certificates),
            policy->context != NULL ? tls_time_text(tls_context_validity(policy->context).until_s, time)
                                    : "-",
            n->tls.plain_connections);
    }
    tls_context_ref(policy->context);
    tls_context_unref(n->tls.policy.context);
    n->tls.policy = *policy;
    n->certificate_event_s = 0;
    if (policy->context != NULL) {
        check_announced_name(n, CONFIG_CLIENT);
        check_announced_name(n, CONFIG_REDIS);
        node_check_certificate(n);
    }
}

void node_fill_tls_status(const struct node *n, Wbrpc__StatusReply *out)
{
    const struct tls_policy *policy = &n->tls.policy;
    out->tls_mode = (char *)(uintptr_t)tls_mode_name(policy->mode);
    out->tls_client_certificates = (char *)(uintptr_t)tls_mode_name(policy->client_certificates);
    out->has_plain_connections = out->has_tls_connections = 1;
    out->plain_connections = n->tls.plain_connections;
    out->tls_connections = n->tls.tls_connections;
    struct tls_validity valid;
    if (first_to_expire(n, &valid)) {
        out->has_certificate_expires_at_ms = out->has_certificate_expires_soon = 1;
        out->certificate_expires_at_ms = (uint64_t)valid.until_s * 1000;
        out->certificate_expires_soon = expires_soon(valid, (int64_t)(clock_wall_ms() / 1000));
    }
}
