"""A PostgreSQL primary with a streaming standby, which take turns."""

import glob
import os
import shutil
import socket
import subprocess
import tempfile
import time
from contextlib import closing
from pathlib import Path

import psycopg2

PATIENCE_S = 90
SETTINGS = "-c wal_keep_size=256MB -c wal_retrieve_retry_interval=100"
ROUTED_PORT = 1  # names a link to the Unix socket of a server


def until(what, condition):
    """Wait for a true result, and return it."""
    end = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        assert time.monotonic() < end, "never: " + what
        time.sleep(0.01)
    return result


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def connect(dsn):
    connection = psycopg2.connect(dsn)
    connection.autocommit = True
    return connection


def rows_of(connection, statement, *values):
    with connection.cursor() as cursor:
        cursor.execute(statement, values or None)
        return cursor.fetchall() if cursor.description else []


class Servers:
    """The superuser is `admin`. The role `wbcache` owns the database `shop`, and reaches it by `dsn`."""

    def __init__(self):
        self.programs = os.environ.get("WBCACHE_PG_BINDIR") or max(glob.glob("/usr/lib/postgresql/*/bin"))
        self.folder = Path(tempfile.mkdtemp(prefix="wb-failovers-"))
        self.account = {"user": "postgres", "group": "postgres"} if os.getuid() == 0 else {}
        if self.account:
            shutil.chown(self.folder, **self.account)
        self.primary, self.standby = free_port(), free_port()
        self.dsn = "host=%s port=%d user=wbcache dbname=shop" % (self.folder, ROUTED_PORT)

    def start(self):
        self._run("initdb", "-N", "-A", "trust", "-U", "admin", "-E", "UTF8", "--locale=C", str(self.primary))
        self._start(self.primary)
        self.as_admin(self.primary, "CREATE ROLE wbcache LOGIN", "postgres")
        self.as_admin(self.primary, "CREATE DATABASE shop OWNER wbcache", "postgres")
        self._route(self.primary)
        self._make_standby()

    def destroy(self):
        for port in self.primary, self.standby:
            if (self.folder / str(port) / "postmaster.pid").exists():
                self._stop(port, "immediate")
        shutil.rmtree(self.folder)

    def as_admin(self, port, statement, database="shop"):
        with closing(connect("host=127.0.0.1 port=%d user=admin dbname=%s" % (port, database))) as connection:
            return rows_of(connection, statement)

    def sql(self, statement, *values):
        with closing(connect(self.dsn + " target_session_attrs=read-write")) as connection:
            return rows_of(connection, statement, *values)

    def switch_over(self, routes_late):
        """With `routes_late`, clients come only after the first checkpoints, as with Patroni. Returns the
        time before which no client has reached the new primary."""
        self._stop(self.primary, "fast")
        if not routes_late:
            self._route(self.standby)
        began = time.monotonic()
        self._promote()
        if routes_late:
            self.as_admin(self.primary, "CHECKPOINT", "postgres")
            began = time.monotonic()
            self._route(self.primary)
        return began

    def rejoin_old_primary(self):
        self._start(self.standby, follows=self.primary)

    def cut_standby_off(self):
        self._follow(self.standby, "")
        until("the standby is cut off", lambda: not self.as_admin(self.primary, "TABLE pg_stat_replication"))

    def fail_over(self):
        self._stop(self.primary, "immediate")
        self._route(self.standby)
        self._promote()

    def replace_standby(self):
        shutil.rmtree(self.folder / str(self.standby))
        self._make_standby()

    def _route(self, port):
        link = self.folder / "link"
        link.symlink_to(".s.PGSQL.%d" % port)
        link.replace(self.folder / (".s.PGSQL.%d" % ROUTED_PORT))

    def _promote(self):
        assert self.as_admin(self.standby, "SELECT pg_promote()", "postgres") == [(True,)]
        self.primary, self.standby = self.standby, self.primary

    def _make_standby(self):
        self._run("pg_basebackup", "-N", "-c", "fast", "-h", "127.0.0.1", "-p", str(self.primary),
                  "-U", "admin", "-D", str(self.standby))
        self._start(self.standby, follows=self.primary)

    def _follow(self, port, source):
        self.as_admin(port, "ALTER SYSTEM SET primary_conninfo = '%s'" % source)
        self.as_admin(port, "SELECT pg_reload_conf()")

    def _start(self, port, follows=None):
        if follows:
            (self.folder / str(port) / "standby.signal").touch()
        self._run("pg_ctl", "start", "-w", "-D", str(port), "-l", "%d.log" % port,
                  "-o", "-F -h 127.0.0.1 -p %d -k %s %s" % (port, self.folder, SETTINGS))
        if follows:
            self._follow(port, "host=127.0.0.1 port=%d user=admin" % follows)
            streams = "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming'"
            until("the standby follows", lambda: self.as_admin(follows, streams))

    def _stop(self, port, mode):
        self._run("pg_ctl", "stop", "-m", mode, "-D", str(port))

    def _run(self, program, *arguments):
        subprocess.run([os.path.join(self.programs, program), *arguments], cwd=self.folder, check=True,
                       stdout=subprocess.DEVNULL, stdin=subprocess.DEVNULL, **self.account)
