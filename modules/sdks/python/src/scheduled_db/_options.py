"""The options of tasks, jobs and schedules. They have the names and meanings of the API's job fields."""

import difflib
import re
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Literal, TypedDict

from ._handle import JobHandle
from ._wire import Duration, Json, delay_text, duration_text, time_text


class Retry(TypedDict, total=False):
    """A retry policy. Most jobs need only `give_up_after`, which counts from the first failure.

    `max_attempts` includes the first attempt, and `max_age` counts from the scheduled time.
    """

    give_up_after: Duration
    max_attempts: int
    initial_backoff: Duration
    multiplier: float
    max_backoff: Duration
    jitter: Literal["full", "none"] | bool
    max_age: Duration
    on: Sequence[str]
    until_next_execution: bool
    after_shutdown: bool


class TaskOptions(TypedDict, total=False):
    """The defaults for all jobs of a task."""

    queue: str
    retry: Retry
    priority: int
    work_timeout: Duration
    heartbeat_timeout: Duration
    delivery: Literal["at_least_once", "at_most_once"]
    concurrency_key: str
    hold_key: bool
    labels: Mapping[str, str]
    description: str
    jitter: Duration
    on_failure: str | Mapping[str, Any]
    on_success: str | Mapping[str, Any]
    misfire_policy: Literal["fire_all", "fire_last", "skip"]
    misfire_max_age: Duration
    worker_absence: Literal["wait", "misfire"]


class ScheduleOptions(TaskOptions, total=False):
    """The options of a recurring job."""

    id: str
    cron_dialect: Literal["unix", "quartz", "spring"]
    interval: Duration
    fixed_delay: Duration
    rrule: str
    manual: bool
    anchor: datetime | str
    time_zone: str
    dst_gap: Literal["run_after", "skip"]
    dst_overlap: Literal["once", "twice"]
    start_date: datetime | str
    last_date: datetime | str
    max_occurrences: int
    exclude_calendars: Sequence[str]
    exclude: Mapping[str, Any]
    exclude_policy: Literal["skip", "next_day", "previous_day"]
    overlap_policy: Literal["skip", "allow", "queue", "replace"]
    pause_after_failures: int


class JobOptions(ScheduleOptions, total=False):
    """The options of one job. With a SQLAlchemy `session`, the job is sent when that commits."""

    name: str
    delay: Duration
    max_delay: Duration
    timestamp: datetime | str
    cron_expression: str
    after: Sequence[str | JobHandle[Any]]
    after_outcome: Literal["completed", "failed", "any", "upstream_failed"]
    unique_key: str
    unique_for: Duration
    unique_release: Literal["finished", "started", "failed"]
    session: object


RECURRENCES = ("cron_expression", "interval", "fixed_delay", "rrule", "manual")


def checked_name(field: str, value: str) -> str:
    symbols = "._~-" if field == "queue" else ":._~-"
    if not isinstance(value, str) or not re.fullmatch(f"[A-Za-z0-9{symbols}]{{1,128}}", value):
        raise ValueError(f"{field} is {value!r}; expected 1 to 128 characters from A-Z a-z 0-9 {' '.join(symbols)}")
    return value


def check_names(options: Mapping[str, Any], allowed: type) -> None:
    hints = allowed.__annotations__
    for name in options.keys() - hints.keys():
        expected = difflib.get_close_matches(name, hints) or sorted(hints)
        raise TypeError(f"unknown option {name!r}; expected {' or '.join(expected)}")


def fields_of(options: Mapping[str, Any], allowed: type) -> Json:
    """Check options against their TypedDict, and convert them to job fields."""
    check_names(options, allowed)
    hints = allowed.__annotations__
    return {name: _field(name, value, hints[name]) for name, value in options.items() if value is not None}


def _field(name: str, value: Any, hint: Any) -> Any:
    if hint == Duration:
        return delay_text(name, value) if name == "delay" else duration_text(name, value)
    if isinstance(value, datetime):
        return time_text(name, value)
    if name in ("id", "queue"):
        return checked_name(name, value)
    expected = {"retry": Mapping, "labels": Mapping, "after": Sequence}.get(name, hint)
    if expected in (str, int, bool, Mapping, Sequence) and (
        not isinstance(value, expected) or isinstance(value, str) != (expected is str)
    ):
        raise TypeError(f"{name} is {value!r}; expected {'a list' if expected is Sequence else expected.__name__}")
    if name == "priority" and not 0 <= value <= 9:
        raise ValueError(f"priority is {value}; expected 0 to 9")
    if name == "after":
        return [each if isinstance(each, str) else each.id for each in value]
    if name == "retry":
        return fields_of(value, Retry)
    return dict(value) if isinstance(value, Mapping) else value


def merged(defaults: Json, own: Json) -> Json:
    nested = {name: defaults[name] | own[name] for name in ("retry", "labels") if name in defaults and name in own}
    return defaults | own | nested
