"""Copies context variables, so that a job sees the application's setup, and nothing from another job.

`Context.copy` isn't enough, because `decimal`, Sentry and Flask change the values of their variables in place.
"""

import decimal
import operator
import sys
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import Context, ContextVar, copy_context
from typing import Any

Variables = Mapping[ContextVar[Any], Any]
_FLAT_TYPES = frozenset((set, bytearray, decimal.Context))
_NESTED_TYPES = frozenset((dict, defaultdict, OrderedDict, Counter, list, deque))
_MAX_COPIED_LEVELS = 100


def adopt(variables: Variables) -> None:
    """Set variables in the current context."""
    for variable, value in variables.items():
        variable.set(value)


def snapshot(variables: Variables) -> Context:
    """Return a context that is independent of later changes to these variables."""
    context = Context()
    copies: dict[int, tuple[object, Any]] = {}
    for variable, value in variables.items():
        context.run(variable.set, _copy(value, copies, _MAX_COPIED_LEVELS))
    return context


def _copy(value: Any, copies: dict[int, tuple[object, Any]], levels: int) -> Any:
    """Copy standard containers, but not the application's objects. `copies` preserves cycles and shared parts."""
    kind = type(value)
    if kind is str or kind is int or not levels:
        return value
    if id(value) in copies:
        return copies[id(value)][1]
    if kind is tuple or (issubclass(kind, tuple) and hasattr(kind, "_make")):
        items = [_copy(item, copies, levels - 1) for item in value]
        copy: Any = value if all(map(operator.is_, items, value)) else getattr(kind, "_make", tuple)(items)
    elif kind in _FLAT_TYPES or kind in _NESTED_TYPES:
        copy = value.copy()
    elif kind.__module__ == "sentry_sdk.scope" and hasattr(value, "fork"):
        copy = value.fork()
    elif kind.__module__ == "sentry_sdk.hub" and not _isolation_scope_getter():
        copy = kind(value)  # Sentry 1 keeps its scope in a hub. Later releases don't, and warn about a new hub.
    else:
        return value
    copies[id(value)] = value, copy  # Keeping the original alive keeps its ID unique.
    if kind in _NESTED_TYPES:
        for key, item in list(copy.items() if isinstance(copy, dict) else enumerate(copy)):
            copy[key] = _copy(item, copies, levels - 1)
    return copy


def _isolation_scope_getter() -> Any:
    return getattr(getattr(sys.modules.get("sentry_sdk"), "Scope", None), "get_isolation_scope", None)


def capture_startup() -> Context:
    """Return the caller's variables, without those of a job that it may be running."""
    return snapshot(
        {each: value for each, value in copy_context().items() if not each.name.startswith("scheduled_db.")}
    )


def for_job(startup: Variables) -> Context:
    context = snapshot(startup)
    if get_scope := _isolation_scope_getter():  # Otherwise all jobs of a process would be one trace.
        context.run(get_scope).set_new_propagation_context()
    return context


def has_flask_context() -> bool:
    has_context = getattr(sys.modules.get("flask"), "has_app_context", None)
    return bool(has_context and has_context())


@contextmanager
def own_flask_context(job: object) -> Iterator[None]:
    """Give a job its own `g`, and thereby its own session of Flask-SQLAlchemy."""
    flask = sys.modules["flask"]
    inherited = _copy({name: flask.g.get(name) for name in flask.g}, {}, _MAX_COPIED_LEVELS)
    with flask.current_app.app_context() as context:
        vars(context.g).update(inherited)
        try:
            yield
        finally:
            # Teardown functions must not close what later jobs will inherit.
            for name, value in inherited.items():
                if context.g.get(name) is value:
                    context.g.pop(name, None)
