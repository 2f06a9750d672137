/* A hash of the value of each key that a file sets, by which a reload finds the keys that have changed. */
#include <string.h>

#include "node/config/config_internal.h"
#include "proto/base/alloc.h"

static uint64_t hash_values(cfg_opt_t *opt)
{
    uint64_t hash = 0;
    for (unsigned i = 0; i < cfg_opt_size(opt); i++) {
        if (opt->type == CFGT_STR) {
            hash = bytes_hash(bytes_from_text(cfg_opt_getnstr(opt, i)), hash);
        } else {
            long n = opt->type == CFGT_BOOL ? (long)cfg_opt_getnbool(opt, i) : cfg_opt_getnint(opt, i);
            hash = bytes_hash(bytes_of(&n, sizeof n), hash);
        }
    }
    return hash;
}

static void add_keys(const struct load *load, cfg_t *section, struct config *out)
{
    for (cfg_opt_t *opt = section->opts; opt->name != NULL; opt++) {
        if (!config_is_given(load, opt)) {
            continue;
        }
        struct config_key *key = &out->keys[out->n_keys++];
        key->hash = hash_values(opt);
        if (section == load->root) {
            snprintf(key->name, sizeof key->name, "%s", opt->name);
        } else if (section->title == NULL) {
            snprintf(key->name, sizeof key->name, "%s.%s", section->name, opt->name);
        } else {
            snprintf(key->name, sizeof key->name, "%s.%s.%s", section->name, section->title, opt->name);
        }
    }
}

void config_read_keys(const struct load *load, struct config *out)
{
    out->keys = xcalloc(load->n_given, sizeof *out->keys);
    add_keys(load, load->root, out);
    for (cfg_opt_t *opt = load->root->opts; opt->name != NULL; opt++) {
        for (unsigned i = 0; opt->type == CFGT_SEC && i < cfg_opt_size(opt); i++) {
            add_keys(load, cfg_opt_getnsec(opt, i), out);
        }
    }
}

const struct config_key *config_find_key(const struct config *config, const char *name)
{
    for (unsigned i = 0; i < config->n_keys; i++) {
        if (strcmp(config->keys[i].name, name) == 0) {
            return &config->keys[i];
        }
    }
    return NULL;
}
