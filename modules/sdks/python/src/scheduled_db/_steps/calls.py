"""The calls of a handler, and the branches that make them."""

from collections import Counter
from collections.abc import Callable, Iterable
from contextvars import ContextVar
from dataclasses import dataclass, field
from enum import Enum, auto
from functools import cached_property

from .._wire import Json
from .journal import Key


class State(Enum):
    """What a pending call waits for. In all states but the first, only the scheduler lets it continue."""

    RUNNING = auto()  # Its work or a request.
    NEW = auto()  # Permission to start.
    FINISHED = auto()  # Its turn to return the result.
    WAITING = auto()  # The end of its wait.
    FAILED = auto()  # The end of the pass, because the job's policy retries its error.
    JOINING = auto()  # The branches of `job.all`.
    ENDING = auto()  # The calls that the handler has left behind. This call stands for the handler's end.


@dataclass(eq=False)
class Branch:
    """The handler itself, or one function of a `job.all`. An asyncio task belongs to the branch that created it."""

    join: "Call | None" = None
    # The thread or task that runs the function.
    owner: object = None
    value: object = None
    error: BaseException | None = None
    # True from a `StepFailedError` until the next result.
    is_handling_failure: bool = False
    # Whether a call has raised in one of its tasks, so that a `gather` or a `TaskGroup` may have ended early.
    has_broken_join: bool = False
    # Whether the pass has interrupted it, so that its further calls only clean up.
    is_unwound: bool = False
    # The calls that the application has cancelled, by their exceptions.
    cancelled: "dict[BaseException, Call]" = field(default_factory=dict)

    @cached_property
    def path(self) -> "tuple[Branch, ...]":
        return (*self.join.branch.path, self) if self.join else (self,)

    def is_beside(self, other: "Branch") -> bool:
        """Return whether the two are in different branches of one `job.all`."""
        return self.join_with(other) is not None

    def join_with(self, other: "Branch") -> "Call | None":
        pairs = zip(self.path, other.path, strict=False)
        return next((a.join if a.join is b.join else None for a, b in pairs if a is not b), None)


@dataclass
class Scope:
    """Numbers the uses of names in the handler, or in one run of a step."""

    uses: Counter[str] = field(default_factory=Counter)
    # The calls that have ended. All tries of a step are one call.
    results: Counter[str] = field(default_factory=Counter)
    latest: "dict[str, Call]" = field(default_factory=dict)


@dataclass(eq=False)
class Call:
    """One call of a step, a wait or `job.all`."""

    kind: str
    name: str
    branch: Branch
    # The thread or task that has made the call.
    caller: object = None
    outer: "Call | None" = None
    state: State = State.RUNNING
    is_unwound: bool = False
    has_ended: bool = False
    # What it stores or waits for. This moves on with each try and backoff.
    key: Key = ("", 0)
    # Stays the same when a step is tried again.
    identity: str = ""
    # The last use of its name by an earlier call.
    previous: Key | None = None
    # What a waiting call needs: waits in the API's form, or another pass after a delay.
    waits: dict[Key, Json] = field(default_factory=dict)
    delay: str | None = None
    # For `wait_for_any`: a function that updates its waits, and returns whether it has a winner.
    decide: Callable[[], bool] | None = None
    # The marks that are stored with a step's own result.
    marks: set[str] = field(default_factory=set)
    # A step's error, and the name of the innermost step that has raised it.
    error: BaseException | None = None
    failed_step: str | None = None
    # The names of the steps inside its running work.
    inner: Scope = field(default_factory=Scope)
    # For `job.all`: all of its branches, including those that haven't started.
    branches: list[Branch] = field(default_factory=list)
    is_serial: bool = False

    def __str__(self) -> str:
        return {"all": "job.all", "snooze": "snooze"}.get(self.kind) or f'the {self.kind} "{self.name}"'

    @property
    def is_native(self) -> bool:
        """Whether it comes from a task that the application has created, as with `gather`."""
        return self.caller != self.branch.owner

    @property
    def is_timed(self) -> bool:
        return self.kind in ("sleep", "snooze", "event", "wait")


running_step: ContextVar[Call | None] = ContextVar("scheduled_db.step", default=None)
running_branch: ContextVar[Branch | None] = ContextVar("scheduled_db.branch", default=None)


def waits_of(calls: Iterable[Call]) -> dict[Key, Json]:
    """Return the waits of some calls, which can share an event."""
    return {key: wait for call in calls for key, wait in call.waits.items()}
