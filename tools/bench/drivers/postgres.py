"""The PostgreSQL of the cluster that the environment names."""
import contextlib
import os
from collections.abc import Iterator
from pathlib import Path

from .processes import Failure, processor_seconds, run, wait_until


def database() -> str:
    return os.environ["WBCACHE_DATABASE"]


def sql(*statements: str) -> str:
    return run("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", database(),
               given=";\n".join(statements)).strip()


def postgres_seconds() -> float:
    return processor_seconds(int(os.environ["WBCACHE_PG_PID"]))


@contextlib.contextmanager
def synchronous_standbys(folder: Path) -> Iterator[None]:
    """Give PostgreSQL two standbys, and let each commit wait for one of them."""
    programs = Path(sql("SELECT setting FROM pg_config WHERE name = 'BINDIR'"))
    owner = ["runuser", "-u", "postgres", "--"] if os.geteuid() == 0 else []
    with contextlib.ExitStack() as stack:
        for name in ("one", "two"):
            data = (folder / "cluster/pg").resolve() / name
            run(*owner, programs / "pg_basebackup", "-d", database(), "-D", data, "-R",
                "--checkpoint=fast")
            stack.callback(run, *owner, programs / "pg_ctl", "stop", "-D", data, "-m", "immediate",
                           codes=(0, 1))
            run(*owner, programs / "pg_ctl", "start", "-w", "-D", data, "-l", data / "log", "-o",
                f"-c listen_addresses= -c cluster_name={name} "
                f"-c unix_socket_directories=@wbcache-{os.getpid()}-{name}")
        configure(synchronous_standby_names="ANY 1 (one, two)")
        stack.callback(configure, synchronous_standby_names="")
        wait_until("the standbys",
                   lambda: sql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'") == "2")
        yield


@contextlib.contextmanager
def checked(query: str | None) -> Iterator[list[int]]:
    """Fail unless the count of the query rises by the sum of what the block puts into the list."""
    before = int(sql(query)) if query else 0
    acknowledged: list[int] = []
    yield acknowledged
    if query and (stored := int(sql(query)) - before) != sum(acknowledged):
        raise Failure(f"{sum(acknowledged)} writes were acknowledged, but PostgreSQL has {stored}: {query}")


def map_tables(*mappings: str) -> None:
    """Each mapping is the arguments of wb.map. Waits until the nodes have acquired all."""
    sql("BEGIN", *(f"SELECT wb.map({mapping})" for mapping in mappings), "COMMIT")
    wait_until("the mappings", lambda: sql("SELECT bool_and(acquired) FROM wb.maps") == "t")


def configure(**settings: object) -> None:
    sql(*(f"ALTER SYSTEM SET {name} = '{to}'" for name, to in settings.items()), "SELECT pg_reload_conf()")
