"""Compares a pass with the stored steps, which catches both changed code and another path.

A *real wait* is a sleep, an event with a deadline, a sealed group or a decision, but no backoff. The steps and groups
that precede one are *history*, and nothing new starts until the pass has reached them all. Later steps bind no pass, so
a retry can loop over the items that are left.
"""

import re
from collections.abc import Collection

from .._wire import Json
from .calls import Call
from .formats import DEADLINE, DECISION, is_internal, stored_name
from .journal import Journal, Key
from .marks import id_of


def _is_real_wait(entry: Json) -> bool:
    if entry["kind"] == "children":
        return bool(entry.get("sealed"))
    return "until" in entry or entry["kind"] == "sleep" or entry["name"].endswith(DECISION)


class History:
    def __init__(self, journal: Journal, proof: Collection[Key]) -> None:
        """`proof` has the calls that this process's code is known to reach."""
        self._journal, self._marks = journal, journal.marks
        self._positions = {key: position for position, key in enumerate(journal.entries)}
        self.reached: set[Key] = set()
        # What the pass has yet to reach: history, other steps, and real waits with their positions.
        self._missing: dict[Key, Json] = {}
        self._recent: set[Key] = set()
        self._waits: dict[Key, int] = {}
        self._read_entries()
        for key in proof:
            self.reach(key)

    def _read_entries(self) -> None:
        steps, last_wait, void = {}, -1, self._marks["void"]
        for position, (key, entry) in enumerate(self._journal.entries.items()):
            if is_internal(key[0]) or key in self._journal.revoked:
                continue
            is_deadline = entry["kind"] == "sleep" and key[0].endswith(DEADLINE)
            is_called = is_deadline or not (void and id_of(*key) in void)
            if _is_real_wait(entry) and (is_called or entry["kind"] == "event"):
                last_wait = position
                if is_called:
                    self._waits[(key[0].removesuffix(DEADLINE) + DECISION, key[1]) if is_deadline else key] = position
            if is_called and entry["kind"] not in ("sleep", "event") and not key[0].endswith(DECISION):
                steps[key] = entry
        last_order = max(map(int, self._marks["history"]), default=0)
        for key, entry in steps.items():
            if self._skips(key) % 2 == 0:
                if self._positions[key] <= last_wait or entry.get("order", last_order + 1) <= last_order:
                    self._missing[key] = entry
                else:
                    self._recent.add(key)

    def _skips(self, key: Key) -> int:
        skipped = self._marks["skipped"]
        return int(skipped.get(id_of(*key), 0)) if skipped else 0

    def reach(self, key: Key) -> None:
        self.reached.add(key)
        self._missing.pop(key, None)
        self._waits.pop(key, None)
        self._recent.discard(key)
        if (skips := self._skips(key)) % 2:
            self._marks.add("skipped", id_of(*key), skips + 1)

    def retire(self, name: str | re.Pattern[str]) -> None:
        names = [stored_name(name), stored_name(name + DECISION)] if isinstance(name, str) else []
        for key in [*self._missing, *self._waits, *self._recent]:
            if key[0] in names or (isinstance(name, re.Pattern) and name.search(key[0])):
                self.reach(key)

    def before_wait(self) -> None:
        """Keep the steps that this pass has passed by from becoming history through the next report."""
        for key in self._recent:
            self._marks.add("skipped", id_of(*key), self._skips(key) + 1)
        self._recent.clear()

    def lacks_before(self, order: int) -> bool:
        return any(each.get("order", order) < order for each in self._missing.values())

    def obstacle(self, call: Call) -> Key | None:
        """Return a stored call that the pass must reach before this one starts."""
        if call.key in self._journal.entries:
            return None
        if call.kind == "wait" and (call.key[0].removesuffix(DECISION) + DEADLINE, call.key[1]) in self._positions:
            return None
        if self._missing:
            return next(iter(self._missing))
        # A repeated name is matched by its position, so a call that was inserted before a wait would shift the others.
        if call.previous in self._positions and not call.is_timed:
            return next((key for key, each in self._waits.items() if each > self._positions[call.previous]), None)
        return None
