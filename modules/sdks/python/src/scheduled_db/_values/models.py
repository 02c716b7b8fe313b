"""Converts Pydantic models. A model can write JSON that it reads differently, so each value is read back."""

import copy
import functools
import itertools
import json
import sys
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import Enum
from types import NoneType
from typing import Any, get_args

from .._errors import ConversionError
from .comparison import parts_of
from .hints import UNIONS, class_of, fields_of, is_discriminator
from .sets import builtin_type, stable_set

# Repeats the fields in which Pydantic would choose an equal value of another member of a union, as for `str | Code`.
_EXACT_FIELDS = "$python.fields"
_UNKNOWN_FIELD_ERRORS = ("extra_forbidden", "unexpected_keyword_argument")
# Converts a value by a hint, with tags.
Convert = Callable[[Any, Any, str], Any]
MayIgnore = Callable[[Any, str], bool] | None


@functools.lru_cache(maxsize=1024)
def _adapter(kind: Any) -> Any:
    return sys.modules["pydantic"].TypeAdapter(kind)


def read(
    data: object, kind: Any, decode: Convert, may_ignore: MayIgnore = None, *, ignores_unknown: bool = False
) -> Any:
    if not isinstance(data, dict) or _EXACT_FIELDS not in data:
        return _validated(data, kind, may_ignore, ignores_unknown)
    model = _validated(
        {name: item for name, item in data.items() if name != _EXACT_FIELDS}, kind, may_ignore, ignores_unknown
    )
    for name, hint in _hints_of(kind).items():
        if name in data[_EXACT_FIELDS]:
            exact = decode(data[_EXACT_FIELDS][name], hint, name)
            if not _difference(exact, getattr(model, name), name, None):  # Only the type may bypass the validators.
                vars(model)[name] = exact
    return model


def _validated(data: object, kind: Any, may_ignore: MayIgnore, ignores_unknown: bool) -> Any:
    adapter, text = _adapter(kind), json.dumps(data)
    try:
        return _with_stable_sets(adapter.validate_json(text))
    except sys.modules["pydantic"].ValidationError as error:
        unknown = [each["loc"][-1] for each in error.errors() if each["type"] in _UNKNOWN_FIELD_ERRORS]
        if may_ignore and unknown:
            ignores_unknown = all(may_ignore(kind, name) for name in unknown)
        # The option applies to all nested models, so it would also drop the extra fields that one of them allows.
        if ignores_unknown and "'extra_fields_behavior': 'allow'" not in str(adapter.core_schema):
            with suppress(TypeError):  # Pydantic has it since 2.12.
                return _with_stable_sets(adapter.validate_json(text, extra="ignore"))
        raise


def _with_stable_sets(value: Any, depth: int = 32) -> Any:
    if type(value) in (set, frozenset):
        return stable_set(value, frozen=type(value) is frozenset)
    if depth and not isinstance(value, str | int | float | type):
        if type(value) is tuple:
            return tuple(_with_stable_sets(each, depth - 1) for each in value)
        for name, part in (parts_of(value) or {}).items():
            if (stable := _with_stable_sets(part, depth - 1)) is not part:
                (value if isinstance(value, list | deque | dict) else getattr(value, "__dict__", {}))[name] = stable
    return value


def write(value: object, kind: Any, encode: Convert | None, decode: Convert, *, reader_has_defaults: bool) -> Any:
    """Return JSON that `read` turns into an equal value, or raise `ValueError`. Unset fields stay so if possible."""
    dump = functools.partial(_adapter(kind).dump_json, _with_needed_defaults(value), round_trip=True, warnings="error")
    may_omit = reader_has_defaults or (
        dump.args[0] is value and dump(exclude_none=True) == dump(exclude_none=True, exclude_unset=True)
    )
    problem = ""
    for omits, by_alias in itertools.product((True, False) if may_omit else (False,), (True, False)):
        text = dump(exclude_unset=omits, by_alias=by_alias)
        try:
            data, arrived = json.loads(text), _adapter(kind).validate_json(text)
            changed = _difference(value, arrived, kind.__name__, kind if encode else None)
            if changed and encode and isinstance(data, dict) and not _difference(value, arrived, kind.__name__, None):
                data[_EXACT_FIELDS] = {
                    name: encode(getattr(value, name), hint, name)
                    for name, hint in _hints_of(kind).items()
                    if _difference(getattr(value, name), getattr(arrived, name), name, hint)
                }
                changed = _difference(value, read(data, kind, decode), kind.__name__, kind)
            if not changed:
                return data
            reason = (
                f"{changed} would arrive changed; JSON doesn't preserve a secret, an excluded or untyped field, "
                "a subclass, an iterator, an infinite number, a validation_alias without populate_by_name, "
                "or a union's member that has the same JSON as another"
            )
        except ValueError as error:
            reason = str(error)
        problem = reason if by_alias else problem
    raise ValueError(problem)


