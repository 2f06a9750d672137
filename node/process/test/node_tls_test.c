/* The section `tls`, and what a node says about its certificate. Runs in the certificates' folder. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/process/node_internal.h"
#include "proto/test/test.h"
#include "proto/tls/test/certificates.h"

#define FILES(name)    " certificate = " name ".crt key = " name ".key ca = ca.crt "
#define REQUIRED(name) "mode = required" FILES(name)

static char error[1024];

static enum status load(const char *section, struct config *out)
{
    FILE *file = fopen("conf", "w");
    fprintf(file, "node_id = 1\ndata_dir = data\ndatabase = \"dbname=x\"\ntls { %s }\n", section);
    for (int i = 1; i <= 3; i++) {
        fprintf(file, "node %d { peer = \"127.0.0.1:700%d\" client = \"localhost:710%d\" }\n", i, i, i);
    }
    fclose(file);
    return config_load("conf", out, error, sizeof error);
}

TEST(refuses_a_section_that_would_not_give_tls)
{
    static const char *const cases[][2] = {
        {"mode = on", "conf:4: mode must be off, optional or required"},
        {FILES("node"), "mode is missing"},
        {"client_certificates = required", "mode is missing"},
        {"mode = optional certificate = node.crt", "needs certificate, key and ca"},
        {REQUIRED("missing"), "missing.crt cannot be read"},
        {REQUIRED("node") "mode = off", "mode is given twice"},
        {REQUIRED("node") "} tls {", "section tls is given twice"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct config config;
        assert_int_equal(load(cases[i][0], &config), STATUS_INVALID);
        assert_non_null(strstr(error, cases[i][1]));
    }
}

TEST(warns_once_about_its_certificate)
{
    static const struct {
        int days;
        const char *hosts, *event;
    } cases[] = {
        {31, TEST_LOOPBACK_NAMES, NULL},
        {29, TEST_LOOPBACK_NAMES, "certificate-expires "},
        {-1, TEST_LOOPBACK_NAMES, "certificate-expired "},
        {31, "IP:127.0.0.1", "certificate-lacks-name port=client host=localhost"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        test_certificate_write(
            ".", (struct test_certificate){
                     .name = "own", .issuer = "ca", .hosts = cases[i].hosts, .days = cases[i].days});
        struct config config;
        assert_int_equal(load(REQUIRED("own"), &config), STATUS_OK);
        assert_int_equal(config.warning != NULL, cases[i].days < 0);
        char log[1024] = "";
        struct logger logger = {.out = fmemopen(log, sizeof log, "w"), .level = LOG_WARN};
        struct node *n = calloc(1, sizeof *n);
        n->config = &config;
        n->logger = &logger;
        node_set_tls(n, &config.tls);
        node_check_certificate(n);
        assert_true(cases[i].event != NULL ? strstr(log, cases[i].event) != NULL : log[0] == '\0');
        assert_ptr_equal(strchr(log, '\n'), strrchr(log, '\n'));
        Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
        node_fill_tls_status(n, &status);
        assert_int_equal(status.certificate_expires_soon, cases[i].days < 30);
        node_set_tls(n, &(struct tls_policy){0});
        fclose(logger.out);
        free(n);
        config_deinit(&config);
    }
}

int main(void)
{
    char *dir = test_certificates_create();
    int failed = chdir(dir) != 0 || test_run_all(NULL, NULL) != 0;
    test_certificates_destroy(dir);
    return failed;
}
