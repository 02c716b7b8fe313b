"""The API's forms of JSON, durations, times and paths."""

import json
import math
import re
import time
from contextlib import suppress
from datetime import datetime, timedelta
from decimal import Decimal
from email.utils import parsedate_to_datetime
from typing import Any, TypeAlias
from urllib.parse import quote

Json: TypeAlias = dict[str, Any]
Duration: TypeAlias = timedelta | float | str
"""A `timedelta`, a number of seconds, or text such as `10m` or `PT1H`."""

_ISO_DURATION = re.compile(r"(-?)P(?=.)(?:(-?\d+)D)?(?:T(?=.)(?:(-?\d+)H)?(?:(-?\d+)M)?(?:(-?\d+(?:\.\d+)?)S)?)?")
_SHORT_PART = r"(\d+(?:\.\d+)?)(ms|s|m|h|d)"
_UNIT_SECONDS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400}


def parse_iso_duration(text: str) -> timedelta:
    match = _ISO_DURATION.fullmatch(text)
    if not match:
        raise ValueError(f"{text!r} is not an ISO 8601 duration")
    days, hours, minutes, rest = (Decimal(part or 0) for part in match.groups()[1:])
    micros = int((((days * 24 + hours) * 60 + minutes) * 60 + rest) * 1_000_000)
    return timedelta(microseconds=-micros if match[1] else micros)


def iso_duration(value: timedelta) -> str:
    whole, micros = divmod(abs(value) // timedelta(microseconds=1), 1_000_000)
    return f"{'-' if value.days < 0 else ''}PT{whole}{f'.{micros:06}'.rstrip('0').rstrip('.')}S"


def seconds(name: str, value: Duration) -> float:
    """Convert a duration that this process has to measure."""
    if isinstance(value, timedelta):
        return value.total_seconds()
    if isinstance(value, str):
        if _ISO_DURATION.fullmatch(value):
            return parse_iso_duration(value).total_seconds()
        if re.fullmatch(f"-?(?:{_SHORT_PART})+", value):
            total = sum(float(count) * _UNIT_SECONDS[unit] for count, unit in re.findall(_SHORT_PART, value))
            return -total if value.startswith("-") else total
    elif isinstance(value, int | float) and not isinstance(value, bool) and math.isfinite(value):
        return value
    raise ValueError(f"{name} is {value!r}; expected a timedelta, a number of seconds, or text such as '1m30s'")


def duration_text(name: str, value: Duration) -> str:
    """Convert a duration for the server, which reads more forms of text than `seconds` does."""
    return value if isinstance(value, str) else iso_duration(timedelta(milliseconds=round(seconds(name, value) * 1000)))


def delay_text(name: str, value: Duration, minimum: float = 0) -> str:
    """Convert a delay. A computed one can be fractional, or have passed already."""
    try:
        return duration_text(name, max(minimum, seconds(name, value)))
    except ValueError:
        return duration_text(name, value)


def without_header_forms(delay: Duration) -> Duration:
    """Convert the text of a `Retry-After` header to seconds."""
    if isinstance(delay, str):
        if re.fullmatch(r"\d+(\.\d+)?", delay.strip()):
            return float(delay)
        with suppress(ValueError):
            return parsedate_to_datetime(delay).timestamp() - time.time()
    return delay


def time_text(name: str, value: datetime) -> str:
    if value.utcoffset() is None:
        raise ValueError(f"{name} is the naive datetime {value}; expected one with a time zone")
    return value.isoformat(timespec="milliseconds")


def _request_value(value: object) -> str:
    if isinstance(value, datetime):
        return time_text("a field", value)
    if isinstance(value, timedelta):
        return duration_text("a field", value)
    raise TypeError(f"the request has a value of the type {type(value).__name__}; expected JSON values")


_ENCODER = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":"), default=_request_value)


def dumps(value: object) -> bytes:
    # An unpaired surrogate, as in an undecodable file name, becomes its JSON escape.
    return _ENCODER.encode(value).encode(errors="backslashreplace")


def printable(text: str) -> str:
    return text.encode(errors="backslashreplace").decode()


def present(**fields: object) -> Json:
    """Return the fields that aren't None."""
    return {name: value for name, value in fields.items() if value is not None}


def route(*segments: str) -> str:
    """Build a path in which no ID can address another resource."""
    for segment in segments:
        if not isinstance(segment, str) or segment in ("", ".", ".."):
            raise ValueError(f"{segment!r} is not a valid ID or name; expected a string such as 'report-1'")
    return "".join("/" + quote(segment, safe="") for segment in segments)
