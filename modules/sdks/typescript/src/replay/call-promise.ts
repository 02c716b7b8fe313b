import { PromiseConsumers } from './promise-consumers.js';

/** The name of the async function that awaits a handler. A stack that contains it shows what the handler is blocked on. */
const HANDLER_FRAME = 'scheduled-db handler';
const MAX_FRAMES = 200;

/** Awaits a handler in a frame that `CallPromise.trace` recognizes. The computed name survives minification. */
export const awaitHandler = { [HANDLER_FRAME]: async (run: () => unknown) => await run() }[HANDLER_FRAME];

/** Who is waiting for a promise, according to V8's async stack. The stack ends early at a promise with two consumers. */
export interface Trace {
  blocksHandler: boolean;
  /** Whether the path leads through `Promise.all`, `allSettled` or `any`. */
  isBranch: boolean;
  /** Whether it leads through `Promise.allSettled`, which hides a rejection. */
  isSettledBranch: boolean;
}

export type Settlement = { value: unknown } | { error: unknown };

/** The promise of a step or wait, which can detect what the handler does with it. */
export class CallPromise {
  readonly promise: Promise<unknown>;
  readonly #consumers: PromiseConsumers;
  /** The answer to the last `probe`. */
  trace: Trace | undefined;
  #resume: (settlement?: Settlement) => void = () => {};

  constructor(onConsumer: () => void) {
    this.promise = this.#follow();
    this.#consumers = new PromiseConsumers(this.promise, onConsumer);
  }

  get isObserved(): boolean {
    return this.#consumers.exist;
  }

  get isCombined(): boolean {
    return this.#consumers.includeCombinator;
  }

  get hasLost(): boolean {
    return this.#consumers.haveEnded;
  }

  /** Sets `trace` in a microtask. Nothing may settle the promise before that. */
  probe(): void {
    this.#resume();
  }

  settle(settlement: Settlement): void {
    this.#consumers.watchCombinators();
    'error' in settlement ? this.interrupt(settlement.error) : this.#resume(settlement);
  }

  /** Rejects the promise without deciding a race. */
  interrupt(error: unknown): void {
    this.#consumers.ignoreRejection();
    this.#resume({ error });
  }

  async #follow(): Promise<unknown> {
    for (;;) {
      const settlement = await new Promise<Settlement | undefined>((resolve) => {
        this.#resume = resolve;
      });
      if (!settlement) {
        this.trace = currentTrace();
      } else if ('error' in settlement) {
        throw settlement.error;
      } else {
        return settlement.value;
      }
    }
  }
}

function currentTrace(): Trace {
  const { prepareStackTrace, stackTraceLimit } = Error;
  // `Reflect.set` doesn't throw if the built-in objects are frozen.
  Reflect.set(Error, 'prepareStackTrace', (_: Error, frames: NodeJS.CallSite[]) => frames);
  Reflect.set(Error, 'stackTraceLimit', MAX_FRAMES);
  const stack: unknown = new Error().stack;
  Reflect.set(Error, 'prepareStackTrace', prepareStackTrace);
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  const frames: NodeJS.CallSite[] = Array.isArray(stack) ? stack : [];
  const combinators = frames.filter((frame) => frame.isAsync?.() && typeof frame.getPromiseIndex?.() === 'number');
  return {
    blocksHandler: frames.some((frame) => frame.getFunctionName() === HANDLER_FRAME),
    isBranch: combinators.length > 0,
    isSettledBranch: combinators.some((frame) => frame.getFunctionName() === 'allSettled'),
  };
}
