"""Runs a step, as a loop of tries and backoffs. A plain step has only one try in each pass."""

import asyncio
import inspect
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from .._errors import JobStopped, chain_of, summary_of, without_group
from .._wire import Json, delay_text, printable
from .calls import Call, Scope, State, running_step
from .failures import Failure, Failures, is_rate_limit, says_final
from .formats import BACKOFF, FAILED_TRY, failed_try_in, final_reason_in
from .handler_pass import HandlerPass
from .names import Names
from .results import Results
from .scheduler import Scheduler
from .step_values import hint_of
from .tries import Tries

_MAX_REASON_CHARACTERS = 512


class Steps:
    def __init__(self, handler_pass: HandlerPass, names: Names, failures: Failures, scheduler: Scheduler) -> None:
        self._pass, self._names, self._failures, self._scheduler = handler_pass, names, failures, scheduler
        self._journal, self._runtime = handler_pass.journal, handler_pass.runtime
        self._results = Results(handler_pass)
        # Whether the step has run whose failure caused this attempt.
        self.has_run_failed_step = False
        # The running tries that count as failed if they reach the deadline, and those that have.
        self._timed: dict[Call, Tries] = {}
        self._hung: list[Call] = []

    async def run(self, work: partial[Any], tries: Tries | None, call: Call) -> Any:
        name, scope, hint = call.key[0], self._names.scope_of(call), hint_of(work)
        self._results.compare_arguments(call, work, is_try=bool(tries))
        while True:
            failure = None if self._journal.finished(call.key) else await self._try(call, work, hint, tries)
            if not call.outer:
                await self._scheduler.deliver(call)
            if not failure and (reason := final_reason_in(self._journal.entries[call.key])) is not None:
                failure = self._failures.create(call, reason, None)
            if failure or not (record := failed_try_in(self._journal.entries[call.key].get("result"))):
                break
            await self._back_off(call, record)
            self._names.advance(call, name)
            call.previous = call.error = None
            if tries:
                tries.number += 1
        scope.results[name] += 1
        if failure:
            raise self._failures.deliver(failure)
        return self._results.value_of(call, hint)

    async def _back_off(self, call: Call, record: Json) -> None:
        call.key = key = self._names.derived(call.name, BACKOFF, call.key[1], "sleep")
        if not self._journal.finished(key):
            call.waits = {key: {"name": key[0], "use": key[1], "delay": delay_text("delay", record["delay_ms"] / 1000)}}
            await self._scheduler.park(call, State.WAITING)
            call.waits = {}

    async def _try(self, call: Call, work: partial[Any], hint: Any, tries: Tries | None) -> Failure | None:
        """Run the work and store its outcome, except for a final failure, which is returned."""
        if not call.outer:
            await self._scheduler.park(call, State.NEW)
        with self._working(call), self._timing(call, tries):
            value = await self._runtime.work(work)
        error = call.error
        if call in self._hung or (error is not None and (is_rate_limit(error) or not self._pass.is_active)):
            await self._scheduler.park(call, State.FAILED)
        if error is None:
            if inspect.iscoroutine(value):
                value.close()
                raise self._pass.reject(f'the step "{call.key[0]}" returned a coroutine; use astep in an async task')
            data = self._results.encoded(call, value, hint, is_try=bool(tries))
            await self._pass.store(call.key, data, marks=call.marks)
            return None
        reason = printable(summary_of(without_group(error)))[:_MAX_REASON_CHARACTERS]
        if tries:
            return await self._fail_try(call, tries.record_of(call, reason, error))
        self._pass.lease.log(f'The step "{call.key[0]}" failed: {reason}')
        if not says_final(error) and not self._pass.is_budget_spent:
            await self._scheduler.park(call, State.FAILED)
        return self._failures.create(call, reason, None)

    async def _fail_try(self, call: Call, record: Json) -> Failure | None:
        if record["last"]:
            return self._failures.create(call, record["reason"], {FAILED_TRY: record})
        await self._pass.store(call.key, {FAILED_TRY: record}, marks=call.marks)
        return None

    @contextmanager
    def _working(self, call: Call) -> Iterator[None]:
        """Keep the error of a step's work in its call. To the work of an outer step, a nested one is a function."""
        handler_pass, lease, name = self._pass, self._pass.lease, call.key[0]
        self._failures.note_start()
        self.has_run_failed_step |= name.replace("\n", " ") == lease.granted.get("failed_step")
        lease.note_step(name)
        call.inner, token = Scope(), running_step.set(call)
        try:
            yield
        except BaseException as error:
            is_cancellation = isinstance(error, asyncio.CancelledError)
            if lease.stop_reason:
                # The step was interrupted, so the handler must not continue as if it had failed.
                stopped = JobStopped(lease.stop_reason).with_traceback(error.__traceback__)
                handler_pass.fail(stopped if is_cancellation or says_final(error) else error)
                handler_pass.interrupted_step = handler_pass.interrupted_step or name
                raise
            causes = chain_of(error)
            inner = (each for each in call.inner.latest.values() if any(each.error is link for link in causes))
            call.error, call.failed_step = error, next((each.failed_step for each in inner), name)
            if call.outer:
                call.outer.inner.uses[name] -= 1
            # Work can also fail with the cancellation of something that it awaits.
            if call.outer or not (
                isinstance(error, Exception) or (is_cancellation and not self._runtime.is_cancelled())
            ):
                raise
        finally:
            running_step.reset(token)
            lease.note_step(call.outer.key[0] if call.outer else None)

    @contextmanager
    def _timing(self, call: Call, tries: Tries | None) -> Iterator[None]:
        """A try that begins late in the lease hasn't had its time, so it times out with the attempt."""
        left = self._pass.deadline - self._runtime.now()
        if not tries or left < self._pass.work_timeout / 2:
            yield
            return
        self._timed[call] = tries
        cancel = self._runtime.later(left, self._fail_hung_tries)
        try:
            yield
        finally:
            cancel()
            del self._timed[call]

    async def _fail_hung_tries(self) -> None:
        """Store the tries as failed, and end the lease, so that what follows them has a new one."""
        handler_pass, reason = self._pass, "the step didn't end before the work timeout"
        if not handler_pass.is_active or not (timed := dict(self._timed)):
            return
        self._hung += timed
        handler_pass.wake_at_once()
        # A failed request has already failed the pass.
        with handler_pass.busy(), suppress(Exception, JobStopped):
            for call, tries in timed.items():
                if failure := await self._fail_try(call, tries.record_of(call, reason, None)):
                    await self._failures.store(failure)
            handler_pass.has_hung_try = True
            handler_pass.lease.notify("hung", handler_pass.margin / 2)
