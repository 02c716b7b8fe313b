// An application that uses only the TypeScript SDK of release 1.1. The arguments are the SDK's entry point, the
// application's name, the receiver's URL and the nodes' URLs. See ReleasedClients.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const [sdk, name, receiver, ...url] = process.argv.slice(2);
const { ScheduledDb } = await import(sdk);
const db = new ScheduledDb({ url });

/** Keeps one lease open during the whole upgrade. */
async function holdLease(job) {
  for (let second = 0; !existsSync('stop'); second++) {
    await job.saveCheckpoint(second);
    await sleep(1000);
  }
}

async function resume(job) {
  if (job.attempt === 1) {
    await job.saveCheckpoint(41);
    throw new Error('the first attempt always fails');
  }
  return job.checkpoint;
}

/** Waits until a job has completed, and returns the attempts of its only execution. */
async function completed(id) {
  console.log(`waiting until ${id} is completed`);
  while ((await db.jobs.get(id)).status !== 'completed') {
    await sleep(200);
  }
  const executions = [];
  for await (const execution of db.jobs.executions(id)) {
    executions.push(execution);
  }
  assert.equal(executions.length, 1);
  return executions[0].attempts;
}

const work = { queue: name, retry: { max_attempts: 3, initial_backoff: '100ms' } };
const worker = db.work(name, { holdLease, resume, add: (job) => job.after[0].result + 1 });
await db.jobs.create({ ...work, id: `${name}-long`, delay: '0s', handler: 'holdLease' });
for (let round = 0; !existsSync('stop'); round++) {
  const [first, second, last] = ['first', 'second', 'last'].map((job) => `${name}-${round}-${job}`);
  await db.jobs.create({ ...work, id: first, delay: '0s', handler: 'resume' });
  await db.jobs.create({ ...work, id: second, after: [first], handler: 'add' });
  await db.jobs.create({ id: last, after: [second], webhook_url: `${receiver}/` });
  console.log(`expect ${last}`);
  await completed(last);
  assert.equal((await completed(first)).length, 2);
  assert.equal((await completed(second)).at(-1).response_excerpt, '42');
  console.log('round');
  await sleep(500);
}
assert.equal((await completed(`${name}-long`)).length, 1);
await worker.stop();
