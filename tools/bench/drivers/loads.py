"""The generators of load: wbbench and pgbench."""
import json
import tempfile
from pathlib import Path
from typing import Any

from .postgres import database
from .processes import BUILD, Failure, run

CLIENTS = 50
FIRST_ID = 10**12  # wbbench pads the number of a key to 12 digits, so an id is a 1 before these digits


def wbbench(*words: object, strict: bool = False) -> Any:
    """Returns the report. If strict, also a missing key is a failure."""
    report = json.loads(run(BUILD / "wbbench", *words, "--json"))
    if strict and any(report.get(name) for name in ("misses", "errors", "unknown", "unanswered")):
        raise Failure(f"not all requests had their effect: {report}")
    return report


def pgbench(scripts: list[str], *words: object, settings: str = "") -> float:
    """Each transaction is one of the scripts. Returns the transactions a second."""
    with tempfile.TemporaryDirectory() as folder:
        for i, script in enumerate(scripts):
            Path(folder, str(i)).write_text(script)
        report = run("env", f"PGOPTIONS={settings}", "pgbench", "-n", "-M", "prepared", *words,
                     *(f"--file={path}" for path in Path(folder).iterdir()), database())
    if "tps = " not in report:
        raise Failure("pgbench completed nothing in the measured time")
    return float(report.partition("tps = ")[2].split()[0])


def pgbench_latency(script: str, *words: object, settings: str = "") -> tuple[float, float]:
    """Returns p50 and p99 in ms."""
    with tempfile.TemporaryDirectory() as logs:
        pgbench([script], *words, "-l", "--log-prefix", f"{logs}/log", settings=settings)
        times = sorted(int(line.split()[2]) / 1000
                       for log in Path(logs).iterdir() for line in log.read_text().splitlines())
    return times[len(times) // 2], times[len(times) * 99 // 100]
