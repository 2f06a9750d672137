/* The options of `import --from`, its steps, and its report. source.h finds the servers, mirror.h reads their
 * keys, and import_writer.h writes them. */
#include "tools/wbclient/from_redis/import_redis.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/key_database.h"
#include "proto/login.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/from_redis/mirror.h"
#include "tools/wbclient/output.h"

/* The build makes this from the nodes' table of commands (node/redis_port/commands/redis_names.c). Each row
 * has a name, and why the command is not supported, or NULL if it is. A row without a name is the last. */
extern const char *const redis_command_names[][2];

struct redis_import {
    struct session *s;
    const char *url, *match, *into, *password_file;
    struct tls_files tls_files;
    struct source source;
    struct import_writer writer;
    struct mirror mirror;
    bool source_written;
};

/* ---- RDB files ---- */

static bool rdb_begins(struct bytes head)
{
    return bytes_begin_with(head, bytes_from_text("REDIS00")) ||
           bytes_begin_with(head, bytes_from_text("VALKEY0"));
}

static bool rdb_is_at(const char *path)
{
    const char *dot = strrchr(path, '.');
    if (dot != NULL && strcasecmp(dot, ".rdb") == 0) {
        return true;
    }
    struct stat info;
    int fd = stat(path, &info) == 0 && S_ISREG(info.st_mode) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) {
        return false;
    }
    char head[8];
    bool is_rdb = read(fd, head, sizeof head) == sizeof head && rdb_begins(bytes_of(head, sizeof head));
    close(fd);
    return is_rdb;
}

bool import_redis_explain_rdb(struct session *s, const char *path, struct bytes first_line)
{
    if (path != NULL ? !rdb_is_at(path) : !rdb_begins(first_line)) {
        return false;
    }
    char *folder = xstrdup(path != NULL ? path : "dump.rdb"), *name = xstrdup(folder);
    session_fail(s, WBCACHE_INVALID,
        "this is an RDB file. Let a Redis that is at least as new serve it, and import from there:\n"
        "  redis-server --bind 127.0.0.1 --port 6390 --save '' --dir '%s' --dbfilename '%s' &\n"
        "  wbclient import --from redis://127.0.0.1:6390",
        dirname(folder), basename(name));
    free(folder);
    free(name);
    return true;
}

/* ---- Options ---- */

static bool word_has_from(struct bytes word)
{
    return bytes_begin_with(word, bytes_from_text("--from="));
}

/* Such as a mistyped option with a URL. The messages about files would repeat the password. */
static bool word_may_have_password(struct bytes word)
{
    const char *scheme_end = strstr((const char *)word.data, "://");
    return scheme_end != NULL && strchr(scheme_end, '@') != NULL;
}

bool import_redis_is_meant(const struct bytes *args, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (args_is(args[i], "--from") || word_has_from(args[i]) || source_url_has_scheme(args[i]) ||
            (word_may_have_password(args[i]) && (i == 0 || !args_is(args[i - 1], "--pattern")))) {
            return true;
        }
    }
    return false;
}

/* The variable that takes the value of the option @name, or NULL. */
static const char **redis_option_text(struct redis_import *im, struct bytes name)
{
    const struct {
        const char *name;
        const char **text;
    } options[] = {{"--from", &im->url}, {"--match", &im->match}, {"--into", &im->into},
        {"--from-password-file", &im->password_file}, {"--from-tls-ca", &im->tls_files.ca},
        {"--from-tls-cert", &im->tls_files.certificate}, {"--from-tls-key", &im->tls_files.key},
        {"--from-tls-server-name", &im->source.access.server_name}};
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        if (args_is(name, options[i].name)) {
            return options[i].text;
        }
    }
    return NULL;
}

static int redis_parse_words(struct redis_import *im, const struct bytes *args, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const char *word = (const char *)args[i].data, **text = redis_option_text(im, args[i]);
        if (text != NULL && i + 1 < n) {
            *text = (const char *)args[++i].data;
        } else if (args_is(args[i], "--dry-run")) {
            im->writer.dry_run = true;
        } else if (args_is(args[i], "--prune")) {
            im->writer.prune = true;
        } else if (im->url == NULL && (word_has_from(args[i]) || source_url_has_scheme(args[i]))) {
            im->url = word_has_from(args[i]) ? strchr(word, '=') + 1 : word;
        } else if (args_is(args[i], "--pattern")) {
            return session_usage(im->s, "import: --pattern is for files; choose keys with --match 'cart:*'");
        } else {
            /* A password may follow a colon. */
            return session_usage(im->s, "import: \"%.*s\" %s; see help import", (int)strcspn(word, ":="),
                word, text != NULL ? "needs a value" : "does not go with --from");
        }
    }
    return im->url != NULL ? EXIT_DONE : session_usage(im->s, "import: --from needs a URL; see help import");
}

