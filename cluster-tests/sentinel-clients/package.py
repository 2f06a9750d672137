"""Count with the Python package: see README.md."""

import asyncio
import os
import sys
import threading
import time
import traceback

import wbcache

client, pause_s, pages = sys.argv[1], int(sys.argv[2]) / 1000, sys.argv[3:]
# The test also freezes this process, for as long as a busy machine needs.
OPTIONS = {} if "WBCACHE_TEST_TIMED" in os.environ else {"patience": 50}


def report(page, views):
    os.write(1, b"%s %d\n" % (page.encode(), views))


def count(cache, page):
    try:
        while True:
            report(page, cache.call("HINCRBY", page, "views", 1))
            time.sleep(pause_s)
    except Exception:
        traceback.print_exc()
        os._exit(1)


async def count_async(cache, page):
    while True:
        report(page, await cache.call("HINCRBY", page, "views", 1))
        await asyncio.sleep(pause_s)


async def count_all_async(cache):
    await asyncio.gather(*(count_async(cache, page) for page in pages))


if client == "asyncio":
    asyncio.run(count_all_async(wbcache.AsyncCache(os.environ["WBCACHE_URL"], **OPTIONS)))
else:
    shared = wbcache.Cache(os.environ["WBCACHE_URL"], **OPTIONS)
    for name in pages:
        threading.Thread(target=count, args=(shared, name)).start()
