/* wbdev, the development server: parses the options, starts the parts in their order, says where they are,
 * waits for a signal or for the end of a command, and stops the parts. */
#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <jansson.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "tools/wbdev/maps_file.h"
#include "tools/wbdev/nodes.h"
#include "tools/wbdev/postgres.h"
#include "tools/wbdev/schema.h"
#include "wb_version.h"

enum { EXIT_USAGE = 2, SCHEMA_NAME_CHARS_MAX = 63 };

static const char help[] =
    "usage: wbdev [OPTIONS] [-- COMMAND [ARGUMENT...]]\n"
    "\n"
    "Runs a small wbcache cluster on 127.0.0.1, for development and tests, until Ctrl-C or SIGTERM.\n"
    "It is not for production: it has no passwords, and no copy on another machine.\n"
    "\n"
    "      --demo             create the table demo.users with the rows 42 and 43, and map the keys\n"
    "                         user:<id> to it, in the place of any other mapping of these keys\n"
    "      --database DSN     use this PostgreSQL (a URL or a connection string of libpq), and not a\n"
    "                         private one\n"
    "      --maps FILE        run this SQL, in one transaction, and wait until the nodes use its mappings\n"
    "      --schema NAME      the schema for the cache's tables (default wb)\n"
    "      --data FOLDER      keep the nodes' data, the private PostgreSQL and the logs here. Without\n"
    "                         this option they are deleted at the end\n"
    "      --port N           the plain port, for any Redis client (default 6379). 0 takes a free port\n"
    "      --client-port N    the port for wbclient and the C library (default 7101)\n"
    "      --http-port N      the port of the page (default 7301)\n"
    "      --cluster-port N   the port for clients of Redis Cluster (default 0)\n"
    "      --postgres-port N  the port of the private PostgreSQL (default 0)\n"
    "      --free-ports       0 as the default of all ports, so that several wbdevs can run at once\n"
    "      --json             when ready, print the variables below as one line of JSON\n"
    "      --until-stdin-closes\n"
    "                         also stop when standard input ends, as when the parent process is killed\n"
    "      --version          print the version and the commit\n"
    "  -h, --help             print this help\n"
    "\n"
    "With a COMMAND, wbdev runs it when the cluster is ready, and stops when it ends. Its environment has\n"
    "WBCACHE_URL, REDIS_URL, DATABASE_URL, WBCACHE_CLUSTER, WBCACHE_DATABASE, WBCACHE_REDIS_PLAIN,\n"
    "WBCACHE_REDIS and WBCACHE_HTTP. See docs/start/development.md.\n"
    "Exit status: 0 stopped cleanly, 1 could not run or could not flush, 2 wrong usage; or that of a\n"
    "COMMAND that fails.\n";

enum {
    OPT_DATABASE = PORTS,
    OPT_SCHEMA,
    OPT_DATA,
    OPT_DEMO,
    OPT_FREE_PORTS,
    OPT_JSON,
    OPT_VERSION,
    OPT_MAPS,
    OPT_UNTIL_STDIN_CLOSES
};

/* The first rows are in the order of enum port. */
static const struct option options[] = {
    {"port", required_argument, NULL, PORT_PLAIN},
    {"client-port", required_argument, NULL, PORT_CLIENT},
    {"http-port", required_argument, NULL, PORT_HTTP},
    {"cluster-port", required_argument, NULL, PORT_CLUSTER},
    {"postgres-port", required_argument, NULL, PORT_POSTGRES},
    {"database", required_argument, NULL, OPT_DATABASE},
    {"schema", required_argument, NULL, OPT_SCHEMA},
    {"data", required_argument, NULL, OPT_DATA},
    {"demo", no_argument, NULL, OPT_DEMO},
    {"free-ports", no_argument, NULL, OPT_FREE_PORTS},
    {"json", no_argument, NULL, OPT_JSON},
    {"maps", required_argument, NULL, OPT_MAPS},
    {"until-stdin-closes", no_argument, NULL, OPT_UNTIL_STDIN_CLOSES},
    {"version", no_argument, NULL, OPT_VERSION},
    {"help", no_argument, NULL, 'h'},
    {NULL, 0, NULL, 0},
};

