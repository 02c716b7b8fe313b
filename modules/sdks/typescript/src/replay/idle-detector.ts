import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import type { GracePeriod, GracePeriods } from './grace-periods.js';
import type { Call } from './pending-call.js';

/**
 * Decides when a handler can't continue without a wait. Work outside steps is invisible, so this is inferred from who
 * awaits the waits: sequential code is suspended at once, and code with parallel branches after a grace period.
 */
export class IdleDetector {
  readonly #periods: GracePeriods;
  readonly #recheck: () => void;
  /** The period on which the last decision depended, if any. */
  #period: GracePeriod | undefined;
  #activeAt = performance.now();
  #timer: NodeJS.Timeout | undefined;
  #isProbing = false;
  #hasSkippedSteps = false;

  constructor(periods: GracePeriods, recheck: () => void) {
    this.#periods = periods;
    this.#recheck = recheck;
  }

  /** Whether the next turn has the answer. */
  get isProbing(): boolean {
    return this.#isProbing;
  }

  /** Returns what the last decision has only assumed: that no other branch is busy, or that no wait has lost a race. */
  get assumption(): keyof GracePeriods | undefined {
    return this.#period && (this.#period === this.#periods.race ? 'race' : 'branch');
  }

  /** Records that the handler has made a call. */
  onCall(): void {
    this.#period?.extend(performance.now() - this.#activeAt);
    this.reset();
  }

  /** Records that the handler has continued after its suspension. */
  onLateActivity(): void {
    (this.#period ?? this.#periods.branch).extend(performance.now() - this.#activeAt);
  }

  /** Records other activity. */
  reset(): void {
    this.stop();
    this.#activeAt = performance.now();
    this.#period = undefined;
    this.#isProbing = false;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /**
   * Returns whether the handler is blocked on these waits. If not, `recheck` is called when the answer may have changed.
   *
   * @param settled the number of calls that have been settled. A wait that is older than the last may have lost a race
   */
  isBlockedOn(waits: Call[], settled: number): boolean {
    this.#isProbing = !this.#isProbing;
    if (this.#isProbing) {
      waits.forEach(({ promise }) => promise.probe());
      this.#recheck();
      return false;
    }
    const { branch, race } = this.#periods;
    const mayHaveLost = ({ promise, madeAt }: Call) =>
      !promise.trace?.blocksHandler && (madeAt < settled || promise.isCombined);
    const isSequential = ({ promise }: Call) =>
      promise.trace?.blocksHandler && !promise.trace.isBranch && !promise.isCombined;
    if (waits.length === 1 && waits.every(isSequential) && !branch.isNeeded) {
      return true;
    }
    return this.#hasExpired(waits.every(mayHaveLost) ? race : branch);
  }

  /** Returns whether to stop waiting for a branch that may still reach a stored step, which a deployment can also remove. */
  canSkipSteps(): boolean {
    this.#hasSkippedSteps ||= this.#hasExpired(this.#periods.branch);
    return this.#hasSkippedSteps;
  }

  #hasExpired(period: GracePeriod): boolean {
    const leftMs = this.#activeAt + period.ms - performance.now();
    this.#period = period;
    this.stop();
    if (leftMs > 0) {
      this.#timer = setTimeout(this.#recheck, Math.ceil(leftMs));
    } else {
      period.expire();
    }
    return leftMs <= 0;
  }
}
