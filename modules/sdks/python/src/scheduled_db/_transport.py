"""Sends requests to a cluster, with failover and retries."""

import json
import math
import re
import time
import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from urllib.parse import urlencode

from ._channel import Request, Response
from ._connections import Connections
from ._errors import ApiError, ScheduledDbError
from ._exchange import Exchange, RetryPlan
from ._logs import warn_once
from ._node_choice import NodeChoice
from ._refusals import problem_of
from ._wire import dumps, route, time_text

# A long poll for a result stays below 15 seconds, a common response timeout of proxies.
WAIT_SECONDS = 10


@dataclass(frozen=True)
class Settings:
    url: str
    api_key: str = field(default="", repr=False)
    namespace: str = "default"
    timeout: float = 10
    ca_file: str | None = None


class Transport:
    """Sends a client's requests.

    A request starts at the leader, if that is known, unless a silent node would cost it more than one short attempt. So
    long polls and requests that can't be repeated stay on the client's own node, and a frozen leader doesn't hold all.
    """

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        nodes = [Connections(url.strip(), settings.ca_file) for url in settings.url.split(",")]
        self.cluster = ",".join(sorted(node.url for node in nodes))
        # A single hyphen selects all namespaces.
        if not re.fullmatch(r"-|[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?", settings.namespace):
            raise ValueError(
                f"the namespace, from the option or SCHEDULED_DB_NAMESPACE, is {settings.namespace!r}; "
                "expected 1 to 63 lowercase letters, digits and hyphens, with no hyphen at either end"
            )
        self._prefix = "" if settings.namespace == "default" else route("namespaces", settings.namespace)
        self._headers = {"User-Agent": "scheduled-db-python"}
        if settings.api_key:
            self._headers["Authorization"] = f"Bearer {settings.api_key}"
        self._choice = NodeChoice(nodes, self._headers)

    @property
    def knows_leader(self) -> bool:
        return self._choice.leader is not None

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
        wait: float | None = None,
        prefers_leader: bool | None = None,
        missing_code: str | None = None,
    ) -> Any:
        """Return the JSON of a successful response. The time that a long poll may `wait` doesn't count.

        An error with `missing_code` counts as a success if an earlier attempt may have caused it.
        """
        target = (self._prefix if namespaced else "") + path + _query_string(query)
        data = body if body is None or isinstance(body, bytes) else dumps(body)
        headers = {**self._headers, **({"Content-Type": "application/json"} if data else {}), **(headers or {})}
        has_own_wait = wait is None and "wait" in (query or {})
        if prefers_leader is None:
            prefers_leader = repeatable and not wait and "wait" not in (query or {})
        plan = RetryPlan(
            timeout or self.settings.timeout, repeatable, repeatable and not has_own_wait, wait, prefers_leader
        )
        response, url, may_have_been_applied = Exchange(
            self._choice, Request(method, target, headers, data), plan
        ).run()
        if (
            missing_code
            and may_have_been_applied
            and response.status == 404
            and problem_of(response).get("code") == missing_code
        ):
            return None
        return _read(response, url)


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
        raise ApiError(problem_of(response))
    for warning in response.headers.get_all("Warning", ()):
        warn_once(warning.removeprefix('299 - "').removesuffix('"').replace('\\"', '"'))
    try:
        return None if response.status == 204 else json.loads(response.body)
    except ValueError:
        raise ScheduledDbError(f"the response from {url} is not JSON; is this a Scheduled-DB node?") from None
