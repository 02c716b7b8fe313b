"""Tracks the asyncio tasks of a handler, which are its *branches*.

Each task runs its coroutine through a `Branch`, which sees the future that it awaits. While that coroutine executes,
and at no other time, the loop has a task factory that tracks new tasks, and a `call_at` that notes timeouts.

A branch that awaits an unknown future may be reading, or may depend on another branch, as behind a semaphore. Only a
suspension reveals which: it cancels the waiting branches first, and sees which others wake as a direct consequence.
"""

import asyncio
import sys
from collections.abc import Awaitable, Callable, Coroutine, Generator, Iterator
from contextlib import contextmanager, suppress
from typing import Any

from .calls import Call, running_step

# How many loop iterations a result can spend in callbacks between two tasks. Each nested `gather` takes one.
CALLBACK_ITERATIONS = 8
_MAX_SETTLE_ITERATIONS = 500
_CLEANUP_SECONDS = 5


class WaitForLimit:
    """The methods of `asyncio.Timeout` for `wait_for` of Python 3.11, which has a timer and a task instead."""

    def __init__(self, timer: asyncio.TimerHandle, future: asyncio.Future[None]) -> None:
        self._timer, self._future = timer, future

    def when(self) -> float:
        return self._timer.when()

    def expired(self) -> bool:
        return self._future.done() and not self._future.cancelled()

    def reschedule(self, when: float | None) -> None:
        self._timer.cancel()
        if when is not None:
            self._timer = self._future.get_loop().call_at(when, self._expire)

    def _expire(self) -> None:
        if not self._future.done():
            self._future.set_result(None)


Timeout = asyncio.Timeout | WaitForLimit


async def _end_after(hold: Awaitable[None], end: Exception) -> Any:
    await hold
    if isinstance(end, StopIteration):
        return end.value
    raise end


