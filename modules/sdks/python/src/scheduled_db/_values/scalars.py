"""Converts the values that have no parts."""

import base64
import math
import reprlib
import sys
from collections.abc import Callable
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from pathlib import Path, PurePath, PurePosixPath
from types import NoneType
from typing import Any
from uuid import UUID

from .._errors import ConversionError
from .._wire import iso_duration, parse_iso_duration

# The types of which every value is JSON. A float can be infinite.
JSON_TYPES = frozenset((str, int, bool, NoneType))
TEXT_FORMS: dict[type, tuple[Callable[[Any], str], Callable[[str], Any]]] = {
    UUID: (str, UUID),
    Decimal: (str, Decimal),
    datetime: (datetime.isoformat, datetime.fromisoformat),
    date: (date.isoformat, date.fromisoformat),
    time: (time.isoformat, time.fromisoformat),
    timedelta: (iso_duration, parse_iso_duration),
    bytes: (lambda data: base64.b64encode(data).decode(), lambda text: base64.b64decode(text, validate=True)),
    **{kind: (str, kind) for kind in (Path, PurePath, PurePosixPath)},
}


def mismatch(value: object, expected: Any, path: str) -> ConversionError:
    name = expected.__name__ if isinstance(expected, type) else expected
    return ConversionError(f"{path} is {reprlib.repr(value)} ({type(value).__name__}); expected {name}")


def is_text(value: object) -> bool:
    """Recognize strings, and Django's lazy translations."""
    return isinstance(value, str) or (
        type(value).__module__ == "django.utils.functional" and hasattr(value, "casefold")
    )


def write_primitive(value: Any, kind: type, path: str) -> Any:
    if kind is str and not issubclass(type(value), str) and is_text(value):
        return str(value)
    data = _primitive(value, kind, path)
    if kind is float and data != value:
        raise mismatch(value, "a float, or an integer that a float holds exactly", path)
    return data


def read_primitive(data: Any, kind: type, path: str) -> Any:
    return int(data) if kind is int and isinstance(data, float) and data.is_integer() else _primitive(data, kind, path)


def _primitive(value: Any, kind: type, path: str) -> Any:
    if not isinstance(value, (int, float) if kind is float else kind) or isinstance(value, bool) != (kind is bool):
        raise mismatch(value, kind, path)
    if kind is float and isinstance(value, int | float):
        if abs(value) > sys.float_info.max or math.isnan(value):
            raise mismatch(value, "a finite number", path)
        return float(value)
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, str):
        return str.__str__(value)  # `str` would keep a subclass such as Django's SafeString.
    return int(value) if kind is int and isinstance(value, int) else value


def write_text(value: Any, kind: type, path: str) -> str:
    if not isinstance(value, kind):
        raise mismatch(value, kind, path)
    if isinstance(value, time) and value.tzinfo and value.utcoffset() is None:
        raise mismatch(value, "a time with a fixed offset or without a zone", path)
    text = TEXT_FORMS[kind][0](value)
    if type(value) is not kind:
        # A subclass can hold more than the text, as a `datetime` does for `date`.
        copy = read_text(text, kind, path)
        if isinstance(copy, datetime) and isinstance(value, datetime):  # A repeated hour never equals a fixed offset.
            copy = copy.replace(tzinfo=value.tzinfo, fold=value.fold)
        if value != copy:
            raise mismatch(value, kind, path)
    return text


def read_text(data: Any, kind: type, path: str) -> Any:
    if isinstance(data, str) or (kind is Decimal and type(data) in (int, float)):
        try:
            return TEXT_FORMS[kind][1](str(data))
        except (ValueError, ArithmeticError):
            pass
    raise mismatch(data, kind, path)
