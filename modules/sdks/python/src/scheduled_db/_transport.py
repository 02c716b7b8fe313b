"""Sends requests to a cluster, with failover and retries."""

import json
import math
import random
import time
import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from urllib.parse import urlencode

from ._clock import monotonic
from ._connections import Connections, Response
from ._errors import ApiError, ScheduledDbError, UnavailableError
from ._leader import LeaderFinder
from ._logs import warn_once
from ._wire import Json, dumps, route, time_text

# A long poll stays below 15 seconds, a common response timeout of proxies.
WAIT_SECONDS = 10
_random = random.SystemRandom()


@dataclass(frozen=True)
class Settings:
    url: str
    api_key: str = field(default="", repr=False)
    namespace: str = "default"
    timeout: float = 10
    ca_file: str | None = None


class Transport:
    """Tries the nodes in turn, and backs off after each full round.

    A request starts at the leader, if that is known, unless a silent node would cost it more than one short attempt. So
    long polls and requests that can't be repeated stay on the client's own node, and a frozen leader doesn't hold all.
    """

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self._nodes = [Connections(url.strip(), settings.ca_file) for url in settings.url.split(",")]
        self.cluster = ",".join(sorted(node.url for node in self._nodes))
        self._preferred = _random.randrange(len(self._nodes))
        self._prefix = "" if settings.namespace == "default" else route("namespaces", settings.namespace)
        self._headers = {"User-Agent": "scheduled-db-python"}
        if settings.api_key:
            self._headers["Authorization"] = f"Bearer {settings.api_key}"
        self._finder = LeaderFinder(self._nodes, self._headers)

    @property
    def knows_leader(self) -> bool:
        return self._finder.leader is not None

    def retry_key(self, extra_seconds: int = 0) -> str:
        """Return an idempotency key that the server keeps only for the retries of one call."""
        lifetime = min(86400, extra_seconds + 3 * math.ceil(self.settings.timeout))
        return f"sdb-retry.{lifetime}s.{time.time_ns() // 1_000_000:x}-{uuid.uuid4()}"

    def send(
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        query: Mapping[str, object] | None = None,
        headers: Mapping[str, str] | None = None,
        repeatable: bool = True,
        namespaced: bool = True,
        timeout: float | None = None,
        wait: float = 0,
        prefers_leader: bool | None = None,
    ) -> Any:
        """Return the JSON of a successful response. The time that a long poll may `wait` doesn't count."""
        target = (self._prefix if namespaced else "") + path + _query_string(query)
        data = body if body is None or isinstance(body, bytes) else dumps(body)
        headers = {**self._headers, **({"Content-Type": "application/json"} if data else {}), **(headers or {})}
        timeout = timeout or self.settings.timeout
        deadline = monotonic() + timeout
        failures: dict[str, str] = {}
        if prefers_leader is None:
            prefers_leader = repeatable and not wait and "wait" not in (query or {})
        leader = self._finder.leader if prefers_leader else None
        is_uncertain, attempt, index = False, 0, self._preferred if leader is None else leader
        while True:
            node, start, response = self._nodes[index], monotonic(), None
            attempt += 1
            limit = max(0.001, deadline - start)
            # Silence must leave time for another node, or for a new connection to the only URL.
            if repeatable and (attempt == 1 or len(self._nodes) > 1):
                limit = min(limit, timeout / 3)
            try:
                response = node.send(method, target, headers, data, timeout=limit, wait=wait, may_reuse=repeatable)
            except UnavailableError as error:
                failures[node.url] = str(error)
                is_uncertain |= error.may_have_been_applied
            else:
                if response.status not in (429, 502, 503, 504):
                    if leader is None:
                        self._preferred = index
                    self._finder.on_response(index, response)
                    return _read(response, node.url)
                failures[node.url] = _problem_of(response)["detail"]
                is_uncertain |= response.status != 429
            if attempt == 1:
                deadline += min(wait, monotonic() - start)
            # A quota applies on all nodes, so the next one wouldn't help.
            quota = response if response and response.status == 429 else None
            if not quota:
                index = self._fail_over(index)
            pause = _backoff(attempt, response) if quota or attempt % len(self._nodes) == 0 else 0
            if (is_uncertain and not repeatable) or monotonic() + pause + timeout / 20 >= deadline:
                if quota:
                    raise ApiError(_problem_of(quota))
                reasons = "; ".join(f"{url}: {reason}" for url, reason in failures.items())
                raise UnavailableError(f"no node has answered ({reasons})", is_uncertain and method != "GET")
            time.sleep(pause)

    def _fail_over(self, index: int) -> int:
        """Record a node's failure, and return the next node."""
        self._finder.on_failure(index)
        following = (index + 1) % len(self._nodes)
        if self._preferred == index:
            self._preferred = following
        return following


def _query_string(query: Mapping[str, object] | None) -> str:
    pairs = []
    for name, given in (query or {}).items():
        values = given if isinstance(given, list | tuple | set) else [given]
        if not values:
            # Without the filter, the request would select everything.
            raise ValueError(f"the filter {name} is empty; give at least one value, or omit it")
        for value in values:
            if isinstance(value, datetime):
                pairs.append((name, time_text(name, value)))
            elif value is not None:
                pairs.append((name, str(value).lower() if isinstance(value, bool) else str(value)))
    return f"?{urlencode(pairs)}" if pairs else ""


def _read(response: Response, url: str) -> Any:
    if response.status >= 300:
        raise ApiError(_problem_of(response))
    for warning in response.headers.get_all("Warning", ()):
        warn_once(warning.removeprefix('299 - "').removesuffix('"').replace('\\"', '"'))
    try:
        return None if response.status == 204 else json.loads(response.body)
    except ValueError:
        raise ScheduledDbError(f"the response from {url} is not JSON; is this a Scheduled-DB node?") from None


def _problem_of(response: Response) -> Json:
    try:
        problem = json.loads(response.body)
        return {**problem, "detail": problem["detail"], "status": response.status}
    except (ValueError, TypeError, KeyError):
        text = response.body[:200].decode(errors="replace")
        return {"status": response.status, "detail": f"status {response.status} {text}"}


def _backoff(attempt: int, response: Response | None) -> float:
    retry_after = response.headers.get("Retry-After", "") if response else ""
    half = min(1, 0.025 * 2.0 ** min(attempt, 10))
    return max(int(retry_after) if retry_after.isdecimal() else 0, half) + _random.random() * half
