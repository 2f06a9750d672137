"""Delays each part of a request's way. The log must blame that part, for both ports."""

import contextlib
import itertools
import os
import pathlib
import re
import signal
import subprocess
import time

from common import paused, send_signal, until
from resp import Connection

DELAY_S, THRESHOLD_MS = 0.35, 200
PARTS = "queue", "disk", "quorum", "database"
serial = itertools.count()


def logs(cluster):
    return "".join(path.read_text() for path in pathlib.Path(cluster.folder).glob("**/node-*.log"))


@contextlib.contextmanager
def held_disks(cluster, leader):
    hold = pathlib.Path(os.environ["WB_DISK_HOLD"])
    hold.touch()
    try:
        yield
    finally:
        hold.unlink()


def paused_followers(cluster, leader):
    return paused({1, 2, 3} - {leader})


@contextlib.contextmanager
def locked_table(cluster, leader):
    with subprocess.Popen(["psql", "-XqAt", cluster.database], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          text=True, bufsize=1) as psql:
        psql.stdin.write("BEGIN; LOCK wb.entry; SELECT 1;\n")
        assert psql.stdout.readline() == "1\n"
        yield


def is_blamed(cluster, request, part):
    line = re.search("slow-request %s .*result=OK .*\n" % re.escape(request), logs(cluster))
    if line is None:
        return False
    us = {name: int(ms.replace(".", "")) for name, ms in re.findall(r"(\w+)_ms=(\S+)", line[0])}
    assert sum(us[name] for name in PARTS) == us["total"], line[0]
    print(line[0], end="")
    return us[part] > 0.75 * us["total"]


def delay_shows(cluster, delay, part, command):
    """False if the log says something else, as it rightly may on a busy machine."""
    key = "{slow}%d" % next(serial)
    leader = cluster.node_that_leads(key + "-leader")
    with contextlib.closing(Connection(cluster.addresses[leader - 1], 60)) as redis:
        client = subprocess.Popen(["wbclient", "--json", "--deadline", "60000"], stdin=subprocess.PIPE,
                                  stdout=subprocess.PIPE, text=True, bufsize=1)
        client.stdin.write("set {slow} opens-a-session\n")
        client.stdout.readline()
        with delay(cluster, leader):
            client.stdin.write("%s %s secret\n" % (command, key))
            redis.send((command, key, "secret"))
            time.sleep(DELAY_S)
        redis.receive()
        client.communicate()
        listed = [(entry[3], entry[5]) for entry in redis.call("SLOWLOG", "GET", -1)]
    return (([command.encode(), key.encode()], b"libwbcache") in listed and
            all(is_blamed(cluster, 'port=%s command=%s key="%s"' % (port, command, key), part)
                for port in ("redis", "client")))


def check(cluster):
    for path in pathlib.Path(cluster.folder).glob("**/node-*.conf"):
        text = re.sub("slow_request_ms.*", "slow_request_ms = %d" % THRESHOLD_MS, path.read_text())
        path.write_text(text.replace("\nredis {", "\nredis {\n    slowlog_ms = 7"))
    assert "slow-request" not in logs(cluster)
    send_signal((1, 2, 3), signal.SIGHUP)
    until(lambda: logs(cluster).count(" reloaded ") == 3, lambda: logs(cluster))
    assert "restart-needed" not in logs(cluster)
    with contextlib.closing(Connection(cluster.addresses[0])) as redis:
        assert redis.call("CONFIG", "GET", "slowlog-log-slower-than")[1] == b"7000"

    for case in (locked_table, "database", "append"), (held_disks, "disk", "set"), \
            (paused_followers, "quorum", "set"):
        until(lambda: delay_shows(cluster, *case), lambda: "%s: %s" % (case[1], logs(cluster)))
    assert not re.search("slow-request.*secret", logs(cluster))