def _is_constant(factory: object) -> bool:
    """Recognize factories such as `list` and `lambda: ["a"]`."""
    code = getattr(factory, "__code__", None)
    return not (code.co_names or code.co_freevars) if code else isinstance(factory, type)


@functools.lru_cache(maxsize=1024)
def _needed_defaults(kind: Any) -> frozenset[str]:
    """Return the fields that are written even if unset. Reading back can't reveal a default such as `date.today`."""
    return frozenset(
        name
        for name, field in getattr(kind, "model_fields", {}).items()
        if is_discriminator(field.annotation) or (field.default_factory and not _is_constant(field.default_factory))
    )


def _with_needed_defaults(value: Any) -> Any:
    """Return the value, or a copy in which the needed defaults, and the fields that lead to them, count as set."""
    kind: Any = type(value)
    if kind in (str, int, float, bool) or not (parts := parts_of(value)):
        return value
    changed = {name: new for name, part in parts.items() if (new := _with_needed_defaults(part)) is not part}
    unset = _needed_defaults(kind).difference(getattr(value, "model_fields_set", ()))
    if not changed and not unset:
        return value
    if hasattr(kind, "model_fields"):
        return value.model_copy(update={name: parts[name] for name in unset} | changed)
    if isinstance(value, Mapping):
        return {**parts, **changed}
    if isinstance(value, list | tuple | deque):
        return getattr(kind, "_make", kind)({**parts, **changed}.values())
    record = copy.copy(value)
    for name, part in changed.items():
        object.__setattr__(record, name, part)
    return record


def is_same_class(first: type, second: type) -> bool:
    """Compare two classes without the arguments of generic models, as Pydantic's `==` does."""
    origins = [getattr(each, "__pydantic_generic_metadata__", {}).get("origin") or each for each in (first, second)]
    return origins[0] is origins[1]


def _is_misread(given: object, arrived: object, hint: Any) -> bool:
    """Return whether a value has lost its type although a union in its field's hint names that type."""
    kind = builtin_type(given)
    if kind is builtin_type(arrived):
        return False
    hints = [hint]
    for each in hints:
        origin, members = class_of(each), [member for member in get_args(each) if member is not NoneType]
        if origin in UNIONS and len(members) > 1 and any(_is_hint_of(member, kind) for member in members):
            return True
        if hasattr(origin, "__required_keys__"):
            members += _hints_of(origin).values()
        elif type(origin).__name__ == "TypeAliasType":
            members.append(origin.__value__)
        hints += [member for member in members if member not in hints]
    return False


def _is_hint_of(hint: Any, kind: type) -> bool:
    """Return whether a hint names a type, also for its items or through a `Literal`."""
    fields = _hints_of(hint).values() if hasattr(hint, "__required_keys__") else ()
    return kind in (class_of(hint), type(hint), *fields) or any(_is_hint_of(each, kind) for each in get_args(hint))


def _difference(given: object, arrived: object, path: str, hint: Any) -> str | None:
    """Return the path of the first field that differs. Unlike `==`, this ignores private attributes.

    Unless `hint` is None, equal values also differ if they are different members of a union.
    """
    if type(given) is type(arrived) and isinstance(given, str | int | Enum | type):
        return None if given == arrived else path
    if isinstance(given, Iterator) or _is_misread(given, arrived, hint):  # Writing has consumed an iterator.
        return path
    before, after = parts_of(given), parts_of(arrived)
    if before is None or after is None:
        # A class with its own serializer may have no equality, and a repeated hour never equals a fixed offset.
        is_alike = type(given) is type(arrived) and (
            type(given).__eq__ is object.__eq__ or (hasattr(given, "fold") and str(given) == str(arrived))
        )
        return None if is_alike or (given == arrived and not _has_misread_key(given, arrived, hint)) else path
    are_containers = any(isinstance(given, each) and isinstance(arrived, each) for each in (Mapping, Sequence))
    if before.keys() != after.keys() or not (are_containers or is_same_class(type(given), type(arrived))):
        return path
    if _has_misread_key(given, arrived, hint):
        return path
    kind: Any = type(given)
    for key, part in before.items():
        if changed := _difference(
            part, after[key], f"{path}.{key}", None if hint is None else _hints_of(kind).get(key, hint)
        ):
            return changed
    return None


def _has_misread_key(given: object, arrived: Any, hint: Any) -> bool:
    """Check the items of equal sets, or the keys of equal dictionaries."""
    if not isinstance(given, set | frozenset | dict):
        return False
    copies = {each: each for each in arrived}
    return any(_difference(each, copies[each], "key", hint) for each in given)


@functools.lru_cache(maxsize=1024)
def _hints_of(kind: Any) -> dict[Any, Any]:
    if hasattr(kind, "model_fields"):
        return {name: field.annotation for name, field in kind.model_fields.items()}
    with suppress(ConversionError):
        hints = fields_of(kind, ())
        return dict(enumerate(hints.values())) if issubclass(kind, tuple) else hints
    return {}
