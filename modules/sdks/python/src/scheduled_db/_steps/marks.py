"""The marks that a pass leaves for later ones.

A mark is the prefix `p:`, a word, and perhaps a subject and a value. Marks without the prefix belong to other SDKs, and
are ignored. ID is `id_of` a call, and ORDER is the journal's cursor. If a subject has several numbers, the highest
applies.

    history ORDER        The results up to this order precede a wait; see `history.py`.
    skipped ID N         While N is odd, a pass has gone on to a wait without this step, so it isn't history.
    joined               The handler makes calls from asyncio tasks of its own.
    late ID MS           The call came after the suspension, so later passes wait for it for this many milliseconds.
    vain ID MS           A pass has waited that long, and the call didn't come.
    endless              A suspension has waited in vain for a branch to end, so later ones cancel such branches.
    patient - ORDER      A probe has failed, perhaps because it interrupted a read, so the next pass postpones it.
    void ID              No pass has to reach this step or wait, although its name may not show that.
    open ID              `wait_for_any` began this wait for an event, so it has no deadline of its own.
    arguments ID DIGEST  The step's arguments.
    call ID …            Release 1.5 has recorded a concurrent call.
"""

import hashlib
from collections import defaultdict
from typing import Literal

from .._wire import Json

Word = Literal[
    "history", "skipped", "joined", "late", "vain", "endless", "patient", "void", "open", "arguments", "call"
]
_PREFIX = "p:"
_MAX_MARKS = 3900
# These marks only allow a warning, so they leave room for the others.
_MAX_MARKS_FOR_ARGUMENTS = 1000


def id_of(name: str, use: object) -> str:
    return hashlib.sha256(f"{name}\0{use}".encode(errors="replace")).hexdigest()[:12]


class Marks:
    def __init__(self, granted: Json) -> None:
        self.unsent: set[str] = set()
        self._count = len(granted.get("marks", ()))
        self._values: defaultdict[str, dict[str, str]] = defaultdict(dict)
        # This order puts the highest number last.
        for mark in sorted(granted.get("marks", ()), key=lambda each: (len(each), each)):
            if mark.startswith(_PREFIX):
                word, _, rest = mark.removeprefix(_PREFIX).partition(" ")
                subject, _, value = rest.partition(" ")
                self._values[word][subject] = value

    def __getitem__(self, word: Word) -> dict[str, str]:
        return self._values[word]

    def add(self, word: Word, subject: str = "", value: object = "", *, into: set[str] | None = None) -> bool:
        """Send a mark with the next report, or with the one that takes `into`. Return False if it is known.

        Without room, it lasts only for this pass, and this returns False too.
        """
        is_new = self._values[word].get(subject) != str(value)
        self._values[word][subject] = str(value)
        if not is_new or self._count >= (_MAX_MARKS_FOR_ARGUMENTS if word == "arguments" else _MAX_MARKS):
            return False
        self._count += 1
        (self.unsent if into is None else into).add(f"{_PREFIX}{word} {subject} {value}".rstrip())
        return True
