"""Generates type hints with values of exactly those types."""

import dataclasses
import itertools
from collections import deque
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum, Flag, IntEnum, StrEnum
from pathlib import Path
from typing import Any, Literal, NamedTuple, Union
from uuid import UUID

import pydantic
from typing_extensions import TypedDict

Color = Enum("Color", {"RED": "red", "BLUE": 2, "GRAY": (1, 1)})
Code = StrEnum("Code", {"RED": "red", "ONE": "1"})
Level = IntEnum("Level", ["LOW", "HIGH"])
Access = Flag("Access", ["READ", "WRITE"])

# Values of different types often have the same JSON.
STANDARD = {
    str: ["", "1", "red", "null", "2027-01-01", "aGk=", "PT1S", "$python", "$type", "value", 'é"\n🎉'],
    int: [0, 1, 2, -(10**25)],
    float: [0.0, 1.0, 2.5, 1e22, 1e-30],
    bool: [False, True],
    type(None): [None],
    bytes: [b"", b"hi", b"\xff\0"],
    UUID: [UUID(int=1)],
    Decimal: [Decimal(1), Decimal("2.50"), Decimal("20270101")],
    date: [date(2027, 1, 1)],
    datetime: [datetime(2027, 1, 1), datetime(2027, 1, 1, 2, 3, 4, 5, UTC)],
    time: [time(1, 2)],
    timedelta: [timedelta(seconds=1), timedelta(microseconds=-1)],
    Path: [Path("red"), Path("/1")],
}
SCALARS = STANDARD | {kind: list(kind) for kind in (Color, Code, Level)}
SCALARS |= {Access: [Access(0), Access(3)], Literal["red", 1]: ["red", 1]}
RECORDS = ("dataclass", "named tuple", "typed dict")
MODELS = ("model", "pydantic dataclass")


def described(value):
    """Return something that is equal only for equal values with the same types. It shares no code with the SDK."""
    if isinstance(value, pydantic.BaseModel) or dataclasses.is_dataclass(value):
        return type(value), described(vars(value))
    if isinstance(value, dict):
        return dict, frozenset(map(described, value.items()))
    if isinstance(value, set | frozenset):
        return isinstance(value, set), frozenset(map(described, value))
    if isinstance(value, list | tuple | deque):
        return type(value), tuple(map(described, value))
    return type(value), value


class Generator:
    """Its methods return a hint, and a function that makes values of it."""

    def __init__(self, random, records=RECORDS + MODELS):
        self._random = random
        self._records = records
        self._numbers = itertools.count()

    def any(self, depth=3):
        if depth == 0:
            return self._scalar()
        kinds = [self._key, self._untyped, self._collection, self._collection, self._union, self._union, self.record]
        return self._random.choice(kinds)(depth - 1)

    def _several(self, make):
        return [make() for _ in range(self._random.randrange(3))]

    def _scalar(self, choices=SCALARS):
        hint, values = self._random.choice(list(choices.items()))
        return hint, lambda: self._random.choice(values)

    def _key(self, depth):
        (first, make_first), (second, make_second) = self._scalar(), self._scalar()
        pair = tuple[first, second], lambda: (make_first(), make_second())
        return self._random.choice([self._scalar(), self._scalar(), pair, self._union(0)])

    def _untyped(self, depth):
        def scalar():
            return self._scalar(STANDARD)[1]()

        def key():
            return self._random.choice([scalar(), "a", "b", (scalar(),)])

        def make():
            inner = self._untyped(depth - 1)[1] if depth else scalar
            imitation = {self._random.choice(["$python", "$type"]): self._random.choice(["date", "dict"]), "value": "1"}
            mapping = {each: inner() for each in self._several(key)}
            return self._random.choice([scalar(), self._several(inner), set(self._several(key)), mapping, imitation])

        return Any, make

    def _collection(self, depth):
        (inner, make), (key, make_key) = self.any(depth), self._key(depth)
        return self._random.choice(
            [
                (list[inner], lambda: self._several(make)),
                (deque[inner], lambda: deque(self._several(make))),
                (tuple[inner, ...], lambda: tuple(self._several(make))),
                (set[key], lambda: set(self._several(make_key))),
                (frozenset[key], lambda: frozenset(self._several(make_key))),
                (dict[key, inner], lambda: {each: make() for each in self._several(make_key)}),
                (
                    dict[str, inner],
                    lambda: {each: make() for each in self._random.choice(["ab", ["$python", "value"]])},
                ),
            ]
        )

    def _union(self, depth):
        hints, makers = zip(*(self.any(depth) for _ in range(self._random.randint(2, 3))), strict=True)
        return Union[hints], lambda: self._random.choice(makers)()  # noqa: UP007

    def record(self, depth):
        name, style = f"Record{next(self._numbers)}", self._random.choice(self._records)
        (first, make_first), (second, make_second) = self.any(depth), self._key(depth)
        default, alias = make_second(), self._random.choice(["b", "B"]) if style in MODELS else "b"
        if style == "typed dict":
            kind = TypedDict(name, {"a": first, "b": second}, total=False)  # noqa: UP013
        elif style == "named tuple":
            kind = NamedTuple(name, [("a", first), ("b", second)])  # noqa: UP014
        elif style == "dataclass":
            kind = dataclasses.make_dataclass(name, [("a", first), ("b", second, default)])
        elif style == "model":
            kind = pydantic.create_model(name, a=(first, ...), b=(second, pydantic.Field(default, alias=alias)))
        else:
            members = {"__annotations__": {"a": first, "b": second}, "b": pydantic.Field(default, alias=alias)}
            kind = pydantic.dataclasses.dataclass(type(name, (), members))

        def make():
            is_set = style == "named tuple" or self._random.random() < 0.5
            return kind(a=make_first(), **({alias: make_second()} if is_set else {}))

        return kind, make
