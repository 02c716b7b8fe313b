"""The leases that polls return beyond the free slots. Times are from `monotonic`."""

import asyncio
import math
from collections import deque
from collections.abc import Callable

from .._clock import monotonic
from .._wire import Json

MAX_PREFETCH = 100
# How long a lease may wait for a slot. That is far shorter than any timeout, so it needs no heartbeat.
_MAX_HOLD_SECONDS = 0.1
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


class HeldLeases:
    """Keeps leases in their order of arrival. When the oldest has waited too long, all are released."""

    def __init__(self, forecast: StartForecast, release: Callable[[Json], None]) -> None:
        self._forecast = forecast
        self._release = release
        self._leases: deque[tuple[Json, float]] = deque()

    def __len__(self) -> int:
        return len(self._leases)

    @property
    def seconds_left(self) -> float:
        """The time until the leases are released, or 0 if there are none."""
        return max(0, self._leases[0][1] + _MAX_HOLD_SECONDS - monotonic()) if self._leases else 0

    def add(self, leases: list[Json], received_at: float) -> None:
        self._leases.extend((lease, received_at) for lease in leases)
        asyncio.get_running_loop().call_later(_MAX_HOLD_SECONDS, self._expire, received_at)

    def _expire(self, received_at: float) -> None:
        if self._leases and self._leases[0][1] <= received_at:
            self.release_all()

    def take(self) -> tuple[Json, float] | None:
        """Return the lease for a free slot, and when it arrived."""
        # A held GIL or a suspended process delays the timer.
        if self.seconds_left:
            return self._leases.popleft()
        self.release_all()
        return None

    def release_all(self) -> None:
        self._forecast.on_release(len(self._leases))
        while self._leases:
            self._release(self._leases.popleft()[0])
