/* The settings of one connection of the Redis port. */
#include "node/redis_port/commands/client.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

struct redis_client *redis_client_create(uint64_t id, const char *peer, const char *local)
{
    struct redis_client *client = xcalloc(1, sizeof(*client));
    client->id = id;
    snprintf(client->peer, sizeof(client->peer), "%s", peer);
    snprintf(client->local, sizeof(client->local), "%s", local);
    client->protocol = 2;
    arena_init(&client->multi_arena);
    arena_init(&client->watch_arena);
    return client;
}

void redis_client_free(struct redis_client *client)
{
    arena_deinit(&client->multi_arena);
    arena_deinit(&client->watch_arena);
    free(client->name);
    free(client->lib_name);
    free(client->lib_version);
    free(client->subscriptions);
    free(client);
}

void redis_client_set_text(char **text, struct bytes to)
{
    free(*text);
    *text = NULL;
    if (to.len > 0) {
        *text = xmalloc(to.len + 1);
        memcpy(*text, to.data, to.len);
        (*text)[to.len] = 0;
    }
}

void redis_client_begin_multi(struct redis_client *client)
{
    CHECK(!client->in_multi && !client->multi_failed && client->queued == 0);
    client->in_multi = true;
}

static struct bytes copy_into_arena(struct arena *arena, struct bytes from)
{
    uint8_t *copy = arena_alloc(arena, from.len);
    if (from.len > 0) {
        memcpy(copy, from.data, from.len);
    }
    return bytes_of(copy, from.len);
}

void redis_client_queue(
    struct redis_client *client, const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    CHECK(client->in_multi);
    struct redis_queued *q = arena_alloc(&client->multi_arena, sizeof *q);
    *q = (struct redis_queued){.command = command, .n = n, .database = client->database};
    q->args = arena_alloc(&client->multi_arena, n * sizeof *q->args);
    for (uint32_t i = 0; i < n; i++) {
        q->args[i] = copy_into_arena(&client->multi_arena, args[i]);
    }
    if (client->queue_last == NULL) {
        client->queue = q;
    } else {
        client->queue_last->next = q;
    }
    client->queue_last = q;
    client->queued++;
}

void redis_client_fail_multi(struct redis_client *client)
{
    if (client->in_multi) {
        client->multi_failed = true;
    }
}

void redis_client_end_multi(struct redis_client *client)
{
    client->in_multi = false;
    client->multi_failed = client->multi_lists_keys = false;
    client->queue = client->queue_last = NULL;
    client->queued = 0;
    /* Free the memory of a large transaction: the connection may never have another one. */
    arena_deinit(&client->multi_arena);
    arena_init(&client->multi_arena);
}

void redis_client_watch(struct redis_client *client, struct bytes key, uint64_t version)
{
    for (const struct redis_watched *w = client->watched; w != NULL; w = w->next) {
        if (bytes_equal(w->key, key)) {
            return;
        }
    }
    struct redis_watched *w = arena_alloc(&client->watch_arena, sizeof *w);
    *w = (struct redis_watched){
        .key = copy_into_arena(&client->watch_arena, key), .version = version, .next = client->watched};
    client->watched = w;
    client->watched_n++;
}

void redis_client_unwatch(struct redis_client *client)
{
    client->watched = NULL;
    client->watched_n = 0;
    arena_deinit(&client->watch_arena);
    arena_init(&client->watch_arena);
}

void redis_client_subscribe(struct redis_client *client, struct bytes name, bool is_pattern)
{
    CHECK(client->n_subscriptions < REDIS_SUBSCRIPTIONS_MAX && name.len <= REDIS_SUBSCRIPTION_BYTES_MAX);
    client->subscriptions =
        xrealloc(client->subscriptions, (client->n_subscriptions + 1) * sizeof *client->subscriptions);
    struct redis_subscription *s = &client->subscriptions[client->n_subscriptions++];
    *s = (struct redis_subscription){.is_pattern = is_pattern, .len = (uint8_t)name.len};
    memcpy(s->name, name.data, name.len);
}

void redis_client_reset(struct redis_client *client)
{
    redis_client_end_multi(client);
    redis_client_unwatch(client);
    client->protocol = 2;
    redis_client_set_text(&client->name, bytes_of(NULL, 0));
    client->login = (struct login){0};
    client->database = 0;
    client->readonly = false;
    client->asking = false;
    client->no_evict = false;
    client->no_touch = false;
    client->reply_mode = REDIS_REPLY_ON;
    client->skip_next = false;
    client->n_subscriptions = 0;
}
