"""Values that cross a deployment of the application or of the SDK, in either direction."""

import json
from collections import Counter, OrderedDict
from collections.abc import Sequence
from dataclasses import dataclass, field, make_dataclass
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any, Literal, NamedTuple
from uuid import UUID, uuid4

import pydantic
import pytest
from random_values import Code, Color, described

from scheduled_db import App, ConversionError, Task, current_job
from scheduled_db._defaults_label import IgnorableFields
from scheduled_db._steps import step_values
from scheduled_db._values import decode, encode

APP = App()


@dataclass
class Options:
    retries: int = 3


class Point(NamedTuple):
    x: Decimal


class Patch(pydantic.BaseModel):
    owner_id: UUID = pydantic.Field(alias="ownerId")
    note: str = ""


class Choice(pydantic.BaseModel):
    code: str | Code


@pydantic.dataclasses.dataclass
class Blob:
    content: bytes


# A hint, an argument, and what arrives if that differs. released/1.3-values.json has what release 1.3 wrote for them.
ARGUMENTS = {
    "texts": (tuple[UUID, Decimal, bytes, Path], (UUID(int=1), Decimal("1.50"), b"\xff", Path("/a"))),
    "times": (list[datetime | date | timedelta], [datetime(2027, 1, 1, tzinfo=UTC), date.max, timedelta(1)]),
    "keys": (dict[int, dict[Color, set[Color]]], {1: {Color.GRAY: set(Color)}}),
    "records": (list[Options | Point | None], [Options(5), Point(Decimal(1)), None]),
    "model": (Patch, Patch(ownerId=UUID(int=1))),
    "pydantic dataclass": (Blob, Blob(b"hi")),
    "own field $type": (Any, {"$type": "date", "value": "2027-01-01"}),
    "no hint": (Any, OrderedDict(a=(Code.RED, 1.0)), {"a": ["red", 1.0]}),
    "converted": (tuple[float, str, Code, Sequence[int]], [1, Code.RED, "red", range(1)], (1.0, "red", Code.RED, [0])),
}
STEP = [UUID(int=1), (date.max, b"a"), {1: {"a"}}, frozenset([1]), Counter("aa"), {"$type": "set", "value": []}]

# The same for release 1.4, which added tags.
TAGGED_ARGUMENTS = {
    "union of texts": (list[str | bytes | UUID], ["aGk=", b"hi", UUID(int=1)]),
    "union of enums": (list[str | Code | Color], ["red", Code.RED, Color.RED]),
    "union of collections": (list[list[int] | tuple[int, ...] | set[int]], [[1], (1,), {1}]),
    "union of records": (list[dict[str, int] | Options], [{"retries": 5}, Options(5)]),
    "texts without a hint": (Any, [UUID(int=1), Decimal("1.50"), b"\xff", Path("/a")]),
    "times without a hint": (Any, [datetime(2027, 1, 1, tzinfo=UTC), date.max, time(1, 2), timedelta(1)]),
    "collections without a hint": (dict[str, Any], {"set": {1}, "keys": {1: "a"}}),
    "field of a model": (Choice, Choice(code=Code.RED)),
    "own field $python": (Any, {"$python": "bytes", "value": "aGk="}),
}


def written_by(release):
    return json.loads((Path(__file__).parent / "released" / f"{release}-values.json").read_text())


def argument(value, hint):
    return encode(value, hint, "x", tags=True, reader_has_defaults=True)


@APP.task(name="task")
def registered():
    """Make the application treat the tasks of `task_for` as its own."""


def task_for(hint):
    def function(x: hint): ...

    return Task(APP, function, "task", {"queue": "shop"})


def sent(value, sender_hint, worker_hint):
    job, ignorable = json.loads(json.dumps(task_for(sender_hint).job(value).fields)), IgnorableFields()
    ignorable.load(job, job["payload"])
    return task_for(worker_hint)._parameters.arguments(job["payload"], ignorable)[1]["x"]


def stepped(value, writer_hint, reader_hint):
    return step_values.restored(step_values.stored(value, writer_hint, "x", APP), reader_hint, "x", APP)


@pytest.mark.parametrize(
    ("release", "name"), [*(("1.3", name) for name in ARGUMENTS), *(("1.4", name) for name in TAGGED_ARGUMENTS)]
)
def test_arguments_are_written_and_read_as_in_their_release(release, name):
    hint, *values = (ARGUMENTS | TAGGED_ARGUMENTS)[name]
    written = written_by(release)[name]
    assert described(argument(values[0], hint)) == described(written)
    assert described(decode(written, hint, "x")) == described(values[-1])


def test_steps_are_written_and_read_as_in_release_1_3():
    released = written_by("1.3")
    assert step_values.stored(STEP, Any, "x", APP) == released["step"]
    assert repr(step_values.restored(released["step"], Any, "x", APP)) == repr(STEP)


def plain(**added):
    return make_dataclass("Order", [("id", int), *((name, hint, field(**how)) for name, (hint, how) in added.items())])


def model(**added):
    fields = {name: (hint, pydantic.Field(**how)) for name, (hint, how) in added.items()}
    return pydantic.create_model("Order", __config__={"extra": "forbid"}, id=(int, ...), **fields)


def validated(**added):
    members = {name: pydantic.Field(**how) for name, (_, how) in added.items()}
    hints = {"id": int} | {name: hint for name, (hint, _) in added.items()}
    return pydantic.dataclasses.dataclass(type("Order", (), members | {"__annotations__": hints}))


CONSTANT = {
    "note": (str | None, {"default": None}),
    "codes": (tuple[Code, ...], {"default": (Code.RED,)}),
    "folder": (Path, {"default": Path("/scans")}),
    "content": (bytes, {"default": b""}),
    "seen": (frozenset[int], {"default_factory": frozenset}),
    "channels": (list[str], {"default_factory": lambda: ["mail"]}),
    "until": (date, {"default": date.max}),
    "version": (Literal[2], {"default": 2}),
    "colors": (list[Code], {"default_factory": lambda: [Code.RED]}),
    "options": (Options, {"default_factory": Options}),
}
SHAPES = [lambda kind: list[kind], lambda kind: list[Point | kind | None]]


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("define", [plain, model, validated])
def test_an_added_field_survives_in_arguments_in_both_directions(define, shape):
    old, new = define(), define(**CONSTANT)
    for sender, reader in ((old, new), (new, old)):
        assert sent([sender(id=1)], shape(sender), shape(reader)) == [reader(id=1)]


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("define", [plain, model, validated])
def test_a_step_ignores_an_added_field_even_if_it_is_set(define, shape):
    old, new = define(), define(**CONSTANT, key=(UUID, {"default_factory": uuid4}))
    data = step_values.stored([new(id=1, note="set")], shape(new), "x", APP)
    assert step_values.restored(data, shape(old), "x", APP) == [old(id=1)]


@pytest.mark.parametrize("define", [plain, model, validated])
def test_older_code_does_not_drop_a_field_that_the_caller_has_set(define):
    new = define(dry_run=(bool, {"default": False}))
    with pytest.raises(ConversionError, match="dry_run"):
        sent(new(id=1, dry_run=True), new, define())


def test_a_union_gets_only_the_defaults_that_identify_its_member():
    new = model(note=CONSTANT["note"], folder=CONSTANT["folder"])
    assert argument(new(id=1), model() | new) == {"id": 1, "note": None}


def test_an_event_can_have_an_added_field(app):
    old = plain()
    handle = app.task(name="flow")(lambda: current_job().wait_for_event("order", old, timeout="1d").id).enqueue()
    handle.send_event("order", plain(**CONSTANT)(7))
    assert handle.result() == 7
