"""What the command lines of the benchmarks share."""
import argparse
import re
from collections.abc import Callable

Options = argparse.Namespace
UsageError = argparse.ArgumentTypeError


def number_from(low: int, high: int) -> Callable[[str], int]:
    def number(text: str) -> int:
        if not low <= int(text) <= high:
            raise UsageError(f"wants a number from {low} to {high}")
        return int(text)
    return number


class Parser(argparse.ArgumentParser):
    add = argparse.ArgumentParser.add_argument

    def number(self, flag: str, low: int, high: int, default: int | None, text: str) -> None:
        self.add(flag, metavar="N", type=number_from(low, high), default=default,
                 help=text if default is None else f"{text} (default {default})".strip())

    def settings(self) -> None:
        self.add("--set", metavar="KEY=VALUE", action="append", default=[], help="a setting of the nodes")

    def words(self, flag: str, pattern: str, default: str, text: str) -> None:
        def split(value: str) -> list[str]:
            if not all(re.fullmatch(pattern, word) for word in value.split(",")):
                raise UsageError(f"wants a list such as {default}")
            return value.split(",")
        self.add(flag, metavar="X,...", type=split, default=default, help=f"{text} (default {default})")