struct dev_server {
    struct settings settings;
    struct folder folder;
    struct postgres postgres;
    struct schema schema;
    struct nodes nodes;
    struct buf maps_sql;
    const char *database; /* the given one, or the private one's URL */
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

/* ---- Options ---- */

static bool parse_port_option(struct settings *settings, enum port port, const char *text)
{
    unsigned long number = strtoul(text, NULL, 10);
    if (text[0] == '\0' || text[strspn(text, "0123456789")] != '\0' || number > UINT16_MAX) {
        return complain("--%s wants a number from 0 to 65535, not '%s'", options[port].name, text);
    }
    settings->ports[port] = (unsigned)number;
    return true;
}

static bool check_dev_settings(const struct settings *settings)
{
    size_t length = strspn(settings->schema, "abcdefghijklmnopqrstuvwxyz0123456789_");
    if (settings->schema[length] != '\0' || length > SCHEMA_NAME_CHARS_MAX || settings->schema[0] <= '9') {
        return complain("--schema wants 1 to 63 lower case letters, digits or '_', and no digit first");
    }
    if (settings->database != NULL && settings->database[0] == '\0') {
        return complain("--database is empty. Leave it out to get a private PostgreSQL");
    }
    if (settings->database != NULL && settings->ports[PORT_POSTGRES] != 0) {
        return complain("--postgres-port is for the private PostgreSQL, and --database names another");
    }
    if (settings->database != NULL && settings->demo) { /* it could replace the application's mapping */
        return complain("--demo is for the private PostgreSQL, and --database names another");
    }
    if (settings->until_stdin_closes && settings->command != NULL) {
        return complain("--until-stdin-closes does not go with a COMMAND, which gets the standard input");
    }
    for (enum port a = 0; a < PORTS; a++) {
        for (enum port b = 0; b < a; b++) {
            if (settings->ports[a] != 0 && settings->ports[a] == settings->ports[b]) {
                return complain("--%s and --%s are the same port", options[b].name, options[a].name);
            }
        }
    }
    return true;
}

/* Returns an exit status, or -1 to go on. */
static int parse_dev_options(int argc, char **argv, struct settings *out)
{
    static const unsigned usual_ports[PORTS] = {
        [PORT_PLAIN] = 6379, [PORT_CLIENT] = 7101, [PORT_HTTP] = 7301};
    bool chosen[PORTS] = {false}, free_ports = false;
    out->schema = "wb";
    int option;
    while ((option = getopt_long(argc, argv, "+h", options, NULL)) != -1) {
        switch (option) {
        case OPT_DATABASE:
            out->database = optarg;
            break;
        case OPT_SCHEMA:
            out->schema = optarg;
            break;
        case OPT_DATA:
            out->data = optarg;
            break;
        case OPT_DEMO:
            out->demo = true;
            break;
        case OPT_FREE_PORTS:
            free_ports = true;
            break;
        case OPT_JSON:
            out->json = true;
            break;
        case OPT_MAPS:
            if (out->maps != NULL) {
                complain("--maps takes one file");
                return EXIT_USAGE;
            }
            out->maps = optarg;
            break;
        case OPT_UNTIL_STDIN_CLOSES:
            out->until_stdin_closes = true;
            break;
        case OPT_VERSION:
            puts("wbdev " WB_VERSION_TEXT);
            return EXIT_SUCCESS;
        case 'h':
            fputs(help, stdout);
            return EXIT_SUCCESS;
        default:
            if (option >= PORTS || !parse_port_option(out, (enum port)option, optarg)) {
                fputs("Try wbdev --help.\n", stderr);
                return EXIT_USAGE;
            }
            chosen[option] = true;
        }
    }
    if (optind < argc && strcmp(argv[optind - 1], "--") != 0) {
        complain("unexpected '%s': a command comes after --. Try wbdev --help", argv[optind]);
        return EXIT_USAGE;
    }
    out->command = optind < argc ? argv + optind : NULL;
    for (enum port port = 0; port < PORTS; port++) {
        if (!chosen[port] && !free_ports) {
            out->ports[port] = usual_ports[port];
        }
    }
    return check_dev_settings(out) ? -1 : EXIT_USAGE;
}

/* ---- The start ---- */

/* Bind *@port, or a free port if that is 0. The socket stays open, and never listens. So the kernel gives the
 * port to nobody who asks for a free one, and a server with SO_REUSEADDR can still listen there. */
static bool reserve_port(unsigned *port)
{
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons((uint16_t)*port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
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

static bool reserve_all_ports(unsigned ports[PORTS])
{
    for (enum port port = 0; port < PORTS; port++) {
        if (reserve_port(&ports[port])) {
            continue;
        }
        if (ports[port] == 0) {
            return complain("there is no free port on 127.0.0.1: %s", strerror(errno));
        }
        return complain("cannot use port %u: %s. Choose another with --%s, or use --free-ports", ports[port],
            strerror(errno), options[port].name);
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

static bool map_tables(struct dev_server *s)
{
    if (s->settings.demo && !schema_add_demo(&s->schema)) {
        return false;
    }
    if (s->settings.maps != NULL && !maps_file_run(s->settings.maps, &s->maps_sql, s->schema.connection)) {
        return false;
    }
    uint64_t generation;
    return schema_read_generation(&s->schema, &generation) && nodes_await_maps(&s->nodes, generation);
}

static bool start_dev_server(struct dev_server *s)
{
    struct settings *settings = &s->settings;
    forget_foreign_variables();
    if (settings->maps != NULL && !maps_file_read(settings->maps, &s->maps_sql)) {
        return false;
    }
    if (!reserve_all_ports(settings->ports) || !folder_open(&s->folder, settings->data)) {
        return false;
    }
    s->database = settings->database;
    if (s->database == NULL) {
        if (!postgres_start(&s->postgres, &s->folder, settings->ports[PORT_POSTGRES])) {
            return false;
        }
        s->database = s->postgres.url;
    }
    if (!schema_open(&s->schema, s->database, settings->schema)) {
        return false;
    }
    /* Nodes with data may own the schema, if their run was killed before schema_mark. Else they halt. */
    if (s->schema.owner == SCHEMA_OF_ANOTHER && !nodes_have_data(&s->folder)) {
        return complain("the schema %s belongs to a cluster that wbdev did not start, and is left alone. "
                        "Choose another --schema or --database; for a copy, see docs/start/development.md",
            settings->schema);
    }
    return nodes_start(&s->nodes, settings, &s->folder, s->database, s->schema.owner_id) &&
           schema_mark(&s->schema, s->nodes.cluster_id) && map_tables(s);
}

/* ---- Saying where it is ---- */

static void add_address_variable(json_t *variables, const char *name, const char *scheme, unsigned port)
{
    json_object_set_new(variables, name, json_sprintf("%s127.0.0.1:%u", scheme, port));
}

/* The environment for clients, as an object that the caller owns. */
static json_t *client_variables(const struct dev_server *s)
{
    const unsigned *ports = s->settings.ports;
    json_t *variables = json_object();
    add_address_variable(variables, "WBCACHE_URL", "redis://", ports[PORT_PLAIN]);
    add_address_variable(variables, "REDIS_URL", "redis://", ports[PORT_PLAIN]);
    add_address_variable(variables, "WBCACHE_REDIS_PLAIN", "", ports[PORT_PLAIN]);
    add_address_variable(variables, "WBCACHE_REDIS", "", ports[PORT_CLUSTER]);
    add_address_variable(variables, "WBCACHE_CLUSTER", "", ports[PORT_CLIENT]);
    add_address_variable(variables, "WBCACHE_HTTP", "", ports[PORT_HTTP]);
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
        printf("\n  Redis clients   redis://127.0.0.1:%u\n"
               "  wbclient        --cluster 127.0.0.1:%u\n"
               "  the page        http://127.0.0.1:%u/\n"
               "  PostgreSQL      %s\n"
               "  data and logs   %s%s\n\n"
               "Ctrl-C stops it.\n",
            settings->ports[PORT_PLAIN], settings->ports[PORT_CLIENT], settings->ports[PORT_HTTP],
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

static bool stdin_has_ended(void)
{
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    char ignored[4096];
    return poll(&input, 1, 0) > 0 && read(STDIN_FILENO, ignored, sizeof ignored) <= 0;
}

/* Wait for the end of @command, or without one for a signal. Returns false if a server ends first. */
static bool serve_until_end(struct dev_server *s, struct child *command)
{
    bool has_command = s->settings.command != NULL;
    while (!has_command || child_runs(command)) {
        if (!dev_servers_run(s)) {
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

static int run_dev_server(struct dev_server *s)
{
    announce_dev_server(s);
    struct child command = {.orphan_signal = SIGTERM};
    if (s->settings.command != NULL) {
        start_given_command(s, &command);
    }
    if (!serve_until_end(s, &command)) {
        return EXIT_FAILURE;
    }
    bool database_stays = s->settings.database != NULL || s->settings.data != NULL;
    if (database_stays && !nodes_flush(&s->nodes, s->settings.data != NULL) && command.exit_code == 0) {
        return EXIT_FAILURE;
    }
    return command.exit_code;
}

int main(int argc, char **argv)
{
    alloc_abort_for_buffers();
    struct dev_server s = {0};
    int exit_code = parse_dev_options(argc, argv, &s.settings);
    if (exit_code >= 0) {
        return exit_code;
    }
    child_block_signals();
    exit_code = start_dev_server(&s) ? run_dev_server(&s) : EXIT_FAILURE;
    nodes_stop(&s.nodes);
    schema_close(&s.schema);
    postgres_stop(&s.postgres, s.settings.data != NULL);
    folder_close(&s.folder);
    buf_deinit(&s.maps_sql);
    return exit_code;
}
