"""Copies context variables, so that a job sees the application's setup, and nothing from another job.

`Context.copy` isn't enough, because `decimal`, Sentry and Flask change the values of their variables in place.
"""

import decimal
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import Context, ContextVar, copy_context
from typing import Any

Variables = Mapping[ContextVar[Any], Any]
_COPIED_TYPES = frozenset((dict, list, set, decimal.Context))


def adopt(variables: Variables) -> None:
    """Set variables in the current context."""
    for variable, value in variables.items():
        variable.set(value)


def snapshot(variables: Variables) -> Context:
    """Return a context that is independent of later changes to these variables."""
    context = Context()
    for variable, value in variables.items():
        context.run(variable.set, _copy(value))
    return context


def _copy(value: Any) -> Any:
    kind = type(value)
    if kind in _COPIED_TYPES:
        return value.copy()
    if kind.__module__ == "sentry_sdk.scope" and hasattr(value, "fork"):
        return value.fork()
    if kind.__module__ == "sentry_sdk.hub":  # Sentry 1 keeps its scope in a hub.
        return kind(value)
    return value


def capture_startup() -> Context:
    """Return the caller's variables, without those of a job that it may be running."""
    return snapshot(
        {each: value for each, value in copy_context().items() if not each.name.startswith("scheduled_db.")}
    )


def for_job(startup: Variables) -> Context:
    context = snapshot(startup)
    scope: Any = getattr(sys.modules.get("sentry_sdk"), "Scope", None)
    if hasattr(scope, "get_isolation_scope"):  # Otherwise all jobs of a process would be one trace.
        context.run(scope.get_isolation_scope).set_new_propagation_context()
    return context


def has_flask_context() -> bool:
    has_context = getattr(sys.modules.get("flask"), "has_app_context", None)
    return bool(has_context and has_context())


@contextmanager
def own_flask_context(job: object) -> Iterator[None]:
    """Give a job its own `g`, and thereby its own session of Flask-SQLAlchemy."""
    flask = sys.modules["flask"]
    inherited = {name: flask.g.get(name) for name in flask.g}
    with flask.current_app.app_context() as context:
        vars(context.g).update(inherited)
        try:
            yield
        finally:
            # Teardown functions must not close what later jobs will inherit.
            for name, value in inherited.items():
                if context.g.get(name) is value:
                    context.g.pop(name, None)
