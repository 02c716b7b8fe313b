import asyncio
from datetime import timedelta

import pytest

from scheduled_db import ApiError, QueueLimits


def limits_of(queue):
    return {name: value for name, value in queue.items() if name in QueueLimits.__annotations__}


def test_set_replaces_the_limits_and_update_changes_some(app):
    app.queues.set("crm", concurrency=3, rate={"starts": 5, "per": 60, "burst": 2}, keep_completed=timedelta(hours=1))
    app.queues.update("crm", concurrency=None, rate={"starts": 6, "burst": None}, strict_priority=True)
    assert limits_of(app.queues.get("crm")) == {
        "rate": {"starts": 6, "per": "PT1M"},
        "key_concurrency": 1,
        "strict_priority": True,
        "keep_completed": "PT1H",
    }
    assert limits_of(app.queues.set("crm", order="fair", rate=None)) == {"order": "fair", "key_concurrency": 0}


def test_the_asynchronous_twins_do_the_same(app):
    async def change():
        await app.queues.aset("crm", concurrency=3)
        await app.queues.aupdate("crm", key_concurrency=2)
        return await app.queues.aget("crm")

    assert limits_of(asyncio.run(change())) == {"concurrency": 3, "key_concurrency": 2}


def test_a_rate_applies_to_the_jobs(app, scheduled_db, effect):
    app.queues.set("shop", rate={"starts": 1, "per": "1h"})
    task = app.task(name="mail")(lambda: effect("mail"))
    app.enqueue_many(task.job() for _ in range(3))
    scheduled_db.advance("90m")
    assert len(effect) == 2


@pytest.mark.parametrize(
    ("limits", "error", "message"),
    [
        ({"concurency": 1}, TypeError, "unknown option 'concurency'; expected concurrency"),
        ({"paused": True}, TypeError, "unknown option 'paused'"),
        ({"rate": "5/s"}, TypeError, "rate is '5/s'; expected a dict with starts, per, burst"),
        (
            {"key_overrides": {"acme": 20}},
            TypeError,
            "key_overrides\\['acme'\\] is 20; expected a dict with concurrency",
        ),
        ({"rate": {"starts": 5}}, ApiError, "per"),
        ({"concurrency": 0}, ApiError, "concurrency"),
    ],
)
def test_invalid_limits_are_named(app, limits, error, message):
    with pytest.raises(error, match=message):
        app.queues.set("crm", **limits)


def test_keys_have_their_own_limits_which_an_update_merges(app):
    rate = {"starts": 50, "per": "PT1S"}
    app.queues.set(
        "crm",
        order="fair",
        key_concurrency=2,
        key_rate={"starts": 5, "per": "1s"},
        key_backoff="release",
        key_overrides={"acme": {"concurrency": 20, "rate": {"starts": 50, "per": 1}}, "initech": {"concurrency": 1}},
    )
    changes = {"acme": {"concurrency": None}, "initech": None, "rate": {"concurrency": 3}}
    queue = app.queues.update("crm", key_overrides=changes)
    assert (queue["key_backoff"], queue["key_overrides"]) == (
        "release",
        {"acme": {"rate": rate}, "rate": changes["rate"]},
    )
    assert not {"key_backoff", "key_overrides"} & app.queues.update("crm", key_backoff=None, key_overrides=None).keys()


@pytest.mark.parametrize("method", ["set", "update"])
def test_a_changed_copy_of_a_queue_can_be_stored(app, method):
    app.queues.set("crm", order="fair", key_overrides={"acme": {"concurrency": 2}}, key_concurrency=1)
    app.request("POST", "/queues/crm/pause", {"reason": "maintenance"})
    app.request("POST", "/jobs", {"queue": "crm", "handler": "sync", "delay": "0s"})
    queue = app.queues.get("crm")
    app.request("POST", "/queues/crm/resume", {})

    stored = getattr(app.queues, method)(**queue | {"concurrency": 3})

    assert limits_of(stored) == limits_of(queue) | {"concurrency": 3}
    assert not stored["paused"]


def test_a_copy_is_checked_for_unknown_options(app):
    with pytest.raises(TypeError, match="unknown option 'concurency'"):
        app.queues.set(**app.queues.get("crm") | {"concurency": 3})
