"""The marks that a pass leaves for later ones.

A mark is the prefix `p:`, a word, a subject and perhaps a value. Marks without the prefix belong to other SDKs, and are
ignored. CALL and BRANCH are IDs, and `inference/order.py` defines places.

    call CALL PLACE BRANCH   The branch made the call, during or after concurrency.
    end BRANCH PLACE BRANCH  The branch ended while another could notice when.
    wake ID PLACE BRANCH     The branch returned from `asyncio.wait`.
    rival BRANCH             The branch was still running when a sibling's end was recorded.
    rival CALL               The call raced against a timeout, and the one that it displaced still followed.
    rival timing             Timing may have chosen a call, so every pass checks its path.
    added CALL PLACE         A deployment added the step, so its result comes before its order.
    delay ID PLACE           The call's result is delivered, or the branch starts, only at this place.
    void ID                  Later passes need not repeat the call, end or wake.
    instead CALL CALL        The first call was new where the second was expected.
    slow BRANCH              The branch may be reading even if it seems to be blocked.
    endless ID               A branch spent a whole period at this position or site, so no pass waits there again.
    quiet ID [paused]        The same for the shorter wait of a task that seemed to lead to no call.
    arguments CALL DIGEST    The step's arguments.
    open CALL                `wait_for_any` began this wait for an event, so it has no deadline of its own.
    expired CALL             This wait for an event timed out after it was cancelled, so the next one is a new use.
"""

import hashlib
from collections import defaultdict
from typing import Literal

from .._wire import Json

Word = Literal[
    "call",
    "end",
    "wake",
    "rival",
    "added",
    "delay",
    "void",
    "instead",
    "slow",
    "endless",
    "quiet",
    "arguments",
    "open",
    "expired",
]
_PREFIX = "p:"
_MAX_MARKS = 3900
# Less important marks leave room for the others.
_MAX_MARKS_BY_WORD = {"arguments": 1000, "rival": 2000, "end": 2800, "wake": 2800}


def id_of(name: str, use: object) -> str:
    return hashlib.sha256(f"{name}\0{use}".encode(errors="replace")).hexdigest()[:12]


class Marks:
    def __init__(self, granted: Json) -> None:
        self.unsent: set[str] = set()
        self._count = len(granted.get("marks", ()))
        self._values: defaultdict[str, dict[str, str]] = defaultdict(dict)
        for mark in granted.get("marks", ()):
            if mark.startswith(_PREFIX):
                word, _, rest = mark.removeprefix(_PREFIX).partition(" ")
                subject, _, value = rest.partition(" ")
                self._values[word][subject] = value

    def __getitem__(self, word: Word) -> dict[str, str]:
        return self._values[word]

    @property
    def have_room(self) -> bool:
        return self._count < _MAX_MARKS

    def add(self, word: Word, subject: str, value: object = "", *, into: set[str] | None = None) -> None:
        """Send a mark with the next report, or with the one that takes `into`. Without room, it lasts for this pass."""
        if subject not in self._values[word]:
            self._values[word][subject] = str(value)
            if self._count < _MAX_MARKS_BY_WORD.get(word, _MAX_MARKS):
                self._count += 1
                (self.unsent if into is None else into).add(f"{_PREFIX}{word} {subject} {value}".rstrip())
