/* wbdev, the development server: starts the parts in their order, says where they are,
 * waits for a signal or for the end of a command, and stops the parts. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "tools/wbdev/health.h"
#include "tools/wbdev/maps_file.h"
#include "tools/wbdev/nodes.h"
#include "tools/wbdev/options.h"
#include "tools/wbdev/postgres.h"
#include "tools/wbdev/schema.h"

enum {
    MAPS_RETRY_MS = 1000,
    BESIDE_MIGRATION_LOCK_MS = 200,
    CALL_LOCK_MS = 30000,
};

struct dev_server {
    struct settings settings;
    struct folder folder;
    struct postgres postgres;
    struct schema schema;
    struct nodes nodes;
    struct maps_file maps;
    int health_listener;
    bool mapped;                              /* the mappings have been active once */
    uint64_t maps_retry_ms, maps_deadline_ms; /* until then */
    char maps_wait_reason[MAPS_ERROR_BYTES];  /* as it was last printed */
    const char *database;                     /* the given one, or the private one's URL */
};

bool complain(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    fputs("wbdev: ", stderr);
    vfprintf(stderr, format, arguments);
    fputc('\n', stderr);
    va_end(arguments);
    return false;
}

/* ---- The start ---- */

/* Bind *@port, or a free port if that is 0. The socket stays open, and never listens. So the kernel gives the
 * port to nobody who asks for a free one, and a server with SO_REUSEADDR can still listen there. */
static bool reserve_port(const char *host, unsigned *port)
{
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons((uint16_t)*port), .sin_addr.s_addr = inet_addr(host)};
    socklen_t size = sizeof address;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)) != 0 ||
        bind(fd, (struct sockaddr *)&address, size) != 0 ||
        getsockname(fd, (struct sockaddr *)&address, &size) != 0) {
        return false;
    }
    *port = ntohs(address.sin_port);
    return true;
}

static bool reserve_all_ports(struct settings *settings)
{
    unsigned *ports = settings->ports;
    for (enum port port = 0; port < PORTS; port++) {
        const char *host = port < PORT_PEER ? settings->listen : "127.0.0.1";
        if (reserve_port(host, &ports[port])) {
            continue;
        }
        if (errno == EADDRNOTAVAIL) {
            return complain("%s is not an address of this machine. Correct --listen", host);
        }
        if (ports[port] == 0) {
            return complain("there is no free port on %s: %s", host, strerror(errno));
        }
        return complain("cannot use port %u: %s. Choose another with --%s, or use --free-ports", ports[port],
            strerror(errno), options_port_name(port));
    }
    return true;
}

/* These variables are meant for a real cluster, or for a service manager. */
static void forget_foreign_variables(void)
{
    static const char *const names[] = {"WBCACHE_USER", "WBCACHE_PASSWORD", "WBCACHE_PASSWORD_FILE",
        "WBCACHE_TLS", "WBCACHE_TLS_CA", "WBCACHE_TLS_CERT", "WBCACHE_TLS_KEY", "WBCACHE_TLS_SERVER_NAME",
        "NOTIFY_SOCKET"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        unsetenv(names[i]);
    }
}

/* Run the file of --maps as it is now, if there is one, wait until the nodes use all mappings, and let
 * clients in. On failure, s->maps.error says why. */
static bool map_tables(struct dev_server *s, unsigned lock_timeout_ms, bool gives_way)
{
    if (s->maps.path != NULL) {
        PGconn *connection = schema_connect(&s->schema);
        PGconn *guard = gives_way ? schema_connect(&s->schema) : NULL;
        bool ran = maps_file_read(&s->maps) && maps_file_run(&s->maps, connection, lock_timeout_ms, guard);
        PQfinish(guard);
        PQfinish(connection);
        if (!ran) {
            return false;
        }
    }
    uint64_t generation;
    if (!schema_read_generation(&s->schema, &generation) || !nodes_await_maps(&s->nodes, generation) ||
        !nodes_open(&s->nodes)) {
        snprintf(s->maps.error, sizeof s->maps.error, "the mappings are not active");
        s->maps.may_fit_later = false;
        return false;
    }
    if (!s->mapped) {
        schema_note_unflushed(&s->schema, true);
    }
    s->mapped = true;
    return true;
}

/* One try of the start to map the tables. Returns false if no further try may follow. */
static bool map_tables_or_wait(struct dev_server *s)
{
    unsigned wait_s = s->settings.wait_s;
    if (map_tables(s, wait_s > 0 ? BESIDE_MIGRATION_LOCK_MS : 0, wait_s > 0)) {
        return true;
    }
    if (!s->maps.may_fit_later || clock_boot_ms() >= s->maps_deadline_ms) {
        return complain("%s", s->maps.error);
    }
    if (s->maps_wait_reason[0] == '\0' && s->settings.database == NULL) {
        complain("run the migrations on %s", s->database);
    }
    if (strcmp(s->maps_wait_reason, s->maps.error) != 0) {
        memcpy(s->maps_wait_reason, s->maps.error, sizeof s->maps_wait_reason);
        complain("waiting up to %u s for the migrations; the Redis port is closed, and the mappings are "
                 "NOT ACTIVE yet: %.*s",
            wait_s, (int)strcspn(s->maps.error, "\n"), s->maps.error);
    }
    s->maps_retry_ms = clock_boot_ms() + MAPS_RETRY_MS;
    return true;
}

