"""Follows an enqueued job, and reads its result."""

import asyncio
import math
import time
from typing import Any, Generic, TypeVar, cast

from . import _hooks
from ._client import Client
from ._creates import Create
from ._errors import ApiError, JobFailedError, ResultTooLargeError, ScheduledDbError, WaitTimeoutError, is_temporary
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


class EnqueuedJob(Generic[R]):
    """Implements the operations of a `JobHandle`, which documents them."""

    def __init__(self, app: Client, source: Create | Json, handler: str | None, result_hint: Any) -> None:
        self._app = app
        self._source = source
        self.handler = handler
        self._result_hint = result_hint

    def describe(self) -> str:
        job_id = self._source["id"] if isinstance(self._source, dict) else self._source.id
        return f"{job_id} of {self.handler}"

    def _receipt(self) -> Json:
        if isinstance(self._source, dict):
            return self._source
        if not self._source.receipt:
            _hooks.framework.flush_test_commits()
        if not self._source.receipt:
            raise self._source.error or ScheduledDbError(
                f"the job of {self.handler} hasn't been sent, because its transaction hasn't committed"
            )
        return self._source.receipt

    @property
    def id(self) -> str:
        if isinstance(self._source, Create) and not self._source.is_unique:
            return self._source.id
        return str(self._receipt()["id"])

    @property
    def duplicate(self) -> bool:
        return bool(self._receipt().get("duplicate"))

    def result(self, timeout: Duration | None) -> R:
        receipt = self._receipt()
        if _hooks.fixture and _hooks.fixture._runs_jobs_here():
            _hooks.fixture.advance()
            timeout = 0
        wait = _OutcomeWait(self._app._transport, receipt, self.handler, timeout)
        while not (execution := wait.poll(WAIT_SECONDS)):
            time.sleep(wait.pause())
        return cast(R, read_result(execution, self._result_hint))

    async def aresult(self, timeout: Duration | None) -> R:
        receipt = self._receipt()
        if _hooks.fixture and _hooks.fixture._runs_jobs_here():
            await _hooks.fixture.aadvance()
            timeout = 0
        wait = _OutcomeWait(self._app._transport, receipt, self.handler, timeout)
        while True:
            # Further callers use short polls, instead of waiting behind the long polls of slow jobs.
            threads, length = (_LONG_POLLS, WAIT_SECONDS) if _LONG_POLLS.unfinished < _MAX_LONG_POLLS else (REQUESTS, 0)
            if execution := await threads.run(wait.poll, length):
                return cast(R, read_result(execution, self._result_hint))
            await asyncio.sleep(wait.pause())

    def cancel(self, reason: str | None) -> bool:
        job_id = self._receipt()["id"]
        try:
            self._app.jobs.cancel(job_id, reason)
        except ApiError as error:
            if error.status == 409 or error.code == "job_not_found":
                return False
            raise
        return True

    def send_event(self, name: str, value: object) -> bool:
        return self._app.jobs.send_event(self._receipt()["id"], name, value)


class _OutcomeWait:
    """Follows a one-time job. Its execution can move, and doesn't exist while it waits for predecessors."""

    def __init__(self, transport: Transport, receipt: Json, handler: str | None, timeout: Duration | None) -> None:
        self._transport = transport
        self._id: str = receipt["id"]
        self._expected_time = receipt.get("next_due")
        self._handler = handler
        self._deadline = math.inf if timeout is None else time.monotonic() + seconds("timeout", timeout)
        self._pause = 0.01
        self._problem: str | None = None

    def pause(self) -> float:
        """Return the delay before the next poll, or raise once the timeout has passed."""
        remaining = self._deadline - time.monotonic()
        if remaining <= 0:
            advice = "; advance the test clock past its delays" if _hooks.fixture else ", and may still run"
            problem = f". The last error: {self._problem}" if self._problem else ""
            raise WaitTimeoutError(f'the job "{self._id}" has no outcome yet{advice}{problem}')
        self._pause = min(1, self._pause * 2)
        return min(remaining, self._pause)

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
        wait = max(0, min(wait, self._deadline - time.monotonic()))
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
            timeout = min(timeout, max(2, self._deadline - time.monotonic() - held))
        return cast(Json, self._transport.send("GET", path, query=query, wait=held, timeout=timeout))
