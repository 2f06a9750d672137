"""The calls of wb.map for the models with counters."""

from django.apps import apps
from django.db import connections, router

from .counters import Counters, cached_database
from .keys import counter_fields, pattern_of


def _literal(text: str) -> str:
    return "'" + text.replace("'", "''") + "'"


def maps_sql() -> str:
    calls: dict[str, str] = {}
    for model in apps.get_models():
        if not issubclass(model, Counters) or not model.counters:
            continue
        fields = counter_fields(model)
        if not router.allow_migrate_model(cached_database(), fields[0].model):
            continue
        table = connections[cached_database()].ops.quote_name(fields[0].model._meta.db_table)
        columns = ", ".join(_literal(field.column) for field in fields)
        max_age = fields[0].model.counters_max_age
        option = "" if max_age is None else f"max_age => {float(max_age):g}, "
        call = (f"SELECT wb.map({_literal(pattern_of(model))}, {_literal(table)}, adds => ARRAY[{columns}],\n"
                f"    {option}creates => false, deletes => false, replaces => true);\n")
        calls.setdefault(table, call)  # proxies and children share their parent's table
    return "".join(calls.values())
