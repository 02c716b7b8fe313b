"""Runs the branches of `job.all`.

It ends only after every branch has ended, and then raises the error of the first that has failed. An undo therefore
never races with a branch, and no error depends on timing.
"""

import asyncio
import inspect
import itertools
from collections import deque
from collections.abc import Callable, Iterable
from contextvars import copy_context
from functools import partial
from typing import Any

from .._errors import JobStopped, JobSuspension
from . import races
from .calls import Branch, Call, State, running_branch
from .failures import Failures
from .handler_pass import HandlerPass
from .scheduler import Scheduler

# Of one call, and of all calls at a time. A branch that waits keeps its thread.
MAX_BRANCHES = 1000
Function = Callable[[], Any]


def checked(handler_pass: HandlerPass, functions: Iterable[Function], concurrency: int | None) -> list[Function]:
    listed = list(itertools.islice(functions, MAX_BRANCHES + 1))
    if others := [each for each in listed if not callable(each)]:
        for each in filter(inspect.iscoroutine, others):
            each.close()
        raise handler_pass.reject(
            f"a branch of job.all has the type {type(others[0]).__name__}; "
            "expected a function, such as f or partial(f, x) instead of f(x)"
        )
    if concurrency is not None and (type(concurrency) is not int or concurrency < 1):
        raise handler_pass.reject(f"concurrency of job.all is {concurrency!r}; expected an integer of at least 1")
    if max(len(listed), len(handler_pass.branches) - 1 + len(listed[:concurrency])) > MAX_BRANCHES:
        raise handler_pass.reject(f"job.all exceeds the limit of {MAX_BRANCHES} branches; use children for more work")
    return listed


class Join:
    def __init__(self, handler_pass: HandlerPass, scheduler: Scheduler, failures: Failures, call: Call) -> None:
        self._pass, self._scheduler, self._failures, self._call = handler_pass, scheduler, failures, call
        self._context = copy_context()
        self._queued: deque[tuple[Branch, Function]] = deque()
        self._running: set[Branch] = set()

    async def run(self, functions: list[Function], concurrency: int | None) -> list[Any]:
        branches = self._call.branches = [Branch(self._call) for _ in functions]
        self._call.is_serial = concurrency == 1
        self._pass.has_concurrency |= len(branches) > 1
        self._queued.extend(zip(branches, functions, strict=True))
        for _ in functions[:concurrency]:
            self._start_next()
        await self._await_branches()
        errors = [(each, each.error) for each in branches if each.error is not None]
        interruptions = (JobSuspension, JobStopped, asyncio.CancelledError)
        if not self._pass.is_active or (self._pass.is_probing and any(isinstance(e, interruptions) for _, e in errors)):
            self._pass.unwind()
        self._call.branch.is_handling_failure = bool(errors) and errors[0][0].is_handling_failure
        if errors:
            self._call.branch.has_broken_join |= self._call.is_native
            raise errors[0][1]
        return [each.value for each in branches]

    async def _await_branches(self) -> None:
        cancellation = None
        while self._running:
            try:
                await self._scheduler.park(self._call, State.JOINING)
            except asyncio.CancelledError as error:
                cancellation = error
                if self._pass.is_active:  # Otherwise the scheduler unwinds the branches.
                    self._queued.clear()
                    for branch in self._running:
                        branch.is_unwound = True
                        self._pass.runtime.cancel(branch.owner)
        if cancellation:
            raise cancellation

    def _start_next(self) -> None:
        if self._queued and self._pass.is_active:
            branch, function = self._queued.popleft()
            try:
                self._pass.runtime.spawn(partial(self._run_branch, branch, function), self._context.copy())
            except RuntimeError as error:  # The process can't start another thread.
                self._pass.fail(error)
            else:
                self._running.add(branch)
                self._pass.branches[branch] = None

    async def _run_branch(self, branch: Branch, function: Function) -> None:
        handler_pass = self._pass
        branch.owner = handler_pass.runtime.caller()
        running_branch.set(branch)
        try:
            if handler_pass.is_active and not branch.is_unwound:
                branch.value = await handler_pass.runtime.branch(function)
            if inspect.iscoroutine(branch.value):
                branch.value.close()
                raise handler_pass.reject("a branch of job.all returned a coroutine; use aall in an async task")
            if handler_pass.is_active and not handler_pass.is_probing and not branch.cancelled:
                await self._failures.act_on(lambda each: branch in each.path)
        except BaseException as error:
            branch.error = error
            is_own = isinstance(error, Exception) and not (branch.is_unwound or self._failures.is_final(error))
            if is_own and handler_pass.is_probing and handler_pass.is_active:  # That is why history is missing.
                handler_pass.suspension, handler_pass.retry = [], Call("all", "", branch, error=error)
        races.check_end(handler_pass, branch, branch.error)
        self._running.remove(branch)
        del handler_pass.branches[branch]
        self._start_next()
        handler_pass.touch()
        if not self._running:
            handler_pass.release(self._call)
