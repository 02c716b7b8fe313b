"""Commit hooks that run only after a real commit. Django also runs its hooks if PostgreSQL has rolled back instead."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any
from weakref import WeakSet

from .._aborts import is_aborted, report_aborted

_watched: WeakSet[Any] = WeakSet()


@dataclass(eq=False)
class CommitHook:
    descriptions: Sequence[str]
    action: Callable[[], None]

    def __call__(self) -> None:
        self.action()

    def register(self, connection: Any) -> None:
        if connection.vendor == "postgresql" and connection not in _watched:
            _watched.add(connection)
            _watch(connection)
        connection.on_commit(self)


def _watch(connection: Any) -> None:
    """Wrap `commit`, because Django has no hook before it. The application's own hooks are unaffected."""
    commit = connection.commit

    def checked_commit() -> None:
        hooks = [hook for _, hook, _ in connection.run_on_commit if isinstance(hook, CommitHook)]
        is_rollback = bool(hooks) and is_aborted(connection.connection)
        commit()
        if is_rollback:
            connection.run_on_commit = [
                each for each in connection.run_on_commit if not isinstance(each[1], CommitHook)
            ]
            report_aborted([each for hook in hooks for each in hook.descriptions], "an inner atomic()")

    connection.commit = checked_commit
