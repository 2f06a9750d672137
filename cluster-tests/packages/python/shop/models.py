import uuid

from django.db import models

from wbcache.django import Counters


class Titled(models.Model):
    title = models.TextField(default="")

    class Meta:
        abstract = True
        ordering = ["title"]


class Article(Counters, Titled):
    views = models.PositiveIntegerField(default=0)
    cost = models.DecimalField(max_digits=9, decimal_places=2, null=True, blank=True, db_column="Cost's")
    counters = ["views", "cost"]


class Draft(Article):
    class Meta:
        proxy = True


class Review(Article):
    stars = models.IntegerField(default=0)


class Link(Counters):
    id = models.UUIDField(primary_key=True, default=uuid.uuid4)
    clicks = models.BigIntegerField(db_default=0)
    counters = ["clicks"]
    key_pattern = "link:<id>"

    class Meta:
        db_table = "Short Link"
