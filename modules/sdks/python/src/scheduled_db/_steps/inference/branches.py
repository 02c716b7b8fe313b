"""Tracks the asyncio tasks of a handler, which are its *branches*.

Each task runs its coroutine through a `Branch`, which can delay it. While that coroutine executes, and at no other
time, the loop has a task factory that tracks new tasks, and a `call_at` that notes timeouts.
"""

import asyncio
import sys
from collections.abc import Callable, Collection, Coroutine, Generator, Iterator
from functools import partial
from itertools import takewhile
from types import BuiltinMethodType, FrameType
from typing import Any

from ..calls import Call, running_step
from ..marks import id_of
from .references import References
from .states import State, frames_of, managers_of, primitive_of, sleep_of, state_of

# How many loop iterations a result can spend in callbacks between two tasks. Each nested `gather` takes one.
_CALLBACK_ITERATIONS = 8
_MAX_SETTLE_ITERATIONS = 500
_MAX_ANCESTORS = 100
_MAX_TIMERS = 16
_MAX_REMEMBERED_BRANCHES = 2000
# A longer timer belongs to a watchdog, and not to a read.
MAX_PAUSE_SECONDS = 15
_CALL_NAMES = {"astep", "atry_step", "asleep", "acall", "achildren", "await_for_event", "await_for_any", "asnooze"}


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


