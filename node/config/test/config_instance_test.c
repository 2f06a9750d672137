/* Further nodes on a machine. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/config/config.h"
#include "proto/test/test.h"

static const char machine_file[] = "node_id = 1\ndata_dir = \"/d/\"\ndatabase = \"dbname=x\"\n"
                                   "client_listen = \"0.0.0.0:7101\"\nhttp_listen = 7301\n"
                                   "redis_plain_listen = 6379\n"
                                   "node \"1\" { peer = \"h1:7201\" client = \"h1:7101\" }\n"
                                   "node \"2\" { peer = \"h1:7202\" client = \"h1:7102\" }\n"
                                   "node \"3\" { peer = \"h3:7201\" client = \"h3:7101\" }\n";

static void write_text(const char *path, const char *text)
{
    FILE *file = fopen(path, "w");
    assert_true(file != NULL && fputs(text, file) >= 0 && fclose(file) == 0);
}

static int enter_new_folder(void **state)
{
    char *dir = *state = strdup("/tmp/wbnode-config-XXXXXX");
    assert_true(mkdtemp(dir) != NULL && chdir(dir) == 0);
    write_text("a.conf", machine_file);
    write_text("a-5.conf", "node_id = 5\ndata_dir = \"/own\"\ndatabase = \"dbname=x\"\n");
    return 0;
}

static int leave_folder(void **state)
{
    int result = unlink("a.conf") | unlink("a-5.conf") | chdir("/") | rmdir(*state);
    free(*state);
    return result;
}

static struct config instance(const char *name)
{
    struct config c;
    char errmsg[512];
    if (config_load_instance("a.conf", name, &c, errmsg, sizeof errmsg) != STATUS_OK) {
        fail_msg("%s", errmsg);
    }
    return c;
}

TEST_WITH(new_instance_joins_through_the_first_node_and_gets_ports_of_its_own, enter_new_folder, leave_folder)
{
    struct config c = instance("4");
    assert_int_equal(c.node_id, 4);
    assert_string_equal(c.data_dir, "/d-4");
    assert_string_equal(c.join, "h1:7201");
    assert_int_equal(c.n_nodes, 0);
    assert_string_equal(c.advice[c.n_advice - 1],
        "limits.memory_max is not set, and its default suits one node "
        "on a machine: set it to this node's share");
    static struct cluster_nodes list;
    cluster_nodes_insert(&list, 4, "h1:7204", "h1:7104", NULL);
    assert_false(config_set_nodes(&c, &list));
    assert_string_equal(config_listen_address(&c, CONFIG_PEER), "h1:7204");
    assert_string_equal(config_listen_address(&c, CONFIG_CLIENT), "0.0.0.0:7104");
    assert_string_equal(config_listen_address(&c, CONFIG_HTTP), "127.0.0.1:7305");
    assert_null(config_listen_address(&c, CONFIG_REDIS_PLAIN));
    config_deinit(&c);
}

TEST_WITH(instance_with_a_node_section_keeps_the_sections, enter_new_folder, leave_folder)
{
    struct config c = instance("2");
    assert_int_equal(c.n_nodes, 3);
    assert_null(c.join);
    assert_string_equal(config_listen_address(&c, CONFIG_CLIENT), "0.0.0.0:7102");
    config_deinit(&c);
}

TEST_WITH(own_file_of_an_instance_is_taken_as_it_is, enter_new_folder, leave_folder)
{
    struct config c = instance("5");
    assert_string_equal(c.path, "a-5.conf");
    assert_string_equal(c.data_dir, "/own");
    config_deinit(&c);
}

TEST_WITH(instances_that_cannot_share_the_file_are_refused, enter_new_folder, leave_folder)
{
    static const char *const rows[][2] = {{"1", "own node_id"}, {"60000", "above 65535"},
        {"04", "a-04.conf: cannot be read"}, {"x", "a-x.conf: cannot be read"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct config c;
        char errmsg[512];
        assert_int_not_equal(
            config_load_instance("a.conf", rows[i][0], &c, errmsg, sizeof errmsg), STATUS_OK);
        assert_non_null(strstr(errmsg, rows[i][1]));
    }
}
