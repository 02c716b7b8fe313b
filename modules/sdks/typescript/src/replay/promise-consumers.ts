type Callback = ((value: unknown) => unknown) | null | undefined;

const BY_PROMISE = new WeakMap<object, PromiseConsumers>();
/** The callbacks that have ended a combinator. All members of one `race`, `any` or `all` share them. */
const SPENT = new WeakSet<object>();
const { then: nativeThen, finally: nativeFinally } = Promise.prototype;

/**
 * Records how a handler consumes a promise and those that it derives with `then`. The three ways differ in what they
 * touch: `await` reads the promise's `constructor`, a combinator reads it and then calls `then`, and a chain only calls
 * `then`.
 */
export class PromiseConsumers {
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

  readonly #promise: Promise<unknown>;
  readonly #onChange: () => void;
  readonly #combinators: [onValue: object, onError: object][] = [];
  readonly #chains: PromiseConsumers[] = [];
  #awaits = 0;
  #watched = 0;
  #isChaining = false;
  #isSettling = false;

  constructor(promise: Promise<unknown>, onChange: () => void) {
    this.#promise = Object.setPrototypeOf(promise, PromiseConsumers.#PROTOTYPE);
    this.#onChange = onChange;
    BY_PROMISE.set(promise, this);
  }

  get exist(): boolean {
    return this.#awaits + this.#chains.length + this.#combinators.length > 0;
  }

  get includeCombinator(): boolean {
    return this.#combinators.length > 0 || this.#chains.some((chain) => chain.includeCombinator);
  }

  /** Whether they are all combinators that have ended, as for the loser of a race. */
  get haveEnded(): boolean {
    return (
      this.exist &&
      this.#awaits === 0 &&
      this.#combinators.every((callbacks) => callbacks.some((each) => SPENT.has(each))) &&
      this.#chains.every((chain) => chain.haveEnded)
    );
  }

  /** Notes which combinators the promise ends. Call it only when settling, because a second reaction cuts off the stack. */
  watchCombinators(): void {
    this.#isSettling = true;
    this.#chains.forEach((chain) => chain.watchCombinators());
    for (const callbacks of this.#combinators.slice(this.#watched)) {
      const [onValue, onError] = callbacks.map((callback) => () => SPENT.add(callback));
      void this.#chaining(() => nativeThen.call(this.#promise, onValue, onError));
    }
    this.#watched = this.#combinators.length;
  }

  /** Keeps a rejection from being reported as unhandled, without counting as a consumer. */
  ignoreRejection(): void {
    void this.#chaining(() => nativeThen.call(this.#promise, undefined, () => {}));
  }

  #subscribe(onValue: Callback, onError: Callback): Promise<unknown> {
    const isCombinator = this.#awaits > 0 && !this.#isChaining && onValue && onError;
    const derived = this.#chaining(() => nativeThen.call(this.#promise, onValue, onError));
    if (isCombinator) {
      this.#awaits--;
      this.#combinators.push([onValue, onError]);
    } else {
      this.#chains.push(new PromiseConsumers(derived, this.#onChange));
    }
    if (this.#isSettling) {
      this.watchCombinators();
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
