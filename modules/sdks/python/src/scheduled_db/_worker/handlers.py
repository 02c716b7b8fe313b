"""What every process that runs handlers needs."""

import asyncio
import contextvars
import inspect
import logging
import threading
from collections.abc import Callable, Coroutine
from contextlib import suppress
from typing import Any, Protocol

from .. import _clock, _contexts, _logs
from .._job import running_job
from .._threads import PerProcess, Threads, post
from .bridge import RunAsync
from .invocation import Invocation


class AttemptLogHandler(logging.Handler):
    """Copies the records of a running job to its attempt's log."""

    def __init__(self) -> None:
        super().__init__()
        self.setFormatter(logging.Formatter("%(levelname)s %(name)s: %(message)s"))

    def emit(self, record: logging.LogRecord) -> None:
        try:
            if (job := running_job.get()) and not _logs.is_writing.get():
                job.log(self.format(record))
        except Exception:
            self.handleError(record)
        # Without any handler, Python prints warnings. Adding this one must not silence them.
        logger: logging.Logger | None = logging.getLogger(record.name)
        while logger and logger.handlers in ([], [self]):
            logger = logger.parent
        if not logger and logging.lastResort and record.levelno >= logging.lastResort.level:
            logging.lastResort.handle(record)


_LOG_HANDLER = AttemptLogHandler()


def copy_logs() -> None:
    logging.root.addHandler(_LOG_HANDLER)


class ProcessHooks(Protocol):
    """The part of an `App` that holds the functions of `on_process_start`."""

    _process_hooks: list[Callable[[], object]]


def _pending_process_hooks(app: ProcessHooks) -> list[Any]:
    """Return the hooks that haven't run in this process, which the caller must run."""
    hooks, app._process_hooks = app._process_hooks, []
    return hooks


async def arun_process_hooks(app: ProcessHooks) -> None:
    for hook in _pending_process_hooks(app):
        if inspect.isawaitable(result := hook()):
            await result


def run_process_hooks(app: ProcessHooks, run_async: RunAsync) -> None:
    for hook in _pending_process_hooks(app):
        if inspect.iscoroutine(result := hook()):
            run_async(result, context := contextvars.copy_context())
            _contexts.adopt(context)


def _run_forever(loop: asyncio.AbstractEventLoop) -> None:
    while True:
        # In any task, these end the loop of all handlers. The task also passes them to whatever awaits it.
        with suppress(SystemExit, KeyboardInterrupt):
            loop.run_forever()


class HandlerLoop(PerProcess):
    """The lasting event loop of asynchronous handlers: the caller's, or one in a thread that starts on first use."""

    def __init__(self, loop: asyncio.AbstractEventLoop | None = None) -> None:
        super().__init__()
        self._loop = loop

    def _reset(self) -> None:
        self._loop = None
        self._lock = threading.Lock()
        self._tasks: set[asyncio.Task[None]] = set()

    def _get(self) -> asyncio.AbstractEventLoop:
        with self._lock:
            if not self._loop:
                self._loop = _clock.new_event_loop()
                threading.Thread(
                    target=_run_forever, args=[self._loop], name="scheduled-db-handlers", daemon=True
                ).start()
            return self._loop

    def run(self, coroutine: Coroutine[Any, Any, Any], context: contextvars.Context) -> Any:
        async def in_context() -> Any:
            return await asyncio.create_task(coroutine, context=context)

        return asyncio.run_coroutine_threadsafe(in_context(), self._get()).result()

    def start(self, invocation: Invocation) -> None:
        """Start a handler on the loop, or in a thread if it is synchronous."""
        if invocation.is_async:
            post(self._get(), self._create_task, invocation)
        else:
            _HANDLERS.start(lambda: invocation.context.run(invocation.run, self.run))

    def _create_task(self, invocation: Invocation) -> None:
        task = asyncio.create_task(invocation.arun(), context=invocation.context)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)


# Handlers have their own pool, because each of its threads may keep a database connection.
_HANDLERS = Threads("handler", 100_000)
BACKGROUND_LOOP = HandlerLoop()
