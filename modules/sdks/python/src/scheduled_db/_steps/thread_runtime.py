"""Runs the calls of a synchronous handler on its own thread, and each branch on another."""

import functools
import threading
from collections.abc import Callable, Collection, Coroutine, Iterator
from contextlib import ExitStack, contextmanager
from contextvars import Context
from typing import Any, TypeVar, cast

from .. import _contexts, _hooks
from .._clock import monotonic
from .._lease import Lease
from .task_runtime import Routine

T = TypeVar("T")
# The stop signal wakes no thread, so a timed wait ends this often.
_CHECK_SECONDS = 0.25


class ThreadRuntime:
    is_async = False

    def __init__(self, lease: Lease) -> None:
        self.owner: object = threading.get_ident()
        self.started_at = monotonic()
        self._lease = lease
        self._lock = threading.RLock()
        self._sleepers: dict[object, threading.Condition] = {}

    def run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        with self.exclusive():
            try:
                coroutine.send(None)
            except StopIteration as end:
                return cast(T, end.value)
        raise AssertionError("a coroutine has yielded on a thread")

    def now(self) -> float:
        return monotonic()

    def caller(self) -> object:
        return threading.get_ident()

    @contextmanager
    def exclusive(self) -> Iterator[None]:
        with self._lease.shielded(), self._lock:
            yield

    @contextmanager
    def _unlocked(self) -> Iterator[None]:
        self._lock.release()
        try:
            yield
        finally:
            self._lock.acquire()

    async def wait(self, key: object, seconds: float | None = None) -> None:
        self._sleepers[key] = condition = threading.Condition(self._lock)
        try:
            condition.wait(seconds and min(seconds, _CHECK_SECONDS))
        finally:
            del self._sleepers[key]

    def wake(self, key: object) -> None:
        if condition := self._sleepers.get(key):
            condition.notify()

    async def settle(self) -> None:
        pass

    async def request(self, send: Callable[[], T]) -> T:
        with self._unlocked():
            return send()

    async def protect(self, coroutine: Coroutine[Any, Any, T]) -> T:
        return await coroutine

    async def work(self, function: Callable[[], Any]) -> Any:
        with self._unlocked(), self._lease.unshielded():
            return function()

    @functools.cached_property
    def _test_connections(self) -> Collection[Any]:
        return _hooks.framework.test_connections()

    async def branch(self, function: Callable[[], Any]) -> Any:
        with ExitStack() as stack:
            # Branches that share a test's connections take turns, so that their transactions don't interleave.
            if not self._test_connections:
                stack.enter_context(self._unlocked())
            stack.enter_context(_hooks.framework.branch_thread(self._test_connections))
            if _contexts.has_flask_context():
                stack.enter_context(_contexts.own_flask_context(None))
            return function()

    def spawn(self, routine: Routine, context: Context) -> None:
        self._test_connections  # noqa: B018 (The first branch is spawned by the thread that has them.)
        run = functools.partial(context.run, self.run, routine())
        threading.Thread(target=run, name="scheduled-db-branch", daemon=True).start()

    def later(self, seconds: float, routine: Routine) -> Callable[[], object]:
        timer = threading.Timer(seconds, lambda: self.run(routine()))
        timer.name, timer.daemon = "scheduled-db-try", True
        timer.start()
        return timer.cancel

    def cancel(self, owner: object) -> bool:
        return False

    def is_cancelled(self) -> bool:
        return False

    def awaited_by(self, owner: object) -> object:
        return None

    def has_tasks_besides(self, known: Collection[object]) -> bool:
        return False
