/* The program wbnode: parses its arguments, prepares the process, and runs one node until a signal
 * stops it. */
#include <getopt.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "flush/pg/flush/pg_migrator.h"
#include "flush/schema.h"
#include "node/access/password.h"
#include "node/config/config.h"
#include "node/config/config_values.h"
#include "node/process/hash_password.h"
#include "node/process/join.h"
#include "node/process/listen.h"
#include "node/process/log_queue.h"
#include "node/process/node.h"
#include "node/process/out_of_memory.h"
#include "node/process/own_name.h"
#include "node/process/service_manager.h"
#include "proto/base/alloc.h"
#include "proto/cluster/mode.h"
#include "raft/libraft/disk_io.h"
#include "rpc/server/http_server.h"
#include "wb_version.h"

enum { EXIT_USAGE = 2 };

static const char help[] =
    "usage: wbnode --config FILE [--adopt[=ID]] [--accept-loss] [--check] [--migration VERSION]\n"
    "       wbnode --config FILE --join ADDRESS [--id N]\n"
    "       wbnode --config FILE --instance N [OPTION...]\n"
    "       wbnode --config FILE --rescue [--dry-run] [--use-server ID] [FOLDER...]\n"
    "       wbnode --env [OPTION...]\n"
    "       wbnode --hash-password\n"
    "\n"
    "Runs one node of a wbcache cluster: a replicated write-behind cache in front of PostgreSQL.\n"
    "\n"
    "  -c, --config FILE  the configuration; wbnode.conf.example explains every option\n"
    "      --env          take the configuration from the environment, in place of --config FILE\n"
    "      --check        check the configuration and its data folder, report the first error, and exit;\n"
    "                     it changes nothing, so the node may be running\n"
    "      --join ADDRESS\n"
    "                     join a running cluster, after wbclient node add: get the list of members from\n"
    "                     the node with this peer address. FILE needs no node sections\n"
    "      --id N         this node's id, if FILE has no node_id. Later starts need neither flag\n"
    "      --instance N   run a further node on this machine. If FILE is wbnode.conf, read wbnode-N.conf;\n"
    "                     if that does not exist, be node N with the settings of FILE, and a folder and\n"
    "                     ports of its own (docs/operate/scaling.md)\n"
    "      --adopt[=ID]   let a new cluster take over the database of another cluster, which can then\n"
    "                     never write again; prefer wbclient recover --begin-again. ID names that cluster.\n"
    "                     Without ID, the flag is ignored if that cluster's nodes may have had it, too\n"
    "      --accept-loss  an older way than `wbclient recover`, for a majority with emptied data folders:\n"
    "                     go on with what the other nodes have, even if that lacks acknowledged writes.\n"
    "                     It has no effect in a scaled cluster\n"
    "      --rescue       when the cluster cannot run any more: write to PostgreSQL what the data folder,\n"
    "                     or the FOLDERs of several nodes, have and PostgreSQL lacks, and exit. Stop their\n"
    "                     nodes first; no node can start with them afterwards (docs/operate/rescue.md)\n"
    "      --dry-run      with --rescue: report what the folders have, and change nothing\n"
    "      --use-server ID\n"
    "                     with --rescue: write to this PostgreSQL server, although the cluster has left it\n"
    "      --migration VERSION\n"
    "                     print the SQL that migrates the configured schema from VERSION to the version\n"
    "                     of this wbnode, and exit; for psql, if the nodes' role may not migrate it.\n"
    "                     With 0: a new schema, its owner and the nodes' grants (docs/operate/rights.md);\n"
    "                     or, without a configuration, only the schema wb, for a test database\n"
    "      --hash-password\n"
    "                     ask for a password, or read it from standard input, and print its hash for a\n"
    "                     user's password_hash (docs/operate/access.md)\n"
    "      --version      print the version and the commit\n"
    "  -h, --help         print this help\n"
    "\n"
    "With --env, each setting is a variable WBNODE_KEY, WBNODE_SECTION_KEY or WBNODE_SECTION_TITLE_KEY in\n"
    "capitals, and a list has commas (docs/reference/settings.md). For example:\n"
    "\n"
    "  WBNODE_NODES=a,b,c           the hosts of the nodes 1, 2 and 3, with the ports 7201, 7101 and 6380\n"
    "  WBNODE_NODE_ID=ordinal       a number, or from the host name: wbcache-0 is node 1\n"
    "  WBNODE_DATA_DIR=FOLDER       the key data_dir\n"
    "  WBNODE_DATABASE_FILE=FILE    a file with the connection string; or WBNODE_DATABASE\n"
    "  WBNODE_FLUSH_AGE_MS=100      the key age_ms of the section flush\n"
    "  WBNODE_USER_APP_RIGHTS=read  the key rights of the section user \"app\"\n"
    "\n"
    "SIGTERM and SIGINT stop the node cleanly: it hands leadership over first.\n"
    "SIGHUP reloads the configuration (docs/operate/operations.md);\n"
    "with --env, the files that variables name.\n"
    "Logs go to standard error. The pages that they name, docs/*.md, are installed in share/doc/wbcache.\n"
    "Exit status: 0 stopped cleanly, 1 could not run, 2 wrong usage or configuration,\n"
    "3 this node was removed from the cluster, 4 --rescue has left keys unwritten.\n";

