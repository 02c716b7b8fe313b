"""Decides when the branches of an asynchronous handler continue, and when the handler is suspended.

1. A pass repeats the recorded order (`order.py`). Results, and the ends of racing branches (`races.py`), are released
   one at a time, each after the calls and ends that preceded it.
2. New work waits until that replay is over, because a stored result may cancel its branch.
3. The replay is *stuck* if it expects a record, but no branch is busy (`activity.py`). If the record may depend on new
   work, a deployment has added that work, which then runs first. Otherwise the record is skipped: it was removed, or
   its branch is queued at a limiter. Skipping has no effect by itself.
4. Only new work and the handler's end have effects, so both are checked for a stored call that they displace
   (`path_check.py`). If this pass's timing may be the cause, it is repeated more strictly, or fails. If not, and the
   execution ends without that call, both calls are logged.
5. The handler is suspended when only waits are left and no branch may be reading. The period bounds each delay.
"""

import asyncio
import contextvars
import math
from collections.abc import Callable, Coroutine
from itertools import takewhile
from typing import Any, cast

from ..._errors import JobStopped, chain_of
from ..._threads import WORK
from ..calls import Call, waits_of
from ..handler_pass import HandlerPass
from ..journal import Key
from .activity import PERIOD_SECONDS, Activity
from .branches import Branch, Branches
from .order import Hold, Order, Record
from .path_check import PathCheck
from .races import Races
from .states import State

# How often a stuck replay checks whether a running step has begun to await another branch.
_STEP_CHECK_SECONDS = 1


