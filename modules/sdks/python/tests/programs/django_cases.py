"""Run in their own process by test_frameworks.py, because Django's setup is global."""

from contextlib import suppress
from functools import partial

import pytest
from django.contrib.auth.models import Group
from django.db import transaction
from django.utils.translation import gettext_lazy
from support import until

from scheduled_db import ApiError, JobFailure, ScheduledDbError, _logs, current_job
from scheduled_db.django import app


@pytest.fixture(autouse=True)
def patient_dry_runs(monkeypatch):
    """A dry run that times out would also turn off those of the following tests."""
    monkeypatch.setattr("scheduled_db._dry_runs._TIMEOUT_SECONDS", 120)


@app.task
def count(name: str) -> int:
    return Group.objects.filter(name=name).count()


@app.task
async def acount() -> int:
    return await Group.objects.acount()


@app.task
def follow_up() -> str:
    with transaction.atomic():
        return count.using(delay="1h").enqueue("later").id


@app.task
def step_in_transaction() -> None:
    with transaction.atomic():
        current_job().step("add", print)


@app.task
def tries_with_transactions() -> list[str]:
    @transaction.atomic
    def add() -> None:
        Group.objects.create(name=f"try {len(tries)}")
        tries.append(None)
        if len(tries) < 3:
            raise ConnectionError

    current_job().try_step("add", add)
    return [group.name for group in Group.objects.all()]


@app.task
def call_in_transaction(is_wait: bool) -> None:
    with transaction.atomic():
        current_job().wait_for_any("add", ["paid"], timeout=1) if is_wait else current_job().try_step("add", print)


@app.task
def branches() -> list[int]:
    @transaction.atomic
    def add(name: str) -> None:
        Group.objects.create(name=name)

    def branch(name: str) -> int:
        current_job().step(name, add, name)
        current_job().sleep(f"after {name}", "1h")
        return Group.objects.count()

    return current_job().all(partial(branch, name) for name in "ab")


tries = []


def names():
    return [job["payload"]["name"] for job in app.jobs.list()]


def test_handlers_see_the_transaction_of_the_test(scheduled_db, db):
    with transaction.atomic():
        Group.objects.create(name="staff")
        handle = count.enqueue("staff")
    with suppress(KeyError), transaction.atomic():
        count.enqueue("rolled back")
        raise KeyError
    assert names() == ["staff"]
    assert handle.result() == 1
    assert acount.enqueue().result() == 1


def test_jobs_from_the_transaction_of_a_handler_join_the_advance(scheduled_db, db):
    handle = follow_up.enqueue()
    scheduled_db.advance("2h")
    assert app.jobs.get(handle.result())["status"] == "completed"


def test_a_step_inside_atomic_fails(scheduled_db, db):
    with pytest.raises(JobFailure, match='"add" is inside atomic'):
        step_in_transaction.enqueue().result()
    for is_wait in (False, True):
        with pytest.raises(JobFailure, match='"add" is inside atomic'):
            call_in_transaction.enqueue(is_wait).result()


def test_branches_share_the_transaction_of_the_test(scheduled_db, db):
    Group.objects.create(name="staff")
    handle = branches.enqueue()
    scheduled_db.advance("1h")
    assert handle.result() == [3, 3]


def test_a_failed_try_rolls_back_its_own_transaction(scheduled_db, db):
    handle = tries_with_transactions.enqueue()
    scheduled_db.advance("1m")
    assert handle.result() == ["try 2"]


@pytest.mark.django_db(transaction=True, databases="__all__")
def test_jobs_wait_for_the_commits_of_all_databases(scheduled_db):
    with transaction.atomic(using="other"):
        with transaction.atomic():
            handle = count.enqueue("kept")
            for database in ("default", "other"):
                with suppress(KeyError), transaction.atomic(using=database):
                    app.jobs.put(database, count.job("savepoint"))
                    raise KeyError
        assert names() == []
        with pytest.raises(ScheduledDbError, match="hasn't committed"):
            handle.result()
    assert names() == ["kept"]


