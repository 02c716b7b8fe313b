"""Holds operations back until a session commits, and reports those that it drops."""

import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Connection, event, util
from sqlalchemy.orm import Session, SessionTransaction

from .. import _hooks
from .._aborts import report_aborted
from .._logs import logger, warn_once
from .._threads import REQUESTS, PerProcess
from . import commits


@dataclass
class Pending:
    descriptions: Sequence[str]
    on_commit: Callable[[], None]
    # Whether a row is in a transaction that continues after the session's.
    outlives_session: Callable[[], bool] = bool
    is_dropped: bool = False
    # The connection that has written a row. Other operations depend on all connections of the session.
    connection: Connection | None = None


class _Tracker(PerProcess):
    """An operation belongs to the innermost transaction, and moves to the parent unless that is rolled back."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        # One of the application's listeners for after_commit can create the tracker. No public attribute shows that.
        transaction = _innermost(session)
        self._committed = transaction if transaction and transaction._state.name == "COMMITTED" else None
        listen(session, "after_begin", self._on_begin)
        listen(session, "after_commit", self._on_commit)
        listen(session, "after_rollback", self._on_rollback)
        listen(session, "after_transaction_end", self._on_end)

    def _reset(self) -> None:
        self.pending: dict[SessionTransaction | None, list[Pending]] = {}

    def __del__(self) -> None:
        """Report the operations of a session that was never closed."""
        _report([each for operations in self.pending.values() for each in operations])

    def _on_begin(self, session: Session, transaction: SessionTransaction, connection: Connection) -> None:
        if self.pending:
            commits.watch(connection)

    def _on_commit(self, session: Session) -> None:
        self._committed = _innermost(session)
        if not session.in_nested_transaction() and (aborted := set(filter(commits.was_aborted, _connections(session)))):
            dropped: list[str] = []
            for each in self.pending.pop(self._committed, []):
                if each.connection is None or each.connection in aborted:
                    dropped += each.descriptions
                else:
                    self.pending.setdefault(self._committed, []).append(each)
            report_aborted(dropped, "session.begin_nested()")

    def _on_rollback(self, session: Session) -> None:
        self.pending.pop(_innermost(session), None)

    def _on_end(self, session: Session, transaction: SessionTransaction) -> None:
        operations = self.pending.pop(transaction, [])
        if transaction is not self._committed:
            for each in operations:
                each.is_dropped = not each.outlives_session()
        if not transaction.parent:
            self._committed = None
            _report([each for each in operations if each.is_dropped])
            for each in operations:
                if not each.is_dropped:
                    each.on_commit()
        elif operations:
            self.pending.setdefault(_innermost(session), []).extend(operations)


def listen(session: Session, name: str, listener: Callable[..., None]) -> None:
    """Add a listener, even while SQLAlchemy iterates over the session's listeners for that event."""
    collection = getattr(session.dispatch, name)
    if getattr(collection, "listeners", None):
        collection.listeners = collection.listeners.copy()
    event.listen(session, name, listener)


def _report(dropped: list[Pending]) -> None:
    if dropped:
        logger.error(
            "A session was closed without a commit, which dropped %s. Call session.commit() after the last enqueue, "
            "or session.rollback() to discard the jobs. After a commit, reading an attribute such as row.id begins "
            "a new transaction",
            ", ".join(description for each in dropped for description in each.descriptions),
        )


def _innermost(session: Session) -> SessionTransaction | None:
    return session.get_nested_transaction() or session.get_transaction()


def _connections(session: Session) -> set[Connection]:
    # No public method lists them, and `session.connection()` would open one.
    transaction = session.get_transaction()
    return {connection for connection, *_ in transaction._connections.values()} if transaction else set()


def session_of(given: Any) -> Session:
    if callable(getattr(given, "registry", None)):  # A scoped session, as in Flask-SQLAlchemy.
        given = given()
    session = getattr(given, "sync_session", given)
    if not isinstance(session, Session):
        raise TypeError(f"session is a {type(given).__name__}; expected a Session or an AsyncSession")
    return session


def in_greenlet() -> bool:
    """Return whether an `AsyncSession` runs the caller, which can then wait without blocking the event loop."""
    # SQLAlchemy's own function for this is missing in early releases of 2.0, and needs the optional package.
    greenlet = sys.modules.get("greenlet")
    return greenlet is not None and type(greenlet.getcurrent()).__module__.startswith("sqlalchemy.")


def track(session: Session, pending: Pending) -> None:
    if __name__ not in session.info:
        session.info[__name__] = _Tracker(session)
    session.info[__name__].pending.setdefault(_innermost(session), []).append(pending)
    for connection in _connections(session):
        commits.watch(connection)


def defer(session: Session, descriptions: Sequence[str], send: Callable[[], None]) -> None:
    """Call `send` after the commit of the session's open transaction."""

    def on_commit() -> None:
        # Tests commonly wrap their sessions in a transaction that never commits.
        if isinstance(session.bind, Connection) and session.bind.in_transaction() and not _hooks.fixture:
            warn_once(
                "A session has joined the transaction of a connection, so its jobs are sent before the real commit, "
                "and run despite a rollback; bind the session to the engine, or use App(outbox=True)"
            )
        if in_greenlet():
            (getattr(util, "await_", None) or vars(util)["await_only"])(REQUESTS.run(send))
        else:
            send()

    track(session, Pending(descriptions, on_commit))
