#include "node/http_port/page.h"

#include <openssl/evp.h>
#include <openssl/sha.h>
#include <string.h>

extern const unsigned char page_text[]; /* from page/embed.cmake; it ends with a 0 */

/* Append a Content-Security-Policy @directive with the SHA-256 of the page's text between the two tags, so
 * that the browser accepts that inline script or style. */
static void page_allow(const char *directive, const char *begin_tag, const char *end_tag, struct buf *out)
{
    const char *begin = strstr((const char *)page_text, begin_tag) + strlen(begin_tag);
    uint8_t hash[SHA256_DIGEST_LENGTH], text[2 * SHA256_DIGEST_LENGTH];
    SHA256((const uint8_t *)begin, (size_t)(strstr(begin, end_tag) - begin), hash);
    EVP_EncodeBlock(text, hash, sizeof hash);
    buf_printf(out, "%s 'sha256-%s'; ", directive, text);
}

void page_write(struct buf *headers, struct buf *body)
{
    buf_printf(headers, "Content-Security-Policy: default-src 'none'; ");
    page_allow("script-src", "<script>", "</script>", headers);
    page_allow("style-src", "<style>", "</style>", headers);
    buf_printf(headers, "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
                        "frame-ancestors 'none'; require-trusted-types-for 'script'\r\n");
    buf_append(body, page_text, strlen((const char *)page_text));
}
