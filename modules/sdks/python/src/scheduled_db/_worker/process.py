"""A supervised process, which imports the application and runs its handlers.

It has three channels to its supervisor. Leases and messages travel over `work`, as lines of JSON. Stop signals and
incidents use `control`, because the main thread may be inside a handler. Nothing is ever written to `lifeline`.
"""

import dataclasses
import functools
import importlib
import json
import logging
import multiprocessing
import os
import signal
import socket
import sys
import threading
from collections import deque
from contextlib import suppress
from typing import Any

from .. import _contexts, _hooks, _logs, _send_buffer
from .._app import App
from .._errors import StopReason
from .._lease import Lease
from .._threads import WORK
from .._wire import dumps
from . import handlers, incidents
from .incidents import Incident
from .invocation import Invocation

# They must fit into a socket's buffer, which has only 8 KB on macOS.
_MAX_UNREAD_NOTES = 64 if sys.platform == "linux" else 8


def load(target: str) -> App:
    """Import the application that the command line names."""
    if os.getenv("DJANGO_SETTINGS_MODULE"):
        importlib.import_module("django").setup()
    module, _, attribute = target.partition(":")
    if module.endswith(".py") and os.path.isfile(module):
        raise SystemExit(f"{module} is a file; expected MODULE:NAME, such as {module[:-3].replace(os.sep, '.')}:app")
    app = getattr(importlib.import_module(module), attribute or "app", None)
    if not isinstance(app, App):
        found = "missing" if app is None else repr(app)
        raise SystemExit(f"{target} is {found}; expected MODULE:NAME of a scheduled_db.App")
    _hooks.framework.discover()
    if not app._tasks:
        raise SystemExit(f"{target} has no tasks; import their modules in {module}")
    return app


def main(
    target: str, concurrency: int, max_memory: int | None, work: socket.socket, control: socket.socket, lifeline: Any
) -> None:
    work.set_inheritable(False)
    control.set_inheritable(False)
    _detach(lifeline.fileno())
    multiprocessing.set_start_method(None, force=True)  # The application may choose its own.
    host = _Host(work, control, concurrency == 1, max_memory)
    threading.Thread(target=host.obey, args=[control], name="scheduled-db-control", daemon=True).start()
    app = load(target)
    handlers.run_process_hooks(app, handlers.BACKGROUND_LOOP.run)
    logging.basicConfig(level=logging.INFO, format=_logs.FORMAT)
    handlers.copy_logs()
    host.serve(app)
    incidents.flush()


def _detach(lifeline: int) -> None:
    """Leave signals to the supervisor, and tie the life of this process and its descendants to it."""
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: None)  # Subprocesses would inherit SIG_IGN.
    if sys.platform == "win32":
        return
    os.setsid()
    # A handler's forks must obey `terminate()`, even in their first moment.
    block, unblock = (
        functools.partial(signal.pthread_sigmask, how, [signal.SIGTERM])
        for how in (signal.SIG_BLOCK, signal.SIG_UNBLOCK)
    )
    os.register_at_fork(after_in_child=lambda: signal.signal(signal.SIGTERM, signal.SIG_DFL))
    os.register_at_fork(before=block, after_in_parent=unblock, after_in_child=unblock)
    if sys.platform == "linux":
        import fcntl

        # The kernel kills the group when the pipe's other end closes. That needs no GIL, and unlike the parent-death
        # signal, it also covers subprocesses, and the children of a fork server.
        fcntl.fcntl(lifeline, fcntl.F_SETOWN, -os.getpid())
        fcntl.fcntl(lifeline, fcntl.F_SETSIG, signal.SIGKILL)
        fcntl.fcntl(lifeline, fcntl.F_SETFL, os.O_ASYNC)


def _resident_bytes() -> int:
    if sys.platform == "linux":
        with open("/proc/self/statm") as file:
            return int(file.read().split()[1]) * os.sysconf("SC_PAGE_SIZE")
    import resource

    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)