struct arguments {
    const char *config;
    bool env;
    bool check;
    bool rescue, dry_run;
    const char *use_server;
    struct server_id server; /* of use_server */
    char **folders;          /* to rescue */
    unsigned n_folders;
    const char *join, *id, *instance;
    struct node_flags flags;
    const char *migration; /* print the SQL that migrates from this version of the schema */
};

static int print_password_hash(int argc)
{
    const char *error = "--hash-password takes no arguments: it reads standard input";
    if (argc <= 2) {
        error = hash_password_run();
    }
    if (error != NULL) {
        fprintf(stderr, "wbnode: %s\n", error);
        return EXIT_USAGE;
    }
    return EXIT_SUCCESS;
}

static bool wants_plain_schema(const struct arguments *a)
{
    return a->config == NULL && !a->env && a->migration != NULL && strcmp(a->migration, "0") == 0;
}

static const char *find_usage_mistake(const struct arguments *a)
{
    if (a->config != NULL && a->env) {
        return "--env takes the place of --config: give one of them. A file can use variables as ${NAME}";
    }
    if ((a->config == NULL && !a->env && !wants_plain_schema(a)) || (a->n_folders > 0 && !a->rescue)) {
        return "--config FILE is required, or --env, and takes no further arguments";
    }
    if (a->instance != NULL && a->env) {
        return "--instance needs --config FILE";
    }
    if (a->use_server != NULL && (!a->rescue || a->server.system == 0)) {
        return "--use-server belongs to --rescue, and takes an id SYSTEM/TIMELINE/MARK";
    }
    if (!a->rescue) {
        return a->dry_run ? "--dry-run belongs to --rescue" : NULL;
    }
    if (a->check || a->migration != NULL || a->join != NULL || a->flags.adopt || a->flags.adopts_one ||
        a->flags.accept_loss) {
        return "--rescue goes only with --config or --env, and --dry-run";
    }
    if (a->n_folders > LIMIT_NODES) {
        return "--rescue takes one folder for each node, and these are too many";
    }
    return NULL;
}

/* @text has 32 hexadecimal digits, and any dashes. */
static bool parse_cluster_id(const char *text, uint8_t id[CLUSTER_ID_BYTES])
{
    static const char digits[] = "0123456789abcdef";
    size_t n = 0;
    for (; *text != '\0'; text++) {
        const char *digit = strchr(digits, *text);
        if (digit != NULL && n / 2 < CLUSTER_ID_BYTES) {
            id[n / 2] = (uint8_t)(id[n / 2] << 4 | (digit - digits));
            n++;
        } else if (*text != '-') {
            return false;
        }
    }
    return n / 2 == CLUSTER_ID_BYTES;
}

