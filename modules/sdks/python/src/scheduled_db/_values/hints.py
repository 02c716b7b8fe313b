"""Reads the type hints of functions and classes."""

import dataclasses
import functools
import inspect
import sys
import types
import typing
from collections import abc
from collections.abc import Callable
from typing import Any, get_args, get_origin

from .._errors import ConversionError

UNIONS = (typing.Union, types.UnionType)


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


def substitute(hint: Any, variables: dict[Any, Any]) -> Any:
    if isinstance(hint, typing.TypeVar):
        return variables.get(hint, Any)
    if variables and get_origin(hint) and getattr(hint, "__parameters__", ()):
        return hint[tuple(variables.get(each, Any) for each in hint.__parameters__)]
    return hint


@functools.lru_cache(maxsize=1024)
def fields_of(kind: Any, arguments: tuple[Any, ...]) -> dict[str, Any]:
    own = {each.__name__: each for each in (kind, *getattr(kind, "__type_params__", ()))}
    try:
        hints = typing.get_type_hints(kind, localns=own)
    except NameError as error:
        raise _unresolved(kind, error) from None
    variables = dict(zip(getattr(kind, "__parameters__", ()), arguments, strict=False))
    names: Any = getattr(kind, "_fields", hints)
    if dataclasses.is_dataclass(kind):
        names = [field.name for field in dataclasses.fields(kind)]
    return {name: substitute(hints.get(name, Any), variables) for name in names}


@functools.lru_cache(maxsize=1024)
def required_keys(kind: Any) -> frozenset[str]:
    # `__required_keys__` overlooks NotRequired in postponed annotations.
    hints = typing.get_type_hints(kind, localns={kind.__name__: kind}, include_extras=True)
    return frozenset(key for key in kind.__required_keys__ if get_origin(hints[key]) is not typing.NotRequired)


def class_of(hint: Any) -> Any:
    """Return a hint without its arguments."""
    kind = get_origin(hint) or hint
    # A hint that is evaluated under freezegun names its subclass of `date` or `datetime`.
    return kind.__bases__[0] if getattr(kind, "__module__", None) == "freezegun.api" else kind


def name_of(hint: Any) -> str:
    """Name a member of a union for its tag. The name is the same for all modules, spellings and Python versions."""
    kind, arguments = class_of(hint), get_args(hint)
    if kind is typing.Annotated:
        return name_of(arguments[0])
    if kind in UNIONS:
        return " | ".join(sorted(map(name_of, arguments)))
    name = getattr(kind, "__name__", "...")
    return f"{name}[{', '.join(map(name_of, arguments))}]" if arguments and kind is not typing.Literal else name


def is_discriminator(hint: Any) -> bool:
    """Return whether a field's hint allows only one value, which identifies its class in a union."""
    return get_origin(hint) is typing.Literal and len(get_args(hint)) == 1


@functools.lru_cache(maxsize=1024)
def discriminators_of(kind: Any) -> frozenset[str]:
    return frozenset(name for name, hint in fields_of(kind, ()).items() if is_discriminator(hint))
