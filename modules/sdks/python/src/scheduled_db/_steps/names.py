"""Gives each call the next use of its name."""

from collections import Counter

from .calls import Call, Scope
from .formats import CHANGED, DECISION, NESTING, stored_name
from .handler_pass import HandlerPass
from .journal import MAX_STEPS, Key
from .marks import id_of


class Names:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self._pass, self._journal = handler_pass, handler_pass.journal
        self.scope = Scope()
        # The last use of each event whose value or timeout the handler has received.
        self.events: Counter[str] = Counter()
        self._keys = set(self._journal.entries)

    def scope_of(self, call: Call) -> Scope:
        return call.outer.inner if call.outer else self.scope

    def assign(self, call: Call) -> None:
        if not isinstance(call.name, str) or not call.name or "\0" in call.name:
            raise self._pass.reject(
                f"the step name is {call.name!r}; expected a string that isn't empty and has no NUL"
            )
        if call.kind == "change":
            call.key = self.derived(call.name, CHANGED, 1)
            return
        name, scope = call.name + DECISION if call.kind == "wait" else call.name, self.scope_of(call)
        if call.kind != "event":
            name = stored_name(name, call.outer.identity if call.outer else "")
        # Timing would decide which of two concurrent calls gets which use.
        join = latest.branch.join_with(call.branch) if (latest := scope.latest.get(name)) else None
        if latest and (not latest.has_ended or (join and not join.is_serial)):
            raise self._pass.reject(f'the name "{call.name}" is used twice at the same time; add an ID to the name')
        scope.latest[name] = call
        call.identity = f"{name} {NESTING}{scope.results[name] + 1}" if scope.results[name] else name
        call.previous = (name, scope.uses[name]) if scope.uses[name] else None
        if call.kind == "event":
            call.key = self.claim((name, self.events[name] + 1), "event")
        else:
            self.advance(call, name)
        if (call.outer and f" {NESTING} " not in name) or (call.kind == "wait" and not name.endswith(DECISION)):
            self._journal.marks.add("void", id_of(*call.key))  # The name has been shortened.

    def advance(self, call: Call, name: str) -> None:
        uses = self.scope_of(call).uses
        uses[name] += 1
        while (name, uses[name]) in self._journal.revoked:
            uses[name] += 1
        call.key = self.claim((name, uses[name]), "step" if call.kind == "wait" else call.kind)

    def derived(self, name: str, suffix: str, use: int, kind: str = "step") -> Key:
        """Claim the key of a step or a sleep that the SDK adds to a call."""
        key = stored_name(name + suffix), use
        if not key[0].endswith(suffix):
            self._journal.marks.add("void", id_of(*key))
        return self.claim(key, kind)

    def claim(self, key: Key, kind: str) -> Key:
        """Reach a step or a wait, count it toward the limit, and check that its name has kept its kind."""
        name = key[0]
        stored_kind = self._journal.entries.get(key, {}).get("kind", kind)
        if stored_kind == "event" and kind == "step":
            raise self._pass.reject(
                f'the step "{name}" has the name of the event "{name}"; rename the step, and redeliver'
            )
        if stored_kind.replace("failure", "step") != kind:
            raise self._pass.reject(
                f'"{name}" was stored with the kind {stored_kind}, but is now {kind}; choose another name'
            )
        self._keys.add(key)
        if len(self._keys) > MAX_STEPS:
            raise self._pass.reject(
                f'the step "{name}" exceeds the limit of {MAX_STEPS} steps; use children for more work'
            )
        self._pass.history.reach(key)
        return key
