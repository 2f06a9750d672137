"""Counters and events with real clients, on both Redis ports. Usage: additions.py BUILD"""

import logging
import os
import re
import subprocess
import sys

import redis
from redis.cluster import ClusterNode, RedisCluster

from access import NO_COMMAND, NO_KEY, PASSWORD, Site, ask, has, same, sql, until
from resp import Connection
from run import HERE, install_node_packages

TABLES = """
CREATE TABLE page (id bigint PRIMARY KEY, visits bigint NOT NULL DEFAULT 0, cost numeric(12,2));
CREATE TABLE page_view (id bigint GENERATED ALWAYS AS IDENTITY, site int, usr int CHECK (usr > 0), path text);
INSERT INTO page VALUES (1, 40, 1234567.10);
SELECT wb.map('page:<id>', 'page', adds => '{visits, cost}');
SELECT wb.map('views:<site>', 'page_view', appends => '{usr, path}');
"""
USERS = {
    "reader": "rights = {read}",
    "writer": 'rights = {write} prefixes = {"views:5", "page:5"}',
    "braces": 'rights = {read, write} prefixes = {"{"}',
}
MIB = 1024 * 1024


class TableSite(Site):
    """One group with the TABLES; the cluster port of its leader, and the plain port of a follower."""

    def __init__(self, build):
        super().__init__(build, "allow_flushdb=true", groups=1)
        print("the logs are in %s, which stays if the test fails" % self.folder, flush=True)
        self.cluster_port = self.addresses[self.leader]
        self.plain_port = self._env("WBCACHE_REDIS_PLAIN").split(",")[self.leader - 1]
        assert "ERROR" not in (said := sql(self, TABLES)), said
        until(lambda: sql(self, "SELECT bool_and(acquired) FROM wb.maps") == "t")


def flushed(site, query):
    site.wait_flushed(["page:1"])  # there is one group
    return sql(site, query).splitlines()


def redis_py_adds(site):
    host, port = site.addresses[0].split(":")
    clients = [redis.Redis.from_url("redis://" + site.plain_port),
               RedisCluster(startup_nodes=[ClusterNode(host, int(port))])]
    for i, client in enumerate(clients):
        same(client.hincrby("page:1", "visits", 1), 41 + 3 * i)
        same(client.hincrbyfloat("page:1", "cost", 0.1), [1234567.2, 1234567.3][i])
        same(client.execute_command("WB.ADD", "page:1", "visits", 2), b"OK")
        assert re.fullmatch(rb"\d+-\d+", client.xadd("views:1", {"usr": 1}))
        assert client.xadd("views:1", {"usr": 2}, maxlen=1, limit=5, nomkstream=True)
    clients[0].pipeline().hincrby("page:1", "visits", 4).xadd("views:1", {"usr": 3}).execute()
    clients[0].eval("return redis.call('xadd', KEYS[1], '*', 'usr', 4)", 1, "views:1")
    same(flushed(site, "TABLE page"), ["1|50|1234567.30"])
    same(flushed(site, "SELECT usr FROM page_view ORDER BY id"), list("121234"))


def node_clients_add(site, modules):
    subprocess.run(["node", os.path.join(HERE, "additions.js"), "redis://" + site.plain_port], check=True,
                   env=dict(os.environ, NODE_PATH=modules), timeout=120)
    same(flushed(site, "SELECT visits FROM page WHERE id = 2"), ["2"])
    same(flushed(site, "SELECT path FROM page_view WHERE site = 2 ORDER BY id"), ["ioredis", "node-redis"])


def an_event_has_at_most_one_mib(site):
    for address in (site.cluster_port, site.plain_port):
        fits, too_big = ask(Connection(address, 60),
                            *(["XADD", "views:3", "*", "path", "x" * n] for n in (MIB, MIB + 1)))
        assert isinstance(fits, bytes), fits
        has(too_big, "at most 1048576 bytes")
    same(flushed(site, "SELECT length(path) FROM page_view WHERE site = 3"), [str(MIB)] * 2)


def only_mapped_keys_are_streams(site):
    plain = Connection(site.plain_port, 60)
    replies = ask(plain, "SELECT 1", "XADD views:1 * usr 1", "WB.ADD page:1 visits 1")
    has(replies[1], "wb.map needs appends")
    has(replies[2], "wb.map needs adds")


def a_refused_event_outlasts_flushall(site):
    plain = Connection(site.plain_port, 60)
    key = b"{views:4}:" + plain.call("XADD", "views:4", "*", "usr", -1)
    has(ask(plain, "WB.WAITFLUSH views:4 30000")[0], "QUARANTINED the database refuses the row: 23514")
    same(ask(plain, "KEYS *", "DBSIZE", "FLUSHALL", ["DEL", key], ["WB.FORGET", key]), [[], 0, "OK", 0, 0])
    has(str(plain.call("WB.FLUSHED", key)), "23514")
    return key


def users_keep_to_their_keys(site, event):
    site.reload(USERS, "user default { nopass = true rights = {read} }")
    for address in (site.cluster_port, site.plain_port):
        def as_user(name, *commands, address=address):
            return ask(Connection(address, 60), ["AUTH", name, PASSWORD], *commands)[1:]

        same(as_user("reader", "XADD views:5 * usr 1", "WB.ADD page:5 visits 1"),
             [NO_COMMAND % "xadd", NO_COMMAND % "wb.add"])
        written = as_user("writer", "XADD views:5 * usr 1", "WB.ADD page:5 visits 1",
                          "XADD views:6 * usr 1", "XADD views:5 * site 6")
        same(written[1:3], ["OK", NO_KEY])
        has(written[3], "is part of the key")
        same(as_user("braces", ["HGETALL", event], "KEYS *", ["DEL", event]), [[], [], 0])
        for reply in as_user("braces", ["HSET", event, "usr", 1], ["XADD", event, "*", "usr", 1]):
            has(reply, "ERR ")
    same(flushed(site, "SELECT site FROM page_view WHERE site > 3"), ["5", "5"])


def commands_are_counted(site):
    stats = Connection(site.plain_port, 60).call("INFO", "commandstats").decode()
    has(stats, "cmdstat_xadd:calls=")
    has(stats, "cmdstat_wb.add:calls=")


def main():
    logging.disable()  # redis-py logs each MOVED as an exception
    modules = install_node_packages(sys.argv[1])
    site = TableSite(sys.argv[1])
    redis_py_adds(site)
    node_clients_add(site, modules)
    an_event_has_at_most_one_mib(site)
    only_mapped_keys_are_streams(site)
    commands_are_counted(site)
    users_keep_to_their_keys(site, a_refused_event_outlasts_flushall(site))
    site.destroy()


if __name__ == "__main__":
    main()
