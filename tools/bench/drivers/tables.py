"""Medians of rounds, and tables in Markdown."""
import statistics
from collections.abc import Iterable
from typing import Any


def medians(rounds: Iterable[Iterable[float]]) -> list[float]:
    """Each round has the same figures. Returns the median of each figure."""
    return [statistics.median(column) for column in zip(*rounds)]


def low_medians(reports: list[Any], **decimals: int) -> list[str]:
    """Cells for the named figures. Of an even number of reports, the lower median counts."""
    return [f"{statistics.median_low(r[name] for r in reports):.{n}f}" for name, n in decimals.items()]


def short(number: str | float | None) -> str:
    if number is None or isinstance(number, str):
        return number or ""
    if number < 0.1:
        return f"{number:.3f}"
    return f"{number:,.{2 if number < 9.995 else 1 if number < 99.95 else 0}f}"


def print_table(heads: list[str], rows: Iterable[Iterable[str | float | None]], end: str = "\n") -> None:
    print("| " + " | ".join(heads) + " |\n" + "|---" * len(heads) + "|")
    for row in rows:
        print("".join(f"| {cell} " if cell else "| " for cell in map(short, row)) + "|", flush=True)
    print(end=end, flush=True)


def median(values: Iterable[float | None]) -> float | None:
    known = [value for value in values if value is not None]
    return statistics.median(known) if known else None