/* wbdev draws the id of its cluster, so that it can record the id before the nodes claim the database. */
static const uint8_t *cluster_id_from_wbdev(void)
{
    static uint8_t id[CLUSTER_ID_BYTES];
    const char *text = getenv("WBDEV_CLUSTER_ID");
    return text != NULL && parse_cluster_id(text, id) ? id : NULL;
}

/* Parse the command line. Returns an exit status, or -1 to go on. */
static int parse_arguments(int argc, char **argv, struct arguments *out)
{
    enum {
        OPT_CHECK = 256,
        OPT_ENV,
        OPT_ADOPT,
        OPT_ACCEPT_LOSS,
        OPT_RESCUE,
        OPT_DRY_RUN,
        OPT_USE_SERVER,
        OPT_MIGRATION,
        OPT_HASH_PASSWORD,
        OPT_VERSION,
        OPT_JOIN,
        OPT_ID,
        OPT_INSTANCE
    };
    static const struct option options[] = {
        {"config", required_argument, NULL, 'c'},
        {"env", no_argument, NULL, OPT_ENV},
        {"check", no_argument, NULL, OPT_CHECK},
        {"join", required_argument, NULL, OPT_JOIN},
        {"id", required_argument, NULL, OPT_ID},
        {"instance", required_argument, NULL, OPT_INSTANCE},
        {"adopt", optional_argument, NULL, OPT_ADOPT},
        {"accept-loss", no_argument, NULL, OPT_ACCEPT_LOSS},
        {"rescue", no_argument, NULL, OPT_RESCUE},
        {"dry-run", no_argument, NULL, OPT_DRY_RUN},
        {"use-server", required_argument, NULL, OPT_USE_SERVER},
        {"migration", required_argument, NULL, OPT_MIGRATION},
        {"hash-password", no_argument, NULL, OPT_HASH_PASSWORD},
        {"version", no_argument, NULL, OPT_VERSION},
        {"help", no_argument, NULL, 'h'},
        {NULL, 0, NULL, 0},
    };
    int option;
    while ((option = getopt_long(argc, argv, "c:h", options, NULL)) != -1) {
        switch (option) {
        case 'c':
            out->config = optarg;
            break;
        case OPT_ENV:
            out->env = true;
            break;
        case OPT_CHECK:
            out->check = true;
            break;
        case OPT_JOIN:
            out->join = optarg;
            break;
        case OPT_ID:
            out->id = optarg;
            break;
        case OPT_INSTANCE:
            out->instance = optarg;
            break;
        case OPT_ADOPT:
            out->flags.adopt = optarg == NULL;
            out->flags.adopts_one = optarg != NULL;
            if (optarg != NULL && !parse_cluster_id(optarg, out->flags.adopt_id)) {
                fputs("wbnode: --adopt=ID wants the cluster_id of the table wb.flush_state.\n", stderr);
                return EXIT_USAGE;
            }
            break;
        case OPT_ACCEPT_LOSS:
            out->flags.accept_loss = true;
            break;
        case OPT_RESCUE:
            out->rescue = true;
            break;
        case OPT_DRY_RUN:
            out->dry_run = true;
            break;
        case OPT_USE_SERVER:
            out->use_server = optarg;
            (void)server_id_parse(optarg, &out->server);
            break;
        case OPT_MIGRATION:
            out->migration = optarg;
            break;
        case OPT_HASH_PASSWORD:
            return print_password_hash(argc);
        case OPT_VERSION:
            puts("wbnode " WB_VERSION_TEXT);
            return EXIT_SUCCESS;
        case 'h':
            fputs(help, stdout);
            return EXIT_SUCCESS;
        default:
            fputs("Try wbnode --help.\n", stderr);
            return EXIT_USAGE;
        }
    }
    out->folders = argv + optind;
    out->n_folders = (unsigned)(argc - optind);
    const char *mistake = find_usage_mistake(out);
    if (mistake != NULL) {
        fprintf(stderr, "wbnode: %s. Try wbnode --help.\n", mistake);
        return EXIT_USAGE;
    }
    return -1;
}

