/* Any bytes as a configuration file: the scan changes nothing but into blanks, and keeps the lines.
 * As the file of a secret: the result is one line. */
#include <stdlib.h>
#include <string.h>

#include "node/config/config_text.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct buf text = {0};
    buf_append(&text, data, size);
    if (config_text_decode(&text)) {
        const char *before = (const char *)text.data;
        char *after = xstrdup(before);
        struct config_findings findings;
        config_text_scan(after, getenv, &findings);
        int lines = 1;
        for (size_t i = 0; i < text.len; i++) {
            CHECK(after[i] == before[i] || (after[i] == ' ' && before[i] != '\n'));
            lines += before[i] == '\n';
        }
        CHECK(findings.syntax.line <= lines && findings.ignored.line <= lines);
        free(after);
    }
    text.len = 0;
    buf_append(&text, data, size);
    if (config_text_trim_secret(&text) == NULL) {
        CHECK(text.len > 0 && strcspn((const char *)text.data, "\r\n") == text.len);
    }
    buf_deinit(&text);
    return 0;
}
