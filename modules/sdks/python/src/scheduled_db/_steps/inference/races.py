"""Keeps the order in which branches end, which decides a race if they work outside steps after their last results."""

import asyncio
import math
from itertools import islice

from ..._errors import chain_of
from ..handler_pass import HandlerPass
from ..marks import id_of
from .branches import Branch, Branches
from .order import Order
from .states import State

# Delayed branches read one after another, which would slow down the replay of a wide fan-out.
_MAX_DELAYED_SIBLINGS = 8


class Races:
    def __init__(self, handler_pass: HandlerPass, branches: Branches, order: Order) -> None:
        self._pass = handler_pass
        self._marks = handler_pass.journal.marks
        self._branches = branches
        self._order = order
        # For each branch, the first of its tasks that has ended since it last returned from `asyncio.wait`.
        self._winners: dict[Branch, str] = {}
        # The positions of branches that may have announced their end too early, and the places that would prevent it.
        self.early: dict[str, float] = {}
        self._starts = dict(self._marks["delay"])
        branches.before_resuming, branches.before_ending = self.before_resuming, self.before_ending
        branches.on_race = self.on_race

    def on_race(self, branch: Branch) -> None:
        """Have the path checked from now on, because timing can choose the next call even if no task makes one."""
        if (reader := branch.readers[-1]).has_calls or not reader.parent:
            self._marks.add("rival", "timing")
            self._order.is_concurrent = reader.has_raced = True

    def before_resuming(self, branch: Branch) -> asyncio.Future[None] | None:
        if not self._pass.is_active:
            return None
        if place := self._starts.pop(branch.id, None):
            return self._order.hold(branch, float(place))
        if branch in self._winners and any(each.f_code is asyncio.wait.__code__ for each in branch.frames):
            wake = id_of(self._winners.pop(branch), "wake")
            if wake in self._order.unclaimed:
                return self._order.hold(branch, self._order.records[wake].place, wake)
            self._order.record("wake", wake, branch)
        return None

    def before_ending(self, branch: Branch, end: Exception) -> asyncio.Future[None] | None:
        order, parent = self._order, branch.parent
        if not parent or not self._pass.is_active or branch.limit or branch.id in self._marks["void"]:
            return None
        if not isinstance(end, StopIteration) and any(each.error in chain_of(end) for each in self._pass.failures):
            return None  # After a retry, the branch will end elsewhere.
        record = order.records.get(branch.id)
        is_racing = record or branch.id in self._marks["rival"]
        if is_racing and not (order.is_next(record.place) if record else not order.is_replaying):
            if self._may_have_announced(branch, parent):
                place = math.nextafter(record.place, -1) if record else math.nextafter(order.horizon, math.inf)
                self.early[branch.position] = place
            return order.hold(branch, record.place if record else math.inf, branch.id)
        if record:
            order.reach(record.place, record.id)
        if is_racing or self._is_contested(branch, parent):
            self.on_end(branch)
        return None

    def on_end(self, branch: Branch) -> None:
        """Note an end that may decide a race."""
        for parent in branch.ancestors[:1]:
            self._winners.setdefault(parent, branch.id)
            if self._order.record("end", branch.id, branch):
                rivals = self._marks["rival"]
                for each in parent.children:
                    if each.id not in rivals and each is not branch and self._can_compete(each, parent):
                        self._marks.add("rival", each.id)

    def has_lost(self, branch: Branch) -> bool:
        return any(each.id in self._marks["rival"] and each.id not in self._marks["end"] for each in branch.lineage)

    def _can_compete(self, branch: Branch, parent: Branch) -> bool:
        return branch.has_calls or parent.state in (State.RACING, State.IDLE)

    def _is_contested(self, branch: Branch, parent: Branch) -> bool:
        """Return whether the time of an end can matter. It doesn't within a read, or if all branches are joined."""
        siblings = islice(parent.children, _MAX_DELAYED_SIBLINGS)
        if not self._can_compete(branch, parent):
            return False
        if not (parent.calling_children or any(each.names_call for each in siblings)):
            return False
        return not branch.is_joined or self._may_have_announced(branch, parent)

    def _may_have_announced(self, branch: Branch, parent: Branch) -> bool:
        if branch.rank != branch.own_rank:
            return False  # Delaying it would also delay the calls of its tasks, or an added step.
        if parent.started.get(branch.name, len(parent.children)) > _MAX_DELAYED_SIBLINGS:
            return False
        return parent.state not in (State.JOINING, State.RACING) or any(self._branches.outside_calls(State.IDLE))
