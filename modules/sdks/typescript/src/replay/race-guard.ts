import { idOf, NO_CALL } from './marks.js';
import { type Call, type Cause, describe, type Interval } from './pending-call.js';
import type { Reordering } from './reordering.js';
import type { PassState, ResultOrder } from './result-order.js';
import type { StepHost } from './step-host.js';

interface GuardedPass extends PassState {
  order: ResultOrder;
  reordering: Reordering;
  reject(message: string, final: boolean): unknown;
}

/** A branch that has received a result, and made no call since. */
interface Tail {
  /** The latest new call that another branch has made meanwhile. */
  passedBy?: Call;
  /** The winner of a race that it may have lost. */
  winner?: Cause | undefined;
}

export const MIN_SNOOZE = '1s';
const ADVICE = 'do the work that decides a race inside steps';

/**
 * Keeps the winner of a race that work outside steps has decided. A mark records which calls were made while a branch was
 * working after a result. If that branch is faster in a later pass, its new calls are held until those are made again. If
 * it wins a race and so prevents them, the pass is repeated with its result deferred.
 */
export class RaceGuard {
  /** Whether the handler has taken another path, so that the pass must be suspended. */
  mustRepeat = false;
  readonly #host: StepHost;
  readonly #pass: GuardedPass;
  readonly #tails = new Map<Cause, Tail>();
  /** Calls without `start` have a stored result, which is deferred. */
  readonly #held = new Map<Call, { awaited: Interval[]; start?: () => void }>();
  /** The calls that were missing when a former loser won a race, by its last call, if it has made any. */
  readonly #earlyWinners = new Map<Call | undefined, Interval[]>();
  #winner: Cause | undefined;
  /** The first new call after a race, and the stored steps that were still ahead. */
  #detour: { call: Call; ahead: Interval[] } | undefined;

  constructor(host: StepHost, pass: GuardedPass) {
    this.#host = host;
    this.#pass = pass;
    const { marks, order } = pass;
    const open = marks.ids('passed').filter((id) => marks.get('passed', id)?.[0] === NO_CALL);
    const last = open.length > 0 && order.ahead.sort((a, b) => a.since - b.since).findLast(({ id }) => id)?.id;
    open.forEach((id) => last && this.#mark(id, last));
  }

  #mark(id: string, passedBy: string): void {
    const { marks } = this.#pass;
    marks.add('passed', id, passedBy, (marks.number('passed', id) ?? 0) + 1);
  }

