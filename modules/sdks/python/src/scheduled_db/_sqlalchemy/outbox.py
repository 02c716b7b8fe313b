"""Writes to the outbox in a session's transaction."""

import asyncio
import functools
from collections.abc import Callable, Sequence

from sqlalchemy import Connection, Engine, table, text, update
from sqlalchemy.exc import UnboundExecutionError
from sqlalchemy.orm import Session, SessionTransaction
from sqlalchemy.util import greenlet_spawn

from .. import _open_writes
from .._errors import ScheduledDbError
from .._outbox.rows import Row
from .._outbox.table import StoredRow, Table, mark_committed
from .._threads import REQUESTS
from .sessions import Pending, defer, in_greenlet, listen, session_of, track

# A session that routes statements chooses its primary database for this one.
_A_WRITE = update(table("scheduled_db_outbox"))


def _table(connection: Connection) -> Table:
    return Table(connection.engine.url, lambda sql, value: connection.execute(text(sql), {"value": value}).all())


class _Writer:
    """The writes of one session.

    A synchronous call can't use an asynchronous driver, so its rows wait for the next write, savepoint or commit.
    Unwritten rows thus always belong to the innermost transaction.
    """

    def __init__(self, session: Session) -> None:
        self.unwritten: list[tuple[Sequence[Row], Pending]] = []
        # Concurrent calls of aenqueue share the session's connection.
        self.lock = asyncio.Lock()
        listen(session, "before_commit", self.flush)
        listen(session, "after_transaction_create", self._on_begin)
        listen(session, "after_transaction_end", self._on_end)

    def flush(self, session: Session) -> None:
        if self.unwritten:
            self._write(session.connection(bind_arguments={"clause": _A_WRITE}))

    def _on_begin(self, session: Session, transaction: SessionTransaction) -> None:
        if self.unwritten and transaction.nested and transaction.parent:
            self._write(transaction.parent.connection(None, clause=_A_WRITE))

    def _on_end(self, session: Session, transaction: SessionTransaction) -> None:
        if transaction.nested or not transaction.parent:
            self.unwritten = []

    def _write(self, connection: Connection) -> None:
        calls, self.unwritten = self.unwritten, []
        _table(connection).write([row for rows, _ in calls for row in rows])
        _open_writes.note(connection)
        is_autocommit = _open_writes.is_autocommit(connection)
        transaction = connection.get_nested_transaction() or connection.get_transaction()
        for rows, pending in calls:
            pending.connection = connection
            pending.outlives_session = lambda: bool(transaction and transaction.is_active)
            if is_autocommit:
                mark_committed(rows)


class SessionDatabase:
    """A write is a statement of the session, and begins its transaction if necessary.

    A handle can outlive that transaction and the session. If it then cancels its job, it commits that by itself.
    """

    def __init__(self, given: object) -> None:
        self._session = session_of(given)
        self._has_written = False

    @functools.cached_property
    def _engine(self) -> Engine:
        try:
            engine = self._session.get_bind(clause=_A_WRITE).engine
        except UnboundExecutionError:
            raise ScheduledDbError("the session has no default engine; pass the outbox's database as bind=") from None
        if engine.dialect.name != "postgresql":
            raise ScheduledDbError(f"the session's database is {engine.dialect.name}; outbox=True needs PostgreSQL")
        return engine

    @property
    def _writer(self) -> _Writer:
        if __name__ not in self._session.info:
            self._session.info[__name__] = _Writer(self._session)
        writer: _Writer = self._session.info[__name__]
        return writer

    def _join(self) -> bool:
        if not self._has_written and not self._session.in_transaction():
            self._session.begin()
        self._has_written = True
        return self._session.in_transaction()

    def _can_execute(self) -> bool:
        return not self._engine.dialect.is_async or in_greenlet()

    def _connect(self) -> Connection:
        if not self._can_execute():
            raise TypeError("the job belongs to an AsyncSession; use the handle's aresult, acancel or asend_event")
        return self._engine.connect()

    def write(self, rows: Sequence[Row]) -> None:
        can_execute = self._can_execute()
        if not self._join():
            with self._connect() as connection, connection.begin():
                _table(connection).write(rows)
            return
        if can_execute:  # If connecting fails, no row may be left for a later commit.
            self._session.connection(bind_arguments={"clause": _A_WRITE})
        pending = Pending([row.description for row in rows], lambda: mark_committed(rows))
        self._writer.unwritten.append((rows, pending))
        if can_execute:
            self._writer.flush(self._session)
        if not rows[0].is_committed:
            track(self._session, pending)

    async def awrite(self, rows: Sequence[Row]) -> None:
        if self._engine.dialect.is_async:
            async with self._writer.lock:
                await greenlet_spawn(self.write, rows)
        else:
            self.write(rows)  # A Session isn't safe in a second thread.

    def defer(self, rows: Sequence[Row], send: Callable[[], None]) -> bool:
        if has_joined := self._join():
            defer(self._session, [row.description for row in rows], send)
        return has_joined

    def read(self, job_id: str) -> list[StoredRow]:
        with self._connect() as connection:
            return _table(connection).read(job_id)

    async def aread(self, job_id: str) -> list[StoredRow]:
        if self._engine.dialect.is_async:
            return await greenlet_spawn(self.read, job_id)
        return await REQUESTS.run(self.read, job_id)
