"""Races that work outside steps decides. Either branch may win, but never both."""

import asyncio
from random import Random

import pytest
from simulation import Execution
from test_replay_property import SEEDS


async def first(branches, style):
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


@pytest.mark.parametrize("style", ["cancel", "keep", "as_completed"])
@pytest.mark.parametrize(
    ("reads", "later", "winner"), [((3, 0.02), (0.02, 3), "b"), ((3, 0), (0, 59), "b"), ((2, 3), (3, 0), "a")]
)
def test_a_race_that_its_last_reads_decided_keeps_its_winner(style, reads, later, winner):
    execution = run_race(style, reads, later)
    assert (execution.effects, execution.errors, execution.log) == ([f"win {winner}", f"end {winner}"], [], [])


def test_a_winner_whose_read_outlasts_the_period_fails_its_attempt_before_new_work():
    execution = run_race("cancel", (3, 0), (0, 500), (0, 3))
    [error] = execution.errors
    assert 'the branch with "a" ended before the one with "b"' in error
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


@pytest.mark.parametrize("seed", SEEDS)
def test_a_generated_race_takes_one_path(seed):
    random = Random(seed)
    style = random.choice(["cancel", "cancel", "keep", "as_completed"])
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
