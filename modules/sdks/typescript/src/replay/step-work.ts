// Tracks which code runs inside the work of a step.
import { AsyncLocalStorage } from 'node:async_hooks';
import { Extension } from './inference/tracked-promise.js';

interface Work {
  owner: object;
  step: string;
  /** The number of pending `await`s and `then`s in its code. It stays 0 without promise hooks. */
  subscriptions: number;
}

const current = new AsyncLocalStorage<Work>();
const running = new Set<Work>();
/** The open passes in which a step has left code running. */
const owners = new Set<object>();

/** Runs the work of a step. */
export function insideStep(owner: object, step: string, action: () => unknown): Promise<unknown> {
  const work = { owner, step, subscriptions: 0 };
  running.add(work);
  // Awaiting inside the context shows if the work only returns a promise of the handler.
  return current.run(work, async () => {
    try {
      return await action();
    } finally {
      running.delete(work);
      // If only the `await` above is pending, the step has left nothing running.
      if (work.subscriptions !== 1) {
        owners.add(owner);
      }
      disableIfUnused();
    }
  });
}

/** Counts the promise of an `await` or `then` for the step whose code has made it, until it settles. */
export class StepSubscription extends Extension {
  #work: Work | undefined;

  private constructor(promise: object, work: Work) {
    super(promise);
    this.#work = work;
    work.subscriptions++;
  }

  static onInit(promise: object): void {
    const work = current.getStore();
    if (work) {
      new StepSubscription(promise, work);
    }
  }

  static onSettled(promise: object): void {
    if (#work in promise && promise.#work) {
      promise.#work.subscriptions--;
      promise.#work = undefined;
    }
  }
}

/** Returns the name of the owner's running step that has made this call, if any. */
export function enclosingStep(owner: object): string | undefined {
  const work = current.getStore();
  return work?.owner === owner && running.has(work) ? work.step : undefined;
}

/** Returns whether a step has started the running code, which can outlast it, as the loser of a race does. */
export function comesFromStep(owner: object): boolean {
  return current.getStore()?.owner === owner;
}

export function stopTracking(owner: object): void {
  owners.delete(owner);
  disableIfUnused();
}

/** Tracking slows down every promise of the process, so it lasts only while the code of a step can run. */
function disableIfUnused(): void {
  if (running.size + owners.size === 0) {
    current.disable();
  }
}
