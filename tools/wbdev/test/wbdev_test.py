#!/usr/bin/python3
"""wbdev with real nodes and a real PostgreSQL. The programs are in $WBCACHE_BUILD.
Usage: wbdev_test.py [-k PART_OF_A_NAME]. The default ports are tested by tools/test/readme_test."""
import json
import os
import pwd
import re
import select
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path
from urllib.parse import urlsplit

import redis
import redis.cluster

PATIENCE_S = 120
ROOT = Path(tempfile.mkdtemp())
WBDEV = [ROOT / "bin/wbdev", "--free-ports"]


def setUpModule():
    """Copies of the programs, laid out as in a prefix, which every user can run."""
    unittest.addModuleCleanup(shutil.rmtree, ROOT)
    ROOT.chmod(0o755)
    for path in ("bin/wbdev", "bin/wbclient", "sbin/wbnode"):
        (ROOT / path).parent.mkdir(exist_ok=True)
        shutil.copy(Path(os.environ["WBCACHE_BUILD"], Path(path).name), ROOT / path)
        (ROOT / path).parent.chmod(0o755)
        (ROOT / path).chmod(0o755)


def sql(database, statement):
    return subprocess.check_output(["psql", "-XAtq", database, "-c", statement], text=True).strip()


def row(database, key, schema="wb"):
    return sql(database, f"SELECT convert_from(value, 'UTF8') FROM {schema}.entry WHERE key = '{key}'")


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE_S
    while not condition():
        assert time.monotonic() < deadline, "waited in vain"
        time.sleep(0.02)


class Server:
    """A wbdev that is ready. Its TMPDIR is a folder of its own."""

    def __init__(self, add_cleanup, *options, **popen):
        self.tmp = Path(tempfile.mkdtemp(dir=ROOT))
        self.tmp.chmod(0o777)
        self.process = subprocess.Popen(
            [*WBDEV, "--json", *options], env={**os.environ, "TMPDIR": str(self.tmp)}, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, start_new_session=True, **popen)
        add_cleanup(self.stop)
        line = self.process.stdout.readline()
        assert line, self.process.stderr.read()
        self.variables = json.loads(line)
        self.database = self.variables["WBCACHE_DATABASE"]
        self.redis = redis.Redis.from_url(self.variables["REDIS_URL"], decode_responses=True)
        self.errors = None

    def stop(self, number=signal.SIGTERM):
        """Signals the process group, as a terminal does. Returns the exit code."""
        if self.process.returncode is None:
            os.killpg(self.process.pid, number)
            self.errors = self.process.communicate(timeout=PATIENCE_S)[1]
        return self.process.returncode

    def client(self, *words):
        subprocess.run([ROOT / "bin/wbclient", "--cluster", self.variables["WBCACHE_CLUSTER"], *words],
                       check=True, stdout=subprocess.DEVNULL)

    def children(self, name=""):
        found = subprocess.check_output(["pgrep", "-P", str(self.process.pid), name], text=True)
        return [int(pid) for pid in found.split()]


