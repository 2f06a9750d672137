#!/usr/bin/python3
"""Real clients and a cluster that is switched to TLS, with certificates as in docs/operate/tls.md.

Usage: tls.py BUILD
"""

import json
import os
import random
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

from redis.cluster import RedisCluster

from cluster import ROOT, Cluster
from resp import Connection
from run import HERE, install_node_packages

PATIENCE_S = 60
KEYS = ["a", "b", "c"]  # one of each group
CA = ["--tls-ca", "ca.crt"]
APP = [*CA, "--tls-cert", "app.crt", "--tls-key", "app.key"]


def run(*words, code=0, stdin="", **environment):
    done = subprocess.run(words, input=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          timeout=PATIENCE_S, env=dict(os.environ, **environment))
    assert done.returncode == code, (words, done.returncode, done.stdout)
    return done.stdout


def wbclient(*words, **more):
    """A call that is retried until its deadline exceeds our patience."""
    return run(cluster.build + "/wbclient", "--deadline", "600000", *words, **more)


def expect(text, words):
    assert words in text, "%r lacks %r" % (text, words)


def refused(words, *options):
    text = wbclient(*options, "mset", *(word for key in KEYS for word in (key, key)), code=4)
    expect(text, "TLS_REFUSED")
    expect(text, words)


def eventually(what, check):
    until = time.monotonic() + PATIENCE_S
    while not check():
        assert time.monotonic() < until, "never: " + what
        time.sleep(0.02)


def reload(mode, certificate="both", key=None, clients="off", nodes=(1, 2, 3), event=" reloaded "):
    for node in nodes:
        conf, log, pid = (Path(cluster.folder, "node-%d.%s" % (node, end)) for end in ("conf", "log", "pid"))
        conf.write_text(f'''{conf.read_text().split("tls {")[0]}tls {{
            mode = {mode}
            client_certificates = {clients}
            certificate = "{cluster.folder}/{certificate}.crt"
            key = "{cluster.folder}/{key or certificate}.key"
            ca = "{cluster.folder}/ca.crt"\n}}\n''')
        before = log.read_text().count(event)
        os.kill(int(pid.read_text().split()[0]), signal.SIGHUP)
        eventually(event, lambda: log.read_text().count(event) > before)


def redis_cli(*options, **more):
    return run("redis-cli", "-c", "-h", host, "-p", port, *options, **more)


def make_certificates():
    commands = re.search(r"```sh\n(.*?)```", Path(ROOT, "docs/operate/tls.md").read_text(), re.S)[1]
    run("sh", "-ec", commands + """
        issue both -addext subjectAltName=IP:127.0.0.1,DNS:localhost,DNS:cache
        issue address -addext subjectAltName=IP:127.0.0.1
        new_certificate other""")


def without_tls():
    refused("does not speak TLS", *CA)
    expect(redis_cli("--tls", "--cacert", "ca.crt", "ping", code=1), "SSL_connect failed")
    expect(wbclient("--tls-ca", "missing", "get", "a", code=2), "the CA file missing cannot be read")


def optional_then_required():
    plain = Connection(cluster.addresses[0], PATIENCE_S)
    reload("optional")
    big = random.Random(1).randbytes(400_000).hex()
    wbclient(*CA, stdin="".join("set %s %s\n" % (key, big) for key in KEYS * 2))
    assert wbclient("get", "a") == wbclient("get", "b", *CA) == big
    assert plain.call("PING") == "PONG"
    reload("required")
    assert plain.file.read() == b""
    refused("requires TLS")
    expect(redis_cli("ping"), "ERR this node requires TLS")
    reload("off", clients="yes", nodes=[1], event="must be off, optional or required")
    reload("optional", key="app", event="does not match the certificate")
    refused("requires TLS")
    for node in json.loads(wbclient("--json", "status", WBCACHE_TLS_CA="ca.crt"))["nodes"]:
        if node["up"]:  # a status does not wait for a slow node
            assert node["tls"]["mode"] == "required" and node["tls"]["tls_connections"] > 0, node
            assert 364 < (node["tls"]["expires_at_ms"] / 1000 - time.time()) / 86400 <= 365, node


def verification():
    refused("not trusted here", "--tls")
    refused("not trusted here", "--tls-ca", "other.crt")
    refused("is not for elsewhere", *CA, "--tls-server-name", "elsewhere")
    # The first node is accepted, and names leaders that are not.
    first = ["--cluster", os.environ["WBCACHE_CLUSTER"].split(",")[0], *CA, "--tls-server-name", "cache"]
    wbclient(*first, "mset", *(word for key in KEYS for word in (key, key)))
    reload("required", "address", nodes=(2, 3))
    refused("is not for cache", *first)
    second = os.environ["WBCACHE_CLUSTER"].split(",")[1].replace("127.0.0.1", "localhost")
    refused("is not for localhost", *CA, "--cluster", second)


def client_certificates():
    reload("required", clients="required")
    refused("requires a client certificate", *CA)
    refused("does not trust", *CA, "--tls-cert", "other.crt", "--tls-key", "other.key")
    assert [wbclient(*APP, "get", key) for key in KEYS] == KEYS
    for key in KEYS:
        options = ["--tls", "--cacert", "ca.crt", "--cert", "app.crt", "--key", "app.key"]
        assert redis_cli(*options, "get", key).split() == [key]
    python = RedisCluster(host=host, port=port, ssl=True, ssl_check_hostname=True, ssl_ca_certs="ca.crt",
                          ssl_certfile="app.crt", ssl_keyfile="app.key")
    assert [python.get(key).decode() for key in KEYS] == KEYS
    modules = install_node_packages(cluster.build)
    assert run("node", HERE + "/tls.js", host, port, *KEYS, NODE_PATH=modules).split() == KEYS


def with_a_password():
    hashed = run("openssl", "passwd", "-6", "-stdin", stdin="a long secret").strip()
    for conf in Path().glob("node-?.conf"):
        conf.write_text("user app { password_hash = '%s' rights = {read} }\n" % hashed + conf.read_text())
    reload("required")
    expect(wbclient(*CA, "get", "a", code=4), "NO_AUTH")
    assert wbclient(*CA, "get", "a", WBCACHE_USER="app", WBCACHE_PASSWORD="a long secret") == "a"


# Leaders must stay where they are, also on a busy machine.
cluster = Cluster(os.path.abspath(sys.argv[1]), "raft.election_timeout_ms=1500", "raft.spread_stable_ms=200",
                  groups=3)
try:
    host, port = cluster.addresses[0].split(":")
    os.environ["WBCACHE_CLUSTER"] = cluster.nodes
    os.chdir(cluster.folder)
    make_certificates()
    without_tls()
    cluster.await_masters(3)
    optional_then_required()
    verification()
    client_certificates()
    with_a_password()
except BaseException:
    print("the cluster's logs are in %s" % cluster.folder)
    cluster.stop()
    raise
for made in [*Path().glob("*.crt"), *Path().glob("*.key")]:
    made.unlink()
os.chdir("/")
cluster.destroy()
