"""Refuses a job that the server would reject, while the caller can still roll back.

It doesn't ask the server, because a transaction must not wait for the cluster.
"""

import json
import re

from .._options import RECURRENCES
from .._wire import Json, dumps
from .cron_check import check_cron
from .delays import parse_seconds
from .field_rules import check_fields, invalid, keyword, matches, number_of

_MAX_PAYLOAD_BYTES = 1 << 18
_MAX_PAYLOAD_LEVELS = 31
_SCHEDULES = ("timestamp", "delay", "after", *RECURRENCES)
_NEED_A_URL = ("webhook_method", "webhook_headers", "webhook_body", "payload_base64", "oauth2")
_OTHER_CALL_FIELDS = ("webhook_url", "signing_secret", "oidc_audience", "timeout", "completion")
# A replacement ignores these, so that it can be a changed copy of a job.
_READ_ONLY = (
    "namespace|cron_normalized|next|jitter_offset|status|next_due|last_outcome|consecutive_failures|health"
    "|retrying|next_attempt_at|sleeping|waiting_for|resumes_at|sleep_ended|attempts_made|child_key"
    "|catch_up_times|dropped_times"
    "|attempts_limit|created_at|updated_at|revision|paused|paused_until|resume_policy|reason|duplicate"
)


def check_job(fields: Json, *, replaces: bool) -> None:
    """Raise a ValueError that names the invalid field."""
    _check_payload(dumps(fields.get("payload")))
    job = _with_effect(json.loads(dumps(fields | {"payload": None})))
    # The types of the original API make the server ignore some invalid fields.
    if keyword(job.get("type")) in ("unico", "recurrente"):
        return
    check_fields({name: value for name, value in job.items() if not (replaces and matches(_READ_ONLY, name))})
    schedule = _schedule_of(job)
    _check_times(job)
    _check_schedule(job, schedule)
    _check_jitter(job)
    _check_exclusions(job, schedule)
    _check_unique(job, schedule)
    _check_target(job, fields.get("payload") is not None)
    _check_retry(job.get("retry", {}), keyword(job.get("delivery")))


def _check_payload(text: bytes) -> None:
    unescaped = text.replace(b"\\\\", b"")
    # The server takes six bytes for each control character.
    size = len(text) + 4 * len(re.findall(rb"\\[bfnrt]", unescaped))
    if size > _MAX_PAYLOAD_BYTES:
        raise ValueError(f"the payload has {size} bytes as JSON; the limit is {_MAX_PAYLOAD_BYTES}")
    level = 0
    outside_strings = b"".join(unescaped.replace(b'\\"', b"").split(b'"')[::2])
    for bracket in re.findall(rb"[][{}]", outside_strings):
        level += 1 if bracket in b"[{" else -1
        if level > _MAX_PAYLOAD_LEVELS:
            raise ValueError(f"the payload is nested too deeply; the limit is {_MAX_PAYLOAD_LEVELS} levels")


def _with_effect(job: Json) -> Json:
    """Omit the values that the server treats as absent."""
    absent: Json = {"webhook_headers": {}, "exclude_calendars": [], "timeout": "PT0S" if job.get("handler") else None}
    if matches("false", str(job.get("manual"))):
        del job["manual"]
    return {name: value for name, value in job.items() if value is not None and value != absent.get(name)}


def _forbid(job: Json, reason: str, *names: str) -> None:
    for name in names:
        if name in job:
            raise ValueError(f"{name} {reason}")


def _schedule_of(job: Json) -> str:
    """Return the field that has the job's schedule. A delay counts as a timestamp."""
    kind = keyword(job.get("type"))
    others = {"delay"} if "after" in job else set()
    if kind == "recurring" and "cron_expression" in job:
        others.add("timestamp")  # It is the first execution.
    schedules = [name for name in _SCHEDULES if name in job and name not in others]
    if len(schedules) != 1:
        raise invalid("the schedule", schedules, f"exactly one of {', '.join(_SCHEDULES)}")
    schedule = "timestamp" if schedules == ["delay"] else schedules[0]
    if "after" not in job and kind == ("recurring" if schedule == "timestamp" else "onetime"):
        raise invalid("type", job["type"], f"the type of a job with {schedules[0]}")
    return schedule


def _check_times(job: Json) -> None:
    for name in ("timestamp", "anchor", "start_date", "last_date"):
        local = re.fullmatch(r"\d{4}-\d\d-\d\d([T ][\d:.]+)?", str(job.get(name)).strip())
        if local and "time_zone" not in job:
            raise invalid(name, job[name], "an offset such as Z, or time_zone")
        if local and not local[1] and name == "timestamp":
            raise invalid(name, job[name], "a date with a time")


