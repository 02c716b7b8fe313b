import type * as Api from '../api/schemas.js';
import { CallPromise } from './inference/call-promise.js';
import type { UnhandledPromises } from './rejection-guard.js';
import type { Entry } from './step-journal.js';

export type Settlement = { value: unknown } | { error: unknown };

/** One call of a step or wait by a handler. */
export class Call {
  readonly promise: CallPromise;
  /** The number of calls that had been settled when this one was made. */
  readonly madeAt: number;
  /** The turn of the queue in which it was made. */
  readonly turn: number;
  use: number;
  /** The position of its result, once it has one. */
  rank = Infinity;
  /** The number of settled calls including this one, or 0 while it is pending. */
  settledAt = 0;
  /** The number of races that its result has ended. */
  wins = 0;
  /** The pending subscriptions of the code that its result has resumed, as for a read. */
  work?: Set<object>;
  /** How often a timer or I/O has resumed that code. */
  rounds = 0;
  /** Whether its result was the last in a combinator's branch that has then been rejected. */
  hasFailedBranch?: boolean;
  /** Whether its result has led to another call. */
  hasSuccessor?: boolean;
  /** Set if an earlier pass has made it. */
  interval?: Interval | undefined;
  /** Whether the handler had other branches while it was pending. */
  isConcurrent?: boolean;
  /** The use under which it is marked as concurrent. */
  markedUse?: number;
  /** Whether it is outside steps, and no earlier pass has made it. */
  isNew?: boolean;
  /** Whether it is new, and has started while calls were missing. */
  isAdded?: boolean;
  /** Set once it is known to have lost a race. The suspension, which ends every race, doesn't count. */
  hasLost?: boolean;
  /** Whether `RaceGuard` keeps it from starting, or from getting its stored result. */
  isHeld?: boolean;
  /** The calls that were due when it got its result out of turn. */
  overtaken?: Interval[];
  isRunning?: boolean;
  /** Set once the call is blocked on a wait of the server. */
  wait?: Api.Wait | undefined;
  /** Set while `waitForAny` is blocked. It begins all of its waits in place of `wait`, and stores the first to end. */
  anyWait?: { begin(pending: Call[]): Api.Wait[]; check(): void } | undefined;
  /** Set once the call is blocked until the next pass, which should begin after this delay. */
  delay?: string;
  /** Set once it has thrown. The rank places it among the orders of the steps that have finished. */
  failure?: { rank: number; error: unknown; stored?: Entry };
  /** Set once it has been rejected. */
  rejection?: { error: unknown; at: number; unhandled: UnhandledPromises; isLate: boolean };
  settle: (settlement: Settlement) => void = () => {};

  constructor(
    readonly kind: 'step' | 'sleep' | 'children' | 'event' | 'snooze',
    /** Empty for a snooze. */
    readonly name: string,
    readonly state: NameState,
    /** Converts the stored step to the value of the call. No other call is settled until a returned promise is. */
    readonly read: (entry: Entry) => unknown,
    /** The name of the step whose work has made it. */
    readonly outer: string | undefined,
    /** The call whose result has led to this one. */
    readonly cause: Call | undefined,
    /** The highest rank that the handler had received when it made the call. */
    readonly since: number,
    queue: { settled: number; turns: number; schedule(): void },
  ) {
    [this.madeAt, this.turn, this.use] = [queue.settled, queue.turns, state.use];
    const result = new Promise((resolve, reject) => {
      this.settle = (settlement) => ('error' in settlement ? reject(settlement.error) : resolve(settlement.value));
    });
    this.promise = new CallPromise(result, () => queue.schedule());
  }
}

/** When a call of an earlier pass was pending. */
export interface Interval {
  /** Empty if the execution has no marks. */
  id: string;
  entry: Entry | undefined;
  /** Set once this pass has made it. */
  call?: Call;
  /** Whether later passes don't repeat it, because it is nested, revoked or expired. */
  isVoid: boolean;
  /** Whether it is marked as concurrent. */
  isMarked?: boolean;
  /** Whether it can seem to overlap calls that it didn't, because it was added or retried. */
  isLoose?: boolean;
  /** The highest rank that the handler had received when it first made the call. */
  since: number;
  /** The position of its result, or infinity. */
  rank: number;
}

/** How far one pass has come with a name. */
export interface NameState {
  /** The number under which the next result is stored. A stored failure takes a number too. */
  use: number;
  /** The number of results that the handler has received. It numbers idempotency keys, so that retries keep theirs. */
  successes: number;
  /** The step inside which it has succeeded. Later passes skip that use, so they couldn't number another. */
  outer?: string;
  pending?: Call | undefined;
  /** The tries of this use that have failed in this pass, and aren't stored. */
  failed: Call[];
  /** How often the stored failure of this use has been thrown again, and the number of waits before the last time. */
  replays: number;
  waitsAtReplay: number;
}

/** Returns whether the call was rejected, and no code of the handler has seen the error yet. */
export function isUnhandled({ rejection, promise }: Call): boolean {
  return rejection !== undefined && (!promise.isObserved || rejection.unhandled.size > 0);
}

/** Returns whether a result has led to a call. Every call follows the start of the handler, which is `undefined`. */
export function follows({ cause }: Call, result: Call | undefined): boolean {
  return cause === result || (cause !== undefined && follows(cause, result));
}

/** Returns the call with which the branch of this one began after the result `origin`. */
export function firstOf(call: Call, origin: Call | undefined): Call {
  let first = call;
  while (first.cause && first.cause !== origin) {
    first = first.cause;
  }
  return first;
}

/** Returns whether the branch that has received this result has neither ended nor made another call. */
export function isWorkingAfter({ work, hasSuccessor }: Call): boolean {
  return !hasSuccessor && Boolean(work?.size);
}

export function isBlocked(call: Call): boolean {
  return call.wait !== undefined || call.delay !== undefined;
}

/** Describes a call for an error message. */
export function describe({ kind, name }: Pick<Call, 'kind' | 'name'>): string {
  return `${kind === 'event' ? 'waitForEvent' : kind}(${kind === 'snooze' ? '' : `"${name}"`})`;
}
