"""Handlers with steps, events and parallel branches. Never adapt them to a later library."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

from host import Unavailable, call, step

from scheduled_db import App, JobFailure, current_job

# Held calls would fill the default executor on a machine with few cores.
THREADS = ThreadPoolExecutor(100)


async def order(url: str, /) -> None:
    await astep(url, "reserve")
    try:
        await astep(url, "charge")
    except Exception:
        if current_job().is_last_attempt:
            await astep(url, "release")
        raise
    await astep(url, "ship")


def checked_order(url: str, /) -> None:
    step(url, "reserve")
    try:
        call(url, "check")
    except Exception:
        if current_job().is_last_attempt:
            step(url, "release")
        raise
    step(url, "ship")


def slow_undo(url: str, /) -> None:
    step(url, "reserve")
    try:
        step(url, "charge")
    except Exception:
        if current_job().is_last_attempt:
            step(url, "warn")
            current_job().sleep("grace", "1d")
            step(url, "release")
        raise
    step(url, "ship")


def audited(url: str, /) -> None:
    step(url, f"audit {current_job().attempt}")
    step(url, "charge")


def batch(url: str, /) -> None:
    for item in range(1, 31):
        step(url, str(item))


async def course(url: str, /) -> None:
    await astep(url, "a")
    await current_job().asleep("night", "1d")
    await astep(url, "b")


def refund_in_catch(url: str, /) -> None:
    try:
        step(url, "charge")
        step(url, "ship")
    except BaseException:
        call(url, "refund")
        raise


def refund_in_finally(url: str, /) -> None:
    is_shipped = False
    try:
        step(url, "charge")
        step(url, "ship")
        is_shipped = True
    finally:
        if not is_shipped:
            call(url, "refund")


def renew(url: str, /) -> None:
    try:
        step(url, "charge")
    except Unavailable:
        step(url, "remind")
        current_job().sleep("grace", "1d")
        step(url, "suspend")


def alerting(url: str, /) -> None:
    try:
        step(url, "charge")
    except Exception:
        step(url, "alert")
        raise
    step(url, "ship")


def trip(url: str, /) -> None:
    step(url, "hotel")
    try:
        step(url, "flight")
    except Unavailable as error:
        step(url, "cancel")
        raise JobFailure("no flight is available", final=True) from error


def lessons(url: str, /) -> None:
    for lesson in "ab":
        current_job().step("send", call, url, lesson)
        current_job().sleep("night", "1d")


def approval(url: str, /) -> None:
    step(url, "ask")
    step(url, current_job().wait_for_event("answer", str, timeout="7d"))


async def deadline(url: str, /) -> None:
    job = current_job()
    answer = asyncio.ensure_future(job.await_for_event("answer", str, timeout="7d"))
    limit = asyncio.ensure_future(job.asleep("limit", "1d"))
    [winner], _ = await asyncio.wait([answer, limit], return_when=asyncio.FIRST_COMPLETED)
    await astep(url, winner.result() or "cancel")
    await job.asleep("follow-up", "1d")
    await astep(url, "survey")


async def branches(url: str, /) -> None:
    async def answer() -> None:
        await astep(url, await current_job().await_for_event("answer", str, timeout="7d"))

    async def invoice() -> None:
        await current_job().asleep("night", "1d")
        await astep(url, "invoice")

    await asyncio.gather(answer(), invoice())
    await astep(url, "close")


async def astep(url: str, effect: str) -> None:
    async def work() -> None:
        await asyncio.get_running_loop().run_in_executor(THREADS, call, url, effect)

    await current_job().astep(effect, work)


def add_tasks(app: App) -> None:
    @app.task(name="page")
    def page(url: str, /) -> None:
        call(url, "page")

    @app.task(name="report")
    def report(url: str, /) -> None:
        group = current_job().children("pages", {key: page.job(url) for key in "pab"})
        group.raise_if_incomplete()
        step(url, "print " + "".join(child.key for child in group))
        current_job().sleep("night", "1d")
        step(url, "archive")

    for handler in order, audited, batch, course, renew, alerting, trip, lessons, approval, deadline, branches:
        app.task(name=handler.__name__)(handler)
    app.task(name="checkedOrder")(checked_order)
    app.task(name="slowUndo")(slow_undo)
    app.task(name="refundInCatch")(refund_in_catch)
    app.task(name="refundInFinally")(refund_in_finally)
