from typing import Any

from django.core.management.base import BaseCommand, CommandError

from wbcache.django.maps import maps_sql


class Command(BaseCommand):
    help = "Prints the calls of wb.map for the models with counters, for psql or wbdev --maps."

    def handle(self, *args: Any, **options: Any) -> str:
        if not (sql := maps_sql()):
            raise CommandError("no model has the mixin wbcache.django.Counters and a list `counters`")
        return sql
