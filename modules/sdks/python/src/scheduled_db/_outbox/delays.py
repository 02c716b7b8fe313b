"""Reads a duration in every form that the server accepts: to check it, and because a row has a time for a delay."""

import math
import re

from .._wire import Duration, seconds

_MAX_SECONDS = 3653 * 86400
_UNIT_SECONDS = {
    "w|weeks?": 604800,
    "d|days?": 86400,
    "h|hrs?|hours?": 3600,
    "m|mins?|minutes?": 60,
    "s|secs?|seconds?": 1,
    "ms|msecs?|millis|milliseconds?": 0.001,
}
_NUMBER = r"(\d{1,9}(?:\.\d{1,9})?)"
# Each form has one group per unit. "5M" could mean months.
_FORMS = (
    r"(?!\d+ *(?-i:M)$)" + "".join(rf"(?:{_NUMBER} *(?:{unit})(?: *(?:,|and )? *(?=\d))?)?" for unit in _UNIT_SECONDS),
    rf"P(?:{_NUMBER}W)?(?:{_NUMBER}D)?(?:T(?:{_NUMBER}H)?(?:{_NUMBER}M)?(?:{_NUMBER}S)?)?()",
    r"()(?:(\d{1,7})(?:\.| days?, ))?(\d{1,2}):([0-5]\d):([0-5]\d(?:\.\d{1,9})?)()",
)


def delay_seconds(name: str, value: Duration) -> float:
    length = _parse(name, value)
    if not 0 <= length <= _MAX_SECONDS:
        raise ValueError(f"{name} is {value!r}; expected 0 to 10 years")
    return length


def parse_seconds(value: object) -> float:
    """Return NaN unless the value is text in one of the forms."""
    for form in _FORMS if isinstance(value, str) else ():
        if (match := re.fullmatch(form, str(value).strip(), re.IGNORECASE)) and any(match.groups()):
            parts = zip(match.groups(), _UNIT_SECONDS.values(), strict=True)
            return sum(float(count or 0) * unit for count, unit in parts)
    return math.nan


def _parse(name: str, value: Duration) -> float:
    try:
        return seconds(name, value)
    except ValueError:
        if math.isnan(length := parse_seconds(value)):
            raise
        return length
