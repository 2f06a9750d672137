"""The mixin for models with counters, and the cache of the settings."""

import functools
import itertools
import sys
import weakref
from collections.abc import Callable, Iterable, Sequence
from typing import Any, ClassVar

from asgiref.sync import sync_to_async
from django.conf import settings
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS, connections, models, router, transaction
from django.db.models.functions import Coalesce

from ..client import KEYS_MAX, Cache
from ..spelling import spell_value
from .keys import counter_fields, keys_of

_connect = functools.cache(Cache)


def cache() -> Cache:
    """The cache at settings.WBCACHE_URL. Tests get only the cache of a CacheTestCase."""
    test_utils = sys.modules.get("django.test.utils")
    if test_utils and hasattr(test_utils._TestState, "saved_data"):  # Django's runner or pytest-django runs
        return getattr(settings, "WBCACHE_OF_TEST", None) or _connect(None)
    return _connect(getattr(settings, "WBCACHE_URL", None), **getattr(settings, "WBCACHE_OPTIONS", {}))


def cached_database() -> str:
    return getattr(settings, "WBCACHE_DATABASE_ALIAS", DEFAULT_DB_ALIAS)


def _cache_of(database: str) -> Cache:
    return cache() if database == cached_database() else _connect(None)


def _on_rollback(action: Callable[[], None], database: str) -> None:
    """Django has no such hook, but a rollback drops the hooks for the commit."""
    def hook() -> None:
        finalizer.detach()

    finalizer = weakref.finalize(hook, action)
    transaction.on_commit(hook, database)


class Counters(models.Model):
    """A model whose fields in `counters` are incremented through the cache. It needs no migration."""

    counters: ClassVar[Sequence[str]] = ()
    key_pattern: ClassVar[str | None] = None  # the default is like "articles.article:<id>"
    counters_max_age: ClassVar[float | None] = None  # in seconds; the table then gets no triggers
    _assigned: dict[str, bool] = {}  # never changed in place, because copies of an object share it
    _is_loading = False
    _prefetched_counts: dict[str, Any] | None = None

    class Meta:
        abstract = True

    def add(self, **increments: Any) -> None:
        """Add to counters when the transaction commits. The object's fields stay as they are."""
        fields = {field.name: field for field in counter_fields(type(self))}
        if not increments or not increments.keys() <= fields.keys() or None in increments.values():
            raise TypeError(f"add takes numbers for the counters {', '.join(fields)}, not {increments}")
        if self._state.adding:
            raise ValueError("save this object before you add to its counters")
        amounts = {fields[name]: fields[name].to_python(n) for name, n in increments.items()}
        if any(isinstance(amounts[fields[name]], int) and float(n) % 1 for name, n in increments.items()):
            raise TypeError(f"an integer counter takes no fraction: {increments}")
        columns = {field.column: spell_value(field.name, n) for field, n in amounts.items()}
        database = router.db_for_write(type(self), instance=self)
        row = type(self)._base_manager.using(database).filter(pk=self.pk)
        self._prefetched_counts = None

        def sql() -> None:
            row.update(**{f.name: Coalesce(f.name, 0, output_field=f) + n for f, n in amounts.items()})

        client, connection = _cache_of(database), connections[database]
        if not client.is_configured:
            return sql()
        [row_key] = keys_of(type(self), [self])
        if connection.autocommit if connection.connection else connection.settings_dict["AUTOCOMMIT"]:
            return client.add(row_key, columns, sql=sql)  # on_commit would connect, also in an outage
        # An exception would skip the later hooks, and report a committed transaction as failed.
        transaction.on_commit(lambda: client.add(row_key, columns, sql=sql), database, not client.is_strict)

    async def aadd(self, **increments: Any) -> None:
        await sync_to_async(self.add)(**increments)

    add.alters_data = aadd.alters_data = True  # type: ignore[attr-defined]

    @property
    def fresh_counts(self) -> dict[str, Any]:
        """With the unflushed increments. Not in the fields, where a write would count those again."""
        database = router.db_for_write(type(self), instance=self)
        return self._prefetched_counts or _read_counts(type(self), database, [self])[0]

    @classmethod
    def check(cls, **kwargs: Any) -> list[Any]:
        errors = super().check(**kwargs)
        try:
            if any(getattr(base, "counters", ()) for base in cls.__mro__):
                counter_fields(cls)
        except ImproperlyConfigured as error:
            errors.append(checks.Error(str(error), obj=cls, id="wbcache.E001"))
        return errors

    # ---- An UPDATE leaves out a counter that the application has not assigned: its value is stale ----

    def __setattr__(self, name: str, value: Any) -> None:
        if name in self.counters:
            if self._is_loading or name in self._assigned or not self._state.adding:
                self._mark([name], not self._is_loading)
        elif name == self._meta.pk.attname and not self._state.adding and not self._is_loading:
            ids = self.__dict__.get(name), value
            if None not in ids and len({self._meta.pk.to_python(id) for id in ids}) > 1:
                self._mark(self.counters, True)  # a copy onto another row
        super().__setattr__(name, value)

    def refresh_from_db(self, *args: Any, **kwargs: Any) -> None:
        was_loading, self._is_loading = self._is_loading, True
        try:
            super().refresh_from_db(*args, **kwargs)
        finally:
            self._is_loading = was_loading
        if not args and not kwargs:
            self._prefetched_counts = None

    def clean_fields(self, *args: Any, **kwargs: Any) -> None:
        """Django assigns each field its cleaned value."""
        before = self._assigned
        try:
            super().clean_fields(*args, **kwargs)
        finally:
            self._assigned = before

    def _save_table(self, raw: bool = False, cls: Any = None, force_insert: Any = False,
                    force_update: bool = False, using: Any = None, update_fields: Any = None) -> Any:
        """Django calls this for each table of a save(), between the signals."""
        saved = [field.name for field in cls._meta.local_concrete_fields
                 if field.name in self.counters and (update_fields is None or field.name in update_fields)]
        assigned = [name for name in saved if self._assigned.get(name)]
        result = super()._save_table(raw, cls, force_insert, force_update, using, update_fields)
        self._mark(saved, False)
        self._prefetched_counts = None
        if assigned and connections[using].in_atomic_block:
            _on_rollback(lambda: self._mark(assigned, True), using)
        return result

    def _do_update(self, base_qs: Any, using: Any, pk_val: Any, values: Any, *more: Any, **named: Any) -> Any:
        if using in (self._state.db, cached_database()):  # else this is a copy to another database
            stale = {name for name in self.counters if not self._assigned.get(name, self._state.adding)}
            values = [(field, model, value) for field, model, value in values if field.name not in stale]
        return super()._do_update(base_qs, using, pk_val, values, *more, **named)

    def _mark(self, names: Iterable[str], is_assigned: bool) -> None:
        self._assigned = self._assigned | dict.fromkeys(names, is_assigned)


