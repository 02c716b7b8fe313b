"""The operations on stored jobs and executions. Responses are the API's JSON objects."""

import functools
import itertools
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, TypeVar, cast

from . import _hooks
from ._client import Client
from ._creates import Create
from ._enqueued_job import EnqueuedJob
from ._errors import BatchError, WaitTimeoutError
from ._handle import JobHandle
from ._options import checked_name
from ._task import NewJob
from ._threads import REQUESTS
from ._transport import WAIT_SECONDS
from ._values import encode
from ._wire import Duration, Json, present, route, seconds

R = TypeVar("R")


class Submission:
    """The jobs of one call. Those in a transaction are left to its commit."""

    def __init__(self, app: Client, jobs: Iterable[NewJob[Any] | Mapping[str, Any]], put_id: str | None = None) -> None:
        self._creator = app._creator
        self._immediate: list[Create] = []
        own = {} if put_id is None else {"id": checked_name("id", put_id)}
        pairs = [(job, Create(app._transport, job.fields | own, replaces=bool(own))) for job in map(new_job, jobs)]
        self._handles = {
            create: JobHandle[Any](EnqueuedJob(app, create, create.handler, job.result_hint)) for job, create in pairs
        }
        self._pairs = pairs
        self._unchecked = self._creator.dry_runs.needed(
            job.fields | own for job, _ in pairs if job.session is not None or _hooks.framework.in_transaction()
        )

    def _divide(self) -> None:
        for session, group in itertools.groupby(self._pairs, lambda pair: pair[0].session):
            creates = [create for _, create in group]
            if not self._defer(session, creates):
                self._immediate += creates

    def _defer(self, session: object, creates: list[Create]) -> bool:
        send = functools.partial(self._creator.send_committed, creates)
        if session is not None:
            from . import _sqlalchemy

            return _sqlalchemy.defer(session, send)
        if _hooks.framework.in_transaction():
            _hooks.framework.after_commit(send)
            return True
        _hooks.framework.flush_test_commits()
        return False

    def send(self) -> "Submission":
        self._creator.dry_runs.run(self._unchecked)
        self._divide()
        self._creator.send(self._immediate)
        return self

    async def asend(self) -> "Submission":
        if self._unchecked:
            await REQUESTS.run(self._creator.dry_runs.run, self._unchecked)
        self._divide()
        if self._immediate:
            await self._creator.asend(self._immediate)
        return self

    def one(self) -> JobHandle[Any]:
        [(create, handle)] = self._handles.items()
        if create.error:
            raise create.error
        return handle

    def all(self) -> list[JobHandle[Any]]:
        if errors := [create.error for create in self._handles if create.error]:
            results = [create.error or handle for create, handle in self._handles.items()]
            message = f"{len(errors)} of {len(results)} jobs were not enqueued; the first error: {errors[0]}"
            raise BatchError(message, results) from errors[0]
        return list(self._handles.values())


def new_job(job: NewJob[R] | Mapping[str, Any]) -> NewJob[R]:
    if not isinstance(job, NewJob | Mapping):
        raise TypeError(f"a job is {job!r}; expected the result of task.job(...)")
    return job if isinstance(job, NewJob) else NewJob(dict(job))


class _Resource:
    def __init__(self, app: Client) -> None:
        self._app = app

    def _send(self, method: str, path: str, body: Json | None = None, *, once: bool = False) -> Json:
        _hooks.framework.flush_test_commits()
        transport = self._app._transport
        headers = present(traceparent=_hooks.traceparent() or None)
        if once:
            headers["Idempotency-Key"] = transport.retry_key()
        return cast(Json, transport.send(method, path, body, headers=headers))

    def _pages(self, name: str, query: Mapping[str, object]) -> Iterator[Json]:
        _hooks.framework.flush_test_commits()
        while True:
            page = self._app._transport.send("GET", route(name), query=query)
            yield from page[name]
            if not page.get("next_cursor"):
                return
            query = {**query, "cursor": page["next_cursor"]}

    def _send_event(self, path: str, name: str, value: object) -> bool:
        body = {"name": name, "value": encode(value, type(value), f'the value of the event "{name}"')}
        return bool(self._send("POST", f"{path}/events", body)["applied"])


