"""Installs the two packages by the commands of the manual, and leaves the source tree clean."""

import fcntl
import hashlib
import shutil
import subprocess
import tempfile
from pathlib import Path

RPC = Path(__file__).resolve().parents[2] / "rpc"
DEBIANS_PYTHON = "/usr/bin/python3"
NEWEST_REDIS_PY = "redis==8.2.1"


def run(*command, cwd=None):
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, input="")
    assert done.returncode == 0, "%s: %s%s" % (command, done.stdout, done.stderr)
    return done.stdout


def python_package(target, *others, python=DEBIANS_PYTHON):
    """Into the folder `target`, for PYTHONPATH. What `others` does not name must come from Debian."""
    run(python, "-m", "pip", "install", "--upgrade", "--no-deps", "--target", target, RPC / "python", *others)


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


def newest_python(build):
    """Returns a Python for the newest Django, which Debian 12 does not have, or None."""
    own = Path(build, "packages/python/bin/python3")
    for python in DEBIANS_PYTHON, own, "python3.14", "python3.13", "python3.12":
        check = [python, "-c", "import pip, sys; assert sys.version_info >= (3, 12)"]
        if shutil.which(python) and subprocess.run(check, capture_output=True).returncode == 0:
            return python
    if not shutil.which("micromamba"):
        return None
    run("micromamba", "create", "--yes", "-p", own.parents[1], "-c", "conda-forge", "python=3.13", "pip")
    return own
