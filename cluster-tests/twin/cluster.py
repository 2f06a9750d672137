"""A private cluster that flushes only when it is told to, or when a command needs that."""
from __future__ import annotations

import json
import os
import shlex
import subprocess
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Callable, Iterator

from connections import Postgres, Redis
from program import Command
from reference import RUN
from tables import MAX_AGE_S, Schema

TOOL = Path(__file__).resolve().parents[2] / "tools/cluster"
CONNECTIONS = 24  # A command that waits holds up the later ones of its connection.
# For this time after a failed load, a leader takes the table to be away. No status shows when that ends.
TABLE_AWAY_S = 1.0  # TABLE_AWAY_MS in node/group/database/read_through.c
TIMEOUT_MS = 20000
SETTINGS = ["allow_flushdb=true", "flush.age_ms=3600000", "flush.age_max_ms=3600000", "flush.retry_min_ms=1",
            "flush.retry_max_ms=50", "raft.spread_stable_ms=0", "raft.election_timeout_ms=2000",
            f"redis.request_timeout_ms={TIMEOUT_MS}"]


def wait_until(is_done: Callable[[], bool], what: str) -> None:
    deadline = time.monotonic() + 120
    while not is_done():
        if time.monotonic() > deadline:
            raise RuntimeError(f"waited in vain until {what}")
        time.sleep(0.02)


