#!/usr/bin/python3
"""What an application's tests and deployments rely on: the file of mappings, and WB.RESET.
The programs are in $WBCACHE_BUILD. Usage: application_test.py [-k PART_OF_A_NAME]."""
import json
import os
import signal
import socket
import subprocess
import unittest
from urllib.parse import urlsplit

import psycopg2
import redis

from wbdev_test import PATIENCE_S, ROOT, WBDEV, Server, setUpModule, sql, wait_until  # noqa: F401

TABLES = """
CREATE TABLE page (id serial PRIMARY KEY, title text CHECK (title <> 'bad'), views int NOT NULL DEFAULT 0);
CREATE TABLE daily (page int PRIMARY KEY REFERENCES page, views int NOT NULL DEFAULT 0);
CREATE TABLE likes (page int, usr int, PRIMARY KEY (page, usr));
CREATE TABLE visit (page int REFERENCES page);
CREATE TABLE other (id int PRIMARY KEY, a int, b int);
"""
# Without the watch, only WB.RESET can make the cache forget.
MAPS = """
SELECT wb.map('page:<id>', 'page', fields => '{title}', adds => '{views}', creates => false, watch => false);
SELECT wb.map('daily:<page>', 'daily', adds => '{views}', replaces => true);
SELECT wb.map('likes:<page>', 'likes', members => 'usr', watch => false, replaces => true);
SELECT wb.map('visits', 'visit', appends => '{page}', replaces => true);
"""


def write_file(content):
    path = ROOT / "maps.sql"
    path.write_bytes(content)
    return path


def run_script(database, script):
    return subprocess.run(["psql", "-XAtq", "-v", "ON_ERROR_STOP=1", database], input=script, text=True,
                          capture_output=True)


