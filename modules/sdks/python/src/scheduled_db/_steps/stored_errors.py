"""Stores an exception that a handler has caught, so that later passes match the same `except` clause."""

import asyncio
import inspect
import itertools
import json
import re
import sys
from contextlib import suppress
from enum import Enum
from types import SimpleNamespace
from typing import Any

from .._errors import ConversionError, message_of
from .._values import TEXT_FORMS, decode, encode
from .._wire import Json, dumps, printable

_MAX_FIELD_BYTES = 512
_MAX_ITEMS = 16
_MAX_SUMMARIES = 4
_MAX_DEPTH = 3
_MAX_RESPONSE_BYTES = 4096
_MAX_RECORD_BYTES = 16384
_TYPES: dict[str, type] = {kind.__name__: kind for kind in (*TEXT_FORMS, list, tuple, set, frozenset, dict)}
_CREDENTIAL = re.compile("auth|cookie|credential|header|passw|secret|token|api_?key|url", re.IGNORECASE)


def path_of(kind: type) -> str:
    return f"{kind.__module__}.{kind.__qualname__}"


def loaded_classes(base: type) -> dict[str, Any]:
    classes = [base]
    for kind in classes:
        classes += [each for each in type.__subclasses__(kind) if "_is_replayed" not in vars(each)]
    return {path_of(kind): kind for kind in classes}


def _is_storable(name: str, value: object, limit: int = _MAX_FIELD_BYTES) -> bool:
    try:
        text = dumps({name: encode(value, Any, name)}).decode()
    except ConversionError:
        return False
    return len(text) <= limit and not any(map(_CREDENTIAL.search, re.findall(r'"([^"]*)":', text)))


def _summary(value: object) -> str | Json:
    """Return what `except` blocks read from a value that isn't JSON, such as `stderr` or `response.status_code`."""
    if isinstance(value, bytes):
        return value[-_MAX_FIELD_BYTES:].decode("latin-1")
    public = ((name, each) for name, each in getattr(value, "__dict__", {}).items() if not name.startswith("_"))
    return dict(
        [(name, each) for name, each in public if isinstance(each, int) and _is_storable(name, each)][:_MAX_ITEMS]
    )


def _exact(value: Any) -> Any:
    """Return a value's JSON with its types, as `[type, content]` unless it is a JSON scalar, or raise an exception."""
    kind = type(value)
    if value is None or kind in (str, int, float, bool):
        return value
    if isinstance(value, Enum):
        return [path_of(kind), _exact(value.value)]
    if kind is dict and any(_CREDENTIAL.search(str(key)) for key in value):
        raise ValueError
    if kind in (list, tuple, set, frozenset, dict) and len(value) < _MAX_FIELD_BYTES:
        return [kind.__name__, [_exact(each) for each in (value.items() if kind is dict else value)]]
    if path_of(kind) == "httpx.Request":
        return ["httpx.Request", [value.method, f"{value.url.scheme}://{value.url.netloc.decode()}"]]
    if path_of(kind) == "httpx.Response" and not re.search(
        rf'({_CREDENTIAL.pattern})\w*("\s*:|=)', value.text[:_MAX_RESPONSE_BYTES], re.I
    ):
        headers = {
            name: text
            for name, text in value.headers.items()
            if re.search("content-type|retry|rate|error|request-id", name)
        }
        return ["httpx.Response", [value.status_code, headers, _exact(value.content), _exact(value.request)]]
    kind = next(each for each in TEXT_FORMS if isinstance(value, each))
    return [kind.__name__, encode(value, kind, "")]


def _from_exact(data: Any) -> Any:
    match data:
        case ["httpx.Request", [method, origin]]:
            return sys.modules["httpx"].Request(method, origin)
        case ["httpx.Response", [status, headers, body, request]]:
            return sys.modules["httpx"].Response(
                status, headers=headers, content=_from_exact(body), request=_from_exact(request)
            )
        case [name, content] if kind := _TYPES.get(name):
            return decode(content, kind, name) if kind in TEXT_FORMS else kind(map(_from_exact, content))
        case [path, content]:
            return loaded_classes(Enum)[path](_from_exact(content))
    return data


def _attributes(error: BaseException) -> dict[str, Any]:
    """Return `vars(error)` with `args` and the slots, such as `OSError.filename`."""
    slots = [
        name for kind in type(error).__mro__ for name, each in vars(kind).items() if inspect.ismemberdescriptor(each)
    ]
    names = [] if isinstance(error, BaseExceptionGroup) else ["args", *(name for name in slots if name[:2] != "__")]
    return {name: value for name in names if (value := getattr(error, name, None)) is not None} | vars(error)


