"""Users, the peers' secret and TLS. Each test adds to the configuration of the test before it."""

import re
import socket
import ssl
import subprocess
import time
from contextlib import suppress
from pathlib import Path

from cluster import ROOT
from failover import pause
from load import Counters
from plain import PASSWORD, PATIENCE_S, Client, fresh, frozen, is_error, refused, same
from proxy import DOWN
from retries import GIVING_UP_S

SECRET = 'secret = "%s"' % ("0123456789" * 4)
TLS_UNREAD_S = 2  # see server_conn_is_given_up
VERDICT, ACCEPTED, PROOF = slice(10, 12), b"\0\0", b"\0\x0d"  # in an ack: see raft/peer/handshake.h


def users(site, app='rights = {read, write} prefixes = {"app:", "~db1:cache:"}'):
    Path(site.folder, "password").write_text(PASSWORD)
    rules = {"root": "rights = {read, write, admin}", "reader": "rights = {read}", "app": app}
    return "".join('user %s { password_file = "%s/password" %s }\n' % (name, site.folder, rule)
                   for name, rule in rules.items())


def replay(site, pipe):
    """Send the bytes of a relay connection again. Return the verdict, and whether the value came back."""
    with socket.create_connection(("127.0.0.2", site.peer_port(pipe.target)), PATIENCE_S) as stranger:
        stranger.sendall(pipe.recorded[0])
        received = stranger.recv(4096)
        with suppress(ConnectionError):
            stranger.sendall(b"".join(pipe.recorded[1:]))
            while b"the value" not in received and (more := stranger.recv(4096)):
                received += more
    return received[VERDICT], b"the value" in received


def a_stranger_cannot_open_a_relay_connection(site):
    front = site.followers()[0]
    site.client(front).call("SET", "private", "the value")
    site.relay(front).break_off()
    pipe = site.relay(front)
    site.client(front).call("GET", "private")
    pipe.hold(DOWN)  # else the front hears that it was replaced, connects again, and replaces the stranger
    same(replay(site, pipe), (ACCEPTED, True), "without a secret")
    pipe.release()
    site.reload("peers { %s accept = {secret, none} }" % SECRET)
    site.reload("peers { %s }" % SECRET)
    same(replay(site, pipe), (PROOF, False), "with a secret")
    same(site.client(front).call("GET", "private"), b"the value")


def prefixes_hold_while_the_leader_has_no_users_yet(site):
    front = site.followers()[0]
    site.client(front).call("SET", "private", "the value")
    site.reload(users(site) + "peers { %s }" % SECRET, nodes=[front])
    for command in (["EVAL", "return redis.call('get', 'private')", 0], "KEYS *"):
        reply = site.client(front, "app").ask(command)
        assert is_error(reply) or reply == [], reply


