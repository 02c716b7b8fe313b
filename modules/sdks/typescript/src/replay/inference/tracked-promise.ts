// Frozen: see README.md in this folder.

import type { Call } from '../pending-call.js';

/** A promise that a handler has created outside steps. It is a subscription if `await` or `then` has created it. */
export class TrackedPromise<Owner> {
  /** For a subscription that hasn't fired, the promise that it waits for. */
  parent: this | undefined;
  /** Set while it is a subscription that hasn't fired. */
  awaits: 'work' | 'cleanup' | undefined;
  /** For a subscription, the promise for which it was probably made, and its position among that one's inputs. */
  target: this | undefined;
  position = 0;
  inputs: this[] | undefined;
  /** For a combinator, the inputs that haven't fired. */
  members: Set<this> | undefined;
  /** For a combinator, the last replayed result of each branch that has been rejected. */
  failed: Call[] | undefined;
  /** The latest result that has led to its outcome. */
  outcomeCause: Call | undefined;
  /** Whether its inputs are like those of `Promise.race`. */
  isStandard = true;
  isSubscribed = false;
  isSettled = false;
  /** Whether it is a combinator that has received the suspension. */
  hasSuspension = false;

  /**
   * @param cause the latest result that has led to its creation
   * @param lastCaller the index up to which older promises can belong to code that makes calls
   */
  constructor(
    readonly owner: Owner,
    readonly promise: object,
    readonly index: number,
    readonly cause: Call | undefined,
    readonly lastCaller: number,
  ) {
    new Tracking(promise, this);
  }
}

/** Its constructor returns the given object, so that a subclass adds its fields to that. */
export const Extension = function (this: unknown, target: object) {
  return target ?? this;
} as unknown as ObjectConstructor;

/** Keeps a record in a private field of its promise, which is much cheaper than a `WeakMap`. */
export class Tracking extends Extension {
  readonly #tracked: unknown;

  constructor(promise: object, tracked: unknown) {
    super(promise);
    this.#tracked = tracked;
  }

  static of<T>(promise: object): T | undefined {
    return #tracked in promise ? (promise.#tracked as T) : undefined;
  }
}
