"""What the programs compare-* share: a temporary cluster, and the programs that talk to it."""
import argparse
import contextlib
import json
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
BUILD = Path(os.environ.get("WBCACHE_BUILD") or ROOT / "build/release")
CLIENTS = 50
PATIENCE_S = 600


class Failure(Exception):
    """The benchmark cannot go on."""


def run(*command: object, given: str = "", codes: tuple[int, ...] = (0,)) -> str:
    words = [str(word) for word in command]
    done = subprocess.run(words, input=given, capture_output=True, text=True)
    if done.returncode not in codes:
        raise Failure(f"{Path(words[0]).name} failed: {done.stderr}{done.stdout}".strip())
    return done.stdout


def wait_until(what: str, happened: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PATIENCE_S
    while not happened():
        if time.monotonic() > deadline:
            raise Failure(f"waited {PATIENCE_S} seconds for {what}")
        time.sleep(0.05)


def sql(*statements: str) -> str:
    return run("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", os.environ["WBCACHE_DATABASE"],
               given=";\n".join(statements)).strip()


def wbclient(*words: str) -> str:
    return run(BUILD / "wbclient", "--deadline", PATIENCE_S * 1000, *words)


def group_status() -> Any:
    """Waits for a ready leader: a checkpoint on the nodes' disk can cause an election."""
    deadline = time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline:
        status = subprocess.run([BUILD / "wbclient", "--json", "status"], capture_output=True, check=False)
        groups = json.loads(status.stdout or "{}").get("groups")
        if groups and groups[0]["ready"]:
            return groups[0]
        time.sleep(0.1)
    raise Failure("the cluster has no leader")


def leader_port() -> str:
    return os.environ["WBCACHE_REDIS_PLAIN"].split(",")[int(group_status()["leader_id"]) - 1]


def processor_seconds(pid: int) -> float:
    """Of a process, and of its running and ended children."""
    tick, seconds = 1 / os.sysconf("SC_CLK_TCK"), 0.0
    for path in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):  # the process has ended
            fields = path.read_text(errors="replace").rpartition(")")[2].split()
            if str(pid) in (path.parent.name, fields[1]):
                # clock_getcpuclockid(3) gives this number on Linux. The clock is finer than ticks.
                seconds += time.clock_gettime(~int(path.parent.name) << 3 | 2)
                seconds += sum(map(int, fields[13:15])) * tick
    return seconds


def postgres_seconds() -> float:
    return processor_seconds(int(os.environ["WBCACHE_PG_PID"]))


def cluster(folder: Path, *words: object) -> None:
    """Run tools/cluster. The environment then names the cluster."""
    tool, place = ROOT / "tools/cluster", ("--dir", folder / "cluster")
    run(tool, *words, *place)
    for word in shlex.split(run(tool, "env", *place)):
        name, equals, value = word.partition("=")
        if equals:
            os.environ[name] = value


@contextlib.contextmanager
def new_cluster(rows: int, settings: list[str], groups: int = 1,
                wbnode: Path | None = None) -> Iterator[Path]:
    """Yields the folder for `cluster` and for scratch files. PostgreSQL's buffers suffice for the rows."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        folder.chmod(0o711)  # PostgreSQL's user must get through
        try:
            shipped = ["sole_writer=true", "watch=true"]
            if b"age_max_ms" in (wbnode or BUILD / "wbnode").read_bytes():  # older releases lack it
                shipped.append("flush.age_max_ms=2000")
            # Without balancing, the only leader stays where it is.
            settings = [*shipped, *(["raft.spread_stable_ms=0"] if groups == 1 else []), *settings]
            cluster(folder, "start", "--groups", groups, *(["--wbnode", wbnode] if wbnode else []),
                    *(word for one in settings for word in ("--set", one)))
            sql(f"ALTER SYSTEM SET shared_buffers = '{512 + rows // 4000}MB'",
                "ALTER SYSTEM SET max_wal_size = '100GB'", "ALTER SYSTEM SET checkpoint_timeout = '1d'",
                "ALTER SYSTEM SET autovacuum = off")
            cluster(folder, "pg-restart")
            yield folder
        finally:
            run(ROOT / "tools/cluster", "destroy", "--dir", folder / "cluster")


@contextlib.contextmanager
def synchronous_standbys(folder: Path) -> Iterator[None]:
    """Give PostgreSQL two standbys, and let each commit wait for one of them."""
    programs = Path(sql("SELECT setting FROM pg_config WHERE name = 'BINDIR'"))
    owner = ["runuser", "-u", "postgres", "--"] if os.geteuid() == 0 else []
    with contextlib.ExitStack() as stack:
        for name in ("one", "two"):
            data = (folder / "cluster/pg").resolve() / name
            run(*owner, programs / "pg_basebackup", "-d", os.environ["WBCACHE_DATABASE"], "-D", data, "-R",
                "--checkpoint=fast")
            stack.callback(run, *owner, programs / "pg_ctl", "stop", "-D", data, "-m", "immediate",
                           codes=(0, 1))
            run(*owner, programs / "pg_ctl", "start", "-w", "-D", data, "-l", data / "log", "-o",
                f"-c listen_addresses= -c cluster_name={name} "
                f"-c unix_socket_directories=@wbcache-{os.getpid()}-{name}")
        sql("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (one, two)'", "SELECT pg_reload_conf()")
        stack.callback(sql, "ALTER SYSTEM RESET synchronous_standby_names", "SELECT pg_reload_conf()")
        wait_until("the standbys",
                   lambda: sql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'") == "2")
        yield


@contextlib.contextmanager
def checked(query: str | None, acknowledged: list[int]) -> Iterator[None]:
    """Fail unless the count of the query rises by the sum of what the block puts into the list."""
    before = int(sql(query)) if query else 0
    yield
    if query and (stored := int(sql(query)) - before) != sum(acknowledged):
        raise Failure(f"{sum(acknowledged)} writes were acknowledged, but PostgreSQL has {stored}: {query}")


def short(number: float | None) -> str:
    if number is None:
        return ""
    if number < 0.1:
        return f"{number:.3f}"
    return f"{number:,.{2 if number < 9.995 else 1 if number < 99.95 else 0}f}"


def print_table(heads: list[str], rows: Iterable[Iterable[str | float | None]]) -> None:
    print("| " + " | ".join(heads) + " |\n" + "|---" * len(heads) + "|")
    for row in rows:
        print("| " + " | ".join(cell if isinstance(cell, str) else short(cell) for cell in row) + " |")
    print(flush=True)


def number_from(low: int, high: int) -> Callable[[str], int]:
    def number(text: str) -> int:
        if not low <= int(text) <= high:
            raise argparse.ArgumentTypeError(f"wants a number from {low} to {high}")
        return int(text)
    return number


def exit_on_signals() -> None:
    """Leave through the finally blocks."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda number, _: sys.exit(128 + number))
