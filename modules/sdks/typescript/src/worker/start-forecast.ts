/** How long a lease may wait in the worker for a slot. */
export const MAX_HOLD_MS = 100;
/** The work to lease with one poll. It is below the limit, so that ordinary variation releases nothing. */
const PLANNED_MS = 75;
const MAX_SAMPLES = 100;
const MIN_SAMPLES = 3;
const QUICK_JOBS_AFTER_SLOW = 20;

/**
 * Predicts how many jobs a worker can start in time. It measures the intervals between the ends of handlers, without
 * idle time. Unlike durations, they show whether handlers really run in parallel, and in how many slots.
 */
export class StartForecast {
  readonly #intervalsMs: number[] = [];
  #lastEnd = -Infinity;
  /** The number of jobs that must end quickly before the forecast is trusted. */
  #cooldown = MIN_SAMPLES;

  /** The number of leases that one poll may return, including those for the free slots. */
  get jobs(): number {
    if (this.#cooldown > 0) {
      return 0;
    }
    const totalMs = this.#intervalsMs.reduce((sum, each) => sum + each);
    return Math.floor((PLANNED_MS * this.#intervalsMs.length) / totalMs);
  }

  /** Records the end of a handler whose lease arrived at `receivedAt`. */
  onEnd(receivedAt: number, now: number): void {
    if (this.#intervalsMs.push(Math.min(MAX_HOLD_MS, now - Math.max(receivedAt, this.#lastEnd))) > MAX_SAMPLES) {
      this.#intervalsMs.shift();
    }
    this.#lastEnd = now;
    this.#cooldown = Math.max(this.#cooldown - 1, now - receivedAt > MAX_HOLD_MS ? QUICK_JOBS_AFTER_SLOW : 0);
  }

  /** Records released leases. They keep their place in the queue, and must not be leased ahead again. */
  onRelease(count: number): void {
    this.#cooldown += count;
  }
}
