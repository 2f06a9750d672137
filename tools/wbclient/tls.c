#include "tools/wbclient/tls.h"

#include <inttypes.h>
#include <string.h>

#include "tools/wbclient/args.h"

void tls_add_settings(const struct session *s, struct wbcache_settings *settings)
{
    wbcache_settings_set_tls(settings, s->tls[TLS_OPTION_ON] != NULL);
    wbcache_settings_set_tls_ca(settings, s->tls[TLS_OPTION_CA]);
    wbcache_settings_set_tls_certificate(settings, s->tls[TLS_OPTION_CERT]);
    wbcache_settings_set_tls_key(settings, s->tls[TLS_OPTION_KEY]);
    wbcache_settings_set_tls_server_name(settings, s->tls[TLS_OPTION_SERVER_NAME]);
}

static void print_tls_table(const struct wbcache_status *status)
{
    printf("\n%-5s %-9s %-19s %9s %9s  %s\n", "node", "TLS", "client certificates", "with TLS", "without",
        "certificate expires");
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_details *node = wbcache_node_details(status, i);
        if (node != NULL) {
            printf("%-5" PRIu64 " %-9s %-19s %9" PRIu32 " %9" PRIu32 "  %s\n", status->nodes[i].node_id,
                node->tls_mode, node->tls_client_certificates, node->tls_connections, node->plain_connections,
                node->certificate_expires_at_ms != 0 ? human_time(node->certificate_expires_at_ms).s : "-");
        }
    }
}

void tls_print_status(const struct wbcache_status *status)
{
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_details *node = wbcache_node_details(status, i);
        if (node != NULL && strcmp(node->tls_mode, "off") != 0) {
            print_tls_table(status);
            break;
        }
    }
}

json_t *tls_status_json(const struct wbcache_node_details *node)
{
    return json_pack("{s:s, s:s, s:I, s:b, s:I, s:I}", "mode", node->tls_mode, "client_certificates",
        node->tls_client_certificates, "expires_at_ms", (json_int_t)node->certificate_expires_at_ms,
        "expires_soon", node->certificate_expires_soon, "tls_connections", (json_int_t)node->tls_connections,
        "plain_connections", (json_int_t)node->plain_connections);
}
