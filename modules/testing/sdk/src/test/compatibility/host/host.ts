// Runs workers on command, as HostProcess describes. It must compile with 1.5 and later.
import { createInterface } from 'node:readline';
import { type LeasedJob, ScheduledDb, type Worker } from 'scheduled-db';

export type Job = LeasedJob<string>;
export type Handlers = Record<string, (job: Job) => Promise<unknown>>;

class Unavailable extends Error {
  override name = 'Unavailable';
}

/** Calls the test's EffectService. */
export async function call(job: Job, effect: string): Promise<void> {
  const response = await fetch(job.data, { method: 'POST', body: effect, signal: job.signal });
  if (!response.ok) {
    throw new Unavailable(`${effect} is unavailable`);
  }
}

/** Calls the service in a step that is named after its effect. */
export const step = (job: Job, effect: string) => job.step(effect, () => call(job, effect));

export const db = new ScheduledDb();

export async function serve(handlers: Handlers): Promise<void> {
  const workers = new Map<string, Worker>();
  for await (const line of createInterface(process.stdin)) {
    const [command, queue = '', seconds, prefetch] = line.split(' ');
    if (command === 'start') {
      const ahead = prefetch === '0' ? {} : { concurrency: 1, prefetch: Number(prefetch) };
      workers.set(queue, db.work(queue, handlers, { shutdownTimeoutMs: Number(seconds) * 1000, ...ahead }));
    } else {
      const stopped = workers.get(queue)?.stop();
      console.log(`[stopping ${queue}]`);
      void stopped?.then(() => console.log(`[stopped ${queue}]`));
    }
  }
  process.exit();
}
