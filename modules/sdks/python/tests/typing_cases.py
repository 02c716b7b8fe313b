"""Checked by strict mypy, which fails if a line with "type: ignore" doesn't have that error."""

from functools import partial
from typing import Any, assert_type
from uuid import UUID

from scheduled_db import AnyEvent, App, Job, JobHandle

app = App()


@app.task(retry={"give_up_after": "1h"})
def invoice(order: UUID, copy: bool = False) -> str:
    return str(order)


@app.task
async def sync(account: int) -> int:
    return account


async def results_are_inferred(order: UUID, job: Job) -> None:
    assert_type(invoice(order), str)
    assert_type(await sync(7), int)
    assert_type(invoice.using(delay="1h").enqueue(order, copy=True).result(), str)
    assert_type(await sync.aenqueue(7), JobHandle[int])
    assert_type(app.enqueue_many(sync.job(each) for each in range(3)), list[JobHandle[int]])
    assert_type(app.jobs.put("id", sync.job(7)), JobHandle[int])
    assert_type(job.step("bill", invoice, order), str)
    assert_type(await job.astep("sync", sync, 7), int)
    assert_type(job.children("all", {"a": sync.job(7)}).results(), list[int])
    assert_type(job.children("all", [sync.job(7)]).results(), list[int])
    assert_type(job.wait_for_event("approval", bool, timeout="1d"), bool)
    assert_type(job.try_step("bill", partial(invoice, order), attempts=5), str)
    assert_type(await job.atry_step("sync", partial(sync, 7)), int)
    assert_type(job.wait_for_any("answer", ["paid", "voided"], timeout="1d"), AnyEvent[Any])
    assert_type(await job.await_for_any("answer", {"paid": UUID, "voided": UUID}, timeout="1d"), AnyEvent[UUID])
    mixed = job.wait_for_any("answer", {"paid": UUID, "voided": str}, timeout="1d")
    assert_type(mixed, AnyEvent[Any])
    assert_type(job.wait_for_any("answer", {"paid": UUID | None, "seen": None}, timeout="1d"), AnyEvent[Any])
    assert_type(job.all([partial(invoice, order)], concurrency=2), list[str])
    assert_type(await job.aall(partial(sync, each) for each in range(3)), list[int])
    app.queues.set("crm", order="fair", key_rate={"starts": 5, "per": 1}, key_backoff="release")
    await app.queues.aupdate("crm", rate=None, key_overrides={"acme": {"concurrency": 20}, "initech": None})


def mistakes_are_rejected(order: UUID, job: Job) -> None:
    invoice.enqueue("7")  # type: ignore[arg-type]
    invoice.enqueue()  # type: ignore[call-arg]
    invoice.enqueue(order, cpy=True)  # type: ignore[call-arg]
    invoice.using(dely="1h")  # type: ignore[call-arg]
    invoice.using(retry={"attempts": 3})  # type: ignore[typeddict-unknown-key]
    sync.job("7")  # type: ignore[arg-type]
    job.step("bill", invoice, 7)  # type: ignore[arg-type]
    job.try_step("bill", invoice)  # type: ignore[arg-type]
    job.all([invoice(order)])  # type: ignore[arg-type]
    app.queues.set("crm", key_backoff="free")  # type: ignore[arg-type]
    app.queues.set("crm", key_overrides={"acme": {"limit": 20}})  # type: ignore[dict-item]
