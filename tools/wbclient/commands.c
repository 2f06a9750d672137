#include "tools/wbclient/commands.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "proto/base/buf.h"
#include "proto/limits.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/suggest.h"
#include "tools/wbclient/words.h"

/* ---- ping, locate and wait ---- */

static int command_ping(struct session *s, const struct bytes *args, size_t n)
{
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status);
    if (code != WBCACHE_OK) {
        wbcache_status_free(status);
        return output_failure(s, code);
    }
    int nodes = (int)status->n_nodes, answered = 0;
    for (int i = 0; i < nodes; i++) {
        if (status->nodes[i].code == WBCACHE_OK) {
            answered++;
        }
    }
    wbcache_status_free(status);
    if (s->json) {
        session_print_json(json_pack("{s:b, s:i, s:i}", "ok", 1, "nodes", nodes, "answered", answered));
    } else if (answered == nodes) {
        puts("PONG");
    } else {
        printf("PONG from %d of %d nodes; see `wbclient status`\n", answered, nodes);
    }
    return EXIT_DONE;
}

static int command_locate(struct session *s, const struct bytes *args, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        unsigned slot;
        unsigned group;
        int code = wbcache_locate(s->cache, args[i].data, args[i].len, &slot, &group);
        if (code != WBCACHE_OK) {
            return output_failure(s, code);
        }
        if (s->json) {
            json_t *o = json_pack("{s:i, s:i}", "slot", (int)slot, "group", (int)group);
            output_set_bytes(o, "key", args[i]);
            session_print_json(o);
        } else {
            printf("slot %u group %u\n", slot, group);
        }
    }
    return EXIT_DONE;
}

static int command_wait(struct session *s, const struct bytes *args, size_t n)
{
    char *group_end, *index_end;
    const char *group_text = (const char *)args[0].data, *index_text = (const char *)args[1].data;
    unsigned long group = strtoul(group_text, &group_end, 10);
    unsigned long long index = strtoull(index_text, &index_end, 10);

    if (*group_end != '\0' || *index_end != '\0' || group_text[0] < '0' || group_text[0] > '9' ||
        index_text[0] < '0' || index_text[0] > '9' || group > UINT32_MAX) {
        return session_usage(s, "usage: wait GROUP INDEX, as --json shows them with a write");
    }
    uint64_t flushed = 0;
    int code = wbcache_wait(s->cache, (unsigned)group, index, &flushed);
    if (code != WBCACHE_OK && !(code == WBCACHE_NOT_FLUSHED && s->json)) {
        return output_failure(s, code);
    }
    if (s->json) {
        session_print_json(
            json_pack("{s:b, s:I}", "ok", code == WBCACHE_OK, "flushed_index", (json_int_t)flushed));
    } else {
        printf("OK: the flushed index of group %lu is %llu\n", group, (unsigned long long)flushed);
    }
    return session_exit_code(code);
}

