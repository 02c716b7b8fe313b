"""Converts values to and from JSON. Only type hints choose classes; the data never does."""

import base64
import dataclasses
import functools
import inspect
import json
import math
import reprlib
import sys
import types
import typing
from collections import abc, deque
from collections.abc import Callable
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from pathlib import Path, PurePath, PurePosixPath
from typing import Any, get_args, get_origin
from uuid import UUID

from . import _models
from ._errors import ConversionError
from ._sets import builtin_type, stable_frozenset, stable_set
from ._wire import iso_duration, parse_iso_duration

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
_COLLECTIONS: dict[Any, Callable[[Any], Any]] = {
    **{kind: kind for kind in (list, tuple, deque)},
    frozenset: stable_frozenset,
    **dict.fromkeys((abc.Sequence, abc.MutableSequence, abc.Collection, abc.Iterable), list),
    **dict.fromkeys((set, abc.Set, abc.MutableSet), stable_set),
}
_WRAPPERS = (typing.Annotated, typing.Required, typing.NotRequired, typing.Final)


def encode(
    value: object, hint: Any, subject: str, *, reader_has_defaults: bool = False, omits_defaults: bool = False
) -> Any:
    """Return a JSON copy of a value that `decode` can read. Errors begin with `subject`."""
    try:
        conversion = _Conversion(to_json=True, reader_has_defaults=reader_has_defaults, omits_defaults=omits_defaults)
        return conversion.convert(value, hint, subject)
    except RecursionError:
        raise ConversionError(f"{subject} contains itself, or is nested too deeply") from None


def decode(data: object, hint: Any, subject: str) -> Any:
    return _DECODING.convert(data, hint, subject)


def decode_stored(data: object, hint: Any, subject: str) -> Any:
    """Like `decode`, but ignore unknown fields, which newer code may have stored before a rollback."""
    return _Conversion(to_json=False, ignores_unknown=True).convert(data, hint, subject)


def signature_of(function: Callable[..., Any]) -> inspect.Signature:
    if sys.version_info >= (3, 14):
        from annotationlib import Format

        return inspect.signature(function, annotation_format=Format.FORWARDREF)
    return inspect.signature(function)


def resolve(function: Callable[..., Any], annotation: Any) -> Any:
    """Evaluate one annotation of a function. Its others may use names that only type checkers import."""
    if annotation is inspect.Signature.empty:
        return Any
    while isinstance(function, functools.partial):
        function = function.func
    function = inspect.unwrap(function)
    names = getattr(function, "__globals__", None) or getattr(inspect.getmodule(function), "__dict__", {})
    variables = {each.__name__: each for each in getattr(function, "__type_params__", ())}
    try:
        holder = types.SimpleNamespace(__annotations__={"hint": annotation})
        return typing.get_type_hints(holder, names, variables)["hint"]
    except NameError as error:
        raise _unresolved(function, error) from None


def result_hint(function: Callable[..., Any]) -> Any:
    if isinstance(function, type):
        return function
    try:
        annotation = signature_of(function).return_annotation
    except ValueError:  # Some built-in functions have no signature.
        return Any
    hint = resolve(function, annotation)
    return get_args(hint)[-1] if get_origin(hint) in (abc.Awaitable, abc.Coroutine) else hint


def _unresolved(owner: object, error: NameError) -> ConversionError:
    name = getattr(owner, "__qualname__", owner)
    return ConversionError(f"a type hint of {name} can't be read: {error}; import it outside of TYPE_CHECKING")


def _mismatch(value: object, expected: Any, path: str) -> ConversionError:
    name = expected.__name__ if isinstance(expected, type) else expected
    return ConversionError(f"{path} is {reprlib.repr(value)} ({type(value).__name__}); expected {name}")


def _substitute(hint: Any, variables: dict[Any, Any]) -> Any:
    if isinstance(hint, typing.TypeVar):
        return variables.get(hint, Any)
    if variables and get_origin(hint) and getattr(hint, "__parameters__", ()):
        return hint[tuple(variables.get(each, Any) for each in hint.__parameters__)]
    return hint


