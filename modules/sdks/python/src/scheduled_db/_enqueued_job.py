"""Follows an enqueued job, and reads its result."""

import asyncio
import math
import time
from typing import Any, Generic, TypeVar, cast

from . import _hooks
from ._client import Client
from ._clock import monotonic
from ._creates import Create, id_key
from ._errors import (
    ApiError,
    JobFailedError,
    ResultTooLargeError,
    ScheduledDbError,
    UnavailableError,
    WaitTimeoutError,
    is_already_over,
    is_temporary,
)
from ._threads import REQUESTS, Threads
from ._transport import WAIT_SECONDS, Transport
from ._values import decode_stored
from ._wire import Duration, Json, route, seconds

R = TypeVar("R", covariant=True)
_MAX_LONG_POLLS = 128
_LONG_POLLS = Threads("result", _MAX_LONG_POLLS)
FINAL_STATUSES = ("completed", "failed", "timeout", "cancelled")


def read_result(holder: Json, hint: Any) -> Any:
    """Return the result of an execution, a child or a predecessor, or raise its failure."""
    job_id, outcome = holder["job_id"], holder.get("outcome", "open")
    if outcome != "completed":
        error = holder.get("error") or (outcome != "cancelled" and _last_error(holder)) or holder.get("reason")
        raise JobFailedError(job_id, outcome, error)
    if holder.get("result_truncated") or holder.get("result_omitted"):
        raise ResultTooLargeError(
            f'the job "{job_id}" has completed, but its result is too large or has no JSON form; '
            "return a reference to the data, or add a return type hint"
        )
    return decode_stored(holder.get("result"), hint, f'the result of the job "{job_id}"')


def _last_error(execution: Json) -> str | None:
    attempts: list[Json] = execution.get("attempts") or [{}]
    return attempts[-1].get("error_message")


class _Polling:
    def __init__(self, timeout: Duration | None, error: type[ScheduledDbError] = WaitTimeoutError) -> None:
        self.deadline = math.inf if timeout is None else monotonic() + seconds("timeout", timeout)
        self._error = error
        self._pause = 0.01

    def pause(self, message: str) -> float:
        """Return the delay before the next poll, or raise once the timeout has passed."""
        remaining = self.deadline - monotonic()
        if remaining <= 0:
            raise self._error(message)
        self._pause = min(1, self._pause * 2)
        return min(remaining, self._pause)


class EnqueuedJob(Generic[R]):
    """Implements the operations of a `JobHandle`, which documents them."""

    def __init__(self, app: Client, source: Create | Json, handler: str | None, result_hint: Any) -> None:
        self._app = app
        self._source = source
        self.handler = handler
        self._result_hint = result_hint
        self._requested_id: str = source["id"] if isinstance(source, dict) else source.id

    def describe(self) -> str:
        return f"{self._requested_id} of {self.handler}"

    def _why_unsent(self) -> str | None:
        """Return the reason if a committed operation on the job has yet to reach the cluster."""
        return "it is retried in the background" if self._app._send_buffer.holds([id_key(self._requested_id)]) else None

    async def _awhy_unsent(self) -> str | None:
        return self._why_unsent()

    def _receipt(self, polling: _Polling | None = None) -> Json:
        polling = polling or _Polling(self._app._transport.settings.timeout, UnavailableError)
        while reason := self._why_unsent():
            time.sleep(polling.pause(f'the job "{self._requested_id}" has not been sent yet: {reason}'))
        return self._final_receipt()

    async def _areceipt(self, polling: _Polling | None = None) -> Json:
        polling = polling or _Polling(self._app._transport.settings.timeout, UnavailableError)
        while reason := await self._awhy_unsent():
            await asyncio.sleep(polling.pause(f'the job "{self._requested_id}" has not been sent yet: {reason}'))
        return self._final_receipt()

    def _uncommitted(self) -> ScheduledDbError:
        return ScheduledDbError(f"the job of {self.handler} hasn't been sent, because its transaction hasn't committed")

    def _final_receipt(self) -> Json:
        if isinstance(self._source, dict):
            return self._source
        if not self._source.receipt:
            _hooks.framework.flush_test_commits()
        if not self._source.receipt:
            raise self._source.error or self._uncommitted()
        return self._source.receipt

    @property
    def id(self) -> str:
        if isinstance(self._source, Create) and not self._source.is_unique:
            return self._source.id
        return str(self._receipt()["id"])

    @property
    def duplicate(self) -> bool:
        if isinstance(self._source, dict):
            return bool(self._source.get("duplicate"))
        if self._source in self._app._send_buffer and not self._source.is_unique:
            return False
        return bool(self._receipt().get("duplicate"))

    @property
    def known_duplicate(self) -> bool | None:
        return self.duplicate

    def result(self, timeout: Duration | None) -> R:
        polling = _Polling(timeout)
        receipt = self._receipt(polling)
        if _hooks.fixture and _hooks.fixture._runs_jobs_here():
            _hooks.fixture.advance()
            polling = _Polling(0)
        wait = _OutcomeWait(self._app._transport, receipt, self.handler, polling)
        while not (execution := wait.poll(WAIT_SECONDS)):
            time.sleep(wait.pause())
        return cast(R, read_result(execution, self._result_hint))

    async def aresult(self, timeout: Duration | None) -> R:
        polling = _Polling(timeout)
        receipt = await self._areceipt(polling)
        if _hooks.fixture and _hooks.fixture._runs_jobs_here():
            await _hooks.fixture.aadvance()
            polling = _Polling(0)
        wait = _OutcomeWait(self._app._transport, receipt, self.handler, polling)
        while True:
            # Further callers use short polls, instead of waiting behind the long polls of slow jobs.
            threads, length = (_LONG_POLLS, WAIT_SECONDS) if _LONG_POLLS.unfinished < _MAX_LONG_POLLS else (REQUESTS, 0)
            if execution := await threads.run(wait.poll, length):
                return cast(R, read_result(execution, self._result_hint))
            await asyncio.sleep(wait.pause())

    def cancel(self, reason: str | None) -> bool:
        job_id = self._receipt()["id"]
        try:
            self._app.jobs._cancel_directly(job_id, reason)
        except ApiError as error:
            if is_already_over(error):
                return False
            raise
        return True

    async def acancel(self, reason: str | None) -> bool:
        return await REQUESTS.run(self.cancel, reason)

    def send_event(self, name: str, value: object, event_id: str | None) -> bool:
        return self._app.jobs._send_event_directly(self._receipt()["id"], name, value, event_id)

    async def asend_event(self, name: str, value: object, event_id: str | None) -> bool:
        return await REQUESTS.run(
            self._app.jobs._send_event_directly, (await self._areceipt())["id"], name, value, event_id
        )


