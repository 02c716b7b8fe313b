import asyncio
import json
import signal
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
        self.waits = []
        self.ahead = []
        self.on_release = lambda: None
        self.on_poll = lambda: None
        self.reports = []
        self.held = 0
        self.released = threading.Event()

    def on_response(self, path, body, headers, response):
        if path == "/leases/batch":
            self.reports.append([each["action"] for each in json.loads(body)["reports"]])
            if "release" in self.reports[-1]:
                self.on_release()
                self.released.set()
        elif path.startswith("/queues") and path.endswith("/leases"):
            self.asked.append(int(headers.get("Scheduled-Db-Prefetch", 0)))
            self.waits.append(body["wait"])
            self.on_poll()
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


@pytest.mark.parametrize(("poll_age", "response_age"), [(0.2, 0.2), (0.76, 0)])
def test_an_old_lease_is_released_even_if_its_timer_is_late(poll_age, response_age):
    lease, released = {"token": "old"}, []

    async def take():
        held = HeldLeases(StartForecast(), released.append)
        held.add([lease], time.monotonic() - poll_age, time.monotonic() - response_age)
        return held.take()

    assert (asyncio.run(take()), released) == (None, [lease])


@pytest.mark.parametrize(("options", "leases_ahead"), [({}, True), ({"prefetch": 0}, False)])
def test_a_worker_leases_ahead_unless_that_is_turned_off(app, backlog, options, leases_ahead):
    backlog.worker()
    with app.worker(concurrency=1, **options):
        until(lambda: len(backlog.attempts) == JOBS)
    assert any(backlog.ahead) == leases_ahead


def test_only_a_poll_that_waits_briefly_leases_ahead(backlog):
    with backlog.worker():
        until(lambda: len(backlog.attempts) == JOBS and backlog.waits[-1] == "4s")
    # A shutdown repeats the open poll without a wait.
    assert {wait for wait, asked in zip(backlog.waits, backlog.asked, strict=True) if asked} - {"0s"} == {"0.5s"}


def test_the_leases_of_a_slow_poll_are_released_before_the_next_poll(backlog):
    polls_during_release = []

    def delay_response():
        if backlog.asked[-1] and not any(backlog.ahead):
            time.sleep(0.76)

    def delay_release():
        polls = len(backlog.asked)
        time.sleep(0.1)
        polls_during_release.append(len(backlog.asked) - polls)

    backlog.on_poll, backlog.on_release = delay_response, delay_release
    with backlog.worker():
        until(lambda: len(backlog.attempts) == JOBS)
    assert (backlog.batches("release")[0], polls_during_release[0]) == (backlog.held, 0)
    assert backlog.attempts == [1] * JOBS
    assert len(list(filter(None, backlog.ahead))) > 1


def test_a_held_lease_does_not_start_after_the_event_loop_was_blocked(app, backlog):
    started = []

    @app.task
    async def run():
        started.append((current_job().id, current_job().fence))
        if not backlog.held and any(backlog.ahead):
            backlog.held = len(started)
            # This runs after the handler has ended, while the dispatcher's thread hands over the next lease.
            asyncio.get_running_loop().call_soon(time.sleep, 0.11)

    async def work():
        async with app.worker(concurrency=1):
            await asyncio.to_thread(until, lambda: len(started) == JOBS)

    jobs = app.enqueue_many(run.job() for _ in range(JOBS))
    asyncio.run(work())
    fences = [fence for _, fence in started]
    assert fences.count(fences[backlog.held - 1]) == 1
    assert sorted(job_id for job_id, _ in started) == sorted(job.id for job in jobs)


def test_queues_share_requests_and_the_clock_waits_for_held_leases(backlog, scheduled_db):
    with backlog.worker(queues="ab"):
        scheduled_db.advance("1h")
        assert backlog.attempts == [1] * JOBS
    assert backlog.asked[:3] == [0, 0, 0]
    assert 0 < max(backlog.asked) <= PREFETCH
    assert max(backlog.batches("complete")) > 1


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
    start_worker(scheduled_db.url, "unruly:app --processes 1 --preload --max-jobs-per-process 50")
    file = tmp_path / "attempts"
    until(lambda: file.exists() and len(file.read_text().splitlines()) == JOBS)
    attempts, fences = zip(*map(str.split, file.read_text().splitlines()), strict=True)
    assert set(attempts) == {"1"}
    assert len(set(fences)) < JOBS  # The leases of one poll share a fence.


def test_a_frozen_supervisor_starts_none_of_its_held_leases(app, scheduled_db, start_worker, tmp_path):
    unruly.app.enqueue_many(unruly.freeze_supervisor.job() for _ in range(JOBS))
    worker = start_worker(scheduled_db.url, "unruly:app --processes 1")
    until((tmp_path / "frozen").exists)
    time.sleep(0.11)
    worker.send_signal(signal.SIGCONT)
    file = tmp_path / "attempts"
    until(lambda: len(file.read_text().splitlines()) == JOBS)
    attempts, fences = zip(*map(str.split, file.read_text().splitlines()), strict=True)
    assert (set(attempts), fences.count((tmp_path / "frozen").read_text())) == ({"1"}, 2)
