"""Fetches leases for the free slots, and those that the worker wants to hold ahead.

One source, which is a queue with up to 100 handlers, simply keeps a long poll open. Of several, those with a backlog
take turns with polls that don't wait. Each of the others keeps a long poll open for one lease, which is released if it
finds no slot.
"""

import asyncio
import functools
import os
import socket
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass

from .._clock import monotonic
from .._errors import ScheduledDbError
from .._logs import info, warn
from .._threads import WORK, post
from .._transport import Transport
from .._wire import Json, route
from .manifest import Manifest
from .schedules import STOPPED

_MAX_PER_POLL = 100
# How long a poll waits. It is short, because only its end shows whether its node still responds.
_WAIT_SECONDS = 4
# How long a poll waits at the leader. An idle worker returns to its own node, so a frozen leader doesn't hold it.
_LEADER_WAIT_SECONDS = 1
# How long a poll that leases ahead waits. Any later, its leases would be too old to start.
_PREFETCH_WAIT_SECONDS = 0.5
# Receives the leases that must start at once, those that may wait, and when their poll was first sent.
_Listener = Callable[[list[Json], list[Json], float], None]


@dataclass(eq=False)
class _Source:
    queue: str
    path: str
    worker: str
    handlers: list[str]
    # A failed poll stays open, so that its repeat returns the leases of a lost response.
    open_poll: Json | None = None
    sent_at: float = 0
    reserved: int = 0
    # The leases that the open poll accepts beyond its `max`.
    prefetch: int = 0
    # Whether the open poll and its repeats go to the leader.
    prefers_leader: bool = False
    # Whether the last poll has returned a lease, or has waited only briefly for one.
    is_busy: bool = False
    has_backlog: bool = True
    has_answered: bool = False
    failures: int = 0


