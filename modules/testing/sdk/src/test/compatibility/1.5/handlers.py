"""Handlers written for release 1.5. Never adapt them to a later library."""

from functools import partial

from host import call, handlers_of, serve, step

from scheduled_db import App, StepFailedError, current_job

earlier = handlers_of("1.4")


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
    earlier.add_tasks(app)
    for handler in carriers, fulfill, nudge:
        app.task(name=handler.__name__)(handler)


if __name__ == "__main__":
    serve(add_tasks)
