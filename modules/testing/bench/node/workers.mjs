// The BullMQ side of scripts/bench workers. It takes the same steps, and prints the same figures, as MeasuringWorker.
import { Queue, Worker } from 'bullmq';
import { startRedis } from './servers.mjs';

const [concurrency, warmup, jobs, rate, settle, seconds] = process.argv.slice(2).map(Number);
const BATCH = 2000;

const server = await startRedis();
const connection = { host: '127.0.0.1', port: server.port };
const queue = new Queue('bench', { connection });

/**
 * @param {number} count
 * @param {(index: number) => import('bullmq').JobsOptions} optionsOf
 */
async function add(count, optionsOf) {
  for (let from = 0; from < count; from += BATCH) {
    const length = Math.min(BATCH, count - from);
    await queue.addBulk(Array.from({ length }, (_, i) => ({ name: 'noop', data: {}, opts: optionsOf(from + i) })));
  }
}

/**
 * Runs a worker until Redis has acknowledged `count` jobs, and returns the time of each acknowledgment.
 *
 * @param {number} count
 * @param {import('bullmq').Processor} handler
 */
async function work(count, handler) {
  /** @type {number[]} */
  const times = [];
  const worker = new Worker('bench', handler, { connection, concurrency });
  try {
    await new Promise((resolve, reject) => {
      worker.on('completed', () => times.push(performance.now()) === count && resolve(undefined));
      worker.on('error', reject);
    });
  } finally {
    await worker.close();
  }
  return times;
}

/** Returns the jobs per second. */
async function drain() {
  await add(warmup + jobs, () => ({}));
  const times = await work(warmup + jobs, async () => {});
  return (jobs * 1000) / (times[warmup + jobs - 1] - times[warmup]);
}

/** Returns the sorted times from due time to handler, in milliseconds. */
async function lateness() {
  const count = rate * (settle + seconds);
  const timestamp = Date.now();
  const ahead = 3000 + Math.floor(count / 2);
  await add(count, (i) => ({ timestamp, delay: ahead + Math.floor((i * 1000) / rate) }));
  if (Date.now() > timestamp + ahead) {
    throw new Error('the first job was due before the last was created');
  }
  /** @type {number[]} */
  const late = [];
  await work(count, async (job) => {
    late.push(performance.timeOrigin + performance.now() - timestamp - Number(job.opts.delay));
  });
  return late.slice(rate * settle).sort((a, b) => a - b);
}

try {
  const perSecond = await drain();
  const late = await lateness();
  console.log([perSecond, ...[50, 99].map((percent) => late[Math.ceil((late.length * percent) / 100) - 1])].join(' '));
} finally {
  await queue.close();
  await server.stop();
}
