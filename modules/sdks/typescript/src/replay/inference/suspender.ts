// Frozen: see README.md in this folder.

import { startTimer } from '../../http/timing.js';
import { idOf } from '../marks.js';
import { type Call, isWorkingAfter } from '../pending-call.js';
import { GRACE_MS, PERIOD_MS } from './idle-timer.js';
import type { CheckedPass } from './missing-calls.js';

const POLL_MS = 10;
/** The number of consecutive reads from which a branch can be taken for a polling loop. */
const MIN_POLLS = 6;
/** How long a suspension on the test clock waits for a branch that is working. */
const TEST_CLOCK_BRANCH_MS = 4000;

/** Decides when a blocked handler is suspended, and wakes the execution if that was too early. */
export class Suspender {
  /** The number of branches that seemed to be working at the suspension. */
  #working = 0;
  /** The calls whose results had resumed those branches. */
  #resumed: Call[] = [];
  #winner: Call | undefined;
  #delayMs = 0;
  /** The calls that the suspension has released, before any that work outside steps has led to. */
  readonly #released: { name: string; use: number }[] = [];
  #hasContinued = false;
  isWoken = false;

  constructor(private readonly pass: CheckedPass & { races: { rivals: Call[] } }) {}

  /** Whether the handler had made all calls that it could, and none was queued behind its waits. */
  get wasComplete(): boolean {
    const { pending, isSupported } = this.pass.host.branches;
    return isSupported && this.#working === 0 && this.#released.length + pending.work === 0 && !this.isWoken;
  }

  get #place(): string {
    return String(this.pass.journal.cursor);
  }

  get #lateMs(): number {
    return this.pass.marks.number('late', this.#place) ?? 0;
  }

  /** Returns whether the handler can't continue without one of its waits. */
  maySuspend(): boolean {
    const { queue, marks, idle } = this.pass;
    const { branches, stopping } = this.pass.host;
    const awaited = queue.blocked.filter(({ promise }) => promise.isObserved && !promise.hasLost);
    if (awaited.length === 0) {
      return false;
    }
    this.#working = this.pass.working;
    this.#resumed = this.#working > 0 ? this.pass.order.resumed : [];
    const isUnsure =
      this.#working !== 0 || (!branches.isSupported && awaited.some(({ promise }) => promise.isCombined));
    const [wasSeen] = marks.get('late', this.#place) ?? [];
    const ms = Math.max(isUnsure ? GRACE_MS : 0, isUnsure || wasSeen === '0' ? this.#lateMs : 0);
    this.#delayMs = ms;
    if (stopping.aborted && ms > 0) {
      this.wake();
    }
    return this.isWoken || ms === 0 || idle.hasWaited(ms);
  }

  /** Handles a pass that is cut short, possibly because this result has just ended a race. */
  onRepeat(winner: Call | undefined): void {
    this.#winner = winner;
    this.#resumed = winner ? [] : this.pass.order.resumed;
    this.wake();
  }

  /** Handles work that the suspension has left running, in the cases where it couldn't wake the execution. */
  async beforeReport(): Promise<void> {
    const { branches, hasTestClock, stopping } = this.pass.host;
    const { marks, order, races } = this.pass;
    // If rejecting the pending calls has released one that was due, a limiter had queued it behind them.
    // After a race with the wrong winner, it may only be a call that both paths share.
    const due: unknown[] =
      this.#released.length > 0 && !races.rivals.some(({ settledAt }) => settledAt) ? order.due : [];
    if (this.#released.some((call) => due.includes(order.intervalOf(call)))) {
      this.#released.forEach((call) => marks.add('queued', idOf(call)));
    }
    const blocked = this.#hasContinued ? [] : this.#resumed.filter((call) => !isWorkingAfter(call));
    blocked.forEach((call) => marks.add('blocked', idOf(call)));
    // A pass that has a mark is observed from its start.
    const mustObserve = () => branches.isIncomplete && marks.add('late', this.#place, 1, 0);
    const isUnsure = () => branches.pending.work > 0 && !this.isWoken;
    if (isUnsure() && (stopping.aborted || mustObserve())) {
      this.wake();
    }
    // A test clock would jump to the end of the wait before a wake-up arrives.
    const limitMs = this.#working > 0 ? TEST_CLOCK_BRANCH_MS : GRACE_MS;
    while (hasTestClock && isUnsure() && !marks.get('idle', 'clock')) {
      await new Promise<void>((resolve) => startTimer(POLL_MS, resolve));
      if (this.pass.idle.elapsedMs >= limitMs) {
        marks.add('idle', 'clock');
      }
    }
    if (this.#working > 0 && !this.isWoken && order.ahead.length === 0) {
      marks.add('suspended', this.#place, this.#lateMs);
    }
  }

  /** Handles a call after the suspension. */
  onLateCall(call: { name: string; use: number }, description: string): void {
    this.#hasContinued ||= !this.pass.host.branches.isUnwinding;
    if (this.#winner && this.#winner === this.pass.host.branches.cause) {
      // The call follows the race, so nothing has released it.
      this.#winner = undefined;
    } else if (!this.#hasContinued) {
      this.#released.push(call);
    } else if (this.pass.missing.onLateCall(idOf(call))) {
      this.wake();
    } else {
      this.onProgress(description);
    }
  }

  /**
   * Handles a branch that has ended after the suspension, and may have been winning a race. A loop that polls until the
   * suspension also does that, one round after however long the pass has waited.
   */
  onBranchEnd({ rounds }: Call): void {
    const { marks, idle } = this.pass;
    const latenessMs = idle.elapsedMs - this.#lateMs;
    if (!this.pass.host.branches.isUnwinding && rounds >= MIN_POLLS && latenessMs <= (2 * idle.elapsedMs) / rounds) {
      marks.add('idle', 'polling') && this.wake();
    } else if (!marks.get('idle', 'polling')) {
      this.onProgress();
    }
  }

  /** Makes the next pass wait twice as long as the handler has needed to get this far. */
  onProgress(description?: string): void {
    const { branches, handler } = this.pass.host;
    const { marks, idle, suspension } = this.pass;
    this.#hasContinued ||= !branches.isUnwinding;
    if (branches.isUnwinding || this.isWoken || (!description && this.#working <= 0)) {
      return;
    }
    const ms = Math.min(
      PERIOD_MS,
      Math.max(GRACE_MS, 2 * Math.ceil(idle.elapsedMs), 2 * this.#delayMs, this.#lateMs + 1),
    );
    const willBeObserved = !branches.isFromStart && suspension?.some(({ wait }) => wait);
    if (marks.add('late', this.#place, Number(this.#working > 0), ms) || willBeObserved) {
      this.wake();
    } else if (description) {
      handler.warnOnce(
        'branch',
        `reached ${description} after it was suspended, so it is delayed until a pending wait ends; ` +
          'while a wait is pending, do slow work only inside steps',
      );
    }
  }

  /** Begins another pass as soon as this one is suspended. */
  wake(): void {
    this.isWoken = true;
    this.pass.listener.onLate();
  }
}
