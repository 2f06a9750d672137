"""Running other programs, and reading what they use of the machine."""
import contextlib
import os
import re
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[3]
BUILD = Path(os.environ.get("WBCACHE_BUILD") or ROOT / "build/release")
PATIENCE_S = 600


class Failure(Exception):
    """The benchmark cannot go on."""


def run(*command: object, given: str = "", codes: tuple[int, ...] = (0,)) -> str:
    words = [str(word) for word in command]
    done = subprocess.run(words, input=given, capture_output=True, text=True)
    if done.returncode not in codes:
        raise Failure(f"{Path(words[0]).name} failed: {done.stderr}{done.stdout}".strip())
    return done.stdout


def wait_until(what: str, happened: Callable[[], Any], seconds: int = PATIENCE_S) -> Any:
    deadline = time.monotonic() + seconds
    while not (result := happened()):
        if time.monotonic() > deadline:
            raise Failure(f"waited {seconds} seconds for {what}")
        time.sleep(0.05)
    return result


@contextlib.contextmanager
def background(*command: object, executable: str | None = None) -> Iterator[subprocess.Popen[bytes]]:
    with subprocess.Popen(list(map(str, command)), executable=executable, stdout=subprocess.DEVNULL) as child:
        try:
            yield child
        finally:
            child.kill()


def listens(address: str) -> bool:
    host, port = address.split(":")
    with socket.socket() as probe:
        return probe.connect_ex((host, int(port))) == 0


def process_stat(pid: int) -> list[str]:
    """The fields of /proc/PID/stat, beginning with the state and the parent; none if the process is gone."""
    try:
        return Path(f"/proc/{pid}/stat").read_text(errors="replace").rpartition(")")[2].split()
    except OSError:
        return []


def processor_seconds(pid: int) -> float:
    """Of a process, and of its running and ended children. A reaped child's whole time moves to its parent's
    counters, so a reading during which that happens would miss the child or count it twice: it is repeated.
    """
    reaped = slice(13, 15)  # cutime and cstime, in ticks
    while before := process_stat(pid):
        stats = {int(name): process_stat(int(name)) for name in os.listdir("/proc") if name.isdigit()}
        family = {child: stat for child, stat in stats.items() if stat[1:2] == [str(pid)]} | {pid: before}
        with contextlib.suppress(OSError):  # a child is gone
            # clock_getcpuclockid(3) gives this number on Linux. The clock is finer than ticks.
            seconds = sum(time.clock_gettime(~member << 3 | 2) for member in family)
            ticks = sum(int(field) for stat in family.values() for field in stat[reaped])
            being_reaped = any(stat[0] == "X" for stat in family.values())
            if not being_reaped and process_stat(pid)[reaped] == before[reaped]:
                return seconds + ticks / os.sysconf("SC_CLK_TCK")
    raise Failure(f"the process {pid} has ended")


def machine() -> str:
    model = "".join(re.findall(r"model name.*: (.*)", Path("/proc/cpuinfo").read_text())[:1])
    gib = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    return f"Machine: {run('nproc').strip()} x {model}, {gib:.0f} GiB, {run('uname', '-sr').strip()}"


def resident_mb(pid: int) -> float:
    return int(Path(f"/proc/{pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6
