/* Configurations as people type and save them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/config/config.h"
#include "proto/test/test.h"

#define NODES                                                                                                \
    "node_id = 1\n"                                                                                          \
    "node \"1\" { peer = \"h1:1\" client = \"h1:2\" }\n"                                                     \
    "node \"2\" { peer = \"h2:1\" client = \"h2:2\" }\n"                                                     \
    "node \"3\" { peer = \"h3:1\" client = \"h3:2\" }\n"
#define DIR  "data_dir = \"/d\"\n"
#define DB   "database = \"dbname=x\"\n"
#define GOOD DIR DB NODES

/* Return "error:LINE: ...", "warning:LINE: ...", "advice:LINE: ...", or "fine: DATA_DIR" and the first
 * user's password; valid until the next call. */
static const char *verdict_of(const void *text, size_t len)
{
    static char verdict[1100];
    char path[32], errmsg[1024];
    FILE *file = tmpfile();
    assert_int_equal(write(fileno(file), text, len), len);
    int skip = snprintf(path, sizeof path, "/dev/fd/%d", fileno(file));
    struct config c = {0};
    if (config_load_for_memory(
            path, (struct config_memory){.bytes = UINT64_MAX}, &c, errmsg, sizeof errmsg) != STATUS_OK) {
        snprintf(verdict, sizeof verdict, "error%s", errmsg + skip);
    } else if (c.warning != NULL) {
        snprintf(verdict, sizeof verdict, "warning%s", c.warning + skip);
    } else if (c.n_advice > 0) {
        snprintf(verdict, sizeof verdict, "advice%s", c.advice[0] + skip);
    } else if (c.n_users > 0 && c.users[0].password != NULL) {
        snprintf(verdict, sizeof verdict, "fine: %s [%s]", c.data_dir, c.users[0].password);
    } else {
        snprintf(verdict, sizeof verdict, "fine: %s", c.data_dir);
    }
    config_deinit(&c);
    fclose(file);
    return verdict;
}

static void expect(const char *text, const char *beginning)
{
    const char *verdict = verdict_of(text, strlen(text));
    if (strncmp(verdict, beginning, strlen(beginning)) != 0) {
        fail_msg("%s\ngives \"%s\", want \"%s\"", text, verdict, beginning);
    }
}

TEST(files_of_other_systems_are_read)
{
    expect("\xef\xbb\xbf" GOOD, "fine: /d");
    expect("# comment\rgroups = 0\r", "error:2: groups must be");
    static const uint16_t native[] = u"\ufeffdata_dir = '/\u00e4'\r\n" DB NODES;
    char swapped[sizeof native];
    size_t len = sizeof native - 2;
    swab(native, swapped, (ssize_t)len);
    assert_string_equal(verdict_of(native, len), "fine: /\u00e4");
    assert_string_equal(verdict_of(swapped, len), "fine: /\u00e4");
    assert_string_equal(verdict_of(native + 1, len - 2), "fine: /\u00e4");
    assert_string_equal(verdict_of(swapped + 2, len - 2), "fine: /\u00e4");
    assert_non_null(strstr(verdict_of(native, len - 1), "UTF-16"));
}

