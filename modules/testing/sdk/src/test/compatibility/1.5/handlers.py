"""Handlers written for release 1.5. Never adapt them to a later library."""

from decimal import Decimal
from enum import Enum
from functools import partial
from subprocess import CompletedProcess
from typing import Any
from uuid import UUID

import edge_cases
from host import call, serve, step

from scheduled_db import App, StepFailedError, current_job


# Stored steps name this class as a member of __main__.
class Plan(Enum):
    BASIC = 1


def carriers(url: str, /) -> None:
    try:
        current_job().try_step("express", partial(call, url, "express"), attempts=3, backoff="100ms")
    except StepFailedError:
        step(url, "post")
    current_job().sleep("night", "1d")
    step(url, "survey")


def fulfill(url: str, /) -> None:
    step(url, decision("1d"))
    current_job().sleep("follow-up", "1d")
    step(url, "survey")


def nudge(url: str, /) -> None:
    step(url, decision("100ms"))
    step(url, decision("1d"))


def decision(timeout: str) -> str:
    first = current_job().wait_for_any("decision", ["withdrawn", "answer"], timeout=timeout)
    return str(first.value) if first.event == "answer" else "remind"


def add_tasks(app: App) -> None:
    edge_cases.add_tasks(app)

    @app.task(name="describe")
    def describe(url: str, content: str | bytes, details: dict[str, Any]) -> None:
        for value in content, *details.values():
            call(url, repr(value))

    @app.task(name="values")
    def values(url: str, /) -> None:
        def scan() -> CompletedProcess[bytes]:
            call(url, "scan")
            return CompletedProcess(["scan"], 0)

        job = current_job()
        job.step("scan", scan)
        plan, total, customer = job.step("quote", lambda: (Plan.BASIC, Decimal("9.50"), UUID(int=7)))
        job.sleep("night", "1d")
        step(url, plan.name)
        child = describe.job(url, b"hi", {"total": total, "customer": customer})
        job.children("describe", {"quote": child}).raise_if_incomplete()

    for handler in carriers, fulfill, nudge:
        app.task(name=handler.__name__)(handler)


if __name__ == "__main__":
    serve(add_tasks)
