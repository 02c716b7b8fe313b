"""The supervisor's end of one worker process."""

import asyncio
import json
import math
import os
import signal
import socket
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from .._clock import monotonic
from .._wire import dumps
from . import process
from .attempt import Attempt


class _Channel:
    """Lines of JSON. Writing never blocks, because a process that holds the GIL doesn't read."""

    def __init__(self) -> None:
        self.own, self.other = socket.socketpair()
        self.own.setblocking(False)
        self._loop = asyncio.get_running_loop()
        self._unsent = bytearray()
        self._unread = b""

    def send(self, message: object) -> None:
        was_empty = not self._unsent
        self._unsent += dumps(message) + b"\n"
        if was_empty and not self._write():
            self._loop.add_writer(self.own, lambda: self._write() and self._loop.remove_writer(self.own))

    def _write(self) -> bool:
        try:
            del self._unsent[: self.own.send(self._unsent)]
        except BlockingIOError:
            pass
        except OSError:  # The process has ended, which its supervisor is about to see.
            self._unsent.clear()
        return not self._unsent

    def read(self, on_message: Callable[..., None]) -> bool:
        """Pass on the messages that have arrived, and return whether there may be more."""
        try:
            data = self.own.recv(65536)
        except BlockingIOError:
            return False
        except OSError:
            data = b""
        if not data:
            self._loop.remove_reader(self.own)
        *lines, self._unread = (self._unread + data).split(b"\n")
        for line in lines:
            on_message(*json.loads(line))
        return bool(data)

    def close(self) -> None:
        self._loop.remove_reader(self.own)
        self._loop.remove_writer(self.own)
        self.own.close()


class Child:
    def __init__(self, context: Any, arguments: tuple[Any, ...], on_message: Callable[..., None]) -> None:
        self.attempts: dict[str, Attempt] = {}
        self.jobs = 0
        self.is_ready = False
        # A retired process gets no more jobs.
        self.is_retired = False
        self.is_killed = False
        self.dismissed_at = math.inf
        # When each incident was sent that the process has yet to confirm.
        self.unlogged: dict[int, float] = {}
        self.work, self.control = _Channel(), _Channel()
        self._on_message = lambda *message: on_message(self, *message)
        lifeline, self._lifeline = context.Pipe(duplex=False)
        with self.work.other, self.control.other, lifeline:
            self._process = context.Process(
                target=process.main, args=(*arguments, self.work.other, self.control.other, lifeline), name="worker"
            )
            self._process.start()
        self.pid: int = self._process.pid
        asyncio.get_running_loop().add_reader(self.work.own, self.work.read, self._on_message)

    @property
    def has_exited(self) -> bool:
        return self._process.exitcode is not None

    def is_logging(self, seconds: float) -> bool:
        """Return whether it has unconfirmed incidents, of which none is older than this."""
        return bool(self.unlogged) and monotonic() < next(iter(self.unlogged.values())) + seconds

    def has_recent_incident(self, seconds: float) -> bool:
        """Return whether its newest unconfirmed incident is younger than this. A slow Sentry delays the older ones."""
        return monotonic() < max(self.unlogged.values(), default=-math.inf) + seconds

    def read_steps(self) -> None:
        def note(token: str, name: str | None) -> None:
            if attempt := self.attempts.get(token):
                attempt.running_step = name

        while self.control.read(note):
            pass

    def dismiss(self) -> None:
        """Let an idle process exit by itself."""
        if self.dismissed_at == math.inf:
            self.dismissed_at = monotonic()
            with suppress(OSError):
                self.work.own.shutdown(socket.SHUT_WR)

    def kill(self) -> None:
        self.is_killed = True
        self._process.kill()
        self._kill_group()

    def _kill_group(self) -> None:
        if sys.platform != "win32":
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(self.pid, signal.SIGKILL)

    def close(self) -> str:
        """Clean up after the exit, and describe it."""
        self._kill_group()
        while self.work.read(self._on_message):
            pass
        self.read_steps()
        status = self._process.exitcode
        for resource in (self.work, self.control, self._lifeline, self._process):
            resource.close()
        if self.is_killed:
            return "was killed, because the handler ignored its stop signal"
        if status >= 0:
            return f"exited with status {status}"
        name = next((each.name for each in signal.Signals if each == -status), f"signal {-status}")
        return f"was ended by {name}" + (", possibly for lack of memory" if name == "SIGKILL" else "")