TEST(cause_is_named_in_its_line)
{
    expect("# a\n// b\n/* c\n */\ngroups = 0\n" GOOD, "error:5: groups must be");
    expect("database = \u201chost=a\u201d\n" DIR NODES, "error:1: these are typographic quotes");
    expect("data_dir = \u201c/d\u201d\n" DB NODES, "error:1: these are typographic quotes");
    expect("data_dir = \"/d\n\n" DB NODES, "error:1: a quote is not closed");
    expect("data_dir = '/d\n" DB NODES, "error:1: a quote is not closed");
    expect("data_dir = /d\"\n" DB NODES, "error:1: a value with blanks or = needs quotes at both ends");
    expect("database = host=a port=1\n" DIR NODES, "error:1: a value with blanks or = needs quotes");
    expect("limits { memory_max = 64 MiB }\n" GOOD, "error:1: a value with blanks or = needs quotes");
    expect("groups\u00a0= 3\n" GOOD, "error:1: this line has an invisible character");
    expect("schema = \"a\";\n" GOOD, "error:1: an option ends without");
    expect("schema =\n" GOOD, "error:1: the value behind = is missing");
    expect("flush { age_ms =\n}\n" GOOD, "error:1: the value behind = is missing");
    expect("Groups = 3\n" GOOD, "error:1: no such option 'Groups': names are in lower case");
    expect("raft { connections = 3 }\n" GOOD, "error:1: connections belongs in section flush or limits");
    expect("flush {\n" DB DIR NODES, "error:2: database belongs outside of section flush");
    expect("data_dir = \"~/wb\"\n" DB NODES, "error:1: data_dir begins with ~");
    expect("data_dir = \"$HOME/wb\"\n" DB NODES, "error:1: data_dir begins with ~, $");
    expect("data_dir = \"${HOME/wb\"\n" DB NODES, "error:1: a ${ is not closed");
    expect("groups = ${WB_UNSET}\n" GOOD, "error:1: the environment variable ${WB_UNSET} is not set");
    expect("database = \"prt=5432\"\n" DIR NODES, "error:1: database: ");
    expect("allow_few_nodes = true node_id = 1 node 1 { peer = h:1 client = h:2 }\n" DIR DB,
        "error:4: one node");
}

#define USER(body) "user a { " body " }\n" GOOD
#define NOPASS     "nopass = true "

TEST(doubtful_user_is_refused)
{
    setenv("WB_PASSWORD", "x", 1);
    expect(USER(NOPASS "rights = {}"), "fine");
    expect(USER("password = \"${WB_UNSET:-x}\" rights = {}"), "error:1: a password does not belong");
    expect(GOOD "/* more\nuser 'a' {}", "error:7: this comment is not closed");
    expect(GOOD "/* more\ntls{}", "error:7: this comment is not closed");
    expect(GOOD "/* more\npeers # all\n{}", "error:7: this comment is not closed");
    expect(GOOD "/* no user or tls here\n# tls {\nflush {}", "warning:7: this comment is not closed");
    expect(USER("password = \"${WB_PASSWORD}\" rights = read prefixes = {a, 'b c'}"), "fine");
    expect(USER("rights = {read}"), "error:1: user a needs exactly one of");
    expect(USER("nopass = false rights = {read}"), "error:1: user a needs exactly one of");
    expect(USER(NOPASS), "error:1: user a needs rights");
    expect(USER(NOPASS "rights = {read, all}"), "error:1: rights must be");
    expect(USER(NOPASS "rights = {read} rights = {admin}"), "error:1: rights is given twice");
    expect(USER(NOPASS "rights = {} prefixes = {}"), "error:1: user a must have 1 to 64 prefixes");
    expect(USER(NOPASS "rights = {} prefixes = {''}"), "error:1: a prefix is");
    expect(USER(NOPASS "rights = {} prefixes = {'a:*'}"), "error:1: a prefix is");
    expect(USER(NOPASS "rights = {} prefixes = {\"a${WB_UNSET}\"}"), "error:1: the environment variable");
    expect(USER(NOPASS "rights = {admin} prefixes = {a}"), "error:1: user a cannot have both");
    expect(USER("password = \"${WB_UNSET}\" rights = {}"), "error:1: the environment variable");
    expect(USER("password = '${HOME}' rights = {}"), "error:1: a password does not belong");
    expect(USER("password = two words rights = {}"), "error:1: this is not understood (and not shown");
    expect(USER("password_hash = '$y$j9T$cut$off' rights = {}"), "error:1: password_hash must be");
    expect("user a {} " USER(""), "error:1: found duplicate title");
}

#define BYTES(text) text, sizeof(text) - 1
#define FROM_FILE   USER("password_file = hush rights = {}")

