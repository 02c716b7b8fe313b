"""Run in their own process by test_outbox.py, because Django's setup is global."""

import os
import re
from contextlib import contextmanager
from unittest.mock import Mock

import pytest
from asgiref.sync import async_to_sync
from django.apps import apps
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.db import DataError, connections, transaction
from django.db.transaction import atomic, set_rollback
from django.tasks import task
from django.tasks.exceptions import TaskResultDoesNotExist
from outbox_support import committed, query, relay_once
from support import PATIENCE, SOURCES, until

from scheduled_db import App, JobFailedError, ScheduledDbError, WaitTimeoutError, current_job
from scheduled_db.django import app
from scheduled_db.testing import TestNode

pytestmark = pytest.mark.django_db(transaction=True, databases="__all__")
DEFAULT, OTHER = (f"{os.environ['POSTGRES_SERVER']}/test_{name}" for name in ("default", "other"))


@app.task
def note(text: str) -> str:
    return text


@task
def add(a, b):
    return a + b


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


def test_a_django_task_has_a_result_before_and_after_the_relay(scheduled_db_url):
    TestNode(scheduled_db_url).reset()
    with rolled_back():
        undone = add.enqueue(0, 0)
    with atomic():
        result, handle = add.enqueue(1, 2), note.enqueue("sent")
    rejected = async_to_sync(add.aenqueue)(3, 4)
    query(DEFAULT, f"UPDATE scheduled_db_outbox SET problem = 'refused' WHERE job_id = '{rejected.id}'")
    for missing in (undone.id, "\0", 7):
        with pytest.raises(TaskResultDoesNotExist):
            add.get_result(missing)
    rejected.refresh()
    assert (rejected.status, rejected.errors[0].traceback) == ("FAILED", "refused")
    pending = add.get_result(result.id)
    assert (pending.status, pending.args) == ("READY", [1, 2])
    relay_once(DEFAULT, scheduled_db_url)
    app.request("POST", "/test/clock", {"advance": "10m"})
    with app.worker():
        assert handle.result(PATIENCE) == "sent"
        until(lambda: result.refresh() or result.is_finished)
    assert result.return_value == 3


def test_an_invalid_option_raises_and_leaves_the_transaction_usable():
    with atomic():
        for options in ({"labels": {"customer": 42}}, {"concurrency_key": ""}):
            with pytest.raises(ValueError, match=next(iter(options))):
                note.using(**options).enqueue("lost")
        note.enqueue("kept")
    assert committed(DEFAULT) == ["kept"]


def test_the_database_check_reports_rejected_rows():
    def warnings():
        return checks.run_checks(tags=[checks.Tags.database], databases=list(connections))

    note.using(id="refund-4").enqueue("a")
    assert warnings() == []
    query(DEFAULT, "UPDATE scheduled_db_outbox SET problem = 'the ID is taken'")
    [warning] = warnings()
    assert 'the job "refund-4": the ID is taken' in warning.msg


@pytest.mark.django_db(databases="__all__")
def test_the_approval_recipe_ends_after_one_late_answer(scheduled_db):
    guide = (SOURCES.parents[3] / "docs/sdks/python-django.md").read_text()
    [recipe] = [each for each in re.findall(r"```python\n(.*?)```", guide, re.DOTALL) if "def send_approval" in each]
    names = {"app": app, "transaction": transaction, "__name__": "recipe"}
    exec(recipe, names)

    @app.task
    def review() -> str:
        try:
            approved = current_job().wait_for_event("approval", bool, timeout="1d")
        except TimeoutError:
            return "expired"
        return "approved" if approved else "declined"

    in_time, late = review.enqueue(), review.enqueue()
    names["send_approval"].enqueue(in_time.id).result()
    assert in_time.result() == "approved"
    scheduled_db.advance("2d")
    answer = names["send_approval"].enqueue(late.id)
    scheduled_db.advance("4d", raise_errors=False)
    with pytest.raises(JobFailedError, match="timed out"):
        answer.result()
    [execution] = app.executions.list(job=answer.id)
    assert len(app.executions.get(execution["execution_id"])["attempts"]) == 1


def test_the_guide_writes_a_job_a_replacement_and_a_cancellation():
    guide = (SOURCES.parents[3] / "docs/sdks/relay.md").read_text()
    examples = "".join(re.findall(r"```python\n(.*?)```", guide, re.DOTALL))
    exec(examples, {"app": app, "transaction": transaction, "Order": Mock(), "__name__": "guide"})
    rows = query(DEFAULT, "SELECT operation, job_id = 'remind-7' FROM scheduled_db_outbox ORDER BY id")
    assert rows == [("create", False), ("replace", True), ("cancel", True)]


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


@pytest.mark.parametrize(("outbox", "failing"), [(False, "default"), (False, "other"), (True, "other")])
def test_a_commit_after_a_failed_statement_drops_its_jobs(scheduled_db_url, caplog, outbox, failing):
    TestNode(scheduled_db_url).reset()
    own = App("aborts", url=scheduled_db_url, outbox=outbox)
    note = own.task(name="note")(lambda text: None)
    with atomic(), atomic("other"):
        note.using(id="aborted").enqueue("aborted")
        with pytest.raises(DataError):
            connections[failing].cursor().execute("SELECT 1/0")
    with atomic(), atomic("other"):
        note.using(id="savepoint").enqueue("savepoint")
        with pytest.raises(DataError), atomic(failing):
            connections[failing].cursor().execute("SELECT 1/0")
    assert committed(DEFAULT) + [job["id"] for job in own.jobs.list()] == ["savepoint"]
    [error] = [each.message for each in caplog.records if each.levelname == "ERROR"]
    assert "aborted (note)" in error
