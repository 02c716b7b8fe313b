"""The running job, as its handler sees it."""

import functools
import threading
from collections.abc import Awaitable, Callable, Collection, Mapping
from contextvars import ContextVar
from datetime import datetime
from typing import TYPE_CHECKING, Any, ParamSpec, TypeVar, cast, overload

from ._errors import StopReason
from ._lease import Lease
from ._steps import waits
from ._steps.any_event import AnyEvent, AnyEventWait
from ._steps.async_steps import AsyncSteps
from ._steps.calls import running_step
from ._steps.groups import ChildGroup, ChildJobs, JobOutcome
from ._steps.handler_pass import HandlerPass
from ._steps.sync_steps import SyncSteps
from ._steps.tries import Tries
from ._task import NewJob
from ._threads import WORK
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
        self._pass: HandlerPass | None = None
        self._async_steps: AsyncSteps | None = None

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
        """Whether a failure would now be final. If it is true in an `except` block, raising that error is final."""
        return self._open_pass().read_is_last_attempt()

    @property
    def idempotency_key(self) -> str:
        """A key for another service. It is the same in all tries of the running step, or else of the execution."""
        step = running_step.get()
        return self._open_pass().idempotency_key(step.identity if step else "")

    @property
    def stopped(self) -> StopReason | None:
        """Why the handler should stop, or None."""
        return self._lease.stop_reason

    @property
    def suspended(self) -> bool:
        """Whether the handler is ending at a wait. This is for `finally` blocks and middleware."""
        return bool(self._pass and self._pass.suspension)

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
        self._open_pass().refuse_transaction("save_checkpoint")
        with self._lease.shielded():
            self._lease.report({"action": "heartbeat", "checkpoint": data})
            self.checkpoint = data

    async def asave_checkpoint(self, value: object) -> None:
        """Like `save_checkpoint`, without blocking the event loop."""
        await WORK.run(self.save_checkpoint, value)

    def _open_pass(self) -> HandlerPass:
        with self._lock:
            self._pass = self._pass or HandlerPass(self._lease)
            return self._pass

    @property
    def _sync(self) -> SyncSteps:
        return SyncSteps(self._open_pass())

    @property
    def _async(self) -> AsyncSteps:
        if not self._async_steps:
            raise self._open_pass().reject("astep and asynchronous waits need a task that is a coroutine function")
        return self._async_steps

    def step(self, name: str, function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
        """Call a function unless the step has a stored value. Its return type hint converts the value."""
        return cast(T, self._sync.step(name, functools.partial(function, *args, **kwargs)))

    @overload
    async def astep(
        self, name: str, function: Callable[P, Awaitable[T]], /, *args: P.args, **kwargs: P.kwargs
    ) -> T: ...
    @overload
    async def astep(self, name: str, function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T: ...
    async def astep(self, name: str, function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        """Like `step`. The function is called on the event loop, and its result is awaited if it is awaitable."""
        return await self._async.step(name, functools.partial(function, *args, **kwargs))

    def try_step(self, name: str, function: Callable[[], T], /, *, attempts: int = 3, backoff: Duration = 1) -> T:
        """Run a step with its own retries, and raise `StepFailedError` once its last failure is stored.

        Args:
            function: Takes no arguments; use `functools.partial`. All tries have the same `idempotency_key`.
            attempts: From 1 to 100. A final `JobFailure` ends the tries at once.
            backoff: The first delay, which doubles up to an hour. A failure's `retry_after` replaces it.
        """
        tries = Tries(self._open_pass(), name, function, attempts, backoff)
        return cast(T, self._sync.try_step(name, functools.partial(function), tries))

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
        tries = Tries(self._open_pass(), name, function, attempts, backoff)
        return await self._async.try_step(name, functools.partial(function), tries)

    def sleep(self, name: str, duration: Duration | datetime) -> None:
        """Wait for a duration or until a time, without occupying a worker."""
        self._sync.wait(waits.Sleep(name, duration))

    async def asleep(self, name: str, duration: Duration | datetime) -> None:
        """Like `sleep`, for coroutine functions."""
        await self._async.wait(waits.Sleep(name, duration))

    def snooze(self, delay: Duration) -> None:
        """Run the handler again after a delay. This uses no attempt and stores no step, so it suits polling."""
        self._sync.wait(waits.Snooze(delay))

    async def asnooze(self, delay: Duration) -> None:
        """Like `snooze`, for coroutine functions."""
        await self._async.wait(waits.Snooze(delay))

    @overload
    def wait_for_event(self, name: str, value_type: type[T], *, timeout: Duration) -> T: ...
    @overload
    def wait_for_event(self, name: str, *, timeout: Duration) -> Any: ...
    def wait_for_event(self, name: str, value_type: Any = Any, *, timeout: Duration) -> Any:
        """Return the value that `send_event` sends, or raise `WaitTimeoutError`, which is a `TimeoutError`."""
        return self._sync.wait(waits.Event(name, value_type, timeout))

    @overload
    async def await_for_event(self, name: str, value_type: type[T], *, timeout: Duration) -> T: ...
    @overload
    async def await_for_event(self, name: str, *, timeout: Duration) -> Any: ...
    async def await_for_event(self, name: str, value_type: Any = Any, *, timeout: Duration) -> Any:
        """Like `wait_for_event`, for coroutine functions."""
        return await self._async.wait(waits.Event(name, value_type, timeout))

    @overload
    def wait_for_any(
        self, name: str, events: Mapping[str, type[V]], *, timeout: Duration | datetime
    ) -> AnyEvent[V]: ...
    @overload
    def wait_for_any(self, name: str, events: Collection[str], *, timeout: Duration | datetime) -> AnyEvent[Any]: ...
    def wait_for_any(self, name: str, events: Collection[str], *, timeout: Duration | datetime) -> Any:
        """Wait for the first of several events, or for the timeout, and store which it was.

        The events stay open for later calls, and one that has arrived wins again.

        Args:
            events: Up to 100 names, or a mapping from each name to the type of its value.
            timeout: A duration from the first time that the handler gets here, or a time.
        """
        return self._sync.wait(AnyEventWait(self._open_pass(), name, events, timeout))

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
        return await self._async.wait(AnyEventWait(self._open_pass(), name, events, timeout))

    def children(self, name: str, jobs: ChildJobs[T], *, timeout: Duration | None = None) -> ChildGroup[T]:
        """Create jobs, and wait until all have ended. Each is identified by its key in a mapping, or its position."""
        return cast(ChildGroup[T], self._sync.wait(waits.Children(name, jobs, timeout)))

    async def achildren(self, name: str, jobs: ChildJobs[T], *, timeout: Duration | None = None) -> ChildGroup[T]:
        """Like `children`, for coroutine functions."""
        return cast(ChildGroup[T], await self._async.wait(waits.Children(name, jobs, timeout)))

    def call(self, name: str, job: NewJob[T], *, timeout: Duration | None = None) -> T:
        """Run one child, and return its result or raise `JobFailedError`."""
        [child] = self.children(name, [job], timeout=timeout)
        return child.result

    async def acall(self, name: str, job: NewJob[T], *, timeout: Duration | None = None) -> T:
        """Like `call`, for coroutine functions."""
        [child] = [each async for each in await self.achildren(name, [job], timeout=timeout)]
        return child.result
