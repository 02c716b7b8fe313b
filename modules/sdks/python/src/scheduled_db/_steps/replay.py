"""The calls of one pass, for both kinds of handlers. `runtime.py` explains how they share these coroutines."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Iterable
from functools import partial
from typing import Any

from .. import _open_writes
from .._lease import Lease
from . import joins, races
from .any_event import Events
from .calls import Call, State, running_step
from .failures import Failures
from .formats import CHANGED
from .handler_pass import HandlerPass
from .journal import Key
from .names import Names
from .outcomes import Outcomes
from .patience import take_proof
from .runtime import Runtime
from .scheduler import Scheduler
from .steps import Steps
from .tries import Tries
from .waits import Wait


class Replay:
    def __init__(self, lease: Lease, runtime: Runtime) -> None:
        self.handler_pass = self._pass = handler_pass = HandlerPass(lease, runtime, take_proof(lease))
        self._journal, self._names = handler_pass.journal, Names(handler_pass)
        self.failures = Failures(handler_pass, self._names)
        self._scheduler = Scheduler(handler_pass, self.failures)
        self._steps = Steps(handler_pass, self._names, self.failures, self._scheduler)
        self.events = Events(handler_pass, self._names)
        self.outcomes = Outcomes(handler_pass, self.failures, self._scheduler, self._steps)
        self._first_call: Call | None = None
        self._changes: set[Key] = set()

    async def step(self, name: str, work: partial[Any], tries: Tries | None = None) -> Any:
        return await self._call("step", name, partial(self._steps.run, work, tries))

    async def wait(self, wait: Wait) -> Any:
        wait = self.events.resolved(wait)
        return await self._call(wait.kind, wait.name, partial(self._wait, wait))

    async def all(self, functions: Iterable[joins.Function], concurrency: int | None) -> Any:
        async def join(call: Call) -> Any:
            listed = joins.checked(self._pass, functions, concurrency)
            return await joins.Join(self._pass, self._scheduler, self.failures, call).run(listed, concurrency)

        return await self._call("all", "", join)

    async def changed(self, name: str) -> Any:
        return await self._call("change", name, self._changed)

    def retire(self, name: str | re.Pattern[str]) -> None:
        if not isinstance(name, str | re.Pattern):
            raise self._pass.reject(f"the argument of retire is {name!r}; expected a name, or a compiled pattern")
        with self._pass.runtime.exclusive():
            self._pass.history.retire(name)
            self._pass.touch()

    async def _call(self, kind: str, name: str, perform: Callable[[Call], Awaitable[Any]]) -> Any:
        handler_pass = self._pass
        call = Call(kind, name, handler_pass.branch, handler_pass.runtime.caller(), running_step.get())
        # A running step can finish its nested steps after the handler has ended.
        if (handler_pass.fatal or handler_pass.lease.stop_reason) if call.outer else self.outcomes.is_closed:
            handler_pass.unwind()
        try:
            if not call.outer:
                await self._enter(call)
            self._check(call)
            return await perform(call)
        except asyncio.CancelledError as error:
            races.note_cancellation(handler_pass, call, error)
            raise
        finally:
            call.has_ended = True
            handler_pass.pending.pop(call, None)
            handler_pass.touch()

    async def _enter(self, call: Call) -> None:
        handler_pass, scheduler = self._pass, self._scheduler
        scheduler.patience.note_call(call)
        if handler_pass.is_active and handler_pass.runtime.is_async:
            races.refuse_overlap(handler_pass, call)
        handler_pass.pending[call] = None
        if not handler_pass.is_active:
            await scheduler.park(call, State.NEW)

    def _check(self, call: Call) -> None:
        handler_pass = self._pass
        if handler_pass.lease.granted.get("at_most_once") and call.kind != "all":
            raise handler_pass.reject(
                "a job with delivery at_most_once can't use steps or waits, because they repeat its code"
            )
        if self._journal.copied_error:
            raise handler_pass.reject(
                f'release 1.5 has stored a caught error of the step "{self._journal.copied_error}"; '
                "let a 1.5 worker finish this execution, or redeliver it with restart",
                final=False,
            )
        if call.outer and call.kind not in ("step", "change"):
            raise handler_pass.reject(f'{call} is inside the step "{call.outer.key[0]}"; wait between steps')
        handler_pass.refuse_transaction(str(call))
        _open_writes.listen()  # The handler may have imported SQLAlchemy just now.
        if call.kind not in ("snooze", "all"):
            self._names.assign(call)
        if call.kind != "change":
            self._first_call = self._first_call or call

    async def _wait(self, wait: Wait, call: Call) -> Any:
        if not self._journal.finished(call.key):
            if call.kind != "snooze" and "until" not in self._journal.entries.get(call.key, {}):
                await self._scheduler.park(call, State.NEW)
            await wait.begin(self._pass, call)
            await self._scheduler.park(call, State.WAITING)
            await wait.end(self._pass, call)
        await self._scheduler.deliver(call)
        if call.kind == "event":
            self._names.events[call.name] = call.key[1]
        return wait.value(self._pass, self._journal.entries[call.key])

    async def _changed(self, call: Call) -> bool:
        if self._first_call:
            # In a join, a faster branch could otherwise make it false in a new execution.
            raise self._pass.reject(
                f'changed("{call.name}") was called after {self._first_call}; '
                "call it at the top of the handler, and keep its value",
                final=False,
            )
        self._changes.add(call.key)
        if not self._journal.finished(call.key):
            # An event that has arrived early isn't a wait.
            earlier = (key for key, each in self._journal.entries.items() if each["kind"] != "event" or "until" in each)
            await self._pass.store(call.key, all(key[0].endswith(CHANGED) or key in self._changes for key in earlier))
        return self._journal.entries[call.key].get("result") is True