@functools.lru_cache(maxsize=1024)
def _fields_of(kind: Any, arguments: tuple[Any, ...]) -> dict[str, Any]:
    own = {each.__name__: each for each in (kind, *getattr(kind, "__type_params__", ()))}
    try:
        hints = typing.get_type_hints(kind, localns=own)
    except NameError as error:
        raise _unresolved(kind, error) from None
    variables = dict(zip(getattr(kind, "__parameters__", ()), arguments, strict=False))
    names: Any = getattr(kind, "_fields", hints)
    if dataclasses.is_dataclass(kind):
        names = [field.name for field in dataclasses.fields(kind)]
    return {name: _substitute(hints.get(name, Any), variables) for name in names}


@functools.lru_cache(maxsize=1024)
def _required_keys(kind: Any) -> frozenset[str]:
    # `__required_keys__` overlooks NotRequired in postponed annotations.
    hints = typing.get_type_hints(kind, localns={kind.__name__: kind}, include_extras=True)
    return frozenset(key for key in kind.__required_keys__ if get_origin(hints[key]) is not typing.NotRequired)


@dataclasses.dataclass(kw_only=True)
class _Conversion:
    """One direction. Both share their walk through the hints, so that they accept the same shapes."""

    to_json: bool
    reader_has_defaults: bool = False
    omits_defaults: bool = False
    ignores_unknown: bool = False

    def convert(self, value: Any, hint: Any, path: str) -> Any:
        if hint is Any or hint is object or isinstance(hint, typing.TypeVar | typing.ForwardRef):
            return self._untyped(value, path) if self.to_json else value
        if hint in (str, int, float, bool, None, types.NoneType):
            return self._primitive(value, hint or types.NoneType, path)
        kind, arguments = get_origin(hint) or hint, get_args(hint)
        if kind in _WRAPPERS:
            return self.convert(value, arguments[0], path)
        if isinstance(kind, typing.NewType):
            return self.convert(value, kind.__supertype__, path)
        if type(kind).__name__ == "TypeAliasType":
            variables = dict(zip(kind.__type_params__, arguments, strict=False))
            return self.convert(value, _substitute(kind.__value__, variables), path)
        if kind in (typing.Union, types.UnionType):
            return self._union(value, hint, path)
        if kind is typing.Literal:
            return self._literal(value, arguments, path)
        if kind in TEXT_FORMS:
            return self._text(value, kind, path)
        if kind in _COLLECTIONS:
            return self._collection(value, kind, arguments, path)
        if kind in (dict, abc.Mapping, abc.MutableMapping):
            return self._mapping(value, arguments or (str, Any), path)
        if isinstance(kind, type) and issubclass(kind, Enum):
            return self._enum(value, kind, path)
        if hasattr(kind, "__get_pydantic_core_schema__") and "pydantic" in sys.modules:
            return self._model(value, kind, path)
        if dataclasses.is_dataclass(kind) or hasattr(kind, "__required_keys__") or hasattr(kind, "_field_defaults"):
            return self._record(value, kind, arguments, path)
        name = getattr(kind, "__name__", kind)
        raise ConversionError(f"{path} has the type {name}, which has no JSON form; use an ID or a dataclass")

    def _untyped(self, value: Any, path: str) -> Any:
        if isinstance(value, list | tuple):
            return [self._untyped(item, f"{path}[{index}]") for index, item in enumerate(value)]
        if isinstance(value, dict):
            return self._mapping(value, (str, Any), path)
        for kind in (types.NoneType, str, bool, int, float):
            if isinstance(value, kind):
                return self._primitive(value, kind, path)
        raise _mismatch(value, "a JSON value, or a type hint that says how to read it", path)

    def _primitive(self, value: Any, kind: type, path: str) -> Any:
        if kind is str and type(value).__module__ == "django.utils.functional" and hasattr(value, "casefold"):
            return str(value)  # A lazy translation.
        if kind is int and not self.to_json and isinstance(value, float) and value.is_integer():
            return int(value)
        if not isinstance(value, (int, float) if kind is float else kind) or isinstance(value, bool) != (kind is bool):
            raise _mismatch(value, kind, path)
        if kind is float and isinstance(value, int | float):
            if abs(value) > sys.float_info.max or math.isnan(value):
                raise _mismatch(value, "a finite number", path)
            return float(value)
        return value.value if isinstance(value, Enum) else value

    def _union(self, value: Any, hint: Any, path: str) -> Any:
        if value is None and types.NoneType in get_args(hint):
            return None
        members = [member for member in get_args(hint) if member is not types.NoneType]
        if len(members) == 1:
            return self.convert(value, members[0], path)
        if isinstance(value, abc.Iterator):  # A member that doesn't fit would consume it.
            value = list(value)
        # `datetime` is last, because it also reads a date.
        members.sort(key=lambda each: (builtin_type(value) not in (each, get_origin(each)), each is datetime))
        if self.ignores_unknown:
            with suppress(ConversionError):
                return decode(value, hint, path)
            members.sort(key=lambda each: -_known_fields(value, each))
        for member in members:
            try:
                converted = self.convert(value, member, path)
            except ConversionError:
                continue
            # A function that takes `str | Path` treats both alike, whereas `Refund | Charge` must stay apart.
            if self.to_json and not (str in members and isinstance(converted, str)):
                read, meant = decode(converted, hint, path), decode(converted, member, path)
                if not _is_alike(read, meant):
                    if self.omits_defaults:
                        return dataclasses.replace(self, omits_defaults=False).convert(value, hint, path)
                    raise ConversionError(
                        f"{path} would be read as {reprlib.repr(read)}, because members of {hint} have the same JSON; "
                        "tell them apart with a Literal field"
                    )
            return converted
        raise _mismatch(value, hint, path)

    def _literal(self, value: Any, choices: tuple[Any, ...], path: str) -> Any:
        for choice in choices:
            data = encode(choice, type(choice), path)
            given, converted = (choice, data) if self.to_json else (data, choice)
            if value == given and isinstance(value, bool) == isinstance(given, bool):
                return converted
        raise _mismatch(value, f"one of {list(choices)}", path)

    def _text(self, value: Any, kind: type, path: str) -> Any:
        write, read = TEXT_FORMS[kind]
        if self.to_json:
            if isinstance(value, kind) and not (kind is date and isinstance(value, datetime)):
                return write(value)
        elif isinstance(value, str) or (kind is Decimal and type(value) in (int, float)):
            try:
                return read(str(value))
            except (ValueError, ArithmeticError):
                pass
        raise _mismatch(value, kind, path)

    def _collection(self, value: Any, kind: Any, arguments: tuple[Any, ...], path: str) -> Any:
        if isinstance(value, str | bytes | abc.Mapping) or not isinstance(value, abc.Iterable):
            raise _mismatch(value, kind, path)
        items = list(value)
        is_fixed = kind is tuple and arguments and arguments[-1] is not ...
        hints = arguments if is_fixed else (arguments[:1] or (Any,)) * len(items)
        if len(hints) != len(items):
            raise _mismatch(value, f"{len(hints)} items", path)
        items = [self.convert(item, hints[index], f"{path}[{index}]") for index, item in enumerate(items)]
        if not self.to_json:
            return _COLLECTIONS[kind](items)
        # A repeated request must have the same content, whatever the hash seed of its process.
        return sorted(items, key=repr) if isinstance(value, set | frozenset) else items

    def _mapping(self, value: Any, hints: tuple[Any, ...], path: str) -> Any:
        if not isinstance(value, abc.Mapping):
            raise _mismatch(value, dict, path)
        return {
            self._key(key, hints[0], f"a key of {path}"): self.convert(item, hints[1], f"{path}[{key!r}]")
            for key, item in value.items()
        }

    def _key(self, key: Any, hint: Any, path: str) -> Any:
        if self.to_json:
            data = self.convert(key, hint, path)
            text = data if isinstance(data, str) else json.dumps(data)
            if hint is not str and _DECODING._key(text, hint, path) != key:
                raise _mismatch(key, "a string, or a type hint with one type of key", path)
            return text
        try:
            return self.convert(key, hint, path)
        except ConversionError as error:
            try:
                return self.convert(json.loads(key), hint, path)
            except ValueError:
                raise error from None

    def _enum(self, value: Any, kind: type[Enum], path: str) -> Any:
        try:
            member = kind(tuple(value) if isinstance(value, list) else value)
        except ValueError:
            raise _mismatch(value, f"one of {[each.value for each in kind]}", path) from None
        return self._untyped(member.value, path) if self.to_json else member

    def _model(self, value: Any, kind: Any, path: str) -> Any:
        try:
            if not self.to_json:
                return _models.read(value, kind)
            # A subclass would lose its own fields.
            if hasattr(kind, "model_fields") and not (
                isinstance(value, kind) and type(value).model_fields.keys() == kind.model_fields.keys()
            ):
                raise _mismatch(value, kind, path)
            return _models.write(value, kind, reader_has_defaults=self.reader_has_defaults)
        except ValueError as error:
            raise ConversionError(f"{path} is not a valid {kind.__name__}: {error}") from None

    def _record(self, value: Any, kind: Any, arguments: tuple[Any, ...], path: str) -> Any:
        hints = _fields_of(kind, arguments)
        is_dict = issubclass(kind, dict)
        if self.to_json and not is_dict:
            # A subclass would lose its own fields.
            if type(value) is not kind:
                raise _mismatch(value, kind, path)
            value = {name: getattr(value, name) for name in hints}
            if self.omits_defaults:
                value = {name: item for name, item in value.items() if not _is_default(kind, name, hints[name], item)}
        if not isinstance(value, dict):
            raise _mismatch(value, kind, path)
        if self.ignores_unknown and (known := {name: item for name, item in value.items() if name in hints}):
            value = known
        if unknown := [name for name in value if name not in hints]:
            raise ConversionError(f"{path} has the unknown field {unknown[0]!r}; expected {', '.join(hints)}")
        if is_dict and (missing := _required_keys(kind) - value.keys()):
            raise ConversionError(f"{path} lacks the field {min(missing)!r}")
        fields = {name: self.convert(item, hints[name], f"{path}.{name}") for name, item in value.items()}
        return fields if self.to_json or is_dict else _construct(kind, fields, path)


