"""How much longer a pass waits for branches that work outside steps.

A task that may be on its way to a call gets one period, and is logged if it is left behind. Any other task
(`background.py`) gets a few seconds, because that estimate can be wrong. An execution pays each delay once.
"""

import math
from collections.abc import Collection, Iterator
from functools import cached_property

from ..._wire import parse_iso_duration
from ..calls import Call
from ..handler_pass import HandlerPass
from ..journal import time_of
from .background import is_background, is_behind_call
from .branches import Branch, Branches
from .order import Record
from .states import State, is_variable

PERIOD_SECONDS = 60
# The wait for a task that seems to lead to no call. It also replaces the period in a pass that can't record the delay.
_SHORT_SECONDS = 5
# How long other jobs get to return a permit, while a waiting branch has another.
_PERMIT_SECONDS = 10
# How long a branch that seems to be blocked delays the skipping of a record.
_GRACE_SECONDS = 0.25
_UNJOINED = (State.BUSY, State.IDLE, State.LIMITED)


class Activity:
    def __init__(self, handler_pass: HandlerPass, branches: Branches) -> None:
        self._pass = handler_pass
        self._marks = handler_pass.journal.marks
        self._branches = branches
        self._loop = branches.loop
        self._started_at = self._active_at = self._loop.time()
        self._stuck_at: float | None = None
        # The positions at which branches were busy for a whole period, and the sites at which they were blocked.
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

    def busy(self) -> Iterator[Branch]:
        """Return the branches that will continue by themselves."""
        return filter(self._is_busy, self._undecided())

    def _is_busy(self, branch: Branch) -> bool:
        return branch.state is State.BUSY or branch.id in self._marks["slow"]

    def _undecided(self) -> Iterator[Branch]:
        ignored = self.overdue.union(self._marks["endless"])
        for branch in self._branches.outside_calls(*_UNJOINED):
            for each in branch.readers if self._marks["quiet"] else ():
                each.has_paused |= bool(self._marks["quiet"].get(each.position))
            if not ignored or ignored.isdisjoint(each.position for each in branch.readers):
                yield branch

    def _patience(self, branch: Branch, behind_call: dict[int, bool]) -> float:
        """Return how many seconds a branch gets. `behind_call` caches an answer for each lock or queue."""
        seconds = _SHORT_SECONDS
        if branch.id in self._marks["slow"] or not is_background(branch, self._branches):
            if self._is_busy(branch):
                return PERIOD_SECONDS
            if id(blocker := branch.blocker) not in behind_call:
                behind_call[id(blocker)] = is_behind_call(branch, self._branches)
            if not behind_call[id(blocker)]:
                return 0 if (site := branch.site) in self.overdue or site in self._marks["endless"] else PERIOD_SECONDS
            if branch.state is State.LIMITED:
                if any(is_variable(blocker, each.frames) for each in branch.lineage):
                    return 0
                seconds = _PERMIT_SECONDS
        return 0 if self._marks.have_room and self._subject(branch) in self._marks["quiet"] else seconds

    def wait_for_reads(self, after: float = -math.inf) -> float:
        """Return how long to wait for the branches that are past a rank."""
        limit = PERIOD_SECONDS if self._marks.have_room else _SHORT_SECONDS
        behind_call: dict[int, bool] = {}
        expired = []
        for each in self._undecided():
            if each.rank > after and (seconds := self._patience(each, behind_call)):
                if left := self.left(min(seconds, limit)):
                    return left
                expired.append((each, seconds))
        for each, seconds in expired:
            if seconds == PERIOD_SECONDS:
                self.overdue.add(self._subject(each))
            else:
                self._leave_behind(each)
        return 0

    def _leave_behind(self, branch: Branch) -> None:
        """Stop waiting for a task. If it is still working, the estimate may change the outcome, so it is logged."""
        subject, reader = self._subject(branch), branch.readers[-1]
        if self._is_busy(branch) and subject not in self._marks["quiet"]:
            self._pass.lease.log(
                f'Continuing without the background task "{reader.name.rpartition(".")[2]}". '
                "If it leads to a step or can win a race, move its work into a step"
            )
        self._marks.add("quiet", subject, "paused" if reader.has_paused else "")

    def _subject(self, branch: Branch) -> str:
        """Return what is ignored after a period. A blocked branch gets another period once it continues."""
        return branch.readers[-1].position if self._is_busy(branch) else branch.site

    def before_skipping(self, expected: Record, owner: Branch | None) -> float:
        """Return how long an expected record can still arrive. A pass grants the grace only once."""
        busy = (each for each in self.busy() if owner in each.readers or not is_background(each, self._branches))
        if not (left := self.left()):
            self.overdue.update(list(map(self._subject, busy)))
        elif any(busy):
            return left
        if self._stuck_at is None and any(self._undecided()):
            self._stuck_at = self._loop.time()
        # Without a mark, the record may belong to a task that only seems to make no calls.
        grace = _SHORT_SECONDS if not expected.owner and any(self.busy()) else _GRACE_SECONDS
        return 0 if self._stuck_at is None else self.left(grace, self._stuck_at)

    def before_delivering(self, call: Call, horizon: float) -> float:
        """Give busy branches as much time before a fresh result as they would have had in an uninterrupted run."""
        ended = time_of(self._pass.journal.entries.get(call.key, {}), "ended_at")
        if ended == -math.inf:  # The step has run in this pass, which has thus caught up.
            self._lag = self._lag if call.is_added else -math.inf
            return 0
        if call.rank > horizon and (left := self.left(0, ended + self._lag)):
            if left := min(left, self.wait_for_reads(call.since)):
                return left
        if call.id not in self._marks["added"]:
            self._lag = min(self._lag, self._loop.time() - ended)
        return 0

    def note_first_call(self, call: Call, branch: Branch) -> None:
        """Report a task that was mistaken for a background task."""
        if call.is_new and branch.parent and branch.position in self._marks["quiet"]:
            self._pass.warn(
                f'called "{call.key[0]}" late, because an earlier pass was suspended while that task was working '
                "outside steps; while a wait is pending, do slow work only inside steps"
            )

    def note_suspension(self, waiting: Collection[Branch]) -> None:
        if any(each.has_time_limit for branch in waiting for each in branch.lineage):
            self._pass.warn(
                "was suspended inside a timeout of asyncio, which can't end a wait; "
                "use the wait's own timeout, or race it against job.asleep"
            )
        for each in self._branches.outside_calls(*_UNJOINED) if self.overdue else ():
            if (subject := self._subject(each)) in self.overdue and subject not in self._marks["endless"]:
                self._marks.add("endless", subject)
                self._report(each)

    def _report(self, branch: Branch) -> None:
        reader = branch.readers[-1]
        task = f'its asyncio task "{reader.name.rpartition(".")[2]}"' if reader.parent else "it"
        if self._is_busy(branch):
            self._pass.warn(
                f"was suspended while {task} was still working outside steps; "
                "while a wait is pending, do slow work only inside steps"
            )
        else:  # This is correct if it waits for another branch.
            self._pass.lease.log(
                f"The handler was suspended while {task} was waiting for a lock, queue, event or future. "
                "Unless it waits for another branch, move that into a step"
            )
