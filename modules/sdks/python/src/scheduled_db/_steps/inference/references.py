"""Finds the objects and names that suspended code refers to, without running any of the application's code."""

import inspect
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import partial
from itertools import islice
from types import AsyncGeneratorType, CodeType, CoroutineType, FrameType, FunctionType, MethodType
from typing import Any, Literal

from .states import is_library

_MAX_OBJECTS = 3000
_MAX_ITEMS = 1000
_MAX_DEPTH = 10


class References:
    """The extent `local` omits global variables, and `held` omits the functions that release nothing."""

    def __init__(self, roots: Iterable[object], application: str, extent: Literal["all", "local", "held"]) -> None:
        self._application, self._extent = application, extent
        # Only attributes with these names are followed. `gen` is the generator of an `asynccontextmanager`.
        self.names = {"__call__", "__aexit__", "gen"}
        self._objects: dict[int, object] = {}
        self._namespaces: dict[int, Any] = {}
        for _ in range(_MAX_DEPTH):
            new = {id(each): each for each in roots if each not in self and type(each) not in (str, int, float)}
            if not (new := dict(islice(new.items(), _MAX_OBJECTS - len(self._objects)))):
                break
            self._objects |= new
            roots = [part for each in new.values() for part in self._parts(each)]
            roots += [each.get(name) for each in self._namespaces.values() for name in each.keys() & self.names]

    def __contains__(self, value: object) -> bool:
        return id(value) in self._objects

    def _parts(self, value: Any) -> Iterator[object]:
        kind = type(value)  # `isinstance` would evaluate a lazy proxy.
        if kind is FrameType:
            yield from value.f_locals.values()
            yield from self._read(value.f_code, value.f_globals)
        elif kind is FunctionType and (self._extent != "held" or "release" in value.__code__.co_names):
            yield from self._read(value.__code__, value.__globals__)
            for cell in value.__closure__ or ():
                with suppress(ValueError):
                    yield cell.cell_contents
        elif kind in (MethodType, classmethod, staticmethod):
            yield from (value.__func__, getattr(value, "__self__", None))
        elif kind is partial:
            yield from (value.func, value.args, value.keywords)
        elif kind is AsyncGeneratorType:
            yield value.ag_frame
        elif kind is CoroutineType and inspect.getcoroutinestate(value) == inspect.CORO_CREATED:
            yield value.cr_frame
        elif kind in (list, tuple):
            yield from value[:_MAX_ITEMS]
        elif issubclass(kind, dict):
            yield from list(islice(dict.values(value), _MAX_ITEMS))
        else:
            for each in value.__mro__ if issubclass(kind, type) else (value, *kind.__mro__):
                with suppress(AttributeError, TypeError):
                    self._namespaces[id(each)] = object.__getattribute__(each, "__dict__")

    def _read(self, code: CodeType, scope: dict[str, Any]) -> Iterator[object]:
        if not is_library(code, scope, self._application):
            self.names.update(code.co_names)
            yield from map(scope.get, code.co_names if self._extent != "local" else ())
            for each in code.co_consts:
                if isinstance(each, CodeType):
                    yield from self._read(each, scope)
