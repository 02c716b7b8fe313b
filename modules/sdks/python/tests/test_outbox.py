import asyncio
import os
from dataclasses import make_dataclass
from datetime import datetime

import pytest
from outbox_support import SCHEMA, committed, query, relay_once
from sqlalchemy import NullPool, create_engine, event
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column
from support import PATIENCE, PROGRAMS, SOURCES, python

from scheduled_db import App, ScheduledDbError, WaitTimeoutError, current_job
from scheduled_db._outbox import table
from scheduled_db._outbox.delays import delay_seconds
from scheduled_db.testing import TestNode


class Base(DeclarativeBase):
    pass


class Order(Base):
    __tablename__ = "orders"
    id: Mapped[int] = mapped_column(primary_key=True)


@pytest.fixture
def url(postgres_url):
    query(postgres_url, SCHEMA.read_text() + "CREATE TABLE orders (id serial PRIMARY KEY)")
    return postgres_url


@pytest.fixture
def engine(url):
    return create_engine(url.replace(":", "+psycopg:", 1), poolclass=NullPool)


@pytest.fixture
def async_engine(url):
    return create_async_engine(url.replace(":", "+psycopg_async:", 1), poolclass=NullPool)


@pytest.fixture
def app(scheduled_db_url):
    TestNode(scheduled_db_url).reset()
    return App("shop", url=scheduled_db_url, outbox=True)


@pytest.fixture
def note(app):
    return app.task(name="note")(lambda text: text)


def test_the_migration_has_the_schema_of_the_relay():
    original = SOURCES.parents[2] / "cli/src/main/resources/io/scheduleddb/cli/relay/schema.sql"
    assert SCHEMA.read_text() == original.read_text()


def test_django(scheduled_db_url, postgres_server, monkeypatch):
    monkeypatch.setenv("POSTGRES_SERVER", postgres_server)
    monkeypatch.setenv("RELAY_PROGRAM", os.environ["SCHEDULED_DB"])
    arguments = "-m pytest -q -p scheduled_db._pytest_plugin --ds django_outbox_settings django_outbox_cases.py"
    assert python(*arguments.split(), url=scheduled_db_url, cwd=PROGRAMS).wait(2 * PATIENCE) == 0


def test_a_row_keeps_the_label_for_defaulted_fields(app, engine, url):
    kind = make_dataclass("Purge", [("dry_run", bool, True)])

    def purge(request: kind): ...

    with Session(engine) as session, session.begin():
        app.task(purge).using(session=session).enqueue(kind())
    [(body,)] = query(url, "SELECT body FROM scheduled_db_outbox")
    assert '"python-defaults":' in body
    assert '"dry_run":true' in body


def test_rows_follow_the_transaction_without_any_request(app, note, engine, url, caplog, monkeypatch):
    monkeypatch.setattr(app._transport, "send", lambda *args, **options: pytest.fail("a request"))
    with Session(engine) as session:
        task = note.using(session=session)
        undone = task.enqueue("before the first statement")
        session.rollback()
        app.enqueue_many([task.job("a"), task.job("b")])
        with session.begin_nested() as savepoint:
            app.jobs.cancel("undone", session=session)
            savepoint.rollback()
        with session.begin_nested():
            handle = app.jobs.put("own", task.job("c"))
        assert committed(url) == []
        session.commit()
    assert handle.cancel()
    assert committed(url) == ["a", "b", "c", "cancel own"]
    with pytest.raises(ScheduledDbError, match="hasn't committed"):
        undone.result()
    assert not caplog.text


def test_an_async_session_accepts_concurrent_and_synchronous_calls(note, async_engine, url, caplog):
    async def main():
        async with AsyncSession(async_engine) as session:
            task = note.using(session=session)
            task.enqueue("rolled back")
            await session.rollback()
            handle, _ = await asyncio.gather(task.aenqueue("a"), task.aenqueue("b"))
            task.enqueue("before a savepoint")
            async with session.begin_nested() as savepoint:
                await task.aenqueue("undone")
                task.enqueue("undone")
                await savepoint.rollback()
            task.enqueue("last")
            event.listen(session.sync_session, "after_flush", lambda *_: task.enqueue("from a flush"))
            session.add(Order())
            await session.commit()
        with pytest.raises(WaitTimeoutError, match="still in the outbox"):
            await handle.aresult(0)
        await handle.acancel()
        assert committed(url) == ["a", "b", "before a savepoint", "last", "from a flush", f"cancel {handle.id}"]

    asyncio.run(main())
    assert not caplog.text


def test_closing_a_session_reports_only_the_rows_that_it_drops(note, engine, url, caplog):
    with Session(engine.execution_options(isolation_level="AUTOCOMMIT")) as session:
        note.using(session=session).enqueue("autocommit")
    with engine.begin() as connection, Session(connection) as session:
        note.using(session=session).enqueue("joined")
    with engine.connect() as connection, connection.begin() as outer:
        with Session(connection) as session, session.begin():
            note.using(session=session).enqueue("undone")
        outer.rollback()
    assert not caplog.text
    with Session(engine) as session:
        handle = note.using(session=session).enqueue("dropped")
    assert f"dropped the job {handle.id} (note)" in caplog.text
    assert committed(url) == ["autocommit", "joined"]


