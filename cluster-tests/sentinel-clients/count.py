"""Count with the lines of frameworks.md: see README.md."""

import os
import sys
import threading
import time
import uuid

import redis
from with_redis_py import count_view


def count(page, pause_s):
    while True:
        write_id, views = str(uuid.uuid4()), None
        while views is None:
            try:
                views = count_view(write_id, page)
            except redis.RedisError as error:
                print(repr(error), file=sys.stderr)
                time.sleep(0.1)
        os.write(1, b"%s %d\n" % (page.encode(), views))
        time.sleep(pause_s)


for name in sys.argv[3:]:
    threading.Thread(target=count, args=(name, int(sys.argv[2]) / 1000)).start()