static bool start_dev_server(struct dev_server *s)
{
    struct settings *settings = &s->settings;
    forget_foreign_variables();
    s->maps.path = settings->maps;
    if (s->maps.path != NULL && !maps_file_read(&s->maps)) {
        return complain("%s", s->maps.error);
    }
    if (!reserve_all_ports(settings) || !folder_open(&s->folder, settings->data)) {
        return false;
    }
    if (settings->exposed) {
        complain("listening on %s WITHOUT A PASSWORD: whoever can connect can read, change and delete "
                 "all keys and mapped rows",
            settings->listen);
    }
    s->database = settings->database;
    if (s->database == NULL) {
        if (!postgres_start(&s->postgres, &s->folder, settings)) {
            return false;
        }
        s->database = s->postgres.url;
    }
    if (!schema_open(&s->schema, s->database, settings->schema, settings->wait_s)) {
        return false;
    }
    /* Nodes with data may own the schema although its mark is missing. If they do not, they halt. */
    if (s->schema.owner == SCHEMA_OF_ANOTHER && !nodes_have_data(&s->folder)) {
        return complain("the schema %s belongs to a cluster that wbdev did not start, and is left alone. "
                        "Choose another --schema or --database; for a copy, see docs/start/development.md",
            settings->schema);
    }
    if (s->schema.is_copy && nodes_have_data(&s->folder)) {
        return complain(
            "the database was restored or copied since the nodes in %s used it, and they would write "
            "their old keys to it. Delete the folders node-* there, or the container's volume",
            settings->data);
    }
    if (s->schema.was_left_unflushed && !nodes_have_data(&s->folder)) {
        complain("the last wbdev on this database was killed, or could not flush. "
                 "Any of its writes that PostgreSQL lacks are LOST");
    }
    if (s->schema.owner != SCHEMA_OF_ANOTHER && !schema_draw_cluster_id(&s->schema)) {
        return false;
    }
    /* Clients stay out until the mappings are active, because an earlier write would go to wb.entry. */
    const struct nodes_setup setup = {settings, &s->folder, s->database, s->schema.owner_id, s->schema.new_id,
        .is_open = !settings->demo && settings->maps == NULL};
    if (!nodes_start(&s->nodes, setup) || !schema_mark(&s->schema, s->nodes.cluster_id) ||
        (settings->demo && !schema_add_demo(&s->schema))) {
        return false;
    }
    /* Health does not wait for later tries, since the migrations may wait for health. */
    s->maps_deadline_ms = clock_boot_ms() + settings->wait_s * UINT64_C(1000);
    return map_tables_or_wait(s) && health_listen(settings, &s->health_listener);
}

/* ---- Saying where it is ---- */

static void add_address_variable(
    json_t *variables, const char *name, const char *scheme, const struct settings *settings, enum port port)
{
    json_object_set_new(
        variables, name, json_sprintf("%s%s:%u", scheme, settings->host, settings->ports[port]));
}

/* The environment for clients, as an object that the caller owns. */
static json_t *client_variables(const struct dev_server *s)
{
    json_t *variables = json_object();
    add_address_variable(variables, "WBCACHE_URL", "redis://", &s->settings, PORT_PLAIN);
    add_address_variable(variables, "REDIS_URL", "redis://", &s->settings, PORT_PLAIN);
    add_address_variable(variables, "WBCACHE_REDIS_PLAIN", "", &s->settings, PORT_PLAIN);
    add_address_variable(variables, "WBCACHE_REDIS", "", &s->settings, PORT_CLUSTER);
    add_address_variable(variables, "WBCACHE_CLUSTER", "", &s->settings, PORT_CLIENT);
    add_address_variable(variables, "WBCACHE_HTTP", "", &s->settings, PORT_HTTP);
    json_object_set_new(variables, "WBCACHE_DATABASE", json_string(s->database));
    if (strncmp(s->database, "postgresql://", 13) == 0 || strncmp(s->database, "postgres://", 11) == 0) {
        json_object_set_new(variables, "DATABASE_URL", json_string(s->database));
    }
    return variables;
}

static void announce_dev_server(const struct dev_server *s)
{
    const struct settings *settings = &s->settings;
    fputs("wbdev is ready. It is for development and tests, not for production.\n", stderr);
    if (settings->json) {
        json_t *variables = client_variables(s);
        json_dumpf(variables, stdout, JSON_COMPACT);
        json_decref(variables);
        putchar('\n');
    } else if (settings->command == NULL) {
        printf("\n  Redis clients   redis://%s:%u\n"
               "  wbclient        --cluster %s:%u\n"
               "  the page        http://%s:%u/\n"
               "  PostgreSQL      %s\n"
               "  data and logs   %s%s\n\n"
               "Ctrl-C stops it.\n",
            settings->host, settings->ports[PORT_PLAIN], settings->host, settings->ports[PORT_CLIENT],
            settings->host, settings->ports[PORT_HTTP],
            settings->database != NULL ? "as given by --database" : s->database, s->folder.path,
            settings->data != NULL ? "" : " (deleted at the end; --data keeps them)");
    }
    fflush(stdout);
}

