"""Represents a step's value that has no JSON form. Often nothing uses it, as with `subprocess.run`."""

import inspect
import sys
from collections.abc import Callable
from concurrent.futures import Future
from enum import Enum
from typing import Any, NoReturn

from .._task import NewJob
from .._values.untyped import TAG, is_tagged, tagged
from .._wire import Json, printable

_NAME = "not stored"
_OPERATORS = "add sub mul matmul truediv floordiv mod divmod pow and or xor lshift rshift"
_USES = (
    "bool eq ne lt le gt ge hash str bytes format fspath int float index round neg pos abs invert len iter next "
    "reversed contains getitem setitem delitem setattr delattr call enter exit aenter aexit aiter reduce_ex"
)


def can_replace(value: object) -> bool:
    """Exclude values that are compared with `is`, which can't raise, and those whose work may not have happened."""
    is_lazy = (inspect.isgenerator, inspect.isasyncgen, inspect.isawaitable, inspect.isroutine)
    return not (
        isinstance(value, bool | Enum | type | map | filter | Future | NewJob | None)
        or type(value) is object
        or any(test(value) for test in is_lazy)
    )


def record_of(value: object, reason: str) -> Json:
    kind = value.__class__
    return tagged(_NAME, {"module": kind.__module__, "class": kind.__qualname__, "reason": printable(reason[:1024])})


def is_record(data: Any) -> bool:
    return is_tagged(data) and data[TAG] == _NAME


class UnstoredValue:
    """Fails the job when it is used. The first pass gets one too, so that all passes take the same path."""

    __slots__ = ("__record", "__reject")
    __record: Json
    __reject: Callable[[str], BaseException]

    def __init__(self, record: Json, reject: Callable[[str], BaseException]) -> None:
        object.__setattr__(self, "_UnstoredValue__record", record["value"])
        object.__setattr__(self, "_UnstoredValue__reject", reject)

    def __repr__(self) -> str:
        return f"<a step's {self.__record['class']}, which was not stored>"

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith("_") and name != "__dict__":  # Libraries probe objects for their protocols.
            raise AttributeError(name)
        self._refuse()

    @property  # type: ignore[misc]
    def __class__(self) -> Any:
        """The value's class, for `isinstance` and `match`. Nothing is imported."""
        found: Any = sys.modules.get(self.__record["module"])
        for name in self.__record["class"].split("."):
            found = getattr(found, "__dict__", {}).get(name)
        return found if isinstance(found, type) else self._refuse()

    def _refuse(self, *_: object, **__: object) -> NoReturn:
        raise self.__reject(
            f"the handler uses a value that was not stored: {self.__record['reason']}. "
            "To run the step again, rename it or redeliver with restart"
        )


for _name in (*_USES.split(), *(side + each for each in _OPERATORS.split() for side in ("", "r"))):
    setattr(UnstoredValue, f"__{_name}__", UnstoredValue._refuse)