class _OutcomeWait:
    """Follows a one-time job. Its execution can move, and doesn't exist while it waits for predecessors."""

    def __init__(self, transport: Transport, receipt: Json, handler: str | None, polling: _Polling) -> None:
        self._transport = transport
        self._id: str = receipt["id"]
        self._expected_time = receipt.get("next_due")
        self._handler = handler
        self._polling = polling
        self._deadline = polling.deadline
        self._problem: str | None = None

    def pause(self) -> float:
        advice = "; advance the test clock past its delays" if _hooks.fixture else ", and may still run"
        problem = f". The last error: {self._problem}" if self._problem else ""
        return self._polling.pause(f'the job "{self._id}" has no outcome yet{advice}{problem}')

    def poll(self, wait: float) -> Json | None:
        try:
            return self._poll(wait)
        except ScheduledDbError as error:
            if not is_temporary(error):
                raise
            self._problem = str(error)
            return None

    def _poll(self, wait: float) -> Json | None:
        expected, self._expected_time = self._execution(self._expected_time, wait), None
        if expected.get("completed_job") and expected.get("input", {}).get("handler") == self._handler:
            return expected
        job = self._get(route("jobs", self._id))
        if job["type"] != "one_time" or job.get("handler") != self._handler:
            raise TypeError(
                f'the job "{self._id}" is a {job["type"]} job of {job.get("handler")}; '
                f"expected a one_time job of {self._handler}"
            )
        if job["status"] not in FINAL_STATUSES:
            execution = self._execution(job.get("timestamp") or job.get("next_due"), wait)
            return execution if execution.get("completed_job") else None
        # The attempt of a cancelled job can still complete, and isn't in the history while it runs.
        found = job["status"] == "cancelled" and self._get("/executions", job=self._id, status="open")["executions"]
        found = found or self._get(route("jobs", self._id, "executions"))["executions"]
        if not found:
            raise JobFailedError(self._id, job["status"], job.get("reason", "its history has no execution"))
        latest = max(found, key=lambda each: ("recorded_at" not in each, each.get("recorded_at", "")))
        execution = self._execution(latest["scheduled_at"], wait)
        return execution if "outcome" in execution else None

    def _execution(self, scheduled_at: str | None, wait: float) -> Json:
        if not scheduled_at:
            return {}
        wait = max(0, min(wait, self._deadline - monotonic()))
        try:
            execution = self._get(
                route("jobs", self._id, "executions", scheduled_at), wait, wait=f"{int(wait * 1000)}ms"
            )
        except ApiError as error:
            if error.status != 404:
                raise
            return {}
        self._problem = _last_error(execution)
        return execution

    def _get(self, path: str, held: float = 0, /, **query: str) -> Json:
        timeout = self._transport.settings.timeout
        if not _hooks.fixture:
            timeout = min(timeout, max(2, self._deadline - monotonic() - held))
        return cast(
            Json,
            self._transport.send("GET", path, query=query, wait=held if query.get("wait") else None, timeout=timeout),
        )
