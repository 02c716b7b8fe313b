"""Owns the leases of a worker. All of its methods run on one event loop."""

import asyncio
from collections.abc import Callable, Sequence
from typing import Any, Protocol

from .._clock import monotonic
from .._errors import ApiError, ScheduledDbError, StopReason, is_lease_lost
from .._logs import info, warn, warn_once
from .._threads import WORK
from .._transport import Transport
from .._wire import Json
from .attempt import Attempt, refusal_at_limit
from .incidents import Incident
from .manifest import Manifest
from .poller import Poller
from .prefetch import HeldLeases, StartForecast
from .reporter import Reporter
from .schedules import Schedules

TICK_SECONDS = 0.1
_SYNC_SECONDS = 10
# How long a stopping worker waits for its last polls and reports.
_GRACE_SECONDS = 5
# The failure of a timed-out attempt is held back, so that the lease expires first, and the outcome is `timeout`.
_EXPIRY_WAIT_SECONDS = 3
# The lease began before it arrived, so the server can report its timeout slightly early.
_TRANSIT_SECONDS = 0.25
# Quick handlers that started together end together. A poll waits this long for them, to fill all their slots at once.
_GATHER_SECONDS = 0.005
# While there is a backlog, completions wait this long for others.
_LINGER_SECONDS = 0.02
# While leases are held, any outcome waits this long for others. A crash repeats the jobs that finish in this time.
_HOLDING_LINGER_SECONDS = 0.01
_MAX_UNCONFIRMED_REPORTS = 200
_RESUMPTION: Json = {"action": "suspend", "waits": [], "delay": "0s"}

# The handlers of all workers of this process, by cluster and execution.
running: dict[tuple[str, str], Attempt] = {}


class Runner(Protocol):
    """Executes handlers, and passes their messages to `Dispatcher.receive`."""

    kills_handlers: bool

    def free_slots(self) -> int: ...

    def max_prefetch(self) -> int:
        """Return the most leases to hold beyond the free slots."""

    def start(self, attempt: Attempt) -> None: ...

    def stop(self, attempt: Attempt, reason: StopReason) -> None: ...

    def log(self, incident: Incident) -> None:
        """Pass an error to the application's logging."""


