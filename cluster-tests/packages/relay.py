"""A TCP relay before a node's plain port, which fails on demand."""

import socket
import threading
from contextlib import suppress


class Relay:
    """`faults` says what happens to the next writes: CUT, or an error that is sent instead of running one."""

    CUT = "the write runs, and its reply is lost"

    def __init__(self, node_address, tls=None):
        host, port = node_address.split(":")
        self.node, self.tls = (host, int(port)), tls
        self.port = 0
        self.faults = []
        self.writes = 0
        self.sockets = []
        self.open()

    def open(self):
        listener = socket.create_server(("127.0.0.1", self.port), backlog=512)
        self.port = listener.getsockname()[1]
        self.sockets.append(listener)
        self._start(self._accept, listener)

    def close(self):
        """As when the node is killed."""
        while self.sockets:
            self._end(self.sockets.pop(0))

    @staticmethod
    def _start(function, *arguments):
        def run():
            with suppress(OSError):
                function(*arguments)
        threading.Thread(target=run, daemon=True).start()

    @staticmethod
    def _end(connection):
        with suppress(OSError):
            connection.shutdown(socket.SHUT_RDWR)
        connection.close()

    def _accept(self, listener):
        while True:
            self._start(self._forward, listener.accept()[0])

    def _forward(self, client):
        client = self.tls.wrap_socket(client, server_side=True) if self.tls else client
        node, is_cut = socket.create_connection(self.node), threading.Event()
        self.sockets += [client, node]
        self._start(self._answer, node, client, is_cut)
        try:
            while data := client.recv(65536):
                self.writes += data.count(b"WB.ONCE")
                fault = self.faults.pop(0) if b"WB.ONCE" in data and self.faults else None
                if fault == self.CUT:
                    is_cut.set()
                if fault in (None, self.CUT):
                    node.sendall(data)
                else:
                    client.sendall(b"-%s\r\n" % fault.encode())
        finally:
            self._end(node)

    def _answer(self, node, client, is_cut):
        while (data := node.recv(65536)) and not is_cut.is_set():
            client.sendall(data)
        self._end(client)