class Poller:
    def __init__(self, transport: Transport, manifest: Manifest, queues: Sequence[str], on_leases: _Listener) -> None:
        self._transport = transport
        self._on_leases = on_leases
        self._loop = asyncio.get_running_loop()
        self._is_stopping = False
        # Whether the last poll has filled several slots. A single lease may be the only job, with a waiting caller.
        self.has_backlog = False
        self._name = f"{socket.gethostname()[:80]}-{os.getpid()}-{os.urandom(3).hex()}"
        self._version = manifest.version
        self._sources = [each for queue in queues for each in self._sources_of(queue, manifest.handlers or ["--idle"])]

    def _sources_of(self, queue: str, handlers: list[str]) -> list[_Source]:
        return [
            _Source(
                queue,
                route("queues", queue, "leases"),
                f"{self._name}{start or ''}@{self._version}",
                handlers[start : start + _MAX_PER_POLL],
            )
            for start in range(0, len(handlers), _MAX_PER_POLL)
        ]

    async def add_queue(self, queue: str, handlers: list[str]) -> None:
        """Serve another queue, and wait for its first polls, which need no free slot."""
        added = self._sources_of(queue, handlers)
        if added and len(self._sources) == 1:
            self._sources[0].reserved = 0  # Its long poll would keep the slots from the new queue.
        self._sources += added
        for source in added:
            self._open(source, 1, 0)
        while not self._is_stopping and not all(each.has_answered or each.failures for each in added):
            await asyncio.sleep(0.001)

    @property
    def is_connected(self) -> bool:
        return any(each.has_answered for each in self._sources) and not any(each.failures for each in self._sources)

    @property
    def has_polled_all(self) -> bool:
        return all(each.has_answered or each.failures for each in self._sources)

    @property
    def reserved_slots(self) -> int:
        return sum(source.reserved for source in self._sources)

    def fill(self, slots: int, prefetch: int) -> None:
        """Open the polls for a positive number of free slots. Those of sources with a backlog share `prefetch`."""
        slots -= self.reserved_slots
        prefetch = prefetch and max(0, prefetch - sum(source.prefetch for source in self._sources))
        for source in [each for each in self._sources if not each.open_poll]:
            if not source.has_backlog:
                self._open(source, slots if len(self._sources) == 1 else 1, _WAIT_SECONDS)
            elif slots > 0:
                source.reserved, source.prefetch, slots = slots, prefetch, 0
                self._sources.remove(source)
                self._sources.append(source)
                may_wait = len(self._sources) == 1 and source.has_answered
                self._open(source, source.reserved, _WAIT_SECONDS if may_wait else 0)

    def _open(self, source: _Source, count: int, wait: float) -> None:
        source.open_poll = {
            "worker": source.worker,
            "handlers": source.handlers,
            "max": min(count, _MAX_PER_POLL),
            "request_id": os.urandom(12).hex(),
            "resumable": True,
        }
        source.sent_at = monotonic()
        source.prefers_leader = source.is_busy and self._transport.knows_leader
        if source.prefetch:
            wait = min(wait, _PREFETCH_WAIT_SECONDS)
        self._send(source, min(wait, _LEADER_WAIT_SECONDS) if source.prefers_leader else wait)

    def _send(self, source: _Source, wait: float) -> None:
        if source.open_poll:
            WORK.start(functools.partial(self._exchange, source, source.open_poll, wait))

    def _exchange(self, source: _Source, poll: Json, wait: float) -> None:
        try:
            leases = self._request(source, poll, wait)
        except Exception as error:
            post(self._loop, self._on_failure, source, error)
        else:
            post(self._loop, self._on_response, source, leases, poll["max"])

    def _request(self, source: _Source, poll: Json, wait: float, timeout: float | None = None) -> list[Json]:
        body = poll | {"wait": f"{wait}s"}
        headers = {"Scheduled-Db-Prefetch": str(source.prefetch)} if source.prefetch else None
        response = self._transport.send(
            "POST", source.path, body, headers=headers, wait=wait, timeout=timeout, prefers_leader=source.prefers_leader
        )
        return list(response["leases"])

    def _on_response(self, source: _Source, leases: list[Json], slots: int) -> None:
        is_full = len(leases) >= slots
        if source.failures:
            info(f"Polling the queue {source.queue} works again")
        source.has_answered, source.has_backlog, source.is_busy = True, is_full, bool(leases or source.prefetch)
        source.open_poll, source.reserved, source.prefetch, source.failures = None, 0, 0, 0
        self.has_backlog = is_full and len(leases) > 1
        for lease in leases:
            lease["queue"] = source.queue
        self._on_leases(leases[:slots], leases[slots:], source.sent_at)

    def _on_failure(self, source: _Source, error: Exception) -> None:
        source.reserved, source.has_backlog = 0, False
        if self._is_stopping:
            source.open_poll = None
        else:
            warn(f"Polling the queue {source.queue} failed: {error}")
            self._loop.call_later(min(5, 0.25 * 2 ** min(source.failures, 5)), self._send, source, 0)
            source.failures += 1
        self._on_leases([], [], source.sent_at)

    async def stop(self) -> None:
        """End the open polls by repeating them. Dropping one could lose a job that is being leased to it."""
        self._is_stopping = True
        await asyncio.gather(*map(self._end_poll, self._sources))

    async def _end_poll(self, source: _Source) -> None:
        # A repeat can overtake the poll that it should end.
        while source.open_poll:
            leases = await WORK.run(self._try, source, source.open_poll)
            self._on_leases(leases or [], [], source.sent_at)
            if leases is None or source.failures:
                source.open_poll = None
            elif source.open_poll:
                await asyncio.sleep(0.01)

    async def announce_stop(self) -> None:
        polls = [(each, {"worker": each.worker, "handlers": [STOPPED]}) for each in self._sources if not each.failures]
        await asyncio.gather(*(WORK.run(self._try, *each) for each in polls))

    def _try(self, source: _Source, poll: Json) -> list[Json] | None:
        with suppress(ScheduledDbError):
            return self._request(source, poll, 0, timeout=4)
        return None