static void write_secret(const void *text, size_t len)
{
    FILE *file = fopen("hush", "w");
    assert_true(file != NULL && fwrite(text, 1, len, file) == len && fclose(file) == 0);
    assert_int_equal(chmod("hush", 0640), 0);
}

static void expect_without_secret(const char *text, const char *beginning)
{
    expect(text, beginning);
    assert_null(strstr(verdict_of(text, strlen(text)), "hush"));
}

TEST(secrets_come_from_files_as_people_save_them)
{
    static const struct {
        const char *text;
        size_t len;
        const char *verdict;
    } rows[] = {
        {BYTES("a #\"${B}"), "fine: /d [a #\"${B}]"},
        {BYTES("a\n"), "fine: /d [a]"},
        {BYTES("\xef\xbb\xbfx\r\n"), "fine: /d [x]"},
        {BYTES("\n a b\t\r\n\r\n"), "fine: /d [a b]"},
        {BYTES("\xff\xfex\0\r\0\n\0"), "fine: /d [x]"},
        {BYTES(""), "error:1: password_file: it is empty"},
        {BYTES("\xef\xbb\xbf\r\n"), "error:1: password_file: it is empty"},
        {BYTES("hush\nhush\n"), "error:1: password_file: it has more than one line"},
        {BYTES("hush\0hush"), "error:1: password_file: it is no text"},
    };
    char dir[] = "/tmp/wbnode-config-XXXXXX";
    assert_true(mkdtemp(dir) != NULL && chdir(dir) == 0);
    expect_without_secret(FROM_FILE, "error:1: password_file: No such file");
    expect(USER("password_file = . rights = {}"), "error:1: password_file: it is a folder");
    assert_int_equal(mkfifo("hush", 0600), 0);
    expect(FROM_FILE, "error:1: password_file: it is a folder, pipe");
    assert_int_equal(unlink("hush"), 0);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        write_secret(rows[i].text, rows[i].len);
        expect_without_secret(FROM_FILE, rows[i].verdict);
    }
    char large[4097];
    memset(large, 'x', sizeof large);
    write_secret(large, sizeof large);
    expect(FROM_FILE, "error:1: password_file: it is longer than 4 KiB");
    write_secret(large, 1024);
    expect(FROM_FILE, "error:1: password_file must have 1 to 256 bytes");
    expect("peers { second_secret_file = hush accept = {secret} }\n" GOOD, "fine");
    expect("peers { secret_file = hush secret = 123456789-123456789-123456789-12 }\n" GOOD,
        "error:1: secret and secret_file are both given");

    write_secret(BYTES("$y$j9T$salt$123456789.123456789.123456789.123456789.123\n"));
    expect(USER("password_hash_file = hush rights = {}"), "fine");
    write_secret(BYTES("hush"));
    expect_without_secret(USER("password_hash_file = hush rights = {}"), "error:1: password_hash_file must");
    expect_without_secret("peers { secret_file = hush }\n" GOOD, "error:1: secret_file must have 32");
    expect(USER("password_file = hush " NOPASS "rights = {}"), "error:1: user a needs exactly one of");
    expect_without_secret(GOOD "hush2026\n", "error:7: no such option '...'");

    expect("database = 'passfile=missing'\n" DIR NODES, "advice:1: database: the passfile cannot be read");
    expect("database = 'passfile=hush'\n" DIR NODES, "advice:1: database: libpq ignores the passfile");
    assert_int_equal(chmod("hush", 0600), 0);
    expect("database = 'passfile=hush'\n" DIR NODES, "fine");
    assert_int_equal(chmod("hush", 0644), 0);
    expect_without_secret(FROM_FILE, "advice:1: password_file: the file is open to all users");
    assert_true(unlink("hush") == 0 && chdir("/") == 0 && rmdir(dir) == 0);
}

