"""Sends heartbeats and outcomes. Concurrent reports share a request, and all are safe to repeat."""

import asyncio
import functools
from collections import deque
from collections.abc import Callable

from .._errors import ApiError, is_lease_lost, is_temporary
from .._logs import warn
from .._threads import WORK, post
from .._transport import Transport
from .._wire import Json, dumps, present
from .incidents import Incident

# A hung node must not use up the shortest heartbeat_timeout, which is 5 s. Silence is noticed after a third of this.
_TIMEOUT_SECONDS = 6
_MAX_REQUESTS = 4
_HEADERS = {"Scheduled-Db-Deferrable": "true"}  # The next poll doesn't wait for the response.
_MAX_BATCH_REPORTS = 500
_MAX_BATCH_BYTES = 256 << 10
_Listener = Callable[[Json | Exception], None]


class Reporter:
    def __init__(self, transport: Transport, log: Callable[[Incident], None]) -> None:
        self._log = log
        self.unconfirmed = 0
        self._transport = transport
        self._loop = asyncio.get_running_loop()
        self._queued: deque[tuple[bytes, _Listener]] = deque()
        self._requests = 0
        self._timer: asyncio.TimerHandle | None = None

    def send(self, report: Json, listener: _Listener, linger: float = 0) -> None:
        """Try a report once. It may wait for up to `linger` seconds, to share its request with others."""
        self._queued.append((dumps(report), listener))
        due = self._loop.time() + linger
        if not self._timer or due < self._timer.when():
            if self._timer:
                self._timer.cancel()
            self._timer = self._loop.call_at(due, self.flush)

    def deliver(self, report: Json, execution_id: str, on_end: Callable[[], None], linger: float = 0) -> None:
        """Repeat the last report of a lease through outages. A rejected one is replaced by a simpler one."""
        self.unconfirmed += 1

        def on_result(result: Json | Exception) -> None:
            nonlocal report
            if not isinstance(result, Exception):
                if result.get("result_truncated") or report.get("result_truncated"):
                    warn(f"The result of {execution_id} was too large, so callers and dependent jobs can't read it")
            elif is_temporary(result) or not isinstance(result, ApiError):
                self._loop.call_later(0.5, self.send, report, on_result)
                return
            elif not is_lease_lost(result) or report["action"] == "complete":
                message = f"The report '{report['action']}' of {execution_id} was rejected: {result}"
                if report["action"] == "suspend":  # This fails the job, although its handler has raised nothing.
                    self._log(Incident(message))
                else:
                    warn(message)
                if not is_lease_lost(result) and (simpler := _simplified(report, result)):
                    report = simpler
                    self.send(report, on_result)
                    return
            self.unconfirmed -= 1
            on_end()

        self.send(report, on_result, linger)

    def flush(self) -> None:
        if self._timer:
            self._timer.cancel()
            self._timer = None
        while self._queued and self._requests < _MAX_REQUESTS:
            batch: list[tuple[bytes, _Listener]] = []
            size = 0
            while self._queued and len(batch) < _MAX_BATCH_REPORTS and size < _MAX_BATCH_BYTES:
                batch.append(self._queued.popleft())
                size += len(batch[-1][0])
            self._requests += 1
            WORK.start(functools.partial(self._exchange, batch))

    def _exchange(self, batch: list[tuple[bytes, _Listener]]) -> None:
        post(self._loop, self._on_results, batch, self._request([report for report, _ in batch]))

    def _request(self, reports: list[bytes]) -> list[Json | Exception]:
        body = b'{"reports":[%s]}' % b",".join(reports)
        try:
            response = self._transport.send(
                "POST", "/leases/batch", body, headers=_HEADERS, namespaced=False, timeout=_TIMEOUT_SECONDS
            )
            return [ApiError(each["problem"]) if "problem" in each else each for each in response["results"]]
        except Exception as error:
            if len(reports) > 1 and isinstance(error, ApiError) and error.status in (400, 413):
                # One invalid report must not fail the others.
                return [self._request([report])[0] for report in reports]
            return [error] * len(reports)

    def _on_results(self, batch: list[tuple[bytes, _Listener]], results: list[Json | Exception]) -> None:
        self._requests -= 1
        for (_, listener), result in zip(batch, results, strict=True):
            listener(result)
        if not self._timer:
            self.flush()


def _simplified(report: Json, error: ApiError) -> Json | None:
    if report["action"] == "suspend":
        message = f"a wait was rejected: {error}"
        return present(token=report["token"], action="fail", final=True, error=message, log=report.get("log"))
    for names in ({"step"}, {"whole_queue"}, {"rate_limited", "retry_after"}, {"result"}, {"log", "stack_trace"}):
        if names & report.keys():
            kept = {name: value for name, value in report.items() if name not in names}
            return kept | {"result_truncated": True} if "result" in names else kept
    return None
