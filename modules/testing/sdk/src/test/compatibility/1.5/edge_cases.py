"""Handlers with timeouts, slow reads and many children. Never adapt them to a later library."""

import asyncio

import steps_and_waits
from host import call, step

from scheduled_db import ApiError, App, current_job

SLOW_READ_SECONDS = 1.2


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
    await steps_and_waits.astep(url, winner.result() or "cancel")
    await job.asleep("follow-up", "1d")
    await steps_and_waits.astep(url, "survey")


def add_tasks(app: App) -> None:
    steps_and_waits.add_tasks(app)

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

    app.task(name="reminder")(reminder)
    app.task(name="slowDeadline")(slow_deadline)