/* Put --join and --id into @config. Returns what is wrong with them, or NULL. */
static const char *apply_join_arguments(const struct arguments *arguments, struct config *config)
{
    if (arguments->join != NULL) {
        if (!config_is_address(arguments->join)) {
            return "--join must be " CONFIG_ADDRESS_FORM;
        }
        free(config->join);
        config->join = xstrdup(arguments->join);
    }
    if (arguments->id != NULL) {
        uint64_t id;
        if (!config_parse_digits(arguments->id, strlen(arguments->id), UINT32_MAX, &id) || id == 0) {
            return "--id must be a whole number from 1 to 4294967295";
        }
        if (config->node_id != 0 && config->node_id != id) {
            return "--id is not the file's node_id: for a new node, delete that key and the node sections";
        }
        config->node_id = id;
    }
    return NULL;
}

/* The file descriptors that a node needs beside its clients' connections, with a margin. In a cluster of
 * three nodes, each group keeps about 7 open, and briefly more while it writes a snapshot or its peers
 * reconnect. FILES_OF_A_NODE covers database connections, logs and pipes. */
enum { FILES_OF_A_NODE = 256, FILES_OF_A_GROUP = 16, FILES_OF_A_PEER = 4, CONNECTIONS_MIN = 16 };
/* The cluster may grow to its limits while the node runs. */
enum {
    FILES_OF_ALL_PEERS = 2 * FILES_OF_A_PEER * LIMIT_NODES,
    FILES_FOR_GROWTH = FILES_OF_ALL_PEERS + LIMIT_GROUPS * FILES_OF_A_GROUP,
};

static rlim_t files_of_groups_and_peers(const struct config *config, const struct cluster_nodes *list)
{
    if (cluster_rules(list)->each_node_holds_all) {
        return (rlim_t)config->groups * (FILES_OF_A_GROUP + FILES_OF_A_PEER * config->n_nodes);
    }
    rlim_t held = 1; /* one more may arrive before another leaves */
    for (uint32_t group = 0; group < list->placement.n_replica_sets; group++) {
        if (cluster_node_holds(list, config->node_id, group)) {
            held++;
        }
    }
    return FILES_OF_ALL_PEERS + held * FILES_OF_A_GROUP;
}

/* Raise the limit of open files to what the configured connections need, or else lower the number of
 * connections: libraft crashes when it gets no file descriptor, so clients must leave enough for it. Returns
 * false, with a message printed, if not even a few clients fit. */
static bool prepare_files(
    struct config *config, const struct cluster_nodes *list, const struct logger *logger)
{
    rlim_t own = FILES_OF_A_NODE + files_of_groups_and_peers(config, list);
    if (config->listen[CONFIG_HTTP] != NULL) {
        own += HTTP_CONNECTIONS_MAX;
    }
    unsigned ports = 1;
    if (config_listen_address(config, CONFIG_REDIS) != NULL) {
        ports++;
    }
    if (config_listen_address(config, CONFIG_REDIS_PLAIN) != NULL) {
        ports++;
    }
    rlim_t wanted = own + (rlim_t)config->limits.connections * ports;
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= wanted + FILES_FOR_GROWTH) {
        return true;
    }
    limit.rlim_cur = wanted + FILES_FOR_GROWTH < limit.rlim_max ? wanted + FILES_FOR_GROWTH : limit.rlim_max;
    if (setrlimit(RLIMIT_NOFILE, &limit) != 0) {
        getrlimit(RLIMIT_NOFILE, &limit);
    }
    if (limit.rlim_cur < own + CONNECTIONS_MIN) {
        fprintf(stderr,
            "wbnode: %llu open files are allowed, and this node needs %llu beside those of its clients: "
            "raise the hard limit (LimitNOFILE= of systemd, ulimit -Hn), or lower groups\n",
            (unsigned long long)limit.rlim_cur, (unsigned long long)own);
        return false;
    }
    if (limit.rlim_cur < wanted) {
        config->limits.connections = (unsigned)((limit.rlim_cur - own) / ports);
        config->few_files = true;
        log_warn(logger, "few-files",
            "allowed=%llu wanted=%llu connections=%u detail=\"raise the hard limit of open files "
            "(LimitNOFILE= of systemd, ulimit -Hn), or lower connections in the section limits\"",
            (unsigned long long)limit.rlim_cur, (unsigned long long)wanted, config->limits.connections);
    }
    return true;
}

