"""Converts the values of steps.

Many functions that suit a step have no return hint at run time: `uuid4`, `datetime.now`, and every lambda. Their values
are stored with a tag from a fixed list of standard types, so the data still can't choose any other class.
"""

import asyncio
import functools
import zlib
from collections import Counter
from collections.abc import Callable
from types import FunctionType, MethodType
from typing import Any, TypeVar, get_args, get_origin
from uuid import UUID

from .._enqueued_job import EnqueuedJob
from .._errors import ConversionError
from .._handle import JobHandle
from .._sets import builtin_type, stable_frozenset, stable_set
from .._task import TaskApp
from .._values import TEXT_FORMS, decode, decode_stored, encode, result_hint

_TAG = "$type"
_SCALARS = {kind.__name__: kind for kind in TEXT_FORMS}
_CONTAINERS: dict[str, Any] = {
    "tuple": tuple,
    "set": stable_set,
    "frozenset": stable_frozenset,
    "dict": dict,
    "Counter": Counter,
}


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
    parts: Any = value[:8] if isinstance(value, tuple) else [value]
    if fields := value if isinstance(value, dict) else getattr(value, "__dict__", None):
        parts = [fields.get(name) for name in ("id", "key", "email")]
    return [
        each[:1024] if type(each) is str else each
        for each in parts
        if type(each) in (str, UUID) or (type(each) is int and abs(each) < 1 << 128)
    ]


def stored(value: object, hint: Any, subject: str) -> Any:
    if hint is type(None):
        return None
    try:
        return _tagged(value, subject) if hint is Any else encode(value, hint, subject, reader_has_defaults=True)
    except RecursionError:
        raise ConversionError(f"{subject} contains itself, or is nested too deeply") from None


def restored(data: Any, hint: Any, subject: str, app: TaskApp) -> Any:
    if hint is Any:
        return _untagged(data, subject, app)
    try:
        return decode_stored(data, hint, subject)
    except ConversionError:
        # The function may have gained its hint since the value was stored.
        return decode(encode(_untagged(data, subject, app), hint, subject), hint, subject)


def _tagged(value: Any, subject: str) -> Any:
    if value is None or isinstance(value, str | int | float):
        return encode(value, Any, subject)
    if isinstance(value, list):
        return [_tagged(item, subject) for item in value]
    if isinstance(value, Counter):
        return {_TAG: "Counter", "value": _tagged(dict(value), subject)}
    if isinstance(value, dict):
        if all(isinstance(key, str) and key != _TAG for key in value):
            return {key: _tagged(item, subject) for key, item in value.items()}
        return {_TAG: "dict", "value": _tagged([list(pair) for pair in value.items()], subject)}
    if builtin_type(value) in (tuple, set, frozenset):
        return {_TAG: builtin_type(value).__name__, "value": _tagged(list(value), subject)}
    if isinstance(value, JobHandle):
        return {_TAG: "job", "value": [value.id, value._job.handler, value.duplicate]}
    for name, kind in _SCALARS.items():
        if isinstance(value, kind):
            return {_TAG: name, "value": encode(value, kind, subject)}
    raise ConversionError(
        f"{subject} contains a {type(value).__name__}; return only what later code needs, such as an ID, "
        "or use a function whose return hint names a dataclass or a Pydantic model"
    )


def _untagged(data: Any, subject: str, app: TaskApp) -> Any:
    if isinstance(data, list):
        return [_untagged(item, subject, app) for item in data]
    if not isinstance(data, dict):
        return data
    tag = str(data.get(_TAG))
    if tag in _SCALARS:
        return decode(data["value"], _SCALARS[tag], subject)
    if tag in _CONTAINERS:
        return _CONTAINERS[tag](_untagged(data["value"], subject, app))
    if tag == "job":
        job_id, handler, is_duplicate = data["value"]
        task = app._defined.get(handler)
        hint = task._parameters.result if task else Any
        return JobHandle(EnqueuedJob(app, {"id": job_id, "duplicate": is_duplicate}, handler, hint))
    return {key: _untagged(item, subject, app) for key, item in data.items()}
