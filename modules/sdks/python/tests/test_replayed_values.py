"""A later pass takes the same branch as the first, or the worker warns."""

import pickle
import subprocess
import sys
from contextlib import suppress
from dataclasses import dataclass, field, make_dataclass
from pathlib import Path
from typing import Literal

import pytest
from simulation import Execution
from support import until

from scheduled_db import StepFailedError, _logs, current_job
from scheduled_db._values import decode, decode_stored, encode


@pytest.mark.parametrize(
    ("name", "failing", "sent", "warnings"),
    [("send", "d", "abc", 2), ("send", "b", "acdef", 1), ("send {}", "d", "abcdef", 0)],
)
def test_a_changed_list_under_one_name_is_reported(app, run, effect, caplog, name, failing, sent, warnings):
    done = []

    def send(user):
        done.append(effect(user, fails=user == failing))

    def flow(job):
        for user in [each for each in "abcdef" if each not in done]:
            job.step(name.format(user), send, user)
        return job.execution_id

    execution = str(app.executions.get(run(flow)))
    until(_logs.flush)
    assert "".join(done) == sent
    assert ("with other arguments" in execution) == (warnings > 0)
    assert ("without reaching the step" in caplog.text) == ("unreached_step" in execution) == (warnings > 1)


def test_a_retry_that_catches_the_failure_has_reached_its_step(app, run, effect):
    def flow(job):
        with suppress(StepFailedError):
            job.step("send", effect, "send", fails=9)
        return job.execution_id

    assert "unreached_step" not in str(app.executions.get(run(flow)))


def remind(job, effect):
    while True:
        try:
            return job.wait_for_event("ok", timeout="1d")
        except TimeoutError:
            job.step("remind", effect, "remind")


def test_a_wait_that_timed_out_can_be_repeated(app, scheduled_db, effect):
    handle = app.task(name="flow")(lambda: remind(current_job(), effect)).enqueue()
    scheduled_db.advance("60h")
    assert handle.send_event("ok", "yes")
    assert (handle.result(), len(effect)) == ("yes", 2)


def test_a_rollback_can_read_arguments_and_steps_with_an_added_field(app, scheduled_db):
    added = [("note", str, ""), ("tags", list[str], field(default_factory=list))]

    def deploy(kind):
        def load() -> kind:
            return kind(2, "set by the new code")

        def flow(order: kind) -> int:
            loaded = current_job().step("load", load)
            current_job().sleep("rest", "1d")
            return order.id + loaded.id

        scheduled_db.apps = [type(app)("shop")]
        return scheduled_db.apps[0].task(name="flow")(flow)

    new = make_dataclass("Order", [("id", int), *added])
    handle = deploy(new).enqueue(new(1))
    scheduled_db.advance("1h")
    deploy(make_dataclass("Order", [("id", int)]))
    scheduled_db.advance("1d")
    assert handle.result() == 3


@dataclass
class Small:
    id: int


@dataclass
class Large:
    id: int
    size: int = 1


@dataclass
class Tagged:
    kind: Literal["tagged"] = "tagged"


def test_defaulted_and_unknown_fields_do_not_confuse_the_members_of_a_union():
    assert encode(Large(7), Small | Large, "x") == {"id": 7, "size": 1}
    assert encode(Tagged(), Tagged, "x") == {"kind": "tagged"}
    assert decode_stored({"id": 7, "size": 2, "new": 0}, Small | Large, "x") == Large(7, 2)


def test_children_over_a_set_get_their_own_results(app, run):
    upper = app.task(name="upper")(lambda user: user.upper())

    def flow(job):
        users = job.step("users", lambda: set("fedcba"))
        return " ".join(map("".join, zip(users, job.children("all", map(upper.job, users)).results(), strict=True)))

    assert run(flow) == "aA bB cC dD eE fF"


def test_restored_sets_behave_like_sets():
    model = pytest.importorskip("pydantic").create_model("Team", users=(list[set[str]], ...))
    [users] = (team := decode({"users": [list("fedcba")]}, model, "x")).users
    assert list(pickle.loads(pickle.dumps(users))) == list({"a"} | users) == list("abcdef")
    assert decode(encode(team, model, "x"), model, "x") == team
    assert (users.pop(), repr(users & {"b"})) == ("a", "{'b'}")
    assert list(decode([10, 2, 33], set[int], "x")) == list(set(iter([10, 2, 33])))


@pytest.mark.parametrize("commits", [True, False])
def test_a_step_with_uncommitted_writes_is_reported(commits):
    pytest.importorskip("sqlalchemy")
    from sqlalchemy import create_engine, text
    from sqlalchemy.orm import Session

    def flow(job):
        def insert():
            session.execute(text("insert into numbers values (1)"))
            if commits:
                session.commit()
            session.execute(text("select 1"))

        with Session(create_engine("sqlite://")) as session:
            session.execute(text("create table numbers (number)"))
            job.step("insert", insert)

    assert ["uncommitted writes" in line for line in Execution().run(flow).log] == [True] * (not commits)


def test_uncommitted_writes_are_reported_if_the_handler_imports_sqlalchemy():
    pytest.importorskip("sqlalchemy")
    program = """
from simulation import Execution

def flow(job):
    from sqlalchemy import create_engine, text

    with create_engine("sqlite://").begin() as connection:
        connection.execute(text("create table numbers (number)"))
        job.step("insert", lambda: connection.execute(text("insert into numbers values (1)")).rowcount)

print(Execution().run(flow).log)
"""
    output = subprocess.check_output([sys.executable, "-c", program], cwd=Path(__file__).parent, text=True)
    assert "uncommitted writes" in output
