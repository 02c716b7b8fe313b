"""The backend for `django.tasks`. Each of its tasks is registered with `app`, so one worker runs both kinds."""

import asyncio
import inspect
import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from traceback import format_exception
from typing import Any

from asgiref.sync import sync_to_async
from django.conf import settings
from django.tasks import TaskContext, TaskResult, TaskResultStatus, task_backends
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.base import TaskError
from django.tasks.exceptions import TaskResultDoesNotExist
from django.tasks.signals import task_enqueued, task_finished, task_started
from django.utils import timezone
from django.utils.json import normalize_json

from .. import _hooks
from .._enqueued_job import FINAL_STATUSES, read_result
from .._errors import ApiError, ConversionError, JobFailure, JobStopped, JobSuspension, ResultTooLargeError, message_of
from .._job import current_job
from .._values import decode
from .._wire import Json, route
from ._app import app
from ._databases import unsent_creation
from ._task_options import options_of, task_of

# Django validates a task when it is defined. A job can only name one of these, and never code to import.
_declared: dict[str, Any] = {}
# These end an attempt without being the task's failure.
_INTERRUPTIONS = (JobStopped, JobSuspension, asyncio.CancelledError, KeyboardInterrupt, GeneratorExit)
_CAUSE_SEPARATOR = "\nThe above exception was the direct cause of the following exception:"


class _Result(TaskResult):
    @property
    def return_value(self) -> Any:
        value = super().return_value
        if isinstance(value, ResultTooLargeError):
            raise ResultTooLargeError(*value.args)
        return value


def _update(result: Any, **fields: object) -> None:
    for name, value in fields.items():
        object.__setattr__(result, name, value)


def _time(text: str | None) -> datetime | None:
    moment = datetime.fromisoformat(text) if text else None
    return timezone.make_naive(moment) if moment and not settings.USE_TZ else moment


