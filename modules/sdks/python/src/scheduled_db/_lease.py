"""A lease as its handler's process sees it: the stop signal, and the requests that store work."""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, Protocol, TypeVar

from ._errors import ApiError, JobStopped, ScheduledDbError, StopReason, UnavailableError, is_lease_lost, is_temporary
from ._send_buffer import Sends, is_unsent
from ._task import TaskApp
from ._wire import Json, printable

T = TypeVar("T")
MAX_LOG_CHARACTERS = 16384


class Host(Protocol):
    """The worker of a handler."""

    def notify(self, kind: str, token: str, value: Any) -> None:
        """Pass a message to `Dispatcher.receive`, from any thread."""


class Lease:
    def __init__(self, granted: Json, app: TaskApp, host: Host) -> None:
        self.granted = granted
        self.token: str = granted["token"]
        self.app = app
        self.transport = app._transport
        self.host = host
        self.stop_reason: StopReason | None = None
        # Tells a supervisor which step is running, in case the process dies.
        self.note_step: Callable[[str | None], object] = lambda _: None
        self.on_stop: Callable[[], object] | None = None
        # The thread of a synchronous handler, while that runs.
        self.thread: int | None = None
        self.was_interrupted = False
        self.sends: Sends = []
        self._is_interrupt_due = False
        self._is_over = False
        self._shields = 0

    def stop(self, reason: StopReason) -> None:
        self._is_over |= reason in ("timeout", "lease_lost")
        if not self.stop_reason:
            self.stop_reason = reason
            if on_stop := self.on_stop:
                on_stop()

    def raise_if_stopped(self) -> None:
        if self.stop_reason:
            # A later interrupt would hit the handler's cleanup.
            self.was_interrupted |= threading.get_ident() == self.thread
            raise JobStopped(self.stop_reason)

    def interrupt(self) -> None:
        """Raise `JobStopped` from a signal handler, once, and only in the application's code."""
        self._is_interrupt_due = True
        if self.thread and not self._shields and not self.was_interrupted:
            self.raise_if_stopped()

    @contextmanager
    def shielded(self) -> Iterator[None]:
        """Defer an interrupt, which would tear a message or lose a finished step."""
        if threading.get_ident() != self.thread:
            yield
            return
        self._shields += 1
        try:
            yield
        finally:
            self._shields -= 1
            if self._is_interrupt_due:
                self.interrupt()

    @contextmanager
    def unshielded(self) -> Iterator[None]:
        """Allow an interrupt inside `shielded`, for the work of a step."""
        if threading.get_ident() != self.thread:
            yield
            return
        shields, self._shields = self._shields, 0
        try:
            if self._is_interrupt_due:
                self.interrupt()
            yield
        finally:
            self._shields = shields

    def notify(self, kind: str, value: object) -> None:
        with self.shielded():
            self.host.notify(kind, self.token, value)

    def log(self, line: str) -> None:
        self.notify("log", printable(line[-MAX_LOG_CHARACTERS:]))

    def report(self, fields: Json) -> Json:
        """Store finished work, even after the stop signal, because it would otherwise run again."""

        def send() -> Json:
            body = {"reports": [fields | {"token": self.token}]}
            result: Json = self.transport.send("POST", "/leases/batch", body, namespaced=False, timeout=6)["results"][0]
            if "problem" in result:
                raise ApiError(result["problem"])
            return result

        self.await_sends()
        result = self.persist(send)
        if "stop" in result:
            self._stopped_by_server(result["stop"])
        return result

    def await_sends(self) -> None:
        """Wait for the jobs that the handler has left in a buffer. Once its work is stored, no retry enqueues them."""
        for buffer, create in self.sends:
            while create in buffer:
                self.raise_if_stopped()
                time.sleep(0.05)
            if is_unsent(create):
                raise UnavailableError(f"the handler has committed, but {create.description} was not sent", True)

    def persist(self, request: Callable[[], T]) -> T:
        """Repeat a request during an outage, for as long as the lease lasts."""
        is_logged = False
        while True:
            try:
                return request()
            except ScheduledDbError as error:
                if is_lease_lost(error):
                    if isinstance(error, ApiError) and error.status == 404:
                        self.notify("deleted", None)
                    self._stopped_by_server("lease_lost")
                elif not is_temporary(error):
                    raise
                elif not is_logged:
                    is_logged = True
                    self.log(f"Repeating a request: {error}")
            if self._is_over:
                self.raise_if_stopped()
            time.sleep(0.5)

    def _stopped_by_server(self, reason: StopReason) -> None:
        self.notify("stop", reason)
        self.stop(reason)
