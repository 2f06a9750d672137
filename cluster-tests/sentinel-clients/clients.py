"""Installs the clients, builds the manual's lines for them, and runs them."""

import os
import shutil
import subprocess
import threading
import time
from pathlib import Path
from urllib.parse import quote

import install
import manual

HERE = Path(__file__).resolve().parent
GO_MODULE = """module count
go 1.27
require github.com/redis/go-redis/v9 v9.24.1
"""
COPY_JARS = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies"
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", ".:jars/*", "Count"]
# client: its language, and the command that runs it
CLIENTS = {
    "redis-py": ("python", ["env", "PYTHONPATH=python", "python3", "-B", "count.py"]),
    "node-redis": ("node", ["node", "count.mjs"]),
    "ioredis": ("node", ["node", "count.mjs"]),
    "go-redis": ("go", ["./count"]),
    "jedis": ("java", JAVA),
    "lettuce": ("java", JAVA),
    "python": ("python", ["env", "PYTHONPATH=python", "python3", "-B", "package.py"]),
    "asyncio": ("python", ["env", "PYTHONPATH=python", "python3", "-B", "package.py"]),
    "nodejs": ("node", ["node", "package.mjs"]),
    "rails": ("ruby", ["ruby", "count.rb"]),
}


def build_commands(language, folder):
    return {
        "python": [["python3", "-m", "pip", "install", "--upgrade",
                    "--target", "python", install.REDIS_PY, install.RPC / "python"]],
        "node": [["npm", "install", "--no-package-lock", "--no-audit", "--no-fund", "--ignore-scripts",
                  "./wbcache.tgz"]],
        "ruby": [["ruby", "-c", "wbcache.rb"]],
        "go": [["go", "get", "count"], ["go", "vet", "count"], ["go", "build", "count"]],
        "java": [["mvn", "--batch-mode", COPY_JARS, "-DoutputDirectory=jars"],
                 ["javac", "--release", "25", "-Xlint:all,-path", "-Werror", "-cp", "jars/*",
                  *folder.glob("*.java")]],
    }[language]


def build(names, folder, addresses):
    """`addresses` take the places of cache-1 to cache-3."""
    folder.mkdir(exist_ok=True)
    for source in [*HERE.glob("[Cc]ount.*"), *HERE.glob("package.*"), HERE / "pom.xml"]:
        shutil.copy(source, folder)
    shutil.copy(install.packed_node_package(folder.parent), folder / "wbcache.tgz")
    [rails] = [code for _, code in manual.blocks("rails") if "class Wbcache" in code]
    (folder / "wbcache.rb").write_text(rails)
    password = quote(os.environ["CACHE_PASSWORD"])
    os.environ["WBCACHE_URL"] = "redis://app:%s@%s" % (password, ",".join(addresses))
    (folder / "go.mod").write_text(GO_MODULE)
    for _, code in manual.sections("frameworks")["Three addresses"]:
        (folder / manual.file_name(code)).write_text(manual.with_nodes(code, addresses))
    for language in sorted({CLIENTS[name][0] for name in names}):
        for command in build_commands(language, folder):
            assert shutil.which(command[0]), "%s is missing: run tools/install-deps --long-tests" % command[0]
            run = subprocess.run(command, cwd=folder, capture_output=True, text=True, input="")
            assert run.returncode == 0, "%s: %s%s" % (command, run.stdout, run.stderr)


class Counter:
    """A process of one client. Each of its pages has one loop, so each reply is the last one plus 1."""

    def __init__(self, name, folder, pages, pause_ms):
        self.name = name
        self.views = dict.fromkeys(pages, 0)
        self.replied_at = dict.fromkeys(pages, 0.0)
        self.longest_pause_s = 0.0
        self.wrong = []
        with open(folder / (name + ".log"), "w") as log:
            self.process = subprocess.Popen([*CLIENTS[name][1], name, str(pause_ms), *pages], cwd=folder,
                                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=log,
                                            text=True)
        self.reader = threading.Thread(target=self._read, daemon=True)
        self.reader.start()

    def _read(self):
        for line in self.process.stdout:
            page, views = line.split()
            if int(views) != self.views[page] + 1:
                self.wrong.append("%s: %s after %d" % (page, views, self.views[page]))
            now = time.monotonic()
            self.longest_pause_s = max(self.longest_pause_s, now - (self.replied_at[page] or now))
            self.views[page], self.replied_at[page] = int(views), now

    def has_counted_since(self, views_before):
        """Has each loop got the reply to an increment that it has begun after `views_before`?"""
        assert self.process.poll() is None and not self.wrong, (self.name, self.wrong[:3])
        return all(self.views[page] > views + 2 for page, views in views_before.items())

    def stop(self):
        self.process.kill()
        self.process.wait()
        self.reader.join()
