/* Settings from environment variables. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/config/config.h"
#include "node/config/config_values.h"
#include "proto/test/test.h"

#define ID     "WBNODE_NODE_ID=2"
#define DIR    "WBNODE_DATA_DIR=/d"
#define DB     "WBNODE_DATABASE=dbname=x"
#define NODES  "WBNODE_NODES=a, b,[::2]"
#define GOOD   ID, DIR, DB, NODES
#define SECRET "hunter2-hunter2-hunter2-hunter2-hunter2"

#define VARIABLES(...) ((const char *[]){__VA_ARGS__, NULL})

static struct config loaded(const char **variables)
{
    struct config c;
    char errmsg[1024];
    if (config_load_environment((char **)variables, &c, errmsg, sizeof errmsg) != STATUS_OK) {
        fail_msg("%s", errmsg);
    }
    return c;
}

static void refused(const char *beginning, const char **variables)
{
    struct config c;
    char errmsg[1024] = "";
    assert_int_equal(config_load_environment((char **)variables, &c, errmsg, sizeof errmsg), STATUS_INVALID);
    if (strncmp(errmsg, beginning, strlen(beginning)) != 0 || strstr(errmsg, "hunter2") != NULL) {
        fail_msg("got \"%s\", want \"%s\"", errmsg, beginning);
    }
}

TEST(hosts_become_nodes_with_the_usual_ports)
{
    struct config c = loaded(VARIABLES(GOOD));
    assert_int_equal(c.n_nodes, 3);
    assert_string_equal(config_self(&c)->peer, "b:7201");
    assert_string_equal(config_find_node(&c, 1)->client, "a:7101");
    assert_string_equal(config_find_node(&c, 3)->redis, "[::2]:6380");
    assert_int_equal(c.groups, 3);
    config_deinit(&c);
}

TEST(sections_and_titles_are_parts_of_the_name)
{
    struct config c = loaded(VARIABLES(ID, DIR, DB, "WBNODE_NODE_7_PEER=b:1", "WBNODE_NODE_7_CLIENT=b:2",
        "WBNODE_NODE_2_PEER=a:1", "WBNODE_NODE_2_CLIENT=a:2", "WBNODE_ALLOW_FEW_NODES=true",
        "WBNODE_REDIS_PLAIN_LISTEN=6379", "WBNODE_REDIS_SCRIPT_MS=77", "WBNODE_LIMITS_MEMORY_MAX=64MiB",
        "WBNODE_USER_MY_SHOP_PASSWORD=p", "WBNODE_USER_MY_SHOP_RIGHTS=read, write",
        "WBNODE_USER_MY_SHOP_PREFIXES=cart:,s:", "WBNODE_USER_X_NOPASS=true",
        "WBNODE_USER_X_RIGHTS=", "WBNODE_PEERS_SECRET=" SECRET, "WBNODE_PEERS_ACCEPT=secret,none"));
    assert_int_equal(c.nodes[0].id, 2);
    assert_string_equal(c.nodes[1].peer, "b:1");
    assert_string_equal(c.listen[CONFIG_REDIS_PLAIN], "127.0.0.1:6379");
    assert_int_equal(c.redis.script_ms, 77);
    assert_int_equal(c.limits.memory_max, 64 << 20);
    assert_string_equal(c.users[0].name, "my_shop");
    assert_int_equal(c.users[0].rights, RIGHT_READ | RIGHT_WRITE);
    assert_string_equal(c.users[0].prefixes[1], "s:");
    assert_int_equal(c.users[1].rights, 0);
    assert_true(c.peers.accepts_secret && !c.peers.requires_proof);
    config_deinit(&c);
}

TEST(every_default_of_the_example_can_be_set)
{
    FILE *example = fopen(WB_SOURCE_DIR "/node/wbnode.conf.example", "re");
    assert_non_null(example);
    char line[256], section[32] = "", name[64], value[64];
    unsigned n = 0;
    while (fgets(line, sizeof line, example) != NULL) {
        if (islower((unsigned char)line[0]) && strstr(line, " {\n") != NULL) {
            snprintf(section, sizeof section, "%.*s.", (int)strcspn(line, " "), line);
        } else if (line[0] == '}') {
            section[0] = '\0';
        }
        if (sscanf(line, " #%63[a-z_] = %63s", name, value) != 2) {
            continue;
        }
        char key[128], variable[256];
        snprintf(key, sizeof key, "%s%s", section, name);
        const char *unquoted = value + strspn(value, "\"");
        snprintf(variable, sizeof variable, "WBNODE_%s=%.*s", key, (int)strcspn(unquoted, "\""), unquoted);
        for (char *c = variable; *c != '='; c++) {
            *c = (char)(*c == '.' ? '_' : toupper((unsigned char)*c));
        }
        struct config c = loaded(VARIABLES(
            GOOD, variable, strcmp(name, "memory_max") != 0 ? "WBNODE_LIMITS_MEMORY_MAX=2GiB" : "OTHER=1"));
        assert_non_null(config_find_key(&c, key));
        config_deinit(&c);
        n++;
    }
    fclose(example);
    assert_true(n > 50);
}

TEST(a_value_stays_text)
{
#define TEXT "/a\" groups = 9\n'} user x { nopass = true } ${HOME} \\n # /*"
    struct config c = loaded(VARIABLES(
        ID, DB, NODES, "WBNODE_DATA_DIR=" TEXT, "WBNODE_USER_A_PASSWORD=" TEXT, "WBNODE_USER_A_RIGHTS=read"));
    assert_string_equal(c.data_dir, TEXT);
    assert_string_equal(c.users[0].password, TEXT);
    assert_int_equal(c.groups, 3);
    assert_int_equal(c.n_users, 1);
    config_deinit(&c);
}

TEST(variables_of_other_programs_are_ignored)
{
    struct config c = loaded(VARIABLES(GOOD, "WBCACHE_CLUSTER=a:1", "WBCACHE_PORT=tcp://10.0.0.1:6379",
        "WBNODE_OPTIONS=--adopt", "WBNODE_SERVICE_HOST=10.0.0.1", "WBNODE_SERVICE_PORT=6379",
        "WBNODE_SERVICE_PORT_REDIS=6379", "WBNODE_PORT=tcp://10.0.0.1:6379",
        "WBNODE_PORT_6379_TCP=tcp://10.0.0.1:6379", "WBNODE_PORT_6379_TCP_ADDR=10.0.0.1",
        "WBNODE_PEERS_PORT=tcp://10.0.0.2:7201", "WBNODE_PORTAL_PORT_80_TCP_PORT=80"));
    assert_string_equal(c.cluster, "wbcache");
    config_deinit(&c);
}

TEST(an_error_names_the_variable_and_no_secret)
{
    refused("WBNODE_GROUP: no such setting", VARIABLES(GOOD, "WBNODE_GROUP=1"));
    refused("WBNODE_PORT: no such setting", VARIABLES(GOOD, "WBNODE_PORT=6379"));
    refused("WBNODE_FLUSH: no such setting", VARIABLES(GOOD, "WBNODE_FLUSH=1"));
    refused("WBNODE_USER_PASSWORD: no such", VARIABLES(GOOD, "WBNODE_USER_PASSWORD=" SECRET));
    refused("WBNODE_PEERS_SECERT: no such", VARIABLES(GOOD, "WBNODE_PEERS_SECERT=" SECRET));
    refused("WBNODE_PEERS_SECRET: a variable's name", VARIABLES(GOOD, "WBNODE_PEERS_SECRET " SECRET));
    refused("WBNODE_: a variable's name", VARIABLES(GOOD, "WBNODE_groups=1"));
    refused("WBNODE_GROUPS: groups must be", VARIABLES(GOOD, "WBNODE_GROUPS="));
    refused("WBNODE_PEERS_SECRET: secret must have", VARIABLES(GOOD, "WBNODE_PEERS_SECRET=hunter2"));
    refused("WBNODE_PEERS_SECRET_FILE: secret_file: No", VARIABLES(GOOD, "WBNODE_PEERS_SECRET_FILE=" SECRET));
    refused("WBNODE_DATABASE: database:", VARIABLES(ID, DIR, NODES, "WBNODE_DATABASE=password=a hunter2"));
    refused("WBNODE_USER_A_PASSWORD: password must", VARIABLES(GOOD, "WBNODE_USER_A_PASSWORD="));
    refused("WBNODE_USER_A_RIGHTS: rights must", VARIABLES(GOOD, "WBNODE_USER_A_RIGHTS=read,hunter2"));
    refused("WBNODE_USER_A_RIGHTS: in a variable", VARIABLES(GOOD, "WBNODE_USER_A_RIGHTS={read, write}"));
    refused("WBNODE_USER_A_PREFIXES: in a variable", VARIABLES(GOOD, "WBNODE_USER_A_PREFIXES={\"cart:\"}"));
    refused("WBNODE_USER_A_*: user a needs rights", VARIABLES(GOOD, "WBNODE_USER_A_PASSWORD=" SECRET));
    refused("WBNODE_USER_A_*: user a must have 1 to",
        VARIABLES(GOOD, "WBNODE_USER_A_NOPASS=true", "WBNODE_USER_A_RIGHTS=read", "WBNODE_USER_A_PREFIXES="));
    refused("WBNODE_RAFT_*: election_timeout_ms", VARIABLES(GOOD, "WBNODE_RAFT_HEARTBEAT_MS=200"));
    refused("WBNODE_HTTP_LISTEN: http_listen", VARIABLES(GOOD, "WBNODE_HTTP_LISTEN=0.0.0.0:7101"));
    refused("WBNODE_DATA_DIR: data_dir is missing", VARIABLES(ID, DB, NODES));
    refused("WBNODE_DATABASE: database is missing", VARIABLES(ID, DIR, NODES));
    refused("WBNODE_NODE_ID: node_id is missing", VARIABLES(DIR, DB, NODES));
}

TEST(mistakes_in_the_list_of_hosts_are_refused)
{
    refused("WBNODE_NODES: item 1 is no host", VARIABLES(ID, DIR, DB, "WBNODE_NODES=a:1,b:1,c:1"));
    refused("WBNODE_NODES: item 1 is no host", VARIABLES(ID, DIR, DB, "WBNODE_NODES="));
    refused("WBNODE_NODES: item 3 is no host", VARIABLES(ID, DIR, DB, "WBNODE_NODES=a,b,,c"));
    refused("WBNODE_NODES: 2 nodes cannot", VARIABLES(ID, DIR, DB, "WBNODE_NODES=a,b"));
    refused("WBNODE_NODES: too many", VARIABLES(ID, DIR, DB, "WBNODE_NODES=a,b,c,d,e,f,g,h,i,j"));
    refused("WBNODE_NODES: peer \"a:7201\" is already in use, in WBNODE_NODES",
        VARIABLES(ID, DIR, DB, "WBNODE_NODES=a,b,a"));
    refused("WBNODE_NODE_1_PEER: peer is given twice: use either WBNODE_NODES",
        VARIABLES(GOOD, "WBNODE_NODE_1_PEER=x:1"));
}

TEST(names_and_their_number_have_limits)
{
    char name[200], error[200];
    snprintf(name, sizeof name, "WBNODE_%0121d=", 0); /* 128 characters */
    snprintf(error, sizeof error, "%.128s: no such setting", name);
    refused(error, VARIABLES(GOOD, name));
    snprintf(name, sizeof name, "WBNODE_%0122d=", 0);
    snprintf(error, sizeof error, "%.128s: a variable's name", name);
    refused(error, VARIABLES(GOOD, name));
    static const char *many[2050] = {GOOD};
    for (size_t i = 4; i < 2048; i++) {
        many[i] = "WBNODE_OPTIONS=";
    }
    struct config c = loaded(many);
    config_deinit(&c);
    many[2048] = "WBNODE_OPTIONS=";
    refused("environment: more than 2048", many);
}

