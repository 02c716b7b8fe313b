"""The backend for django.tasks. See django_cases.py."""

import sys
from datetime import timedelta

import pytest

from scheduled_db import ResultTooLargeError
from scheduled_db.django import app

tasks = pytest.importorskip("django.tasks")


@tasks.task
def divide(a, b):
    return a / b


@tasks.task(backend="retrying", takes_context=True)
async def second_attempt(context):
    return 1 // (context.attempt - 1)


def test_a_deferred_task_has_a_result(scheduled_db):
    result = divide.using(run_after=scheduled_db.now + timedelta(days=1), queue_name="slow").enqueue(6, b=3)
    scheduled_db.advance("23h")
    assert divide.get_result(result.id).status == "READY"
    scheduled_db.advance("1h")
    result.refresh()
    assert (result.return_value, result.attempts, result.finished_at) == (2, 1, scheduled_db.now)


def total(a, b):
    return a + b


total_task = tasks.task(total)


def test_a_task_need_not_have_the_name_of_its_function(scheduled_db):
    result = total_task.enqueue(1, 2)
    scheduled_db.advance()
    result.refresh()
    assert result.return_value == 3


def test_an_exception_is_final_unless_the_backend_retries(scheduled_db):
    failed, retried = divide.enqueue(1, 0), second_attempt.enqueue()
    scheduled_db.advance("1h", raise_errors=False)
    failed.refresh()
    retried.refresh()
    assert (failed.status, [each.exception_class for each in failed.errors]) == ("FAILED", [ZeroDivisionError])
    assert (retried.return_value, retried.attempts) == (1, 2)


def test_priorities_keep_their_order(scheduled_db):
    results = [divide.using(priority=each).enqueue(1, 1) for each in (-100, -1, 0, 1, 100)]
    assert [app.jobs.get(each.id).get("priority", 5) for each in results] == [0, 4, 5, 6, 9]


def test_a_job_cannot_name_code(scheduled_db):
    job = app.jobs.create(
        {"queue": "default", "handler": "os.getpid", "delay": "0s", "payload": {"args": [], "kwargs": {}}}
    )
    scheduled_db.advance()
    assert app.jobs.get(job.id)["status"] != "completed"
    for result_id in (job.id, "missing", ""):
        with pytest.raises(tasks.exceptions.TaskResultDoesNotExist):
            divide.get_result(result_id)


@tasks.task
def leave():
    sys.exit(3)


@tasks.task
async def leave_a_coroutine():
    sys.exit(3)


@tasks.task(takes_context=True, priority=7)
def own_options(context):
    task = context.task_result.task
    return [task.priority, task.queue_name, task.backend]


@tasks.task
def repeat(items, count):
    return items * count


@tasks.task(backend="retrying")
def unstorable():
    return object()


def finished(scheduled_db, result):
    scheduled_db.advance("1d", raise_errors=False)
    result.refresh()
    return result


@pytest.mark.parametrize("task", [leave, leave_a_coroutine])
def test_system_exit_is_a_failure_like_any_other(scheduled_db, task):
    result = finished(scheduled_db, task.enqueue())
    assert (result.status, [each.exception_class for each in result.errors]) == ("FAILED", [SystemExit])


def test_a_traceback_and_djangos_log_end_with_the_exception_of_the_task(scheduled_db, caplog):
    [error] = finished(scheduled_db, divide.enqueue(1, 0)).errors
    assert error.traceback.endswith("ZeroDivisionError: division by zero\n")
    logged = [each.exc_info[0] for each in caplog.records if each.name == "django.tasks" and each.exc_info]
    assert logged == [ZeroDivisionError]


def test_a_result_has_the_options_of_its_call(scheduled_db):
    later = scheduled_db.now + timedelta(hours=1, microseconds=1)
    for options, seen in [
        ({}, [7, "default", "default"]),
        ({"priority": 0, "backend": "retrying"}, [0, "default", "retrying"]),
        ({"priority": -33, "queue_name": "slow", "run_after": later}, [-40, "slow", "default"]),
    ]:
        task = own_options.using(**options)
        result = own_options.get_result(finished(scheduled_db, task.enqueue()).id)
        assert (result.task, result.backend, result.return_value) == (task, task.backend, seen)


def test_only_reading_a_large_result_raises(scheduled_db):
    result = finished(scheduled_db, repeat.enqueue("x", 70_000))
    assert result.status == "SUCCESSFUL"
    with pytest.raises(ResultTooLargeError):
        _ = result.return_value


def test_the_backend_of_the_call_decides_about_retries(scheduled_db):
    assert finished(scheduled_db, divide.using(backend="retrying").enqueue(1, 0)).attempts == 3
    assert finished(scheduled_db, second_attempt.using(backend="default").enqueue()).status == "FAILED"


def test_an_invalid_result_does_not_repeat_the_work(scheduled_db):
    result = finished(scheduled_db, unstorable.enqueue())
    assert (result.status, [each.exception_class for each in result.errors]) == ("FAILED", [TypeError])


def test_keys_arrive_as_django_normalizes_them(scheduled_db):
    result = repeat.get_result(finished(scheduled_db, repeat.enqueue([{1: b"a"}], 1)).id)
    assert result.args[0] == result.return_value == [{1: "a"}]
