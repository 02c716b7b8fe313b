"""The places where Django, OpenTelemetry and the test fixture attach to every `App` of the process."""

import asyncio
import contextvars
import sys
from collections.abc import Callable, Collection, Coroutine, Sequence
from contextlib import AbstractContextManager, nullcontext
from typing import Any, Protocol

from ._outbox.table import Database


class Framework:
    """The behavior without a framework. `scheduled_db.django` installs a subclass."""

    def discover(self) -> None:
        """Import the modules that define tasks."""

    def before_fork(self) -> None:
        """Close what forked processes must not share."""

    def in_transaction(self) -> bool:
        return False

    def after_commit(self, descriptions: Sequence[str], send: Callable[[], None]) -> None:
        send()

    def defer(self, descriptions: Sequence[str], send: Callable[[], None]) -> bool:
        """Call `send` after the commit, or return False if there is no transaction."""
        if self.in_transaction():
            self.after_commit(descriptions, send)
            return True
        self.flush_test_commits()
        return False

    def outbox(self) -> Database | None:
        """Return the database for one call without a session."""
        return None

    def check_outbox(self) -> None:
        """Raise an error if the databases can't have an outbox."""

    def flush_test_commits(self) -> None:
        """Send the jobs that only a test's own transaction holds back."""

    def middleware(self, is_async: bool) -> Sequence[Callable[[Any], Any]]:
        return ()

    def test_connections(self) -> Collection[Any]:
        """Return the caller's database connections if a test's transaction may be in them."""
        return ()

    def branch_thread(self, test_connections: Collection[Any]) -> AbstractContextManager[None]:
        """Prepare the thread of a branch of `job.all`, and clean up after it."""
        return nullcontext()

    def run_in_test(
        self, runner: asyncio.Runner, handler: Coroutine[Any, Any, None], context: contextvars.Context
    ) -> None:
        runner.run(handler, context=context)


class Fixture(Protocol):
    url: str
    run_schedules: bool

    def _record(self, error: BaseException) -> None: ...

    def _capture_context(self) -> None: ...

    def _find_queues(self) -> None: ...

    def _runs_jobs_here(self) -> bool: ...

    def advance(self) -> None: ...

    async def aadvance(self) -> None: ...


framework = Framework()
fixture: Fixture | None = None


def traceparent() -> str:
    """Return the caller's W3C trace context, or an empty string unless it uses OpenTelemetry."""
    trace = sys.modules.get("opentelemetry.trace")
    if trace is None or not (span := trace.get_current_span().get_span_context()).is_valid:
        return ""
    return f"00-{span.trace_id:032x}-{span.span_id:016x}-{span.trace_flags:02x}"