/* ---- Running ---- */

static void start_given_command(const struct dev_server *s, struct child *command)
{
    json_t *variables = client_variables(s), *value;
    const char *name;
    unsetenv("DATABASE_URL"); /* an inherited one could name a real database */
    json_object_foreach(variables, name, value)
    {
        setenv(name, json_string_value(value), 1);
    }
    json_decref(variables);
    if (s->folder.cleaner != 0) { /* the cleaner must not wait for what the command leaves running */
        fcntl(s->folder.cleaner_pipe, F_SETFD, FD_CLOEXEC);
    }
    child_start(command, (const char *const *)s->settings.command);
}

static bool dev_servers_run(struct dev_server *s)
{
    if (s->settings.database == NULL && !child_runs(&s->postgres.process)) {
        return child_report_end(&s->postgres.process, "PostgreSQL");
    }
    return nodes_run(&s->nodes);
}

static bool answer_calls(struct dev_server *s)
{
    health_answer(s->health_listener, &s->nodes);
    uint64_t call;
    if (!schema_watch(&s->schema, &call)) {
        return false;
    }
    if (call != 0) {
        schema_answer(&s->schema, call, map_tables(s, CALL_LOCK_MS, false) ? "" : s->maps.error);
    }
    return true;
}

static bool stdin_has_ended(void)
{
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    char ignored[4096];
    return poll(&input, 1, 0) > 0 && read(STDIN_FILENO, ignored, sizeof ignored) <= 0;
}

/* Serve until the mappings are active, or until wbdev is told to stop. Returns false on failure. */
static bool serve_until_mapped(struct dev_server *s)
{
    while (!s->mapped && !(s->settings.until_stdin_closes && stdin_has_ended()) &&
           !child_await_signal(100, NULL)) {
        if (!dev_servers_run(s) || !answer_calls(s)) {
            return false;
        }
        if (!s->mapped && clock_boot_ms() >= s->maps_retry_ms && !map_tables_or_wait(s)) {
            return false;
        }
    }
    return true;
}

/* Wait for the end of @command, or without one for a signal. Returns false if a server or the schema goes
 * first. */
static bool serve_until_end(struct dev_server *s, struct child *command)
{
    bool has_command = s->settings.command != NULL;
    while (!has_command || child_runs(command)) {
        if (!dev_servers_run(s) || !answer_calls(s)) {
            child_signal(command, SIGTERM);
            child_finish(command);
            return false;
        }
        if (s->settings.until_stdin_closes && stdin_has_ended()) {
            break;
        }
        siginfo_t signal;
        if (!child_await_signal(100, &signal)) {
            continue;
        }
        if (!has_command) {
            break;
        }
        if (signal.si_signo != SIGINT || signal.si_code != SI_KERNEL) { /* the command has got Ctrl-C, too */
            child_signal(command, signal.si_signo);
        }
    }
    return true;
}

static bool serve_when_mapped(struct dev_server *s, struct child *command)
{
    if (!serve_until_mapped(s)) {
        return false;
    }
    if (!s->mapped) {
        return s->settings.command == NULL || complain("interrupted");
    }
    announce_dev_server(s);
    if (s->settings.command != NULL) {
        start_given_command(s, command);
    }
    return serve_until_end(s, command);
}

static int run_dev_server(struct dev_server *s)
{
    struct child command = {.orphan_signal = SIGTERM};
    if (!serve_when_mapped(s, &command)) {
        return EXIT_FAILURE;
    }
    bool database_stays = s->settings.database != NULL || s->settings.data != NULL;
    if (database_stays && !nodes_flush(&s->nodes, s->settings.data != NULL)) {
        return command.exit_code != 0 ? command.exit_code : EXIT_FAILURE;
    }
    schema_note_unflushed(&s->schema, false);
    return command.exit_code;
}

int main(int argc, char **argv)
{
    alloc_abort_for_buffers();
    struct dev_server s = {0};
    int exit_code = options_parse(argc, argv, &s.settings);
    if (exit_code >= 0) {
        return exit_code;
    }
    if (s.settings.health) {
        return health_check(&s.settings) ? EXIT_SUCCESS : EXIT_FAILURE;
    }
    child_block_signals();
    exit_code = start_dev_server(&s) ? run_dev_server(&s) : EXIT_FAILURE;
    nodes_stop(&s.nodes);
    schema_close(&s.schema);
    postgres_stop(&s.postgres, s.settings.data != NULL);
    folder_close(&s.folder);
    buf_deinit(&s.maps.sql);
    return exit_code;
}
