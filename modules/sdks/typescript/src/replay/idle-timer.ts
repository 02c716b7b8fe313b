import { performance } from 'node:perf_hooks';
import { startTimer } from '../http/timing.js';

/** How long a pass waits for a branch that may be reading outside steps. */
export const GRACE_MS = 1000;
/** How long it waits at most for a call that it expects. */
export const PATIENCE_MS = 60_000;

/** Measures how long a pass has had no call, result or running step. It decides only when a pass gives up waiting. */
export class IdleTimer {
  #activeAt = performance.now();
  #cancel = () => {};
  #isStopped = false;

  constructor(private readonly onTime: () => void) {}

  get elapsedMs(): number {
    return performance.now() - this.#activeAt;
  }

  reset(): void {
    this.#activeAt = performance.now();
  }

  /** Returns whether the pass has been idle for this long. If not, it calls back within a second. */
  hasPassed(ms: number): boolean {
    const leftMs = ms - this.elapsedMs;
    this.#cancel();
    if (leftMs > 0 && !this.#isStopped) {
      this.#cancel = startTimer(Math.ceil(Math.min(leftMs, GRACE_MS)), this.onTime);
    }
    return leftMs <= 0;
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }
}
