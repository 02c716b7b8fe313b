"""The kinds of waits: how each begins, and what it returns."""

import time
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from .._errors import ApiError, ConversionError, WaitTimeoutError
from .._submission import new_job
from .._task import NewJob
from .._values import decode_stored
from .._wire import Duration, Json, delay_text, dumps, present, route, time_text
from .calls import Call
from .formats import MAX_NAME_LENGTH
from .groups import ChildGroup, ChildJobs
from .handler_pass import HandlerPass
from .journal import Key

MIN_WAIT_SECONDS = 1
_MAX_CHILDREN = 100_000
_MAX_CHUNK_JOBS = 500
_MAX_CHUNK_BYTES = 512 << 10


def event_wait(key: Key, timeout: str) -> Json:
    return present(event=key[0], timeout=timeout, use=key[1] if key[1] > 1 else None)


class Wait:
    kind: str
    name: str

    async def begin(self, handler_pass: HandlerPass, call: Call) -> None:
        """Set the call's `waits` or `delay`."""
        raise NotImplementedError

    async def end(self, handler_pass: HandlerPass, call: Call) -> None:
        """Store the result, unless the server has."""

    def value(self, handler_pass: HandlerPass, entry: Json) -> Any:
        return None


class Sleep(Wait):
    kind = "sleep"

    def __init__(self, name: str, duration: Duration | datetime) -> None:
        self.name = name
        if isinstance(duration, datetime):
            self._end = {"until": time_text("the end of the sleep", duration)}
        else:
            self._end = {"delay": delay_text("the duration", duration)}

    async def begin(self, handler_pass: HandlerPass, call: Call) -> None:
        call.waits = {call.key: {"name": call.key[0], "use": call.key[1], **self._end}}


class Snooze(Wait):
    kind = name = "snooze"

    def __init__(self, delay: Duration) -> None:
        self._delay = delay_text("the delay", delay, MIN_WAIT_SECONDS)

    async def begin(self, handler_pass: HandlerPass, call: Call) -> None:
        call.delay = self._delay


class Event(Wait):
    kind = "event"

    def __init__(self, name: str, hint: Any, timeout: Duration) -> None:
        self.name = name
        self.hint = hint
        self.timeout = delay_text("timeout", timeout, MIN_WAIT_SECONDS)

    async def begin(self, handler_pass: HandlerPass, call: Call) -> None:
        call.waits = {call.key: event_wait(call.key, self.timeout)}

    def value(self, handler_pass: HandlerPass, entry: Json) -> Any:
        if entry.get("timed_out"):
            raise handler_pass.settled(WaitTimeoutError(f'the event "{self.name}" did not arrive before its timeout'))
        try:
            return decode_stored(entry.get("result"), self.hint, f'the value of the event "{self.name}"')
        except ConversionError as error:
            raise handler_pass.settled(error) from None


class Children(Wait):
    kind = "children"

    def __init__(self, name: str, jobs: ChildJobs[Any], timeout: Duration | None, allow_incomplete: bool) -> None:
        self.name = name
        self._allows_incomplete = allow_incomplete
        self._timeout = None if timeout is None else delay_text("timeout", timeout, MIN_WAIT_SECONDS)
        self._jobs: dict[str, NewJob[Any]] = {}
        for given, job in jobs.items() if isinstance(jobs, Mapping) else enumerate(jobs):
            key = str(given)
            if key in self._jobs or not 0 < len(key) <= MAX_NAME_LENGTH:
                raise ValueError(
                    f'a key of "{name}" is {key!r}; expected a unique one of 1 to {MAX_NAME_LENGTH} characters'
                )
            if len(self._jobs) == _MAX_CHILDREN:
                raise ValueError(f'the group "{name}" exceeds the limit of {_MAX_CHILDREN} children')
            self._jobs[key] = new_job(job)

    async def begin(self, handler_pass: HandlerPass, call: Call) -> None:
        is_sealed = handler_pass.journal.entries.get(call.key, {}).get("sealed")
        if is_sealed or await handler_pass.request(f'the group "{self.name}"', lambda: self._add(handler_pass, call)):
            call.waits = {call.key: present(children=call.key[0], use=call.key[1], timeout=self._timeout)}
        else:
            # The existing children may need this slot. Each pass sends the group again, so a large one waits longer.
            call.delay = f"{max(30, len(self._jobs) // 100)}s"

    def _add(self, handler_pass: HandlerPass, call: Call) -> bool:
        """Create the children in chunks, which shrink to fit a quota. Return False if there is no room."""
        lease = handler_pass.lease
        remaining = [dumps(job.fields | {"key": key}) for key, job in self._jobs.items()]
        limit = _MAX_CHUNK_JOBS

        def send() -> bool:
            nonlocal limit
            lease.raise_if_stopped()
            chunk = remaining[:limit]
            while len(chunk) > 1 and sum(map(len, chunk)) > _MAX_CHUNK_BYTES:
                del chunk[len(chunk) // 2 :]
            body = b'{"name":%s,"use":%d,"jobs":[%s]}' % (dumps(call.key[0]), call.key[1], b",".join(chunk))
            try:
                lease.transport.send("POST", route("leases", lease.token, "children"), body)
            except ApiError as error:
                if len(chunk) > 1 and error.status in (413, 429, 507):
                    limit = max(1, len(chunk) // 4)
                    time.sleep(0.1)
                    return True
                if error.status == 507 or error.code in ("max_jobs_reached", "max_bytes_reached"):
                    lease.log(f'The group "{self.name}" waits for room: {error}')
                    return False
                raise
            del remaining[: len(chunk)]
            limit = min(_MAX_CHUNK_JOBS, limit + 1)
            return True

        while remaining:
            if not lease.persist(send):
                return False
        return True

    def value(self, handler_pass: HandlerPass, entry: Json) -> Any:
        group = ChildGroup[Any](handler_pass, entry, {key: job.result_hint for key, job in self._jobs.items()})
        if not self._allows_incomplete:
            group.raise_if_incomplete()
        return group
