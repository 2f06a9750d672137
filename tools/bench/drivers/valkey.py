"""Temporary Valkey servers, and redis-cli for them and for the nodes."""
import contextlib
import io
import re
import shutil
import socket
import tempfile
from collections.abc import Iterator

from .processes import Failure, PATIENCE_S, background, listens, run, wait_until

# The tools' package has the server: it is what valkey-check-rdb becomes under the server's name.
VALKEY = shutil.which("valkey-server") or shutil.which("valkey-check-rdb")
CLI = shutil.which("valkey-cli") or "redis-cli"
DURABLE = ("--appendonly", "yes", "--appendfsync", "always")


def ask(address: str, *words: object, pem: str = "", given: str = "") -> str:
    return run(CLI, "-u", f"redis://{address}", *(["--tls", "--cacert", pem] if pem else []), *words,
               given=given)


@contextlib.contextmanager
def valkeys(count: int, *options: str, pem: str = "") -> Iterator[tuple[str, list[int]]]:
    """Yields the address of the primary, and all pids. With pem, a certificate and its key, all use TLS."""
    if not VALKEY:
        raise Failure("no valkey-server (tools/install-deps --tests)")
    listen = ["--port"]
    if pem:
        listen = ["--tls-cert-file", pem, "--tls-key-file", pem, "--tls-ca-cert-file", pem,
                  "--tls-auth-clients", "no", "--tls-replication", "yes", "--port", "0", "--tls-port"]
    primary, pids = "", []
    with contextlib.ExitStack() as stack:
        for _ in range(count):
            with socket.create_server(("127.0.0.1", 0)) as free:
                port = free.getsockname()[1]
            data = stack.enter_context(tempfile.TemporaryDirectory())
            server = stack.enter_context(background(
                "valkey-server", *listen, port, "--bind", "127.0.0.1", "--save", "", "--dir", data,
                "--repl-diskless-sync-delay", 0, "--shutdown-on-sigterm", "now force", *options,
                executable=VALKEY))
            stack.callback(server.wait)
            stack.callback(server.terminate)  # unlike SIGKILL, this also ends a child that rewrites the log
            wait_until("the start of valkey-server", lambda: listens(f"127.0.0.1:{port}"), 20)
            pids.append(server.pid)
            if not primary:
                primary, options = f"127.0.0.1:{port}", (*options, "--replicaof", f"127.0.0.1 {port}")
        wait_until("replicas", lambda: ask(primary, "info", pem=pem).count("state=online") == count - 1, 60)
        yield primary, pids


def connect(address: str) -> io.BufferedRWPair:
    host, port = address.split(":")
    with socket.create_connection((host, int(port)), PATIENCE_S) as link:
        return link.makefile("rwb")  # keeps the socket open


def call(connection: io.BufferedRWPair, *commands: str) -> list[bytes]:
    """Send the commands in one write, and return the errors among the replies. Knows no arrays."""
    connection.write("".join(f"{command}\r\n" for command in commands).encode())
    connection.flush()
    errors = []
    for command in commands:
        if not (line := connection.readline()):
            raise Failure(f"the connection broke at {command}")
        if re.match(rb"\$\d", line):
            connection.read(int(line[1:]) + 2)
        elif line.startswith(b"-"):
            errors.append(line)
    return errors
