"""Jobs whose sender has other fields or defaults than their worker."""

import functools
import itertools
from contextlib import suppress
from dataclasses import field, make_dataclass

import pydantic
import pytest
from test_value_versions import model, plain, sent, stepped

from scheduled_db import ApiError, App, ConversionError, JobFailedError, current_job
from scheduled_db._defaults_label import LABEL, unlabeled

OLD, NEW = plain(), plain(dry_run=(bool, {"default": False}))


def job(value, **options):
    def ship(order: type(value)): ...

    return App("shop").task(name="ship", retry={"max_attempts": 1})(ship).using(**options).job(value)


@pytest.fixture(params=["sync", "async"])
def old_worker(app, request):
    def ship(order: OLD):
        return order.id

    async def aship(order: OLD):
        return order.id

    app.task(name="ship")(ship if request.param == "sync" else aship)


def test_a_value_that_equals_the_default_of_its_sender_arrives():
    sender = plain(dry_run=(bool, {"default": True}))
    assert sent(sender(7, dry_run=True), sender, NEW) == NEW(7, dry_run=True)


def test_an_older_worker_runs_jobs_and_children_with_an_added_default(app, old_worker):
    parent = app.task(name="parent")(lambda: list(current_job().children("all", [job(NEW(2))]).results()))
    assert (app.jobs.create(job(NEW(1))).result(), parent.enqueue().result()) == (1, [2])


def test_a_worker_that_may_not_read_the_job_says_so(app, scheduled_db, old_worker, monkeypatch):
    handle, send = app.jobs.create(job(NEW(1))), app._transport.send

    def refuse(method, path, *args, **options):
        if (method, path) == ("GET", f"/jobs/{handle.id}"):
            raise ApiError({"status": 403, "detail": "the key lacks the scope read"})
        return send(method, path, *args, **options)

    with monkeypatch.context() as patch:
        patch.setattr(app._transport, "send", refuse)
        scheduled_db.advance("1s", raise_errors=False)
    with pytest.raises(JobFailedError, match=r"'dry_run'.*the scope read"):
        handle.result()


def test_the_label_does_not_apply_to_an_edited_payload(app, scheduled_db, old_worker):
    handle = app.jobs.create(job(NEW(1)).fields | {"payload": {"order": {"id": 1, "dry_run": True}}})
    scheduled_db.advance("1s", raise_errors=False)
    with pytest.raises(JobFailedError, match="unknown field 'dry_run'"):
        handle.result()


@pytest.mark.parametrize("define", [plain, model])
def test_a_field_that_is_set_in_one_of_several_instances_is_not_dropped(define):
    new = define(dry_run=(bool, {"default": False}))
    with pytest.raises(ConversionError, match="dry_run"):
        sent([new(id=1), new(id=2, dry_run=True)], list[new], list[define()])


def test_a_dataclass_in_a_model_loses_only_its_added_defaults():
    old, new = (pydantic.create_model("Cart", __config__={"extra": "forbid"}, order=(each, ...)) for each in (OLD, NEW))
    assert sent(new(order=NEW(1)), new, old) == old(order=OLD(1))
    with pytest.raises(ConversionError, match="dry_run"):
        sent(new(order=NEW(1, True)), new, old)


NUMBERS = itertools.count()


def test_a_factory_with_side_effects_is_not_called():
    kind = plain(number=(int, {"default_factory": lambda: next(NUMBERS)}))
    assert "labels" not in job(first := kind(1)).fields
    assert kind(1).number == first.number + 1


def test_a_job_can_be_repeated_whether_or_not_it_was_stored_with_the_label(app):
    app.jobs.create(unlabeled(job(NEW(1), id="old").fields))
    for job_id in ("old", "new", "new"):
        assert app.jobs.create(job(NEW(1), id=job_id)).id == job_id
    with pytest.raises(ApiError) as raised:
        app.jobs.create(job(NEW(2), id="old"))
    assert raised.value.code == "job_exists"


def test_the_label_stays_within_the_limits_and_prefers_the_last_fields(app):
    old, new = (plain(**{f"field{each}": (int, {"default": 0}) for each in range(count)}) for count in (90, 100))
    assert sent(new(1), new, old) == old(1)
    for count in (30, 32):
        handle = app.jobs.create(job(new(1), labels=dict.fromkeys(map(str, range(count)), "x")))
        assert (LABEL in app.jobs.get(handle.id)["labels"]) == (count == 30)


@functools.cache
def record(name, required, optional=""):
    return make_dataclass(
        name, [*((each, int) for each in required), *((each, int, field(default=0)) for each in optional)]
    )


@pytest.mark.parametrize("send", [sent, stepped])
def test_a_member_that_gains_the_field_of_another_keeps_its_class_in_a_rollback(send):
    old, new, refund = record("Charge", "a"), record("Charge", "a", "b"), record("Refund", "ab")
    assert send(new(5), new | refund, old | refund) == old(5)
    assert send(refund(5, 1), new | refund, old | refund) == refund(5, 1)
    with pytest.raises(ConversionError, match="fits both Charge and Refund"):
        send(refund(5, 1), old | refund, new | refund)
    assert send(refund(5, 1), old | refund, refund | new) == refund(5, 1)


@pytest.mark.parametrize("send", [sent, stepped])
def test_adding_fields_to_one_member_never_changes_the_class_of_a_value(send):
    shapes = [("a", ""), ("ab", ""), ("a", "b"), ("ac", ""), ("ab", "c"), ("a", "bc"), ("abc", "")]
    changed = []
    for own, others, added, order in itertools.product(shapes, shapes, ("b", "c", "bc", "bd", "d"), (1, -1)):
        if set(added) & set("".join(own)):
            continue
        other = record("Other", *others)
        versions = [(record("Own", own[0], own[1] + each), other)[::order] for each in ("", added)]
        for (sender, reader), index in itertools.product((versions, versions[::-1]), (0, 1)):
            value = sender[index](*[1] * len((others if sender[index] is other else own)[0]))
            assert send(value, sender[0] | sender[1], sender[0] | sender[1]) == value
            with suppress(ConversionError):
                if type(arrived := send(value, sender[0] | sender[1], reader[0] | reader[1])) is not reader[index]:
                    changed.append((own, others, added, order, sender is versions[0], value, arrived))
    assert not changed, "\n".join(map(str, changed))
