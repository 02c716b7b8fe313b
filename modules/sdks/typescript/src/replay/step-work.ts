// Tracks which code runs inside the work of a step.
import { AsyncLocalStorage } from 'node:async_hooks';

interface Work {
  owner: object;
  step: string;
}

const current = new AsyncLocalStorage<Work>();
const running = new Set<Work>();

/** Runs the work of a step. Tracking slows down every promise of the process, so it lasts only while a step runs. */
export function insideStep(owner: object, step: string, action: () => unknown): Promise<unknown> {
  const work = { owner, step };
  running.add(work);
  // Awaiting inside the context shows if the work only returns a promise of the handler.
  return current.run(work, async () => {
    try {
      return await action();
    } finally {
      running.delete(work);
      if (running.size === 0) {
        current.disable();
      }
    }
  });
}

/** Returns the name of the owner's running step that has made this call, if any. */
export function enclosingStep(owner: object): string | undefined {
  const work = current.getStore();
  return work?.owner === owner && running.has(work) ? work.step : undefined;
}