def stored(error: BaseException, depth: int = _MAX_DEPTH) -> Json:
    message = printable(message_of(error))[:_MAX_FIELD_BYTES]
    fields = [(name, value) for name, value in vars(error).items() if _is_storable(name, value)]
    others = ((name, _summary(value)) for name, value in vars(error).items() if not _is_storable(name, value))
    summaries = [(name, summary) for name, summary in others if summary != {} and not _CREDENTIAL.search(name)]
    record: Json = {
        "name": type(error).__name__,
        "message": message,
        "classes": [path_of(kind) for kind in type(error).__mro__ if issubclass(kind, Exception)],
        "args": error.args if _is_storable("args", error.args) else [message],
        "fields": dict(fields[:_MAX_ITEMS]),
        "summaries": dict(summaries[:_MAX_SUMMARIES]),
    }
    for name, value in list(_attributes(error).items())[: 2 * _MAX_ITEMS]:
        with suppress(Exception):
            data, limit = _exact(value), _MAX_RESPONSE_BYTES if name == "response" else 2 * _MAX_FIELD_BYTES
            if repr(json.loads(dumps(record["fields"].get(name)))) != repr(value) and _is_storable(name, data, limit):
                record.setdefault("exact", {})[name] = data
    if isinstance(error, ExceptionGroup):
        record |= {
            "args": [error.message],
            "members": [stored(each, depth - 1) for each in error.exceptions[:_MAX_ITEMS]],
        }
    if depth > 0 and isinstance(error.__cause__, Exception | asyncio.CancelledError):
        record["raised_from"] = stored(error.__cause__, depth - 1)
    return record if len(dumps(record)) <= _MAX_RECORD_BYTES else _shortened(record)


def _shortened(record: Json) -> Json:
    kept = {name: value for name, value in record.items() if name not in ("exact", "raised_from")}
    return kept | {"members": list(map(_shortened, kept["members"]))} if "members" in kept else kept


def lost_parts(error: Exception, record: Json) -> list[str]:
    """Return what later passes would get with another type or value."""
    return _differences(error, recreated(json.loads(dumps(record))), _MAX_DEPTH)


def _differences(error: BaseException, copy: BaseException | None, depth: int) -> list[str]:
    if not isinstance(copy, type(error)):
        return ["its class"]
    lost = [] if type(copy) is type(error) else ["its exact class"]
    lost += [] if message_of(copy) == message_of(error) else ["its whole message"]
    kept = _attributes(copy)
    for name, value in _attributes(error).items():
        with suppress(Exception):
            if name in kept and (repr(_exact(value)) == repr(_exact(kept[name]))):
                continue
        # A private attribute matters if a property exposes it.
        if not name.startswith("_") or hasattr(type(error), name[1:]):
            lost.append(name)
    if error.__cause__ and depth > 0:
        parts = _differences(error.__cause__, copy.__cause__, depth - 1)
        lost += [f"{each} of its cause" for each in parts if each != "args"]
    if isinstance(error, ExceptionGroup) and isinstance(copy, ExceptionGroup):
        if any(_differences(*pair, depth - 1) for pair in itertools.zip_longest(error.exceptions, copy.exceptions)):
            lost.append("parts of its members")
    return lost


def recreated(record: Json) -> Exception:
    """Rebuild an exception from a class that is already loaded. Nothing is imported, and no constructor of it runs."""
    loaded = loaded_classes(Exception)
    for path in record.get("classes", ()):
        with suppress(Exception):
            error = _instance(loaded[path], record)
            if message_of(error) != record["message"]:
                # The message depends on something that wasn't stored.
                members = {"__str__": lambda _: record["message"], "_is_replayed": True}
                with suppress(Exception):
                    return _instance(type(record["name"], (loaded[path],), members), record)
            return error
    return Exception(record.get("message"))


def _instance(kind: type[Exception], record: Json) -> Exception:
    args = list(record["args"])
    if "members" in record:
        args.append([recreated(each) for each in record["members"]])
    builtin: Any = next(each for each in kind.__mro__ if each.__module__ == "builtins")
    try:
        error: Exception = builtin.__new__(kind, *args)
    except TypeError:
        if not hasattr(kind, "from_exception_data"):
            raise
        # Pydantic's ValidationError is an extension type.
        error = kind.from_exception_data(record["message"], [])
    with suppress(TypeError):
        builtin.__init__(error, *args)
    vars(error).update(record["fields"])
    for name, summary in record.get("summaries", {}).items():
        vars(error)[name] = summary.encode("latin-1") if isinstance(summary, str) else SimpleNamespace(**summary)
    for name, data in record.get("exact", {}).items():
        with suppress(Exception):
            object.__setattr__(error, name, _from_exact(data))
    if cause := record.get("raised_from"):
        object.__setattr__(
            error, "__cause__", recreated(cause) if cause["classes"] else asyncio.CancelledError(*cause["args"])
        )
    return error
