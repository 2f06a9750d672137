/* Sentinel's discovery on the plain port: SENTINEL, and subscriptions to Sentinel's channels. Each node is a
 * sentinel. ../../discovery.h chooses the master. */
#include "node/redis_port/commands/glob.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/number.h"

/* ---- SENTINEL ---- */

static void reply_plain_node(struct redis_local_call *c, const struct redis_plain_node *node, bool is_master)
{
    char id[REDIS_NODE_ID_CHARS + 1];
    cluster_view_node_id(c->view->cluster_name, node->id, id);
    resp_map(c->out, is_master ? 8 : 5);
    resp_text(c->out, "name");
    resp_text(c->out, is_master ? REDIS_MASTER_NAME : id);
    resp_text(c->out, "ip");
    resp_text(c->out, node->address.host);
    resp_text(c->out, "port");
    resp_number_text(c->out, node->address.port_number);
    resp_text(c->out, "runid");
    resp_text(c->out, id);
    resp_text(c->out, "flags");
    if (!is_master) {
        resp_text(c->out, node->is_down ? "s_down,sentinel,disconnected" : "sentinel");
        return;
    }
    resp_text(c->out, "master");
    resp_text(c->out, "role-reported");
    resp_text(c->out, "master");
    resp_text(c->out, "num-slaves");
    resp_number_text(c->out, 0);
    resp_text(c->out, "num-other-sentinels");
    resp_number_text(c->out, c->view->plain_nodes->n - 1);
}

/* False after replying with an error. */
static bool sentinel_accepts(struct redis_local_call *c, bool checks_name)
{
    if (!c->client->plain || c->view->plain_nodes->n == 0) {
        resp_error(c->out, "ERR SENTINEL works only on the plain port");
    } else if (checks_name && !bytes_equal(c->args[2], bytes_from_text(REDIS_MASTER_NAME))) {
        resp_error(c->out, "ERR No such master with that name: the name is '" REDIS_MASTER_NAME "'");
    } else {
        c->view->plain_nodes->is_used = true;
        return true;
    }
    return false;
}

void redis_local_sentinel_masters(struct redis_local_call *c)
{
    if (!sentinel_accepts(c, false)) {
        return;
    }
    const struct redis_plain_node *master = c->view->plain_nodes->master;
    resp_array(c->out, master != NULL ? 1 : 0);
    if (master != NULL) {
        reply_plain_node(c, master, true);
    }
}

void redis_local_sentinel_master(struct redis_local_call *c)
{
    if (!sentinel_accepts(c, true)) {
        return;
    }
    if (c->view->plain_nodes->master == NULL) {
        resp_error(c->out, REDIS_ASK_ANOTHER_NODE);
    } else {
        reply_plain_node(c, c->view->plain_nodes->master, true);
    }
}

void redis_local_sentinel_address(struct redis_local_call *c)
{
    if (!sentinel_accepts(c, true)) {
        return;
    }
    const struct redis_plain_node *master = c->view->plain_nodes->master;
    if (master == NULL) {
        resp_null_array(c->out);
        return;
    }
    resp_array(c->out, 2);
    resp_text(c->out, master->address.host);
    resp_number_text(c->out, master->address.port_number);
}

void redis_local_sentinel_sentinels(struct redis_local_call *c)
{
    if (!sentinel_accepts(c, true)) {
        return;
    }
    const struct redis_plain_nodes *nodes = c->view->plain_nodes;
    resp_array(c->out, nodes->n - 1);
    for (unsigned i = 1; i < nodes->n; i++) {
        reply_plain_node(c, &nodes->all[i], false);
    }
}

void redis_local_sentinel_replicas(struct redis_local_call *c)
{
    if (sentinel_accepts(c, true)) {
        resp_array(c->out, 0);
    }
}

/* ---- Subscriptions ---- */

/* The channels that clients ask for. Only the first two get messages. */
static const char *const sentinel_channels[] = {"+switch-master", "+sdown", "-sdown", "+odown", "-odown",
    "+slave", "+sentinel", "+slave-reconf-done", "+replica-reconf-done", "switch-master", "+elected-leader",
    "+reset-master", "+convert-to-slave", "+role-change", "fix-slave-config", "+fix-slave-config",
    "failover-end", "+failover-end", "failover-end-for-timeout", "+failover-end-for-timeout"};

static bool subscription_matches(struct bytes name, bool is_pattern, const char *channel)
{
    return is_pattern ? redis_glob(name, bytes_from_text(channel))
                      : bytes_equal(name, bytes_from_text(channel));
}