class _Host:
    def __init__(self, work: socket.socket, control: socket.socket, is_single: bool, max_memory: int | None) -> None:
        self._work = work
        self._control = control
        self._notes = 0
        self._is_single = is_single
        self._max_memory = max_memory
        self._pid = os.getpid()
        self._invocations: dict[str, Invocation] = {}
        self._startup: _contexts.Variables = {}
        # A stop signal can overtake its lease.
        self._early_stops: deque[tuple[str, StopReason]] = deque(maxlen=1000)
        self._lock = threading.Lock()
        self._write_lock = threading.RLock()
        _send_buffer.sends_of_all_handlers = lambda: [each.lease.sends for each in list(self._invocations.values())]

    def serve(self, app: App) -> None:
        """Run leases until the supervisor ends the stream."""
        can_interrupt = self._is_single and sys.platform != "win32"
        if can_interrupt:
            signal.signal(signal.SIGUSR1, self._interrupt)
        self._startup = _contexts.capture_startup()
        main_thread = threading.get_ident()
        self.notify("ready", "", [dataclasses.asdict(app._transport.settings), dataclasses.asdict(app._manifest())])
        self._work.settimeout(None)
        for line in self._work.makefile("rb"):
            invocation = Invocation(Lease(json.loads(line), app, self), app._middleware, self._startup)
            self._register(invocation)
            if invocation.is_async or not self._is_single:
                handlers.BACKGROUND_LOOP.start(invocation)
                continue
            if can_interrupt:
                invocation.lease.on_stop = lambda: signal.pthread_kill(main_thread, signal.SIGUSR1)
            invocation.context.run(invocation.run, handlers.BACKGROUND_LOOP.run)

    def _interrupt(self, *_: object) -> None:
        for invocation in list(self._invocations.values()):
            invocation.lease.interrupt()

    def _register(self, invocation: Invocation) -> None:
        lease = invocation.lease
        lease.note_step = functools.partial(self._note_step, lease.token)
        with self._lock:
            self._invocations[lease.token] = invocation
            for token, reason in self._early_stops:
                if token == lease.token:
                    lease.stop(reason)

    def _note_step(self, token: str, name: str | None) -> None:
        """Write to `control`, which the supervisor reads only on request, so that a step doesn't wake it."""
        if os.getpid() == self._pid:
            with self._write_lock:
                self._control.sendall(dumps([token, name]) + b"\n")
                self._notes += 1
                if self._notes % _MAX_UNREAD_NOTES == 0:
                    self.notify("steps", "", None)

    def obey(self, control: socket.socket) -> None:
        control.settimeout(None)
        with suppress(OSError):
            for line in control.makefile("rb"):
                kind, subject, value = json.loads(line)
                if kind == "stop":
                    self._stop(subject, value)
                else:
                    self._log(subject, Incident(*value))
        # The supervisor is gone.
        if sys.platform != "win32":
            os.killpg(self._pid, signal.SIGKILL)
        os._exit(1)

    def _stop(self, token: str, reason: StopReason) -> None:
        with self._lock:
            if invocation := self._invocations.get(token):
                invocation.lease.stop(reason)
            else:
                self._early_stops.append((token, reason))

    def _log(self, number: int, incident: Incident) -> None:
        def confirm() -> None:
            incidents.flush()
            with suppress(OSError):
                self.notify("logged", "", number)

        if invocation := self._invocations.get(incident.token):
            invocation.log(incident)
        else:
            _contexts.for_job(self._startup).run(incident.log)
        WORK.start(confirm)

    def notify(self, kind: str, token: str, value: Any) -> None:
        if os.getpid() != self._pid:
            return  # A handler's fork would interleave its messages with ours.
        if kind == "end":
            if self._invocations.pop(token).lease.was_interrupted and self._is_single:
                self.notify("retire", "", "an interrupt may have left it in an inconsistent state")
            elif self._max_memory and (size := _resident_bytes()) > self._max_memory:
                self.notify("retire", "", f"it uses {size >> 20} MiB of memory")
        with self._write_lock:
            self._work.sendall(dumps([kind, token, value]) + b"\n")
