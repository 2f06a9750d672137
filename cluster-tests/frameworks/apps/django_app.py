"""The Django application: see ../README.md. Argument: the port. Its settings.py comes from the manual."""

import runpy
import sys
from wsgiref.simple_server import make_server

import django
from django.conf import settings
from django.core.cache import cache, caches
from django.core.handlers.wsgi import WSGIHandler
from django.http import HttpResponse
from django.urls import path
from limits import parse

manual = {name: value for name, value in runpy.run_path("settings.py").items() if name.isupper()}
manual["CACHES"]["django-redis"] = {"BACKEND": "django_redis.cache.RedisCache",
                                    "LOCATION": manual["CACHES"]["default"]["LOCATION"]}
settings.configure(**manual, DEBUG=True, SECRET_KEY="test", ROOT_URLCONF=__name__,
                   MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware"])
django.setup()

from carts import add_to_cart  # noqa: E402 (needs the settings)
from throttle import limiter, throttled  # noqa: E402


def common_calls(cache):
    many = {"many:%d" % n: [n] for n in range(50)}
    cache.set("one", {"bytes": bytes(range(256))})
    assert cache.get("one") == {"bytes": bytes(range(256))}
    assert cache.add("new", 1) and not cache.add("new", 2)
    assert (cache.incr("new", 5), cache.decr("new")) == (6, 5)
    assert cache.touch("new", 1000) and cache.touch("new", None) and not cache.touch("absent")
    assert (cache.get_or_set("lazy", "a"), cache.get_or_set("lazy", "b")) == ("a", "a")
    assert cache.incr_version("lazy") == 2 and cache.get("lazy", version=2) == "a"
    assert cache.delete("one") and "one" not in cache
    cache.set_many(many, 1000)
    assert cache.get_many([*many, "absent"]) == many
    cache.delete_many(list(many)[1:])
    assert cache.get_many(many) == {"many:0": [0]}
    cache.clear()
    assert cache.get_many(["new", "many:0"]) == {}


def calls(request, key):
    common_calls(cache)
    other = caches["django-redis"]
    common_calls(other)
    other.set_many({"a:1": 1, "a:2": 2, "b:1": 3}, 1000)
    assert 900 < other.ttl("a:1") <= 1000
    assert other.delete_pattern("a:*") == 2 and other.keys("*") == ["b:1"]
    with other.lock("lock", timeout=1000):
        assert not other.lock("lock").acquire(blocking=False)
    assert not other.lock("lock").locked()
    other.clear()
    return "ok"


def session(request, key):
    request.session["visits"] = request.session.get("visits", 0) + 1
    return request.session["visits"]


def count(request, key):
    cache.add("count:" + key, 0, None)
    return cache.incr("count:" + key)


def limit(request, key):
    yearly = parse("1000000/year")
    assert limiter.hit(yearly, key)
    return yearly.amount - limiter.get_window_stats(yearly, key)[1]


def cart(request, key):
    return add_to_cart(key, "Ann", "apple")


def route(function):
    return path(function.__name__,
                lambda request: HttpResponse(str(function(request, request.headers["X-Api-Key"]))))


urlpatterns = [*map(route, (calls, session, count, limit, cart)),
               path("api", throttled(lambda request: HttpResponse()))]
make_server("127.0.0.1", int(sys.argv[1]), WSGIHandler()).serve_forever()
