"""Commit hooks that run if and only if their part of a transaction is committed.

Django's own hooks also run after PostgreSQL has rolled back instead, and after a manual rollback to a savepoint. They
don't run after an earlier hook has raised, or while autocommit is off. Django has no signals for these cases, so the
connection's methods are wrapped. The application's own hooks are unaffected.
"""

import itertools
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any
from weakref import WeakSet

from .._aborts import is_aborted, report_aborted

_watched: WeakSet[Any] = WeakSet()
# Orders hooks and savepoints.
_positions = itertools.count(1)


@dataclass(eq=False)
class CommitHook:
    descriptions: Sequence[str]
    action: Callable[[], None]
    position: int = field(default_factory=lambda: next(_positions))
    has_run: bool = False

    def __call__(self) -> None:
        if not self.has_run:
            self.has_run = True
            self.action()

    def register(self, connection: Any) -> None:
        if connection not in _watched:
            _watched.add(connection)
            _watch_commits(connection)
            _watch_savepoints(connection)
        connection.on_commit(self)


def _hooks(connection: Any) -> list[CommitHook]:
    return [hook for _, hook, _ in connection.run_on_commit if isinstance(hook, CommitHook)]


def _remove_hooks(connection: Any, after: int = 0) -> None:
    connection.run_on_commit = [
        each for each in connection.run_on_commit if not (isinstance(each[1], CommitHook) and each[1].position > after)
    ]


def _watch_commits(connection: Any) -> None:
    commit, run_hooks = connection.commit, connection.run_and_clear_commit_hooks

    def checked_commit() -> None:
        hooks = _hooks(connection)
        is_rollback = bool(hooks) and connection.vendor == "postgresql" and is_aborted(connection.connection)
        commit()
        if is_rollback:
            _remove_hooks(connection)
            report_aborted([each for hook in hooks for each in hook.descriptions], "an inner atomic()")
        elif not connection.commit_on_exit:  # The last atomic() was part of a manual transaction.
            _remove_hooks(connection)
            for hook in hooks:
                hook()

    def run_despite_failures() -> None:
        hooks = _hooks(connection)
        try:
            run_hooks()
        finally:
            for hook in hooks:
                hook()

    connection.commit, connection.run_and_clear_commit_hooks = checked_commit, run_despite_failures


def _watch_savepoints(connection: Any) -> None:
    create, roll_back = connection.savepoint, connection.savepoint_rollback
    # The savepoints that follow a hook. Any other precedes all hooks.
    positions: dict[str | None, int] = {}

    def savepoint() -> str | None:
        name: str | None = create()
        if connection.run_on_commit:
            positions[name] = next(_positions)
        else:
            positions.clear()
        return name

    def savepoint_rollback(name: str | None) -> None:
        roll_back(name)
        if name is not None:  # The database supports savepoints.
            _remove_hooks(connection, after=positions.get(name, 0))

    connection.savepoint, connection.savepoint_rollback = savepoint, savepoint_rollback
