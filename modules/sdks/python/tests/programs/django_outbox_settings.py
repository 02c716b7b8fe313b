import os
from urllib.parse import urlsplit

server = urlsplit(os.environ["POSTGRES_SERVER"])
postgres = {"ENGINE": "django.db.backends.postgresql", "HOST": server.hostname, "PORT": server.port, "USER": "test"}


class Router:
    def allow_migrate(self, db, app_label, **hints):
        return db != "legacy"


INSTALLED_APPS = ["scheduled_db.django", "scheduled_db.django.outbox"]
DATABASES = {
    "other": postgres | {"NAME": "other", "OPTIONS": {"server_side_binding": True}},
    "default": postgres | {"NAME": "default"},
    "legacy": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"},
}
DATABASE_ROUTERS = [Router()]
SCHEDULED_DB = {"QUEUE": "site", "OUTBOX": True}
TASKS = {"default": {"BACKEND": "scheduled_db.django.Backend"}}
