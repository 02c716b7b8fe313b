"""Calls one handler inside its middleware, and turns what happens into a report."""

import asyncio
import contextvars
import inspect
import sys
import threading
import traceback
from collections.abc import Callable, Sequence
from contextlib import AbstractAsyncContextManager, AbstractContextManager, AsyncExitStack, ExitStack
from itertools import takewhile
from types import TracebackType
from typing import Any

from .. import _contexts, _hooks, _open_writes
from .._errors import ConversionError, JobFailure, JobStopped, summary_of, without_group
from .._job import Job, running_job
from .._lease import Lease
from .._logs import keep_pace, warn_once
from .._send_buffer import handler_sends
from .._steps.task_runtime import TaskRuntime
from .._steps.thread_runtime import ThreadRuntime
from .._task import AsyncTask, BaseTask
from .._threads import WORK
from .._values import encode
from .._wire import Json, delay_text, dumps, present, printable, without_header_forms
from .arguments import ArgumentReader
from .bridge import Bridge, RunAsync
from .incidents import Incident, frames_of
from .prefetch import is_too_late

_MAX_RESULT_BYTES = 65536
_MAX_TRACE_CHARACTERS = 8000
Middleware = Callable[[Job], AbstractContextManager[Any] | AbstractAsyncContextManager[Any]]


