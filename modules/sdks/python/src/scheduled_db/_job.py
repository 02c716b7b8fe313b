"""The running job, as its handler sees it."""

import asyncio
import functools
import re
import threading
from collections.abc import Awaitable, Callable, Collection, Coroutine, Iterable, Mapping
from contextvars import ContextVar
from datetime import datetime
from typing import TYPE_CHECKING, Any, ParamSpec, TypeVar, cast, overload

from ._errors import StopReason
from ._lease import Lease
from ._steps import waits
from ._steps.any_event import AnyEvent, AnyEventWait
from ._steps.calls import running_step
from ._steps.groups import ChildGroup, ChildJobs, JobOutcome
from ._steps.handler_pass import HandlerPass
from ._steps.replay import Replay
from ._steps.runtime import Runtime
from ._steps.task_runtime import TaskRuntime
from ._steps.thread_runtime import ThreadRuntime
from ._steps.tries import Tries
from ._task import NewJob
from ._threads import WORK, is_on_event_loop
from ._values import encode
from ._wire import Duration, dumps, present, printable

P = ParamSpec("P")
T = TypeVar("T")
if TYPE_CHECKING:
    import typing_extensions

    # Without a default, mypy demands an annotation if the values of events have different types.
    V = typing_extensions.TypeVar("V", default=Any)
else:
    V = TypeVar("V")
_MAX_CHECKPOINT_BYTES = 4096

running_job: "ContextVar[Job | None]" = ContextVar("scheduled_db.job", default=None)


def current_job() -> "Job":
    """Return the job whose handler is running, or raise `LookupError`."""
    job = running_job.get()
    if job is None:
        raise LookupError("no job is running here; enqueue the task instead of calling it, and pass the job to threads")
    return job


