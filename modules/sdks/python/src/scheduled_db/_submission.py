"""Decides how the jobs of one call reach the cluster: directly, after a commit, or through the outbox."""

import itertools
from collections.abc import Iterable, Mapping
from typing import Any, TypeVar

from . import _hooks, _open_writes
from ._client import Client
from ._creates import Create
from ._enqueued_job import EnqueuedJob
from ._errors import BatchError, UnavailableError
from ._handle import JobHandle
from ._logs import warn_once
from ._options import checked_name
from ._outbox.job import OutboxJob
from ._outbox.rows import Row, job_row
from ._outbox.table import Database
from ._outbox.writer import database_for, required
from ._send_buffer import RETRY_SECONDS
from ._task import NewJob
from ._threads import REQUESTS
from ._wire import Json

R = TypeVar("R")


def new_job(job: NewJob[R] | Mapping[str, Any]) -> NewJob[R]:
    if not isinstance(job, NewJob | Mapping):
        raise TypeError(f"a job is {job!r}; expected the result of task.job(...)")
    return job if isinstance(job, NewJob) else NewJob(dict(job))


class _Group:
    """Consecutive jobs with the same session."""

    def __init__(self, app: Client, session: object) -> None:
        self._app = app
        self._session = session
        self.database = database_for(session) if app._has_outbox else None
        self.creates: list[Create] = []
        self.rows: list[Row] = []
        self.may_defer = session is not None or _hooks.framework.in_transaction()
        # The fixture bypasses the table, because many tests never commit.
        self.is_written = self.database is not None and not _hooks.fixture

    def add(self, fields: Json, result_hint: Any, replaces: bool) -> EnqueuedJob[Any]:
        create = Create(self._app._transport, fields, replaces=replaces, is_row=self.is_written)
        self.creates.append(create)
        if replaces and self._app._has_outbox:
            required(self.database, create.id, "task.using(session=session), or NewJob(fields, session=session)")
        if not self.database:
            return EnqueuedJob(self._app, create, create.handler, result_hint)
        self.rows.append(job_row(fields, create.id, create.description, create.traceparent, replaces=replaces))
        return OutboxJob(self._app, create, create.handler, result_hint, self.database, self.rows[-1])

    def defer(self) -> bool:
        """Leave the jobs to the commit, or return False if there is no transaction."""
        if self.database:
            return self.database.defer(self.rows, self._send_committed)
        descriptions = [create.description for create in self.creates]
        if self._session is None:
            return _hooks.framework.defer(descriptions, self._send_committed)
        from ._sqlalchemy import sessions

        session = sessions.session_of(self._session)
        if session.in_transaction():
            sessions.defer(session, descriptions, self._send_committed)
            return True
        warn_once(
            f"A job of {self.creates[0].handler} was sent at once, because its session has no transaction, so it runs "
            "despite a later rollback; enqueue it inside session.begin(), or omit the session after a commit"
        )
        return False

    def _send_committed(self) -> None:
        for create in self.creates:
            create.key = self._app._transport.retry_key(RETRY_SECONDS)
        self._app._send_buffer.send_committed(self.creates)


class Submission:
    """All jobs are checked before the first is sent or written."""

    def __init__(self, app: Client, jobs: Iterable[NewJob[Any] | Mapping[str, Any]], put_id: str | None = None) -> None:
        _open_writes.listen()
        self._creator = app._creator
        self._send_buffer = app._send_buffer
        self._groups: list[_Group] = []
        self._handles: dict[Create, JobHandle[Any]] = {}
        own = {} if put_id is None else {"id": checked_name("id", put_id)}
        deferred: dict[Create, Json] = {}
        for session, members in itertools.groupby(list(map(new_job, jobs)), lambda job: job.session):
            self._groups.append(group := _Group(app, session))
            for job in members:
                reference = group.add(fields := job.fields | own, job.result_hint, replaces=bool(own))
                self._handles[group.creates[-1]] = JobHandle(reference)
                if group.may_defer and not group.is_written:
                    deferred[group.creates[-1]] = fields
        self._send_buffer.require_room(list(deferred))
        self._unchecked = {} if self._send_buffer.outage else self._creator.dry_runs.needed(deferred.values())

    def _writes(self) -> list[tuple[Database, list[Row]]]:
        return [(group.database, group.rows) for group in self._groups if group.database and group.is_written]

    def _defer(self) -> list[Create]:
        """Return the jobs to send at once."""
        return [create for group in self._groups if not (group.is_written or group.defer()) for create in group.creates]

    def _is_behind_send_buffer(self, creates: list[Create]) -> bool:
        return self._send_buffer.holds(key for create in creates for key in create.order_keys)

    def _send_behind_send_buffer(self, creates: list[Create]) -> None:
        try:
            self._send_buffer.wait_behind([key for create in creates for key in create.order_keys])
        except UnavailableError as error:
            for create in creates:
                create.error = error
        else:
            self._creator.send(creates)

    def send(self) -> "Submission":
        self._creator.dry_runs.run(self._unchecked)
        for database, rows in self._writes():
            database.write(rows)
        if immediate := self._defer():
            self._send_behind_send_buffer(immediate)
        return self

    async def asend(self) -> "Submission":
        if self._unchecked:
            await REQUESTS.run(self._creator.dry_runs.run, self._unchecked)
        for database, rows in self._writes():
            await database.awrite(rows)
        immediate = self._defer()
        if self._is_behind_send_buffer(immediate):
            await REQUESTS.run(self._send_behind_send_buffer, immediate)
        elif immediate:
            await self._creator.asend(immediate)
        return self

    def one(self) -> JobHandle[Any]:
        [(create, handle)] = self._handles.items()
        if create.error:
            raise create.error
        return handle

    def all(self) -> list[JobHandle[Any]]:
        if errors := [create.error for create in self._handles if create.error]:
            results = [create.error or handle for create, handle in self._handles.items()]
            message = f"{len(errors)} of {len(results)} jobs were not enqueued; the first error: {errors[0]}"
            raise BatchError(message, results) from errors[0]
        return list(self._handles.values())
