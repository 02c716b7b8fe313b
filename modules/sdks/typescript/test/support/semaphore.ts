/** Returns a limiter like that of `p-limit`. */
export function semaphore(permits: number): <T>(work: () => Promise<T>) => Promise<T> {
  const queued: (() => void)[] = [];
  let free = permits;
  return async (work) => {
    if (free-- <= 0) {
      await new Promise<void>((resolve) => queued.push(resolve));
    }
    try {
      return await work();
    } finally {
      free++;
      queued.shift()?.();
    }
  };
}
