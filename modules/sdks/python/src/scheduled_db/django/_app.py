"""The `App` that the setting `SCHEDULED_DB` configures."""

from django.conf import settings

from .._app import App

app = App(**{name.lower(): value for name, value in getattr(settings, "SCHEDULED_DB", {}).items()})