class Invocation:
    """`run` and `arun` raise nothing, and end by sending the report. They must run in `context`."""

    def __init__(self, lease: Lease, middleware: Sequence[Middleware], startup: _contexts.Variables) -> None:
        self.lease = lease
        self.context = _contexts.for_job(startup)
        self._failure_context: _contexts.Variables = {}
        self._coroutine: object = None
        self._job = Job(lease)
        self._task = lease.app._tasks.get(self._job.handler)
        self.is_async = isinstance(self._task, AsyncTask)
        self._middleware = [*_hooks.framework.middleware(self.is_async), *middleware]
        if self.context.run(_contexts.has_flask_context):
            self._middleware.insert(0, _contexts.own_flask_context)
        self._result: Any = None
        self._is_result_dropped = False

    def _release_if_late(self) -> bool:
        """Release a held lease whose thread, event loop or process has become ready too late."""
        if is_late := is_too_late(self.lease.granted):
            self.lease.host.notify("end", self.lease.token, {"action": "release"})
        return is_late

    def run(self, run_async: RunAsync) -> None:
        if self._release_if_late():
            return
        running_job.set(self._job)
        handler_sends.set(self.lease.sends)
        runtime = self._job._runtime = ThreadRuntime(self.lease)
        raised = None
        try:
            with ExitStack() as stack:
                for factory in self._middleware:
                    manager = factory(self._job)
                    is_sync = isinstance(manager, AbstractContextManager)
                    stack.enter_context(manager if is_sync else Bridge(manager, run_async))
                    stack.push(self._keep_failure_context)
                if (seen := self._run_function(runtime)) is not None:
                    raise seen
        except BaseException as error:
            raised = error
        if replay := self._job._replay:
            raised = runtime.run(replay.outcomes.conclude(raised))
        self._end(raised)

    def _run_function(self, runtime: ThreadRuntime) -> BaseException | None:
        """Return the error for the middleware, which sees a suspension as a normal end."""
        raised = None
        try:
            self._keep(self._call_interruptibly())
        except BaseException as error:
            raised = error
        return runtime.run(replay.outcomes.finish(raised)) if (replay := self._job._replay) else raised

    async def arun(self) -> None:
        if self._release_if_late():
            return
        running_job.set(self._job)
        handler_sends.set(self.lease.sends)
        raised = None
        runtime = self._job._runtime = TaskRuntime()
        outcomes = self._job._open().outcomes
        try:
            async with AsyncExitStack() as stack:
                for factory in self._middleware:
                    manager: Any = factory(self._job)
                    if hasattr(manager, "__aenter__"):
                        await stack.enter_async_context(manager)
                    else:
                        stack.enter_context(manager)
                    stack.push(self._keep_failure_context)
                if (seen := await outcomes.run_coroutine(runtime, self._run_coroutine)) is not None:
                    raise seen
        except BaseException as error:
            raised = error
        try:
            raised = await outcomes.conclude(raised)
        except asyncio.CancelledError as error:  # The event loop is closing.
            raised = error
        if raised is not None or self.lease.sends:
            await asyncio.shield(WORK.run(self._end, raised))  # It may have to wait for the log or the buffer.
        else:
            self._end(None)

    def log(self, incident: Incident) -> None:
        """Log from any thread, with the running handler's context and stack."""
        frames = frames_of(self._coroutine)[::-1]
        if innermost := sys._current_frames().get(self.lease.thread or 0):
            stack = (frame for frame, _ in traceback.walk_stack(innermost))
            frames = list(takewhile(lambda frame: frame.f_globals is not globals(), stack))
        trace = None
        for frame in frames:
            trace = TracebackType(trace, frame, frame.f_lasti, frame.f_lineno or 0)
        error = JobStopped(incident.stop_reason).with_traceback(trace) if incident.stop_reason else None
        _contexts.snapshot(self.context).run(incident.log, error)

    def _keep_failure_context(self, kind: object, *_: object) -> None:
        """Keep the variables for the failure's record, before middleware resets them."""
        if kind and not self._failure_context:
            self._failure_context = _contexts.snapshot(contextvars.copy_context())

    async def _run_coroutine(self) -> None:
        self._coroutine = coroutine = self._call(*await self._argument_reader().aread())
        self._keep(await coroutine)

    def _existing_task(self) -> BaseTask[..., Any]:
        if self._task is None:
            raise LookupError(f"the task {self._job.handler} was removed after the worker started; restart the worker")
        return self._task

    def _argument_reader(self) -> ArgumentReader:
        return ArgumentReader(self._existing_task()._parameters, self._job.data, self.lease)

    def _call(self, args: list[Any], kwargs: dict[str, Any]) -> Any:
        task = self._existing_task()
        self._result_hint = task._parameters.result
        _open_writes.watch()
        return task.function(*args, **kwargs)

    def _call_interruptibly(self) -> Any:
        try:
            self.lease.thread = threading.get_ident()
            self.lease.raise_if_stopped()
            value = self._call(*self._argument_reader().read())
            if self.lease.was_interrupted and self.lease.stop_reason == "shutdown":
                raise JobStopped("shutdown")  # The handler has swallowed its interrupt, and may not have finished.
            return value
        finally:
            self.lease.thread = None

    def _keep(self, value: object) -> None:
        if inspect.iscoroutine(value):
            value.close()
            raise JobFailure("the handler returned a coroutine; await it, and make its decorators async", final=True)
        try:
            if not self._job.suspended:
                self._result = encode(value, self._result_hint, "the result", tags=True)
        except ConversionError as error:
            # The work is done, so a retry would only repeat it.
            if self._result_hint not in (Any, type(None)):
                raise JobFailure(str(error), final=True) from None
            self._is_result_dropped = self._result_hint is Any
            self.lease.log(f"The result was not stored: {error}")
            warn_once(f"A result of {self._job.handler} was not stored, because it needs a matching return type hint")

    def _end(self, error: BaseException | None) -> None:
        try:
            if error is None:
                self.lease.await_sends()
            report = self._report(error)
        except BaseException as failure:
            report = self._failure(failure)
        self.lease.host.notify("end", self.lease.token, report)

    def _report(self, error: BaseException | None) -> Json:
        outcomes = self._job._open().outcomes if self._job._replay or "failed_step" in self.lease.granted else None
        if error is not None:
            report = self._failure(error, is_final=bool(outcomes and outcomes.is_final(error)))
            return report | present(step=outcomes and outcomes.failed_step)
        if outcomes:
            if outcomes.is_suspended:
                return outcomes.suspension_report()
            outcomes.warn_of_unreached_step()
        if self._is_result_dropped or (self._result is not None and not _fits(self._result)):
            return {"action": "complete", "result_truncated": True}
        return present(action="complete", result=self._result)

    def _failure(self, error: BaseException, *, is_final: bool = False) -> Json:
        parts = (part if len(part) < 2000 else f"{part[:2000]}…\n" for part in traceback.format_exception(error))
        trace = printable("".join(parts))[-_MAX_TRACE_CHARACTERS:].rstrip()
        error = without_group(error)
        report: Json = {"action": "fail", "error": printable(summary_of(error)), "stack_trace": trace}
        if is_final:
            report["final"] = True
        elif isinstance(error, JobFailure):
            report |= _retry_fields(error)
        if not isinstance(error, JobStopped) and not self.lease.stop_reason:
            is_retry = "retry_after" in report
            if not is_retry or (self.lease.granted.get("last_attempt") and not report.get("rate_limited")):
                context = contextvars.copy_context()
                context.run(_contexts.adopt, self._failure_context)
                context.run(Incident.of(self.lease.granted, "failed").log, error)
                keep_pace()
            if _hooks.fixture and not is_retry:
                _hooks.fixture._record(error)
        return report


def _fits(result: object) -> bool:
    try:
        return len(dumps(result)) <= _MAX_RESULT_BYTES
    except ValueError:  # Python limits the digits of an integer.
        return False


def _retry_fields(failure: JobFailure) -> Json:
    if failure.final:
        return {"final": True}
    delay = 30 if failure.retry_after is None and failure.rate_limited else failure.retry_after
    return present(
        retry_after=None if delay is None else delay_text("retry_after", without_header_forms(delay)),
        rate_limited=failure.rate_limited or None,
        whole_queue=(failure.rate_limited and failure.whole_queue) or None,
    )
