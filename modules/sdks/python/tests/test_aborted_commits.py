import asyncio
from contextlib import nullcontext
from types import SimpleNamespace

import psycopg
import pytest
from outbox_support import SCHEMA, committed, query
from sqlalchemy import NullPool, create_engine, event, text
from sqlalchemy.exc import DataError
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session

from scheduled_db import App
from scheduled_db._aborts import is_aborted
from scheduled_db.testing import TestNode


@pytest.mark.parametrize("outbox", [False, True])
@pytest.mark.parametrize("is_async", [False, True])
def test_a_commit_after_a_failed_statement_drops_its_jobs(scheduled_db_url, postgres_url, caplog, outbox, is_async):
    TestNode(scheduled_db_url).reset()
    query(postgres_url, SCHEMA.read_text())
    app = App("shop", url=scheduled_db_url, outbox=outbox)
    note = app.task(name="note")(lambda text: None)
    url = postgres_url.replace(":", "+psycopg:", 1)

    def run(session):
        for case in ("connected", "unconnected", "savepoint"):
            with session.begin():
                if case == "connected":
                    session.connection()
                note.using(session=session, id=case).enqueue(case)
                with pytest.raises(DataError), session.begin_nested() if case == "savepoint" else nullcontext():
                    session.execute(text("SELECT 1/0"))

    if is_async:
        asyncio.run(AsyncSession(create_async_engine(url, poolclass=NullPool)).run_sync(run))
    else:
        run(Session(create_engine(url, poolclass=NullPool)))
    assert committed(postgres_url) + [job["id"] for job in app.jobs.list()] == ["savepoint"]
    first, second = [each.message for each in caplog.records if each.levelname == "ERROR"]
    assert " connected (note)" in first
    assert "unconnected (note)" in second


@pytest.mark.parametrize(
    ("outbox", "name"), [(True, "before_commit"), (False, "before_commit"), (False, "after_commit")]
)
def test_a_listener_of_the_session_can_enqueue(scheduled_db_url, postgres_url, outbox, name):
    TestNode(scheduled_db_url).reset()
    query(postgres_url, SCHEMA.read_text())
    app = App("shop", url=scheduled_db_url, outbox=outbox)
    note = app.task(name="note")(lambda text: None)
    with Session(create_engine(postgres_url.replace(":", "+psycopg:", 1), poolclass=NullPool)) as session:
        event.listen(session, name, lambda _: note.using(session=session, id="a").enqueue("a"))
        session.connection()
        session.commit()
    assert committed(postgres_url) + [job["id"] for job in app.jobs.list()] == ["a"]


def test_a_driver_without_a_transaction_status_is_checked_with_a_query(postgres_url):
    with psycopg.connect(postgres_url) as connection:
        plain = SimpleNamespace(cursor=connection.cursor)
        assert not is_aborted(plain)
        with pytest.raises(psycopg.DataError):
            connection.execute("SELECT 1/0")
        assert is_aborted(plain)
