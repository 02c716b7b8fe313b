import json
import logging
import signal
import threading
from contextvars import ContextVar

import pytest
from support import PATIENCE, until

from scheduled_db import JobFailure, _logs, current_job
from scheduled_db._clock import monotonic
from scheduled_db._worker.child import Child


@pytest.fixture
def monitor(app, scheduled_db, start_worker, tmp_path):
    """Run jobs of `monitored`, given by their IDs, and return Sentry's events once the worker has ended."""

    def monitor(flags, jobs, is_done=None, end=signal.SIGTERM):
        for job_id, (handler, fields) in jobs.items():
            job = {"id": job_id, "queue": "monitored", "handler": f"monitored.{handler}", "delay": "0s"}
            app.request("POST", "/jobs", job | {"retry": {"max_attempts": 1}} | fields)
        (tmp_path / "events").touch()
        worker = start_worker(scheduled_db.url, f"monitored:app --processes 1 --stop-timeout 200ms {flags}")
        until(is_done or (lambda: all(app.jobs.get(each)["status"] == "failed" for each in jobs)))
        worker.send_signal(end)
        worker.wait(PATIENCE)
        return [json.loads(line) for line in (tmp_path / "events").read_text().split("\n")[:-1]]

    return monitor


def test_each_failure_and_crash_reaches_sentry_with_only_its_own_context(monitor):
    handlers = {"c": "fail", "d": "afail", "e": "fail", "f": "afail"}
    failing = {name: (handler, {"payload": {"tag": name}}) for name, handler in handlers.items()}
    events = monitor("--preload", dict.fromkeys("ab", ("crash", {"priority": 9})) | failing)
    events.sort(key=lambda each: each["extra"]["job_id"])
    assert [each["extra"]["job_id"] for each in events] == list("abcdef")
    assert all("SIGKILL" in each["logentry"]["formatted"] and not each.get("user") for each in events[:2])
    for name, event in zip(handlers, events[2:], strict=True):
        assert (event["user"], event["tags"]) == ({"id": name}, {"service": "shop", name: "set"})
        assert event["exception"]["values"][0]["value"] == "2.67 eu"
    assert len({each["contexts"]["trace"]["trace_id"] for each in events}) == 6


def test_a_timeout_reaches_sentry_with_the_context_and_stack_of_its_handler(monitor, tmp_path):
    def is_done():
        text = (tmp_path / "events").read_text()
        return all(each in text for each in ("wait timed out", "hang timed out", "hang ignored")) and text[-1] == "\n"

    timed = {each: (each, {"work_timeout": "1s"}) for each in ("hang", "wait")}
    # The healthy job keeps the process alive, however long it takes to log.
    events = monitor("--concurrency 3", {"healthy": ("wait", {})} | timed, is_done, signal.SIGKILL)
    for name in ("hang", "wait"):
        event = next(each for each in events if each["extra"]["job_id"] == name)
        assert event["user"] == {"id": name}
        assert event["exception"]["values"][0]["stacktrace"]["frames"][0]["function"] == name


def test_a_kill_waits_for_its_own_record_although_an_older_one_is_unconfirmed():
    child = Child.__new__(Child)
    child.unlogged = {1: monotonic() - 2 * PATIENCE}
    assert not child.has_recent_incident(PATIENCE)
    child.unlogged[2] = monotonic()
    assert child.has_recent_incident(PATIENCE)


def test_the_kill_of_the_last_process_reaches_sentry_during_a_shutdown(monitor, tmp_path):
    [event] = monitor("--preload --shutdown-timeout 0s", {"a": ("hold_gil", {})}, (tmp_path / "started").exists)
    assert event["extra"]["job_id"] == "a"
    assert "will be killed" in event["logentry"]["formatted"]


def test_an_embedded_worker_logs_an_abandoned_handler_in_its_context(app, caplog):
    user, seen, started, released = ContextVar("user"), [], threading.Event(), threading.Event()

    @app.task
    def stuck():
        user.set("ann")
        started.set()
        released.wait()

    stuck.enqueue()
    with caplog.filtering(lambda record: seen.append((record.levelno, user.get(None)))):
        with app.worker(shutdown_timeout=0, stop_timeout=0):
            started.wait(PATIENCE)
        released.set()
        until(lambda: (logging.ERROR, "ann") in seen)


def test_a_requested_retry_is_an_error_only_in_the_last_attempt(app, scheduled_db, caplog):
    @app.task(retry={"max_attempts": 2})
    def poll():
        raise JobFailure(f"not ready in attempt {current_job().attempt}", retry_after="1m")

    poll.enqueue()
    scheduled_db.advance("1h")
    until(_logs.flush)
    assert [each.attempt for each in caplog.records if each.levelno == logging.ERROR] == [2]


def test_deleting_a_running_job_is_no_error(app, scheduled_db, caplog):
    @app.task
    def work():
        app.jobs.delete(current_job().id)
        current_job().save_checkpoint(1)

    caplog.set_level(logging.INFO)
    work.enqueue()
    scheduled_db.advance()
    until(_logs.flush)
    assert [each.levelname for each in caplog.records] == ["INFO"]
