"""Keeps the test clock still while a handler is slow, as at a breakpoint.

The clock waits only ten seconds for a lease, and three for the next poll of a queue. So during a slow handler, this
holds a series of overlapping leases of its own.
"""

import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from ._clock import monotonic
from ._transport import Transport
from ._wire import Json, route
from ._worker.embedded import LocalRunner

CLOCK_QUEUE = "scheduled-db-test-clock"
_CHECK_SECONDS = 0.5


@contextmanager
def waiting_for_slow_handlers(transport: Transport, runners: Sequence[LocalRunner]) -> Iterator[None]:
    has_ended = threading.Event()
    thread = threading.Thread(target=_watch, args=(transport, runners, has_ended), daemon=True)
    thread.start()
    try:
        yield
    finally:
        has_ended.set()
        thread.join()


def _watch(transport: Transport, runners: Sequence[LocalRunner], has_ended: threading.Event) -> None:
    held: list[Json] = []
    was_slow = False
    while not has_ended.wait(_CHECK_SECONDS):
        attempts = [each for runner in runners for each in runner.dispatcher.attempts.copy().values()]
        is_slow = any(monotonic() - each.started_at > _CHECK_SECONDS for each in attempts)
        # One more round gives the worker time to poll all of its queues again.
        previous, held = held, _lease(transport) if is_slow or was_slow else []
        was_slow = is_slow
        _end(transport, previous)
    _end(transport, held)


def _lease(transport: Transport) -> list[Json]:
    transport.send("POST", "/jobs", {"queue": CLOCK_QUEUE, "handler": "hold", "delay": "0s"})
    poll = {"handlers": ["hold"], "max": 10, "wait": "1s"}
    return list(transport.send("POST", route("queues", CLOCK_QUEUE, "leases"), poll)["leases"])


def _end(transport: Transport, leases: list[Json]) -> None:
    for lease in leases:
        transport.send("POST", "/leases/batch", {"reports": [{"token": lease["token"], "action": "complete"}]})
        transport.send("DELETE", route("jobs", lease["job_id"]))
