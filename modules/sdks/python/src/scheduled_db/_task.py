"""Typed tasks, and the jobs that they describe."""

import copy
import functools
import inspect
import sys
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Generic, ParamSpec, Protocol, Self, TypeVar, Unpack, cast, overload

from ._client import Client, JobControl
from ._defaults_label import DefaultedFields
from ._errors import ConversionError
from ._handle import JobHandle
from ._options import RECURRENCES, JobOptions, checked_name, fields_of, merged
from ._outbox.job import job_by_id
from ._parameters import Parameters
from ._wire import Json, dumps

P = ParamSpec("P")
R = TypeVar("R", covariant=True)
T = TypeVar("T")
MAX_VALUE_BYTES = 256 << 10


@dataclass(frozen=True)
class NewJob(Generic[R]):
    """A job that hasn't been sent, from `task.job(...)`. `fields` has its form in the API."""

    fields: Json
    result_hint: Any = Any
    session: object = None


class JobStore(JobControl, Protocol):
    """The operations of `app.jobs` that a task and its handles use."""

    def create(self, job: NewJob[T]) -> JobHandle[T]: ...

    async def acreate(self, job: NewJob[T]) -> JobHandle[T]: ...


class TaskApp(Client, Protocol):
    """The part of an `App` that its tasks and their steps use."""

    _tasks: "dict[str, BaseTask[..., Any]]"
    _defined: "dict[str, BaseTask[..., Any]]"

    @property
    def jobs(self) -> JobStore: ...


class BaseTask(Generic[P, R]):
    """What synchronous and asynchronous tasks have in common."""

    def __init__(self, app: TaskApp, function: Callable[..., Any], name: str | None, fields: Json) -> None:
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise TypeError(f"{function.__name__} is a generator; expected a function that returns its result")
        functools.update_wrapper(cast(Any, self), function, updated=())
        self.name = checked_name("the task's name", name or _default_name(function))
        self.function = function
        self._app = app
        self._fields = fields
        self._parameters = Parameters(self.name, function)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.name}>"

    @property
    def queue(self) -> str:
        """The queue of the task's jobs."""
        return str(self._fields["queue"])

    def using(self, **options: Unpack[JobOptions]) -> Self:
        """Return a copy with further options. `retry` and `labels` are merged with the task's."""
        task = copy.copy(self)
        task._fields = merged(self._fields, fields_of(options, JobOptions))
        return task

    def job(self, /, *args: P.args, **kwargs: P.kwargs) -> NewJob[R]:
        """Check the arguments, and describe a job for `enqueue_many`, `jobs.put` or `children`."""
        defaulted = DefaultedFields()
        payload = self._parameters.payload(args, kwargs, defaulted, is_own=self.name in self._app._tasks)
        if (size := len(dumps(payload))) > MAX_VALUE_BYTES:
            raise ConversionError(
                f"{self.name}: the arguments have {size} bytes as JSON; the limit is {MAX_VALUE_BYTES}"
            )
        fields = self._fields | {"handler": self.name, "payload": payload}
        if fields.keys().isdisjoint(("delay", "timestamp", "after", *RECURRENCES)):
            fields["delay"] = "0s"
        if "unique_key" in fields:
            # The server's keys apply to the whole namespace, where two tasks would drop each other's jobs.
            fields["unique_key"] = f"{self.queue}/{self.name}/{fields['unique_key']}"
        session = fields.pop("session", None)
        return NewJob(defaulted.labeled(fields), self._parameters.result, session)

    def enqueue(self, /, *args: P.args, **kwargs: P.kwargs) -> JobHandle[R]:
        """Store a job. In a transaction of Django or of the `session`, it is sent after the commit.

        Raises:
            ConversionError: An argument is missing or unknown, or doesn't match its type hint.
        """
        return self._app.jobs.create(self.job(*args, **kwargs))

    async def aenqueue(self, /, *args: P.args, **kwargs: P.kwargs) -> JobHandle[R]:
        """Like `enqueue`, without blocking the event loop. Concurrent calls share a request."""
        return await self._app.jobs.acreate(self.job(*args, **kwargs))

    def handle(self, job_id: str) -> JobHandle[R]:
        """Return the handle of a job that was enqueued earlier."""
        session = self._fields.get("session")
        return JobHandle(job_by_id(self._app, {"id": job_id}, self.name, self._parameters.result, session))


class Task(BaseTask[P, R]):
    """A function that workers can run. Calling the task is an ordinary call of the function."""

    def __call__(self, /, *args: P.args, **kwargs: P.kwargs) -> R:
        return cast(R, self.function(*args, **kwargs))


class AsyncTask(BaseTask[P, R]):
    """A coroutine function that workers can run. Calling the task is an ordinary call of the function."""

    async def __call__(self, /, *args: P.args, **kwargs: P.kwargs) -> R:
        return cast(R, await self.function(*args, **kwargs))


class TaskDecorator(Protocol):
    @overload
    def __call__(self, function: Callable[P, Coroutine[Any, Any, T]], /) -> AsyncTask[P, T]: ...  # type: ignore[overload-overlap]
    @overload
    def __call__(self, function: Callable[P, T], /) -> Task[P, T]: ...


def _default_name(function: Callable[..., Any]) -> str:
    module = function.__module__
    if module in ("__main__", "__mp_main__"):
        # A script must use the name that its tasks have when a worker imports it.
        main = sys.modules[module]
        module = main.__spec__.name if main.__spec__ else Path(getattr(main, "__file__", module)).stem
    return f"{module}.{function.__name__}"
