"""Django's databases: which are in a transaction, and which one gets a row of the outbox."""

import functools
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, TypeVar

from asgiref.sync import sync_to_async
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS, connections, router

from .. import _hooks
from .._options import checked_name
from .._outbox.rows import Row
from .._outbox.table import StoredRow, Table, mark_committed
from .._threads import is_on_event_loop
from ._commits import CommitHook

T = TypeVar("T")
OUTBOX_LABEL = "scheduled_db_outbox"


def open_transactions() -> list[Any]:
    """Return the connections that are inside `atomic()`. The blocks that wrap a test don't count."""
    return [
        each
        for each in connections.all(initialized_only=True)
        if any(not block._from_testcase for block in each.atomic_blocks)
    ]


def has_manual_transaction() -> bool:
    """Return whether a connection without autocommit has begun a transaction outside `atomic()`."""
    return any(
        each.connection is not None and not (each.autocommit or each.in_atomic_block) and _has_begun(each.connection)
        for each in connections.all(initialized_only=True)
    )


def _has_begun(driver: Any) -> bool:
    """Ask psycopg or SQLite. Other drivers don't tell."""
    status = getattr(getattr(driver, "info", None), "transaction_status", None)
    return bool(getattr(driver, "in_transaction", True) if status is None else status)


def outbox_aliases() -> list[str]:
    """Return the databases in which the routers allow the outbox, with `default` first."""
    aliases = [
        alias
        for alias, settings in connections.settings.items()
        if settings["ENGINE"] != "django.db.backends.dummy" and router.allow_migrate(alias, OUTBOX_LABEL)
    ]
    if not aliases:
        raise ImproperlyConfigured(f'OUTBOX needs a PostgreSQL database in which the routers allow "{OUTBOX_LABEL}"')
    for alias in aliases:
        if connections[alias].vendor != "postgresql":
            raise ImproperlyConfigured(
                f'the database "{alias}" is {connections[alias].display_name}, but OUTBOX needs PostgreSQL; '
                f'turn OUTBOX off, or exclude the application "{OUTBOX_LABEL}" from it in a router\'s allow_migrate'
            )
    return sorted(aliases, key=lambda alias: alias != DEFAULT_DB_ALIAS)


def _table(alias: str) -> Table:
    def execute(sql: str, value: str) -> Sequence[Any]:
        with connections[alias].cursor() as cursor:
            cursor.execute(sql.replace(":value", "%s"), [value] * sql.count(":value"))
            return list(cursor.fetchall())

    return Table(alias, execute)


def stored_rows(job_id: str) -> list[StoredRow]:
    """Return the rows of a job that the caller's connections see, in all databases."""
    return [row for table in map(_table, outbox_aliases()) if table.is_readable() for row in table.read(job_id)]


def rejection_in(alias: str) -> str | None:
    table = _table(alias)
    return table.rejection() if table.is_readable() else None


def unsent_creation(job_id: str) -> StoredRow | None:
    return next((row for row in stored_rows(checked_name("id", job_id)) if row.body), None)


def _with_own_connections(function: Callable[[], T]) -> T:
    with ThreadPoolExecutor(1, "scheduled-db-outbox") as thread:
        result = thread.submit(function)
        thread.submit(connections.close_all)
    return result.result()


class DjangoDatabase:
    """A job waits for every database that is inside `atomic()`, so its row goes to the one that commits last."""

    def __init__(self) -> None:
        self._alias: str | None = None

    def write(self, rows: Sequence[Row]) -> None:
        # Django refuses queries on an event loop.
        if is_on_event_loop() and not open_transactions():
            _with_own_connections(lambda: self._write_after(rows, []))
        else:
            self._write_after(rows, open_transactions())

    async def awrite(self, rows: Sequence[Row]) -> None:
        await sync_to_async(self.write)(rows)

    def _write_after(self, rows: Sequence[Row], uncommitted: list[Any]) -> None:
        aliases = outbox_aliases()
        hooks: dict[Any, CommitHook] = {}

        def write_if_last() -> None:
            if not hooks:
                self._write(rows, self._alias or aliases[0])
                mark_committed(rows)
            elif len(hooks) == 1:
                [(last, hook)] = hooks.items()
                # Rolling back a savepoint removes its hooks.
                is_kept = any(each is hook for _, each, _ in reversed(last.run_on_commit))
                if last.alias in aliases and is_kept and not last.needs_rollback:
                    self._write(rows, last.alias)

        def on_commit(connection: Any) -> None:
            del hooks[connection]
            if rows[0].written is None:
                write_if_last()
            else:
                mark_committed(rows)

        for connection in uncommitted:
            hooks[connection] = CommitHook([row.description for row in rows], functools.partial(on_commit, connection))
            hooks[connection].register(connection)
        try:
            write_if_last()
        except BaseException:
            # PostgreSQL has aborted the transaction. If the caller continues, Django would still run the hooks.
            for connection in uncommitted:
                connection.set_rollback(True)
            raise

    def _write(self, rows: Sequence[Row], alias: str) -> None:
        _table(alias).write(rows)
        self._alias = self._alias or alias

    def defer(self, rows: Sequence[Row], send: Callable[[], None]) -> bool:
        return _hooks.framework.defer([row.description for row in rows], send)

    def read(self, job_id: str) -> list[StoredRow]:
        def read() -> list[StoredRow]:
            return _table(self._alias).read(job_id) if self._alias else stored_rows(job_id)

        # In a transaction, an uncommitted row or an old snapshot would look pending forever.
        return _with_own_connections(read) if is_on_event_loop() or open_transactions() else read()

    async def aread(self, job_id: str) -> list[StoredRow]:
        return await sync_to_async(self.read)(job_id)
