"""The steps that the server has stored for an execution, in the order of their creation."""

import math
from datetime import datetime

from .._wire import Json
from .marks import Marks

MAX_STEPS = 1000
# Release 1.5 lists the caught errors that it has revoked in steps of this name. Their uses count down from the limit.
_RETRY_NOTE = "(retried steps)"
Key = tuple[str, int]


def _key_of(entry: Json) -> Key:
    return entry["name"], entry.get("use", 1)


class Journal:
    def __init__(self, granted: Json) -> None:
        # The highest order up to which all results are known.
        self.cursor: int = granted.get("last_order", 0)
        self.entries = {_key_of(entry): entry for entry in granted.get("steps", ())}
        self.marks = Marks(granted)
        # The notes of release 1.5, and the errors that they revoke. No call gets one of these uses.
        self.revoked: set[Key] = set()
        self._ahead: set[int] = set()
        errors = {key: entry["result"] for key, entry in self.entries.items() if entry["kind"] == "failure"}
        for key, note in errors.items():
            if key[0] == _RETRY_NOTE and key[1] > MAX_STEPS // 2:
                self.revoked.add(key)
                # A final error's note is for a redelivery, which has a new retry budget, and not for a crash.
                if note.get("final", 0) < granted["attempt"] - granted.get("failures", 0):
                    self.revoked.update(map(_key_of, note["retried"]))
        # A step whose error release 1.5 has stored as a copy, which no handler can get any longer.
        self.copied_error = next(
            (key[0] for key, record in errors.items() if "reason" not in record and key not in self.revoked), None
        )

    def add(self, entry: Json) -> None:
        self.entries[_key_of(entry)] = entry
        self._ahead.add(entry["order"])
        while self.cursor + 1 in self._ahead:
            self.cursor += 1

    def finished(self, key: Key) -> Json | None:
        entry = self.entries.get(key)
        return entry if entry and entry["done"] else None


def time_of(entry: Json, field: str, default: float = -math.inf) -> float:
    return datetime.fromisoformat(entry[field]).timestamp() if field in entry else default
