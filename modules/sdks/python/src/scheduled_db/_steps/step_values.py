"""Converts the values of steps.

Many functions that suit a step have no return hint at run time: `uuid4`, `datetime.now`, and every lambda. Their values
are stored with tags, which name a standard type or an enum that is already loaded.
"""

import asyncio
import functools
import zlib
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from enum import Enum
from types import FunctionType, MethodType
from typing import Any, TypeVar, get_args, get_origin
from uuid import UUID

from .._errors import ConversionError
from .._handle import JobHandle
from .._outbox.job import job_by_id
from .._task import TaskApp
from .._values import decode, decode_stored, encode, result_hint
from .._values.scalars import mismatch
from .._values.untyped import Untyped
from .._wire import Json
from .unstored_value import UnstoredValue


def _path_of(kind: type) -> str:
    return f"{kind.__module__}.{kind.__qualname__}"


def hint_of(work: Callable[..., Any]) -> Any:
    if isinstance(work, functools.partial) and work.func is asyncio.to_thread and work.args:
        work = work.args[0]
    function = work.func if isinstance(work, functools.partial) else work
    function = function.__func__ if isinstance(function, MethodType) else function
    if not isinstance(function, FunctionType):
        return _read_hint(work)
    if function.__name__ == "<lambda>":
        return Any
    # A closure would keep its variables alive in the cache.
    return _read_hint(work) if function.__closure__ or "<locals>" in function.__qualname__ else _cached_hint(function)


@functools.lru_cache(maxsize=1024)
def _cached_hint(function: FunctionType) -> Any:
    return _read_hint(function)


def _read_hint(work: Callable[..., Any]) -> Any:
    try:
        hint = result_hint(work)
    except TypeError:  # Libraries often have hints that only type checkers can read.
        return Any
    has_handles = JobHandle in (get_origin(each) or each for each in (hint, *get_args(hint)))
    return (
        Any
        if has_handles or isinstance(hint, TypeVar) or hint in (list, tuple, set, frozenset, dict, Counter)
        else hint
    )


def digest_of(work: functools.partial[Any]) -> str | None:
    """Summarize the arguments that can identify an item. The digest is too short to reveal one."""
    found = [part for each in (*work.args, *work.keywords.values()) for part in _identifiers(each)]
    return f"{zlib.crc32(ascii(found).encode()) & 0xFFFF:x}" if found else None


def _identifiers(value: object) -> list[object]:
    if type(value) is UnstoredValue:
        return []
    parts: Any = value[:8] if isinstance(value, tuple) else [value]
    if fields := value if isinstance(value, dict) else getattr(value, "__dict__", None):
        parts = [fields.get(name) for name in ("id", "key", "email")]
    return [
        each[:1024] if type(each) is str else each
        for each in parts
        if type(each) in (str, UUID) or (type(each) is int and abs(each) < 1 << 128)
    ]


def stored(value: object, hint: Any, subject: str, app: TaskApp) -> Any:
    if hint is type(None):
        return None
    if hint is not Any:
        return encode(value, hint, subject, tags=True, tags_subsets=True, reader_has_defaults=True)
    try:
        return _UntypedStep(app).write(value, subject, keeps_tuples=True)
    except RecursionError:
        raise ConversionError(f"{subject} contains itself, or is nested too deeply") from None


def restored(data: Any, hint: Any, subject: str, app: TaskApp) -> Any:
    if hint is Any:
        return _UntypedStep(app).read(data, subject)
    try:
        return decode_stored(data, hint, subject)
    except ConversionError:
        # The function may have gained its hint since the value was stored.
        with suppress(ConversionError):
            return decode(encode(_UntypedStep(app).read(data, subject), hint, subject, tags=True), hint, subject)
        raise


class _UntypedStep(Untyped):
    """Also preserves counters, job handles and enums.

    Release 1.3 would take an unknown tag for a dictionary. An enum is therefore stored as invalid `bytes`, for which it
    fails the attempt.
    """

    key = "$type"
    expected = "only what later code needs, such as an ID, or a return hint that names a dataclass or a Pydantic model"

    def __init__(self, app: TaskApp) -> None:
        super().__init__(tags=True)
        self._app = app

    @functools.cached_property
    def _enums(self) -> dict[str, Any]:
        classes: list[type] = [Enum]
        for kind in classes:
            classes += type.__subclasses__(kind)
        return {_path_of(kind): kind for kind in classes}

    def write(self, value: Any, path: str, keeps_tuples: bool = False) -> Any:
        if isinstance(value, Enum) and self._enums.get(name := _path_of(type(value))) is type(value):
            content = {"enum": name, "value": self.write(value.value, path, True), "equal": value == value.value}
            return {self.key: "bytes", "value": content}
        if isinstance(value, Counter):
            return {self.key: "Counter", "value": self.write(dict(value), path, True)}
        if isinstance(value, JobHandle):
            return {self.key: "job", "value": [value.id, value._job.handler, value._job.known_duplicate]}
        return super().write(value, path, keeps_tuples)

    def _read_tagged(self, data: Json, path: str) -> Any:
        match data.get(self.key), data["value"]:
            case "bytes", {"enum": name, "value": content, "equal": equals_its_value}:
                return self._member(name, self.read(content, path), equals_its_value, path)
            case "Counter", counts:
                return Counter(self.read(counts, path))
            case "job", [job_id, handler, is_duplicate]:
                task = self._app._defined.get(handler)
                hint = task._parameters.result if task else Any
                return JobHandle(job_by_id(self._app, {"id": job_id, "duplicate": is_duplicate}, handler, hint))
        return super()._read_tagged(data, path)

    def _member(self, name: str, value: object, equals_its_value: bool, path: str) -> object:
        kinds = [self._enums[name]] if name in self._enums else []
        # A deployment may have moved the class to another module.
        kinds = kinds or [kind for kind in self._enums.values() if name.endswith(f".{kind.__qualname__}")]
        if len(kinds) == 1:
            with suppress(ValueError):
                return kinds[0](value)
        if equals_its_value:
            return value
        raise mismatch(value, f"a member of {name}, which must be imported before the step", path)
