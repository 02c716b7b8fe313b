"""Converts the values of steps.

Many functions that suit a step have no return hint at run time: `uuid4`, `datetime.now`, and every lambda. Their values
are stored with a tag from a fixed list of standard types, so the data still can't choose any other class.
"""

import asyncio
import functools
from collections import Counter
from collections.abc import Callable
from typing import Any, TypeVar, get_args, get_origin

from .._enqueued_job import EnqueuedJob
from .._errors import ConversionError
from .._handle import JobHandle
from .._task import TaskApp
from .._values import TEXT_FORMS, decode, encode, result_hint

_TAG = "$type"
_SCALARS = {kind.__name__: kind for kind in TEXT_FORMS}
_CONTAINERS: dict[str, type] = {"tuple": tuple, "set": set, "frozenset": frozenset, "dict": dict, "Counter": Counter}


def hint_of(work: Callable[..., Any]) -> Any:
    if isinstance(work, functools.partial) and work.func is asyncio.to_thread and work.args:
        work = work.args[0]
    try:
        hint = result_hint(work)
    except TypeError:  # Libraries often have hints that only type checkers can read.
        return Any
    has_handles = JobHandle in (get_origin(each) or each for each in (hint, *get_args(hint)))
    return Any if has_handles or isinstance(hint, TypeVar) or hint in (list, *_CONTAINERS.values()) else hint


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
        return decode(data, hint, subject)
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
    if type(value) in _CONTAINERS.values():
        return {_TAG: type(value).__name__, "value": _tagged(list(value), subject)}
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
