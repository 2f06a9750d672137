"""The systems of compare-peers: how their members are started, killed and brought back."""
import contextlib
import os
import random
import re
import select
import signal
import socket
import subprocess
import tempfile
from pathlib import Path

from .clusters import cluster, group_status, move_nodes, node_pids
from .postgres import database, map_tables
from .processes import Failure, listens, wait_until
from .valkey import DURABLE, VALKEY, ask

ANSWER_S = 180
MEMBERS = range(3)
HEAP = ("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch")
# What Hazelcast and Ignite want to reach by reflection.
OPENED = {
    "java.base": "java.io java.lang java.lang.invoke java.lang.reflect java.math java.net java.nio java.text "
                 "java.time java.util java.util.concurrent java.util.concurrent.atomic "
                 "java.util.concurrent.locks jdk.internal.access jdk.internal.misc jdk.internal.ref "
                 "sun.nio.ch sun.reflect.generics.reflectiveObjects sun.util.calendar",
    "java.management": "com.sun.jmx.mbeanserver sun.management",
    "java.sql": "java.sql",
    "jdk.management": "com.sun.management.internal",
}


def free_ports(count: int) -> list[int]:
    """Below the range of outgoing connections, so that none of those takes the port of a killed member."""
    ports: set[int] = set()
    while len(ports) < count:
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", random.randrange(21_000, 31_000)))
            ports.add(probe.getsockname()[1])
    return list(ports)


class Child:
    """A process that answers each line of its input with one line. Its errors go to the log."""

    def __init__(self, log: Path, *command: object, executable: str | None = None) -> None:
        self.log = log
        with log.open("a") as errors:
            self.process = subprocess.Popen(
                list(map(str, command)), executable=executable, cwd=log.parent, process_group=0, text=True,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors)
        self.pid = self.process.pid

    def failure(self, what: str) -> Failure:
        end = "\n".join(line[:200] for line in self.log.read_text(errors="replace").splitlines()[-30:])
        return Failure(f"{self.log.stem} {what}. Its log ends with:\n{end}")

    def answer(self) -> str:
        assert self.process.stdout
        if not select.select([self.process.stdout], [], [], ANSWER_S)[0]:
            raise self.failure(f"has not answered in {ANSWER_S} seconds, perhaps because the machine is busy")
        line: str = self.process.stdout.readline()
        if not line:
            raise self.failure("has ended")
        return line.strip()

    def ask(self, *words: object) -> str:
        assert self.process.stdin
        with contextlib.suppress(BrokenPipeError):  # answer() says more
            os.write(self.process.stdin.fileno(), f"{' '.join(map(str, words))}\n".encode())
        return self.answer()

    def runs(self) -> bool:
        return self.process.returncode is None

    def end(self) -> None:
        """Kills the whole group, because Valkey forks to rewrite its log."""
        if self.runs():
            os.killpg(self.pid, signal.SIGKILL)
            self.process.communicate()


class System:
    """PostgreSQL alone, and what the caches share. The stack ends all processes."""

    def __init__(self, name: str, folder: Path, compiled: Path, stack: contextlib.ExitStack) -> None:
        self.name, self.folder, self.compiled, self.stack = name, folder, compiled, stack
        self.ports = free_ports(len(MEMBERS))
        self.children: list[Child] = []

    def child(self, name: str, *command: object, executable: str | None = None) -> Child:
        child = Child(self.folder / f"{name}.log", *command, executable=executable)
        self.stack.callback(child.end)
        self.children.append(child)
        return child

    def java(self, role: str, *more: object) -> Child:
        """Starts a JVM, whose first answer says that it is ready. Main.java has the roles."""
        dsn = dict(word.split("=", 1) for word in database().split())
        os.environ["JDBC_URL"] = ("jdbc:postgresql://{host}:{port}/{dbname}?sslmode=disable"
                                  "&user={user}&password={password}".format(**dsn))
        hosts = self.folder / "hosts"  # the JVMs resolve no other name
        if not hosts.exists():
            hosts.write_text(f"127.0.0.1 localhost {socket.gethostname()}\n")
        opens = (f"--add-opens={module}/{package}=ALL-UNNAMED"
                 for module, packages in OPENED.items() for package in packages.split())
        return self.child(
            "-".join([role, *map(str, more)]), "java", *HEAP, *opens, "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseG1GC", "-XX:-UsePerfData", "-XX:-UseDynamicNumberOfCompilerThreads",
            "-Xlog:disable", "-Xlog:all=warning:stderr", "-Djava.net.preferIPv4Stack=true",
            f"-Djdk.net.hosts.file={hosts}", "-cp", f"{self.compiled}/classes:{self.compiled}/jars/*",
            "Main", role, ",".join(map(str, self.ports)), *more)

    def start(self) -> None:
        """The folder has a running cluster of wbcache, of which the others want only PostgreSQL."""
        self.kill(node_pids())

    def pids(self) -> list[int]:
        """Of the members. The leader or primary, if there is one, comes first."""
        return []

    def kill(self, pids: list[int]) -> None:
        for pid in pids:
            os.kill(pid, signal.SIGKILL)
        for child in self.children:
            if child.pid in pids:
                child.end()

    def fail_over(self) -> None:
        """After the first member was killed."""

    def restart(self) -> None:
        """Start the members that were killed, and wait until the cluster is whole."""


