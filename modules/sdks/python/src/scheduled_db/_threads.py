"""The package's own threads, so that it never waits behind an application's work in the loop's executor."""

import asyncio
import contextvars
import os
import queue
import threading
import weakref
from collections.abc import Callable
from contextlib import suppress
from typing import Any, TypeVar

T = TypeVar("T")
_IDLE_SECONDS = 30


class PerProcess:
    """An object with threads, locks or connections, which a forked process must not share."""

    def __init__(self) -> None:
        self._reset()
        _instances.add(self)

    def _reset(self) -> None:
        raise NotImplementedError


_instances: weakref.WeakSet[PerProcess] = weakref.WeakSet()


def _reset_all() -> None:
    for each in list(_instances):
        each._reset()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_reset_all)


def post(loop: asyncio.AbstractEventLoop, function: Callable[..., object], *args: object) -> None:
    """Call a function on a loop's thread, unless the loop has closed."""
    with suppress(RuntimeError):
        loop.call_soon_threadsafe(function, *args)


def is_on_event_loop() -> bool:
    try:
        return bool(asyncio.get_running_loop())
    except RuntimeError:
        return False


class Threads(PerProcess):
    """A pool of daemon threads. With `ThreadPoolExecutor`, a long poll or a stuck handler would delay the exit."""

    def __init__(self, name: str, limit: int) -> None:
        self._name = f"scheduled-db-{name}"
        self._limit = limit
        super().__init__()

    def _reset(self) -> None:
        self._work: queue.SimpleQueue[Callable[[], object]] = queue.SimpleQueue()
        self._lock = threading.Lock()
        self._threads = 0
        self.unfinished = 0

    def start(self, work: Callable[[], object]) -> None:
        """Run a function that raises nothing."""
        with self._lock:
            if self._threads <= self.unfinished and self._threads < self._limit:
                threading.Thread(target=self._serve, name=self._name, daemon=True).start()
                self._threads += 1
            self.unfinished += 1
        self._work.put(work)

    def run(self, function: Callable[..., T], *args: Any) -> asyncio.Future[T]:
        """Run a function with the caller's context variables."""
        loop, context = asyncio.get_running_loop(), contextvars.copy_context()
        future: asyncio.Future[T] = loop.create_future()

        def settle(setter: Callable[[Any], None], value: object) -> None:
            if not future.done():
                setter(value)

        def work() -> None:
            try:
                if not future.cancelled():
                    post(loop, settle, future.set_result, context.run(function, *args))
            except StopIteration:  # A future refuses this exception.
                post(loop, settle, future.set_exception, RuntimeError("the function raised StopIteration"))
            except BaseException as error:
                post(loop, settle, future.set_exception, error)

        self.start(work)
        return future

    def _serve(self) -> None:
        while True:
            try:
                self._work.get(timeout=_IDLE_SECONDS)()
            except queue.Empty:
                with self._lock:
                    if self.unfinished < self._threads:
                        self._threads -= 1
                        return
            else:
                with self._lock:
                    self.unfinished -= 1


REQUESTS = Threads("request", 64)
# The slots of the workers bound the use of this pool.
WORK = Threads("work", 100_000)
