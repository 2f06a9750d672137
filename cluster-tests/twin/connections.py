"""Small clients of PostgreSQL and of the cache, which need no package beyond those of the build."""
from __future__ import annotations

import ctypes
import socket
from typing import Any

from program import Command, Error

libpq = ctypes.CDLL("libpq.so.5")
for name, result, *arguments in [
    ("PQconnectdb", ctypes.c_void_p, ctypes.c_char_p),
    ("PQerrorMessage", ctypes.c_char_p, ctypes.c_void_p),
    ("PQfinish", None, ctypes.c_void_p),
    ("PQexec", ctypes.c_void_p, ctypes.c_void_p, ctypes.c_char_p),
    ("PQresultStatus", ctypes.c_int, ctypes.c_void_p),
    ("PQresultErrorField", ctypes.c_char_p, ctypes.c_void_p, ctypes.c_int),
    ("PQntuples", ctypes.c_int, ctypes.c_void_p),
    ("PQnfields", ctypes.c_int, ctypes.c_void_p),
    ("PQgetvalue", ctypes.c_char_p, ctypes.c_void_p, ctypes.c_int, ctypes.c_int),
    ("PQclear", None, ctypes.c_void_p),
]:
    getattr(libpq, name).restype, getattr(libpq, name).argtypes = result, arguments
PGRES_COMMAND_OK, PGRES_TUPLES_OK, PG_DIAG_SQLSTATE = 1, 2, ord("C")


class Violation(Exception):
    """PostgreSQL has refused a statement because of a constraint."""


class Postgres:
    def __init__(self, dsn: str, schema: str) -> None:
        options = f"-c search_path={schema} -c TimeZone=UTC -c client_min_messages=error"
        self.connection = libpq.PQconnectdb(f"{dsn} options='{options} -c log_min_messages=fatal'".encode())

    def close(self) -> None:
        libpq.PQfinish(self.connection)

    def run(self, text: str) -> list[list[str]]:
        """Returns the rows of the last statement in @text."""
        result = libpq.PQexec(self.connection, text.encode())
        try:
            if libpq.PQresultStatus(result) not in (PGRES_COMMAND_OK, PGRES_TUPLES_OK):
                sqlstate = libpq.PQresultErrorField(result, PG_DIAG_SQLSTATE) or b""
                kind = Violation if sqlstate.startswith(b"23") else RuntimeError
                raise kind(f"{libpq.PQerrorMessage(self.connection).decode().strip()}, in: {text[:2000]}")
            columns = range(libpq.PQnfields(result))
            return [[libpq.PQgetvalue(result, row, column).decode() for column in columns]
                    for row in range(libpq.PQntuples(result))]
        finally:
            libpq.PQclear(result)


class Redis:
    def __init__(self, address: str) -> None:
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)), timeout=120)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")

    def close(self) -> None:
        self.input.close()
        self.socket.close()

    def send(self, commands: list[Command]) -> None:
        self.socket.sendall("".join(
            f"*{len(command)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in command)
            for command in commands).encode("ascii"))

    def read(self) -> Any:
        line = self.input.readline().decode()
        if not line:
            raise RuntimeError("a node has closed the connection")
        kind, text = line[0], line[1:-2]
        if kind in "$*" and text == "-1":
            return None
        if kind == "$":
            return self.input.read(int(text) + 2)[:-2].decode(errors="replace")
        if kind == "*":
            return [self.read() for _ in range(int(text))]
        return {"+": str, "-": Error, ":": int}[kind](text)
