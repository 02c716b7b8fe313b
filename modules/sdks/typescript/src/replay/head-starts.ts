import { performance } from 'node:perf_hooks';
import { GRACE_MS, PERIOD_MS } from './idle-timer.js';
import { idOf, NO_KEY } from './marks.js';
import type { CheckedPass } from './missing-calls.js';
import { type Call, isWorkingAfter } from './pending-call.js';
import { isWait } from './step-journal.js';

/** Within this time, a branch that a suspension has left reading has woken the execution and repeated its read. */
const CATCH_UP_MS = 3 * PERIOD_MS;

interface Delivery {
  call: Call;
  /** On the worker's clock. */
  deliveredAt: number;
  /** On the server's clock, or `NaN` for a step of this pass. */
  endedAt: number;
  /** Whether it is a wait to which no earlier pass has had the time to react. */
  isFresh: boolean;
}

/**
 * A pass lags behind an uninterrupted run, because it waits for a worker and repeats its reads. So that the lag doesn't
 * decide a race, a branch that is working after one result gets the time that was between that result and the next.
 */
export class HeadStarts {
  #deliveries: Delivery[] = [];
  /** The highest rank to which an earlier pass has had the time to react. */
  readonly #reacted: number;
  #withheld: { call: Call; at: number } | undefined;

  constructor(private readonly pass: CheckedPass) {
    const { marks, order } = pass;
    const hadTime = (place: string) => marks.number('suspended', place) === (marks.number('late', place) ?? 0);
    this.#reacted = Math.max(order.receivedBefore, ...marks.keys('suspended').filter(hadTime).map(Number));
  }

  /** Returns whether the call gets its result now. */
  admit(call: Call): boolean {
    const entry = this.pass.journal.find(call.name, call.use);
    const endedAt = Date.parse(entry?.ended_at ?? '');
    const isNewWait = entry !== undefined && isWait(entry) && call.rank > this.pass.order.receivedBefore;
    if (isNewWait && this.pass.working > 0 && !this.#hasWaited(call, Date.parse(entry.started_at ?? ''), endedAt)) {
      return false;
    }
    const isFresh = isNewWait && call.rank > this.#reacted;
    this.#deliveries.push({ call, endedAt, isFresh, deliveredAt: performance.now() });
    return true;
  }

  #hasWaited(call: Call, startedAt: number, endedAt: number): boolean {
    const { idle, order, host } = this.pass;
    const isUnjoined = !call.promise.isObserved || !host.branches.waiting.some(({ isStandard }) => isStandard);
    this.#deliveries = this.#deliveries.filter((each) => !each.call.hasSuccessor && each.endedAt >= 0);
    const rivals = this.#deliveries.filter((each) => isWorkingAfter(each.call) || (isUnjoined && each.isFresh));
    const dueAt = (each: Delivery) => each.deliveredAt + Math.min(PERIOD_MS, endedAt - each.endedAt);
    const idleMs = (some: Delivery[]) => Math.max(0, ...some.map((each) => Math.round(dueAt(each) - idle.activeAt)));
    const recent = rivals.filter((each) => !each.isFresh && endedAt - each.endedAt < CATCH_UP_MS);
    const recentMs = idleMs(recent.filter((each) => !this.#isBlockedAfter(each.call)));
    // A branch that began together with the wait can be on its way to an event that has arrived first.
    const earlyMs = order.hasEarlyEvent(call.rank) ? endedAt - startedAt : 0;
    return (
      idle.hasWaitedForBranches(call, idleMs(rivals.filter(({ isFresh }) => isFresh))) &&
      this.#hasWaitedWithinPeriod(call, Math.max(recentMs, earlyMs || 0))
    );
  }

  /** Returns whether the branch is known to wait for another, or to use a limiter that reorders its calls. */
  #isBlockedAfter(call: Call): boolean {
    const { marks, order } = this.pass;
    const wasQueued = [call, call.cause].some((each) => each && marks.get('queued', idOf(each)));
    return wasQueued || order.isLimited || marks.get('blocked', idOf(call)) !== undefined;
  }

  /** A branch that never ends would cause these delays in every pass, so those that run out share one period. */
  #hasWaitedWithinPeriod(call: Call, ms: number): boolean {
    const { idle, marks } = this.pass;
    const spentMs = marks.number('withheld') ?? 0;
    const withheld = this.#withheld?.call === call ? this.#withheld : undefined;
    const at = withheld?.at ?? performance.now();
    const leftMs = (marks.isSupported ? PERIOD_MS : GRACE_MS) - spentMs;
    if (!idle.hasWaited(Math.min(ms, at + leftMs - idle.activeAt))) {
      this.#withheld = { call, at };
      return false;
    }
    if (withheld) {
      marks.add('withheld', NO_KEY, spentMs + Math.ceil(performance.now() - at));
    }
    return true;
  }
}
