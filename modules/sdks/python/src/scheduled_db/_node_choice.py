"""Tracks at which of a client's URLs a request starts: at the leader, or at the client's own node."""

import random
from collections.abc import Sequence

from ._channel import Response
from ._connections import Connections
from ._leader import LeaderFinder


class NodeChoice:
    def __init__(self, nodes: Sequence[Connections], headers: dict[str, str]) -> None:
        self.nodes = nodes
        # The headers of every request.
        self.headers = headers
        # The index of the client's own node, which changes when it fails. The random start spreads the clients.
        self.own = random.SystemRandom().randrange(len(nodes))
        self._finder = LeaderFinder(nodes, headers)

    @property
    def leader(self) -> int | None:
        return self._finder.leader

    def on_response(self, index: int, response: Response, started_at_leader: bool) -> None:
        """Record that a node has served a request."""
        if not started_at_leader:
            self.own = index
        self._finder.on_response(index, response)

    def on_failure(self, index: int) -> None:
        """Record that a node didn't respond, or was unavailable."""
        self._finder.on_failure(index)
        if self.own == index:
            self.own = (index + 1) % len(self.nodes)