class Branch(Coroutine[Any, Any, Any], Generator[Any, Any, Any]):
    task: asyncio.Task[Any]

    def __init__(self, branches: "Branches", coroutine: Any, parent: "Branch | None") -> None:
        self._coroutine = coroutine
        self._branches = branches
        self.name: str = getattr(coroutine, "__qualname__", "")
        self.lineage: list[Branch] = [self, *parent.lineage[:100]] if parent else [self]
        # The rank of the last result that has reached this branch, also through another one.
        self.rank: float = parent.rank if parent else 0
        # The same for only its own calls, which no timing affects.
        self.own_rank: float = parent.own_rank if parent else 0
        self._first_rank, self._first_own_rank = self.rank, self.own_rank
        # The watched branches that have ended since this one last ran.
        self.ended: list[Branch] = []
        self.is_held = self.was_done_when_watched = self._is_ending = False
        self.call: Call | None = None
        self.awaited: Any = None
        # The branches that the end of this one would notify, by their callbacks, and the number that this one watches.
        self.watchers: dict[object, tuple[Branch, Any]] = {}
        self.watching = 0
        # The exception that ended the branch, until something reads it. Raising it again changes its traceback.
        self._error: Exception | None = None
        self._traceback: object = None
        self.on_abandoned: Callable[[], object] | None = None
        self._limit: WaitForLimit | None = None
        self.timers: list[tuple[asyncio.TimerHandle, object]] = []
        # Whether another branch has woken it, as by releasing a semaphore. This is known only while tracing.
        self.was_unblocked = self._is_leaf_wait = False
        self.is_dependent = self.is_unwinding = self.was_joining = False
        # During a suspension, the gate that keeps a woken branch from running, and the error that it woke with.
        self.gate: asyncio.Future[None] | None = None
        self._deferred: BaseException | None = None

    def __getattr__(self, name: str) -> Any:
        return getattr(self._coroutine, name)

    def __await__(self) -> "Branch":
        return self

    def close(self) -> None:
        self._coroutine.close()

    def send(self, value: object = None) -> Any:
        return self.throw(None)

    __next__ = send

    def throw(self, error: Any, *_: Any) -> Any:
        branches = self._branches
        self.was_unblocked |= branches.reactions > 0 and error is None and self._is_leaf_wait
        if branches.is_probing and not self.is_unwinding:
            if not self.gate and (error is None or self.is_join):
                self.is_dependent |= branches.reactions > 0 and self.awaited is not None
                self.was_joining = self.is_join
                self.gate, self._deferred = branches.loop.create_future(), error
                branches.on_step()
                return next(self.gate.__await__())
            self.is_unwinding = True
        error, self._deferred = self._deferred if error is None else error, None
        if self.ended and error is None and not (self.call or self.is_join or branches.has_ended):
            branches.on_race(self)
        self.ended.clear()
        if joined := branches.live.get(self.awaited):
            joined.unwatch(self)
        self.awaited = None
        try:
            resume = self._coroutine.send if error is None else self._coroutine.throw
            self.awaited = branches.execute(self, resume, error)
        except Exception as raised:
            failure = None if isinstance(raised, StopIteration) else raised
            if not (self._is_ending or branches.has_ended) and (hold := branches.on_ending(self, failure is not None)):
                self._is_ending, self._coroutine = True, _end_after(hold, raised)
                self._is_leaf_wait = False
                return self._coroutine.send(None)
            self._error = failure
            for each in self.watched_by:
                each.ended.append(self)
            raise
        if joined := branches.live.get(self.awaited):
            joined.watch(self, self, None)
        self._is_leaf_wait = self.awaited is not None and not self.watching and not self.call
        return self.awaited

    @property
    def last_result(self) -> float:
        """The rank of its own last result, or else that of its tasks, or else zero."""
        if self.own_rank != self._first_own_rank:
            return self.own_rank
        return self.rank if self.rank != self._first_rank else 0

    @property
    def watched_by(self) -> "list[Branch]":
        return [watcher for watcher, _ in self.watchers.values()]

    @property
    def is_join(self) -> bool:
        """Whether the branch certainly waits for others: it awaits one, or the special future of `gather`."""
        if isinstance(self.awaited, asyncio.Task):
            return self.awaited in self._branches.live or self.awaited.done()
        return self.watching > 0 and type(self.awaited) not in (asyncio.Future, type(None))

    @property
    def timeouts(self) -> list[Timeout]:
        owners = (each for timer, each in self.timers if not timer.cancelled())
        return [each for each in (self._limit, *owners) if isinstance(each, Timeout) and not each.expired()]

    @property
    def has_time_limit(self) -> bool:
        """Whether it is inside a timeout, or passed one to `asyncio.wait`."""
        return bool(
            self.timeouts or (self.watching and self.awaited and any(each is self.awaited for _, each in self.timers))
        )

    @property
    def unobserved_error(self) -> Exception | None:
        return self._error if self._error and self._error.__traceback__ is self._traceback else None

    def is_awaited_by(self, steps: set[Call], depth: int = 8) -> bool:
        return depth > 0 and any(each.call in steps or each.is_awaited_by(steps, depth - 1) for each in self.watched_by)

    def watch(self, key: object, watcher: "Branch", callback: object) -> None:
        watcher.watching += key not in self.watchers
        self.watchers[key] = watcher, callback

    def unwatch(self, key: object) -> Any:
        if key not in self.watchers:
            return key
        watcher, callback = self.watchers.pop(key)
        watcher.watching -= 1
        return callback

    def attach(self, task: Any) -> None:
        """Observe the public methods by which `gather`, `wait` and task groups join a task."""
        self.task, branches = task, self._branches
        add, remove, exception = task.add_done_callback, task.remove_done_callback, task.exception

        def add_done_callback(callback: Any, **options: Any) -> None:
            def notify(task: object) -> None:
                with branches.reacting(self, CALLBACK_ITERATIONS):
                    callback(task)

            # A callback such as `tasks.discard` wakes nothing.
            if branches.current and not task.done() and not isinstance(callback, type(len)):
                self.watch(callback, branches.current, notify)
                add(notify, **options)
                for timer, future in branches.current.timers[-1:] if sys.version_info < (3, 12) else ():
                    if isinstance(future, asyncio.Future) and getattr(callback, "args", ()) == (future,):
                        self._limit = WaitForLimit(timer, future)
            else:
                if branches.current and task.done():
                    self.was_done_when_watched = True
                    branches.current.ended.append(self)
                self._error = None
                add(callback, **options)

        def remove_done_callback(callback: Any) -> Any:
            if self.on_abandoned and not task.done():
                self.on_abandoned()
            return remove(self.unwatch(callback))

        def read_exception() -> Any:
            self._error = None
            return exception()

        branches.live[task] = self
        add(self._on_end)
        task.add_done_callback, task.remove_done_callback = add_done_callback, remove_done_callback
        task.exception = read_exception

    def _on_end(self, task: asyncio.Task[Any]) -> None:
        self._branches.live.pop(task, None)
        self._traceback = self._error and self._error.__traceback__
        if any(watcher.is_join for watcher, _ in self.watchers.values()):
            self._error = None
        for heir in self.watched_by or self.lineage[1:2]:
            heir.rank = max(heir.rank, self.rank)
            heir.is_dependent |= self.is_unwinding and bool(self.watchers) and heir.is_join
        for key in list(self.watchers):
            self.unwatch(key)
        self._branches.on_step()


