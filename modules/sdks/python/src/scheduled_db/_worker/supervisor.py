"""Keeps the worker processes running, and holds their leases, so that no handler can block a heartbeat."""

import asyncio
import json
import math
import multiprocessing
import os
import signal
import sys
from contextlib import closing, suppress
from dataclasses import dataclass
from typing import Any

from .._clock import monotonic
from .._errors import StopReason
from .._logs import info, warn
from .._threads import post
from .._transport import Settings, Transport
from .._wire import dumps, present
from .attempt import Attempt
from .child import Child
from .dispatcher import TICK_SECONDS, Dispatcher, until
from .incident_queue import IncidentQueue
from .incidents import Incident
from .manifest import Manifest

PRELOAD_VARIABLE = "_SCHEDULED_DB_PRELOAD"
_EXIT_SECONDS = 5
# How long a kill waits for the process to log it. One that holds the GIL never does.
_KILL_LOG_SECONDS = 1
_MAX_BACKOFF_SECONDS = 10


@dataclass(frozen=True)
class Options:
    app: str
    queue: list[str]
    processes: int
    concurrency: int
    prefetch: int
    max_jobs_per_process: int | None
    max_memory: int | None
    preload: bool
    shutdown_timeout: float
    stop_timeout: float
    health_port: int | None


