"""Converts unions. The reader takes the first member that fits, so the writer tags a value that it would misread."""

import reprlib
import types
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from typing import Any, Protocol, get_args

from .._errors import ConversionError
from .comparison import is_interchangeable, is_same
from .hints import class_of, name_of
from .scalars import JSON_TYPES, mismatch
from .sets import builtin_type
from .untyped import TAG, is_tagged, tagged

# `datetime` also reads a date.
_READ_LAST = (datetime,)


class Converter(Protocol):
    """The part of a `Conversion` that converts a union's members."""

    to_json: bool
    tags: bool
    reader_has_defaults: bool
    omits_defaults: bool
    ignores_unknown: bool

    @property
    def reader(self) -> "Converter": ...

    def with_defaults(self) -> "Converter": ...

    def convert(self, value: Any, hint: Any, path: str) -> Any: ...


def convert(conversion: Converter, value: Any, hint: Any, path: str) -> Any:
    if type(value) in JSON_TYPES and type(value) in get_args(hint):
        return value
    members = _members(value, hint)
    if len(members) == 1:
        converted = conversion.convert(value, members[0], path)
        is_misread = conversion.tags and converted is None and value is not None  # An enum's value can be None.
        return tagged(name_of(members[0]), None) if is_misread else converted
    if not conversion.to_json:
        return _read(conversion, value, hint, path)[1]
    member, data = _best_member(conversion, value, hint, path)
    for form in _forms(conversion, value, member, data, path):
        chosen, read = _read(conversion.reader, form, hint, path)
        is_alike = is_same if conversion.tags else is_interchangeable
        if chosen is member or is_alike(read, conversion.reader.convert(data, member, path)):
            return form
    raise ConversionError(
        f"{path} would be read as {reprlib.repr(read)}, because members of {hint} have the same JSON; "
        "use only one of them, or classes with a Literal field that tells them apart"
    )


def _read(conversion: Converter, data: Any, hint: Any, path: str) -> tuple[Any, Any]:
    """Return the member that reads the data, and its value."""
    if data is None and types.NoneType in get_args(hint):
        return types.NoneType, None
    members, problem = _members(data, hint), None
    if is_tagged(data) and (named := [each for each in members if name_of(each) == data[TAG]]):
        # With pairs as its content, the tag belongs to the dictionary itself.
        has_pairs = data[TAG] == "dict" and isinstance(data["value"], list)
        members, data = named, data if has_pairs else data["value"]
    elif conversion.ignores_unknown:
        with suppress(ConversionError):
            return _read(conversion.reader, data, hint, path)
        members.sort(key=lambda each: -_known_fields(data, each))
    for member in members:
        try:
            return member, conversion.convert(data, member, path)
        except ConversionError as error:
            problem = problem or error
    raise mismatch(data, hint, path) from problem


def _best_member(conversion: Converter, value: Any, hint: Any, path: str) -> tuple[Any, Any]:
    """Return the member that preserves a value, or else the first that accepts it, with the value's JSON."""
    first = problem = None
    for member in _members(value, hint):
        try:
            data = conversion.convert(value, member, path)
        except ConversionError as error:
            problem = error if type(value) is member else problem
            continue
        if not conversion.tags or is_same(value, conversion.reader.convert(data, member, path)):
            return member, data
        first = first or (member, data)
    if not first:
        raise problem or mismatch(value, hint, path)
    return first


def _forms(conversion: Converter, value: Any, member: Any, data: Any, path: str) -> Iterator[Any]:
    """Yield ever more explicit JSON. Omitted fields return one by one, because older code lacks the last ones."""
    yield data
    if conversion.omits_defaults or conversion.reader_has_defaults:
        with suppress(ConversionError):
            whole = conversion.with_defaults().convert(value, member, path)
            if isinstance(whole, dict) and data.keys() < whole.keys():
                yield from (dict(list(whole.items())[:count]) | data for count in range(1, len(whole) + 1))
            yield whole
    if conversion.tags:
        yield tagged(name_of(member), data)


def _members(value: object, union: Any) -> list[Any]:
    members = [member for member in get_args(union) if member is not types.NoneType]
    if len(members) > 1:
        own = builtin_type(value)
        members.sort(key=lambda each: (own is not class_of(each), class_of(each) in _READ_LAST))
    return members


def _known_fields(data: object, hint: Any) -> int:
    if isinstance(data, list) and get_args(hint):
        return sum(_known_fields(item, get_args(hint)[0]) for item in data)
    names: Any = getattr(hint, "__dataclass_fields__", None) or getattr(hint, "__annotations__", ())
    return sum(name in names for name in data) if isinstance(data, dict) else 0
