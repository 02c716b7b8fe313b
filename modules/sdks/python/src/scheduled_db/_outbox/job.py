"""The handle of a job that may still be in the outbox."""

import time
from typing import Any, TypeVar

from .. import _hooks
from .._client import Client
from .._clock import monotonic
from .._creates import Create
from .._enqueued_job import EnqueuedJob
from .._errors import ApiError, ScheduledDbError, is_temporary
from .._threads import REQUESTS
from .._wire import Json, route
from .rows import Row
from .table import Database, StoredRow
from .writer import Cancellation, database_for

R = TypeVar("R", covariant=True)
# Without a database, an unknown job counts as unsent for this long.
_UNKNOWN_JOB_SECONDS = 30
_PENDING = "it is still in the outbox; check that `scheduled-db relay` is running"


def job_by_id(
    app: Client, receipt: Json, handler: str | None, result_hint: Any, session: object = None
) -> EnqueuedJob[Any]:
    """Recreate a handle. If the receipt's `duplicate` is None, the outbox has left that unknown."""
    if app._has_outbox or receipt.get("duplicate", False) is None:
        return OutboxJob(app, receipt, handler, result_hint, database_for(session))
    return EnqueuedJob(app, receipt, handler, result_hint)


class OutboxJob(EnqueuedJob[R]):
    """It waits for all pending rows of its job, because before a replacement, the cluster has an outdated result."""

    def __init__(
        self,
        app: Client,
        source: Create | Json,
        handler: str | None,
        result_hint: Any,
        database: Database | None,
        row: Row | None = None,
    ) -> None:
        super().__init__(app, source, handler, result_hint)
        self._database = database
        self._row = row
        self._unknown_until = monotonic() + _UNKNOWN_JOB_SECONDS

    @property
    def id(self) -> str:
        return self._requested_id

    @property
    def known_duplicate(self) -> bool | None:
        if isinstance(self._source, Create):
            return None if self._source.is_unique and not self._source.replaces else False
        duplicate: bool | None = self._source.get("duplicate", False)
        return duplicate

    @property
    def duplicate(self) -> bool:
        self._refuse_unique()
        return bool(self.known_duplicate)

    def cancel(self, reason: str | None) -> bool:
        self._refuse_unique()
        Cancellation(self._app, self._database, self.id).write()
        return True

    async def acancel(self, reason: str | None) -> bool:
        self._refuse_unique()
        await Cancellation(self._app, self._database, self.id).awrite()
        return True

    def send_event(self, name: str, value: object, event_id: str | None) -> bool:
        if self._readable_database() or _hooks.fixture:
            return super().send_event(name, value, event_id)
        # Asking whether the job exists would need the scope `read`.
        deadline = monotonic() + self._app._transport.settings.timeout
        while True:
            try:
                return self._app.jobs._send_event_directly(self.id, name, value, event_id)
            except ApiError as error:
                if error.code != "job_not_found" or monotonic() > deadline:
                    raise
            time.sleep(0.2)

    async def asend_event(self, name: str, value: object, event_id: str | None) -> bool:
        if self._database:
            return await super().asend_event(name, value, event_id)
        return await REQUESTS.run(self.send_event, name, value, event_id)

    def _refuse_unique(self) -> None:
        if self.known_duplicate is None:
            raise ScheduledDbError(
                f"the job of {self.handler} has a unique_key and goes through the outbox, so another job may hold "
                "the key; to follow or cancel a job, give it an id instead of a unique_key"
            )

    def _final_receipt(self) -> Json:
        return super()._final_receipt() if _hooks.fixture else {"id": self.id}

    def _readable_database(self) -> Database | None:
        self._refuse_unique()
        if _hooks.fixture:
            return None
        if self._row and not self._row.is_committed:
            raise self._uncommitted()
        return self._database

    def _why_unsent(self) -> str | None:
        if database := self._readable_database():
            return self._explain(database.read(self.id))
        if not _hooks.fixture and monotonic() < self._unknown_until and not self._is_stored():
            return "the cluster doesn't have it, but it may still be in an outbox"
        return None

    async def _awhy_unsent(self) -> str | None:
        if database := self._readable_database():
            return await REQUESTS.run(self._explain, await database.aread(self.id))
        return await REQUESTS.run(self._why_unsent)

    def _explain(self, rows: list[StoredRow]) -> str | None:
        if any(row.problem is None for row in rows):
            return _PENDING
        for row in rows if self._row else rows[:1]:
            # A rejected row of another call doesn't affect a job that exists.
            if row.written == self._row.written if self._row else self._is_stored() is False:
                raise ScheduledDbError(f'the job "{self.id}" was rejected after its commit: {row.problem}')
        return None

    def _is_stored(self) -> bool | None:
        """Return None during an outage."""
        try:
            return bool(self._app._transport.send("GET", route("jobs", self.id), timeout=2))
        except ScheduledDbError as error:
            if isinstance(error, ApiError) and error.code == "job_not_found":
                return False
            if not is_temporary(error):
                raise
            return None
