"""Keeps the winner of a race that work outside steps has decided, which the order of results doesn't show.

A branch *wins* if it has ended when its watcher continues without the others. In later passes, a branch that is ready
to end waits for the winners that preceded it. A race is identified by its watcher's name and last result.
"""

import asyncio
import math
from collections.abc import Coroutine
from typing import Any

from .._errors import JobFailure
from .activity import Activity
from .branches import CALLBACK_ITERATIONS, Branch
from .journal import id_of


def _race_of(watcher: Branch) -> str:
    return id_of(watcher.name, float(watcher.own_rank))


def _label_of(branch: Branch) -> str:
    """Identify a branch by the rank of its last result, or by its name if it has none."""
    rank = branch.last_result
    return f"{float(rank)}/{'' if rank else id_of(branch.name, '')}"


def _rank_in(label: str) -> float:
    return float(label.partition("/")[0])


class Races:
    def __init__(self, activity: Activity) -> None:
        self._activity = activity
        self._live = activity.branches.live
        self._marks = activity.handler_pass.journal.marks
        self.held: dict[Branch, asyncio.Future[None]] = {}
        self._arrived: set[str] = set()
        # The place of each race's winners, and those of earlier passes that haven't ended in this one.
        self._places = {
            race: {label: int(place) for place, _, label in (each.partition(":") for each in values)}
            for race, values in self._marks["w"].items()
        }
        self._due = {race: set(places) for race, places in self._places.items() if race not in self._marks["g"]}

    def record(self, watcher: Branch) -> bool:
        """Mark the winners that a watcher is about to see. Return whether it was in a race."""
        is_tie = sum(each.was_done_when_watched for each in watcher.ended) > 1
        if not (watcher.watching or is_tie) or not self._activity.is_concurrent:
            return False
        losers = [each for each in self._live.values() if watcher in each.watched_by and not each.task.done()]
        callers = {each for branch in self._live.values() if branch.call for each in branch.lineage}
        if not any(each.last_result or each in callers for each in (*watcher.ended, *losers)):
            return False  # These tasks belong to a read.
        places = self._places.setdefault(race := _race_of(watcher), {})
        first = len(places)
        for label in map(_label_of, watcher.ended):
            self._marks.add("w", race, f"{places.setdefault(label, first if is_tie else len(places))}:{label}")
        for each in losers:
            if not each.last_result and each not in callers:
                self._marks.add("e", race, _label_of(each))
        return True

    def _watcher(self, branch: Branch) -> Branch | None:
        """Return the branch that may be racing this one against others, or may be about to."""
        watchers = branch.watched_by or branch.lineage[1:2]
        if any(each.call for each in watchers):
            return None  # A step may be awaiting it.
        for each in watchers:
            is_entrant = branch.last_result or _label_of(branch) in self._marks["e"].get(_race_of(each), ())
            if is_entrant and not each.is_join:
                return each
        return None

    def _place(self, branch: Branch) -> float:
        watcher = self._watcher(branch)
        return self._places.get(_race_of(watcher), {}).get(_label_of(branch), math.inf) if watcher else -1

    def _ahead(self, branch: Branch) -> list[str]:
        """Return the winners that a branch has to wait for."""
        if not (watcher := self._watcher(branch)) or (race := _race_of(watcher)) not in self._due:
            return []
        places, place = self._places[race], self._place(branch)
        if place == math.inf and not branch.watchers:
            return list(places)  # The race has yet to begin.
        # The winners of a tie wait for each other.
        return [each for each in self._due[race] if (places[each], each in self._arrived) < (place, True)]

    def _tied(self, branch: Branch) -> list[Branch]:
        """Return the held winners that share a branch's place."""
        if not 0 <= (place := self._place(branch)) < math.inf:
            return []
        return [
            each for each in self.held if self._place(each) == place and self._watcher(each) is self._watcher(branch)
        ]

    def hold(self, branch: Branch, has_failed: bool) -> Coroutine[Any, Any, None] | None:
        """Return what a branch must await before it ends, if anything."""
        if self._due:
            self._arrived.add(_label_of(branch))
        watcher = self._watcher(branch)
        if watcher and (self._ahead(branch) or self._tied(branch) or (watcher.ended and not has_failed)):
            return self._wait(branch)
        self._claim(branch)
        return None

    async def _wait(self, branch: Branch) -> None:
        if self._ahead(branch) or self._tied(branch):
            self.held[branch], branch.is_held = self._activity.branches.loop.create_future(), True
            try:
                await self.held[branch]
            finally:
                del self.held[branch]
        else:
            # To avoid a tie, the watcher first sees the branch that has just ended.
            for _ in range(CALLBACK_ITERATIONS // 2):
                await asyncio.sleep(0)
        self._claim(branch)

    def _claim(self, branch: Branch) -> None:
        for each in (branch.watched_by or branch.lineage[1:2]) if self._due else ():
            self._due.get(_race_of(each), set()).discard(_label_of(branch))

    def advance(self) -> float:
        """Let one branch end, unless its winners can still arrive. Return how long to wait for a change."""
        if not self.held:
            return math.inf
        checked = set()
        for branch in sorted(self.held, key=self._place):
            watcher = self._watcher(branch)
            if watcher and (watcher in checked or self._awaits(branch, watcher)):
                checked.add(watcher)
                continue
            for each in (branch, *self._tied(branch)):
                if not self.held[each].done():
                    self.held[each].set_result(None)
            return 0
        return self._activity.left() or 1

    def _awaits(self, branch: Branch, watcher: Branch) -> bool:
        if not (winners := self._ahead(branch)):
            return False
        activity, order, ranks = self._activity, self._activity.order, set(map(_rank_in, winners))
        live = self._live.values()
        rivals = {each for each in live if any(watcher in (up, *up.watched_by) for up in each.lineage)}
        calls = [each.call for each in rivals if each.call]
        if any(each.is_added or order.rank(each) <= max(ranks) for each in calls):
            return True
        busy = rivals.intersection(activity.busy())
        # A result has already waited a whole period for these.
        overdue = [each.on_abandoned for each in busy if each.on_abandoned]
        if not busy or (activity.left() and not overdue):
            return bool(busy)
        for abandon in overdue:
            abandon()
        late = [each for each in ranks if order.is_unclaimed(each)]
        if late := late or [each.last_result for each in rivals if _label_of(each) in winners]:
            message = (
                f"the branch with {order.describe(branch.last_result)} ended before the one with "
                f"{order.describe(late[0])}, which won their race in an earlier pass; "
                "move the slow work of concurrent branches into steps"
            )
            activity.handler_pass.fail(JobFailure(message))
        else:
            self._marks.add("g", _race_of(watcher))
            del self._due[_race_of(watcher)]
        return False

    def cancel(self) -> None:
        for each in self.held.values():
            each.cancel()