/* One row per command: help, usage and the allowed number of arguments. */
/* clang-format off */
static const struct command commands[] = {
    {"get", "KEY [--stale]", "print a key's value",
        "Prints the bytes of the value; a newline follows only on a terminal and in the shell.\n"
        "On a terminal, a value that is not plain text is shown in double quotes, with \\xNN for what\n"
        "cannot be printed. Exit code 1 when there is no such key.\n"
        "--stale reads from the memory of any node; standard error says how old the value may be.",
        1, 2, .plan = plan_get},
    {"set", "KEY VALUE [OPTIONS]", "set a key",
        "OK means that a quorum of the nodes has stored the write; with wbclient --flushed, that it is in\n"
        "PostgreSQL as well. On the command line, the VALUE - means all of standard input.\n"
        "Options, in any order; one condition and one expiry at most:\n"
        "  nx, xx                 only if the key does not exist, only if it exists\n"
        "  if-version N           only if the key has this version (0: does not exist)\n"
        "  ex S, px MS            expire after seconds, milliseconds\n"
        "  exat S, pxat MS        expire at a time since 1970\n"
        "  keepttl                keep the expiry; without it, the expiry is removed\n"
        "  get                    print the previous value\n"
        "Exit code 5 when the condition does not hold; nothing was done then.",
        2, 8, .plan = plan_set},
    {"getdel", "KEY", "print a key's value and delete it",
        "Exit code 1 when there is no such key.",
        1, 1, .plan = plan_getdel},
    {"incr", "KEY [N]", "add N (default 1) to the number in KEY",
        "Prints the sum. A key that does not exist counts as 0. If the value or the sum is not a whole\n"
        "number of 64 bits, that is an error, and nothing is changed.",
        1, 2, .plan = plan_incr},
    {"decr", "KEY [N]", "subtract N (default 1)", NULL, 1, 2, .plan = plan_decr},
    {"incrby", "KEY N", "incr, under its name in Redis", NULL, 2, 2, .plan = plan_incr},
    {"decrby", "KEY N", "decr, under its name in Redis", NULL, 2, 2, .plan = plan_decr},
    {"append", "KEY VALUE", "append to a value; prints its new length", NULL, 2, 2, .plan = plan_append},
    {"delif", "KEY VERSION", "delete a key if it has this version",
        "Exit code 5 when it has another one.",
        2, 2, .plan = plan_delif},
    {"hget", "KEY FIELD [--stale]", "print a field of a hash",
        "As get prints a value. Exit code 1 when there is no such key, or no such field.",
        2, 3, .plan = plan_hget},
    {"hgetall", "KEY [--stale]", "print all fields of a hash",
        "One line per field. Name and value are in double quotes, with \\xNN for what cannot be printed.\n"
        "Exit code 1 when there is no such key.",
        1, 2, .plan = plan_hgetall},
    {"hset", "KEY FIELD VALUE...", "set fields of a hash; prints how many are new",
        "All of them are set, or none. The other fields and the expiry stay. At the end may follow:\n"
        "  if-version N   only if the key has this version (0: does not exist); else exit code 5\n"
        "A field that is called if-version, or begins with --, must be the first one.",
        3, WORDS_MAX, .plan = plan_hset},
    {"hdel", "KEY FIELD...", "delete fields; prints how many existed",
        "The key is deleted with its last field. if-version N may follow, see help hset.",
        2, WORDS_MAX, .plan = plan_hdel},
    {"hincr", "KEY FIELD [N]", "add N (default 1) to the number in a field",
        "Prints the sum, as incr does. N may be negative. if-version N may follow, see help hset.",
        2, 5, .plan = plan_hincr},
    {"hincrby", "KEY FIELD N", "hincr, under its name in Redis", NULL, 3, 3, .plan = plan_hincr},
    {"members", "KEY [--stale]", "print a set, a sorted set or a list",
        "One line per member, quoted as by hgetall; in a sorted set its score follows. Exit code 1 when\n"
        "there is no such key. The Redis port has the commands that change members.",
        1, 2, .plan = plan_members},
    {"add", "KEY FIELD VALUE...", "write to a mapped row, without reading it",
        "A field of `adds` in wb.map is added to: its VALUE is a number, such as 1 or -0.25, which is\n"
        "rounded as the column rounds. Other fields are set, subject to `highest`, `lowest` and `once`.\n"
        "A missing row is inserted, unless it is mapped with creates => false; a row that is marked as\n"
        "deleted stays as it is. For a collection, KEY is that of a member: {cart:7}:apple. Prints OK.\n"
        "A field that begins with -- must be the first one. See docs/guides/counters.md.",
        3, WORDS_MAX, .plan = plan_add},
    {"xadd", "KEY FIELD VALUE...", "append a row to a mapped table; prints the event's id",
        "KEY is a stream: its mapping has `appends`. A column without a field gets its DEFAULT. The values\n"
        "have at most 1 MiB together. A * before the fields, as in Redis, is skipped.\n"
        "A field that begins with -- must be the first one. See docs/guides/events.md.",
        3, WORDS_MAX, .plan = plan_xadd},
    {"expire", "KEY SECONDS [WHEN]", "let a key expire",
        "WHEN is nx: only if it has no expiry; xx: only if it has one; gt, lt: only if the new one is\n"
        "later, earlier. Exit code 1 when there is no such key, 5 when the condition does not hold.",
        2, 3, .plan = plan_expire},
    {"pexpire", "KEY MILLISECONDS [WHEN]", "the same in milliseconds", NULL, 2, 3, .plan = plan_pexpire},
    {"persist", "KEY", "remove a key's expiry", NULL, 1, 1, .plan = plan_persist},
    {"ttl", "KEY", "print the seconds until a key expires",
        "As JSON: ttl_ms, null when it never expires.",
        1, 1, .plan = plan_ttl},
    {"type", "KEY", "print the type of a key's value", NULL, 1, 1, .plan = plan_type},
    {"strlen", "KEY", "print the length of a key's value in bytes", NULL, 1, 1, .plan = plan_strlen},
    {"inspect", "KEY...", "show type, length, version, expiry, slot and group", NULL,
        1, WORDS_MAX, .plan = plan_inspect, .each = true},
    {"del", "KEY...", "delete keys",
        "Prints for each key whether it existed.",
        1, WORDS_MAX, .plan = plan_del, .each = true},
    {"exists", "KEY...", "tell whether keys exist", NULL, 1, WORDS_MAX, .plan = plan_exists, .each = true},
    {"mget", "KEY...", "print the values of several keys",
        "One line per key. Key and value are in double quotes, with \\xNN for what cannot be printed.",
        1, LIMIT_REQUEST_KEYS, .run = command_mget, .takes = command_takes_any},
    {"mset", "KEY VALUE [KEY VALUE ...]", "set several keys",
        "The keys of one group are all set, or none of them. `locate` shows a key's group; keys with the\n"
        "same {tag} are in the same group.",
        2, 2 * LIMIT_REQUEST_KEYS, .run = command_mset, .takes = command_takes_pairs},
    {"mdel", "KEY...", "delete several keys",
        "The keys of one group are all deleted, or none of them. Prints the result for each key.",
        1, LIMIT_REQUEST_KEYS, .run = command_mdel, .takes = command_takes_any},
    {"scan", "[PREFIX] [OPTIONS]", "print the keys in memory, or --all",
        "Mapped tables are left out, unless they are mapped with listed => true.\n"
        "One key a line, as they are found; a key can be printed twice. PREFIX is no pattern. Options:\n"
        "  --all       also the keys that are only in PostgreSQL\n"
        "  --count N   how many keys to examine in one step (default 1000)\n"
        "  --limit N   stop after N keys\n"
        "  --stale     ask any node, not only the leaders",
        0, 7, .run = command_scan, .takes = scan_takes},
    {"export", "[FILE] [OPTIONS]", "save all keys as JSON lines, CSV or Redis commands",
        "With values and expiry, also of keys that are only in PostgreSQL; without FILE to standard output.\n"
        "Mapped tables are left out, unless they are mapped with listed => true.\n"
        "FILE is replaced when the export has finished. Options:\n"
        "  --prefix P                 only keys that begin with P\n"
        "  --format jsonl|csv|redis   default: csv if FILE ends with .csv; redis is for redis-cli --pipe",
        0, 5, .run = command_export, .offline = true},
    {"import", "[FILE] [OPTIONS]", "set keys or rows from JSON lines, CSV or a Redis",
        "Without FILE from standard input. With --pattern, or with a column key and no value, the file is a\n"
        "table: each row sets fields of a hash, and an empty cell removes one. Other files have the fields\n"
        "of an export: key or key_hex; value or value_hex, or for a hash a JSON object in fields or\n"
        "fields_hex, or there an array with the type set, zset or list; at most one of expires_at,\n"
        "expires_at_ms, ttl (seconds), ttl_ms. Such a record replaces its key as a whole.\n"
        "For rows of mapped tables, import waits for PostgreSQL.\n"
        "A bad record is named by its line and left out: exit code 4; 7 for rows in quarantine. Options:\n"
        "  --pattern PATTERN          make each row's key of its columns, such as 'user:<id>'\n"
        "  --merge, --replace         keep, or empty, the fields that a record does not name\n"
        "  --ignore NAMES             leave these columns out, such as password,created_at\n"
        "  --expires NAME             this column is the key's expiry\n"
        "  --null TEXT                such a cell has no value, like an empty one\n"
        "  --decimal MARK             . or , in the numbers for a mapped table\n"
        "  --date-order dmy|mdy       how to read 03/04/2026 for a mapped table\n"
        "  --dry-run                  only check; of a Redis, also the commands that it has run\n"
        "  --key NAME, --value NAME   these fields have other names\n"
        "  --columns key,value,...    the header of a CSV file that has none, with the file's delimiter\n"
        "  --encoding NAME            such as windows-1252; default: UTF-8, or by the byte-order mark\n"
        "  --format jsonl|csv         default: by the content\n"
        "From a Redis server or cluster, in place of FILE:\n"
        "  --from URL                 redis[s]://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]\n"
        "  --from-password-file FILE  or set REDISCLI_AUTH; the URL may then have USER@\n"
        "  --from-tls-ca FILE, --from-tls-cert FILE, --from-tls-key FILE, --from-tls-server-name NAME\n"
        "  --match PATTERN            only these keys, such as 'cart:*'\n"
        "  --into N                   store the URL's database as database N\n"
        "  --prune                    delete the unmapped keys that the source lacks",
        0, 26, .run = command_import, .offline = true},
    {"warm", "PREFIX", "load keys from PostgreSQL into memory",
        "Into the memory of their leaders, as far as it has room. The PREFIX \"\" means all keys.",
        1, 1, .run = command_warm},
    {"forget", "KEY...", "drop keys from memory, not from PostgreSQL",
        "On all nodes: the next read loads the row. A key whose newest value PostgreSQL does not have yet\n"
        "stays, with exit code 5; `flush` waits for that.",
        1, WORDS_MAX, .run = command_forget},
    {"ping", "", "tell whether the nodes answer",
        "Prints PONG, and how many nodes answer if not all do. Exit code 4 when none does. Whether the\n"
        "cluster can serve is shown by status.",
        0, 0, .run = command_ping},
    {"status", "[--all]", "show nodes and groups",
        "Each group as its leader sees it. The lag is the number of log entries that PostgreSQL does not\n"
        "have yet. --all adds the followers. Notes at the end show nodes without a vote, replicas that\n"
        "differ, mappings that are broken or not watched, and an upgrade that is held or pending.\n"
        "`covers` is how far back the retention reaches. Exit code 4 when a group has no ready leader.\n"
        "A large cluster begins with its problems, and sums up the other nodes and groups, unless --all.",
        0, 1, .run = command_status},
    {"top", "[OPTIONS]", "watch the cluster",
        "Writes and reads a second, how far PostgreSQL is behind, what to do, tables, nodes, rows in\n"
        "quarantine, groups, and the busiest keys and clients. q quits; the arrow and page keys scroll.\n"
        "Into a pipe, with --count or with --json, it prints one page or object after another. Options:\n"
        "  --all                list all tables, and all nodes and groups of a large cluster, too\n"
        "  --interval SECONDS   between two pages, from 0.1 to 3600 (default 1)\n"
        "  --count N            end after N pages; exit code 4 when a group then has no ready leader",
        0, 5, .run = command_top, .offline = true},
    {"lag", "", "show what PostgreSQL does not have yet",
        "One line per group, then the total.",
        0, 0, .run = command_lag},
    {"flush", "[ACTION ...]", "wait until everything acknowledged is in PostgreSQL",
        "Without an action it waits, at most for the deadline (--deadline). Exit code 6 after the deadline:\n"
        "the cluster keeps the writes, and goes on trying. It does not wait for writes that PostgreSQL has\n"
        "refused: see `wbclient quarantine list`.\n"
        "Actions change how the cluster flushes, at once, for all groups or for one (--group G):\n"
        "  status                 show the settings in force, and which of them operators have set\n"
        "  pause, resume          write nothing to PostgreSQL meanwhile; clients can write until the limit\n"
        "                         for dirty keys is reached\n"
        "  set SETTING...         age=500ms  batch-rows=5000  batch-bytes=4MiB  rate=1000/s (of each group;\n"
        "                         rate=none: no limit)\n"
        "  reset                  return to the nodes' configuration files, not paused\n"
        "These settings are replicated: restarts and new leaders keep them. Other actions:\n"
        "  connections N          how many connections to PostgreSQL each node uses for flushing\n"
        "                         (--node ID: one node)\n"
        "  acknowledge-loss       stop showing the rows that were lost when PostgreSQL was restored to an\n"
        "                         earlier state\n"
        "  use-server ID          return to a PostgreSQL server that the cluster has left, such as the old\n"
        "                         primary, and leave the present one; see docs/operate/backup.md",
        0, 16, .run = command_flush},
    {"quarantine", "ACTION [...]", "look at the rows that PostgreSQL refuses",
        "A refused row does not delay any other. Reads return its newest value. It is retried\n"
        "automatically with growing pauses, and a new write to the key replaces it. list and show also\n"
        "give the sums and bounds that wait for columns. Actions:\n"
        "  list                   show all of them, the oldest first\n"
        "  show KEY               show one of them, with PostgreSQL's message and the value\n"
        "  retry KEY..., --all    retry now, and print the results; waits at most for the deadline or\n"
        "                         --timeout SECONDS. Exit code 7 when PostgreSQL refuses one again, 6 when\n"
        "                         one was not retried in that time\n"
        "  drop KEY... [--yes]    discard the refused values: each key has the value in PostgreSQL again.\n"
        "                         Asks before it does. Exit code 5 when a key is left as it is. Options:\n"
        "    --all                in the place of keys: all of them\n"
        "    --table NAME         in the place of keys: the rows of a mapped table\n"
        "    --sqlstate CODE      in the place of keys: those with this error; also with --table\n"
        "    --field NAME         discard only the change of this field of mapped rows, and retry the rest",
        1, WORDS_MAX, .run = command_quarantine, .takes = quarantine_takes},
    {"erase", "KEY...", "delete keys, and their refused and dropped writes",
        "Deletes the keys, and waits for PostgreSQL. Then removes from the quarantine and from wb.dropped\n"
        "the writes of these keys, of their members and events, and those that refer to their rows.\n"
        "Exit code 7 when PostgreSQL refuses a delete, 5 when a row stays because its mapping deletes none.\n"
        "It is safe to repeat. See docs/operate/dropped.md.",
        1, WORDS_MAX, .run = command_erase},
    {"key-status", "KEY", "show how far a key is on its way to PostgreSQL",
        "Prints one word, then the details:\n"
        "  clean           PostgreSQL has it\n"
        "  dirty           it waits to be written\n"
        "  in-flight       it is being written\n"
        "  quarantined     PostgreSQL refuses it\n"
        "  absent          it is known not to exist\n"
        "  not-in-memory   the next read asks PostgreSQL",
        1, 1, .run = command_key_status, .takes = command_takes_any},
    {"verify", "[OPTIONS]", "compare memory with PostgreSQL",
        "Prints a line for each clean key whose row is missing, older or changed, or exists though the key\n"
        "does not. Keys that are still to be written are not compared. Exit code 0 when all are equal or\n"
        "were repaired, 8 otherwise. Options:\n"
        "  --repair, --repair=write   write the values in memory again, unless a key was changed meanwhile\n"
        "                             or is a row of a mapped table\n"
        "  --repair=drop              remove them from memory: PostgreSQL is right\n"
        "  --prefix P, --group G      only keys that begin with P; only one group\n"
        "  --sample N                 only about N of the keys in memory, chosen by their hash",
        0, 8, .run = command_verify},
    {"maps", "[--sql [--moves]]", "show which keys are rows of your tables",
        "Each mapping with its table, fields and options, and why it is broken, if so; then the figures\n"
        "of each (docs/operate/table-figures.md). This works even while PostgreSQL is down.\n"
        "Options:\n"
        "  --sql     print one transaction that gives a database exactly these mappings, such as a\n"
        "            restored one: wbclient maps --sql | psql -v ON_ERROR_STOP=1 DATABASE\n"
        "  --moves   with --sql: move matching keys from wb.entry over their rows. Without this, such\n"
        "            keys make the transaction fail",
        0, 2, .run = command_maps},
    {"upgrade", "[ACTION]", "show or control the cluster's feature level",
        "The level rises by itself when every node can run a higher one and has answered for a minute.\n"
        "After that, a version that cannot run the new level is refused. Actions:\n"
        "  status   (default) show the level in force, what it waits for, and what each node can run\n"
        "  hold     keep the level, so that nodes can return to the previous version\n"
        "  go       release the hold, skip the minute, and wait until all groups are at the highest level\n"
        "           that any node offers, at most for the deadline or --timeout SECONDS. Exit code 4 when\n"
        "           they are not by then; the hold is released all the same",
        0, 3, .run = command_upgrade},
    {"node", "[ACTION ...]", "list, add, replace and remove nodes",
        "Until the first `scale`, each of at most nine nodes holds every group: three vote, or five from\n"
        "five nodes on. An id is never used again. IDS is an id, or several, such as 4-12 or 2,7-9.\n"
        "ADDRESSES are --peer HOST:PORT --client HOST:PORT, --redis HOST:PORT if the other nodes have that\n"
        "port, and --zone NAME if the node's zone is not the host of its peer address. Actions:\n"
        "  list                          (default) show each node's state, groups and addresses\n"
        "  add IDS ADDRESSES             admit nodes, whose ports count up, and print how to start them.\n"
        "                                A tenth node implies `scale --replicas 3`, with its --force\n"
        "  replace OLD NEW [ADDRESSES]   give up the dead node OLD for ever, and add NEW, by default with\n"
        "                                the addresses of OLD\n"
        "  move ID ADDRESSES             change one or more addresses of a node that is stopped\n"
        "  drain IDS, undrain IDS        take their votes and groups away; let them have them again\n"
        "  remove IDS                    drain them, then take them out for ever; their processes end\n"
        "The last three wait until all groups have followed: at most 60 s (after `scale`: without\n"
        "progress), or --timeout SECONDS, or with --no-wait not at all. Each action is safe to repeat. Exit\n"
        "code 4 when it is refused, or is not complete in time; the cluster then goes on with it. See\n"
        "docs/operate/nodes.md and docs/operate/recovery.md.",
        0, 12, .run = command_node},
    {"scale", "[OPTIONS | ACTION]", "split groups and spread them over the nodes",
        "Each group then lives on three or five nodes, so that more nodes do more. This cannot be undone:\n"
        "read docs/operate/scaling.md, and try --dry-run first. Options:\n"
        "  --groups N          split until there are N groups, at most 256; best one for each node\n"
        "  --replicas 3|5      on how many nodes each group lives; at first 3\n"
        "  --dry-run           show what would happen, and what changes for clients\n"
        "  --force             go on although a node does not answer, PostgreSQL has too few free\n"
        "                      connections, or clients were seen that will stop working\n"
        "  --timeout SECONDS   how long to wait for the end; default: until 60 s pass without progress\n"
        "  --no-wait           return at once\n"
        "Actions:\n"
        "  status              (default) show how far it is, and what it waits for\n"
        "  pause, resume       start no more splits, or moves for balance; go on with them\n"
        "It is safe to repeat. Exit code 4 when it is refused, or is not complete in time; the cluster then\n"
        "goes on with it.",
        0, 8, .run = command_scale},
    {"recover", "OPTIONS", "restart the groups that have lost their majority",
        "For a cluster in which nodes or their data folders are lost for good. Groups with a majority go\n"
        "on serving. Acknowledged writes can be lost: read docs/operate/recovery.md. Options:\n"
        "  --lost IDS          the nodes that will never return, as in help node; not those that run with\n"
        "                      an emptied folder\n"
        "  --begin-again       no node has kept its folder: nodes that run with empty folders take over the\n"
        "                      database. The old cluster can then never write to it again\n"
        "  --dry-run           name each group without a majority, the node with its best log, and the time\n"
        "                      up to which PostgreSQL has its writes\n"
        "  --accept-loss       remove the lost nodes for ever, and give those groups a new start\n"
        "  --timeout SECONDS   how long to wait until all groups serve; default 60\n"
        "  --no-wait           return at once\n"
        "It is safe to repeat. Exit code 4 when it is refused, or is not complete in time.",
        0, 6, .run = command_recover},
    {"ready", "IDS [--timeout SECONDS]", "wait until nodes have caught up",
        "Exit code 0 when these nodes and all voters are up to date in every group that they hold, and no\n"
        "group is changing its voters: a rolling restart may go on with the next node. Otherwise, after\n"
        "60 s or the timeout, it says who is behind, with exit code 4. IDS is as in help node.",
        1, 3, .run = command_ready},
    {"wait", "GROUP INDEX", "wait until a write is in PostgreSQL",
        "Group and index are those that --json shows with a write. Exit code 6 after the deadline.\n"
        "It also succeeds if PostgreSQL has refused the write: see `wbclient quarantine list`.\n"
        "It fails with LOST if the write is older than a `recover`, or than an unacknowledged loss of rows.",
        2, 2, .run = command_wait},
    {"locate", "KEY...", "show the slot and the group of keys", NULL,
        1, WORDS_MAX, .run = command_locate, .takes = command_takes_any},
    {"help", "[COMMAND]", "show the commands, or one of them", NULL,
        0, 1, .run = command_help, .offline = true},
};
/* clang-format on */

