"""Runs the steps and waits of a synchronous handler. Any thread can run steps, but only the handler's own can wait."""

import inspect
import threading
from collections.abc import Callable
from contextlib import nullcontext
from functools import partial
from typing import Any

from .._errors import JobSuspension
from .._threads import is_on_event_loop
from .any_event import resolved
from .calls import Call, FailedTry
from .handler_pass import HandlerPass
from .tries import NO_WORK, Tries
from .waits import Wait


class SyncSteps:
    def __init__(self, handler_pass: HandlerPass) -> None:
        self._pass = handler_pass
        self._is_handler_thread = threading.get_ident() == handler_pass.lease.thread

    def step(self, name: str, work: partial[Any], tries: Tries | None = None) -> Any:
        if not self._is_handler_thread and is_on_event_loop():
            raise self._pass.reject(f'step("{name}") would block the event loop; use await job.astep(...)')
        with self._pass.call("step", name) as call:
            call.is_try = bool(tries)
            self._pass.describe(call, work)
            if not self._pass.journal.finished(call.key):
                self._run(call, work, tries)
            return self._pass.value_of(call)

    def try_step(self, name: str, work: partial[Any], tries: Tries) -> Any:
        if not self._is_handler_thread:
            raise self._pass.reject(
                f'try_step("{name}") is outside the thread of a synchronous handler, but its backoff is a wait; '
                "in an async task, use atry_step"
            )
        while type(value := self.step(name, work, tries)) is FailedTry:
            with tries.after(value) as following:
                if isinstance(following, str):
                    self.step(following, NO_WORK)
                else:
                    self.wait(following)
        return value

    def _run(self, call: Call, work: Callable[[], Any], tries: Tries | None) -> None:
        self._store_failures(call)
        value = None
        try:
            with self._pass.working(call), tries.catching(call) if tries else nullcontext():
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
                "to wait for several events, call wait_for_any in that thread. "
                "In an async task, use asleep, achildren, acall, await_for_event, await_for_any or asnooze"
            )
        wait = resolved(self._pass, wait)
        with self._pass.call(wait.kind, wait.name) as call:
            if entry := self._pass.journal.finished(call.key):
                return wait.value(self._pass, entry)
            if wait.kind == "children":
                self._store_failures(call)
            wait.begin(self._pass, call)
            if call.decision:
                self._store_failures(call)
                with self._pass.lease.shielded():
                    self._pass.store_decision(call)
                return wait.value(self._pass, self._pass.journal.entries[call.key])
            self._pass.suspension = [call]
            raise JobSuspension

    def _store_failures(self, call: Call) -> None:
        self._pass.handle_failures(call)
        if self._pass.unstored:
            with self._pass.lease.shielded():
                self._pass.flush()
            self._pass.require_active()