TEST(the_connection_string_can_come_from_a_file)
{
    FILE *file = tmpfile();
    fputs("dbname=x password=hunter2\n", file);
    fflush(file);
    char variable[64];
    snprintf(variable, sizeof variable, "WBNODE_DATABASE_FILE=/dev/fd/%d", fileno(file));
    struct config c = loaded(VARIABLES(ID, DIR, NODES, variable));
    assert_string_equal(c.database, "dbname=x password=hunter2");
    config_deinit(&c);
    refused("WBNODE_DATABASE: database and database_file are both", VARIABLES(GOOD, variable));
    rewind(file);
    fputs("dbname x", file);
    fflush(file);
    refused("WBNODE_DATABASE_FILE: database:", VARIABLES(ID, DIR, NODES, variable));
    fclose(file);
}

TEST(an_ordinal_ends_the_first_label_of_a_host_name)
{
    uint64_t n;
    assert_true(config_parse_ordinal("wbcache-0", 99, &n) && n == 0);
    assert_true(config_parse_ordinal("shop-2-cache-12.zone-3.example", 99, &n) && n == 12);
    static const char *const without[] = {"", "cache1", "cache-", "cache-1a", "cache.zone-3", "cache-100"};
    for (size_t i = 0; i < sizeof without / sizeof without[0]; i++) {
        assert_false(config_parse_ordinal(without[i], 99, &n));
    }
}
