// The systems that everyday.mjs measures, behind one interface.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { Queue, QueueEvents, Worker } from 'bullmq';
import { until } from './everyday-until.mjs';

/**
 * @typedef {{ sentAt: number, email: string, template: string }} Payload
 * @typedef {(payload: Payload) => Promise<void>} Handler
 * @typedef {(index: number, payload: Payload) => Promise<unknown>} Enqueue
 * @typedef {() => Promise<unknown>} Stop stops a worker
 * @typedef {object} System
 * @property {Record<string, Enqueue>} enqueue creates a job of each kind that the system supports
 * @property {(payloads: Payload[]) => Promise<unknown>} [fill] creates jobs of the kind `backlog` faster than `enqueue`
 * @property {(queue: 'bench' | 'backlog', concurrency: number) => Stop | Promise<Stop>} work starts a worker. The queue
 *   `bench` has all kinds except `backlog`
 * @property {() => Promise<unknown>} [settle] waits until the server has stored the completion of all of `backlog`
 * @property {(number: number) => void} [useQueues] selects the queues for later calls
 * @property {() => Promise<unknown>} [vacuum] removes the rows of deleted jobs
 * @property {() => Promise<unknown>} [analyze] refreshes the query planner's statistics
 */

/**
 * The callers and the worker have a client each, and so separate connections, as if they were separate processes.
 *
 * @param {string[]} urls the one address of all nodes
 * @param {Handler} handle
 * @param {string} sdk the directory of the built SDK
 * @param {string} apiKey
 * @returns {Promise<System>}
 */
export async function scheduledDb(urls, handle, sdk, apiKey) {
  /** @type {typeof import('../../../sdks/typescript/src/index.js')} */
  const { ScheduledDb, defineTask } = await import(pathToFileURL(`${sdk}/index.js`).href);
  const settings = { url: urls[0], apiKey, namespace: 'default', timeoutMs: 60_000 };
  const producer = new ScheduledDb(settings);
  const consumer = new ScheduledDb(settings);
  /** @type {(name: string, queue: string) => import('../../../sdks/typescript/src/index.js').Task<Payload>} */
  const task = (name, queue) => defineTask({ name, queue });
  const tasksOn = (/** @type {number} */ number) => ({
    plain: task('plain', `bench-${number}`),
    steps: task('steps', `bench-${number}`),
    backlog: task('backlog', `backlog-${number}`),
    number,
  });
  let tasks = tasksOn(0);
  const handlers = {
    bench: () => [
      tasks.plain.handler((job) => handle(job.data)),
      tasks.steps.handler(async (job) => {
        for (const name of ['reserve', 'charge', 'ship']) {
          await job.step(name, () => name);
        }
        await handle(job.data);
      }),
    ],
    backlog: () => [tasks.backlog.handler((job) => handle(job.data))],
  };
  const webhook = await receiver(handle);
  return {
    enqueue: {
      plain: (_, payload) => producer.enqueue(tasks.plain, payload),
      steps: (_, payload) => producer.enqueue(tasks.steps, payload),
      backlog: (_, payload) => producer.enqueue(tasks.backlog, payload),
      webhook: (_, payload) => producer.jobs.enqueue({ webhook_url: webhook, payload }),
      result: async (_, payload) => (await producer.enqueue(tasks.plain, payload)).result(),
    },
    useQueues(number) {
      tasks = tasksOn(number);
    },
    work(queue, concurrency) {
      const worker = consumer.work(handlers[queue](), { concurrency });
      // The next turn has other queues, so it needn't wait for this worker's last poll.
      return async () => void worker.stop();
    },
    settle: () =>
      until('the backlog is empty', async () => {
        const queue = /** @type {{ waiting: number, leased?: number }} */ (
          await producer.request('GET', `/queues/backlog-${tasks.number}?consistency=linearizable`)
        );
        return queue.waiting === 0 && !queue.leased;
      }),
  };
}

/**
 * Starts a server for webhook calls, and returns its URL.
 *
 * @param {Handler} handle
 */
async function receiver(handle) {
  const server = createServer(async (request, response) => {
    await handle(/** @type {{ data: Payload }} */ (await json(request)).data);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`;
}

/**
 * @param {string[]} urls the primary, then its replicas
 * @param {Handler} handle
 * @returns {System}
 */
export function bullMq(urls, handle) {
  const { hostname, port } = new URL(urls[0]);
  const connection = { host: hostname, port: Number(port) };
  const queue = new Queue('bench', { connection });
  const backlog = new Queue('backlog', { connection });
  /** @type {QueueEvents | undefined} Subscribing costs Redis time for every job, so only `result` does it. */
  let events;
  return {
    enqueue: {
      plain: (_, payload) => queue.add('plain', payload),
      backlog: (_, payload) => backlog.add('backlog', payload),
      async result(_, payload) {
        events ??= new QueueEvents('bench', { connection });
        await events.waitUntilReady();
        return (await queue.add('plain', payload)).waitUntilFinished(events);
      },
    },
    work(name, concurrency) {
      const worker = new Worker(name, (job) => handle(job.data), { connection, concurrency });
      return async () => {
        await Promise.all([events?.close(), worker.close()]);
        events = undefined;
      };
    },
    settle: () => until('the backlog is empty', async () => (await backlog.getJobCountByTypes('wait', 'active')) === 0),
  };
}

/**
 * etcd isn't a job queue. One put for each job shows what a single commit costs in a mature implementation of Raft.
 *
 * @param {string[]} urls
 * @param {Handler} handle
 * @returns {System}
 */
export function etcd(urls, handle) {
  return {
    enqueue: {
      async plain(index, payload) {
        const body = JSON.stringify({ key: btoa(`job-${index}`), value: btoa(JSON.stringify(payload)) });
        const response = await fetch(`${urls[index % urls.length]}/v3/kv/put`, { method: 'POST', body });
        const text = await response.text();
        if (!response.ok) {
          throw new Error(`etcd responded with ${response.status}: ${text}`);
        }
        await handle(payload);
      },
    },
    work: () => async () => {},
  };
}
