import socket

# A cache that no test may use: it accepts connections, and never answers.
PRODUCTION = socket.create_server(("127.0.0.1", 0))
WBCACHE_URL = "redis://127.0.0.1:%d" % PRODUCTION.getsockname()[1]

INSTALLED_APPS = ["wbcache", "shop"]
DATABASES = {name: {"ENGINE": "django.db.backends.postgresql", "NAME": name} for name in ("default", "other")}