class Driver:
    def __init__(self, handler_pass: HandlerPass, handler: Coroutine[Any, Any, Any], application: str) -> None:
        self._pass = handler_pass
        self._marks = handler_pass.journal.marks
        self.branches = Branches(handler, application)
        self.root = self.branches.root
        self.order = Order(handler_pass.journal, self.branches, self._start)
        self.activity = Activity(handler_pass, self.branches)
        self._races = Races(handler_pass, self.branches, self.order)
        self.path_check = PathCheck(handler_pass, self.branches, self.order, self._races)
        self.is_unwinding = False
        self._is_cancelled = False
        self._root_cancellations = 0
        self._has_returned = False
        self._loop = self.branches.loop
        self._callers: dict[Branch, None] = {}
        # The calls that run or are being stored, and the waits that haven't ended.
        self.working: dict[Call, Branch] = {}
        self._waits: dict[Call, Branch] = {}
        self._requests: set[asyncio.Future[Any]] = set()
        self._begun: set[Key] = set()
        self._check_at = math.inf
        self._task: asyncio.Task[None] | None = None

    async def run(self) -> Any:
        """Run the handler in the caller's task, which its middleware shares. No cancellation of ours outlasts this."""
        task = self.root.task = cast(asyncio.Task[Any], asyncio.current_task())
        self.branches.live[task] = self.root
        try:
            return await self.root
        finally:
            self._has_returned = True
            try:
                # This receives a pending cancellation, and lets the tasks start that the handler has just created.
                if task.cancelling() or len(self.branches.live) > 1:
                    await asyncio.sleep(0)
            finally:
                for _ in range(self._root_cancellations):
                    task.uncancel()
                self.root.on_end(task)
                if self._is_cancelled:
                    self._cancel_callers()

    def enter(self, call: Call, branch: Branch) -> None:
        self.order.claim(call)
        self.path_check.note_call(call, branch)
        branch.call = call
        if branch not in self._callers:
            self._callers[branch] = None
            self.activity.note_first_call(call, branch)
            branch.note_first_call("" if call.is_new else self.order.records[call.id].owner)
            if branch is not self.root and not self.order.is_concurrent:
                self.order.is_concurrent = True
                if self.root.call and not self.root.call.is_withdrawn:
                    self.order.record_call(self.root.call, self.root)
        self.activity.touch()

    def leave(self, call: Call, branch: Branch) -> None:
        if branch.call is call:
            branch.call = None
        self.working.pop(call, None)
        self._waits.pop(call, None)
        self.activity.touch()

    def on_cancelled(self, call: Call) -> None:
        if not call.is_new and call.id in self._marks["call"] and call.since > self.order.clock:
            # The branch got further than in an earlier pass, so a later call has this use of the name.
            call.is_withdrawn = True
            self.order.unclaim(call)

    def request(self, send: Callable[..., Any], *args: Any) -> asyncio.Future[Any]:
        """Send a request that outlasts the cancellation of its caller, and precedes the end of the pass."""

        def on_done(_: object) -> None:
            self._requests.discard(request)
            self.activity.touch()

        self._requests.add(request := WORK.run(send, *args))
        request.add_done_callback(on_done)
        return asyncio.shield(request)

    def _is_alone(self, branch: Branch) -> bool:
        return branch is self.root and len(self.branches.live) <= 1 and not self._requests

    async def admission(self, call: Call, branch: Branch) -> None:
        call.is_withdrawn = call.is_new
        if self._is_alone(branch) or not self.order.records:
            self._admit(call, branch)
        else:
            await self.order.hold(branch)
        self._pass.require_active()

    def _admit(self, call: Call, branch: Branch) -> None:
        order, call.is_withdrawn = self.order, False
        if call.is_new:
            self.path_check.before_call(call, branch)
            if self._pass.suspension or self._pass.fatal:
                return
            call.since = max(order.clock, branch.rank, 0 if order.expected() else order.horizon)
            call.is_added = call.kind == "step" and bool(order.expected())
            order.record_call(call, branch)
        if self._pass.unhandled:
            # A branch that is still busy with a failure may yet raise it, and one that has raised it didn't catch it.
            readers = {reader for each in self.activity.busy() for reader in each.readers}.difference(branch.lineage)
            ranks = {each.rank for each in readers if each.has_calls or each.rank != each.own_rank}
            raised = [link for error in self._unobserved_errors() for link in chain_of(error)]
            self._pass.handle_failures(
                call, [each for each in self._pass.unhandled if each.rank in ranks or each.error in raised]
            )

    def result(self, call: Call, branch: Branch) -> asyncio.Future[None] | None:
        """Return what a call must await before it takes its result, if anything."""
        if self._pass.has_ended:
            raise asyncio.CancelledError
        self.working.pop(call, None)
        if self.order.rank(call) == math.inf:
            self._waits[call] = branch
            if not self._is_alone(branch):
                return self.order.block(branch)
            self._suspend()
            self.cancel()
            return self._loop.create_future()
        if self._is_alone(branch):
            self._receive(call, branch)
            self.order.clock, self.order.floor = call.rank, branch.own_rank
            return None
        return self.order.hold(branch, call.rank)

    def _receive(self, call: Call, branch: Branch) -> None:
        branch.rank, branch.has_raced = call.rank, False
        if call.id not in self._marks["added"]:  # An added step leaves the IDs of later branches unchanged.
            branch.own_rank, branch.position, branch.started = call.rank, call.id, {}

    def _start(self) -> None:
        self.branches.on_change()
        self._task = self._task or asyncio.Task(self._drive(), context=contextvars.Context())

    async def _drive(self) -> None:
        changed = self.branches.changed
        try:
            while self._pass.is_active:
                await self.branches.settle()
                if self._pass.is_active and (pause := self._advance()) and (pause := min(pause, await self._watch())):
                    timer = self._loop.call_later(min(pause, PERIOD_SECONDS), changed.set)
                    try:
                        await changed.wait()
                    finally:
                        timer.cancel()
        except (Exception, JobStopped) as error:
            self._pass.fail(error)
        self.cancel()

    def _advance(self) -> float:
        """Release a branch or suspend the handler. Return how long to wait for a change."""
        order, cursor = self.order, self._pass.journal.cursor
        for call in self._waits:
            if call.check:
                call.check()
        for call in [each for each in self._waits if order.rank(each) < math.inf]:
            if (branch := self._waits.pop(call)).state is State.HELD:
                order.hold(branch, call.rank)
        order.gated = [each for each in order.gated if not each.future.done()]
        if order.gated and not order.is_replaying:
            # An end may cancel the calls behind it.
            return self._release(*list(takewhile(lambda each: not each.id, order.gated)) or order.gated[:1])
        if (first := order.first_held()) and order.is_due(first.place):
            is_ahead = self._requests and first.place >= cursor + 1
            if is_ahead or any(not each.is_stalled and order.rank(each) < first.place for each in self.working):
                return math.inf  # An earlier result is on its way.
            if first.branch.call and (pause := self.activity.before_delivering(first.branch.call, order.horizon)):
                return pause
            order.reach(first.place, first.id)
            return self._release(first)
        expected = order.expected()
        owner = self.branches.by_id.get(expected.owner) if expected else None
        if self._requests or self._pass.reads:
            return math.inf
        if expected and (first or order.gated):
            return self._unblock(expected, owner)
        if self.working or not self._waits:
            return math.inf
        return self.activity.wait_for_reads() or self._suspend()

    def _release(self, *holds: Hold) -> float:
        for place, _, future, branch, record_id in holds:
            self.order.unclaimed.discard(record_id)
            if branch.call and place == math.inf:
                self._admit(branch.call, branch)
            elif branch.call:
                self.order.has_decided |= self.order.is_concurrent and len(self.branches.live) > len(branch.lineage)
                self._receive(branch.call, branch)
            elif record_id == branch.id:
                self._races.on_end(branch)
            future.set_result(None)
        self.activity.touch()
        return 0

    def _unblock(self, expected: Record, owner: Branch | None) -> float:
        """Apply rule 3."""
        activity, state = self.activity, owner.state if owner and not owner.has_ended else None
        holds = sorted(each for each in self.order.held if not each.future.done()) + self.order.gated
        is_queued = state is State.LIMITED if expected.owner else any(self.branches.outside_calls(State.LIMITED))
        running = [each for call, each in self.working.items() if each.state is State.BUSY and not call.is_stalled]
        if running and not is_queued and activity.left(math.inf):
            # Siblings that are in no race need not wait for each other's added steps.
            siblings = [each for each in holds if each.branch.parent is running[0].parent and each.branch.call]
            return self._release(siblings[0]) if siblings and running[0].is_joined else _STEP_CHECK_SECONDS
        if pause := activity.before_skipping(expected, owner):
            return pause
        if not is_queued and (causes := self._possible_causes(expected, owner, holds)):
            return self._release(*causes)
        if owner and state is State.IDLE:
            peers = (each for each in self.branches.live.values() if each.call and each.name == owner.name)
            is_queued = any(peers) or bool(self.path_check.overtaken)
        if owner and state not in (None, State.HELD) and not is_queued and owner.timer_left and activity.left():
            return activity.left()  # A timeout may have led to the record.
        if owner and state in (State.BUSY, State.IDLE, State.LIMITED):
            self.path_check.overtaken[expected.id] = owner, state is State.BUSY and owner.position in activity.overdue
        self.order.skip()
        return 0

    def _possible_causes(self, expected: Record, owner: Branch | None, holds: list[Hold]) -> list[Hold]:
        """Return the holds that an expected record may depend on."""
        new = [each for each in self.order.gated if each.branch.call]
        is_past = owner.has_ended or owner.state is State.HELD if owner else not expected.is_call
        if is_past and not any(each.branch is owner for each in new):
            return []
        if new:
            return [each for each in new if each.branch is owner or not self._races.has_lost(each.branch)] or new
        if expected.owner:
            ends = [each for each in holds if each.id and each.branch.parent is owner]
            return ends[:1] if owner and not owner.timer_left else []
        # Without marks, a step that an earlier pass has added seems to follow the results that it precedes.
        return [each for each in holds if each.branch.call and each.branch.call.since >= holds[0].place][:1]

    def _suspend(self) -> float:
        self._fail_if_unobserved()
        self.activity.note_suspension(self._waits.values())
        self._pass.suspension = list(self._waits)
        return 0

    async def _watch(self) -> float:
        """Start the deadlines of new waits while other branches work, and find out when any has ended."""
        waits = waits_of(self._waits)
        added = [wait for key, wait in waits.items() if key not in self._begun]
        if not waits:
            return math.inf
        if not added and (remaining := self._check_at - self._loop.time()) > 0.001:
            return remaining
        self._begun.update(waits)
        response = await WORK.run(self._pass.begin_waits, added)
        self._check_at = self._loop.time() + max(20, response.get("check_after_ms", math.inf)) / 1000
        return 0

    def cancel(self) -> None:
        # Branches that the handler awaits get its cancellation. A second one would interrupt their cleanup.
        if not self.is_unwinding and not self._has_returned:
            self.is_unwinding = self.root.task.cancel()
            self._root_cancellations += 1
        self._is_cancelled = True
        if self.root.has_ended:
            self._loop.call_soon(self._cancel_callers)
        for branch in self.branches.live.values():
            if branch.hold and not branch.call:  # The handler's cleanup may await it.
                branch.hold.cancel()

    def stop(self) -> None:
        # The handler may have swallowed the cancellation of a suspension.
        self.is_unwinding &= not self._pass.suspension
        self.cancel()

    def _cancel_callers(self) -> None:
        for branch in self._callers:
            if branch is not self.root and not branch.task.cancelling():
                branch.task.cancel()

    def _fail_if_unobserved(self) -> None:
        """Fail the attempt for a branch that has failed unnoticed, because its step would never be retried."""
        for error in self._unobserved_errors():
            self._pass.fail(error)

    def _unobserved_errors(self) -> list[Exception]:
        branches = (each for caller in self._callers for each in caller.lineage if each is not self.root)
        return [error for each in branches if (error := each.unobserved_error)]

    async def finish(self) -> None:
        self._pass.has_ended = self.branches.has_ended = True
        if self._task:
            self._task.cancel()
        for branch in self.branches.live.values():
            if branch.hold:
                branch.hold.cancel()
        while self.working or self._requests:
            self.branches.changed.clear()
            await self.branches.changed.wait()
        self._fail_if_unobserved()
