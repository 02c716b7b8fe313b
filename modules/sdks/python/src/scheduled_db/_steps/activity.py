"""Which branches of a pass are still at work, and how much longer the pass waits for them."""

import math
from functools import cached_property

from .._wire import parse_iso_duration
from .branches import Branch, Branches
from .handler_pass import HandlerPass
from .journal import id_of
from .order import ResultOrder

PERIOD_SECONDS = 60
# How long a busy branch delays a pass that can't record the delay, so that every later pass pays it too.
SECONDS_WITHOUT_MARKS = 5


def position_of(branch: Branch) -> str:
    return id_of(branch.name, round(float(branch.rank), 10))


class Activity:
    def __init__(self, handler_pass: HandlerPass, branches: Branches) -> None:
        self.handler_pass = handler_pass
        self.branches = branches
        # Whether any task but the handler's own has made a call.
        self.is_concurrent = False
        self._marks = handler_pass.journal.marks
        self._loop = branches.loop
        self._started_at = self._active_at = self._loop.time()

    @cached_property
    def order(self) -> ResultOrder:
        return ResultOrder(self.handler_pass)

    @cached_property
    def _last_moment(self) -> float:
        """When a period must end to be recorded before `work_timeout`."""
        limit = parse_iso_duration(self.handler_pass.lease.granted["work_timeout"]).total_seconds()
        return self._started_at + limit - min(5, limit / 5)

    def left(self, seconds: float = PERIOD_SECONDS, start: float | None = None) -> float:
        """Return the rest of a period, which by default counts from the last activity."""
        start = self._active_at if start is None else start
        left = min(start + seconds, self._last_moment if start < self._last_moment else math.inf) - self._loop.time()
        return left if left > 0.001 else 0

    def touch(self, _: object = None) -> None:
        self._active_at = self._loop.time()
        self.branches.on_step()

    def undecided(self) -> list[Branch]:
        """Return the branches that may continue by themselves."""
        free = [each for each in self.branches.live.values() if not (each.call or each.is_join or each.is_held)]
        return [each for each in free if position_of(each) not in self._marks["g"]] if self._marks["g"] else free

    def busy(self) -> list[Branch]:
        return [each for each in self.undecided() if not each.watching]

    def is_queued(self, branch: Branch) -> bool:
        return bool(self._marks["q"]) and id_of(branch.name, "") in self._marks["q"]

    def may_pass(self, branch: Branch) -> bool:
        """Return whether a branch may hold what others queue for, and isn't in a race of its own."""
        for each in branch.lineage:
            if self.is_queued(each):
                return True
            if not all(watcher.is_join or watcher.watching == 1 for watcher, _ in each.watchers.values()):
                break
        return False

    def note_queued(self, branches: list[Branch]) -> bool:
        """Stop waiting for coroutines that queue for something, because their order can differ in each pass."""
        for each in branches:
            if each.was_unblocked:
                self._marks.add("q", id_of(each.name, ""))
        return any(map(self.is_queued, branches))

    def reacting(self, since: float) -> list[Branch]:
        """Return the busy branches that got a result after `since`, unless an earlier pass didn't wait for them."""
        return [each for each in self.busy() if each.rank > since and not self.order.was_busy(each.rank)]
