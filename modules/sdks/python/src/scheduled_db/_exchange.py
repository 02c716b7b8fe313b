"""One request and all its attempts. The URLs are tried in turn, with a backoff after each full round.

An attempt without a response may have reached a frozen node or a slow one, and any URL may lead to several nodes. So a
silent attempt stays open, the request is also sent on a connection whose node has just responded, and the first
response wins. A poll is closed before it is repeated instead, because the response that loses could contain leases.

The caller's thread makes the attempts until one is silent. Only then do other threads wait for the connections.
"""

import functools
import math
import queue
import threading
from collections.abc import Callable
from typing import NamedTuple

from ._channel import UNAVAILABLE, Channel, Failure, Request, Response, Result, Silence
from ._clock import monotonic
from ._errors import ApiError, UnavailableError
from ._node_choice import NodeChoice
from ._refusals import backoff, problem_of

# How long after the end of its wait a long poll counts as silent.
_POLL_MARGIN_SECONDS = 1.5
# If one of three nodes is silent, all of this many probes reach it once in 500,000 searches.
_MAX_PROBES = 12
_PROBE_INTERVAL_SECONDS = 0.15
# The statuses that a change can get because another of its attempts has succeeded.
_CONFLICTS = (404, 409, 412)


class RetryPlan(NamedTuple):
    timeout: float
    repeatable: bool
    # Whether an attempt without a response is repeated before the time limit.
    detects_silence: bool
    # How long the server may hold a long poll.
    wait: float | None
    prefers_leader: bool


class Served(NamedTuple):
    """A response that needs no retry."""

    response: Response
    url: str
    # Whether another attempt may have taken effect.
    may_have_been_applied: bool


