"""Finds the defaults of dataclasses, named tuples and models, without running the application's side effects."""

import builtins
import dataclasses
import dis
import functools
from collections import deque
from contextlib import suppress
from enum import EnumType
from types import FunctionType, ModuleType
from typing import Any

from .comparison import is_same, parts_of
from .scalars import TEXT_FORMS

_SCALARS = (str, int, float, bool, *TEXT_FORMS)
_STANDARD_TYPES = (*_SCALARS, list, tuple, set, frozenset, dict, deque)


@functools.lru_cache(maxsize=1024)
def declared_fields(kind: Any) -> dict[str, Any]:
    """Return a class's fields, each with `default` and `default_factory`. Other classes have none."""
    if hasattr(kind, "_field_defaults"):
        given = dict.fromkeys(kind._fields, dataclasses.MISSING) | kind._field_defaults
        return {name: dataclasses.field(default=default) for name, default in given.items()}
    own = {field.name: field for field in dataclasses.fields(kind)} if dataclasses.is_dataclass(kind) else {}
    return dict(getattr(kind, "model_fields", None) or getattr(kind, "__pydantic_fields__", own))


def is_optional(field: Any) -> bool:
    if hasattr(field, "is_required"):
        return not field.is_required()
    return field.default is not dataclasses.MISSING or field.default_factory is not dataclasses.MISSING


def has_default(record: Any, name: str, value: object) -> bool:
    """Return whether a field is known to have its default. Only a model remembers which fields were passed."""
    kind: Any = type(record)
    if hasattr(kind, "model_fields"):
        if name in record.model_fields_set:
            return False
        if isinstance(value, _SCALARS):  # Other values may have been changed in place.
            return True
    defaults = _known_defaults(kind)
    return name in defaults and is_same(value, defaults[name])


@functools.lru_cache(maxsize=1024)
def _known_defaults(kind: Any) -> dict[str, Any]:
    defaults = {}
    for name, field in declared_fields(kind).items():
        if callable(field.default_factory):
            with suppress(Exception):  # A caller that passes the field doesn't depend on its factory.
                if _is_pure(field.default_factory):
                    defaults[name] = field.default_factory()
        elif is_optional(field):
            defaults[name] = field.default
    return defaults


def _is_pure(factory: Any) -> bool:
    """Recognize `list`, a class with such factories, and a function that uses only these, enums and constants."""
    if isinstance(factory, FunctionType):
        return not (factory.__code__.co_argcount or factory.__closure__) and _uses_only_pure_names(factory)
    kind: Any = factory
    if isinstance(factory, type) and (fields := declared_fields(kind)):
        factories = filter(callable, (each.default_factory for each in fields.values()))
        return not hasattr(factory, "__post_init__") and all(map(_is_pure, factories))
    return isinstance(factory, EnumType) or factory in _STANDARD_TYPES


def _uses_only_pure_names(function: FunctionType) -> bool:
    known = vars(builtins) | function.__globals__
    used: Any = None
    for instruction in dis.get_instructions(function):
        if instruction.opname == "LOAD_GLOBAL":
            used = known[instruction.argval]
        elif instruction.opname in ("LOAD_ATTR", "LOAD_METHOD") and isinstance(used, ModuleType | type):
            used = getattr(used, instruction.argval)
        elif instruction.opcode in dis.hasname or instruction.opname in ("MAKE_FUNCTION", "STORE_SUBSCR"):
            return False
        else:
            used = None
        if not (_is_pure(used) if isinstance(used, type) else isinstance(used, ModuleType) or _is_data(used)):
            return False
    return True


def _is_data(value: object) -> bool:
    if value is None or isinstance(type(value), EnumType):
        return True
    return isinstance(value, _STANDARD_TYPES) and all(map(_is_data, (parts_of(value) or {}).values()))
