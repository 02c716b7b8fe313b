"""The server's limits for single fields.

The rules must never refuse what the server accepts, so they pass values that they can't judge.
"""

import difflib
import math
import re
import reprlib
from collections.abc import Callable, Collection, Iterable
from datetime import date
from typing import Any

from .._wire import Json
from .delays import parse_seconds

# Raises a ValueError if the server would reject the value, which isn't None.
Rule = Callable[[str, Any], None]

_END_SECONDS = 253_402_300_800
_NUMBER = r"[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?"
_JOB_NAME = r"[\w.~:-]{1,128}"
_NAME = r"[\w.~-]{1,128}"
_CAUSE = (
    r"\s*(default|timeout|unknown|(connection|dns|tls)([_-]error)?|lease[_-]expired|work[_-]failed"
    r"|[345](\d\d|\dx|xx)|[345]\d\d\s*(-|\u2013|\.\.)\s*[345]\d\d)\s*"
)
_CALENDAR_INTERVAL = r"\s*(P(?=.*[1-9])(\d+[YMWD])+(T[0.HMS]+)?|\d+ *(month|year)s?)\s*"
_DAYS_AND_HOURS = r"\s*P[^T]*[1-9][^T]*T.*[1-9].*"
# Java also reads signs and decimal commas in ISO 8601.
_UNUSUAL_DURATION = r"[+-]?P.*[+,-].*|\+P.*"
_URL = r"https?://(?!https?://)[^/?#@]+([/?][^#]*)?"
_HEADER_NAME = (
    r"(?!(host|content-length|transfer-encoding|connection|upgrade|te|trailer|keep-alive|expect|idempotency-key"
    r"|traceparent|tracestate)$|proxy-|webhook-|scheduled-)[\w!#$%&'*+.^`|~-]{1,128}"
)
_HEADER_VALUE = r"(?![ \t])[\t -~\x80-\xff]{0,4096}(?<![ \t])"
_DESTINATION = ("url", "format", "headers", "routing_key")
_FAILURE_RULE = ("after", "include_output", "overdue_after", "repeat_interval")
_EXCLUSIONS = ("time_zone", "dates", "yearly", "weekdays", "hours", "periods", "rules")
_OAUTH = ("token_url", "client_id", "client_secret", "client_auth", "scope", "audience", "resource", "origin")
_SHORTENED = reprlib.Repr()
_SHORTENED.maxstring = 140


def invalid(field: str, value: object, expected: str) -> ValueError:
    return ValueError(f"{field} is {_SHORTENED.repr(value)}; expected {expected}")


def matches(pattern: str, value: object) -> bool:
    return isinstance(value, str) and re.fullmatch(pattern, value, re.ASCII | re.IGNORECASE | re.DOTALL) is not None


def number_of(value: Any) -> float:
    """Return NaN unless the value is a number, which may be quoted."""
    return float(str(value)) if matches(_NUMBER, str(value)) else math.nan


def keyword(value: object) -> str:
    """Ignore case and separators, as the server does."""
    return str(value).strip().lower().replace("_", "").replace("-", "")


def _rule(expected: str, accepts: Callable[[Any], bool]) -> Rule:
    def check(field: str, value: Any) -> None:
        if not accepts(value):
            raise invalid(field, value, expected)

    return check


def _choice(*words: str) -> Rule:
    return _rule(f"one of {', '.join(words)}", lambda value: keyword(value) in map(keyword, words))


def _is_text(value: object, limit: int) -> bool:
    """Count as the server does, which takes two characters for an emoji."""
    return matches(r"[^\0\ud800-\udfff]*", value) and len(str(value).encode("utf-16-le")) <= 2 * limit


def _text(limit: int) -> Rule:
    expected = f"a string of at most {limit} characters, without NUL and unpaired surrogates"
    return _rule(expected, lambda value: _is_text(value, limit))


def _word(limit: int) -> Rule:
    expected = f"a string of 1 to {limit} characters that isn't blank, without NUL and unpaired surrogates"
    return _rule(expected, lambda value: _is_text(value, limit) and not matches(r"\s*", value))


def _integer(low: int, high: int) -> Rule:
    expected = f"a whole number from {low} to {high}"
    return _rule(expected, lambda value: number_of(value).is_integer() and low <= number_of(value) <= high)


