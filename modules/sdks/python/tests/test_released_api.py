"""Keeps the names and parameters of each release since 1.5. RECORD_API=VERSION records those of a new one."""

import inspect
import os
import re
import sys
from pathlib import Path

import pytest

import scheduled_db
import scheduled_db.testing

RELEASED = Path(__file__).parent / "released"


def is_ours(value):
    return getattr(value, "__module__", "").startswith("scheduled_db")


def describe_function(name, function):
    parameters = list(inspect.signature(function).parameters.values())
    variadic = (inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD)
    required = [each.name for each in parameters if each.default is each.empty and each.kind not in variadic]
    yield f"{'async ' if inspect.iscoroutinefunction(function) else ''}{name}({', '.join(required)})"
    for position, each in enumerate(parameters):
        if each.name != "self":
            place = f" at {position}" if each.kind <= each.POSITIONAL_OR_KEYWORD else ""
            yield f"{name} accepts {each.name}{place}"


def classes_in_signature(function):
    names = vars(sys.modules[function.__module__])
    found = (names.get(word) for word in re.findall(r"\b[A-Z]\w+", str(inspect.signature(function))))
    return [each for each in found if inspect.isclass(each) and is_ours(each)]


def describe_class(cls, seen):
    if cls in seen:
        return
    seen.add(cls)
    if issubclass(cls, BaseException):
        yield from (f"{cls.__name__} extends {base.__name__}" for base in cls.__mro__[1:-1])
    members = {}
    for base in filter(is_ours, reversed(cls.__mro__)):
        members |= dict.fromkeys(inspect.get_annotations(base)) | dict(vars(base))
    for name, member in members.items():
        if name.startswith("_"):
            continue
        if inspect.isfunction(member):
            yield from describe_function(f"{cls.__name__}.{name}", member)
            for other in classes_in_signature(member):
                yield from describe_class(other, seen)
        else:
            yield f"{cls.__name__} has {name}"


def describe_api():
    seen = set()
    yield from describe_function("App", scheduled_db.App)
    for module in (scheduled_db, scheduled_db.testing):
        for name in module.__all__:
            yield f"{module.__name__} exports {name}"
            value = getattr(module, name)
            if inspect.isclass(value):
                yield from describe_class(value, seen)
            elif inspect.isfunction(value):
                yield from describe_function(name, value)
    for name, value in vars(scheduled_db.App("shop")).items():
        if not name.startswith("_"):
            yield f"App has {name}"
            if is_ours(type(value)):
                yield from describe_class(type(value), seen)


def test_the_api_of_every_release_still_exists():
    current = set(describe_api())
    if version := os.environ.get("RECORD_API"):
        with (RELEASED / f"{version}.txt").open("x") as file:
            file.writelines(f"{line}\n" for line in sorted(current))
    files = sorted(RELEASED.glob("*.txt"))
    assert files
    for path in files:
        assert set(path.read_text().splitlines()) - current == set(), path.name


@pytest.mark.parametrize("changed", [lambda b, a=1: 0, lambda a, b: 0, lambda a, *, b=1: 0, lambda a, b=1, *, c: 0])
def test_an_incompatible_signature_is_detected(changed):
    assert set(describe_function("f", lambda a, b=1: 0)) - set(describe_function("f", changed))
