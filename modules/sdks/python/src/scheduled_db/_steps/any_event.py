"""The wait of `wait_for_any`.

Its deadline is a sleep, and each event is a wait that stays open for later calls. The winner is the one to which the
server gave the lowest order, so it depends on no worker. It is stored as a step before the handler sees it.
"""

from collections import Counter
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Generic, TypeVar

from .._wire import Duration, Json, delay_text, seconds, time_text
from .calls import DECISION, MAX_NAME_LENGTH, Call, is_too_long, stored_name
from .handler_pass import HandlerPass
from .journal import Key, time_of
from .marks import id_of
from .waits import MIN_WAIT_SECONDS, Event, Wait, event_wait

T = TypeVar("T", covariant=True)
_MAX_EVENTS = 100
# An event that wins one call this often is probably expected to be consumed.
_SUSPECT_WINS = 3
# A day less than an execution may wait, because a pass can outlast the expiry of its lease.
_LIFETIME_SECONDS = 365 * 86_400


@dataclass(frozen=True)
class AnyEvent(Generic[T]):
    """The name and the value of the event that arrived first. Both are None after the timeout."""

    event: str | None
    value: T | None


class AnyEventWait(Wait):
    kind = "wait"

    def __init__(
        self, handler_pass: HandlerPass, name: str, events: Collection[str], timeout: Duration | datetime
    ) -> None:
        self.name, self._pass, self._journal = name, handler_pass, handler_pass.journal
        self._deadline_name = stored_name(f"{name} (deadline)", None)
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

    def begin(self, handler_pass: HandlerPass, call: Call) -> None:
        """Set the call's `decision`, or else its waits. This is repeated whenever another wait may have ended."""
        deadline = self._claim((self._deadline_name, call.key[1]), "sleep")
        entries = {key: self._claim(key, "event") for key in map(self._key_of, self._hints)}
        # An event can be late although it precedes the deadline's order, if no worker had begun this call.
        until = time_of(deadline, "until") if "until" in deadline else time_of(self._end, "until", float("inf"))
        in_time = [each for each in entries.values() if each.get("done") and time_of(each, "ended_at") <= until]
        ended = [each for each in (*in_time, deadline) if each.get("done") and each["order"] <= self._journal.cursor]
        if first := min(ended, key=lambda each: each["order"], default=None):
            call.decision = {"event": None if first is deadline else first["name"]}
            call.wait, call.event_waits = None, {}
            self._warn_of_repeats(call.key[0], call.decision["event"])
        else:
            timeout = self._event_timeout(deadline)
            call.wait = {"name": self._deadline_name, "use": call.key[1], **self._end}
            call.event_waits = {key: event_wait(key, handler_pass.event_timeouts.get(key, timeout)) for key in entries}

    def _warn_of_repeats(self, step: str, event: str | None) -> None:
        """Warn once per execution, before the decision is stored."""
        wins: Counter[tuple[str, str | None]] = Counter()
        for (name, _), entry in self._journal.entries.copy().items():
            match entry.get("result"):
                case {"event": str(winner)} if name.endswith(DECISION):
                    wins[name, winner] += 1
        if wins[step, event] == _SUSPECT_WINS - 1 == max(wins.values()):
            self._pass.warn(
                f'gets the event "{event}" from wait_for_any("{self.name}") for the third time, because events '
                f"aren't consumed; remove the event from the list once it has won, or number the names, "
                f'as in "{event}-2"'
            )

    def _claim(self, key: Key, kind: str) -> Json:
        """Return a wait's entry, if any. Unless `wait_for_event` has begun it, no pass repeats it as a call."""
        self._pass.claim(key, kind)
        entry: Json = self._journal.entries.get(key, {})
        if "until" not in entry and key not in self._pass.event_timeouts:
            self._journal.marks.add("void", id_of(*key))
            if kind == "event":
                self._journal.marks.add("open", id_of(*key))
        return entry

    def _key_of(self, event: str) -> Key:
        use = 1
        while self._journal.entries.get((event, use), {}).get("timed_out"):
            use += 1
        return event, use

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
        match entry.get("result"):
            case {"event": None}:
                return AnyEvent(None, None)
            case {"event": str(event)} if sent := self._journal.finished(self._key_of(event)):
                return AnyEvent(event, Event(event, self._hints.get(event, Any), 0).value(handler_pass, sent))
        raise handler_pass.reject(
            f'"{self.name}{DECISION}" was stored by a step, but is now a wait_for_any; choose another name'
        )


class _OpenEventWait(AnyEventWait):
    """A `wait_for_event` for an event that `wait_for_any` has left open, and that so has no deadline of its own."""

    def __init__(self, handler_pass: HandlerPass, event: Event) -> None:
        super().__init__(handler_pass, f"{event.name} (wait)", {event.name: event.hint}, event.timeout)
        self._event = event

    def value(self, handler_pass: HandlerPass, entry: Json) -> Any:
        answer = super().value(handler_pass, entry)
        return answer.value if answer.event else self._event.value(handler_pass, {"timed_out": True})


def resolved(handler_pass: HandlerPass, wait: Wait) -> Wait:
    """Return the wait to perform. Whichever call first uses an event's wait decides its timeout, in every pass."""
    if isinstance(wait, Event) and isinstance(wait.name, str):
        key = handler_pass.next_event_key(wait.name)
        if id_of(*key) in handler_pass.journal.marks["open"]:
            return _OpenEventWait(handler_pass, wait)
        handler_pass.event_timeouts.setdefault(key, wait.timeout)
    return wait
