import asyncio
import gc

import pytest
from sqlalchemy import create_engine, text
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session, scoped_session, sessionmaker
from support import PATIENCE, PROGRAMS, python, until

from scheduled_db import App, _logs


def test_django(scheduled_db_url):
    arguments = (
        "-m pytest -q -p scheduled_db._pytest_plugin --ds django_settings django_cases.py django_backend_cases.py"
    )
    assert python(*arguments.split(), url=scheduled_db_url, cwd=PROGRAMS).wait(2 * PATIENCE) == 0


@pytest.fixture
def note(app):
    return app.task(name="note")(lambda text: None)


def notes(app):
    return sorted(job["payload"]["text"] for job in app.jobs.list())


def test_a_session_sends_only_what_it_commits(app, note, caplog):
    session = scoped_session(sessionmaker(create_engine("sqlite://")))
    enqueue = note.using(session=session).enqueue
    with session.begin():
        enqueue("outer")
        with session.begin_nested():
            enqueue("released")
        with session.begin_nested() as savepoint:
            with session.begin_nested():
                enqueue("undone")
            savepoint.rollback()
        assert notes(app) == []
    for end in (session.rollback, session.close):
        session.execute(text("select 1"))
        enqueue("dropped")
        end()
        session.commit()
    enqueue("without a transaction")
    assert notes(app) == ["outer", "released", "without a transaction"]
    assert caplog.text.count("closed without a commit") == 1


def test_an_async_session_has_sent_its_jobs_when_its_commit_returns(app, note):
    async def main():
        engine = create_async_engine("sqlite+aiosqlite://")
        async with AsyncSession(engine) as session, session.begin():
            await note.using(session=session).aenqueue("async")
            assert notes(app) == []
        assert notes(app) == ["async"]
        await engine.dispose()

    asyncio.run(main())


def test_a_session_that_ends_without_a_commit_names_its_jobs(app, note, caplog):
    session = Session(create_engine("sqlite://"))
    session.begin()
    handles = [note.using(session=session).enqueue("outer")]
    session.begin_nested()
    handles.append(note.using(session=session).enqueue("in an open savepoint"))
    session.close()
    session.begin()
    handles.append(note.using(session=session).enqueue("never closed"))
    del session
    gc.collect()
    assert [each.levelname for each in caplog.records] == ["ERROR", "ERROR"]
    assert all(f"{handle.id} (note)" in caplog.text for handle in handles)
    assert "session.commit()" in caplog.text
    assert notes(app) == []


def test_a_send_that_a_rollback_cannot_undo_warns_once(scheduled_db_url, caplog):
    def new_warnings():
        until(_logs.flush)
        messages = list(caplog.messages)
        caplog.clear()
        return messages

    _logs.warn_once.cache_clear()
    engine, app = create_engine("sqlite://"), App(url=scheduled_db_url)
    note = app.task(name="note")(lambda text: None)
    with Session(engine) as session:
        session.execute(text("create table orders (id int)"))
        session.execute(text("insert into orders values (1)"))
        handle = note.using(session=session).enqueue("correct")
        session.commit()
        session.execute(text("select 1"))
        handle.send_event("after the commit")
        assert new_warnings() == []
        session.execute(text("insert into orders values (2)"))
        assert [app.jobs.send_event(handle.id, "approved") for _ in "12"] == [True, False]
        [warning] = new_warnings()
        assert "event was sent inside a transaction" in warning
    for _ in "12":
        note.using(session=Session(engine)).enqueue("before the first statement")
        with engine.begin() as connection, Session(connection) as session, session.begin():
            note.using(session=session).enqueue("joined")
    early, joined = new_warnings()
    assert "A job of note was sent at once" in early
    assert "joined the transaction of a connection" in joined
