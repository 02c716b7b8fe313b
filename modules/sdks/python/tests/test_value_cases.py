"""Values that plain JSON would change, and values that can't be stored."""

import asyncio
import json
import re
import subprocess
from contextlib import suppress
from dataclasses import InitVar, dataclass
from datetime import date, datetime, time
from decimal import Decimal
from enum import Enum
from pathlib import Path, PurePath, PureWindowsPath
from typing import Annotated, Any, Literal
from unittest import mock
from uuid import UUID
from zoneinfo import ZoneInfo

import pydantic
import pytest
from django.utils.datastructures import MultiValueDict
from freezegun import freeze_time
from random_values import Code, Color, described
from test_value_property import APP, as_argument, as_result, as_step

from scheduled_db import App, ConversionError, JobFailedError, ResultTooLargeError
from scheduled_db._steps import step_values
from scheduled_db._values import decode, encode

Season = Enum("Season", {"WINTER": [12, 1, 2], "UNKNOWN": None})
Dog, Cat = (pydantic.create_model(name, kind=(Literal[name], name), age=(int, 1)) for name in ("Dog", "Cat"))
Puppy = pydantic.create_model("Puppy", __base__=Dog)
Pet = Annotated[Dog | Cat, pydantic.Field(discriminator="kind")]
Owner = pydantic.create_model(
    "Owner", pets=(list[Pet], []), code=(str | Code, ""), color=(Color, pydantic.Field(Color.RED, exclude=True))
)


@pydantic.dataclasses.dataclass(config={"alias_generator": str.upper})
class Aliased:
    size: int = 1
    count: int = pydantic.Field(1, validation_alias=pydantic.AliasChoices("n", "m"))


@dataclass
class Cents:
    amount: int

    def __post_init__(self):
        self.amount *= 100


@dataclass
class Seeded:
    seed: InitVar[int]


@pytest.mark.parametrize("send", [as_argument, as_result, as_step])
@pytest.mark.parametrize(
    ("value", "hint"),
    [
        (b"hello", str | bytes),
        (Path("a"), str | Path),
        ({"id": UUID(int=1), "on": [date(2027, 1, 1)]}, dict[str, Any]),
        ({(1, 2)}, set),
        ([*Season, None], list[Season | None]),
        ([*Season, None], list[Season | int | None]),
        (Aliased(SIZE=2, n=3), Aliased),
        (Cat(), Pet),
        (Owner(pets=[Cat()], code=Code.RED), Owner),
    ],
)
def test_a_value_arrives(send, value, hint):
    assert described(send(value, hint)) == described(value)


@pytest.mark.parametrize(
    ("value", "hint", "message"),
    [
        (Puppy(), Dog, "expected Dog itself"),
        (Owner(pets=[Puppy()]), Owner, "Owner.pets.0 would arrive changed"),
        (Owner(color=Color.BLUE), Owner, "Owner.color would arrive changed"),
        (Cents(1), Cents | int, ".amount is 100, but would arrive as 10000"),
        (Seeded(1), Seeded, "'seed'"),
        (2**53 + 1, float, "holds exactly"),
        (time(9, tzinfo=ZoneInfo("Europe/Paris")), time, "a fixed offset"),
        (PureWindowsPath("a/b"), PurePath, "expected PurePath"),
        (MultiValueDict({"a": [1, 2]}), Any, "one value per key"),
        ([[1]], set[list[int]], "hashable"),
    ],
)
def test_the_sender_gets_an_error_that_names_the_parameter(value, hint, message):
    def function(given: hint): ...

    with pytest.raises(ConversionError, match=f"the argument given.*{re.escape(message)}"):
        App().task(function).job(value)


def test_none_as_the_whole_payload_does_not_become_the_default():
    with pytest.raises(ConversionError, match="the argument limit is None"):
        App().task(name="list")(lambda limit=5, /: None).job(None)


def test_a_member_that_does_not_fit_consumes_no_iterator():
    assert as_argument([iter("ab")], list[list[int]] | list[list[str]]) == [["a", "b"]]


@dataclass
class Square:
    operand: "Square | Root | int"
    kind: Literal["square"] = "square"


@dataclass
class Root:
    operand: "Square | Root | int"
    kind: Literal["root"] = "root"


def test_a_tree_of_unions_constructs_each_node_once():
    data = encode(Root(Root(Root(Root(1)))), Root, "x")
    with mock.patch.object(Root, "__init__", return_value=None) as constructor:
        decode(data, Square | Root, "x")
    assert constructor.call_count == 4


def test_only_the_discriminator_of_an_unset_model_is_written():
    assert encode(owner := Owner(pets=[Dog()]), Owner, "x", reader_has_defaults=True) == {"pets": [{"kind": "Dog"}]}
    assert not owner.pets[0].model_fields_set


