"""Constructs dataclasses and named tuples, and finds the defaults that every process shares."""

import builtins
import dataclasses
import functools
import inspect
from collections import deque
from datetime import timedelta
from decimal import Decimal
from enum import Enum
from pathlib import PurePath
from types import FunctionType, NoneType
from typing import Any

from .._errors import ConversionError
from .comparison import parts_of

# Dates and UUIDs are missing, because a default such as `date.today()` or `uuid4()` differs between processes.
_CONSTANT_TYPES = (str, int, float, bytes, NoneType, Decimal, timedelta, Enum, PurePath)
_CONSTANT_FACTORIES = (str, int, float, bool, bytes, Decimal, timedelta, list, tuple, set, frozenset, dict, deque)


def construct(kind: Any, fields: dict[str, Any], path: str) -> Any:
    keywords = _keywords(kind)
    try:
        record = kind(**{keywords[name]: value for name, value in fields.items() if name in keywords})
    except Exception as error:
        raise ConversionError(f"{path} is not a valid {kind.__name__}: {error}") from error
    for name in fields.keys() - keywords.keys():
        object.__setattr__(record, name, fields[name])
    return record


@functools.lru_cache(maxsize=1024)
def _keywords(kind: Any) -> dict[str, str]:
    """Return the constructor's keyword for each field that it takes. A Pydantic dataclass takes aliases."""
    if issubclass(kind, tuple):
        return {name: name for name in kind._fields}
    keywords = {field.name: field.name for field in dataclasses.fields(kind) if field.init}
    if getattr(kind, "__pydantic_config__", {}).get("validate_by_alias", True):
        for name, field in getattr(kind, "__pydantic_fields__", {}).items():
            aliases = getattr(field.validation_alias, "choices", [field.validation_alias])
            if name in keywords:
                keywords[name] = next((each for each in aliases if isinstance(each, str)), name)
    return keywords


@functools.lru_cache(maxsize=1024)
def only_assigns(kind: Any) -> bool:
    """Return whether a record's constructor is a generated one that can neither change nor reject its fields."""
    if issubclass(kind, tuple):
        return "_fields" in vars(kind)
    initializer = inspect.getattr_static(kind, "__init__")
    attributes = [inspect.getattr_static(kind, name, None) for name in _keywords(kind)]
    return (
        not hasattr(kind, "__post_init__")
        and isinstance(initializer, FunctionType)
        and (code := initializer.__code__).co_qualname.startswith("__create_fn__")
        and code.co_argcount + code.co_kwonlyargcount == len(attributes) + 1
        and not any(inspect.isdatadescriptor(each) and not inspect.ismemberdescriptor(each) for each in attributes)
    )


def _declared_fields(kind: Any) -> dict[str, Any]:
    own = {field.name: field for field in dataclasses.fields(kind)} if dataclasses.is_dataclass(kind) else {}
    return dict(getattr(kind, "model_fields", None) or getattr(kind, "__pydantic_fields__", own))


@functools.lru_cache(maxsize=1024)
def constant_defaults(kind: Any) -> dict[str, Any]:
    defaults = dict(getattr(kind, "_field_defaults", {}))
    for name, field in _declared_fields(kind).items():
        defaults[name] = field.default_factory() if _is_constant_factory(field.default_factory) else field.default
    return {name: value for name, value in defaults.items() if _is_constant(value)}


def _is_constant(value: object) -> bool:
    if isinstance(value, set | frozenset):
        return all(map(_is_constant, value))
    parts = parts_of(value)
    return isinstance(value, _CONSTANT_TYPES) if parts is None else all(map(_is_constant, (*parts, *parts.values())))


def _is_constant_factory(factory: Any) -> bool:
    """Recognize `list`, a class whose defaults are all constant, and a lambda that uses only these and literals."""
    if isinstance(factory, FunctionType):
        code, known = factory.__code__, vars(builtins) | factory.__globals__
        is_closed = not (code.co_argcount or code.co_freevars or any(map(inspect.iscode, code.co_consts)))
        used = map(known.get, code.co_names)
        return is_closed and all(isinstance(each, type) and _is_constant_factory(each) for each in used)
    if isinstance(factory, type) and (fields := _declared_fields(factory)):
        return not hasattr(factory, "__post_init__") and fields.keys() == constant_defaults(factory).keys()
    return factory in _CONSTANT_FACTORIES