def test_a_mistake_leaves_the_transaction_usable(app, note, engine, url):
    mistakes = [
        {"delay": "5 minuts"},
        {"delay": "5M"},
        {"delay": "4000d"},
        {"delay": "1h", "interval": "1h"},
        {"max_delay": "1m", "delay": "1h"},
        {"max_delay": "1m", "after": ["a"]},
        {"id": ".."},
        {"description": "x" * (1 << 20)},
    ]
    with Session(engine) as session, session.begin():
        task = note.using(session=session)
        for options in mistakes:
            with pytest.raises(ValueError, match=r"expected|limit"):
                app.enqueue_many([task.job("its sibling is invalid"), task.using(**options).job("invalid")])
        task.enqueue("valid")
    assert committed(url) == ["valid"]


def test_a_delay_means_the_same_as_on_the_server(scheduled_db):
    for delay in ("90 minutes", "1 hour and 30 min", "1w", "P1W", "pt1.5h", "1 day, 6:00:00", "01:30:00", "250 ms"):
        job = App().request("POST", "/jobs", {"queue": "shop", "handler": "note", "delay": delay})
        on_server = datetime.fromisoformat(job["next_due"]) - scheduled_db.now
        assert delay_seconds("delay", delay) == on_server.total_seconds()


def test_a_wrong_setup_names_its_remedy(app, note, engine, url):
    with pytest.raises(ScheduledDbError, match="is sqlite; outbox=True needs PostgreSQL"):
        note.using(session=Session(create_engine("sqlite://"))).enqueue("a")
    for change in (lambda: app.jobs.put("a", note.job("a")), lambda: app.jobs.cancel("a"), note.handle("a").cancel):
        with pytest.raises(ScheduledDbError, match="needs a session"):
            change()
    query(url, "DROP SCHEMA public CASCADE")
    with Session(engine) as session, pytest.raises(ScheduledDbError, match="relay schema"):
        note.using(session=session).enqueue("a")


def test_old_and_rejected_rows_are_reported_once_a_minute(app, note, engine, url, caplog):
    def errors_after(change):
        query(url, f"UPDATE scheduled_db_outbox SET {change}")
        table._next_relay_checks.clear()
        caplog.clear()
        with Session(engine) as session, session.begin():
            for job_id in "ab":
                app.jobs.put(job_id, note.using(session=session).job("a"))
        return [each.message for each in caplog.records if each.levelname == "ERROR"]

    assert errors_after("written = 0") == []
    [rejected] = errors_after("written = 0, problem = 'refused'")
    assert 'the job "a": refused' in rejected
    query(url, "DELETE FROM scheduled_db_outbox WHERE problem = 'refused'")
    [old] = errors_after("written = written - 301000")
    assert "unsent job for 5 minutes" in old


def test_the_relay_sends_what_a_session_has_committed(app, note, engine, url, scheduled_db_url):
    hostile = "'); -- :value %s $1 \\u0000 \0 \udc80 \N{SNOWMAN}"
    past = {"timestamp": TestNode(scheduled_db_url).now}
    with Session(engine) as session, session.begin():
        task = note.using(session=session)
        first = task.using(**past).enqueue(hostile)
        second = task.using(after=[first]).enqueue("second")
        rejected = task.using(after=["missing"]).enqueue("rejected")
        task.using(id="cancelled").enqueue("cancelled").cancel()
        for version in "12":
            task.using(id="repeated", delay="1 hour").enqueue("repeated")
            task.using(unique_key="key", delay=0.5).enqueue("unique")
            app.jobs.put("debounced", task.using(delay="1h", max_delay="2h").job(f"debounced {version}"))
            app.jobs.put("recurring", task.using(cron_expression="0 0 1 1 *").job(f"recurring {version}"))
    for handle in (first, task.handle(first.id), note.handle(first.id)):
        with pytest.raises(WaitTimeoutError, match="outbox"):
            handle.result(0)
    assert relay_once(url, scheduled_db_url) != 0
    assert committed(url) == ["rejected"]
    stored = sorted(job["payload"]["text"] for job in app.jobs.list() if job["status"] != "cancelled")
    assert stored == [hostile, "debounced 2", "recurring 2", "repeated", "second", "unique"]
    for handle in (rejected, task.handle(rejected.id)):
        with pytest.raises(ScheduledDbError, match=r"rejected after its commit.*missing"):
            handle.result()
    assert app.jobs.send_event("repeated", "approved")
    with app.worker():
        assert note.handle(first.id).result(PATIENCE) == hostile
        assert second.result(PATIENCE) == "second"
    with session.begin():
        replaced = app.jobs.put(first.id, task.job("replaced"))
    with pytest.raises(WaitTimeoutError, match="outbox"):
        replaced.result(0)


def test_the_fixture_bypasses_the_table_but_keeps_the_rules(app, note, scheduled_db):
    scheduled_db.apps = [app]
    session = Session(create_engine("sqlite://"))
    task = note.using(session=session)
    task.enqueue("rolled back")
    session.rollback()
    kept, cancelled = task.enqueue("kept"), task.enqueue("cancelled")
    cancelled.cancel()
    app.jobs.cancel("missing", session=session)
    session.commit()
    app.jobs.cancel(kept.id, session=session)
    session.rollback()
    assert kept.result() == "kept"
    assert sorted(job["status"] for job in app.jobs.list()) == ["cancelled", "completed"]

    def enqueue_unique():
        with session.begin():
            return task.using(unique_key="key").enqueue("unique")

    flow = app.task(name="flow")(lambda: current_job().step("enqueue", enqueue_unique).cancel())
    for refused in (enqueue_unique().result, enqueue_unique().cancel, flow.enqueue().result):
        with pytest.raises(ScheduledDbError, match="another job may hold the key"):
            refused()
