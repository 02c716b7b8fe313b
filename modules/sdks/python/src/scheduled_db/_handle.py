"""The handle of an enqueued job. Errors and options refer to it, so its requests are in `_enqueued_job`."""

from typing import Generic, Protocol, TypeVar

from ._wire import Duration

R = TypeVar("R", covariant=True)


class JobReference(Protocol[R]):
    """The operations that a `JobHandle` delegates."""

    handler: str | None

    def describe(self) -> str: ...

    @property
    def id(self) -> str: ...

    @property
    def duplicate(self) -> bool: ...

    @property
    def known_duplicate(self) -> bool | None:
        """Like `duplicate`, but None if the outbox leaves that unknown."""

    def result(self, timeout: Duration | None) -> R: ...

    async def aresult(self, timeout: Duration | None) -> R: ...

    def cancel(self, reason: str | None) -> bool: ...

    def send_event(self, name: str, value: object, event_id: str | None) -> bool: ...

    async def acancel(self, reason: str | None) -> bool: ...

    async def asend_event(self, name: str, value: object, event_id: str | None) -> bool: ...


class JobHandle(Generic[R]):
    """Refers to a job. Any process can recreate it with `task.handle(id)`."""

    def __init__(self, job: JobReference[R]) -> None:
        self._job = job

    def __repr__(self) -> str:
        return f"<JobHandle {self._job.describe()}>"

    @property
    def id(self) -> str:
        """The job's ID. With a `unique_key`, it is known only after the commit."""
        return self._job.id

    @property
    def duplicate(self) -> bool:
        """Whether an earlier job holds the `unique_key`. The handle then refers to that job."""
        return self._job.duplicate

    def result(self, timeout: Duration | None = None) -> R:
        """Wait until the job has ended, including its retries, and return its result. The wait outlasts outages.

        Raises:
            JobFailedError: The job didn't complete.
            WaitTimeoutError: The timeout has passed. The job isn't cancelled.
            ResultTooLargeError: The result exceeded 64 KB.
        """
        return self._job.result(timeout)

    async def aresult(self, timeout: Duration | None = None) -> R:
        """Like `result`, without blocking the event loop."""
        return await self._job.aresult(timeout)

    def cancel(self, reason: str | None = None) -> bool:
        """Cancel the job, and stop its handler. Return False if it has already ended in another way, or is gone.

        With the outbox, this writes a row, and returns True.
        """
        return self._job.cancel(reason)

    async def acancel(self, reason: str | None = None) -> bool:
        """Like `cancel`, without blocking the event loop."""
        return await self._job.acancel(reason)

    def send_event(self, name: str, value: object = None, *, id: str | None = None) -> bool:
        """Send the value for the handler's `wait_for_event`, and return False if that has changed nothing.

        Args:
            id: Lets several events of one name queue up, and makes each safe to send again. Without it, only the
                name's first value counts.
        """
        return self._job.send_event(name, value, id)

    async def asend_event(self, name: str, value: object = None, *, id: str | None = None) -> bool:
        """Like `send_event`, without blocking the event loop."""
        return await self._job.asend_event(name, value, id)
