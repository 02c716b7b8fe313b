"""The application: its connection, tasks, schedules and middleware."""

import inspect
import os
import weakref
from collections.abc import Callable, Coroutine, Iterable, Mapping, Sequence
from typing import Any, ParamSpec, TypeVar, Unpack, cast, overload

from . import _hooks, _open_writes
from ._creates import Creator
from ._handle import JobHandle
from ._options import RECURRENCES, ScheduleOptions, TaskOptions, checked_name, fields_of
from ._queues import Queues
from ._resources import Executions, Jobs
from ._send_buffer import SendBuffer
from ._submission import Submission
from ._task import AsyncTask, BaseTask, NewJob, Task, TaskDecorator
from ._threads import REQUESTS
from ._transport import Settings, Transport
from ._wire import Duration, Json, present, seconds
from ._worker.embedded import Worker
from ._worker.invocation import Middleware
from ._worker.manifest import Manifest

P = ParamSpec("P")
R = TypeVar("R")
M = TypeVar("M", bound=Middleware)
F = TypeVar("F", bound=Callable[[], object])

instances: "weakref.WeakSet[App]" = weakref.WeakSet()


class App:
    """A set of tasks, and a client for their cluster. It connects on first use, and is safe in threads and forks.

    Args:
        queue: The queue of tasks that name none. It also marks the application's schedules as its own.
        url: One or more nodes. Default: `SCHEDULED_DB_URL`, or else `http://localhost:8080`.
        api_key: Default: `SCHEDULED_DB_KEY`.
        namespace: Default: `SCHEDULED_DB_NAMESPACE`.
        timeout: The time limit of a request, including its retries.
        ca_file: A PEM file with the certificates to trust instead of the system's.
        outbox: Whether to write jobs to PostgreSQL, in the transaction of Django or of their `session`.
            `scheduled-db relay` sends them from there.
    """

    def __init__(
        self,
        queue: str = "default",
        *,
        url: str | Sequence[str] | None = None,
        api_key: str | None = None,
        namespace: str | None = None,
        timeout: Duration = 10,
        ca_file: str | os.PathLike[str] | None = None,
        outbox: bool = False,
    ) -> None:
        if not isinstance(outbox, bool):
            raise TypeError(f"outbox is {outbox!r}; expected True or False")
        if outbox:
            _hooks.framework.check_outbox()
        _open_writes.listen()
        self._has_outbox = outbox
        self.queue = checked_name("queue", queue)
        self.jobs = Jobs(self)
        self.executions = Executions(self)
        self.queues = Queues(self)
        self._url = url if url is None or isinstance(url, str) else ",".join(url)
        self._api_key = api_key
        self._namespace = namespace
        self._timeout = seconds("timeout", timeout)
        if self._timeout <= 0:
            raise ValueError(f"timeout is {timeout!r}; expected a positive duration")
        self._ca_file = os.fspath(ca_file) if ca_file else None
        self._send_buffers: dict[str | None, SendBuffer] = {}
        self._tasks: dict[str, BaseTask[..., Any]] = {}
        # Also has the external tasks.
        self._defined: dict[str, BaseTask[..., Any]] = {}
        self._queues: set[str] = set()
        self._schedules: dict[str, Json] = {}
        self._disabled: set[str] = set()
        self._middleware: list[Middleware] = []
        self._process_hooks: list[Callable[[], object]] = []
        self._workers: set[Worker] = set()
        instances.add(self)

    @property
    def _send_buffer(self) -> SendBuffer:
        test_url = _hooks.fixture.url if _hooks.fixture else None
        if test_url not in self._send_buffers:
            settings = Settings(test_url) if test_url else self._settings()
            self._send_buffers.setdefault(test_url, SendBuffer(Creator(Transport(settings))))
        return self._send_buffers[test_url]

    @property
    def _creator(self) -> Creator:
        return self._send_buffer.creator

    @property
    def _transport(self) -> Transport:
        return self._creator.transport

    def _settings(self) -> Settings:
        return Settings(
            (os.getenv("SCHEDULED_DB_URL") or "http://localhost:8080") if self._url is None else self._url,
            (os.getenv("SCHEDULED_DB_KEY", "") if self._api_key is None else self._api_key).strip(),
            self._namespace or os.getenv("SCHEDULED_DB_NAMESPACE") or "default",
            self._timeout,
            self._ca_file,
        )

    def _manifest(self) -> Manifest:
        idle = {self._schedules[job_id]["handler"] for job_id in self._disabled}
        idle -= {job["handler"] for job_id, job in self._schedules.items() if job_id not in self._disabled}
        schedules = {} if _hooks.fixture and not _hooks.fixture.run_schedules else self._schedules
        return Manifest(
            self.queue, sorted(self._queues), sorted(self._tasks.keys() - idle), schedules, sorted(self._disabled)
        )

    def _define(self, function: Callable[..., Any], name: str | None, fields: Json) -> BaseTask[..., Any]:
        if not callable(function):
            raise TypeError(f"the task is {function!r}; expected a function. To name it, use name=")
        is_async = inspect.iscoroutinefunction(function) or isinstance(function, AsyncTask)
        task: BaseTask[..., Any] = (AsyncTask if is_async else Task)(
            self, function, name, {"queue": self.queue} | fields
        )
        self._defined[task.name] = task
        _open_writes.listen()  # The modules of tasks may be the first to import SQLAlchemy.
        return task

    def _register(self, task: BaseTask[..., Any]) -> BaseTask[..., Any]:
        if task.name in self._tasks and not _is_reloaded(self._tasks[task.name].function, task.function):
            raise ValueError(f'two tasks have the name "{task.name}"; give one of them another with name=')
        self._tasks[task.name] = task
        self._queues.add(task.queue)
        if _hooks.fixture:  # The test is still importing its application.
            _hooks.fixture._capture_context()
        return task

    @overload
    def task(self, function: Callable[P, Coroutine[Any, Any, R]], /) -> AsyncTask[P, R]: ...  # type: ignore[overload-overlap]
    @overload
    def task(self, function: Callable[P, R], /) -> Task[P, R]: ...
    @overload
    def task(self, /, *, name: str | None = None, **options: Unpack[TaskOptions]) -> TaskDecorator: ...
    def task(self, function: Any = None, /, *, name: str | None = None, **options: Unpack[TaskOptions]) -> Any:
        """Make a function a task. Stored jobs refer to its `name`, which defaults to `module.function`."""
        fields = fields_of(options, TaskOptions)

        def decorate(function: Callable[..., Any]) -> BaseTask[..., Any]:
            return self._register(self._define(function, name, fields))

        return decorate if function is None else decorate(function)

    def external(self, name: str, **options: Unpack[TaskOptions]) -> TaskDecorator:
        """Declare the signature of a task that another program runs. This application's workers don't take it."""
        fields = fields_of(options, TaskOptions)
        return cast(TaskDecorator, lambda function: self._define(function, name, fields))

    def schedule(
        self,
        cron_expression: str | None = None,
        *,
        name: str | None = None,
        enabled: bool = True,
        **options: Unpack[ScheduleOptions],
    ) -> TaskDecorator:
        """Make a function a task with a recurring job, which workers store. Its `id` defaults to the task's name."""
        fields = fields_of(options, ScheduleOptions) | present(cron_expression=cron_expression)
        if callable(cron_expression) or sum(field in fields for field in RECURRENCES) != 1:
            raise TypeError(f"a schedule needs exactly one of {', '.join(RECURRENCES)}")
        defaults = {field: value for field, value in fields.items() if field in TaskOptions.__annotations__}

        def decorate(function: Any) -> BaseTask[..., Any]:
            is_task = isinstance(function, BaseTask) and name is None
            task: BaseTask[..., Any] = function if is_task else self._register(self._define(function, name, defaults))
            job = {"id": task.name} | task.using(**fields).job().fields
            if self._schedules.setdefault(job["id"], job) != job:
                raise ValueError(f'two schedules have the ID "{job["id"]}"; give one of them another with id=')
            self._queues.add(job["queue"])
            if not enabled:
                self._disabled.add(job["id"])
            return task

        return cast(TaskDecorator, decorate)

    def middleware(self, factory: M) -> M:
        """Run every handler inside the context manager that `factory(job)` returns. The first is the outermost."""
        if inspect.isgeneratorfunction(factory) or inspect.isasyncgenfunction(factory):
            raise TypeError(f"{factory.__name__} is a generator; add @contextmanager or @asynccontextmanager to it")
        self._middleware.append(factory)
        return factory

    def on_process_start(self, function: F) -> F:
        """Call a function or coroutine function once in each worker process, before its first job."""
        self._process_hooks.append(function)
        return function

    def enqueue_many(self, jobs: Iterable[NewJob[R]]) -> list[JobHandle[R]]:
        """Store jobs in batches, in their order. If some fail, the others stay, and a `BatchError` lists both."""
        return Submission(self, jobs).send().all()

    async def aenqueue_many(self, jobs: Iterable[NewJob[R]]) -> list[JobHandle[R]]:
        """Like `enqueue_many`, without blocking the event loop."""
        return (await Submission(self, jobs).asend()).all()

    def worker(
        self,
        *,
        queues: Sequence[str] = (),
        concurrency: int = 10,
        prefetch: int = 100,
        shutdown_timeout: Duration = 20,
        stop_timeout: Duration = 5,
    ) -> Worker:
        """Return a worker that runs in this process during a `with` or `async with` block.

        Args:
            queues: Default: the queues of all tasks.
            concurrency: The number of handlers that run at once.
            prefetch: The most leases to hold beyond the slots, up to 100, which speeds up a backlog of quick jobs.
                With 0, the worker leases jobs only for its free slots.
            shutdown_timeout: How long the end of the block waits before it stops the running handlers.
            stop_timeout: How long a stopped handler may continue before it is abandoned.
        """
        return Worker(
            self,
            queues,
            concurrency,
            seconds("shutdown_timeout", shutdown_timeout),
            seconds("stop_timeout", stop_timeout),
            prefetch,
        )

    def request(self, method: str, path: str, body: object = None, *, query: Mapping[str, object] | None = None) -> Any:
        """Call any route of the namespace, and return its JSON. A POST or PATCH that may have arrived isn't retried."""
        if not path.startswith("/"):
            raise ValueError(f"path is {path!r}; expected one such as '/queues/mail'")
        method = method.upper()
        return self._transport.send(method, path, body, query=query, repeatable=method not in ("POST", "PATCH"))

    async def arequest(
        self, method: str, path: str, body: object = None, *, query: Mapping[str, object] | None = None
    ) -> Any:
        """Like `request`, without blocking the event loop."""
        return await REQUESTS.run(lambda: self.request(method, path, body, query=query))


def _is_reloaded(old: Callable[..., Any], new: Callable[..., Any]) -> bool:
    return (old.__module__, old.__qualname__) == (new.__module__, new.__qualname__) and "<" not in new.__qualname__
