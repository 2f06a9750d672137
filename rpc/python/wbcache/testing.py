"""A cache for tests: docs/guides/testing.md."""

import json
import os
import shlex
import subprocess
from collections.abc import Mapping
from typing import Any

import redis

from .call import Error
from .client import Cache


class DevServer:
    """Runs `wbdev` on a migrated database, until `stop` or the end of a `with` block.

    `database` is a URL or a libpq string, `maps` a file of wb.map calls, and `env` has further variables for
    wbdev, such as PGPASSWORD. `cache` is strict, so that SQL does not hide a wrong key or mapping."""

    def __init__(self, database: str, maps: str | os.PathLike[str], env: Mapping[str, str] = {}) -> None:
        command = ["wbdev", "--free-ports", "--json", "--until-stdin-closes", "--database", database,
                   "--maps", os.fspath(maps)]
        try:
            self._process = subprocess.Popen(command, env={**os.environ, **env}, stdin=subprocess.PIPE,
                                             stdout=subprocess.PIPE)
        except FileNotFoundError:
            raise Error("wbdev is not on the PATH: see docs/start/development.md") from None
        ready = self._process.stdout and self._process.stdout.readline()
        if not ready:
            self._process.communicate()
            raise Error("wbdev has not started: see its message above")
        self._variables = json.loads(ready)
        self.url: str = self._variables["WBCACHE_URL"]
        self.cache = Cache(self.url, strict=True)

    def flush(self) -> None:
        """Wait until PostgreSQL has all writes. Raises an Error if it refuses one."""
        if self._ask("WB.WAITFLUSH", "any", 30_000) != 1:
            raise Error("the flush has not ended in 30 s: does an open transaction lock a row?")
        lag = self._ask("WB.LAG", "any")  # a dict with RESP3
        if (lag if isinstance(lag, dict) else dict(zip(lag[::2], lag[1::2])))[b"quarantined"]:
            raise Error(f"PostgreSQL has not taken a write: {self._list_quarantine()}")

    def reset(self) -> None:
        """Flush, and then forget all rows and ids. Call this before you empty the tables."""
        self._ask("WB.RESET")

    def stop(self) -> None:
        """Returns when wbdev has left the database."""
        self.cache.close()
        self._process.terminate()  # a forked process may keep its input open
        self._process.communicate()

    def __enter__(self) -> "DevServer":
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def _list_quarantine(self) -> str:
        address = self._variables["WBCACHE_CLUSTER"]
        return subprocess.getoutput(f"wbclient --cluster {shlex.quote(address)} quarantine list")

    def _ask(self, *command: str | int) -> Any:
        client: Any = redis.Redis.from_url(self.url, socket_timeout=60)
        try:
            return client.execute_command(*command)
        finally:
            client.connection_pool.disconnect()
