"""The order in which earlier passes made calls, received results and ended branches.

Each has a *place* on one scale. A result's place is its `rank`, which is normally its order on the server. A call's
place is its `since`, the place that the handler had reached. Without a mark, it is derived from the stored steps.
"""

import asyncio
import bisect
import heapq
import itertools
import math
from collections.abc import Callable
from operator import itemgetter
from typing import NamedTuple

from ..._wire import Json
from ..calls import Call
from ..journal import NESTING, RETRY_NOTE, Journal, rank_of, time_of
from ..marks import Word, id_of
from .branches import Branch, Branches

# Early events follow their call in their own order. They precede the next end, and all ends precede the next failure.
_EARLY_EVENT_SPACING = 1e-10
_END_SPACING = 2e-7


class Record(NamedTuple):
    place: float
    is_call: bool
    id: str
    # The ID of its branch, which only a mark tells.
    owner: str = ""


class Hold(NamedTuple):
    place: float
    number: int
    future: asyncio.Future[None]
    branch: Branch
    # The end or wake that is held, if it is one.
    id: str


class Order:
    def __init__(self, journal: Journal, branches: Branches, on_hold: Callable[[], None]) -> None:
        self._branches, self._on_hold = branches, on_hold
        self._journal = journal
        self._marks = journal.marks
        self.clock = 0.0
        # The rank of the last result that the handler received without branches. It has left its older calls behind.
        self.floor = 0.0
        # Whether any task but the handler's own has made a call.
        self.is_concurrent = False
        # Whether new marks affect the handler's path, so that they must be stored before more work begins.
        self.has_decided = False
        self.records: dict[str, Record] = {}
        for word in ("call", "end", "wake"):
            for subject, value in self._marks[word].items():
                place, _, owner = value.partition(" ")
                self.records[subject] = Record(float(place), word == "call", subject, owner)
        self._read_entries()
        # The records that this pass hasn't repeated, and a heap with those of them that it still waits for.
        self.unclaimed = self.records.keys() - self._marks["void"].keys()
        self._expected = sorted(self.records[each] for each in self.unclaimed)
        self.horizon = self._expected[-1].place if self._expected else 0.0
        self.last_skipped = ""
        self.held: list[Hold] = []
        # The branches whose new work or unrecorded end waits for the end of the replay.
        self.gated: list[Hold] = []
        self._numbers = itertools.count()
        self._last_added = 0.0

    def _read_entries(self) -> None:
        ended: list[Json] = []
        for key, entry in self._journal.entries.items():
            call_id = id_of(*key)
            if key in self._journal.revoked or key[0] == RETRY_NOTE or f" {NESTING} " in key[0]:
                self.records.pop(call_id, None)
            elif call_id not in self.records and entry["kind"] in ("step", "failure"):
                self.records[call_id] = Record(math.nextafter(rank_of(entry), -1), True, call_id)
            elif call_id not in self.records and (entry["kind"] != "event" or "until" in entry):
                start = time_of(entry, "started_at")
                earlier = (each["order"] for each in reversed(ended) if time_of(each, "ended_at") <= start)
                self.records[call_id] = Record(next(earlier, 0), True, call_id)
            if entry["done"]:
                bisect.insort(ended, entry, key=itemgetter("order"))

    def rank(self, call: Call) -> float:
        """Return the place of a call's result, which is infinite until there is one."""
        if call.rank == math.inf and (entry := self._journal.finished(call.key)):
            call.rank = rank_of(entry)
            if place := self._marks["added"].get(call.id) or self._marks["delay"].get(call.id):
                call.rank = float(place)
            elif call.kind == "event":
                call.rank = max(call.rank, call.since + call.rank * _EARLY_EVENT_SPACING)
        return call.rank

    def claim(self, call: Call) -> None:
        self.unclaimed.discard(call.id)
        call.is_new = call.id not in self.records
        call.since = self.clock if call.is_new else self.records[call.id].place

    def unclaim(self, call: Call) -> None:
        self.unclaimed.add(call.id)
        heapq.heappush(self._expected, self.records[call.id])

    def expected(self) -> Record | None:
        """Return the first record that the pass waits for."""
        while self._expected:
            first = self._expected[0]
            if first.id in self.unclaimed and (first.place >= self.floor or first.owner not in ("", "root")):
                if not (
                    (owner := self._branches.by_id.get(first.owner)) and owner.has_ended and owner.task.cancelled()
                ):
                    return first
            heapq.heappop(self._expected)
        return None

    def skip(self) -> None:
        record = heapq.heappop(self._expected)
        self.clock = max(self.clock, record.place)
        if record.is_call:
            self.last_skipped = record.id

    def is_due(self, place: float) -> bool:
        return not (first := self.expected()) or place <= first.place

    def is_next(self, place: float) -> bool:
        return self.is_due(place) and not ((first := self.first_held()) and first.place < place)

    @property
    def is_replaying(self) -> bool:
        return not self.is_next(max(self.clock, self.horizon) + _END_SPACING)

    def reach(self, place: float, record_id: str) -> None:
        self.clock = max(self.clock, place)
        self.unclaimed.discard(record_id)

    def hold(self, branch: Branch, place: float = math.inf, record_id: str = "") -> asyncio.Future[None]:
        """Return a future that keeps a branch waiting for a place, by default for the end of the replay."""
        hold = Hold(place, next(self._numbers), future := self.block(branch), branch, record_id)
        heapq.heappush(self.held if place < math.inf else self.gated, hold)
        return future

    def block(self, branch: Branch) -> asyncio.Future[None]:
        if not branch.hold or branch.hold.done():
            branch.hold = self._branches.loop.create_future()
            self._on_hold()
        return branch.hold

    def successors(self, branch: Branch) -> list[Record]:
        """Return the unclaimed records that came next in a branch's lineage, and then those of absent tasks."""
        lineage = {each.id for each in branch.lineage}
        later = sorted(record for each in self.unclaimed if (record := self.records[each]).place >= branch.own_rank)
        absent = [each for each in later if each.owner not in self._branches.by_id]
        return [each for each in later if each.owner in lineage] + absent

    def first_held(self) -> Hold | None:
        while self.held and self.held[0].future.done():
            heapq.heappop(self.held)
        return self.held[0] if self.held else None

    def record(self, word: Word, record_id: str, branch: Branch) -> bool:
        """Give an end or a wake the next place, unless an earlier pass may have gone on from it unrecorded."""
        if is_new := record_id not in self.records and not (self.is_replaying and self.successors(branch)):
            self.horizon = max(self.clock, self.horizon) + _END_SPACING
            self._marks.add(word, record_id, f"{self.horizon} {branch.id}")
            self.has_decided = self.is_concurrent = True
        return is_new

    def record_call(self, call: Call, branch: Branch) -> None:
        self.has_decided |= branch.has_raced
        # An added step is marked with its result, so that it still counts as added after a crash.
        if call.is_new and call.kind != "snooze" and (self.is_concurrent or call.is_added):
            self._marks.add("call", call.id, f"{call.since} {branch.id}", into=call.marks if call.is_added else None)

    def place_added(self, call: Call) -> None:
        """Place the result of an added step before the stored ones that have waited for it."""
        call.rank = self._last_added = math.nextafter(max(self.clock, self._last_added), math.inf)
        self._marks.add("added", call.id, call.rank, into=call.marks)
