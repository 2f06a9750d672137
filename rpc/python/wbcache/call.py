"""When a call is tried again, at which node, and when SQL may take its place. No I/O but the clock and a log.

The rule: once a try of a write may have run, only an answer from the cache ends the call without an error.
"""

import logging
import re
import time
from urllib.parse import urlsplit

import redis

log = logging.getLogger("wbcache")

# The words of docs/reference/errors.md. NODE_FAULTS need another node; the others may pass with time.
NODE_FAULTS = ("CLUSTERDOWN", "UNKNOWN")
PASSING_FAULTS = (*NODE_FAULTS, "DATABASEDOWN", "NOSPACE", "OOM", "TIMEOUT", "TRYAGAIN")
PAUSE_S = 0.1  # between two tries
SKIP_S = 5.0   # for which calls with SQL skip the cache after all nodes have failed


class Error(Exception):
    """The cache has not confirmed a command."""


class Refused(Error):
    """The cache has answered with an error that a retry would not mend."""


class Unavailable(Error):
    """The command has certainly not run: no cache is configured, or none of its nodes could serve."""


class InDoubt(Error):
    """The write may have run. Do not repeat it with SQL, or with another id."""


def _first_word(error: Exception) -> str | None:
    """Of the node's reply. None if the error is not a reply."""
    if isinstance(error, redis.exceptions.MaxClientsReachedError):
        return "OOM"
    if isinstance(error, (redis.ResponseError, redis.AuthenticationError)):
        return error.status_code or "ERR"
    return None


class Nodes:
    """What all calls of one client know about the cluster. A race between threads costs only a try."""

    def __init__(self, url: str | None) -> None:
        self.urls: list[str] = []
        self.current = 0
        self.skip_until: float | None = None
        if not url:
            return
        parts = re.fullmatch(r"(rediss?://(?:[^/?]*@)?)([^/?@]+)(?:/0?)?(\?.*)?", url)
        if not parts or not all(re.fullmatch(r"([\w.-]+|\[.+\])(:\d+)?", at) for at in parts[2].split(",")):
            raise ValueError("the URL of wbcache must be redis[s]://[USER:PASSWORD@]HOST[:PORT][,HOST...], "
                             "without blanks, and with the password percent-encoded")
        self.urls = [parts[1] + address + (parts[3] or "") for address in parts[2].split(",")]


class Call:
    """The tries of one call. The client loops: `next_node`, connect, `begin_sending`, `succeed` or `fail`."""

    def __init__(self, nodes: Nodes, patience_s: float, *, writes: bool, has_sql: bool) -> None:
        self.nodes, self.writes, self.has_sql = nodes, writes, has_sql
        self.deadline = time.monotonic() + patience_s
        self.node = 0
        self.failed_nodes: set[int] = set()
        self.is_sent = self.is_in_doubt = False
        self.reason = "the call has waited too long for a connection"
        if not nodes.urls:
            raise Unavailable("no cache is configured: set WBCACHE_URL, or pass sql=")
        if has_sql and nodes.skip_until is not None:
            if time.monotonic() < nodes.skip_until:
                raise Unavailable("all nodes have just failed")
            nodes.skip_until = time.monotonic() + SKIP_S  # this call alone finds out if they are back

    def next_node(self) -> int:
        self._check_deadline()
        self.node, self.is_sent = self.nodes.current, False
        return self.node

    def begin_sending(self) -> None:
        self._check_deadline()  # the cache forgets ids, so a late repeat could run again
        self.is_sent = True

    def succeed(self) -> None:
        self.nodes.skip_until = None

    def fail(self, error: Exception) -> None:
        """Returns if the call should be tried again. Else raises an Error."""
        if isinstance(error, redis.DataError):
            raise TypeError(error)
        word = _first_word(error)
        self.reason = f"{urlsplit(self.nodes.urls[self.node]).netloc.rpartition('@')[2]}: {error}"
        if self.writes and self.is_sent and word in (None, "UNKNOWN"):
            self.is_in_doubt = True
        if word is not None and word not in PASSING_FAULTS:
            raise self._end(Refused)
        is_node_fault = word is None or word in NODE_FAULTS
        if is_node_fault or word == "OOM":  # the node may have too many connections
            self.failed_nodes.add(self.node)
            if self.nodes.current == self.node:
                self.nodes.current = (self.node + 1) % len(self.nodes.urls)
        have_all_failed = len(self.failed_nodes) == len(self.nodes.urls)
        if is_node_fault and have_all_failed:
            self.nodes.skip_until = time.monotonic() + SKIP_S
        if self.has_sql and not self.is_in_doubt and (have_all_failed or not is_node_fault):
            raise self._end(Unavailable)

    def _check_deadline(self) -> None:
        if time.monotonic() > self.deadline:
            raise self._end(Unavailable)

    def _end(self, kind: type[Error]) -> Error:
        if self.is_in_doubt:
            return InDoubt(f"the write may have run: {self.reason}")
        if self.has_sql:
            log.warning("using SQL instead of the cache: %s", self.reason)
        return kind(self.reason)