def _duration(low: str, high: str) -> Rule:
    def accepts(value: object) -> bool:
        length = parse_seconds(value)
        if math.isnan(length):
            return matches(_UNUSUAL_DURATION, value)
        is_whole = abs(length * 1000 - round(length * 1000)) < 0.001
        return is_whole and parse_seconds(low) <= round(length, 3) <= parse_seconds(high)

    return _rule(f"a duration from {low} to {high} in whole milliseconds, such as '1h30m'", accepts)


def _names(limit: int, expected: str, pattern: str) -> Rule:
    return _rule(
        f"a list of at most {limit} {expected}",
        lambda value: isinstance(value, list) and len(value) <= limit and all(matches(pattern, each) for each in value),
    )


def _is_time(value: object) -> bool:
    given = str(value).strip()
    if matches(_NUMBER, given):
        return 0 <= float(given) < _END_SECONDS
    day = re.match(r"[+-]?\d{4,}-\d\d-\d\d", given)
    if not day:
        return matches(r".*\d{4}.*", given)
    try:
        # With an offset, the last day of 1969 can be in range.
        return date.fromisoformat(day[0]) >= (date(1970, 1, 1) if given.endswith("Z") else date(1969, 12, 31))
    except ValueError:
        return False


def _interval(field: str, value: object) -> None:
    if matches(_DAYS_AND_HOURS, value):
        raise invalid(field, value, "either days or hours, such as 'P1D' or 'PT36H'")
    if not (math.isnan(parse_seconds(value)) and matches(_CALENDAR_INTERVAL, value)):
        _duration("1s", "3660d")(field, value)


def _causes(field: str, value: object) -> None:
    causes = value if isinstance(value, list) else [value]
    if len(causes) > 50:
        raise invalid(field, value, "at most 50 causes")
    for each in causes:
        statuses = re.findall(r"\d{3}", str(each))
        if not matches(_CAUSE, str(each)) or statuses != sorted(statuses):
            raise invalid(
                field,
                each,
                "a status from 300 to 599, a class or range of them, "
                "timeout, connection_error, dns_error, tls_error, unknown, lease_expired, work_failed or default",
            )


def _check_names(prefix: str, names: Iterable[str], allowed: Collection[str]) -> None:
    for name in names:
        if name not in allowed:
            expected = difflib.get_close_matches(name.lower(), allowed, cutoff=0.75) or sorted(allowed)
            raise ValueError(f"unknown field {_SHORTENED.repr(prefix + name)}; expected one of {', '.join(expected)}")


def _url(field: str, value: object) -> None:
    url = str(value).strip()
    has_illegal_character = re.search(r'[\s"<>\\^`{|}]', re.sub(r"\{secret:[\w.~-]+\}", "x", url))
    if len(url) > 2048 or not matches(_URL, url) or has_illegal_character:
        # The message may be logged, so it omits the parts that can hold credentials.
        shown = re.sub(r"(?s)^(\w+://)?.*@", r"\1...@", re.sub(r"(?s)\?.*", "?...", url))
        raise invalid(
            field, shown, "an http or https URL of at most 2048 characters, without credentials or a fragment"
        )


def _notification(field: str, value: object) -> None:
    if isinstance(value, dict):
        _check_names(f"{field}.", value, _DESTINATION + (_FAILURE_RULE if field == "on_failure" else ()))
    url = value.get("url") if value and isinstance(value, dict) else value
    if url is not None and str(url).strip() != "none":
        _url(field, url)


def _entries(field: str, value: object, limit: int) -> Json:
    if not isinstance(value, dict):
        raise ValueError(f"{field} has the type {type(value).__name__}; expected a dict")
    entries = {key: each for key, each in value.items() if each is not None}
    if len(entries) > limit:
        raise ValueError(f"{field} has {len(entries)} entries; expected at most {limit}")
    return entries


def _labels(field: str, value: object) -> None:
    for key, each in _entries(field, value, 32).items():
        if not matches(r"[\w./-]{1,63}", key):
            raise invalid(f"a key of {field}", key, "1 to 63 characters from A-Z a-z 0-9 . _ / -")
        _text(256)(f"{field}.{key}", each)


def _headers(field: str, value: object) -> None:
    for name, each in _entries(field, value, 64).items():
        if not matches(_HEADER_NAME, name):
            raise invalid(f"a name in {field}", name, "a valid header name that the server doesn't set itself")
        if not matches(_HEADER_VALUE, each):
            raise ValueError(f"{field}.{name} is invalid; expected at most 4096 trimmed, printable Latin-1 characters")


def _oauth(field: str, value: object) -> None:
    client = _entries(field, value, 100)
    _check_names(f"{field}.", client, _OAUTH)
    _url(f"{field}.token_url", client.get("token_url"))


