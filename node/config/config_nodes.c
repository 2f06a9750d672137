/* The `node` sections of a configuration, which have the addresses that other nodes and clients are told, and
 * the options *_listen, which say where this node listens. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/config/config_internal.h"
#include "node/config/config_values.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

int config_parse_address(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    struct config_reader *reader = reader_of(cfg);
    if (config_given_twice(cfg, opt)) {
        return -1;
    }
    if (!config_is_address(text)) {
        return config_refuse(
            cfg, "%s must be " CONFIG_ADDRESS_FORM ", not \"%s\"", opt->name, config_shown(text));
    }
    if (config_host_kind(text) == HOST_ANY) { /* only a warning: it works if all nodes share a machine */
        config_warn(reader, cfg->line,
            "%s is the address that others are told, and no other machine can connect to \"%s\": write the "
            "node's name or address here, and %s_listen = \"%s\" outside of the sections",
            opt->name, text, opt->name, text);
    }
    for (unsigned i = 0; i < reader->n_addresses; i++) {
        if (strcasecmp(reader->addresses[i].text, text) != 0) {
            continue;
        }
        int line = reader->addresses[i].line;
        if (reader->places != NULL) {
            return config_refuse(
                cfg, "%s \"%s\" is already in use, in %s", opt->name, text, reader->places[line - 1]);
        }
        return config_refuse(cfg, "%s \"%s\" is already in use, in line %d", opt->name, text, line);
    }
    if (reader->n_addresses == ADDRESSES_MAX) {
        return config_refuse(cfg, "too many node sections: at most %d", LIMIT_REPLICAS);
    }
    reader->addresses[reader->n_addresses++] =
        (struct seen_address){.text = xstrdup(text), .line = cfg->line};
    *(const char **)result = text;
    return 0;
}

static bool read_node_sections(struct config_reader *reader, cfg_t *cfg, struct config *out)
{
    for (unsigned i = 0; i < cfg_size(cfg, "node"); i++) {
        cfg_t *section = cfg_getnsec(cfg, "node", i);
        const char *title = cfg_title(section);
        uint64_t id;
        if (!config_parse_digits(title, strlen(title), UINT32_MAX, &id) || title[0] == '0') {
            return config_error(reader, section->line,
                "a node's title must be its id, a whole number from 1 to %" PRIu32 ", not \"%s\"", UINT32_MAX,
                config_shown(title));
        }
        if (i == LIMIT_REPLICAS) {
            return config_error(reader, section->line, "too many node sections: at most %d", LIMIT_REPLICAS);
        }
        const char *peer = cfg_getstr(section, "peer");
        const char *client = cfg_getstr(section, "client");
        if (peer == NULL || client == NULL) {
            return config_error(reader, section->line, "node \"%s\" needs a line %s = \"HOST:PORT\"", title,
                peer == NULL ? "peer" : "client");
        }
        const char *redis = cfg_getstr(section, "redis");
        if (i > 0 && (redis == NULL) != (out->nodes[0].redis == NULL)) {
            return config_error(reader, section->line,
                "node \"%s\" has %s line redis = \"HOST:PORT\", and node \"%" PRIu64
                "\" has %s: all nodes have one, or none",
                title, redis == NULL ? "no" : "a", out->nodes[0].id, redis == NULL ? "one" : "none");
        }
        out->nodes[out->n_nodes++] = (struct config_node){.id = id,
            .peer = xstrdup(peer),
            .client = xstrdup(client),
            .redis = redis == NULL ? NULL : xstrdup(redis)};
    }
    return true;
}

static bool check_node_list(struct config_reader *reader, const struct config *c)
{
    if (c->n_nodes == 0) {
        return true; /* the node gets the list from its cluster: see join.h */
    }
    if (config_self(c) == NULL) {
        return config_error(reader, reader->node_id_line,
            "node_id is %" PRIu64 ", but there is no section node \"%" PRIu64 "\"", c->node_id, c->node_id);
    }
    if (c->n_nodes == 1) {
        return config_error(reader, config_line_of(reader, "nodes"),
            "one node is no cluster: describe 3 nodes, which may share a machine, or 2 with "
            "allow_few_nodes = true");
    }
    if (c->n_nodes == 2 && !c->allow_few_nodes) {
        return config_error(reader, config_line_of(reader, "nodes"),
            "2 nodes cannot survive the loss of one: describe at least 3 nodes, or set allow_few_nodes = "
            "true where losing data is acceptable");
    }
    return true;
}

/* Would two listeners conflict? They do if they have the same port, and the same host or one wildcard. */
static bool addresses_collide(const char *a, const char *b)
{
    return strcmp(strrchr(a, ':'), strrchr(b, ':')) == 0 &&
           (strcasecmp(a, b) == 0 || config_host_kind(a) == HOST_ANY || config_host_kind(b) == HOST_ANY);
}

