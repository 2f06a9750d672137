"""A TCP proxy in front of the peer ports. It can hold back, break and garble single connections."""

import socket
import threading
from contextlib import suppress

UP, DOWN = 0, 1  # from the node that has dialled, and back to that node
SENDER = slice(32, 40)  # the sender's id in a hello: see raft/peer/handshake.h
RECORDED_CHUNKS = 64
KEEPALIVE = bytes(4)  # an empty frame


def spawn(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


def hang_up(connection):
    with suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


class Pipe:
    """One connection from node `sender` to node `target`. The lists have an element for each direction."""

    def __init__(self, proxy, target, dialler, listener):
        self.proxy = proxy
        self.sender, self.target = None, target
        self.sources = [dialler, listener]
        self.held = [False, False]
        self.waiting = [False, False]  # bytes have arrived, and are not passed on yet
        self.ended = [False, False]
        self.recorded = []  # the first chunks that went UP

    def _may_pass(self, direction):
        return not self.held[direction] and not {self.sender, self.target} & self.proxy.isolated

    def _wait_for_passage(self, direction):
        with self.proxy.changed:
            self.proxy.changed.wait_for(lambda: self._may_pass(direction))

    def _note(self, data):
        if self.sender is None:
            self.sender = int.from_bytes(data[SENDER], "big")
        if len(self.recorded) < RECORDED_CHUNKS:
            self.recorded.append(data[:4096])
        for marker in list(self.proxy.marked):
            if marker in data:
                self.proxy.marked[marker] = self

    def pump(self, direction):
        source, sink = self.sources[direction], self.sources[1 - direction]
        with suppress(OSError):
            while data := source.recv(1 << 18):
                if data == KEEPALIVE and self.held[direction]:
                    continue  # so that `waiting` means a request or an answer
                if direction == UP:
                    self._note(data)
                self.waiting[direction] = True
                self._wait_for_passage(direction)
                self.waiting[direction] = False
                sink.sendall(data)
        self._wait_for_passage(direction)
        self.ended[direction] = True
        hang_up(sink)

    def hold(self, direction):
        self.held[direction] = True

    def release(self):
        with self.proxy.changed:
            self.held = [False, False]
            self.proxy.changed.notify_all()

    def inject(self, direction, data):
        self.sources[1 - direction].sendall(data)

    def break_at_sender(self):
        """The target notices nothing while the direction UP is held."""
        hang_up(self.sources[UP])

    def break_off(self):
        """Close both ends. The bytes that are held back get lost."""
        for source in self.sources:
            hang_up(source)
        self.release()


class Proxy:
    def __init__(self):
        self.changed = threading.Condition()
        self.isolated = set()
        self.marked = {}  # bytes to look for -> the pipe that has carried them UP, or None
        self.pipes = []

    def forward(self, node, announced, bound):
        spawn(self._accept, node, socket.create_server(announced), bound)

    def _accept(self, node, server, bound):
        while True:
            dialler, _ = server.accept()
            try:
                listener = socket.create_connection(bound)
            except OSError:
                dialler.close()
                continue
            pipe = Pipe(self, node, dialler, listener)
            self.pipes = [other for other in self.pipes if not all(other.ended)] + [pipe]
            for direction in (UP, DOWN):
                pipe.sources[direction].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                spawn(pipe.pump, direction)

    def lasting_pipes(self):
        """The open links and relay connections. A greeting has only a hello, and ends by itself."""
        return [pipe for pipe in self.pipes if len(pipe.recorded) > 1 and not any(pipe.ended)]

    def isolate(self, *nodes):
        """Pass nothing to or from these nodes, and report no error, like a broken cable. No nodes: heal."""
        with self.changed:
            self.isolated = set(nodes)
            self.changed.notify_all()
