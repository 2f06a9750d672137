"""Runs the nodes of compose.yaml and of kubernetes.yaml with the commands, variables and probes of those
files, beside a real PostgreSQL and HAProxy. Started by the script `run`, with: FOLDER build|image SOURCE"""
import http.client
import os
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path

import redis

import manifests
from engine import GATEWAY, Container, Engine, run, until

DOT_ENV = {name: secrets.token_hex(16) for name in
           ("DATABASE_PASSWORD", "POSTGRES_PASSWORD", "PEER_SECRET", "APP_PASSWORD", "ADMIN_PASSWORD")}
SERVICES = manifests.compose_services(DOT_ENV)
POSTGRES = SERVICES["postgres"]["environment"]
# An .env of release 0.4 is enough.
assert manifests.compose_services({name: DOT_ENV[name] for name in DOT_ENV.keys() - {"POSTGRES_PASSWORD"}})
POSTGRES_BIN = Path(os.environ.get("WBCACHE_PG_BINDIR") or max(Path("/usr/lib/postgresql").glob("*/bin")))


def sql(database, query):
    return run(POSTGRES_BIN / "psql", "-XAt", "-h", "postgres", "-U", POSTGRES["POSTGRES_USER"], database,
               "-v", "ON_ERROR_STOP=1", input=query,
               env={**POSTGRES, "PGPASSWORD": POSTGRES["POSTGRES_PASSWORD"]}).strip()


def create_schema(node, database):
    sql(database, node.execute("wbnode", "--env", "--migration", "0").stdout)
    assert sql(database, "SELECT tableowner FROM pg_tables WHERE tablename = 'entry'") == "wb_owner"


def start_postgres(engine):
    folder, owner = engine.folder / "postgres", {"user": "nobody", "cwd": "/"}
    folder.mkdir()
    shutil.chown(folder, "nobody")
    (folder / "password").write_text(POSTGRES["POSTGRES_PASSWORD"])
    run(POSTGRES_BIN / "initdb", "-D", folder / "data", "-U", POSTGRES["POSTGRES_USER"], "--no-sync", "-E",
        "UTF8", "--no-locale", "-A", "scram-sha-256", "--pwfile", folder / "password", **owner)
    (folder / "data/pg_hba.conf").write_text("host all all samenet scram-sha-256\n")
    run(POSTGRES_BIN / "pg_ctl", "-D", folder / "data", "-l", folder / "log", "start", "-o",
        f"-h {GATEWAY} -k '' -c fsync=off -c dynamic_shared_memory_type=mmap", **owner)
    engine.publish({"postgres": GATEWAY})
    for database in (POSTGRES["POSTGRES_DB"], "shop"):
        sql("postgres", f"CREATE DATABASE {database}")
    sql("postgres", (manifests.FOLDER / SERVICES["postgres"]["volumes"][1].split(":")[0]).read_text())


def connect(host, port, password=DOT_ENV["APP_PASSWORD"]):
    return redis.Redis(host, port, password=password, socket_timeout=30)


def logs_in(client):
    try:
        return client.ping()
    except (redis.AuthenticationError, redis.ResponseError):
        return False


def check_cluster(node, database, count):
    """The admin's client works in the container, and PostgreSQL gets the counter."""
    for command in ("status", "flush"):
        said = node.execute("wbclient", command)
        assert said.returncode == 0 and "UNPROTECTED" not in said.stdout, said.stdout
    assert sql(database, "SELECT encode(value, 'escape') FROM wb.entry WHERE key = 'visits'") == str(count)


def test_own_name(engine):
    spec = manifests.compose_spec("wbcache-0", SERVICES["wbcache-0"])

    def start(**changes):
        return Container(engine, replace(spec, **changes), engine.folder / "unused")

    node = start()
    node.logs("name-waits host=wbcache-0")
    said = node.execute(*spec.command, "--check")
    assert (said.returncode, said.stdout) == (0, 'environment: node 1 of cluster "wbcache", 3 nodes, '
                                              "1 groups: fine\n"), said.stdout
    said = node.execute("wbnode", "--config", "/dev/null", "--check")  # a file takes nothing from variables
    assert said.returncode == 2 and "data_dir is missing" in said.stdout, said.stdout
    assert "give one of them" in node.execute("wbnode", "--config", "/dev/null", "--env").stdout
    assert node.stop() == 0 and "start-failed" not in node.log.read_text()

    # A silent name server. The peers have names, because a start first asks them for the list of members.
    engine.publish({"wbcache-1": GATEWAY, "wbcache-2": GATEWAY})
    os.kill(engine.dnsmasq.pid, signal.SIGSTOP)
    patient, limited = start(), start(env={**spec.env, "WBNODE_NAME_WAIT_MS": "300"})
    patient.logs("the name server does not answer")
    assert patient.stop() == 0 and limited.wait() == 1
    limited.logs("cannot listen on wbcache-0:7201 after 300 ms")
    os.kill(engine.dnsmasq.pid, signal.SIGCONT)
    engine.publish({"wbcache-1": None, "wbcache-2": None})

    node = start(hostname="cache")
    assert node.wait() == 2
    node.logs('WBNODE_NODE_ID: node_id is ordinal, but the host name "cache"')


