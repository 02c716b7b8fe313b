"""Runs the calls of an asynchronous handler in its own task, which its middleware shares."""

import asyncio
import inspect
import math
from collections.abc import Callable, Collection, Coroutine
from contextlib import AbstractContextManager, nullcontext
from contextvars import Context, copy_context
from typing import Any, TypeVar, cast

from .._errors import JobStopped, JobSuspension
from .._threads import WORK
from .calls import running_branch

T = TypeVar("T")
Routine = Callable[[], Coroutine[Any, Any, None]]
# Enough iterations of the loop for a result to pass through nested joins, and for new tasks to make their calls.
_SETTLING_ITERATIONS = 8


class TaskRuntime:
    is_async = True

    def __init__(self) -> None:
        self.loop = asyncio.get_running_loop()
        self._root = cast(asyncio.Task[Any], asyncio.current_task())
        self.owner: object = self._root
        self.started_at = self.now()
        # Only the handler is cancelled, and never its middleware.
        self.is_in_handler = False
        self._sleepers: dict[object, asyncio.Future[None]] = {}
        self._cancelled: set[object] = set()
        self._tasks: set[asyncio.Task[Any]] = set()

    async def run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        try:
            return await coroutine
        except (JobSuspension, JobStopped):
            raise asyncio.CancelledError from None

    def leave_handler(self) -> bool:
        """Withdraw the cancellation of the handler, and return whether there was one."""
        self.is_in_handler = False
        if was_cancelled := self._root in self._cancelled:
            self._root.uncancel()
        return was_cancelled

    def now(self) -> float:
        return self.loop.time()

    def caller(self) -> object:
        return asyncio.current_task()

    def exclusive(self) -> AbstractContextManager[object]:
        """Let a function that awaits nothing change the pass."""
        return nullcontext()

    async def wait(self, key: object, seconds: float | None = None) -> None:
        """Wait for `wake`, or for at most this long. It can return early."""
        self._sleepers[key] = future = self.loop.create_future()
        timer = self.loop.call_later(seconds, self.wake, key) if seconds and seconds < math.inf else None
        try:
            await future
        finally:
            del self._sleepers[key]
            if timer:
                timer.cancel()

    def wake(self, key: object) -> None:
        if (future := self._sleepers.get(key)) and not future.done():
            future.set_result(None)

    async def settle(self) -> None:
        """Let the handler react to its last result."""
        for _ in range(_SETTLING_ITERATIONS):
            await asyncio.sleep(0)

    async def request(self, send: Callable[[], T]) -> T:
        return await WORK.run(send)

    async def protect(self, coroutine: Coroutine[Any, Any, T]) -> T:
        """Finish a coroutine that raises nothing, even if the caller is cancelled."""
        return await asyncio.shield(self._start(coroutine, copy_context()))

    async def work(self, function: Callable[[], Any]) -> Any:
        value = function()
        return await value if inspect.isawaitable(value) else value

    branch = work

    def spawn(self, routine: Routine, context: Context) -> None:
        self._start(routine(), context)

    def _start(self, coroutine: Coroutine[Any, Any, T], context: Context) -> asyncio.Task[T]:
        # The loop's own factory might start the task eagerly, in the middle of a change to the pass.
        self._tasks.add(task := asyncio.Task(coroutine, loop=self.loop, context=context))
        task.add_done_callback(self._tasks.discard)
        return task

    def later(self, seconds: float, routine: Routine) -> Callable[[], object]:
        """Spawn a routine after a delay, unless the returned function is called first."""
        return self.loop.call_later(seconds, self.spawn, routine, Context()).cancel

    def cancel(self, owner: object) -> bool:
        """Cancel a task once. Return whether this call did."""
        if not isinstance(owner, asyncio.Task) or owner in self._cancelled:
            return False
        # A task that its parent has cancelled is already cleaning up.
        if not self.is_in_handler if owner is self._root else owner.cancelling():
            return False
        self._cancelled.add(owner)
        return owner.cancel()

    def is_cancelled(self) -> bool:
        return bool((task := asyncio.current_task()) and task.cancelling())

    def awaited_by(self, owner: object) -> object:
        """Return a value that changes whenever a task continues."""
        return getattr(owner, "_fut_waiter", None)

    def has_tasks_besides(self, known: Collection[object]) -> bool:
        """Return whether the handler may have further tasks."""
        return any(map(self._may_be_ours, asyncio.all_tasks().difference(known, self._tasks)))

    def _may_be_ours(self, task: Any) -> bool:
        if not hasattr(task, "get_context"):  # It was added in Python 3.12.
            return True
        branch = task.get_context().get(running_branch)
        return bool(branch and branch.path[0].owner is self._root)
