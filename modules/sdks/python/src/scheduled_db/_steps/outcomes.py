"""Turns the end of a handler into what its middleware sees, and then into a report."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress

from .._errors import JobStopped, JobSuspension, StepFailedError, without_group
from .._logs import warn
from .._threads import post
from .._wire import Json, present
from . import races
from .calls import Call, State, running_branch, waits_of
from .failures import Failures
from .handler_pass import HandlerPass
from .scheduler import Scheduler
from .steps import Steps
from .task_runtime import TaskRuntime


class Outcomes:
    def __init__(self, handler_pass: HandlerPass, failures: Failures, scheduler: Scheduler, steps: Steps) -> None:
        self._pass, self._failures, self._scheduler, self._steps = handler_pass, failures, scheduler, steps
        # Whether the handler has ended, and whether its middleware has too.
        self._has_returned = self.is_closed = False

    @property
    def is_suspended(self) -> bool:
        handler_pass = self._pass
        if handler_pass.has_hung_try:
            return True
        is_failing = handler_pass.fatal or (handler_pass.retry and self._has_returned)
        return (handler_pass.suspension is not None or handler_pass.is_probing) and not is_failing

    async def run_coroutine(self, runtime: TaskRuntime, handler: Callable[[], Awaitable[None]]) -> BaseException | None:
        """Run an asynchronous handler, which the stop signal cancels, and return the result of `finish`."""
        handler_pass, lease = self._pass, self._pass.lease
        raised: BaseException | None = None
        running_branch.set(handler_pass.root)
        runtime.is_in_handler, lease.on_stop = True, lambda: post(runtime.loop, self._scheduler.wake)
        try:
            lease.raise_if_stopped()
            await handler()
        except SystemExit as error:  # It would end the event loop.
            raised = RuntimeError(f"the handler called sys.exit({error.code!r})")
            raised.__cause__ = error
        except BaseException as error:
            raised = error
        is_swallowed = runtime.leave_handler() and raised is None and lease.stop_reason == "shutdown"
        is_cancelled = isinstance(raised, asyncio.CancelledError)
        if lease.stop_reason and handler_pass.suspension is None and (is_cancelled or is_swallowed):
            raised = JobStopped(lease.stop_reason).with_traceback(raised.__traceback__ if raised else None)
        elif raised is None:
            await asyncio.sleep(0)  # The tasks that the handler has just created can still make their calls.
        try:
            return await self.finish(raised)
        finally:
            handler_pass.has_ended, lease.on_stop = True, None

    async def finish(self, raised: BaseException | None) -> BaseException | None:
        """Wait for the calls that the handler has left, and return the error that its middleware sees.

        After an error, only running steps finish, because their work must not overlap with the next lease.
        """
        handler_pass = self._pass
        races.check_end(handler_pass, handler_pass.root, raised)
        if handler_pass.pending or handler_pass.requests or handler_pass.is_probing:
            handler_pass.has_ended |= raised is not None and not handler_pass.is_probing
            left_behind = [] if handler_pass.root.has_broken_join else [each.caller for each in handler_pass.pending]
            handler_pass.pending[end := Call("end", "", handler_pass.root, handler_pass.root.owner)] = None
            try:
                await self._scheduler.park(end, State.ENDING)
            finally:
                del handler_pass.pending[end]
                handler_pass.touch()
            if raised is None and handler_pass.is_active:
                ended = (each for each in left_behind if isinstance(each, asyncio.Task) and each.done())
                raised = next((each.exception() for each in ended if not each.cancelled() and each.exception()), None)
        self._has_returned = True
        return self._error_for(raised)

    def _error_for(self, raised: BaseException | None) -> BaseException | None:
        handler_pass = self._pass
        if handler_pass.has_hung_try:
            return None
        if handler_pass.fatal or handler_pass.retry:
            return handler_pass.retry.error if handler_pass.retry and not handler_pass.fatal else handler_pass.fatal
        is_unwinding = handler_pass.is_probing or isinstance(raised, JobSuspension | asyncio.CancelledError)
        if handler_pass.suspension is not None and is_unwinding:
            return None
        if isinstance(raised, StepFailedError) and not self._failures.unstored:
            handler_pass.lease.log(
                f'The handler has acted on the failure of the step "{raised.step}", so only a restart runs it again'
            )
        for failure, original in self._failures.originals.items():
            if raised is not None and without_group(raised) is failure:
                handler_pass.settled_errors.append(original)
                return original
        return raised

    async def conclude(self, raised: BaseException | None) -> BaseException | None:
        """Store what must precede the report, and return the error to report."""
        handler_pass = self._pass
        handler_pass.has_ended = self.is_closed = True
        handler_pass.release(*handler_pass.pending, is_unwound=True)
        if isinstance(raised, JobSuspension | asyncio.CancelledError):  # Middleware has made a call.
            raised = self._error_for(raised)
        if handler_pass.has_hung_try:
            return raised
        waits = list(waits_of(handler_pass.suspension or ()).values())
        if raised is None:
            has_acted = bool(waits) or handler_pass.suspension is None
        else:  # A retry must not give a caught failure further tries.
            has_acted = not (self.is_final(raised) or handler_pass.is_budget_spent or handler_pass.lease.stop_reason)
        if (has_acted or handler_pass.retry) and not handler_pass.fatal:
            with suppress(Exception, JobStopped):  # A failed request fails the pass.
                await self._failures.act_on(lambda _: True)
                if handler_pass.retry and waits:
                    await handler_pass.begin_waits(handler_pass.suspension or (), waits)
        return handler_pass.fatal or raised

    def is_final(self, error: BaseException) -> bool:
        """Return whether the pass makes an error final that may not say so itself."""
        handler_pass = self._pass
        is_own = not (handler_pass.fatal or handler_pass.retry or handler_pass.lease.stop_reason)
        return is_own and self._failures.is_final(error)

    @property
    def failed_step(self) -> str | None:
        """The step whose error fails the attempt. Its success renews the retry budget."""
        handler_pass = self._pass
        if handler_pass.interrupted_step or handler_pass.fatal:
            return handler_pass.interrupted_step
        calls = [handler_pass.retry, *(each.call for each in self._failures.unstored)]
        return next((call.failed_step for call in calls if call), None)

    def suspension_report(self) -> Json:
        handler_pass, calls, marks = self._pass, self._pass.suspension or [], self._pass.journal.marks
        handler_pass.before_waits(calls, suspends=True)
        delay = "0s" if handler_pass.is_woken else next((call.delay for call in calls if call.delay), None)
        waits = list(waits_of(calls).values())
        return present(
            action="suspend",
            waits=waits if waits or delay == "0s" else None,
            delay=delay,
            marks=sorted(marks.unsent) or None,
        )

    def warn_of_unreached_step(self) -> None:
        granted = self._pass.lease.granted
        # Unless stored steps had its name, the step has only left a list, or the code.
        name = granted.get("failed_step")
        if (name, 1) in self._pass.history.reached and not self._steps.has_run_failed_step:
            warn(
                f'The job {granted["job_id"]} completed without reaching the step "{name}", whose failure caused its '
                "retry. If the step is in a loop, put each item's ID in its name"
            )
