/* The commands of wbclient. commands.c has the table of all commands, with their help. */
#ifndef WB_TOOLS_WBCLIENT_COMMANDS_H
#define WB_TOOLS_WBCLIENT_COMMANDS_H

#include "proto/base/bytes.h"
#include "tools/wbclient/batch.h"

/* The parsed form of a command on one key. The caller zeroes it and sets `flushed`. */
struct plan {
    bool flushed;         /* --flushed: a write waits until PostgreSQL has it */
    struct key_call call; /* borrows the words */
    char problem[256];    /* why the words are invalid */
};

struct command {
    const char *name;
    const char *arguments;
    const char *summary; /* one line */
    const char *details; /* more lines, or NULL */
    size_t args_min;
    size_t args_max;
    /* Run the command. @args are the words behind its name, each followed by a 0 byte that its `len` does not
     * count. Returns an exit code; errors have been printed. */
    int (*run)(struct session *s, const struct bytes *args, size_t n);
    /* Set instead of `run` for a command on one key, so that a pipe can batch it. Parses @args into @p and
     * prints nothing. Returns false with p->problem set. */
    bool (*plan)(struct plan *p, const struct bytes *args, size_t n);
    bool each; /* every argument is a key, and `plan` is called once for each */
    /* For commands with `run`; called if some of @args look like wbclient's options. Returns true if these
     * words are arguments all the same, like the key in `mget --json`. If NULL, they are always options. */
    bool (*takes)(const struct bytes *args, size_t n);
    bool offline; /* do not connect before `run`; the command connects if it needs to */
};

/* command_line.c */

/* Run one command: words[0] is its name. Returns an exit code. */
int command_run(struct session *s, const struct bytes *words, size_t n);
/* Like command_run, but only check the words and report mistakes; do not run the command. */
int command_check(struct session *s, const struct bytes *words, size_t n);
/* If the words are one valid call on one key, without wbclient's options, parse them into @p and return true.
 * Prints nothing. */
bool command_plan(struct plan *p, const struct bytes *words, size_t n);
/* Set s->deadline_ms. Returns an exit code. */
int command_set_deadline(struct session *s, struct bytes word);
bool command_takes_any(const struct bytes *args, size_t n);
bool command_takes_pairs(const struct bytes *args, size_t n);

/* commands.c */

/* Returns NULL if no command has this name. Ignores case. */
const struct command *command_find(struct bytes name);
int command_report_unknown(struct session *s, struct bytes name);
int command_help(struct session *s, const struct bytes *args, size_t n);
/* Row @i of the table, or NULL if @i is past the end. */
const struct command *command_at(size_t i);

/* commands_key.c: on one key */
bool plan_get(struct plan *p, const struct bytes *args, size_t n);
bool plan_set(struct plan *p, const struct bytes *args, size_t n);
bool plan_getdel(struct plan *p, const struct bytes *args, size_t n);
bool plan_incr(struct plan *p, const struct bytes *args, size_t n);
bool plan_decr(struct plan *p, const struct bytes *args, size_t n);
bool plan_append(struct plan *p, const struct bytes *args, size_t n);
bool plan_delif(struct plan *p, const struct bytes *args, size_t n);
bool plan_expire(struct plan *p, const struct bytes *args, size_t n);
bool plan_pexpire(struct plan *p, const struct bytes *args, size_t n);
bool plan_persist(struct plan *p, const struct bytes *args, size_t n);
bool plan_ttl(struct plan *p, const struct bytes *args, size_t n);
bool plan_type(struct plan *p, const struct bytes *args, size_t n);
bool plan_strlen(struct plan *p, const struct bytes *args, size_t n);
bool plan_inspect(struct plan *p, const struct bytes *args, size_t n);
bool plan_del(struct plan *p, const struct bytes *args, size_t n);
bool plan_exists(struct plan *p, const struct bytes *args, size_t n);
/* Set the kind, key, level and `show` of p->call. Returns true. */
bool plan_call(struct plan *p, enum wbcache_op_kind kind, struct bytes key,
    int (*show)(struct session *s, const struct key_call *call));
/* Set p->problem. Returns false. */
bool plan_refuse(struct plan *p, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* key_call_show prints the result or the failure of @call. key_call_run executes @call first. Both return an
 * exit code. */
int key_call_show(struct session *s, const struct key_call *call);
int key_call_run(struct session *s, struct key_call *call);
/* The `show` of all calls that read a value. */
int key_call_show_value(struct session *s, const struct key_call *call);
/* A new JSON object with the fields that --json prints for every write. */
json_t *key_call_write_json(const struct wbcache_result *r);

/* commands_hash.c: on the fields of one key */
bool plan_hget(struct plan *p, const struct bytes *args, size_t n);
bool plan_hgetall(struct plan *p, const struct bytes *args, size_t n);
bool plan_members(struct plan *p, const struct bytes *args, size_t n);
bool plan_hset(struct plan *p, const struct bytes *args, size_t n);
bool plan_hdel(struct plan *p, const struct bytes *args, size_t n);
bool plan_hincr(struct plan *p, const struct bytes *args, size_t n);
bool plan_add(struct plan *p, const struct bytes *args, size_t n);
bool plan_xadd(struct plan *p, const struct bytes *args, size_t n);

/* commands_many.c: on several keys */
bool scan_takes(const struct bytes *args, size_t n);
int command_mget(struct session *s, const struct bytes *args, size_t n);
int command_mset(struct session *s, const struct bytes *args, size_t n);
int command_mdel(struct session *s, const struct bytes *args, size_t n);
int command_forget(struct session *s, const struct bytes *args, size_t n);
int command_scan(struct session *s, const struct bytes *args, size_t n);

/* flush.c, quarantine*.c, erase.c, key_status.c, verify.c, upgrade.c: for operators */
int command_flush(struct session *s, const struct bytes *args, size_t n);
int command_quarantine(struct session *s, const struct bytes *args, size_t n);
int command_quarantine_retry(struct session *s, const struct bytes *args, size_t n);
int command_quarantine_drop(struct session *s, const struct bytes *args, size_t n);
bool quarantine_takes(const struct bytes *args, size_t n);
int command_erase(struct session *s, const struct bytes *args, size_t n);
int command_key_status(struct session *s, const struct bytes *args, size_t n);
int command_verify(struct session *s, const struct bytes *args, size_t n);
int command_maps(struct session *s, const struct bytes *args, size_t n);
int command_upgrade(struct session *s, const struct bytes *args, size_t n);

/* node.c, node_wait.c, recover.c, scale.c */
int command_node(struct session *s, const struct bytes *args, size_t n);
int command_ready(struct session *s, const struct bytes *args, size_t n);
int command_recover(struct session *s, const struct bytes *args, size_t n);
int command_scale(struct session *s, const struct bytes *args, size_t n);

/* import.c, export.c */
int command_import(struct session *s, const struct bytes *args, size_t n);
int command_export(struct session *s, const struct bytes *args, size_t n);
int command_warm(struct session *s, const struct bytes *args, size_t n);

/* top/top.c */
int command_top(struct session *s, const struct bytes *args, size_t n);

/* status.c */
int command_status(struct session *s, const struct bytes *args, size_t n);
int command_lag(struct session *s, const struct bytes *args, size_t n);
/* Whether the cluster is down: an earlier call got no answer, and no group has a ready leader now. Asks the
 * nodes only if there was such a call. */
bool status_cluster_is_away(struct session *s);

#endif
