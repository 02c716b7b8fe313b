"""How much longer a pass waits for branches that work outside steps."""

import math
from collections.abc import Collection, Iterator
from functools import cached_property

from .._wire import parse_iso_duration
from .branches import MAX_PAUSE_SECONDS, Branch, Branches
from .calls import Call
from .handler_pass import HandlerPass
from .order import time_of
from .states import State, may_call, may_hold_lock, only_loops

PERIOD_SECONDS = 60
# How long a busy branch delays a pass that can't record the delay, so that every later pass pays it too.
_SECONDS_WITHOUT_MARKS = 5
# The graces for branches that seem to be blocked, or to be background tasks.
_SHORT_GRACE_SECONDS = 0.25
_LONG_GRACE_SECONDS = 1.5
_UNJOINED = (State.BUSY, State.IDLE, State.LIMITED)


class Activity:
    def __init__(self, handler_pass: HandlerPass, branches: Branches) -> None:
        self._pass = handler_pass
        self._marks = handler_pass.journal.marks
        self._branches = branches
        self._loop = branches.loop
        self._started_at = self._active_at = self._loop.time()
        self._stuck_at: float | None = None
        # The positions at which branches were busy for a whole period.
        self.overdue: set[str] = set()
        # The loop's time minus the server's time at which the last result was stored.
        self._lag = math.inf

    @cached_property
    def _last_moment(self) -> float:
        """When a period must end to be recorded before `work_timeout`."""
        limit = parse_iso_duration(self._pass.lease.granted["work_timeout"]).total_seconds()
        return self._started_at + limit - min(5, limit / 5)

    def left(self, seconds: float = PERIOD_SECONDS, start: float | None = None) -> float:
        """Return the rest of a period, which by default counts from the last activity."""
        start = self._active_at if start is None else start
        left = min(start + seconds, self._last_moment if start < self._last_moment else math.inf) - self._loop.time()
        return left if left > 0.001 else 0

    def touch(self, _: object = None) -> None:
        self._active_at = self._loop.time()
        self._branches.on_change()

    def _is_background(self, branch: Branch) -> bool:
        if (
            not (parent := branch.parent)
            or branch.name in self._branches.calling_names
            or may_call(frames := branch.frames)
        ):
            return False
        if parent.state in (State.JOINING, State.RACING) and not parent.calling_children:
            return self._is_background(parent)  # It is a part of its parent's read.
        is_asleep = bool(frames) and frames[-1].f_code.co_name == "sleep" and not branch.timeouts
        is_watchdog = is_asleep and branch.timer_left > MAX_PAUSE_SECONDS
        return is_watchdog or only_loops(frames, is_awaited=not parent.call) or self._is_background(parent)

    def busy(self, owner: Branch | None = None) -> Iterator[Branch]:
        """Return the branches that will continue by themselves. The `owner` of an expected call is no background."""
        for each in self._undecided():
            is_working = each.state is State.BUSY and (each is owner or not self._is_background(each))
            if is_working or each.id in self._marks["slow"]:
                yield each

    def _undecided(self) -> Iterator[Branch]:
        ignored = self.overdue.union(self._marks["endless"])
        return (each for each in self._branches.outside_calls(*_UNJOINED) if each.position not in ignored)

    def _wait_for(self, busy: Iterator[Branch], seconds: float) -> float:
        if left := self.left(seconds):
            return left if any(busy) else 0
        self.overdue.update(each.position for each in busy)
        return 0

    def before_skipping(self, owner: Branch | None) -> float:
        """Return how long an expected record can still arrive. A pass grants the grace only once."""
        if left := self._wait_for(self.busy(owner), PERIOD_SECONDS):
            return left
        if self._stuck_at is None and any(self._undecided()):
            self._stuck_at = self._loop.time()
        return 0 if self._stuck_at is None else self.left(_SHORT_GRACE_SECONDS, self._stuck_at)

    def before_delivering(self, call: Call, horizon: float) -> float:
        """Give busy branches as much time before a fresh result as they would have had in an uninterrupted run."""
        ended = time_of(self._pass.journal.entries.get(call.key, {}), "ended_at")
        if ended == -math.inf:  # The step has run in this pass, which has thus caught up.
            self._lag = self._lag if call.is_added else -math.inf
            return 0
        if call.rank > horizon and (left := self.left(0, ended + self._lag)):
            reacting = (each for each in self.busy() if each.rank > call.since)
            if left := min(left, self._wait_for(reacting, self._period)):
                return left
        if call.id not in self._marks["added"]:
            self._lag = min(self._lag, self._loop.time() - ended)
        return 0

    def before_suspending(self, owner: Branch | None) -> float:
        if left := self._wait_for(self.busy(owner), self._period):
            return left
        if not (others := list(self._undecided())):
            return 0
        queued = [each for each in others if each.state is State.LIMITED]
        if queued and self._waits_for_other_job(queued[0]) and (left := self._wait_for(iter(queued), self._period)):
            return left
        return self.left(_SHORT_GRACE_SECONDS if queued == others else _LONG_GRACE_SECONDS)

    def _waits_for_other_job(self, queued: Branch) -> bool:
        others = (each for each in self._branches.live.values() if each.call or each not in queued.ancestors)
        is_held_here = any(may_hold_lock(each.frames) for each in others if each.state is not State.LIMITED)
        return not is_held_here and any(each.f_code.co_name == "__aenter__" for each in queued.frames)

    @property
    def _period(self) -> float:
        return PERIOD_SECONDS if self._marks.have_room else _SECONDS_WITHOUT_MARKS

    def note_suspension(self, waiting: Collection[Branch]) -> None:
        if any(each.has_time_limit for branch in waiting for each in branch.lineage):
            self._pass.warn(
                "was suspended inside a timeout of asyncio, which can't end a wait; "
                "use the wait's own timeout, or race it against job.asleep"
            )
        if positions := self.overdue.intersection(each.position for each in self._branches.outside_calls(*_UNJOINED)):
            for each in positions:
                self._marks.add("endless", each)
            self._pass.warn(
                "was suspended while one of its asyncio tasks was still working outside steps; "
                "while a wait is pending, do slow work only inside steps"
            )