def _check_schedule(job: Json, schedule: str) -> None:
    if schedule not in ("interval", "rrule"):
        _forbid(job, "requires interval or rrule", "anchor")
    if schedule in ("after", "manual"):
        _forbid(job, f"can't be combined with {schedule}", "start_date", "last_date", "max_occurrences", "exclude")
    elif schedule != "fixed_delay":
        _forbid(job, "requires after", "after_outcome")
    if schedule == "timestamp":
        repeats = ["max_occurrences"] if number_of(job.get("max_occurrences")) > 1 else []
        _forbid(job, "is allowed only for recurring jobs", "pause_after_failures", *repeats)
    elif "timestamp" in job:
        _forbid(job, "can't be combined with timestamp", "start_date")
    if schedule == "after" and not 0 < len(job["after"]) == len(set(job["after"]) - {job.get("id")}):
        raise invalid("after", job["after"], "the IDs of one or more other jobs, each listed once")
    if schedule == "cron_expression":
        check_cron(job[schedule], keyword(job.get("cron_dialect", "unix")))


def _check_jitter(job: Json) -> None:
    has_every_gap = job.keys().isdisjoint(("last_date", "max_occurrences", "exclude", "exclude_calendars"))
    if has_every_gap and parse_seconds(job.get("jitter")) >= parse_seconds(job.get("interval")):
        raise invalid("jitter", job["jitter"], f"less than the interval, {job['interval']}")


def _check_exclusions(job: Json, schedule: str) -> None:
    if schedule in ("cron_expression", "interval", "rrule"):
        return
    names = ["exclude_calendars"]
    if keyword(job.get("exclude_policy")) in ("nextday", "previousday"):
        names.append("exclude_policy")
    if any(each and isinstance(each, list) for each in job.get("exclude", {}).values()):
        names.append("exclude")
    _forbid(job, "requires cron_expression, interval or rrule", *names)


def _check_unique(job: Json, schedule: str) -> None:
    release = keyword(job.get("unique_release"))
    if "unique_key" not in job:
        _forbid(job, "requires unique_key", "unique_for", *([] if release == "finished" else ["unique_release"]))
    if release == "started":
        _forbid(job, "can't be combined with unique_release: started", "unique_for")
    if schedule != "timestamp":
        _forbid(job, "is allowed only for one-time jobs without after", "unique_key")


def _check_target(job: Json, has_payload: bool) -> None:
    if "handler" in job:
        _forbid(job, "can't be combined with handler, because the job makes no call", *_NEED_A_URL, *_OTHER_CALL_FIELDS)
        if "queue" not in job:
            raise ValueError("handler requires queue")
        return
    _forbid(job, "requires handler", "hold_key")
    if keyword(job.get("worker_absence")) == "misfire":
        raise ValueError("worker_absence: misfire requires handler")
    completion = keyword(job.get("completion", "response"))
    if "webhook_url" not in job:
        _forbid(job, "requires webhook_url or handler", "queue")
        _forbid(job, "requires webhook_url", *_NEED_A_URL, *(["completion"] if completion == "callback" else []))
    if completion == "response":
        _forbid(job, "requires handler or completion: callback", "work_timeout", "heartbeat_timeout")
    if "oauth2" in job:
        _forbid(job, "can't be combined with oauth2", "oidc_audience")
    if has_payload or keyword(job.get("webhook_body")) == "envelope":
        _forbid(job, "can't be combined with payload or with webhook_body: envelope", "payload_base64")
    if (has_payload or "payload_base64" in job) and matches("GET|HEAD", job.get("webhook_method")):
        raise invalid("webhook_method", job["webhook_method"], "a method that can have a payload")


def _check_retry(retry: Json, delivery: str) -> None:
    after_shutdown = keyword(retry.get("after_shutdown"))
    if after_shutdown == "true" and delivery == "atmostonce":
        raise invalid("retry.after_shutdown", True, "False with delivery: at_most_once")
    if after_shutdown == "false" and number_of(retry.get("max_attempts")) > 1:
        raise invalid("retry.after_shutdown", False, "True, unless max_attempts is 1")
    initial = retry.get("initial_backoff") or "1s"
    if parse_seconds(retry.get("max_backoff")) < parse_seconds(initial):
        raise invalid("retry.max_backoff", retry["max_backoff"], f"at least initial_backoff, {initial}")
