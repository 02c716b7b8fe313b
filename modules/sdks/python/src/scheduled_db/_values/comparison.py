"""Compares a value with what its reader would get."""

import dataclasses
from collections import deque
from collections.abc import Hashable, Mapping, Sequence, Set
from datetime import date
from decimal import Decimal
from typing import Any

from .hints import class_of
from .sets import builtin_type


def parts_of(value: Any) -> Mapping[Any, Any] | None:
    """Return a value's fields by name or its items by index, or None if it has neither."""
    if hasattr(type(value), "model_fields"):
        return {name: getattr(value, name, None) for name in type(value).model_fields} | (value.model_extra or {})
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name, None) for field in dataclasses.fields(value)}
    if isinstance(value, list | tuple | deque):
        return dict(enumerate(value))
    return value if isinstance(value, Mapping) else None


def is_same(first: Any, second: Any) -> bool:
    """Return whether two values are equal and have the same types throughout. A time zone counts as its offset."""
    if first is second:
        return True
    if type(first) is not type(second) and class_of(builtin_type(first)) is not class_of(builtin_type(second)):
        return False
    if isinstance(first, float | Decimal | date):
        return str(first) == str(second)
    if isinstance(first, set | frozenset):
        return is_same(sorted(first, key=repr), sorted(second, key=repr))
    if (ours := parts_of(first)) is None or (theirs := parts_of(second)) is None:
        return bool(first == second)
    return len(ours) == len(theirs) and all(map(is_same, (*ours, *ours.values()), (*theirs, *theirs.values())))


def is_interchangeable(read: Any, meant: Any) -> bool:
    """Compare two readings of untagged JSON. Text can replace what it spells, and one collection another."""
    if read == meant or repr(read) == repr(meant):
        return True
    if isinstance(read, str):
        return not isinstance(meant, bytes)
    if type(read) not in (list, tuple):
        return False
    if isinstance(meant, Set) and not all(isinstance(item, str) for item in read):
        return all(isinstance(item, Hashable) and item in meant for item in read)
    return isinstance(meant, Sequence | Set) and all(map(is_interchangeable, read, meant))
