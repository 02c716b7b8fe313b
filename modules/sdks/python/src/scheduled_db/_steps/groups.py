"""The outcomes of children and predecessors."""

from collections.abc import AsyncIterator, Iterable, Iterator, Mapping
from typing import Any, Generic, TypeAlias, TypeVar, cast

from .._enqueued_job import read_result
from .._errors import JobFailure, ScheduledDbError
from .._task import NewJob
from .._threads import WORK
from .._wire import Json, route
from .handler_pass import HandlerPass

R = TypeVar("R", covariant=True)
T = TypeVar("T")
ChildJobs: TypeAlias = Mapping[Any, NewJob[T]] | Iterable[NewJob[T]]


class JobOutcome(Generic[R]):
    """How a child or a predecessor has ended. A predecessor's `key` is its ID."""

    def __init__(self, fields: Json, hint: Any, handler_pass: HandlerPass | None = None) -> None:
        self.job_id: str = fields["job_id"]
        self.key: str = fields.get("key") or self.job_id
        self.outcome: str = fields.get("outcome", "timeout")
        self.error: str | None = fields.get("error")
        self._fields = fields | {"outcome": self.outcome}
        self._hint = hint
        self._pass = handler_pass

    def __repr__(self) -> str:
        return f"<JobOutcome {self.key}: {self.outcome}>"

    @property
    def result(self) -> R:
        """The job's result. Reading it raises `JobFailedError` unless the job has completed."""
        try:
            return cast(R, read_result(self._fields, self._hint))
        except ScheduledDbError as error:
            if self._pass:
                self._pass.settled(error)
            raise


class ChildGroup(Generic[R]):
    """A group that has ended. `for` and `async for` read its children in the order of their creation."""

    def __init__(self, handler_pass: HandlerPass, entry: Json, hints: Mapping[str, Any]) -> None:
        self.total: int = entry.get("total", 0)
        self.completed: int = entry.get("completed", 0)
        self.failed: int = entry.get("failed", 0)
        self.timed_out: bool = entry.get("timed_out", False)
        self._pass = handler_pass
        self._entry = entry
        self._hints = hints

    def __repr__(self) -> str:
        return f"<ChildGroup {self._entry['name']}: {self.completed} of {self.total} completed>"

    def raise_if_incomplete(self) -> None:
        """Raise `ChildrenFailedError` with the first causes, unless all children have completed."""
        if self.completed < self.total:
            causes = "; ".join(
                f'"{each["key"]}" {each.get("outcome", "open")}' + (f" ({each['error']})" if "error" in each else "")
                for each in self._entry.get("failures", ())
            )
            message = (
                f'{self.total - self.completed} of {self.total} children in the group "{self._entry["name"]}" '
                f"did not complete{' before its timeout' if self.timed_out else ''}"
            )
            raise self._pass.settled(ChildrenFailedError(f"{message}: {causes}" if causes else message, self))

    def results(self) -> list[R]:
        """Return all results, after `raise_if_incomplete`."""
        self.raise_if_incomplete()
        return [child.result for child in self]

    async def aresults(self) -> list[R]:
        """Like `results`, without blocking the event loop."""
        self.raise_if_incomplete()
        return [child.result async for child in self]

    def __iter__(self) -> Iterator[JobOutcome[R]]:
        cursor = None
        while True:
            children, cursor = self._page(cursor)
            yield from children
            if not cursor:
                return

    async def __aiter__(self) -> AsyncIterator[JobOutcome[R]]:
        cursor = None
        while True:
            with self._pass.busy(is_read=True):
                children, cursor = await WORK.run(self._page, cursor)
            self._pass.touch()
            for child in children:
                yield child
            if not cursor:
                return

    def _page(self, cursor: str | None) -> tuple[list[JobOutcome[R]], str | None]:
        lease, name = self._pass.lease, self._entry["name"]
        path = route("leases", lease.token, "children")
        query = {"name": name, "use": self._entry.get("use"), "cursor": cursor, "limit": 500}
        with self._pass.requesting(f'reading the group "{name}"'):
            page = lease.persist(lambda: lease.transport.send("GET", path, query=query, namespaced=False))
        # A pass can list other jobs than the one that created the group.
        usual = next(iter(self._hints.values()), Any)
        children = [JobOutcome[R](each, self._hints.get(each["key"], usual), self._pass) for each in page["children"]]
        return children, page.get("next_cursor")


class ChildrenFailedError(JobFailure, ScheduledDbError):
    """Not all children of a group have completed. Unless the handler catches it, the execution fails without a retry.

    Attributes:
        group: The group, with the outcome of each child.
    """

    def __init__(self, message: str, group: ChildGroup[Any]) -> None:
        super().__init__(message, final=True)
        self.group = group
