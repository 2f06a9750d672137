"""Counters and events through wbcache. The manual is docs/reference/packages.md."""

from .call import Error, InDoubt, Refused, Unavailable
from .client import AsyncCache, Cache
from .spelling import key

__all__ = ["AsyncCache", "Cache", "Error", "InDoubt", "Refused", "Unavailable", "key"]
