"""A cache for tests: docs/guides/testing.md."""

import functools
import json
import os
import re
import shlex
import subprocess
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, Self

import redis

from .call import Error
from .client import Cache

# A wbdev that has waited for a new database needs some seconds to start.
_REQUIRE_WBDEV = """DO $$ BEGIN
FOR tries IN 1..600 LOOP
    IF EXISTS (SELECT FROM pg_tables WHERE schemaname = 'wb' AND tablename = 'wbdev_calls') THEN
        RETURN;
    END IF;
    PERFORM pg_sleep(0.1), pg_stat_clear_snapshot();
    EXIT WHEN tries > 30 AND NOT EXISTS (
        SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'wbdev');
END LOOP;
RAISE 'WBCACHE_TEST_URL is set, but no wbdev uses the database %', current_database() USING HINT =
    'Give wbdev the test database, and let the test runner keep it (Django: --keepdb).';
END $$"""

_REQUIRE_CLUSTER = """DO $$ BEGIN IF NOT EXISTS (SELECT FROM wb.wbdev WHERE cluster_id = '{}') THEN
    RAISE 'the cache at WBCACHE_TEST_URL does not serve the database %', current_database();
END IF; END $$"""


def _run_psql(database: str, env: Mapping[str, str], sql: str) -> None:
    command = ["psql", "-Xqw", "-v", "ON_ERROR_STOP=1", "-d", database]
    try:
        done = subprocess.run(command, env={**env, "PGCLIENTENCODING": "UTF8"}, input=sql.encode(),
                              capture_output=True)
    except FileNotFoundError:
        raise Error("with WBCACHE_TEST_URL, DevServer needs psql, or the argument `execute`") from None
    if done.returncode != 0:
        raise Error(done.stderr.decode(errors="replace"))


class DevServer:
    """Runs `wbdev` on a migrated database, until `stop` or the end of a `with` block.

    `database` is a URL or a libpq string, `maps` a file of wb.map calls, and `env` has further variables for
    wbdev, such as PGPASSWORD. `cache` is strict, so that SQL does not hide a wrong key or mapping.

    If the variable WBCACHE_TEST_URL is set, the wbdev that already runs there is used instead. `execute` then
    runs SQL on the database, outside a transaction; without it, psql does."""

    def __init__(self, database: str, maps: str | os.PathLike[str], env: Mapping[str, str] = frozendict(), *,
                 execute: Callable[[str], object] | None = None) -> None:
        # The variables WBDEV_* are meant for another wbdev.
        env = {name: value for name, value in os.environ.items() if not name.startswith("WBDEV_")} | dict(env)
        self._process: subprocess.Popen[bytes] | None = None
        self._cluster: str | None = None
        self.url: str = env.get("WBCACHE_TEST_URL", "")
        if self.url:
            self._prepare_running(execute or functools.partial(_run_psql, database, env), Path(maps))
        else:
            self._start(database, maps, env)
        self.cache = Cache(self.url, strict=True)

    def _prepare_running(self, execute: Callable[[str], object], maps: Path) -> None:
        execute(_REQUIRE_WBDEV)
        if (sql := maps.read_text("utf-8-sig")).strip():
            execute(sql)
        execute("CALL wb.wbdev_await_maps()")
        found = re.search(rb"wbcache_cluster_id:([0-9a-f]{32})", self._ask("INFO", "server"))
        execute(_REQUIRE_CLUSTER.format(found[1].decode() if found else "0" * 32))
        self.reset()

    def _start(self, database: str, maps: str | os.PathLike[str], env: Mapping[str, str]) -> None:
        command = ["wbdev", "--free-ports", "--json", "--until-stdin-closes", "--database", database,
                   "--maps", os.fspath(maps)]
        try:
            self._process = subprocess.Popen(command, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        except FileNotFoundError:
            raise Error("wbdev is not on the PATH: see docs/start/development.md") from None
        ready = self._process.stdout and self._process.stdout.readline()
        if not ready:
            self._process.communicate()
            raise Error("wbdev has not started: see its message above")
        variables = json.loads(ready)
        self.url, self._cluster = variables["WBCACHE_URL"], variables["WBCACHE_CLUSTER"]

    def flush(self) -> None:
        """Wait until PostgreSQL has all writes. Raises an Error if it refuses one."""
        if self._ask("WB.WAITFLUSH", "any", 30_000) != 1:
            raise Error("the flush has not ended in 30 s: does an open transaction lock a row?")
        if self._ask("WB.LAG", "any")[b"quarantined"]:
            raise Error(f"PostgreSQL has not taken a write: {self._list_quarantine()}")

    def reset(self) -> None:
        """Flush, and then forget all rows and ids. Call this before you empty the tables."""
        self._ask("WB.RESET")

    def stop(self) -> None:
        """Returns when wbdev has left the database. One that was already running is only reset."""
        self.cache.close()
        if not self._process:
            self.reset()
            return
        self._process.terminate()  # a forked process may keep its input open
        self._process.communicate()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def _list_quarantine(self) -> str:
        if not self._cluster:
            return "SELECT * FROM wb.quarantine says why"
        return subprocess.getoutput(f"wbclient --cluster {shlex.quote(self._cluster)} quarantine list")

    def _ask(self, *command: str | int) -> Any:
        with redis.Redis.from_url(self.url, socket_timeout=60) as client:
            client.set_response_callback("INFO", lambda text, **_: text)
            return client.execute_command(*command)