class Dispatcher:
    def __init__(
        self, transport: Transport, manifest: Manifest, queues: Sequence[str], runner: Runner, stop_timeout: float
    ) -> None:
        for queue in set(queues) - set(manifest.queues):
            warn(f"No task has the queue {queue}; the application's queues are {', '.join(manifest.queues)}")
        self.queues = list(dict.fromkeys(queues or manifest.queues))
        self.attempts: dict[str, Attempt] = {}
        self.abandoned: set[Attempt] = set()
        self.poller = Poller(transport, manifest, self.queues, self._on_leases)
        # None until the first comparison.
        self.schedule_problems: list[str] | None = None
        self._cluster = transport.cluster
        self._runner = runner
        self._stop_timeout = stop_timeout
        self._loop = asyncio.get_running_loop()
        self._reporter = Reporter(transport, runner.log)
        self._forecast = StartForecast()
        self._held = HeldLeases(self._forecast, self._release_held)
        # A poll waits for the releases of held leases, because later jobs would otherwise overtake theirs.
        self._unconfirmed_releases = 0
        # Whether outcomes are waiting for the held leases to run out.
        self._has_delayed_outcomes = False
        self._schedules = Schedules(transport, manifest, self.queues)
        self._is_stopping = False
        # Nothing starts while a rate limit is being reported, because the server doesn't hold the queue yet.
        self._rate_limits = 0
        self._held_reports = 0
        # Further leases to ask for, to get past the backlog of a hanging job.
        self._lookahead = 0
        self._gathering: asyncio.TimerHandle | None = None
        self._synchronizer = self._loop.create_task(self._synchronize())
        self._loop.call_soon(self._tick)

    async def _synchronize(self) -> None:
        while self.schedule_problems is None or self._schedules.declared:
            try:
                problems = await WORK.run(self._schedules.synchronize)
                for problem in set(problems) - set(self.schedule_problems or ()):
                    self._runner.log(Incident(problem))
                self.schedule_problems = problems
            except ScheduledDbError as error:
                warn_once(f"Comparing the schedules failed, and will be repeated: {error}")
            await asyncio.sleep(_SYNC_SECONDS)

    def _free_slots(self) -> int:
        return 0 if self._is_stopping or self._rate_limits else self._runner.free_slots()

    def fill(self) -> None:
        """Give the free slots to held leases, and poll for the rest."""
        if self._gathering:
            self._gathering.cancel()
            self._gathering = None
        self._start_held()
        if self._held or (slots := self._free_slots()) <= 0:
            return
        room = _MAX_UNCONFIRMED_REPORTS - self._reporter.unconfirmed
        if room > 0 and not self._unconfirmed_releases:
            limit = self._runner.max_prefetch()
            self.poller.fill(slots + self._lookahead, limit and max(0, min(limit, room, self._forecast.jobs - slots)))
        if self._has_delayed_outcomes:
            self._has_delayed_outcomes = False
            self._reporter.flush()

    def _start_held(self) -> None:
        while self._held and self._free_slots() > self.poller.reserved_slots and (held := self._held.take()):
            self._admit(Attempt(*held))

    def _fill_soon(self) -> None:
        self._start_held()
        if self._held:
            return
        newest = next(reversed(self.attempts.values()), None)
        delay = newest.started_at + _GATHER_SECONDS - monotonic() if newest else 0
        if delay <= 0:
            self.fill()
        elif not self._gathering:
            self._gathering = self._loop.call_later(delay, self.fill)

    def _on_leases(self, leases: list[Json], ahead: list[Json], sent_at: float) -> None:
        self._lookahead, now = 0, monotonic()
        for lease in leases:
            self._admit(Attempt(lease, now))
        if ahead:
            self._held.add(ahead, sent_at, now)
            if self._is_stopping or self._rate_limits:
                self._held.release_all()
        self._fill_soon()

    def _admit(self, attempt: Attempt) -> None:
        if attempt.token in self.attempts:
            return
        if refusal := self._refusal(attempt):
            self._decline(attempt.lease, refusal)
        else:
            self.attempts[attempt.token] = attempt
            self._runner.start(attempt)

    def _decline(self, lease: Json, report: Json) -> None:
        self._reporter.deliver(report | {"token": lease["token"]}, lease["execution_id"], self._on_confirmed)

    def _release_held(self, lease: Json) -> None:
        self._unconfirmed_releases += 1
        report = {"action": "release", "token": lease["token"]}
        self._reporter.deliver(report, lease["execution_id"], self._on_release_confirmed)

    def _refusal(self, attempt: Attempt) -> Json | None:
        if self.abandoned:
            of_job = [each for each in self.attempts.values() if each.job_id == attempt.job_id]
            # The execution's own hung tries must not keep it from handling their failure.
            counted = [each for each in of_job if not each.has_hung_try or each.execution_id != attempt.execution_id]
            if refusal := refusal_at_limit(counted):
                self._lookahead += 2
                return refusal
        if self._free_slots() <= 0:
            return {"action": "release"}
        earlier = running.setdefault((self._cluster, attempt.execution_id), attempt)
        if earlier is attempt:
            return None
        earlier.beat_within(0)  # It may not know yet that its lease has ended.
        return earlier.refusal()

    def receive(self, kind: str, token: str, value: Any) -> None:
        """Handle a message from a handler."""
        attempt = self.attempts.get(token)
        if attempt is None:
            return
        if kind == "end":
            is_suspended = attempt.has_hung_try and value["action"] != "suspend"
            self._end(attempt, attempt.completed_report(dict(_RESUMPTION) if is_suspended else value))
        elif kind == "hung":
            attempt.has_hung_try = True
            self._stop(attempt, "timeout")
            self._loop.call_later(value, self._suspend_hung, attempt)
        elif kind == "stop":
            self._stop(attempt, value)
        elif kind == "deleted":
            attempt.is_job_deleted = True
        elif kind == "log":
            attempt.add_log(value)
            attempt.beat_within(1)
        else:
            attempt.status |= value
            attempt.beat_within(1)

    def _suspend_hung(self, attempt: Attempt) -> None:
        """End the lease of a try that ignores its stop signal, before the work timeout uses an attempt."""
        if attempt.token in self.attempts:
            attempt.is_reported = attempt.is_lost = True
            self.forget(attempt)
            self._decline(attempt.lease, attempt.completed_report(dict(_RESUMPTION)))

    def _end(self, attempt: Attempt, report: Json) -> None:
        del self.attempts[attempt.token]
        self.forget(attempt)
        self.abandoned.discard(attempt)
        self._forecast.on_end(attempt.received_at, monotonic())
        for other in self.abandoned:
            other.is_job_hanging &= other.job_id != attempt.job_id or attempt.is_abandoned
        if attempt.is_reported:
            pass
        elif report["action"] == "release":
            self._release_held(attempt.lease)
        elif report["action"] == "fail" and attempt.stop_reason == "timeout":
            self._held_reports += 1
            self._loop.call_later(
                _EXPIRY_WAIT_SECONDS, self._reporter.deliver, report, attempt.execution_id, self._on_held_confirmed
            )
        elif report.get("rate_limited"):
            self._rate_limits += 1
            self._reporter.deliver(report, attempt.execution_id, self._on_rate_limit_confirmed)
            self._held.release_all()
        else:
            self._has_delayed_outcomes |= bool(self._held)
            self._reporter.deliver(report, attempt.execution_id, self._on_confirmed, self._linger(attempt, report))
        self._fill_soon()

    def _linger(self, attempt: Attempt, report: Json) -> float:
        """Return how long an outcome may wait for others."""
        if attempt.holds_key:
            return 0
        if self._held:
            # A crash in a held job would fail an unreported last attempt.
            return 0 if attempt.lease.get("last_attempt") else _HOLDING_LINGER_SECONDS
        return _LINGER_SECONDS if self.poller.has_backlog and report["action"] == "complete" else 0

    def forget(self, attempt: Attempt) -> None:
        """Let the process run the execution again. Any thread may call this, even after the worker has stopped."""
        if running.get(key := (self._cluster, attempt.execution_id)) is attempt:
            running.pop(key, None)

    def _on_confirmed(self) -> None:
        if self._reporter.unconfirmed == _MAX_UNCONFIRMED_REPORTS - 1:
            self.fill()

    def _on_release_confirmed(self) -> None:
        self._unconfirmed_releases -= 1
        self.fill()

    def _on_held_confirmed(self) -> None:
        self._held_reports -= 1

    def _on_rate_limit_confirmed(self) -> None:
        self._rate_limits -= 1
        self.fill()

    def _tick(self) -> None:
        self._loop.call_later(TICK_SECONDS, self._tick)
        now = monotonic()
        for attempt in self.attempts.values():
            if now >= attempt.deadline and not attempt.has_timed_out:
                attempt.has_timed_out = True
                self._stop(attempt, "timeout")
            if now >= attempt.stopped_at + self._stop_timeout and not attempt.is_abandoned:
                self._abandon(attempt)
            if now >= attempt.heartbeat_at and not attempt.is_beating and not attempt.is_lost:
                self._beat(attempt)
        self._fill_soon()

    def _stop(self, attempt: Attempt, reason: StopReason) -> None:
        if reason == "lease_lost" and monotonic() >= attempt.deadline - _TRANSIT_SECONDS:
            reason = "timeout"
        if not attempt.stop_reason:
            attempt.stop_reason, attempt.stopped_at = reason, monotonic()
            if reason == "timeout":
                limit = f"its work_timeout is {attempt.deadline - attempt.started_at:g} s"
                self._runner.log(Incident.of(attempt.lease, "timed out", limit, reason))
            elif attempt.is_job_deleted:
                info(f"Stopping the handler of {attempt.execution_id}, because its job was deleted")
            elif reason == "lease_lost":
                self._runner.log(Incident.of(attempt.lease, "lost its lease", stop_reason=reason))
        self._runner.stop(attempt, reason)

    def _abandon(self, attempt: Attempt) -> None:
        attempt.abandoned_at = monotonic()
        self.abandoned.add(attempt)
        effect = "its process will be killed" if self._runner.kills_handlers else "it was abandoned"
        self._runner.log(Incident.of(attempt.lease, "ignored its stop signal", effect, attempt.stop_reason))
        self._report_hang(attempt)

    def _report_hang(self, attempt: Attempt) -> None:
        """Send the log of an abandoned handler once its lease has ended. Any earlier, it would start a retry."""
        has_log = attempt.log and not attempt.is_reported
        if attempt.is_lost and attempt.is_abandoned and has_log and not self._runner.kills_handlers:
            report = attempt.completed_report({"action": "fail", "error": "the handler ignored its stop signal"})
            self._reporter.send(report, lambda _: None)

    def _beat(self, attempt: Attempt) -> None:
        attempt.is_beating, sent_log = True, attempt.log
        attempt.heartbeat_at = monotonic() + attempt.heartbeat_interval

        def on_result(result: Json | Exception) -> None:
            attempt.is_beating = False
            if attempt.token not in self.attempts:
                return
            if is_lease_lost(result):
                attempt.is_lost = True
                attempt.is_job_deleted = isinstance(result, ApiError) and result.status == 404
                self._stop(attempt, "lease_lost")
                self._report_hang(attempt)
            elif isinstance(result, Exception):
                warn(f"A heartbeat of {attempt.execution_id} failed: {result}")
                attempt.beat_within(1)
            else:
                attempt.sent_log = sent_log
                if "stop" in result:
                    self._stop(attempt, result["stop"])

        self._reporter.send(attempt.heartbeat(), on_result)

    def stop_handlers(self) -> None:
        for attempt in self.attempts.values():
            self._stop(attempt, "shutdown")

    async def shut_down(self, timeout: float) -> None:
        """Stop polling, give the handlers `timeout` seconds, stop the rest, and report their outcomes."""
        self._is_stopping = True
        self._held.release_all()
        self._synchronizer.cancel()
        polls = self._loop.create_task(self.poller.stop())

        def have_ended() -> bool:
            return len(self.attempts) == (0 if self._runner.kills_handlers else len(self.abandoned))

        await until(have_ended, timeout)
        self.stop_handlers()
        await until(have_ended, self._stop_timeout + _GRACE_SECONDS)
        await until(lambda: polls.done() and not self._reporter.unconfirmed + self._held_reports, _GRACE_SECONDS)
        if self._reporter.unconfirmed:
            warn(f"{self._reporter.unconfirmed} outcomes couldn't be reported, so their leases will expire")
        elif self._schedules.declared:
            await self.poller.announce_stop()


async def until(condition: Callable[[], object], timeout: float) -> None:
    deadline = monotonic() + timeout
    while not condition() and monotonic() < deadline:
        await asyncio.sleep(0.005)
