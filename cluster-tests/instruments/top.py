"""`wbclient top` in a pipe, and in a terminal of tmux."""

import contextlib
import json
import os
import re
import signal
import subprocess

from common import paused, run, send_signal, until

TOP = "wbclient", "top", "--interval", "0.1"
ODD_KEY = "bad\033[2J\u009b\u202e\u00e9"


class Terminal:
    def __init__(self, scratch):
        self.socket = scratch + "/tmux"
        self.tmux("-u", "-f", "/dev/null", "new", "-d", "-x80", "-y24", "LC_ALL=C.UTF-8 NO_COLOR= exec dash")

    def tmux(self, *words):
        return run("tmux", "-S", self.socket, *words)

    def close(self):
        self.tmux("kill-server")

    def keys(self, *keys):
        self.tmux("send-keys", *keys)

    def screen(self, *options):
        return self.tmux("capture-pane", "-p", *options)

    def shows(self, pattern):
        until(lambda: re.search(pattern, self.screen(), re.M), lambda: pattern + "\n" + self.screen())

    def start(self, line):
        self.keys(line, "Enter")
        self.shows("^q: quit")

    def leave(self, key):
        """dash repairs nothing that a program has left wrong."""
        self.keys(key)
        state = "#{alternate_on} #{cursor_flag} #{keypad_cursor_flag} #{pane_current_command}"
        until(lambda: self.tmux("display", "-p", state) == "0 1 0 dash\n", self.screen)

    def modes(self):
        return run("stty", "-g", "-F", self.tmux("display", "-p", "#{pane_tty}").strip())


def check_rates(cluster):
    """Reads and writes come in pairs; each write counts once, although three nodes apply it, and although
    it shares a log entry with other writes of its key."""
    leader = cluster.router.connections[cluster.router.leader("rate")]
    with subprocess.Popen([*TOP, "--json"], stdout=subprocess.PIPE) as top:
        def pairs_show():
            leader.send(*[("SET", "rate", 1)] * 20, *[("GET", "rate")] * 20)
            for _ in range(40):
                leader.receive()
            sample = json.loads(top.stdout.readline())
            return sample["writes_per_s"] and sample["writes_per_s"] == sample["reads_per_s"]
        until(pairs_show, lambda: "the rates never agreed")


def check_quarantine(cluster):
    run("psql", "-X", cluster.database, "-c", """
        CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS
            $$ BEGIN RAISE check_violation USING MESSAGE = E'not \\u009b2J \\u202e today'; END $$;
        CREATE TRIGGER refuse BEFORE INSERT ON wb.entry FOR EACH ROW WHEN (NEW.value = 'bad')
            EXECUTE FUNCTION refuse()""")
    run("wbclient", "--deadline", "60000", "--flushed", "set", ODD_KEY, "bad", code=7)
    for locale in "C", "C.UTF-8":
        def pages():
            return run(*TOP, "--count", "2", code=None, LC_ALL=locale)
        text = until(lambda: re.fullmatch(r'(?s).*"bad\\x1b.*23514 not .*today.*', pages()), pages)[0]
        assert text.count("nodes up") == 2 and "wbclient quarantine" in " ".join(text.split()), text
        assert text.replace("\n", "").isprintable() and text.isascii() == (locale == "C"), text
    assert run(*TOP, "--json", "--count", "1", code=None).isascii()


def check_terminal(terminal):
    modes, color = terminal.modes(), "\033\\[3[1-6]m"
    terminal.start("NO_COLOR=1 " + " ".join(TOP))
    assert not re.search(color, terminal.screen("-e"))
    terminal.leave("C-c")
    assert terminal.modes() == modes

    terminal.start(" ".join(TOP))
    assert re.search(color, terminal.screen("-e"))
    terminal.leave("C-z")
    assert terminal.modes() == modes
    terminal.start("fg")
    with paused([3]):
        terminal.shows("^3 +no answer")
        terminal.tmux("resize-window", "-x70", "-y8")
        terminal.shows("lines 1-7 of")
        terminal.keys("End")
        terminal.shows(r"lines \d+-(\d+) of \1\b")
    terminal.leave("q")
    assert terminal.modes() == modes


def check_shell(terminal):
    """The page must not come back with `fg` after top has ended."""
    terminal.keys("HOME=%s wbclient" % os.path.dirname(terminal.socket), "Enter")
    terminal.shows("^wbcache>")
    terminal.start("top")
    terminal.keys("q")
    terminal.shows("^wbcache>$")
    terminal.leave("C-z")
    terminal.keys("fg", "Enter", "strlen rate", "Enter")
    terminal.shows("^(wbcache> )*1$")
    assert "q: quit" not in terminal.screen()


def check_login(cluster):
    with open(cluster.folder + "/node-3.conf", "a") as conf:
        conf.write("user guest {\n nopass = true\n rights = {read}\n}\n")
    send_signal([3], signal.SIGHUP)

    def page():
        first = os.environ["WBCACHE_CLUSTER"].split(",")[0]
        return run(*TOP, "--count", "1", "--cluster", first, code=None)
    until(lambda: "LOGIN REFUSED: node 3" in (text := page()) and "NO ANSWER" not in text, page)


def check(cluster, scratch):
    for words in ("--count", "0"), ("--count",), ("--interval", "nan"), ("--interval", "1s"), ("now",):
        run("wbclient", "top", *words, code=2)
    check_rates(cluster)
    check_quarantine(cluster)
    with contextlib.closing(Terminal(scratch)) as terminal:
        check_terminal(terminal)
        check_shell(terminal)
    check_login(cluster)
