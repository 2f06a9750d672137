#!/usr/bin/python3
"""Runs the images and the manual's commands, with the client `docker` and real Podman. Only in a box:

    box DIR run podman_test.py [-k NAME]
"""
import contextlib
import json
import os
import re
import shutil
import subprocess
import tempfile
import textwrap
import threading
import time
import unittest
import urllib.request
from pathlib import Path

import redis

SOURCE = Path(__file__).resolve().parents[3]
PATIENCE_S = 180
MIGRATION = "CREATE TABLE posts (id int PRIMARY KEY, views int NOT NULL); INSERT INTO posts VALUES (1, 10)"
MAPS = "SELECT wb.map('post:<id>', 'posts', adds => '{views}', replaces => true);"


def run(*command, code=0, input="", **options):
    done = subprocess.run(command, input=input, capture_output=True, text=True, timeout=2 * PATIENCE_S,
                          **options)
    assert done.returncode == code, f"{command} exits with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout.strip()


def docker(*arguments, **options):
    return run("docker", *arguments, **options)


def inspect(container):
    return json.loads(docker("inspect", container))[0]


def logs(container):
    return run("sh", "-c", 'docker logs "$0" 2>&1', container)


def until(what, condition):
    deadline = time.monotonic() + PATIENCE_S
    while not condition():
        assert time.monotonic() < deadline, f"waited in vain for: {what}"
        time.sleep(0.2)


def until_logged(container, text):
    until(f"{container} logs '{text}'", lambda: text in logs(container))


def until_healthy(container):
    def is_healthy():
        state = inspect(container)["State"]
        assert state["Running"], f"{container} has ended"
        return state["Health"]["Status"] == "healthy"
    until(f"{container} is healthy", is_healthy)


def example(page, word):
    """The one indented or fenced block of code in the page that has the word."""
    text = (SOURCE / "docs" / page).read_text()
    blocks = re.findall(r"(?m)^```\w*\n((?:.*\n)*?)```$|(?<=\n\n)(    .*\n(?:\n*    .*\n)*)", text)
    (block,) = [fenced or indented for fenced, indented in blocks if word in fenced + indented]
    return textwrap.dedent(block)


def connect(port=6379, password=None):
    return redis.Redis("127.0.0.1", port, password=password, socket_timeout=30, decode_responses=True)


def logs_in(password):
    try:
        return connect(password=password).ping()
    except (redis.ConnectionError, redis.ResponseError):
        return False


