import type * as Api from '../api/schemas.js';
import type { CallPromise } from './call-promise.js';
import type { UnhandledPromises } from './rejection-guard.js';
import type { Entry } from './step-journal.js';

export type Settlement = { value: unknown } | { error: unknown };

/** One call of a step or wait by a handler. */
export interface Call {
  readonly kind: 'step' | 'sleep' | 'children' | 'event' | 'snooze';
  /** Empty for a snooze. */
  readonly name: string;
  readonly state: NameState;
  readonly cause: Cause;
  readonly promise: CallPromise;
  readonly settle: (settlement: Settlement) => void;
  /** Converts the stored step to the value of the call. No other call is settled until a returned promise is. */
  readonly read: (entry: Entry) => unknown;
  /** The number of calls that had been settled when this one was made. */
  readonly madeAt: number;
  /** The turn of the queue in which it was made. */
  readonly turn: number;
  /** The name of the step whose work has made it. */
  readonly outer: string | undefined;
  /** The highest rank that the handler had received when it made the call. */
  readonly since: number;
  /** The highest rank that it has received while the call was pending. */
  passed: number;
  use: number;
  /** Set if an earlier pass has made it. */
  interval?: Interval | undefined;
  /** The use under which it is marked as concurrent. */
  markedUse?: number;
  /** Whether it is a new step that stored results may follow. */
  isAdded?: boolean;
  /** Set once it is known to have lost a race. The suspension, which ends every race, doesn't count. */
  hasLost?: boolean;
  /** Whether `RaceGuard` keeps it from starting, or from getting its stored result. */
  isHeld?: boolean;
  /** Whether it was new while another branch was working after a result. */
  hasPassed?: boolean;
  /** Whether it gets its result while calls that should precede that are missing. */
  hasOvertaken?: boolean;
  isRunning?: boolean;
  /** Set once the call is blocked on a wait of the server. */
  wait?: Api.Wait | undefined;
  /** Set once the call is blocked until the next pass, which should begin after this delay. */
  delay?: string;
  /** Set once it has thrown. The rank places it among the orders of the steps that have finished. */
  failure?: { rank: number; error: unknown; stored?: Entry };
  /** Set once it has been rejected. */
  rejection?: { error: unknown; at: number; unhandled: UnhandledPromises; isLate: boolean };
}

/** A result that the handler has received, or its start. It stands for the code that runs because of that. */
export interface Cause {
  readonly call?: Call;
  readonly index: number;
  /** That code's subscriptions that haven't fired, as for a read. */
  readonly pending: Set<object>;
  /** Whether that code has started the branches of a combinator. */
  hasForked?: boolean;
  hasCalled?: boolean;
  /** Whether a result has decided a race that it has started. */
  hasWinner?: boolean;
}

/** When a call of an earlier pass was pending. */
export interface Interval {
  /** Set if it is marked as concurrent. */
  id?: string | undefined;
  entry?: Entry;
  /** The ID of the call that was delivered when the period ran out for this one. */
  expiredFor?: string | undefined;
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

export function isBlocked(call: Call): boolean {
  return call.wait !== undefined || call.delay !== undefined;
}

/** Describes a call for an error message. */
export function describe({ kind, name }: Pick<Call, 'kind' | 'name'>): string {
  return `${kind === 'event' ? 'waitForEvent' : kind}(${kind === 'snooze' ? '' : `"${name}"`})`;
}
