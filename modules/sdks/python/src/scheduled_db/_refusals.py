"""Interprets the responses in which a node or a proxy refuses a request."""

import json
import random

from ._channel import Response
from ._wire import Json

# Each new connection may lead to another node, so this many attempts follow each other quickly.
_QUICK_ATTEMPTS = 12
_MAX_QUICK_BACKOFF_SECONDS = 0.25
_MAX_BACKOFF_SECONDS = 2
# A node sends this `Retry-After` whenever it is unavailable, which says nothing about the other nodes.
_GENERAL_RETRY_AFTER_SECONDS = 1
_random = random.SystemRandom()


def problem_of(response: Response) -> Json:
    try:
        problem = json.loads(response.body)
        return {**problem, "detail": problem["detail"], "status": response.status}
    except (ValueError, TypeError, KeyError):
        text = response.body[:200].decode(errors="replace")
        return {"status": response.status, "detail": f"status {response.status} {text}"}


def backoff(failures: int, refusal: Response | None) -> float:
    """Return an exponential backoff with jitter. Unless the retry is a quick one, it is at least `Retry-After`."""
    header = refusal.headers.get("Retry-After", "") if refusal else ""
    retry_after = int(header) if header.isdecimal() else 0
    is_quota = refusal is not None and refusal.status == 429
    is_quick = failures < _QUICK_ATTEMPTS and not is_quota and retry_after <= _GENERAL_RETRY_AFTER_SECONDS
    half = min(_MAX_QUICK_BACKOFF_SECONDS if is_quick else _MAX_BACKOFF_SECONDS, 0.05 * 2.0 ** min(failures, 10)) / 2
    return max(0 if is_quick else retry_after, half) + _random.random() * half
