"""Checks, before new work starts or the handler ends, that the pass is still on the path of the earlier ones."""

from ..._errors import JobFailure
from ..._logs import warn
from ..calls import Call
from ..handler_pass import HandlerPass
from ..marks import id_of
from .branches import Branch, Branches
from .order import Order, Record
from .races import Races


class PathCheck:
    def __init__(self, handler_pass: HandlerPass, branches: Branches, order: Order, races: Races) -> None:
        self._pass = handler_pass
        self._marks = handler_pass.journal.marks
        self._branches = branches
        self._order = order
        self._races = races
        # The records that were skipped although their branches might have arrived, and whether those were overdue.
        self.overtaken: dict[str, tuple[Branch, bool]] = {}
        self._made: set[str] = set()
        self._timed: list[str] = []

    def note_call(self, call: Call, branch: Branch) -> None:
        self._made.add(call.id)
        instead = self._marks["instead"]
        if instead.get(call.id) in self._made and (displaced := self._displaced(branch)):
            instead[call.id] = displaced.id  # The paths have parted later in this pass.
        if self._marks["rival"] and branch.timeouts:
            self._timed.append(call.id)
        for each in self._timed if instead else ():
            if instead.get(each) == call.id:
                self._marks.add("rival", each)

    def before_call(self, call: Call, branch: Branch) -> None:
        order, displaced = self._order, self._displaced(branch)
        if (displaced and not self._allows(f'called "{call.key[0]}"', displaced, branch)) or not call.id:
            return
        old = displaced.id if displaced and self._is_choice(displaced) else None
        # Another branch may have made its call only because it was the first to get a lock.
        if branch.parent and self._marks["rival"] and order.last_skipped in order.unclaimed and branch.is_joined:
            old = order.last_skipped
        if old:
            self._marks.add("instead", call.id, old)
            order.has_decided = True

    def _is_choice(self, displaced: Record) -> bool:
        """Return whether a missing call is suspicious. Without a race, a fan-out may just have fewer items."""
        return displaced.owner == "root" or bool(self._marks["rival"])

    def before_end(self, *, is_final: bool) -> None:
        """Report a changed path. Until the end, a displaced call may only have been postponed, as in a queue."""
        root, made = self._branches.root, self._made
        displaced = self._displaced(root)
        if (displaced and not self._allows("ended", displaced, root)) or not is_final:
            return
        for new, old in self._marks["instead"].items():
            is_exclusive = (new in made) != (old in made) and new not in self._marks["rival"]
            if is_exclusive and self._marks["void"].keys().isdisjoint((new, old)):
                self._warn(f"called {self._name(new)} where an earlier pass called {self._name(old)}")
                return
        if displaced and self._is_choice(displaced):
            self._warn(f"ended where an earlier pass called {self._name(displaced.id)}")

    def _displaced(self, branch: Branch) -> Record | None:
        """Return the call that an earlier pass made next. Without concurrency, only a deployment can change that."""
        if not (self._order.is_concurrent or self._marks["rival"]):
            return None
        order = self._order
        # A call that has displaced another can have an earlier place than the branch.
        passed = [order.records[each] for each in self._marks["instead"] if each in order.unclaimed]
        records = order.successors(branch) + [each for each in passed if each.owner == branch.id == "root"]
        return next((each for each in records if each.is_call and each.id not in self._marks["rival"]), None)

    def _allows(self, action: str, displaced: Record, branch: Branch) -> bool:
        """End the pass if its own timing may have changed the path. Each repetition needs a new mark."""
        marks, decider = self._marks, self._branches.by_id.get(displaced.owner, branch)
        missing = [value for each, value in self.overtaken.items() if each in self._order.unclaimed]
        # A branch with the same function is only ahead in a queue.
        missing = [(each, late) for each, late in missing if decider in each.ancestors and each.name != branch.name]
        if any(is_overdue for _, is_overdue in missing):
            message = (
                f"the handler {action} where an earlier pass called {self._name(displaced.id)}, because a branch was "
                "too late; move the slow work of concurrent branches into steps"
            )
            self._pass.fail(JobFailure(message))
            return False
        slow = {each.id for each, _ in missing} - marks["slow"].keys()
        early = self._races.early.keys() - marks["delay"].keys()
        if not (slow or early) or not marks.have_room:
            return True
        for each in slow:
            marks.add("slow", each)
        for each in early:
            marks.add("delay", each, self._races.early[each])
        self._pass.suspension = [Call("repeat", ("", 0), delay="0s")]
        return False

    def _name(self, call_id: str) -> str:
        return next((f'"{key[0]}"' for key in self._pass.keys if id_of(*key) == call_id), "a step that didn't finish")

    def _warn(self, predicate: str) -> None:
        advice = (
            "Unless a deployment caused this, a race has changed its winner; "
            "use await_for_any, or return the winner from a step"
        )
        self._pass.lease.log(f"The handler {predicate}. {advice}")
        warn(f"The job {self._pass.lease.granted['job_id']} {predicate}. {advice}")
