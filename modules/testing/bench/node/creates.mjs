// Compares jobs.create of the TypeScript SDK with BullMQ's add. Each caller waits for one durable job before it creates
// the next. The two alternate, each on a new server. Run it with: scripts/bench typescript
import { parseArgs } from 'node:util';
import { Queue } from 'bullmq';
import { ScheduledDb } from '../../../typescript/target/package/index.js';
import { startRedis, startScheduledDb } from './servers.mjs';

const DEFAULTS = { callers: '64', seconds: '15', warmup: '10', rounds: '3', image: 'target/scheduled-db' };
const { values } = parseArgs({
  options: Object.fromEntries(
    Object.entries(DEFAULTS).map(([name, value]) => [name, { type: 'string', default: value }]),
  ),
});
const [callers, seconds, warmup, rounds] = ['callers', 'seconds', 'warmup', 'rounds'].map((name) => {
  if (!/^[1-9]\d{0,4}$/.test(values[name])) {
    throw new Error(`--${name} is "${values[name]}"; expected a positive integer`);
  }
  return Number(values[name]);
});
const PAYLOAD = { order: 1001, email: 'ada@example.com' };

/**
 * Returns the creates per second after the warm-up, and checks that the server has every job.
 *
 * @param {() => Promise<unknown>} create
 * @param {() => Promise<number>} stored
 */
async function measure(create, stored) {
  let total = 0;
  /** @param {number} duration in seconds */
  const run = async (duration) => {
    const [start, before] = [performance.now(), total];
    const caller = async () => {
      while (performance.now() - start < duration * 1000) {
        await create();
        total++;
      }
    };
    await Promise.all(Array.from({ length: callers }, caller));
    return ((total - before) * 1000) / (performance.now() - start);
  };
  await run(warmup);
  const rate = await run(seconds);
  const found = await stored();
  if (found !== total) {
    throw new Error(`${total} jobs were acknowledged, but the server has ${found}`);
  }
  return rate;
}

async function measureSdk() {
  const server = await startScheduledDb(values.image);
  try {
    const db = new ScheduledDb({ url: `http://127.0.0.1:${server.port}`, apiKey: '', namespace: 'default' });
    return await measure(
      () => db.jobs.create({ delay: '1h', queue: 'mail', handler: 'send', payload: PAYLOAD }),
      async () => (await db.request('GET', '/jobs', { query: { limit: 1 } })).total,
    );
  } finally {
    await server.stop();
  }
}

async function measureBullMq() {
  const server = await startRedis();
  const queue = new Queue('mail', { connection: { host: '127.0.0.1', port: server.port } });
  try {
    return await measure(
      () => queue.add('send', PAYLOAD, { delay: 3_600_000 }),
      () => queue.getDelayedCount(),
    );
  } finally {
    await queue.close();
    await server.stop();
  }
}

console.log(`${callers} callers on Node.js ${process.version}, ${seconds} s after a warm-up of ${warmup} s`);
const ratios = [];
for (let round = 1; round <= rounds; round++) {
  const [sdk, bullMq] = [await measureSdk(), await measureBullMq()];
  ratios.push(sdk / bullMq);
  console.log(`round ${round}: TypeScript SDK ${sdk.toFixed(0)} jobs/s, BullMQ ${bullMq.toFixed(0)} jobs/s`);
}
ratios.sort((a, b) => a - b);
const median = (ratios[(rounds - 1) >> 1] + ratios[rounds >> 1]) / 2;
console.log(`median ratio: ${median.toFixed(2)}`);