class Wbcache(System):
    def start(self) -> None:
        if self.name == "wbcache-memory":
            move_nodes(self.folder, self.stack.enter_context(tempfile.TemporaryDirectory(dir="/dev/shm")))
            self.stack.callback(cluster, self.folder, "stop")  # before the nodes lose their folders
        map_tables("'post:<id>', 'post', adds => '{views}'")
        addresses = os.environ["WBCACHE_REDIS_PLAIN"].split(",")
        self.ports = self.leader_first([int(address.split(":")[1]) for address in addresses])

    def leader_first(self, of_nodes: list[int]) -> list[int]:
        leader = group_status()["leader_id"] - 1
        return of_nodes[leader:] + of_nodes[:leader]

    def pids(self) -> list[int]:
        return self.leader_first(node_pids())

    def fail_over(self) -> None:
        group_status()

    def restart(self) -> None:
        cluster(self.folder, "start")


class Grid(System):
    """Hazelcast or Ignite. Each member owns a third of the keys."""

    def start(self) -> None:
        super().start()
        if self.name == "ignite":
            self.ports = free_ports(8)
        self.members = [self.java(f"{self.name}-member", number) for number in MEMBERS]
        for member in self.members:
            member.answer()

    def pids(self) -> list[int]:
        return [member.pid for member in self.members]

    def restart(self) -> None:
        """The members keep nothing on disk, so without a survivor a restart could bring no write back."""
        if self.members[-1].runs():
            self.members[0] = self.java(f"{self.name}-member", 0)
            self.members[0].answer()


class Valkey(System):
    """A primary, two replicas, and the worker. This class does the work of Sentinel."""

    def start(self) -> None:
        super().start()
        self.members: dict[int, Child] = {}  # by their ports; the first of self.ports is the primary's
        self.restart()
        self.java("valkey-worker").answer()

    def pids(self) -> list[int]:
        return [self.members[port].pid for port in self.ports]

    def replication(self, port: int) -> str:
        return ask(f"127.0.0.1:{port}", "INFO", "replication")

    def fail_over(self) -> None:
        """Promote the replica that has most."""
        def offset(port: int) -> int:
            return int(re.findall(r"slave_repl_offset:(\d+)", self.replication(port))[0])
        primary, replica = sorted(self.ports[1:], key=offset, reverse=True)
        ask(f"127.0.0.1:{primary}", "REPLICAOF", "NO", "ONE")
        ask(f"127.0.0.1:{replica}", "REPLICAOF", "127.0.0.1", primary)
        self.ports = [primary, replica, self.ports[0]]

    def restart(self) -> None:
        primary = self.ports[0]
        for port in self.ports:
            if port not in self.members or not self.members[port].runs():
                data = self.folder / f"valkey-{port}"
                data.mkdir(exist_ok=True)
                (data / "dump.rdb").unlink(missing_ok=True)  # a replica's first copy is no persistence
                self.members[port] = self.child(
                    data.name, "valkey-server", "--bind", "127.0.0.1", "--port", port, "--dir", data,
                    "--logfile", "/dev/stderr", "--save", "", "--repl-diskless-sync-delay", 0,
                    "--repl-backlog-size", "64mb", *(DURABLE if self.name == "valkey-fsync" else ()),
                    *(() if port == primary else ("--replicaof", f"127.0.0.1 {primary}")), executable=VALKEY)
                wait_until("the start of valkey-server", lambda: listens(f"127.0.0.1:{port}"), 20)
        wait_until("Valkey's replicas", lambda: self.replication(primary).count("state=online") == 2, 60)
