"""Makes the fixture's workers serve the queues that no task declares, as after `using(queue=...)`."""

import threading
from collections.abc import Iterator, Mapping

from . import _app
from ._test_clock import CLOCK_QUEUE
from ._transport import Transport
from ._worker.embedded import LocalRunner


class QueueFinder:
    """Lasts for one advance. The clock waits only for queues that were polled, so `update` precedes every report."""

    def __init__(self, transport: Transport, runners: Mapping[_app.App, LocalRunner]) -> None:
        self._transport = transport
        self._runners = dict(runners)
        self._known = {CLOCK_QUEUE}
        self._lock = threading.Lock()

    def update(self) -> None:
        with self._lock:
            for queue in sorted(set(self._list()) - self._known) if self._runners else ():
                self._known.add(queue)
                # A task of the same name that declares the queue keeps its jobs.
                taken = {name for app in _app.instances for name, task in app._defined.items() if task.queue == queue}
                for app, runner in self._runners.items():
                    if queue not in runner.dispatcher.queues:
                        runner.add_queue(queue, [each for each in app._manifest().handlers if each not in taken])

    def close(self) -> None:
        with self._lock:
            self._runners.clear()

    def _list(self) -> Iterator[str]:
        cursor = None
        while True:
            page = self._transport.send("GET", "/queues", query={"cursor": cursor})
            yield from (each["name"] for each in page["queues"])
            if not (cursor := page.get("next_cursor")):
                return
