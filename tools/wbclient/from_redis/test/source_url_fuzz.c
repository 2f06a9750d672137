/* Any bytes can be parsed as a URL, and any password comes back from its percent-encoding. */
#include <string.h>

#include "proto/base/buf.h"
#include "proto/base/check.h"
#include "tools/wbclient/from_redis/source_url.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct source_url url;
    if (source_url_parse(bytes_of(data, size), &url) == NULL) {
        CHECK(source_url_has_scheme(bytes_of(data, size)));
        CHECK(url.address.host[0] != '\0' && strpbrk(url.address.host, "@/?") == NULL);
        CHECK(url.address.port_number != 0 && url.database >= SOURCE_ALL_DATABASES);
    }
    struct buf text = {0};
    buf_printf(&text, "rediss://ann:");
    for (size_t i = 0; i < size; i++) {
        buf_printf(&text, data[i] == '%' || data[i] % 2 == 0 ? "%%%02x" : "%c", data[i]);
    }
    buf_printf(&text, "@[::1]/12");
    bool fits = size < SOURCE_LOGIN_BYTES && (size == 0 || memchr(data, 0, size) == NULL);
    CHECK((source_url_parse(buf_bytes(&text), &url) == NULL) == fits);
    if (fits) {
        CHECK(
            bytes_equal(bytes_from_text(url.password), bytes_of(data, size)) && strcmp(url.user, "ann") == 0);
        CHECK(url.tls && url.database == 12 && url.address.port_number == 6379);
        CHECK(strcmp(url.address.host, "::1") == 0);
    }
    buf_deinit(&text);
    return 0;
}
