import asyncio
import logging
import threading
import time
from contextlib import asynccontextmanager, contextmanager
from contextvars import ContextVar
from datetime import date, datetime, timedelta
from decimal import Decimal

import pytest
from support import PATIENCE, execution_of

from scheduled_db import BatchError, JobFailedError, JobFailure, ResultTooLargeError, WaitTimeoutError, current_job


@pytest.fixture
def echo(app):
    return app.task(name="echo")(lambda value: value)


def test_arguments_are_a_json_object_and_handlers_run_on_the_thread_of_the_test(app):
    @app.task
    def total(day: date, *amounts: Decimal, factor: int = 2, **extra: Decimal) -> dict[date, Decimal]:
        assert threading.current_thread() is threading.main_thread()
        return {day: sum([*amounts, *extra.values()]) * factor}

    handle = total.enqueue(date(2027, 3, 1), Decimal("0.1"), tip=Decimal("0.2"))
    assert app.jobs.get(handle.id)["payload"] == {"day": "2027-03-01", "amounts": ["0.1"], "tip": "0.2"}
    assert handle.result() == total.handle(handle.id).result() == {date(2027, 3, 1): Decimal("0.6")}


def test_a_failure_is_retried_and_recorded_with_its_log(app, scheduled_db):
    @app.task(retry={"max_attempts": 3})
    def broken():
        logging.getLogger("shop").warning("last: %s", current_job().is_last_attempt)
        raise KeyError("price")

    handle = broken.enqueue()
    with pytest.raises(KeyError):
        scheduled_db.advance("1h")
    with pytest.raises(JobFailedError, match="failed: KeyError: 'price'"):
        handle.result()
    logs = [each["log"] for each in execution_of(app, handle)["attempts"]]
    assert logs == [[f"WARNING shop: last: {each}"] for each in (False, False, True)]


def test_a_rate_limit_holds_the_queue(app, scheduled_db):
    runs = []

    @app.task
    def call(number: int):
        runs.append(number)
        if len(runs) == 1:
            raise JobFailure("quota", rate_limited=True, retry_after="120")

    app.enqueue_many(map(call.job, range(3)))
    scheduled_db.advance("119s")
    assert runs == [0]
    scheduled_db.advance("1m")
    assert sorted(runs) == [0, 0, 1, 2]


def test_a_unique_key_belongs_to_its_task(app, echo):
    other = app.task(name="other")(lambda value: value)
    handles = [task.using(unique_key="7").enqueue(index) for index, task in enumerate([echo, echo, other])]
    assert [(each.duplicate, each.result()) for each in handles] == [(False, 0), (True, 0), (False, 2)]


def test_put_debounces_and_after_passes_results(app, echo, scheduled_db):
    for value in range(3):
        handle = app.jobs.put("digest", echo.using(delay=timedelta(minutes=10)).job(value))
        scheduled_db.advance("9m")
    follower = app.task(name="follow")(lambda: current_job().after[0].result).using(after=[handle]).enqueue()
    with pytest.raises(WaitTimeoutError, match="advance the test clock"):
        follower.result()
    scheduled_db.advance("1m")
    assert follower.result() == 2


def test_the_server_reads_durations_of_any_length(app, echo, scheduled_db):
    for delay in (timedelta(milliseconds=1), timedelta(days=30), timedelta(days=3000, milliseconds=250)):
        job = app.jobs.get(echo.using(delay=delay).enqueue(1).id)
        assert datetime.fromisoformat(job["next_due"]) - scheduled_db.now == delay


def test_a_handle_reports_every_kind_of_end(echo):
    cancelled, large = echo.enqueue(1), echo.enqueue("x" * 70_000)
    assert cancelled.cancel("not needed")
    with pytest.raises(JobFailedError, match="cancelled"):
        cancelled.result()
    with pytest.raises(ResultTooLargeError):
        large.result()
    assert not large.cancel()


def test_jobs_and_executions_can_be_operated(app, echo, scheduled_db):
    app.jobs.put("report", echo.using(interval="1h", start_date=scheduled_db.now + timedelta(days=1)).job(1))
    assert app.jobs.pause("report")["paused"]
    assert not app.jobs.resume("report", misfire_policy="skip")["paused"]
    assert app.jobs.acknowledge("report")["health"]["status"] == "healthy"
    assert app.jobs.update("report", work_timeout=timedelta(minutes=2))["work_timeout"] == "PT2M"
    execution_id = app.jobs.trigger("report")
    assert app.executions.cancel(execution_id)["outcome"] == "cancelled"
    app.executions.redeliver(execution_id)
    scheduled_db.advance()
    assert app.executions.wait(execution_id, PATIENCE)["result"] == 1
    app.jobs.delete("report")
    assert list(app.jobs.list()) == []