del Counters.Meta  # so that a model inherits the Meta of its other parents


def prefetch_counts[Row: Counters](objects: Iterable[Row]) -> list[Row]:
    """Read and keep `fresh_counts`, in one round trip for 10,000 objects of a model. Returns a list."""
    objects = list(objects)
    groups: dict[tuple[Any, str], list[Row]] = {}
    for obj in objects:
        model = obj._meta.model  # type() would not see through request.user
        groups.setdefault((model, router.db_for_write(model, instance=obj)), []).append(obj)
    for (model, database), group in groups.items():
        for batch in itertools.batched(group, KEYS_MAX):
            for obj, counts in zip(batch, _read_counts(model, database, batch)):
                obj._prefetched_counts = counts
    return objects


def _read_counts(model: Any, database: str, objects: Sequence[Counters]) -> list[dict[str, Any]]:
    fields, client = counter_fields(model), _cache_of(database)
    unknown: Sequence[dict[str, Any]] = [{}] * len(objects)
    keys = keys_of(model, objects) if client.is_configured else []
    rows = client.counts(keys, [field.column for field in fields], sql=lambda: unknown)
    fresh = [{f.name: f.to_python(row[f.column]) for f in fields if f.column in row} for row in rows]
    # The cache has no NULL, no row that this transaction has inserted, and no column that is not mapped yet.
    missing = [obj.pk for obj, counts in zip(objects, fresh) if len(counts) < len(fields)]
    query = model._base_manager.using(database).filter(pk__in=missing).values("pk", *model.counters)
    stored = {row.pop("pk"): row for row in query}
    return [{name: obj.__dict__.get(name) for name in model.counters}  # if the row is gone
            | stored.get(model._meta.pk.to_python(obj.pk), {}) | counts
            for obj, counts in zip(objects, fresh)]
