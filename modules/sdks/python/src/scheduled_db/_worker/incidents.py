"""Failures, timeouts and kills, as records for the application's logging."""

import logging
import sys
from contextlib import suppress
from typing import NamedTuple

from .. import _logs
from .._errors import StopReason
from .._wire import Json

_SENTRY_SECONDS = 2


class Incident(NamedTuple):
    """Is plain data, because only worker processes have the application's logging, and their supervisor doesn't."""

    text: str
    token: str = ""
    job: Json | None = None
    stop_reason: StopReason | None = None

    @classmethod
    def of(cls, lease: Json, predicate: str, detail: str = "", stop_reason: StopReason | None = None) -> "Incident":
        job = {name: lease[name] for name in ("job_id", "handler", "queue", "attempt")}
        # Sentry groups records by their template, so that has no IDs.
        start, end = (each.replace("%", "%%") for each in (f"{job['handler']} {predicate}", detail and f": {detail}"))
        text = f"The handler {start} in attempt %(attempt)s of %(execution_id)s{end}"
        return cls(text, lease["token"], job | {"execution_id": lease["execution_id"]}, stop_reason)

    def log(self, error: BaseException | None = None) -> None:
        _logs.log(logging.ERROR, self.text, error, self.job)


def flush() -> None:
    """Wait briefly until the records have left the process, which may then end without its exit handlers."""
    _logs.flush()
    if sentry := sys.modules.get("sentry_sdk"):
        with suppress(Exception):
            sentry.flush(_SENTRY_SECONDS)
