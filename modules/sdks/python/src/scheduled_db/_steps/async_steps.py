"""Runs the steps and waits of an asynchronous handler, which can have concurrent branches."""

import asyncio
import inspect
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from .._errors import JobStopped, JobSuspension
from .._threads import post
from .branches import Timeout
from .calls import Call
from .driver import Driver
from .handler_pass import HandlerPass
from .waits import Wait


class AsyncSteps:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self._pass = handler_pass
        self._journal = handler_pass.journal
        self._loop = asyncio.get_running_loop()

    async def run(self, handler: Callable[[], Awaitable[Any]]) -> Any:
        """Run the handler, and then wait for its running steps, which must not overlap with the next lease."""
        lease = self._pass.lease

        async def root() -> Any:
            lease.raise_if_stopped()
            try:
                return await handler()
            except SystemExit as error:  # It would end the event loop.
                raise RuntimeError(f"the handler called sys.exit({error.code!r})") from error

        driver = self._driver = Driver(self._pass, root())
        lease.on_stop = lambda: post(self._loop, driver.stop)
        driver.root.attach(self._loop.create_task(driver.root))
        try:
            value = await driver.root.task
            if driver.root.is_unwinding and lease.stop_reason == "shutdown" and not self._pass.suspension:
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

    @contextmanager
    def _call(self, kind: str, name: str) -> Iterator[Call]:
        if asyncio.get_running_loop() is not self._loop:
            raise self._pass.reject(f'the step "{name}" is on another event loop than its handler')
        try:
            with self._pass.call(kind, name) as call, self._driver.tracking(call):
                yield call
        except (JobSuspension, JobStopped):
            # An ordinary exception would be returned by `gather(return_exceptions=True)`.
            if self._driver.branches.current is not self._driver.root:
                self._driver.cancel()
            self._driver.root.is_unwinding |= self._driver.branches.current is self._driver.root
            raise asyncio.CancelledError from None

    async def step(self, name: str, work: partial[Any]) -> Any:
        with self._call("step", name) as call:
            self._pass.describe(call, work)
            if not self._journal.finished(call.key):
                await self._run(call, work)
            elif cancellation := self._pass.cancellation_of(call):
                await self._repeat_cancellation(call, cancellation["timeout"])
                return self._pass.value_of(call)
            with self._paused_timeouts():
                await self._driver.result(call)
            return self._pass.value_of(call)

    async def _run(self, call: Call, work: Callable[[], Any]) -> None:
        driver = self._driver
        with self._paused_timeouts():
            await driver.admission(call)
            await driver.store_decisions(call)
        timeouts = self._timeouts()
        try:
            with driver.running(call), self._pass.working(call):
                value = work()
                if inspect.isawaitable(value):
                    value = await value
        except (Exception, asyncio.CancelledError) as error:
            if call.outer or self._pass.fatal or self._pass.has_ended:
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
            with self._paused_timeouts():
                await driver.request(self._pass.store, call, self._pass.encoded(call, value))

    async def _repeat_cancellation(self, call: Call, index: int | None) -> None:
        """Wait until the handler cancels a step as in an earlier pass. If a timeout did that, it expires now."""
        try:
            if index is not None:
                with self._paused_timeouts():
                    await self._driver.result(call)
                for timeout in self._timeouts()[index : index + 1]:
                    timeout.reschedule(self._loop.time())
            await self._driver.stall(call)
        except asyncio.CancelledError as error:
            self._pass.note_failure(call, error)
            raise

    def _timeouts(self) -> list[Timeout]:
        branch = self._driver.branches.current
        return [timeout for each in branch.lineage for timeout in each.timeouts] if branch else []

    @contextmanager
    def _paused_timeouts(self) -> Iterator[None]:
        """Limit only a step's work. A timeout while its value is stored or withheld would differ between passes."""
        branch = self._driver.branches.current
        active = branch.timeouts if branch else ()
        remaining = [(each, (each.when() or 0) - self._loop.time()) for each in active]
        for each in active:
            each.reschedule(None)
        try:
            yield
        finally:
            for each, seconds in remaining:
                each.reschedule(self._loop.time() + max(seconds, 0.001))

    async def wait(self, wait: Wait) -> Any:
        with self._call(wait.kind, wait.name) as call:
            entry = self._journal.entries.get(call.key, {})
            creates = wait.kind == "children" and not entry.get("sealed") and not entry.get("done")
            if call.is_new or creates:
                await self._driver.admission(call)
            if creates:
                await self._driver.store_decisions(call)
                await self._driver.request(wait.begin, self._pass, call)
            elif not entry.get("done"):
                wait.begin(self._pass, call)
            await self._driver.result(call)
            return wait.value(self._pass, self._journal.entries[call.key])
