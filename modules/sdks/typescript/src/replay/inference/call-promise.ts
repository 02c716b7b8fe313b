// Frozen: see README.md in this folder.

type Callback = ((value: unknown) => unknown) | null | undefined;

const BY_PROMISE = new WeakMap<object, CallPromise>();
/** The callbacks that have ended a combinator. All members of one `race`, `any` or `all` share them. */
const SPENT = new WeakSet<object>();
const { then: nativeThen, finally: nativeFinally } = Promise.prototype;

/**
 * Records how a handler consumes a promise and those that it derives with `then`. The three ways differ in what they
 * touch: `await` reads the promise's `constructor`, a combinator reads it and then calls `then`, and a chain only calls
 * `then`.
 */
export class CallPromise {
  static readonly #PROTOTYPE: object = Object.create(Promise.prototype, {
    constructor: {
      get(this: object) {
        const consumers = BY_PROMISE.get(this);
        if (consumers && !consumers.#isChaining) {
          consumers.#awaits++;
          consumers.#onChange();
        }
        return Promise;
      },
    },
    // biome-ignore lint/suspicious/noThenProperty: this is a promise
    then: {
      writable: true,
      value(this: object, onValue: Callback, onError: Callback) {
        const consumers = BY_PROMISE.get(this);
        return consumers ? consumers.#subscribe(onValue, onError) : nativeThen.call(this, onValue, onError);
      },
    },
    finally: {
      writable: true,
      value(this: object, action: () => void) {
        const consumers = BY_PROMISE.get(this);
        const chain = () => nativeFinally.call(this, action);
        return consumers ? consumers.#chaining(chain) : chain();
      },
    },
  });

  readonly promise: Promise<unknown>;
  readonly #onChange: () => void;
  readonly #combinators: [onValue: object, onError: object][] = [];
  readonly #chains: CallPromise[] = [];
  #awaits = 0;
  #isChaining = false;
  /** Whether another promise follows it, as when an async function returns it. */
  #isFollowed = false;

  constructor(promise: Promise<unknown>, onChange: () => void) {
    this.promise = Object.setPrototypeOf(promise, CallPromise.#PROTOTYPE);
    this.#onChange = onChange;
    BY_PROMISE.set(promise, this);
  }

  /** Returns whether a promise is that of a call, or is derived from one with `then`. */
  static includes(promise: object): boolean {
    return BY_PROMISE.has(promise);
  }

  /** Reacts to the rejection of any promise, without counting as a consumer. */
  static onRejection(promise: object, action: () => void): void {
    const consumers = BY_PROMISE.get(promise);
    const chain = () => nativeThen.call(promise, undefined, action);
    void (consumers ? consumers.#chaining(chain) : chain());
  }

  get isObserved(): boolean {
    return this.#awaits + this.#chains.length + this.#combinators.length > 0;
  }

  get isAwaited(): boolean {
    return this.#awaits > 0;
  }

  get isCombined(): boolean {
    return this.#combinators.length > 0 || this.#chains.some((chain) => chain.isCombined);
  }

  /** Whether its consumers are all combinators that have ended, as for the loser of a race. */
  get hasLost(): boolean {
    return (
      this.isObserved &&
      this.#awaits === 0 &&
      this.#combinators.every((callbacks) => callbacks.some((each) => SPENT.has(each))) &&
      this.#chains.every((chain) => chain.hasLost)
    );
  }

  /** The number of branches that it blocks. */
  get waiters(): number {
    const own = this.#awaits + Number(this.#combinators.length > 0);
    return this.#chains.reduce((sum, chain) => sum + chain.waiters, own) || Number(this.#isFollowed);
  }

  /** Keeps a rejection from being unhandled, without counting as a consumer. */
  ignoreRejection(): void {
    CallPromise.onRejection(this.promise, () => {});
  }

  #subscribe(onValue: Callback, onError: Callback): Promise<unknown> {
    const isCombinator = this.#awaits > 0 && !this.#isChaining && onValue && onError;
    const spending = (callback: Callback) =>
      isCombinator && callback ? (value: unknown) => SPENT.add(callback) && callback(value) : callback;
    const derived = this.#chaining(() => nativeThen.call(this.promise, spending(onValue), spending(onError)));
    if (isCombinator) {
      this.#awaits--;
      this.#combinators.push([onValue, onError]);
    } else {
      this.#chains.push(new CallPromise(derived, this.#onChange));
      this.#isFollowed ||= Boolean(onValue && onError);
    }
    this.#onChange();
    return derived;
  }

  #chaining<T>(action: () => T): T {
    const wasChaining = this.#isChaining;
    this.#isChaining = true;
    const result = action();
    this.#isChaining = wasChaining;
    return result;
  }
}