def _retry(field: str, value: object) -> None:
    if not isinstance(value, dict):
        raise invalid(field, value, "a dict")
    check_fields(value, f"{field}.")


_GROUPS: dict[str, Rule] = {
    "id payload": lambda _field, _value: None,  # They are checked elsewhere.
    "type": _choice("one_time", "recurring"),
    "cron_dialect": _choice("unix", "quartz", "spring"),
    "after_outcome": _choice("completed", "failed", "any", "upstream_failed"),
    "dst_gap": _choice("run_after", "skip"),
    "dst_overlap": _choice("once", "twice"),
    "exclude_policy": _choice("skip", "next_day", "previous_day"),
    "misfire_policy": _choice("fire_all", "fire_last", "skip"),
    "overlap_policy": _choice("skip", "allow", "queue", "replace"),
    "triggered_runs": _choice("wait", "skip"),
    "unique_release": _choice("finished", "started", "failed"),
    "worker_absence": _choice("wait", "misfire"),
    "delivery": _choice("at_least_once", "at_most_once"),
    "webhook_body": _choice("envelope", "raw"),
    "completion": _choice("response", "callback"),
    "retry.jitter": _choice("full", "none", "true", "false"),
    "manual hold_key retry.until_next_execution retry.after_shutdown": _rule(
        "True or False", lambda value: matches("true|false", str(value))
    ),
    "timestamp anchor start_date last_date": _rule("a datetime or an RFC 3339 time from 1970 to 9999", _is_time),
    "handler": _rule("1 to 128 characters from A-Z a-z 0-9 . _ ~ - :", lambda value: matches(_JOB_NAME, value)),
    "queue signing_secret": _rule("1 to 128 characters from A-Z a-z 0-9 . _ ~ -", lambda value: matches(_NAME, value)),
    "name": _text(200),
    "description": _text(1024),
    "time_zone": _word(64),
    "cron_expression concurrency_key unique_key": _word(256),
    "oidc_audience": _word(1024),
    "rrule": _rule("a rule such as 'FREQ=DAILY'", lambda value: _is_text(value, 1024) and "FREQ" in value.upper()),
    "interval": _interval,
    "after": _names(1000, "job IDs", _JOB_NAME),
    "exclude_calendars": _names(16, "names of calendars", _NAME),
    "exclude": lambda field, value: _check_names(f"{field}.", _entries(field, value, 100), _EXCLUSIONS),
    "oauth2": _oauth,
    "labels": _labels,
    "priority": _integer(0, 9),
    "max_occurrences": _integer(1, 2**53),
    "pause_after_failures": _integer(1, 1000),
    "delay max_delay retry.max_age": _duration("0s", "3650d"),
    "fixed_delay unique_for": _duration("1s", "3650d"),
    "misfire_max_age": _duration("10s", "3650d"),
    "jitter": _duration("1ms", "24h"),
    "timeout": _duration("1ms", "1h"),
    "work_timeout": _duration("1s", "30d"),
    "heartbeat_timeout": _duration("5s", "24h"),
    "on_failure on_success": _notification,
    "webhook_url": _url,
    "webhook_method": _rule(
        "GET, POST, PUT, PATCH, DELETE or HEAD", lambda value: matches("GET|POST|PUT|PATCH|DELETE|HEAD", value)
    ),
    "webhook_headers": _headers,
    "payload_base64": _rule(
        "at most 262144 bytes in base64",
        lambda value: matches(r"[\w+/=\r\n-]*", value) and len(re.sub(r"[\s=]", "", value)) * 3 // 4 <= 1 << 18,
    ),
    "retry": _retry,
    "retry.give_up_after": _duration("1s", "365d"),
    "retry.max_attempts": _integer(1, 100),
    "retry.initial_backoff": _duration("0s", "24h"),
    "retry.max_backoff": _duration("0s", "30d"),
    "retry.multiplier": _rule("a number from 1 to 100", lambda value: 1 <= number_of(value) <= 100),
    "retry.on": _causes,
}
_RULES = {field: rule for fields, rule in _GROUPS.items() for field in fields.split()}
_NAMES = {
    "": {field for field in _RULES if "." not in field},
    "retry.": {field.removeprefix("retry.") for field in _RULES if "." in field},
}


def check_fields(fields: Json, prefix: str = "") -> None:
    """Raise a ValueError for the first invalid field of a JSON object."""
    _check_names(prefix, fields, _NAMES[prefix])
    for name, value in fields.items():
        if value is not None:
            _RULES[prefix + name](prefix + name, value)
