"""Finds the caller's uncommitted writes, if the application has imported SQLAlchemy."""

import functools
import re
import sys
import weakref
from contextvars import ContextVar
from importlib import import_module
from typing import Any

_MAX_TRACKED = 16
_WRITE = re.compile(r"\s*(insert|update|delete|merge)\b", re.IGNORECASE)
# Sessions, and the transactions that have written.
_tracked: ContextVar[tuple[weakref.ref[Any], ...]] = ContextVar("scheduled_db.writes", default=())


def watch() -> None:
    """Track the writes of a new handler, without those of the context that it was copied from."""
    _tracked.set(())
    listen()


def listen() -> None:
    if "sqlalchemy" in sys.modules:
        _listen("sqlalchemy.engine", "Engine", "after_cursor_execute", _on_statement)
        if "sqlalchemy.orm" in sys.modules:
            _listen("sqlalchemy.orm", "Session", "after_transaction_create", _track)


def exist() -> bool:
    alive = filter(None, (each() for each in _tracked.get()))
    return any((each.new or each.deleted or each.dirty) if hasattr(each, "dirty") else each.is_active for each in alive)


@functools.cache
def _listen(module: str, name: str, event: str, listener: Any) -> None:
    # Importing waits for a thread that is still loading the module.
    import_module("sqlalchemy.event").listen(getattr(import_module(module), name), event, listener)


def _on_statement(connection: Any, cursor: object, statement: str, *_: object) -> None:
    if _WRITE.match(statement):
        note(connection)


def note(connection: Any) -> None:
    if not is_autocommit(connection):
        _track(connection.get_transaction())


def is_autocommit(connection: Any) -> bool:
    # The engine's own isolation level shows only in the driver.
    return (
        connection.get_execution_options().get("isolation_level") == "AUTOCOMMIT"
        or getattr(connection.connection.dbapi_connection, "autocommit", False) is True
    )


def _track(owner: object, *_: object) -> None:
    if owner is not None and weakref.ref(owner) not in (tracked := _tracked.get()):
        _tracked.set((*[each for each in tracked if each()][-_MAX_TRACKED:], weakref.ref(owner)))
