"""Python's values, as the text that the cache wants in a key or in a column."""

import json
import re
from datetime import UTC, date, datetime, time
from decimal import Decimal
from enum import Enum
from uuid import UUID


def key(pattern: str, /, **values: object) -> str:
    """Fill in a mapping's pattern: key("day:<site>:<day>", site=3, day=date.today())."""
    result, *parts = re.split(r"<([^<>]+)>", pattern)
    for index in range(0, len(parts), 2):
        name, separator = parts[index:index + 2]
        value = values.get(name)
        text = _spell_key_part(value)
        if text is None:
            raise TypeError(f"<{name}> in {pattern} needs an id, a text, a uuid or a date, not {value!r}")
        # In the cache, a text ends at the first separator, so this key would mean another row.
        if isinstance(value, str) and index + 2 < len(parts) and separator in text + separator[:-1]:
            raise ValueError(f"<{name}> in {pattern} cannot contain its separator: {text!r}")
        result += text + separator
    return result


def _spell_key_part(value: object) -> str | None:
    if isinstance(value, Enum):
        value = value.value
    if isinstance(value, datetime):
        is_aware = value.utcoffset() is not None
        if is_aware:
            value = value.astimezone(UTC).replace(tzinfo=None)
        return value.isoformat(" ", "microseconds").rstrip("0").rstrip(".") + ("+00" if is_aware else "")
    if isinstance(value, (bytes, memoryview)):
        return value.hex()
    if isinstance(value, (str, int, UUID, date)) and not isinstance(value, bool):
        return str(value)
    return None


def spell_value(field: str, value: object) -> str | bytes:
    if isinstance(value, Enum):
        value = value.value
    if isinstance(value, (str, bytes, bytearray, memoryview)):
        return value if isinstance(value, str) else bytes(value)
    if isinstance(value, (bool, dict, frozendict)):
        return json.dumps(value, allow_nan=False)
    if isinstance(value, (float, Decimal)) and Decimal(value).is_finite():
        return format(Decimal(str(value)), "f")
    if isinstance(value, datetime) and value.utcoffset() is not None:
        value = value.astimezone(UTC)  # a column without a zone would just drop the offset
    if isinstance(value, (int, UUID, date, time)):
        return str(value)
    raise TypeError(f"the field {field} cannot be {value!r}: pass the text that PostgreSQL reads")


def parse_count(text: str) -> int | Decimal:
    if not re.fullmatch(r"-?(\d+(\.\d+)?(e[-+]\d+)?|Infinity)|NaN", text):
        raise ValueError(f"{text!r} is not a count: read other fields with call('HGET', ...)")
    return int(text) if text.lstrip("-").isdigit() else Decimal(text)
