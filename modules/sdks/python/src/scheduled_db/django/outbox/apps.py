from django.apps import AppConfig

from .._databases import OUTBOX_LABEL


class OutboxConfig(AppConfig):
    name = "scheduled_db.django.outbox"
    label = OUTBOX_LABEL
    verbose_name = "Scheduled-DB outbox"
