"""A temporary cluster of wbcache. The environment names the one that runs."""
import contextlib
import json
import os
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .postgres import configure
from .processes import BUILD, PATIENCE_S, ROOT, processor_seconds, run, wait_until


def cluster(folder: Path, *words: object) -> None:
    """Run tools/cluster. The environment then names the cluster."""
    tool, place = ROOT / "tools/cluster", ("--dir", folder / "cluster")
    run(tool, *words, *place)
    for word in shlex.split(run(tool, "env", *place)):
        name, equals, value = word.partition("=")
        if equals:
            os.environ[name] = value


@contextlib.contextmanager
def started_cluster(settings: list[str], *options: object) -> Iterator[Path]:
    """Yields the folder for `cluster` and for scratch files."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        folder.chmod(0o711)  # PostgreSQL's user must get through
        try:
            cluster(folder, "start", *options, *(word for one in settings for word in ("--set", one)))
            yield folder
        finally:
            run(ROOT / "tools/cluster", "destroy", "--dir", folder / "cluster")


@contextlib.contextmanager
def new_cluster(rows: int, settings: list[str], groups: int = 1,
                wbnode: Path | None = None) -> Iterator[Path]:
    """A started cluster with the settings of the packages. PostgreSQL's buffers suffice for the rows."""
    base = ["sole_writer=true", "watch=true"]
    if b"age_max_ms" in (wbnode or BUILD / "wbnode").read_bytes():  # older releases lack it
        base.append("flush.age_max_ms=2000")
    if groups == 1:  # without balancing, the only leader stays where it is
        base.append("raft.spread_stable_ms=0")
    program = ["--wbnode", wbnode] if wbnode else []
    with started_cluster(base + settings, "--groups", groups, *program) as folder:
        configure(shared_buffers=f"{512 + rows // 4000}MB", max_wal_size="100GB", checkpoint_timeout="1d",
                  autovacuum="off", commit_siblings=0)  # a commit_delay then holds for each commit
        cluster(folder, "pg-restart")
        wbclient("upgrade", "go", "--timeout", "60")
        yield folder


def move_nodes(folder: Path, destination: str) -> None:
    """Restart the nodes with the build's wbnode, and with their data in another place."""
    cluster(folder, "stop")
    for data in list(folder.glob("cluster/node-?")):
        data.symlink_to(shutil.move(data, destination))
    cluster(folder, "start", "--wbnode", BUILD / "wbnode")


def node_pids() -> list[int]:
    return [int(pid) for pid in os.environ["WBCACHE_PIDS"].split()]


def node_seconds() -> list[float]:
    return [processor_seconds(pid) for pid in node_pids()]


def wbclient(*words: str) -> str:
    return run(BUILD / "wbclient", "--deadline", PATIENCE_S * 1000, *words)


def cluster_status() -> Any:
    return json.loads(wbclient("--json", "status"))


def group_status() -> Any:
    """Waits for a ready leader: a checkpoint on the nodes' disk can cause an election."""
    def ready() -> Any:
        status = subprocess.run([BUILD / "wbclient", "--json", "status"], capture_output=True, check=False)
        groups = json.loads(status.stdout or "{}").get("groups")
        return groups[0] if groups and groups[0]["ready"] else None
    return wait_until("a leader", ready)


def leader_port(kind: str = "REDIS_PLAIN") -> str:
    return os.environ[f"WBCACHE_{kind}"].split(",")[int(group_status()["leader_id"]) - 1]
