"""Users on both ports of a running cluster. Usage: access.py BUILD"""

import logging
import os
import re
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import redis

from cluster import ROOT, Cluster
from native import MESSAGES, OPERATIONS, Native, source
from resp import Connection
from run import HERE, install_node_packages

PASSWORD = "s3cret word"
OWN, FOREIGN = "a:{t}", "b:{t}"
USERS = {
    "root": "rights = {read, write, admin}",
    "app": 'rights = {read, write} prefixes = {"a:", "c:"}',
    "none": "rights = {}",
    "no-read": "rights = {write, admin}",
    "no-write": "rights = {read, admin}",
    "no-admin": "rights = {read, write}",
    "guessed": "rights = {}",
}
# As redis-server 7.0.15 has them.
NOAUTH = "NOAUTH Authentication required."
WRONGPASS = "WRONGPASS invalid username-password pair or user is disabled."
NO_KEY = "NOPERM this user has no permissions to access one of the keys used as arguments"
NO_COMMAND = "NOPERM this user has no permissions to run the '%s' command"
EXEC_ABORTED = "EXECABORT Transaction discarded because of previous errors."


def same(got, want, about=None):
    assert got == want, (about, got, want)


def has(got, part):
    assert part in got, (got, part)


def until(condition):
    end = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.01)


def run(*words, stdin="", **environment):
    return subprocess.run(words, input=stdin, env=dict(os.environ, **environment), text=True, timeout=120,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False).stdout.strip()


def ask(connection, *commands):
    """Send the commands together; return their replies, errors as texts."""
    connection.send(*(c.split() if isinstance(c, str) else c for c in commands))
    replies = [connection.receive() for _ in commands]
    return [str(reply) if isinstance(reply, Exception) else reply for reply in replies]


class Site(Cluster):
    """Connections go to the leader of OWN and FOREIGN."""

    def __init__(self, build, *settings, groups=3):
        os.environ["PASSWORD"] = PASSWORD
        super().__init__(build, "raft.election_timeout_ms=2000", "raft.spread_stable_ms=0",
                         "limits.frame_timeout_ms=5000", "redis.request_timeout_ms=30000", *settings,
                         groups=groups)
        self.leader = self.node_that_leads(OWN) - 1
        self.natives = self._env("WBCACHE_CLUSTER").split(",")
        self.pids = self._env("WBCACHE_PIDS").split()
        self.configurations = [source("%s/node-%d.conf" % (self.folder, n)) for n in (1, 2, 3)]
        self.hash = run(build + "/wbnode", "--hash-password", stdin=PASSWORD + "\n")
        os.environ["WBCACHE_CLUSTER"] = ",".join(self.natives)

    def logs(self):
        return "".join(source("%s/node-%d.log" % (self.folder, n)) for n in (1, 2, 3))

    def reload(self, users, more="", event=" reloaded "):
        more += "".join("\nuser %s { password_hash = '%s' %s }" % (name, self.hash, rest)
                        for name, rest in users.items())
        before = self.logs().count(event)
        for n, pid in enumerate(self.pids):
            with open("%s/node-%d.conf" % (self.folder, n + 1), "w", encoding="utf-8") as file:
                file.write(self.configurations[n] + more)
            os.kill(int(pid), signal.SIGHUP)
        until(lambda: self.logs().count(event) == before + 3)

    def redis(self, user=None):
        connection = Connection(self.addresses[self.leader], 60)
        if user:
            connection.call("AUTH", user, PASSWORD)
        return connection

    def native(self, user=None):
        connection = Native(self.natives[self.leader], 60)
        if user:
            same(connection.call(auth={"user": user, "password": PASSWORD})["status"], "OK")
        return connection

    def wbclient(self, *words, **environment):
        return run(self.build + "/wbclient", "--deadline", "30000", *words, **environment)


