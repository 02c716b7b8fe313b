"""Handlers written for release 1.4, besides those of 1.3. Never adapt them to a later library."""

import asyncio
from decimal import Decimal
from enum import Enum
from subprocess import CompletedProcess
from typing import Any
from uuid import UUID

from host import call, handlers_of, serve, step

from scheduled_db import ApiError, App, current_job

earlier = handlers_of("1.3")

# Longer than the second for which release 1.3 withheld a result.
SLOW_READ_SECONDS = 1.2


class Plan(Enum):
    BASIC = 1


def reminder(url: str, /) -> None:
    step(url, "ask")
    try:
        current_job().wait_for_event("answer", str, timeout="100ms")
    except TimeoutError:
        step(url, "remind")
        step(url, current_job().wait_for_event("answer", str, timeout="1d"))


async def slow_deadline(url: str, /) -> None:
    job = current_job()

    async def slow_answer() -> str:
        await asyncio.sleep(SLOW_READ_SECONDS)
        return await job.await_for_event("answer", str, timeout="7d")

    branches = [asyncio.ensure_future(slow_answer()), asyncio.ensure_future(job.asleep("limit", "1d"))]
    [winner], _ = await asyncio.wait(branches, return_when=asyncio.FIRST_COMPLETED)
    await earlier.astep(url, winner.result() or "cancel")
    await job.asleep("follow-up", "1d")
    await earlier.astep(url, "survey")


def add_tasks(app: App) -> None:
    earlier.add_tasks(app)

    @app.task(name="lateAnswer")
    def late_answer(url: str, /) -> None:
        try:
            current_job().wait_for_event("answer", str, timeout="100ms")
        except TimeoutError:
            try:
                app.jobs.send_event(current_job().id, "answer", "pay")
            except ApiError as error:
                step(url, str(error.problem.get("reason")))

    @app.task(name="letter")
    def letter(url: str, /) -> None:
        call(url, "page")

    @app.task(name="mailing")
    def mailing(url: str, /) -> None:
        current_job().children("pages", {f"p{page}": letter.job(url) for page in range(12)}).raise_if_incomplete()
        step(url, "archive")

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

    app.task(name="reminder")(reminder)
    app.task(name="slowDeadline")(slow_deadline)


if __name__ == "__main__":
    serve(add_tasks)
