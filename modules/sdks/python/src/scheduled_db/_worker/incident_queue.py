"""Hands a supervisor's incidents to its processes, until one confirms that it has logged them."""

import itertools
from collections.abc import Sequence
from dataclasses import dataclass

from .._clock import monotonic
from .child import Child
from .incidents import Incident

_MAX_INCIDENTS = 20_000
# The application's logging may be what ends the processes.
_MAX_TRIES = 5


@dataclass
class _Entry:
    incident: Incident
    child: Child | None = None
    tries: int = 0


class IncidentQueue:
    """An incident that no process can log goes to the supervisor's own log."""

    def __init__(self, children: Sequence[Child]) -> None:
        self._children = children
        self._entries: dict[int, _Entry] = {}
        self._numbers = itertools.count()

    def __bool__(self) -> bool:
        return bool(self._entries)

    def add(self, incident: Incident) -> None:
        if len(self._entries) >= _MAX_INCIDENTS:
            incident.log()
            return
        number = next(self._numbers)
        self._entries[number] = _Entry(incident)
        self._send(number)

    def confirm(self, child: Child, number: int) -> None:
        del child.unlogged[number]
        self._entries.pop(number, None)

    def resend(self) -> None:
        """Find a process for each incident that has none, or whose process has ended."""
        for number, entry in list(self._entries.items()):
            if entry.child not in self._children:
                self._send(number)

    def _send(self, number: int) -> None:
        entry = self._entries[number]
        # The handler's own process has its context and its stack.
        owners = [each for each in self._children if entry.incident.token in each.attempts]
        candidates = owners or [each for each in self._children if each.is_ready and not each.is_retired]
        if entry.tries == _MAX_TRIES:
            self._entries.pop(number).incident.log()
        elif candidates:
            entry.child = min(candidates, key=lambda each: len(each.attempts))
            entry.tries += 1
            entry.child.unlogged[number] = monotonic()
            entry.child.control.send(["log", number, entry.incident])

    def close(self) -> None:
        for entry in self._entries.values():
            entry.incident.log()
        self._entries.clear()