  /** Returns the missing calls that an earlier pass made before the work after this result had ended. */
  #passersOf(call: Call | undefined): Interval[] {
    const { marks, order } = this.#pass;
    const id = call?.interval && this.#host.lease.marks?.length && marks.get('passed', idOf(call))?.[0];
    const last = id && [...order.intervals.values()].find((each) => each.id === id);
    return last ? order.ahead.filter((each) => each === last || each.since < last.since) : [];
  }

  /** Whether a race has ended, and a branch that others have passed is still working after its result. */
  get hasWorkingLoser(): boolean {
    const { hasRaced, count } = this.#host.branches;
    return (
      hasRaced && count > 1 && [...this.#tails].some(([{ pending }, { passedBy }]) => passedBy && pending.size > 0)
    );
  }

  onResult(call: Call): void {
    this.#tails.set(this.#host.branches.causes.onResult(call), { winner: this.#winner });
  }

  /** @param origin the cause of the code that has started the race */
  onRaceEnd(origin: Cause, wasDecided: boolean): void {
    const { marks, order } = this.#pass;
    const { branches } = this.#host;
    const winner = branches.causes.current;
    const id = origin.call ? idOf(origin.call) : NO_CALL;
    if (winner === origin) {
      // A result can win a race that is only built after it has arrived.
      origin.hasWinner ||=
        wasDecided && [...this.#tails.keys()].some(({ call, pending }) => call?.cause === origin && pending.size === 0);
      // A read can have a race of its own, as for a timeout, before or inside the one that is marked.
      if (marks.get('raced', id) && origin.hasCalled && !origin.hasWinner && !branches.hasPendingCombinator(origin)) {
        this.#earlyWinners.set(undefined, order.ahead);
      }
    } else if (winner.call) {
      marks.add('raced', id);
      if (!this.mustRepeat) {
        this.#pass.reordering.onWin(winner.call);
      }
      origin.hasWinner = true;
      this.#winner = winner;
      this.#earlyWinners.set(winner.call, this.#passersOf(winner.call));
      for (const [cause, tail] of this.#tails) {
        tail.winner = cause === winner ? undefined : cause.pending.size > 0 ? winner : tail.winner;
      }
    }
  }

  /** Starts a call, unless it must wait for those of an earlier pass. */
  admit(call: Call, start: () => void): void {
    const { marks, order, journal } = this.#pass;
    const { cause, interval, outer } = call;
    if (outer !== undefined || !marks.isSupported) {
      start();
      return;
    }
    const isNew = !interval && !journal.find(call.name, call.use);
    const begin = () => {
      this.#record(call, isNew);
      start();
    };
    cause.hasCalled = true;
    this.#endTail(cause);
    if (isNew) {
      // The first call of a branch has no earlier result that could be marked.
      const own = cause.hasForked && this.#host.branches.count > 1 ? order.ahead : this.#passersOf(cause.call);
      this.#hold(call, [own, ...this.#earlyWinners.values()].flat(), begin) || begin();
    } else {
      begin();
      if (this.#host.lease.marks?.length && marks.get('deferred', idOf(call))) {
        this.#hold(call, this.#passersOf(call));
      }
    }
  }

  #hold(call: Call, awaited: Interval[], start?: () => void): boolean {
    call.isHeld = this.#missing(awaited).length > 0;
    if (call.isHeld) {
      this.#held.set(call, start ? { awaited, start } : { awaited });
    }
    return call.isHeld;
  }

  #missing(intervals: Interval[]): Interval[] {
    return intervals.filter((each) => this.#pass.order.isUnclaimed(each));
  }

  /** Marks the working branches that a call passes. */
  #record(call: Call, isNew: boolean): void {
    const { order } = this.#pass;
    const ahead = isNew ? order.ahead : [];
    if (this.#host.branches.hasRaced && ahead.length > 0) {
      this.#detour ??= { call, ahead };
    }
    for (const [cause, tail] of this.#tails) {
      if (cause.pending.size === 0 && tail.winner !== call.cause) {
        if (!tail.winner?.pending.size || !this.#tails.has(tail.winner)) {
          this.#endTail(cause);
        }
      } else if (isNew && ahead.length === 0 && call.kind !== 'snooze') {
        if (!tail.passedBy) {
          this.#mark(idOf(cause.call as Call), NO_CALL);
        }
        tail.passedBy = call;
        call.hasPassed = true;
        order.mark(call);
      }
    }
  }

  #endTail(cause: Cause): void {
    const passedBy = this.#tails.get(cause)?.passedBy;
    this.#tails.delete(cause);
    this.#winner = this.#winner === cause ? undefined : this.#winner;
    if (passedBy) {
      this.#mark(idOf(cause.call as Call), idOf(passedBy));
    }
  }

  /** Releases the calls that have nothing left to wait for, and returns whether any is still held. */
  update(): boolean {
    const isMissing = (each: Interval) => this.#pass.order.isUnclaimed(each);
    this.#held.forEach(({ awaited }, call) => awaited.findLast(isMissing) ?? this.#release(call));
    return this.#held.size > 0;
  }

  #release(call: Call): void {
    const start = this.#held.get(call)?.start;
    this.#held.delete(call);
    call.isHeld = false;
    if (start) {
      this.#pass.order.claim(call);
      start();
    }
  }

  /** Starts the new calls, which may own permits that the missing calls need, unless a race has another winner. */
  startHeld(): boolean {
    const isContested = [...this.#earlyWinners.values()].some((each) => this.#missing(each).length > 0);
    const held = [...this.#held].filter(([, { start }]) => start);
    if (isContested || !held.some(([{ kind }]) => kind === 'step')) {
      return false;
    }
    for (const [call, { start }] of held) {
      this.#held.delete(call);
      call.isHeld = call.isAdded = false;
      this.#pass.marks.add('unordered', idOf(call));
      this.#pass.order.mark(call);
      start?.();
    }
    return true;
  }

  /** Handles a replay that can't continue. Unless a race has another winner, a deployment has added the held calls. */
  onStall(): void {
    const { marks, queue } = this.#pass;
    const calls = [...this.#held.keys()];
    const added = calls.filter(({ interval }) => !interval);
    const [winner, awaited] = [...this.#earlyWinners].find(([, each]) => this.#missing(each).length > 0) ?? [];
    if (!awaited || !added[0]) {
      (added.length > 0 ? added : calls).forEach((call) => this.#release(call));
    } else if (winner && !queue.isEnding && marks.add('deferred', idOf(winner))) {
      this.mustRepeat = true;
      calls.forEach((call) => Object.assign(call, { delay: MIN_SNOOZE }));
    } else {
      this.#pass.reject(`the handler ${this.#describe(added[0], awaited)}; ${ADVICE}`, false);
    }
    queue.schedule();
  }

  #describe(call: Call, awaited: Interval[]): string {
    const name = this.#missing(awaited).find(({ entry }) => entry)?.entry?.name;
    return `reached ${describe(call)} after a race, but not ${name ? `the step "${name}"` : 'a call'} of an earlier pass`;
  }

  /** Reports a change of path that can't be told from a deployment. */
  warnOfDetour(): void {
    if (this.#detour && !this.mustRepeat && this.#missing(this.#detour.ahead).length > 0) {
      const predicate = `${this.#describe(this.#detour.call, this.#detour.ahead)}; unless its code has changed, ${ADVICE}`;
      this.#host.job.log(`The handler ${predicate}`);
      this.#host.handler.warnOnce('detour', predicate);
    }
  }
}
