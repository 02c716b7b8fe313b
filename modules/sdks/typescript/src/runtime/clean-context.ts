import { AsyncResource } from 'node:async_hooks';

const TYPE = 'scheduled-db';
/** The properties in which Node.js keeps the stores of a resource, with and without --no-async-context-frame. */
const STORE_KEYS = ['kResourceStore', 'context_frame'];

/** Has the context in which this module was loaded, which is normally empty. */
const ROOT = new AsyncResource(TYPE);
// A request can load the module too, and Node.js has no API to leave all stores.
for (const key of Object.getOwnPropertySymbols(ROOT)) {
  if (STORE_KEYS.includes(key.description ?? '')) {
    Reflect.set(ROOT, key, undefined);
  }
}

/** Runs `action` without the `AsyncLocalStorage` stores of its caller, or those that an earlier action has entered. */
export function inCleanContext<T>(action: () => T): T {
  return ROOT.runInAsyncScope(() => new AsyncResource(TYPE).runInAsyncScope(action));
}