class Test(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        saved_on_windows = (TABLES + MAPS).replace("\n", "\r\n").encode("utf-8-sig")
        cls.server = Server(cls.addClassCleanup, "--maps", write_file(saved_on_windows))
        cls.cache, cls.database = cls.server.redis, cls.server.database
        cls.cache.execute_command("WB.ADD", "page:1", "views", 1)  # an error unless the key is mapped

    def setUp(self):
        self.cursor = self.connect()
        self.end_test()

    def connect(self):
        connection = psycopg2.connect(self.database)
        connection.autocommit = True
        self.addCleanup(connection.close)
        return connection.cursor()

    def ask(self, query):
        self.cursor.execute(query)
        return self.cursor.fetchall()

    def reset(self):
        self.assertEqual(self.cache.execute_command("WB.RESET"), "OK")

    def end_test(self):
        self.reset()
        # The nodes would notice a TRUNCATE by themselves.
        for table in ("daily", "likes", "visit", "page", "wb.entry", "wb.dropped"):
            self.cursor.execute(f"DELETE FROM {table}")
        self.cursor.execute("SELECT setval('page_id_seq', 1, false)")

    def new_database(self, name, script):
        self.cursor.execute(f"CREATE DATABASE {name}")
        database = self.database.replace("/postgres?", f"/{name}?")
        done = run_script(database, script)
        self.assertEqual(done.returncode, 0, done.stderr)
        return database

    def failure_of_wbdev(self, *options, **run):
        done = subprocess.run([*WBDEV, *options, "--", "true"], text=True, capture_output=True, **run)
        self.assertEqual(done.returncode, 1, done.stderr)
        return done.stderr

    def test_tests_that_reuse_ids_see_nothing_of_each_other(self):
        for n in range(10):
            self.cursor.execute(f"INSERT INTO page (views) VALUES ({n}), ({n})")
            self.cursor.execute("INSERT INTO likes VALUES (1, 99)")
            self.assertEqual(self.cache.hincrby("page:1", "views"), n + 1)
            self.assertEqual(self.cache.hget("page:2", "views"), str(n))
            self.assertEqual(self.cache.incr("ordinary"), 1)
            self.cache.sadd("likes:1", n)
            self.assertEqual(self.cache.smembers("likes:1"), {str(n), "99"})
            self.assertEqual(self.cache.scard("likes:2"), n % 2)
            self.assertEqual(self.cache.exists("page:50"), n % 2)
            self.reset()
            self.assertEqual(self.ask("SELECT views FROM page WHERE id = 1"), [(n + 1,)])
            self.end_test()
            if n % 2 == 0:
                self.cursor.execute("INSERT INTO page (id) VALUES (50); INSERT INTO likes VALUES (2, 1)")

    def test_a_reset_gives_up_refused_writes_with_a_record(self):
        self.cursor.execute("INSERT INTO page DEFAULT VALUES")
        self.cache.hset("page:1", "title", "bad")
        self.cache.xadd("visits", {"page": 2})
        self.cache.execute_command("WB.ADD", "daily:2", "views", 1)
        pipeline = self.cache.pipeline(transaction=False)
        for page in range(2, 302):
            pipeline.execute_command("WB.ADD", f"page:{page}", "views", 1)
        pipeline.execute()
        self.reset()
        self.assertEqual(self.ask("SELECT count(*) FROM wb.dropped"), [(303,)])
        self.assertIsNone(self.cache.hget("page:1", "title"))
        self.cursor.execute("INSERT INTO page DEFAULT VALUES")
        self.assertEqual(self.cache.hincrby("page:2", "views"), 1)
        self.assertEqual(self.cache.hincrby("daily:2", "views"), 1)

    def test_a_reset_tries_refused_writes_again(self):
        self.cache.xadd("visits", {"page": 1})
        wait_until(lambda: self.ask("SELECT count(*) FROM wb.quarantine") == [(1,)])
        self.cursor.execute("INSERT INTO page DEFAULT VALUES")
        self.reset()
        self.assertEqual(self.ask("TABLE visit"), [(1,)])

    def test_a_reset_empties_the_memory_and_deletes_nothing(self):
        keys = {f"key:{n}": str(n) for n in range(10000)}
        self.cache.mset(keys)
        members = {f"{n:01000}" for n in range(1500)}
        self.cache.sadd("large", *members)
        self.reset()
        self.assertEqual(self.cache.dbsize(), 0)
        self.assertEqual(self.cache.mget(keys), list(keys.values()))
        self.assertEqual(self.cache.smembers("large"), members)

    def test_a_reset_fails_while_a_written_row_is_locked(self):
        self.cursor.execute("INSERT INTO page DEFAULT VALUES")
        self.cursor.execute("BEGIN; SELECT FROM page FOR UPDATE")
        self.cache.hincrby("page:1", "views")
        self.assertRaisesRegex(redis.ResponseError, "end the transactions that lock", self.reset)
        self.cursor.execute("ROLLBACK")
        self.reset()
        self.assertEqual(self.ask("SELECT views FROM page"), [(1,)])

    def test_an_unchanged_file_writes_nothing_and_waits_for_no_writer(self):
        self.connect().execute("BEGIN; LOCK page, daily, likes, visit, wb.mapping IN EXCLUSIVE MODE")
        done = run_script(self.database, "BEGIN READ ONLY;" + MAPS + "SELECT count(*) FROM pg_locks "
                          "WHERE pid = pg_backend_pid() AND locktype = 'advisory'")
        self.assertEqual([line.split(":")[0] for line in done.stdout.splitlines()], ["unchanged"] * 4 + ["0"],
                         done.stderr)

    def test_the_file_repairs_triggers_and_notices_a_breaking_migration(self):
        schema = subprocess.check_output([ROOT / "sbin/wbnode", "--migration", "0"], text=True)
        database = self.new_database("without_nodes", TABLES + schema + MAPS)
        for change in ("ALTER TABLE daily DISABLE TRIGGER ALL", "ALTER TABLE daily ENABLE TRIGGER ALL",
                       "ALTER TABLE likes ALTER page TYPE bigint"):
            self.assertEqual(run_script(database, f"{change};{MAPS}").stdout.count("unchanged"), 3, change)
        self.assertIn("adds needs an integer", run_script(
            database, "BEGIN; ALTER TABLE daily ALTER views TYPE text;" + MAPS).stderr)
        self.assertIn('no column "views"', run_script(
            database, "ALTER TABLE daily RENAME views TO hits;" + MAPS).stderr)
        self.assertRegex(self.failure_of_wbdev("--database", database, "--maps", write_file(MAPS.encode())),
                         'maps.sql, statement 2: .*no column "views"')
        undone = run_script(database, "BEGIN; SELECT wb.unmap('visits'); DROP SCHEMA wb CASCADE; COMMIT")
        self.assertEqual(undone.returncode, 0, undone.stderr)

    def test_other_tables_are_flushed_while_a_transaction_maps(self):
        self.cursor.execute("INSERT INTO page DEFAULT VALUES")
        migration = self.connect()
        calls = ("wb.map('other:<id>', 'other', adds => '{a}')",
                 "wb.map('other:<id>', 'other', adds => '{a, b}', replaces => true)")
        for n, call in enumerate(calls, 1):
            before = self.ask("SELECT maps FROM wb.meta")
            migration.execute(f"BEGIN; SET CONSTRAINTS ALL IMMEDIATE; SELECT {call}")
            if n == 2:
                self.cache.execute_command("WB.ADD", "other:1", "a", 5)
            self.cache.hincrby("page:1", "views")
            wait_until(lambda: self.ask("SELECT views FROM page") == [(n,)])
            migration.execute("COMMIT")
            self.assertGreater(self.ask("SELECT maps FROM wb.meta"), before)
            self.cache.set("a batch with the new mappings", n)
            self.reset()
        self.assertEqual(self.ask("SELECT a FROM other"), [(5,)])
        migration.execute("SELECT wb.unmap('other:<id>')")
        self.cache.set("a batch without the mapping", 1)
        self.reset()

        migration.execute(f"BEGIN; SELECT {calls[0]}")
        self.cache.hset("other:2", "a", 1)
        self.reset()
        self.assertRaisesRegex(psycopg2.Error, "written before the mapping", migration.execute, "COMMIT")

    def test_a_dump_without_data_is_a_new_schema(self):
        pg_dump = os.path.join(os.environ.get("WBCACHE_PG_BINDIR", ""), "pg_dump")
        dump = subprocess.check_output([pg_dump, "--schema-only", "-O", "-x", self.database], text=True)
        dump += "RESET ALL; INSERT INTO page DEFAULT VALUES; INSERT INTO daily VALUES (1, 7);"
        database = self.new_database("mapped_first", dump)
        self.assertIn("run SELECT", run_script(
            database, "CREATE ROLE app; SELECT wb.allow_map('app'); SET ROLE app;" + MAPS).stderr)
        self.assertEqual(run_script(database, MAPS.replace("daily:", "day:")).returncode, 0)
        self.assertIn("this removes the mapping of day:<page>", run_script(database, MAPS).stderr)

        database = self.new_database("nodes_first", dump)
        server = Server(self.addCleanup, "--database", database, "--maps", write_file(MAPS.encode()),
                        "--until-stdin-closes", stdin=subprocess.PIPE)
        self.assertEqual(server.redis.hincrby("daily:1", "views"), 8)
        server.process.communicate(timeout=PATIENCE_S)
        self.assertEqual(server.process.returncode, 0)
        self.assertEqual(sql(database, "SELECT views FROM daily"), "8")

        self.assertIn("has lost its row", run_script(
            database, "DELETE FROM wb.meta; SELECT wb.unmap('visits')").stderr)
        older = self.new_database("older", dump + "DROP FUNCTION wb.begin_if_empty")
        self.assertIn("drop it with CASCADE", self.failure_of_wbdev("--database", older))

    def start_waiting(self, database, *options):
        """A wbdev that is not ready yet, as in a container. Returns its process, and its --health."""
        reserved = socket.socket()
        self.addCleanup(reserved.close)
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        command = [*WBDEV, "--port", str(reserved.getsockname()[1]), "--json", *options]
        env = {**os.environ, "WBDEV_DATABASE": database, "WBDEV_WAIT": str(PATIENCE_S)}
        process = subprocess.Popen(command, env=env, text=True, stdout=subprocess.PIPE,
                                   stderr=subprocess.PIPE)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process, lambda: subprocess.run([*command, "--health"], capture_output=True).returncode == 0

    def test_the_database_and_the_migrations_come_later_and_again(self):
        database = self.database.replace("/postgres?", "/later?")
        process, is_healthy = self.start_waiting(database, "--maps", write_file(MAPS.encode()))
        self.assertRegex(process.stderr.readline(), 'waiting up to .* "later" does not exist')
        self.assertFalse(is_healthy())
        self.cursor.execute("CREATE DATABASE later")
        self.assertRegex(process.stderr.readline(), 'NOT ACTIVE yet: .*"page" does not exist')
        wait_until(is_healthy)
        nodes = subprocess.check_output(["pgrep", "-P", str(process.pid), "wbnode"]).split()
        for number, health in ((signal.SIGSTOP, False), (signal.SIGCONT, True)):
            for pid in nodes[1:]:
                os.kill(int(pid), number)
            wait_until(lambda: is_healthy() == health)
        early = redis.Redis(port=process.args[process.args.index("--port") + 1])
        self.assertRaises(redis.ConnectionError, early.hincrby, "page:1", "views")  # it would go to wb.entry
        call = "CALL wb.wbdev_await_maps();"
        self.assertRegex(run_script(database, call).stderr, 'ERROR:  wbdev: .*"page" does not exist')

        self.assertEqual(run_script(database, TABLES).stderr, "")
        cache = redis.Redis.from_url(json.loads(process.stdout.readline())["WBCACHE_URL"])
        sql(database, "INSERT INTO page (views) VALUES (5)")
        self.assertEqual(cache.hget("page:1", "views"), b"5")

        # As `prisma migrate reset` does. One of the new migrations maps a table itself, and the file changes.
        write_file(MAPS.replace("creates => false", "replaces => true").encode())
        done = run_script(database, "DROP SCHEMA public CASCADE; CREATE SCHEMA public;" + TABLES +
                          "INSERT INTO page (views) VALUES (7);"
                          "SELECT wb.map('other:<id>', 'other', adds => '{a}');" + call)
        self.assertEqual(done.returncode, 0, done.stderr)
        cache.execute_command("WB.ADD", "other:1", "a", 1)
        self.assertEqual(cache.hincrby("page:1", "views"), 8)
        cache.execute_command("WB.RESET")
        self.assertEqual(sql(database, "SELECT views, a FROM page, other"), "8|1")
        self.assertIn("do not fit their tables: other:<id>",
                      run_script(database, "DROP TABLE other;" + call).stderr)

        self.cursor.execute("DROP DATABASE later WITH (FORCE)")
        self.cursor.execute("CREATE DATABASE later")
        self.assertIn("was dropped", process.communicate(timeout=PATIENCE_S)[1])
        self.assertEqual(process.returncode, 1)

    def test_the_tries_of_the_file_give_way_to_a_migration(self):
        database = self.new_database("migrating", "CREATE TABLE a (id int PRIMARY KEY, n int);"
                                                  "CREATE TABLE b (id int PRIMARY KEY, n int)")
        maps = "".join(f"SELECT wb.map('{name}:<id>', '{name}', adds => '{{n}}');" for name in "ab")
        migration = psycopg2.connect(database)
        self.addCleanup(migration.close)
        cursor = migration.cursor()
        self.cursor.execute("ALTER DATABASE migrating SET deadlock_timeout = '1h'")  # wbdev is no victim
        cursor.execute("SET deadlock_timeout = '1500ms'; ALTER TABLE b ADD more int")
        process, _ = self.start_waiting(database, "--maps", write_file(maps.encode()))
        wait_until(lambda: sql(database, "SELECT count(*) FROM pg_locks WHERE relation = 'b'::regclass "
                                         "AND NOT granted") != "0")
        cursor.execute("ALTER TABLE a ADD more int")
        migration.commit()
        self.assertIn("WBCACHE_URL", process.stdout.readline())

    def test_kept_nodes_do_not_write_to_a_copy_of_their_database(self):
        database = self.new_database("original", "")
        options = ("--data", ROOT / "kept", "--database")
        for _ in range(2):
            subprocess.run([*WBDEV, *options, database, "--", "true"], check=True, capture_output=True)
        self.cursor.execute("CREATE DATABASE replica TEMPLATE original")
        copy = database.replace("original", "replica")
        self.assertIn("restored or copied", self.failure_of_wbdev(*options, copy))
        subprocess.run([*WBDEV, "--database", copy, "--", "true"], check=True, capture_output=True)

    def test_a_call_fails_if_wbdev_has_ended(self):
        database = self.new_database("deserted", "")
        subprocess.run([*WBDEV, "--database", database, "--", "true"], check=True, capture_output=True)
        said = run_script(database, "SET statement_timeout = '60s'; CALL wb.wbdev_await_maps();").stderr
        self.assertIn("no wbdev has answered", said)

    def test_waiting_has_an_end_and_is_not_for_a_wrong_password(self):
        wrong = self.database.replace(urlsplit(self.database).password, "wrong")
        self.assertNotIn("waiting", self.failure_of_wbdev("--wait", "60", "--database", wrong))
        said = self.failure_of_wbdev("--wait", "1", "--database", "host=/missing")
        self.assertRegex(said, "^wbdev: waiting up to 1 s.*\nwbdev: cannot connect")
        said = self.failure_of_wbdev("--wait", "1", "--database", self.new_database("never", ""),
                                     "--maps", "/dev/stdin", input=MAPS)  # a pipe can be read only once
        self.assertEqual((said.count("NOT ACTIVE"), said.count("does not exist")), (1, 2), said)

    def test_unreadable_files_are_refused(self):
        self.assertIn("cannot read", self.failure_of_wbdev("--maps", ROOT))
        self.assertIn("more than 16 MiB", self.failure_of_wbdev("--maps", "/dev/zero"))
        self.assertIn("not UTF-8", self.failure_of_wbdev("--maps", write_file(MAPS.encode("utf-16"))))


if __name__ == "__main__":
    unittest.main()