def _known_fields(data: object, hint: Any) -> int:
    if isinstance(data, list) and get_args(hint):
        return sum(_known_fields(item, get_args(hint)[0]) for item in data)
    names: Any = getattr(hint, "__dataclass_fields__", None) or getattr(hint, "__annotations__", ())
    return sum(name in names for name in data) if isinstance(data, dict) else 0


def _is_default(kind: Any, name: str, hint: Any, value: object) -> bool:
    """Return whether a field has a constant default value. The tag of a union's member is always written."""
    default = getattr(kind, "_field_defaults", {}).get(name, dataclasses.MISSING)
    if (field := getattr(kind, "__dataclass_fields__", {}).get(name)) and field.init:
        default = field.default_factory() if field.default_factory in (list, dict, set, tuple) else field.default
    is_tag = get_origin(hint) is typing.Literal and len(get_args(hint)) == 1
    # A default such as `date.today()` or `uuid4()` differs between processes.
    is_constant = isinstance(default, str | int | float | Decimal | timedelta | Enum) or default in (
        None,
        (),
        [],
        {},
        set(),
    )
    return is_constant and not is_tag and value == default and repr(value) == repr(default)


def _is_alike(read: Any, meant: Any) -> bool:
    """Compare two readings of one JSON value. The kind of a collection doesn't matter, but its items do."""
    if read == meant or repr(read) == repr(meant):
        return True
    if type(read) not in (list, tuple):
        return False
    if all(isinstance(item, str) for item in read):
        return True
    if isinstance(meant, abc.Set):
        return all(isinstance(item, abc.Hashable) and item in meant for item in read)
    return isinstance(meant, abc.Sequence) and all(map(_is_alike, read, meant))


def _construct(kind: Any, fields: dict[str, Any], path: str) -> Any:
    declared = getattr(kind, "__dataclass_fields__", {})
    late = {name: fields.pop(name) for name, field in declared.items() if not field.init and name in fields}
    try:
        record = kind(**fields)
    except (TypeError, ValueError) as error:
        raise ConversionError(f"{path} is not a valid {kind.__name__}: {error}") from error
    for name, value in late.items():
        object.__setattr__(record, name, value)
    return record


_DECODING = _Conversion(to_json=False)
