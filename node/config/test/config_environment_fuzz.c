/* Any bytes as variables, beside a valid environment. The input is divided at each zero byte; the first byte
 * of a part chooses the beginning of a variable, and the others follow it. No error shows a secret, and no
 * value of data_dir changes anything else. */
#include <stdlib.h>
#include <string.h>

#include "node/config/config.h"
#include "proto/base/buf.h"
#include "proto/base/check.h"

#define SECRET "0123456789abcdef0123456789abcdef"

static const char *const beginnings[] = {"WBNODE_DATA_DIR=/", "WBNODE_", "WBNODE_NODES=", "WBNODE_NODES=a,b,",
    "WBNODE_NODE_", "WBNODE_NODE_1_PEER=", "WBNODE_USER_",
    "WBNODE_USER_A_RIGHTS=", "WBNODE_USER_A_PREFIXES=", "WBNODE_USER_A_PASSWORD=" SECRET,
    "WBNODE_PEERS_SECRET=" SECRET, "WBNODE_PEERS_SECERT=" SECRET,
    "WBNODE_PEERS_ACCEPT=", "WBNODE_LIMITS_MEMORY_MAX=", "WBNODE_HTTP_LISTEN=", "WBNODE_PORT"};
enum { BEGINNINGS = sizeof beginnings / sizeof beginnings[0], PARTS_MAX = 8, FIXED = 2 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    /* Other settings name files, which must not be opened at random. */
    static const char *const left_out[] = {"FILE", "TLS", "DATABASE", "CERTIFICATE", SECRET};
    for (size_t i = 0; i < sizeof left_out / sizeof left_out[0]; i++) {
        if (size > 0 && memmem(data, size, left_out[i], strlen(left_out[i])) != NULL) {
            return 0;
        }
    }
    char id[] = "WBNODE_NODE_ID=1", database[] = "WBNODE_DATABASE=password=" SECRET;
    char *environment[FIXED + PARTS_MAX + 1] = {id, database};
    size_t n = 0;
    for (size_t at = 0; at < size && n < PARTS_MAX; n++) {
        const char *beginning = beginnings[n == 0 ? 0 : data[at++] % BEGINNINGS];
        size_t len = strnlen((const char *)data + at, size - at);
        struct buf entry = {0};
        buf_append(&entry, beginning, strlen(beginning));
        buf_append(&entry, data + at, len);
        buf_append_u8(&entry, '\0');
        environment[FIXED + n] = (char *)entry.data;
        at += len + 1;
    }
    struct config config;
    char errmsg[1024] = "";
    if (config_load_environment(environment, &config, errmsg, sizeof errmsg) == STATUS_OK) {
        CHECK(strcmp(config.data_dir, strchr(environment[FIXED], '=') + 1) == 0);
        CHECK(n > 1 || config.n_keys == FIXED + 1);
        config_deinit(&config);
    } else {
        CHECK(n != 1);
        CHECK(strncmp(errmsg, "WBNODE_", strlen("WBNODE_")) == 0 && strstr(errmsg, SECRET) == NULL);
    }
    for (size_t i = 0; i < n; i++) {
        free(environment[FIXED + i]);
    }
    return 0;
}
