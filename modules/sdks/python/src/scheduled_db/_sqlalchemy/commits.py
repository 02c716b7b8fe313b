"""Finds the connections of a session whose commit was a rollback. That shows only before the commit."""

from weakref import WeakKeyDictionary

from sqlalchemy import Connection, Engine, event

from .._aborts import is_aborted

# The connections of transactions with jobs, and whether their commit was a rollback.
_watched: WeakKeyDictionary[Connection, bool] = WeakKeyDictionary()


def watch(connection: Connection) -> None:
    if connection.dialect.name == "postgresql":
        _watched[connection] = False


def was_aborted(connection: Connection) -> bool:
    """Stop watching a connection, after its session's commit."""
    if connection not in _watched:
        return False
    # A session that has joined a connection's transaction leaves it open.
    return _watched.pop(connection) or (connection.in_transaction() and _is_aborted(connection))


def _is_aborted(connection: Connection) -> bool:
    return connection.invalidated or is_aborted(connection.connection.dbapi_connection)


@event.listens_for(Engine, "commit")
def _before_commit(connection: Connection) -> None:
    if connection in _watched:
        _watched[connection] = _is_aborted(connection)
