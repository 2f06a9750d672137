"""The two clients. They use redis-py's connections, and not its clients, which hide if a command was sent."""

import asyncio
import inspect
import os
import time
import uuid
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext, suppress
from decimal import Decimal
from typing import Any, cast

import redis
import redis.asyncio

from .call import PAUSE_S, Call, Nodes, Refused, Unavailable
from .spelling import parse_count, spell_value

KEYS_MAX = 10_000  # in one call of counts
CONNECTIONS_MAX = 32  # of an AsyncCache, in use at once
FAILURES = (redis.RedisError, OSError)
type Word = str | bytes | int | float
type Commands = list[tuple[Word, ...]]
type Fields = Mapping[str, object]
type Counts = list[dict[str, int | Decimal]]


def _write(command: Sequence[Word], fields: Fields, write_id: str | None, sql: object) -> Commands:
    if write_id is not None and sql is not None:
        raise TypeError("pass id or sql, not both: SQL cannot know if a write with this id has run before")
    pairs = [word for name, value in fields.items() for word in (name, spell_value(name, value))]
    return [("WB.ONCE", uuid.uuid4().hex if write_id is None else str(write_id), *command, *pairs)]


def _without_none(fields: Fields) -> Fields:
    return {name: value for name, value in fields.items() if value is not None}


def _reads(keys: Iterable[str], fields: Sequence[str]) -> Commands:
    if isinstance(keys, str) or isinstance(fields, str):
        raise TypeError("counts takes a list of keys and a list of fields")
    commands: Commands = [("HMGET", key, *fields) for key in keys]
    if len(commands) > KEYS_MAX:
        raise ValueError(f"counts takes at most {KEYS_MAX} keys, not {len(commands)}")
    return commands


def _counts(fields: Sequence[str], rows: list[Any]) -> Counts:
    return [{name: parse_count(text) for name, text in zip(fields, row) if text is not None} for row in rows]


async def _result(value: Any) -> Any:
    return await value if inspect.isawaitable(value) else value


def _finish[T](steps: Coroutine[Any, Any, T]) -> T:
    """Run a coroutine that blocks, and so never suspends."""
    try:
        steps.send(None)
    except StopIteration as end:
        return cast(T, end.value)
    raise AssertionError("a blocking call has suspended")


class _Client:
    """The I/O of both clients, written once: _result awaits what the asyncio one returns."""

    _connections: Any  # the module of redis-py
    _sleep: Any

    def __init__(self, url: str | None, *, timeout: float = 5, patience: float = 15, strict: bool = False):
        """`url` None or empty means no cache. The times are seconds: for one reply, and for all tries.
        With `strict`, a fault of the cache raises an Error even if the call has SQL."""
        self._nodes = Nodes(url)
        self.is_configured = bool(url)
        self._timeout, self._patience, self.is_strict = timeout, patience, strict and self.is_configured
        self._idle: list[list[Any]] = []  # the open connections to each node
        self._owner: object = None  # the process or event loop that may use those connections
        self._turns: Any = nullcontext()
        self._tls: Any = None

    def _claim(self, owner: object, turns: Any) -> None:
        if self._owner != owner:
            self._idle, self._turns, self._owner = [[] for _ in self._nodes.urls], turns, owner

    async def _send(self, commands: Commands, writes: bool, has_sql: bool) -> list[Any] | None:
        """Returns the replies, or None if the caller must use its SQL."""
        has_sql = has_sql and not self.is_strict
        try:
            call = Call(self._nodes, self._patience, writes=writes, has_sql=has_sql)
            while True:
                try:
                    async with self._turns:
                        return await self._try(call, commands)
                except FAILURES as error:
                    if not isinstance(error, redis.ResponseError):
                        await self._close_idle()  # the other connections are probably dead, too
                    call.fail(error)
                await _result(self._sleep(PAUSE_S))
        except (Refused, Unavailable):
            if not has_sql:
                raise
            return None

    async def _try(self, call: Call, commands: Commands) -> list[Any]:
        node = call.next_node()
        idle = await self._find_open_connection(node)
        connection = idle or self._new_connection(node)
        try:
            packed = connection.pack_commands(commands)
            if not idle:  # the kernel of a frozen node accepts connections, and a write would be in doubt
                await _result(connection.send_command("PING"))
                await _result(connection.read_response())
            call.begin_sending()
            await _result(connection.send_packed_command(packed))
            replies = [await _result(connection.read_response()) for _ in commands]
        except BaseException:
            await self._disconnect(connection)  # a node drops the unread commands of a client that has left
            raise
        self._idle[node].append(connection)
        call.succeed()
        return replies

    def _new_connection(self, node: int) -> Any:
        options = {"socket_timeout": self._timeout, "socket_connect_timeout": max(self._timeout / 5, 1),
                   "decode_responses": True}
        options |= self._connections.parse_url(self._nodes.urls[node])
        make: Any = options.pop("connection_class", self._connections.Connection)
        connection = make(**options)
        # redis-py drops a TLS context with its last connection. A new one blocks an event loop for 50 ms.
        if hasattr(connection, "ssl_context"):
            connection.ssl_context = self._tls = self._tls or connection.ssl_context
        return connection

    def _take_idle(self, *nodes: int) -> Iterator[Any]:
        for node in nodes:
            with suppress(IndexError):  # another thread may take the last one
                while True:
                    yield self._idle[node].pop()

    async def _find_open_connection(self, node: int) -> Any:
        for connection in self._take_idle(node):
            with suppress(*FAILURES):
                if not await _result(connection.can_read()):  # else the node has closed it
                    return connection
            await self._disconnect(connection)
        return None

    async def _close_idle(self) -> None:
        for connection in self._take_idle(*range(len(self._idle))):
            await self._disconnect(connection)

    async def _disconnect(self, connection: Any) -> None:
        with suppress(*FAILURES):
            await _result(connection.disconnect())


