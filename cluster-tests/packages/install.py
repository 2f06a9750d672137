"""Installs the two packages by the commands of the manual, and leaves the source tree clean."""

import fcntl
import hashlib
import shutil
import subprocess
import tempfile
from pathlib import Path

RPC = Path(__file__).resolve().parents[2] / "rpc"
REDIS_PY = "redis==8.2.1"
DJANGO = ("django==6.1.4", "asgiref==3.14.1", "sqlparse==0.6.1", "psycopg[binary]==3.3.11")


def run(*command, cwd=None):
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, input="")
    assert done.returncode == 0, "%s: %s%s" % (command, done.stdout, done.stderr)
    return done.stdout


def python_package(target):
    """Into the folder `target`, for the python3 on the PATH: Debian's own is too old for the package."""
    run("python3", "-m", "pip", "install", "--no-compile", "--upgrade", "--target", target,
        "%s[django]" % (RPC / "python"), REDIS_PY, *DJANGO)


def copy_node_package(target):
    return shutil.copytree(RPC / "nodejs", target, ignore=shutil.ignore_patterns("node_modules", "dist"))


def packed_node_package(build):
    """Returns the file of `npm pack`. Tests share it until a source changes."""
    sources = sorted([*RPC.glob("nodejs/*.json"), *RPC.glob("nodejs/src/*")])
    digest = hashlib.sha256(b"".join(source.read_bytes() for source in sources)).hexdigest()
    packed = Path(build, "packages", digest[:16] + ".tgz")
    packed.parent.mkdir(exist_ok=True)
    with open(packed.with_name("lock"), "w") as lock, tempfile.TemporaryDirectory() as scratch:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not packed.exists():
            name = run("npm", "pack", "--silent", copy_node_package(Path(scratch, "source")), cwd=scratch)
            shutil.move(Path(scratch, name.strip()), packed)  # the manual relies on this output
    return packed


def node_packages(folder, *packages):
    run("npm", "install", "--prefix", folder, "--prefer-offline", "--no-audit", "--no-fund", *packages)
