"""Converts Pydantic models. A model can write JSON that it reads differently, so each value is read back."""

import dataclasses
import functools
import itertools
import json
import sys
from collections.abc import Iterator, Mapping
from typing import Any

from ._sets import stable_set


@functools.lru_cache(maxsize=1024)
def _adapter(kind: Any) -> Any:
    return sys.modules["pydantic"].TypeAdapter(kind)


def read(data: object, kind: Any) -> Any:
    return _with_stable_sets(_adapter(kind).validate_json(json.dumps(data)))


def _with_stable_sets(value: Any, depth: int = 32) -> Any:
    if type(value) in (set, frozenset):
        return stable_set(value, frozen=type(value) is frozenset)
    if depth and not isinstance(value, str | int | float | type):
        if type(value) is tuple:
            return tuple(_with_stable_sets(each, depth - 1) for each in value)
        for name, part in (_parts(value) or {}).items():
            if (stable := _with_stable_sets(part, depth - 1)) is not part:
                (value if isinstance(value, list | dict) else getattr(value, "__dict__", {}))[name] = stable
    return value


def write(value: object, kind: Any, *, reader_has_defaults: bool) -> Any:
    """Return JSON that `read` turns into an equal value, or raise `ValueError`. Unset fields stay so if possible."""
    dump = functools.partial(_adapter(kind).dump_json, value, round_trip=True, warnings="error")
    may_omit = reader_has_defaults or dump(exclude_none=True) == dump(exclude_none=True, exclude_unset=True)
    may_omit = may_omit and not _has_computed_default(value)
    problem = ""
    for omits, by_alias in itertools.product((True, False) if may_omit else (False,), (True, False)):
        text = dump(exclude_unset=omits, by_alias=by_alias)
        try:
            changed = _difference(value, _adapter(kind).validate_json(text), kind.__name__)
            if not changed:
                return json.loads(text)
            reason = (
                f"{changed} would arrive changed; JSON doesn't preserve a secret, an excluded or untyped field, "
                "a subclass, an iterator, an infinite number, a validation_alias without populate_by_name, "
                "or the member of a union that no Literal field tells apart"
            )
        except ValueError as error:
            reason = str(error)
        problem = reason if by_alias else problem
    raise ValueError(problem)


def _parts(value: Any) -> Mapping[Any, Any] | None:
    if hasattr(type(value), "model_fields"):
        return {name: getattr(value, name, None) for name in type(value).model_fields} | (value.model_extra or {})
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    if isinstance(value, list | tuple):
        return dict(enumerate(value))
    return value if isinstance(value, Mapping) else None


def _is_constant(factory: object) -> bool:
    """Recognize factories such as `list` and `lambda: ["a"]`."""
    code = getattr(factory, "__code__", None)
    return not (code.co_names or code.co_freevars) if code else isinstance(factory, type)


def _has_computed_default(value: Any) -> bool:
    """Reading back can't reveal a default such as `date.today`, which differs only later or in another process."""
    for name, field in getattr(type(value), "model_fields", {}).items():
        if field.default_factory and not _is_constant(field.default_factory) and name not in value.model_fields_set:
            return True
    return any(map(_has_computed_default, (_parts(value) or {}).values()))


def _keeps_class(given: object, arrived: object) -> bool:
    if isinstance(given, Mapping | list | tuple):
        return isinstance(arrived, Mapping | list | tuple)
    generic = getattr(type(arrived), "__pydantic_generic_metadata__", {}).get("origin")
    return isinstance(given, generic or type(arrived))


def _difference(given: object, arrived: object, path: str) -> str | None:
    """Return the path of the first field that differs. Unlike `==`, this ignores private attributes."""
    if isinstance(given, Iterator):  # Writing has consumed it.
        return path
    before, after = _parts(given), _parts(arrived)
    if before is None or after is None:
        # A class with its own serializer may have no equality, and a repeated hour never equals a fixed offset.
        is_alike = type(given) is type(arrived) and (
            type(given).__eq__ is object.__eq__ or (hasattr(given, "fold") and str(given) == str(arrived))
        )
        return None if is_alike or given == arrived else path
    if before.keys() != after.keys() or not _keeps_class(given, arrived):
        return path
    return next(filter(None, (_difference(before[key], after[key], f"{path}.{key}") for key in before)), None)