const struct command *command_at(size_t i)
{
    return i < sizeof commands / sizeof *commands ? &commands[i] : NULL;
}

const struct command *command_find(struct bytes name)
{
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        if (name.len == strlen(commands[i].name) &&
            strncasecmp((const char *)name.data, commands[i].name, name.len) == 0) {
            return &commands[i];
        }
    }
    return NULL;
}

int command_report_unknown(struct session *s, struct bytes name)
{
    struct buf quoted;
    buf_init(&quoted);
    words_quote(&quoted, name);
    buf_append_u8(&quoted, 0);
    struct suggestion meant = {.typed = name};
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        suggest_word(&meant, bytes_from_text(commands[i].name));
    }
    s->meant = meant.best;
    int result = session_usage(
        s, "there is no command %s; see help", quoted.failed ? "of that name" : (const char *)quoted.data);
    buf_deinit(&quoted);
    return result;
}

int command_help(struct session *s, const struct bytes *args, size_t n)
{
    if (n == 1) {
        const struct command *c = command_find(args[0]);
        if (c == NULL) {
            return command_report_unknown(s, args[0]);
        }
        printf("%s %s\n  %s\n", c->name, c->arguments, c->summary);
        if (c->details != NULL) {
            printf("%s\n", c->details);
        }
        return EXIT_DONE;
    }
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        char usage[64];
        snprintf(usage, sizeof usage, "%s %s", commands[i].name, commands[i].arguments);
        printf("  %-32s %s\n", usage, commands[i].summary);
    }
    if (s->shell) {
        puts("  quit                             leave (also exit, or Ctrl-D)\n"
             "Put words with blanks in quotes; in double quotes \\xNN is any byte. Tab completes commands.");
    }
    return EXIT_DONE;
}
