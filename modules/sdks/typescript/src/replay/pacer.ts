import { performance } from 'node:perf_hooks';
import { startTimer } from '../http/timing.js';
import { idOf, NO_CALL } from './marks.js';
import type { Call, Interval } from './pending-call.js';
import type { RaceGuard } from './race-guard.js';
import type { Reordering } from './reordering.js';
import type { PassState, ResultOrder } from './result-order.js';
import type { StepHost } from './step-host.js';
import { isWait, keyOf } from './step-journal.js';
import { enclosingStep } from './step-work.js';

/** Bounds every delay of a result or a suspension. It is the same in all SDKs. */
export const PERIOD_MS = 60_000;
/** How long a suspension waits for a branch that nothing is known about. A later call wakes the execution. */
const GRACE_MS = 1000;
const POLL_MS = 10;
/** The part of the work timeout that is kept for recording that the period has run out. */
const TIMEOUT_RESERVE = 0.1;

interface PacedPass extends PassState {
  order: ResultOrder;
  races: RaceGuard;
  reordering: Reordering;
  suspension: Call[] | undefined;
  fail(error: unknown): unknown;
  reject(message: string, final: boolean): unknown;
}

export interface PacerListener {
  /** The suspended handler could have continued, so another pass must begin at once. */
  onLate(): void;
  /** Stores the new marks. */
  flush(): Promise<unknown>;
}

/** Decides when a pass delivers its next result or is suspended, and handles the calls that arrive too late for that. */
export class Pacer {
  readonly #host: StepHost;
  readonly #pass: PacedPass;
  readonly #listener: PacerListener;
  readonly #deadline: number;
  #activeAt = performance.now();
  #cancelTimer = () => {};
  /** The server's time at the end of the last wait that was delivered. */
  #replayedTime = 0;
  #hasExpired = false;
  #hadGrace = false;
  #wasWorking = false;
  #isWoken = false;

