from contextlib import ExitStack
from datetime import UTC, datetime

import pytest
from support import until

from scheduled_db import App, ScheduledDbError, current_job
from scheduled_db._worker import dispatcher


@pytest.fixture(autouse=True)
def frequent_comparisons(monkeypatch):
    monkeypatch.setattr(dispatcher, "_SYNC_SECONDS", 0.2)


def version(cron, queue="shop", name="nightly", **options):
    app = App(queue)
    app.schedule(cron, name=name, **options)(lambda: None)
    return app


def deploy(scheduled_db, app):
    scheduled_db.apps = [app]
    scheduled_db.advance()
    return app.jobs.get("nightly")


def test_a_daily_job_runs_thirty_times_in_thirty_days(app, scheduled_db):
    runs = []
    app.schedule("0 2 * * *", name="daily")(lambda: runs.append(1))
    scheduled_db.advance("30d")
    assert len(runs) == 30


def test_a_restarted_old_version_waits_until_the_new_one_has_stopped(scheduled_db):
    old, new = version("0 1 * * *"), version("0 2 * * *")
    deploy(scheduled_db, old)
    with old.worker():
        with new.worker():
            assert deploy(scheduled_db, new)["cron_expression"] == "0 2 * * *"
            assert deploy(scheduled_db, version("0 1 * * *"))["cron_expression"] == "0 2 * * *"
        until(lambda: old.jobs.get("nightly")["cron_expression"] == "0 1 * * *")


def test_the_changes_of_an_operator_are_kept(app, scheduled_db):
    deploy(scheduled_db, version("0 1 * * *"))
    app.jobs.update("nightly", priority=9)
    app.jobs.pause("nightly")
    assert deploy(scheduled_db, version("0 1 * * *"))["priority"] == 9
    assert deploy(scheduled_db, version("0 2 * * *"))["paused"]


def test_a_disabled_schedule_is_paused_until_it_is_enabled(app, scheduled_db):
    deploy(scheduled_db, version("0 1 * * *"))
    with version("0 1 * * *", enabled=False).worker():
        until(lambda: app.jobs.get("nightly")["paused"])
    assert not deploy(scheduled_db, version("0 1 * * *"))["paused"]


def test_enabling_a_schedule_runs_none_of_the_times_that_passed(app, scheduled_db):
    deploy(scheduled_db, version("0 1 * * *"))
    with version("0 1 * * *", enabled=False).worker():
        until(lambda: app.jobs.get("nightly")["paused"])
    scheduled_db.apps = []
    scheduled_db.advance("3d")

    runs = []
    enabled = App("shop")
    enabled.schedule("0 1 * * *", name="nightly")(lambda: runs.append(1))
    deploy(scheduled_db, enabled)
    assert not runs
    scheduled_db.advance("1d")
    assert len(runs) == 1


def test_an_invalid_schedule_and_a_foreign_job_are_reported(app, scheduled_db):
    with pytest.raises(ScheduledDbError, match='"nightly" was rejected'):
        deploy(scheduled_db, version("0 25 * * *"))
    app.jobs.put("nightly", {"manual": True})
    with pytest.raises(ScheduledDbError, match="did not declare it"):
        deploy(scheduled_db, version("0 1 * * *"))


def test_a_schedule_follows_its_application_once_the_old_queue_has_no_worker(scheduled_db):
    old, new = version("0 1 * * *"), version("0 1 * * *", queue="store")
    due = deploy(scheduled_db, old)["next_due"]
    with ExitStack() as running:
        with old.worker():
            deploy(scheduled_db, old)
            running.enter_context(new.worker())
            assert deploy(scheduled_db, new)["queue"] == "shop"
        until(lambda: new.jobs.get("nightly")["queue"] == "store")
    job = deploy(scheduled_db, version("0 1 * * *"))
    assert (job["queue"], job["next_due"]) == ("shop", due)


def test_the_schedule_of_another_task_is_not_taken_over(scheduled_db):
    deploy(scheduled_db, version("0 1 * * *"))
    with pytest.raises(ScheduledDbError, match="did not declare it"):
        deploy(scheduled_db, version("0 1 * * *", queue="store", name="other", id="nightly"))


def test_the_rollback_of_a_new_name_repeats_no_run(scheduled_db):
    runs = []
    old, new = App("shop"), App("shop")
    old.schedule("0 1 * * *", name="nightly")(lambda: runs.append("old"))
    new.schedule("0 1 * * *", name="daily")(lambda: runs.append("new"))
    deploy(scheduled_db, old)
    with new.worker():
        until(lambda: new.jobs.get("nightly")["paused"])
    deploy(scheduled_db, new)
    scheduled_db.advance("2d")
    deploy(scheduled_db, old)
    scheduled_db.advance("1d")
    assert runs == ["new", "new", "old"]


def test_a_cancelled_schedule_stays_cancelled_after_the_retention(app, scheduled_db):
    deploy(scheduled_db, version("0 1 * * *"))
    app.jobs.cancel("nightly")
    scheduled_db.advance("40d")
    assert deploy(scheduled_db, version("0 1 * * *"))["status"] == "cancelled"


def test_a_schedule_that_has_ended_is_no_problem(scheduled_db):
    assert deploy(scheduled_db, version(None, rrule="FREQ=DAILY;UNTIL=20200101"))["status"] == "completed"


def test_an_excluded_day_can_move_to_the_previous_one(app, scheduled_db):
    @app.schedule("0 9 31 1 *", exclude={"weekdays": ["saturday", "sunday"]}, exclude_policy="previous_day")
    def payroll() -> None:
        days.append(current_job().scheduled_at.date().isoformat())

    days = []
    scheduled_db.reset(datetime(2027, 1, 20, tzinfo=UTC))
    scheduled_db.advance("20d")
    assert days == ["2027-01-29"]
