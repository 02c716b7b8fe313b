/** Whether this is the runtime of Cloudflare Workers, which cancels a request that waits for the I/O of another. */
export const IS_WORKERD =
  (globalThis as { navigator?: { userAgent?: string } }).navigator?.userAgent === 'Cloudflare-Workers';

/**
 * Returns the accessor for state through which calls wait for each other. On workerd, only the calls of one synchronous
 * run share it, because they certainly belong to the same request.
 */
export function sharedByCalls<T>(create: () => T): () => T {
  let state: T | undefined;
  return () => {
    if (state === undefined) {
      state = create();
      if (IS_WORKERD) {
        queueMicrotask(() => {
          state = undefined;
        });
      }
    }
    return state;
  };
}

/** Emits a process warning, which workerd wouldn't print. */
export function emitWarning(message: string): void {
  IS_WORKERD ? console.warn(message) : process.emitWarning(message, 'ScheduledDbWarning');
}
