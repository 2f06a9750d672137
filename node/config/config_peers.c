/* The section `peers`, with its defaults from the section `tls`. No message shows a value that could be a
 * secret in the wrong place. */
#include <stdio.h>
#include <string.h>

#include "node/config/config_internal.h"

static const char *const secret_options[PEER_SECRETS_MAX] = {"secret", "second_secret"};

static bool is_one_of(const char *text, const char *a, const char *b, const char *c)
{
    return strcmp(text, a) == 0 || strcmp(text, b) == 0 || strcmp(text, c) == 0;
}

static int parse_peers_option(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    /* libconfuse calls this for each item of a list, so look for a duplicate only at the first item. */
    if (opt->nvalues <= 1 && config_given_twice(cfg, opt)) {
        return -1;
    }
    text = config_resolve_secret(cfg, opt, text);
    if (text == NULL) {
        return -1;
    }
    size_t len = strlen(text);
    if (strstr(opt->name, "secret") != NULL && (len < PEER_SECRET_BYTES_MIN || len > PEER_SECRET_BYTES_MAX)) {
        return config_refuse(cfg, "%s must have %d to %d bytes: make one with openssl rand -hex 32",
            opt->name, PEER_SECRET_BYTES_MIN, PEER_SECRET_BYTES_MAX);
    }
    if (strcmp(opt->name, "accept") == 0 && !is_one_of(text, "secret", "certificate", "none")) {
        return config_refuse(
            cfg, "accept must be a list of secret, certificate and none, such as {secret, none}");
    }
    if (strcmp(opt->name, "tls_mode") == 0 && !is_one_of(text, "off", "optional", "required")) {
        return config_refuse(cfg, "tls_mode must be off, optional or required");
    }
    /* Refuse wildcards, including a leading dot: to OpenSSL that means any name in the domain. */
    if (strcmp(opt->name, "certificate_name") == 0 && (len > PEER_NAME_BYTES_MAX || strspn(text, ".*") > 0)) {
        return config_refuse(
            cfg, "certificate_name must be one DNS name of at most %d bytes", PEER_NAME_BYTES_MAX);
    }
    *(const char **)result = text;
    if (len == 0) {
        return config_refuse(cfg, "%s is empty: give it a value, or leave it out", opt->name);
    }
    return 0;
}

