"""Has a node check the jobs of a transaction, because a rejection after the commit would lose them."""

import re
from collections.abc import Iterable, Mapping

from ._clock import monotonic
from ._defaults_label import LABEL
from ._errors import ApiError, ScheduledDbError, is_temporary
from ._transport import Transport
from ._wire import Json

_MAX_SHAPES = 1000
_TIMEOUT_SECONDS = 3
# In an outage, each job would otherwise keep its transaction open for the whole timeout.
_PAUSE_SECONDS = 10
_FREE_TEXT = ("unique_key", "concurrency_key", "name", "description", "labels")
# No free text has a lower limit, even if each character counts twice.
_SHORT_TEXT_CHARACTERS = 100


class DryRuns:
    """Checks each shape of options once, so that most transactions make no request."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._accepted: set[int] = set()
        self._paused_until = 0.0

    def needed(self, jobs: Iterable[Json]) -> dict[int, Json]:
        """Return one job for each new shape."""
        shapes = {_job_shape(job): job for job in jobs}
        return {shape: job for shape, job in shapes.items() if shape not in self._accepted}

    def run(self, needed: dict[int, Json]) -> None:
        """Raise the `ApiError` for an invalid job, key or namespace. Any other failure may be over by the commit."""
        if monotonic() < self._paused_until:
            return
        for shape, job in needed.items():
            try:
                self._transport.send("POST", "/jobs", job, query={"dry_run": True}, timeout=_TIMEOUT_SECONDS)
            except ScheduledDbError as error:
                if not isinstance(error, ApiError) or is_temporary(error):
                    self._paused_until = monotonic() + _PAUSE_SECONDS
                    return
                if error.status in (401, 403) or error.code == "namespace_not_found":
                    raise
                # The same transaction may create the predecessors.
                pointers = [each.get("pointer", "") for each in error.problem.get("errors") or [{}]]
                if error.status == 400 and not all(re.fullmatch(r"/after(/\d+)?", each) for each in pointers):
                    raise
            if len(self._accepted) >= _MAX_SHAPES:
                self._accepted.clear()
            self._accepted.add(shape)


def _job_shape(job: Json) -> int:
    limited_delay = job.get("delay") if "max_delay" in job else None
    return hash(repr([limited_delay, *((name, _shape(name, job[name])) for name in sorted(job))]))


def _shape(name: str, value: object) -> object:
    """Leave out what differs from job to job, but doesn't affect their validity."""
    if name in ("payload", "after"):
        return bool(value)
    if name == "labels" and isinstance(value, Mapping):
        return {key: str if key == LABEL else _shape(name, item) for key, item in value.items()}
    if not isinstance(value, str):
        return value
    if name in _FREE_TEXT and value.strip() and value.isprintable() and len(value) <= _SHORT_TEXT_CHARACTERS:
        return str
    generated = {"id": r"\w[\w:.~-]{0,127}", "delay": r"PT\d{1,8}(\.\d{1,3})?S", "timestamp": r"2.{18}\.\d{3}[+-].{5}"}
    return str if name in generated and re.fullmatch(generated[name], value, re.ASCII) else value