def test_compose(engine):
    names = [name for name, service in SERVICES.items() if service["image"] == "wbcache"]
    balancer = SERVICES["balancer"]
    port = int(balancer["ports"][0].split(":")[-1])
    # The balancer starts before any node has a name.
    haproxy = engine.spawn("haproxy", ["haproxy", "-f", balancer["volumes"][0].split(":")[0]],
                           cwd=manifests.FOLDER)
    until("HAProxy", lambda: socket.socket().connect_ex(("127.0.0.1", port)) == 0)

    def start(name):
        node = Container(engine, manifests.compose_spec(name, SERVICES[name]), engine.folder / name)
        engine.publish({name: node.address})
        node.logs(" started ")
        return node

    def is_healthy(node):
        kind, *command = SERVICES[node.spec.name]["healthcheck"]["test"]
        assert kind == "CMD"
        return node.execute(*command).returncode == 0

    def balancer_reaches(nodes):
        """Do new connections arrive at exactly these nodes?"""
        try:
            found = {connect("127.0.0.1", port).client_info()["laddr"] for _ in range(6)}
        except redis.ConnectionError:
            return False
        return found == {f"{node.address}:{port}" for node in nodes}

    nodes = [start(names[0])]
    assert not is_healthy(nodes[0])
    create_schema(nodes[0], POSTGRES["POSTGRES_DB"])
    nodes += map(start, names[1:])
    until("healthy nodes", lambda: all(map(is_healthy, nodes)))
    until("three nodes behind the balancer", lambda: balancer_reaches(nodes))
    assert not logs_in(connect("127.0.0.1", port, None))
    assert [connect("127.0.0.1", port).incr("visits") for _ in range(3)] == [1, 2, 3]

    # No new connection fails, although the balancer's check has not noticed the stop yet.
    assert nodes[0].stop() == 0
    assert [connect("127.0.0.1", port).incr("visits") for _ in range(3)] == [4, 5, 6]
    nodes[0] = start(names[0])
    until("the new address behind the balancer", lambda: balancer_reaches(nodes))
    assert [connect("127.0.0.1", port).incr("visits") for _ in range(3)] == [7, 8, 9]
    check_cluster(nodes[0], POSTGRES["POSTGRES_DB"], 9)
    haproxy.kill()
    for node in nodes:
        node.stop(signal.SIGKILL)


class StatefulSet:
    def __init__(self, engine):
        self.engine, objects = engine, manifests.kubernetes_objects()
        self.object = objects["StatefulSet", "wbcache"]
        spec = self.object["spec"]
        pod = spec["template"]["spec"]
        (self.container,) = pod["containers"]
        self.ports = {port["name"]: port["containerPort"] for port in self.container["ports"]}

        # What the test takes for granted below.
        headless, service = (objects["Service", name]["spec"] for name in (spec["serviceName"], "wbcache"))
        assert spec["podManagementPolicy"] == "Parallel" and spec["replicas"] == 3
        assert spec["updateStrategy"] == {"type": "OnDelete"}  # else a change stops pods without a check
        assert headless["publishNotReadyAddresses"] and headless["clusterIP"] == "None"
        budget = objects["PodDisruptionBudget", "wbcache"]["spec"]
        for selector in (headless["selector"], service["selector"], budget["selector"]["matchLabels"]):
            assert selector == spec["template"]["metadata"]["labels"]
        self.plain_port = next(self.ports[p["targetPort"]] for p in service["ports"] if p["port"] == 6379)

        self.secrets = engine.folder / "secrets"
        self.secrets.mkdir()
        for key, value in {
                "database": f"postgresql://wbcache:{DOT_ENV['DATABASE_PASSWORD']}@postgres/shop",
                "peer-secret": DOT_ENV["PEER_SECRET"], "app-password": DOT_ENV["APP_PASSWORD"],
                "admin-password": DOT_ENV["ADMIN_PASSWORD"]}.items():
            (self.secrets / key).write_text(value)
            os.chown(self.secrets / key, 0, pod["securityContext"]["fsGroup"])
            os.chmod(self.secrets / key, pod["volumes"][0]["secret"]["defaultMode"])

    def start(self, ordinal):
        spec = manifests.pod_spec(self.object, "shop", ordinal)
        return Container(self.engine, spec, self.engine.folder / f"claim-{ordinal}", self.secrets)

    def publish(self, pod):
        self.engine.publish({pod.spec.name: pod.address, pod.spec.name.split(".", 1)[1]: pod.address})

    def probe(self, pod, kind):
        get = self.container[kind + "Probe"]["httpGet"]
        connection = http.client.HTTPConnection(pod.address, self.ports[get["port"]], timeout=30)
        try:
            connection.request("GET", get["path"])
            return connection.getresponse().status == 200
        except ConnectionError:
            return False
        finally:
            connection.close()

    def wait_for(self, pod):
        for kind in ("startup", "readiness", "liveness"):
            until(f"the {kind} probe of {pod.spec.hostname}", lambda: self.probe(pod, kind))