class Backend(BaseTaskBackend):
    """`OPTIONS` has the options of `@app.task`. An exception is final unless they include `retry`."""

    supports_defer = True
    supports_async_task = True
    supports_get_result = True
    supports_priority = True

    def validate_task(self, task: Any) -> None:
        super().validate_task(task)
        app._queues.update(self.queues or [task.queue_name])
        if task.module_path not in _declared:
            app.task(name=task.module_path, queue=task.queue_name)(self._handler(task))
            _declared[task.module_path] = task

    def _handler(self, task: Any) -> Any:
        def run(args: list[Any], kwargs: dict[str, Any], backend: str = self.alias) -> Any:
            result, arguments = self._start(task, args, kwargs, backend)
            has_returned = False
            try:
                value = task.func(*arguments, **kwargs)
                has_returned = True
                _update(result, _return_value=normalize_json(value), status=TaskResultStatus.SUCCESSFUL)
            except BaseException as error:
                with self._failing(result, error, has_returned):
                    self._finish(result)
            self._finish(result)
            return result.return_value

        async def arun(args: list[Any], kwargs: dict[str, Any], backend: str = self.alias) -> Any:
            result, arguments = await sync_to_async(self._start)(task, args, kwargs, backend)
            has_returned = False
            try:
                value = await task.func(*arguments, **kwargs)
                has_returned = True
                _update(result, _return_value=normalize_json(value), status=TaskResultStatus.SUCCESSFUL)
            except BaseException as error:
                with self._failing(result, error, has_returned):
                    await sync_to_async(self._finish)(result)
            await sync_to_async(self._finish)(result)
            return result.return_value

        return arun if inspect.iscoroutinefunction(task.func) else run

    def _start(self, task: Any, args: list[Any], kwargs: Json, backend: str) -> tuple[Any, list[Any]]:
        job, now = current_job(), timezone.now()
        result = self._result(_called(task, job._lease.granted, backend), job.id, args, kwargs)
        _update(result, status=TaskResultStatus.RUNNING, started_at=now, last_attempted_at=now)
        # Django counts the attempts by this list. A lease doesn't name the earlier workers.
        result.worker_ids.extend([""] * job.attempt)
        task_started.send(type(self), task_result=result)
        return result, [TaskContext(task_result=result), *args] if task.takes_context else args

    @contextmanager
    def _failing(self, result: Any, error: BaseException, has_returned: bool) -> Iterator[None]:
        """Record a task's exception, and raise the attempt's after the block, in which Django logs the former."""
        if BaseExceptionGroup("", [error]).subgroup(_INTERRUPTIONS):
            raise error
        path = f"{type(error).__module__}.{type(error).__qualname__}"
        result.errors.append(TaskError(exception_class_path=path, traceback="".join(format_exception(error))))
        job = current_job()
        if isinstance(error, JobFailure):
            is_final = error.final
        else:
            # If only the result is invalid, a retry would repeat finished work.
            is_final = has_returned or ("retry" not in result.task.get_backend().options and not job.stopped)
        if is_final or job.is_last_attempt:
            _update(result, status=TaskResultStatus.FAILED)
        yield
        if isinstance(error, JobFailure):
            raise error
        raise JobFailure(f"{path}: {message_of(error)}", final=is_final) from error

    def _finish(self, result: Any) -> None:
        if result.is_finished:
            _update(result, finished_at=timezone.now())
            task_finished.send_robust(type(self), task_result=result)

    def _result(self, task: Any, job_id: str, args: Any, kwargs: Any) -> Any:
        return _Result(
            task=task,
            id=job_id,
            status=TaskResultStatus.READY,
            enqueued_at=None,
            started_at=None,
            finished_at=None,
            last_attempted_at=None,
            args=args,
            kwargs=kwargs,
            backend=task.backend,
            errors=[],
            worker_ids=[],
        )

    def enqueue(self, task: Any, args: Any, kwargs: Any) -> Any:
        self.validate_task(task)
        try:
            inspect.signature(task.func).bind(*[None] * task.takes_context, *args, **kwargs)
        except TypeError as error:
            raise ConversionError(f"{task.module_path}: {error}") from None
        arguments = [normalize_json(args), normalize_json(kwargs)]
        if self.alias != _declared[task.module_path].backend:
            arguments.append(self.alias)
        handle = app._tasks[task.module_path].using(**options_of(task, self.options)).enqueue(*arguments)
        result = self._result(task, handle.id, args, kwargs)
        _update(result, enqueued_at=timezone.now())
        _hooks.framework.after_commit([], lambda: task_enqueued.send(type(self), task_result=result))
        return result

    def get_result(self, result_id: str) -> Any:
        try:
            # The relay deletes a row only after it has sent it, so in this order, one of the reads finds the job.
            row = unsent_creation(result_id) if app._has_outbox and not _hooks.fixture else None
            job = row.job if row else app.jobs.get(result_id)
        except (ApiError, ValueError) as error:
            if isinstance(error, ApiError) and error.status not in (400, 404):
                raise
            note = " (a task is stored only when atomic() commits)" if _hooks.framework.in_transaction() else ""
            raise TaskResultDoesNotExist(f"{result_id}{note}") from None
        if job.get("handler") not in _declared:
            _hooks.framework.discover()
        if job.get("handler") not in _declared:
            raise TaskResultDoesNotExist(result_id)
        payload = decode(job["payload"], Any, "the payload")
        task = _called(_declared[job["handler"]], job, payload.get("backend"))
        result = self._result(task, result_id, payload["args"], payload["kwargs"])
        _update(result, enqueued_at=_time(job["created_at"]))
        if row:
            if row.problem:
                _update(result, status=TaskResultStatus.FAILED, finished_at=result.enqueued_at)
                result.errors.append(TaskError(exception_class_path="scheduled_db.ApiError", traceback=row.problem))
            return result
        history = app.request("GET", route("jobs", result_id, "executions"), query={"limit": 1})["executions"]
        execution = app.executions.get(history[0]["execution_id"]) if history else {}
        attempts = list(execution.get("attempts", ()))
        if job["status"] == "completed" and execution.get("outcome") == "completed":
            _update(result, status=TaskResultStatus.SUCCESSFUL, _return_value=_return_value(execution))
        elif job["status"] in FINAL_STATUSES:
            _update(result, status=TaskResultStatus.FAILED)
        elif leases := app.request("GET", "/leases", query={"job": result_id})["leases"]:
            _update(result, status=TaskResultStatus.RUNNING)
            attempts.append(leases[0] | {"started_at": leases[0]["leased_at"]})
        if result.is_finished:
            _update(result, finished_at=_time(execution.get("recorded_at", job["updated_at"])))
        if attempts:
            _update(
                result, started_at=_time(attempts[0]["started_at"]), last_attempted_at=_time(attempts[-1]["started_at"])
            )
        result.worker_ids.extend(each.get("worker", "") for each in attempts)
        result.errors.extend(_task_error(each) for each in attempts if "error_type" in each)
        return result


def _called(declared: Any, job: Json, backend: str | None) -> Any:
    return task_of(declared, job, backend if backend and backend in task_backends.settings else declared.backend)


def _return_value(execution: Json) -> Any:
    try:
        return read_result(execution, Any)
    except ResultTooLargeError as error:
        return error


def _task_error(attempt: Json) -> Any:
    message = attempt.get("error_message") or attempt["error_type"]
    named = re.match(r"([\w.]+)\.\w+(?=:)", message)
    # Django imports this path on request, so it must name a module that is already loaded.
    path = named[0] if named and named[1] in sys.modules else "scheduled_db.JobFailure"
    trace = "\n".join(attempt.get("stack_trace", [message]))
    own, _, wrapper = trace.rpartition(_CAUSE_SEPARATOR)
    is_wrapped = own and re.search(r"^scheduled_db\S*\.JobFailure: \S+\.\w+:", wrapper, re.MULTILINE)
    return TaskError(exception_class_path=path, traceback=own if is_wrapped else trace)