size_t config_peers_options(cfg_opt_t *opts)
{
    const cfg_opt_t all[] = {
        CFG_STR_CB("secret", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("second_secret", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("secret_file", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("second_secret_file", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_LIST_CB("accept", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("tls_mode", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("certificate", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("key", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("ca", NULL, CFGF_NONE, parse_peers_option),
        CFG_STR_CB("certificate_name", NULL, CFGF_NONE, parse_peers_option),
    };
    memcpy(opts, all, sizeof all);
    return sizeof all / sizeof all[0];
}

struct peers_source {
    struct config_reader *reader;
    cfg_t *peers, *tls; /* NULL: not in the file */
    int line;
};

static const char *text_or(cfg_t *section, const char *name, const char *otherwise)
{
    const char *text = section != NULL ? cfg_getstr(section, name) : NULL;
    return text != NULL ? text : otherwise;
}

static bool read_peers_tls(const struct peers_source *s, enum tls_mode standard, struct peer_trust *out)
{
    const char *mode = text_or(s->peers, "tls_mode", tls_mode_name(standard));
    const struct tls_files files = {
        .certificate = text_or(s->peers, "certificate", text_or(s->tls, "certificate", NULL)),
        .key = text_or(s->peers, "key", text_or(s->tls, "key", NULL)),
        .ca = text_or(s->peers, "ca", text_or(s->tls, "ca", NULL)),
    };
    if (strcmp(mode, "off") == 0) {
        /* With a certificate, demand an explicit tls_mode: the operator probably expects TLS. */
        if (text_or(s->peers, "tls_mode", NULL) == NULL && text_or(s->peers, "certificate", NULL) != NULL) {
            return config_error(
                s->reader, s->line, "peers: tls_mode is missing: it must be off, optional or required");
        }
        return true;
    }
    if (files.certificate == NULL || files.key == NULL || files.ca == NULL) {
        return config_error(s->reader, s->line,
            "peers: tls_mode %s needs certificate, key and ca, here or in section tls", mode);
    }
    char why[2 * TLS_ERROR_BYTES];
    out->tls = tls_context_create(&files, why, sizeof why);
    if (out->tls == NULL) {
        return config_error(s->reader, s->line, "peers: %s", why);
    }
    config_check_validity(s->reader, s->line, files.certificate, tls_context_validity(out->tls));
    out->requires_tls = strcmp(mode, "required") == 0;
    snprintf(
        out->certificate_name, sizeof out->certificate_name, "%s", text_or(s->peers, "certificate_name", ""));
    return true;
}

static bool lists_proof(cfg_t *peers, enum peer_proof proof)
{
    for (unsigned i = 0; i < cfg_size(peers, "accept"); i++) {
        if (strcmp(cfg_getnstr(peers, "accept", i), peer_proof_name(proof)) == 0) {
            return true;
        }
    }
    return false;
}

/* Decide how peers may authenticate: as `accept` lists, or else by the secret if there is one, or else by
 * certificate if TLS is on. */
static bool read_accepted_proofs(const struct peers_source *s, struct peer_trust *out)
{
    if (s->peers == NULL || (cfg_getopt(s->peers, "accept")->flags & CFGF_MODIFIED) == 0) {
        out->accepts_secret = out->n_keys > 0;
        out->accepts_certificate = out->n_keys == 0 && out->tls != NULL;
        out->requires_proof = out->n_keys > 0 || out->requires_tls;
        return true;
    }
    out->accepts_secret = lists_proof(s->peers, PEER_PROOF_SECRET);
    out->accepts_certificate = lists_proof(s->peers, PEER_PROOF_CERTIFICATE);
    out->requires_proof = !lists_proof(s->peers, PEER_PROOF_NONE);
    if (out->accepts_secret && out->n_keys == 0) {
        return config_error(s->reader, s->line, "peers: accept lists secret, but no secret is given");
    }
    if (out->accepts_certificate && out->tls == NULL) {
        return config_error(
            s->reader, s->line, "peers: accept lists certificate, but TLS is off: set tls.mode");
    }
    if (cfg_size(s->peers, "accept") == 0) {
        return config_error(s->reader, s->line, "peers: accept is empty: list secret, certificate or none");
    }
    return true;
}

bool config_read_peers(struct config_reader *reader, cfg_t *cfg, struct config *out)
{
    if (cfg_size(cfg, "peers") > 1) {
        return config_error(reader, cfg_getnsec(cfg, "peers", 1)->line, "section peers is given twice");
    }
    struct peers_source s = {
        .reader = reader, .peers = cfg_getnsec(cfg, "peers", 0), .tls = cfg_getnsec(cfg, "tls", 0)};
    if (s.peers != NULL) {
        s.line = s.peers->line;
    } else if (s.tls != NULL) {
        s.line = s.tls->line;
    } else {
        s.line = cfg->line;
    }
    for (size_t i = 0; i < PEER_SECRETS_MAX; i++) {
        char *secret = NULL;
        if (s.peers != NULL && !config_get_secret(reader, s.peers, secret_options[i], &secret)) {
            return false;
        }
        if (secret != NULL) {
            peer_trust_add_secret(&out->peers, bytes_from_text(secret));
        }
    }
    if (!read_peers_tls(&s, out->tls.mode, &out->peers) || !read_accepted_proofs(&s, &out->peers)) {
        return false;
    }
    char why[TLS_ERROR_BYTES];
    const char *address = out->n_nodes > 0 ? config_self(out)->peer : NULL;
    if (!peer_trust_accepts_itself(&out->peers, address, why, sizeof why)) {
        config_warn(reader, s.line, "peers: " CONFIG_PEERS_REFUSE, why);
    }
    return true;
}
