// Frozen: see README.md in this folder.

import { idOf } from '../marks.js';
import type { Call, Interval } from '../pending-call.js';
import { HeadStarts } from './head-starts.js';
import { GRACE_MS, PERIOD_MS } from './idle-timer.js';
import type { CheckedPass } from './missing-calls.js';
import type { RaceGuard } from './race-guard.js';

/**
 * Chooses the result that a pass delivers next. Replay has five rules:
 *
 * 1. Results are delivered in the order in which they finished. One is withheld while a call that was pending together with
 *    it is missing, which means that an earlier pass has made it and this one hasn't (`ResultOrder`). The end of a wait is
 *    also withheld until the working branches have had the time that they would have had in one run (`HeadStarts`).
 * 2. A call that is new or has arrived before its turn may be what the missing calls wait for: it owns a limiter's permit,
 *    or a deployment has added it. After one grace period per pass, results then overtake the missing calls, unless
 *    that call is a running step. If such a result ends a race, the pass is repeated, and that result keeps its turn.
 * 3. Only new work and completion have effects. Both wait while a race has ended in a way that no earlier pass confirms. If
 *    the replay then can't finish, the pass is repeated with the winning result deferred (`RaceGuard`).
 * 4. The period bounds every delay. A stored call that expires, arrives after that, or is replaced by new work is reported
 *    with the names of both steps, however the handler has decided its path (`MissingCalls`).
 * 5. A blocked handler is suspended. If it continues after that, the execution is woken, and the next pass waits longer
 *    (`Suspender`).
 */
export class Pacer {
  readonly #headStarts: HeadStarts;
  #hadGrace = false;

  constructor(private readonly pass: CheckedPass & { races: RaceGuard }) {
    this.#headStarts = new HeadStarts(pass);
  }

  /** Returns the finished call to settle now, if any. */
  next(): Call | 'withheld' | undefined {
    const { queue, order, races, mustRepeat } = this.pass;
    const isContested = races.update();
    const finished = order.finished();
    const nested = finished.find(({ outer }) => outer !== undefined);
    if (nested || mustRepeat || queue.isEnding) {
      return nested ?? (mustRepeat ? undefined : finished[0]);
    }
    // Nothing waits for the loser of a race, so results that the handler awaits can pass it.
    const call = finished.find((each) => !each.promise.hasLost || order.missingFor(each).length === 0);
    const missing = call ? order.missingFor(call) : [];
    if (call && (missing.length === 0 || this.#isSerialized(call, missing))) {
      missing.forEach((each) => this.pass.marks.add('free', order.release(each)));
      return (call !== finished[0] && !call.promise.isObserved) || !this.#headStarts.admit(call) ? 'withheld' : call;
    }
    const overtaking = call && this.#overtaking(call, finished, missing);
    if (overtaking) {
      return this.#overtake(overtaking);
    }
    const isRunning = queue.isBusy && this.pass.host.branches.joined.size === 0;
    // A result that is deferred can't lead to the calls that an earlier one is missing.
    const mayBlock = (each: Call) => each.isHeld && (each.isNew || !call || each.rank < call.rank || order.isLimited);
    const isStalled = isContested && [...queue.pending].some(mayBlock);
    if (isStalled && !isRunning) {
      races.onStall();
    } else if (call && !isStalled) {
      this.pass.missing.await(missing, call, isRunning ? Infinity : PERIOD_MS);
    }
    return call || isContested ? 'withheld' : undefined;
  }

  /** Returns the result that may overtake the calls that are missing for the first one. */
  #overtaking(first: Call, finished: Call[], missing: Interval[]): Call | undefined {
    const { order, working, host } = this.pass;
    const displaced = order.displaced(missing);
    const ready = finished.find((call) => displaced.has(call) && isAddedStep(call));
    const mayLeadOn = host.branches.joined.size === 0 && [...displaced].some((each) => each.isRunning);
    // Without a mark, a limiter can have reordered its calls without a trace.
    const isUnknown = working !== 0 && !missing[0]?.isMarked;
    const hasEvidence = isUnknown || displaced.size > 0 || missing.every(({ isLoose }) => isLoose);
    return ready ?? (hasEvidence && !mayLeadOn ? first : undefined);
  }

  #overtake(call: Call): Call | 'withheld' {
    const { idle, marks, missing, order, queue, working } = this.pass;
    const { due } = order;
    const isStrict = marks.get('ordered', idOf(call)) !== undefined;
    const wasAdded = working === 0 && call.interval?.isLoose;
    this.#hadGrace ||= !wasAdded && idle.hasWaited(GRACE_MS);
    const hasWaited = () =>
      order.isLimited ? idle.hasWaitedForBranches(call, idle.readLimitMs) : missing.hasWaitedForBranches(call);
    if (!(this.#hadGrace || wasAdded) || (isStrict && !hasWaited())) {
      return 'withheld';
    }
    const mayLeadOn = (each: Call) => each.isHeld || isAddedStep(each);
    if (isStrict && !order.isLimited && due.length > 0 && ![...queue.pending].some(mayLeadOn)) {
      // The count of branches can be too low, so only the period shows that a deployment has removed these calls.
      if (idle.hasWaited(PERIOD_MS)) {
        due.forEach((each) => marks.add('free', order.release(each)));
        queue.schedule();
      }
      return 'withheld';
    }
    call.overtaken = due;
    return call;
  }

  /** Returns whether a deployment has left only one path through calls that were parallel, and had no race to decide. */
  #isSerialized({ interval, promise }: Call, missing: Interval[]): boolean {
    const { queue, order } = this.pass;
    const { isSupported, count } = this.pass.host.branches;
    const isAlone = isSupported && count === 1 && queue.pending.size === 1 && promise.isAwaited;
    return isAlone && interval !== undefined && order.wereJoined([interval, ...missing]);
  }
}

function isAddedStep({ kind, interval }: Call): boolean {
  return kind === 'step' && interval?.isLoose !== false;
}
