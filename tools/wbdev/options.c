/* Collects a text for each option, first from the variables and then from the command line, and then turns
 * the texts into settings. */
#include "tools/wbdev/options.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <getopt.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "wb_version.h"

enum { SCHEMA_NAME_CHARS_MAX = 63, WAIT_S_MAX = 86400 };

static const char help[] =
    "usage: wbdev [OPTIONS] [-- COMMAND [ARGUMENT...]]\n"
    "\n"
    "Runs a small wbcache cluster for development and tests, until Ctrl-C or SIGTERM.\n"
    "It is not for production: it has no passwords, and no copy on another machine.\n"
    "\n"
    "      --demo             create the table demo.users with the rows 42 and 43, and map the keys\n"
    "                         user:<id> to it, in the place of any other mapping of these keys\n"
    "      --database DSN     use this PostgreSQL (a URL or a connection string of libpq), and not a\n"
    "                         private one\n"
    "      --wait SECONDS     wait this long for a --database that is not there yet, and as long for the\n"
    "                         tables of --maps (default 0)\n"
    "      --maps FILE        run this SQL, in one transaction, and wait until the nodes use its mappings\n"
    "      --schema NAME      the schema for the cache's tables (default wb)\n"
    "      --data FOLDER      keep the nodes' data, the private PostgreSQL and the logs here. Without\n"
    "                         this option they are deleted at the end\n"
    "      --listen ADDRESS   the IPv4 address of the ports below (default 127.0.0.1). With 0.0.0.0,\n"
    "                         whoever can reach this machine can read and write all keys and mapped rows\n"
    "      --port N           the plain port, for any Redis client (default 6379). 0 takes a free port\n"
    "      --client-port N    the port for wbclient and the C library (default 7101)\n"
    "      --http-port N      the port of the page (default 7301)\n"
    "      --cluster-port N   the port for clients of Redis Cluster (default 0)\n"
    "      --postgres-port N  the port of the private PostgreSQL (default 0)\n"
    "      --postgres-password TEXT\n"
    "                         the password of its user wbcache (default: a random one)\n"
    "      --free-ports       0 as the default of all ports, so that several wbdevs can run at once\n"
    "      --json             when ready, print the variables below as one line of JSON\n"
    "      --until-stdin-closes\n"
    "                         also stop when standard input ends, as when the parent process is killed\n"
    "      --health           start nothing; exit with 0 if the wbdev at --listen and --port is ready\n"
    "      --version          print the version and the commit\n"
    "  -h, --help             print this help\n"
    "\n"
    "Each option before --health is also a variable: WBDEV_HTTP_PORT=8080, WBDEV_DEMO=1. An option\n"
    "overrides its variable. A COMMAND does not inherit these variables.\n"
    "\n"
    "With a COMMAND, wbdev runs it when the cluster is ready, and stops when it ends. Its environment has\n"
    "WBCACHE_URL, REDIS_URL, DATABASE_URL, WBCACHE_CLUSTER, WBCACHE_DATABASE, WBCACHE_REDIS_PLAIN,\n"
    "WBCACHE_REDIS and WBCACHE_HTTP. See docs/start/development.md.\n"
    "Exit status: 0 stopped cleanly, 1 could not run or could not flush, 2 wrong usage; or that of a\n"
    "COMMAND that fails.\n";

/* The numbers before these are those of enum port. */
enum {
    OPT_LISTEN = PORT_PEER,
    OPT_DATABASE,
    OPT_POSTGRES_PASSWORD,
    OPT_WAIT,
    OPT_SCHEMA,
    OPT_DATA,
    OPT_MAPS,
    OPT_DEMO,
    OPT_FREE_PORTS,
    OPT_JSON,
    OPT_UNTIL_STDIN_CLOSES,
    OPT_HEALTH, /* from here on, the options are actions, and have no variable */
    OPT_VERSION,
    OPT_HELP,
    OPTIONS
};