async def _end_after(hold: asyncio.Future[None], end: Exception) -> Any:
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
        self.parent = parent
        self.ancestors: list[Branch] = [parent, *parent.ancestors[:_MAX_ANCESTORS]] if parent else []
        self.lineage = [self, *self.ancestors]
        self.children: dict[Branch, None] = {}
        self.calling_children: set[Branch] = set()
        self.id: str = parent.next_id(self.name) if parent else "root" if coroutine else "unknown"
        # The ID of its last result or else its own, and how many tasks of each name it has started since.
        self.position = self.id
        self.started: dict[str, int] = {}
        # The place of its own last result, and of the last one that has reached it through any branch.
        self.own_rank: float = parent.own_rank if parent else 0
        self.rank: float = parent.rank if parent else 0
        self.call: Call | None = None
        # Whether it or a descendant has made a call.
        self.has_calls = False
        self.awaited: Any = None
        self.hold: asyncio.Future[None] | None = None
        self._state: State | None = None
        self._is_ending = self.has_ended = self._has_new_timer = False
        self._references: References | None = None
        # Whether it has continued after a sleep or a timeout.
        self.has_paused = False
        # Whether timing may choose its next call.
        self.has_raced = False
        # The branches that the end of this one would notify, and those that this one watches, by their callbacks.
        self.watchers: dict[object, Branch] = {}
        self._watching: dict[object, set[Branch]] = {}
        # The exception that ended the branch, until something reads it. Raising it again changes its traceback.
        self._error: Exception | None = None
        self._traceback: object = None
        self.limit: WaitForLimit | None = None
        self.timers: list[tuple[asyncio.TimerHandle, object]] = []

    def __getattr__(self, name: str) -> Any:
        return getattr(self._coroutine, name)

    def __await__(self) -> "Branch":
        return self

    def close(self) -> None:
        self._coroutine.close()

    def send(self, value: object = None) -> Any:
        if not self.hold and not self.call and (hold := self._branches.before_resuming(self)):
            return next(hold.__await__())
        return self._resume(self._coroutine.send, None)

    __next__ = send

    def throw(self, error: Any, *_: Any) -> Any:
        if not self.call and (self.has_timed_out or (self.limit and self.limit.expired())):
            self._branches.on_race(self)
        return self._resume(self._coroutine.throw, error)

    def _resume(self, resume: Callable[[Any], Any], error: object) -> Any:
        if not (self.has_calls or self.has_paused) and self.awaited and self._branches.root.has_calls:
            self.has_paused = self.has_timed_out or sleep_of(self.frames) > 0
        self.hold, self.awaited, self._references, timers = None, None, None, self.timers
        try:
            self.awaited = self._branches.execute(self, resume, error)
        except Exception as end:
            if self._is_ending or not (hold := self._branches.before_ending(self, end)):
                self._error = None if isinstance(end, StopIteration) else end
                raise
            self._is_ending, self._coroutine = True, _end_after(hold, end)
            self.awaited = self._coroutine.send(None)
        self._state, self._has_new_timer = None, self.timers is not timers
        if self.children and not (self.call or self.has_raced) and self._may_choose:
            self._branches.on_race(self)
        return self.awaited

    @property
    def _may_choose(self) -> bool:
        """Whether it awaits the first of its tasks, or joins tasks that share a lock."""
        if self.state is not State.JOINING:
            return self.state in (State.RACING, State.IDLE) and not all(each.limit for each in self.children)
        frames = next(reversed(self.children)).frames
        values = (each for f in frames for each in (*f.f_locals.values(), *map(f.f_globals.get, f.f_code.co_names)))
        return asyncio.Lock in map(type, values)

    def next_id(self, name: str) -> str:
        self.started[name] = self.started.get(name, 0) + 1
        return id_of(f"{self.position} {name}", self.started[name])

    def note_first_call(self, recorded_id: str) -> None:
        """Take the ID of the branch that made the same call in an earlier pass, as tasks can start in any order."""
        by_id = self._branches.by_id
        other = by_id.get(recorded_id)
        if recorded_id and self.parent and not self.has_calls and not (other and (other.has_calls or not other.parent)):
            by_id.pop(self.id, None)
            if other:
                other.id, by_id[self.id] = self.id, other
            self.id, by_id[recorded_id] = recorded_id, self
        for each in self.lineage:
            each.has_calls = True
            if each.parent and not each.has_ended:
                each.parent.calling_children.add(each)

    @property
    def is_joined(self) -> bool:
        """Whether it is in no race, because each ancestor awaits all of its tasks."""
        return all(each.state is State.JOINING for each in self.ancestors)

    @property
    def joined(self) -> Collection["Branch"]:
        """The branches whose end it awaits."""
        if self.state not in (State.JOINING, State.RACING):
            return ()
        if isinstance(self.awaited, asyncio.Task):
            return [self._branches.live[self.awaited]]
        joins = list(self._watching.values())
        is_group = any(each.f_code.co_name == "__aexit__" for each in self.frames)
        return joins[-1] if joins and not is_group else set().union(*joins)

    @property
    def references(self) -> References:
        self._references = self._references or References(self.frames, self._branches.application, "all")
        return self._references

    @property
    def names_call(self) -> bool:
        return any(_CALL_NAMES.intersection(each.f_code.co_names) for each in self.frames)

    @property
    def may_call(self) -> bool:
        return self.has_calls or not self.parent or self.names_call or bool(_CALL_NAMES & self.references.names)

    @property
    def blocker(self) -> object:
        return self.awaited if (primitive := primitive_of(self.frames)) is None else primitive

    @property
    def frames(self) -> list[FrameType]:
        return frames_of(self._coroutine)

    @property
    def managers(self) -> Iterator[object]:
        return managers_of(self._coroutine)

    @property
    def site(self) -> str:
        """The ID of the `await` at which it is, which all tasks that run the same code share."""
        return id_of("site", [(each.f_code.co_qualname, each.f_lasti) for each in self.frames])

    @property
    def readers(self) -> list["Branch"]:
        """This branch, and the ancestors of whose read it is a part."""
        joining = (State.JOINING, State.RACING)
        return [
            self,
            *takewhile(lambda each: not (each.call or each.calling_children) and each.state in joining, self.ancestors),
        ]

    @property
    def state(self) -> State:
        if self.hold and not self.hold.done():
            return State.HELD
        if isinstance(self.awaited, asyncio.Task):
            return State.JOINING if self.awaited in self._branches.live else State.BUSY
        if type(self.awaited) is not asyncio.Future:  # `gather` has a subclass.
            return State.JOINING if self.awaited and self._watching else State.BUSY
        if not self._state and (frames := self.frames):
            self._state = state_of(frames, self.awaited, self._branches.application, watches=bool(self._watching))
            if self._state is State.IDLE and self._has_new_timer and not self.timeouts:
                self._state = State.BUSY if self.timer_left < MAX_PAUSE_SECONDS else State.IDLE
        return State.BUSY if self._state is State.RACING and not self._watching else self._state or State.BUSY

    @property
    def timeouts(self) -> list[Timeout]:
        owners = [each for timer, each in self.timers if not timer.cancelled()]
        return [each for each in (self.limit, *owners) if isinstance(each, Timeout) and not each.expired()]

    @property
    def timer_left(self) -> float:
        now = self._branches.loop.time()
        return max([0, *(each.when() - now for each, _ in self.timers if not each.cancelled())])

    @property
    def has_timed_out(self) -> bool:
        now = self._branches.loop.time() + 0.001
        return any(each.when() <= now and not each.cancelled() for each, _ in self.timers)

    @property
    def has_time_limit(self) -> bool:
        """Whether it is inside a timeout, or passed one to `asyncio.wait`."""
        is_timed = any(each is self.awaited for _, each in self.timers)
        return bool(self.timeouts) or (is_timed and self.state is State.RACING)

    @property
    def unobserved_error(self) -> Exception | None:
        return self._error if self._error and self._error.__traceback__ is self._traceback else None

    def attach(self, task: Any) -> None:
        """Observe the public methods by which `gather`, `wait` and task groups join a task."""
        self.task, branches = task, self._branches
        add, remove, exception = task.add_done_callback, task.remove_done_callback, task.exception

        def add_done_callback(callback: Any, **options: Any) -> None:
            # A callback such as `tasks.discard` wakes nothing.
            if (watcher := branches.current) and not task.done() and not isinstance(callback, BuiltinMethodType):
                watcher._watching.setdefault(callback, set()).add(self)
                self.watchers[callback] = watcher
                for timer, future in watcher.timers[-1:] if sys.version_info < (3, 12) else ():
                    if isinstance(future, asyncio.Future) and getattr(callback, "args", ()) == (future,):
                        self.limit = WaitForLimit(timer, future)
            self._error = None
            add(callback, **options)

        def remove_done_callback(callback: Any) -> Any:
            self._unwatch(callback)
            return remove(callback)

        def read_exception() -> Any:
            self._error = None
            return exception()

        branches.live[task] = self
        if self.parent:
            self.parent.children[self] = None
        add(self.on_end)
        task.add_done_callback, task.remove_done_callback = add_done_callback, remove_done_callback
        task.exception = read_exception

    def _unwatch(self, callback: object) -> None:
        if watcher := self.watchers.pop(callback, None):
            watcher._watching[callback].discard(self)
            if not watcher._watching[callback]:
                del watcher._watching[callback]

    def on_end(self, task: asyncio.Task[Any]) -> None:
        self.has_ended = True
        self._traceback = self._error and self._error.__traceback__
        if self._error and any(each.state is State.JOINING for each in self.watchers.values()):
            self._error = None
        for heir in self.watchers.values() or self.ancestors[:1]:
            heir.rank = max(heir.rank, self.rank)
        for callback in list(self.watchers):
            self._unwatch(callback)
        if self.parent:
            del self.parent.children[self]
            self.parent.calling_children.discard(self)
        if not self.has_calls and len(self._branches.by_id) > _MAX_REMEMBERED_BRANCHES:
            self._branches.by_id.pop(self.id, None)
        self._branches.live.pop(task, None)
        self._branches.on_change()