def test_the_exact_fields_of_a_model_change_only_types():
    data = encode(Owner(code=Code.RED), Owner, "x", tags=True)
    assert data["code"] == "red"
    assert decode(data | {"code": "edited"}, Owner, "x").code == "edited"


def test_another_program_gets_no_tags():
    @App().external("store")
    def store(content: str | bytes | Path, details=None): ...

    assert store.job(Path("a")).fields["payload"] == {"content": "a"}
    for arguments in ([b"a"], ["a", UUID(int=1)]):
        with pytest.raises(ConversionError):
            store.job(*arguments)


@pytest.mark.parametrize(
    ("value", "before", "after"),
    [
        (UUID(int=1), Any, UUID | None),
        (UUID(int=1), str | UUID, UUID),
        (b"a", str | bytes, Any),
        ({1: {date.max}}, Any, dict[int, set[date]]),
    ],
)
def test_a_tagged_value_survives_a_change_of_its_hint(value, before, after):
    assert decode(encode(value, before, "x", tags=True), after, "x") == value


@pytest.mark.parametrize("send", [as_argument, as_result, as_step])
def test_frozen_times_arrive(send):
    real = [datetime, date, datetime | date | str]
    with freeze_time("2027-01-01"):
        for moment, day, either in (real, [datetime, date, datetime | date | str], [Any] * 3):
            values = (datetime.now(), date.today()) * 2
            assert send(values, tuple[moment, day, either, either]) == values


@pytest.mark.parametrize(
    ("value", "hint", "error"),
    [(object(), Any, ResultTooLargeError), (10**5000, int, ResultTooLargeError), ("1", int, JobFailedError)],
    ids=["no hint", "digits", "wrong hint"],
)
def test_an_unstorable_result_is_not_computed_again_and_reading_it_raises(
    app, scheduled_db, effect, value, hint, error
):
    @app.task
    def work() -> hint:
        effect("work")
        return value

    handle = work.enqueue()
    scheduled_db.advance("1d", raise_errors=False)
    with pytest.raises(error):
        handle.result()
    assert effect == ["work"]


def test_a_result_and_a_step_without_hints_keep_their_types(run):
    def flow(job):
        code, colors = job.step("load", lambda: (Code.RED, {Code.ONE: [Color.GRAY]}))
        job.sleep("rest", "1h")
        assert code is Code.RED and described(colors) == described({Code.ONE: [Color.GRAY]})
        return {"total": Decimal("1.50")}

    assert run(flow) == {"total": Decimal("1.50")}


def test_a_stored_enum_survives_a_move_and_a_string_enum_its_removal():
    def restored(member, old, new):
        text = json.dumps(step_values.stored(member, Any, "x", APP)).replace(old, new)
        return step_values.restored(json.loads(text), Any, "x", APP)

    assert restored(Season.WINTER, __name__, "former") is Season.WINTER
    assert restored(Code.RED, "Code", "Removed") == "red"
    with pytest.raises(ConversionError, match="Removed, which must be imported"):
        restored(Color.RED, "Color", "Removed")


def typed_send() -> int: ...


@pytest.mark.parametrize("work", [mock.MagicMock(), mock.create_autospec(typed_send)])
def test_a_step_can_return_an_object_that_nothing_uses(run, work):
    def flow(job):
        job.step("send", work)
        process = job.step("run", subprocess.run, ["true"])
        job.sleep("rest", "1h")
        return isinstance(process, subprocess.CompletedProcess)

    assert (run(flow), work.call_count) == (True, 1)


def test_concurrent_steps_can_return_objects_that_nothing_uses(run):
    work = mock.AsyncMock()

    async def flow(job):
        values = await asyncio.gather(job.astep("a", work), job.astep("b", work), return_exceptions=True)
        await job.asleep("rest", "1h")
        return [isinstance(each, Exception) for each in values]

    assert (run(flow), work.call_count) == ([False, False], 2)


@pytest.mark.parametrize("use", [bool, str, vars, lambda it: it.amount, lambda it: it == 1, lambda it: 1 + it])
def test_using_an_unstored_value_fails_the_job_even_if_the_handler_catches_that(run, effect, use):
    def flow(job):
        value = job.step("load", lambda: effect("load") and Cents(1))
        with suppress(Exception):
            use(value)

    with pytest.raises(JobFailedError, match='not stored: the value of the step "load" is Cents'):
        run(flow)
    assert effect == ["load"]


@pytest.mark.parametrize("work", [lambda: (each for each in "a"), lambda: print, typed_send])
def test_a_step_fails_if_no_placeholder_can_represent_its_value(run, work):
    with pytest.raises(JobFailedError, match='the value of the step "load"'):
        run(lambda job: job.step("load", work) is None)
