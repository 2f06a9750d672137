"""A worker for collection_libraries.py. Arguments: the library, the address."""

import json
import sys

from limits import RateLimitItemPerHour
from limits.storage import storage_from_string
from limits.strategies import MovingWindowRateLimiter

storage = storage_from_string("redis://" + sys.argv[2])
limiter = MovingWindowRateLimiter(storage)
for _, key, limit in map(json.loads, sys.stdin):
    print(json.dumps(limiter.hit(RateLimitItemPerHour(limit), key)), flush=True)
