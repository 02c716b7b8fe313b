"""The operations to write. They are checked here, because an error in SQL would abort the caller's transaction."""

from dataclasses import dataclass
from typing import Literal

from .._logs import warn_once
from .._options import RECURRENCES, checked_name
from .._wire import Json, dumps, route
from .delays import delay_seconds
from .job_check import check_job

_MAX_JOB_BYTES = 1 << 20


@dataclass
class Row:
    function: Literal["enqueue", "replace", "cancel"]
    job_id: str
    # Names the operation in the log.
    description: str
    arguments: Json
    # The value of the column `written`, which distinguishes the operations on one job.
    written: int | None = None
    is_committed: bool = False

    def __post_init__(self) -> None:
        route(checked_name("id", self.job_id))


def cancel_row(job_id: str) -> Row:
    return Row("cancel", job_id, f"the cancellation of {job_id}", {"job": job_id})


def job_row(fields: Json, job_id: str, description: str, traceparent: str, *, replaces: bool) -> Row:
    job = {name: value for name, value in fields.items() if value is not None or name == "payload"} | {"id": job_id}
    delay = _take_delay(job, replaces)
    body = dumps(job)
    if len(body) > _MAX_JOB_BYTES:
        raise ValueError(f"the job has {len(body)} bytes as JSON; the limit is {_MAX_JOB_BYTES}")
    check_job(job if delay is None else job | {"delay": "0s"}, replaces=replaces)
    arguments = {"job": body.decode(), "delay": delay, "trace": traceparent, "generated_id": not fields.get("id")}
    return Row("replace" if replaces else "enqueue", job_id, description, arguments)


def _take_delay(job: Json, replaces: bool) -> float | None:
    """Remove and return the delay, unless the server must measure it: from the predecessors' end, or to debounce."""
    if "max_delay" in job and ("delay" not in job or "after" in job):
        raise ValueError(f"max_delay is {job['max_delay']!r}; expected it with delay, and without after")
    if "delay" not in job:
        return None
    delay = delay_seconds("delay", job["delay"])
    for name in ("timestamp", *RECURRENCES):
        if str(job.get(name, False)).lower() != "false":
            raise ValueError(f"delay is {job['delay']!r} and {name} is {job[name]!r}; expected only one of them")
    if "max_delay" in job and delay_seconds("max_delay", job["max_delay"]) < delay:
        raise ValueError(f"max_delay is {job['max_delay']!r}; expected at least the delay, {job['delay']}")
    if "after" in job or (replaces and ("max_delay" in job or job.get("overlap_policy") == "queue")):
        return None
    if job.pop("max_delay", None) is not None:
        warn_once("With the outbox, enqueue ignores max_delay. To debounce a job, use jobs.put for every request")
    del job["delay"]
    return delay