class Test(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        """One server runs all the time. Its PostgreSQL is the given database of the others."""
        cls.first = Server(cls.addClassCleanup)
        cls.database = cls.first.database

    def start(self, *options, **popen):
        return Server(self.addCleanup, *options, **popen)

    def run_wbdev(self, code, *options, **variables):
        """Runs to its end, and leaves nothing. Returns what it has printed."""
        with tempfile.TemporaryDirectory(dir=ROOT) as tmp:
            done = subprocess.run([*WBDEV, *options], env={**os.environ, "TMPDIR": tmp, **variables},
                                  text=True, capture_output=True, timeout=PATIENCE_S)
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertEqual(os.listdir(tmp), [])
        return done.stdout + done.stderr

    def test_clients_find_a_cluster(self):
        cache, variables = self.first.redis, self.first.variables
        self.assertEqual(cache.pipeline().set("a", "1").incr("b").execute(), [True, 1])
        host, port = variables["WBCACHE_REDIS"].split(":")
        self.assertEqual(redis.cluster.RedisCluster(host, int(port)).get("a"), b"1")
        self.first.client("flush")
        self.assertEqual(row(variables["DATABASE_URL"], "a"), "1")
        cache.pexpire("a", 1)
        wait_until(lambda: row(self.database, "a") == "")
        cache.flushdb()
        self.assertIsNone(cache.get("b"))
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"http://{variables['WBCACHE_HTTP']}/ready") as answer:
            self.assertEqual(answer.status, 200)

    def test_the_example_of_the_readme_runs_on_the_demo_and_again_on_its_folder(self):
        readme = (Path(__file__).resolve().parents[3] / "README.md").read_text()
        example = re.search(r"(?s)```python\n(.*?)```", readme)[1]
        for visits in (4, 5):
            server = self.start("--demo", "--data", ROOT / "demo", "--schema", "cache")
            code = example.replace("6379", str(urlsplit(server.variables["REDIS_URL"]).port))
            self.assertEqual(subprocess.check_output(["/usr/bin/python3", "-c", code], text=True), "Ann\n")
            server.client("flush")
            self.assertEqual(sql(server.database, "SELECT city, visits FROM demo.users WHERE id = 42"),
                             f"Paris|{visits}")
            self.assertEqual(server.stop(), 0, server.errors)

    def test_a_folder_is_of_use_after_an_unfinished_initdb(self):
        initdb = ROOT / "bin/initdb"
        initdb.write_text('#!/bin/sh\necho 15 >"$2/PG_VERSION" && echo half done >&2; exit 1\n')
        initdb.chmod(0o755)
        said = self.run_wbdev(1, "--data", ROOT / "half", WBCACHE_PG_BINDIR=initdb.parent)
        self.assertIn("half done", said)
        self.run_wbdev(0, "--data", ROOT / "half", "--", "true")

    def test_a_signal_flushes_and_the_next_run_goes_on(self):
        for count, number in enumerate((signal.SIGINT, signal.SIGTERM), 1):
            server = self.start("--database", self.database, "--schema", "order")
            server.client("flush", "set", "age=60s")
            self.assertEqual(server.redis.incr("runs"), count)
            self.assertNotEqual(row(self.database, "runs", '"order"'), str(count))
            self.assertEqual(server.stop(number), 0, server.errors)
            self.assertIn("not for production", server.errors)
            self.assertNotIn("LOST", server.errors)
            self.assertEqual(row(self.database, "runs", '"order"'), str(count))
            self.assertEqual(os.listdir(server.tmp), [])

    def test_a_stop_keeps_each_write_of_a_client_that_goes_on(self):
        server, count = self.start("--database", self.database, "--schema", "busy"), 0
        with self.assertRaises(redis.RedisError):
            while True:
                count = server.redis.incr("n")
                if count == 10:
                    server.process.terminate()
        self.assertEqual(server.process.wait(PATIENCE_S), 0)
        self.assertIn(int(row(self.database, "n", "busy")) - count, (0, 1))  # the last one is in doubt

    def test_a_refused_write_is_reported_and_another_cluster_is_left_alone(self):
        options = ("--database", self.database, "--schema", "real", "--data", ROOT / "real")
        server = self.start(*options)
        sql(self.database, "ALTER TABLE real.entry ADD CHECK (key <> 'bad')")
        server.redis.set("bad", "1")
        self.assertEqual(server.stop(), 1)
        self.assertIn("keys that PostgreSQL lacks: 1 ", server.errors)
        self.assertRegex(server.errors, "refuses the key bad: .*check constraint")

        # The rows are as another cluster leaves them that has adopted the schema, or has made it.
        sql(self.database, "UPDATE real.flush_state SET cluster_id = gen_random_uuid()")
        fence = sql(self.database, "TABLE real.flush_state")
        self.assertIn("delete the folders node-*", self.run_wbdev(1, *options, "--", "true"))
        self.assertIn("is left alone", self.run_wbdev(1, *options[:4], "--", "true"))
        sql(self.database, "DROP TABLE real.wbdev")
        self.assertIn("is left alone", self.run_wbdev(1, *options[:4], "--", "true"))
        self.assertEqual(sql(self.database, "TABLE real.flush_state"), fence)

    def test_a_start_that_is_killed_after_the_nodes_claim_leaves_the_schema_to_the_next(self):
        options = ("--database", self.database, "--schema", "cut")
        self.run_wbdev(0, *options, "--", "true")
        owner = sql(self.database, "SELECT cluster_id FROM cut.flush_state")
        sql(self.database, """CREATE FUNCTION hang() RETURNS trigger LANGUAGE plpgsql
                                  AS 'BEGIN PERFORM pg_sleep(600); RETURN NULL; END';
                              CREATE TRIGGER hang BEFORE DELETE ON cut.wbdev EXECUTE FUNCTION hang()""")
        hanging = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
        cut = subprocess.Popen([*WBDEV, *options], stdout=subprocess.DEVNULL)
        self.addCleanup(cut.kill)
        wait_until(lambda: sql(self.database, f"SELECT 1 {hanging}"))
        cut.kill()
        cut.wait()
        sql(self.database, f"SELECT pg_terminate_backend(pid) {hanging}; DROP FUNCTION hang CASCADE")
        self.assertNotEqual(sql(self.database, "SELECT cluster_id FROM cut.flush_state"), owner)
        self.run_wbdev(0, *options, "--", "true")

    def test_the_next_run_warns_of_the_writes_of_a_killed_one_unless_it_has_their_data(self):
        options = ("--database", self.database, "--schema", "killed", "--data", ROOT / "killed")
        self.start(*options).stop(signal.SIGKILL)
        again = self.start(*options)
        again.stop(signal.SIGKILL)
        self.assertNotIn("LOST", again.errors)
        self.assertIn("LOST", self.run_wbdev(0, *options[:4], "--", "true"))
        self.assertNotIn("LOST", self.run_wbdev(0, *options[:4], "--", "true"))

    def test_data_is_kept_when_a_node_dies(self):
        parent = Path(tempfile.mkdtemp(dir=ROOT))  # which PostgreSQL's user cannot enter
        data = parent / "a \"b\" 'c' ${d}"
        server = self.start("--data", data)
        self.assertIn("another wbdev uses", self.run_wbdev(1, "--data", data))
        server.client("flush", "pause")
        server.redis.set("kept", "yes")
        os.kill(server.children("wbnode")[0], signal.SIGKILL)
        self.assertIn("wbnode has ended", server.process.communicate(timeout=PATIENCE_S)[1])
        self.assertEqual(server.process.returncode, 1)

        server = self.start("--data", data)
        self.assertEqual(server.redis.get("kept"), "yes")
        server.client("flush", "resume")
        self.assertEqual(server.stop(), 0, server.errors)
        if os.getuid() == 0:
            os.chown(data / "wbdev.lock", pwd.getpwnam("nobody").pw_uid, -1)
            self.assertIn("another user", self.run_wbdev(1, "--data", data))

    def test_sigkill_leaves_nothing_of_an_ordinary_user(self):
        nobody = pwd.getpwnam("nobody")
        user = {"user": nobody.pw_uid, "group": nobody.pw_gid, "cwd": "/"} if os.getuid() == 0 else {}
        server = self.start(**user)
        self.assertEqual(server.redis.incr("n"), 1)
        children = [os.pidfd_open(pid) for pid in server.children()]
        self.assertEqual(len(children), 5)  # three nodes, PostgreSQL, and the folder's cleaner
        server.stop(signal.SIGKILL)
        for child in children:
            self.assertTrue(select.select([child], [], [], PATIENCE_S)[0])
        self.assertEqual(os.listdir(server.tmp), [])

    def test_a_command_gets_the_addresses_and_gives_the_exit_code(self):
        script = 'redis-cli -u "$REDIS_URL" set a 1 && "$0" --flushed set b 2 && exit 7'
        self.run_wbdev(7, "--database", self.database, "--schema", "command", "--", "sh", "-c", script,
                       ROOT / "bin/wbclient", WBCACHE_TLS="1")
        self.assertEqual(row(self.database, "a", "command"), "1")

    def test_a_command_inherits_no_other_database(self):
        url = urlsplit(self.database)
        dsn = f"host={url.hostname} port={url.port} user=wbcache password={url.password} dbname=postgres"
        self.run_wbdev(0, "--database", dsn, "--schema", "inherits",
                       "--", "sh", "-c", '[ -z "$DATABASE_URL" ]', DATABASE_URL="none")

    def test_sigterm_reaches_a_command(self):
        server = self.start("--database", self.database, "--schema", "signal", "--", "sleep", "1000")
        server.process.terminate()
        server.process.communicate(timeout=PATIENCE_S)
        self.assertEqual(server.process.returncode, 128 + signal.SIGTERM)

    def test_variables_are_defaults_that_no_command_inherits(self):
        busy = self.first.variables["WBCACHE_HTTP"].split(":")[1]
        said = self.run_wbdev(0, "--schema", "option", "--", "sh", "-c", "! env | grep ^WBDEV_S",
                              WBDEV_DATABASE=self.database, WBDEV_SCHEMA="variable", WBDEV_JSON="true",
                              WBDEV_HTTP_PORT=busy, WBDEV_POSTGRES_PORT="5432", WBDEV_MAP="typo")
        self.assertIn('{"WBCACHE_URL"', said)
        self.assertIn("WBDEV_MAP is ignored", said)
        self.assertNotIn("PASSWORD", said)
        self.assertEqual(sql(self.database, "SELECT to_regnamespace('option'), to_regnamespace('variable')"),
                         "option|")
        for name, value in (("WBDEV_DEMO", "yes"), ("WBDEV_LISTEN", "localhost"), ("WBDEV_WAIT", "")):
            self.assertIn(f"{name} wants", self.run_wbdev(2, **{name: value}))

    def test_all_ports_are_at_the_given_address_and_health_ends_with_the_process(self):
        options = ("--listen", "127.0.0.2", "--postgres-password", "known", "--data", ROOT / "listen")
        server = self.start(*options)
        port = urlsplit(server.variables["WBCACHE_URL"]).port
        self.assertEqual([value for value in server.variables.values() if "127.0.0.2:" not in value], [])
        self.assertEqual(urlsplit(server.database).password, "known")
        server.redis.set("a", "1")
        server.client("flush")
        self.assertEqual(row(server.database, "a"), "1")
        self.run_wbdev(0, "--health", "--port", str(port), WBDEV_LISTEN="127.0.0.2")
        self.run_wbdev(1, "--health", "--port", str(port))
        self.run_wbdev(2, "--health")
        server.stop(signal.SIGKILL)
        self.run_wbdev(1, "--health", "--port", str(port), WBDEV_LISTEN="127.0.0.2")
        self.assertIn("has the password in", self.run_wbdev(1, *options, "--postgres-password", "another"))

    def test_errors_name_the_way_out(self):
        busy = self.first.variables["WBCACHE_HTTP"].split(":")[1]
        self.assertIn("Choose another with --http-port", self.run_wbdev(1, "--http-port", busy))
        self.assertIn("Install the package postgresql", self.run_wbdev(1, WBCACHE_PG_BINDIR=str(ROOT)))
        self.assertIn("new or empty folder", self.run_wbdev(1, "--data", ROOT))
        self.assertIn("choose another --schema", self.run_wbdev(1, "--database", self.database))
        said = self.run_wbdev(1, "--database", "password=top secret")
        self.assertIn("wants a connection string", said)
        self.assertNotIn("secret", said)
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            dsn = f"host=127.0.0.1 port={closed.getsockname()[1]}"
            self.assertIn("Correct --database", self.run_wbdev(1, "--database", dsn))
        for wrong in (["--port", "65536"], ["--port", "1x"], ["--schema", "a'b"], ["--schema", ""], ["true"],
                      ["--database", ""], ["--port", busy, "--client-port", busy], ["--unknown"],
                      ["--demo", "--database", self.database]):
            self.run_wbdev(2, *wrong)


if __name__ == "__main__":
    unittest.main()
