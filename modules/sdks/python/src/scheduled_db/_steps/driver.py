"""Decides when the calls of an asynchronous handler continue, and when the handler is suspended.

Results are delivered one at a time, by rank, and the handler reacts in between. A result is withheld while a call that
overlaps it is unclaimed, while an added step runs, or while a branch is still busy with an earlier result. The period
bounds all three.
"""

import asyncio
import contextvars
import heapq
import math
from collections.abc import Callable, Coroutine, Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import Any

from .._errors import JobStopped, chain_of
from .._threads import WORK
from . import suspension
from .activity import PERIOD_SECONDS, SECONDS_WITHOUT_MARKS, Activity
from .branches import Branch, Branches
from .calls import Call
from .handler_pass import HandlerPass
from .journal import Key
from .order import ResultOrder, time_of
from .races import Races


class Driver:
    def __init__(self, handler_pass: HandlerPass, handler: Coroutine[Any, Any, Any]) -> None:
        self._pass = handler_pass
        self._journal = handler_pass.journal
        self._marks = self._journal.marks
        self._changed = asyncio.Event()
        self.branches = Branches(self._changed, self._on_race, self._on_ending)
        self.root = Branch(self.branches, handler, None)
        self._loop = self.branches.loop
        self._calls: dict[Call, Branch] = {}
        self._callers: dict[Branch, None] = {}
        # The calls that wait to begin, and those that wait for their results.
        self._starting: dict[Call, asyncio.Future[None]] = {}
        self._pending: dict[Call, asyncio.Future[None]] = {}
        self._running: set[Call] = set()
        self._requests: set[asyncio.Future[Any]] = set()
        self._flush: asyncio.Future[Any] | None = None
        self._begun: set[Key] = set()
        self._activity = Activity(handler_pass, self.branches)
        self._races = Races(self._activity)
        self._check_at = math.inf
        self._received_at: dict[float, float] = {}
        # The loop's time minus the server's time at which the last result was stored.
        self._lag = math.inf
        self._has_decided = False
        self._task: asyncio.Task[None] | None = None

    @cached_property
    def _order(self) -> ResultOrder:
        return self._activity.order

    @contextmanager
    def tracking(self, call: Call) -> Iterator[None]:
        if call.outer:
            yield
            return
        branch = self.branches.caller()
        if self._marks["x"] and self._order.is_out_of_turn(call) and self._activity.note_queued(branch.lineage):
            self._order.excuse(call)
        self._order.claim(call)
        self._pass.require_active()
        call.is_first = branch not in self._callers
        self._callers[branch] = None
        self._calls[call], branch.call, call.branch_rank = branch, call, branch.rank
        if branch is not self.root and not self._activity.is_concurrent:
            self._activity.is_concurrent = True
            if self.root.call:
                self._order.mark(self.root.call)
        self._activity.touch()
        try:
            yield
        except asyncio.CancelledError:
            # The branch got further than in an earlier pass, so a later call has this use of the name.
            if (call.is_new and call in self._starting) or (
                call.id in self._marks["c"] and call.since > self._order.received
            ):
                call.is_withdrawn = True
                self._order.unclaim(call)
            elif call.since == self._order.received and self._is_dropped(call):
                self._marks.add("f", call.id)  # A later pass may cancel the branch before it gets this far.
            raise
        finally:
            del self._calls[call]
            self._starting.pop(call, None)
            self._pending.pop(call, None)
            branch.call = None
            self._activity.touch()

    def _is_dropped(self, call: Call) -> bool:
        is_ending = self._pass.suspension or self._pass.has_ended or self.root.is_unwinding
        return not is_ending and call.id in self._marks["c"] and not self._journal.finished(call.key)

    @contextmanager
    def running(self, call: Call) -> Iterator[None]:
        self._running.add(call)
        try:
            yield
        finally:
            self._running.remove(call)
            if call.is_added:
                self._order.place_added(call)
            self._activity.touch()

    def request(self, send: Callable[..., Any], *args: Any) -> asyncio.Future[Any]:
        """Send a request that outlasts the cancellation of its caller, and precedes the end of the pass."""
        self._requests.add(request := WORK.run(send, *args))
        request.add_done_callback(self._requests.discard)
        request.add_done_callback(self._activity.touch)
        return asyncio.shield(request)

    async def admission(self, call: Call) -> None:
        """Delay a branch's new work until the replay is over, because a stored result may cancel that branch."""
        if call.outer:
            return
        order = self._order
        if self._calls[call] is self.root:
            self._admit(call, call.is_new and order.is_known and not order.was_busy(call.branch_rank))
        elif not self._pass.lease.granted["steps"]:
            self._admit(call, False)
        else:
            await self._turn(self._starting, call)

    def _admit(self, call: Call, is_added: bool) -> None:
        call.is_added = is_added and call.kind == "step"
        self._order.admit(call)
        if self._activity.is_concurrent:
            self._order.mark(call)
        if self._pass.unhandled:
            # A branch that is still busy with a failure may yet raise it, and one that has raised it didn't catch it.
            ranks = {each.rank for each in self._activity.busy() if each not in self._calls[call].lineage}
            raised = [link for error in self._unobserved_errors() for link in chain_of(error)]
            self._pass.handle_failures(
                call, [each for each in self._pass.unhandled if each.rank in ranks or each.error in raised]
            )
        if call in self._starting:
            self._starting.pop(call).set_result(None)

    async def store_decisions(self, call: Call) -> None:
        """Store caught failures and the order of concurrent results, before work begins that depends on them."""
        if call.outer:
            return
        while self._flush or self._pass.unstored or (self._has_decided and self._marks.unsent):
            if not self._flush:
                self._has_decided = False
                self._flush = self.request(self._pass.flush)
                self._flush.add_done_callback(lambda _: setattr(self, "_flush", None))
            await asyncio.wait([self._flush])
            self._pass.require_active()
        self._pass.require_active()
        self._pass.last_start_rank = self._order.received

    async def result(self, call: Call) -> None:
        if call.outer:
            return
        if self._pass.has_ended:
            raise asyncio.CancelledError
        if len(self.branches.live) > 1 or self._calls[call] is not self.root or self._requests:
            await self._turn(self._pending, call)
        elif self._order.rank(call) < math.inf:
            self._receive(call)
            if call.id not in self._marks["r"]:
                self._order.floor = call.rank
        else:
            self._fail_if_unobserved()
            suspension.begin(self._activity, self._calls)
            suspension.note_rest(self._activity, [])
            self.cancel()
            await self._loop.create_future()

    async def stall(self, call: Call) -> None:
        """Let a step seem to run for a period, unless an earlier pass has done so in vain."""
        if call.id not in self._marks["g"]:
            with self.running(call):
                rank = self._order.rank(call)
                # The cancellation may depend on an earlier result.
                while pause := self._activity.left() or any(each.rank < rank for each in self._pending):
                    await asyncio.sleep(pause)
            self._marks.add("g", call.id)

    def _on_race(self, watcher: Branch) -> None:
        self._has_decided |= self._races.record(watcher)

    def _on_ending(self, branch: Branch, has_failed: bool) -> Coroutine[Any, Any, None] | None:
        if hold := None if self.root.is_unwinding else self._races.hold(branch, has_failed):
            self._start()
        return hold

    def _start(self) -> None:
        self._task = self._task or asyncio.Task(self._drive(), context=contextvars.Context())

    def _turn(self, queue: dict[Call, asyncio.Future[None]], call: Call) -> asyncio.Future[None]:
        self._start()
        queue[call] = self._loop.create_future()
        self._changed.set()
        return queue[call]

    def _receive(self, call: Call) -> None:
        self._order.received = self._calls[call].rank = call.rank
        if call.id not in self._marks["r"]:
            self._calls[call].own_rank = call.rank
        self.branches.is_tracing |= self._activity.is_concurrent and call.error is not None
        now = self._received_at[call.rank] = self._loop.time()
        if self._activity.is_concurrent and call.id not in self._marks["r"]:
            ended = time_of(self._journal.entries.get(call.key, {}), "ended_at")
            self._lag = min(self._lag, now - ended) if ended > -math.inf else -math.inf

    async def _drive(self) -> None:
        try:
            while not (self._pass.suspension or self._pass.fatal or self._pass.lease.stop_reason):
                await self.branches.settle()
                if not self._pass.fatal and (held := self._races.advance()) and (pause := await self._advance()):
                    timer = self._loop.call_later(min(pause, held, PERIOD_SECONDS), self._changed.set)
                    try:
                        await self._changed.wait()
                    finally:
                        timer.cancel()
        except (Exception, JobStopped) as error:
            self._pass.fail(error)
        self.cancel()
        self._races.cancel()
        self.branches.release()

    async def _advance(self) -> float:
        """Admit calls, deliver a result or suspend the handler. Return how long to wait for a change."""
        order = self._order
        if any(future.done() for future in (*self._starting.values(), *self._pending.values())):
            return 0
        order.catch_up(self._calls)
        if admitted := [
            each for each in self._starting if not order.is_replaying or (order.is_added(each) and not each.is_first)
        ]:
            for call in admitted:
                self._admit(call, order.is_added(call))
            return 0
        ready = sorted((each for each in self._pending if order.rank(each) < math.inf), key=lambda each: each.rank)
        if self._marks["q"] and self._pass_queue(ready):
            return 0
        if ready:
            return await self._deliver_next(ready)
        if self._starting:
            return self._activity.left() if self._activity.busy() and self._activity.left() else self._admit_all()
        if not self._pending:
            return math.inf
        is_working = self._running or self._requests or self._pass.reads or self._races.held
        if pause := math.inf if is_working else suspension.grace_left(self._activity, self._pending):
            return min(pause, await self._watch())
        self._fail_if_unobserved()
        await suspension.suspend(self._activity, {each: self._calls[each] for each in self._pending}, self.root)
        return 0

    def _pass_queue(self, ready: list[Call]) -> bool:
        """Let a call continue out of turn, if the calls before it may be waiting for its semaphore."""
        busy = self._activity.busy()
        calls = (each for each in (*ready, *self._starting) if self._activity.may_pass(self._calls[each]))
        if not busy or not all(map(self._activity.is_queued, busy)) or not (call := next(calls, None)):
            return False
        if ready and call is not ready[0] and not self._order.missing(ready[0], with_earlier=True):
            return False
        if call in self._starting:
            self._admit(call, False)
        else:
            heapq.heappush(self._order.ahead, call.rank)
            self._calls[call].rank = self._calls[call].own_rank = call.rank
            self._pending.pop(call).set_result(None)
        return True

    def _admit_all(self) -> float:
        """Admit the calls without which the replay can't continue, beginning with the new ones."""
        new = [each for each in self._starting if each.is_new]
        added = [each for each in new if not self._order.was_busy(each.branch_rank)]
        if new and not added and self._activity.left() and self._activity.undecided():
            return self._activity.left()  # They may be the losers of a race.
        for call in added or new or list(self._starting):
            self._admit(call, call.is_new)
        return 0

    async def _deliver_next(self, ready: list[Call]) -> float:
        order, call, busy = self._order, ready[0], self._activity.busy()
        working = self._calls.keys() - self._pending.keys() - self._starting.keys()
        is_ahead = self._requests and call.rank >= self._journal.cursor + 1
        if is_ahead or any(order.rank(each) < call.rank for each in working):
            return math.inf  # An earlier result is on its way.
        if pause := self._reaction_left(call):
            return pause
        is_old = call.rank < self._pass.lease.granted["last_order"] + 1 and not call.is_added
        is_adding = is_old and any(each.is_added for each in working)
        missing = order.missing(call, with_earlier=bool(busy) and self._calls[call] is not self.root)
        if not missing and not (is_adding and self._activity.left()):
            return self._deliver(call)
        if self._pass.reads or (busy and self._activity.left()):
            return self._activity.left() or math.inf
        # No branch is making progress by itself, so the missing calls may depend on another call that is held back.
        for each in ready:
            if self._calls[each].is_awaited_by(self._running) or (not is_adding and order.may_precede(each, call)):
                return self._deliver(each)
        is_awaited = any(self._calls[each].is_awaited_by(self._running) for each in self._starting)
        if self._starting and (is_awaited or not is_adding or not self._activity.left()):
            return self._admit_all()
        return await self._await_missing(call, missing, is_working=not all(map(self._pass.cancellation_of, working)))

    async def _await_missing(self, call: Call, missing: list[str], *, is_working: bool) -> float:
        order, undecided, busy = self._order, self._activity.undecided(), self._activity.busy()
        if not is_working and not undecided:
            order.skip(missing)  # No branch is left that could make these calls.
            return 0
        if pause := self._activity.left() or (is_working and self._activity.left(math.inf)):
            return min(pause, await self._watch())
        missing = list(dict.fromkeys(missing + order.due()))
        order.expire(missing, call)
        self.branches.is_tracing = True
        for joined in (each for branch in busy for each in branch.lineage):
            # The loser of a race is cancelled or forgotten, so its call would never arrive.
            joined.on_abandoned = lambda: order.require_in_time(*missing)
        await self.request(self._pass.flush)
        return 0

    def _reaction_left(self, call: Call) -> float:
        """Return how long a result waits for the branches that are busy with earlier ones."""
        if not (reacting := self._activity.reacting(call.since)):
            return 0
        limit = PERIOD_SECONDS if self._marks.have_room else SECONDS_WITHOUT_MARKS
        left = self._activity.left(limit, max(self._received_at.get(each.rank, 0) for each in reacting))
        if self._order.is_known and not call.is_added:
            return left
        # The branches get as much time as they would have had in an uninterrupted run.
        ended = time_of(self._journal.entries.get(call.key, {}), "ended_at")
        return min(left, self._activity.left(0, ended + self._lag)) if ended > -math.inf else 0

    def _deliver(self, call: Call) -> float:
        order, busy = self._order, self._activity.busy()
        if busy := self._activity.reacting(call.since) if order.is_known else busy:
            order.note_busy(each.rank for each in busy)
        self._has_decided |= self._activity.is_concurrent and bool(busy or len(self._calls) > 1)
        self._receive(call)
        self._pending.pop(call).set_result(None)
        self._activity.touch()
        return 0

    async def _watch(self) -> float:
        """Start the deadlines of new waits while other branches work, and find out when any has ended."""
        waits = {call.key: call.wait for call in self._pending if call.wait and call.rank == math.inf}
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
        if self.branches.is_probing:
            return
        # Branches that the handler awaits get its cancellation. A second one would interrupt their cleanup.
        if not self.root.is_unwinding:
            self.root.is_unwinding = self.root.task.cancel()
        self.root.task.add_done_callback(self._cancel_callers)

    def stop(self) -> None:
        # The handler may have swallowed the cancellation of a suspension.
        self.root.is_unwinding &= self.branches.is_probing or not self._pass.suspension
        self.cancel()

    def _cancel_callers(self, _: object) -> None:
        for branch in self._callers:
            if not branch.task.cancelling():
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
        if self._task and self.branches.is_probing:
            await self._task
        elif self._task:
            self._task.cancel()
        for future in (*self._starting.values(), *self._pending.values()):
            future.cancel()
        self._races.cancel()
        while self._running or self._requests:
            self._changed.clear()
            await self._changed.wait()
        self._fail_if_unobserved()
        if self._activity.is_concurrent and (self._pass.fatal or not self._pass.suspension):
            # A failed step has released its semaphore, but will hold it for longer in the retry.
            self._activity.note_queued([each for caller in self._callers for each in caller.lineage])
