"""The calls of a handler, and the names under which they are stored."""

import hashlib
import math
from collections import Counter
from collections.abc import Callable, Iterable
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, NamedTuple

from .._errors import chain_of
from .._wire import Json, dumps
from .journal import NESTING, Key

MAX_NAME_LENGTH = 128
# The only key of the value that all SDKs store for a failed try.
FAILED_TRY = "(failed)"
# The suffixes of the empty step that follows a last failed try, and of the step that stores the winner of a wait.
GIVEN_UP = " (failed)"
DECISION = " (decision)"


@dataclass
class Scope:
    """Numbers the uses of names in the handler, or in one run of a step."""

    uses: Counter[str] = field(default_factory=Counter)
    successes: Counter[str] = field(default_factory=Counter)
    pending: set[str] = field(default_factory=set)
    # The waits for events that have ended without a result.
    cancelled: set[Key] = field(default_factory=set)


class FailedTry(NamedTuple):
    key: Key
    record: Json


@dataclass(eq=False)
class Call:
    """One use of a step or a wait."""

    kind: str
    key: Key
    id: str = ""
    # Stays the same when a failed step is tried again.
    identity: str = ""
    outer: "Call | None" = None
    # The number of failures that the handler had seen when it made the call.
    failures_before: int = 0
    hint: Any = Any
    # What a blocked call needs: a wait in the API's form, or another pass after a delay.
    wait: Json | None = None
    delay: str | None = None
    # For `wait_for_any`: its other waits, what it stores once one has ended, and a function that checks for that.
    event_waits: dict[Key, Json] = field(default_factory=dict)
    decision: Json | None = None
    check: Callable[[], None] | None = None
    # For `try_step`: whether this is one of its tries, and how that has failed.
    is_try: bool = False
    failed_try: Json | None = None
    # The marks that are stored with the step's own result.
    marks: set[str] = field(default_factory=set)
    # How a step has failed, at which of the pass's moments, and whether no retry was left.
    error: BaseException | None = None
    cancellation: Json | None = None
    failed_inner: "Call | None" = None
    failed_at: int = 0
    is_last: bool = False
    # The call's place among concurrent ones; see `inference/order.py`.
    since: float = 0
    rank: float = math.inf
    is_new: bool = False
    is_added: bool = False
    # Whether it only seems to run, until the handler cancels it as in an earlier pass.
    is_stalled: bool = False
    is_withdrawn: bool = False

    @cached_property
    def inner(self) -> Scope:
        return Scope()

    @property
    def innermost_failure(self) -> "Call":
        inner = self.failed_inner
        return inner.innermost_failure if inner and self.error and inner.error in chain_of(self.error) else self


running_step: ContextVar[Call | None] = ContextVar("scheduled_db.step", default=None)


def waits_of(calls: Iterable[Call]) -> dict[Key, Json]:
    """Return the waits of blocked calls, which can share an event."""
    return {
        key: wait for call in calls if call.wait for key, wait in (call.event_waits | {call.key: call.wait}).items()
    }


def failed_try_in(data: object) -> Json | None:
    """Match only the exact format, because a plain step may store any other value with that key."""
    record = data.get(FAILED_TRY) if isinstance(data, dict) and len(data) == 1 else None
    if not isinstance(record, dict):
        return None
    types = {"key": str, "reason": str, "last": bool} | ({} if record.get("last") else {"delay_ms": int})
    return record if {name: type(value) for name, value in record.items()} == types else None


def is_too_long(name: str) -> bool:
    return len(name.encode("utf-16-le", "replace")) > 2 * MAX_NAME_LENGTH


def stored_name(name: str, outer: Call | None) -> str:
    """Qualify a nested step's name, because later passes skip it, and would number its other uses differently."""
    name = name.replace(NESTING, NESTING * 2)
    if outer:
        name = f"{outer.identity} {NESTING} {name}"
    if is_too_long(name):
        return f"{name[:50]}…{hashlib.sha256(dumps(name)).hexdigest()[:24]}"
    return name
