"""A cluster of three nodes in a temporary folder, run by tools/cluster."""

import os
import subprocess
import tempfile
import time

from resp import Connection, ReplyError, Router

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
TOOL = os.path.join(ROOT, "tools", "cluster")

# Stops the cluster when its standard input is closed without a line, as when the test was killed.
GUARDIAN = 'exec 3<&0; (read -r word <&3 || exec "$1" stop --dir "$2") >/dev/null 2>&1 &'

# May a test fail because something was slow, or because of an election? See wb_timed in tools/cmake.
TIMED = "WBCACHE_TEST_TIMED" in os.environ


class Cluster:
    """It has the settings of the packages, unless `old_release` says that its nodes would refuse them."""

    def __init__(self, build, *settings, groups=None, old_release=False):
        self.build = build
        self.folder = tempfile.mkdtemp(prefix="wb-redis-clients-")
        guardians_end, self.guardian = os.pipe()
        subprocess.run(["bash", "-c", GUARDIAN, "-", TOOL, self.folder], stdin=guardians_end, check=True,
                       start_new_session=True)
        os.close(guardians_end)
        options = [] if old_release else ["--as-packaged"]
        if groups:
            options += ["--groups", str(groups)]
        self.tool("start", *options, *(word for setting in settings for word in ("--set", setting)))
        self.addresses = self._env("WBCACHE_REDIS").split(",")
        self.nodes = self._env("WBCACHE_CLUSTER")
        self.database = self._env("WBCACHE_DATABASE")
        self.router = Router(self.addresses)

    def tool(self, command, *more):
        run = subprocess.run([TOOL, command, *more, "--dir", self.folder],
                             env=dict(os.environ, WBCACHE_BUILD=self.build), capture_output=True, text=True)
        if run.returncode != 0:
            raise AssertionError("tools/cluster %s: %s%s" % (command, run.stdout, run.stderr))
        return run.stdout

    def _env(self, name):
        run = subprocess.run(["bash", "-c", 'eval "$1"; printf %s "${!2-}"', "-", self.tool("env"), name],
                             check=True, capture_output=True, text=True)
        if not run.stdout:
            raise AssertionError("tools/cluster env prints no %s" % name)
        return run.stdout

    def node_that_leads(self, key):
        """Return the number of the node that leads a key's group."""
        return self.addresses.index(self.router.leader(key)) + 1

    def kill(self, node):
        self.tool("kill", str(node))

    def start(self, node):
        self.tool("start", str(node))

    def restart(self, node):
        """Restart with SIGTERM, so that the node hands its groups over."""
        self.tool("restart", str(node))

    def await_masters(self, count, slots_min=2, among=None):
        """Wait until all nodes report the same `count` masters, and return their addresses. A master of
        a single slot does not lead yet."""
        until = time.monotonic() + 60
        while True:
            seen = [self.masters(address, slots_min) for address in among or self.addresses]
            if len(seen[0]) == count and all(masters == seen[0] for masters in seen):
                return seen[0]
            if time.monotonic() > until:
                raise AssertionError("after a minute the nodes' views are %r, not %d masters" % (seen, count))
            time.sleep(0.05)

    @staticmethod
    def masters(address, slots_min=2):
        """Return the addresses of the masters that a node reports; none when it does not answer."""
        try:
            connection = Connection(address)
        except OSError:
            return set()
        try:
            slots = connection.call("CLUSTER", "SLOTS")
            return {"%s:%d" % (row[2][0].decode(), row[2][1]) for row in slots
                    if row[1] - row[0] + 1 >= slots_min}
        except (OSError, ReplyError):
            return set()
        finally:
            connection.close()

    def rows(self, part):
        """Return PostgreSQL's strings whose keys contain `part`, by key, as bytes."""
        query = ("COPY (SELECT encode(key, 'hex'), encode(value, 'hex') FROM wb.entry WHERE "
                 "value IS NOT NULL AND position('%s' IN encode(key, 'escape')) > 0) TO STDOUT" % part)
        run = subprocess.run(["psql", "-X", "-q", self.database, "-c", query],
                             check=True, capture_output=True, text=True)
        return {bytes.fromhex(k): bytes.fromhex(v)
                for k, v in (line.split("\t") for line in run.stdout.splitlines())}

    def wait_flushed(self, keys):
        for key in keys:
            if self.router.call("WB.WAITFLUSH", key, 30000) != 1:
                raise AssertionError("%s is not in PostgreSQL after half a minute" % key)

    def stop(self):
        """Stop everything, and keep the folder."""
        self._end("stop")

    def destroy(self):
        self._end("destroy")

    def _end(self, command):
        self.router.close()
        self.tool(command)
        os.write(self.guardian, b"done\n")
        os.close(self.guardian)
