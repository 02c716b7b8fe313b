"""The wait of `wait_for_any`, and the events that waits have consumed.

Its deadline is a sleep, and each event is a wait that stays open for later calls. The winner is the one to which the
server gave the lowest order, so it depends on no worker. It is stored as a step before the handler sees it.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any, Generic, TypeVar

from .._wire import Duration, Json, delay_text, present, seconds, time_text
from .calls import Call
from .formats import DEADLINE, DECISION, MAX_NAME_LENGTH, is_too_long, stored_name
from .handler_pass import HandlerPass
from .journal import Key, time_of
from .marks import id_of
from .names import Names
from .waits import MIN_WAIT_SECONDS, Event, Wait, event_wait

T = TypeVar("T", covariant=True)
_MAX_EVENTS = 100
# The suffix of the `wait_for_any` that stands for a `wait_for_event`.
_WAIT = " (wait)"
# A day less than an execution may wait, because a pass can outlast the expiry of its lease.
_LIFETIME_SECONDS = 365 * 86_400


@dataclass(frozen=True)
class AnyEvent(Generic[T]):
    """The name and the value of the event that arrived first. Both are None after the timeout."""

    event: str | None
    value: T | None


class Events:
    """Each use of an event's name is one value or one timeout, and each wait consumes one use."""

    def __init__(self, handler_pass: HandlerPass, names: Names) -> None:
        self.handler_pass, self.names, self._journal = handler_pass, names, handler_pass.journal
        # The waits that `wait_for_event` has used, which keep their timeouts if `wait_for_any` shares them.
        self.timeouts: dict[Key, str] = {}
        decisions = (each for key, each in self._journal.entries.items() if key[0].endswith(DECISION))
        self.consumed = {self.winner_of(each.get("result")) for each in decisions}

    def winner_of(self, decision: object) -> Key | None:
        match decision:
            case {"event": str(event), "use": int(use)}:
                return event, use
            case {"event": str(event)}:
                return self.first_value(event)
        return None

    def first_value(self, event: str, use: int = 1) -> Key:
        """Return the first use from this one on that hasn't timed out."""
        while self._journal.entries.get((event, use), {}).get("timed_out"):
            use += 1
        return event, use

    def next_value(self, event: str) -> Key:
        key = self.first_value(event, self.names.events[event] + 1)
        while key in self.consumed:
            key = self.first_value(event, key[1] + 1)
        return key

    def resolved(self, wait: Wait) -> Wait:
        """Return the wait to perform. Whichever call first uses an event's wait decides its timeout, in every pass."""
        if isinstance(wait, Event) and isinstance(wait.name, str):
            key, entries = (wait.name, self.names.events[wait.name] + 1), self._journal.entries
            # In release 1.5, such a call could get the event that an earlier one had received.
            decision = stored_name(wait.name + _WAIT + DECISION)
            is_decided = key not in entries and (decision, self.names.scope.uses[decision] + 1) in entries
            if is_decided or id_of(*key) in self._journal.marks["open"]:
                return _OpenEventWait(self, wait)
            self.timeouts.setdefault(key, wait.timeout)
        return wait


