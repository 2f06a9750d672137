"""A cluster whose peer ports are behind the proxy, clients of its plain ports, and assertions."""

import itertools
import os
import re
import resource
import signal
import subprocess
import time
from contextlib import contextmanager, suppress
from pathlib import Path

from cluster import TIMED, Cluster
from proxy import Proxy
from resp import Connection, ReplyError

PATIENCE_S = 90
PASSWORD = "a long secret"
serial = itertools.count()


def same(got, want, about=""):
    assert got == want, "%s: got %.600r, not %.600r" % (about, got, want)


def is_error(reply, word=None):
    return isinstance(reply, ReplyError) and word in (None, reply.word)


def refused(reply, word, *parts):
    assert is_error(reply, word) and all(part in str(reply) for part in parts), (reply, word, parts)


def until(what, condition):
    """Wait for a true result, and return it."""
    end = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        assert time.monotonic() < end, "never: " + what
        time.sleep(0.01)
    return result


def fresh(name):
    """A name that no test has used."""
    return "%s.%d" % (name, next(serial))


def pairs(keys, value):
    return [word for key in keys for word in (key, value)]


@contextmanager
def frozen(pids):
    def send(number):
        for pid in pids:
            with suppress(ProcessLookupError):
                os.kill(pid, number)
    send(signal.SIGSTOP)
    try:
        yield
    finally:
        send(signal.SIGCONT)


def memory_mib(site, node, field):
    status = Path("/proc/%d/status" % site.pid(node)).read_text()
    return int(re.search(field + r":\s*(\d+)", status)[1]) // 1024


@contextmanager
def memory_capped(site, more_mib):
    """A node that allocates more than this, beyond what it has, ends. Sanitizers get no cap."""
    sanitized = b"__asan_init" in Path(site.build, "wbnode").read_bytes()
    before = {node: resource.prlimit(site.pid(node), resource.RLIMIT_DATA) for node in site.members}
    for node, (soft, hard) in before.items():
        cap = (memory_mib(site, node, "VmData") + more_mib) << 20
        resource.prlimit(site.pid(node), resource.RLIMIT_DATA, (soft if sanitized else cap, hard))
    yield
    for node, limits in before.items():
        site.client(node).call("PING")
        resource.prlimit(site.pid(node), resource.RLIMIT_DATA, limits)


class Client(Connection):
    """A command is a list of arguments, or a text that is split at blanks. Errors are returned."""

    def __init__(self, address, tls=None):
        super().__init__(address, PATIENCE_S)
        if tls:
            self.file.close()
            self.socket = tls.wrap_socket(self.socket, server_hostname="127.0.0.1")
            self.file = self.socket.makefile("rb")

    def send(self, *commands):
        super().send(*(command.split() if isinstance(command, str) else command for command in commands))

    def replies(self, count):
        return [self.receive() for _ in range(count)]

    def pipeline(self, *commands):
        self.send(*commands)
        return self.replies(len(commands))

    def ask(self, command):
        return self.pipeline(command)[0]

    def info(self, section):
        return dict(re.findall(r"(\w+):(.*)\r", self.call("INFO", section).decode()))


