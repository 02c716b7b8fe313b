"""The Django integration. Add `scheduled_db.django` to `INSTALLED_APPS`, and declare tasks with this `app`.

The setting `SCHEDULED_DB` has the arguments of `App`, in upper case. `Backend` is a backend for `django.tasks`.
"""

from typing import TYPE_CHECKING

from ._app import app

__all__ = ["Backend", "app"]


if TYPE_CHECKING:
    from ._backend import Backend
else:

    def __getattr__(name):
        # Django 5.2 has no django.tasks.
        if name != "Backend":
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        from ._backend import Backend

        return Backend
