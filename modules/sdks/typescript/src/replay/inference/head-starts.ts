// Frozen: see README.md in this folder.

import { performance } from 'node:perf_hooks';
import { idOf } from '../marks.js';
import { type Call, isWorkingAfter } from '../pending-call.js';
import { type Entry, isWait } from '../step-journal.js';
import { LONG_DELAY_MS, PERIOD_MS } from './idle-timer.js';
import type { CheckedPass } from './missing-calls.js';

/** Within this time, a branch that a suspension has left reading has woken the execution and repeated its read. */
const CATCH_UP_MS = 3 * PERIOD_MS;

interface Delivery {
  call: Call;
  /** On the worker's clock. */
  deliveredAt: number;
  entry: Entry;
  /** Whether it is a wait to which no earlier pass has had the time to react. */
  isFresh: boolean;
}

/**
 * A pass lags behind an uninterrupted run, because it waits for a worker and repeats its reads. So that the lag doesn't
 * decide a race, a branch that is working after one result gets the time that was between that result and the next.
 */
export class HeadStarts {
  #deliveries: Delivery[] = [];
  /** The highest rank after which a suspension has left a branch working that never continued. */
  readonly #reacted: number;

  constructor(private readonly pass: CheckedPass) {
    const { marks } = pass;
    const hadTime = (place: string) => marks.number('suspended', place) === (marks.number('late', place) ?? 0);
    this.#reacted = Math.max(0, ...marks.keys('suspended').filter(hadTime).map(Number));
  }

  /** Returns whether the call gets its result now. */
  admit(call: Call): boolean {
    const { journal, order, marks } = this.pass;
    const entry = journal.find(call.name, call.use);
    const isNewWait = entry !== undefined && isWait(entry) && call.rank > order.receivedBefore;
    if (isNewWait && this.pass.working > 0 && !this.#hasWaited(call, entry)) {
      return false;
    }
    if (entry?.ended_at) {
      const isFresh = call.rank > this.#reacted && (isNewWait || marks.get('probed', call.interval?.id) !== undefined);
      this.#deliveries.push({ call, entry, isFresh, deliveredAt: performance.now() });
    }
    return true;
  }

  #hasWaited(call: Call, entry: Entry): boolean {
    const { idle, marks, order, host } = this.pass;
    const isUnjoined = !call.promise.isObserved || !host.branches.waiting.some(({ isStandard }) => isStandard);
    this.#deliveries = this.#deliveries.filter((each) => !each.call.hasSuccessor);
    const rivals = this.#deliveries.filter((each) => isWorkingAfter(each.call) || (isUnjoined && each.isFresh));
    const leadMs = (each: Delivery) => msUntilEnd(each.entry.ended_at, entry);
    const isBlocked = (each: Delivery) => marks.get('blocked', idOf(each.call)) !== undefined;
    const idleMs = (some: Delivery[], limitMs: number) =>
      Math.round(
        Math.max(0, ...some.map((each) => each.deliveredAt + Math.min(limitMs, leadMs(each)) - idle.activeAt)),
      );
    const recent = (each: Delivery) => leadMs(each) < CATCH_UP_MS && !isBlocked(each) && !order.isLimited;
    const fresh = rivals.filter((each) => each.isFresh && !isBlocked(each));
    const readers = rivals.filter((each) => each.isFresh || recent(each));
    // A branch that began together with the wait can be on its way to an event that has arrived first.
    const earlyMs = order.hasEarlyEvent(call.rank) ? msUntilEnd(entry.started_at, entry) : 0;
    const close = readers.filter((each) => !each.isFresh && leadMs(each) <= LONG_DELAY_MS);
    const readMs = Math.max(idleMs(readers, idle.readLimitMs), Math.min(earlyMs, idle.readLimitMs));
    if (!idle.hasWaited(readMs) || !this.#hasWaitedOnce(Math.max(earlyMs, idleMs(close, PERIOD_MS)))) {
      return false;
    }
    // Before a long delay, a suspension shows which of the branches are only waiting for others.
    const ms = idleMs(fresh, PERIOD_MS);
    if (
      ms > idle.elapsedMs + LONG_DELAY_MS &&
      fresh.filter((each) => marks.add('probed', idOf(each.call), 0)).length > 0
    ) {
      this.pass.repeat();
      return false;
    }
    return idle.hasWaitedForBranches(call, ms);
  }

  /** A branch that never ends would cause this delay in every pass, so it runs out only once. */
  #hasWaitedOnce(ms: number): boolean {
    const { idle, marks } = this.pass;
    if (ms > idle.readLimitMs && !marks.get('idle')) {
      if (!idle.hasWaited(Math.min(ms, LONG_DELAY_MS))) {
        return false;
      }
      marks.add('idle');
    }
    return true;
  }
}

function msUntilEnd(from: string | undefined, { ended_at = '' }: Entry): number {
  return Date.parse(ended_at) - Date.parse(from ?? '') || 0;
}
