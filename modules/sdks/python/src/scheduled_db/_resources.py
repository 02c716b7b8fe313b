"""The operations on stored jobs and executions. Responses are the API's JSON objects."""

import time
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Literal, TypeVar, cast

from . import _hooks, _open_writes
from ._client import Client
from ._clock import monotonic
from ._creates import id_key
from ._errors import WaitTimeoutError
from ._handle import JobHandle
from ._logs import warn_once
from ._outbox.job import job_by_id
from ._outbox.writer import Cancellation, database_for
from ._submission import Submission
from ._task import NewJob
from ._transport import WAIT_SECONDS
from ._values import encode
from ._wire import Duration, Json, present, route, seconds

R = TypeVar("R")


class Resource:
    def __init__(self, app: Client) -> None:
        self._app = app

    def _send(
        self, method: str, path: str, body: Json | None = None, *, once: bool = False, missing_code: str | None = None
    ) -> Json:
        _hooks.framework.flush_test_commits()
        transport = self._app._transport
        headers = present(traceparent=_hooks.traceparent() or None)
        if once:
            headers["Idempotency-Key"] = transport.retry_key()
        return cast(Json, transport.send(method, path, body, headers=headers, missing_code=missing_code))

    def _pages(self, name: str, query: Mapping[str, object]) -> Iterator[Json]:
        _hooks.framework.flush_test_commits()
        while True:
            page = self._app._transport.send("GET", route(name), query=query)
            yield from page[name]
            if not page.get("next_cursor"):
                return
            query = {**query, "cursor": page["next_cursor"]}

    def _send_event(self, path: str, name: str, value: object, event_id: str | None) -> bool:
        _open_writes.listen()
        if _hooks.framework.in_transaction() or _open_writes.exist():
            warn_once(
                "An event was sent inside a transaction, so a rollback doesn't undo it; send it after the commit, "
                "or from a job that the transaction enqueues"
            )
        body = {"name": name, "value": encode(value, type(value), f'the value of the event "{name}"')}
        return bool(self._send("POST", f"{path}/events", body | present(id=event_id))["applied"])


class Jobs(Resource):
    """`app.jobs`. Only `create` and `put` wait for a transaction's commit, and with the outbox, `cancel`."""

    def _route(self, job_id: str, *action: str) -> str:
        """Return a job's path, once the operations that this process has committed for it are sent."""
        self._app._send_buffer.wait_behind([id_key(job_id)])
        return route("jobs", job_id, *action)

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
        return self._send("GET", self._route(job_id))

    def list(self, **filters: object) -> Iterator[Json]:
        """Iterate over all pages of the jobs that match filters such as `queue="mail"`."""
        return self._pages("jobs", filters)

    def update(self, job_id: str, **fields: object) -> Json:
        """Change some fields. None resets a field."""
        return self._send("PATCH", self._route(job_id), fields, once=True)

    def delete(self, job_id: str) -> None:
        """Delete a job with its history."""
        self._send("DELETE", self._route(job_id), missing_code="job_not_found")

    def cancel(self, job_id: str, reason: str | None = None, *, session: object = None) -> Json:
        """Cancel a job and its open executions.

        With the outbox, this writes a row in the transaction of Django or of the SQLAlchemy `session`. The row has no
        reason, a missing job is no error, and the result has only the `id`.
        """
        if not self._app._has_outbox:
            if session is not None:
                raise TypeError("cancel accepts a session only with App(outbox=True); call it after the commit instead")
            return self._cancel_directly(job_id, reason)
        Cancellation(self._app, database_for(session), job_id).write()
        return {"id": job_id}

    def _cancel_directly(self, job_id: str, reason: str | None) -> Json:
        return self._send("POST", self._route(job_id, "cancel"), present(reason=reason))

    def pause(self, job_id: str, reason: str | None = None) -> Json:
        """Start no executions or retries until the job is resumed."""
        return self._send("POST", self._route(job_id, "pause"), present(reason=reason))

    def resume(self, job_id: str, *, misfire_policy: Literal["fire_all", "fire_last", "skip"] | None = None) -> Json:
        """End a pause, or restart a cancelled recurring job.

        `misfire_policy` decides which scheduled times of the pause still run. The default is the job's policy.
        """
        return self._send("POST", self._route(job_id, "resume"), present(misfire_policy=misfire_policy))

    def acknowledge(self, job_id: str) -> Json:
        """End the failure of a recurring or manual job that someone has handled by hand, and resolve its alert."""
        return self._send("POST", self._route(job_id, "acknowledge"), {})

    def trigger(self, job_id: str) -> str:
        """Run a job now, and return the execution's ID."""
        return str(self._send("POST", self._route(job_id, "trigger"), {}, once=True)["execution_id"])

    def send_event(self, job_id: str, name: str, value: object = None, *, id: str | None = None) -> bool:
        """Send an event to a one-time job, like `JobHandle.send_event`."""
        return job_by_id(self._app, {"id": job_id}, None, Any).send_event(name, value, id)

    def _send_event_directly(self, job_id: str, name: str, value: object, event_id: str | None) -> bool:
        return self._send_event(self._route(job_id), name, value, event_id)


class Executions(Resource):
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
        deadline = monotonic() + seconds("timeout", timeout)
        while True:
            wait = max(0, min(WAIT_SECONDS, deadline - monotonic()))
            query = {"wait": f"{int(wait * 1000)}ms"}
            execution: Json = self._app._transport.send(
                "GET", route("executions", execution_id), query=query, wait=wait
            )
            if "outcome" in execution:
                return execution
            if monotonic() >= deadline:
                raise WaitTimeoutError(f'the execution "{execution_id}" has no outcome yet, and may still run')
            time.sleep(0.1)  # A node that is stopping responds at once.

    def cancel(self, execution_id: str, reason: str | None = None) -> Json:
        """Cancel one execution, and keep its job's schedule."""
        return self._send("POST", route("executions", execution_id, "cancel"), present(reason=reason))

    def redeliver(self, execution_id: str, *, restart: bool = False, failed_children: bool = False) -> Json:
        """Run a finished execution again. An unsuccessful one keeps its steps, unless you `restart` it."""
        body = present(restart=restart or None, failed_children=failed_children or None)
        return self._send("POST", route("executions", execution_id, "redeliver"), body, once=True)

    def send_event(self, execution_id: str, name: str, value: object = None, *, id: str | None = None) -> bool:
        """Send an event to an execution, like `JobHandle.send_event`."""
        return self._send_event(route("executions", execution_id), name, value, id)
