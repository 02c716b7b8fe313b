// Runs the commands that EverydayWorkload describes, one for each line of input.
// Arguments: scheduled-db|bullmq|graphile|graphile-batched|etcd URL,URL,... [SDK_DIRECTORY API_KEY]
import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { batchedGraphileWorker, defaultGraphileWorker } from './everyday-graphile.mjs';
import { bullMq, etcd, scheduledDb } from './everyday-systems.mjs';

const HANDLING_TIMEOUT_MS = 120_000;
const CALLERS = 64;
const JOBS_BEFORE_ANALYSIS = 200;

const [name, urls, sdk, apiKey] = process.argv.slice(2);
/** @type {number[]} The microseconds from enqueue to handler, for each job of the current command. */
let delays = [];
let handlerMs = 0;
let onHandled = () => {};
/** @type {import('./everyday-systems.mjs').Stop[]} */
const workers = [];

const systems = {
  'scheduled-db': scheduledDb,
  bullmq: bullMq,
  graphile: defaultGraphileWorker,
  'graphile-batched': batchedGraphileWorker,
  etcd,
};
const connect = new Map(Object.entries(systems)).get(name);
if (!connect) {
  throw new Error(`The system is ${name}; expected one of ${Object.keys(systems).join(', ')}`);
}
const system = await connect(urls.split(','), handle, sdk, apiKey);

/** @type {import('./everyday-systems.mjs').Handler} */
async function handle({ sentAt }) {
  if (handlerMs > 0) {
    await sleep(handlerMs);
  }
  delays.push(microsSince(sentAt));
  onHandled();
}

function microsSince(/** @type {number} */ start) {
  return Math.round((performance.now() - start) * 1000);
}

function payload(/** @type {number} */ index) {
  return { sentAt: performance.now(), email: `customer-${index}@example.com`, template: 'receipt' };
}

function enqueue(/** @type {string} */ kind, /** @type {number} */ index) {
  return system.enqueue[kind](index, payload(index));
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

/** Enqueues plain jobs at random until the returned function is called, which waits for their handlers. */
function startBackground(/** @type {number} */ rate, /** @type {number} */ seed) {
  /** @type {Promise<unknown>[]} */
  const enqueued = [];
  let due = performance.now();
  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  const enqueueDue = () => {
    while (due <= performance.now()) {
      enqueued.push(enqueue('plain', enqueued.length));
      due += (-1000 / rate) * Math.log1p(-uniform(seed, enqueued.length));
    }
    timer = setTimeout(enqueueDue, Math.max(0, due - performance.now()));
  };
  enqueueDue();
  return () => {
    clearTimeout(timer);
    return Promise.all([...enqueued, allHandled(enqueued.length)]);
  };
}

/** Awaits each enqueue before the next, and returns the microseconds of each. */
async function oneAtATime(/** @type {string} */ kind, /** @type {number} */ jobs) {
  const waits = [];
  for (let index = 0; index < jobs; index++) {
    const start = performance.now();
    await enqueue(kind, index);
    waits.push(microsSince(start));
  }
  return waits;
}

/** @type {(jobs: number) => Promise<undefined>} */
async function enqueueConcurrently(jobs) {
  let next = 0;
  let nextAnalysis = JOBS_BEFORE_ANALYSIS;
  const caller = async () => {
    while (next < jobs) {
      await enqueue('backlog', next++);
      // A burst is too short for autovacuum, so its worker would keep the query plans for an empty table.
      if (next >= nextAnalysis && next < jobs) {
        nextAnalysis *= 2;
        await system.analyze?.();
      }
    }
  };
  await Promise.all(Array.from({ length: CALLERS }, caller));
}

/** @type {(jobs: number, concurrency: number, sleepMs: number) => Promise<undefined>} */
async function drain(jobs, concurrency, sleepMs) {
  handlerMs = sleepMs;
  workers.push(await system.work('backlog', concurrency));
  await allHandled(jobs);
  handlerMs = 0;
}

/** @type {Record<string, (...numbers: number[]) => Promise<number[] | undefined>>} */
const commands = {
  plain: arrivals('plain'),
  steps: arrivals('steps'),
  webhook: arrivals('webhook'),
  async queues(number) {
    system.useQueues?.(number);
  },
  async start(concurrency) {
    workers.push(await system.work('bench', concurrency));
  },
  async settle() {
    await system.settle?.();
  },
  async stop() {
    await Promise.all(workers.splice(0).map((stop) => stop()));
  },
  async analyze() {
    await system.vacuum?.();
    await system.analyze?.();
  },
  result: (jobs) => oneAtATime('result', jobs),
  async sequential(jobs, rate, seed) {
    const stopBackground = rate > 0 ? startBackground(rate, seed) : undefined;
    const waits = await oneAtATime('backlog', jobs);
    await stopBackground?.();
    return waits;
  },
  async handled(jobs) {
    const waits = await oneAtATime('plain', jobs);
    await allHandled(jobs);
    return waits;
  },
  async fill(jobs) {
    await (system.fill?.(Array.from({ length: jobs }, (_, index) => payload(index))) ?? enqueueConcurrently(jobs));
  },
  drain,
  async burst(jobs, concurrency, sleepMs) {
    await Promise.all([drain(jobs, concurrency, sleepMs), enqueueConcurrently(jobs)]);
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [command, ...numbers] = line.split(' ');
  delays = [];
  console.log((await commands[command](...numbers.map(Number)))?.join(' ') ?? '');
}
process.exit(0);
