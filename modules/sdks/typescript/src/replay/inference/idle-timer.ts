// Frozen: see README.md in this folder.

import { performance } from 'node:perf_hooks';
import { startTimer } from '../../http/timing.js';
import { idOf } from '../marks.js';
import type { PassState } from '../pass-state.js';
import type { Call } from '../pending-call.js';

/** Bounds every delay of a result or a suspension. It is the same in all SDKs. */
export const PERIOD_MS = 60_000;
/** The delay before a decision that a further pass can correct. */
export const GRACE_MS = 1000;
/** The longest delay for a branch that may only be blocked. */
export const LONG_DELAY_MS = 15_000;
const MIN_READ_MS = 250;
/** The part of the work timeout that is kept for recording that the period has run out. */
const TIMEOUT_RESERVE = 0.1;

/** Measures the time since a pass last made a call, finished a step or delivered a result. */
export class IdleTimer {
  readonly #deadline: number;
  activeAt: number;
  /** Twice the longest read that the execution is known to have. A branch that takes longer is probably blocked. */
  readLimitMs: number;
  #cancel: (() => void) | undefined;

  constructor(private readonly pass: PassState) {
    const { host, marks } = pass;
    this.activeAt = host.branches.startedAt;
    const delays = marks.keys('late').map((place) => marks.number('late', place) ?? 0);
    this.readLimitMs = Math.max(MIN_READ_MS, ...delays.filter((ms) => ms > GRACE_MS));
    this.#deadline = host.deadline - Math.min(PERIOD_MS, host.deadline - performance.now()) * TIMEOUT_RESERVE;
  }

  get elapsedMs(): number {
    return performance.now() - this.activeAt;
  }

  onCall(): void {
    const previous = this.activeAt;
    this.reset();
    this.readLimitMs = Math.min(LONG_DELAY_MS, Math.max(this.readLimitMs, 2 * (this.activeAt - previous)));
  }

  reset(): void {
    this.stop();
    this.activeAt = performance.now();
  }

  stop(): void {
    this.#cancel?.();
  }

  /** Returns whether the pass has been idle for this long. If not, it gets another turn. */
  hasWaited(ms: number): boolean {
    const { signal } = this.pass.host.job;
    const leftMs = Math.min(this.activeAt + ms, this.#deadline) - performance.now();
    if (leftMs > 0 && signal.aborted) {
      this.pass.fail(signal.reason);
    } else if (leftMs > 0) {
      this.stop();
      this.#cancel = startTimer(Math.ceil(leftMs % GRACE_MS) || GRACE_MS, () => this.pass.queue.schedule());
    }
    return leftMs <= 0;
  }

  /** Returns whether no branch is working, or has had this much time. Each call pays the whole period only once. */
  hasWaitedForBranches(call: Call, ms = PERIOD_MS): boolean {
    const { marks, working, host } = this.pass;
    const limitMs = Math.min(ms, marks.get('idle', idOf(call)) ? GRACE_MS : PERIOD_MS);
    const hasExpired = working > 0 && this.hasWaited(limitMs);
    if (hasExpired && limitMs === PERIOD_MS && marks.add('idle', idOf(call))) {
      host.job.log('The worker stopped waiting for a branch that is blocked on something other than a step');
    }
    return hasExpired || working <= 0;
  }
}
