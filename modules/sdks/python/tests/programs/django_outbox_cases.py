"""Run in their own process by test_outbox.py, because Django's setup is global."""

import os
from contextlib import contextmanager

import pytest
from asgiref.sync import async_to_sync
from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db.transaction import atomic, set_rollback
from outbox_support import committed, query

from scheduled_db import ScheduledDbError, WaitTimeoutError
from scheduled_db.django import app

pytestmark = pytest.mark.django_db(transaction=True, databases="__all__")
DEFAULT, OTHER = (f"{os.environ['POSTGRES_SERVER']}/test_{name}" for name in ("default", "other"))


@app.task
def note(text: str) -> str:
    return text


@pytest.fixture(autouse=True)
def empty_tables():
    for url in (DEFAULT, OTHER):
        query(url, "DELETE FROM scheduled_db_outbox")


@contextmanager
def rolled_back(database="default"):
    with atomic(database):
        yield
        set_rollback(True, database)


def test_rows_follow_the_transaction(caplog):
    with atomic():
        handle, _ = app.enqueue_many([note.job("a"), note.job("%s :value '\0")])
        with rolled_back():
            note.enqueue("undone")
            handle.cancel()
        assert committed(DEFAULT) == []
        with pytest.raises(ScheduledDbError, match="hasn't committed"):
            handle.result()
    app.jobs.put("own", note.job("outside"))
    app.jobs.cancel("own")
    assert committed(DEFAULT) == ["a", "%s :value '\0", "outside", "cancel own"]
    assert not caplog.text


def test_coroutines_write_rows():
    async def view():
        handle = note.using(id="a").enqueue("blocking")
        with pytest.raises(WaitTimeoutError, match="still in the outbox"):
            await handle.aresult(0)
        await note.aenqueue("async")
        await handle.acancel()

    async_to_sync(view)()
    with rolled_back():
        async_to_sync(note.aenqueue)("undone")
    assert committed(DEFAULT) == ["blocking", "async", "cancel a"]


def test_a_row_goes_to_the_database_that_commits_last():
    with atomic("other"):
        with atomic():
            handle = note.using(id="a").enqueue("kept")
            for database in ("default", "other"):
                with rolled_back(database):
                    note.enqueue("savepoint")
        with rolled_back():
            note.enqueue("inner")
        assert committed(OTHER) == []
    with rolled_back("other"), atomic():
        note.enqueue("outer")
    with atomic(), pytest.raises(WaitTimeoutError, match="still in the outbox"):
        note.handle("a").result(0)
    handle.cancel()
    assert (committed(DEFAULT), committed(OTHER)) == ([], ["kept", "cancel a"])


def test_a_database_without_an_outbox_holds_a_row_back_until_its_commit():
    for block in (atomic, rolled_back):
        with block("legacy"):
            note.enqueue(block.__name__)
    assert committed(DEFAULT) == ["atomic"]


def test_another_database_is_refused_at_startup(settings):
    settings.DATABASE_ROUTERS = []
    with pytest.raises(ImproperlyConfigured, match='"legacy" is SQLite'):
        apps.get_app_config("scheduled_db").ready()


@pytest.mark.django_db(databases="__all__")
def test_the_fixture_bypasses_the_table(scheduled_db):
    with atomic():
        kept, cancelled = note.enqueue("kept"), note.enqueue("cancelled")
        cancelled.cancel()
    with rolled_back():
        kept.cancel()
    assert kept.result() == "kept"
    assert app.jobs.get(cancelled.id)["status"] == "cancelled"
