"""Does what ../faults.py asks, with Cache or AsyncCache. Each line of input gets a line of output."""

import asyncio
import inspect
import json
import sys

import wbcache


def connect(url, timeout=5, patience=15, strict=False, ca=None):
    kind = getattr(wbcache, sys.argv[1])
    return kind(url + "?ssl_ca_certs=" + ca if ca else url, timeout=timeout, patience=patience, strict=strict)


async def call(cache, method, arguments, options):
    result = getattr(cache, method)(*(arguments[0] if method == "call" else arguments), **options)
    return await result if inspect.isawaitable(result) else result


async def serve():
    while line := await asyncio.to_thread(sys.stdin.readline):
        method, arguments, options = json.loads(line)
        outcome = {"sql": 0}

        def sql():
            outcome["sql"] += 1
            return "from SQL"

        try:
            if method == "connect":
                cache = connect(*arguments, **options)
                continue
            times = options.pop("times", 1)
            options |= {"sql": sql} if "sql" in options else {}
            calls = [asyncio.create_task(call(cache, method, arguments, options)) for _ in range(times)]
            await asyncio.wait(calls)
            outcome["result"] = (await asyncio.gather(*calls))[0]
        except Exception as error:
            outcome |= {"error": type(error).__name__, "message": str(error)}
        finally:
            print(json.dumps(outcome, default=float), flush=True)


asyncio.run(serve())
