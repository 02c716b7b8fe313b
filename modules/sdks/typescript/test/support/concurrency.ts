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

/** Takes the first item that a branch puts into a queue. */
export async function queueRace<T>(branches: (() => Promise<T>)[]): Promise<T> {
  const items: Promise<T>[] = [];
  let notify = () => {};
  for (const item of branches.map((branch) => branch())) {
    const put = () => items.push(item) && notify();
    item.then(put, put);
  }
  await new Promise<void>((resolve) => {
    notify = resolve;
  });
  return await (items[0] as Promise<T>);
}

/** Lets all branches finish. The first to get a lock wins. */
export async function lockRace<T>(branches: (() => Promise<T>)[]): Promise<T> {
  const lock = semaphore(1);
  const values: T[] = [];
  await Promise.all(branches.map((branch) => branch().then((value) => lock(async () => values.push(value)))));
  return values[0] as T;
}
