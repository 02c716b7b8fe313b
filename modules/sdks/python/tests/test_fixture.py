import asyncio
import functools
import socket
from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from freezegun import freeze_time

from scheduled_db import App, ScheduledDbError, UnavailableError, current_job
from scheduled_db.testing import TestNode, running_node


@pytest.mark.parametrize("freeze", [freeze_time, functools.partial(time_machine.travel, tick=False)])
@pytest.mark.parametrize(("year", "is_async"), [(2020, False), (2050, True)])
def test_jobs_run_in_order_while_time_is_frozen(app, scheduled_db, freeze, year, is_async):
    order = []
    note = app.task(name="note")(lambda number: order.append(number))

    @app.task
    async def flow(start: datetime) -> timedelta:
        job = current_job()
        now = await job.astep("now", datetime.now, UTC)
        await asyncio.gather(job.asleep("pause", "1h"), asyncio.sleep(0.01))
        return now - start

    with freeze(datetime(year, 1, 1, tzinfo=UTC)):
        scheduled_db.reset()
        for number in range(6):
            note.enqueue(number)
        handle = flow.using(timestamp=datetime.now(UTC) + timedelta(hours=1)).enqueue(datetime.now(UTC))
        asyncio.run(scheduled_db.aadvance("2h")) if is_async else scheduled_db.advance("2h")
        assert handle.result() == timedelta(0)
    assert order == list(range(6))


def test_jobs_on_undeclared_queues_run_at_their_time(app, scheduled_db):
    start, hours = scheduled_db.now, {}

    @app.task
    def note():
        hours[current_job().queue] = (scheduled_db.now - start) / timedelta(hours=1)

    @app.task
    def parent():
        later = note.using(queue="later", delay="1h").enqueue()
        note.using(queue="after", after=[later]).enqueue()
        current_job().call("child", note.using(queue="child").job())

    note.using(queue="urgent").enqueue()
    parent.using(delay="1h").enqueue()
    scheduled_db.advance("1d")
    assert hours == {"urgent": 0, "child": 1, "later": 2, "after": 2}


def test_a_task_of_the_same_name_keeps_the_jobs_of_its_queue(app, scheduled_db, effect):
    app.task(name="send")(lambda: effect("shop"))
    other = App("mail").task(name="send")(lambda: effect("mail"))
    other.enqueue()
    scheduled_db.advance()
    assert effect == []


def test_a_missing_program_names_the_command(tmp_path):
    with pytest.raises(ScheduledDbError, match="export SCHEDULED_DB="), running_node(str(tmp_path / "absent")):
        pass


@pytest.fixture
def refused(monkeypatch):
    def refuse(*_):
        raise ConnectionRefusedError(111, "Connection refused")

    monkeypatch.setattr(socket, "create_connection", refuse)
    monkeypatch.delenv("SCHEDULED_DB_URL", raising=False)


def test_a_missing_test_node_names_the_command(refused, monkeypatch):
    monkeypatch.setattr("scheduled_db.testing._READY_SECONDS", 0.01)
    with pytest.raises(UnavailableError, match="start one with scheduled-db dev"):
        TestNode("http://localhost:8080").reset()


@pytest.mark.parametrize("url", [None, "http://localhost:8081"])
def test_only_the_default_url_names_the_command_that_starts_a_node(refused, url):
    with pytest.raises(UnavailableError) as raised:
        App(url=url, timeout=0.01).request("GET", "/jobs")
    assert ('run "scheduled-db"' in str(raised.value)) == (url is None)
