// Frozen: see README.md in this folder.

import { idOf, NO_KEY } from '../marks.js';
import type { PassState } from '../pass-state.js';
import { type Call, describe, follows, type Interval } from '../pending-call.js';
import type { Entry } from '../step-journal.js';
import { Branches } from './branches.js';
import { GRACE_MS, type IdleTimer, LONG_DELAY_MS, PERIOD_MS } from './idle-timer.js';
import type { ResultOrder } from './result-order.js';

const MAX_NAMES = 6;

type OrderedPass = PassState & { order: ResultOrder; idle: IdleTimer; repeat(winner?: Call): void };
export type CheckedPass = OrderedPass & { missing: MissingCalls };

/** Reports the calls of earlier passes that the handler makes too late, or not at all. */
export class MissingCalls {
  /** The calls that this pass has made while others were unreached. */
  readonly #calls: Call[] = [];
  #hasExpired = false;

  constructor(private readonly pass: OrderedPass) {}

  /** Waits for missing calls, and records it if they don't arrive. */
  await(missing: Interval[], withheld: Call, ms: number): void {
    const { marks, order, journal, queue, idle, listener } = this.pass;
    // A removed branch can have several calls, which share one period.
    if (idle.hasWaited(this.#hasExpired && ms === PERIOD_MS && this.pass.working <= 0 ? GRACE_MS : ms)) {
      const values = [idOf(withheld), journal.cursor, this.pass.host.lease.fence];
      missing.forEach((each) => marks.add('expired', order.release(each), ...values));
      this.pass.warn(
        'missing',
        `didn't reach ${describeFirst(missing)} in time, so the worker stopped waiting` +
          ` and delivered "${withheld.name}"; unless it was removed, do slow work inside steps`,
      );
      this.#hasExpired = true;
      void queue.reading(listener.flush().catch(() => {}));
    }
  }

  /**
   * Returns whether the working branches have had the time to make the missing calls. The pass is repeated before it
   * waits for the period, because rejecting the pending calls shows what a limiter has queued behind them.
   */
  hasWaitedForBranches(call: Call): boolean {
    const { idle, marks, working } = this.pass;
    if (!idle.hasWaitedForBranches(call, LONG_DELAY_MS)) {
      return false;
    }
    if (working > 0 && marks.add('probed', idOf(call), marks.keys('queued').length)) {
      this.pass.repeat();
      return false;
    }
    return idle.hasWaitedForBranches(call);
  }

  /**
   * Makes later passes wait again for the calls that have expired in this one, after the result `since` and on the way to
   * `result`. Returns whether any had.
   */
  revokeExpiry(since: Call, result: Call): boolean {
    const { marks, order, queue, listener } = this.pass;
    const { fence } = this.pass.host.lease;
    const ids = marks.keys('expired').filter((id) => {
      const other = order.find(marks.get('expired', id)?.[0])?.call;
      const isRecent = order.hasExpired(id) && marks.number('expired', id) === fence;
      return isRecent && other && other.settledAt > since.settledAt && (other === result || follows(result, other));
    });
    if (ids.length > 0) {
      ids.forEach((id) => marks.add('arrived', id, 0, fence));
      Branches.run(undefined, () => queue.track(listener.flush().catch(() => {})));
    }
    return ids.length > 0;
  }

  /** Throws if a result has overtaken this call after the period, or one that arrived after the last suspension. */
  onCall(call: Call): void {
    const { marks, order, queue, listener } = this.pass;
    const { attempt, fence } = this.pass.host.lease;
    const isDue = (id: string) => marks.get('arrived', id)?.[0] === String(attempt);
    let overtaken = queue.turns + queue.pending.size === 0 ? marks.keys('arrived').find(isDue) : undefined;
    const id = call.interval?.id;
    if (order.unreached.size > 0) {
      this.#calls.push(call);
    } else if (call.interval && this.#lastAddition > 0) {
      marks.add('replayed', NO_KEY, this.#lastAddition);
    }
    if (id && order.hasExpired(id)) {
      // A call that follows from the delivered result can't have been its rival.
      const other = order.find(marks.get('expired', id)?.[0])?.call;
      if (!other || !follows(call, other)) {
        marks.add('arrived', id, 0, fence);
        overtaken ??= id;
      }
    }
    const conflict = overtaken && this.#conflictOf(overtaken);
    if (conflict) {
      queue.track(listener.flush().catch(() => {}));
      throw this.pass.reject(conflict.message, conflict.isFinal);
    }
  }

  /** Returns whether a call that has arrived after the suspension makes the next pass fail. */
  onLateCall(id: string): boolean {
    const { marks, order } = this.pass;
    const { attempt, fence } = this.pass.host.lease;
    return order.hasExpired(id) && this.#conflictOf(id) !== undefined && marks.add('arrived', id, attempt, fence);
  }

  /** Describes the failure if a later result was delivered before that of an expired call. */
  #conflictOf(id: string): { message: string; isFinal: boolean } | undefined {
    const { marks, order, journal } = this.pass;
    const [otherId, cursor] = marks.get('expired', id) ?? [];
    const entries = [...journal.entries.values()];
    const [late, other] = [id, otherId].map((wanted) => entries.find((entry) => idOf(entry) === wanted));
    const rankOf = (entry?: Entry) => entry && (order.intervalOf(entry)?.rank ?? entry.order);
    const message =
      `the step "${late?.name}" finished before "${other?.name}", but the handler reached it only after the worker had ` +
      `stopped waiting and delivered "${other?.name}", so it may have taken another path; do slow work inside steps`;
    const isNewWork = ({ kind, order = Infinity }: Entry) => !/sleep|event/.test(kind) && order > Number(cursor);
    const isFinal = entries.some(isNewWork) || (this.#hasExpired && this.pass.host.budget.hasStartedStep);
    return (rankOf(late) ?? Infinity) < (rankOf(other) ?? 0) ? { message, isFinal } : undefined;
  }

  /** Warns if new work has replaced stored calls in a handler with concurrency. A deployment looks the same. */
  warnOfDetour(): void {
    const { order, marks } = this.pass;
    const { hasRaced, pending } = this.pass.host.branches;
    const isConcurrent = marks.showConcurrency || hasRaced || pending.work > 0;
    const hasAdded = this.#lastAddition > (marks.number('replayed') ?? 0) || this.#calls.some(({ isAdded }) => isAdded);
    if (order.unreached.size > 0 && isConcurrent && hasAdded && !order.isLimited) {
      const added = this.#calls.filter(({ isAdded, interval }) => isAdded || marks.get('added', interval?.id));
      const reached = added.length > 0 ? added.slice(0, MAX_NAMES) : this.#calls.slice(-MAX_NAMES);
      this.pass.warn('detour', this.describeDetour(reached.map(describe).join(', '), [...order.unreached]));
    }
  }

  /** The fence of the last lease that has started a new call while others were missing. */
  get #lastAddition(): number {
    const { marks } = this.pass;
    return Math.max(0, ...marks.keys('added').map((id) => marks.number('added', id) ?? 0));
  }

  describeDetour(reached: string, unreached: Interval[]): string {
    const advice = 'unless its code has changed, do the work that decides a race inside steps';
    return `reached ${reached}, but not ${describeFirst(unreached)}; ${advice}`;
  }
}

function describeFirst(intervals: Interval[]): string {
  const names = intervals.flatMap(({ entry }) => (entry ? `the step "${entry.name}"` : []));
  return `${names.slice(0, MAX_NAMES).join(' or ') || 'a call'} of an earlier pass`;
}
