"""The leases that polls return beyond the free slots. Times are from `monotonic`."""

import asyncio
import math
from collections import deque
from collections.abc import Callable

from .._clock import monotonic
from .._wire import Json

MAX_PREFETCH = 100
# How long a lease may wait for a slot. It gets no heartbeat, which would tell the server that it has started.
_MAX_HOLD_SECONDS = 0.1
# How long after its poll was first sent a held lease may start. The server answers a pause or a cancellation at the
# latest a second after it has granted such a lease, and none may start after that answer.
_MAX_POLL_AGE_SECONDS = 0.75
# The work to lease with one poll. The margin keeps ordinary variation from causing releases.
_PLANNED_SECONDS = 0.075
_MAX_SAMPLES = 100
_MIN_SAMPLES = 3
_QUICK_JOBS_AFTER_SLOW = 20


class StartForecast:
    """Predicts how many jobs a worker can start in time.

    It measures the intervals between the ends of handlers, without idle time. Unlike durations, they show whether
    handlers really run in parallel, and in how many slots.
    """

    def __init__(self) -> None:
        self._intervals: deque[float] = deque(maxlen=_MAX_SAMPLES)
        self._last_end = -math.inf
        # The number of jobs that must end quickly before the forecast is trusted.
        self._cooldown = _MIN_SAMPLES

    @property
    def jobs(self) -> int:
        """The number of leases that polls may return, including those for the free slots."""
        return 0 if self._cooldown else int(_PLANNED_SECONDS * len(self._intervals) / max(sum(self._intervals), 1e-6))

    def on_end(self, received_at: float, now: float) -> None:
        self._intervals.append(min(_MAX_HOLD_SECONDS, now - max(received_at, self._last_end)))
        self._last_end = now
        self._cooldown = max(self._cooldown - 1, _QUICK_JOBS_AFTER_SLOW if now - received_at > _MAX_HOLD_SECONDS else 0)

    def on_release(self, count: int) -> None:
        """Record released leases. They keep their place in the queue, and must not be leased ahead again."""
        self._cooldown += count


def is_too_late(lease: Json) -> bool:
    """Return whether a lease was held and may no longer start. All processes of a host share the clock."""
    return bool(monotonic() > lease.get("start_by", math.inf))


class HeldLeases:
    """Keeps leases in their order of arrival. When one has waited too long, all are released."""

    def __init__(self, forecast: StartForecast, release: Callable[[Json], None]) -> None:
        self._forecast = forecast
        self._release = release
        self._leases: deque[tuple[Json, float]] = deque()

    def __len__(self) -> int:
        return len(self._leases)

    def add(self, leases: list[Json], sent_at: float, received_at: float) -> None:
        """Hold the leases of a poll that was first sent at `sent_at`, and give each its `start_by`."""
        start_by = min(received_at + _MAX_HOLD_SECONDS, sent_at + _MAX_POLL_AGE_SECONDS)
        for lease in leases:
            lease["start_by"] = start_by
            self._leases.append((lease, received_at))
        asyncio.get_running_loop().call_later(start_by - received_at, self._expire, start_by)

    def _expire(self, start_by: float) -> None:
        if any(lease["start_by"] <= start_by for lease, _ in self._leases):
            self.release_all()

    def take(self) -> tuple[Json, float] | None:
        """Return the lease for a free slot, and when it arrived."""
        # A held GIL or a suspended process delays the timer.
        if not is_too_late(self._leases[0][0]):
            return self._leases.popleft()
        self.release_all()
        return None

    def release_all(self) -> None:
        self._forecast.on_release(len(self._leases))
        while self._leases:
            self._release(self._leases.popleft()[0])
