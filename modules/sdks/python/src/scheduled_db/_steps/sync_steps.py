"""Runs the steps and waits of a synchronous handler. Any thread can run steps, but only the handler's own can wait."""

import inspect
import threading
from collections.abc import Callable
from functools import partial
from typing import Any

from .._errors import JobSuspension
from .._threads import is_on_event_loop
from .calls import Call
from .handler_pass import HandlerPass
from .waits import Wait


class SyncSteps:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self._pass = handler_pass
        self._is_handler_thread = threading.get_ident() == handler_pass.lease.thread

    def step(self, name: str, work: partial[Any]) -> Any:
        if not self._is_handler_thread and is_on_event_loop():
            raise self._pass.reject(f'step("{name}") would block the event loop; use await job.astep(...)')
        with self._pass.call("step", name) as call:
            self._pass.describe(call, work)
            if not self._pass.journal.finished(call.key):
                self._run(call, work)
            return self._pass.value_of(call)

    def _run(self, call: Call, work: Callable[[], Any]) -> None:
        self._store_failures(call)
        try:
            with self._pass.working(call):
                value = work()
        except Exception as error:
            if not call.outer:
                self._pass.note_failure(call, error)
            raise
        with self._pass.lease.shielded():
            if inspect.iscoroutine(value):
                value.close()
                raise self._pass.reject(f'the step "{call.key[0]}" returned a coroutine; use astep in an async task')
            self._pass.store(call, self._pass.encoded(call, value))

    def wait(self, wait: Wait) -> Any:
        if not self._is_handler_thread:
            raise self._pass.reject(
                f'the wait "{wait.name}" is outside the thread of a synchronous handler; '
                "in an async task, use asleep, achildren, acall, await_for_event or asnooze"
            )
        with self._pass.call(wait.kind, wait.name) as call:
            if entry := self._pass.journal.finished(call.key):
                return wait.value(self._pass, entry)
            if wait.kind == "children":
                self._store_failures(call)
            wait.begin(self._pass, call)
            self._pass.suspension = [call]
            raise JobSuspension

    def _store_failures(self, call: Call) -> None:
        self._pass.handle_failures(call)
        if self._pass.unstored:
            with self._pass.lease.shielded():
                self._pass.flush()
            self._pass.require_active()
