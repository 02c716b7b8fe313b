import { setImmediate } from 'node:timers';
import type { Call, Cause } from './pending-call.js';

/** Follows each result through the work outside steps to the next call. Consecutive microtasks have one cause. */
export class Causes {
  readonly #start: Cause = { index: 0, pending: new Set() };
  #running: Cause | undefined;
  #results = 0;

  get current(): Cause {
    return this.#running ?? this.#start;
  }

  onResult(call: Call): Cause {
    this.resume({ call, index: ++this.#results, pending: new Set() });
    return this.current;
  }

  resume(cause: Cause): void {
    if (!this.#running) {
      const end = () => {
        this.#running = undefined;
      };
      queueMicrotask(() => process.nextTick(end));
      // The fake timers of a test framework can replace both of those.
      setImmediate(end);
    }
    this.#running = cause.index > this.current.index ? cause : this.current;
  }
}