class Jobs(_Resource):
    """`app.jobs`. Only `create` and `put` wait for a transaction's commit."""

    def create(self, job: NewJob[R] | Mapping[str, Any]) -> JobHandle[R]:
        """Store a task's job, or any job given by its fields, such as a webhook."""
        return Submission(self._app, [job]).send().one()

    async def acreate(self, job: NewJob[R] | Mapping[str, Any]) -> JobHandle[R]:
        """Like `create`, without blocking the event loop."""
        return (await Submission(self._app, [job]).asend()).one()

    def put(self, job_id: str, job: NewJob[R] | Mapping[str, Any]) -> JobHandle[R]:
        """Create or replace a job. With a `delay`, repeated calls debounce it."""
        return Submission(self._app, [job], job_id).send().one()

    async def aput(self, job_id: str, job: NewJob[R] | Mapping[str, Any]) -> JobHandle[R]:
        """Like `put`, without blocking the event loop."""
        return (await Submission(self._app, [job], job_id).asend()).one()

    def get(self, job_id: str) -> Json:
        """Return a job, or raise an `ApiError` with the status 404."""
        return self._send("GET", route("jobs", job_id))

    def list(self, **filters: object) -> Iterator[Json]:
        """Iterate over all pages of the jobs that match filters such as `queue="mail"`."""
        return self._pages("jobs", filters)

    def update(self, job_id: str, **fields: object) -> Json:
        """Change some fields. None resets a field."""
        return self._send("PATCH", route("jobs", job_id), fields, once=True)

    def delete(self, job_id: str) -> None:
        """Delete a job with its history."""
        self._send("DELETE", route("jobs", job_id))

    def cancel(self, job_id: str, reason: str | None = None) -> Json:
        """Cancel a job and its open executions."""
        return self._send("POST", route("jobs", job_id, "cancel"), present(reason=reason))

    def pause(self, job_id: str, reason: str | None = None) -> Json:
        """Start no executions until the job is resumed."""
        return self._send("POST", route("jobs", job_id, "pause"), present(reason=reason))

    def resume(self, job_id: str) -> Json:
        """End a pause."""
        return self._send("POST", route("jobs", job_id, "resume"), {})

    def trigger(self, job_id: str) -> str:
        """Run a job now, and return the execution's ID."""
        return str(self._send("POST", route("jobs", job_id, "trigger"), {}, once=True)["webhook_id"])

    def send_event(self, job_id: str, name: str, value: object = None) -> bool:
        """Send an event to a one-time job. Return False if the name already has a value."""
        return self._send_event(route("jobs", job_id), name, value)


class Executions(_Resource):
    """`app.executions`."""

    def get(self, execution_id: str) -> Json:
        """Return an execution with its attempts."""
        return self._send("GET", route("executions", execution_id))

    def list(self, **filters: object) -> Iterator[Json]:
        """Iterate over all pages of the executions that match filters such as `status="failed"`."""
        return self._pages("executions", filters)

    def steps(self, execution_id: str) -> Sequence[Json]:
        """Return the stored steps and waits."""
        return list(self._send("GET", route("executions", execution_id, "steps"))["steps"])

    def wait(self, execution_id: str, timeout: Duration) -> Json:
        """Return an execution once it has an `outcome`, or raise `WaitTimeoutError`."""
        deadline = time.monotonic() + seconds("timeout", timeout)
        while True:
            wait = max(0, min(WAIT_SECONDS, deadline - time.monotonic()))
            query = {"wait": f"{int(wait * 1000)}ms"}
            execution: Json = self._app._transport.send(
                "GET", route("executions", execution_id), query=query, wait=wait
            )
            if "outcome" in execution:
                return execution
            if time.monotonic() >= deadline:
                raise WaitTimeoutError(f'the execution "{execution_id}" has no outcome yet, and may still run')
            time.sleep(0.1)  # A node that is stopping responds at once.

    def cancel(self, execution_id: str, reason: str | None = None) -> Json:
        """Cancel one execution, and keep its job's schedule."""
        return self._send("POST", route("executions", execution_id, "cancel"), present(reason=reason))

    def redeliver(self, execution_id: str, *, restart: bool = False, failed_children: bool = False) -> Json:
        """Run a finished execution again. An unsuccessful one keeps its steps, unless you `restart` it."""
        body = present(restart=restart or None, failed_children=failed_children or None)
        return self._send("POST", route("executions", execution_id, "redeliver"), body, once=True)

    def send_event(self, execution_id: str, name: str, value: object = None) -> bool:
        """Send an event to an execution. Return False if the name already has a value."""
        return self._send_event(route("executions", execution_id), name, value)
