// Tracks which code runs inside the work of a step.
import { AsyncLocalStorage } from 'node:async_hooks';

interface Work {
  owner: object;
  step: string;
}

const current = new AsyncLocalStorage<Work>();
const running = new Set<Work>();
/** The open passes that have run a step. Tracking slows down every promise of the process, so it ends with the last. */
const owners = new Set<object>();

/** Runs the work of a step. */
export function insideStep(owner: object, step: string, action: () => unknown): Promise<unknown> {
  const work = { owner, step };
  running.add(work);
  owners.add(owner);
  // Awaiting inside the context shows if the work only returns a promise of the handler.
  return current.run(work, async () => {
    try {
      return await action();
    } finally {
      running.delete(work);
    }
  });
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
  if (owners.delete(owner) && owners.size === 0) {
    current.disable();
  }
}
