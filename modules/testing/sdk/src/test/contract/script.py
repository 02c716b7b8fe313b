"""Runs the programs of resumable.yaml, which describes their operations."""

import asyncio
from functools import partial
from pathlib import Path

from scheduled_db import JobFailure, StepFailedError, current_job


class Declined(Exception):
    pass


def record(text):
    job = current_job()
    with open("events", "a") as events:
        events.write(f"{job.id} {job.attempt} {text}\n")


async def work(name, operation):
    record(name)
    await asyncio.sleep(operation.get("millis", 0) / 1000)
    # Earlier runs may have been in other processes.
    runs = [line.split(" ", 2)[::2] for line in Path("events").read_text().splitlines()]
    if runs.count([current_job().id, name]) <= operation.get("fails", 0):
        raise JobFailure("declined", final=True) if operation.get("final") else Declined("declined")
    return name


def add_script(app):
    @app.task(name="script")
    async def script(program: list[dict], /) -> str:
        value = ""
        for operation in program:
            value = await apply(script, operation, value)
        return value


async def apply(script, operation, previous):
    job = current_job()
    match operation:
        case {"step": name, "tries": tries}:
            return await job.atry_step(name, partial(work, name, operation), attempts=tries)
        case {"step": name}:
            return await job.astep(name, work, name, operation)
        case {"note": name}:
            await job.astep(name, record, f"{name}={previous}")
            return previous
        case {"sleep": name, "for": duration}:
            await job.asleep(name, duration)
            return name
        case {"event": name, "timeout": timeout}:
            try:
                return await job.await_for_event(name, str, timeout=timeout)
            except TimeoutError:
                return "timed out"
        case {"any": name, "events": events, "timeout": timeout}:
            answer = await job.await_for_any(name, events, timeout=timeout)
            return f"{answer.event}:{answer.value}" if answer.event else "timed out"
        case {"children": name, "jobs": programs}:
            options = {"timeout": operation.get("timeout"), "allow_incomplete": operation.get("allow", False)}
            group = await job.achildren(name, map(script.job, programs), **options)
            return "timed out" if group.timed_out else ",".join([describe(child) async for child in group])
        case {"call": name, "job": program}:
            return await job.acall(name, script.using(queue=operation.get("queue")).job(program))
        case {"fail": message}:
            raise JobFailure(message, final=True)
        case {"try": program, "catch": fallback}:
            try:
                return await script(program)
            except StepFailedError:
                return await script(fallback)
        case {"repeat": count, "do": program}:
            return await script(program * count)
        case {"all": programs}:
            return ",".join(await job.aall(partial(script, each) for each in programs))
    raise JobFailure(f"unknown operation {operation}", final=True)


def describe(child):
    return child.result if child.outcome == "completed" else f"{child.outcome}:{child.error}"
