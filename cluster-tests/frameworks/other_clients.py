"""Clients that find out the server's mode by themselves, and the clients in Go and Java."""

import os
import shutil
import subprocess

import redis

from servers import HERE, PATIENCE_S

NETTY = ("buffer", "codec", "codec-redis", "common", "resolver", "transport")


def output_of(*words, timeout=3 * PATIENCE_S, **environment):
    assert shutil.which(words[0]), "%s is not installed: run tools/install-deps --long-tests" % words[0]
    return subprocess.check_output(words, env=dict(os.environ, **environment), text=True,
                                   timeout=timeout).strip()


def mode_of_redis_py(address):
    """Applications that accept both modes try the cluster client first."""
    try:
        redis.RedisCluster.from_url("redis://" + address).close()
    except redis.exceptions.RedisClusterException as error:
        assert "Cluster mode is not enabled" in str(error), error
        return "standalone"
    return "cluster"


def check_modes(plain_address, cluster_address, node_modules):
    """The cluster port shows that the clients do choose."""
    for address, mode in ((plain_address, "standalone"), (cluster_address, "cluster")):
        modes = {"redis-py": mode_of_redis_py(address),
                 "thunk-redis": output_of("node", HERE / "clients/mode.js", address, NODE_PATH=node_modules)}
        assert set(modes.values()) == {mode}, "not all clients chose %s: %r" % (mode, modes)
    print("redis-py and thunk-redis take the plain port for a standalone server")


def check_compiled(folder, addresses):
    # The build compiles Go's standard library, too, which takes minutes on a busy machine.
    output_of("go", "build", "-o", folder / "go-clients", HERE / "clients/clients.go", timeout=None,
              GO111MODULE="off", CGO_ENABLED="0", GOPATH="/usr/share/gocode", GOCACHE=folder / "go-cache")
    print(output_of(folder / "go-clients", *addresses))
    jars = ":".join("/usr/share/java/netty-%s.jar" % name for name in NETTY)
    print(output_of("java", "-cp", jars, HERE / "clients/NettyClient.java", *addresses))