static bool read_listen_addresses(struct config_reader *reader, cfg_t *cfg, struct config *out)
{
    for (enum config_port port = 0; port < CONFIG_PORTS; port++) {
        char name[32];
        snprintf(name, sizeof name, "%s_listen", config_port_name(port));
        const char *address = cfg_getstr(cfg, name);
        if (address[0] == '\0') {
            continue;
        }
        if (port != CONFIG_HTTP && port != CONFIG_REDIS_PLAIN && out->n_nodes > 0 &&
            config_announced(config_self(out), port) == NULL) {
            return config_error(reader, config_line_of(reader, name),
                "%s needs a line %s = \"HOST:PORT\" in each node section", name, config_port_name(port));
        }
        char loopback[sizeof "127.0.0.1:65535"];
        snprintf(loopback, sizeof loopback, "127.0.0.1:%.5s", address);
        out->listen[port] = xstrdup(strchr(address, ':') != NULL ? address : loopback);
    }
    for (enum config_port a = 0; a < CONFIG_PORTS; a++) {
        for (enum config_port b = 0; out->listen[a] != NULL && b < CONFIG_PORTS; b++) {
            const char *other = config_listen_address(out, b);
            if (a != b && other != NULL && addresses_collide(out->listen[a], other)) {
                char name[32];
                snprintf(name, sizeof name, "%s_listen", config_port_name(a));
                return config_error(reader, config_line_of(reader, name),
                    "%s \"%s\" is already in use, by the %s port on \"%s\"", name, out->listen[a],
                    config_port_name(b), other);
            }
        }
    }
    return true;
}

/* All pods of a StatefulSet have the same settings. So a pod that is added later finds only the first ones in
 * the node sections, and joins their cluster. */
static void join_if_added_later(struct config *c)
{
    if (c->ordinal && config_self(c) == NULL) {
        for (; c->n_founders < c->n_nodes; c->n_founders++) {
            c->founders[c->n_founders] = xstrdup(c->nodes[c->n_founders].peer);
        }
        config_free_nodes(c);
        c->n_nodes = 0;
    }
}

bool config_read_nodes(struct config_reader *reader, cfg_t *cfg, struct config *out)
{
    if (!read_node_sections(reader, cfg, out)) {
        return false;
    }
    join_if_added_later(out);
    return check_node_list(reader, out) && read_listen_addresses(reader, cfg, out);
}

void config_free_nodes(struct config *config)
{
    for (unsigned i = 0; i < config->n_nodes; i++) {
        free(config->nodes[i].peer);
        free(config->nodes[i].client);
        free(config->nodes[i].redis);
    }
}

void config_nodes(const struct config *config, struct cluster_nodes *out)
{
    *out = (struct cluster_nodes){0};
    for (unsigned i = 0; i < config->n_nodes; i++) {
        const struct config_node *node = &config->nodes[i];
        cluster_nodes_insert(out, node->id, node->peer, node->client, node->redis);
    }
}

bool config_node_equals(const struct config_node *node, const struct cluster_node *member)
{
    return member != NULL && strcmp(node->peer, member->peer) == 0 &&
           strcmp(node->client, member->client) == 0 &&
           strcmp(node->redis != NULL ? node->redis : "", member->redis) == 0;
}

bool config_set_nodes(struct config *config, const struct cluster_nodes *list)
{
    bool differs = config->n_nodes > 0 && !config->ordinal && config->n_nodes != list->n_nodes;
    for (unsigned i = 0; i < config->n_nodes; i++) {
        if (!config_node_equals(&config->nodes[i], cluster_nodes_find(list, config->nodes[i].id))) {
            differs = true;
        }
    }
    config_free_nodes(config);
    config->n_nodes = list->n_nodes;
    for (unsigned i = 0; i < list->n_nodes; i++) {
        const struct cluster_node *node = &list->nodes[i];
        config->nodes[i] = (struct config_node){.id = node->id,
            .peer = xstrdup(node->peer),
            .client = xstrdup(node->client),
            .redis = node->redis[0] != '\0' ? xstrdup(node->redis) : NULL};
    }
    config_follow_announced_ports(config);
    return differs;
}

const char *config_port_name(enum config_port port)
{
    static const char *const names[CONFIG_PORTS] = {"peer", "client", "redis", "redis_plain", "http"};
    return names[port];
}

const char *config_announced(const struct config_node *node, enum config_port port)
{
    if (node == NULL) {
        return NULL;
    }
    const char *addresses[CONFIG_PORTS] = {node->peer, node->client, node->redis, NULL, NULL};
    return addresses[port];
}

const char *config_listen_address(const struct config *config, enum config_port port)
{
    return config->listen[port] != NULL ? config->listen[port] : config_announced(config_self(config), port);
}

const char *config_plain_address(const struct config *config, char room[ADDRESS_TEXT_BYTES])
{
    const char *listen = config->listen[CONFIG_REDIS_PLAIN];
    if (listen == NULL) {
        return NULL;
    }
    struct address bound;
    CHECK(address_parse(bytes_from_text(listen), &bound) == STATUS_OK);
    const char *address = listen;
    if (config->redis_plain_announce[0] != '\0') {
        address = config->redis_plain_announce;
    } else if (config_host_kind(listen) == HOST_ANY) {
        const struct config_node *self = config_self(config);
        const char *other = self->redis != NULL ? self->redis : self->client;
        snprintf(room, ADDRESS_TEXT_BYTES, "%.*s:%s", (int)(strrchr(other, ':') - other), other, bound.port);
        return room;
    }
    snprintf(room, ADDRESS_TEXT_BYTES, "%s", address);
    return room;
}
