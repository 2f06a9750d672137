"""The mixin for models with counters, and the cache of the settings."""

import functools
from collections.abc import Iterable, Sequence
from typing import Any, ClassVar, TypeVar

from asgiref.sync import sync_to_async
from django.conf import settings
from django.core import mail
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS, models, router, transaction
from django.db.models.functions import Coalesce

from ..client import KEYS_MAX, Cache
from ..spelling import key

_connect = functools.cache(Cache)
Row = TypeVar("Row", bound="Counters")


def cache() -> Cache:
    """The cache at settings.WBCACHE_URL. Tests get only the cache of a CacheTestCase."""
    if hasattr(mail, "outbox"):  # set by Django's test runner and by pytest-django
        return getattr(settings, "WBCACHE_OF_TEST", None) or _connect(None)
    return _connect(getattr(settings, "WBCACHE_URL", None), **getattr(settings, "WBCACHE_OPTIONS", {}))


def cached_database() -> str:
    return getattr(settings, "WBCACHE_DATABASE_ALIAS", DEFAULT_DB_ALIAS)


class Counters(models.Model):
    """A model whose fields in `counters` are incremented through the cache. It needs no migration."""

    counters: ClassVar[Sequence[str]] = ()
    key_pattern: ClassVar[str | None] = None  # the default is like "articles.article:<id>"
    _loaded_counts: dict[str, Any] = {}  # never changed in place, because copies of an object share it

    class Meta:
        abstract = True

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._remember_counts(self._held_counts())

    def add(self, **increments: Any) -> None:
        """Add to counters when the transaction commits. The object's attributes stay as they are."""
        fields = {field.name: field for field in counter_fields(type(self))}
        if not increments or not increments.keys() <= fields.keys() or None in increments.values():
            raise TypeError(f"add takes numbers for the counters {', '.join(fields)}, not {increments}")
        if self._state.adding:
            raise ValueError("save this object before you add to its counters")
        amounts = {fields[name]: fields[name].to_python(n) for name, n in increments.items()}
        database, [row_key] = router.db_for_write(type(self), instance=self), _keys_of([self])
        row = type(self)._base_manager.using(database).filter(pk=self.pk)

        def sql() -> None:
            row.update(**{f.name: Coalesce(f.name, 0, output_field=f) + n for f, n in amounts.items()})

        if (client := cache()).is_configured and database == cached_database():
            columns = {field.column: n for field, n in amounts.items()}
            transaction.on_commit(lambda: client.add(row_key, columns, sql=sql), database)
        else:
            sql()

    async def aadd(self, **increments: Any) -> None:
        await sync_to_async(self.add)(**increments)

    # ---- save() leaves out a counter that the application has not changed, because its value is stale ----

    def save(self, *args: Any, **kwargs: Any) -> None:
        named = kwargs.get("update_fields")
        if named is not None:
            named = kwargs["update_fields"] = list(named)
            self._loaded_counts = {name: n for name, n in self._loaded_counts.items() if name not in named}
        is_new, held = self._state.adding, self._held_counts(named)
        changed = [name for name, n in held.items() if not self._is_loaded_count(name, n)]
        super().save(*args, **kwargs)
        saved = self._held_counts(changed)
        if is_new:
            self._remember_counts(self._held_counts())
        elif saved:  # after a rollback, the next save must write them again
            transaction.on_commit(lambda: self._remember_counts(saved), self._state.db)

    def _do_update(self, base_qs: Any, using: Any, pk_val: Any, values: Any, *more: Any, **named: Any) -> Any:
        if not self._state.adding:
            values = [value for value in values if not self._is_loaded_count(value[0].name, value[2])]
        return super()._do_update(base_qs, using, pk_val, values, *more, **named)

    def refresh_from_db(self, using: Any = None, fields: Any = None, *more: Any, **named: Any) -> None:
        fields = None if fields is None else list(fields)
        super().refresh_from_db(using, fields, *more, **named)
        self._remember_counts(self._held_counts(fields))

    def _held_counts(self, names: Sequence[str] | None = None) -> dict[str, Any]:
        """Without deferred counters, which an access would load."""
        return {name: vars(self)[name] for name in self.counters
                if name in vars(self) and (names is None or name in names)}

    def _remember_counts(self, counts: dict[str, Any]) -> None:
        self._loaded_counts = self._loaded_counts | counts

    def _is_loaded_count(self, name: str, value: Any) -> bool:
        if name not in self._loaded_counts or hasattr(value, "resolve_expression"):
            return False
        loaded = self._loaded_counts[name]
        if type(loaded).__name__ == "DatabaseDefault":  # bulk_create has replaced it, and has not told us
            loaded = getattr(loaded.expression, "value", value)
        return bool(loaded == value)


del Counters.Meta  # so that a model inherits the Meta of its other parents


def refresh_counts(objects: Iterable[Row]) -> list[Row]:
    """Give objects of one model their fresh counts, in one round trip for 10,000. Returns them as a list."""
    objects = list(objects)
    if len({obj._meta.concrete_model for obj in objects}) > 1:
        raise TypeError("refresh_counts takes objects of one model")
    for start in range(0, len(objects), KEYS_MAX):
        _refresh_batch(objects[start:start + KEYS_MAX])
    return objects


def _refresh_batch(objects: Sequence[Counters]) -> None:
    model = type(objects[0])
    fields, database = counter_fields(model), router.db_for_write(model, instance=objects[0])
    unknown: Sequence[dict[str, Any]] = [{}] * len(objects)
    client = cache() if database == cached_database() else _connect(None)
    rows = client.counts(_keys_of(objects), [field.column for field in fields], sql=lambda: unknown)
    fresh = [{f.name: f.to_python(row[f.column]) for f in fields if f.column in row} for row in rows]
    # The cache has no NULL, no row that this transaction has inserted, and no column that is not mapped yet.
    missing = [obj.pk for obj, counts in zip(objects, fresh) if len(counts) < len(fields)]
    query = model._base_manager.using(database).filter(pk__in=missing).values("pk", *model.counters)
    stored = {row.pop("pk"): row for row in query}
    for obj, counts in zip(objects, fresh):
        counts = stored.get(model._meta.pk.to_python(obj.pk), {}) | counts
        for name, count in counts.items():
            setattr(obj, name, count)
        obj._remember_counts(counts)


def counter_fields(model: type[Counters]) -> list[Any]:
    fields: list[Any] = [model._meta.get_field(name) for name in model.counters]
    numbers = (models.IntegerField, models.DecimalField, models.FloatField)
    are_numbers = all(isinstance(field, numbers) and not field.primary_key for field in fields)
    if not are_numbers or len({field.model for field in fields}) != 1:
        raise ImproperlyConfigured(f"{model._meta.label}.counters must list numeric fields of one table")
    return fields


def key_fields(model: type[Counters]) -> list[Any]:
    table = counter_fields(model)[0].model._meta
    return getattr(table, "pk_fields", [table.pk])


def pattern_of(model: type[Counters]) -> str:
    placeholders = "".join(f":<{field.column}>" for field in key_fields(model))
    return model.key_pattern or counter_fields(model)[0].model._meta.label_lower + placeholders


def _keys_of(objects: Sequence[Counters]) -> list[str]:
    pattern, fields = pattern_of(type(objects[0])), key_fields(type(objects[0]))
    return [key(pattern, **{f.column: f.to_python(getattr(obj, f.attname)) for f in fields})
            for obj in objects]