static const struct option options[OPTIONS + 1] = {
    [PORT_PLAIN] = {"port", required_argument, NULL, PORT_PLAIN},
    [PORT_CLIENT] = {"client-port", required_argument, NULL, PORT_CLIENT},
    [PORT_HTTP] = {"http-port", required_argument, NULL, PORT_HTTP},
    [PORT_CLUSTER] = {"cluster-port", required_argument, NULL, PORT_CLUSTER},
    [PORT_POSTGRES] = {"postgres-port", required_argument, NULL, PORT_POSTGRES},
    [OPT_LISTEN] = {"listen", required_argument, NULL, OPT_LISTEN},
    [OPT_DATABASE] = {"database", required_argument, NULL, OPT_DATABASE},
    [OPT_POSTGRES_PASSWORD] = {"postgres-password", required_argument, NULL, OPT_POSTGRES_PASSWORD},
    [OPT_WAIT] = {"wait", required_argument, NULL, OPT_WAIT},
    [OPT_SCHEMA] = {"schema", required_argument, NULL, OPT_SCHEMA},
    [OPT_DATA] = {"data", required_argument, NULL, OPT_DATA},
    [OPT_MAPS] = {"maps", required_argument, NULL, OPT_MAPS},
    [OPT_DEMO] = {"demo", no_argument, NULL, OPT_DEMO},
    [OPT_FREE_PORTS] = {"free-ports", no_argument, NULL, OPT_FREE_PORTS},
    [OPT_JSON] = {"json", no_argument, NULL, OPT_JSON},
    [OPT_UNTIL_STDIN_CLOSES] = {"until-stdin-closes", no_argument, NULL, OPT_UNTIL_STDIN_CLOSES},
    [OPT_HEALTH] = {"health", no_argument, NULL, OPT_HEALTH},
    [OPT_VERSION] = {"version", no_argument, NULL, OPT_VERSION},
    [OPT_HELP] = {"help", no_argument, NULL, OPT_HELP},
};

/* What the user has said about one option. */
struct choice {
    const char *text; /* NULL: nothing */
    bool is_argument; /* it comes from the command line */
    char source[40];  /* for messages: "--http-port" or "WBDEV_HTTP_PORT" */
};

const char *options_port_name(enum port port)
{
    return options[port].name;
}

static void take_variables(struct choice choices[OPTIONS])
{
    for (int option = 0; option < OPT_HEALTH; option++) {
        struct choice *choice = &choices[option];
        snprintf(choice->source, sizeof choice->source, "WBDEV_%s", options[option].name);
        for (char *c = choice->source; *c != '\0'; c++) {
            *c = (char)(*c == '-' ? '_' : toupper(*c));
        }
        choice->text = getenv(choice->source);
        unsetenv(choice->source);
    }
    for (char **variable = environ; *variable != NULL; variable++) {
        if (strncmp(*variable, "WBDEV_", 6) == 0) {
            complain("%.*s is ignored: there is no such option", (int)strcspn(*variable, "="), *variable);
        }
    }
}

static bool take_arguments(int argc, char **argv, struct choice choices[OPTIONS])
{
    for (int option; (option = getopt_long(argc, argv, "+h", options, NULL)) != -1;) {
        if (option == 'h') {
            option = OPT_HELP;
        }
        if (option >= OPTIONS) {
            fputs("Try wbdev --help.\n", stderr);
            return false;
        }
        struct choice *choice = &choices[option];
        if (option == OPT_MAPS && choice->is_argument) {
            return complain("--maps takes one file");
        }
        *choice = (struct choice){.text = optarg != NULL ? optarg : "1", .is_argument = true};
        snprintf(choice->source, sizeof choice->source, "--%s", options[option].name);
        if (option == OPT_HELP || option == OPT_VERSION) {
            return true;
        }
    }
    return optind == argc || strcmp(argv[optind - 1], "--") == 0 ||
           complain("unexpected '%s': a command comes after --. Try wbdev --help", argv[optind]);
}

/* A variable is only a default, such as that of an image. It gives way where its option would conflict. */
static void drop_variable(struct choice *choice)
{
    if (!choice->is_argument) {
        choice->text = NULL;
    }
}

/* Leaves *@out as it is if nothing was chosen. */
static bool parse_number_choice(const struct choice *choice, unsigned max, unsigned *out)
{
    const char *text = choice->text;
    if (text == NULL) {
        return true;
    }
    unsigned long number = strtoul(text, NULL, 10);
    if (text[0] == '\0' || text[strspn(text, "0123456789")] != '\0' || number > max) {
        return complain("%s wants a number from 0 to %u, not '%s'", choice->source, max, text);
    }
    *out = (unsigned)number;
    return true;
}

static bool parse_flag_choice(const struct choice *choice, bool *out)
{
    const char *text = choice->text != NULL ? choice->text : "0";
    *out = strcmp(text, "1") == 0 || strcmp(text, "true") == 0;
    return *out || strcmp(text, "0") == 0 || strcmp(text, "false") == 0 ||
           complain("%s wants 1, true, 0 or false, not '%s'", choice->source, text);
}

