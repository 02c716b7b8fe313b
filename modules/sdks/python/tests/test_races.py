"""Races that work outside steps decides. Either branch may win, but never both."""

import asyncio
from functools import partial
from random import Random

import pytest
from concurrency import alongside
from simulation import Execution
from test_branches import with_timeout
from test_replay_property import SEEDS

STYLES = ["cancel", "keep", "as_completed", "queue", "event", "future", "callback"]


async def first_announced(branches, style):
    queue, event, future = asyncio.Queue(), asyncio.Event(), asyncio.get_running_loop().create_future()

    def announce(name):
        queue.put_nowait(name)
        event.set()
        if not future.done():
            future.set_result(name)

    async def run(branch):
        announce(await branch)

    tasks = [asyncio.create_task(each if style == "callback" else run(each)) for each in branches]
    for each in tasks if style == "callback" else ():
        each.add_done_callback(lambda task: task.cancelled() or announce(task.result()))
    try:
        await (queue.get() if style == "queue" else event.wait() if style == "event" else future)
        return future.result()
    finally:
        for each in tasks if style != "event" else ():
            each.cancel()


async def first(branches, style):
    if style in STYLES[3:]:
        return await first_announced(branches, style)
    tasks = list(map(asyncio.create_task, branches))
    if style == "as_completed":
        return await next(iter(asyncio.as_completed(tasks)))
    done, losers = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for each in losers if style == "cancel" else ():
        each.cancel()
    return min(each.result() for each in done)


async def read(seconds):
    if seconds:
        await asyncio.sleep(seconds)


async def follow(job, execution, winner):
    await job.astep(f"win {winner}", execution.effect, f"win {winner}")
    await job.asleep("rest", 40)
    await job.astep(f"end {winner}", execution.effect, f"end {winner}")


def run_race(style, *reads):
    """Race two steps, each followed by a read. Each pass takes the next pair of lengths."""

    async def handler(job):
        async def branch(name, work, after):
            await job.astep(name, asyncio.sleep, work)
            await read(after)
            return name

        a, b = reads[min(execution.passes, len(reads)) - 1]
        await follow(job, execution, await first([branch("a", 0, a), branch("b", 1.5, b)], style))

    execution = Execution()
    return execution.run(handler)


@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize(
    ("reads", "later", "winner"), [((3, 0.02), (0.02, 3), "b"), ((3, 0), (0, 59), "b"), ((2, 3), (3, 0), "a")]
)
def test_a_race_that_its_last_reads_decided_keeps_its_winner(style, reads, later, winner):
    execution = run_race(style, reads, later)
    assert (execution.effects, execution.errors, execution.log) == ([f"win {winner}", f"end {winner}"], [], [])


def test_a_winner_whose_read_outlasts_the_period_fails_its_attempt_before_new_work():
    execution = run_race("cancel", (3, 0), (0, 500), (0, 3))
    [error] = execution.errors
    assert '"win a" where an earlier pass called "win b"' in error
    assert execution.effects == ["win b", "end b"]


@pytest.mark.parametrize(("reads", "later", "winner"), [((0, 0, 3), (3, 0, 0), 0), ((3, 0, 1), (0, 0, 3), 1)])
def test_a_race_keeps_its_winner_if_the_handler_reads_before_it_waits(reads, later, winner):
    async def handler(job):
        async def branch(index):
            await job.astep(f"step {index}", int)
            await read(lengths[index])

        lengths = later if execution.effects else reads
        tasks = [asyncio.create_task(branch(index)) for index in range(2)]
        await read(lengths[2])
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        await follow(job, execution, min(map(tasks.index, done)))

    execution = Execution()
    assert execution.run(handler).effects == [f"win {winner}", f"end {winner}"]


@pytest.mark.parametrize("has_steps", [True, False])
def test_a_changed_winner_that_cannot_be_kept_is_named_in_both_logs(monkeypatch, has_steps):
    async def handler(job):
        async def branch(name):
            await job.astep(name, asyncio.sleep, name == "b")
            await read(3 * ((name == "a") == (execution.passes == 1)))
            queue.put_nowait(name)
            await asyncio.Event().wait()

        queue = asyncio.Queue()
        async with alongside(lambda: branch("a")), alongside(lambda: branch("b")):
            winner = await queue.get()
        if has_steps or winner == "b":
            await follow(job, execution, winner)

    execution, warnings = Execution(), []
    monkeypatch.setattr("scheduled_db._steps.inference.path_check.warn", warnings.append)
    [line] = execution.run(handler).log
    text = ('called "win a"' if has_steps else "ended") + ' where an earlier pass called "win b"'
    assert text in line and text in warnings[0]


def test_a_race_keeps_its_winner_if_its_tasks_start_in_another_order():
    async def handler(job):
        async def branch(name):
            await job.astep(name, asyncio.sleep, name == "b")
            await read(3 * (name == names[0]))
            return name

        names = "ba" if execution.effects else "ab"
        await follow(job, execution, await first(map(branch, names), "cancel"))

    execution = Execution()
    assert (execution.run(handler).effects, execution.log) == (["win b", "end b"], [])


