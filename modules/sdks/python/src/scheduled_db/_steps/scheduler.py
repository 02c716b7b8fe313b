"""Decides when the calls of a handler continue, and when its pass ends.

A call *parks* until the scheduler releases it. Each turn does the first of these that is possible:

1. Deliver the finished call with the lowest order, so that the handler reacts to results as in earlier passes.
2. Start the new calls that history doesn't hold.
3. While steps run or branches read, begin the waits of other branches, and ask whether they have ended.
4. End the pass. A step's error fails the attempt, and otherwise the execution is suspended. Either way, the parked
   calls are *unwound*: they raise, so that `finally` blocks run.

A task takes the turns for a coroutine. A function's own thread takes them, because it is parked whenever a branch runs.
"""

import math
from collections.abc import Callable
from contextvars import Context

from .._errors import JobStopped
from .calls import Call, State, waits_of
from .failures import Failures, is_rate_limit
from .formats import final_reason_in
from .handler_pass import HandlerPass
from .journal import Key
from .patience import GRACE_SECONDS, PATIENCE_SECONDS, Patience
from .races import cancellation_error

_MIN_CHECK_MILLISECONDS = 20
_PARKED = (State.NEW, State.FINISHED, State.WAITING, State.FAILED)


class Scheduler:
    def __init__(self, handler_pass: HandlerPass, failures: Failures) -> None:
        self._pass, self._failures = handler_pass, failures
        self._journal, self._runtime = handler_pass.journal, handler_pass.runtime
        self.patience = Patience(handler_pass)
        self._has_task = False
        self._begun: set[Key] = set()
        self._check_at = math.inf

    async def park(self, call: Call, state: State) -> None:
        call.state = state
        self.wake()
        if not self._runtime.is_async and call.branch is self._pass.root:
            await self._drive(lambda: call.state is not state)
        while call.state is state:
            await self._runtime.wait(call)
        if call.is_unwound:
            self._pass.unwind()

    async def deliver(self, call: Call) -> None:
        """Wait until a call may return its result."""
        is_alone = len(self._pass.pending) == 1 and not self.patience.is_native
        if self._runtime.is_async and not is_alone:
            await self.park(call, State.FINISHED)
        call.branch.is_handling_failure = False

    def wake(self) -> None:
        self._pass.touch()
        if self._runtime.is_async and not self._has_task:
            self._has_task = True
            self._runtime.spawn(self._drive_in_task, Context())

    async def _drive_in_task(self) -> None:
        try:
            await self._drive(lambda: not self._pass.pending)
        finally:
            self._has_task = False

    async def _drive(self, is_done: Callable[[], bool]) -> None:
        while True:
            await self._runtime.settle()
            self.patience.set_unwinding(False)
            try:
                pause = await self._turn() if self._pass.is_active else self._unwind()
            except (Exception, JobStopped) as error:
                self._pass.fail(error)
                pause = 0
            if is_done():
                return
            if pause:
                await self._runtime.wait(self._pass, pause)

    async def _turn(self) -> float:
        """Return how long to wait for a change before the next turn."""
        handler_pass = self._pass
        if branch := next((call.branch for call in handler_pass.calls(*_PARKED) if call.branch.cancelled), None):
            # The cause may be an error that is still leaving a task group.
            if pause := handler_pass.time_left(GRACE_SECONDS):
                return pause
            raise cancellation_error(branch)
        if self.patience.end_probe_if_proven() or self._release_result():
            return 0
        new = handler_pass.calls(State.NEW)
        if admitted := [
            call for call in new if not handler_pass.is_probing and not handler_pass.history.obstacle(call)
        ]:
            if not await self._failures.act_on(lambda each: not all(each.is_beside(call.branch) for call in admitted)):
                handler_pass.release(*admitted)
            return 0
        if handler_pass.is_busy:
            return await self._watch(math.inf)
        if handler_pass.calls(State.FINISHED):
            return await self._watch(handler_pass.time_left(GRACE_SECONDS))
        waiting = handler_pass.calls(State.WAITING)
        retry = self._retry(waiting, new)
        if handler_pass.is_probing or (new and not retry):
            return await self._watch(self.patience.on_stall(new))
        if retry or waiting:
            if pause := self.patience.before_suspension(is_retry=bool(retry)):
                return await self._watch(pause)
            handler_pass.suspension, handler_pass.retry = waiting, retry
            return 0
        if len(handler_pass.pending) == 1 and (ending := handler_pass.calls(State.ENDING)):
            handler_pass.release(*ending)
        return math.inf

    def _release_result(self) -> bool:
        handler_pass = self._pass
        waiting = handler_pass.calls(State.WAITING)
        if ended := [call for call in waiting if self._journal.finished(call.key) or (call.decide and call.decide())]:
            handler_pass.release(*ended)
            return True
        first = min(filter(self._is_deliverable, handler_pass.calls(State.FINISHED)), key=self._order_of, default=None)
        # A result with a lower order may be on its way, or the handler may still be reading one.
        if not first or handler_pass.reads or (handler_pass.requests and self._order_of(first) > self._journal.cursor):
            return False
        handler_pass.release(first)
        return True

    def _order_of(self, call: Call) -> int:
        """A new final failure isn't stored yet."""
        return int(self._journal.entries.get(call.key, {}).get("order", self._journal.cursor))

    def _is_deliverable(self, call: Call) -> bool:
        """A stored failure can cancel a task group, so the group's earlier steps get a moment to be reached."""
        if not call.is_native or not (entry := self._journal.finished(call.key)):
            return True
        raises = final_reason_in(entry) is not None or entry.get("completed", 0) < entry.get("total", 0)
        return not (raises and self._pass.history.lacks_before(entry["order"]) and self._pass.time_left(GRACE_SECONDS))

    def _retry(self, waiting: list[Call], held: list[Call]) -> Call | None:
        """Return a call whose error fails the attempt unseen."""
        if failed := self._pass.calls(State.FAILED):
            return failed[0]
        for join in self._pass.calls(State.JOINING) if waiting or held else ():
            for branch in join.branches:
                # A final error is kept until the join ends. So is any in the last attempt, unless the join can't end.
                if (error := branch.error) is not None and not self._failures.is_final(error):
                    if held or is_rate_limit(error) or not self._pass.is_budget_spent:
                        return Call("all", "", branch, error=error)
        return None

    async def _watch(self, pause: float) -> float:
        """Start the deadlines of new waits, and find out when any has ended. Return the rest of the pause."""
        calls = self._pass.calls(State.WAITING)
        if not pause or not (waits := waits_of(calls)):
            return pause
        added = [wait for key, wait in waits.items() if key not in self._begun]
        if not added and (remaining := self._check_at - self._runtime.now()) > 0.001:
            return min(pause, remaining)
        self._begun.update(waits)
        response = await self._pass.begin_waits(calls, added)
        milliseconds = max(_MIN_CHECK_MILLISECONDS, response.get("check_after_ms", math.inf))
        self._check_at = self._runtime.now() + milliseconds / 1000
        return 0

    def _unwind(self) -> float:
        """Take one turn of a pass that has ended. Running steps finish first, unless the handler must stop."""
        handler_pass, is_stopped = self._pass, self._pass.lease.stop_reason
        if handler_pass.is_busy and not is_stopped:
            return math.inf
        left, branches = handler_pass.time_left(PATIENCE_SECONDS), list(handler_pass.branches)
        if handler_pass.suspension and not (handler_pass.retry or handler_pass.fatal or is_stopped):
            if not left and self._runtime.is_async:
                self._journal.marks.add("endless")
            # A branch that is reading continues, so that its next call can wake the execution.
            if not self._journal.marks["endless"]:
                branches = [handler_pass.root, *(call.branch for call in handler_pass.pending)]
        for branch in branches:
            branch.is_unwound = True
        # Cancelling only the calls would let `gather(return_exceptions=True)` or a `TaskGroup` continue.
        callers = [call.caller for call in handler_pass.calls(State.RUNNING) if is_stopped]
        for owners in ([each.owner for each in branches], callers):
            if sum(map(self._runtime.cancel, owners)):
                self.patience.set_unwinding(True)
                return 0
        if parked := handler_pass.calls(*_PARKED):
            self.patience.set_unwinding(True)
            handler_pass.release(*parked, is_unwound=True)
            return 0
        if handler_pass.is_busy:
            return math.inf
        if joins := handler_pass.calls(State.JOINING):
            if left or is_stopped:
                return left or math.inf
            handler_pass.release(*joins, is_unwound=True)
        else:
            handler_pass.release(*handler_pass.calls(State.ENDING))
        return math.inf