class Site(Cluster):
    """The nodes do not run until start_nodes is called."""

    def __init__(self, build, *settings, groups, old_release):
        self.first_options = ["--wbnode", "true", "--no-wait"]  # choose the ports, and start only PostgreSQL
        super().__init__(build, *settings, groups=groups, old_release=old_release)
        self.groups = groups
        self.members = [1, 2, 3]
        self.proxy = Proxy()
        self.tls = None  # the clients' SSLContext
        self.user = None  # for clients that name no user

    def tool(self, command, *more):
        options, self.first_options = self.first_options, []
        return super().tool(command, *more, *options)

    # ---- Processes ----

    def path(self, node, ending):
        return Path(self.folder, "node-%d.%s" % (node, ending))

    def setting(self, node, name):
        return re.search(r'^%s = "(.*)"' % name, self.path(node, "conf").read_text(), re.M)[1]

    def pid(self, node):
        return int(self.path(node, "pid").read_text().split()[0])

    def signal(self, node, number):
        os.kill(self.pid(node), number)

    def peer_port(self, node):
        ports = re.search(r"^ports=\((.*)\)", Path(self.folder, "cluster.conf").read_text(), re.M)[1]
        return int(ports.split()[2 * node - 1])

    def start(self, node, *options, wbnode=None):
        """The node listens on another address of the loopback device. The proxy has the announced one."""
        self.tool("start", str(node), "--set", "peer_listen=127.0.0.2:%d" % self.peer_port(node),
                  "--wbnode", wbnode or self.build + "/wbnode", *options)

    def insert_proxy(self, node):
        port = self.peer_port(node)
        self.proxy.forward(node, ("127.0.0.1", port), ("127.0.0.2", port))

    def start_nodes(self, wbnode=None):
        for node in self.members:
            self.insert_proxy(node)
            self.start(node, "--no-wait", wbnode=wbnode)
        self.tool("start")
        self.await_balance()

    def await_balance(self):
        """After this, leader balancing moves no group."""
        if self.groups > 1:
            self.await_masters(len(self.members))

    def restart(self, node):
        self.tool("stop", str(node))
        self.start(node)
        self.await_ready(node)

    def await_ready(self, node):
        self.wbclient("ready", str(node))

    def join(self):
        """Add a node, and return its number."""
        words = self.tool("add").split()
        node = int(words[0])
        self.change_members("add", *words)
        self.insert_proxy(node)
        self.start(node)
        self.await_ready(node)
        self.members.append(node)
        self.addresses = self._env("WBCACHE_REDIS").split(",")
        return node

    def reload(self, sections, nodes=None):
        """Replace the sections that the last reload has added to the configuration files."""
        for node in nodes or self.members:
            conf, log = self.path(node, "conf"), self.path(node, "log")
            conf.write_text(conf.read_text().split("# added\n")[0] + "# added\n" + sections + "\n")
            before = log.read_text().count(" reloaded ")
            self.signal(node, signal.SIGHUP)
            until("node %d reloads" % node, lambda: log.read_text().count(" reloaded ") > before)

    def wbclient(self, *words, check=True):
        run = subprocess.run([self.build + "/wbclient", "--cluster", self.nodes, "--deadline", "60000",
                              *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)
        assert run.returncode == 0 or not check, run
        return run.stdout

    def wbclient_error(self, *words):
        run = subprocess.run([self.build + "/wbclient", "--cluster", self.nodes, "--deadline", "60000",
                              *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)
        assert run.returncode != 0, run
        return run.stdout + run.stderr

    def change_members(self, *words):
        """A change is refused until the leader has noticed which nodes run."""
        until("node %s" % words[0], lambda: self.wbclient("node", *words, check=False).startswith("OK"))

    # ---- Clients ----

    def _open(self, address, user):
        client = Client(address, self.tls)
        if user:
            client.call("AUTH", user, PASSWORD)
        return client

    def client(self, node, user=None):
        return self._open(self.setting(node, "redis_plain_listen"), user or self.user)

    def clients(self):
        return [self.client(node) for node in self.members]

    def cluster_client(self, node):
        return self._open(self.addresses[node - 1], self.user)

    # ---- Roles, as the cluster port reports them ----

    def group_state(self, node, group=0):
        line = self.cluster_client(node).info("writebehind")["group%d" % group]
        return dict(field.split("=") for field in line.split(","))

    def terms(self):
        return [self.group_state(node)["term"] for node in self.members]

    def expect_no_election(self, terms_before):
        if TIMED:
            same(self.terms(), terms_before, "the terms")

    def leader(self, group=0, without=None):
        def serving():
            states = {node: self.group_state(node, group) for node in self.members if node != without}
            newest = max(int(state["term"]) for state in states.values())
            return [node for node, state in states.items()
                    if state["role"] == "leader" and state["serves"] == "1" and int(state["term"]) == newest]
        return until("a leader", serving)[0]

    def followers(self):
        leader = self.leader()
        return [node for node in self.members if node != leader]

    def follower(self, user=None):
        return self.client(self.followers()[0], user)

    def key_of_group(self, group, name="key"):
        """A fresh key. The groups have equal ranges of slots."""
        client = self.cluster_client(1)
        while True:
            key = fresh(name)
            if abs(client.call("CLUSTER", "KEYSLOT", key) * self.groups / 16384 - group - 0.5) < 0.49:
                return key

    def relay(self, front):
        """Find the pipe from `front` to the leader of group 0. No log entry has the field of a read."""
        marker = fresh("marker").encode() + b"!"
        self.proxy.marked = {marker: None}
        self.client(front).call("HGET", self.key_of_group(0), marker)
        assert self.proxy.marked[marker], "node %d has relayed nothing" % front
        return self.proxy.marked[marker]

    def flushed_rows(self, part):
        self.wbclient("flush")
        return self.rows(part)
