"""Converts unions. The reader takes the first member that fits, so the writer tags a value that it would misread.

A class can gain a field with a default between the writing and the reading, and then fit the JSON of another member.
The writer tags the values of such a class, and the reader rejects untagged JSON that either could have written.
"""

import reprlib
import types
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from datetime import datetime
from typing import Any, Protocol, get_args

from .._errors import ConversionError
from .comparison import is_interchangeable, is_same
from .defaults import declared_fields, is_optional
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
    tags_subsets: bool
    reader_has_defaults: bool
    ignores_unknown: bool
    may_ignore: Callable[[Any, str], bool] | None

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
        member, read = _read(conversion, value, hint, path)
        if rival := next(_rivals(conversion, value, member, members, path), None):
            raise ConversionError(
                f"{path} is {reprlib.repr(value)}, which fits both {name_of(member)} and {name_of(rival)}; "
                "expected the classes that it was stored with, or a Literal field that tells them apart"
            )
        return read
    member, data = _best_member(conversion, value, hint, path)
    if conversion.tags and _is_fragile(conversion, data, member, _members(data, hint), path):
        forms: Iterable[Any] = [tagged(name_of(member), data)]
    else:
        forms = _forms(conversion, value, member, data, path)
    for form in forms:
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
    elif conversion.ignores_unknown or conversion.may_ignore:
        with suppress(ConversionError):
            member, read = _read(conversion.reader, data, hint, path)
            if conversion.may_ignore and _lacks_fields(data, member):
                # Senders write all fields of a record, so the data may be from another one that has gained a field.
                for other in members:
                    is_narrower = _is_complete(data, other) and len(_fields(other)) < len(data)
                    if is_narrower and _fits(conversion, data, other, path):
                        return other, conversion.convert(data, other, path)
            return member, read
        members.sort(key=lambda each: (_lacks_fields(data, each), -_known_fields(data, each)))
    for member in members:
        try:
            return member, conversion.convert(data, member, path)
        except ConversionError as error:
            problem = problem or error
    raise mismatch(data, hint, path) from problem


def _fields(member: Any) -> dict[str, Any]:
    """Return the fields of a class that rejects unknown ones. Adding one doesn't widen what other classes read."""
    kind = class_of(member)
    is_open = hasattr(kind, "model_fields") and kind.model_config.get("extra") != "forbid"
    return {} if is_open else declared_fields(kind)


def _is_complete(data: Any, member: Any) -> bool:
    return type(data) is dict and not is_tagged(data) and set() < _fields(member).keys() <= data.keys()


def _lacks_fields(data: Any, member: Any) -> bool:
    """Return whether data is too small for this version of a record. A model may omit its unset fields."""
    return bool(_fields(member)) and not hasattr(member, "model_fields") and not _is_complete(data, member)


def _fits(conversion: Converter, data: Any, member: Any, path: str) -> bool:
    try:
        conversion.convert(data, member, path)
    except ConversionError:
        return False
    return True


def _shadowed(reader: Converter, data: Any, member: Any, members: list[Any], path: str) -> Iterator[Any]:
    """Yield the later members whose JSON a member reads only thanks to a field that has a default."""
    own = _fields(member)
    for other in members[members.index(member) + 1 :]:
        if _is_complete(data, other) and any(is_optional(own[name]) for name in own.keys() & _fields(other)):
            shared = {name: data[name] for name in _fields(other)}
            if _fits(reader, shared, other, path) and _fits(reader, shared, member, path):
                yield other


def _is_fragile(writer: Converter, data: Any, member: Any, members: list[Any], path: str) -> bool:
    """Return whether code that lacks a defaulted field of the member would take its JSON for another member's."""
    if type(data) is not dict or not any(is_optional(each) for name, each in _fields(member).items() if name in data):
        return False
    larger = (each for each in members if each is not member and data.keys() < _fields(each).keys())
    if writer.tags_subsets and any(_fits(writer.reader, data, each, path) for each in larger):
        return True
    return any(_shadowed(writer.reader, data, member, members, path))


def _rivals(conversion: Converter, data: Any, member: Any, members: list[Any], path: str) -> Iterator[Any]:
    """Yield the members that another version of the application could have meant, instead of the one that reads."""
    if not _fields(member) or type(data) is not dict or is_tagged(data):
        return
    if data.keys() <= _fields(member).keys():
        exact = [each for each in members if each is member or _fields(each).keys() == data.keys()]
        yield from _shadowed(conversion.reader, data, member, exact, path)
    elif not _fits(conversion.reader, data, member, path):
        later = members[members.index(member) + 1 :]
        yield from (each for each in later if _is_complete(data, each) and _fits(conversion, data, each, path))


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
    if conversion.reader_has_defaults:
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
