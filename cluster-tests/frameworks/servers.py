"""The servers in front of the cluster: HAProxy, and the web applications of apps/."""

import http.client
import os
import shutil
import socket
import subprocess
import time
from pathlib import Path

import manual

HERE = Path(__file__).resolve().parent
PATIENCE_S = 60

# phpredis waits for this timeout when a connection breaks at a bad moment: see docs/guides/frameworks.md.
PHP = "php -d default_socket_timeout=6 "

# Each application's command, and those of its routes that count.
APPLICATIONS = {
    "Django": ("/usr/bin/python3 -B django_app.py {port}", "session count limit cart"),
    "Rails": ("ruby rails_app.rb {port}", "session count limit cart"),
    "Laravel": (PHP + "-S 127.0.0.1:{port} laravel_app.php", "session count limit cart"),
    "Symfony": (PHP + "-S 127.0.0.1:{port} symfony_app.php", "session count"),
    "PHP": (PHP + "-c php.ini -S 127.0.0.1:{port} php_app.php", "session"),
    "Express": ("node express_app.mjs {port}", "session count limit cart"),
}

HAPROXY = """
defaults
    mode tcp
    timeout connect 1s
    timeout client 1h
    timeout server 1h
    retries 3
    option redispatch 1
listen plain
    bind {address}
    balance roundrobin
    option httpchk GET /ready
"""


def await_true(what, condition):
    until = time.monotonic() + PATIENCE_S
    while not condition():
        assert time.monotonic() < until, "after %d s still not: %s" % (PATIENCE_S, what)
        time.sleep(0.05)


class Server:
    """A process that listens on a free port. It ends with the test, also if the test is killed."""

    def __init__(self, name, folder):
        self.name = name
        self.folder = folder
        # The socket stays bound, so that no other program is given the port while the server starts.
        self.reservation = socket.socket()
        self.reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.reservation.bind(("127.0.0.1", 0))
        self.port = self.reservation.getsockname()[1]
        self.address = "127.0.0.1:%d" % self.port
        self.log = folder / (name.split()[0] + ".log")

    def start(self, words):
        assert shutil.which(words[0]), "%s is not installed: run tools/install-deps --tests" % words[0]
        with self.log.open("w") as log:
            self.process = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *words], cwd=self.folder,
                                            env=dict(os.environ, SESSION_SECRET="test"),
                                            stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def listens(self):
        assert self.process.poll() is None, "%s has ended:\n%s" % (self.name, self.log.read_text())
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def get(self, route, key, cookie=""):
        """Return the status, the body and the new cookie of a request."""
        connection = http.client.HTTPConnection(self.address, timeout=PATIENCE_S)
        try:
            connection.request("GET", "/" + route,
                               headers={"X-Api-Key": key, "Cookie": cookie, "Accept": "text/plain"})
            response = connection.getresponse()
            return (response.status, response.read().decode(errors="replace"),
                    response.getheader("Set-Cookie", "").split(";")[0])
        finally:
            connection.close()

    def stop(self):
        self.process.kill()
        self.process.wait()
        self.reservation.close()


def start_balancer(folder, plain_addresses, http_addresses):
    balancer = Server("HAProxy", folder)
    text = HAPROXY.format(address=balancer.address)
    for node, (plain, page) in enumerate(zip(plain_addresses, http_addresses), 1):
        text += "    server node%d %s check port %s inter 200ms\n" % (node, plain, page.split(":")[1])
    (folder / "haproxy.cfg").write_text(text)
    balancer.start([shutil.which("haproxy") or "/usr/sbin/haproxy", "-db", "-f", "haproxy.cfg"])
    return balancer


def start_applications(folder, place, address, node_modules):
    """Start each application in `folder`, with the manual's code, as a client of `address`."""
    shutil.copytree(HERE / "apps", folder)
    manual.write_files(folder, address)
    (folder / "node_modules").symlink_to(node_modules)
    for name, (command, routes) in APPLICATIONS.items():
        application = Server("%s %s" % (name, place), folder)
        application.routes = routes.split()
        application.start(command.format(port=application.port).split())
        yield application