class Branches:
    def __init__(
        self,
        changed: asyncio.Event,
        on_race: Callable[[Branch], None],
        on_ending: Callable[[Branch, bool], Awaitable[None] | None],
    ) -> None:
        self.on_race, self.on_ending = on_race, on_ending
        self.loop = asyncio.get_running_loop()
        self.live: dict[object, Branch] = {}
        self.current: Branch | None = None
        self.is_tracing = self.is_probing = self.has_ended = False
        # Positive while the loop runs callbacks that a traced or cancelled branch has caused.
        self.reactions = 0
        self._changed = changed
        self._quiet_iterations = 0

    def caller(self) -> Branch:
        """Return the running branch. One that a callback or a thread has started is tracked from now on."""
        if not (branch := self.current or self.live.get(asyncio.current_task())):
            (branch := Branch(self, None, None)).attach(asyncio.current_task())
        return branch

    def on_step(self) -> None:
        self._quiet_iterations = 0
        self._changed.set()

    def execute(self, branch: Branch, resume: Callable[[Any], Any], error: object) -> Any:
        """Run a branch up to its next `await`."""
        loop: Any = self.loop
        outer, factory, call_at = self.current, loop.get_task_factory(), loop.call_at

        def create(loop: Any, coroutine: Any, **options: Any) -> Any:
            child = None
            if (
                self.current is branch
                and not running_step.get()
                and not self.has_ended
                and asyncio.iscoroutine(coroutine)
            ):
                coroutine = child = Branch(self, coroutine, branch)
            task = factory(loop, coroutine, **options) if factory else asyncio.Task(coroutine, loop=loop, **options)
            if child:
                child.attach(task)
            return task

        def note_timer(when: float, callback: Any, *args: Any, **options: Any) -> Any:
            timer = call_at(when, callback, *args, **options)
            if self.current is branch and len(args) < 2:
                kept = [each for each in branch.timers[-16:] if not each[0].cancelled()]
                branch.timers = [*kept, (timer, args[0] if args else getattr(callback, "__self__", None))]
            return timer

        self.current, attributes = branch, getattr(loop, "__dict__", {})
        is_shadowed, attributes["call_at"] = "call_at" in attributes, note_timer
        loop.set_task_factory(create)
        try:
            if not self.is_probing and not self.is_tracing:
                return resume(error)
            with self.reacting(branch, 1):
                return resume(error)
        finally:
            self.current, attributes["call_at"] = outer, call_at
            if not is_shadowed:
                del attributes["call_at"]
            if loop.get_task_factory() is create:
                loop.set_task_factory(factory)
            if not running_step.get():
                self.on_step()

    @contextmanager
    def reacting(self, branch: Branch, iterations: int) -> Iterator[None]:
        """Bracket the callbacks that a block causes. They run in order, so no timer or I/O comes in between."""
        if is_traced := branch.is_unwinding if self.is_probing else self.is_tracing:
            self.loop.call_soon(self._bracket, 1, iterations)
        try:
            yield
        finally:
            if is_traced:
                self.loop.call_soon(self._bracket, -1, iterations)

    def _bracket(self, change: int, iterations: int) -> None:
        self.reactions += change
        if iterations > 1:
            self.loop.call_soon(self._bracket, change, iterations - 1)

    async def settle(self) -> None:
        """Let the branches run until each awaits something."""
        for _ in range(_MAX_SETTLE_ITERATIONS):
            await asyncio.sleep(0)
            self._quiet_iterations += 1
            if self._quiet_iterations > CALLBACK_ITERATIONS:
                break
        self._changed.clear()

    async def probe(self, root: Branch, undecided: list[Branch]) -> list[Branch]:
        """Cancel the waiting branches, innermost first. Return those of `undecided` that didn't depend on them."""
        self.is_probing = self.has_ended = True
        with suppress(TimeoutError):
            async with asyncio.timeout(_CLEANUP_SECONDS):
                while undecided:
                    live = self.live.values()
                    due = [each for each in live if each.call or each.is_unwinding or (each.gate and each.is_dependent)]
                    if not due or (due == [root] and all(each.is_dependent for each in undecided)):
                        break
                    depth = max(len(each.lineage) for each in due)
                    for each in due:
                        if len(each.lineage) == depth and not each.is_unwinding:
                            each.is_unwinding = True
                            each.task.cancel()
                    await self._changed.wait()
                    await self.settle()
        self.is_probing = False
        return [each for each in undecided if not each.is_dependent]

    def release(self) -> None:
        """End a probe. A `gather` that it has ended no longer passes a cancellation on, so this does."""
        for each in self.live.values():
            is_orphan = any(watcher.was_joining and watcher.is_dependent for watcher, _ in each.watchers.values())
            if (is_orphan or each.is_dependent) and not each.is_unwinding and not each.task.cancelling():
                each.task.cancel()
            elif each.gate and not each.gate.done():
                each.gate.set_result(None)