class Branches:
    # These return the future that a branch must await first, if any.
    before_resuming: Callable[[Branch], asyncio.Future[None] | None]
    before_ending: Callable[[Branch, Exception], asyncio.Future[None] | None]
    on_race: Callable[[Branch], None]

    def __init__(self, handler: Coroutine[Any, Any, Any], application: str) -> None:
        self.loop = asyncio.get_running_loop()
        self.application = application
        self.root = Branch(self, handler, None)
        self.live: dict[object, Branch] = {}
        self.by_id = {self.root.id: self.root}
        self.has_ended = False
        self.current: Branch | None = None
        self.changed = asyncio.Event()
        self._quiet_iterations = 0

    def caller(self) -> Branch:
        """Return the running branch. One that a callback or a thread has started is tracked from now on."""
        if not (branch := self.current or self.live.get(asyncio.current_task())):
            branch = Branch(self, None, None)
            if not running_step.get():
                branch.attach(asyncio.current_task())
        return branch

    def outside_calls(self, *states: State) -> Iterator[Branch]:
        return (each for each in self.live.values() if not each.call and each.state in states)

    def on_change(self) -> None:
        self._quiet_iterations = 0
        self.changed.set()

    def execute(self, branch: Branch, resume: Callable[[Any], Any], error: object) -> Any:
        """Run a branch up to its next `await`. An eager task starts inside another branch."""
        loop, outer, self.current = self.loop, self.current, branch
        attributes, factory, call_at = getattr(loop, "__dict__", {}), loop.get_task_factory(), loop.call_at
        is_shadowed, attributes["call_at"] = "call_at" in attributes, partial(self._note_timer, branch, call_at)
        loop.set_task_factory(tracking := partial(self._create_task, branch, factory))
        try:
            return resume(error)
        finally:
            self.current, attributes["call_at"] = outer, call_at
            if not is_shadowed:
                del attributes["call_at"]
            if loop.get_task_factory() is tracking:
                loop.set_task_factory(factory)
            if not running_step.get():
                self.on_change()

    def _create_task(self, branch: Branch, factory: Any, loop: Any, coroutine: Any, **options: Any) -> Any:
        child = None
        if self.current is branch and not self.has_ended and not running_step.get() and asyncio.iscoroutine(coroutine):
            coroutine = child = Branch(self, coroutine, branch)
            self.by_id[child.id] = child
        task = factory(loop, coroutine, **options) if factory else asyncio.Task(coroutine, loop=loop, **options)
        if child:
            child.attach(task)
        return task

    def _note_timer(self, branch: Branch, call_at: Any, when: float, callback: Any, *args: Any, **options: Any) -> Any:
        timer = call_at(when, callback, *args, **options)
        owner = args[0] if args else getattr(callback, "__self__", None)
        if self.current is branch and (not branch.call or isinstance(owner, Timeout)):
            kept = [each for each in branch.timers[-_MAX_TIMERS:] if not each[0].cancelled()]
            branch.timers = [*kept, (timer, owner)]
        return timer

    async def settle(self) -> None:
        """Let the branches run until each awaits something."""
        for _ in range(_MAX_SETTLE_ITERATIONS):
            await asyncio.sleep(0)
            self._quiet_iterations += 1
            if self._quiet_iterations > _CALLBACK_ITERATIONS:
                break
        self.changed.clear()
