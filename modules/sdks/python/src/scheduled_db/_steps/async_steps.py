"""Runs the steps and waits of an asynchronous handler, which can have concurrent branches."""

import asyncio
import inspect
from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from functools import partial
from typing import Any, TypeVar

from .._errors import JobFailure, JobStopped, JobSuspension
from .._threads import post
from .any_event import resolved
from .calls import Call, FailedTry
from .handler_pass import HandlerPass
from .inference.branches import Branch, Timeout
from .inference.driver import Driver
from .lost_waits import skip_if_expired
from .tries import NO_WORK, Tries
from .waits import Event, Wait

T = TypeVar("T")


class AsyncSteps:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self._pass = handler_pass
        self._journal = handler_pass.journal
        self._loop = asyncio.get_running_loop()
        self._flush: asyncio.Future[Any] | None = None

    async def run(self, handler: Callable[[], Awaitable[Any]], application: str) -> Any:
        """Run the handler, and then wait for its running steps, which must not overlap with the next lease."""
        lease = self._pass.lease

        async def root() -> Any:
            lease.raise_if_stopped()
            try:
                value = await handler()
            except SystemExit as error:  # It would end the event loop.
                raise RuntimeError(f"the handler called sys.exit({error.code!r})") from error
            except Exception as error:
                self._check_end(is_final=isinstance(error, JobFailure) and error.final)
                raise
            self._check_end(is_final=True)
            return value

        driver = self._driver = Driver(self._pass, root(), application)
        lease.on_stop = lambda: post(self._loop, driver.stop)
        try:
            value = await driver.run()
            if driver.is_unwinding and lease.stop_reason == "shutdown" and not self._pass.suspension:
                raise JobStopped("shutdown")  # The handler has swallowed its cancellation.
            return value
        except asyncio.CancelledError as error:
            if self._pass.suspension or self._pass.fatal:
                raise JobSuspension from None
            if lease.stop_reason:
                raise JobStopped(lease.stop_reason).with_traceback(error.__traceback__) from None
            raise
        finally:
            await driver.finish()
            lease.on_stop = None

    def _check_end(self, *, is_final: bool) -> None:
        if self._pass.is_active:
            self._driver.path_check.before_end(is_final=is_final)
            if self._pass.suspension:
                self._driver.cancel()
                raise asyncio.CancelledError

    async def step(self, name: str, work: partial[Any]) -> Any:
        return await self._call("step", name, self._step, work)

    async def try_step(self, name: str, work: partial[Any], tries: Tries) -> Any:
        while type(value := await self._call("step", name, partial(self._step, tries=tries), work)) is FailedTry:
            with tries.after(value) as following:
                if isinstance(following, str):
                    await self.step(following, NO_WORK)
                else:
                    await self.wait(following)
        return value

    async def wait(self, wait: Wait) -> Any:
        if isinstance(wait, Event) and isinstance(wait.name, str) and (branch := self._driver.branches.current):
            skip_if_expired(self._pass, self._driver.order, branch, wait.name)
        wait = resolved(self._pass, wait)
        return await self._call(wait.kind, wait.name, self._wait, wait)

    async def _call(self, kind: str, name: str, perform: Callable[[Call, Branch, T], Awaitable[Any]], what: T) -> Any:
        if asyncio.get_running_loop() is not self._loop:
            raise self._pass.reject(f'the step "{name}" is on another event loop than its handler')
        driver = self._driver
        try:
            with self._pass.call(kind, name) as call:
                branch = driver.branches.caller()
                if not call.outer:
                    driver.enter(call, branch)
                try:
                    return await perform(call, branch, what)
                except asyncio.CancelledError:
                    driver.on_cancelled(call)
                    raise
                finally:
                    driver.leave(call, branch)
        except (JobSuspension, JobStopped):
            # An ordinary exception would be returned by `gather(return_exceptions=True)`.
            driver.is_unwinding |= driver.branches.current is driver.root
            driver.cancel()
            raise asyncio.CancelledError from None

    async def _step(self, call: Call, branch: Branch, work: partial[Any], tries: Tries | None = None) -> Any:
        call.is_try = bool(tries)
        self._pass.describe(call, work)
        if not self._journal.finished(call.key):
            await self._run(call, branch, work, tries)
        elif cancellation := self._pass.cancellation_of(call):
            await self._repeat_cancellation(call, branch, cancellation["timeout"])
            return self._pass.value_of(call)
        if not call.outer and (turn := self._driver.result(call, branch)):
            await _untimed(branch, turn)
        return self._pass.value_of(call)

    async def _wait(self, call: Call, branch: Branch, wait: Wait) -> Any:
        entry = self._journal.entries.get(call.key, {})
        if wait.kind == "children" and not entry.get("sealed") and not entry.get("done"):
            await self._prepare(call, branch)
            await self._driver.request(wait.begin, self._pass, call)
        else:
            if call.is_new:
                await self._driver.admission(call, branch)
            if not entry.get("done"):
                self._begin(call, wait)
        if turn := self._driver.result(call, branch):
            await turn
        return wait.value(self._pass, self._journal.entries[call.key])

    def _begin(self, call: Call, wait: Wait) -> None:
        wait.begin(self._pass, call)
        call.check = partial(self._begin, call, wait) if call.event_waits else None
        if call.decision:
            # The pass records an error of this request itself.
            request = self._driver.request(self._pass.store_decision, call)
            request.add_done_callback(lambda done: done.cancelled() or done.exception())

    async def _prepare(self, call: Call, branch: Branch) -> None:
        """Store caught failures and the order of concurrent results, before work begins that depends on them."""
        await self._driver.admission(call, branch)
        order = self._driver.order
        while self._flush or self._pass.unstored or (order.has_decided and self._journal.marks.unsent):
            if not self._flush:
                order.has_decided = False
                self._flush = self._driver.request(self._pass.flush)
                self._flush.add_done_callback(lambda _: setattr(self, "_flush", None))
            await asyncio.wait([self._flush])
            self._pass.require_active()

    async def _run(self, call: Call, branch: Branch, work: Callable[[], Any], tries: Tries | None) -> None:
        driver = self._driver
        if not call.outer:
            await _untimed(branch, self._prepare(call, branch))
        timeouts = _timeouts_around(branch)
        driver.working[call], value = branch, None
        try:
            with self._pass.working(call), tries.catching(call) if tries else nullcontext():
                try:
                    value = work()
                    if inspect.isawaitable(value):
                        value = await value
                finally:
                    if call.is_added:
                        driver.order.place_added(call)
        except (Exception, asyncio.CancelledError) as error:
            if call.outer or self._pass.fatal or self._pass.has_ended or self._pass.suspension:
                raise
            if isinstance(error, asyncio.CancelledError):
                expired = next((index for index, each in enumerate(timeouts) if each.expired()), None)
                call.cancellation = {"timeout": expired}
                if expired is None:  # The handler has decided this itself, so it isn't a result.
                    self._pass.note_failure(call, error)
                    raise
            call.error = error
            self._pass.rank_failure(call)
        else:
            await _untimed(branch, driver.request(self._pass.store, call, self._pass.encoded(call, value)))

    async def _repeat_cancellation(self, call: Call, branch: Branch, index: int | None) -> None:
        """Wait until the handler cancels a step as in an earlier pass. If a timeout did that, it expires now."""
        driver, marks = self._driver, self._journal.marks
        try:
            if index is not None:
                if turn := driver.result(call, branch):
                    await _untimed(branch, turn)
                for timeout in _timeouts_around(branch)[index : index + 1]:
                    timeout.reschedule(self._loop.time())
            if call.id not in marks["endless"]:
                driver.working[call], call.is_stalled = branch, True
                # The cancellation may depend on something that is still held.
                while pause := driver.activity.left() or bool(driver.order.first_held()):
                    await asyncio.sleep(pause)
                marks.add("endless", call.id)
        except asyncio.CancelledError as error:
            self._pass.note_failure(call, error)
            raise


def _timeouts_around(branch: Branch) -> list[Timeout]:
    return [timeout for each in branch.lineage for timeout in each.timeouts]


async def _untimed(branch: Branch, awaitable: Awaitable[object]) -> None:
    """Limit only a step's work. A timeout while its value is stored or withheld would differ between passes."""
    now = asyncio.get_running_loop().time
    remaining = [(each, (each.when() or 0) - now()) for each in branch.timeouts]
    for each, _ in remaining:
        each.reschedule(None)
    try:
        await awaitable
    finally:
        for each, seconds in remaining:
            each.reschedule(now() + max(seconds, 0.001))
