"""The counter fields of a model with the mixin Counters, and the keys of its rows."""

import re
from collections.abc import Sequence
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.db import models

from ..spelling import key


def counter_fields(model: Any) -> list[Any]:
    """Refuses a model whose counts some class could still overwrite, or whose keys cannot be spelled."""
    numbers = (models.IntegerField, models.DecimalField, models.FloatField)
    found = {f.name: f for f in model._meta.concrete_fields if isinstance(f, numbers) and not f.primary_key}
    fields, label = [found[name] for name in model.counters if name in found], model._meta.label
    if not fields or len(fields) != len(model.counters):
        raise ImproperlyConfigured(f"{label}.counters must be a list of its numeric fields: {list(found)}")
    for owner in {field.model for field in fields} | set(model._meta.all_parents):
        theirs = set(getattr(owner, "counters", ())), getattr(owner, "key_pattern", None)
        is_involved = theirs[0] or any(field.model is owner for field in fields)
        if is_involved and theirs != (set(model.counters), model.key_pattern):
            raise ImproperlyConfigured(
                f"{label} and {owner._meta.label} differ in counters or key_pattern, so save() would undo "
                "counts. Declare both only in the model that has the fields, and keep those in one table")
    columns = sorted(field.column for field in _key_fields(fields))
    if model.key_pattern and sorted(re.findall(r"<([^<>]+)>", model.key_pattern)) != columns:
        raise ImproperlyConfigured(f"{label}.key_pattern must name the primary key and no more: {columns}")
    return fields


def _key_fields(counters: list[Any]) -> list[Any]:
    return counters[0].model._meta.pk_fields


def pattern_of(model: Any) -> str:
    fields = counter_fields(model)
    placeholders = "".join(f":<{field.column}>" for field in _key_fields(fields))
    return model.key_pattern or fields[0].model._meta.label_lower + placeholders


def keys_of(model: Any, objects: Sequence[Any]) -> list[str]:
    pattern, fields = pattern_of(model), _key_fields(counter_fields(model))
    return [key(pattern, **{f.column: f.to_python(getattr(obj, f.attname)) for f in fields})
            for obj in objects]