class Job:
    """One attempt of a job.

    After a wait or a failure, the handler runs again from its start, and finished steps return their stored values.
    Coroutine functions use the methods that begin with `a`.

    Attributes:
        execution_id: Stays the same in all attempts of an execution.
        attempt: Counts from 1.
        fence: Is greater for every later lease, so that a database can reject stale writes.
        data: The payload as JSON.
        checkpoint: The last saved checkpoint, or None.
        traceparent: The W3C trace context of the attempt, if the node traces.
    """

    def __init__(self, lease: Lease) -> None:
        granted = lease.granted
        self.id: str = granted["job_id"]
        self.execution_id: str = granted["execution_id"]
        self.handler: str = granted["handler"]
        self.queue: str = granted["queue"]
        self.attempt: int = granted["attempt"]
        self.fence: int = granted["fence"]
        self.data: Any = granted.get("data")
        self.checkpoint: Any = granted.get("checkpoint")
        self.concurrency_key: str | None = granted.get("concurrency_key")
        self.traceparent: str | None = granted.get("traceparent")
        self._lease = lease
        self._lock = threading.Lock()
        self._runtime: Runtime
        self._replay: Replay | None = None

    def __repr__(self) -> str:
        return f"<Job {self.id} of {self.handler}, attempt {self.attempt}>"

    @property
    def scheduled_at(self) -> datetime:
        """When the execution was due."""
        return datetime.fromisoformat(self._lease.granted["scheduled_at"])

    @property
    def moved_from(self) -> datetime | None:
        """The excluded time that `exclude_policy` has moved to `scheduled_at`, if any."""
        moved = self._lease.granted.get("moved_from")
        return datetime.fromisoformat(moved) if moved else None

    @property
    def after(self) -> list[JobOutcome[Any]]:
        """The outcomes of the job's predecessors."""
        return [JobOutcome(each, Any) for each in self._lease.granted.get("after", ())]

    @property
    def is_last_attempt(self) -> bool:
        """Whether a failure would now be final. It is also true while the handler handles a `StepFailedError`."""
        return self._open().failures.read_is_last_attempt()

    @property
    def idempotency_key(self) -> str:
        """A key for another service. It is the same in all tries of the running step, or else of the execution."""
        step = running_step.get()
        return self._pass.idempotency_key(step.identity if step else "")

    @property
    def stopped(self) -> StopReason | None:
        """Why the handler should stop, or None."""
        return self._lease.stop_reason

    @property
    def suspended(self) -> bool:
        """Whether the handler is ending at a wait, or to retry a step. This is for `finally` blocks and middleware."""
        return bool(self._replay and self._replay.outcomes.is_suspended)

    def raise_if_stopped(self) -> None:
        """Raise `JobStopped` if the handler should stop. Long work in a thread should call this regularly."""
        self._lease.raise_if_stopped()

    def log(self, message: object) -> None:
        """Add a line to the attempt's log. Records that reach the root logger are added too."""
        self._lease.log(str(message))

    def progress(self, fraction: float, message: str | None = None) -> None:
        """Show progress from 0 to 1. It is sent in the background."""
        if not 0 <= fraction <= 1:
            raise ValueError(f"the progress is {fraction}; expected a number from 0 to 1")
        self._lease.notify("status", present(progress=float(fraction), message=message and printable(message)[:512]))

    def save_checkpoint(self, value: object) -> None:
        """Store up to 4 KB of JSON, which later attempts get as `checkpoint`."""
        data = encode(value, Any, "the checkpoint")
        if (size := len(dumps(data))) > _MAX_CHECKPOINT_BYTES:
            raise ValueError(f"the checkpoint has {size} bytes; expected at most {_MAX_CHECKPOINT_BYTES}")
        self._pass.refuse_transaction("save_checkpoint")
        with self._lease.shielded():
            self._lease.report({"action": "heartbeat", "checkpoint": data})
            self.checkpoint = data

    async def asave_checkpoint(self, value: object) -> None:
        """Like `save_checkpoint`, without blocking the event loop."""
        await WORK.run(self.save_checkpoint, value)

    def _open(self) -> Replay:
        with self._lock:
            self._replay = self._replay or Replay(self._lease, self._runtime)
            return self._replay

    @property
    def _pass(self) -> HandlerPass:
        return self._open().handler_pass

    def _run(self, call: Callable[..., Coroutine[Any, Any, Any]], *args: object) -> Any:
        runtime = self._runtime
        if isinstance(runtime, ThreadRuntime) and runtime.caller() == self._pass.branch.owner:
            return runtime.run(call(self._open(), *args))
        if runtime.is_async and is_on_event_loop():
            raise self._pass.reject(
                "a synchronous step or wait would block the event loop; use its twin, such as await job.astep(...)"
            )
        raise self._pass.reject(
            "a step or a wait was called from another thread than the handler's; use job.all([f, g]) to run branches, "
            "or job.wait_for_any to wait for the first event. In an async task, use astep and aall",
            final=False,
        )

    async def _arun(self, call: Callable[..., Coroutine[Any, Any, Any]], *args: object) -> Any:
        if not isinstance(runtime := self._runtime, TaskRuntime):
            raise self._pass.reject("astep and asynchronous waits need a task that is a coroutine function")
        if asyncio.get_running_loop() is not runtime.loop:
            raise self._pass.reject("a step or a wait was called on another event loop than its handler's")
        return await runtime.run(call(self._open(), *args))

    def step(self, name: str, function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
        """Call a function unless the step has a stored value. Its return type hint converts the value.

        An error that the job's policy retries ends the pass like a wait, so the handler never sees it.

        Raises:
            StepFailedError: The function raised a final `JobFailure`, or failed in the job's last attempt.
        """
        return cast(T, self._run(Replay.step, name, functools.partial(function, *args, **kwargs)))

    @overload
    async def astep(
        self, name: str, function: Callable[P, Awaitable[T]], /, *args: P.args, **kwargs: P.kwargs
    ) -> T: ...
    @overload
    async def astep(self, name: str, function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T: ...
    async def astep(self, name: str, function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        """Like `step`. The function is called on the event loop, and its result is awaited if it is awaitable."""
        return await self._arun(Replay.step, name, functools.partial(function, *args, **kwargs))

    def try_step(self, name: str, function: Callable[[], T], /, *, attempts: int = 3, backoff: Duration = 1) -> T:
        """Run a step with its own retries, and raise `StepFailedError` after the last.

        Args:
            function: Takes no arguments; use `functools.partial`. All tries have the same `idempotency_key`.
            attempts: From 1 to 100. A final `JobFailure` ends the tries at once.
            backoff: The first delay, which doubles up to an hour. A failure's `retry_after` replaces it.
        """
        tries = Tries(self._pass, name, function, attempts, backoff)
        return cast(T, self._run(Replay.step, name, functools.partial(function), tries))

    @overload
    async def atry_step(
        self, name: str, function: Callable[[], Awaitable[T]], /, *, attempts: int = 3, backoff: Duration = 1
    ) -> T: ...
    @overload
    async def atry_step(
        self, name: str, function: Callable[[], T], /, *, attempts: int = 3, backoff: Duration = 1
    ) -> T: ...
    async def atry_step(
        self, name: str, function: Callable[[], Any], /, *, attempts: int = 3, backoff: Duration = 1
    ) -> Any:
        """Like `try_step`. The function is called as by `astep`."""
        tries = Tries(self._pass, name, function, attempts, backoff)
        return await self._arun(Replay.step, name, functools.partial(function), tries)

    def sleep(self, name: str, duration: Duration | datetime) -> None:
        """Wait for a duration or until a time, without occupying a worker."""
        self._run(Replay.wait, waits.Sleep(name, duration))

    async def asleep(self, name: str, duration: Duration | datetime) -> None:
        """Like `sleep`, for coroutine functions."""
        await self._arun(Replay.wait, waits.Sleep(name, duration))

    def snooze(self, delay: Duration) -> None:
        """Run the handler again after a delay. This uses no attempt and stores no step, so it suits polling."""
        self._run(Replay.wait, waits.Snooze(delay))

    async def asnooze(self, delay: Duration) -> None:
        """Like `snooze`, for coroutine functions."""
        await self._arun(Replay.wait, waits.Snooze(delay))

    @overload
    def wait_for_event(self, name: str, value_type: type[T], *, timeout: Duration) -> T: ...
    @overload
    def wait_for_event(self, name: str, *, timeout: Duration) -> Any: ...
    def wait_for_event(self, name: str, value_type: Any = Any, *, timeout: Duration) -> Any:
        """Return the value that `send_event` sends, or raise `WaitTimeoutError`, which is a `TimeoutError`."""
        return self._run(Replay.wait, waits.Event(name, value_type, timeout))

    @overload
    async def await_for_event(self, name: str, value_type: type[T], *, timeout: Duration) -> T: ...
    @overload
    async def await_for_event(self, name: str, *, timeout: Duration) -> Any: ...
    async def await_for_event(self, name: str, value_type: Any = Any, *, timeout: Duration) -> Any:
        """Like `wait_for_event`, for coroutine functions."""
        return await self._arun(Replay.wait, waits.Event(name, value_type, timeout))

    @overload
    def wait_for_any(
        self, name: str, events: Mapping[str, type[V]], *, timeout: Duration | datetime
    ) -> AnyEvent[V]: ...
    @overload
    def wait_for_any(self, name: str, events: Collection[str], *, timeout: Duration | datetime) -> AnyEvent[Any]: ...
    def wait_for_any(self, name: str, events: Collection[str], *, timeout: Duration | datetime) -> Any:
        """Wait for the first of several events, or for the timeout, and store which it was.

        It consumes the winner. The other events stay open for later calls.

        Args:
            events: Up to 100 names, or a mapping from each name to the type of its value.
            timeout: A duration from the first time that the handler gets here, or a time.
        """
        return self._run(Replay.wait, AnyEventWait(self._open().events, name, events, timeout))

    @overload
    async def await_for_any(
        self, name: str, events: Mapping[str, type[V]], *, timeout: Duration | datetime
    ) -> AnyEvent[V]: ...
    @overload
    async def await_for_any(
        self, name: str, events: Collection[str], *, timeout: Duration | datetime
    ) -> AnyEvent[Any]: ...
    async def await_for_any(self, name: str, events: Collection[str], *, timeout: Duration | datetime) -> Any:
        """Like `wait_for_any`, for coroutine functions."""
        return await self._arun(Replay.wait, AnyEventWait(self._open().events, name, events, timeout))

    def children(
        self, name: str, jobs: ChildJobs[T], *, timeout: Duration | None = None, allow_incomplete: bool = False
    ) -> ChildGroup[T]:
        """Create jobs, and wait until all have ended. Each is identified by its key in a mapping, or its position.

        Raises:
            ChildrenFailedError: Not all children have completed. With `allow_incomplete`, the group is returned.
        """
        return cast(ChildGroup[T], self._run(Replay.wait, waits.Children(name, jobs, timeout, allow_incomplete)))

    async def achildren(
        self, name: str, jobs: ChildJobs[T], *, timeout: Duration | None = None, allow_incomplete: bool = False
    ) -> ChildGroup[T]:
        """Like `children`, for coroutine functions."""
        return cast(ChildGroup[T], await self._arun(Replay.wait, waits.Children(name, jobs, timeout, allow_incomplete)))

    def call(self, name: str, job: NewJob[T], *, timeout: Duration | None = None) -> T:
        """Run one child, and return its result or raise `JobFailedError`."""
        [child] = self.children(name, [job], timeout=timeout, allow_incomplete=True)
        return child.result

    async def acall(self, name: str, job: NewJob[T], *, timeout: Duration | None = None) -> T:
        """Like `call`, for coroutine functions."""
        [child] = [each async for each in await self.achildren(name, [job], timeout=timeout, allow_incomplete=True)]
        return child.result

    def all(self, functions: Iterable[Callable[[], T]], /, *, concurrency: int | None = None) -> list[T]:
        """Run up to 1,000 functions as branches, each on its own thread, and return their values in order.

        Branches can have steps and waits, with names of their own. This call ends only after all of them, and then
        raises the error of the first one in the list that has failed.

        Args:
            concurrency: The most branches at a time, including those that wait. Default: all.
        """
        return cast(list[T], self._run(Replay.all, functions, concurrency))

    async def aall(
        self, functions: Iterable[Callable[[], Awaitable[T]]], /, *, concurrency: int | None = None
    ) -> list[T]:
        """Like `all`, with a task for each branch. Unlike `gather`, it can join sleeps and events."""
        return cast(list[T], await self._arun(Replay.all, functions, concurrency))

    def changed(self, name: str) -> bool:
        """Return False in executions that began before this call was deployed, so that they can skip a new step.

        Call it before all steps and waits.
        """
        return cast(bool, self._run(Replay.changed, name))

    async def achanged(self, name: str) -> bool:
        """Like `changed`, for coroutine functions."""
        return cast(bool, await self._arun(Replay.changed, name))

    def retire(self, name: str | re.Pattern[str]) -> None:
        """Let open executions continue without a stored step that the handler no longer calls.

        Args:
            name: The step's name, or a compiled pattern that is searched in each name.
        """
        self._open().retire(name)
