"""Constructs dataclasses and named tuples."""

import dataclasses
import functools
import inspect
from types import FunctionType
from typing import Any

from .._errors import ConversionError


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