TEST(mistake_that_a_cluster_can_run_with_is_a_warning)
{
    expect(
        "database = \"password=${WB_UNSET}\"\n" DIR NODES, "warning:1: the environment variable ${WB_UNSET}");
    expect(GOOD "/* more\ngroups = 5\n", "warning:7: this comment is not closed");
    expect(GOOD "node 4 { peer = 0.0.0.0:1 client = h4:2 }", "warning:7: peer is the address that others");
    expect(GOOD "node 4 { peer = h4:1 client = [0::0]:2 }", "warning:7: client is the address that others");
}

TEST(unusual_forms_are_not_taken_for_mistakes)
{
    expect("data_dir = \"${WB_UNSET:-/e}/\\${WB_UNSET}\"\n" DB NODES, "fine: /e/${WB_UNSET}");
    expect("data_dir = '/${WB_UNSET}' # it's ${WB_UNSET}\n" DB NODES, "fine: /${WB_UNSET}");
    expect("data_dir = \"/a\\\"#b /* \u201c\"groups = 3\n" DB NODES, "fine: /a\"#b /* \u201c");
    expect("data_dir = /a//b\n" DB NODES, "fine: /a//b");
    expect("database = \"host=a\n port=1\"\ngroups = 0\n" DIR NODES, "error:3: groups must be");
}

TEST(folder_named_tilde_that_exists_is_kept)
{
    char dir[] = "/tmp/wbnode-config-XXXXXX";
    assert_non_null(mkdtemp(dir));
    assert_true(chdir(dir) == 0 && mkdir("~", 0700) == 0);
    expect("data_dir = ~\n" DB NODES, "fine: ~");
    assert_true(rmdir("~") == 0 && chdir("/") == 0 && rmdir(dir) == 0);
}

TEST(no_message_shows_a_part_of_the_password)
{
    static const char *const around[][2] = {{"database = \"host=a password=", "\""},
        {"database = 'password=", "'"}, {"database = password=", ""}, {"database = postgres://u:", "@h/d"},
        {"database = \"postgres://u:", "@h/d\""}, {"schema = \"postgres://u:", "@h/d\""},
        {"schema = \"a\ndatabase = \"postgres://u:", "@h/d\""}, {"database = \"host=a\"\n\"password=", "\""},
        {"database = \"host=a\n password=", "\""}, {"postgres://u:", "@h/d"}};
    static const char *const inside[] = {
        "", " ", "\"", "\" ", "'", "' ", "\\", "#", "@", "=", ",", "${", "${987}"};
    for (size_t i = 0; i < sizeof around / sizeof around[0]; i++) {
        for (size_t j = 0; j < sizeof inside / sizeof inside[0]; j++) {
            char text[512];
            snprintf(text, sizeof text, DIR "%s987%s987%s\n" NODES, around[i][0], inside[j], around[i][1]);
            const char *verdict = verdict_of(text, strlen(text));
            if (strstr(verdict, "987") != NULL) {
                fail_msg("%s\ngives \"%s\"", text, verdict);
            }
        }
    }
}

TEST(addresses_to_listen_on_are_checked)
{
    expect("peer_listen = 0.0.0.0:2 client_listen = [::]:1\n" GOOD, "fine");
    expect("peer_listen = 0.0.0.0\n" GOOD, "error:1: peer_listen must be HOST:PORT");
    expect("peer_listen = 0.0.0.0:2\n" GOOD, "error:8: peer_listen \"0.0.0.0:2\" is already in use");
    expect("http_listen = 65535\n" GOOD, "fine");
    expect("http_listen = 65536\n" GOOD, "error:1: http_listen must be a port");
    expect("http_listen = 0.0.0.0:2\n" GOOD, "error:8: http_listen \"0.0.0.0:2\" is already in use");
    expect("redis_listen = 0.0.0.0:3\n" GOOD, "error:8: redis_listen needs a line redis");
}

TEST(host_has_up_to_255_characters)
{
    for (int len = 255; len <= 256; len++) {
        char text[1024];
        snprintf(text, sizeof text, GOOD "node 4 { peer = h%0*d:65535 client = h4:2 }", len - 1, 0);
        expect(text, len == 255 ? "fine" : "error:7: peer must be HOST:PORT (a host of up to 255");
    }
}
