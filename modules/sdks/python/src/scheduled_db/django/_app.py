"""The `App` that the setting `SCHEDULED_DB` configures."""

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from .._app import App

app = App(**{name.lower(): value for name, value in getattr(settings, "SCHEDULED_DB", {}).items()})

# Without the application, jobs would be sent directly, although the setting promises a transaction.
if app._has_outbox and {__package__, f"{__package__}.apps.ScheduledDbConfig"}.isdisjoint(settings.INSTALLED_APPS):
    raise ImproperlyConfigured(f'OUTBOX needs "{__package__}" in INSTALLED_APPS')
