"""Tests against a real node with a manual clock. With pytest, use the fixture `scheduled_db`."""

import asyncio
import atexit
import contextvars
import queue
import threading
import time
import weakref
from collections.abc import Coroutine, Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any, Self

from . import _app, _clock, _contexts, _hooks
from ._clock import monotonic
from ._errors import ApiError, ScheduledDbError, UnavailableError
from ._test_clock import waiting_for_slow_handlers
from ._test_process import running_node
from ._test_queues import QueueFinder
from ._threads import WORK, is_on_event_loop
from ._transport import Settings, Transport
from ._wire import Duration, Json, duration_text, time_text
from ._worker import handlers
from ._worker.embedded import LocalRunner
from ._worker.invocation import Invocation

__all__ = ["TestNode", "running_node"]

_ADVANCE_SECONDS = 3600
_READY_SECONDS = 60
_MAX_ERRORS = 100
_Inbox = queue.SimpleQueue[Invocation | Exception | None]
# Process hooks run once, so later tests need the variables that they have set.
_hook_variables: weakref.WeakKeyDictionary[_app.App, _contexts.Variables] = weakref.WeakKeyDictionary()


class TestNode:
    """During a `with` block, connects every `App` to the test node at `url`, after deleting that node's data.

    Attributes:
        apps: The applications whose jobs `advance` runs. Default: all.
        run_schedules: Whether declared schedules are stored. Clear it first if they would slow down a long advance.
    """

    __test__ = False

    def __init__(self, url: str) -> None:
        self.url = url
        self.apps: Sequence[_app.App] | None = None
        self.run_schedules = True
        self._transport = Transport(Settings(url, timeout=_READY_SECONDS))
        self._errors: list[BaseException] = []
        self._thread = threading.get_ident()
        self._is_advancing = False
        self._runners: list[LocalRunner] = []
        self._queues = QueueFinder(self._transport, {})
        self._startup: _contexts.Variables = {}

    def __enter__(self) -> Self:
        self.reset()
        _hooks.framework.discover()
        self._capture_context()
        _hooks.fixture = self
        return self

    def __exit__(self, *exception: object) -> None:
        self._queues.close()
        # After an interrupted advance, these would take the jobs of the next test.
        for runner in self._runners:
            runner.begin_shutdown(0)
        _hooks.fixture = None

    @property
    def now(self) -> datetime:
        """The time of the node's clock. Python's own clock is unchanged."""
        return datetime.fromisoformat(self._transport.send("GET", "/test/clock")["now"])

    def reset(self, now: datetime | None = None) -> None:
        """Delete all data, and set the clock to `now` or to the current time."""
        try:
            self._transport.send("POST", "/test/reset", {"now": time_text("now", now or datetime.now(UTC))})
        except UnavailableError as error:
            message = f"no test node answers at {self.url}; start one with scheduled-db dev"
            raise UnavailableError(message, error.may_have_been_applied) from error
        except ApiError as error:
            if error.status in (401, 404):
                raise ScheduledDbError(f"{self.url} is not a test node; start one with scheduled-db dev") from error
            raise

    def advance(self, to: Duration | datetime = 0, *, raise_errors: bool = True) -> None:
        """Move the clock by a duration or to a time, and run all jobs that become due on this thread.

        An application that has an embedded worker running leaves its jobs to that worker.

        Args:
            raise_errors: Whether to raise the first exception of a handler afterward. Clear it to test retries.
        """
        if is_on_event_loop():
            raise RuntimeError("this call would block the event loop; use aadvance and aresult in an async test")
        for app in self._apps():
            with self._context_of_hooks(app) as context:
                context.run(handlers.run_process_hooks, app, _run_async)
        inbox = self._begin(to)
        while isinstance(item := inbox.get(), Invocation):
            if item.is_async:
                _hooks.framework.run_in_test(_RUNNER, item.arun(), item.context)
            else:
                item.context.run(item.run, _run_async)
        self._finish(item, raise_errors)

    async def aadvance(self, to: Duration | datetime = 0, *, raise_errors: bool = True) -> None:
        """Like `advance`, for an async test. Coroutines run on the test's event loop, and other handlers in threads."""
        with _clock.running_timers():
            for app in self._apps():
                with self._context_of_hooks(app) as context:
                    await asyncio.create_task(handlers.arun_process_hooks(app), context=context)
            inbox, loop = self._begin(to), handlers.HandlerLoop(asyncio.get_running_loop())
            while isinstance(item := await WORK.run(inbox.get), Invocation):
                loop.start(item)
        self._finish(item, raise_errors)

    def _capture_context(self) -> None:
        if not self._is_advancing and threading.get_ident() == self._thread:
            self._startup = _contexts.capture_startup()

    def _startup_of(self, app: _app.App) -> _contexts.Variables:
        return {**self._startup, **_hook_variables.get(app, {})}

    @contextmanager
    def _context_of_hooks(self, app: _app.App) -> Iterator[contextvars.Context]:
        has_hooks, context = bool(app._process_hooks), _contexts.snapshot(self._startup_of(app))
        yield context
        if has_hooks:
            _hook_variables[app] = {
                each: value for each, value in context.items() if value is not self._startup.get(each, each)
            }

    def _find_queues(self) -> None:
        try:
            self._queues.update()
        except ScheduledDbError as error:
            self._record(error)

    def _apps(self) -> list[_app.App]:
        return [app for app in (_app.instances if self.apps is None else self.apps) if app._tasks]

    def _record(self, error: BaseException) -> None:
        if len(self._errors) < _MAX_ERRORS:
            self._errors.append(error)

    def _runs_jobs_here(self) -> bool:
        apps = self._apps()
        return threading.get_ident() == self._thread and bool(apps) and not any(app._workers for app in apps)

    def _begin(self, to: Duration | datetime) -> _Inbox:
        if self._is_advancing:
            raise RuntimeError("a handler can't wait for a result or advance the clock in a test; use job.call")
        move = {"now": time_text("the time", to)} if isinstance(to, datetime) else {"advance": duration_text("to", to)}
        _hooks.framework.flush_test_commits()
        self._is_advancing = True
        inbox: _Inbox = queue.SimpleQueue()
        WORK.start(lambda: inbox.put(self._move(move, inbox)))
        return inbox

    def _move(self, move: Json, inbox: _Inbox) -> Exception | None:
        own = self._runners = []
        try:
            apps = self._apps()
            served = [app for app in apps if not app._workers]
            own.extend(LocalRunner(app, (), 1, _ADVANCE_SECONDS, inbox.put, self._startup_of(app)) for app in served)
            self._queues = QueueFinder(self._transport, dict(zip(served, own, strict=True)))
            with waiting_for_slow_handlers(self._transport, own):
                self._queues.update()
                for runner in own + [worker._runner for app in apps for worker in app._workers if worker._runner]:
                    _await_ready(runner)
                self._transport.send("POST", "/test/clock", move, repeatable=False, timeout=_ADVANCE_SECONDS)
        except Exception as error:
            return error
        finally:
            self._queues.close()
            for runner in own:
                runner.close(_ADVANCE_SECONDS)
        return None

    def _finish(self, error: Exception | None, raise_errors: bool) -> None:
        errors, self._errors, self._is_advancing = self._errors, [], False
        for each in errors:
            # Ctrl-C and pytest.fail() always end the test.
            if raise_errors or not isinstance(each, Exception):
                raise each
        if error:
            raise error


def _run_async(coroutine: Coroutine[Any, Any, Any], context: contextvars.Context) -> Any:
    return _RUNNER.run(coroutine, context=context)


def _await_ready(runner: LocalRunner) -> None:
    """Wait until the node knows the worker and its schedules, because the clock waits only for those."""
    dispatcher, deadline = runner.dispatcher, monotonic() + _READY_SECONDS
    while not dispatcher.poller.has_polled_all or dispatcher.schedule_problems is None:
        if dispatcher.attempts:
            deadline = monotonic() + _READY_SECONDS
        elif monotonic() > deadline:
            raise ScheduledDbError("the worker couldn't reach the test node")
        time.sleep(0.002)
    if dispatcher.schedule_problems:
        raise ScheduledDbError("; ".join(dispatcher.schedule_problems))


# As in a worker, handlers share one lasting loop, so that they can keep connections.
_RUNNER = asyncio.Runner(loop_factory=_clock.new_event_loop)
atexit.register(_RUNNER.close)
