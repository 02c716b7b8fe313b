"""Stores jobs, and combines concurrent calls into batches."""

import asyncio
import json
import os
import threading
import time
import uuid
from collections import deque
from collections.abc import Iterator, Sequence
from concurrent.futures import Future

from . import _hooks
from ._defaults_label import LABEL, unlabeled
from ._dry_runs import DryRuns
from ._errors import ApiError, UnavailableError, is_temporary
from ._threads import PerProcess, Threads
from ._transport import Transport
from ._wire import Json, dumps, route

# The trace contexts of more jobs wouldn't fit in a header.
_MAX_BATCH_JOBS = 100
_MAX_BATCH_BYTES = 512 << 10
# After this time, a finished job may be purged, and its ID no longer identifies a retry.
_SHORTEST_RETENTION_SECONDS = 60


def _new_id(version: int) -> str:
    """Return a time-ordered UUID (RFC 9562). These increase, so the server appends them to its index."""
    millis, nanos = divmod(time.time_ns(), 1_000_000)
    high = millis << 16 | version << 12 | nanos * 4096 // 1_000_000
    return str(uuid.UUID(int=high << 64 | 1 << 63 | int.from_bytes(os.urandom(8)) >> 2))


def id_key(job_id: object) -> str:
    return f"id {job_id!r}"


class Create:
    """One job on its way to the server. Its ID or key makes it safe to repeat, alone or in any batch."""

    def __init__(self, transport: Transport, fields: Json, *, replaces: bool = False, is_row: bool = False) -> None:
        self.replaces = replaces
        self.is_unique = "unique_key" in fields
        self.is_ordered = "concurrency_key" in fields
        needs_key = "id" in fields or self.is_unique or 3 * transport.settings.timeout > _SHORTEST_RETENTION_SECONDS
        self.key = transport.retry_key() if needs_key else None
        self.has_generated_id = not needs_key
        # Version 8 tells a relay that the job may turn out to be a duplicate.
        self.id: str = fields.get("id") or _new_id(8 if is_row and self.is_unique else 7)
        self.handler: str | None = fields.get("handler")
        self.description = f"the job {self.id} ({self.handler})"
        self.queue = fields.get("queue")
        # Calls that share one of these must reach the server in their order.
        self.order_keys = [
            *map(id_key, (self.id, *(fields.get("after") or ()))),
            *(f"{name} {fields[name]!r}" for name in ("unique_key", "concurrency_key") if name in fields),
        ]
        self.body = dumps(fields | {"id": self.id})
        self.traceparent = _hooks.traceparent()
        self.receipt: Json | None = None
        self.error: Exception | None = None
        self.is_reported = False


class Creator(PerProcess):
    """Records a receipt or an error in each `Create`. Asynchronous calls share one thread, which keeps their order."""

    def __init__(self, transport: Transport) -> None:
        self.transport = transport
        self.dry_runs = DryRuns(transport)
        self._thread = Threads("enqueue", 1)
        super().__init__()

    def _reset(self) -> None:
        self._queued: deque[tuple[Sequence[Create], Future[None]]] = deque()
        self._lock = threading.Lock()

    def send(self, creates: Sequence[Create]) -> None:
        if self._thread.unfinished and any(create.is_ordered for create in creates):
            self._submit(creates).result()
        else:
            self.store(creates)

    async def asend(self, creates: Sequence[Create]) -> None:
        await asyncio.wrap_future(self._submit(creates))

    def _submit(self, creates: Sequence[Create]) -> Future[None]:
        done: Future[None] = Future()
        with self._lock:
            self._queued.append((creates, done))
        self._thread.start(self._drain)
        return done

    def _drain(self) -> None:
        with self._lock:
            queued, self._queued = self._queued, deque()
        calls = [(creates, done) for creates, done in queued if done.set_running_or_notify_cancel()]
        self.store([create for creates, _ in calls for create in creates])
        for _, done in calls:
            done.set_result(None)

    def store(self, creates: Sequence[Create]) -> None:
        try:
            for batch in _batches(creates):
                if len(batch) > 1:
                    self._store_batch(batch)
                for create in batch:
                    if not create.receipt and not create.error:
                        self._store_alone(create)
        except Exception as error:
            if isinstance(error, UnavailableError) and any(create.receipt for create in creates):
                error.may_have_been_applied = True
            for create in creates:
                if not create.receipt:
                    create.error = create.error or error

    def _store_batch(self, batch: list[Create]) -> None:
        lines = [
            b'{%s"job":%s}' % (b'"idempotency_key":%s,' % dumps(each.key) if each.key else b"", each.body)
            for each in batch
        ]
        headers = {
            "Content-Type": "application/x-ndjson",
            "Prefer": "return=minimal",
            "Scheduled-Db-Generated-Ids": "".join("1" if each.has_generated_id else "0" for each in batch),
        }
        if any(each.traceparent for each in batch):
            headers["Scheduled-Traceparents"] = ",".join(each.traceparent for each in batch)
        try:
            response = self.transport.send("POST", "/jobs/batch?separate=true", b"\n".join(lines), headers=headers)
        except ApiError as error:
            if error.status == 401:
                raise
            return
        # A job without a receipt is sent again by itself, which gives it the error or retries of a single request.
        for create, result in zip(batch, response["results"], strict=True):
            create.receipt = None if "problem" in result else result.get("job", result)

    def _store_alone(self, create: Create) -> None:
        headers = {"Prefer": "return=minimal"}
        if create.key:
            headers["Idempotency-Key"] = create.key
        if create.has_generated_id:
            headers["Scheduled-Db-Generated-Ids"] = "1"
        if create.traceparent:
            headers["traceparent"] = create.traceparent
        method, path = ("PUT", route("jobs", create.id)) if create.replaces else ("POST", "/jobs")
        try:
            create.receipt = self.transport.send(method, path, create.body, headers=headers)
        except ApiError as error:
            if is_temporary(error):
                raise
            if error.code == "job_exists" and LABEL in ((fields := json.loads(create.body)).get("labels") or ()):
                # Release 1.3 or another language may have stored the same job, which then lacks the label.
                create.body, create.key = dumps(unlabeled(fields)), self.transport.retry_key()
                self._store_alone(create)
            else:
                create.error = error


def _batches(creates: Sequence[Create]) -> Iterator[list[Create]]:
    batch: list[Create] = []
    size = 0
    for create in creates:
        is_full = len(batch) == _MAX_BATCH_JOBS or size + len(create.body) > _MAX_BATCH_BYTES
        if batch and (is_full or create.replaces or batch[0].replaces):
            yield batch
            batch, size = [], 0
        batch.append(create)
        size += len(create.body)
    yield batch
