"""The package without its Django part. Django only provides the database."""

import asyncio
import enum
import os
import socket
import subprocess
import uuid
from concurrent.futures import ThreadPoolExecutor
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from unittest import mock

from django.db import connection

import wbcache
from wbcache import key
from wbcache.django.testing import CacheTestCase
from wbcache.testing import DevServer

WIDE = "w:<n>:<u>:<d>:<b>:<t>|<z>|<l>"
EAST = timezone(timedelta(hours=2))


class Tier(str, enum.Enum):
    GOLD = "gold"


def query(statement, *values):
    with connection.cursor() as cursor:
        cursor.execute(statement, values or None)
        return cursor.fetchall()


class PackageTest(CacheTestCase):
    more_maps = f"""
        CREATE TABLE IF NOT EXISTS wide (n bigint, u uuid, d date, b bytea, t text, z timestamptz,
            l timestamp, views int, PRIMARY KEY (n, u, d, b, t, z, l));
        SELECT wb.map('{WIDE}', 'wide', adds => '{{views}}');
        CREATE TABLE IF NOT EXISTS tally (id int PRIMARY KEY, n bigint, f float8, name text DEFAULT 'Ann');
        SELECT wb.map('tally:<id>', 'tally', adds => '{{n, f}}', reads => '{{name}}');
        CREATE TABLE IF NOT EXISTS log (yes bool, doc jsonb, at timestamptz, n numeric, f float8, b bytea,
            t text DEFAULT '-');
        SELECT wb.map('log', 'log', appends => '{{*}}');"""

    def test_keys_are_spelled_as_postgresql_does(self):
        for microsecond in 0, 250_000, 1:
            moment = datetime(2026, 5, 1, 0, 10, 0, microsecond)
            row = dict(n=-2**63, u=uuid.uuid4(), d=date(2026, 5, 1), b=b"\0\xff", t=Tier.GOLD,
                       z=moment.replace(tzinfo=EAST), l=moment)
            self.wbdev.cache.add(key(WIDE, **row), {"views": 1})
            self.wbdev.flush()
            found = query("SELECT views FROM wide WHERE (n, u, d, b, t, z, l) = (%s, %s, %s, %s, %s, %s, %s)",
                          *(row | {"t": "gold"}).values())
            self.assertEqual(found, [(1,)])

    def test_a_key_that_could_mean_another_row_is_refused(self):
        for wrong in None, True, 1.0, object():
            self.assertRaisesRegex(TypeError, "<id> in page:<id>", key, "page:<id>", id=wrong)
        self.assertRaisesRegex(ValueError, "separator", key, "p:<x>:<y>", x="a:b", y="c")
        self.assertRaisesRegex(ValueError, "separator", key, "p:<x>::<y>", x="a:", y="c")
        self.assertEqual(key("{p:<x>}:<y>", x="a:<y>", y="b}:c"), "{p:a:<y>}:b}:c")

    def test_values_arrive_unchanged(self):
        event = dict(yes=False, doc={"a": [None, "é"]}, at=datetime(2026, 5, 1, 8, 0, 0, 1, EAST),
                     n=Decimal("1E+30"), f=1e-9, b=b"\0\\", t=None)
        self.wbdev.cache.event("log", event)
        self.wbdev.flush()
        found = query("SELECT yes, doc::text, at, n, f, encode(b, 'hex'), t FROM log")
        self.assertEqual(found, [(False, '{"a": [null, "é"]}', event["at"], 10**30, 1e-9, "005c", "-")])
        self.wbdev.cache.event("log", {"doc": frozendict(frozen=1)})
        self.wbdev.flush()
        self.assertEqual(query("DELETE FROM log WHERE yes IS NULL RETURNING doc::text"), [('{"frozen": 1}',)])
        for wrong in None, float("nan"), [1]:
            self.assertRaisesRegex(TypeError, "field n", self.wbdev.cache.add, "tally:1", {"n": wrong})
        self.assertRaises(TypeError, self.wbdev.cache.call, "GET", None)

    def test_counts_are_exact(self):
        self.wbdev.cache.add("tally:2", {"n": 2**62 + 1, "f": 1e-9})
        for _ in "before the flush", "after it":
            self.assertEqual(self.wbdev.cache.counts(["tally:2"], ["n", "f"]),
                             [{"n": 2**62 + 1, "f": Decimal("1e-9")}])
            self.wbdev.reset()
        self.assertRaisesRegex(ValueError, "not a count", self.wbdev.cache.counts, ["tally:2"], ["name"])

    def test_threads_and_forks_share_a_cache(self):
        def count(id):
            replies = [self.wbdev.cache.call("HINCRBY", f"tally:{id}", "n", id) for _ in range(50)]
            return replies == list(range(id, 51 * id, id))

        self.assertTrue(count(10))
        if (child := os.fork()) == 0:
            try:
                os._exit(0 if count(11) else 1)
            finally:
                os._exit(2)
        with ThreadPoolExecutor(8) as threads:
            self.assertTrue(all(threads.map(count, range(12, 20))))
        self.assertEqual(os.waitpid(child, 0)[1], 0)

    def test_an_async_cache_outlives_its_loop_and_a_cancelled_call(self):
        cache = wbcache.AsyncCache(self.wbdev.url)

        async def use():
            await cache.add("tally:3", {"n": 1})
            cancelled = asyncio.create_task(cache.counts(["tally:4"] * 1000, ["n"]))
            await asyncio.sleep(0)
            cancelled.cancel()
            await asyncio.wait([cancelled])
            return await cache.counts(["tally:3"], ["n"])

        self.assertEqual([asyncio.run(use()), asyncio.run(use())], [[{"n": 1}], [{"n": 2}]])

    def test_sql_that_nothing_would_await_is_refused(self):
        async def sql():
            pass

        for wrong in sql, lambda: sql():
            self.assertRaisesRegex(TypeError, "AsyncCache", wbcache.Cache(None).add, "k", {"n": 1}, sql=wrong)

    def test_the_fixture_reports_a_refused_write(self):
        self.wbdev.cache.event("log", {"at": "no time"})
        self.assertRaisesRegex(wbcache.Error, "no time", self.wbdev.flush)

    def test_a_column_without_a_zone_gets_utc(self):
        self.wbdev.cache.event("log", {"t": datetime(2026, 5, 1, 1, tzinfo=EAST)}, id=uuid.uuid4())
        self.wbdev.flush()
        self.assertEqual(query("DELETE FROM log RETURNING t::timestamp"), [(datetime(2026, 4, 30, 23),)])

    def test_connections_share_their_tls_context(self):
        cache = wbcache.AsyncCache("rediss://one,two")
        self.assertIs(cache._new_connection(0).ssl_context, cache._new_connection(1).ssl_context)

    def test_the_fixtures_use_a_wbdev_that_already_runs(self):
        late = ("CREATE TABLE {0} (id int PRIMARY KEY, n int);"
                "SELECT wb.map('{0}:<id>', '{0}', adds => '{{n}}')")
        with mock.patch.dict(os.environ, WBCACHE_TEST_URL=self.wbdev.url):
            self.assertRaisesRegex(wbcache.Error, "no wbdev uses", DevServer, "dbname=template1", os.devnull)
            Path("late.sql").write_text(late.format("by_psql"))
            with DevServer(connection.settings_dict["NAME"], "late.sql") as running:
                running.cache.add("by_psql:1", {"n": 2})

            case = type("Case", (CacheTestCase,), {"more_maps": late.format("by_django")})
            with mock.patch.dict(os.environ, PATH=""):
                case.setUpClass()
            case.wbdev.cache.add("by_django:1", {"n": 3})
            case.doClassCleanups()
        self.assertEqual(query("SELECT * FROM by_psql, by_django"), [(1, 2, 1, 3)])

    def test_the_fixture_waits_for_a_wbdev_whose_database_is_new(self):
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        command = ["wbdev", "--free-ports", f"--port={port}", "--wait=120", "--database=dbname=fresh"]
        wbdev = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
        self.addCleanup(connection.cursor().execute, "DROP DATABASE IF EXISTS fresh WITH (FORCE)")
        self.addCleanup(wbdev.communicate)
        self.addCleanup(wbdev.terminate)
        self.assertIn(b"waiting", wbdev.stderr.readline())
        connection.cursor().execute("CREATE DATABASE fresh")
        with DevServer("dbname=fresh", os.devnull, {"WBCACHE_TEST_URL": f"redis://127.0.0.1:{port}"}) as new:
            self.assertEqual(new.cache.call("INCR", "first"), 1)

    def test_the_fixture_refuses_the_cache_of_another_database(self):
        connection.cursor().execute("CREATE DATABASE another")
        self.addCleanup(connection.cursor().execute, "DROP DATABASE another WITH (FORCE)")
        with DevServer("dbname=another", os.devnull):
            with self.assertRaisesRegex(wbcache.Error, "does not serve the database another"):
                DevServer("dbname=another", os.devnull, {"WBCACHE_TEST_URL": self.wbdev.url})

    @mock.patch.dict(os.environ, WBDEV_DEMO="wrong usage")
    def test_the_fixture_gives_wbdev_no_inherited_options(self):
        with mock.patch("subprocess.Popen", side_effect=FileNotFoundError) as popen:
            self.assertRaises(wbcache.Error, DevServer, "", os.devnull, {"WBDEV_WAIT": "1"})
        self.assertEqual([name for name in popen.call_args.kwargs["env"] if "WBDEV" in name], ["WBDEV_WAIT"])

    def test_the_fixture_says_why_it_has_not_started(self):
        self.assertRaisesRegex(wbcache.Error, "has not started", DevServer, "dbname=missing", os.devnull)
        with mock.patch.dict(os.environ, PATH=""):
            self.assertRaisesRegex(wbcache.Error, "not on the PATH", DevServer, "", os.devnull)
