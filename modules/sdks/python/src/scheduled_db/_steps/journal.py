"""What the server stores for an execution: its steps, and the marks that passes leave for later ones.

A mark is a letter, a subject, and perhaps a value. ID identifies a call, and `order.py` defines ranks.

    c ID SINCE    The call was concurrent with others.
    r ID RANK     A deployment added the step, so its result was received before its order.
    f ID          The call holds nothing back.
    x ID ID2      The period ran out for ID while ID2 was withheld, or "-" for a suspension.
    b ID          The call arrived after all, and holds again.
    o RANK MASK   The branches in MASK were busy when the pass went on from RANK.
    p ID COUNT    Suspensions at one point have interrupted a busy branch COUNT times.
    g ID          A task was busy for a whole period, and counts as a background task, or a race's winner is gone.
    w ID N:LABEL  The branch LABEL was the Nth to end in the race ID; see `races.py`.
    e ID LABEL    The branch LABEL lost the race ID without having made a call.
    q ID          The tasks of a coroutine function block each other, as at a semaphore, so their order can vary.
    a ID DIGEST   The step's arguments.
"""

import hashlib
import threading

from .._wire import Json

MAX_STEPS = 1000
_MAX_MARKS = 3900
# Marks that only serve a warning leave room for the others.
_MAX_MARKS_WITH_ARGUMENTS = 1000
# Revoked failures are listed in steps of this name. Their uses count down, so a handler can't reach them.
RETRY_NOTE = "(retried steps)"
NESTING = "»"
Key = tuple[str, int]


def _key_of(entry: Json) -> Key:
    return entry["name"], entry.get("use", 1)


def id_of(name: str, use: object) -> str:
    return hashlib.sha256(f"{name}\0{use}".encode(errors="replace")).hexdigest()[:12]


class Marks:
    def __init__(self, granted: Json) -> None:
        self.are_supported = "marks" in granted
        self.unsent: set[str] = set()
        self._count = len(granted.get("marks", ()))
        self._values: dict[str, dict[str, list[str]]] = {}
        for mark in granted.get("marks", ()):
            letter, subject, value, *_ = f"{mark}  ".split(" ")
            self[letter].setdefault(subject, []).append(value)

    def __getitem__(self, letter: str) -> dict[str, list[str]]:
        return self._values.setdefault(letter, {})

    @property
    def have_room(self) -> bool:
        return self.are_supported and self._count < _MAX_MARKS

    def add(self, letter: str, subject: str, value: object = "", *, into: set[str] | None = None) -> None:
        """Send a mark with the next report, or with the one that takes `into`. Without room, it lasts for this pass."""
        if str(value) not in (values := self[letter].setdefault(subject, [])):
            values.append(str(value))
            if self.have_room and (letter != "a" or self._count < _MAX_MARKS_WITH_ARGUMENTS):
                self._count += 1
                (self.unsent if into is None else into).add(f"{letter} {subject} {value}".rstrip())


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


def rank_of(entry: Json) -> float:
    """Return when the handler first saw a result. A failure is stored later than that."""
    order: float = entry.get("order", 0)
    return float(entry["result"].get("rank", order)) if entry["kind"] == "failure" else order
