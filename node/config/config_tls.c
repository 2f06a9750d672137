/* The section `tls`. Its files are read with the configuration, so that --check and a reload find their
 * mistakes like any other. */
#include <string.h>

#include "node/config/config_internal.h"
#include "proto/base/clock.h"
#include "proto/tls/tls_stream.h"

static int parse_tls_mode(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    for (enum tls_mode mode = TLS_OFF; mode <= TLS_REQUIRED; mode++) {
        if (strcmp(text, tls_mode_name(mode)) == 0) {
            *(long *)result = mode;
            return config_given_twice(cfg, opt) ? -1 : 0;
        }
    }
    return config_refuse(
        cfg, "%s must be off, optional or required, not \"%s\"", opt->name, config_shown(text));
}

static int parse_tls_path(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    if (text[0] == '\0') {
        return config_refuse(cfg, "%s must be the path of a PEM file, and is empty", opt->name);
    }
    *(const char **)result = text;
    return config_given_twice(cfg, opt) ? -1 : 0;
}

size_t config_tls_options(cfg_opt_t *opts)
{
    const cfg_opt_t all[] = {
        CFG_INT_CB("mode", TLS_OFF, CFGF_NODEFAULT, parse_tls_mode),
        CFG_INT_CB("client_certificates", TLS_OFF, CFGF_NONE, parse_tls_mode),
        CFG_STR_CB("certificate", NULL, CFGF_NONE, parse_tls_path),
        CFG_STR_CB("key", NULL, CFGF_NONE, parse_tls_path),
        CFG_STR_CB("ca", NULL, CFGF_NONE, parse_tls_path),
    };
    memcpy(opts, all, sizeof all);
    return sizeof all / sizeof all[0];
}

/* This is only a warning, because a node that is restarted must not stay down for an expired certificate. */
void config_check_validity(
    struct config_reader *reader, int line, const char *path, struct tls_validity valid)
{
    char time[TLS_TIME_BYTES];
    int64_t now_s = (int64_t)(clock_wall_ms() / 1000);
    if (now_s >= valid.until_s) {
        config_warn(reader, line, "tls: the certificate %s, or its CA's, expired at %s: renew it", path,
            tls_time_text(valid.until_s, time));
    } else if (now_s < valid.from_s) {
        config_warn(reader, line,
            "tls: the certificate %s, or its CA's, is not valid before %s: check the clock", path,
            tls_time_text(valid.from_s, time));
    }
}

/* Try a handshake as a client that trusts `ca`. A failure gives only advice, because real clients may trust
 * other CAs, such as the system's. But warn if even a client that trusts the certificate itself refuses it:
 * then every client will. */
static void check_as_client(
    struct config_reader *reader, int line, const char *path, struct tls_context *context)
{
    char why[TLS_ERROR_BYTES], why_not_trusting[TLS_ERROR_BYTES];
    if (tls_stream_rehearse(context, context, TLS_OFF, why)) {
        return;
    }
    struct tls_context *trusting =
        tls_context_create(&(struct tls_files){.ca = path}, why_not_trusting, sizeof why_not_trusting);
    if (trusting != NULL && !tls_stream_rehearse(trusting, context, TLS_OFF, why_not_trusting)) {
        config_warn(reader, line, "tls: clients would refuse %s: %s", path, why_not_trusting);
    } else {
        config_advise(reader, line, "tls: clients that trust only ca would refuse %s: %s", path, why);
    }
    tls_context_unref(trusting);
}

bool config_read_tls(struct config_reader *reader, cfg_t *cfg, struct tls_policy *out)
{
    if (cfg_size(cfg, "tls") == 0) {
        return true;
    }
    if (cfg_size(cfg, "tls") > 1) {
        return config_error(reader, cfg_getnsec(cfg, "tls", 1)->line, "section tls is given twice");
    }
    cfg_t *tls = cfg_getnsec(cfg, "tls", 0);
    struct tls_files files = {
        .certificate = cfg_getstr(tls, "certificate"),
        .key = cfg_getstr(tls, "key"),
        .ca = cfg_getstr(tls, "ca"),
    };
    enum tls_mode client_certificates = (enum tls_mode)cfg_getint(tls, "client_certificates");
    if (cfg_size(tls, "mode") == 0) {
        /* With any other option, demand an explicit mode: the operator probably expects TLS. */
        if (files.certificate != NULL || files.key != NULL || files.ca != NULL ||
            client_certificates != TLS_OFF) {
            return config_error(
                reader, tls->line, "tls: mode is missing: it must be off, optional or required");
        }
        return true;
    }
    out->mode = (enum tls_mode)cfg_getint(tls, "mode");
    if (out->mode == TLS_OFF) {
        return true;
    }
    if (files.certificate == NULL || files.key == NULL || files.ca == NULL) {
        return config_error(reader, tls->line,
            "tls: mode %s needs certificate, key and ca; docs/operate/tls.md shows how to make them",
            tls_mode_name(out->mode));
    }
    char why[2 * TLS_ERROR_BYTES];
    out->client_certificates = client_certificates;
    out->context = tls_context_create(&files, why, sizeof why);
    if (out->context == NULL) {
        return config_error(reader, tls->line, "tls: %s", why);
    }
    config_check_validity(reader, tls->line, files.certificate, tls_context_validity(out->context));
    check_as_client(reader, tls->line, files.certificate, out->context);
    return true;
}