static bool is_for_sentinel(struct bytes name, bool is_pattern)
{
    if (name.len > REDIS_SUBSCRIPTION_BYTES_MAX) {
        return false;
    }
    for (size_t i = 0; i < sizeof sentinel_channels / sizeof sentinel_channels[0]; i++) {
        if (subscription_matches(name, is_pattern, sentinel_channels[i])) {
            return true;
        }
    }
    return false;
}

static struct bytes subscription_name(const struct redis_subscription *s)
{
    return bytes_of(s->name, s->len);
}

/* Returns client->n_subscriptions if there is none. */
static unsigned find_subscription(const struct redis_client *client, struct bytes name, bool is_pattern)
{
    unsigned i = 0;
    while (i < client->n_subscriptions &&
           (client->subscriptions[i].is_pattern != is_pattern ||
               !bytes_equal(subscription_name(&client->subscriptions[i]), name))) {
        i++;
    }
    return i;
}

/* @name may be NULL. */
static void confirm_subscription(struct redis_local_call *c, const struct bytes *name, unsigned count)
{
    resp_push(c->out, 3);
    resp_text(c->out, c->command->name);
    if (name != NULL) {
        resp_bulk(c->out, *name);
    } else {
        resp_null(c->out);
    }
    resp_integer(c->out, count);
}

void redis_local_subscribe(struct redis_local_call *c)
{
    struct redis_client *client = c->client;
    const bool is_pattern = c->command->name[0] == 'p';
    unsigned count = client->n_subscriptions;
    for (uint32_t i = 1; i < c->n; i++) {
        if (!client->plain || !is_for_sentinel(c->args[i], is_pattern)) {
            resp_error_of(c->out, "ERR unknown command '%s': %s", c->command->name,
                redis_refusal(bytes_from_text("publish")));
            return;
        }
        if (find_subscription(client, c->args[i], is_pattern) == client->n_subscriptions &&
            ++count > REDIS_SUBSCRIPTIONS_MAX) {
            resp_error_of(
                c->out, "ERR too many subscriptions: at most %d are possible", REDIS_SUBSCRIPTIONS_MAX);
            return;
        }
    }
    for (uint32_t i = 1; i < c->n; i++) {
        if (find_subscription(client, c->args[i], is_pattern) == client->n_subscriptions) {
            redis_client_subscribe(client, c->args[i], is_pattern);
        }
        confirm_subscription(c, &c->args[i], client->n_subscriptions);
    }
}

static void end_subscription(struct redis_local_call *c, unsigned i)
{
    struct redis_client *client = c->client;
    const struct bytes name = subscription_name(&client->subscriptions[i]);
    confirm_subscription(c, &name, --client->n_subscriptions);
    client->subscriptions[i] = client->subscriptions[client->n_subscriptions];
}

void redis_local_unsubscribe(struct redis_local_call *c)
{
    const struct redis_client *client = c->client;
    const bool is_pattern = c->command->name[0] == 'p';
    const unsigned before = client->n_subscriptions;
    for (uint32_t i = 1; i < c->n; i++) {
        const unsigned found = find_subscription(client, c->args[i], is_pattern);
        if (found < client->n_subscriptions) {
            end_subscription(c, found);
        } else {
            confirm_subscription(c, &c->args[i], client->n_subscriptions);
        }
    }
    for (unsigned i = before; c->n == 1 && i-- > 0;) {
        if (client->subscriptions[i].is_pattern == is_pattern) {
            end_subscription(c, i);
        }
    }
    if (c->n == 1 && client->n_subscriptions == before) {
        confirm_subscription(c, NULL, before);
    }
}

void redis_write_published(
    const struct redis_client *client, const char *channel, const char *message, struct buf *out)
{
    struct resp_writer w = {.out = out, .protocol = client->protocol};
    for (unsigned i = 0; i < client->n_subscriptions; i++) {
        const struct redis_subscription *s = &client->subscriptions[i];
        if (!subscription_matches(subscription_name(s), s->is_pattern, channel)) {
            continue;
        }
        resp_push(&w, s->is_pattern ? 4 : 3);
        resp_text(&w, s->is_pattern ? "pmessage" : "message");
        if (s->is_pattern) {
            resp_bulk(&w, subscription_name(s));
        }
        resp_text(&w, channel);
        resp_text(&w, message);
    }
}
