// The systems that everyday.mjs measures, behind one interface.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { Queue, QueueEvents, Worker } from 'bullmq';

/**
 * @typedef {{ sentAt: number, email: string, template: string }} Payload
 * @typedef {(payload: Payload) => void} Handler
 * @typedef {(index: number, payload: Payload) => Promise<unknown>} Enqueue
 * @typedef {() => Promise<unknown>} Stop stops workers, and waits until their completions are acknowledged
 * @typedef {object} System
 * @property {Record<string, Enqueue>} enqueue creates a job of each kind that the system supports
 * @property {(concurrency: number) => Stop | Promise<Stop>} work starts a worker for each node, which handles all kinds
 *   except `backlog`
 * @property {(concurrency: number, prefetch: number) => Stop | Promise<Stop>} [drain] starts one worker for `backlog`
 * @property {(hasAllUrls: boolean) => void} [connect] selects the clients for later calls
 * @property {() => Promise<unknown>} [vacuum] removes the rows of deleted jobs
 * @property {() => Promise<unknown>} [analyze] refreshes the query planner's statistics
 */

/**
 * Spreads the requests over the nodes, as a Kubernetes Service does, unless `connect` selects the client with all URLs.
 *
 * @param {string[]} urls
 * @param {Handler} handle
 * @param {string} sdk the directory of the built SDK
 * @param {string} apiKey
 * @returns {Promise<System>}
 */
export async function scheduledDb(urls, handle, sdk, apiKey) {
  /** @type {typeof import('../../../sdks/typescript/src/index.js')} */
  const { ScheduledDb, defineTask } = await import(pathToFileURL(`${sdk}/index.mjs`).href);
  const settings = { apiKey, namespace: 'default', timeoutMs: 60_000 };
  const withOneUrl = urls.map((url) => new ScheduledDb({ ...settings, url }));
  const withAllUrls = new ScheduledDb({ ...settings, url: urls });
  let clients = withOneUrl;
  const client = (/** @type {number} */ index) => clients[index % clients.length];
  /** @type {import('../../../sdks/typescript/src/index.js').Task<Payload>} */
  const plain = defineTask({ name: 'plain', queue: 'bench' });
  /** @type {typeof plain} */
  const steps = defineTask({ name: 'steps', queue: 'bench' });
  /** @type {typeof plain} */
  const backlog = defineTask({ name: 'backlog', queue: 'backlog' });
  const handlers = [
    plain.handler(async (job) => handle(job.data)),
    steps.handler(async (job) => {
      for (const name of ['reserve', 'charge', 'ship']) {
        await job.step(name, () => name);
      }
      handle(job.data);
    }),
  ];
  const webhook = await receiver(handle);
  return {
    enqueue: {
      plain: (index, payload) => client(index).enqueue(plain, payload),
      steps: (index, payload) => client(index).enqueue(steps, payload),
      backlog: (index, payload) => client(index).enqueue(backlog, payload),
      webhook: (index, payload) => client(index).jobs.enqueue({ webhook_url: webhook, payload }),
      result: async (index, payload) => (await client(index).enqueue(plain, payload)).result(),
    },
    connect(hasAllUrls) {
      clients = hasAllUrls ? urls.map(() => withAllUrls) : withOneUrl;
    },
    work(concurrency) {
      const workers = clients.map((db) => db.work(handlers, { concurrency }));
      return () => Promise.all(workers.map((worker) => worker.stop()));
    },
    drain(concurrency, prefetch) {
      // SDKs up to 1.3 ignore `prefetch`.
      const options = { concurrency, ...(prefetch > 0 && { prefetch }) };
      const worker = clients[0].work([backlog.handler(async (job) => handle(job.data))], options);
      return () => worker.stop();
    },
  };
}

/**
 * Starts a server for webhook calls, and returns its URL.
 *
 * @param {Handler} handle
 */
async function receiver(handle) {
  const server = createServer(async (request, response) => {
    handle(/** @type {{ data: Payload }} */ (await json(request)).data);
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
    work(concurrency) {
      const workers = urls.map(() => new Worker('bench', async (job) => handle(job.data), { connection, concurrency }));
      return async () => {
        await Promise.all([events, ...workers].map((each) => each?.close()));
        events = undefined;
      };
    },
    drain(concurrency) {
      const worker = new Worker('backlog', async (job) => handle(job.data), { connection, concurrency });
      return () => worker.close();
    },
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
        handle(payload);
      },
    },
    work: () => async () => {},
  };
}
