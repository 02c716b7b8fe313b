"""Counts the prime numbers below the limit in each job's payload."""

import math

from worker import Job, work


def count_primes(job: Job) -> dict[str, int]:
    job.log(f"starting with {job.data}")
    limit = job.data["below"]
    start, count = job.checkpoint or (2, 0)
    for number in range(start, limit):
        if job.stop.is_set():
            raise InterruptedError(f"stopped at {number}")
        count += all(number % divisor for divisor in range(2, math.isqrt(number) + 1))
        if number % 100 == 0:
            job.report(number / limit, checkpoint=(number + 1, count))
    return {"primes": count}


work("math", {"count-primes": count_primes})