def rights_and_prefixes_hold_at_every_node(site):
    site.reload(users(site) + "peers { %s }" % SECRET)
    strangers = site.clients()
    site.user = "root"
    site.follower().call("MSET", "app:a", 1, "other", "hidden")
    for node, stranger in zip(site.members, strangers):
        for command in ("GET app:a", "KEYS *", "DBSIZE", "SELECT 1", ["SCRIPT", "LOAD", "return 1"],
                        "SENTINEL MASTERS", "SUBSCRIBE +sdown", "WB.ONCE id INCR app:a"):
            refused(stranger.ask(command), "NOAUTH")
        app, reader = site.client(node, "app"), site.client(node, "reader")
        for command in ("GET other", "MSET app:a 2 other 2", "RENAME app:a other", "WATCH other", "FLUSHDB",
                        "RANDOMKEY", "SCRIPT FLUSH", "WB.FORGET other", ["EVAL", "return 1", 1, "other"],
                        "WB.ONCE app:id INCR other"):
            refused(app.ask(command), "NOPERM")
        refused(app.pipeline("MULTI", "SET app:a 2", "GET other", "EXEC")[-1], "EXECABORT")
        refused(app.ask(["EVAL", "return redis.call('get', 'other')", 1, "app:a"]), "ERR", "can't access")
        refused(app.ask(["EVAL", "return redis.call('get', 'other')", 0]), "ERR", "can't access")
        same(app.pipeline("KEYS *", ["EVAL", "return redis.call('get', 'app:a')", 0]), [[b"app:a"], b"1"])
        same(app.ask("SCAN 0 COUNT 1000")[1][:1], [b"app:a"])
        refused(reader.ask("SET app:a 2"), "NOPERM")
        refused(reader.ask("WB.ONCE id SET app:a 2"), "NOPERM")
        same(len(reader.ask("SENTINEL GET-MASTER-ADDR-BY-NAME wbcache")), 2)
        refused(reader.ask(["EVAL", "return redis.call('del', 'other')", 0]), "ERR", "can't run")
        same(reader.ask("MGET app:a other"), [b"1", b"hidden"])
        same(app.pipeline("SELECT 1", "SET cache:a 1", "KEYS *"), ["OK", "OK", [b"cache:a"]])
        refused(app.ask("GET app:a"), "NOPERM")
        refused(app.ask(["EVAL", "return redis.call('get', 'app:a')", 0]), "ERR", "can't access")
        # Each request of a pipeline has the rights of the user who has sent it.
        script = ["EVAL", "return redis.call('get', 'other')", 0]
        replies = reader.pipeline(script, ["AUTH", "app", PASSWORD], script,
                                  ["AUTH", "root", PASSWORD], script)
        same([replies[0], replies[4]], [b"hidden"] * 2)
        refused(replies[2], "ERR", "can't access")
    same([site.follower(user).ask("WB.ONCE id INCR app:n") for user in ("app", "root", "app")], [1, 2, 1])
    assert b"no permissions" in site.follower().ask("ACL DRYRUN reader WB.ONCE id SET app:a 2")
    app = site.follower("app")
    same(app.pipeline("MULTI", "SET app:a 2"), ["OK", "QUEUED"])
    site.reload(users(site, app="rights = {read}") + "peers { %s }" % SECRET)
    assert "NOPERM" in str(app.ask("EXEC"))
    same(app.ask("MGET app:a other"), [b"1", b"hidden"])


def counters_are_exact_with_tls(site):
    commands = re.search(r"```sh\n(.*?)```", Path(ROOT, "docs/operate/tls.md").read_text(), re.S)[1]
    subprocess.run(["sh", "-ec", commands + "issue node -addext subjectAltName=IP:127.0.0.1"],
                   cwd=site.folder, check=True, capture_output=True)
    files = 'certificate = "{0}/node.crt" key = "{0}/node.key" ca = "{0}/ca.crt"'.format(site.folder)
    for mode in ("optional", "required"):
        site.reload(users(site) + "peers { %s }\ntls { mode = %s %s }" % (SECRET, mode, files))
    site.tls = ssl.create_default_context(cafile=site.folder + "/ca.crt")
    leader, followers = site.leader(), site.followers()
    refused(Client(site.setting(followers[0], "redis_plain_listen")).ask("GET a"), "ERR", "requires TLS")
    site.proxy.marked = {b"in clear text": None}
    value = b"in clear text" * 70000
    same(site.follower().pipeline(["SET", "sealed", value], "GET sealed"), ["OK", value])
    same(site.proxy.marked, {b"in clear text": None})
    begin, end = pause(site, leader)
    with Counters(site, site.members) as load:
        begin()
        load.advance_at(followers)
        end()
        load.advance()


def a_command_is_not_begun_long_after_its_tls_client_has_said_goodbye(site):
    """Ruby and Go send close_notify when they give up."""
    for node in site.leader(), site.followers()[0]:
        key, impatient = fresh("impatient"), site.client(node)
        same(impatient.ask("PING"), "PONG")
        with frozen([site.pid(node)]):
            impatient.send(["INCRBY", key, 100])
            time.sleep(GIVING_UP_S)
            impatient.socket.setblocking(False)
            with suppress(ssl.SSLWantReadError):
                impatient.socket.unwrap()
            impatient.socket.shutdown(socket.SHUT_WR)
            time.sleep(TLS_UNREAD_S + GIVING_UP_S)
        impatient.socket.settimeout(PATIENCE_S)
        with suppress(ConnectionResetError):
            while impatient.socket.recv(4096):
                pass
        same(site.client(node).ask(["INCR", key]), 1)
