"""Counters of Django models: docs/guides/django.md."""

from .counters import Counters, cache, prefetch_counts

__all__ = ["Counters", "cache", "prefetch_counts"]
