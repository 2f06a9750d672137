/* Further nodes on a machine (wbnode --instance), which share the configuration file of its first node. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/config/config_internal.h"
#include "node/config/config_values.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* Return the first @len bytes of @head, followed by @separator and @tail. The caller frees the result. */
static char *join_texts(const char *head, size_t len, char separator, const char *tail)
{
    char *text;
    CHECK(asprintf(&text, "%.*s%c%s", (int)len, head, separator, tail) >= 0);
    return text;
}

static void set_listen_port(struct config *config, enum config_port port, const char *number)
{
    char *old = config->listen[port];
    config->listen[port] = join_texts(old, (size_t)(strrchr(old, ':') - old), ':', number);
    free(old);
}

void config_follow_announced_ports(struct config *config)
{
    for (enum config_port port = 0; config->is_instance && port < CONFIG_PORTS; port++) {
        const char *announced = config_announced(config_self(config), port);
        if (config->listen[port] != NULL && announced != NULL) {
            set_listen_port(config, port, strrchr(announced, ':') + 1);
        }
    }
}

/* Turn @config into that of the node @id, which is written as @name. Returns what is wrong, or NULL. */
static const char *derive_instance(struct config *config, uint64_t id, const char *name)
{
    if (id == config->node_id) {
        return "--instance is the file's own node_id: run that node without the flag, as the service wbnode";
    }
    if (config->listen[CONFIG_HTTP] != NULL) {
        uint64_t port = strtoull(strrchr(config->listen[CONFIG_HTTP], ':') + 1, NULL, 10) + id;
        if (port > UINT16_MAX) {
            return "the port of http_listen plus the instance's id is above 65535: give it a file of its own";
        }
        char number[sizeof "65535"];
        snprintf(number, sizeof number, "%u", (uint16_t)port);
        set_listen_port(config, CONFIG_HTTP, number);
    }
    /* The numbers next to the plain port usually belong to the ports for Redis Cluster. */
    free(config->listen[CONFIG_REDIS_PLAIN]);
    config->listen[CONFIG_REDIS_PLAIN] = NULL;
    if (config->n_nodes > 0 && config_find_node(config, id) == NULL) {
        if (config->join == NULL) {
            config->join = xstrdup(config_self(config)->peer);
        }
        config_free_nodes(config);
        config->n_nodes = 0;
    }
    char *folder = config->data_dir;
    size_t len = strlen(folder);
    while (len > 1 && folder[len - 1] == '/') {
        len--;
    }
    config->data_dir = join_texts(folder, len, '-', name);
    free(folder);
    config->node_id = id;
    config->is_instance = true;
    config_follow_announced_ports(config);
    if (config_find_key(config, "limits.memory_max") == NULL && config->n_advice < CONFIG_ADVICE_MAX) {
        config->advice[config->n_advice++] =
            xstrdup("limits.memory_max is not set, and its default suits one "
                    "node on a machine: set it to this node's share");
    }
    return NULL;
}

/* "wbnode.conf" becomes "wbnode-NAME.conf". The caller frees the result. */
static char *own_file_of_instance(const char *path, const char *name)
{
    size_t len = strlen(path), suffix = strlen(".conf");
    if (len >= suffix && strcmp(path + len - suffix, ".conf") == 0) {
        len -= suffix;
    }
    char *own;
    CHECK(asprintf(&own, "%.*s-%s%s", (int)len, path, name, path + len) >= 0);
    return own;
}

enum status config_load_instance(
    const char *path, const char *name, struct config *out, char *errmsg, size_t len)
{
    char *own = own_file_of_instance(path, name);
    uint64_t id = 0;
    bool shares = access(own, F_OK) != 0 && errno == ENOENT && name[0] != '0' &&
                  config_parse_digits(name, strlen(name), UINT32_MAX, &id);
    struct config config;
    enum status status = config_load(shares ? path : own, &config, errmsg, len);
    free(own);
    if (status != STATUS_OK) {
        return status;
    }
    const char *mistake = shares ? derive_instance(&config, id, name) : NULL;
    if (mistake != NULL) {
        snprintf(errmsg, len, "%s: %s", path, mistake);
        config_deinit(&config);
        return STATUS_INVALID;
    }
    *out = config;
    return STATUS_OK;
}
