"""Tracks which of a client's URLs reaches the leader, where a request needs no forwarding."""

import threading
from collections.abc import Sequence
from contextlib import closing, suppress

from ._channel import Request, Response
from ._clock import monotonic
from ._connections import Connections

_HEADER = "Scheduled-Db-Leader"
# A client that sends fewer requests gains nothing from a search.
_RESPONSES_PER_SEARCH = 10
_SEARCH_INTERVAL_SECONDS = 10
_PROBE_TIMEOUT_SECONDS = 1
# How long a leader is ignored after it has failed a request, because it may still pass its health check.
_AVOIDANCE_SECONDS = 30


class LeaderFinder:
    """Probes the other URLs while the responses come from followers. No request waits for that.

    It has no lock, which a fork could copy while it is held. A race costs only a probe or a forwarded request.
    """

    def __init__(self, nodes: Sequence[Connections], headers: dict[str, str]) -> None:
        # The index of the leader's URL, if it is known and there are others.
        self.leader: int | None = None
        self._nodes = nodes
        self._headers = headers
        self._avoided_until = [0.0] * len(nodes)
        self._follower_responses = 0
        self._next_search = 0.0

    def on_response(self, index: int, response: Response) -> None:
        """Record that a node has served a request."""
        if len(self._nodes) == 1:
            return
        claim = response.headers.get(_HEADER)
        if claim == "true":
            self._choose(index)
        elif self.leader == index:
            self.leader = None
        if claim == "false" and self.leader is None and self._is_search_due():
            with suppress(RuntimeError):  # No thread can start while the interpreter exits.
                threading.Thread(target=self._search, args=(index,), name="scheduled-db-probe", daemon=True).start()

    def on_failure(self, index: int) -> None:
        """Record that a node didn't respond, or was unavailable."""
        if self.leader == index:
            self._avoided_until[index] = monotonic() + _AVOIDANCE_SECONDS
            self.leader = None

    def _is_search_due(self) -> bool:
        self._follower_responses += 1
        if self._follower_responses < _RESPONSES_PER_SEARCH or monotonic() < self._next_search:
            return False
        self._follower_responses, self._next_search = 0, monotonic() + _SEARCH_INTERVAL_SECONDS
        return True

    def _search(self, follower: int) -> None:
        for index, node in enumerate(self._nodes):
            if self.leader is None and index != follower and not self._is_avoided(index) and self._leads(node):
                self._choose(index)

    def _leads(self, node: Connections) -> bool:
        with closing(node.take(may_reuse=True)) as channel:
            result = channel.send(Request("GET", "/health/ready", self._headers), _PROBE_TIMEOUT_SECONDS)
        return isinstance(result, Response) and result.status == 200 and result.headers.get(_HEADER) == "true"

    def _choose(self, index: int) -> None:
        if not self._is_avoided(index):
            self.leader = index

    def _is_avoided(self, index: int) -> bool:
        return monotonic() < self._avoided_until[index]