def test_kubernetes(engine, with_pre_stop):
    stateful_set = StatefulSet(engine)
    pods = [stateful_set.start(ordinal) for ordinal in range(3)]

    # The names appear late, and the last one only when the other pods have formed the cluster.
    for pod in pods:
        pod.logs(f"name-waits host={pod.spec.name}")
    create_schema(pods[0], "shop")
    for pod in pods[:2]:
        stateful_set.publish(pod)
        pod.logs(" started ")
    assert stateful_set.probe(pods[0], "liveness") and not stateful_set.probe(pods[0], "startup")
    stateful_set.publish(pods[2])
    for ordinal, pod in enumerate(pods):
        stateful_set.wait_for(pod)
        pod.logs(f"node={ordinal + 1} name-resolved")
        assert connect(pod.address, stateful_set.plain_port).incr("visits") == ordinal + 1

    def may_delete(ordinal, timeout):
        """The check in the update loop of docs/start/containers.md."""
        said = pods[ordinal].execute("wbclient", "ready", str(ordinal + 1), "--timeout", timeout)
        return said.returncode == 0

    # An update. Each new pod has a new address, while its name still has the old one.
    count = 3
    for ordinal in (2, 1, 0):
        old, client = pods[ordinal], connect(pods[ordinal - 1].address, stateful_set.plain_port)
        assert may_delete(ordinal, "60")
        if with_pre_stop:
            pre_stop = stateful_set.container["lifecycle"]["preStop"]["exec"]["command"]
            assert old.execute(*pre_stop).returncode == 0
        assert old.stop() == 0
        pods[ordinal] = pod = stateful_set.start(ordinal)
        pod.logs(f"it resolves to {old.address}, which this machine does not have")
        count += 1
        assert client.incr("visits") == count and stateful_set.probe(pods[ordinal - 1], "readiness")
        assert ordinal != 1 or not may_delete(2, "1")  # a second update would begin with pod 2
        stateful_set.publish(pod)
        stateful_set.wait_for(pod)
    check_cluster(pods[0], "shop", count)

    # A reload reads the Secret again.
    (stateful_set.secrets / "app-password").write_text("new password")
    assert pods[0].execute("sh", "-c", "kill -HUP 1").returncode == 0
    pods[0].logs("reloaded file=environment")
    assert logs_in(connect(pods[0].address, stateful_set.plain_port, "new password"))
    assert not logs_in(connect(pods[0].address, stateful_set.plain_port))

    # Also the database's password, but no other part of the connection string.
    sql("shop", "ALTER ROLE wbcache PASSWORD 'changed'")
    (stateful_set.secrets / "database").write_text("postgresql://wbcache:changed@postgres/shop")
    for pod in pods:
        assert pod.execute("sh", "-c", "kill -HUP 1").returncode == 0
    sql("shop", "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name ~ '^wbcache'")
    until("a flush", lambda: pods[0].execute("wbclient", "--flushed", "set", "key", "1").returncode == 0)
    until("a load", lambda: pods[0].execute("wbclient", "scan").returncode == 0)
    assert "restart-needed" not in pods[0].log.read_text()
    (stateful_set.secrets / "database").write_text("postgresql://wbcache:changed@postgres/other")
    assert pods[0].execute("sh", "-c", "kill -HUP 1").returncode == 0
    pods[0].logs("restart-needed keys=database_file ")


def check_logs(folder):
    for log in folder.glob("wbcache-*.log"):
        for word in ("unprotected", "config-advice", "config-mistake", "loopback-only", "loop-busy",
                     *DOT_ENV.values()):
            assert word not in log.read_text(), f"{word} in {log.name}"


def main(folder, kind, source):
    os.umask(0o022)
    try:
        engine = Engine(folder, kind, source)
        start_postgres(engine)
        for test, *arguments in ((test_own_name,), (test_compose,), (test_kubernetes, kind == "image")):
            began = time.monotonic()
            test(engine, *arguments)
            print(f"ok {test.__name__} ({time.monotonic() - began:.1f} s)")
        check_logs(folder)
    except BaseException:
        subprocess.run(["tail", "-n", "15", *sorted(folder.glob("*.log"))])
        raise


main(Path(sys.argv[1]), sys.argv[2], Path(sys.argv[3]))
