"""The statements for the outbox. Each has at most one parameter, which is text, so that they suit every driver."""

import json
import math
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from typing import Any, NamedTuple, Protocol

from .._clock import monotonic
from .._errors import ScheduledDbError
from .._logs import logger
from .._wire import Json, dumps
from .rows import Row

_RELAY_CHECK_SECONDS = 60
_MAX_PENDING_MINUTES = 5
_MAX_DATABASES = 10_000
_UNDEFINED_FUNCTION = "42883"

_IS_PENDING = "(problem IS NULL OR starts_with(problem, 'waiting for an outbox'))"
_WRITE = """
SELECT count(CASE function
    WHEN 'enqueue' THEN scheduled_db_enqueue(job, statement_timestamp() + delay * interval '1s', trace, generated_id)
    WHEN 'replace' THEN scheduled_db_replace(job, statement_timestamp() + delay * interval '1s', trace)
    ELSE scheduled_db_cancel(job) END),
  CAST(extract(epoch FROM date_trunc('milliseconds', statement_timestamp())) * 1000 AS bigint) + 1
FROM json_to_recordset(CAST(CAST(:value AS text) AS json))
  AS given(function text, job text, delay float8, trace text, generated_id boolean)"""
_CAN_READ = "SELECT has_table_privilege(to_regclass('scheduled_db_outbox'), 'SELECT')"
# With the transaction's start as the current time, its own rows are never old.
_OLDEST_MINUTES = f"""
SELECT (extract(epoch FROM now()) - written / 1000) / 60, current_database()
FROM scheduled_db_outbox WHERE {_IS_PENDING} ORDER BY id LIMIT 1"""
# Rejected rows gather at the start, so a backlog needn't be read.
_REJECTED = f"""
SELECT job_id, problem, current_database()
FROM (SELECT id, job_id, problem FROM scheduled_db_outbox ORDER BY id LIMIT 1000) first_rows
WHERE NOT {_IS_PENDING} ORDER BY id LIMIT 1"""
_READ = f"""
SELECT written, body, CASE WHEN NOT {_IS_PENDING} THEN problem END
FROM scheduled_db_outbox WHERE job_id = :value ORDER BY id DESC LIMIT 100"""

_next_relay_checks: dict[object, float] = {}


class StoredRow(NamedTuple):
    """An operation that is pending, or that was rejected with a `problem`."""

    written: int
    body: str | None
    problem: str | None

    @property
    def job(self) -> Json:
        fields = json.loads(self.body or "{}")
        return dict(
            fields.get("outbox_job", fields), created_at=datetime.fromtimestamp(self.written / 1000, UTC).isoformat()
        )


class Database(Protocol):
    """The database of one call, through Django or a SQLAlchemy session."""

    def write(self, rows: Sequence[Row]) -> None:
        """Write in the caller's transaction, and set `is_committed` after its commit."""

    async def awrite(self, rows: Sequence[Row]) -> None: ...

    def defer(self, rows: Sequence[Row], send: Callable[[], None]) -> bool:
        """Write nothing, but call `send` when the rows would be committed. Return False if that would be at once."""

    def read(self, job_id: str) -> list[StoredRow]:
        """Return the committed rows of a job, newest first."""

    async def aread(self, job_id: str) -> list[StoredRow]: ...


class Table:
    """The table on one connection. `execute` binds its second argument to `:value`, and returns all rows."""

    def __init__(self, database_key: object, execute: Callable[[str, str], Sequence[Any]]) -> None:
        self._database_key = database_key
        self._execute = execute

    def write(self, rows: Sequence[Row]) -> None:
        calls = dumps([row.arguments | {"function": row.function} for row in rows]).decode()
        try:
            [(_, written)] = self._execute(_WRITE, calls)
        except Exception as error:
            if _UNDEFINED_FUNCTION not in (getattr(error.__cause__, name, None) for name in ("sqlstate", "pgcode")):
                raise
            raise ScheduledDbError(
                "the database has no outbox; apply the output of `scheduled-db relay schema`, "
                'or in Django, add "scheduled_db.django.outbox" to INSTALLED_APPS and run migrate'
            ) from error
        for row in rows:
            row.written = written
        self._check_relay()

    def read(self, job_id: str) -> list[StoredRow]:
        self._check_relay()
        return [StoredRow(*row) for row in self._execute(_READ, job_id)]

    def is_readable(self) -> bool:
        return bool(self._execute(_CAN_READ, "")[0][0])

    def rejection(self) -> str | None:
        """Describe the oldest rejected row, if there is one. The table must be readable."""
        for job_id, problem, database in self._execute(_REJECTED, ""):
            return (
                f'The outbox of the database "{database}" has rejected rows, such as that of the job "{job_id}": '
                f"{problem}; list them with `scheduled-db relay rejected`, and retry or discard each"
            )
        return None

    def _check_relay(self) -> None:
        if monotonic() < _next_relay_checks.get(self._database_key, -math.inf):
            return
        if len(_next_relay_checks) >= _MAX_DATABASES:
            _next_relay_checks.clear()
        _next_relay_checks[self._database_key] = monotonic() + _RELAY_CHECK_SECONDS
        # A failed statement would abort the caller's transaction.
        if not self.is_readable():
            return
        if rejection := self.rejection():
            logger.error("%s", rejection)
        for minutes, database in self._execute(_OLDEST_MINUTES, ""):
            if minutes >= _MAX_PENDING_MINUTES:
                logger.error(
                    'The outbox of the database "%s" has had an unsent job for %d minutes; '
                    "start `scheduled-db relay` for that database, or check the relay's log",
                    database,
                    minutes,
                )


def mark_committed(rows: Sequence[Row]) -> None:
    for row in rows:
        row.is_committed = True