  constructor(host: StepHost, pass: PacedPass, listener: PacerListener) {
    this.#host = host;
    this.#pass = pass;
    this.#listener = listener;
    this.#deadline = host.deadline - Math.min(PERIOD_MS, host.deadline - this.#activeAt) * TIMEOUT_RESERVE;
    host.branches.listener = {
      isInsideStep: () => enclosingStep(pass) !== undefined,
      onRaceEnd: (origin, wasDecided) => pass.races.onRaceEnd(origin, wasDecided),
      onJoin: () => pass.queue.schedule(),
      onBranchEnd: () => (pass.suspension ? host.branches.isUnwinding || this.#onSlowBranch() : pass.queue.schedule()),
    };
  }

  onActivity(): void {
    this.#cancelTimer();
    this.#activeAt = performance.now();
  }

  /** Admits a call, or throws if a result has overtaken it. */
  onCall(call: Call): void {
    const { marks, order, queue } = this.#pass;
    const { lease } = this.#host;
    this.onActivity();
    order.claim(call);
    const isDue = (id: string) => marks.get('back', id)?.at(-2) === String(lease.attempt);
    let overtaken = queue.turns + queue.pending.size === 0 ? marks.ids('back').find(isDue) : undefined;
    const id = call.interval && (this.#hasExpired || lease.marks?.length) && (call.interval.id ?? idOf(call));
    if (id && order.hasExpired(id) && !follows(call, marks.get('expired', id)?.[0])) {
      marks.add('back', id, lease.fence);
      overtaken ??= id;
    }
    const conflict = overtaken && this.#conflictOf(overtaken);
    if (conflict) {
      queue.track(this.#listener.flush().catch(() => {}));
      throw this.#pass.reject(conflict.message, conflict.isFinal);
    }
  }

  /** Describes the failure if the period has run out for a call, and a later result was delivered before its own. */
  #conflictOf(id: string): { message: string; isFinal: boolean } | undefined {
    const { marks, order, journal } = this.#pass;
    const [otherId, cursor] = marks.get('expired', id) ?? [];
    const entries = [...journal.entries()];
    const [late, other] = [id, otherId].map((wanted) => entries.find((entry) => idOf(entry) === wanted));
    const [lateRank = Infinity, otherRank = 0] = [late, other].map(
      (entry) => entry && (order.intervals.get(keyOf(entry.name, entry.use))?.rank ?? entry.order),
    );
    const message =
      `the step "${late?.name}" finished before "${other?.name}", but the handler reached it only after the worker had ` +
      `stopped waiting and delivered "${other?.name}", so it may have taken another path; do slow work inside steps`;
    const hasNewWork = entries.some(
      ({ kind, order = Infinity }) => /step|failure|children/.test(kind) && order > Number(cursor),
    );
    const isFinal = hasNewWork || (this.#hasExpired && this.#host.budget.hasStartedStep);
    return lateRank < otherRank ? { message, isFinal } : undefined;
  }

  /** Returns the finished call to settle now, if any. */
  next(): Call | 'withheld' | undefined {
    const { queue, order, journal, races, marks, reordering } = this.#pass;
    const next = this.#nextInOrder();
    // Short reads don't change the order of results. Once that wait has run out, the execution doesn't repeat it.
    if (
      next !== 'withheld' ||
      races.mustRepeat ||
      !(marks.get('unordered') || performance.now() >= this.#activeAt + GRACE_MS)
    ) {
      return next;
    }
    const steps = [...queue.pending]
      .filter((call) => call.kind === 'step' && order.rankOf(call) < journal.cursor + 1 && !call.promise.hasLost)
      .sort((a, b) => order.rankOf(a) - order.rankOf(b));
    const added = steps.find(({ isAdded }) => isAdded);
    const call = steps[0] && reordering.overtake(steps[0]) ? steps[0] : marks.get('unordered') && added;
    if (call || races.startHeld()) {
      marks.add('unordered');
    }
    return call ?? next;
  }

  #nextInOrder(): Call | 'withheld' | undefined {
    const { queue, order, journal, races } = this.#pass;
    const isHolding = !races.mustRepeat && races.update();
    // The response to a running request can still have a lower order.
    const limit = queue.isBusy ? journal.cursor + 1 : Infinity;
    let [first, lowest]: [Call | undefined, number] = [undefined, limit];
    for (const call of queue.pending) {
      const rank = order.rankOf(call);
      if (rank < lowest && (!races.mustRepeat || call.outer !== undefined)) {
        first = call;
        lowest = rank;
      }
    }
    if (isHolding && (!first || order.missingFor(first).length + order.unclaimedBefore(first).length > 0)) {
      return this.#awaitReplay(limit);
    }
    if (!first || queue.isEnding || !order.mayWithhold(first)) {
      return first;
    }
    const finished = [...queue.pending].filter((call) => order.rankOf(call) < limit);
    return this.#choose(finished.sort((a, b) => order.rankOf(a) - order.rankOf(b)));
  }

  /** Waits for whatever can still lead to the missing calls, while others are held for them. */
  #awaitReplay(limit: number): Call | 'withheld' {
    const { queue, order, races, marks } = this.#pass;
    const leading = [...queue.pending].filter((call) => !call.isHeld && (call.isAdded || call.outer !== undefined));
    const ready = leading.find((call) => order.rankOf(call) < limit);
    const canContinue = leading.length > 0 || (this.#working > 0 && !marks.get('expired'));
    if (!ready && (queue.isEnding || !canContinue || this.#hasWaitedForBranch(PERIOD_MS))) {
      races.onStall();
    }
    return ready ?? 'withheld';
  }

  #choose(finished: Call[]): Call | 'withheld' | undefined {
    const { queue, order } = this.#pass;
    const nested = finished.find(({ outer }) => outer !== undefined);
    const [first] = finished;
    if (nested) {
      return nested;
    }
    // Nothing waits for the loser of a race, so results that the handler awaits can pass it.
    const isSkipped = (call: Call) => call.promise.hasLost && order.missingFor(call).length > 0;
    const call = finished.find((each) => !isSkipped(each));
    if (!call) {
      return undefined;
    }
    if ((call !== first && !call.promise.isObserved) || this.#awaitsBranch(call)) {
      return 'withheld';
    }
    const missing = call.isAdded ? [] : order.missingFor(call);
    const entry = call.interval?.entry;
    const added = [...queue.pending].filter((each) => each.isAdded && !each.isHeld && each !== call);
    const followsAdded = added.length > 0 && entry && isWait(entry) && order.rankOf(call) <= order.receivedBefore;
    const ready = finished.find((each) => added.includes(each));
    if (ready && (missing.length > 0 || followsAdded)) {
      return ready;
    }
    const { joined } = this.#host.branches;
    if ((added.length > 0 && joined.size > 0) || (missing.length > 0 && this.#isSerialized(call, missing))) {
      missing.forEach((each) => this.#pass.marks.add('free', order.release(each)));
    } else if (missing.length > 0) {
      this.#awaitCalls(missing, call, added.length > 0);
      return 'withheld';
    } else if (followsAdded && !this.#hasWaited(PERIOD_MS)) {
      return 'withheld';
    }
    this.#replayedTime = entry && isWait(entry) ? Date.parse(entry.ended_at ?? '') || 0 : this.#replayedTime;
    return call;
  }

  /** Returns whether a deployment has left only one path through calls that were parallel, and had no race to decide. */
  #isSerialized({ interval, promise }: Call, missing: Interval[]): boolean {
    const { queue, order } = this.#pass;
    const { isSupported, count } = this.#host.branches;
    const isAlone = isSupported && count === 1 && queue.pending.size === 1 && promise.isAwaited;
    return isAlone && interval !== undefined && order.wereJoined([interval, ...missing]);
  }

  /** The number of branches that no call blocks. It is negative if some weren't counted. */
  get #working(): number {
    const calls = [...this.#pass.queue.pending].filter(({ outer }) => outer === undefined);
    return calls.reduce((count, { promise }) => count - promise.waiters, this.#host.branches.count);
  }

  /** Gives a working branch the time that it had before this result first arrived, because it may be winning a race. */
  #awaitsBranch(call: Call): boolean {
    const { marks, order } = this.#pass;
    if (marks.get('expired') || (marks.get('queued') && !marks.get('slow'))) {
      return false;
    }
    const { until, started_at = '', ended_at = '' } = call.interval?.entry ?? {};
    const gapMs = (until && Date.parse(ended_at) - Math.max(this.#replayedTime, Date.parse(started_at))) || 0;
    const earlier = marks.isSupported ? order.unclaimedBefore(call) : [];
    if ((earlier.length === 0 && gapMs <= 0) || this.#working <= 0) {
      return false;
    }
    if (earlier.length > 0 && ![...this.#pass.queue.pending].some(({ isAdded }) => isAdded)) {
      this.#awaitCalls(earlier, call);
      return true;
    }
    const ms = earlier.length > 0 ? PERIOD_MS : Math.min(PERIOD_MS, gapMs);
    return (!call.interval || order.isConcurrent(call.interval)) && !this.#hasWaitedForBranch(ms);
  }

  #hasWaitedForBranch(ms: number): boolean {
    const { marks } = this.#pass;
    const hasWaited = this.#hasWaited(marks.isSupported ? ms : Math.min(ms, GRACE_MS));
    if (hasWaited && ms === PERIOD_MS && marks.isSupported) {
      marks.add('expired');
      this.#host.job.log('The worker stopped waiting for a branch that is blocked on something other than a step');
    } else if (hasWaited && ms > GRACE_MS) {
      marks.add('queued');
    }
    return hasWaited;
  }

  /** Waits for missing calls, and records it if they don't arrive. */
  #awaitCalls(missing: Interval[], withheld?: Call, isStepRunning = false): void {
    const { marks, order, journal, queue } = this.#pass;
    // A removed branch can have several calls, which share one period.
    const ms = this.#hasExpired && this.#working <= 0 ? GRACE_MS : PERIOD_MS;
    const mayOwnPermit = marks.get('unordered') && queue.isBusy && this.#host.branches.joined.size === 0;
    if (this.#hasWaited(isStepRunning || mayOwnPermit ? Infinity : ms)) {
      const { job, lease, handler } = this.#host;
      const values = [withheld ? idOf(withheld) : NO_CALL, journal.cursor, lease.fence];
      missing.forEach((each) => marks.add('expired', order.release(each), ...values));
      const name = missing.find(({ entry }) => entry)?.entry?.name;
      const predicate =
        `didn't reach ${name ? `the step "${name}"` : 'a call'} of an earlier pass in time, so the worker stopped ` +
        `waiting${withheld ? ` and delivered "${withheld.name}"` : ''}; unless it was removed, do slow work inside steps`;
      job.log(`The handler ${predicate}`);
      handler.warnOnce('missing', predicate);
      this.#hasExpired = true;
      void queue.reading(this.#listener.flush().catch(() => {}));
    }
  }

  /** Returns whether the pass has been idle for this long. If not, it gets another turn. */
  #hasWaited(ms: number): boolean {
    const { signal } = this.#host.job;
    const leftMs = Math.min(this.#activeAt + ms, this.#deadline) - performance.now();
    this.#cancelTimer();
    if (leftMs > 0 && signal.aborted) {
      this.#pass.fail(signal.reason);
    } else if (leftMs > 0) {
      this.#cancelTimer = startTimer(Math.min(GRACE_MS, Math.ceil(leftMs)), () => this.#pass.queue.schedule());
    }
    return leftMs <= 0;
  }

  /** Returns whether the handler can't continue without one of its waits. */
  maySuspend(): boolean {
    const { queue, order, marks } = this.#pass;
    const { branches, stopping } = this.#host;
    if (this.#pass.races.mustRepeat) {
      return !this.#pass.suspension;
    }
    const awaited = queue.blocked.filter(({ promise }) => promise.isObserved && !promise.hasLost);
    if (awaited.length === 0) {
      return false;
    }
    const missing = awaited.flatMap((call) => order.missingFor(call)).filter(({ since }) => since <= order.received);
    const working = this.#working;
    this.#wasWorking = working > 0;
    this.#hadGrace = working !== 0 || (!branches.isSupported && awaited.some(({ promise }) => promise.isCombined));
    if (stopping.aborted && this.#pass.journal.isOrdered && (this.#hadGrace || missing.length > 0)) {
      this.#listener.onLate();
      return true;
    }
    if (missing.length > 0) {
      this.#awaitCalls([...new Set(missing)]);
      return false;
    }
    const isSlow = working > 0 && marks.get('slow') && !marks.get('expired');
    return isSlow ? this.#hasWaitedForBranch(PERIOD_MS) : !this.#hadGrace || this.#hasWaited(GRACE_MS);
  }

  /** Checks what the suspension has left running. A branch that was only waiting for another has been unwound too. */
  async beforeReport(): Promise<void> {
    const { branches, hasTestClock, stopping } = this.#host;
    const { marks } = this.#pass;
    if (branches.hasInterrupted && branches.pending.cleanup === 0) {
      this.#onSlowBranch();
    } else if (this.#wasWorking && !this.#pass.races.hasWorkingLoser) {
      // The loser of a race that is still working is no sign of a queue.
      marks.add('queued');
    }
    const isUnsure = () => branches.pending.work > 0 && !this.#isWoken;
    if (isUnsure() && ((stopping.aborted && marks.isSupported) || (branches.isIncomplete && marks.add('observed')))) {
      this.#listener.onLate();
    }
    // A test clock would jump to the end of the wait before a wake-up arrives.
    for (let ms = 0; hasTestClock && !this.#hadGrace && isUnsure() && !marks.get('idle'); ms += POLL_MS) {
      await new Promise<void>((resolve) => startTimer(POLL_MS, resolve));
      if (ms >= GRACE_MS) {
        marks.add('idle');
      }
    }
  }

  #onSlowBranch(): void {
    if (this.#wasWorking && this.#pass.marks.add('slow')) {
      this.#wake();
    }
  }

  /** Makes the next pass wait for a call that has arrived after the suspension, unless it only reacts to that. */
  onLateCall(name: string, use: number, description: string): void {
    const { branches, lease, handler } = this.#host;
    const { marks, order, suspension = [] } = this.#pass;
    if (branches.isUnwinding || this.#pass.races.mustRepeat) {
      return;
    }
    this.#onSlowBranch();
    const id = idOf({ name, use });
    if (order.hasExpired(id) && this.#conflictOf(id) && marks.add('back', id, lease.attempt, lease.fence)) {
      this.#wake();
    } else if (!this.#isWoken && marks.add('concurrent', id, order.received)) {
      suspension.forEach((call) => order.mark(call));
      this.#wake();
    } else if (!this.#isWoken) {
      const advice = 'while a wait is pending, do slow work only inside steps';
      handler.warnOnce(
        'branch',
        `reached ${description} after it was suspended, so it is delayed until a pending wait ends; ${advice}`,
      );
    }
  }

  #wake(): void {
    this.#isWoken = true;
    this.#listener.onLate();
  }
}

/** Returns whether the result with this ID has led to a call, which then can't have been its rival. */
function follows({ cause: { call } }: Call, id: string | undefined): boolean {
  return call !== undefined && (idOf(call) === id || follows(call, id));
}
