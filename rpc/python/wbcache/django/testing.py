"""Tests of Django applications with a real cache."""

import tempfile
from typing import Any

from django.db import connections
from django.test import TransactionTestCase, override_settings

from ..testing import DevServer
from .counters import cached_database
from .maps import maps_sql


def _execute(sql: str) -> None:
    with connections[cached_database()].cursor() as cursor:
        cursor.execute(sql)


class CacheTestCase(TransactionTestCase):
    """Starts wbdev on the test database, with the models' mappings, and those in the SQL of `more_maps`."""

    more_maps = ""
    wbdev: DevServer

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        database = connections[cached_database()].settings_dict
        login = {"PG" + name: str(database[name]) for name in ("HOST", "PORT", "USER", "PASSWORD")
                 if database[name]}
        name = database["NAME"].replace("\\", "\\\\").replace("'", "\\'")
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", prefix="maps-", suffix=".sql") as maps:
            print(maps_sql(), cls.more_maps, file=maps, flush=True)
            cls.wbdev = DevServer(f"dbname='{name}'", maps.name, login, execute=_execute)
        cls.addClassCleanup(cls.wbdev.stop)
        cls.enterClassContext(override_settings(WBCACHE_OF_TEST=cls.wbdev.cache))

    def _fixture_teardown(self) -> Any:
        """Django truncates the tables here, whether or not a subclass's tearDown calls super()."""
        try:
            self.wbdev.reset()
        finally:
            super()._fixture_teardown()
