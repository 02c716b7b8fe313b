"""Runs one execution in virtual time, against a model of the server's steps, marks and retry budget."""

import asyncio
import inspect
import json
import selectors
import threading
from datetime import UTC, datetime
from random import Random
from unittest import mock

from scheduled_db import ApiError, App, current_job
from scheduled_db._lease import Lease
from scheduled_db._steps.handler_pass import HandlerPass
from scheduled_db._steps.patience import PATIENCE_SECONDS
from scheduled_db._threads import WORK
from scheduled_db._wire import dumps, parse_iso_duration, present
from scheduled_db._worker.invocation import Invocation

HOUR = 3600
DAY = 24 * HOUR


class VirtualLoop(asyncio.SelectorEventLoop):
    def __init__(self):
        self.now, self.iterations = 0.0, 0
        selector = selectors.SelectSelector()
        selector.select = self.skip
        super().__init__(selector)

    def skip(self, seconds):
        self.iterations += 1
        assert seconds is not None and self.iterations < 2_000_000, "the execution is stuck"
        self.now += seconds + 1e-6
        return []

    def time(self):
        return self.now


def run_virtually(coroutine):
    with asyncio.Runner(loop_factory=VirtualLoop) as runner:
        runner.get_loop().set_exception_handler(lambda *_: None)
        return runner.run(coroutine)


def now():
    return asyncio.get_running_loop().time()


def _timestamp(at):
    return datetime.fromtimestamp(at, UTC).isoformat(timespec="milliseconds")


def _seconds(text):
    return parse_iso_duration(text).total_seconds()


