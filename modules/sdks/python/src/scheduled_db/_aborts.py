"""Detects a transaction with a failed statement. PostgreSQL rolls it back at its commit, without an error."""

from collections.abc import Sequence
from contextlib import closing
from typing import Any

from ._logs import logger

_PQTRANS_INERROR = 3


def is_aborted(connection: Any) -> bool:
    """Check a DB-API connection to PostgreSQL. That takes a query only if the driver hides the status, like asyncpg."""
    driver = getattr(connection, "driver_connection", connection)
    status: int | None = getattr(getattr(driver, "info", None), "transaction_status", None)
    if status is not None:
        return status == _PQTRANS_INERROR
    try:
        with closing(connection.cursor()) as cursor:
            cursor.execute("SELECT 1")
    except Exception:
        return True
    return False


def report_aborted(descriptions: Sequence[str], savepoint: str) -> None:
    if descriptions:
        logger.error(
            "PostgreSQL turned a commit into a rollback, because a statement had failed, which dropped %s. "
            "To continue after a database error, run the statement inside %s",
            ", ".join(descriptions),
            savepoint,
        )