static const int handled_signals[] = {SIGTERM, SIGINT, SIGHUP};
enum { SIGNALS = sizeof handled_signals / sizeof handled_signals[0] };

struct daemon {
    uv_loop_t loop;
    uv_signal_t signals[SIGNALS];
    struct node *node; /* NULL during the start, which runs the loop while it waits */
    bool reload_due;   /* SIGHUP arrived during the start */
    bool stopping;
    const struct logger *logger;
};

static void on_signal(uv_signal_t *handle, int signum)
{
    struct daemon *d = handle->data;
    if (signum == SIGHUP) {
        d->reload_due = d->node == NULL;
        if (d->node != NULL && !d->stopping) {
            node_reload(d->node);
        }
        return;
    }
    d->stopping = true;
    log_info(d->logger, "stopping", "signal=%s", sigabbrev_np(signum));
    if (d->node != NULL) {
        node_stop(d->node);
    }
    /* The signal handles stay active, so that a second signal does not kill the node. If that signal comes
     * during the hand-over of leadership, the ports then close without waiting for clients; later it has no
     * effect. The handles must not keep the loop running once the node has closed. */
    for (size_t i = 0; i < SIGNALS; i++) {
        uv_unref((uv_handle_t *)&d->signals[i]);
    }
}

static void watch_signals(struct daemon *d)
{
    for (size_t i = 0; i < SIGNALS; i++) {
        uv_signal_init(&d->loop, &d->signals[i]);
        d->signals[i].data = d;
        uv_signal_start(&d->signals[i], on_signal, handled_signals[i]);
    }
}

static void close_signals(struct daemon *d)
{
    for (size_t i = 0; i < SIGNALS; i++) {
        uv_close((uv_handle_t *)&d->signals[i], NULL);
    }
}

static const char file_differs[] =
    "the node sections differ from the cluster's list of members, and are ignored: they can be deleted";

static bool start_node(
    struct daemon *d, struct config *config, struct data_dir_contents *folder, struct node_flags flags)
{
    char errmsg[1024] = "";
    bool ok = disk_io_check_aio(errmsg, sizeof errmsg) &&
              join_ask_nodes(config, folder, &d->loop, &d->stopping, d->logger, errmsg, sizeof errmsg);
    if (d->stopping) {
        return true;
    }
    if (folder->copy.members.version > 0 && config_set_nodes(config, &folder->copy.members)) {
        log_warn(d->logger, "file-differs", "file=%s detail=\"%s\"", config->path, file_differs);
    }
    if (folder->copy.removed && (folder->node_id == 0 || config->n_nodes == 0)) {
        /* This node was removed, and has a new folder or knows no nodes: exit now. Any other removed node
         * exits in node_start, which first marks the folder as removed. */
        node_exit_removed(d->logger);
    }
    if (ok && !folder->copy.removed) { /* the name of a removed node may be gone for good */
        ok = own_name_wait(config, &d->loop, &d->stopping, d->logger, errmsg, sizeof errmsg);
    }
    if (d->stopping) {
        return true;
    }
    if (ok && !prepare_files(config, &folder->copy.members, d->logger)) {
        return false;
    }
    flags.copy = &folder->copy;
    if (!ok || node_start(&d->loop, config, flags, d->logger, &d->node, errmsg, sizeof errmsg) != STATUS_OK) {
        log_error(d->logger, "start-failed", "error=\"%s\"", errmsg);
        return false;
    }
    if (d->reload_due) {
        node_reload(d->node);
    }
    service_manager_ready(d->logger);
    return true;
}

