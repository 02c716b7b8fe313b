// Runs the commands that EverydayWorkload describes, one for each line of input.
// Arguments: scheduled-db|bullmq|etcd URL,URL,... [SDK_DIRECTORY API_KEY]
import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { bullMq, etcd, scheduledDb } from './everyday-systems.mjs';

const HANDLING_TIMEOUT_MS = 120_000;

const [name, urls, sdk, apiKey] = process.argv.slice(2);
/** @type {number[]} The microseconds from enqueue to handler, for each job of the current command. */
let delays = [];
let onHandled = () => {};
let stopWorkers = async () => /** @type {unknown} */ (undefined);

const connect = { 'scheduled-db': scheduledDb, bullmq: bullMq, etcd }[name];
if (!connect) {
  throw new Error(`The system is ${name}; expected scheduled-db, bullmq or etcd`);
}
const system = await connect(urls.split(','), handle, sdk, apiKey);

/** @type {import('./everyday-systems.mjs').Handler} */
function handle({ sentAt }) {
  delays.push(microsSince(sentAt));
  onHandled();
}

function microsSince(/** @type {number} */ start) {
  return Math.round((performance.now() - start) * 1000);
}

function enqueue(/** @type {string} */ kind, /** @type {number} */ index) {
  const payload = { sentAt: performance.now(), email: `customer-${index}@example.com`, template: 'receipt' };
  return system.enqueue[kind](index, payload);
}

async function allHandled(/** @type {number} */ jobs) {
  await new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${delays.length} of ${jobs} were handled`)), HANDLING_TIMEOUT_MS);
    onHandled = () => {
      if (delays.length >= jobs) {
        clearTimeout(timer);
        resolve(undefined);
      }
    };
    onHandled();
  });
  return delays;
}

/** Returns a number from 0 to 1 that depends only on the arguments, so that all systems get the same arrivals. */
function uniform(/** @type {number} */ seed, /** @type {number} */ index) {
  return createHash('sha256').update(`${seed} ${index}`).digest().readUInt32BE() / 2 ** 32;
}

/** @type {(kind: string) => (jobs: number, rate: number, seed: number) => Promise<number[]>} */
const arrivals = (kind) => async (jobs, rate, seed) => {
  const places = Array.from({ length: jobs }, (_, index) => (seed ? uniform(seed, index) * jobs : index));
  const start = performance.now();
  const until = (/** @type {number} */ place) => sleep(Math.max(0, start + (place * 1000) / rate - performance.now()));
  const enqueued = [];
  for (const [index, place] of places.sort((a, b) => a - b).entries()) {
    await until(place);
    enqueued.push(enqueue(kind, index));
  }
  await Promise.all([...enqueued, until(jobs)]);
  return allHandled(jobs);
};

/** @type {Record<string, (...numbers: number[]) => Promise<number[] | undefined>>} */
const commands = {
  plain: arrivals('plain'),
  steps: arrivals('steps'),
  webhook: arrivals('webhook'),
  async start(concurrency) {
    stopWorkers = system.work(concurrency);
  },
  async stop() {
    await stopWorkers();
  },
  async result(jobs) {
    const waits = [];
    for (let index = 0; index < jobs; index++) {
      const start = performance.now();
      await enqueue('result', index);
      waits.push(microsSince(start));
    }
    return waits;
  },
  async fill(jobs) {
    let next = 0;
    const caller = async () => {
      while (next < jobs) {
        await enqueue('plain', next++);
      }
    };
    await Promise.all(Array.from({ length: 64 }, caller));
  },
  async drain(jobs, concurrency) {
    const stop = system.work(concurrency);
    await allHandled(jobs);
    await stop();
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [command, ...numbers] = line.split(' ');
  delays = [];
  console.log((await commands[command](...numbers.map(Number)))?.join(' ') ?? '');
}
process.exit(0);
