// Runs the workloads that VersusScenario describes, one for each line of input. The argument is the server's URL.
import { createInterface } from 'node:readline';
import { bullMq, sdk } from './libraries.mjs';

const url = process.argv[2];
const library = url.startsWith('redis:') ? bullMq(url) : await sdk(url);
let handled = 0;

function enqueueReceipt(order) {
  return library.enqueue({ order, email: `customer-${order}@example.com`, template: 'receipt', locale: 'en-US' });
}

async function enqueue(jobs, callers, call = enqueueReceipt) {
  let next = 0;
  const caller = async () => {
    while (next < jobs) {
      await call(next++);
    }
  };
  await Promise.all(Array.from({ length: callers }, caller));
}

async function drain(jobs, concurrency, handler = () => {}) {
  const expected = handled + jobs;
  let stop;
  await new Promise((resolve) => {
    stop = library.work(concurrency, (payload) => {
      handler(payload);
      if (++handled === expected) {
        resolve();
      }
    });
  });
  await stop();
  const completed = await library.completed();
  if (handled !== expected || completed !== expected) {
    throw new Error(`${expected} jobs were created, ${handled} handled and ${completed} completed`);
  }
}

async function both(jobs, callers, concurrency) {
  await Promise.all([enqueue(jobs, callers), drain(jobs, concurrency)]);
}

async function lateness(jobs, rate, concurrency) {
  const first = Date.now() + 1000 + Math.floor(jobs / 2);
  await enqueue(jobs, 64, (index) => {
    const dueAt = first + Math.floor((index * 1000) / rate);
    return library.enqueue({ dueAt }, dueAt);
  });
  if (Date.now() > first) {
    throw new Error('the first job was due before the last was created');
  }
  const micros = [];
  await drain(jobs, concurrency, ({ dueAt }) =>
    micros.push(Math.round((performance.timeOrigin + performance.now() - dueAt) * 1000)),
  );
  return micros.join(' ');
}

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...numbers] = line.split(' ');
  console.log((await { enqueue, drain, both, lateness }[name](...numbers.map(Number))) ?? '');
}
process.exit(0);