def clients_work_on_while_users_come(site):
    counter = subprocess.Popen([site.build + "/wbclient", "--deadline", "30000"], text=True, bufsize=1,
                               env=dict(os.environ, WBCACHE_USER="app", WBCACHE_PASSWORD=PASSWORD),
                               stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def count(want):
        counter.stdin.write("incr a:count\n")
        same(counter.stdout.readline().strip(), want)

    anonymous = site.redis()
    same(ask(anonymous, "AUTH any", "MSET %s 1 %s hidden" % (OWN, FOREIGN)), ["OK", "OK"])
    count("1")
    site.reload(USERS, "user default { nopass = true rights = {read, write, admin} }")
    same(ask(anonymous, "GET " + OWN, "AUTH any", "ACL WHOAMI"), [b"1", "OK", b"default"])
    has(site.wbclient("get", OWN, WBCACHE_USER="app", WBCACHE_PASSWORD="x"), "WRONG_PASSWORD")
    count("2")
    site.reload(USERS)
    same(anonymous.file.read(), b"")
    count("3")
    counter.communicate()


def every_redis_command_is_guarded(site):
    """What a row must need is judged by Redis' own categories and key positions, not by its rights."""
    rows = dict(re.findall(r'\{\.name = "(.*?)"(.*?)\},\n',
                           source("node/redis_port/commands/command_rows.c"), re.S))
    users = {name: site.redis(name) for name in USERS if name != "guessed"}
    assert {name.decode() for name in users["none"].call("COMMAND", "LIST")} <= set(rows)
    for name, row in rows.items():
        has(row, ".rights = RIGHT_")
        if name in ("auth", "hello", "quit", "reset") or (name + "|help" in rows and name != "command"):
            continue
        if name == "wb.once":  # is tried with each command that takes an id
            continue
        number = {field: int(n) for field, n in re.findall(r"\.(\w+) = (-?\d+)", row)}
        last = number.get("last_key", 0)
        words = (name.split("|") + [OWN] * 9)[:abs(number["arity"]) + (2 if last < 0 else 0)]
        if name.startswith("eval"):
            words[2] = "2"
        elif "REDIS_MOVABLEKEYS" in row:
            last = number["first_key"]
            words[last - 1] = "1"
        takes_id = name.startswith("eval") or ".run = " in row
        for once in [[], ["WB.ONCE", "id"]] if takes_id else [[]]:
            has(ask(site.redis(), once + words)[0], NOAUTH)
            for right in ("read", "write", "admin"):
                if "@" + right in row or (right == "read" and " access" in row and name != "set"):
                    same(ask(users["no-" + right], once + words), [NO_COMMAND % name])
            for at in range(number["first_key"], last % len(words) + 1, number["key_step"]) if last else ():
                foreign = once + words[:at] + [FOREIGN] + words[at + 1:]
                same(ask(users["app"], foreign, "MULTI", foreign, "EXEC"),
                     [NO_KEY, "OK", NO_KEY, EXEC_ABORTED], foreign)
    for command in ("SET %s 1 GET" % OWN, "WATCH " + OWN, "CLUSTER GETKEYSINSLOT 1 1", "WB.FLUSHED " + OWN):
        has(ask(users["no-read"], command)[0], "NOPERM")
    for command in ("FLUSHDB", "FLUSHALL", "RANDOMKEY"):
        same(ask(users["app"], command), [NO_COMMAND % command.lower()])


def scripts_have_the_rights_of_their_user(site):
    def call(user, *command, how="call"):
        return ask(site.redis(user), ["EVAL", "return redis.%s(unpack(ARGV))" % how, "1", OWN, *command])[0]

    same(call("app", "STRLEN", OWN + "none"), 0)
    has(call("app", "GET", FOREIGN), "can't access at least one of the keys")
    has(call("no-write", "DEL", OWN), "can't run this command")
    same([call("app", "GET", key, how="acl_check_cmd") for key in (OWN, FOREIGN)], [1, None])
    for command in ("flush", "kill"):
        same(ask(site.redis("no-admin"), "script " + command), [NO_COMMAND % ("script|" + command)])


def every_native_operation_is_guarded(site):
    for_all = {"status", "flush", "wait"}
    reads = {"get", "exists", "inspect", "hget", "scan", "scan_all", "key_status", "incr", "hincr",
             "members", "page"}
    writes = {"set", "del", "append", "expire", "hset", "hreplace", "hdel", "incr", "hincr", "forget_key",
              "open_session", "add", "append_row", "replace_members", "add_members"}
    body = {"key": FOREIGN, "keys": [OWN, FOREIGN], "value": "1", "fields": "\1\0\0\0\1f\0", "type": 2,
            "entries": [{"key": OWN, "value": "1"}, {"key": FOREIGN, "value": "1"}]}
    assert for_all | reads | writes < set(OPERATIONS)
    for name in set(OPERATIONS) - {"auth", "topology"}:
        same(site.native().call(**{name: body})["status"], "NO_AUTH", name)
        refused = {"no-read": name in reads, "no-write": name in writes,
                   "no-admin": name not in for_all | reads | writes,
                   "app": {"key", "keys", "entries"} & set(MESSAGES[OPERATIONS[name]])}
        for user in filter(refused.get, refused):
            same(site.native(user).call(**{name: body})["status"], "NO_PERMISSION", (name, user))
        harmless = {"key": "x", "value": "1", "fields": "", "group": 99}
        assert site.native("root").call(**{name: harmless})["status"] != "NO_PERMISSION", name
    for name in ("set", "del"):
        same(site.native("no-read").call(**{name: dict(body, return_old=1)})["status"], "NO_PERMISSION")
    node, = site.native().call(topology={})["topology"]["nodes"]
    same({node["client_address"], node["peer_address"]}, {site.natives[site.leader].encode()})


def listings_have_own_keys_only(site):
    root, app = site.redis("root"), site.redis("app")
    root.call("MSET", *(word for i in range(200) for word in ("%s%d" % (FOREIGN, i), "hidden")))
    slot = app.call("CLUSTER", "KEYSLOT", OWN)
    cursor = root.call("SCAN", 0, "COUNT", 1)[0]
    assert "b:" not in str(app.call("SCAN", cursor, "COUNT", 3000))
    for command in ("KEYS *", "CLUSTER GETKEYSINSLOT %d 999" % slot):
        seen = str(ask(app, command, "MULTI", command, "EXEC"))
        assert seen.count(OWN) == 2 and "b:" not in seen, seen
    assert "b:" not in str(ask(app, "MULTI", "SCAN 0 COUNT 3000", "EXEC"))
    same(app.call("CLUSTER", "COUNTKEYSINSLOT", slot), 1)
    same(app.call("SCAN", 0, "MATCH", "b:*", "COUNT", 20), [b"0", []])  # more steps would betray the keys
    login = {"WBCACHE_USER": "app", "WBCACHE_PASSWORD": PASSWORD}
    for command in ("scan", "export"):
        seen = site.wbclient(command, **login)
        assert OWN in seen and "b:" not in seen, seen
    assert "{t}" not in site.wbclient("export", "--prefix", "b:", **login)


def session_belongs_to_its_user(site):
    root, app = site.native("root"), site.native("app")
    session = root.call(open_session={"group": root.call(get={"keys": [OWN]})["group"]})["session"]

    def swap(connection, key, sequence):
        return connection.call(set={"entries": [{"key": key, "value": "1"}], "return_old": 1},
                               once={"session": session, "sequence": sequence, "first_awaited": sequence})

    first = swap(root, FOREIGN, 1)
    same(first["results"][0]["value"], b"hidden")
    for sequence in (1, 2, 2**63):
        same(swap(app, OWN, sequence)["status"], "SESSION_EXPIRED")
    same(swap(site.native("root"), FOREIGN, 1), first)


def sql(site, text):
    return run("psql", "-XqAt", site.database, "-c", text)


def listing_fails_when_its_login_ends(site):
    native, keys, scan = site.native("no-admin"), site.redis("no-admin"), site.redis("no-admin")
    page = {"group": native.call(get={"keys": [OWN]})["group"], "count": 3000}

    def last_page():
        while True:
            reply = native.call(scan_all=page, deadline_ms=30000)
            page["cursor"] = reply.get("scan", {}).get("cursor")
            if not page["cursor"]:
                return reply["status"]

    lock = subprocess.Popen(["psql", "-XqAt", site.database], bufsize=0, stdin=subprocess.PIPE,
                            stdout=subprocess.PIPE)
    with ThreadPoolExecutor() as pool, lock:
        lock.stdin.write(b"BEGIN; LOCK wb.entry; SELECT 1;\n")
        lock.stdout.readline()
        status = pool.submit(last_page)
        until(lambda: sql(site, "SELECT 1 FROM pg_locks WHERE NOT granted AND mode = 'AccessShareLock'"))
        for connection, command in ((keys, ("KEYS", "*")), (scan, ("SCAN", 0, "COUNT", 3000))):
            connection.send(("PING",), command)
            connection.receive()
        site.reload({name: rest for name, rest in USERS.items() if name != "no-admin"})
    replies = [status.result(), str(keys.receive()), str(scan.receive())]
    site.reload(USERS)
    same(replies, ["NO_AUTH", NOAUTH, NOAUTH])


def quarantine_messages_are_hidden(site):
    same(sql(site, "ALTER TABLE wb.entry ADD CONSTRAINT quoted CHECK (value <> 'bad')"), "")
    for user in ("root", "app"):
        key = OWN + user
        written = {"entries": [{"key": key, "value": "bad"}]}
        replies = ask(site.native(user), {"set": written, "level": 1, "deadline_ms": 30000})
        replies += ask(site.native(user), {"key_status": {"keys": [key]}})
        replies += ask(site.redis(user), "WB.WAITFLUSH %s 30000" % key, "WB.FLUSHED " + key)
        same(["quoted" in str(reply) for reply in replies], [user == "root"] * 4, replies)
        site.redis(user).call("DEL", key)


def mapping_errors_are_hidden(site):
    def maps(user):
        return site.native(user).call(status={})["node"].get("maps", b"")

    sql(site, "CREATE TABLE t (id int PRIMARY KEY, v text);"
              "SELECT wb.map('t:<id>', 'public.t', value => 'v'); ALTER TABLE t DROP v")
    until(lambda: b"t:<id>" in maps("root"))
    same([b"(shown to admins)" in maps(user) for user in ("root", "app")], [False, True])


def strangers_stay_out_of_the_slowlog(site):
    root = site.redis("root")
    root.call("SLOWLOG", "RESET")
    ask(site.redis(), "AUTH nobody 1", "RESET")
    same([entry for entry in root.call("SLOWLOG", "GET") if entry[3][0].upper() != b"SLOWLOG"], [])


def database_errors_are_hidden_from_users_with_prefixes(site):
    same(run("psql", "-Xq", site.database, "-c",
             "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS "
             "$$BEGIN RAISE USING CONSTRAINT = 'quoted row', ERRCODE = '42501'; END$$;"
             "CREATE TRIGGER fail BEFORE INSERT ON wb.entry EXECUTE FUNCTION fail()"), "")
    site.redis("root").call("SET", FOREIGN, 2)
    group = site.native("root").call(get={"keys": [OWN]})["group"]

    def quotes(user):
        native = site.native(user)
        replies = ask(site.redis(user), "INFO", "WB.LAG " + OWN)
        replies += [native.call(status={}), native.call(flush={"group": group}, deadline_ms=50)]
        return ["quoted row" in str(reply) for reply in replies]

    until(lambda: all(quotes("root")))
    same(quotes("app"), [False] * 4)


def logins_are_as_in_redis(site):
    c = site.redis()
    has(ask(c, "HELLO 3")[0], "NOAUTH HELLO must be called")
    same(ask(c, "AUTH x", "HELLO 3 AUTH app x", ("AUTH", PASSWORD, "app"), ("AUTH", "app", PASSWORD + "\0"),
             "PING", ("AUTH", "app", PASSWORD), ("SET", "c:{t}", "x" * 100000), "AUTH root x", "ACL WHOAMI",
             "RESET", "PING"), [WRONGPASS] * 4 + [NOAUTH, "OK", "OK", WRONGPASS, b"app", "RESET", NOAUTH])
    same(c.call("HELLO", 3, "AUTH", "root", PASSWORD)["proto"], 3)
    has(c.call("ACL", "LIST"), b"user app on ~a:* ~c:* &* -@all +@read +@write")
    has(c.call("CLIENT", "INFO"), b" user=root ")
    same(c.call("ACL", "DRYRUN", "app", "GET", "b"), b"This user has no permissions to access the 'b' key")
    has(ask(c, "MULTI", "AUTH root x", "DISCARD")[1], "not allowed inside a transaction")
    replies = ask(site.native(), {"auth": {"user": "app", "password": "y"}}, {"status": {}},
                  {"auth": {"user": "app", "password": PASSWORD}},
                  {"append": {"key": "c:{t}", "value": "x" * 100000}})
    same([reply["status"] for reply in replies], ["WRONG_PASSWORD", "NO_AUTH", "OK", "OK"])
    has(site.logs(), "login-failed port=redis peer=127.0.0.1:")
    assert PASSWORD not in site.logs() + str(c.call("SLOWLOG", "GET", 999))


def strangers_may_send_little(site):
    for connection, header in ((site.redis(), b"*1\r\n$900000\r\n"), (site.native(), b"\0\1\0\0")):
        connection.socket.sendall(header + b"x" * 20000)
        has(connection.file.read(), b"unauthenticated")


def guessing_is_slow_and_locks_nobody_out(site):
    guessers = [site.redis() for _ in range(4)]
    for i, guesser in enumerate(guessers):
        guesser.send(("AUTH", "guessed", i))
    guessers.pop().close()
    site.redis("guessed")
    same({str(guesser.receive()) for guesser in guessers}, {WRONGPASS})
    begun = time.monotonic()
    guessers = [site.redis() for _ in range(8)]
    for i, guesser in enumerate(guessers):
        guesser.send(("AUTH", "guessed", 100 + i))
    same({str(guesser.receive()) for guesser in guessers}, {WRONGPASS})
    assert time.monotonic() - begun > 0.4  # 0.8 s, however many connections share the guesses


def slow_login_of_wbclient_is_no_bad_frame(site):
    guessers = [site.redis() for _ in range(6)]
    for i, guesser in enumerate(guessers):
        guesser.send(("AUTH", "guessed", 200 + i))
    has(site.wbclient("--cluster", site.natives[site.leader], "get", OWN, WBCACHE_USER="guessed",
                      WBCACHE_PASSWORD=PASSWORD), "NO_PERMISSION")
    assert "no acceptable length" not in site.logs()


def reload_affects_open_connections(site):
    app, queued, removed, changed = (site.redis(user) for user in ("app", "app", "none", "no-read"))
    native, native_removed = site.native("app"), site.native("none")
    ask(queued, "MULTI", "GET " + OWN)
    site.reload({}, "user broken {}", " reload-failed ")
    site.reload({}, "/* not closed", " reload-failed ")
    same(ask(removed, "PING") + ask(site.redis(), "PING"), ["PONG", NOAUTH])
    site.reload({"app": 'rights = {read} prefixes = {"c:"}'},
                'quorum_reads = true user no-read { password = "${PASSWORD}2" rights = {} }')
    has(site.logs(), "restart-needed keys=quorum_reads ")
    same(ask(app, "GET " + OWN, "DEL c:{t}", "EXISTS c:{t}"), [NO_KEY, NO_COMMAND % "del", 1])
    has(ask(queued, "EXEC")[0], "EXECABORT")
    same(native.call(get={"keys": [OWN]})["status"], "NO_PERMISSION")
    same(removed.file.read() + changed.file.read(), b"")
    same(native_removed.receive()["status"], "SHUTTING_DOWN")
    same(ask(site.redis(), ("AUTH", "no-read", PASSWORD), ("AUTH", "no-read", PASSWORD + "2")),
         [WRONGPASS, "OK"])
    for password in ("first", "second"):
        with open(site.folder + "/password", "w", encoding="utf-8") as file:
            file.write(password + "\n")
        site.reload(USERS, 'user filed { password_file = "%s/password" rights = {} }' % site.folder)
    same(ask(site.redis(), ("AUTH", "filed", "first"), ("AUTH", "filed", "second")), [WRONGPASS, "OK"])
    os.remove(site.folder + "/password")
    site.reload(USERS, 'slow_request_ms = "misplaced"', " reload-failed ")
    status = site.native("app").call(status={})
    has(str(status), "(shown to admins)")
    site.reload(USERS)


def real_clients_log_in(site, modules):
    host, port = site.addresses[0].split(":")
    same(run("redis-cli", "-c", "-p", port, "--user", "app", "get", OWN, REDISCLI_AUTH=PASSWORD), "1")
    same(redis.RedisCluster(host, int(port), username="app", password=PASSWORD).get(OWN), b"1")
    same(run("node", HERE + "/access.js", site.addresses[0], "app", NODE_PATH=modules), "OK " + NO_KEY)
    from_file = {"WBCACHE_USER": "app", "WBCACHE_PASSWORD_FILE": "/dev/stdin"}
    same(site.wbclient("get", OWN, stdin="\ufeff" + PASSWORD + "\r\n", **from_file), "1")
    has(site.wbclient("get", OWN, stdin="app\n" + PASSWORD, **from_file), "one line")
    has(site.wbclient("set", FOREIGN, "1", stdin=PASSWORD, **from_file), "NO_PERMISSION")
    same(site.wbclient("--user", "app", "get", OWN, "--password-file", "/dev/stdin", stdin=PASSWORD), "1")
    has(site.wbclient("status"), "NO_AUTH")


def released_client_is_told_why(site):
    folder = site.build + "/released/e90f6bc"
    built = subprocess.call([ROOT + "/cluster-tests/released/build", "e90f6bc", folder, "wbclient"])
    if built != 77:  # this clone has the commit
        for command in (["get", OWN], ["set", OWN, "2"]):
            has(run(folder + "/wbclient", *command), "wants a user and a password")


def open_node_says_so(site):
    """One more node, which listens on every address of a network namespace of its own."""
    assert "unprotected" not in site.logs()
    if run("unshare", "-rn", "ip", "link", "set", "lo", "up"):
        print("skipped: the warning of an unprotected node needs a network namespace")
        return
    script = """ip link set lo up
        "$0/wbnode" --config /dev/stdin <<<"$1" &
        "$0/wbclient" --deadline 30000 status; kill -9 $!"""
    configuration = re.sub("data_dir = .*", 'data_dir = "%s/open"' % site.folder, site.configurations[0])
    seen = run("unshare", "-rn", "bash", "-c", script, site.build,
               configuration + 'peer_listen = "0.0.0.0:1"')
    has(seen, " peer-port-unprotected detail=")
    configuration += 'redis_listen = "0.0.0.0:1"'
    seen = run("unshare", "-rn", "bash", "-c", script, site.build, configuration)
    has(seen, " unprotected detail=")
    has(seen, "UNPROTECTED: node 1 ")


def main():
    logging.disable()  # redis-py logs each MOVED as an exception
    modules = install_node_packages(sys.argv[1])
    site = Site(sys.argv[1])
    print("the logs are in %s, which stays if the test fails" % site.folder, flush=True)
    clients_work_on_while_users_come(site)
    member, strangers = site.redis("app"), (site.redis(), site.native())
    every_redis_command_is_guarded(site)
    scripts_have_the_rights_of_their_user(site)
    every_native_operation_is_guarded(site)
    listings_have_own_keys_only(site)
    session_belongs_to_its_user(site)
    logins_are_as_in_redis(site)
    strangers_may_send_little(site)
    guessing_is_slow_and_locks_nobody_out(site)
    slow_login_of_wbclient_is_no_bad_frame(site)
    strangers_stay_out_of_the_slowlog(site)
    listing_fails_when_its_login_ends(site)
    reload_affects_open_connections(site)
    real_clients_log_in(site, modules)
    if "--first-release" in sys.argv:  # must build that release
        released_client_is_told_why(site)
    open_node_says_so(site)
    quarantine_messages_are_hidden(site)
    mapping_errors_are_hidden(site)
    database_errors_are_hidden_from_users_with_prefixes(site)
    for stranger in strangers:
        stranger.file.read()  # until the node closes it
    member.call("PING")
    site.destroy()


if __name__ == "__main__":
    main()
