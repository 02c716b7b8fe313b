"""The order in which every pass of an asynchronous handler receives its results.

A result's *rank* is its place in that order. A call's `since` is the rank that the handler had received when it first
made the call. Two calls *overlap* if the `since` of each is below the rank of the other. A call of an earlier pass is
*unclaimed* until this pass makes it, and withholds the results that it overlaps.
"""

import bisect
import heapq
import math
from collections.abc import Iterable
from datetime import datetime

from .._errors import JobFailure
from .._wire import Json
from .calls import Call
from .handler_pass import HandlerPass
from .journal import NESTING, RETRY_NOTE, id_of, rank_of

# Early events follow their `since` in their own order, and precede any failure.
_EARLY_EVENT_SPACING = 1e-10
_MASK_BITS = 128


def time_of(entry: Json, field: str) -> float:
    return datetime.fromisoformat(entry[field]).timestamp() if field in entry else -math.inf


class ResultOrder:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self.received = 0.0
        # The rank of the last result that the handler received without branches. Older unclaimed calls were removed.
        self.floor = 0.0
        self._pass = handler_pass
        self._marks = marks = handler_pass.journal.marks
        self._since = {each: min(map(float, values)) for each, values in marks["c"].items()}
        self._entries: dict[str, Json] = {}
        self._last_added = 0.0
        # A heap with the ranks of the results that were delivered out of turn.
        self.ahead: list[float] = []
        self._read_entries()
        self._overtaken = {
            each: values for each, values in marks["x"].items() if each not in marks["b"] and each not in marks["f"]
        }
        self._expired_earlier = set(self._overtaken)
        self._unclaimed = {
            each: self._rank(each, self._entries.get(each))
            for each in self._since
            if each not in marks["f"] and each not in self._overtaken
        }
        seen = max([0, *(self._since[each] for each in self._unclaimed), *map(float, marks["o"])])
        # The highest rank that an earlier pass is known to have received.
        self.last_seen = max((rank for rank in self._unclaimed.values() if rank <= seen), default=0)
        # A redelivery gives a repaired group a new order, and leaves a gap where the handler first received it.
        orders = {entry.get("order") for entry in self._entries.values()}
        self._gap = next((each for each in range(1, handler_pass.journal.cursor + 1) if each not in orders), math.inf)
        self._had_marks = bool(marks["c"])

    def _read_entries(self) -> None:
        """Derive `since` for the calls without a mark."""
        ended = [(0, -math.inf)]
        for key, entry in self._pass.journal.entries.items():
            self._entries[call_id := id_of(*key)] = entry
            if key in self._pass.journal.revoked or key[0] == RETRY_NOTE or f" {NESTING} " in key[0]:
                self._since.pop(call_id, None)
            elif entry["kind"] in ("step", "failure"):
                self._since.setdefault(call_id, math.nextafter(self._rank(call_id, entry), -1))
            elif call_id not in self._since and (entry["kind"] != "event" or "until" in entry):
                start = time_of(entry, "started_at")
                self._since[call_id] = next(order for order, end in reversed(ended) if end <= start)
            if entry["done"]:
                bisect.insort(ended, (entry["order"], time_of(entry, "ended_at")))

    def _rank(self, call_id: str, entry: Json | None) -> float:
        if not entry or not entry["done"]:
            return math.inf
        if call_id in self._marks["r"]:
            return float(self._marks["r"][call_id][0])
        rank = rank_of(entry)
        return (
            max(rank, self._since.get(call_id, 0) + rank * _EARLY_EVENT_SPACING) if entry["kind"] == "event" else rank
        )

    def rank(self, call: Call) -> float:
        """Return the rank of a call's result, which is infinite until there is one."""
        if call.rank == math.inf and (entry := self._pass.journal.finished(call.key)):
            call.rank = self._rank(call.id, entry)
        return call.rank

    def claim(self, call: Call) -> None:
        self.require_in_time(call.id)
        self._unclaimed.pop(call.id, None)
        call.is_new = call.id not in self._since
        call.since = self._since.get(call.id, self.received)

    def admit(self, call: Call) -> None:
        call.since = self._since.setdefault(call.id, max(self.received, call.branch_rank))

    def catch_up(self, calls: Iterable[Call]) -> None:
        """Count the results that were delivered out of turn as received, once no earlier one is left."""
        ranks = (*self._unclaimed.values(), *map(self.rank, calls)) if self.ahead else ()
        limit = min((each for each in ranks if each > self.received), default=math.inf)
        while self.ahead and self.ahead[0] < limit:
            self.received = max(self.received, heapq.heappop(self.ahead))

    def unclaim(self, call: Call) -> None:
        if not call.is_new:
            self._unclaimed[call.id] = self.rank(call)

    def mark(self, call: Call) -> None:
        # An added step is marked with its result, so that it still counts as added after a crash.
        if call.is_new and not call.is_added and call.kind != "snooze":
            self._marks.add("c", call.id, call.since)

    def place_added(self, call: Call) -> None:
        """Rank the result of an added step before the stored ones that have waited for it."""
        call.rank = self._last_added = math.nextafter(max(self.received, self._last_added), math.inf)
        self._marks.add("c", call.id, call.since, into=call.marks)
        self._marks.add("r", call.id, call.rank, into=call.marks)

    @property
    def is_replaying(self) -> bool:
        return self.received < self.last_seen

    @property
    def _position(self) -> str:
        return str(round(float(self.received), 10))  # Rounding ignores added steps.

    @property
    def is_known(self) -> bool:
        """Whether an earlier pass has gone on from here."""
        return self.is_replaying or self._position in self._marks["o"]

    def note_busy(self, ranks: Iterable[float]) -> None:
        """Record the busy branches, each by the rank of its last result."""
        self._marks.add("o", self._position, f"{sum({1 << int(rank) % _MASK_BITS for rank in ranks}):x}")

    def was_busy(self, rank: float) -> bool:
        return any(int(mask, 16) >> int(rank) % _MASK_BITS & 1 for mask in self._marks["o"].get(self._position, ()))

    def is_added(self, call: Call) -> bool:
        """Tell a branch's call that a deployment added from one that an earlier pass was too slow to reach."""
        return call.is_new and self._had_marks and self.is_known and not self.was_busy(call.branch_rank)

    def missing(self, call: Call, *, with_earlier: bool = False) -> list[str]:
        """Return the unclaimed calls that overlap a call, and optionally the concurrent ones that only precede it."""
        rank, marked = self.rank(call), self._marks["c"]
        lowest = min(call.since, self.received) if with_earlier else call.since
        # The calls that follow an added step, or a repaired group, were first made without that result.
        highest = rank if call.id in self._marks["r"] else math.inf
        before = min(rank, self._gap) if call.kind == "children" and call.since < self._gap else rank
        return [
            each
            for each, other in self._unclaimed.items()
            if (since := self._since[each]) < before
            and (lowest if each in marked else call.since) < other <= highest
            and not since < self.floor <= call.since
            and (each in marked or call.id not in marked)
        ]

    def may_precede(self, call: Call, withheld: Call) -> bool:
        """Return whether a later result can pass a withheld one, as after a deployment that reorders a branch."""
        return call.since >= withheld.rank and not (call.id in self._marks["c"] and self.missing(call))

    def due(self) -> list[str]:
        """Return the unclaimed calls that an earlier pass had made by now."""
        return [each for each, rank in self._unclaimed.items() if self._since[each] <= self.received < rank]

    def is_unclaimed(self, rank: float) -> bool:
        late = (self._rank(each, self._entries.get(each)) for each in self._overtaken)
        return rank in self._unclaimed.values() or rank in late

    def describe(self, rank: float) -> str:
        entries = self._pass.journal.entries.copy().items()
        return next((f'"{key[0]}"' for key, entry in entries if self._rank(id_of(*key), entry) == rank), "no step")

    def skip(self, missing: Iterable[str]) -> None:
        for each in missing:
            del self._unclaimed[each]

    def expire(self, missing: list[str], withheld: Call | None) -> None:
        self.skip(missing)
        for each in missing:
            self._marks.add("x", each, withheld.id if withheld else "-")
            self._overtaken[each] = self._marks["x"][each]
        if withheld:
            self._entries.setdefault(withheld.id, {"name": withheld.key[0], "done": False})
        names = ", ".join(f'"{self._entries[each]["name"]}"' for each in missing[:10] if each in self._entries)
        self._pass.lease.log(f"The handler continues without {names or 'a step'}, which an earlier pass called by now")

    def _had_acted(self, call_id: str, rank: float) -> bool:
        """Return whether an earlier pass has let a call be overtaken, and made calls afterward."""
        return call_id in self._expired_earlier and max(self._since.values()) >= rank

    def is_out_of_turn(self, call: Call) -> bool:
        return call.id in self._overtaken or self._since.get(call.id, self.received) != self.received

    def excuse(self, call: Call) -> None:
        """Accept an overtaken call that couldn't have come earlier."""
        if self._overtaken.pop(call.id, None):
            self._marks.add("f", call.id)

    def require_in_time(self, *call_ids: str) -> None:
        """Fail the attempt if a later result has overtaken that of a call."""
        for call_id, other in [(each, other) for each in call_ids for other in self._overtaken.pop(each, ())]:
            self._marks.add("b", call_id)
            late, early = self._entries.get(call_id), self._entries.get(other)
            if late and early and self._rank(call_id, late) < (rank := self._rank(other, early)):
                message = (
                    f'the handler received "{early["name"]}" before "{late["name"]}", which an earlier pass received '
                    "first; move the slow work of concurrent branches into steps"
                )
                has_acted = self._pass.last_start_rank >= min(rank, self.received) > 0
                self._pass.fail(JobFailure(message, final=has_acted or self._had_acted(call_id, rank)))
