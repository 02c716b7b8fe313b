import asyncio
import json
import threading
import time

import pytest
import unruly
from support import PATIENCE, until

from scheduled_db import JobFailure, current_job
from scheduled_db._transport import Transport
from scheduled_db._worker.prefetch import HeldLeases, StartForecast

JOBS = 80
PREFETCH = 8


class Backlog:
    """Runs quick jobs, and records the worker's requests."""

    def __init__(self, app):
        self.app = app
        self.attempts = []
        self.asked = []
        self.ahead = []
        self.reports = []
        self.held = 0
        self.released = threading.Event()

    def on_response(self, path, body, headers, response):
        if path == "/leases/batch":
            self.reports.append([each["action"] for each in json.loads(body)["reports"]])
            if "release" in self.reports[-1]:
                self.released.set()
        elif path.startswith("/queues") and path.endswith("/leases"):
            self.asked.append(int(headers.get("Scheduled-Db-Prefetch", 0)))
            self.ahead.append([each["job_id"] for each in response["leases"][body["max"] :]])

    def batches(self, action):
        return [each.count(action) for each in self.reports if action in each]

    def worker(self, while_holding=lambda: None, queues=("a",)):
        """Return a worker with one slot. `while_holding` runs in the first handler behind which leases wait."""

        def run():
            self.attempts.append(current_job().attempt)
            if not self.held and any(self.ahead):
                self.held = max(map(len, self.ahead))
                while_holding()

        for queue in queues:
            task = self.app.task(name=queue, queue=queue)(run)
            self.app.enqueue_many(task.job() for _ in range(JOBS // len(queues)))
        return self.app.worker(concurrency=1, prefetch=PREFETCH)


@pytest.fixture
def backlog(app, monkeypatch):
    backlog, send = Backlog(app), Transport.send

    def record(self, method, path, body=None, **options):
        response = send(self, method, path, body, **options)
        backlog.on_response(path, body, options.get("headers") or {}, response)
        return response

    monkeypatch.setattr(Transport, "send", record)
    return backlog


@pytest.mark.parametrize("value", [-1, 101, 1.5, True])
def test_an_invalid_value_is_rejected(value):
    with pytest.raises(ValueError, match=f"prefetch is {value}; expected an integer from 0 to 100"):
        unruly.app.worker(prefetch=value)


def test_the_forecast_needs_quick_handlers_and_waits_for_released_jobs():
    forecast, seconds = StartForecast(), iter(range(1000))

    def after(jobs, duration=0.01):
        for _, now in zip(range(jobs), seconds, strict=False):
            forecast.on_end(now, now + duration)
        return forecast.jobs

    assert [after(2), after(1)] == [0, 7]
    forecast.on_release(30)
    assert [after(29), after(1), after(1, 0.5), after(19), after(1)] == [0, 7, 0, 0, 6]


def test_an_old_lease_is_released_even_if_its_timer_is_late():
    released = []

    async def take():
        held = HeldLeases(StartForecast(), released.append)
        held.add([{"token": "old"}], time.monotonic() - 0.2)
        return held.take()

    assert (asyncio.run(take()), released) == (None, [{"token": "old"}])


def test_queues_share_requests_and_the_clock_waits_for_held_leases(backlog, scheduled_db):
    with backlog.worker(queues="ab"):
        scheduled_db.advance("1h")
        assert backlog.attempts == [1] * JOBS
    assert backlog.asked[:3] == [0, 0, 0]
    assert 0 < max(backlog.asked) <= PREFETCH
    assert max(backlog.batches("complete")) > backlog.held > 0


def test_leases_behind_a_slow_handler_are_released_together_without_an_attempt(backlog):
    with backlog.worker(lambda: backlog.released.wait(PATIENCE)):
        until(lambda: len(backlog.attempts) == JOBS)
    assert (backlog.batches("release")[0], backlog.attempts) == (backlog.held, [1] * JOBS)
    released, *later = filter(None, backlog.ahead)
    assert all(set(released).isdisjoint(each) for each in later)


def test_a_rate_limit_releases_the_held_leases(backlog):
    def fail():
        raise JobFailure("429", rate_limited=True, retry_after="1h")

    with backlog.worker(fail):
        assert backlog.released.wait(PATIENCE)
    assert backlog.batches("release") == [backlog.held]


def test_a_shutdown_releases_the_held_leases(app, backlog):
    def stop():
        worker._runner.begin_shutdown(PATIENCE)
        backlog.released.wait(PATIENCE)

    worker = backlog.worker(stop)
    with worker:
        until(lambda: backlog.held)
    assert (backlog.batches("release"), app.request("GET", "/leases")["leases"]) == ([backlog.held], [])


def test_a_supervisor_leases_ahead_while_it_replaces_processes(app, scheduled_db, start_worker, tmp_path):
    unruly.app.enqueue_many(unruly.note_attempt.job() for _ in range(JOBS))
    start_worker(scheduled_db.url, "unruly:app --processes 1 --preload --prefetch 100 --max-jobs-per-process 50")
    file = tmp_path / "attempts"
    until(lambda: file.exists() and len(file.read_text().splitlines()) == JOBS)
    attempts, fences = zip(*map(str.split, file.read_text().splitlines()), strict=True)
    assert set(attempts) == {"1"}
    assert len(set(fences)) < JOBS  # The leases of one poll share a fence.
