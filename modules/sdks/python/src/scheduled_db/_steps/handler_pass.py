"""The state of one pass of a handler through its steps, and the requests that store its work.

A handler can catch anything, so a suspension or a misuse is recorded here before it is raised. From then on, no step
starts, and the record decides the outcome.
"""

import hashlib
import threading
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from typing import NoReturn, TypeVar

from .. import _hooks
from .._errors import ApiError, JobFailure, JobStopped, JobSuspension
from .._lease import Lease
from .._logs import warn_once
from .._wire import Json, dumps, present, seconds
from .calls import Branch, Call, State, running_branch, waits_of
from .history import History
from .journal import Journal, Key
from .runtime import Runtime

E = TypeVar("E", bound=BaseException)
T = TypeVar("T")
_MAX_CONCURRENT_REPORTS = 32
# A pass stops waiting this long before the work timeout, while it can still store that.
_TIMEOUT_MARGIN_SECONDS = 5


class HandlerPass:
    def __init__(self, lease: Lease, runtime: Runtime, proof: Collection[Key]) -> None:
        self.lease, self.runtime = lease, runtime
        self.journal = Journal(lease.granted)
        self.history = History(self.journal, proof)
        self.root = Branch(owner=runtime.owner)
        # The branches that are running, and their pending calls. Nested steps aren't among those.
        self.branches: dict[Branch, None] = {self.root: None}
        self.pending: dict[Call, None] = {}
        self.has_concurrency = False
        # The calls that were waiting when the pass ended, and whether the next pass must begin at once.
        self.suspension: list[Call] | None = None
        self.is_woken = False
        # The call whose error has ended the pass, and is retried by the job's policy.
        self.retry: Call | None = None
        self.fatal: BaseException | None = None
        self.is_probing = self.has_hung_try = self.has_ended = False
        # Errors that every retry would get again, so that they are final unless the handler catches them.
        self.settled_errors: list[BaseException] = []
        self.interrupted_step: str | None = None
        self.work_timeout = seconds("work_timeout", lease.granted["work_timeout"])
        self.margin = min(_TIMEOUT_MARGIN_SECONDS, self.work_timeout / 4)
        self.deadline = runtime.started_at + self.work_timeout - self.margin
        self.requests = 0
        # The requests among those that read the results of a group.
        self.reads = 0
        self.active_at = runtime.now()
        self._is_budget_reset = False
        self._report_slots = threading.Semaphore(_MAX_CONCURRENT_REPORTS)

    @property
    def branch(self) -> Branch:
        branch = running_branch.get()
        return branch if branch and branch.path[0] is self.root else self.root

    @property
    def is_active(self) -> bool:
        return self.suspension is None and not (self.fatal or self.has_ended or self.lease.stop_reason)

    @property
    def is_busy(self) -> bool:
        return bool(self.requests) or any(call.state is State.RUNNING for call in self.pending)

    @property
    def is_budget_spent(self) -> bool:
        granted = self.lease.granted
        return bool(granted.get("last_attempt") and not (self._is_budget_reset and granted.get("failures")))

    def calls(self, *states: State) -> list[Call]:
        return [call for call in self.pending if call.state in states]

    def touch(self) -> None:
        """Note activity, and wake the scheduler."""
        self.active_at = self.runtime.now()
        self.runtime.wake(self)

    def time_left(self, idle_seconds: float) -> float:
        """Return the time until the pass has been idle for this long, or is about to time out."""
        return max(0, min(self.active_at + idle_seconds, self.deadline) - self.runtime.now())

    def release(self, *calls: Call, is_unwound: bool = False) -> None:
        """Let parked calls continue, or make them raise."""
        for call in calls:
            call.state, call.is_unwound = State.RUNNING, is_unwound
            self.runtime.wake(call)
        self.touch()

    def wake_at_once(self) -> None:
        """End the pass, and have the next one begin without a delay."""
        self.suspension, self.is_woken = self.suspension or [], True

    def idempotency_key(self, identity: str) -> str:
        granted = self.lease.granted
        return hashlib.sha256(dumps([granted["execution_id"], granted.get("restarts", 0), identity])).hexdigest()[:32]

    def fail(self, error: E) -> E:
        """Fail the attempt, even if the handler catches the returned error."""
        self.fatal = self.fatal or error
        return error

    def reject(self, message: str, *, final: bool = True) -> JobFailure:
        return self.fail(JobFailure(message, final=final))

    def settled(self, error: E) -> E:
        """Note an error that a call is about to raise, and that every retry would get again."""
        self.settled_errors.append(error)
        self.branch.has_broken_join |= self.runtime.is_async and self.has_concurrency
        return error

    def unwind(self) -> NoReturn:
        if self.lease.stop_reason and not self.fatal and self.suspension is None:
            self.fail(JobStopped(self.lease.stop_reason))
            self.lease.raise_if_stopped()
        # Unlike the error that has failed the pass, this also ends a loop with `except Exception`.
        raise JobSuspension

    def warn(self, predicate: str) -> None:
        self.lease.log(f"The handler {predicate}")
        warn_once(f"The handler {self.lease.granted['handler']} {predicate}")

    def refuse_transaction(self, subject: str) -> None:
        if _hooks.framework.in_transaction():
            raise self.reject(
                f"{subject} is inside atomic(), so a rollback could undo work that is stored as finished; "
                "end the transaction first, or begin it inside a step"
            )

    @contextmanager
    def busy(self, *, is_read: bool = False) -> Iterator[None]:
        """Keep the pass from ending."""
        self.requests += 1
        self.reads += is_read
        try:
            yield
        finally:
            self.requests -= 1
            self.reads -= is_read
            self.runtime.wake(self)

    @contextmanager
    def requesting(self, subject: str) -> Iterator[None]:
        """Keep the handler from mistaking a failed request for a failure of its own work."""
        try:
            yield
        except ApiError as error:
            raise self.reject(f"{subject} was rejected: {error}", final=error.status != 401) from None
        except BaseException as error:
            self.fail(error)
            raise

    async def request(self, subject: str, send: Callable[[], T], apply: Callable[[T], object] = id) -> T:
        """Send a request and apply its response. Both outlast a cancellation of the caller, and precede the report."""

        async def run() -> T | BaseException:
            try:
                with self.requesting(subject):
                    apply(response := await self.runtime.request(send))
                    return response
            except BaseException as error:
                return error
            finally:
                self.requests -= 1
                self.runtime.wake(self)

        self.requests += 1
        if isinstance(result := await self.runtime.protect(run()), BaseException):
            raise result
        return result

    async def store(self, key: Key, data: object, *, kind: str = "step", marks: Collection[str] = ()) -> None:
        fields = {"name": key[0], "use": key[1], "result": data, "action": "step", "failure": kind == "failure"}
        await self._report(f'the step "{key[0]}"', fields, marks, {"name": key[0], "use": key[1], "kind": kind})

    def before_waits(self, calls: Collection[Call], *, suspends: bool = False) -> None:
        """Add the marks that say which steps precede the real waits of these calls."""
        keys = waits_of(call for call in calls if call.kind != "step")
        # Branches can store steps after a wait has begun, so their position doesn't show that they precede it.
        has_mark = suspends and bool(keys) and self.has_concurrency and not self.is_woken
        if has_mark:
            self.journal.marks.add("history", str(self.journal.cursor))
        if has_mark or any("until" not in self.journal.entries.get(key, {}) for key in keys):
            self.history.before_wait()

    async def begin_waits(self, calls: Collection[Call], waits: list[Json]) -> Json:
        if waits:
            self.before_waits(calls)
        return await self._report("a wait", {"action": "wait", "waits": waits})

    async def _report(self, subject: str, fields: Json, own: Collection[str] = (), entry: Json | None = None) -> Json:
        marks = self.journal.marks.unsent.union(own)
        fields = fields | present(after=self.journal.cursor, marks=sorted(marks) or None)

        def send() -> Json:
            with self._report_slots:
                return self.lease.report(fields)

        def apply(response: Json) -> None:
            self.journal.marks.unsent -= marks
            self._is_budget_reset |= response.get("budget_reset", False)
            for each in response.get("steps", ()):
                self.journal.add(each)
            if entry:
                self.journal.add(entry | {"done": True, "order": response["order"], "result": response.get("result")})

        return await self.request(subject, send, apply)
