"""Decides how long an idle pass waits for code outside steps, which it can't see.

Time decides only that. `History` decides what may start.

A new call is held while history is missing. It may own the permit of a limiter at which that history is queued. After a
second, a *probe* therefore unwinds the held calls, while stored results are still delivered. If that reaches the
history, the code still has it, and this process's next pass needn't wait. Other processes may run other code, so that
proof is never stored.
"""

import weakref
from collections import Counter
from collections.abc import Collection

from .. import _hooks
from .._lease import Lease
from .calls import Branch, Call, State
from .formats import DECISION
from .handler_pass import HandlerPass
from .journal import Key
from .marks import id_of

GRACE_SECONDS = 1
PATIENCE_SECONDS = 60
# A test of changed code should fail soon.
_TEST_PATIENCE_SECONDS = 4
_MAX_PROOFS = 100
_proofs: weakref.WeakKeyDictionary[object, dict[object, set[Key]]] = weakref.WeakKeyDictionary()


def _execution_of(lease: Lease) -> object:
    return lease.granted["execution_id"], lease.granted.get("restarts", 0)


def take_proof(lease: Lease) -> Collection[Key]:
    return _proofs.get(lease.app, {}).pop(_execution_of(lease), ())


class Patience:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self._pass, self._journal, self._marks = handler_pass, handler_pass.journal, handler_pass.journal.marks
        # Whether the handler is known to make calls from tasks of its own.
        self.is_native = handler_pass.runtime.is_async and bool(self._marks["joined"] or self._marks["call"])
        # The calls that have been late in earlier passes, and that this pass waits for.
        self._late = {each: ms for each, ms in self._marks["late"].items() if self._marks["vain"].get(each) != ms}
        self._idle_since = 0.0
        # What each branch has awaited when the pass last unwound some calls, and the branches that this has freed.
        self._awaited: dict[Branch, object] = {}
        self._freed: set[Branch] = set()
        self._counts: Counter[str] = Counter()
        self._probed: list[Call] = []

    def set_unwinding(self, is_unwinding: bool) -> None:
        """Note the start or the end of a turn that unwinds calls. A branch that moves in it was behind a limiter."""
        awaited_by = self._pass.runtime.awaited_by
        self._freed.update(
            branch for branch, awaited in self._awaited.items() if awaited_by(branch.owner) is not awaited
        )
        self._awaited = {branch: awaited_by(branch.owner) for branch in self._pass.branches} if is_unwinding else {}

    def note_call(self, call: Call) -> None:
        """If the call came too late for this pass, begin another, which waits for it."""
        handler_pass = self._pass
        if not handler_pass.runtime.is_async:
            return
        self._counts[name := str(call)] += 1
        self._late.pop(subject := id_of(name, self._counts[name]), None)
        if handler_pass.suspension and not (handler_pass.is_woken or call.branch.is_unwound or self._awaited):
            earlier = int(self._marks["late"].get(subject, 0))
            if not earlier or call.branch not in self._freed:
                seconds = GRACE_SECONDS + 2 * (handler_pass.runtime.now() - self._idle_since)
                milliseconds = min(max(round(seconds * 1000), earlier + 1), PATIENCE_SECONDS * 1000)
                handler_pass.is_woken = self._marks.add("late", subject, milliseconds)
        if call.is_native:
            self.is_native = self._pass.has_concurrency = True
            self._marks.add("joined")

    def _has_reader(self) -> bool:
        """Return whether a branch or a task is outside calls. It may be reading, or be queued at a limiter."""
        branches, pending = self._pass.branches, self._pass.pending
        if branches.keys() - {call.branch for call in pending} - {self._pass.root}:
            return True
        known = [*(each.owner for each in branches), *(call.caller for call in pending)]
        return self.is_native and self._pass.runtime.has_tasks_besides(known)

    def before_suspension(self, *, is_retry: bool) -> float:
        """Return how long to wait for further calls."""
        if not self._has_reader():
            return 0
        longest = (
            max(map(int, self._late.values()), default=0) / 1000 if self._pass.runtime.is_async else PATIENCE_SECONDS
        )
        if left := self._pass.time_left(GRACE_SECONDS if is_retry else max(GRACE_SECONDS, longest)):
            return left
        self._idle_since = self._pass.active_at
        for subject, milliseconds in self._late.items() if not is_retry else ():
            self._marks.add("vain", subject, milliseconds)
        # The lease has run out, but the pass has made progress, so the next one has more time.
        has_progress = self._journal.cursor > self._pass.lease.granted.get("last_order", 0)
        self._pass.is_woken |= has_progress and self._pass.runtime.now() >= self._pass.deadline
        return 0

    def end_probe_if_proven(self) -> bool:
        if all(map(self._pass.history.obstacle, self._probed)):
            return False
        proofs = _proofs.setdefault(self._pass.lease.app, {})
        proofs[_execution_of(self._pass.lease)] = self._pass.history.reached
        for execution in list(proofs)[:-_MAX_PROOFS]:
            proofs.pop(execution, None)
        self._pass.wake_at_once()
        return True

    def on_stall(self, held: list[Call]) -> float:
        """Probe for the missing history, or fail the attempt. Return how long to wait for it first."""
        handler_pass, cursor = self._pass, self._journal.cursor
        patience = _TEST_PATIENCE_SECONDS if _hooks.fixture and self.is_native else PATIENCE_SECONDS
        is_queued = any(each.owner is None for join in handler_pass.calls(State.JOINING) for each in join.branches)
        may_arrive = is_queued or self._has_reader()
        if may_arrive and (parked := held + handler_pass.calls(State.WAITING)):
            if not self._probed:
                is_patient = self._marks["patient"].get("-") == str(cursor)
                if left := handler_pass.time_left(patience if is_patient else GRACE_SECONDS):
                    return left
                self._probed, handler_pass.is_probing = held, True
            for branch in (each for call in parked for each in call.branch.path):
                branch.is_unwound = True
            handler_pass.release(*parked, is_unwound=True)
            return 0
        # A branch whose calls all come from other tasks is joining them, or reading.
        callers = {call.caller for call in handler_pass.pending}
        may_arrive |= any(each.owner not in callers for each in handler_pass.branches)
        if may_arrive and (left := handler_pass.time_left(patience)):
            return left
        if self._probed and self.is_native and self._marks.add("patient", "-", cursor):
            handler_pass.wake_at_once()
        else:
            self._fail(self._probed or held)
        return 0

    def _fail(self, held: list[Call]) -> None:
        call, (name, use) = next((each, key) for each in held if (key := self._pass.history.obstacle(each)))
        self._pass.reject(
            f'the handler reached {call} before the stored "{name.removesuffix(DECISION)}"'
            f"{f' (use {use})' if use > 1 else ''}, so it has changed or taken another path; nothing new has run. "
            "Restore the code, or use job.changed or job.retire. A list that names steps must be read in a step",
            final=False,
        )