/* Returns NULL, or what is wrong. */
static const char *redis_check_options(struct redis_import *im)
{
    const struct source_access *a = &im->source.access;
    struct mirror *mirror = &im->mirror;
    uint64_t into;
    mirror->match = bytes_from_text(im->match != NULL ? im->match : "*");
    mirror->into = SOURCE_ALL_DATABASES;
    if (im->into != NULL) {
        if (!args_number(bytes_from_text(im->into), KEY_DATABASES - 1, &into) ||
            a->url.database == SOURCE_ALL_DATABASES) {
            return "--into takes a number from 0 to 15, and needs a URL with a database: redis://HOST/20";
        }
        mirror->into = (int)into;
    }
    const char *match = (const char *)mirror->match.data;
    if (im->writer.prune && strcmp(match + strcspn(match, "*?[\\"), "*") != 0) {
        return "with --prune, --match takes only a prefix and a star, such as 'cart:*'";
    }
    const struct tls_files *files = &im->tls_files;
    if (!a->url.tls &&
        (files->ca != NULL || files->certificate != NULL || files->key != NULL || a->server_name != NULL)) {
        return "the options --from-tls-* need a URL that begins with rediss://";
    }
    return NULL;
}

/* Take the password from the file, or else from the URL, or else from the variable of redis-cli. Returns
 * NULL, or what is wrong with the file. */
static const char *redis_find_password(struct redis_import *im)
{
    struct source_url *url = &im->source.access.url;
    const char *variable = getenv("REDISCLI_AUTH");
    bool has_variable = variable != NULL && variable[0] != '\0';
    if (url->may_be_user && (im->password_file != NULL || has_variable)) {
        memcpy(url->user, url->password, sizeof url->user);
        url->password[0] = '\0';
    }
    if (im->password_file == NULL) {
        if (url->password[0] == '\0' && has_variable) {
            snprintf(url->password, sizeof url->password, "%s", variable);
        }
        return NULL;
    }
    char text[PASSWORD_TEXT_BYTES_MAX + 1];
    FILE *file = fopen(im->password_file, "re");
    if (file == NULL) {
        return strerror(errno);
    }
    size_t n = fread(text, 1, sizeof text, file);
    const char *problem =
        ferror(file) ? strerror(errno) : login_parse_password(bytes_of(text, n), url->password);
    fclose(file);
    return problem;
}

/* Returns an exit code. */
static int redis_prepare(struct redis_import *im)
{
    struct source_access *a = &im->source.access;
    if (strstr(im->url, "://") == NULL && import_redis_explain_rdb(im->s, im->url, bytes_of(NULL, 0))) {
        return EXIT_FAILED;
    }
    const char *problem = source_url_parse(bytes_from_text(im->url), &a->url);
    if (problem != NULL) {
        return session_usage(im->s, "import: the URL of --from is wrong: %s", problem);
    }
    problem = redis_check_options(im);
    if (problem != NULL) {
        return session_usage(im->s, "import: %s", problem);
    }
    problem = redis_find_password(im);
    if (problem != NULL) {
        return session_usage(im->s, "password file %s: %s", im->password_file, problem);
    }
    if (a->url.tls) {
        char why[TLS_ERROR_BYTES];
        im->tls_files.system_ca = true;
        a->tls = tls_context_create(&im->tls_files, why, sizeof why);
        if (a->tls == NULL) {
            return session_usage(im->s, "%s", why);
        }
    }
    bool needs_cluster = !im->writer.dry_run || im->writer.prune || session_cluster(im->s) != NULL;
    return needs_cluster ? session_connect(im->s) : EXIT_DONE;
}

/* ---- The steps ---- */

/* The keys of a database above 15 were imported under another number, where --prune would not expect them. */
static bool redis_may_prune(struct redis_import *im)
{
    for (size_t i = 0; i < im->source.n_servers; i++) {
        const struct source_server *server = &im->source.servers[i];
        if (im->source.access.url.database == SOURCE_ALL_DATABASES && server->n_databases > 0 &&
            server->databases[server->n_databases - 1].number >= KEY_DATABASES) {
            import_writer_stop(&im->writer, 0, WBCACHE_INVALID,
                "the source has a database above 15, and --prune would delete what --into has made of it: "
                "import each database alone, as redis://HOST/0");
            return false;
        }
    }
    return true;
}

static bool redis_run_steps(struct redis_import *im)
{
    struct import_writer *w = &im->writer;
    if (im->s->cache != NULL) {
        import_writer_learn_cluster(w, 0);
    }
    if (w->stopped_at != 0 || !source_survey(&im->source) || (im->writer.prune && !redis_may_prune(im)) ||
        !mirror_keys(&im->mirror)) {
        return false;
    }
    import_writer_run(w);
    if (w->stopped_at != 0 || !source_confirm(&im->source, &im->source_written)) {
        return false;
    }
    if (im->writer.prune && im->mirror.seen == 0) {
        import_writer_stop(w, 0, WBCACHE_INVALID,
            "the source has no such key, so --prune would delete all: check the URL and --match");
        return false;
    }
    return !im->writer.prune || mirror_prune(&im->mirror);
}

