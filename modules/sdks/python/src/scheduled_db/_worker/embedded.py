"""The worker that runs inside the application's process."""

import asyncio
import threading
from collections.abc import Callable, Sequence
from concurrent.futures import Future, InvalidStateError
from contextlib import suppress
from typing import Any, Protocol, Self

from .. import _clock, _contexts, _hooks, _logs
from .._errors import StopReason
from .._lease import Lease
from .._options import checked_name
from .._task import TaskApp
from .._threads import WORK, post
from . import handlers
from .attempt import Attempt
from .dispatcher import Dispatcher
from .incidents import Incident
from .invocation import Invocation, Middleware
from .manifest import Manifest
from .prefetch import MAX_PREFETCH

# With this margin, one job stays below the limit of abandoned handlers even if it hangs in all slots at once.
_ABANDONED_MARGIN = 10
MAX_CONCURRENCY = 10_000


class WorkerApp(TaskApp, handlers.ProcessHooks, Protocol):
    """The part of an `App` that its workers use."""

    _middleware: list[Middleware]
    _workers: "set[Worker]"

    def _manifest(self) -> Manifest: ...


class LocalRunner:
    """Runs a dispatcher in a thread, so that a blocked event loop delays no heartbeat."""

    kills_handlers = False

    def __init__(
        self,
        app: WorkerApp,
        queues: Sequence[str],
        concurrency: int,
        stop_timeout: float,
        execute: Callable[[Invocation], None],
        startup: _contexts.Variables,
        prefetch: int = 0,
    ) -> None:
        self._app = app
        self._concurrency = concurrency
        self._prefetch = prefetch
        self._execute = execute
        self._startup = startup
        self._running: dict[str, tuple[Attempt, Invocation]] = {}
        self._shutdown_timeout: Future[float] = Future()
        started: Future[None] = Future()

        async def serve() -> None:
            self._loop = asyncio.get_running_loop()
            try:
                self.dispatcher = Dispatcher(app._transport, app._manifest(), queues, self, stop_timeout)
            except Exception as error:
                started.set_exception(error)
                return
            started.set_result(None)
            await self.dispatcher.shut_down(await asyncio.wrap_future(self._shutdown_timeout))

        def run() -> None:
            with asyncio.Runner(loop_factory=_clock.new_event_loop) as runner:
                runner.run(serve())

        handlers.copy_logs()
        self._thread = threading.Thread(target=run, name="scheduled-db-worker", daemon=True)
        self._thread.start()
        started.result()

    def add_queue(self, queue: str, names: list[str]) -> None:
        asyncio.run_coroutine_threadsafe(self.dispatcher.poller.add_queue(queue, names), self._loop).result()

    def begin_shutdown(self, timeout: float) -> None:
        with suppress(InvalidStateError):
            self._shutdown_timeout.set_result(timeout)

    def close(self, timeout: float) -> None:
        self.begin_shutdown(timeout)
        self._thread.join()
        for _, invocation in list(self._running.values()):
            invocation.lease.stop("lease_lost")
        _logs.keep_pace()

    @property
    def is_exhausted(self) -> bool:
        return len(self.dispatcher.abandoned) >= 2 * self._concurrency + _ABANDONED_MARGIN

    def free_slots(self) -> int:
        without_slot = min(len(self.dispatcher.abandoned), self._concurrency + _ABANDONED_MARGIN)
        return self._concurrency - len(self.dispatcher.attempts) + without_slot

    def max_prefetch(self) -> int:
        return self._prefetch

    def start(self, attempt: Attempt) -> None:
        invocation = Invocation(Lease(attempt.lease, self._app, self), self._app._middleware, self._startup)
        self._running[attempt.token] = attempt, invocation
        self._execute(invocation)

    def stop(self, attempt: Attempt, reason: StopReason) -> None:
        if found := self._running.get(attempt.token):
            found[1].lease.stop(reason)

    def log(self, incident: Incident) -> None:
        if found := self._running.get(incident.token):
            found[1].log(incident)
        else:
            _contexts.for_job(self._startup).run(incident.log)

    def notify(self, kind: str, token: str, value: Any) -> None:
        if kind == "end":
            if fixture := _hooks.fixture:
                _hooks.framework.flush_test_commits()
                fixture._find_queues()
            self.dispatcher.forget(self._running.pop(token)[0])
        post(self._loop, self.dispatcher.receive, kind, token, value)


class Worker:
    """Runs jobs during a `with` or `async with` block. It starts even if the cluster is unreachable.

    Synchronous handlers run in threads, and with `async with`, coroutines run on the caller's event loop. A handler
    that holds the GIL blocks this worker's heartbeats, so run such tasks with `python -m scheduled_db worker`.
    """

    def __init__(
        self,
        app: WorkerApp,
        queues: Sequence[str],
        concurrency: int,
        shutdown_timeout: float,
        stop_timeout: float,
        prefetch: int,
    ) -> None:
        if not isinstance(concurrency, int) or not 1 <= concurrency <= MAX_CONCURRENCY:
            raise ValueError(f"concurrency is {concurrency!r}; expected an integer from 1 to {MAX_CONCURRENCY}")
        if type(prefetch) is not int or not 0 <= prefetch <= MAX_PREFETCH:
            raise ValueError(f"prefetch is {prefetch!r}; expected an integer from 0 to {MAX_PREFETCH}")
        self._app = app
        self._queues = [checked_name("queue", each) for each in ([queues] if isinstance(queues, str) else queues)]
        self._concurrency = concurrency
        self._prefetch = prefetch
        self._shutdown_timeout = shutdown_timeout
        self._stop_timeout = stop_timeout
        self._runner: LocalRunner | None = None

    @property
    def abandoned_handlers(self) -> list[str]:
        """The execution IDs of the handlers that have ignored their stop signal, and are still running."""
        return sorted(each.execution_id for each in self._runner.dispatcher.abandoned.copy()) if self._runner else []

    @property
    def is_exhausted(self) -> bool:
        """Whether abandoned handlers occupy all slots. A liveness check should then fail."""
        return bool(self._runner and self._runner.is_exhausted)

    def _start(self, loop: handlers.HandlerLoop) -> Self:
        if self._runner:
            raise RuntimeError("the worker is already running; call app.worker() for another one")
        if not self._app._tasks:
            raise ValueError("the application has no tasks; import their modules before you start the worker")
        startup = _contexts.capture_startup()
        self._runner = LocalRunner(
            self._app, self._queues, self._concurrency, self._stop_timeout, loop.start, startup, self._prefetch
        )
        self._app._workers.add(self)
        return self

    def __enter__(self) -> Self:
        _hooks.framework.discover()
        handlers.run_process_hooks(self._app, handlers.BACKGROUND_LOOP.run)
        return self._start(handlers.BACKGROUND_LOOP)

    def __exit__(self, *exception: object) -> None:
        if self._runner:
            self._runner.close(self._shutdown_timeout)
        self._runner = None
        self._app._workers.discard(self)

    async def __aenter__(self) -> Self:
        _hooks.framework.discover()
        await handlers.arun_process_hooks(self._app)
        return self._start(handlers.HandlerLoop(asyncio.get_running_loop()))

    async def __aexit__(self, *exception: object) -> None:
        await asyncio.shield(WORK.run(self.__exit__))
