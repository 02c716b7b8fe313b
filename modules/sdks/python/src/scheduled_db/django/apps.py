"""Attaches Django's transactions and connections to every `App`."""

import asyncio
from collections.abc import AsyncIterator, Callable, Collection, Coroutine, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager, suppress
from contextvars import Context
from typing import Any

from asgiref.sync import ThreadSensitiveContext, async_to_sync, sync_to_async
from django.apps import AppConfig
from django.core.cache import caches
from django.db import close_old_connections, connections, reset_queries
from django.utils.module_loading import autodiscover_modules

from .. import _app, _hooks
from .._clock import running_timers
from .._logs import warn_once
from ._commits import CommitHook
from ._databases import DjangoDatabase, has_manual_transaction, open_transactions, outbox_aliases


class _AfterCommit:
    """The hook of one database. The last of a job's databases to commit sends it."""

    def __init__(self, alias: str, uncommitted: set[str], send: Callable[[], None]) -> None:
        self._alias = alias
        self._uncommitted = uncommitted
        self._send = send

    def __call__(self) -> None:
        if self._alias in self._uncommitted:
            self._uncommitted.remove(self._alias)
            if not self._uncommitted:
                self._send()


def _forget_caches() -> None:
    """Drop the cache clients that a job has inherited from the import, because not all are safe in threads."""
    for alias in caches:
        with suppress(AttributeError):
            del caches[alias]


@contextmanager
def _fresh_connections(job: object) -> Iterator[None]:
    _forget_caches()
    reset_queries()
    close_old_connections()
    try:
        yield
    finally:
        close_old_connections()


@asynccontextmanager
async def _own_connections(job: object) -> AsyncIterator[None]:
    _forget_caches()
    # As with a request under ASGI, the job's queries get their own thread.
    async with ThreadSensitiveContext():  # type: ignore[no-untyped-call]
        try:
            yield
        finally:
            await sync_to_async(connections.close_all)()


class _Django(_hooks.Framework):
    def discover(self) -> None:
        autodiscover_modules("tasks")

    def before_fork(self) -> None:
        for connection in connections.all(initialized_only=True):
            connection.close()
            if hasattr(connection, "close_pool"):
                connection.close_pool()

    def in_transaction(self) -> bool:
        return bool(open_transactions())

    def after_commit(self, descriptions: Sequence[str], send: Callable[[], None]) -> None:
        aliases = {connection.alias for connection in open_transactions()}
        for alias in aliases:
            CommitHook(descriptions, _AfterCommit(alias, aliases, send)).register(connections[alias])
        if not aliases:
            send()

    def defer(self, descriptions: Sequence[str], send: Callable[[], None]) -> bool:
        is_deferred = super().defer(descriptions, send)
        # Holding the job could lose it, because the caller may have made its last commit.
        if not is_deferred and has_manual_transaction():
            warn_once(
                "A job was sent at once, because autocommit is off and the call is outside atomic(), so it runs "
                "despite a later rollback; enqueue it inside atomic(), or after the commit"
            )
        return is_deferred

    def outbox(self) -> DjangoDatabase:
        return DjangoDatabase()

    def check_outbox(self) -> None:
        outbox_aliases()

    def flush_test_commits(self) -> None:
        if _hooks.fixture and not self.in_transaction():
            for connection in connections.all(initialized_only=True):
                for _, callback, _ in connection.run_on_commit if connection.in_atomic_block else ():
                    if isinstance(callback, CommitHook) and isinstance(callback.action, _AfterCommit):
                        callback()

    def middleware(self, is_async: bool) -> Sequence[Callable[[Any], Any]]:
        if _hooks.fixture:  # Handlers share the test's connection.
            return ()
        return [_own_connections] if is_async else [_fresh_connections]

    def test_connections(self) -> Collection[Any]:
        return [each for each in connections.all(initialized_only=True) if _hooks.fixture and each.connection]

    @contextmanager
    def branch_thread(self, test_connections: Collection[Any]) -> Iterator[None]:
        _forget_caches()
        for each in test_connections:
            each.inc_thread_sharing()
            connections[each.alias] = each
        try:
            yield
        finally:
            for each in test_connections:
                each.dec_thread_sharing()
                del connections[each.alias]
            connections.close_all()

    def run_in_test(self, runner: asyncio.Runner, handler: Coroutine[Any, Any, None], context: Context) -> None:
        async def run() -> None:
            with running_timers():
                await handler

        # This brings the handler's queries back to the test's thread, which has the transaction.
        context.run(async_to_sync(run))
        self.flush_test_commits()


class ScheduledDbConfig(AppConfig):
    name = "scheduled_db.django"
    label = "scheduled_db"
    verbose_name = "Scheduled-DB"

    def ready(self) -> None:
        _hooks.framework = _Django()
        if any(app._has_outbox for app in _app.instances):
            _hooks.framework.check_outbox()