static int run_node(struct config *config, struct node_flags flags)
{
    struct data_dir_contents folder = {0};
    char errmsg[1024];
    /* If the file has node sections, go on after a failure: node_start will report what is wrong with the
     * folder. */
    if (!join_read_folder(config, &folder, errmsg, sizeof errmsg) && config->n_nodes == 0) {
        fprintf(stderr, "wbnode: %s: %s\n", config->path, errmsg);
        return EXIT_USAGE;
    }
    signal(SIGPIPE, SIG_IGN);
    log_queue_start(config->node_id);
    struct logger logger = {.out = stderr, .level = config->log_level, .node_id = config->node_id};
    struct daemon d = {.logger = &logger};
    if (config->warning != NULL) {
        log_warn(&logger, "config-mistake", "detail=\"%s\"", config->warning);
    }
    config_log_advice(config, &logger);
    if (config->memory_bytes != 0) {
        log_info(&logger, "memory-max-lowered",
            "memory_max=%llu available=%llu detail=\"the default follows the memory of the machine or "
            "cgroup; if the nodes differ in that, set limits.memory_max on all for the smallest\"",
            (unsigned long long)config->limits.memory_max, (unsigned long long)config->memory_bytes);
    }
    /* More threads than libuv's default, so that one slow fsync does not block libraft's other disk work. */
    setenv("UV_THREADPOOL_SIZE", "16", 0);
    uv_loop_init(&d.loop);
    watch_signals(&d); /* first, so that a signal during the start is handled as soon as the loop runs */
    bool ok = start_node(&d, config, &folder, flags);
    if (d.node != NULL) {
        uv_run(&d.loop, UV_RUN_DEFAULT);
    }
    close_signals(&d);
    uv_run(&d.loop, UV_RUN_DEFAULT);
    if (ok) {
        log_info(&logger, "stopped", "clean=yes");
    }
    if (uv_loop_close(&d.loop) != 0) {
        log_warn(&logger, "loop-busy", "detail=\"a handle was left open\"");
    }
    return ok ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Check that each password hash can be computed. Only --check does this: in a reload it would block the node
 * for about 20 ms for each user. */
static bool check_password_hashes(const struct config *config)
{
    for (unsigned i = 0; i < config->n_users; i++) {
        const struct user *user = &config->users[i];
        if (user->password_hash != NULL && !password_hash_is_usable(user->password_hash)) {
            fprintf(stderr,
                "wbnode: %s: the password hash of user %s cannot be computed, so no password is right: it is "
                "damaged, or needs too much memory. Make a new one with wbnode --hash-password\n",
                config->path, user->name);
            return false;
        }
    }
    return true;
}

/* Run --check: report what would keep the node from starting on this machine. Returns the exit status. */
static int print_check(struct config *config)
{
    if (config->warning != NULL) {
        fprintf(stderr, "wbnode: %s\n", config->warning);
        return EXIT_USAGE;
    }
    if (!check_password_hashes(config)) {
        return EXIT_USAGE;
    }
    for (unsigned i = 0; i < config->n_advice; i++) {
        fprintf(stderr, "wbnode: warning: %s\n", config->advice[i]);
    }
    char errmsg[1024];
    struct data_dir_contents folder;
    if (!join_read_folder(config, &folder, errmsg, sizeof errmsg)) {
        fprintf(stderr, "wbnode: %s: %s\n", config->path, errmsg);
        return EXIT_USAGE;
    }
    if (folder.copy.removed) {
        node_exit_removed(&(struct logger){.out = stderr, .level = LOG_ERROR, .node_id = config->node_id});
    }
    if (folder.copy.members.version > 0 && config_set_nodes(config, &folder.copy.members)) {
        fprintf(stderr, "wbnode: %s: warning: %s\n", config->path, file_differs);
    }
    const struct config_node *self = config_self(config); /* may have come from the folder's list */
    if (self != NULL && !peer_trust_accepts_itself(&config->peers, self->peer, errmsg, sizeof errmsg)) {
        fprintf(stderr, "wbnode: %s: peers: " CONFIG_PEERS_REFUSE "\n", config->path, errmsg);
        return EXIT_USAGE;
    }
    for (enum config_port port = 0; port < CONFIG_PORTS; port++) {
        if (!listen_check(config, port, errmsg, sizeof errmsg)) {
            /* Without a *_listen setting the port uses its announced address. If this machine lacks that
             * address, only warn, because an operator may check the files of all nodes on one machine. */
            bool given = config->listen[port] != NULL;
            fprintf(stderr, "wbnode: %s: %s%s\n", config->path, given ? "" : "warning: ", errmsg);
            if (given) {
                return EXIT_USAGE;
            }
        }
    }
    if (!prepare_files(config, &folder.copy.members, NULL)) {
        return EXIT_FAILURE;
    }
    if (!disk_io_check_aio(errmsg, sizeof errmsg)) {
        fprintf(stderr, "wbnode: %s\n", errmsg);
        return EXIT_FAILURE;
    }
    if (config->n_nodes == 0) {
        printf("%s: node %llu, to join cluster \"%s\" through %s: fine\n", config->path,
            (unsigned long long)config->node_id, config->cluster, join_first_address(config));
        return EXIT_SUCCESS;
    }
    printf("%s: node %llu of cluster \"%s\", %u nodes, %u groups: fine\n", config->path,
        (unsigned long long)config->node_id, config->cluster, config->n_nodes, config->groups);
    return EXIT_SUCCESS;
}

static int print_migration(const struct config *config, const char *version)
{
    char *end;
    long from = strtol(version, &end, 10);
    char *sql = NULL;
    if (strcmp(version, "0") == 0) {
        sql = pg_migrator_install_sql(config->database, config->schema);
        if (sql == NULL) {
            fputs("wbnode: the grants need the nodes' role: name the user in the setting database\n", stderr);
            return EXIT_USAGE;
        }
    } else if (*version != '\0' && *end == '\0' && from >= 0 && from <= SCHEMA_VERSION) {
        sql = schema_migration_sql((int)from, config->schema);
    }
    if (sql == NULL) {
        fprintf(stderr, "wbnode: there is no migration of the schema from version \"%s\" to version %d\n",
            version, SCHEMA_VERSION);
        return EXIT_USAGE;
    }
    fputs(sql, stdout);
    free(sql);
    return EXIT_SUCCESS;
}

static int print_plain_schema(void)
{
    char *sql = schema_create_sql("wb");
    printf("-- For tests. With --config or --env, wbnode also prints an owner and the nodes' grants.\n"
           "BEGIN;\nCREATE SCHEMA wb;\n%s;\nCOMMIT;\n",
        sql);
    free(sql);
    return EXIT_SUCCESS;
}

static enum status load_configuration(const struct arguments *a, struct config *out, char *errmsg, size_t len)
{
    if (a->env) {
        return config_load_environment(environ, out, errmsg, len);
    }
    if (a->instance != NULL) {
        return config_load_instance(a->config, a->instance, out, errmsg, len);
    }
    return config_load(a->config, out, errmsg, len);
}

int main(int argc, char **argv)
{
    out_of_memory_install();
    struct arguments arguments = {0};
    int status = parse_arguments(argc, argv, &arguments);
    if (status >= 0) {
        return status;
    }
    if (wants_plain_schema(&arguments)) {
        return print_plain_schema();
    }
    struct config config;
    char errmsg[1024];
    enum status loaded = load_configuration(&arguments, &config, errmsg, sizeof errmsg);
    if (loaded != STATUS_OK) {
        fprintf(stderr, "wbnode: %s\n", errmsg);
        return EXIT_USAGE;
    }
    const char *mistake = apply_join_arguments(&arguments, &config);
    if (mistake != NULL) {
        fprintf(stderr, "wbnode: %s\n", mistake);
        status = EXIT_USAGE;
    } else if (arguments.check) {
        status = print_check(&config);
    } else if (arguments.rescue) {
        signal(SIGPIPE, SIG_IGN);
        status =
            node_rescue(&config, arguments.folders, arguments.n_folders, arguments.dry_run, arguments.server);
    } else if (arguments.migration != NULL) {
        status = print_migration(&config, arguments.migration);
    } else {
        arguments.flags.new_cluster_id = cluster_id_from_wbdev();
        status = run_node(&config, arguments.flags);
    }
    config_deinit(&config);
    return status;
}
