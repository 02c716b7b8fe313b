from collections.abc import Sequence

from django.apps import AppConfig
from django.core import checks
from django.db import connections

from .._databases import OUTBOX_LABEL, rejection_in


def _check_rejected_rows(databases: Sequence[str] | None = None, **_: object) -> list[checks.CheckMessage]:
    rejections = (rejection_in(alias) for alias in databases or () if connections[alias].vendor == "postgresql")
    return [checks.Warning(each, id=f"{OUTBOX_LABEL}.W001") for each in rejections if each]


class OutboxConfig(AppConfig):
    name = "scheduled_db.django.outbox"
    label = OUTBOX_LABEL
    verbose_name = "Scheduled-DB outbox"

    def ready(self) -> None:
        checks.register(_check_rejected_rows, checks.Tags.database)
