"""The calls of a handler, and the names under which they are stored."""

import hashlib
import math
from collections import Counter
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from .._errors import chain_of
from .._wire import Json, dumps
from .journal import NESTING, Key

MAX_NAME_LENGTH = 128


@dataclass
class Scope:
    """Numbers the uses of names in the handler, or in one run of a step."""

    uses: Counter[str] = field(default_factory=Counter)
    successes: Counter[str] = field(default_factory=Counter)
    pending: set[str] = field(default_factory=set)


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
    # The marks that are stored with the step's own result.
    marks: set[str] = field(default_factory=set)
    # How a step has failed, at which of the pass's moments, and whether no retry was left.
    error: BaseException | None = None
    cancellation: Json | None = None
    failed_inner: "Call | None" = None
    failed_at: int = 0
    is_last: bool = False
    # The call's place among concurrent ones; see `order.py`.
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


def stored_name(name: str, outer: Call | None) -> str:
    """Qualify a nested step's name, because later passes skip it, and would number its other uses differently."""
    name = name.replace(NESTING, NESTING * 2)
    if outer:
        name = f"{outer.identity} {NESTING} {name}"
    if len(name.encode("utf-16-le", "replace")) > 2 * MAX_NAME_LENGTH:
        return f"{name[:50]}…{hashlib.sha256(dumps(name)).hexdigest()[:24]}"
    return name