@pytest.mark.django_db(transaction=True)
def test_a_failing_hook_of_the_application_drops_no_job(scheduled_db):
    def commit():
        with transaction.atomic():
            count.enqueue("before")
            transaction.on_commit(lambda: 1 / 0)
            count.enqueue("after")

    with pytest.raises(ZeroDivisionError):
        commit()
    assert sorted(names()) == ["after", "before"]


@pytest.mark.django_db(transaction=True, databases="__all__")
@pytest.mark.parametrize("database", ["default", "other"])
def test_a_manual_rollback_to_a_savepoint_drops_only_later_jobs(scheduled_db, database):
    with transaction.atomic(database):
        first = transaction.savepoint(database)
        count.enqueue("dropped first")
        transaction.savepoint_rollback(first, database)
        count.enqueue("before")
        second = transaction.savepoint(database)
        with transaction.atomic(database):
            count.enqueue("dropped second")
        transaction.savepoint_rollback(second, database)
        count.enqueue("after")
    assert sorted(names()) == ["after", "before"]


@pytest.fixture
def manual_transactions(transactional_db):
    transaction.set_autocommit(False)
    yield
    transaction.rollback()
    transaction.set_autocommit(True)


def test_without_autocommit_jobs_in_atomic_follow_the_manual_commit(scheduled_db, manual_transactions):
    for name, end in (("committed", transaction.commit), ("rolled back", transaction.rollback)):
        with transaction.atomic():
            count.enqueue(name)
        assert name not in names()
        end()
    assert names() == ["committed"]


def test_a_job_that_bypasses_a_manual_transaction_warns(scheduled_db, manual_transactions, caplog):
    _logs.warn_once.cache_clear()
    count.enqueue("no transaction")
    until(_logs.flush)
    assert "autocommit is off" not in caplog.text
    Group.objects.create(name="staff")
    transaction.savepoint()  # SQLite's driver begins no transaction by itself.
    count.enqueue("bypassed")
    until(_logs.flush)
    assert "autocommit is off" in caplog.text


@pytest.mark.django_db(transaction=True)
def test_a_job_that_is_rejected_after_the_commit_is_logged_and_stops_no_other(scheduled_db, caplog):
    with transaction.atomic():
        rejected = count.using(after=["missing"]).enqueue("rejected")
        count.enqueue("kept")
    assert names() == ["kept"]
    assert f"sending its job {rejected.id}" in caplog.text


def test_an_invalid_option_fails_before_the_commit(scheduled_db, db):
    valid = {"labels": {"user": "1"}, "delay": "5m", "unique_key": "k", "retry": {"max_attempts": 1}}
    invalid = {"labels": {"user": [1]}, "delay": "5 minuts", "unique_key": "k" * 600, "retry": {"max_attempts": 0}}
    with transaction.atomic():
        count.using(**valid).enqueue("valid")
        for name, value in invalid.items():
            with pytest.raises(ApiError, match=name):
                count.using(**valid | {name: value}).enqueue("invalid")
    assert names() == ["valid"]


def test_a_job_can_follow_another_of_its_transaction(scheduled_db, db):
    with transaction.atomic():
        second = count.using(after=[count.enqueue("first")]).enqueue(gettext_lazy("second"))
    assert second.result() == 0
    assert sorted(names()) == ["first", "second"]


def test_an_event_inside_atomic_warns_once_and_is_sent(scheduled_db, db, caplog):
    handle = count.enqueue("waiting")
    handle.send_event("outside")
    until(_logs.flush)
    assert not caplog.text
    with transaction.atomic():
        assert [handle.send_event("approved") for _ in "12"] == [True, False]
    until(_logs.flush)
    assert caplog.text.count("event was sent inside a transaction") == 1
