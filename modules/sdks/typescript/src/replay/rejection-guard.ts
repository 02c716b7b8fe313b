// Keeps the rejections of steps and waits from ending the process. A handler can start an async function and await it
// only later, or never if it is unwound first, and Node.js treats that function's rejection as fatal.
//
// A listener for `unhandledRejection` isn't enough, because the application's own listener would still exit. The guard
// therefore wraps `process.emit`, and passes on every other rejection unchanged.
import { chainOf } from '../errors/error-text.js';

/** The promises that one error has rejected, and that have no handler yet. */
export type UnhandledPromises = Set<unknown>;

const BY_ERROR = new WeakMap<object, UnhandledPromises>();
const BY_PROMISE = new WeakMap<object, UnhandledPromises>();
const LISTENER = Symbol.for('scheduled-db.rejection-listener');
/** An event that only this copy's guard answers. */
const PROBE = Symbol('scheduled-db.probe');
let current: UnhandledPromises | undefined;
let guardedEmit: unknown;

/** Makes it harmless to leave this error, or one that has it as a cause, unhandled. */
export function guard<T>(error: T, unhandled: UnhandledPromises = new Set()): T {
  install();
  if (Object(error) === error) {
    BY_ERROR.set(error as object, unhandled);
  }
  return error;
}

/** Also guards the errors that `catch` blocks throw instead, until `endTurn` is called after the pending microtasks. */
export function guardTurn(error: unknown): UnhandledPromises {
  current = new Set();
  guard(error, current);
  return current;
}

export function endTurn(): void {
  current = undefined;
}

function ownerOf(reason: unknown): UnhandledPromises | undefined {
  const known = chainOf(reason).find((each) => BY_ERROR.has(each as object));
  return BY_ERROR.get(known as object) ?? current;
}

/** Returns whether an event of the process concerns a guarded error. */
function absorbs(event: unknown, first: unknown, second: unknown): boolean {
  if (event === 'unhandledRejection') {
    const owner = ownerOf(first)?.add(second);
    if (owner && Object(second) === second) {
      BY_PROMISE.set(second as object, owner);
    }
    return owner !== undefined;
  }
  if (event === 'rejectionHandled') {
    return BY_PROMISE.get(first as object)?.delete(first) === true;
  }
  // With --unhandled-rejections=strict, these events come first.
  const isException = event === 'uncaughtException' || event === 'uncaughtExceptionMonitor';
  return event === PROBE || (isException && second === 'unhandledRejection' && ownerOf(first) !== undefined);
}

function install(): void {
  const emit = process.emit as (...values: unknown[]) => boolean;
  // Another library or copy may have wrapped the guard, or removed it by restoring an earlier function.
  if (guardedEmit === emit || (guardedEmit && emit.call(process, PROBE))) {
    return;
  }
  if (!guardedEmit && (process.versions.bun || process.versions.deno)) {
    listen();
  }
  guardedEmit = function (this: unknown, ...values: unknown[]) {
    return absorbs(values[0], values[1], values[2]) || emit.apply(this, values);
  };
  Object.assign(process, { emit: guardedEmit });
}

/** Other runtimes bypass `process.emit`. Each copy of this package adds one listener. */
function listen(): void {
  const listener = (reason: unknown, promise: unknown) => {
    const all = process.listeners('unhandledRejection') as { [LISTENER]?: typeof ownerOf }[];
    const isUnclaimed = all.every((each) => each[LISTENER] && !each[LISTENER](reason));
    if (!absorbs('unhandledRejection', reason, promise) && isUnclaimed) {
      throw reason;
    }
  };
  process.on('unhandledRejection', Object.assign(listener, { [LISTENER]: ownerOf }));
  process.on('rejectionHandled', (promise) => void absorbs('rejectionHandled', promise, undefined));
}
