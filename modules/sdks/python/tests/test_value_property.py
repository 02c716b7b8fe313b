"""A value arrives equal and with its type, or its sender gets an error that names it."""

import json
import os
from random import Random

from random_values import RECORDS, Generator, described

from scheduled_db import App, ConversionError, current_job
from scheduled_db._steps import step_values
from scheduled_db._values import decode_stored, encode
from scheduled_db._wire import dumps

SEEDS = range(int(os.environ.get("VALUE_SEEDS", "400")))
APP = App()


def as_argument(value, hint):
    def function(given: hint): ...

    task = App().task(function)
    return task._parameters.arguments(json.loads(dumps(task.job(value).fields["payload"])))[1]["given"]


def as_result(value, hint):
    return decode_stored(json.loads(dumps(encode(value, hint, "given", tags=True))), hint, "it")


def as_step(value, hint):
    return step_values.restored(json.loads(dumps(step_values.stored(value, hint, "given", APP))), hint, "it", APP)


def test_every_value_of_standard_types_and_records_arrives():
    for seed in SEEDS:
        hint, make = Generator(Random(seed), RECORDS).any()
        for send in (as_argument, as_result, as_step):
            value = make()
            assert described(send(value, hint)) == described(value), (seed, hint, value)


def test_a_value_with_pydantic_models_arrives_or_is_rejected_by_its_sender():
    rejected = 0
    for seed in SEEDS:
        generator = Generator(Random(seed))
        hint, make = generator.any() if seed % 3 else generator.record(2)
        value = make()
        try:
            encode(value, hint, "given", tags=True)
        except ConversionError as error:
            assert str(error).startswith("given"), seed
            rejected += 1
            continue
        for send in (as_argument, as_result, as_step):
            assert described(send(value, hint)) == described(value), (seed, hint, value)
    assert 0 < rejected < len(SEEDS) / 10


def test_values_pass_through_a_node_as_an_argument_a_step_and_a_result(app):
    hints, makers = zip(*(Generator(Random(seed), RECORDS).any() for seed in range(300)), strict=True)
    hint, values = tuple[hints], tuple(make() for make in makers)

    @app.task
    def echo(given: hint) -> hint:
        def load() -> hint:
            return given

        loaded = current_job().step("load", load)
        current_job().sleep("replay", 0)
        return loaded

    assert list(map(described, echo.enqueue(values).result())) == list(map(described, values))