static bool parse_port_choices(struct choice choices[OPTIONS], unsigned ports[PORTS])
{
    bool free_ports;
    if (!parse_flag_choice(&choices[OPT_FREE_PORTS], &free_ports)) {
        return false;
    }
    if (!free_ports) {
        ports[PORT_PLAIN] = 6379;
        ports[PORT_CLIENT] = 7101;
        ports[PORT_HTTP] = 7301;
    }
    for (enum port port = 0; port < PORT_PEER; port++) {
        if (choices[OPT_FREE_PORTS].is_argument) {
            drop_variable(&choices[port]);
        }
        if (!parse_number_choice(&choices[port], UINT16_MAX, &ports[port])) {
            return false;
        }
    }
    return true;
}

static bool parse_listen_choice(const struct choice *choice, struct settings *out)
{
    out->listen = choice->text != NULL ? choice->text : "127.0.0.1";
    struct in_addr address;
    if (inet_pton(AF_INET, out->listen, &address) != 1) {
        return complain("%s wants an IPv4 address, such as 0.0.0.0, not '%s'", choice->source, out->listen);
    }
    out->host = address.s_addr == htonl(INADDR_ANY) ? "127.0.0.1" : out->listen;
    out->exposed = ntohl(address.s_addr) >> IN_CLASSA_NSHIFT != IN_LOOPBACKNET;
    return true;
}

static bool parse_choices(struct choice choices[OPTIONS], struct settings *out)
{
    out->database = choices[OPT_DATABASE].text;
    if (out->database != NULL) {
        drop_variable(&choices[PORT_POSTGRES]);
        drop_variable(&choices[OPT_POSTGRES_PASSWORD]);
    }
    out->postgres_password = choices[OPT_POSTGRES_PASSWORD].text;
    out->schema = choices[OPT_SCHEMA].text != NULL ? choices[OPT_SCHEMA].text : "wb";
    out->data = choices[OPT_DATA].text;
    out->maps = choices[OPT_MAPS].text;
    out->health = choices[OPT_HEALTH].is_argument;
    return parse_port_choices(choices, out->ports) && parse_listen_choice(&choices[OPT_LISTEN], out) &&
           parse_number_choice(&choices[OPT_WAIT], WAIT_S_MAX, &out->wait_s) &&
           parse_flag_choice(&choices[OPT_DEMO], &out->demo) &&
           parse_flag_choice(&choices[OPT_JSON], &out->json) &&
           parse_flag_choice(&choices[OPT_UNTIL_STDIN_CLOSES], &out->until_stdin_closes);
}

/* These characters need no quoting in a URL. */
static bool is_plain_password(const char *text)
{
    size_t length = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-");
    return text[length] == '\0' && length > 0 && length <= PASSWORD_CHARS_MAX;
}

static bool check_dev_settings(const struct settings *settings)
{
    size_t length = strspn(settings->schema, "abcdefghijklmnopqrstuvwxyz0123456789_");
    if (settings->schema[length] != '\0' || length > SCHEMA_NAME_CHARS_MAX || settings->schema[0] <= '9') {
        return complain("--schema wants 1 to 63 lower case letters, digits or '_', and no digit first");
    }
    if (settings->database != NULL && settings->database[0] == '\0') {
        return complain("--database (WBDEV_DATABASE) is empty. Leave it out to get a private PostgreSQL");
    }
    if (settings->database != NULL &&
        (settings->ports[PORT_POSTGRES] != 0 || settings->postgres_password != NULL)) {
        return complain("--postgres-port and --postgres-password are for the private PostgreSQL, "
                        "and --database names another");
    }
    if (settings->postgres_password != NULL && !is_plain_password(settings->postgres_password)) {
        return complain(
            "--postgres-password wants 1 to %d letters, digits, '.', '_' or '-'", PASSWORD_CHARS_MAX);
    }
    if (settings->health && (settings->ports[PORT_PLAIN] == 0 || settings->command != NULL)) {
        return complain("--health wants the --port of the wbdev to check, and no COMMAND");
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

int options_parse(int argc, char **argv, struct settings *out)
{
    struct choice choices[OPTIONS] = {0};
    take_variables(choices);
    if (!take_arguments(argc, argv, choices)) {
        return EXIT_USAGE;
    }
    if (choices[OPT_HELP].is_argument) {
        fputs(help, stdout);
        return EXIT_SUCCESS;
    }
    if (choices[OPT_VERSION].is_argument) {
        puts("wbdev " WB_VERSION_TEXT);
        return EXIT_SUCCESS;
    }
    out->command = optind < argc ? argv + optind : NULL;
    return parse_choices(choices, out) && check_dev_settings(out) ? -1 : EXIT_USAGE;
}
