"""Counters of Django models: docs/guides/django.md."""

from .counters import Counters, cache, refresh_counts

__all__ = ["Counters", "cache", "refresh_counts"]