class Cache(_Client):
    """Threads may share a Cache, and a process may fork with one."""

    _connections, _sleep = redis.connection, staticmethod(time.sleep)

    def add(self, key: str, fields: Fields, *, sql: Callable[[], object] | None = None,
            id: str | None = None) -> None:
        """Add to the counters of a row, and set its other `fields`. Or call `sql`, but never both."""
        self._run(_write(("WB.ADD", key), fields, id, sql), True, sql, list)

    def event(self, stream: str, fields: Fields, *, sql: Callable[[], object] | None = None,
              id: str | None = None) -> None:
        """Insert a row, in which a field that is None gets its DEFAULT. Or call `sql`, but never both."""
        self._run(_write(("XADD", stream, "*"), _without_none(fields), id, sql), True, sql, list)

    def counts[T](self, keys: Iterable[str], fields: Sequence[str], *,
                  sql: Callable[[], T] | None = None) -> Counts | T:
        """Read the fresh counts of each key, without those that are NULL or have no row. Or return sql()."""
        return cast(T, self._run(_reads(keys, fields), False, sql, lambda rows: _counts(fields, rows)))

    def call(self, *command: Word, id: str | None = None) -> Any:
        """Run any command on keys once, and return its reply."""
        return self._run(_write(command, {}, id, None), True, None, lambda replies: replies[0])

    def close(self) -> None:
        """Close the idle connections. A later call opens a new one."""
        _finish(self._close_idle())

    def _run(self, commands: Commands, writes: bool, sql: Any, parse: Callable[[list[Any]], Any]) -> Any:
        self._claim(os.getpid(), nullcontext())
        replies = _finish(self._send(commands, writes, sql is not None))
        result = sql() if replies is None else parse(replies)
        if inspect.isawaitable(result):
            raise TypeError("nothing would await this sql: use an AsyncCache")
        return result


class AsyncCache(_Client):
    """Cache for asyncio, in one thread. Each `sql` returns an awaitable. A cancelled write may have run."""

    _connections, _sleep = redis.asyncio.connection, staticmethod(asyncio.sleep)

    async def add(self, key: str, fields: Fields, *, sql: Callable[[], Awaitable[object]] | None = None,
                  id: str | None = None) -> None:
        await self._run(_write(("WB.ADD", key), fields, id, sql), True, sql, list)

    async def event(self, stream: str, fields: Fields, *, sql: Callable[[], Awaitable[object]] | None = None,
                    id: str | None = None) -> None:
        await self._run(_write(("XADD", stream, "*"), _without_none(fields), id, sql), True, sql, list)

    async def counts[T](self, keys: Iterable[str], fields: Sequence[str], *,
                        sql: Callable[[], Awaitable[T]] | None = None) -> Counts | T:
        return cast(T, await self._run(_reads(keys, fields), False, sql, lambda rows: _counts(fields, rows)))

    async def call(self, *command: Word, id: str | None = None) -> Any:
        return await self._run(_write(command, {}, id, None), True, None, lambda replies: replies[0])

    async def close(self) -> None:
        self._claim(asyncio.get_running_loop(), asyncio.Semaphore(CONNECTIONS_MAX))
        await self._close_idle()

    async def _run(self, commands: Commands, writes: bool, sql: Any, parse: Callable[..., Any]) -> Any:
        self._claim(asyncio.get_running_loop(), asyncio.Semaphore(CONNECTIONS_MAX))
        replies = await self._send(commands, writes, sql is not None)
        return await _result(sql()) if replies is None else parse(replies)