class AnyEventWait(Wait):
    kind = "wait"

    def __init__(self, known: Events, name: str, events: Collection[str], timeout: Duration | datetime) -> None:
        self.name, self._known, self._pass, self._journal = name, known, known.handler_pass, known.handler_pass.journal
        self._deadline_name = stored_name(f"{name}{DEADLINE}")
        self._decision: Json = {}
        if isinstance(timeout, datetime):
            self._end = {"until": time_text("timeout", timeout)}
        else:
            self._end = {"delay": delay_text("timeout", timeout, MIN_WAIT_SECONDS)}
        self._check(events)
        self._hints: Mapping[str, Any] = events if isinstance(events, Mapping) else dict.fromkeys(events, Any)

    def _check(self, events: Collection[str]) -> None:
        subject = f'wait_for_any("{self.name}")'
        if isinstance(events, str) or not isinstance(events, Collection):
            raise self._pass.reject(f"events of {subject} is {events!r}; expected a list of names, or a dict of types")
        if not 0 < len(events) <= _MAX_EVENTS:
            raise self._pass.reject(f"{subject} has {len(events)} events; expected 1 to {_MAX_EVENTS}")
        taken = [self.name + DECISION, self._deadline_name]
        for event in events:
            if not isinstance(event, str) or not event or "\0" in event or is_too_long(event) or event in taken:
                raise self._pass.reject(
                    f"an event of {subject} is {event!r}; expected a name of 1 to {MAX_NAME_LENGTH} characters "
                    "that differs from the other events'"
                )
            taken.append(event)

    async def begin(self, handler_pass: HandlerPass, call: Call) -> None:
        call.decide = partial(self._decide, call)

    def _decide(self, call: Call) -> bool:
        """Find the winner, or else set the call's waits. This is repeated whenever another wait may have ended."""
        known = self._known
        deadline = self._claim(deadline_key := (self._deadline_name, call.key[1]), "sleep")
        entries = {key: self._claim(key, "event") for key in map(known.next_value, self._hints)}
        # An event can be late although it precedes the deadline's order, if no worker had begun this call.
        until = time_of(deadline, "until") if "until" in deadline else time_of(self._end, "until", float("inf"))
        in_time = [each for each in entries.values() if each.get("done") and time_of(each, "ended_at") <= until]
        ended = [each for each in (*in_time, deadline) if each.get("done") and each["order"] <= self._journal.cursor]
        if not (first := min(ended, key=lambda each: each["order"], default=None)):
            timeout = self._event_timeout(deadline)
            call.waits = {key: event_wait(key, known.timeouts.get(key, timeout)) for key in entries}
            call.waits[deadline_key] = {"name": self._deadline_name, "use": call.key[1], **self._end}
        elif first is deadline:
            self._decision = {"event": None}
        else:
            known.consumed.add(key := (first["name"], first.get("use", 1)))
            # Release 1.5 takes the first value, and stores no use.
            self._decision = present(event=key[0], use=None if key == known.first_value(key[0]) else key[1])
        return bool(first)

    async def end(self, handler_pass: HandlerPass, call: Call) -> None:
        handler_pass.history.before_wait()
        await handler_pass.store(call.key, self._decision)

    def _claim(self, key: Key, kind: str) -> Json:
        """Return a wait's entry, if any. Unless `wait_for_event` has begun it, no pass repeats it as a call."""
        entry: Json = self._journal.entries.get(self._known.names.claim(key, kind), {})
        if "until" not in entry and key not in self._known.timeouts:
            self._journal.marks.add("void", id_of(*key))
            if kind == "event":
                self._journal.marks.add("open", id_of(*key))
        return entry

    def _event_timeout(self, deadline: Json) -> str:
        """Return a timeout that lasts for most of the execution's lifetime, and in any case until the deadline."""
        granted, needed = self._pass.lease.granted, 0.0
        if "until" in deadline or "until" in self._end:
            duration = min(seconds(each, granted.get(each, "PT1M")) for each in ("heartbeat_timeout", "work_timeout"))
            needed = time_of(self._end | deadline, "until") - (time_of(granted, "expires_at") - duration)
        else:
            with suppress(ValueError):  # Only the server reads this text. An event that expires early is renewed.
                needed = seconds("timeout", self._end["delay"])
        # A lease doesn't say when its execution started, but that wasn't before its scheduled time.
        left = time_of(granted, "scheduled_at") + _LIFETIME_SECONDS - time_of(granted, "expires_at")
        return delay_text("timeout", max(needed, left), MIN_WAIT_SECONDS)

    def value(self, handler_pass: HandlerPass, entry: Json) -> Any:
        if (decision := entry.get("result")) == {"event": None}:
            return AnyEvent(None, None)
        if (key := self._known.winner_of(decision)) and (sent := self._journal.finished(key)):
            event, received = key[0], self._known.names.events
            received[event] = max(received[event], key[1])
            return AnyEvent(event, Event(event, self._hints.get(event, Any), 0).value(handler_pass, sent))
        raise handler_pass.reject(
            f'"{self.name}{DECISION}" was stored by a step, but is now a wait_for_any; choose another name'
        )


class _OpenEventWait(AnyEventWait):
    """A `wait_for_event` for an event that `wait_for_any` has left open, and that so has no deadline of its own."""

    def __init__(self, known: Events, event: Event) -> None:
        super().__init__(known, event.name + _WAIT, {event.name: event.hint}, event.timeout)
        self._event = event

    def value(self, handler_pass: HandlerPass, entry: Json) -> Any:
        answer = super().value(handler_pass, entry)
        return answer.value if answer.event else self._event.value(handler_pass, {"timed_out": True})
