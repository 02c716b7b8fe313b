"""How much longer a pass waits for branches that work outside steps.

Nothing distinguishes a heartbeat from a polling loop that precedes a call, or an idle consumer from a read through a
queue. Even a task that nothing awaits yet can make a call. So each gets one period, and is logged if it is left behind.
"""

import math
from collections.abc import Collection, Iterator
from functools import cached_property

from .._wire import parse_iso_duration
from .branches import Branch, Branches
from .calls import Call
from .handler_pass import HandlerPass
from .order import time_of
from .states import State, entering, is_variable

PERIOD_SECONDS = 60
# How long a busy branch delays a pass that can't record the delay, so that every later pass pays it too.
_SECONDS_WITHOUT_MARKS = 5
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
            if not ignored or ignored.isdisjoint(each.position for each in branch.readers):
                yield branch

    def _reading(self, after: float = -math.inf) -> Iterator[Branch]:
        """Return the branches past a rank that are busy, or that something outside the handler may unblock."""
        yield from (each for each in self.busy() if each.rank > after)
        own_locks: set[int] = set()
        for each in self._undecided():
            if each.rank <= after or self._is_busy(each):
                continue
            lock = entering(each.frames) if each.state is State.LIMITED else None
            if lock is not None and (id(lock) in own_locks or self._is_own(lock, each)):
                own_locks.add(id(lock))
            elif (site := each.site) not in self.overdue and site not in self._marks["endless"]:
                yield each

    def _is_own(self, lock: object, queued: Branch) -> bool:
        """Return whether a lock or semaphore is a variable of the handler, and another of its branches holds it."""
        others = (each for each in self._branches.live.values() if entering(each.frames) is not lock)
        is_held = any(manager is lock for each in others for manager in each.managers)
        return is_held and any(is_variable(lock, each.frames) for each in queued.lineage)

    def _subject(self, branch: Branch) -> str:
        """Return what is ignored after a period. A blocked branch gets another period once it continues."""
        return branch.readers[-1].position if self._is_busy(branch) else branch.site

    def _wait_for(self, branches: Iterator[Branch], seconds: float) -> float:
        if left := self.left(seconds):
            return left if any(branches) else 0
        self.overdue.update(list(map(self._subject, branches)))
        return 0

    def _may_need_background(self, owner: Branch | None) -> bool:
        """Return whether a branch's record may depend on a background task. If it is queued, the path check applies."""
        if owner and owner.state is State.IDLE:
            return not any(each.call and each.name == owner.name for each in self._branches.live.values())
        return not owner or owner.state in (State.JOINING, State.RACING)

    def before_skipping(self, owner: Branch | None) -> float:
        """Return how long an expected record can still arrive. A pass grants the grace only once."""
        counts_all = self._may_need_background(owner)
        if counts_all and not self._marks.have_room:
            if (left := self.left(_SECONDS_WITHOUT_MARKS)) and any(self.busy()):
                return left
            counts_all = False
        busy = (each for each in self.busy() if counts_all or each is owner or not each.is_background)
        if left := self._wait_for(busy, PERIOD_SECONDS):
            return left
        if self._stuck_at is None and any(self._undecided()):
            self._stuck_at = self._loop.time()
        return 0 if self._stuck_at is None else self.left(_GRACE_SECONDS, self._stuck_at)

    def before_delivering(self, call: Call, horizon: float) -> float:
        """Give busy branches as much time before a fresh result as they would have had in an uninterrupted run."""
        ended = time_of(self._pass.journal.entries.get(call.key, {}), "ended_at")
        if ended == -math.inf:  # The step has run in this pass, which has thus caught up.
            self._lag = self._lag if call.is_added else -math.inf
            return 0
        if call.rank > horizon and (left := self.left(0, ended + self._lag)):
            if left := min(left, self._wait_for(self._reading(call.since), self._period)):
                return left
        if call.id not in self._marks["added"]:
            self._lag = min(self._lag, self._loop.time() - ended)
        return 0

    def before_suspending(self) -> float:
        return self._wait_for(self._reading(), self._period)

    @property
    def _period(self) -> float:
        return PERIOD_SECONDS if self._marks.have_room else _SECONDS_WITHOUT_MARKS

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
