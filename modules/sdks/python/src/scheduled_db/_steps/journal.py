"""The steps that the server has stored for an execution, with the order in which they finished."""

import math
import threading
from datetime import datetime

from .._wire import Json
from .marks import Marks

MAX_STEPS = 1000
# Revoked failures are listed in steps of this name. Their uses count down, so a handler can't reach them.
RETRY_NOTE = "(retried steps)"
NESTING = "»"
Key = tuple[str, int]


def _key_of(entry: Json) -> Key:
    return entry["name"], entry.get("use", 1)


class Journal:
    def __init__(self, granted: Json) -> None:
        # The highest order up to which all results are known.
        self.cursor: int = granted.get("last_order", 0)
        self.entries = {_key_of(entry): entry for entry in granted.get("steps", ())}
        self.marks = Marks(granted)
        self.revoked: set[Key] = set()
        self.next_note = MAX_STEPS
        self._ahead: set[int] = set()
        self._before_wait: set[Key] = set()
        self._lock = threading.Lock()
        has_later_wait = False
        for key, entry in reversed(self.entries.items()):
            if key[0] == RETRY_NOTE and key[1] > MAX_STEPS // 2:
                self.next_note = min(self.next_note, key[1] - 1)
                # A final error's note is for a redelivery, which has a new retry budget, and not for a crash.
                if entry["result"].get("final", 0) < granted["attempt"] - granted.get("failures", 0):
                    self.revoked.update(map(_key_of, entry["result"]["retried"]))
            if has_later_wait:
                self._before_wait.add(key)
            has_later_wait |= "until" in entry or entry["kind"] == "children"

    def add(self, entry: Json) -> None:
        with self._lock:
            self.entries[_key_of(entry)] = entry
            self._ahead.add(entry["order"])
            while self.cursor + 1 in self._ahead:
                self.cursor += 1

    def finished(self, key: Key) -> Json | None:
        entry = self.entries.get(key)
        return entry if entry and entry["done"] else None

    def is_permanent(self, key: Key) -> bool:
        """Return whether a stored failure holds even if the handler raises it."""
        return not self.entries[key]["result"].get("provisional") or key in self._before_wait

    def last_failures(self, key: Key) -> list[Key]:
        """Return the uses of a name from this one on if all are failures, and otherwise none."""
        later = [each for each in self.entries if each[0] == key[0] and each[1] >= key[1]]
        return later if all(self.entries[each]["kind"] == "failure" for each in later) else []


def time_of(entry: Json, field: str, default: float = -math.inf) -> float:
    return datetime.fromisoformat(entry[field]).timestamp() if field in entry else default


def rank_of(entry: Json) -> float:
    """Return when the handler first saw a result. A failure is stored later than that."""
    order: float = entry.get("order", 0)
    return float(entry["result"].get("rank", order)) if entry["kind"] == "failure" else order
