// What ordinary handlers build from promises.

export type Work = () => Promise<unknown>;

export function semaphore(permits: number): (work: Work) => Promise<unknown> {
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

/** Repeats `beat` in a parallel branch until `work` has ended. */
export async function withHeartbeat(work: Work, beat: Work): Promise<unknown> {
  let isDone = false;
  const heartbeat = async () => {
    while (!isDone) {
      await beat();
    }
  };
  try {
    return await Promise.race([heartbeat(), work()]);
  } finally {
    isDone = true;
  }
}

export function handMadeRace<T>(branches: (() => Promise<T>)[]): Promise<T> {
  return new Promise((resolve, reject) => branches.forEach((branch) => void branch().then(resolve, reject)));
}

/** Gives the worker no promise that shows the race. */
export function callbackRace<T>(branches: (() => Promise<T>)[]): Promise<T> {
  return new Promise((resolve, reject) =>
    branches.forEach(async (branch) => {
      try {
        resolve(await branch());
      } catch (error) {
        reject(error);
      }
    }),
  );
}
