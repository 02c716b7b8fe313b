"""Finds a handler's uncommitted writes, if the application has imported SQLAlchemy."""

import functools
import re
import sys
import weakref
from contextvars import ContextVar
from importlib import import_module
from typing import Any

_MAX_TRACKED = 16
_WRITE = re.compile(r"\s*(insert|update|delete|merge)\b", re.IGNORECASE)
# Sessions, and the transactions that have written. It is None outside handlers.
_tracked: ContextVar[tuple[weakref.ref[Any], ...] | None] = ContextVar("scheduled_db.writes", default=None)


def watch() -> None:
    """Track the writes of the caller's context."""
    if "sqlalchemy" in sys.modules:
        _tracked.set(())
        _listen("sqlalchemy.engine", "Engine", "after_cursor_execute", _on_statement)
        if "sqlalchemy.orm" in sys.modules:
            _listen("sqlalchemy.orm", "Session", "after_transaction_create", _track)


def exist() -> bool:
    alive = filter(None, (each() for each in _tracked.get() or ()))
    return any((each.new or each.deleted or each.dirty) if hasattr(each, "dirty") else each.is_active for each in alive)


@functools.cache
def _listen(module: str, name: str, event: str, listener: Any) -> None:
    # Importing waits for a thread that is still loading the module.
    import_module("sqlalchemy.event").listen(getattr(import_module(module), name), event, listener)


def _on_statement(connection: Any, cursor: object, statement: str, *_: object) -> None:
    if _WRITE.match(statement) and connection.get_execution_options().get("isolation_level") != "AUTOCOMMIT":
        _track(connection.get_transaction())


def _track(owner: object, *_: object) -> None:
    if owner is not None and (tracked := _tracked.get()) is not None and weakref.ref(owner) not in tracked:
        _tracked.set((*[each for each in tracked if each()][-_MAX_TRACKED:], weakref.ref(owner)))