def test_a_winner_that_waits_for_the_lock_of_another_job_is_kept():
    async def handler(job):
        async def branch():
            async with semaphore:
                return await job.astep("a", str, "a")

        semaphore = asyncio.Semaphore(not execution.effects)
        execution.loop.call_later(10, semaphore.release)
        await follow(job, execution, await first([branch(), job.asleep("limit", 30)], "cancel"))

    execution = Execution()
    assert (execution.run(handler).effects, execution.errors, execution.log) == (["win a", "end a"], [], [])


@pytest.mark.parametrize("seed", sorted({*SEEDS, 186, 283, 673, 1102}))  # In these, a replay decides the race.
def test_a_generated_race_takes_one_path(seed):
    random = Random(seed)
    style = random.choice(STYLES)
    # Only the first branch can be without calls.
    branches = [
        [(random.random() < 0.7, random.choice([0.01, 1, 2])) for _ in range(random.randint(bool(index), 2))]
        for index in range(random.randint(2, 3))
    ]
    execution = Execution(faults={random.randrange(30): "crash" for _ in range(random.choice([0, 2]))}, seed=seed)

    def any_read():
        return read(random.choice([0, 0, 0.02, 0.3, 1.2, 3, 10]))

    async def handler(job):
        async def branch(index):
            for number, (is_step, seconds) in enumerate(branches[index]):
                await any_read()
                name = f"{index}.{number}"
                await (job.astep(name, asyncio.sleep, seconds) if is_step else job.asleep(name, seconds))
            await any_read()
            return index

        winner = await first(map(branch, range(len(branches))), style)
        await any_read()
        await follow(job, execution, winner)

    execution.run(handler)
    winner = execution.effects[0][-1]
    assert (list(execution.times), execution.errors, execution.log) == ([f"win {winner}", f"end {winner}"], [], [])


async def first_to_lock(branches):
    async def run(branch):
        name = await branch
        async with lock:
            names.append(name)

    lock, names = asyncio.Lock(), []
    await asyncio.gather(*map(run, branches))
    return names[0]


async def first_to_publish(branches):
    async def run(branch):
        queue.put_nowait(await branch)
        await asyncio.Event().wait()

    queue = asyncio.Queue()
    tasks = [asyncio.create_task(run(each)) for each in branches]
    try:
        return await queue.get()
    finally:
        for each in tasks:
            each.cancel()


async def first_or_timer(branches, style):
    try:
        if style == "wait":
            done, _ = await asyncio.wait([asyncio.create_task(next(branches))], timeout=2.5)
            return int(not done)
        return await (asyncio.wait_for if style == "wait_for" else with_timeout)(next(branches), 2.5)
    except TimeoutError:
        return 1


OUTSIDE_RACES = [
    first_to_lock,
    first_to_publish,
    *(partial(first_or_timer, style=each) for each in ("wait", "wait_for", "timeout")),
    *(partial(first, style=each) for each in STYLES),
]


def run_outside_race(seed, stores_winner):
    random = Random(seed)
    lengths = [[random.choice([0.01, 1, 2]) for _ in range(random.choice([0, 0, 1, 2]))] for _ in range(2)]
    execution = Execution(faults={random.randrange(30): "crash" for _ in range(random.choice([0, 2]))}, seed=seed)

    def any_read():
        return read(random.choice([0, 0, 0.02, 0.3, 1.2, 3, 10]))

    async def handler(job):
        async def reader(index):
            await any_read()
            return index

        async def branch(index):
            for number, seconds in enumerate(lengths[index]):
                await any_read()
                await job.astep(f"{index}.{number}", asyncio.sleep, seconds)
            return await reader(index)

        branches = ((branch if lengths[index] else reader)(index) for index in range(2))
        winner = await OUTSIDE_RACES[seed % len(OUTSIDE_RACES)](branches)
        await follow(job, execution, await job.astep("winner", int, winner) if stores_winner else winner)

    return execution.run(handler)


@pytest.mark.parametrize("seed", sorted({*SEEDS, 171, 499, 768, 1408}))
def test_a_generated_race_of_outside_work_never_takes_both_paths_silently(seed):
    execution = run_outside_race(seed, stores_winner=False)
    if len({each[-1] for each in execution.effects}) > 1:
        assert any("where an earlier pass called" in each for each in execution.log)


@pytest.mark.parametrize("seed", sorted({*SEEDS, 136, 628}))
def test_a_generated_race_whose_winner_is_stored_neither_fails_nor_warns(seed):
    execution = run_outside_race(seed, stores_winner=True)
    winner = execution.effects[0][-1]
    assert (list(execution.times), execution.errors, execution.log) == ([f"win {winner}", f"end {winner}"], [], [])
    assert not execution.stalls


@pytest.mark.parametrize("stores_winner", [True, False])
def test_a_branch_that_acts_because_it_got_a_lock_first_is_reported_unless_that_is_stored(stores_winner):
    async def handler(job):
        async def branch(name):
            await read((name == "b") == (execution.passes == 1))
            async with lock:
                if not winners:
                    winners.append(await job.astep("winner", lambda: name) if stores_winner else name)
                if winners == [name]:
                    await job.astep(name, execution.effect, name)

        lock, winners = asyncio.Lock(), []
        await asyncio.gather(*map(branch, "ab"))
        await job.asleep("rest", 40)

    execution = Execution()
    execution.run(handler)
    if stores_winner:
        assert (execution.effects, execution.errors, execution.log) == (["a"], [], [])
    else:
        [line] = execution.log
        assert 'called "b" where an earlier pass called "a"' in line