class Cluster:
    def __init__(self, folder: str, build: str) -> None:
        self.folder, self.build = folder, build
        self.env = os.environ | {"WBCACHE_BUILD": build}
        self.schema: Schema | None = None
        self.connections: list[Redis] = []
        self.queued: list[tuple[Redis, list[Any], int]] = []  # the list for the replies, and their number
        self.leader_changes = 0

    def start(self, groups: int, wbnode: str | None) -> None:
        settings = [word for setting in SETTINGS for word in ("--set", setting)]
        program = ["--wbnode", wbnode] if wbnode else []
        self.tool("start", "--as-packaged", "--groups", str(groups), *settings, *program)
        self.env |= dict(word.split("=", 1) for word in shlex.split(self.tool("env")) if "=" in word)
        self.connect_to_nodes()
        self.connect_to_postgres()
        self.sql.run("CREATE SCHEMA twin; CREATE TABLE probe (n int, m int, PRIMARY KEY (n, m));"
                     "SELECT wb.map('probe:<n>', 'probe', members => 'm')")
        keys = [f"probe:{n}" for n in range(8 * groups)]
        lags = self.call([("WB.LAG", key) for key in keys])
        self.probes = list({lag[lag.index("group") + 1]: key for lag, key in zip(lags, keys)}.values())
        assert len(self.probes) == groups

    def destroy(self) -> None:
        self.tool("destroy")

    def tool(self, *words: str) -> str:
        return subprocess.check_output([TOOL, *words, "--dir", self.folder], env=self.env, text=True)

    def client(self, *words: str) -> str:
        command = [self.build + "/wbclient", *words]
        return subprocess.run(command, env=self.env, capture_output=True, text=True).stdout

    def connect_to_nodes(self) -> None:
        for connection in self.connections:
            connection.close()
        addresses = self.env["WBCACHE_REDIS_PLAIN"].split(",")
        self.connections = [Redis(addresses[i % len(addresses)]) for i in range(CONNECTIONS)]

    def connect_to_postgres(self) -> None:
        self.sql = Postgres(self.env["WBCACHE_DATABASE"], "public")  # the mapped tables
        self.twin_sql = Postgres(self.env["WBCACHE_DATABASE"], "twin")  # their twins

    def install(self, schema: Schema) -> None:
        if self.schema:
            self.call([("WB.RESET",)])
            unmap = "".join(f"SELECT wb.unmap('{table.pattern}');" for table in self.schema.tables)
            self.sql.run("DELETE FROM wb.dropped;" + unmap + self.schema.drop_sql())
            self.twin_sql.run(self.schema.drop_sql())
        self.schema = schema
        self.twin_sql.run(schema.create_sql() + schema.seed_sql([RUN]))
        self.add_mappings(schema.create_sql() + "".join(table.map_sql() for table in schema.tables))

    def add_mappings(self, statements: str) -> None:
        self.sql.run(statements)
        wait_until(lambda: self.sql.run("SELECT bool_and(acquired) FROM wb.maps") == [["t"]],
                   "the nodes have the mappings")
        self.catch_up()

    # ---- Commands ----

    def send(self, commands: list[Command], lane: int = 0) -> list[Any]:
        """Returns a list into which receive() puts the replies."""
        connection, replies = self.connections[lane % CONNECTIONS], list[Any]()
        connection.send(commands)
        self.queued.append((connection, replies, len(commands)))
        return replies

    def receive(self) -> None:
        queued, self.queued = self.queued, []
        for connection, replies, count in queued:
            replies += [connection.read() for _ in range(count)]

    def call(self, commands: list[Command], lane: int = 0) -> list[Any]:
        self.receive()
        replies = self.send(commands, lane)
        self.receive()
        return replies

    def in_all_groups(self, verb: str, *words: str) -> list[Any]:
        self.receive()
        replies = [self.send([(verb, probe, *words)], lane) for lane, probe in enumerate(self.probes)]
        self.receive()
        return [reply for reply, in replies]

    def lags(self, name: str) -> list[Any]:
        return [lag[lag.index(name) + 1] for lag in self.in_all_groups("WB.LAG")]

    def catch_up(self) -> None:
        """Wait until the leaders know of all SQL commits.

        A write without an effect waits for that, but gives up after half a second. Tables without
        triggers promise it after their maximum age.
        """
        if self.schema and self.schema.has_max_age:
            time.sleep(MAX_AGE_S)

        def is_in_time() -> bool:
            began = time.monotonic()
            return set(self.in_all_groups("SREM", "0")) == {0} and time.monotonic() - began < 0.5
        wait_until(is_in_time, "the nodes have caught up with SQL")

    def flush(self) -> dict[str, str]:
        """Returns the quarantine: SQLSTATEs by key."""
        if set(replies := self.in_all_groups("WB.WAITFLUSH", "100000")) != {1}:
            raise RuntimeError(f"the flush does not end: {replies}")
        if not any(self.lags("quarantined")):
            return {}
        rows = map(json.loads, self.client("--json", "quarantine", "list").splitlines())
        return {row["key"]: row["sqlstate"] for row in rows}

    def flush_and_clear(self) -> dict[str, str]:
        """Flush, and retry the quarantine for as long as that helps. Drops and returns what stays in it."""
        held, tried = self.flush(), None
        while (keys := sorted(key for key in held if held[key] != "WB008")) and keys != tried:
            self.client("quarantine", "retry", *keys)
            held, tried = self.flush(), keys
        if held:
            self.client("quarantine", "drop", "--yes", *held)
        return held

    # ---- Faults ----

    def change_leader(self) -> None:
        nodes = json.loads(self.client("--json", "status"))["nodes"]
        leaders = [node["id"] for node in nodes for group in node["groups"] if group["role"] == "leader"]
        self.leader_changes += 1
        self.tool("restart", str(leaders[self.leader_changes % len(leaders)]))
        self.tool("start")  # waits until each group has a leader
        self.connect_to_nodes()

    def stop_postgres(self) -> None:
        self.sql.close()
        self.twin_sql.close()
        self.tool("pg-stop")

    def start_postgres(self) -> None:
        self.tool("pg-start")
        self.connect_to_postgres()

        def is_noticed() -> bool:
            self.in_all_groups("WB.FORGET")
            return set(self.in_all_groups("SCARD")) == {0} and not any(self.lags("flush-error"))
        wait_until(is_noticed, "the nodes load and flush again")
        time.sleep(TABLE_AWAY_S)
        self.catch_up()


@contextmanager
def private_cluster(build: str, groups: int) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory(prefix="twin-") as folder:
        os.chmod(folder, 0o755)  # PostgreSQL may run as another user.
        cluster = Cluster(folder + "/cluster", os.path.abspath(build))
        try:
            cluster.start(groups, None)
            yield cluster
        finally:
            cluster.destroy()
