"""Failures, timeouts and kills, as records for the application's logging."""

import gc
import logging
import sys
from contextlib import suppress
from types import AsyncGeneratorType, CoroutineType, FrameType, GeneratorType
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


def frames_of(link: object) -> list[FrameType]:
    """Return the frames of a coroutine and of those that it awaits, outermost first."""
    frames: list[FrameType | None] = []
    while link is not None:
        if isinstance(link, CoroutineType):
            frame, link = link.cr_frame, link.cr_await
        elif isinstance(link, AsyncGeneratorType):
            frame, link = link.ag_frame, link.ag_await
        elif isinstance(link, GeneratorType):
            frame, link = link.gi_frame, link.gi_yieldfrom
        else:  # The results of `anext` and `__await__` have no attribute for what they wrap.
            wrapped = (each for each in gc.get_referents(link) if isinstance(each, CoroutineType | AsyncGeneratorType))
            frame, link = None, next(wrapped, None)
        frames.append(frame)
    return [each for each in frames if each]


def flush() -> None:
    """Wait briefly until the records have left the process, which may then end without its exit handlers."""
    _logs.flush()
    if sentry := sys.modules.get("sentry_sdk"):
        with suppress(Exception):
            sentry.flush(_SENTRY_SECONDS)
