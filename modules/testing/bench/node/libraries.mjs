// The TypeScript SDK and BullMQ behind one interface. Both keep their completed jobs.
import { Queue, Worker } from 'bullmq';

/**
 * @typedef {object} Library
 * @property {(payload: object, dueAt?: number) => Promise<unknown>} enqueue resolves when the job is durable
 * @property {(concurrency: number, handler: (payload: any) => void) => () => Promise<void>} work starts a worker, and
 *   returns a function that stops it and waits for its reports
 * @property {() => Promise<number>} completed asks the server for the number of completed jobs
 */

/**
 * @param {string} url
 * @returns {Promise<Library>}
 */
export async function sdk(url) {
  const { ScheduledDb } = await import('../../../sdks/typescript/target/package/index.js');
  const db = new ScheduledDb({ url, apiKey: '', namespace: 'default', timeoutMs: 60_000 });
  return {
    enqueue: (payload, dueAt) =>
      db.jobs.enqueue({ queue: 'bench', handler: 'noop', payload, timestamp: dueAt && new Date(dueAt) }),
    work(concurrency, handler) {
      const worker = db.work('bench', { noop: async (job) => handler(job.data) }, { concurrency });
      return () => worker.stop();
    },
    completed: async () => (await db.request('GET', '/jobs?status=completed&limit=1')).total,
  };
}

/**
 * @param {string} url
 * @returns {Library}
 */
export function bullMq(url) {
  const { hostname, port } = new URL(url);
  const connection = { host: hostname, port: Number(port) };
  const queue = new Queue('bench', { connection });
  return {
    enqueue: (payload, dueAt) => queue.add('noop', payload, dueAt ? { delay: dueAt - Date.now() } : undefined),
    work(concurrency, handler) {
      const worker = new Worker('bench', async (job) => handler(job.data), { connection, concurrency });
      return () => worker.close();
    },
    completed: () => queue.getCompletedCount(),
  };
}