def test_a_batch_reports_its_rejected_jobs_and_keeps_the_others(app, echo):
    with pytest.raises(BatchError, match="1 of 250") as raised:
        app.enqueue_many(echo.using(delay="soon" if each == 120 else "1h").job(each) for each in range(250))
    assert raised.value.results[120].status == 400
    assert len(list(app.jobs.list(limit=100))) == 249


def test_queues_take_turns_and_can_have_many_handlers(app, scheduled_db):
    runs = []
    for index in range(150):
        task = app.task(name=f"t{index:03}", queue="ab"[index % 2])(lambda: runs.append(current_job().queue))
    app.enqueue_many(task.using(queue=queue).job() for queue in "aaaaabbbbb")
    scheduled_db.advance()
    assert len(runs) == 10
    assert set(runs[:4]) == {"a", "b"}


@pytest.mark.parametrize("is_embedded", [False, True])
def test_both_kinds_of_middleware_wrap_both_kinds_of_handlers(app, is_embedded):
    path = ContextVar("path", default="")

    @app.middleware
    @contextmanager
    def outer(job):
        token = path.set(path.get() + "a")
        yield
        path.reset(token)

    @app.middleware
    @asynccontextmanager
    async def inner(job):
        token = path.set(path.get() + "b")
        yield
        path.reset(token)

    async def read():
        return path.get()

    tasks = [app.task(read), app.task(name="sync")(lambda: path.get())]

    async def main():
        async with app.worker():
            path.set("the caller's value must not leak")
            return [await (await task.aenqueue()).aresult(PATIENCE) for task in tasks]

    assert (asyncio.run(main()) if is_embedded else [task.enqueue().result() for task in tasks]) == ["ab", "ab"]


def test_an_async_test_runs_handlers_on_its_loop(app):
    @app.task
    async def loop_id() -> int:
        return id(asyncio.get_running_loop())

    async def main():
        assert await (await loop_id.aenqueue()).aresult() == await loop_id()

    asyncio.run(main())


def test_the_clock_waits_for_a_handler_at_a_breakpoint(app, scheduled_db):
    follow_up = app.task(name="follow-up", queue="other")(lambda: None)

    @app.task
    def paused():
        time.sleep(10.5)  # The node by itself waits for ten seconds.
        follow_up.using(delay="1m").enqueue()

    paused.using(delay="1m").enqueue()
    scheduled_db.advance("1h")
    assert [job["status"] for job in app.jobs.list()] == ["completed", "completed"]


def test_an_embedded_worker_abandons_at_most_three_handlers_of_a_job(app, echo):
    release = threading.Event()
    hang = app.task(name="hang", work_timeout=1)(lambda: release.wait(PATIENCE))
    app.jobs.put("hang", hang.using(manual=True, overlap_policy="allow").job())
    for _ in range(5):
        app.jobs.trigger("hang")
    with app.worker(concurrency=1, stop_timeout=0) as worker:
        try:
            assert echo.using(priority=0).enqueue(1).result(PATIENCE) == 1
            assert (len(worker.abandoned_handlers), worker.is_exhausted) == (3, False)
        finally:
            release.set()


def test_an_exit_in_a_branch_fails_only_its_own_job(app):
    async def leave():
        raise SystemExit(2)

    @app.task(retry={"max_attempts": 1})
    async def branch(count: int) -> int:
        return len(await asyncio.gather(*(leave() for _ in range(count))))

    with app.worker():
        with pytest.raises(JobFailedError, match=r"sys\.exit\(2\)"):
            branch.enqueue(1).result(PATIENCE)
        assert branch.enqueue(0).result(PATIENCE) == 0


def test_give_up_after_counts_from_the_first_failure(app, scheduled_db):
    @app.task(retry={"give_up_after": timedelta(hours=1)})
    def flaky() -> None:
        times.append(scheduled_db.now)
        raise ConnectionError

    times, scheduled_db.apps = [], []
    handle = flaky.enqueue()
    scheduled_db.advance("2h")
    scheduled_db.apps = [app]
    scheduled_db.advance("1d", raise_errors=False)
    assert app.jobs.get(handle.id)["status"] == "failed"
    assert timedelta(minutes=30) < times[-1] - times[0] <= timedelta(hours=1)