class Supervisor:
    kills_handlers = True

    def __init__(self, options: Options) -> None:
        self._options = options
        self._children: list[Child] = []
        self._incidents = IncidentQueue(self._children)
        self._health_server: asyncio.Server | None = None
        self.has_signal = False
        self._dispatcher: Dispatcher | None = None
        self._stopping = asyncio.Event()
        self._status = 0
        self._backoff = 0.0
        self._start_at = 0.0
        # Processes are spawned by default, because a fork breaks CUDA and the system libraries of macOS.
        self._context = multiprocessing.get_context("forkserver" if options.preload else "spawn")
        if options.preload:
            os.environ[PRELOAD_VARIABLE] = json.dumps([options.app, sys.path])
            self._context.set_forkserver_preload([f"{__package__}.preload"])

    async def run(self) -> int:
        """Work until a signal arrives, and return the exit status."""
        loop = asyncio.get_running_loop()

        def on_signal(number: int, _: object) -> None:
            self.has_signal = True
            post(loop, self._on_signal, number)

        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, on_signal)
        if port := self._options.health_port:
            try:
                self._health_server = await asyncio.start_server(self._answer_probe, port=port)
            except OSError as error:
                raise SystemExit(f"--health-port {port} can't be used: {error}") from None
        self._tick()
        await self._stopping.wait()
        if self._dispatcher:
            await self._dispatcher.shut_down(self._options.shutdown_timeout)
        await until(lambda: not self._incidents, 2 * _EXIT_SECONDS)
        self._incidents.close()
        self._start_at = math.inf
        for child in self._children:
            child.is_retired = True
            if child.attempts or not child.is_ready:
                child.kill()
        self._supervise()
        await until(lambda: not self._children, 2 * _EXIT_SECONDS)
        self._incidents.close()
        if self._health_server:
            self._health_server.close()
        return self._status

    def shut_down(self, announcement: str) -> None:
        if not self._stopping.is_set():
            info(
                f"{announcement}. Running handlers have {self._options.shutdown_timeout:g} s, or until the next Ctrl-C"
            )
        self._stopping.set()

    def _on_signal(self, number: int) -> None:
        if self._stopping.is_set() and self._dispatcher and number == signal.SIGINT:
            self._dispatcher.stop_handlers()
        self.shut_down("Shutting down")

    def _tick(self) -> None:
        asyncio.get_running_loop().call_later(TICK_SECONDS, self._tick)
        self._supervise()

    def _supervise(self) -> None:
        for child in list(self._children):
            stuck = sum(attempt.is_abandoned for attempt in child.attempts.values())
            child.is_retired |= stuck > 0
            if child.has_exited:
                self._on_exit(child)
            elif 0 < stuck == len(child.attempts) or monotonic() > child.dismissed_at + _EXIT_SECONDS:
                if not child.has_recent_incident(_KILL_LOG_SECONDS):
                    child.kill()
            elif child.is_retired and not child.attempts and not child.is_logging(_EXIT_SECONDS):
                child.dismiss()
        self._incidents.resend()
        while self._needs_process():
            options = self._options
            try:
                arguments = (options.app, options.concurrency, options.max_memory)
                self._children.append(Child(self._context, arguments, self._on_message))
            except (OSError, EOFError) as error:
                self._on_crash(f"A worker process couldn't be started: {error}", has_worked=False)

    def _needs_process(self) -> bool:
        if monotonic() < self._start_at:
            return False
        if self._stopping.is_set():  # The end of the last process must still reach the application's logging.
            return bool(self._incidents) and not self._children
        # The first process starts alone, so that a broken application fails once.
        wanted = self._options.processes if self._dispatcher else 1
        # A process with one slot is replaced after its job, so that no more handlers run than were asked for.
        active = sum(
            not each.is_retired or (self._options.concurrency == 1 and bool(each.attempts)) for each in self._children
        )
        return active < wanted and len(self._children) < 2 * wanted

    def _on_exit(self, child: Child) -> None:
        self._children.remove(child)
        description = child.close()
        if not child.is_killed and (child.attempts or not child.is_retired) and not self._stopping.is_set():
            self._on_crash(f"The worker process {child.pid} {description}", has_worked=child.jobs > 0)
            if child.is_ready and not child.attempts:
                self.log(Incident(f"An idle worker process {description}"))
        elif not child.is_ready:
            self._incidents.close()  # During a shutdown, no further process is tried.
        for token, attempt in list(child.attempts.items()):
            if not attempt.is_abandoned:
                self.log(Incident.of(attempt.lease, "failed", f"the worker process {description}"))
            report = present(action="fail", error=f"the worker process {description}", step=attempt.running_step)
            self._on_message(child, "end", token, report)

    def _on_crash(self, message: str, *, has_worked: bool) -> None:
        warn(message)
        # A job that crashes its process has its own backoff, and must not slow down the others.
        self._backoff = TICK_SECONDS if has_worked else min(_MAX_BACKOFF_SECONDS, 2 * self._backoff + TICK_SECONDS)
        self._start_at = monotonic() + self._backoff
        if not self._dispatcher:
            self._status = 1
            self._stopping.set()

    def _on_message(self, child: Child, kind: str, token: str, value: Any) -> None:
        if kind == "ready":
            child.is_ready = True
            self._incidents.resend()
            if not self._stopping.is_set():
                self._dispatcher = self._dispatcher or self._connect(Settings(**value[0]), Manifest(**value[1]))
                self._dispatcher.fill()
        elif kind == "logged":
            self._incidents.confirm(child, value)
        elif kind == "steps":
            child.read_steps()
        elif kind == "retire":
            if not child.is_retired and not self._stopping.is_set():
                info(f"Replacing the worker process {child.pid}, because {value}")
            child.is_retired = True
        elif self._dispatcher:
            if kind == "end":
                del child.attempts[token]
                if child.is_retired:
                    asyncio.get_running_loop().call_soon(self._supervise)
            self._dispatcher.receive(kind, token, value)

    def _connect(self, settings: Settings, manifest: Manifest) -> Dispatcher:
        options = self._options
        dispatcher = Dispatcher(Transport(settings), manifest, options.queue, self, options.stop_timeout)
        info(
            f"Working for {settings.url} (queues: {', '.join(dispatcher.queues)}; tasks: {len(manifest.handlers)}; "
            f"processes: {options.processes}; concurrency: {options.concurrency})"
        )
        return dispatcher

    def _slots_of(self, child: Child) -> int:
        if child.is_retired or not child.is_ready:
            return 0
        if child.unlogged and not child.attempts and child.is_logging(_EXIT_SECONDS):
            return 0  # The next job may crash it too.
        free, limit = self._options.concurrency - len(child.attempts), self._options.max_jobs_per_process
        return min(free, limit - child.jobs) if limit else free

    def free_slots(self) -> int:
        free = sum(map(self._slots_of, self._children))
        # The handlers of retired processes count too, unless they are stuck.
        busy = len(self._dispatcher.attempts) - len(self._dispatcher.abandoned) if self._dispatcher else 0
        return min(free, self._options.processes * self._options.concurrency - busy)

    def max_prefetch(self) -> int:
        prefetch, limit = self._options.prefetch, self._options.max_jobs_per_process
        if not prefetch or not limit:
            return prefetch
        # Replacing a process takes longer than a lease may wait.
        left = sum(limit - child.jobs for child in self._children if child.is_ready and not child.is_retired)
        return min(prefetch, left - self.free_slots())

    def start(self, attempt: Attempt) -> None:
        child = max(self._children, key=self._slots_of)
        child.attempts[attempt.token] = attempt
        child.jobs += 1
        child.is_retired = child.jobs == self._options.max_jobs_per_process
        child.work.send(attempt.lease)

    def stop(self, attempt: Attempt, reason: StopReason) -> None:
        for child in self._children:
            if attempt.token in child.attempts:
                child.control.send(["stop", attempt.token, reason])

    def log(self, incident: Incident) -> None:
        self._incidents.add(incident)

    async def _answer_probe(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError, EOFError, asyncio.LimitOverrunError):
            request = await asyncio.wait_for(reader.readuntil(b"\r\n\r\n"), 5)
            dispatcher = self._dispatcher
            state = {
                "processes": sum(child.is_ready for child in self._children),
                "running": len(dispatcher.attempts) if dispatcher else 0,
                "connected": bool(dispatcher and dispatcher.poller.is_connected),
                "rejected_schedules": len(dispatcher.schedule_problems or ()) if dispatcher else 0,
            }
            # An outage of the cluster is no reason to restart its workers.
            is_live = state["processes"] > 0 or self._backoff < _MAX_BACKOFF_SECONDS
            is_ready = is_live and state["connected"] and not self._stopping.is_set()
            checks = {b"/health/live": is_live, b"/health/ready": is_ready}
            path = request.partition(b" ")[2].partition(b" ")[0]
            status = b"404 Not Found" if path not in checks else b"200 OK" if checks[path] else b"503 Unavailable"
            writer.write(b"HTTP/1.0 %s\r\nContent-Type: application/json\r\n\r\n%s" % (status, dumps(state)))
