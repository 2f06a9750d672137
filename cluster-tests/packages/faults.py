"""What both packages promise about retries and SQL, against real nodes. A driver makes the calls."""

import itertools
import json
import ssl
import subprocess
import time
import unittest
from contextlib import closing
from urllib.parse import quote

import install
from plain import PASSWORD, frozen, until
from relay import Relay

SCHEMA = """
CREATE TABLE page (id int PRIMARY KEY, views bigint NOT NULL DEFAULT 0, cost numeric(9, 2));
CREATE TABLE visit (page int NOT NULL, path text DEFAULT '/');
INSERT INTO page SELECT generate_series(1, 10000);
SELECT wb.map('page:<id>', 'page', adds => '{views, cost}', creates => false, deletes => false);
SELECT wb.map('visits:<page>', 'visit', appends => '{path}');
"""
CACHE, SQL = {"sql": 0, "result": None}, {"sql": 1, "result": None}
page_ids = itertools.count(1)


class Faults(unittest.TestCase):
    """A subclass has `site`, the `folder` of the installed package, and the `command` of a driver."""

    def setUp(self):
        self.driver = subprocess.Popen(self.command, cwd=self.folder, stdin=subprocess.PIPE,
                                       stdout=subprocess.PIPE, text=True, bufsize=1)
        self.addCleanup(self.end_driver)
        self.id = next(page_ids)
        self.key = "page:%d" % self.id
        self.relays = [self.relay(node) for node in self.site.members]
        self.connect()

    def end_driver(self):
        """No connection, timer or unhandled error may be left over."""
        self.addCleanup(self.driver.kill)
        self.driver.communicate(timeout=60)
        self.assertEqual(self.driver.returncode, 0)

    def relay(self, node, tls=None):
        relay = Relay(self.site.setting(node, "redis_plain_listen"), tls)
        self.addCleanup(relay.close)
        return relay

    def ask(self, method, *arguments, **options):
        print(json.dumps([method, arguments, options]), file=self.driver.stdin)
        return json.loads(self.driver.stdout.readline())

    def connect(self, addresses=None, scheme="redis", password=PASSWORD, **options):
        """Unless a test is about them, the times are so long that a busy machine does not reach them."""
        addresses = addresses or ["127.0.0.1:%d" % relay.port for relay in self.relays]
        url = "%s://app:%s@%s" % (scheme, quote(password), ",".join(addresses))
        self.assertEqual(self.ask("connect", url, **{"timeout": 60, "patience": 55} | options), {"sql": 0})

    def add(self, **options):
        return self.ask("add", self.key, {"views": 1}, **options)

    def stored(self, query="SELECT views FROM page WHERE id = %d"):
        self.site.wbclient("flush")
        return install.run("psql", "-XAt", self.site.database, "-c", query % self.id).split()

    def assert_fails(self, outcome, error, *parts):
        self.assertEqual((outcome.get("error"), outcome["sql"]), (error, 0), outcome)
        for part in parts:
            self.assertIn(part, outcome["message"])
        self.assertNotIn("secret", outcome["message"])

    def test_adds_events_and_counts(self):
        self.assertEqual(self.ask("add", self.key, {"views": 2, "cost": 0.25}, sql=True), CACHE)
        for path in "/it's\r\né", "/b":
            self.assertEqual(self.ask("event", "visits:%d" % self.id, {"path": path}), CACHE)
        counts = self.ask("counts", [self.key, "page:10000", "page:10001"], ["views", "cost"], sql=True)
        self.assertEqual(counts["result"], [{"views": 2, "cost": 0.25}, {"views": 0}, {}])
        self.assertEqual(self.ask("call", ["HINCRBY", self.key, "views", 1])["result"], 3)
        self.assertEqual(self.stored("SELECT path FROM visit WHERE page = %d ORDER BY length(path)"),
                         ["/b", "/it's", "é"])

    def test_counts_takes_none_to_10000_keys(self):
        keys = ["page:%d" % id for id in range(1, 10002)]
        self.assertEqual(self.ask("counts", [], ["views"])["result"], [])
        self.assertEqual(len(self.ask("counts", keys[:-1], ["views"])["result"]), 10000)
        self.assertIn("at most 10000", self.ask("counts", keys, ["views"])["message"])

    def test_many_calls_at_once(self):
        self.assertEqual(self.add(times=500, sql=True), CACHE)
        self.assertEqual(self.stored(), ["500"])

    def test_without_a_cache_sql_is_used(self):
        self.ask("connect", None, strict=True)
        self.assertEqual(self.add(sql=True), SQL)
        self.assertEqual(self.ask("counts", [self.key], ["views"], sql=True)["result"], "from SQL")
        self.assert_fails(self.add(), "Unavailable", "WBCACHE_URL")

    def test_a_wrong_url_is_refused_at_once(self):
        for url in "cache:6379", "redis://", "redis://a,,b", "redis://a/1", "redis://app:sec/ret@a":
            self.assertIn("redis[s]://", self.ask("connect", url).get("message", ""), url)

    def test_a_refused_write_uses_sql_unless_strict(self):
        self.assertEqual(self.ask("add", "unmapped:1", {"views": 1}, sql=True), SQL)
        self.assertEqual(sum(relay.writes for relay in self.relays), 1)
        self.connect(strict=True)
        self.assert_fails(self.ask("add", "unmapped:1", {"views": 1}, sql=True), "Refused", "map")

    def test_a_wrong_password_is_not_retried(self):
        self.connect(password="a wrong secret")
        self.assert_fails(self.add(), "Refused")

    def test_a_lost_reply_is_asked_for_at_the_next_node(self):
        self.relays[0].faults = [Relay.CUT]
        self.relays[1].faults = [Relay.CUT]
        self.assertEqual(self.add(sql=True), CACHE)
        self.relays[2].faults = [Relay.CUT]
        self.assertEqual(self.ask("event", "visits:%d" % self.id, {"path": "/a"}, sql=True), CACHE)
        self.assertEqual([relay.writes for relay in self.relays], [2, 1, 2])
        self.assertEqual(self.stored(), ["1"])
        self.assertEqual(self.stored("SELECT path FROM visit WHERE page = %d"), ["/a"])

    def test_a_write_in_doubt_never_uses_sql(self):
        for first, later in itertools.product([Relay.CUT, "UNKNOWN no answer"],
                                              ["CLUSTERDOWN no leader", "OOM no room", "NOPERM no right"]):
            self.connect(["127.0.0.1:%d" % self.relays[0].port], patience=2)
            self.relays[0].faults = []
            until("a connection", lambda: self.ask("counts", [self.key], ["views"]).get("result"))
            self.relays[0].faults = [first] + [later] * 100
            self.assert_fails(self.add(sql=True), "InDoubt", "may have run")
        self.assertEqual(self.stored(), ["3"])

    def test_passing_errors_are_retried_or_use_sql(self):
        words = "CLUSTERDOWN", "DATABASEDOWN", "NOSPACE", "OOM", "TIMEOUT", "TRYAGAIN"
        for word in words:
            self.connect(["127.0.0.1:%d" % self.relays[0].port])
            self.relays[0].faults = [word + " not now"] * 3
            self.assertEqual(self.add(sql=True), SQL, word)
            self.assertEqual(self.add(), CACHE, word)
        self.assertEqual(self.stored(), [str(len(words))])

    def test_an_outage_of_postgresql_does_not_divert_later_calls(self):
        self.connect(["127.0.0.1:%d" % self.relays[0].port])
        self.relays[0].faults = ["DATABASEDOWN no row"]
        self.assertEqual([self.add(sql=True), self.add(sql=True)], [SQL, CACHE])

    def test_an_own_id_counts_once_and_excludes_sql(self):
        self.assertEqual([self.add(id=self.key), self.add(id=self.key)], [CACHE, CACHE])
        self.assert_fails(self.add(id=self.key, sql=True), "TypeError", "not both")
        self.assertEqual(self.stored(), ["1"])

    def test_dead_nodes_are_passed_over(self):
        self.relays[0].close()
        self.relays[1].close()
        self.assertEqual(self.add(sql=True), CACHE)

    def test_sql_counts_while_all_nodes_are_dead(self):
        self.assertEqual(self.add(sql=True), CACHE)
        for relay in self.relays:
            relay.close()
        self.assertEqual(self.ask("counts", [self.key], ["views"], sql=True)["result"], "from SQL")
        for relay in self.relays:
            relay.open()
        began, outcomes = time.monotonic(), []
        until("the cache is used again", lambda: outcomes.append(self.add(sql=True)) or outcomes[-1] == CACHE)
        self.assertTrue(len(outcomes) > 1 or time.monotonic() - began > 4, "the dead cache was not skipped")
        self.assertEqual(self.add(sql=True), CACHE)
        self.assertEqual(self.stored(), ["3"])

    def test_a_write_is_not_sent_on_a_connection_that_the_node_has_closed(self):
        self.assertEqual(self.add(sql=True), CACHE)
        for relay in self.relays:
            relay.close()
        self.add(id="x", sql=True)  # is refused at once, but an event loop sees the end of the connection
        self.assertEqual(self.add(sql=True), SQL)

    def test_a_node_that_was_frozen_before_the_call_gets_no_write(self):
        self.connect(["127.0.0.1:%d" % self.relays[0].port], timeout=0.5, patience=1)
        with frozen([self.site.pid(1)]):
            self.assertEqual(self.add(sql=True), SQL)
            self.assert_fails(self.add(), "Unavailable", str(self.relays[0].port))
        self.assertEqual(self.relays[0].writes, 0)

    def test_most_of_a_burst_uses_sql_if_the_node_freezes(self):
        self.connect(["127.0.0.1:%d" % self.relays[0].port], timeout=1, patience=0.5)
        until("a connection", lambda: self.ask("counts", [self.key], ["views"]).get("result"))
        with frozen([self.site.pid(1)]):
            self.assertGreater(self.add(times=2000, sql=True)["sql"], 1700)

    def test_a_node_that_wakes_after_the_id_is_forgotten_does_not_count_again(self):
        self.connect([self.site.setting(node, "redis_plain_listen") for node in self.site.members], timeout=2)
        self.assertEqual(self.add(), CACHE)
        with frozen([self.site.pid(1)]), closing(self.site.client(2)) as other:
            self.assertEqual(self.add(), CACHE)
            until("the ids are forgotten", lambda: other.ask("WB.RESET") == "OK")
        self.site.await_ready(1)
        with closing(self.site.client(1)) as woken:
            until("the node serves", lambda: woken.ask("HINCRBY %s views 0" % self.key) in (2, 3))
        self.assertEqual(self.stored(), ["2"])

    def test_tls_checks_the_certificate_and_the_name(self):
        ca, key = str(self.folder / "ca.pem"), str(self.folder / "key.pem")
        install.run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-keyout", key, "-out", ca,
                    "-subj", "/CN=node", "-addext", "subjectAltName=IP:127.0.0.1")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(ca, key)
        port = self.relay(1, tls).port
        cases = ("127.0.0.1", None, SQL), ("localhost", ca, SQL), ("127.0.0.1", ca, CACHE)
        for host, trusted, outcome in cases:
            self.connect(["%s:%d" % (host, port)], "rediss", ca=trusted)
            self.assertEqual(self.add(sql=True), outcome, (host, trusted))