class Exchange:
    def __init__(self, choice: NodeChoice, request: Request, plan: RetryPlan) -> None:
        self._choice = choice
        self._request = request
        self._plan = plan
        leader = choice.leader if plan.prefers_leader else None
        self._starts_at_leader = leader is not None
        self._index = choice.own if leader is None else leader
        self._deadline = monotonic() + plan.timeout
        # The open attempts and probes, with the index of their URL.
        self._attempts: dict[Channel, int] = {}
        self._probes: dict[Channel, int] = {}
        self._results: queue.SimpleQueue[tuple[Channel, Result]] = queue.SimpleQueue()
        self._failures: dict[str, str] = {}
        self._failure_count = 0
        self._has_been_silent = self._is_uncertain = False
        # The response to the attempt that has failed last.
        self._refusal: Response | None = None
        self._served: tuple[Response, int] | None = None

    def run(self) -> Served:
        try:
            pause = self._attempt(needs_proof=False)
            while not self._served and self._may_retry(pause):
                self._listen(monotonic() + pause)
                if not self._served:
                    self._index = (self._index + 1) % len(self._choice.nodes)
                    # A silent node would hold a poll for its whole wait.
                    pause = self._attempt(needs_proof=self._has_been_silent or bool(self._plan.wait))
            self._listen(self._deadline, lambda: not self._attempts)
            return self._outcome()
        finally:
            _close(self._probes)
            _close(self._attempts)

    def _may_retry(self, pause: float) -> bool:
        is_safe = self._plan.repeatable or not self._is_uncertain
        return is_safe and monotonic() + pause + self._plan.timeout / 20 < self._deadline

    def _attempt(self, needs_proof: bool) -> float:
        """Send the request until it is served, fails or falls silent, and return the pause before the next attempt."""
        channel = self._search() if needs_proof else self._choice.nodes[self._index].take(self._plan.repeatable)
        if channel and self._is_silent(channel):
            self._has_been_silent = True
            self._choice.on_failure(self._index)
            return 0
        if self._served:
            return 0
        self._failure_count += 1
        # A quota applies on all nodes, so trying the next one at once wouldn't help.
        is_due = self._quota() or self._failure_count % len(self._choice.nodes) == 0
        return backoff(self._failure_count, self._refusal) if is_due else 0

    def _is_silent(self, channel: Channel) -> bool:
        """Make an attempt, and return whether it is still open when the next one is due."""
        if self._plan.wait is not None:
            _close(self._attempts)
        start, wait, is_alone = monotonic(), self._plan.wait or 0, not self._attempts
        limit = max(0.001, self._deadline - start)
        patience = min(limit, self._patience())
        self._attempts[channel] = self._index
        if is_alone:
            result = channel.send(self._request, patience, wait)
            may_go_on = isinstance(result, Silence) and patience < limit
            if not (may_go_on and self._start(channel, functools.partial(channel.resume, limit - patience))):
                self._record(channel, result)
        elif self._start(channel, functools.partial(channel.send, self._request, limit)):
            self._listen(start + patience, lambda: channel not in self._attempts)
        else:
            self._record(channel, channel.send(self._request, patience))
        self._deadline += min(wait, monotonic() - start)
        return channel in self._attempts and not self._served

    def _patience(self) -> float:
        timeout = self._plan.timeout
        if not self._plan.detects_silence:
            return math.inf
        if self._has_been_silent:
            # If no earlier attempt is open, the repeat gets the time that a slow node needs.
            return timeout / 2 if self._attempts else math.inf
        return timeout / 3 if self._plan.wait is None else min(timeout / 3, _POLL_MARGIN_SECONDS)

    def _search(self) -> Channel | None:
        """Return a connection whose node has responded. Any status counts, because a proxy may not pass probes on."""
        start, nodes = monotonic(), self._choice.nodes
        timeout = max(0.001, min(self._plan.timeout / 3, self._deadline - start))
        interval = min(_PROBE_INTERVAL_SECONDS, timeout / _MAX_PROBES)
        probe = Request("GET", "/health/live", self._choice.headers)
        try:
            for count in range(_MAX_PROBES):
                index = (self._index + count) % len(nodes)
                channel = nodes[index].take(may_reuse=False)
                if not self._start(channel, functools.partial(channel.send, probe, timeout)):
                    return channel
                self._probes[channel] = index
                until = start + timeout if count + 1 == _MAX_PROBES else monotonic() + interval
                if found := self._listen(until, lambda: not self._probes):
                    self._index = self._probes.pop(found)
                    return found
                if self._served or not self._probes:
                    break
            return None
        finally:
            _close(self._probes)

    def _start(self, channel: Channel, work: Callable[[], Result]) -> bool:
        thread = threading.Thread(
            target=lambda: self._results.put((channel, work())), name="scheduled-db-attempt", daemon=True
        )
        try:
            thread.start()
        except RuntimeError:  # No thread can start while the interpreter exits.
            return False
        return True

    def _listen(self, until: float, is_done: Callable[[], bool] = lambda: False) -> Channel | None:
        """Record the results from other threads until the request is served. Return a probe that has a response."""
        while not self._served and not is_done() and (event := self._next_result(until)):
            channel, result = event
            if channel in self._attempts:
                self._record(channel, result)
            elif channel in self._probes:
                if isinstance(result, Response):
                    return channel
                channel.close()
                self._refusal = None
                self._on_failure(self._probes.pop(channel), result.reason)
        return None

    def _next_result(self, until: float) -> tuple[Channel, Result] | None:
        try:
            return self._results.get(timeout=max(0, until - monotonic()))
        except queue.Empty:
            return None

    def _record(self, channel: Channel, result: Result) -> None:
        index = self._attempts.pop(channel)
        channel.close()
        if not isinstance(result, Response):
            self._refusal = None
            self._is_uncertain |= not isinstance(result, Failure) or result.may_have_arrived
            self._has_been_silent |= not isinstance(result, Failure) or result.is_timeout
            self._on_failure(index, result.reason)
        elif result.status == 429 or result.status in UNAVAILABLE:
            self._refusal = result
            self._is_uncertain |= result.status != 429
            self._on_failure(index, problem_of(result)["detail"])
        else:
            self._choice.on_response(index, result, self._starts_at_leader)
            self._served = result, index

    def _on_failure(self, index: int, reason: str) -> None:
        self._failures[self._choice.nodes[index].url] = reason
        if not self._quota():
            self._choice.on_failure(index)

    def _quota(self) -> Response | None:
        return self._refusal if self._refusal and self._refusal.status == 429 else None

    def _outcome(self) -> Served:
        is_change = self._request.method != "GET"
        # Another attempt may be about to report the success that has caused a conflict.
        until = monotonic() + self._plan.timeout / 10
        while is_change and self._attempts and self._served and self._served[0].status in _CONFLICTS:
            conflict, self._served = self._served, None
            self._listen(until, lambda: not self._attempts)
            if not self._served:
                self._served = conflict
                break
        is_uncertain = is_change and (self._is_uncertain or bool(self._attempts))
        if self._served:
            return Served(self._served[0], self._choice.nodes[self._served[1]].url, is_uncertain)
        if quota := self._quota():
            raise ApiError(problem_of(quota))
        silent = {self._choice.nodes[index].url: Silence().reason for index in self._attempts.values()}
        reasons = "; ".join(f"{url}: {reason}" for url, reason in (silent | self._failures).items())
        raise UnavailableError(f"no node has answered ({reasons})", is_uncertain)


def _close(channels: dict[Channel, int]) -> None:
    while channels:
        channels.popitem()[0].close()
