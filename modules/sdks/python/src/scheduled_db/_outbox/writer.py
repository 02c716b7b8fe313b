"""Chooses the database for an operation, and bypasses it under the test fixture, whose tests may never commit."""

from .. import _hooks
from .._client import Client
from .._errors import ApiError, ScheduledDbError, is_already_over
from .._threads import REQUESTS
from .._wire import route
from .rows import cancel_row
from .table import Database


def database_for(session: object) -> Database | None:
    """Return the session's database or Django's. Without either, only direct requests are possible."""
    if session is None:
        return _hooks.framework.outbox()
    from .._sqlalchemy.outbox import SessionDatabase

    return SessionDatabase(session)


def required(database: Database | None, job_id: str, remedy: str) -> Database:
    if database is None:
        raise ScheduledDbError(
            f'with outbox=True, changing the job "{job_id}" needs a session, '
            f"because a direct request could overtake an unsent row; use {remedy}"
        )
    return database


class Cancellation:
    def __init__(self, app: Client, database: Database | None, job_id: str) -> None:
        self._transport = app._transport
        self._row = cancel_row(job_id)
        self._database = required(database, job_id, "app.jobs.cancel(id, session=session)")

    def write(self) -> None:
        if not _hooks.fixture:
            self._database.write([self._row])
        elif not self._database.defer([self._row], self._send):
            self._send()

    async def awrite(self) -> None:
        if not _hooks.fixture:
            await self._database.awrite([self._row])
        elif not self._database.defer([self._row], self._send):
            await REQUESTS.run(self._send)

    def _send(self) -> None:
        try:
            self._transport.send("POST", route("jobs", self._row.job_id, "cancel"), {})
        except ApiError as error:
            if not is_already_over(error):
                raise
