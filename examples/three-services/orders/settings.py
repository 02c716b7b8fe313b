SECRET_KEY = "only-for-this-example"
ALLOWED_HOSTS = ["localhost", "127.0.0.1"]
ROOT_URLCONF = "orders.urls"
INSTALLED_APPS = ["scheduled_db.django", "scheduled_db.django.outbox", "orders"]
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "orders", "ATOMIC_REQUESTS": True}}
SCHEDULED_DB = {"QUEUE": "orders", "OUTBOX": True}