class Execution:
    """Is the server, the transport and the worker of one handler.

    Args:
        events: When each event is sent. A list of times sends several with IDs, whose values count from 1.
        faults: "crash" or "shutdown" by the number of a point. There is one before and after each effect and request.
        outage: The start and end of a time without workers.
        queued: Returns how long the next pass waits for a worker.
    """

    def __init__(
        self,
        *,
        events=(),
        faults=(),
        outage=(0, 0),
        max_attempts=50,
        work_timeout=HOUR,
        seed=0,
        queued=lambda: 0,
    ):
        self.events, self.faults, self.outage = dict(events), dict(faults), outage
        self.max_attempts, self.work_timeout = max_attempts, work_timeout
        self.random, self.queued = Random(seed), queued
        self.steps, self.marks, self.times = {}, set(), {}
        self.effects, self.requests, self.log, self.errors = [], [], [], []
        # The steps that were stored when the execution was last suspended for more than a backoff.
        self.before_wait = set()
        self.lock = threading.RLock()
        self.order = self.failures = self.points = self.passes = self.leased_seconds = self.stalls = 0
        self.attempt = 1
        self.lease = self.failed_step = self.resetting_step = self.outcome = self.result = None

    def run(self, handler):
        async def call():
            return await handler(current_job())

        def time_left(handler_pass, seconds, original=HandlerPass.time_left):
            left = original(handler_pass, seconds)
            self.stalls += seconds == PATIENCE_SECONDS and not left
            return left

        app = App("simulation")
        app.task(name="flow")(call if inspect.iscoroutinefunction(handler) else lambda: handler(current_job()))
        with (
            mock.patch.object(WORK, "run", self._with_latency),
            mock.patch.object(HandlerPass, "time_left", time_left),
            mock.patch("scheduled_db._hooks.fixture", None),
            mock.patch("scheduled_db._worker.incidents.Incident.log"),
        ):
            run_virtually(self._run(app))
        app._tasks.clear()
        return self

    def effect(self, name, fails=0):
        lease = current_job()._lease
        with self.lock:
            self._point()
            if lease is self.lease:
                self.effects.append(name)
                self.times.setdefault(name, self.loop.now)
                self._point()
        if self.effects.count(name) <= fails:
            raise ConnectionError(name)
        return name

    def _point(self):
        self.points += 1
        if self.lease and (fault := self.faults.get(self.points)):
            self.lease.stop("shutdown") if fault == "shutdown" else self._expire()

    def _expire(self):
        lease, self.lease = self.lease, None
        lease.stop("lease_lost")

    def _with_latency(self, function, *args):
        loop = asyncio.get_running_loop()
        future = loop.create_future()

        def call():
            try:
                settle, value = future.set_result, function(*args)
            except BaseException as error:
                settle, value = future.set_exception, error
            loop.call_later(self.random.random() / 100, lambda: future.done() or settle(value))

        loop.call_later(self.random.random() / 100, call)
        return future

    async def _run(self, app):
        self.loop, self.woken = asyncio.get_running_loop(), asyncio.Event()
        for name, at in self.events.items():
            for number, time in enumerate(at, 1) if isinstance(at, list) else [(name, at)]:
                self.loop.call_at(time, self._send_event, name, number, time)
        while not self.outcome:
            await asyncio.sleep(self.outage[1] - now() if self.outage[0] <= now() < self.outage[1] else 0.01)
            if seconds := self.queued():
                await asyncio.sleep(seconds)
            report = await self._run_pass(app)
            if report["action"] == "complete":
                self.outcome, self.result = "completed", report.get("result")
            elif report["action"] == "fail":
                self._fail(report)
            elif not any(self._suspend(report)):
                self.woken.clear()
                if "delay" in report:
                    self.loop.call_later(0 if report["delay"] == "0s" else _seconds(report["delay"]), self.woken.set)
                await self.woken.wait()

    def _suspend(self, report):
        names = [wait.get("name", "") for wait in report.get("waits", ())]
        if report.get("delay") != "0s" and not all(name.endswith(" (backoff)") for name in names):
            self.before_wait = {name for name, _ in self.steps}
        return self._begin_waits(report)

    async def _run_pass(self, app):
        self.passes += 1
        assert self.passes < 500, "the execution never ends"
        granted = dict.fromkeys(["job_id", "execution_id", "handler", "queue"], "flow") | present(
            token=str(self.passes),
            fence=self.passes,
            attempt=self.attempt,
            scheduled_at=_timestamp(0),
            expires_at=_timestamp(now() + 60),
            failures=self.failures,
            last_attempt=self.failures + 1 >= self.max_attempts,
            work_timeout=f"PT{self.work_timeout}S",
            steps=list(self.steps.values()),
            last_order=self.order,
            marks=sorted(self.marks),
            failed_step=self.failed_step,
        )
        self.lease = Lease(json.loads(dumps(granted)), app, self)
        self.lease.transport, self.report = self, {"action": "fail", "expired": True}
        invocation, start = Invocation(self.lease, [], {}), now()
        timeout = self.loop.call_later(self.work_timeout, self._expire)
        if invocation.is_async:
            await asyncio.create_task(invocation.arun(), context=invocation.context)
        else:
            invocation.context.run(invocation.run, None)
        timeout.cancel()
        self.leased_seconds += now() - start
        return self.report

    def notify(self, kind, token, value):
        if kind == "log":
            self.log.append(value)
        elif kind == "hung":
            self.lease.stop("timeout")
        elif kind == "end":
            self._point()
            if self.lease:
                self.requests.append(value)
                self.report = value | {"shutdown": self.lease.stop_reason == "shutdown"}
            self.lease = None

    def _fail(self, report):
        self.attempt += 1
        self.failures += not report.get("shutdown")
        self.resetting_step = mock.ANY
        if not report.get("expired") and not report["shutdown"]:
            self.errors.append(report["error"])
            self.resetting_step = self.failed_step = report.get("step")
        if report.get("final") or self.failures >= self.max_attempts:
            self.outcome = "failed"

    def send(self, method, path, body, **options):
        with self.lock:
            return self._answer(*json.loads(dumps(body))["reports"])

    def _answer(self, report):
        self._point()
        if not self.lease or report["token"] != self.lease.token:
            raise ApiError({"status": 409, "type": "/problems/lease-ended", "detail": "the lease has ended"})
        self.requests.append(report)
        self._begin_waits(report)
        result = dict(self._store(report)) if report["action"] == "step" else {"check_after_ms": 1000}
        waits = (each for each in self.steps.values() if each["kind"] in ("sleep", "event"))
        result["steps"] = [dict(each) for each in waits if each.get("order", 0) > report["after"]]
        self._point()
        return {"results": [result | present(budget_reset=not self.failures)]}

    def _entry(self, name, use, kind):
        new = {"name": name, "use": use, "kind": kind, "done": False, "attempt": self.attempt}
        entry = self.steps.setdefault((name, use), new | {"started_at": _timestamp(self.loop.now)})
        assert entry["kind"] == kind
        return entry

    def _finish(self, entry, at=None, **fields):
        if not entry["done"]:
            self.order += 1
            entry.update(fields, done=True, order=self.order, ended_at=_timestamp(self.loop.now if at is None else at))
            if "until" in entry:
                self.failures = 0
                self.woken.set()

    def _store(self, report):
        entry = self._entry(report["name"], report["use"], "failure" if report["failure"] else "step")
        assert not entry["done"], f"{entry['name']} ran again after it was stored"
        self._finish(entry, result=report["result"])
        if report["name"] == self.failed_step:
            self.failed_step = None
        if report["name"].endswith(" (failed)"):
            self.failures = 0
        elif report["failure"] and self.resetting_step is mock.ANY:
            self.resetting_step = None
        elif not report["failure"] and report["name"] == self.resetting_step:
            self.failures = 0
        return entry

    def _begin_waits(self, report):
        """Also store the marks. Return whether each wait has ended."""
        self.marks.update(report.get("marks", ()))
        assert len(self.marks) <= 4000 and all(len(each) <= 64 for each in report.get("marks", ()))
        return [self._begin(wait)["done"] for wait in report.get("waits", ())]

    def _begin(self, wait):
        is_event = "event" in wait
        entry = self._entry(wait.get("event") or wait["name"], wait.get("use", 1), "event" if is_event else "sleep")
        if not entry["done"] and "until" not in entry:
            if "until" in wait:
                until = datetime.fromisoformat(wait["until"]).timestamp()
            else:
                until = self.loop.now + _seconds(wait.get("timeout") or wait["delay"])
            entry["until"] = _timestamp(until)
            self.loop.call_at(until, lambda: self._finish(entry, timed_out=is_event))
        return entry

    def _send_event(self, name, value, at):
        use = 1
        while self.steps.get((name, use), {}).get("done"):
            use += 1
        self._finish(self._entry(name, use, "event"), at, result=value)