class InBox(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(self.remove_containers)

    def remove_containers(self):
        for name in docker("ps", "--all", "--format", "{{.Names}}").split():
            print(f"---- {name}", *logs(name).splitlines()[-12:], sep="\n")  # is shown if the test fails
        run("podman", "rm", "--all", "--force", "--time", "0")
        run("podman", "volume", "prune", "--force")
        run("podman", "network", "prune", "--force")

    def shell(self, script):
        return run("bash", "-euo", "pipefail", "-c", script, cwd=self.folder)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return self.folder / name

    def start_postgres(self):
        """The user's PostgreSQL, in the network `shop`. Returns its URL from outside."""
        docker("run", "-d", "--name", "db", "--network", "shop", "-p", "15432:5432",
               "-e", "POSTGRES_PASSWORD=secret", "-e", "POSTGRES_DB=shop", "postgres:17")
        url = "postgresql://postgres:secret@127.0.0.1:15432/shop"
        until("PostgreSQL", lambda: subprocess.run(["pg_isready", "-qd", url]).returncode == 0)
        return url


def sql(url, query):
    return run("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", url, input=query)


class Images(InBox):
    def test_both_have_an_ordinary_user_and_certificates_but_no_compiler_or_private_key(self):
        for image in ("wbcache", "wbcache-dev"):
            docker("run", "--rm", "--entrypoint", "sh", image, "-exc", """
                test "$(id -u)" = 10001
                grep -q 'BEGIN CERTIFICATE' /etc/ssl/certs/ca-certificates.crt
                test ! -e /usr/bin/gcc
                wbclient --version""")
            self.assertEqual(docker("run", "--rm", "--user", "0", "--entrypoint", "ls", image,
                                    "/etc/ssl/private"), "")

    def test_a_node_reads_its_files_of_secrets_again(self):
        """As with the Secret of kubernetes.yaml."""
        docker("network", "create", "shop")
        database = self.start_postgres()
        sql(database, "CREATE ROLE wbcache LOGIN PASSWORD 'first'")
        self.folder.chmod(0o755)
        self.write("database", "postgresql://wbcache:first@db/shop")
        self.write("password", "the first password")
        variables = self.write("variables", textwrap.dedent("""
            WBNODE_NODES=node-0,node-1,node-2
            WBNODE_NODE_ID=ordinal
            WBNODE_GROUPS=1
            WBNODE_REDIS_PLAIN_LISTEN=0.0.0.0:6379
            WBNODE_DATABASE_FILE=/run/wbcache/database
            WBNODE_PEERS_SECRET=0123456789abcdef0123456789abcdef
            WBNODE_USER_DEFAULT_PASSWORD_FILE=/run/wbcache/password
            WBNODE_USER_DEFAULT_RIGHTS=read,write
            WBCACHE_CLUSTER=node-0:7101
            WBCACHE_PASSWORD_FILE=/run/wbcache/password"""))
        image = ("--network", "shop", "--env-file", variables, "-v", f"{self.folder}:/run/wbcache:ro",
                 "wbcache")
        sql(database, docker("run", "--rm", "--hostname", "node-0", *image, "--env", "--migration", "0"))
        for n in range(3):
            docker("run", "-d", f"--name=node-{n}", f"--hostname=node-{n}", f"-p={6379 + n}:6379", *image)
        until("the first password", lambda: logs_in("the first password"))

        def reload():
            for n in range(3):
                until_logged(f"node-{n}", " started ")
                docker("exec", f"node-{n}", "sh", "-c", "kill -HUP 1")

        self.write("password", "the second password")
        self.write("database", "postgresql://wbcache:second@db/shop")
        sql(database, "ALTER ROLE wbcache PASSWORD 'second'")
        reload()
        until_logged("node-0", "reloaded file=environment")
        self.assertTrue(logs_in("the second password"))
        self.assertFalse(logs_in("the first password"))
        sql(database, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'wbcache'")
        for command in (("--flushed", "set", "key", "1"), ("scan",)):
            until(command, lambda: subprocess.run(["docker", "exec", "node-0", "wbclient", *command],
                                                  capture_output=True).returncode == 0)
        self.assertNotIn("restart-needed", logs("node-0"))

        # Of the connection string, only the password can change.
        self.write("database", "postgresql://wbcache:second@db/other")
        reload()
        until_logged("node-0", "restart-needed keys=database_file ")


class Development(InBox):
    def start(self, *options):
        docker("run", "-d", "--name", "cache", "-p", "6379:6379", *options, "wbcache-dev")

    def stop(self, code=0):
        docker("stop", "--time", str(PATIENCE_S), "cache")
        self.assertEqual(inspect("cache")["State"]["ExitCode"], code)

    def assert_unhealthy(self):
        docker("exec", "cache", *inspect("cache")["Config"]["Healthcheck"]["Test"][1:], code=1)

    def test_with_its_own_postgres(self):
        self.start("-p", "5432:5432", "-p", "7301:7301", "-e", "WBDEV_DEMO=1",
                   "-e", "WBDEV_POSTGRES_PASSWORD=secret")
        until_healthy("cache")
        database, cache = "postgresql://wbcache:secret@127.0.0.1/postgres", connect()
        self.assertEqual(cache.hincrby("user:42", "visits"), 4)
        cache.execute_command("WB.WAITFLUSH", "user:42", 30000)
        self.assertEqual(sql(database, "SELECT visits FROM demo.users WHERE id = 42"), "4")
        self.assertEqual(urllib.request.urlopen("http://127.0.0.1:7301/ready").status, 200)
        docker("exec", "cache", "wbclient", "status")
        self.assertEqual(sql(database, "SET jit_above_cost = 0; SELECT count(*) FROM demo.users"), "2")

        cache.hset("user:43", "city", "Oslo")
        self.assertEqual(cache.execute_command("WB.RESET"), "OK")
        self.assertEqual(sql(database, "DELETE FROM demo.users WHERE id = 43 RETURNING city"), "Oslo")
        self.assertEqual(cache.hgetall("user:43"), {})

        for visits, end in ((5, self.stop), (6, lambda: run("podman", "kill", "cache"))):
            self.assertEqual(connect().hincrby("user:42", "visits"), visits)
            end()
            docker("wait", "cache")
            docker("start", "cache")
            until_healthy("cache")
            docker("exec", "cache", "wbclient", "flush")
            self.assertEqual(sql(database, "SELECT visits FROM demo.users WHERE id = 42"), str(visits))

    def test_the_users_postgres_and_its_tables_come_later(self):
        docker("network", "create", "shop")
        maps = self.write("maps.sql", MAPS)
        self.start("--network", "shop", "-e", "WBDEV_DATABASE=postgresql://postgres:secret@db/shop",
                   "-v", f"{maps}:/maps.sql:ro", "-e", "WBDEV_MAPS=/maps.sql")
        until_logged("cache", "waiting")
        self.assert_unhealthy()
        self.stop(code=1)
        docker("start", "cache")
        database = self.start_postgres()
        until_healthy("cache")

        sql(database, MIGRATION)
        until_logged("cache", "wbdev is ready")
        self.assertEqual(connect().hincrby("post:1", "views"), 11)
        self.stop()  # flushes
        self.assertEqual(sql(database, "SELECT views FROM posts"), "11")

    def test_the_manuals_compose_file_beside_an_application(self):
        page = "guides/testing-containers.md"
        self.write("compose.yaml", example(page, "service_healthy"))
        self.write(".env", "COMPOSE_PROJECT_NAME=shop")
        (self.folder / "db").mkdir()
        self.write("db/maps.sql", MAPS)
        self.write("migrate", f'#!/bin/sh\npsql "$DATABASE_URL" -c "{MIGRATION}"\n').chmod(0o755)
        self.write("app", textwrap.dedent(r"""
            address=${WBCACHE_URL#redis://}
            exec 3<>"/dev/tcp/${address/://}"
            printf 'HINCRBY post:1 views 1\r\n' >&3
            head -n 1 <&3"""))
        self.write("Dockerfile", 'FROM postgres:17\nCOPY migrate app /\nCMD ["bash", "/app"]\n')
        self.assertIn(":11", self.shell(example(page, "docker compose up app")))
        self.shell(f"docker compose stop --timeout {PATIENCE_S} cache")
        self.assertEqual(self.shell("docker compose exec db psql -At -U shop -c 'TABLE posts'"), "1|11")


class Counter(threading.Thread):
    """Increments a key through the balancer, and never repeats a command."""

    def __init__(self, password):
        super().__init__()
        self.client, self.replies, self.in_doubt, self.ending = connect(password=password), [], 0, False

    def run(self):
        while not self.ending:
            try:
                self.replies.append(self.client.incr("counter"))
            except redis.RedisError:
                self.in_doubt += 1
            time.sleep(0.01)

    def await_replies(self):
        wanted = len(self.replies) + 20
        until("replies through the balancer", lambda: len(self.replies) >= wanted)

    @contextlib.contextmanager
    def running(self):
        self.start()
        try:
            yield self
        finally:
            self.ending = True
            self.join()


class Compose(InBox):
    NODES = ("wbcache-0", "wbcache-1", "wbcache-2")

    def compose(self, *arguments):
        return docker("compose", *arguments, cwd=self.folder / "tools/containers")

    def containers(self):
        return [self.compose("ps", "--all", "--quiet", node) for node in self.NODES]

    def check_logs(self, secrets):
        for container in self.containers():
            log = logs(container)
            for word in ("unprotected", "config-advice", "config-mistake", "loopback-only", *secrets):
                self.assertNotIn(word, log)

    def leader(self):
        status = json.loads(self.compose("exec", "wbcache-0", "wbclient", "status", "--json"))
        return status["groups"][0]["leader_id"] - 1

    def test_the_manual_with_a_killed_leader_and_an_update(self):
        folder = self.folder / "tools/containers"
        shutil.copytree(SOURCE / "tools/containers", folder, ignore=shutil.ignore_patterns(".env"))
        said = self.shell(example("start/containers.md", "--wait postgres"))
        self.assertRegex(said, r"(?m)^ visits +\| 1 ")
        self.assertNotIn("UNPROTECTED", said)
        secrets = dict(line.split("=") for line in (folder / ".env").read_text().split())
        self.assertFalse(logs_in(None))

        with Counter(secrets["APP_PASSWORD"]).running() as counter:
            counter.await_replies()
            leader, old = self.leader(), self.containers()
            run("podman", "kill", old[leader])
            docker("wait", old[leader])
            counter.await_replies()
            self.compose("up", "-d", "--wait")
            self.check_logs(secrets.values())

            file, old = folder / "compose.yaml", self.containers()
            file.write_text(file.read_text().replace('AGE_MAX_MS: "2000"', 'AGE_MAX_MS: "1500"'))
            self.shell("cd tools/containers\n" + example("start/containers.md", "--no-deps wbcache-$n"))
            self.assertEqual(set(old) & set(self.containers()), set())
            counter.await_replies()

        # A lost increment would repeat a reply, and a doubled one would exceed what was sent.
        self.assertEqual(counter.replies, sorted(set(counter.replies)))
        self.compose("exec", "wbcache-0", "wbclient", "flush")
        stored = int(self.compose("exec", "postgres", "psql", "-At", "-U", "wbcache", "-c",
                                  "SELECT encode(value, 'escape') FROM wb.entry WHERE key = 'counter'"))
        self.assertIn(stored, range(counter.replies[-1], len(counter.replies) + counter.in_doubt + 1))

        def balancer_reaches_all():
            clients = (connect(password=secrets["APP_PASSWORD"]) for _ in range(6))
            return len({client.client_info()["laddr"] for client in clients}) == 3
        until("the new containers behind the balancer", balancer_reaches_all)
        self.check_logs(secrets.values())

        self.shell("cd tools/containers\n" + example("start/containers.md", "volume rm"))

        def is_healthy(service):
            check = ["podman", "healthcheck", "run", self.compose("ps", "--quiet", service)]
            return subprocess.run(check, capture_output=True).returncode == 0
        until("health", lambda: is_healthy("wbcache-0") and is_healthy("balancer"))
        self.compose("stop", "wbcache-1", "wbcache-2")
        until("no health without a majority", lambda: not (is_healthy("wbcache-0") or is_healthy("balancer")))

        # An .env of release 0.4 is enough.
        (folder / ".env").write_text(re.sub("POSTGRES_PASSWORD=.*\n", "", (folder / ".env").read_text()))
        self.assertIn(f"POSTGRES_PASSWORD: {secrets['DATABASE_PASSWORD']}", self.compose("config"))


if __name__ == "__main__":
    assert os.environ.get("DOCKER_HOST") == "unix:///run/box.sock", "this test removes all containers"
    for name in [name for name in os.environ if re.match("(?i)PG|REDISCLI_|.*_proxy$", name)]:
        del os.environ[name]
    os.umask(0o022)
    unittest.main(buffer=True)
