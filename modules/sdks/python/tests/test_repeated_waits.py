"""A wait that loses a race of asyncio tasks and then times out has ended its use."""

import io
import itertools
import json
import os
import subprocess
import sys
import tarfile
from types import SimpleNamespace
from unittest import mock

import pytest
import reminders
from simulation import DAY, Execution
from support import PROGRAMS, SOURCES

RELEASE_1_4 = "67b45edef"
DAILY = {"paid": "1d", "voided": "1d"}


@pytest.fixture
def advance(scheduled_db):
    def advance(duration):
        reminders.effects.clear()
        scheduled_db.advance(duration)
        return reminders.effects[:]

    scheduled_db.apps = [reminders.app]
    return advance


@pytest.fixture
def advance_with_1_4(scheduled_db, tmp_path):
    archive = subprocess.run(["git", "archive", RELEASE_1_4, "."], cwd=SOURCES, capture_output=True)
    if archive.returncode and not os.getenv("CI"):
        pytest.skip("the Git history lacks release 1.4")
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extractall(tmp_path, filter="data")

    def advance(duration):
        command = [sys.executable, PROGRAMS / "reminders.py", scheduled_db.url, duration]
        return json.loads(subprocess.check_output(command, env=os.environ | {"PYTHONPATH": str(tmp_path)}))

    return advance


def test_a_loop_that_races_two_events_sends_one_reminder_a_day(advance):
    reminders.remind.enqueue(DAILY)
    assert [advance("1d") for _ in range(3)] == [["remind 0"], ["remind 1"], ["remind 2", "close"]]
    assert advance("10d") == ["delete"]


def test_the_loser_accepts_its_event_in_the_next_round(advance):
    handle = reminders.remind.enqueue(DAILY)
    assert advance("36h") == ["remind 0"]
    handle.send_event("voided")
    assert handle.result() == "voided"


def test_the_rounds_share_a_longer_wait(advance):
    reminders.remind.enqueue({"paid": "1d", "voided": "60h"})
    assert [advance(each) for each in ("1d", "1d", "12h")] == [["remind 0"], ["remind 1"], ["remind 2", "close"]]


def test_the_rounds_keep_their_times_after_a_kill_at_any_point():
    for point in itertools.count(1):
        execution = Execution(faults={point: "crash"})

        async def flow(job, execution=execution):
            with mock.patch.object(reminders, "effects", SimpleNamespace(append=execution.effect)):
                await reminders.remind(DAILY)

        days = {name: round(at / DAY) for name, at in execution.run(flow).times.items()}
        assert days == {"remind 0": 1, "remind 1": 2, "remind 2": 3, "close": 3, "delete": 13}, point
        if point > execution.points:
            break


def test_an_execution_that_release_1_4_began_gets_the_correction_for_its_next_rounds(advance, advance_with_1_4):
    reminders.remind.enqueue(DAILY, rounds=5)
    assert advance_with_1_4("1d") == ["remind 0", "remind 1"]
    assert [advance("1d") for _ in range(3)] == [["remind 2"], ["remind 3"], ["remind 4", "close"]]
    assert advance("10d") == ["delete"]


@pytest.mark.parametrize(("rounds", "duration"), [(2, "1d"), (3, "2d"), (4, "2d")])
def test_an_execution_that_left_the_loop_under_release_1_4_stays_out(advance, advance_with_1_4, rounds, duration):
    handle = reminders.remind.enqueue(DAILY, rounds)
    assert advance_with_1_4(duration) == [*(f"remind {number}" for number in range(rounds)), "close"]
    assert advance("10d") == ["delete"]
    assert handle.result() is None


def test_workers_of_both_releases_can_take_turns(advance, advance_with_1_4):
    handle = reminders.remind.enqueue(DAILY, rounds=5)
    effects = [each for run in (advance, advance_with_1_4) * 3 for each in run("1d")] + advance("10d")
    assert effects == [*(f"remind {number}" for number in range(5)), "close", "delete"]
    assert handle.result() is None
