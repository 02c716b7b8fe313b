"""However a branch reads outside steps, it is never left behind silently."""

import asyncio
from types import SimpleNamespace

import pytest
from concurrency import alongside
from simulation import DAY, HOUR, now
from test_branches import in_group, race, simulate


def later(seconds, callback, *args):
    """Call back from outside the handler's tasks, as another job would."""
    loop = asyncio.get_running_loop()
    loop.call_soon(lambda: loop.call_later(seconds, callback, *args))


async def pages(seconds):
    end = now() + seconds
    while True:
        await asyncio.gather(asyncio.sleep(0.5), asyncio.sleep(1))
        if now() >= end:
            break


async def polling(seconds):
    later(seconds, (ready := asyncio.Event()).set)
    while not ready.is_set():
        await asyncio.sleep(20)


async def own_future(seconds):
    later(seconds, (future := asyncio.Future()).set_result, None)
    await future


async def own_queue(seconds):
    later(seconds, (queue := asyncio.Queue()).put_nowait, None)
    await queue.get()


async def shared_lock(seconds):
    await (lock := asyncio.Lock()).acquire()
    later(seconds, lock.release)
    async with lock:
        pass


async def unjoined(wait, branch):
    async with alongside(lambda: branch):
        await wait


READS = [pages, polling, own_future, own_queue, shared_lock]


@pytest.mark.parametrize("read", READS)
@pytest.mark.parametrize("join", [asyncio.gather, in_group, race, unjoined])
@pytest.mark.parametrize("seconds", [8, 100])
def test_a_suspension_waits_for_a_read_or_names_its_task(read, join, seconds):
    async def flow(job, world):
        def step():
            return job.astep("ask", world.effect, "ask")

        async def ask():
            await read(seconds)
            await step()

        async def answer():
            async with asyncio.Lock():
                await job.asleep("rest", "1h")

        await join(answer(), ask())

    execution = simulate(flow)
    if seconds < 60:
        assert execution.times["ask"] < 21 and not execution.log
    else:
        [line] = execution.log
        assert '"ask"' in line


def test_a_suspension_waits_for_a_shared_semaphore_of_which_it_holds_a_permit():
    async def flow(job, world):
        async def branch(name):
            async with shared.semaphore:
                await job.astep(name, world.effect, name)
                await job.asleep(f"rest {name}", "1h")

        later(8, shared.semaphore.release)
        await asyncio.gather(*map(branch, "ab"))

    shared = SimpleNamespace(semaphore=asyncio.Semaphore())
    assert simulate(flow).times["b"] < 9


def test_a_branch_that_was_blocked_for_a_period_can_read_afterward():
    async def flow(job, world):
        async def ask():
            await ready.wait()
            await own_future(8)
            await job.astep("ask", world.effect, "ask")

        ready = asyncio.Event()
        async with alongside(ask):
            await job.asleep("first", "1h")
            ready.set()
            await job.asleep("second", "1d")

    assert simulate(flow).times["ask"] < HOUR + 9


@pytest.mark.parametrize("read", READS)
def test_a_branch_that_reads_after_its_event_wins_after_an_outage(read):
    async def flow(job, world):
        async def payment():
            await job.await_for_event("paid", timeout="7d")
            await read(8)
            world.effect("ship")

        await race(payment(), job.asleep("limit", "1d"))

    assert simulate(flow, events={"paid": HOUR}, outage=(HOUR / 2, 2 * DAY)).effects == ["ship"]


@pytest.mark.parametrize("reads", [(8, 0.02), (0.02, 8), (8, 8), (0.02, 0.02), (12, 0.02)])
@pytest.mark.parametrize("read", [asyncio.sleep, own_future])
def test_a_step_that_is_added_to_the_winner_does_not_let_a_late_event_win(read, reads):
    async def flow(job, world):
        async def payment():
            await read(reads[is_deployed])
            await job.await_for_event("paid", timeout="1h")
            return "ship"

        async def deadline():
            await job.asleep("deadline", 10)
            if is_deployed:
                await job.astep("new", asyncio.sleep, 3)
            return "cancel"

        is_deployed = now() > 60
        decision = await race(payment(), deadline())
        await job.astep(decision, world.effect, decision)
        for _ in range(2):
            await job.asleep("rest", 60)

    execution = simulate(flow, events={"paid": 25})
    assert (execution.outcome, execution.effects, execution.errors, execution.log) == ("completed", ["cancel"], [], [])


@pytest.mark.parametrize("link", ["task", "gather", "event", "deadline"])
def test_a_suspension_waits_for_a_task_without_calls_that_a_branch_needs(link):
    async def flow(job, world):
        async def poll():
            await polling(30)
            ready.set()

        async def ask():
            if link == "deadline":
                await race(task, job.asleep("limit", "1h"))
            else:
                await (ready.wait() if link == "event" else task if link == "task" else asyncio.gather(task))
            await job.astep("ask", world.effect, "ask")

        ready, task = asyncio.Event(), asyncio.create_task(poll())
        await asyncio.gather(ask(), job.asleep("rest", "1h"))

    execution = simulate(flow)
    assert execution.times["ask"] < 41 and not execution.log


@pytest.mark.parametrize("seconds", [4, 8])
def test_a_task_whose_call_is_hidden_gets_five_seconds_or_is_reported(seconds):
    async def flow(job, world):
        async def ask(method):
            await asyncio.sleep(seconds)
            await getattr(job, method)("ask", int)

        task = asyncio.create_task(ask("astep"))
        await job.asleep("rest", "1h")
        await task

    assert ['called "ask" late' in each for each in simulate(flow).log] == [True] * (seconds > 5)


def test_a_task_whose_hidden_call_is_dropped_is_logged():
    async def flow(job, world):
        async def ask(method):
            await asyncio.sleep(8)
            await getattr(job, method)("ask", int)

        task = asyncio.create_task(ask("astep"))
        await job.asleep("rest", "1h")
        task.cancel()

    [line] = simulate(flow).background
    assert '"ask"' in line


@pytest.mark.parametrize("is_parallel", [True, False])
def test_a_retry_can_read_fewer_items_if_their_steps_are_named_after_them(is_parallel):
    async def flow(job, world):
        async def send(item):
            await asyncio.sleep("abcd".index(item))
            await job.astep(f"send {item}", world.effect, item, item == "c")

        async with alongside(lambda: polling(DAY)):
            await pages(0)
            sends = map(send, "abcd" if job.attempt == 1 else "cd")
            for each in [in_group(*sends)] if is_parallel else sends:
                await each
            await job.astep("summary", int)

    execution = simulate(flow)
    assert (execution.effects, execution.log[1:]) == (list("abccd"), [])