static void redis_run(struct redis_import *im)
{
    struct import_writer *w = &im->writer;
    const struct source_access *a = &im->source.access;
    bool finished = redis_run_steps(im);
    if (im->s->signal != 0) {
        import_writer_stop(w, 0, WBCACHE_IO, "interrupted");
    } else if (!finished) {
        import_writer_stop_by_source(w, a->code, a->problem);
    }
    import_writer_finish(w);
    session_progress_end(im->s);
}

/* ---- The report ---- */

/* The commands that the source has run and the nodes lack: objects with command, calls and maybe why. */
static json_t *redis_lacking_commands(const struct redis_import *im)
{
    json_t *lacking = json_array(), *calls;
    const char *name;
    json_object_foreach(im->source.calls, name, calls)
    {
        size_t i = 0;
        while (redis_command_names[i][0] != NULL && strcmp(redis_command_names[i][0], name) != 0) {
            i++;
        }
        if (redis_command_names[i][0] == NULL || redis_command_names[i][1] != NULL) {
            json_array_append_new(lacking, json_pack("{s:s, s:O, s:s*}", "command", name, "calls", calls,
                                               "why", redis_command_names[i][1]));
        }
    }
    return lacking;
}

static void redis_print_lacking(const json_t *lacking)
{
    puts(json_array_size(lacking) > 0 ? "The source has run commands that are not supported:"
                                      : "All commands that the source has run are supported.");
    for (size_t i = 0; i < json_array_size(lacking); i++) {
        const json_t *row = json_array_get(lacking, i);
        const char *why = json_string_value(json_object_get(row, "why"));
        output_labeled("  ", json_string_value(json_object_get(row, "command")));
        printf(" (calls: %s)%s%s\n",
            human_count((uint64_t)json_integer_value(json_object_get(row, "calls"))).s,
            why != NULL ? ": " : "", why != NULL ? why : "");
    }
}

static void redis_print_notes(const struct redis_import *im)
{
    uint64_t left_out = 0;
    for (size_t i = 0; i < im->source.n_servers; i++) {
        const struct source_server *server = &im->source.servers[i];
        for (size_t k = 0; k < server->n_databases; k++) {
            if (!mirror_includes(&im->mirror, server->databases[k].number)) {
                left_out += server->databases[k].keys;
            }
        }
    }
    if (left_out > 0) {
        session_say(im->s, "note: keys in other databases: %s; a URL without /%d takes all",
            human_count(left_out).s, im->source.access.url.database);
    }
    if (im->s->cache == NULL && im->writer.stopped_at == 0) {
        session_say(im->s, "note: without a cluster, the default limits apply, and no mapping is checked");
    }
    if (im->writer.dry_run && im->writer.stopped_at == 0 && json_object_size(im->source.calls) == 0) {
        session_say(im->s, "note: the source does not tell which commands it has run, so none was checked");
    }
    if (im->source_written && !im->writer.dry_run) {
        session_say(im->s,
            "note: the source was written or saved meanwhile: stop its writers, and repeat with --prune");
    }
}

static void redis_print_report(const struct redis_import *im)
{
    const struct import_writer *w = &im->writer;
    const bool knows_calls = w->stopped_at == 0 && json_object_size(im->source.calls) > 0;
    json_t *lacking = w->dry_run && knows_calls ? redis_lacking_commands(im) : NULL;
    if (im->s->json) {
        session_print_json(json_pack("{s:b, s:b, s:b, s:I, s:I, s:I, s:I, s:I, s:b, s:o*}", "ok",
            w->worst == EXIT_DONE, "dry_run", w->dry_run, "finished", w->stopped_at == 0, "imported",
            (json_int_t)w->imported, "expired", (json_int_t)w->expired, "refused", (json_int_t)w->refused,
            "quarantined", (json_int_t)w->quarantined, "deleted", (json_int_t)w->deleted, "source_written",
            im->source_written, "lacking", lacking));
        return;
    }
    if (lacking != NULL) {
        redis_print_lacking(lacking);
        json_decref(lacking);
    }
    import_writer_print_counts(w);
    if (im->writer.prune) {
        printf("%s %sdeleted\n", human_count(w->deleted).s, w->dry_run ? "would be " : "");
    }
    if (w->stopped_at != 0) {
        puts("STOPPED. The import can be repeated.");
    }
}

int import_redis(struct session *s, const struct bytes *args, size_t n)
{
    struct redis_import *im = xcalloc(1, sizeof *im);
    struct import_writer *w = &im->writer;
    im->s = im->source.access.s = s;
    im->mirror = (struct mirror){.source = &im->source, .writer = w};
    import_writer_init(w, s);
    int result = redis_parse_words(im, args, n);
    if (result == EXIT_DONE) {
        result = redis_prepare(im);
    }
    if (result == EXIT_DONE) {
        session_catch_endings(s);
        redis_run(im);
        if (im->source_written && im->writer.prune && !w->dry_run) {
            w->worst = output_worse(w->worst, EXIT_DIFFERENT);
        }
        redis_print_notes(im);
        redis_print_report(im);
        result = w->stopped_at != 0 || w->refused > 0 ? EXIT_FAILED : w->worst;
    }
    import_writer_deinit(w);
    source_deinit(&im->source);
    free(im);
    return result;
}
